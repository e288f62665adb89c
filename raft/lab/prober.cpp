#include "raft/lab/prober.h"

#include <algorithm>

namespace lab::inline abi::detail {

void Prober::count_until(sim::Time end) {
    first_counted_ = next_time_;
    is_answered_.resize(static_cast<std::size_t>((end - first_counted_ + kProbeInterval - 1) / kProbeInterval));
}

// A client gives up a late probe for the next one. Otherwise an outage would pile up clients that keep retrying.
sim::Request Prober::take_next(const sim::World& world) {
    const auto is_waiting = [](const sim::Client* client) {
        return client != nullptr && client->state == sim::Client::State::Waiting;
    };
    const auto is_free = [&](raft::ClientId id) {
        const sim::Client* client = sim::find_client(world, id);
        return !is_waiting(client) || world.now - client->since >= plan_->settings[Setting::Deadline];
    };
    const auto free = std::ranges::find_if(plan_->clients, is_free);
    const raft::ClientId id = free == plan_->clients.end() ? plan_->clients.front() : *free;
    const sim::Client* client = sim::find_client(world, id);
    note_answer(client);
    next_time_ += kProbeInterval;
    return {.client = id, .to = {}, .command = plan_->measure.command, .waits = !is_waiting(client)};
}

// Notes the result of the client's last probe. `client` is null if it has not sent one yet.
void Prober::note_answer(const sim::Client* client) {
    if (client == nullptr || client->since < first_counted_ || client->state != sim::Client::State::Done) return;
    const auto probe = static_cast<std::size_t>((client->since - first_counted_) / kProbeInterval);
    if (probe < is_answered_.size())
        is_answered_[probe] = client->ended - client->since <= plan_->settings[Setting::Deadline];
}

Amount Prober::finish(const sim::World& world) {
    for (const raft::ClientId id : plan_->clients)
        note_answer(sim::find_client(world, id));
    return kHundredPercent * std::count(is_answered_.begin(), is_answered_.end(), true) / std::ssize(is_answered_);
}

Prober::Outage Prober::longest_outage() const {
    Outage longest;
    int missed = 0;
    sim::Time sent = first_counted_;
    for (const bool is_answered : is_answered_) {
        missed = is_answered ? 0 : missed + 1;
        if (missed > longest.probes)
            longest = {missed, {sent - (missed - 1) * kProbeInterval, sent + plan_->settings[Setting::Deadline]}};
        sent += kProbeInterval;
    }
    return longest;
}

} // namespace lab::inline abi::detail
