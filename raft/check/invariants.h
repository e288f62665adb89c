// Checks a run after each event: the five properties of the paper's Figure 3, and those that they depend on.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "raft/check/committed_log.h"
#include "raft/check/property.h"
#include "raft/check/votes.h"
#include "raft/core/log.h"
#include "raft/core/types.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"
#include "raft/sim/world.h"

namespace check {

// Checks one run from the time at which the monitor is created; the state at that time is assumed to be correct. It
// only checks what an event can have changed, so a heartbeat costs almost nothing. Crashes and restarts are part of a
// run. Jumping to another time is not: create a new monitor there, or keep copies along the run. A copy shares the log
// entries and otherwise needs a few hundred bytes per node.
class Monitor {
  public:
    explicit Monitor(const sim::World& world);

    // Must be called after every event, as sim::Listener does.
    void look(const sim::World& world, const sim::TraceEvent& event);

    // The same, so that a monitor can be used as a sim::Listener.
    void operator()(const sim::World& world, const sim::TraceEvent& event) { look(world, event); }

    // In the order in which they were found. At most kMostOfOne of each property: a run may break it again and again.
    const std::vector<Violation>& violations() const { return violations_; }

    static constexpr int kMostOfOne = 20;

  private:
    // The state of a node when it was last checked.
    struct NodeState {
        raft::Log log;
        raft::Log disk;
        raft::Snapshot snapshot; // the newest that was checked
        raft::Term term = 0;
        raft::Index commit_index = 0;
        raft::Index last_applied = 0;
        raft::Index as_committed = 0; // number of entries of its log known to equal the committed ones
        raft::Index stored = 0;       // the same for the log on its disk
        raft::NodeId voted_for = raft::kNobody;
        raft::NodeId sent_vote = raft::kNobody;   // its vote in said_term, as far as messages show it
        raft::NodeId erased_vote = raft::kNobody; // that it gave in this term and has no more
        raft::Term sent_term = 0; // the newest term in its messages; a crash undoes what was neither sent nor stored
        raft::Role role = raft::Role::Follower;
        std::array<raft::Index, raft::kMaxNodes> match_index{}; // only of a leader
    };
    // The world after an event, for reports.
    struct After {
        const sim::World& world;
        sim::Time at;
        std::uint64_t event;
    };

    void assume_correct(const After& after);
    void add_committed(const raft::Entry& entry, const raft::Node& node);
    void check_message(const After& after, const sim::Server& server, const raft::Message& message);
    void handle_crash(const sim::Server& server);
    bool check_node(const After& after, NodeId id); // true: the node had changed
    void check_order(const After& after, const raft::Node& node, NodeState& previous);
    void check_vote(const After& after, const raft::Node& node, NodeState& previous);
    void check_log(const After& after, const raft::Node& node, NodeState& previous);
    void check_entry(const After& after, const raft::Node& node, raft::Index index);
    void check_disk(const After& after, const sim::Server& server, NodeState& previous);
    void check_commit(const After& after, const raft::Node& node);
    void check_applied(const After& after, const raft::Node& node, const NodeState& previous);
    void check_snapshot(const After& after, const raft::Node& node, NodeState& previous);
    void check_majority(const After& after, NodeId id);
    void assign_event(const sim::TraceEvent& event);
    void report(const After& after, Violation violation);

    // invariants_of_leaders.cpp
    void check_election(const After& after, const raft::Node& node, NodeState& previous);
    void check_votes(const After& after, const raft::Node& leader);
    void compare_with_committed(const After& after, const raft::Node& node, NodeState& previous);
    void forget_old_terms(const sim::World& world);
    void check_later_leaders(const After& after, const raft::Node& node, raft::Index index);

    std::vector<NodeState> states_;
    Votes votes_;
    std::vector<Elected> leaders_; // sorted by term; only of terms in which a node may still be
    CommittedLog committed_;
    raft::Configuration members_; // the newest that is committed
    raft::Configuration counted_; // in force where an entry was last committed by counting: it may not be committed yet
    std::vector<Violation> violations_;

    // For the current step of a node: indexes of the violations whose exact event is not known yet, and how to
    // recognise the next event of the step.
    std::vector<std::size_t> without_event_;
    std::uint64_t next_of_step_ = 0; // the number of that event
    std::uint64_t cause_of_step_ = 0;

    std::array<std::uint8_t, kPropertyIds.size()> counts_{}; // number of violations of each property
};

} // namespace check
