// Which nodes and links would work at a moment if some of the earlier inputs had been omitted.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "raft/core/types.h"
#include "raft/sim/input.h"
#include "raft/sim/network.h"
#include "raft/sim/world.h"

namespace why {

// The stopped nodes, the paused nodes and the cut links.
struct FaultState {
    raft::NodeSet stopped;
    raft::NodeSet paused;
    sim::Cuts cuts{};

    friend bool operator==(const FaultState&, const FaultState&) = default;
};

FaultState faults_of(const sim::World& world);

// Returns the inputs that repair the nodes and links that work in `wanted` but not in `actual`.
std::vector<sim::Input> repairs_between(const FaultState& actual, const FaultState& wanted, int nodes);

// The faults after a list of inputs, of which some are omitted. It keeps the state after every input, so that omitting
// one costs only the steps until a later input overrides it, however long the list is.
class FaultReplay {
  public:
    // The inputs must name their nodes: one for "the leader" is ignored.
    FaultReplay(const sim::World& start, std::vector<sim::Input> inputs);

    // Indexes past the end of the list are ignored.
    void set_omitted(std::size_t first, std::size_t count, bool omitted);
    // The state after all inputs that are not omitted.
    const FaultState& result();

  private:
    struct Range {
        std::size_t first;
        std::size_t end;
    };

    int nodes_;
    std::vector<sim::Input> inputs_;
    std::vector<bool> omitted_;
    std::vector<FaultState> states_; // before each input, and after the last one
    std::optional<Range> changed_;   // the inputs that were omitted or restored since states_ was updated
};

} // namespace why
