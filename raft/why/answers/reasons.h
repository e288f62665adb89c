// Chooses what an answer quotes from a played run. Internal to this folder; see answer.h.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "raft/why/answers/played.h"
#include "raft/why/answers/statement.h"

namespace why::inline abi {

// Calls `visit` with each node of the set, in order.
template <class Visit>
void for_each_node(raft::NodeSet nodes, Visit visit) {
    for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node)) visit(node);
    }
}

// Each function adds statements. A statement about several nodes is added once for each; app/play/text joins them.
// An add_if_... function that returns bool says whether its condition held.
class Reasons {
  public:
    using Kind = Statement::Kind;

    Reasons(const Played& played, std::vector<Statement>& statements)
        : played_(played), world_(played.now()), statements_(statements) {}

    // election_reasons.cpp
    void no_leader();
    void not_leader(NodeId node);
    void no_vote(NodeId voter, NodeId candidate);
    void still_leader(NodeId node);
    void lost_election(NodeId candidate); // nothing if the node wins
    void missing_votes(NodeId candidate);

    // log_reasons.cpp
    void not_committed(NodeId node, raft::Index index);
    void commit_unknown(NodeId node, const sim::EntryId& entry);
    void stale_value(NodeId node);
    void other_log(NodeId node);
    void not_joined(NodeId node);
    void no_answer(raft::ClientId client);

    // reasons.cpp
    void not_arrived(sim::MessageId message);
    // Adds a statement for each of these rules that the node fails to carry out because of a flaw. It adds none if the
    // claim becomes true anyway. If `sender` is set, it skips the node's reactions to other senders.
    void omissions(NodeId node, raft::RuleSet rules, NodeId sender = raft::kNobody);

  private:
    using IsRelevant = std::function<bool(const Exchange&)>;

    // Facts about nodes and links, and what becomes of messages: reasons.cpp.
    void add(const Statement& statement) { statements_.push_back(statement); }
    bool add_if_down(NodeId node);
    bool add_if_disconnected(NodeId node, NodeId other);
    void add_tally(Statement tally, const raft::Configuration& configuration);
    void add_failure(const Exchange& exchange);
    void add_progress(const Exchange& exchange);
    void add_fate(const Exchange& exchange);
    void add_messages(const Leadership& leadership, NodeId follower, bool succeeds, const IsRelevant& is_relevant);

    // Elections.
    const Election* election_to_quote(std::optional<NodeId> candidate) const;
    const Exchange* vote_request(const Election& election, NodeId voter) const;
    raft::NodeSet heard_in(const Election& election) const;
    bool ends_before_its_votes(const Election& election, sim::Time min_timeout) const;
    bool add_if_too_slow(NodeId candidate);
    void add_if_split(const Election& election);
    void add_election(const Election& election);
    void add_start(const Election& election);
    void add_voter(const Election& election, NodeId voter);
    void add_voter_facts(NodeId voter, NodeId candidate);
    void add_who_is_heard();
    void add_timer(NodeId node);

    // Logs and clients.
    const Leadership* leadership_to_quote(const std::function<bool(const Leadership&)>& qualifies) const;
    bool has_entry(const raft::Log& log, const sim::EntryId& entry) const;
    const Leadership* add_leader();
    void add_if_elected_later(const Leadership& leadership);
    bool add_displacement(NodeId node, raft::Index index);
    void add_holders(const sim::EntryId& entry);
    void add_commit(const sim::EntryId& entry);
    void add_count(const Leadership& leadership, const sim::EntryId& entry);
    void add_copies(const Leadership& leadership, raft::Index index);
    void add_replies(const Leadership& leadership, Statement tally, raft::NodeSet counted_now, raft::NodeSet counted,
                     const IsRelevant& is_relevant);
    void add_follower(const Leadership& leadership, NodeId follower, const IsRelevant& is_relevant);
    void add_read(const Exchange& attempt);

    const sim::Server& server(NodeId node) const { return world_.servers[node]; }
    bool is_future(sim::Time time) const { return time > world_.now; }
    // Returns whether the claim that the user asked about becomes true when the run is played on.
    bool claim_becomes_true() const { return played_.reached().has_value(); }
    // Returns whether the period overlaps the time from the question until the claim becomes true.
    bool matters(sim::Time started, sim::Time ended) const {
        return is_future(ended) && started <= played_.reached().value_or(sim::kNever);
    }

    const Played& played_;
    const sim::World& world_; // at the time of the question
    std::vector<Statement>& statements_;
    // The log with the entry that is asked about. Other logs are compared with it, because an index and a term do not
    // identify an entry once Log Matching is violated.
    const raft::Log* asked_log_ = nullptr;
};

} // namespace why::inline abi
