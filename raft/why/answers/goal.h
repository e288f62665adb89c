// An event that the user waits for. It is described so that it can be recognised in every branch of a run, where
// entries may have other indexes and messages other numbers.
#pragma once

#include <array>
#include <optional>

#include "raft/why/answers/claim.h"

namespace why::inline abi {

class Goal {
  public:
    // Returns the goal of this claim becoming true, or nullopt if nothing is committed that a node could apply.
    static std::optional<Goal> of(const Claim& claim, const sim::World& world);

    // Returns false for a single vote, message or entry, which may not exist in another branch.
    bool exists_in_other_branches() const {
        return !std::holds_alternative<VotesFor>(claim_) && !std::holds_alternative<Arrives>(claim_) &&
               !std::holds_alternative<IsSafe>(claim_);
    }

    // Starts at this world. Entries that are already committed in it do not count. `same_past` says that this branch
    // equals the original run up to the time in question.
    void begin(const sim::World& world, bool same_past);
    // Records an event. This is needed because a node may be leader only briefly.
    void observe(const sim::TraceEvent& event);

    // Returns whether the goal is reached. Must be called in order of time. For a state that can end, such as
    // leadership, only this world counts.
    bool reached(const sim::World& world);

    // Returns whether the goal, once reached, stays reached.
    bool is_permanent() const {
        return std::holds_alternative<Committed>(claim_) || std::holds_alternative<IsAnswered>(claim_);
    }

  private:
    // True for claims about what a node knows, which it can forget when it restarts.
    bool is_about_knowledge() const {
        return std::holds_alternative<KnowsCommitted>(claim_) || std::holds_alternative<IsUpToDate>(claim_);
    }

    // The request to recognise. A log entry also needs its term, because the same request in another term is a
    // different entry; term 0 matches any term. A vote uses only the term.
    struct Request {
        raft::ClientId client = 0;
        raft::RequestNumber number = 0;
        raft::Term term = 0;
        raft::Index index = 0; // needed for entries from the initial logs, which have no client
    };

    Goal(const Claim& claim, Request request) : claim_(claim), request_(request) {}
    bool is_target_entry(const raft::Entry& entry, raft::Index index) const;
    bool committed(const sim::World& world);
    // With a rule disabled, nodes may consider different entries committed at one index, so every node is checked.
    bool committed_by_any(const sim::World& world);
    bool known(const sim::World& world, NodeId node);
    bool answered(const sim::World& world) const;
    bool voted(const sim::World& world, const VotesFor& claim) const;
    bool arrived(const sim::World& world) const;

    Claim claim_;
    Request request_;
    raft::Index searched_until_ = 0;                         // committed entries up to this index were searched
    std::array<raft::Index, raft::kMaxNodes> searched_of_{}; // the same for each node's log
    sim::EntryId found_;                                     // the entry, once it is committed
    NodeId receiver_ = raft::kNobody; // The receiver of the message, unless the message will be lost.
    bool by_index_ = false; // A leader may append the same request again, so only the index identifies the entry.
    bool has_led_ = false;  // For Leads: the node has become leader since the trial began counting.
};

} // namespace why::inline abi
