#include "raft/core/membership.h"

#include <optional>

#include "raft/core/client.h"
#include "raft/core/election.h"
#include "raft/core/replication.h"

namespace raft {
namespace {

void append_configuration(Node& node, const Configuration& configuration, Effects& out) {
    append_internal(node, command_of(configuration), out);
    node.configuration = configuration;
    node.configuration_index = node.log.last_index();
    replicate_new_entry(node, out);
}

// A new server first receives the log as a learner, without a vote, so that it does not delay commits (thesis 4.2.1).
bool has_caught_up(const Node& node, NodeId server) {
    return node.match_index[server] >= node.commit_index;
}

NodeId lowest_node(NodeSet nodes) {
    NodeId node = 0;
    while (!nodes.contains(node))
        ++node;
    return node;
}

// Returns the next configuration on the path to the target members, or nullopt if a new server must catch up first.
std::optional<Configuration> next_configuration(const Node& node, Effects& out) {
    const NodeSet members = node.configuration.members;
    const NodeSet joining = node.target_members.without(members);
    NodeSet behind;
    for (NodeId server = 0; server < node.options.nodes; ++server) {
        if (joining.contains(server) && !has_caught_up(node, server)) behind.insert(server);
    }
    if (!joining.empty()) {
        const NodeSet ready = joining.without(behind);
        const bool joins = node.use_joint_consensus ? behind.empty() : !ready.empty();
        const NodeId server = lowest_node(joins ? ready : behind);
        if (!out.judge(Rule::CatchUpBeforeVoting, joins,
                       {{Fact::Server, server},
                        {Fact::MatchIndex, node.match_index[server]},
                        {Fact::CommitIndex, node.commit_index}})) {
            return std::nullopt;
        }
        if (!node.use_joint_consensus) {
            NodeSet next = members;
            next.insert(server);
            return Configuration{next, {}};
        }
    }
    if (node.use_joint_consensus) return Configuration{node.target_members, members};
    NodeSet leaving = members.without(node.target_members);
    if (leaving.size() > 1) leaving.remove(node.id); // the leader removes itself last
    NodeSet next = members;
    next.remove(lowest_node(leaving));
    return Configuration{next, {}};
}

// Returns whether the leader has committed an entry of its term, and appends a no-op if it has no such entry. A leader
// commits only entries of its own term by counting (§5.4.2), so it needs one to finish a change in its log. It must
// also commit one before it starts a change; otherwise two leaders could commit different changes with disjoint
// majorities (Ongaro on the raft-dev list, 2015).
bool has_committed_in_term(Node& node, Effects& out) {
    const Term committed = committed_term(node);
    if (out.judge(Rule::CommitBeforeChange, committed == node.current_term,
                  {{Fact::CommitIndex, node.commit_index},
                   {Fact::EntryTerm, committed},
                   {Fact::CurrentTerm, node.current_term}})) {
        return true;
    }
    if (node.log.last_term() == node.current_term) return false;
    append_internal(node, {Op::NoOp, 0}, out);
    replicate_new_entry(node, out);
    return node.commit_index == node.log.last_index();
}

// Takes one step of the change. Returns whether another step may follow immediately.
bool advance_change(Node& node, Effects& out) {
    const auto is_committed = [&] { return node.commit_index >= node.configuration_index; };
    const Configuration& configuration = node.configuration;
    if (is_committed() && !configuration.is_joint() && configuration.contains(node.id) && node.target_members.empty())
        return false;
    // The log must not grow during a leadership transfer, so the rest of the change waits until the transfer is
    // aborted.
    if (is_transferring(node) && configuration.contains(node.id)) return false;
    if (!has_committed_in_term(node, out)) return false;
    if (configuration.is_joint()) {
        if (!out.judge(Rule::EndJointConsensus, is_committed(),
                       {{Fact::EntryIndex, node.configuration_index}, {Fact::CommitIndex, node.commit_index}})) {
            return false;
        }
        append_configuration(node, {configuration.members, {}}, out);
        return true;
    }
    if (!configuration.contains(node.id) &&
        out.judge(Rule::StepDownWhenRemoved, is_committed(),
                  {{Fact::EntryIndex, node.configuration_index}, {Fact::CommitIndex, node.commit_index}})) {
        become_follower(node, kNobody, out);
        return false;
    }
    if (node.target_members == configuration.members) node.target_members = {};
    if (node.target_members.empty() ||
        !out.judge(Rule::ChangeOneAtATime, is_committed(),
                   {{Fact::EntryIndex, node.configuration_index}, {Fact::CommitIndex, node.commit_index}})) {
        return false;
    }
    const std::optional<Configuration> next = next_configuration(node, out);
    if (next) append_configuration(node, *next, out);
    return next.has_value();
}

} // namespace

void change_members(Node& node, const MembershipChangeRequested& request, Effects& out) {
    if (node.role != Role::Leader) return;
    // The progress recorded for a joining server may be left over from an earlier membership.
    for (NodeId server = 0; server < node.options.nodes; ++server) {
        if (server == node.id || !request.members.contains(server) || replicates_to(node, server)) continue;
        node.next_index[server] = node.log.last_index() + 1;
        node.match_index[server] = 0;
    }
    node.target_members = request.members;
    node.use_joint_consensus = !request.one_at_a_time;
    out.judge(Rule::AppendOnlyAsLeader, true, {{Fact::Leader, node.leader}}); // the reason for the next event
    out.emit_entry(NodeEventKind::ChangesMembers, node.current_term, 0,
                   {node.current_term, command_of({node.target_members, {}})});
    continue_membership_change(node, out);
}

void continue_membership_change(Node& node, Effects& out) {
    while (node.role == Role::Leader && advance_change(node, out)) {
    }
    // If ignoring a disabled guard led to a change, its event has already reported that. Otherwise it had no effect.
    for (const Rule guard : {Rule::CommitBeforeChange, Rule::ChangeOneAtATime, Rule::CatchUpBeforeVoting})
        out.mark_obeyed(guard);
}

ConfigurationAt configuration_at(const Node& node, Index index) {
    if (const Index found = node.log.last_configuration_index(node.snapshot.last_index(), index); found != 0) {
        return {found, configuration_of(node.log.at(found).command)};
    }
    const ConfigurationAt covered = node.snapshot.configuration();
    return covered.index != 0 ? covered : ConfigurationAt{0, {initial_members(node.options), {}}};
}

bool can_campaign(const Node& node) {
    if (node.configuration.contains(node.id)) return true;
    return node.configuration_index > node.commit_index &&
           configuration_at(node, node.configuration_index - 1).configuration.contains(node.id);
}

void find_configuration(Node& node) {
    const ConfigurationAt found = configuration_at(node, node.log.last_index());
    node.configuration = found.configuration;
    node.configuration_index = found.index;
}

void adopt_appended_configuration(Node& node, Index first) {
    const Index found = node.log.last_configuration_index(first - 1, node.log.last_index());
    if (found == 0) return;
    node.configuration = configuration_of(node.log.at(found).command);
    node.configuration_index = found;
}

} // namespace raft
