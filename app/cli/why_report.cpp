#include "app/cli/why_report.h"

#include <algorithm>
#include <array>

#include "app/text/safety_text.h"
#include "app/text/short_text.h"

namespace app {
namespace {

using render::Words;

// For a condition that is met, waiting or missing; like the marks in the window.
constexpr std::array<std::string_view, 3> kMarks{"+", "…", "−"};

void add_line(std::string& text, std::string_view words, std::string_view prefix = "") {
    while (!words.empty()) {
        const std::string_view line = words.substr(0, words.find('\n'));
        text.append(prefix).append(line).append("\n");
        words.remove_prefix(std::min(line.size() + 1, words.size()));
    }
}

void add_text(std::string& text, std::string_view key, const std::vector<Sentence>& all, const Words& words) {
    if (all.empty()) return;
    text += '\n';
    add_line(text, words.get(key));
    for (const Sentence& one : all)
        add_line(text, one.title, "  " + seconds_text(one.at) + "  ");
}

void add_text(std::string& text, const ExplainedEvent& event, const Words& words) {
    add_line(text, event.said.title);
    add_line(text, event.said.detail, "  ");
    add_line(text, event.rule, "  ");
    add_line(text, event.said.citation, "  ");
    add_line(text, seconds_text(event.said.at), "  ");
    if (!event.changes.empty()) {
        text += '\n';
        add_line(text, words.get("why.changed"));
        for (const FactLine& change : event.changes)
            add_line(text, change.name + "  " + change.value, "  ");
    }
    add_text(text, "why.causes", event.causes, words);
    add_text(text, "why.effects", event.effects, words);
}

void add_text(std::string& text, const Answer& answer) {
    add_line(text, answer.title);
    add_line(text, answer.about, "  ");
    if (!answer.conditions.empty()) text += '\n';
    for (const ConditionText& one : answer.conditions) {
        add_line(text, one.title, std::string(kMarks[static_cast<std::size_t>(one.standing)]) + " ");
        add_line(text, one.detail, "  ");
        add_line(text, one.citation, "  ");
    }
}

} // namespace

WhyReport why_report(const Session& session, const std::optional<why::Claim>& asked,
                     const std::optional<render::Target>& selected, const Language& language) {
    ViewState view_state;
    view_state.tab = Tab::Why;
    view_state.selected = selected;
    view_state.asked = asked;
    EventListCache events;
    const EventListData& list =
        list_events(events, session.history(),
                    {.now = session.now(), .language = language.code, .unfolded = view_state.unfolded}, language.words);
    WhyCache cache;
    const auto look = [&] { return why_data(cache, session, list, view_state, language.code, language.words); };
    WhyReport report{.data = look(), .tried = {}};
    while (cache.trials.active())
        report.data = look();
    report.tried = cache.trials.tried();
    for (const check::Violation* broken : session.history().first_violations()) {
        if (broken->at > session.now()) continue;
        const bool of_figure3 = static_cast<std::size_t>(broken->property) < check::kFigure3;
        std::string what = of_figure3 ? std::string() : told_violation_text(*broken, language.words);
        if (of_figure3) {
            const ContradictionText sides = text_of(*broken, language.words);
            what = sides.first + " · " + sides.second;
        }
        report.broken.push_back(
            {.at = broken->at,
             .name = std::string(language.words.get("safety." + std::string(check::id_of(*broken)))),
             .what = std::move(what)});
    }
    return report;
}

std::string text_of(const WhyReport& report, const Words& words) {
    std::string text;
    if (report.data.answer) {
        add_text(text, *report.data.answer);
    } else if (report.data.event) {
        add_text(text, *report.data.event, words);
    } else {
        add_line(text, words.get("panel.no_events"));
    }
    if (!report.broken.empty()) text += '\n';
    for (const WhyReport::Broken& one : report.broken) {
        add_line(text, one.name, "✗ " + seconds_text(one.at) + "  ");
        add_line(text, one.what, "  ");
    }
    if (!report.tried.empty()) {
        text += '\n';
        add_line(text, words.get("why.what_if"));
    }
    for (const TriedFuture& tried : report.tried) {
        add_line(text, tried.words.title, "  ");
        if (tried.finding.reached) add_line(text, tried.words.detail, "    ");
    }
    return text;
}

} // namespace app
