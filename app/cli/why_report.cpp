#include "app/cli/why_report.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/text/safety_text.h"
#include "app/play/text/wrong_step_text.h"

namespace app {
namespace {

using render::Catalog;

void add_lines(std::string& text, std::string_view lines, std::string_view prefix = "") {
    while (!lines.empty()) {
        const std::string_view line = lines.substr(0, lines.find('\n'));
        text.append(prefix).append(line).append("\n");
        lines.remove_prefix(std::min(line.size() + 1, lines.size()));
    }
}

void add_text(std::string& text, std::string_view key, const std::vector<Sentence>& sentences, const LogClock& clock,
              const Catalog& catalog) {
    if (sentences.empty()) return;
    text += '\n';
    add_lines(text, catalog.get(key));
    for (const Sentence& item : sentences)
        add_lines(text, item.title, "  " + clock.full(item.at) + "  ");
}

void add_text(std::string& text, const ExplainedEvent& event, const LogClock& clock, const Catalog& catalog) {
    add_lines(text, event.sentence.title);
    add_lines(text, event.sentence.detail, "  ");
    add_lines(text, event.rule, "  ");
    add_lines(text, event.sentence.citation, "  ");
    add_lines(text, clock.full(event.sentence.at), "  ");
    if (!event.changes.empty()) {
        text += '\n';
        add_lines(text, catalog.get("why.changed"));
        for (const FactLine& change : event.changes)
            add_lines(text, change.name + "  " + change.value, "  ");
    }
    add_text(text, "why.causes", event.causes, clock, catalog);
    add_text(text, "why.effects", event.effects, clock, catalog);
}

void add_text(std::string& text, const AnswerText& answer) {
    add_lines(text, answer.title);
    add_lines(text, answer.details, "  ");
    if (!answer.because.empty() || !answer.outcome.empty() || !answer.reasons.empty()) text += '\n';
    add_lines(text, answer.because);
    for (const ReasonText& reason : answer.reasons)
        add_lines(text, reason.text);
    add_lines(text, answer.outcome);
}

// Returns the wrong steps, the violations and the wrong answer that have occurred by the session's current time.
std::vector<WhyReport::ViolationText> violations_so_far(const Session& session, const Catalog& catalog) {
    std::vector<WhyReport::ViolationText> texts;
    for (const check::StepFinding& finding : session.history().wrong_steps()) {
        if (finding.at > session.now()) continue;
        std::string description = sentence_of(finding, catalog);
        if (finding.info().has_rule()) append_sentence(description, broken_rule_text(finding, catalog), catalog);
        texts.push_back({.at = finding.at, .name = name_of(finding, catalog), .description = std::move(description)});
    }
    for (const check::Violation* violation : session.history().first_violations()) {
        if (violation->at > session.now()) continue;
        std::string description;
        if (check::is_in_figure_3(violation->property)) {
            const ContradictionText facts = text_of(*violation, catalog);
            description = facts.first + " · " + facts.second;
        } else {
            description = imported_violation_text(*violation, catalog);
        }
        texts.push_back({.at = violation->at,
                         .name = std::string(catalog.get("safety." + std::string(check::id_of(*violation)))),
                         .description = std::move(description)});
    }
    if (const why::WrongAnswer* wrong = session.wrong_answer(); wrong != nullptr && wrong->answer.at <= session.now()) {
        const ContradictionText facts = text_of(*wrong, catalog);
        texts.push_back({.at = wrong->answer.at,
                         .name = name_of(*wrong, catalog),
                         .description = facts.first.empty() ? facts.second : facts.first + " · " + facts.second});
    }
    std::ranges::stable_sort(texts, {}, &WhyReport::ViolationText::at);
    return texts;
}

} // namespace

WhyReport why_report(const Session& session, const std::optional<why::Claim>& claim,
                     const std::optional<render::Target>& selected, const Language& language) {
    ViewState view_state;
    view_state.tab = Tab::Why;
    view_state.selected = selected;
    view_state.question = claim;
    EventListCache events;
    const EventListData& list = list_events(
        events, session.history(), {.now = session.now(), .language = language.code, .expanded = view_state.expanded},
        language.catalog);
    WhyCache cache;
    const auto compute = [&] { return why_data(cache, session, list, view_state, language.code, language.catalog); };
    WhyReport report{.data = compute(), .trials = {}};
    // Each call does only a part of the what-if trials, as it would in one frame of the window.
    while (cache.trials.active())
        report.data = compute();
    report.clock = LogClock(session.world());
    report.names = trace_names_text(session.world(), language.catalog);
    report.trials = cache.trials.results();
    report.violations = violations_so_far(session, language.catalog);
    return report;
}

std::string text_of(const WhyReport& report, const Catalog& catalog) {
    std::string text;
    if (report.data.answer) {
        add_text(text, *report.data.answer);
    } else if (report.data.event) {
        add_text(text, *report.data.event, report.clock, catalog);
    } else {
        add_lines(text, catalog.get("panel.no_events"));
    }
    if (!report.violations.empty()) text += '\n';
    for (const WhyReport::ViolationText& item : report.violations) {
        add_lines(text, item.name, "✗ " + report.clock.full(item.at) + "  ");
        add_lines(text, item.description, "  ");
    }
    if (!report.trials.empty()) {
        text += '\n';
        add_lines(text, catalog.get("why.what_if"));
    }
    for (const TrialResult& trial : report.trials)
        add_lines(text, trial.text, "  ");
    if (!report.names.empty()) text += '\n' + report.names + '\n';
    return text;
}

} // namespace app
