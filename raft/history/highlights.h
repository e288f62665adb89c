// The moments of a branch that are worth a row in the event list, each reduced to a few numbers, so that all of a long
// run can be searched quickly.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>

#include "raft/history/leadership_periods.h"
#include "raft/history/record.h"
#include "raft/history/shared_list.h"
#include "raft/sim/time.h"

namespace sim {

enum class EventKind : std::uint8_t {
    Election,   // a node becomes a candidate
    Commit,     // a leader commits entries
    RoleChange, // of a node, including its stops and starts
    Fault,      // a fault or its repair: every input but a request
};
inline constexpr int kEventKindCount = 4;

// Consecutive highlights with the same value may share a row: several nodes take the same step, or a step is repeated
// without success.
enum class SimilarStep : std::uint8_t {
    Nothing,
    AppendsEntries,
    LearnsCommit,
    GrantsVote,
    RefusesVote,
    CountsVote,
    CountsRefusal,
    GrantsPreVote,
    RefusesPreVote,
    CountsPreVote,
    CountsPreRefusal,
    DisregardsCandidate,
    AdoptsTerm,
    RejectsEntries,
    BacksUp,
    RemovesConflict,
    KeepsUncommitted,
    TakesSnapshot,
    ElectionWithoutMajority, // an election and all its steps while no majority can be reached
    LoadReplication,         // replication of the requests of a steady load
};

struct Highlight {
    Time at = 0;
    std::uint64_t number = 0; // the most important event at that time
    std::uint32_t row = 0;    // index of the first highlight of its row; its own index if it begins one
    std::uint32_t term = 0;   // of that event
    std::uint32_t first = 0;  // the log entries that the event is about
    std::uint32_t last = 0;
    std::uint32_t committed = 0; // highest index that any node knew to be committed, after the event
    raft::NodeId node = raft::kNobody;
    raft::NodeId peer = raft::kNobody;
    // A leader that ends before it has begun all changes of members that it was asked for.
    raft::NodeId forgets_change = raft::kNobody;
    SimilarStep alike = SimilarStep::Nothing;
    std::uint8_t kinds = 0; // a bit for each EventKind
    bool stands = false;    // a node starts an election
    bool asks = false;      // a node asks who would vote for it (Pre-Vote)
    bool wins = false;      // a node wins an election

    bool is(EventKind kind) const { return (kinds >> static_cast<unsigned>(kind) & 1U) != 0; }
};

// At least so many heartbeat rounds between two highlights form a row; fewer are not listed.
inline constexpr std::size_t kRoundsWorthARow = 5;

class Highlights {
  public:
    // `start`: the world before the first record.
    explicit Highlights(const World& start);

    // Adds the next record, with the world after it.
    void take(const World& world, const Page& page, const Record& record);
    // Finishes the current moment, as if nothing more happened in it.
    void close();

    // Sorted by time, at most one for each moment.
    const SharedList<Highlight>& all() const { return all_; }
    const LeadershipPeriods& periods() const { return periods_; }

    // The index of the first highlight after a time.
    std::size_t first_after(Time at) const;
    // The index after the last highlight of the row that begins at `row`.
    std::size_t end_of_row(std::size_t row) const;
    // The times of the heartbeat rounds between two times, both excluded.
    SharedList<Time>::Slice rounds_between(Time from, Time to) const;
    // The highest committed index at a time.
    raft::Index committed_at(Time at) const;
    // The number of entries committed by the highlights from `first` up to, but not including, `last`.
    raft::Index committed_between(std::size_t first, std::size_t last) const;

  private:
    // The moment whose records are being added.
    struct Moment {
        Time at = -1;
        int weight = 0; // of its most important event; 0: no event is worth a row
        Highlight highlight;
        raft::NodeSet nodes;       // nodes with an event that is worth a row
        bool other_events = false; // also an event of a client, or an input
        bool repeated = false;     // the most important event repeats an earlier one
        bool leader_ends = false;  // a leader steps down or stops: never hidden in a row with other moments
        bool only_load = true;     // all events replicate requests of a steady load
        MomentSummary summary;
    };

    void open(Time at);
    void find_loads(const World& world);
    bool is_routine(const Record& record) const;
    bool serves_load(const Page& page, const Record& record) const;
    void update_cluster(const World& world, const Page& page, const Record& record);
    void follow_change(const raft::Node& node, bool leading);
    bool stands_beside_leader(const World& world, const Record& record) const;
    void take_node_event(const World& world, const Page& page, const Record& record);
    bool continues_row(const Highlight& next) const;

    SharedList<Highlight> all_;
    SharedList<Time> rounds_;
    ClusterSummary cluster_;
    LeadershipPeriods periods_;
    raft::Index committed_ = 0;
    std::set<raft::ClientId> loads_; // clients whose newest request belongs to a steady load
    raft::NodeSet changing_;         // leaders that have changes of members before them
    Moment moment_;
};

} // namespace sim
