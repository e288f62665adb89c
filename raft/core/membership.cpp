#include "raft/core/membership.h"

#include <algorithm>
#include <optional>

#include "raft/core/client.h"
#include "raft/core/election.h"
#include "raft/core/replication.h"

namespace raft::inline abi {
namespace {

void append_configuration(Node& node, const Configuration& configuration, Effects& out) {
    append_internal(node, command_of(configuration), out);
    node.configuration = configuration;
    node.configuration_index = node.log.last_index();
    replicate_new_entry(node, out);
}

// A new server first receives the log as a learner, without a vote, so that it does not delay commits. It may join when
// it has every committed entry. Under load a slow server never has, so it may also join after this many rounds, if it
// completes a round within an election timeout (thesis 4.2.1).
constexpr std::uint32_t kCatchUpRounds = 10;

bool has_caught_up(const Node& node, NodeId server) {
    const auto catch_up = std::ranges::find(node.catching_up, server, &CatchUp::server);
    if (catch_up == node.catching_up.end()) return node.match_index[server] >= node.commit_index;
    return catch_up->rounds >= kCatchUpRounds && catch_up->last_round_in_time && catch_up->heartbeats_left > 0;
}

// Keeps a CatchUp for exactly those joining servers that lack a committed entry, and ends their completed rounds.
void track_rounds(Node& node) {
    const NodeSet joining = node.target_members.without(node.configuration.members);
    const auto is_behind = [&](NodeId server) {
        return joining.contains(server) && node.match_index[server] < node.commit_index;
    };
    std::erase_if(node.catching_up, [&](const CatchUp& catch_up) { return !is_behind(catch_up.server); });
    for (NodeId server = 0; !joining.empty() && server < node.options.nodes; ++server) {
        if (!is_behind(server)) continue;
        CatchUp next{
            .server = server, .round_end = node.log.last_index(), .heartbeats_left = node.heartbeats_per_round};
        const auto catch_up = std::ranges::find(node.catching_up, server, &CatchUp::server);
        if (catch_up == node.catching_up.end()) {
            node.catching_up.push_back(next);
        } else if (node.match_index[server] >= catch_up->round_end) {
            next.rounds = catch_up->rounds + 1;
            next.last_round_in_time = catch_up->heartbeats_left > 0;
            *catch_up = next;
        }
    }
}

NodeId lowest_node(NodeSet nodes) {
    NodeId node = 0;
    while (!nodes.contains(node))
        ++node;
    return node;
}

// Returns the member to remove next. A configuration takes effect as soon as it is appended, so one in which only a
// minority replies would stop the cluster. A silent member then goes first.
NodeId next_to_remove(const Node& node) {
    NodeSet leaving = node.configuration.members.without(node.target_members);
    if (leaving.size() > 1) leaving.remove(node.id); // the leader removes itself last
    const NodeId first = lowest_node(leaving);
    const Configuration rest{node.configuration.members.without(NodeSet{first}), {}};
    const NodeSet leaving_and_silent = leaving.intersection_with(node.silence.silent);
    const bool would_stop = !rest.quorum(rest.members.without(node.silence.silent)).is_reached();
    return would_stop && !leaving_and_silent.empty() ? lowest_node(leaving_and_silent) : first;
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
        const bool can_join = node.use_joint_consensus ? behind.empty() : !ready.empty();
        const NodeId server = lowest_node(can_join ? ready : behind);
        if (!out.judge(Rule::CatchUpBeforeVoting, can_join,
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
    return Configuration{members.without(NodeSet{next_to_remove(node)}), {}};
}

// Returns whether the leader has committed an entry of its term, and appends a no-op if it has no such entry. A leader
// commits only entries of its own term by counting (§5.4.2), so it needs one to finish a change in its log. It must
// also commit one before it starts a change; otherwise two leaders could commit different changes with disjoint
// majorities (Ongaro on the raft-dev list, 2015).
bool ensure_committed_in_term(Node& node, Effects& out) {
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
    track_rounds(node);
    if (is_committed() && !configuration.is_joint() && configuration.contains(node.id) && node.target_members.empty())
        return false;
    // The log must not grow during a leadership transfer, so the rest of the change waits until the transfer is
    // aborted.
    if (is_transferring(node) && configuration.contains(node.id)) {
        out.report(Rule::RefuseDuringTransfer, true, {{Fact::Server, node.transfer.transferee}});
        return false;
    }
    if (!ensure_committed_in_term(node, out)) return false;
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

void begin_interval(Node& leader, Index first_sent) {
    const NodeSet followers =
        leader.configuration.members.union_with(leader.target_members).without(NodeSet{leader.id});
    leader.silence = {.awaited = followers, .silent = leader.silence.awaited, .round_trip = first_sent};
}

} // namespace

void count_heartbeat(Node& leader) {
    begin_interval(leader, leader.log.last_index() + 1);
    for (CatchUp& catch_up : leader.catching_up)
        catch_up.heartbeats_left -= catch_up.heartbeats_left > 0 ? 1 : 0;
}

bool count_eager_send(Node& leader) {
    const bool has_round_trip = leader.silence.round_trip != 0 && leader.commit_index >= leader.silence.round_trip;
    if (has_round_trip) begin_interval(leader, leader.log.last_index());
    if (leader.silence.round_trip == 0) leader.silence.round_trip = leader.log.last_index();
    // Only the duration of the last rounds matters.
    return std::ranges::none_of(leader.catching_up,
                                [](const CatchUp& catch_up) { return catch_up.rounds + 1 >= kCatchUpRounds; });
}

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
    node.heartbeats_per_round = request.heartbeats;
    out.judge(Rule::AppendOnlyAsLeader, true, {{Fact::Leader, node.leader}}); // the reason for the next event
    out.emit_entry(NodeEventKind::ChangesMembers, node.current_term, 0,
                   {node.current_term, command_of({node.target_members, {}})});
    continue_membership_change(node, out);
}

void continue_membership_change(Node& node, Effects& out) {
    while (node.role == Role::Leader && advance_change(node, out)) {
    }
    // If ignoring a disabled guard led to a change, the event of that change has already reported it. Otherwise
    // ignoring it had no effect.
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

void refresh_configuration(Node& node) {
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

} // namespace raft::inline abi
