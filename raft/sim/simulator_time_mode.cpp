#include <algorithm>
#include <utility>
#include <vector>

#include "raft/sim/lease.h"
#include "raft/sim/simulator.h"

namespace sim::inline abi {

// A timer that expired while its process was paused stays expired, and fires when the process resumes.
void Simulator::freeze() {
    const Time now = world_.now;
    revoke_leases(world_);
    world_.network.freeze(now);
    for (Server& server : world_.servers) {
        // Even without a timer, it matters how long ago a node heard from its leader.
        if (server.up && !has_timer(server)) server.frozen_timer.elapsed = now - server.timer_armed;
        if (server.timer_due == kNever || server.timer_due <= now) continue;
        server.frozen_timer = {.elapsed = now - server.timer_armed, .remaining = server.timer_due - now};
        server.timer_due = kNever;
    }
    for (DiskWrite& write : world_.writes) {
        if (write.written || write.due == kNever) continue;
        write.frozen = {.elapsed = 0, .remaining = write.due - now};
        write.due = kNever;
    }
    for (Client& client : world_.clients) {
        if (client.load.is_active()) client.load.frozen_since = now;
        if (client.retry_at == kNever) continue;
        const Time remaining = client.retry_at - now;
        wait_until(client, kNever);
        client.frozen_retry = {.elapsed = 0, .remaining = remaining};
    }
}

// What was frozen continues with its remaining time. What began in manual mode gets its full duration.
void Simulator::unfreeze() {
    const Time now = world_.now;
    std::vector<MessageId> messages;
    for (const InFlight* in_flight : world_.network.in_flight()) {
        if (in_flight->due == kNever) messages.push_back(in_flight->id);
    }
    for (const MessageId id : messages) {
        const InFlight& in_flight = *world_.network.find(id);
        const bool needs_latency = !in_flight.frozen.has_started();
        const Time latency = needs_latency ? latency_of(route_of(sender_of(in_flight.message), in_flight.message)) : 0;
        world_.network.unfreeze(id, now, latency);
    }
    for (Server& server : world_.servers) {
        if (!has_timer(server) || server.timer_due != kNever) continue;
        const Frozen frozen = std::exchange(server.frozen_timer, {});
        server.timer_armed = frozen.has_started() ? now - frozen.elapsed : now;
        server.timer_due = now + (frozen.has_started() ? frozen.remaining : timer_duration(server));
    }
    raft::NodeSet busy; // each disk performs one write at a time
    for (DiskWrite& write : world_.writes) {
        if (write.written || busy.contains(write.node)) continue;
        busy.insert(write.node);
        const Frozen frozen = std::exchange(write.frozen, {});
        write.due = now + (frozen.has_started() ? frozen.remaining : disk_time(world_, write.node));
    }
    for (Client& client : world_.clients) {
        if (client.load.is_active()) client.load.unfreeze(now);
        if (client.state != Client::State::Waiting) {
            if (client.load.is_active()) wait_until(client, std::max(now, client.load.next_due()));
            continue;
        }
        const Frozen frozen = std::exchange(client.frozen_retry, {});
        wait_until(client, now + (frozen.has_started() ? frozen.remaining : reply_timeout(world_.config.timing)));
    }
}

} // namespace sim::inline abi
