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

namespace sim {

enum class RoleState : std::uint8_t { Follower, Candidate, Leader, Stopped };

struct RoleMove {
    Time at = 0;
    std::uint64_t number = 0; // of the event
    raft::Term term = 0;      // after the change
    RoleState from = RoleState::Follower;
    RoleState to = RoleState::Follower; // same as `from` if a candidate starts another election
    std::optional<raft::Rule> by = {};  // that decided it, if any is known

    friend bool operator==(const RoleMove&, const RoleMove&) = default;
};

// The role changes of all nodes. Every node begins as a follower.
class RoleMoves {
  public:
    // Adds the next record.
    void take(const Page& page, const Record& record);

    const SharedList<RoleMove>& of(raft::NodeId node) const { return moves_[node]; }
    // The newest change at or before a time; nullptr: there is none.
    const RoleMove* last(raft::NodeId node, Time at) const;

    // The election won in the highest term up to and including a time; node is kNobody if no election was won.
    struct Win {
        Time at = 0;
        raft::Term term = 0;
        raft::NodeId node = raft::kNobody;

        friend bool operator==(const Win&, const Win&) = default;
    };
    Win highest_win(Time at) const;

  private:
    void move(const Page& page, const Record& record, RoleState to);

    std::array<SharedList<RoleMove>, raft::kMaxNodes> moves_;
    SharedList<Win> wins_; // only wins with a higher term than all before
};

} // namespace sim
