// Most messages soon become stale, and states that differ only in such messages behave alike. Replacing them
// makes a search hundreds of times smaller, and changes neither what is reachable nor in how many moves.
#pragma once

#include <span>
#include <vector>

#include "raft/explore/processes.h"

namespace explore::inline abi {

class StaleMessages {
  public:
    static constexpr MessageKey kDead = ~MessageKey{0};

    // Each simplification relies on some rules, and is used only if the task's cluster has them.
    StaleMessages(const SearchTask& task, Processes& processes);

    // Returns the simplest message that has the same effect as this one, now and at any later time, or kDead if it can
    // have none. `nodes` are the states of all nodes.
    MessageKey simplest(MessageKey key, std::span<const raft::Node* const> nodes);

    NodeId receiver_of(MessageKey key) { return summary_of(key).to; }

  private:
    enum class Kind : std::uint8_t { VoteRequest, Append, Vote, Acknowledgment, Mismatch, Refusal, Other };
    struct Summary {
        raft::Term term = 0;
        raft::Index index = 0;    // Acknowledgment: the match index; Mismatch: the previous index
        MessageKey stale = kDead; // the message that replaces a request or refusal once only its term matters
        NodeId from = 0;
        NodeId to = 0;
        Kind kind = Kind::Other;
    };

    const Summary& summary_of(MessageKey key) {
        while (summaries_.size() <= key)
            add_summary();
        return summaries_[key];
    }
    void add_summary();

    Processes& processes_;
    raft::Term max_term_;
    bool relies_on_terms_;        // terms never decrease, and a message from an earlier term is refused or ignored
    bool relies_on_votes_;        // a vote is final, and counts once
    bool relies_on_progress_;     // a leader's match index only grows, and only by acknowledgments
    bool keeps_every_vote_;       // a vote that was granted can still arrive, so granting it again adds nothing
    bool may_win_by_refusal_;     // even a refusal can make a candidate notice that it has enough votes
    bool refuses_old_candidates_; // no node votes for a candidate of an earlier term
    std::vector<Summary> summaries_;
};

} // namespace explore::inline abi
