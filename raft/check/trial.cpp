#include "raft/check/trial.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <variant>

#include "raft/core/state_machine.h"

namespace check::inline abi {
namespace {

// These limits include a margin: in 30,000 schedules the worst run had 13 elections, and 18 messages besides
// heartbeats.
constexpr int kMaxElectionsInCalm = 26;
constexpr std::uint64_t kMessagesPerRequest = 36;

constexpr std::string_view kUnansweredFinding = kLivenessFindings[0];
constexpr std::string_view kTooManyElectionsFinding = kLivenessFindings[1];
constexpr std::string_view kTooManyMessagesFinding = kLivenessFindings[2];
constexpr std::string_view kNodesDisagreeFinding = kLivenessFindings[3];

// Counts the elections and messages after the last fault.
void count_activity(const Schedule& schedule, const sim::TraceEvent& event, Trial& trial) {
    if (event.at < schedule.calm_from) return;
    const bool is_stable = event.at >= schedule.stable_from;
    if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
        if (acted->event.kind != raft::NodeEventKind::StartsElection) return;
        if (is_stable) {
            ++trial.elections_when_stable;
        } else {
            ++trial.elections_in_calm;
        }
    } else if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload)) {
        if (is_stable && message->kind == sim::MessageEvent::Kind::Sent) ++trial.messages_when_stable;
    }
}

std::vector<raft::ClientId> waiting_clients(const sim::World& world) {
    std::vector<raft::ClientId> waiting;
    for (const sim::Client& client : world.clients) {
        if (client.state == sim::Client::State::Waiting) waiting.push_back(client.id);
    }
    return waiting;
}

bool has_final_request(const Schedule& schedule) {
    return std::ranges::any_of(schedule.inputs, [](const sim::TimedInput& input) {
        const auto* request = std::get_if<sim::Request>(&input.input);
        return request != nullptr && request->client == kCalmClient;
    });
}

// True if all nodes have the same log, state and term, and all entries are committed everywhere.
bool nodes_agree(const sim::World& world) {
    const sim::Server& first = world.servers.front();
    return std::ranges::all_of(world.servers, [&](const sim::Server& server) {
        const raft::Node& node = server.node;
        return node.log == first.node.log && node.commit_index == node.log.last_index() &&
               node.machine == first.node.machine && node.current_term == first.node.current_term;
    });
}

// True if every running node has applied the request of kCalmClient.
bool has_applied_final_request(const sim::World& world) {
    return std::ranges::all_of(world.servers, [](const sim::Server& server) {
        return !server.up || raft::find_session(server.node.machine, kCalmClient) != nullptr;
    });
}

// Returns how many messages the stable phase may have: the heartbeats, their replies, and those for one request.
std::uint64_t max_messages(const Schedule& schedule) {
    const sim::Time interval = sim::Timing{}.heartbeat; // the calm restores the default timing
    const auto heartbeats = static_cast<std::uint64_t>((schedule.until - schedule.stable_from) / interval) + 2;
    const auto peers = static_cast<std::uint64_t>(schedule.config.options.nodes - 1);
    return heartbeats * 2 * peers + kMessagesPerRequest;
}

} // namespace

Finding finding_of(const sim::StepFailure& failure) {
    return {kWrongStep, failure.at, failure.event, failure.node, failure.error};
}

bool is_liveness_finding(const Finding& finding) {
    return std::ranges::find(kLivenessFindings, finding.failure_id) != kLivenessFindings.end();
}

Trial play(const Schedule& schedule, sim::Listener listener) {
    Trial trial;
    trial.end = sim::make_world(schedule.config);
    Judge judge(trial.end);
    ClientHistory clients;
    const bool has_listener = listener.trace_level() != raft::TraceLevel::Off;
    const auto forward = [&](const sim::World& world, const sim::TraceEvent& event) {
        judge(world, event);
        clients.observe(event);
        count_activity(schedule, event, trial);
        if (has_listener) listener(world, event);
    };
    sim::StepChecks checks;
    const sim::Listener all =
        sim::Listener(forward, has_listener ? listener.trace_level() : raft::TraceLevel::Events).with(&checks);
    bool is_stable = false;
    for (const sim::TimedInput& input : schedule.inputs) {
        sim::advance(trial.end, input.at, all);
        if (!is_stable && input.at >= schedule.stable_from) {
            is_stable = true;
            trial.waiting_clients = waiting_clients(trial.end);
        }
        sim::apply(trial.end, input.input, all);
    }
    sim::advance(trial.end, schedule.until, all);
    trial.verdict = judge.verdict();
    trial.violations = trial.verdict.violations;
    trial.operations = clients.operations();
    trial.step_failure = checks.failure;
    return trial;
}

std::optional<Finding> find_failure(const Schedule& schedule, const Trial& trial) {
    if (!trial.violations.empty()) {
        const Violation& first = trial.violations.front();
        return Finding{id_of(first.property), first.at, first.event, first.node};
    }
    const auto at_end = [&](std::string_view failure_id) {
        return Finding{failure_id, trial.end.now, trial.end.events, raft::kNobody};
    };
    // If the monitor could not decide, the whole history is searched. That requires a run that began with empty disks.
    const bool is_undecided = trial.verdict.linearizability == Status::Unknown && schedule.config.disks.empty();
    const bool is_refuted = trial.verdict.wrong_answer || (is_undecided && !is_linearizable(trial.operations));
    if (is_refuted) return at_end(kNotLinearizable);
    if (trial.step_failure) return finding_of(*trial.step_failure);
    if (!has_final_request(schedule)) return std::nullopt; // a partial schedule, without liveness requirements

    const sim::Client* client = sim::find_client(trial.end, kCalmClient);
    if (client == nullptr || client->state != sim::Client::State::Done) return at_end(kUnansweredFinding);
    if (schedule.config.time_mode == sim::TimeMode::Manual) return std::nullopt;
    if (!schedule.down.empty()) {
        // Other clients may still be trying the stopped nodes.
        if (trial.elections_when_stable > 0) return at_end(kTooManyElectionsFinding);
        return has_applied_final_request(trial.end) ? std::nullopt : std::optional(at_end(kNodesDisagreeFinding));
    }
    if (!trial.waiting_clients.empty()) return at_end(kUnansweredFinding);
    if (trial.elections_when_stable > 0 || trial.elections_in_calm > kMaxElectionsInCalm) {
        return at_end(kTooManyElectionsFinding);
    }
    if (trial.messages_when_stable > max_messages(schedule)) return at_end(kTooManyMessagesFinding);
    if (!nodes_agree(trial.end)) return at_end(kNodesDisagreeFinding);
    return std::nullopt;
}

} // namespace check::inline abi
