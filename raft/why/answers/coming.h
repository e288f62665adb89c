// Messages that will still arrive, whatever has become of their sender since.
#pragma once

#include <optional>

#include "raft/sim/world.h"
#include "raft/why/answers/hindrance.h"

namespace why {

struct Coming {
    const raft::Message* message = nullptr;
    sim::Time due = sim::kNever; // kNever: not known yet
    bool waits_for_disk = false; // it leaves at `due`, when the disk of its sender has written
    bool is_there = false;       // it has arrived at a paused node, which has not taken it yet
};

// Where the message is. `held`: what to say of one that waits for the disk of its sender.
inline Hindrance way_of(const Coming& coming, Hindrance held) {
    if (coming.waits_for_disk) return held;
    return coming.is_there ? Hindrance::IsThere : Hindrance::InFlight;
}

// The message for which `is_it` is true: of those in flight the one that arrives first, else one that waits at a paused
// node or for its sender's disk.
template <class IsIt>
std::optional<Coming> find_coming(const sim::World& world, IsIt is_it) {
    std::optional<Coming> first;
    for (const sim::InFlight* one : world.network.in_flight()) {
        if (one->lost || !is_it(one->message)) continue;
        if (!first || one->due < first->due) first = Coming{&one->message, one->due};
    }
    if (first) return first;
    for (const sim::Server& server : world.servers) {
        for (const sim::Server::BacklogEntry& one : server.backlog) {
            if (is_it(one.in_flight.message)) return Coming{.message = &one.in_flight.message, .is_there = true};
        }
    }
    for (const sim::DiskWrite& write : world.writes) {
        for (const sim::DiskWrite::HeldMessage& one : write.held) {
            if (is_it(one.message)) return Coming{&one.message, write.due, true};
        }
    }
    return std::nullopt;
}

} // namespace why
