// Proves that an attempt can no longer reach its goal. The explorer needs bounds, while a student may start any number
// of elections, so most proofs rest on something that Raft never undoes.
#pragma once

#include <optional>

#include "raft/practice/attempt.h"

namespace practice::inline abi {

struct DeadEnd {
    enum class Kind : std::uint8_t {
        TermHasPassed,   // `node` is beyond `term`
        EntryIsSafe,     // `node` has the entry at `index` of `term`, and so has every future leader
        HasHappened,     // the goal rules out an event that has happened
        EntriesAreFinal, // the goal needs an entry to be added or lost, and neither can happen
        Searched,        // see dead_end_request
        VoteIsCast,      // the goal needs another vote of `node` in `term`
    };
    Kind kind = Kind::Searched;
    raft::NodeId node = 0;
    raft::Index index = 0;
    raft::Term term = 0;
};

// Returns a proof that needs no search. nullopt does not mean that the goal can be reached.
std::optional<DeadEnd> evident_dead_end(const Attempt& attempt);

// Returns a search whose bounds exclude no solution, if there are such bounds. If it ends with Status::Proved, the
// attempt is at a dead end.
std::optional<explore::Request> dead_end_request(const Attempt& attempt);

} // namespace practice::inline abi
