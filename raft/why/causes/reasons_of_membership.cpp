// The reasons for the steps of a membership change, and for what servers do because they were added or removed.
#include <algorithm>
#include <optional>

#include "raft/core/configuration.h"
#include "raft/sim/logs.h"
#include "raft/why/causes/reasons.h"

namespace why::inline abi {
namespace {

using enum raft::NodeEventKind;

// Adds the entry that made the node a member, unless it has always been one.
void add_joining(Collector& c, raft::NodeId node) {
    // A leader also completes a change that it finds in the log with which the run begins.
    const bool starts_in_change =
        std::ranges::any_of(c.past.history().keyframe(0).start.world().servers,
                            [](const sim::Server& server) { return sim::log_of(server).may_have_configuration(); });
    if (!starts_in_change && !c.past.may_have_input<sim::ChangeMembers>(c.event.number)) return;
    PastEvent joined;
    const PastEvent excluded = c.past.newest(c.event.number, [&](const PastEvent& e) {
        const std::optional<raft::Configuration> members = appended_configuration(e);
        if (members && members->contains(node)) joined = e;
        return members && !members->contains(node);
    });
    if (excluded || !raft::initial_members(c.past.run().config().options).contains(node)) c.add(joined);
}

// Adds the request for a membership change. The recorded cause of each step of the change is only the event that the
// leader was waiting for.
void add_change_request(Collector& c) {
    const PastEvent& event = c.event;
    const raft::Op op = event.node_event().entry.command.op;
    // Before it changes the members, a leader commits an entry of its own term.
    const bool prepares = op == raft::Op::NoOp && event.rule != raft::Rule::BeginTermWithNoOp;
    if (op != raft::Op::Members && !prepares) return;
    // The end of a joint configuration belongs to the request that began it, although there may be a newer request.
    if (event.rule == raft::Rule::EndJointConsensus)
        return add_arrival(c, event.node, event.fact(raft::Fact::EntryIndex).value_or(0));
    const PastEvent request = c.past.newest(
        event.number, [&](const PastEvent& e) { return e.is_by(event.node, ChangesMembers); },
        [&](const PastEvent& e) { return e.is_by(event.node) && e.term != event.term; });
    c.add(c.past.cause_of(request));
}

// If a server handles a leader's message before both know it to be a member, adds the request to add it. Without that
// request the leader would send it nothing.
void add_request_to_join(Collector& c) {
    const Past& past = c.past;
    const PastEvent delivery = past.cause_of(c.event);
    if (!delivery.is_delivery_between_nodes() || !delivery.carries<raft::AppendEntries, raft::InstallSnapshot>())
        return;
    if (!past.capabilities().knows_configurations() || !past.may_have_input<sim::ChangeMembers>(c.event.number)) return;
    const raft::NodeId server = c.event.node;
    const raft::NodeId leader = delivery.peer;
    const PastEvent request = past.newest_by(leader, delivery.cause, ChangesMembers, BecomesLeader);
    if (!request.is(ChangesMembers) || !raft::configuration_of(request.node_event().entry.command).contains(server))
        return;
    const auto is_member_for = [&](raft::NodeId node, const PastEvent& when) {
        return past.replay_before(when.at).world().servers[node].node.configuration.contains(server);
    };
    // A server that was removed may not know it, so its own view alone is not enough.
    const bool is_member = is_member_for(leader, past.cause_of(delivery)) &&
                           (is_member_for(leader, request) || is_member_for(server, c.event));
    if (!is_member) c.add(past.cause_of(request));
}

} // namespace

void add_membership_reasons(Collector& c) {
    const PastEvent& event = c.event;
    if (event.is(AppendsRequest)) add_change_request(c);
    if (event.is(StartsElection)) add_joining(c, event.node);
    if (event.is(TransfersLeadership)) add_joining(c, event.peer);
    if (event.is(StepsDown) && event.rule == raft::Rule::StepDownWhenRemoved) {
        const raft::Index removal = event.fact(raft::Fact::EntryIndex).value_or(0);
        add_commit(c, event.node, removal);
        add_arrival(c, event.node, removal);
    }
    add_request_to_join(c);
}

std::optional<raft::Configuration> appended_configuration(const PastEvent& event) {
    if (!event.is(AppendsRequest)) return std::nullopt;
    const raft::Command command = event.node_event().entry.command;
    return command.op == raft::Op::Members ? std::optional(raft::configuration_of(command)) : std::nullopt;
}

raft::NodeSet members_before(const Collector& c) {
    if (!c.past.capabilities().knows_configurations()) return raft::NodeSet::first(raft::kMaxNodes);
    const sim::Cursor before = c.past.replay_before(c.event.at);
    const raft::Configuration& configuration = before.world().servers[c.event.node].node.configuration;
    return configuration.members.union_with(configuration.old_members);
}

} // namespace why::inline abi
