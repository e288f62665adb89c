// Judges a step of another program's node by what Figure 2 of the paper allows. Unlike step_check.h it knows nothing of
// our engine, because correct programs differ. A step is wrong only if nothing that the node may have received explains
// it. So refusing, ignoring or deferring is never wrong, and whatever is unknown counts in the node's favour.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <span>

#include "raft/core/configuration.h"
#include "raft/core/log.h"
#include "raft/step_check/mailbox.h"
#include "raft/step_check/wrong_step.h"

namespace step_check::inline abi {

// What is known of a node at one moment.
struct NodeState {
    raft::Term term = 0;
    std::optional<raft::Role> role = {}; // if it is unknown, so is everything else
    std::optional<raft::NodeId> voted_for = {};
    const raft::Log* log = nullptr; // null if unknown; it may hold raft::kUnknownEntry
    raft::Term log_term = 0;        // the node's term when that log was seen
    raft::Index snapshot = 0;       // the last index that it covers
    std::optional<raft::Index> commit = {};
    std::array<raft::Index, raft::kMaxNodes> match = {}; // of a leader; kAnyIndex if unknown
    raft::Configuration configuration = {};
};

// What the messages of one term can have said, as the states of their senders show it.
struct TermFacts {
    raft::NodeSet candidates;
    raft::NodeSet leaders;
    raft::NodeSet senders; // of AppendEntries
    // The leader's last log in the term; null if it is unknown, or if several nodes lead.
    const raft::Log* leader_log = nullptr;
    raft::NodeSet elected; // those leaders that have won by the time of the step
    // The most up-to-date log that each candidate has had or has claimed; nullopt if that is unknown.
    std::array<std::optional<raft::LogPosition>, raft::kMaxNodes> candidate_logs;
};

// The change of a node between two known states. It may span several handlers, or be a part of one.
struct Step {
    raft::NodeId node = raft::kNobody;
    const NodeState& before;
    const Mailbox& mailbox; // with all that the node has received up to the end of the step
    const NodeState& after;
    std::span<const Letter> sent;
    const std::map<raft::Term, TermFacts>& terms;
    raft::Index committed = 0;  // the highest commit index that any node has reached before
    raft::NodeSet lacking = {}; // the nodes that certainly lack the entry at after.commit
    // The matchIndex that a commit rests on, if it is reported later than in `after`.
    std::optional<std::array<raft::Index, raft::kMaxNodes>> later_match = {};
};

// Returns the first thing that is wrong with the step, or else a warning about it, or else nullopt.
std::optional<WrongStep> judge_step(const Step& step);

// Judges only the messages. Each may have been sent in either state, and the change between the two does not matter.
std::optional<WrongStep> judge_messages(const Step& step);

// Judges a crash between `before` and `after`: the node must have kept what its messages had promised by then.
std::optional<WrongStep> judge_restart(const Step& step, const Mailbox::Promises& promised);

} // namespace step_check::inline abi
