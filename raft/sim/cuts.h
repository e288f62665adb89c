// Which directed links are cut, and how inputs change that.
#pragma once

#include <optional>

#include "raft/sim/input_group.h"
#include "raft/sim/network.h"
#include "raft/sim/world.h"

namespace sim::inline abi {

Cuts cuts_of(const World& world);
Groups groups_of(const World& world);

// Returns whether the message was sent into a cut link that has been restored since. It is lost all the same.
inline bool is_lost_on_restored_link(const World& world, const InFlight& in_flight) {
    return in_flight.cut && !world.network.link(in_flight.message.from, in_flight.message.to).cut;
}

// Computes the cuts after an input that cuts or restores links. The input must not contain kTheLeader.
struct CutsAfter {
    const Cuts& current;
    int nodes;

    Cuts operator()(const Cut& input) const { return with_link(input.from, input.to, input.both, true); }
    Cuts operator()(const RestoreLink& input) const { return with_link(input.from, input.to, input.both, false); }
    Cuts operator()(const Partition& input) const;
    Cuts operator()(const Isolate& input) const;
    Cuts operator()(const Heal&) const { return {}; }

  private:
    Cuts with_link(NodeId from, NodeId to, bool both, bool cut) const;
};

template <class T>
concept ChangesLinks = kActsOn<T>
== ActsOn::Links;

// Returns the cuts after any input, or nullopt if the input neither cuts nor restores links.
std::optional<Cuts> cuts_after(const Cuts& current, int nodes, const Input& input);

} // namespace sim::inline abi
