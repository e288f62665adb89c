// A line of time as it is seen from afar: which role each node had when, what users did, elections, partitions and
// commits, and how much was sent. Enough to draw an hour without looking at each of its events.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/core/types.h"
#include "raft/history/shared_list.h"
#include "raft/sim/cuts.h"
#include "raft/sim/groups.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"

namespace sim {

// The role of a node for as long as nothing of this changes.
struct RoleSpan {
    Time from = 0;
    Time to = kNever; // it still lasts
    raft::Term term = 0;
    raft::Role role = raft::Role::Follower;
    bool up = true;
    bool paused = false;
    bool member = true; // by the configuration in force (world.h)
};

// A partition between two nodes whose lanes are neighbours: while it lasts no message gets from one to the other.
struct Wall {
    NodeId above = 0; // the wall is below the lane of this node
    Time from = 0;
    Time to = kNever; // it still stands
};

// What is worth a mark on the timeline: an input, a new term, and who leads it.
struct Mark {
    enum class Kind : std::uint8_t { ByUser, NewTerm, Leader };
    Kind kind = Kind::ByUser;
    Time at = 0;
    std::uint64_t number = 0; // of the event
    NodeId node = raft::kNobody;
    raft::Term term = 0;
    Input input = Heal{};        // Kind::ByUser,
    Groups groups = {};          // with the groups into which the cluster is split after it,
    bool same_action = false;    // whether it is part of the same user action as the mark of an input before,
    bool in_manual_mode = false; // and whether time stood still
};

// Entries that a leader committed one soon after the other.
struct CommitBurst {
    Time from = 0;            // the first of them
    Time to = 0;              // the last
    std::uint64_t number = 0; // of the first event
    raft::Index last = 0;     // the last entry
    std::uint32_t entries = 0;
    NodeId node = raft::kNobody;
};

// How much was sent within about two intervals of heartbeats.
struct Traffic {
    // By a node; messages between a client and a node are counted with the node.
    struct OfNode {
        std::uint16_t heartbeats = 0;
        std::uint16_t entries = 0; // messages that carry entries
        std::uint16_t others = 0;  // votes, answers, and messages of clients
        std::uint16_t lost = 0;    // of all these, counted when they are lost

        friend bool operator==(const OfNode&, const OfNode&) = default;
    };
    Time from = 0;
    Time to = 0;              // the last message
    std::uint64_t before = 0; // messages that were sent earlier
    std::array<OfNode, raft::kMaxNodes> nodes{};
};

class Outline {
  public:
    // `start`: the world at time 0.
    explicit Outline(const World& start);

    // The next event, with the world after it.
    void take(const World& world, const TraceEvent& event);

    // In order of time. A lane has at least one span, from time 0 on.
    const SharedList<RoleSpan>& lane(NodeId node) const { return lanes_[node]; }
    std::size_t node_count() const { return lanes_.size(); }
    const SharedList<Mark>& marks() const { return marks_; }
    const SharedList<Wall>& walls() const { return walls_; }
    const SharedList<CommitBurst>& commits() const { return commits_; }
    // When the node took or installed one.
    const SharedList<Time>& snapshots(NodeId node) const { return snapshots_[node]; }
    const SharedList<Traffic>& traffic() const { return traffic_; }

    // The timing in force at a moment. Single links may have latencies of their own.
    const Timing& timing_at(Time at) const;
    // How far apart leaders send heartbeats at most between two moments.
    Time longest_heartbeat(Time from, Time to) const;

    // When the term was won first; kNever: it was not.
    Time won_at(raft::Term term) const;

    // Messages that were sent from `from` on and before `to`, give or take those of one piece of traffic.
    std::uint64_t messages(Time from, Time to) const;

  private:
    struct TimingInForce {
        Time from = 0;
        Timing timing;
    };
    struct Win {
        raft::Term term = 0;
        Time at = 0;
    };

    void note_members(const World& world);
    void note_state(const World& world, NodeId node);
    void note_input(const World& world, const TraceEvent& event, const InputTaken& taken);
    void note_groups(const Groups& groups, Time at);
    void note_win(const Win& win);
    void note_commit(const TraceEvent& event, const raft::NodeEvent& deed);
    void note_message(const World& world, const MessageEvent& event);
    std::uint64_t messages_before(Time t) const;

    std::vector<SharedList<RoleSpan>> lanes_; // one for each node
    std::vector<SharedList<Time>> snapshots_; // the same
    SharedList<Mark> marks_;
    SharedList<Wall> walls_;
    SharedList<CommitBurst> commits_;
    SharedList<Traffic> traffic_;
    SharedList<TimingInForce> timings_;
    SharedList<Win> wins_; // by term, the first of each
    raft::Configuration members_;
    Groups groups_;
    Pace pace_;
    Time traffic_ends_ = 0;
    std::uint64_t sent_ = 0;
};

} // namespace sim
