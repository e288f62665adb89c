// An event that the user waits for, described so that it can be recognised in every future of a run, where entries may
// have other indexes and messages other numbers.
#pragma once

#include <array>
#include <optional>

#include "raft/why/claim.h"

namespace why {

class Goal {
  public:
    // The goal that this claim becomes true; nullopt if nothing is committed that a node could apply.
    static std::optional<Goal> of(const Claim& claim, const sim::World& world);

    // False for a single vote, message or entry: in another future it may not exist.
    bool exists_in_other_futures() const {
        return !std::holds_alternative<VotesFor>(claim_) && !std::holds_alternative<Arrives>(claim_) &&
               !std::holds_alternative<IsSafe>(claim_);
    }

    // Starts at this world. Entries that are already committed in it do not count. `same_past`: up to the time in
    // question this future is the run that was asked about.
    void begin(const sim::World& world, bool same_past);
    // Takes note of an event: a node may lead for a moment only.
    void take(const sim::TraceEvent& event);

    // True if the goal is reached. Must be called in order of time. For a state that can end, such as a leader, only
    // this world counts.
    bool reached(const sim::World& world);

    // True if the claim is IsSafe, and no log has the entry any more.
    bool is_gone(const sim::World& world) const;

    // True if the goal cannot become unreached again.
    bool stays() const {
        return std::holds_alternative<Committed>(claim_) || std::holds_alternative<IsAnswered>(claim_);
    }

  private:
    // True for claims about what a node knows, which it can forget when it restarts.
    bool is_about_knowledge() const {
        return std::holds_alternative<KnowsCommitted>(claim_) || std::holds_alternative<IsUpToDate>(claim_);
    }

    // The request to recognise. For a log entry also its term, because the same request in another term is another
    // entry; term 0: any term. For a vote only the term.
    struct Request {
        raft::ClientId client = 0;
        raft::RequestNumber number = 0;
        raft::Term term = 0;
        raft::Index index = 0; // needed for entries from the initial logs, which have no client
    };

    Goal(const Claim& claim, Request request) : claim_(claim), request_(request) {}
    bool is_meant(const raft::Entry& entry, raft::Index index) const;
    bool committed(const sim::World& world);
    // With a rule switched off, nodes may take different entries to be committed in one place: each is asked.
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
    NodeId receiver_ = raft::kNobody;                        // of a message that is not lost
    bool by_index_ = false; // a leader may append the same request again, so only its place tells the entry
    bool has_led_ = false;  // Leads: the node came to lead since the trial counts
};

} // namespace why
