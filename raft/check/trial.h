// Plays a fault schedule and checks the result: is it safe, do clients get answers, does the cluster become stable?
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "raft/check/schedules.h"
#include "raft/check/verdict.h"
#include "raft/sim/world.h"

namespace check::inline abi {

// The finding that the answers to clients do not fit a single register.
inline constexpr std::string_view kNotLinearizable = "not_linearizable";

// The finding that a step of a node failed a check of raft/step_check.
inline constexpr std::string_view kWrongStep = "wrong_step";

// The ids of the liveness failures, which are checked after all faults have ended. In order: a client gets no answer;
// there are too many elections, or any in the stable phase; more messages are sent than the heartbeats and one request
// need; the nodes end with different logs or states.
inline constexpr std::array<std::string_view, 4> kLivenessFindings{"unanswered", "elections_in_calm",
                                                                   "messages_in_peace", "not_of_one_mind"};

// A failure of a run. Its id is stable: a property's id, kNotLinearizable, kWrongStep, or one of kLivenessFindings.
struct Finding {
    std::string_view failure_id;
    sim::Time at = 0;
    std::uint64_t event = 0;
    NodeId node = raft::kNobody;
    std::string_view detail = {}; // kWrongStep: the check's error

    friend bool operator==(const Finding&, const Finding&) = default;
};

Finding finding_of(const sim::StepFailure& failure);
bool is_liveness_finding(const Finding& finding);

// The result of playing a schedule.
struct Trial {
    sim::World end;
    std::vector<Violation> violations;
    std::optional<sim::StepFailure> step_failure;
    std::vector<Operation> operations; // of the clients
    int elections_in_calm = 0;         // from Schedule::calm_from to Schedule::stable_from
    int elections_when_stable = 0;
    std::uint64_t messages_when_stable = 0;
    std::vector<raft::ClientId> waiting_clients; // clients still waiting at Schedule::stable_from
    Verdict verdict;
};

// Plays a schedule to its end and checks every step. `listener` also receives every event.
Trial play(const Schedule& schedule, sim::Listener listener = {});

// Returns the first violated requirement, if any: the properties first, then linearizability, the step checks and
// liveness. Schedules in manual mode have fewer requirements, because nothing happens there by itself.
std::optional<Finding> find_failure(const Schedule& schedule, const Trial& trial);

} // namespace check::inline abi
