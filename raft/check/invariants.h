// The safety monitor, which checks a run after each event: the five properties of the paper's Figure 3, and the
// properties on which those depend. It keeps records of votes, leaders and committed entries.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <vector>

#include "raft/check/property.h"
#include "raft/check/trace_steps.h"
#include "raft/core/events.h"
#include "raft/core/foreign_command.h"
#include "raft/core/log.h"
#include "raft/core/node.h"
#include "raft/core/types.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace check::inline abi {

// All entries ever committed, with the term and the node of their first commit. Copies share the entries.
class CommittedLog {
  public:
    // The first commit of an entry.
    struct FirstCommit {
        raft::Index from = 1; // the first of the consecutive entries that this applies to
        raft::Term in_term = 0;
        raft::NodeId node = raft::kNobody;
    };

    raft::Index size() const { return log_.last_index(); }
    const raft::Entry& at(raft::Index index) const { return log_.at(index); }

    void append(const raft::Entry& entry, raft::Term in_term, raft::NodeId node) {
        log_.append(entry);
        if (first_commits_.empty() || first_commits_.back().in_term != in_term || first_commits_.back().node != node) {
            first_commits_.push_back({size(), in_term, node});
        }
    }

    // Records that an imported trace reports `count` entries as committed without reporting their contents.
    void skip(std::size_t count) {
        if (count > size()) log_ = raft::Log(raft::kUnknownEntry, count);
    }

    // The first commit of the entry at `index`. If forget_below has removed it: kNobody in term 0.
    FirstCommit first_commit(raft::Index index) const {
        const auto next = std::ranges::upper_bound(first_commits_, index, {}, &FirstCommit::from);
        return next == first_commits_.begin() ? FirstCommit{} : *std::prev(next);
    }

    // Forgets first commits in terms below this one. Call it when all nodes are in this term or a later one: then
    // nothing depends on them any more.
    void forget_below(raft::Term term) {
        const auto first_kept =
            std::ranges::find_if(first_commits_, [&](const FirstCommit& commit) { return commit.in_term >= term; });
        first_commits_.erase(first_commits_.begin(), first_kept);
    }

  private:
    raft::Log log_;
    std::vector<FirstCommit> first_commits_; // sorted by `from`
};

// The votes of all terms in which a leader can still be elected.
class Votes {
  public:
    [[gnu::noinline]] void cast(raft::Term term, raft::NodeId voter, raft::NodeId candidate) {
        const auto position = find(term, candidate);
        if (position != ballots_.end() && position->term == term && position->candidate == candidate) {
            position->voters.insert(voter);
        } else {
            ballots_.insert(position, {term, candidate, {}})->voters.insert(voter);
        }
    }

    raft::NodeSet voters(raft::Term term, raft::NodeId candidate) {
        const auto position = find(term, candidate);
        const bool known = position != ballots_.end() && position->term == term && position->candidate == candidate;
        return known ? position->voters : raft::NodeSet();
    }

    // Forgets terms below this one. Call it when no node can be elected in them any more.
    void forget_below(raft::Term term) {
        ballots_.erase(ballots_.begin(), std::ranges::lower_bound(ballots_, term, {}, &Ballot::term));
    }

  private:
    struct Ballot {
        raft::Term term = 0;
        raft::NodeId candidate = raft::kNobody;
        raft::NodeSet voters;
    };

    // Returns the position of the ballot, or where it would be inserted. It searches from the end, where nearly all
    // recent votes are.
    std::vector<Ballot>::iterator find(raft::Term term, raft::NodeId candidate) {
        auto position = ballots_.end();
        while (position != ballots_.begin()) {
            const auto& before = *std::prev(position);
            if (before.term < term || (before.term == term && before.candidate < candidate)) break;
            --position;
        }
        return position;
    }

    std::vector<Ballot> ballots_; // sorted by term, then candidate
};

struct ElectedLeader {
    raft::Term term = 0;
    raft::NodeId node = raft::kNobody;
    raft::Log log;         // when it was elected
    bool log_known = true; // may be false in an imported trace
};

// Checks one run from the time at which the monitor is created; the state at that time is assumed to be correct. It
// only checks what an event can have changed, so a heartbeat costs almost nothing. Crashes and restarts are part of a
// run. Jumping to another time is not: create a new monitor there, or keep copies along the run. A copy shares the log
// entries and otherwise needs a few hundred bytes per node.
class Monitor {
  public:
    explicit Monitor(const sim::World& world);

    // Must be called after every event, as sim::Listener does.
    void observe(const sim::World& world, const sim::TraceEvent& event);

    // The same, so that a monitor can be used as a sim::Listener.
    void operator()(const sim::World& world, const sim::TraceEvent& event) { observe(world, event); }

    // The violations in the order in which they were found. Limited to kMaxViolationsPerProperty for each property,
    // because a run may violate one repeatedly.
    const std::vector<Violation>& violations() const { return violations_; }
    // The properties for which an imported trace reports too little.
    const std::vector<Property>& unjudged() const { return unjudged_; }
    // What would be a violation unless a line of an imported trace is late or missing, or omits a snapshot: the first
    // one of each property.
    const std::vector<Violation>& suspicions() const { return suspicions_; }

    // The wrong steps of an imported trace, at all times. They are known from the start.
    const StepFindings& steps() const;

    static constexpr int kMaxViolationsPerProperty = 20;

  private:
    // The state of a node when it was last checked.
    struct NodeState {
        raft::Log log;
        raft::Log disk;
        raft::Snapshot snapshot;             // the newest that was checked
        raft::ConfigurationAt configuration; // the newest in its log, whatever the node itself believes
        raft::Term term = 0;
        raft::Index commit_index = 0;
        raft::Index highest_commit = 0; // since its start; in a trace, a follower may lower its commit index
        raft::Index last_applied = 0;
        raft::Index committed_prefix = 0;      // number of entries of its log known to equal the committed ones
        raft::Index disk_committed_prefix = 0; // the same for the log on its disk
        raft::NodeId voted_for = raft::kNobody;
        raft::NodeId sent_vote = raft::kNobody;   // its vote in sent_term, as far as messages show it
        raft::NodeId erased_vote = raft::kNobody; // a vote that it cast in this term and then lost
        raft::Term sent_term = 0; // the newest term in its messages; a crash undoes what was neither sent nor stored
        raft::Role role = raft::Role::Follower;
        std::array<raft::Index, raft::kMaxNodes> match_index{}; // leaders only

        bool matches(const sim::Server& server) const; // does not compare match_index
    };
    // The world after an event, for reports.
    struct Context {
        const sim::World& world;
        sim::Time at;
        std::uint64_t event;
    };

    void assume_correct(const Context& context);
    const raft::Configuration& configuration_of(const Context& context, const raft::Node& node) const;
    void add_committed(const raft::Entry& entry, const raft::Node& node);
    void check_message(const sim::World& world, const sim::TraceEvent& event, const raft::Message& message);
    void check_event(const sim::World& world, const sim::TraceEvent& event);
    void handle_crash(const sim::Server& server);
    bool check_node(const Context& context, NodeId id); // true: the node had changed
    void check_order(const Context& context, const raft::Node& node, const NodeState& previous);
    void check_progress(const Context& context, const raft::Node& node, NodeState& previous);
    void check_configuration(const Context& context, const raft::Node& node, NodeState& previous, raft::Index changed);
    void check_vote(const Context& context, const raft::Node& node, NodeState& previous);
    void check_log(const Context& context, const raft::Node& node, NodeState& previous);
    void check_entry(const Context& context, const raft::Node& node, raft::Index index);
    void check_disk(const Context& context, const sim::Server& server, NodeState& previous);
    void check_commit(const Context& context, const raft::Node& node);
    void check_applied(const Context& context, const raft::Node& node, const NodeState& previous);
    void check_replaced_entry(const Context& context, const raft::Node& node, const raft::NodeEvent& applies);
    void check_snapshot(const Context& context, const raft::Node& node, NodeState& previous);
    void check_majority(const Context& context, NodeId id);
    void attribute_violations(const sim::TraceEvent& event);
    void report_applied(const Context& context, const raft::Node& node, raft::Index index, const raft::Entry& entry);
    bool has_reached_report_limit(Property property) const {
        return counts_[static_cast<std::size_t>(property)] >= kMaxViolationsPerProperty;
    }
    bool is_quorum(raft::NodeSet holders) const;
    void report(const Context& context, Violation violation);

    // Checks of elected leaders.
    void check_election(const Context& context, const raft::Node& node, NodeState& previous);
    void check_votes(const Context& context, const raft::Node& leader);
    void compare_with_committed(const Context& context, const raft::Node& node, NodeState& previous);
    void forget_old_terms(const sim::World& world);
    void check_later_leaders(const Context& context, const raft::Node& node, raft::Index index);

    // Checks of imported traces.
    bool check_removal(const Context& context, const raft::Node& node, raft::Index index); // true: it is a violation
    void check_reported_event(const sim::World& world, const sim::TraceEvent& event);
    void check_reported_commit(const Context& context, const raft::Node& node);
    void report_in_trace(const Context& context, Violation violation);
    bool is_suspected(Property property) const;

    std::vector<NodeState> states_;
    Votes votes_;
    std::vector<ElectedLeader> leaders_; // sorted by term; only terms that a node may still be in
    CommittedLog committed_;
    raft::Configuration committed_configuration_; // the newest committed configuration
    raft::Configuration counting_configuration_;  // used for the latest commit by counting; may be uncommitted
    std::vector<Violation> violations_;
    std::vector<Violation> suspicions_;
    std::vector<Property> unjudged_;
    std::shared_ptr<const StepFindings> steps_; // null in a simulated run

    // One step of a node may emit several events. These indexes into `violations_` are the violations of the current
    // step whose exact event is not known yet.
    std::vector<std::size_t> unattributed_;
    // An event belongs to the same step if it has this number and this cause.
    std::uint64_t next_step_event_ = 0;
    std::uint64_t step_cause_ = 0;

    std::array<std::uint8_t, kPropertyIds.size()> counts_{}; // violations and suspicions of each property
};

} // namespace check::inline abi
