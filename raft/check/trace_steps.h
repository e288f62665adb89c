// Finds the wrong steps in an imported trace. Its lines come from threads and from several clocks, so a step counts
// only if it is wrong in each order in which the program may really have acted.
#pragma once

#include <cstdint>
#include <vector>

#include "raft/sim/config.h"
#include "raft/sim/time.h"
#include "raft/step_check/wrong_step.h"

namespace check::inline abi {

struct StepFinding {
    step_check::WrongStep step;
    sim::Time at = 0;
    std::uint64_t event = 0; // the number of the event that shows it; 0 if no event does
    std::uint32_t line = 0;  // see sim::LineOrigins

    const step_check::SlipInfo& info() const { return step_check::info(step.slip); }
    friend bool operator==(const StepFinding&, const StepFinding&) = default;
};

// Each list has only the first finding of each rule, and is in the order of the trace.
struct StepFindings {
    std::vector<StepFinding> wrong_steps; // they fail the check; a lack of progress at "end" is one too
    std::vector<StepFinding> warnings;
};

// Returns nothing for a simulated run, or if the trace's converter doubts its lines.
StepFindings judge_steps(const sim::Config& config);

// Returns the id of the finding in files and on the command line: that of its rule, or "no_progress".
std::string_view id_of(const StepFinding& finding);
// Returns what stands for the finding in a list of violated properties: "wrong_step" or "no_progress".
std::string_view property_of(const StepFinding& finding);

} // namespace check::inline abi
