#include "raft/sim/client.h"

#include <algorithm>

namespace sim::inline abi {
namespace {

// Stale keys are purged once the queue holds more than two keys per client plus this many.
constexpr std::size_t kStaleKeySlack = 16;

} // namespace

void RetryQueue::update(const std::vector<Client>& clients, const Client& changed) {
    if (changed.retry_at != kNever) queue_.push(changed.retry_at, changed.id);

    const auto is_stale = [&](const DueQueue::Key& key) {
        const auto it = std::ranges::lower_bound(clients, static_cast<raft::ClientId>(key.number), {}, &Client::id);
        return it->retry_at != key.due;
    };
    if (queue_.size() > 2 * clients.size() + kStaleKeySlack) queue_.erase_if(is_stale);
    while (!queue_.empty() && is_stale(queue_.next()))
        queue_.pop();
}

} // namespace sim::inline abi
