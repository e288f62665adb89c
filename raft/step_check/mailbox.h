// What a node has received and sent so far. A node with threads may handle its messages late and in any order, and a
// vote or a commit rests on many of them, so a step is judged by all of them and not by the last one.
#pragma once

#include <array>
#include <deque>
#include <limits>
#include <map>

#include "raft/core/configuration.h"
#include "raft/core/message.h"

namespace step_check::inline abi {

// Stands for an unknown index. It is above all others, so no step is wrong for exceeding it.
inline constexpr raft::Index kAnyIndex = std::numeric_limits<raft::Index>::max();
inline constexpr raft::Term kNoTerm = std::numeric_limits<raft::Term>::max();

// A message, of which some fields may be unknown.
struct Letter {
    raft::Message message;
    bool has_prev_log_index = true;
    bool has_prev_log_term = true;
    bool has_leader_commit = true;
    bool has_last_log = true;
    bool has_match_index = true;
    // Many programs put their term into a reply before they adopt that of the request. The reply then answers a request
    // of a term up to this one.
    raft::Term latest_term = 0;
    // For a reply other than a success with a match index: the highest index that a leader could infer from it.
    raft::Index implied_match = 0;
};

class Mailbox {
  public:
    struct ReceivedInTerm {
        raft::NodeSet candidates;                     // have asked for the node's vote
        std::array<int, raft::kMaxNodes> ungranted{}; // how many of their requests it has not granted
        raft::NodeSet voters;                         // have granted theirs
        raft::NodeSet leaders;                        // have sent entries, a heartbeat or a snapshot
        raft::Index last_entry = 0;                   // the highest prevLogIndex plus number of entries in a request
        raft::Index last_carried = 0;                 // the same for requests with entries
        raft::Index lowest_previous = kAnyIndex;      // the lowest prevLogIndex in a request
        raft::Index leader_commit = 0;
        std::array<raft::Index, raft::kMaxNodes> acknowledged{};
    };
    struct Arrival {
        Letter letter;
        raft::Term receiver_term = 0;
    };
    // The state that the node's messages have reported to others, which it must therefore keep across a crash.
    struct Promises {
        raft::Term term = 0;
        raft::NodeId vote = raft::kNobody; // in that term
        raft::Index acknowledged = 0;      // in that term
    };

    // From these terms on, every message of an election, or of replication, is received here before the node acts on
    // it. Only then can a step be wrong because some message is missing.
    raft::Term has_elections_from = kNoTerm;
    raft::Term has_replication_from = kNoTerm;

    void receive(const Letter& letter, raft::Term receiver_term);
    // Call these after the step that has sent the message has been judged: the first for each message, and the second
    // only if the message arrives.
    void answer(const Letter& letter);
    void promise(const Letter& letter);

    const ReceivedInTerm& received_in(raft::Term term) const;
    // Returns whether a leader of this term or a later one may have sent entries up to the index.
    bool has_received_entry(raft::Index index, raft::Term term) const;
    raft::Term highest_term() const { return highest_term_; }
    // The term of the newest request from this node; 0 if there is none.
    raft::Term highest_request_from(raft::NodeId peer) const { return highest_requests_.at(peer); }
    // The last few messages, with the newest first. They show which mistake a wrong step is.
    const std::deque<Arrival>& recent() const { return recent_; }
    const Promises& promises() const { return promises_; }

  private:
    std::map<raft::Term, ReceivedInTerm> terms_;
    raft::Term highest_term_ = 0;
    std::array<raft::Term, raft::kMaxNodes> highest_requests_{};
    std::deque<Arrival> recent_;
    Promises promises_;
};

} // namespace step_check::inline abi
