// What the window says about a step of an imported trace that Figure 2 does not allow.
#pragma once

#include <optional>
#include <string>

#include "app/play/text/caption_text.h"
#include "raft/check/trace_steps.h"

namespace app {

// "Wrong step", or "No progress".
std::string name_of(const check::StepFinding& finding, const render::Catalog& catalog);

// The sentence of `raftarium check`, with a full stop.
std::string sentence_of(const check::StepFinding& finding, const render::Catalog& catalog);

// Names the rule that the step breaks, and its place in the paper. Empty if the finding has no rule.
std::string broken_rule_text(const check::StepFinding& finding, const render::Catalog& catalog);

// Returns nullopt unless a step at exactly this time is wrong.
std::optional<Caption> caption_of_wrong_step(const history::History& history, sim::Time at,
                                             const render::Catalog& catalog);

} // namespace app
