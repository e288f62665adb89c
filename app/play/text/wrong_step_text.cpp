#include "app/play/text/wrong_step_text.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/text/rule_reason_text.h"

namespace app {

std::string name_of(const check::StepFinding& finding, const render::Catalog& catalog) {
    return std::string(catalog.get(finding.info().has_rule() ? "safety.wrong_step" : "safety.no_progress"));
}

std::string sentence_of(const check::StepFinding& finding, const render::Catalog& catalog) {
    const step_check::WrongStep& step = finding.step;
    return catalog.fill("slip." + std::string(finding.info().id), {{"node", node_name(step.node, catalog)},
                                                                   {"peer", node_name(step.peer, catalog)},
                                                                   {"other", node_name(step.other, catalog)},
                                                                   {"term", std::to_string(step.term)},
                                                                   {"index", std::to_string(step.index)},
                                                                   {"entry_term", std::to_string(step.entry_term)},
                                                                   {"other_index", std::to_string(step.other_index)},
                                                                   {"other_term", std::to_string(step.other_term)},
                                                                   {"count", std::to_string(step.count)},
                                                                   {"needed", std::to_string(step.needed)},
                                                                   {"duration", std::to_string(step.duration)}});
}

std::string broken_rule_text(const check::StepFinding& finding, const render::Catalog& catalog) {
    const step_check::SlipInfo& slip = finding.info();
    if (!slip.has_rule()) return {};
    if (slip.kind == step_check::SlipInfo::Kind::Restart)
        return std::string(catalog.get("trace.loses_persistent_state"));
    return catalog.fill("trace.breaks_rule", {{"rule", catalog.get("rule." + std::string(raft::info(slip.rule).id))},
                                              {"place", citation_of(slip.rule, catalog)}});
}

std::optional<Caption> caption_of_wrong_step(const history::History& history, sim::Time at,
                                             const render::Catalog& catalog) {
    const auto finding = std::ranges::find(history.wrong_steps(), at, &check::StepFinding::at);
    if (finding == history.wrong_steps().end()) return std::nullopt;
    Caption caption{.text = sentence_of(*finding, catalog),
                    .note = broken_rule_text(*finding, catalog),
                    .tone = Caption::Tone::Trouble};
    if (finding->step.node != raft::kNobody) caption.subjects.insert(finding->step.node);
    return caption;
}

} // namespace app
