// One breadth-first search within fixed bounds. explorer.h chooses the bounds, and combines searches.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "raft/explore/moves.h"
#include "raft/lesson/condition.h"

namespace explore::inline abi {

// A move that would exceed a bound is not made.
struct Bounds {
    int nodes = 3;
    raft::Term terms = 1; // the highest term
    raft::Index log = 0;  // the length of the longest log
    bool crashes = false; // nodes may crash and restart any number of times
    bool changes = false; // leaders may add or remove single servers

    friend bool operator==(const Bounds&, const Bounds&) = default;
};

enum class NetworkModel : std::uint8_t {
    // Any message that was ever sent may arrive at any time, any number of times, or never. Proofs need this model.
    Complete,
    // A message arrives at most once, and is lost at the next move that is not a delivery. This reaches longer runs.
    Restricted,
};

// What the environment may do besides delivering and losing messages.
struct AllowedMoves {
    bool timeouts = true; // of election timers; heartbeats are always allowed
    bool writes = true;
    bool duplicates = true;
    bool restarts = true; // of nodes that are stopped at the start

    friend bool operator==(const AllowedMoves&, const AllowedMoves&) = default;
};

// What happened before the start, and cannot be seen in the world any more.
struct Past {
    std::vector<raft::Node> elected; // the state of each leader at its election
    raft::Index answered = 0;        // the last entry whose effect a client has seen
    raft::Log committed = {};
    std::vector<raft::Term> commit_terms = {}; // the term in which each of those entries was first committed
    bool had_configuration = false;            // some log had a configuration entry
    bool is_broken = false;
    bool has_forced_steps = false; // take_control made a node act, which rules out the futures in which it acts later

    // Records the leaders and the committed entries with which a run begins.
    void add_start(const sim::World& world);
    // Records one event, so that a Past can be used as a sim::Listener.
    void operator()(const sim::World& world, const sim::TraceEvent& event);
};

struct SearchTask {
    sim::World start; // in manual mode, without paused nodes, and without chance in the network
    Bounds bounds;
    NetworkModel model = NetworkModel::Complete;
    AllowedMoves allowed = {};
    std::vector<sim::StorageFault> faults = {}; // with which a node may restart
    std::optional<lesson::Condition> goal = {}; // nullopt: a violation of Figure 3, or a stale read
    Past past = {};

    // Returns whether any node can have another configuration than the initial one.
    bool may_change_members() const;
};

class Search {
  public:
    enum class Status : std::uint8_t { Running, Found, Exhausted };

    Search() = default;
    Search(const Search&) = delete;
    Search& operator=(const Search&) = delete;
    virtual ~Search() = default;

    // Does about this much more work. A unit is one move from one state, about 0.2 µs.
    virtual Status advance(std::uint64_t work) = 0;

    // Requires the status Found. Returns a shortest sequence of moves from the start.
    virtual std::vector<Move> moves() = 0;

    virtual std::uint64_t state_count() const = 0;
    // No run of this many moves or fewer reaches the goal, unless the status is Found.
    virtual std::size_t depth() const = 0;
    virtual std::size_t bytes() const = 0;
    // Returns whether Exhausted means that no run within the bounds reaches the goal.
    virtual bool proves() const = 0;
};

// Returns a StateSearch, or a WorldSearch if the goal is about more than the states of the nodes.
std::unique_ptr<Search> make_search(SearchTask task);

// What a search must know about a goal.
struct GoalTraits {
    bool needs_world = false;            // it is about messages, events, clients or claims
    bool needs_stopped_nodes = false;    // it tells stopped nodes from running ones
    std::vector<raft::Command> commands; // the writes that it names; under "not", also one that it does not name
};

GoalTraits traits_of(const std::optional<lesson::Condition>& goal);

// Appends the moves other than deliveries that the task allows for one node. Some may be impossible at the moment.
void add_local_moves(const SearchTask& task, const GoalTraits& goal, const raft::Node& node, bool is_up,
                     std::vector<Move>& moves);

} // namespace explore::inline abi
