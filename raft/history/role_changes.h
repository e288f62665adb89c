// The role changes of each node with their times and events: the transitions of the paper's Figure 4, and stops and
// starts of the process.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include "raft/core/types.h"
#include "raft/history/record.h"
#include "raft/history/shared_list.h"
#include "raft/sim/time.h"

namespace history::inline abi {

enum class RoleState : std::uint8_t { Follower, Candidate, Leader, Stopped };

struct RoleChange {
    sim::Time at = 0;
    std::uint64_t number = 0; // the event's number
    raft::Term term = 0;      // after the change
    RoleState from = RoleState::Follower;
    RoleState to = RoleState::Follower;  // same as `from` if a candidate starts another election
    std::optional<raft::Rule> rule = {}; // the deciding rule, if known

    friend bool operator==(const RoleChange&, const RoleChange&) = default;
};

// The role changes of all nodes. Every node begins as a follower, unless the run begins with it as a leader.
class RoleChanges {
  public:
    explicit RoleChanges(raft::NodeSet initial_leaders) : initial_leaders_(initial_leaders) {}

    // Adds the next record.
    void add(const Page& page, const Record& record);

    const SharedList<RoleChange>& for_node(raft::NodeId node) const { return changes_[node]; }
    // The newest change at or before a time; nullptr: there is none.
    const RoleChange* last_change(raft::NodeId node, sim::Time at) const;

    // The election won in the highest term up to and including a time; node is kNobody if no election was won.
    struct Win {
        sim::Time at = 0;
        raft::Term term = 0;
        raft::NodeId node = raft::kNobody;

        friend bool operator==(const Win&, const Win&) = default;
    };
    Win highest_win(sim::Time at) const;

  private:
    void add_change(const Page& page, const Record& record, RoleState to);

    std::array<SharedList<RoleChange>, raft::kMaxNodes> changes_;
    SharedList<Win> wins_; // only wins with a higher term than all before
    raft::NodeSet initial_leaders_;
};

} // namespace history::inline abi
