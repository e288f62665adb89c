// Divides a branch into periods: an election, or a time with one constant leader or none. The event list has a heading
// for each period.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/core/types.h"
#include "raft/history/shared_list.h"
#include "raft/sim/network.h"
#include "raft/sim/time.h"
#include "raft/sim/world.h"

namespace history::inline abi {

// The running leader of the highest term. A paused leader counts.
struct Leadership {
    raft::NodeId leader = raft::kNobody;
    raft::Term term = 0;
    bool paused = false;
    bool has_quorum = true; // the leader reaches a majority

    friend bool operator==(const Leadership&, const Leadership&) = default;
};

// The roles and links of a cluster, updated from the records of a history.
class ClusterSummary {
  public:
    explicit ClusterSummary(const sim::World& world);

    // `state`: as in Record::state.
    void set_node(raft::NodeId node, std::uint8_t state, raft::Term term) { nodes_.at(node) = {state, term}; }
    void set_links(const sim::World& world);
    void set_configuration(const raft::Node& node) { configurations_.at(node.id) = node.configuration; }

    std::uint8_t state(raft::NodeId node) const { return nodes_.at(node).state; }
    bool is_joint(raft::NodeId node) const { return configurations_.at(node).is_joint(); }
    const sim::Groups& groups() const { return groups_; }
    bool has_cuts() const;
    raft::Term newest_term() const;
    Leadership leadership() const;
    // True if a running node is a candidate in that term. A paused one counts.
    bool has_candidate(raft::Term term) const;
    // True if the node and the running nodes with which it can exchange messages in both directions are a majority
    // of the members that its own log names. A link that loses all messages counts as cut.
    bool reaches_majority(raft::NodeId node) const;
    // True if neither the node nor any running node at which its messages arrive reaches a majority.
    bool is_confined_to_minority(raft::NodeId node) const;
    bool is_leader(raft::NodeId node) const;

  private:
    struct Node {
        std::uint8_t state = 0;
        raft::Term term = 0;
    };
    std::array<Node, raft::kMaxNodes> nodes_{};
    int node_count_ = 0;
    std::array<raft::Configuration, raft::kMaxNodes> configurations_{}; // by node
    sim::Cuts cuts_{};
    sim::Cuts dead_links_{}; // cut, or losing all messages
    sim::Groups groups_;
};

struct LeadershipPeriod {
    struct Win {
        sim::Time at = 0;
        raft::Term term = 0;
        raft::NodeId node = raft::kNobody;
        int votes = 0; // 0: not known
    };

    sim::Time start_time = 0;
    raft::Term election_term = 0; // the term of the election; 0: the period is not an election
    raft::Term newest_term = 0;   // the highest known term that had an election by the beginning of the period
    Leadership leadership;        // at the beginning of the period
    bool groups_changed = false;  // the period began because links were cut or restored
    sim::Groups groups;           // the groups of connected nodes since then
    bool has_cuts = false;        // some links are cut
    raft::Index committed = 0;    // highest index that any node knew to be committed before the period
    std::vector<Win> wins = {};   // the election's winners; there may be several if a rule is disabled
};

// The changes at one moment.
struct MomentSummary {
    sim::Time at = 0;
    raft::Term election_term = 0; // highest term of a new candidate that could reach a majority; 0: there was none
    bool groups_changed = false;
    Leadership leadership;     // before the moment
    raft::Index committed = 0; // before the moment
    raft::Index committed_after = 0;
    std::vector<LeadershipPeriod::Win> wins = {};
};

class LeadershipPeriods {
  public:
    // The first period begins at time 0. The run may begin with committed entries.
    LeadershipPeriods(const ClusterSummary& cluster, raft::Index committed);

    // Adds the next moment with an event, and the cluster after it.
    void add_moment(const MomentSummary& moment, const ClusterSummary& after);

    // Sorted by time, without gaps.
    const SharedList<LeadershipPeriod>& all() const { return all_; }
    std::size_t index_at(sim::Time time) const;
    // Given a time without a leader, returns when the cluster lost its last leader.
    sim::Time no_leader_since(sim::Time at) const;

  private:
    void begin_period(const MomentSummary& moment, const ClusterSummary& after);
    void add_win(const LeadershipPeriod::Win& win, const MomentSummary& moment, const ClusterSummary& after);

    SharedList<LeadershipPeriod> all_;
    SharedList<sim::Time> lost_leader_; // the times at which the last remaining leader stopped leading
};

} // namespace history::inline abi
