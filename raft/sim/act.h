// What the inputs of one user action are together, for its words: "A rejoins" rather than "four links mended". Which
// inputs are one action is recorded: see TimedInput::same_action.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "raft/core/node.h"
#include "raft/sim/groups.h"
#include "raft/sim/input.h"
#include "raft/sim/line.h"

namespace sim {

struct Act {
    enum class Kind : std::uint8_t {
        OneInput,
        Splits, // nodes that talked to each other no longer do
        CutLinks,
        Rejoin, // all links of the nodes are whole
        MendLinks,
        Kill,
        Restart,
        Resume,
        RunAgain, // some are restarted, some resumed
        Pause,
        FireTimers,
        Deliver,
        Drop,
        Delay,
        Copy,
        BeginLoads,
        EndLoads,
        TakeSnapshots,
        SplitVote,          // timers of several fire, and requests are delayed or delivered: a set piece,
        KillAfterFirstCopy, // another one,
        TwoChanges,         // and a third one: two leaders each change the members
    };
    Kind kind = Kind::OneInput;
    raft::NodeSet nodes;                 // the nodes that it happens to
    raft::NodeId killed = raft::kNobody; // SplitVote: the leader, if it was killed first
};

// Calls `each(first, size)` with every user action among the inputs of a line from `first` on.
template <class Each>
void each_action(const Line& line, std::size_t first, Each each) {
    while (first < line.size()) {
        const std::size_t end = line.end_of_action(first);
        each(first, end - first);
        first = end;
    }
}

// What several inputs like this one are together: Kind::Kill for a Kill. OneInput: they have no name together.
Act::Kind kind_of_several(const Input& input);

// How many of the first inputs together are a set piece (SplitVote, KillAfterFirstCopy, TwoChanges); 0: none.
std::size_t size_of_set_piece(std::span<const Input> inputs);

// Is there a name for all of them together? If not, each of them is named by itself.
bool has_name(std::span<const Input> inputs);

// `inputs`: one user action; `after`: which nodes are connected after it. OneInput also where they have no name
// together.
Act act_of(std::span<const Input> inputs, int nodes, const Groups& after);

} // namespace sim
