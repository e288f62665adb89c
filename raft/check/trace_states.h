// The states of one node of an imported trace, each with only what its lines have shown, and the later lines that may
// correct it.
#pragma once

#include <array>
#include <cstddef>
#include <limits>
#include <utility>
#include <vector>

#include "raft/sim/imported_trace.h"
#include "raft/step_check/figure2.h"

namespace check::inline abi::detail {

// The functions take the number of one of the node's sim::StateReport, from 0. The trace must outlive the object.
class ReportedStates {
  public:
    ReportedStates(const sim::ImportedTrace& trace, raft::NodeId node);

    std::size_t size() const { return items_.size(); }
    const sim::StateReport& report(std::size_t number) const { return (*reports_)[number]; }
    const step_check::NodeState& state(std::size_t number) const { return items_[number].state; }

    // Whether this is the first report since a restart, or the first since then that gives the log.
    bool follows_restart(std::size_t number) const { return items_[number].follows_restart; }
    bool is_first_log(std::size_t number) const { return items_[number].is_first_log; }

    // Whether a line has given the vote in this report's term. A node that writes only what has changed omits a vote
    // that is the same as in the term before.
    bool has_given_vote(std::size_t number) const { return items_[number].has_given_vote; }

    // Returns the state as it is if the values that the line leaves out are reported late. Each is then as in the next
    // line that gives it, or unknown if such a line may be missing.
    step_check::NodeState if_reported_late(std::size_t number) const;

    // Whether the node reports its members in lines of their own. Otherwise its configuration is inferred from entries,
    // or is that of the first line, and a snapshot or a removed entry may have changed it.
    bool reports_members() const { return reports_members_; }

    // Returns when the node first restarts after this position among the trace's events, or kNever.
    sim::Time next_restart(std::size_t position) const;

    // Returns a leader's matchIndex. A value that the line leaves out is taken from the next line that gives it.
    std::array<raft::Index, raft::kMaxNodes> match_by_then(std::size_t number) const;

    // Returns the latest state in which the node may have sent a message of this term at this time, after the report.
    // A program may write a message before the state that it results from.
    step_check::NodeState after_sending(std::size_t number, raft::Term term, sim::Time at) const;

    // Returns whether the node certainly lacks the leader's entry at this time, after the report.
    bool certainly_lacks(std::size_t number, sim::Time at, raft::Term leader_term, raft::Index index,
                         const raft::Entry& entry) const;

  private:
    static constexpr std::size_t kNone = std::numeric_limits<std::size_t>::max();

    struct Item {
        step_check::NodeState state;
        sim::Time process_end = 0; // when the node next crashes or restarts, or else when the trace ends
        bool follows_restart = false;
        bool is_first_log = false;
        bool has_given_vote = false; // in this term
        // The next reports of the same process that give these values.
        std::size_t next_log = kNone;
        std::size_t next_match = kNone;
        std::size_t next_members = kNone;
        std::size_t next_stored_log = kNone; // like `next_log`, but also of a later process
    };

    void link_later_reports();
    // Whether the trace goes on for long enough after this time that no line of the process can still be missing.
    bool is_complete(std::size_t number, sim::Time at) const {
        return items_[number].process_end > at + sim::kMaxClockSkew;
    }
    const raft::Log* next_log(std::size_t number, sim::Time at) const;
    raft::Index next_match(std::size_t number, raft::NodeId peer) const;

    const std::vector<sim::StateReport>* reports_;
    std::vector<Item> items_;
    std::vector<std::pair<std::size_t, sim::Time>> restarts_; // with their positions
    bool reports_members_ = false;
};

// The time of the trace's last line.
sim::Time end_time_of(const sim::ImportedTrace& trace);

} // namespace check::inline abi::detail
