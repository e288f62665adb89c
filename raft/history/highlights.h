// Ranks events by importance and keeps the highlights of a branch.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>

#include "raft/core/events.h"
#include "raft/history/leadership_periods.h"
#include "raft/history/record.h"
#include "raft/history/shared_list.h"
#include "raft/sim/time.h"

namespace history::inline abi {

// --- The importance of events ---

// The category of an event, which selects the colour next to it.
enum class Tone : std::uint8_t { Follower, Candidate, Leader, Client, Trouble, Quiet };

struct Importance {
    raft::NodeEventKind kind;
    Tone tone;
    bool minor; // frequent events such as heartbeats, which get no row in the event list
};
const Importance& importance_of(raft::NodeEventKind kind);

// Returns whether the event is too minor for a row in the event list.
bool is_minor(const Page& page, const Record& record);

// Among events at the same time, the one with the greatest weight represents all of them. The weight is at least 1, and
// a minor event weighs less than any other.
int weight_of(const Page& page, const Record& record);

// --- Highlights ---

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
    CountsPreVoteRefusal,
    DisregardsCandidate,
    AdoptsTerm,
    RejectsEntries,
    BacksUp,
    RemovesConflict,
    KeepsUncommitted,
    TakesSnapshot,
    FutileElection,  // all steps of such an election; see futile_election.h
    LoadReplication, // replication of the requests of a steady load
};

// Never returns the last two, which depend on the state of the cluster.
SimilarStep similar_step_of(raft::NodeEventKind kind);

// Returns whether one node takes the step for each of several peers. Otherwise several nodes take it.
bool is_grouped_by_peer(SimilarStep step);

struct Highlight {
    sim::Time at = 0;
    std::uint64_t number = 0; // the most important event at that time
    std::uint32_t row = 0;    // index of the first highlight of its row; its own index if it begins one
    std::uint32_t term = 0;   // of that event
    std::uint32_t first = 0;  // the log entries that the event is about
    std::uint32_t last = 0;
    std::uint32_t committed = 0; // highest index that any node knew to be committed, after the event
    raft::NodeId node = raft::kNobody;
    raft::NodeId peer = raft::kNobody;
    // A leader that steps down or stops before it has started all requested membership changes.
    raft::NodeId node_abandoning_change = raft::kNobody;
    SimilarStep similar_step = SimilarStep::Nothing;
    std::uint8_t kinds = 0;       // a bit for each EventKind
    bool starts_election = false; // a node starts an election
    bool starts_pre_vote = false; // a node asks who would vote for it (Pre-Vote)
    bool wins_election = false;   // a node wins an election

    bool is(EventKind kind) const { return (kinds >> static_cast<unsigned>(kind) & 1U) != 0; }
};

// This many heartbeat rounds between two highlights form a row; fewer are not listed.
inline constexpr std::size_t kMinRoundsPerRow = 5;

// The moments of a branch that are worth a row in the event list, each reduced to a few numbers, so that all of a long
// run can be searched quickly.
class Highlights {
  public:
    // `start`: the world before the first record.
    explicit Highlights(const sim::World& start);

    // False if an imported trace lacks the lines of some node, which may lead unseen.
    bool sees_all_nodes() const { return sees_all_nodes_; }

    // Adds the next record, with the world after it.
    // A wrong answer gets a row even if it belongs to a steady load.
    void add(const sim::World& world, const Page& page, const Record& record, bool is_wrong_answer = false);
    // Finishes the current moment, as if nothing more happened in it.
    void finish_moment();

    // Sorted by time, at most one for each moment.
    const SharedList<Highlight>& all() const { return all_; }
    const LeadershipPeriods& periods() const { return periods_; }

    // The index of the first highlight after a time.
    std::size_t first_after(sim::Time at) const;
    // The index after the last highlight of the row that begins at `row`.
    std::size_t end_of_row(std::size_t row) const;
    // The times of the heartbeat rounds between two times, both excluded.
    SharedList<sim::Time>::Slice rounds_between(sim::Time from, sim::Time to) const;
    // The highest committed index at a time.
    raft::Index committed_at(sim::Time at) const;
    // The number of entries committed by the highlights from `first` up to, but not including, `last`.
    raft::Index committed_between(std::size_t first, std::size_t last) const;

  private:
    // The moment whose records are being added.
    struct Moment {
        sim::Time at = -1;
        int weight = 0; // of its most important event; 0: no event is worth a row
        Highlight highlight;
        raft::NodeSet nodes;          // nodes with an event that is worth a row
        bool other_events = false;    // the moment also has a client event or an input
        bool repeated = false;        // the most important event repeats an earlier one
        bool leadership_ends = false; // a leader steps down or stops; such a moment always gets its own row
        bool only_load = true;        // all events replicate requests of a steady load
        MomentSummary summary;
    };

    void begin_moment(sim::Time at);
    void find_loads(const sim::World& world);
    bool is_routine(const Record& record) const;
    bool replicates_load(const Page& page, const Record& record) const;
    void update_cluster(const sim::World& world, const Page& page, const Record& record);
    void track_membership_change(const raft::Node& node, bool leading);
    bool campaigns_against_live_leader(const sim::World& world, const Record& record) const;
    void add_node_event(const sim::World& world, const Page& page, const Record& record);
    bool continues_row(const Highlight& next) const;

    SharedList<Highlight> all_;
    SharedList<sim::Time> rounds_;
    ClusterSummary cluster_;
    LeadershipPeriods periods_;
    raft::Index committed_ = 0;
    bool sees_all_nodes_;
    std::set<raft::ClientId> loads_; // clients whose newest request belongs to a steady load
    raft::NodeSet changing_;         // leaders with pending membership changes
    Moment moment_;
};

} // namespace history::inline abi
