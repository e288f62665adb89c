#include "raft/file/told_difference.h"

#include <algorithm>

#include "raft/core/letters.h"

namespace file {
namespace {

using raft::NodeEventKind;

class Differences {
  public:
    Differences(const raft::Node& before, const raft::Node& now, std::vector<sim::ToldStep::Deed>& deeds)
        : before_(before), now_(now), deeds_(deeds) {}

    void role() {
        const bool new_term = before_.current_term != now_.current_term;
        const bool new_role = before_.role != now_.role;
        if (now_.role == raft::Role::Follower) {
            if (new_term) add(NodeEventKind::AdoptsTerm);
            if (new_role) add(NodeEventKind::StepsDown);
        } else if (new_term || new_role) {
            const bool leads = now_.role == raft::Role::Leader;
            add(leads ? NodeEventKind::BecomesLeader : NodeEventKind::StartsElection);
        }
    }

    void votes() {
        const bool same_term = before_.current_term == now_.current_term;
        const bool same_vote = before_.voted_for == now_.voted_for && same_term;
        if (!same_vote && same_term && now_.voted_for == raft::kNobody)
            add(NodeEventKind::ErasesVote).peer = before_.voted_for;
        if (!same_vote && now_.voted_for < raft::kMaxNodes && now_.voted_for != now_.id) {
            add(NodeEventKind::GrantsVote).peer = now_.voted_for;
        }
        for (raft::NodeId peer = 0; peer < now_.options.nodes; ++peer) {
            if (peer == now_.id) continue;
            const bool granted = now_.votes_granted.contains(peer) && !before_.votes_granted.contains(peer);
            const bool refused = now_.votes_refused.contains(peer) && !before_.votes_refused.contains(peer);
            if (granted) add(NodeEventKind::CountsVote).peer = peer;
            if (refused) add(NodeEventKind::CountsRefusal).peer = peer;
        }
    }

    // An entry of which more is known now is no other one.
    void log() {
        const raft::Log& before = before_.log;
        const raft::Log& now = now_.log;
        const raft::Index both = std::min(before.last_index(), now.last_index());
        raft::Index first = raft::first_difference(before, now);
        while (first <= both && raft::may_be_same(before.at(first), now.at(first)))
            ++first;
        if (first <= before.last_index()) add(NodeEventKind::RemovesConflict).index = first;
        // A leader makes only entries of its own term. Others it had before its log was first told.
        const auto is_older = [&](raft::Term term) { return term != 0 && term < now_.current_term; };
        const bool had_them = before.last_index() == 0 && before_.role == raft::Role::Leader;
        while (had_them && first <= now.last_index() && is_older(now.term_at(first)))
            ++first;
        if (first > now.last_index()) return;
        // A leader takes requests one by one; what is told of many at once is no list of them.
        constexpr raft::Index kSingly = 10;
        const bool one_by_one = now_.role == raft::Role::Leader && now.last_index() - first < kSingly;
        if (!one_by_one) return add_entries(NodeEventKind::AppendsEntries, first, now.last_index());
        for (raft::Index index = first; index <= now.last_index(); ++index) {
            raft::NodeEvent& takes = add(NodeEventKind::AppendsRequest);
            takes.index = index;
            takes.entry = now.at(index);
        }
    }

    void members() {
        if (before_.configuration == now_.configuration) return;
        add(NodeEventKind::UsesMembers).entry = {now_.current_term, command_of(now_.configuration)};
    }

    void progress() {
        for (raft::NodeId peer = 0; peer < now_.options.nodes; ++peer) {
            if (peer == now_.id || now_.match_index[peer] <= before_.match_index[peer]) continue;
            raft::NodeEvent& advances = add(NodeEventKind::MatchAdvances);
            advances.peer = peer;
            advances.index = now_.match_index[peer];
        }
        if (now_.commit_index <= before_.commit_index) return;
        const bool leads = now_.role == raft::Role::Leader;
        add_entries(leads ? NodeEventKind::Commits : NodeEventKind::LearnsCommit, before_.commit_index + 1,
                    now_.commit_index);
    }

  private:
    raft::NodeEvent& add(NodeEventKind kind) {
        return deeds_.emplace_back(sim::ToldStep::Deed{raft::NodeEvent(kind, now_.current_term, {}), false}).event;
    }

    void add_entries(NodeEventKind kind, raft::Index first, raft::Index last) {
        raft::NodeEvent& deed = add(kind);
        deed.peer = now_.leader == now_.id ? raft::kNobody : now_.leader;
        deed.first = first;
        deed.index = last;
    }

    const raft::Node& before_;
    const raft::Node& now_;
    std::vector<sim::ToldStep::Deed>& deeds_;
};

} // namespace

void add_differences(const raft::Node& before, const raft::Node& now, std::vector<sim::ToldStep::Deed>& deeds) {
    Differences differences(before, now, deeds);
    differences.role();
    differences.votes();
    differences.members();
    differences.log();
    differences.progress();
}

} // namespace file
