// Random settings and inputs, from which fault schedules are built.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/core/types.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"
#include "raft/sim/random.h"
#include "raft/sim/time.h"

namespace check::inline abi {

// Compilers evaluate the arguments of a call in different orders, so draw at most once among them.
class Dice {
  public:
    explicit Dice(std::uint64_t seed) : random_(seed) {}

    int between(int min, int max) { return static_cast<int>(random_.between(min, max)); }
    sim::Time between(sim::Time min, sim::Time max) { return random_.between(min, max); }
    bool chance(int percent) { return random_.chance(percent); }
    std::uint64_t word() { return random_.next(); }
    std::size_t index(std::size_t count) { return static_cast<std::size_t>(between(0, static_cast<int>(count) - 1)); }

    raft::NodeId node(int nodes) { return static_cast<raft::NodeId>(between(0, nodes - 1)); }
    raft::NodeId node_or_leader(int nodes) { return chance(15) ? sim::kTheLeader : node(nodes); }
    raft::NodeId one_of(raft::NodeSet nodes);              // `nodes` must not be empty
    raft::NodeSet some_of(raft::NodeSet nodes, int count); // all of them if there are too few

  private:
    sim::Random random_;
};

// The clients of random requests and loads are numbered from 1 to this.
inline constexpr raft::ClientId kRandomClients = 3;

sim::Config random_config(Dice& dice, raft::RuleSet disabled_rules);
raft::NodeSet random_members(Dice& dice, int nodes);

// Message loss, duplication or latency, or another timing.
sim::Input random_network_fault(Dice& dice, int nodes);

// A source of random inputs. It leaves out some kinds of fault and uses others heavily, because a fault can hide the
// effects of another: a crash, for example, erases a wrong state (Groce et al., "Swarm Testing", 2012).
class InputMix {
  public:
    explicit InputMix(Dice& dice);

    sim::Input next(Dice& dice, int nodes) const;

  private:
    std::vector<int> cumulative_weights_;
};

// Returns whether the input acts like a clock that runs faster than the cluster's leases allow.
bool breaks_lease(const sim::Config& config, const sim::Input& input);

} // namespace check::inline abi
