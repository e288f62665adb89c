// Judges what an imported trace shows about time: whether the cluster has recovered by the event "end", and whether the
// nodes' timers seem to work.
#pragma once

#include <vector>

#include "raft/check/trace_overview.h"
#include "raft/check/trace_steps.h"
#include "raft/sim/imported_trace.h"

namespace check::inline abi::detail {

// Timers are judged only if the trace has all AppendEntries. They give only warnings, because real clocks stall.
std::vector<StepFinding> judge_progress(const sim::ImportedTrace& trace, const MessageTable& messages,
                                        bool has_all_heartbeats);

} // namespace check::inline abi::detail
