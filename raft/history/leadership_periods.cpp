#include "raft/history/leadership_periods.h"

#include <algorithm>
#include <cassert>

#include "raft/history/record.h"
#include "raft/sim/cuts.h"

namespace history::inline abi {

ClusterSummary::ClusterSummary(const sim::World& world) : node_count_(world.node_count()) {
    set_links(world);
    for (const sim::Server& server : world.servers) {
        set_node(server.node.id, state_of(server), server.node.current_term);
        set_configuration(server.node);
    }
}

void ClusterSummary::set_links(const sim::World& world) {
    cuts_ = dead_links_ = sim::cuts_of(world);
    groups_ = sim::groups_of(cuts_, node_count_);
    for (raft::NodeId from = 0; from < node_count_; ++from) {
        for (raft::NodeId to = 0; to < node_count_; ++to) {
            if (from != to && world.network.link(from, to).loss_percent == 100) dead_links_.at(from)[to] = true;
        }
    }
}

bool ClusterSummary::has_cuts() const {
    return std::ranges::any_of(cuts_, [](const auto& from) { return from.any(); });
}

raft::Term ClusterSummary::newest_term() const {
    return std::ranges::max_element(nodes_, {}, &Node::term)->term;
}

Leadership ClusterSummary::leadership() const {
    Leadership found;
    for (raft::NodeId id = 0; id < node_count_; ++id) {
        const Record node{.term = nodes_.at(id).term, .state = nodes_.at(id).state};
        if (is_leader(id) && (found.leader == raft::kNobody || node.term > found.term))
            found = {id, node.term, node.paused()};
    }
    if (found.leader != raft::kNobody) found.has_quorum = reaches_majority(found.leader);
    return found;
}

bool ClusterSummary::has_candidate(raft::Term term) const {
    return std::ranges::any_of(nodes_, [term](const Node& entry) {
        const Record node{.state = entry.state};
        return entry.term == term && node.up() && node.role() == raft::Role::Candidate;
    });
}

bool ClusterSummary::reaches_majority(raft::NodeId node) const {
    raft::NodeSet reached;
    for (raft::NodeId id = 0; id < node_count_; ++id) {
        const Record other{.state = nodes_.at(id).state};
        const bool linked = !dead_links_.at(node)[id] && !dead_links_.at(id)[node];
        if (other.up() && !other.paused() && linked) reached.insert(id);
    }
    return configurations_.at(node).quorum(reached).is_reached();
}

bool ClusterSummary::is_confined_to_minority(raft::NodeId node) const {
    for (raft::NodeId id = 0; id < node_count_; ++id) {
        const bool receives = id == node || (Record{.state = state(id)}.up() && !dead_links_.at(node)[id]);
        if (receives && reaches_majority(id)) return false;
    }
    return true;
}

bool ClusterSummary::is_leader(raft::NodeId node) const {
    const Record current{.state = state(node)};
    return current.up() && current.role() == raft::Role::Leader;
}

LeadershipPeriods::LeadershipPeriods(const ClusterSummary& cluster, raft::Index committed) {
    all_.push_back({.newest_term = cluster.newest_term(),
                    .leadership = cluster.leadership(),
                    .groups = cluster.groups(),
                    .has_cuts = cluster.has_cuts(),
                    .committed = committed});
}

std::size_t LeadershipPeriods::index_at(sim::Time time) const {
    const auto after = std::ranges::upper_bound(all_, time, {}, &LeadershipPeriod::start_time);
    assert(after != all_.begin());
    return static_cast<std::size_t>(after - all_.begin()) - 1;
}

sim::Time LeadershipPeriods::no_leader_since(sim::Time at) const {
    const auto later = std::ranges::upper_bound(lost_leader_, at);
    return later == lost_leader_.begin() ? 0 : *(later - 1);
}

void LeadershipPeriods::begin_period(const MomentSummary& moment, const ClusterSummary& after) {
    all_.push_back({.start_time = moment.at,
                    .newest_term = all_.back().newest_term,
                    .leadership = after.leadership(),
                    .groups = after.groups(),
                    .has_cuts = after.has_cuts(),
                    .committed = moment.committed});
}

void LeadershipPeriods::add_moment(const MomentSummary& moment, const ClusterSummary& after) {
    const bool is_won = !moment.wins.empty();
    const bool had_leader = moment.leadership.leader != raft::kNobody || is_won;
    if (had_leader && after.leadership().leader == raft::kNobody) lost_leader_.push_back(moment.at);
    // An election ends with the moment at which it is won.
    if (const LeadershipPeriod& last = all_.back(); !last.wins.empty()) {
        all_.push_back({.start_time = last.wins.back().at + 1,
                        .newest_term = last.newest_term,
                        .leadership = moment.leadership,
                        .groups = last.groups,
                        .has_cuts = last.has_cuts,
                        .committed = moment.committed});
    }
    if (moment.election_term > all_.back().newest_term && moment.election_term > all_.back().leadership.term) {
        begin_period(moment, after);
        LeadershipPeriod& election = all_.mutable_back();
        election.election_term = election.newest_term = moment.election_term;
    } else if (moment.groups_changed) {
        begin_period(moment, after);
        all_.mutable_back().groups_changed = true;
    } else if (all_.back().election_term != 0 && !is_won && !after.has_candidate(all_.back().election_term)) {
        begin_period(moment, after); // its last candidate has given up or stopped
    } else if (all_.back().election_term == 0 && all_.back().leadership != after.leadership()) {
        begin_period(moment, after);
        if (moment.committed_after > moment.committed && !is_won) { // a leader's last commit belongs to its own period
            all_.mutable_back().start_time = moment.at + 1;
            all_.mutable_back().committed = moment.committed_after;
        }
    }
    for (const LeadershipPeriod::Win& win : moment.wins)
        add_win(win, moment, after);
}

void LeadershipPeriods::add_win(const LeadershipPeriod::Win& win, const MomentSummary& moment,
                                const ClusterSummary& after) {
    for (std::size_t i = all_.size(); i-- > 0;) {
        if (all_[i].election_term == win.term) return all_.mutable_at(i).wins.push_back(win);
    }
    // The winner became a candidate while it was not expected to win, which did not begin an election period.
    if (all_.back().start_time != moment.at || all_.back().election_term != 0) begin_period(moment, after);
    LeadershipPeriod& won = all_.mutable_back();
    won.election_term = won.newest_term = win.term;
    won.wins.push_back(win);
}

} // namespace history::inline abi
