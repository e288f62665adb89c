#include "app/play/text/trace_text.h"

#include <fmt/format.h>

#include <chrono>

#include "app/framework/text/short_text.h"
#include "app/play/text/safety_text.h"
#include "app/play/text/wrong_step_text.h"
#include "raft/core/join.h"
#include "raft/file/text/problem.h"
#include "raft/sim/capabilities.h"
#include "render/scene/format.h"

namespace app {

LogClock::LogClock(const sim::World& world) {
    if (const sim::TraceSource* source = sim::Capabilities(world).source()) start_ = source->clock_start;
}

std::string LogClock::brief(sim::Time time) const {
    if (!start_) return seconds_text(time);
    const sim::Time ms = (*start_ + time) / sim::kMillisecond;
    const sim::Time seconds = ms / 1000;
    const sim::Time minutes = seconds / 60;
    const sim::Time hours = minutes / 60;
    return fmt::format("{:02}:{:02}:{:02}.{:03}", hours % 24, minutes % 60, seconds % 60, ms % 1000);
}

std::string LogClock::full(sim::Time time) const {
    if (!start_) return seconds_text(time);
    const auto days = std::chrono::floor<std::chrono::days>(std::chrono::microseconds(*start_ + time));
    const std::chrono::year_month_day date{std::chrono::sys_days(days)};
    return fmt::format("{} · {:02}-{:02} {}", seconds_text(time), unsigned{date.month()}, unsigned{date.day()},
                       brief(time));
}

std::string name_in_trace(const sim::World& world, raft::NodeId node, const sim::NodeNames& names) {
    const std::string name = file::printable(sim::Capabilities(world).original_name(node));
    const std::string label(sim::Capabilities(world).label(node));
    std::string full = name;
    if (!label.empty() && label != names.of(node)) full = label.ends_with(name) ? label : label + " (" + name + ')';
    // A member that the trace calls "2" has the name "S2", which needs no explanation.
    return full == names.of(node) || 'S' + full == names.of(node) ? "" : full;
}

std::string trace_names_text(const sim::World& world, const render::Catalog& catalog) {
    std::vector<std::string> pairs;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const std::string name = name_in_trace(world, node, catalog.names());
        if (!name.empty()) pairs.push_back(node_name(node, catalog) + " = " + name);
    }
    return raft::join(pairs, catalog.get("exam.comma"));
}

std::string finding_text(const check::Violation& finding, bool is_proved, const sim::World& world,
                         const render::Catalog& catalog) {
    std::string text = catalog.fill(is_proved ? "trace.violated" : "trace.undecided",
                                    {{"name", catalog.get("safety." + std::string(check::id_of(finding)))},
                                     {"time", LogClock(world).brief(finding.at)}});
    if (!check::is_in_figure_3(finding.property) || finding.circumstance != check::Circumstance::None)
        text.append(catalog.get("language.sentence_separator")).append(imported_violation_text(finding, catalog));
    return text;
}

std::string trace_notes_text(const sim::World& world, const check::Verdict& verdict, const render::Catalog& catalog) {
    const sim::TraceSource* source = sim::Capabilities(world).source();
    if (source == nullptr) return {};
    std::vector<std::string> sentences;
    const std::vector<check::StepFinding>& wrong_steps = verdict.steps.wrong_steps;
    if (!wrong_steps.empty()) {
        sentences.push_back(
            catalog.fill("trace.wrong_step", {{"name", name_of(wrong_steps.front(), catalog)},
                                              {"time", LogClock(world).brief(wrong_steps.front().at)}}));
    }
    if (!verdict.violations.empty()) {
        sentences.push_back(finding_text(verdict.violations.front(), /*is_proved=*/true, world, catalog));
    } else if (!verdict.suspicions.empty() && wrong_steps.empty()) {
        sentences.push_back(finding_text(verdict.suspicions.front(), /*is_proved=*/false, world, catalog));
    }
    if (!verdict.is_broken() && !verdict.steps.warnings.empty()) {
        const check::StepFinding& warning = verdict.steps.warnings.front();
        sentences.push_back(catalog.fill("trace.warning", {{"time", LogClock(world).brief(warning.at)},
                                                           {"sentence", sentence_of(warning, catalog)}}));
    }
    // If the converter doubts the leaders, one of its notes already says why nothing is judged.
    if (verdict.has_judged_nothing() && !source->doubts_leaders)
        sentences.emplace_back(catalog.get("trace.nothing_judged"));
    for (sim::TraceSource::Note note : source->notes) {
        const std::string key = "trace.note." + note.id;
        if (catalog.contains(key)) {
            note.values.resize(2); // a note may have fewer values
            sentences.push_back(catalog.fill(key, {{"first", note.values[0]}, {"second", note.values[1]}}));
        } else if (!note.text.empty()) {
            sentences.push_back(note.text);
        }
    }
    return raft::join(sentences, catalog.get("language.sentence_separator"));
}

} // namespace app
