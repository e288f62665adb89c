// A summary of a branch: each node's roles over time, inputs, elections, partitions, commits and traffic volume. It is
// enough to draw an hour without visiting each event.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/core/types.h"
#include "raft/history/shared_list.h"
#include "raft/sim/cuts.h"
#include "raft/sim/network.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"

namespace history::inline abi {

// An interval during which a node's role and state do not change.
struct RoleSpan {
    sim::Time from = 0;
    sim::Time to = sim::kNever; // kNever: it has not ended
    raft::Term term = 0;
    raft::Role role = raft::Role::Follower;
    bool up = true;
    bool paused = false;
    bool member = true;   // according to sim::is_member()
    bool observed = true; // false if a trace has no lines of the node; only a leader's role is then known, from others
};

// An interval during which a leader holds a lease without interruption.
struct LeaseSpan {
    sim::Time from = 0;
    sim::Time to = 0; // when it ended, or when it will expire unless it is renewed
    raft::Term term = 0;
    // The first node that won a later term during the lease. From then on, a read under the lease may be stale.
    raft::NodeId successor = raft::kNobody;
    sim::Time succeeded_at = sim::kNever;
};

// A line between the lanes of two adjacent nodes that are in different partitions. While it lasts, no message passes
// between them.
struct PartitionLine {
    raft::NodeId above = 0; // the line is below this node's lane
    sim::Time from = 0;
    sim::Time to = sim::kNever; // kNever: it has not ended
};

// A mark on the timeline: an input, a new term, or a new leader.
struct Mark {
    enum class Kind : std::uint8_t { ByUser, NewTerm, Leader };
    Kind kind = Kind::ByUser;
    sim::Time at = 0;
    std::uint64_t number = 0; // the event's number
    raft::NodeId node = raft::kNobody;
    raft::Term term = 0;
    sim::Input input = sim::Heal{}; // this and the following fields are only for Kind::ByUser
    sim::Groups groups = {};        // the groups of connected nodes after the input
    bool same_action = false;       // it belongs to the same user action as the previous input's mark
    bool in_manual_mode = false;    // time was frozen
};

// Entries that a leader committed in quick succession.
struct CommitBurst {
    sim::Time from = 0;       // the time of the first commit
    sim::Time to = 0;         // the time of the last commit
    std::uint64_t number = 0; // the number of the first event
    raft::Index last = 0;     // the last entry
    std::uint32_t entries = 0;
    raft::NodeId node = raft::kNobody;
};

// Message counts for a bucket of about two heartbeat intervals.
struct Traffic {
    // The counts of one sender. Messages from a client are counted with the receiving node.
    struct NodeCounts {
        std::uint16_t heartbeats = 0;
        std::uint16_t entries = 0; // messages that carry entries
        std::uint16_t others = 0;  // votes, replies and client messages
        std::uint16_t lost = 0;    // messages of any kind, counted at the time of the loss

        friend bool operator==(const NodeCounts&, const NodeCounts&) = default;
    };
    sim::Time from = 0;
    sim::Time to = 0;              // the time of the last message
    std::uint64_t sent_before = 0; // messages sent before this bucket
    std::array<NodeCounts, raft::kMaxNodes> nodes{};
};

class Outline {
  public:
    // `start`: the world at time 0.
    explicit Outline(const sim::World& start);

    // Adds the next event, with the world after it.
    void add(const sim::World& world, const sim::TraceEvent& event);

    // Sorted by time. A lane has at least one span, which starts at time 0.
    const SharedList<RoleSpan>& lane(raft::NodeId node) const { return lanes_[node]; }
    std::size_t node_count() const { return lanes_.size(); }
    const SharedList<Mark>& marks() const { return marks_; }
    const SharedList<PartitionLine>& partition_lines() const { return partition_lines_; }
    const SharedList<CommitBurst>& commits() const { return commits_; }
    // The times at which the node took or installed a snapshot.
    const SharedList<sim::Time>& snapshots(raft::NodeId node) const { return snapshots_[node]; }
    const SharedList<LeaseSpan>& leases(raft::NodeId node) const { return leases_[node]; }
    const SharedList<Traffic>& traffic() const { return traffic_; }

    // Returns the timing in effect at a time. Single links may have their own latencies.
    const sim::Timing& timing_at(sim::Time at) const;
    sim::Range election_timeouts_at(sim::Time at) const; // see sim::election_timeouts()
    // Returns the longest heartbeat interval in effect between two times.
    sim::Time longest_heartbeat(sim::Time from, sim::Time to) const;

    // Returns when the term was first won, or kNever.
    sim::Time won_at(raft::Term term) const;

    // Returns the number of messages sent in [from, to), accurate to one traffic bucket.
    std::uint64_t message_count(sim::Time from, sim::Time to) const;

  private:
    struct TimingChange {
        sim::Time from = 0;
        sim::Timing timing;
        sim::Range election_timeouts;
    };
    struct Win {
        raft::Term term = 0;
        sim::Time at = 0;
    };

    void update_configuration(const sim::World& world);
    void update_state(const sim::World& world, raft::NodeId node);
    void add_input(const sim::World& world, const sim::TraceEvent& event, const sim::InputApplied& applied);
    void update_groups(const sim::Groups& groups, sim::Time at);
    void update_leases(const sim::World& world, const sim::TraceEvent& event);
    void add_successor(raft::NodeId node, const Win& win);
    void add_win(const Win& win);
    void add_commit(const sim::TraceEvent& event, const raft::NodeEvent& node_event);
    void add_message(const sim::World& world, const sim::MessageEvent& event);
    std::uint64_t messages_before(sim::Time t) const;

    std::vector<SharedList<RoleSpan>> lanes_;      // one for each node
    std::vector<SharedList<sim::Time>> snapshots_; // one for each node
    std::vector<SharedList<LeaseSpan>> leases_;    // one for each node
    SharedList<Mark> marks_;
    SharedList<PartitionLine> partition_lines_;
    SharedList<CommitBurst> commits_;
    SharedList<Traffic> traffic_;
    SharedList<TimingChange> timings_;
    SharedList<Win> wins_; // the first win of each term, sorted by term
    raft::Configuration configuration_;
    sim::Groups groups_;
    sim::TimeMode time_mode_;
    sim::Time previous_event_at_ = 0; // only kept in a cluster that uses leases
    sim::Time bucket_end_ = 0;
    std::uint64_t sent_count_ = 0;
};

} // namespace history::inline abi
