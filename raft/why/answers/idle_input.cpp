#include "raft/why/answers/idle_input.h"

#include "raft/history/replay.h"
#include "raft/sim/input_group.h"

namespace why::inline abi {
namespace {

using IdleReason = IdleInput::Reason;

// The reason why an input without effect did nothing to this node.
IdleReason reason_at(const sim::World& world, raft::NodeId node, const sim::Input& input) {
    const sim::Server& server = world.servers[node];
    if (!server.up && !std::holds_alternative<sim::SetClock>(input)) return IdleReason::Stopped;
    if (std::holds_alternative<sim::TransferLeadership>(input)) {
        const raft::Node& leader = world.servers[*sim::current_leader(world)].node;
        if (leader.id == node) return IdleReason::AlreadyLeader;
        return leader.configuration.contains(node) ? IdleReason::NothingToChange : IdleReason::NotMember;
    }
    const bool fires_timer = std::holds_alternative<sim::FireTimer>(input);
    if (!fires_timer && !std::holds_alternative<sim::TakeSnapshot>(input)) return IdleReason::NothingToChange;
    if (server.paused) return IdleReason::Paused;
    // A running node lacks a timer only if it is not a member, and a snapshot needs newly applied entries.
    return fires_timer ? IdleReason::NotMember : IdleReason::NothingApplied;
}

IdleInput explain(const sim::World& world, const sim::TimedInput& timed) {
    const sim::Input& input = timed.input;
    const sim::ActsOn target = sim::traits_of(input).acts_on;
    const auto names_missing_message = [&](const auto& alternative) {
        if constexpr (requires { alternative.message; })
            return sim::find_message(world, alternative.message) == nullptr;
        return false;
    };
    if (std::visit(names_missing_message, input)) return {timed, IdleReason::NoMessage};

    const auto leader = sim::leader_even_if_paused(world);
    const bool asks_leader = target == sim::ActsOn::Members || target == sim::ActsOn::Leadership;
    bool lacks_leader = asks_leader && !sim::current_leader(world);
    std::optional<raft::NodeId> named; // the last node that the input names
    sim::for_each_named_node(input, [&](std::optional<raft::NodeId> node) {
        lacks_leader = lacks_leader || (node == sim::kTheLeader && !leader);
        named = node == sim::kTheLeader ? leader : node;
    });
    if (lacks_leader) return {timed, IdleReason::NoLeader};
    const bool is_about_links =
        target == sim::ActsOn::Links || target == sim::ActsOn::Network || target == sim::ActsOn::Timing;
    if (!named || is_about_links) return {timed};
    return {timed, reason_at(world, *named, input), *named};
}

} // namespace

std::optional<IdleInput> newest_input_if_idle(const history::Run& run, history::BranchTime position) {
    const sim::InputSequence inputs = run.inputs(position.branch).until(position.at);
    if (inputs.empty()) return std::nullopt;
    // Goes back to the first input of the newest group, and replays the run up to just before it.
    std::size_t first = inputs.size() - 1;
    while (first > 0 && inputs[first].same_action)
        --first;
    sim::Cursor cursor = history::replay_before(run, {position.branch, inputs[first].at});
    cursor.play(inputs.first(first), inputs[first].at);
    for (std::size_t i = first; i < inputs.size(); ++i) {
        if (sim::has_effect(cursor.world(), inputs[i].input)) return std::nullopt;
    }
    return explain(cursor.world(), inputs[first]);
}

} // namespace why::inline abi
