// Plays a fault schedule and checks the result: is it safe, do clients get answers, does the cluster become stable?
// Shrinks a schedule that fails.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/check/invariants.h"
#include "raft/check/linearizability.h"
#include "raft/check/schedules.h"
#include "raft/sim/world.h"

namespace check {

// The finding that the answers to clients do not fit a single register.
inline constexpr std::string_view kNotLinearizable = "not_linearizable";

// The liveness failures, checked after all faults have ended. Every client must get an answer; there must not be more
// elections than necessary, and none while there is a leader; no more messages than heartbeats and one request need;
// and all nodes must end with the same log and state.
inline constexpr std::array<std::string_view, 4> kLivenessFindings{"unanswered", "elections_in_calm",
                                                                   "messages_in_peace", "not_of_one_mind"};

// A failure of a run. Its id is stable: a property's id, kNotLinearizable, or one of kLivenessFindings.
struct Finding {
    std::string_view failure_id;
    sim::Time at = 0;
    std::uint64_t event = 0;
    NodeId node = raft::kNobody;

    friend bool operator==(const Finding&, const Finding&) = default;
};

// The result of playing a schedule.
struct Trial {
    sim::World end;
    std::vector<Violation> violations;
    std::vector<Operation> operations; // of the clients
    int elections_in_calm = 0;         // from Schedule::calm_from to Schedule::stable_from
    int elections_when_stable = 0;
    std::uint64_t messages_when_stable = 0;
    std::vector<raft::ClientId> waiting; // clients still waiting at Schedule::stable_from
};

// Plays a schedule to its end. `listener` also receives every event.
Trial play(const Schedule& schedule, sim::Listener listener = {});

// Returns the first violated requirement, if any: safety first, then liveness. Schedules in manual mode have fewer
// requirements, because nothing happens there by itself.
std::optional<Finding> find_failure(const Schedule& schedule, const Trial& trial);

struct ShrinkResult {
    Schedule schedule;
    Finding finding; // the same failure, at its time in this schedule
    int trials = 0;  // number of schedules that were played for this
};

// Reduces a failing schedule to a small one with the same failure, so that it is easier to understand.
// Removes inputs as long as the same failure remains (delta debugging, Zeller and Hildebrandt, 2002), then nodes, then
// unusual settings and inputs, until nothing more can be removed or `max_trials` schedules were played. Returns nullopt
// if the schedule does not fail. The result is the same on every platform.
std::optional<ShrinkResult> shrink(const Schedule& schedule, int max_trials = 3000);

} // namespace check
