// What a text says about the state of a node, such as "@5", "commitIndex=3" or "nextIndex: 4 3 4".
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/practice/typed/tokens.h"

namespace practice::inline abi::detail {

enum class StateKey : std::uint8_t {
    None,
    Term, // the word "term" alone, which may also belong to an entry
    CurrentTerm,
    CommitIndex,
    Committed,    // the word "commit" or "committed" alone, which may also describe an entry
    LeaderCommit, // the leader's commitIndex, on whichever row it stands
    Role,
    PerFollower, // nextIndex and matchIndex
    Other,
};

// Letter case, underscores and spaces make no difference.
StateKey key_of(const Token& word);

// Makes one token of a key of several words, such as "commit index", and two of "已提交3".
std::vector<Token> with_whole_keys(Tokens tokens);

struct Fact {
    StateKey key = StateKey::None;
    Token value;              // the first one
    bool is_negative = false; // as in "commitIndex=-1"
    std::size_t size = 0;     // in tokens
    std::string text;
};

// Returns the key at the start of the tokens with its value, or nullopt if there is no such pair.
std::optional<Fact> fact_at(Tokens tokens);

// What is known of one node, apart from its log.
struct NodeFacts {
    std::optional<Token> current_term;
    std::optional<Fact> commit_index; // its key may be LeaderCommit
    bool is_leader = false;           // as in "leader: 1 2", "S1 (leader): 1 2" or "S1: 1 2 <- leader"
    bool is_down = false;             // as in "S4: 2 (crashed)"

    // Returns whether the fact is used. It is not if it contradicts an earlier one, or if no answer depends on it.
    bool add(const Fact& fact);
};

} // namespace practice::inline abi::detail
