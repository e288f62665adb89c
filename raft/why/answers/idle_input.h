// Explains an input that had no effect. Such an input leaves no event, so the causes of events cannot show it.
#pragma once

#include <cstdint>
#include <optional>

#include "raft/history/run.h"

namespace why::inline abi {

struct IdleInput {
    enum class Reason : std::uint8_t {
        NoLeader,
        Stopped, // `node`
        Paused,
        NotMember,
        AlreadyLeader,
        NothingApplied, // since the last snapshot of `node`
        NoMessage,      // it is not in flight
        NothingToChange,
    };

    sim::TimedInput input;
    Reason reason = Reason::NothingToChange;
    raft::NodeId node = raft::kNobody;
};

// Returns the newest input up to a known position, if neither it nor any other input of its group had an effect.
std::optional<IdleInput> newest_input_if_idle(const history::Run& run, history::BranchTime position);

} // namespace why::inline abi
