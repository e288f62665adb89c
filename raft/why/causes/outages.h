// When nodes were stopped or paused and links were cut, in the recorded run and in a run with fewer inputs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/cuts.h"
#include "raft/sim/world.h"
#include "raft/why/causes/past.h"

namespace why::inline abi {

// The numbers of the events that began and ended an outage.
struct Outage {
    std::uint64_t begin = 0;
    std::uint64_t end = 0;
};

// Returns the last outages on the path of a delivered message that had ended by the time it got through: at most one
// each for a cut link, a link that dropped everything, a stopped sender and a stopped receiver.
std::vector<Outage> outages_before(const Past& past, const PastEvent& delivery);

// Returns the newest input before `before` that killed or paused the node.
PastEvent last_stop(const Past& past, std::uint64_t before, raft::NodeId node);

// Like last_stop(), but returns the empty event if the node has come back since.
PastEvent lasting_stop(const Past& past, std::uint64_t before, raft::NodeId node);

// For an input that stopped a node, returns the next input that restarted or resumed it.
PastEvent end_of_stop(const Past& past, const PastEvent& stop);

// Returns the input that cut the link from `from` to `to`, if the link is still cut.
PastEvent lasting_cut(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to);

// Returns the newest input that set the loss rate of the link from `from` to `to`.
PastEvent last_loss_rate(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to);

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

} // namespace why::inline abi
