// The basic types of the engine: terms, indexes, node and client ids, commands and log entries.
#pragma once

#include <compare>
#include <cstdint>

namespace raft::inline abi {

// Terms act as Raft's logical clock (§5.1). 0 is "before any election".
using Term = std::uint64_t;

// A position in the log, counted from 1 (Figure 2). 0 is "before the first entry".
using Index = std::uint64_t;

// If reads need it, a leader numbers its rounds of messages from 1 in each term; see client.h. 0 means unnumbered.
using Round = std::uint32_t;

// Nodes are numbered from 0 in the order of their names A, B, C…
using NodeId = std::uint8_t;

inline constexpr int kMaxNodes = 9;

// The sender or receiver of a message from or to a client. The message's body names the client.
inline constexpr NodeId kClientSide = 0xFF;

// No node: no vote cast in this term, no leader known.
inline constexpr NodeId kNobody = 0xFE;

constexpr char name_of(NodeId node) {
    return static_cast<char>('A' + node);
}

// A client of the cluster, from 1. 0 in an entry: no client waits for it.
using ClientId = std::uint32_t;

// A client's requests carry increasing numbers from 1, by which a retry is recognised (§8).
using RequestNumber = std::uint32_t;

// Other: a command of another system, from an imported trace or a question; see make_foreign_command.
// NoOp: the entry with which a leader may begin its term (§8); no client requests it.
// Members: a cluster configuration (§6); see configuration.h.
enum class Op : std::uint8_t { Set, Add, Get, Other, NoOp, Members };

// Returns whether the operation has an operand, as in SET 5.
constexpr bool has_number(Op op) {
    return op == Op::Set || op == Op::Add;
}

// A command for the replicated state machine, which holds one integer. GET goes through the log like any other command
// so that it is linearizable, unless reads without an entry are enabled (client.h). Its number is 0.
struct Command {
    Op op = Op::Get;
    std::int64_t number = 0;

    friend bool operator==(const Command&, const Command&) = default;
};

// One log entry (Figure 2): the command, and the term in which a leader received it. Client and request number
// travel with it so that every replica recognises a retry.
struct Entry {
    Term term = 0;
    Command command;
    ClientId client = 0;
    RequestNumber request = 0;

    friend bool operator==(const Entry&, const Entry&) = default;
};

// An entry of which only the term is known, as papers print it. Its command sets the value to the term.
constexpr Entry entry_of_term(Term term) {
    return {term, {Op::Set, static_cast<std::int64_t>(term)}};
}

enum class Role : std::uint8_t { Follower, Candidate, Leader };

// How many of `nodes` make a majority.
constexpr int majority_of(int nodes) {
    return nodes / 2 + 1;
}

} // namespace raft::inline abi
