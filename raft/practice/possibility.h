// Decides whether correct Raft can produce given logs, perhaps with given leaders and commit indexes.
//
// Every run can be reordered term by term, so it is a sequence of leaderships. A term with entries had one leader,
// whose log is known: what precedes its first entry, and its entries. Any other term may have had a leader that left no
// entry, but overwrote others. Given the sequence, each follower is independent of the others, so the search keeps the
// set of logs that each node may have, and branches only over leaders and voters.
#pragma once

#include <optional>

#include "raft/practice/leaderships.h"
#include "raft/sim/initial_state.h"

namespace practice::inline abi {

// Why the logs cannot occur.
struct Obstacle {
    enum class Kind : std::uint8_t {
        TermsDecrease, // in the log of `node`, at `index`
        TermIsBehind,  // `node` has an entry of `term`, which is above its current term
        LogMatching,   // `node` and `other` have `term` at `index`, but differ before it
        TwoLeaders,    // the entries of `term` begin after different entries in the logs of `node` and `other`
        NoElection,    // no sequence of leaders elects one for `term`, with the first `index` entries of `node`
        NoEnding,      // each term can have had its leader, but no sequence of them ends with these logs
        TwoCommands,   // `node` and `other` have different commands at `index` in `term`
        State,         // a leader or a commit index contradicts the logs, as `state_problem` says
        NoSuchCommit,  // no sequence of leaders ends with these logs and the commit index `index` on `node`
        NoStateEnding, // no sequence of leaders ends with these logs, leaders and commit indexes together
    };
    Kind kind = Kind::NoEnding;
    NodeId node = 0;
    NodeId other = 0;
    Index index = 0;
    Term term = 0;
    // For NoElection: nodes whose entries of earlier terms are more up to date. The other nodes are not a majority.
    raft::NodeSet refusers = {};
    Commands commands = {}; // For TwoCommands: those of `node` and `other`, as they were read.
    sim::StateProblem state_problem = {};
};

// Holds a run or an obstacle, or neither if the search gave up.
struct Possibility {
    std::optional<PlayedRun> run; // to these logs; from empty ones, unless they are very long
    std::optional<Obstacle> obstacle;

    std::optional<bool> is_possible() const { return run || obstacle ? std::optional(run.has_value()) : std::nullopt; }
};

// The search visits at most about this many states; the default takes well under a second.
inline constexpr std::size_t kFullEffort = 150'000;

// Logs may be longer than kMaxEntries only by entries of term 1 with which all of them begin, apart from empty ones.
// Each leader must have a current term. A node that is down has the commit index with which it stopped.
Possibility possibility_of(const ClusterState& state, std::size_t effort = kFullEffort);

// Gives each leader without a current term the lowest one with which the state can occur, among the highest term of the
// state and the next two. One of several leaders may also get the term of its last entry.
ClusterState with_terms_of_leaders(ClusterState state);

// Ways in which the answer would change under other assumptions. A short search finds them, and may miss some.
struct Caveats {
    bool needs_hidden_term = false;               // the logs occur only with a leader in a term that none of them shows
    std::optional<std::size_t> enough_nodes = {}; // they can occur among this many nodes, if the others have empty logs
    std::optional<NodeId> old_leader = {};        // fewer entries are safe if this node still leads its current term
};

Caveats caveats_of(const Logs& logs, const Possibility& possibility);

// Returns an obstacle that needs no reasoning about elections.
std::optional<Obstacle> plain_obstacle(const Logs& logs);

// Returns the obstacle TwoCommands. Spaces, letter case and the sign of an assignment make no difference.
std::optional<Obstacle> obstacle_of_commands(const TypedLogs& typed);

} // namespace practice::inline abi

namespace practice::inline abi::detail {

// Like possibility_of, but without its last attempt to prove the logs impossible. The results must stay the same in
// every version, because they select the generated questions.
Possibility possibility_for_quiz(const Logs& logs, std::size_t effort);
// Returns false only if possibility_for_quiz finds no obstacle. It is faster, because it looks for no run.
bool may_have_obstacle(const Logs& logs, std::size_t effort);

} // namespace practice::inline abi::detail
