#include <algorithm>
#include <utility>
#include <vector>

#include "raft/sim/lease.h"
#include "raft/sim/play.h"

namespace sim {

// What ran out while its process was paused did so, and waits for nothing but the process.
void Play::let_stand() {
    const Time now = world_.now;
    end_leases(world_);
    world_.network.stand(now);
    for (Server& server : world_.servers) {
        // Without a timer it still matters how long ago a node heard its leader.
        if (server.up && !has_timer(server)) server.timer_standing.passed = now - server.timer_armed;
        if (server.timer_due == kNever || server.timer_due <= now) continue;
        server.timer_standing = {now - server.timer_armed, server.timer_due - now};
        server.timer_due = kNever;
    }
    for (DiskWrite& write : world_.writes) {
        if (write.written || write.due == kNever) continue;
        write.standing = {0, write.due - now};
        write.due = kNever;
    }
    for (Client& client : world_.clients) {
        if (client.load.on()) client.load.stands_since = now;
        if (client.retry_at == kNever) continue;
        const Time left = client.retry_at - now;
        wait_until(client, kNever);
        client.patience = {0, left};
    }
}

void Play::let_go_on() {
    const Time now = world_.now;
    std::vector<MessageId> messages;
    for (const InFlight* in_flight : world_.network.in_flight()) {
        if (in_flight->due == kNever) messages.push_back(in_flight->id);
    }
    for (const MessageId id : messages) {
        const InFlight& in_flight = *world_.network.find(id);
        const bool begins = !in_flight.standing.has_begun();
        world_.network.go_on(id, now, begins ? latency_of(way_of(in_flight.message)) : 0);
    }
    for (Server& server : world_.servers) {
        if (!has_timer(server) || server.timer_due != kNever) continue;
        const Standing standing = std::exchange(server.timer_standing, {});
        server.timer_armed = standing.has_begun() ? now - standing.passed : now;
        server.timer_due = now + (standing.has_begun() ? standing.left : length_of_timer(server));
    }
    raft::NodeSet busy; // each disk does one write after the other
    for (DiskWrite& write : world_.writes) {
        if (write.written || busy.contains(write.node)) continue;
        busy.insert(write.node);
        const Standing standing = std::exchange(write.standing, {});
        write.due = now + (standing.has_begun() ? standing.left : world_.config.timing.disk);
    }
    for (Client& client : world_.clients) {
        if (client.load.on()) client.load.go_on(now);
        if (client.state != Client::State::Waiting) {
            if (client.load.on()) wait_until(client, std::max(now, client.load.next_due()));
            continue;
        }
        const Standing patience = std::exchange(client.patience, {});
        wait_until(client, now + (patience.has_begun() ? patience.left : answer_timeout(world_.config.timing)));
    }
}

} // namespace sim
