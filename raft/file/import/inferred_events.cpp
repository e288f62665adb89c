#include "raft/file/import/inferred_events.h"

#include <algorithm>

#include "raft/core/foreign_command.h"

namespace file::inline abi {
namespace {

using raft::NodeEventKind;

class StateDiff {
  public:
    StateDiff(const raft::Node& before, const raft::Node& after,
              std::vector<sim::ImportedStep::ReportedEvent>& node_events)
        : before_(before), after_(after), node_events_(node_events) {}

    void compare_roles() {
        const bool new_term = before_.current_term != after_.current_term;
        const bool new_role = before_.role != after_.role;
        if (after_.role == raft::Role::Follower) {
            if (new_term) add(NodeEventKind::AdoptsTerm);
            if (new_role) add(NodeEventKind::StepsDown);
        } else if (new_term || new_role) {
            const bool is_leader = after_.role == raft::Role::Leader;
            add(is_leader ? NodeEventKind::BecomesLeader : NodeEventKind::StartsElection);
        }
    }

    void compare_votes() {
        const bool same_term = before_.current_term == after_.current_term;
        const bool same_vote = before_.voted_for == after_.voted_for && same_term;
        if (!same_vote && same_term && after_.voted_for == raft::kNobody)
            add(NodeEventKind::ErasesVote).peer = before_.voted_for;
        const bool votes_for_peer = after_.voted_for < raft::kMaxNodes && after_.voted_for != after_.id;
        if (!same_vote && votes_for_peer) {
            add(NodeEventKind::GrantsVote).peer = after_.voted_for;
        }
        for (raft::NodeId peer = 0; peer < after_.options.nodes; ++peer) {
            if (peer == after_.id) continue;
            const bool granted = after_.votes_granted.contains(peer) && !before_.votes_granted.contains(peer);
            const bool refused = after_.votes_refused.contains(peer) && !before_.votes_refused.contains(peer);
            if (granted) add(NodeEventKind::CountsVote).peer = peer;
            if (refused) add(NodeEventKind::CountsRefusal).peer = peer;
        }
    }

    // An entry does not count as changed just because more is known about it now.
    void compare_logs() {
        const raft::Log& before = before_.log;
        const raft::Log& after = after_.log;
        const raft::Index common_last = std::min(before.last_index(), after.last_index());
        raft::Index first = raft::first_difference(before, after);
        while (first <= common_last && raft::may_be_same(before.at(first), after.at(first)))
            ++first;
        if (first <= before.last_index()) add(NodeEventKind::RemovesConflict).index = first;
        // A leader creates entries only in its own term. So when the trace first reports its log, the entries of older
        // terms were already there.
        const auto is_older = [&](raft::Term term) { return term != 0 && term < after_.current_term; };
        const bool had_older_entries = before.last_index() == 0 && before_.role == raft::Role::Leader;
        while (had_older_entries && first <= after.last_index() && is_older(after.term_at(first)))
            ++first;
        if (first > after.last_index()) return;
        // A leader appends requests one at a time, but a large batch is reported as a single event.
        constexpr raft::Index kMaxSingleAppends = 10;
        const bool one_by_one = after_.role == raft::Role::Leader && after.last_index() - first < kMaxSingleAppends;
        if (!one_by_one) return add_entries(NodeEventKind::AppendsEntries, first, after.last_index());
        for (raft::Index index = first; index <= after.last_index(); ++index) {
            raft::NodeEvent& append = add(NodeEventKind::AppendsRequest);
            append.index = index;
            append.entry = after.at(index);
        }
    }

    void compare_members() {
        if (before_.configuration == after_.configuration) return;
        add(NodeEventKind::UsesMembers).entry = {after_.current_term, command_of(after_.configuration)};
    }

    void compare_progress() {
        for (raft::NodeId peer = 0; peer < after_.options.nodes; ++peer) {
            if (peer == after_.id || after_.match_index[peer] <= before_.match_index[peer]) continue;
            raft::NodeEvent& advance = add(NodeEventKind::MatchAdvances);
            advance.peer = peer;
            advance.index = after_.match_index[peer];
        }
        // A commit index that goes back is an event too, so that it is seen and checked.
        if (after_.commit_index == before_.commit_index) return;
        const bool is_leader = after_.role == raft::Role::Leader;
        add_entries(is_leader ? NodeEventKind::Commits : NodeEventKind::LearnsCommit,
                    std::min(before_.commit_index + 1, after_.commit_index), after_.commit_index);
    }

  private:
    raft::NodeEvent& add(NodeEventKind kind) {
        return node_events_
            .emplace_back(sim::ImportedStep::ReportedEvent{raft::NodeEvent(kind, after_.current_term, {}), false})
            .event;
    }

    void add_entries(NodeEventKind kind, raft::Index first, raft::Index last) {
        raft::NodeEvent& node_event = add(kind);
        node_event.peer = after_.leader == after_.id ? raft::kNobody : after_.leader;
        node_event.first = first;
        node_event.index = last;
    }

    const raft::Node& before_;
    const raft::Node& after_;
    std::vector<sim::ImportedStep::ReportedEvent>& node_events_;
};

} // namespace

void infer_node_events(const raft::Node& before, const raft::Node& after,
                       std::vector<sim::ImportedStep::ReportedEvent>& node_events) {
    StateDiff diff(before, after, node_events);
    diff.compare_roles();
    diff.compare_votes();
    diff.compare_members();
    diff.compare_logs();
    diff.compare_progress();
}

} // namespace file::inline abi
