// The clients of the cluster: their queued requests, steady loads and retries.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "raft/core/types.h"
#include "raft/sim/due_queue.h"
#include "raft/sim/input.h"
#include "raft/sim/random.h"
#include "raft/sim/time.h"
#include "raft/sim/trace.h"

namespace sim::inline abi {

// A FIFO queue of the requests that a client has not sent yet. It is a value type that is cheap to copy: copies share
// one list, and each sees an immutable range of it. Saving a world therefore costs the same however many requests are
// queued.
//
// Copies that share a list must stay on one thread.
class RequestQueue {
  public:
    bool empty() const { return first_ == end_; }
    std::size_t size() const { return end_ - first_; }
    std::span<const Request> requests() const {
        return list_ ? std::span<const Request>(*list_).subspan(first_, size()) : std::span<const Request>{};
    }
    const Request& front() const { return requests().front(); }

    void push_back(const Request& request) {
        if (!list_) list_ = std::make_shared<std::vector<Request>>();
        const bool appended_by_other = end_ < list_->size();
        if (appended_by_other && (*list_)[end_] != request) detach();
        if (end_ == list_->size()) list_->push_back(request);
        ++end_;
    }

    // An empty queue releases its list.
    void pop_front() {
        ++first_;
        if (empty()) *this = {};
    }

    // The identity of the shared list.
    const void* shared_list() const { return list_.get(); }

    friend bool operator==(const RequestQueue& a, const RequestQueue& b) {
        return std::ranges::equal(a.requests(), b.requests());
    }

  private:
    void detach() {
        const auto current = requests();
        list_ = std::make_shared<std::vector<Request>>(current.begin(), current.end());
        first_ = 0;
        end_ = current.size();
    }

    std::shared_ptr<std::vector<Request>> list_;
    std::size_t first_ = 0;
    std::size_t end_ = 0;
};

// A request that a client repeats at a fixed rate. The rate follows the clock, not the replies: if the cluster is
// slower, requests queue up, as a client has only one outstanding request (§8). Queued requests are only counted, so
// they need constant memory.
struct SteadyLoad {
    std::uint16_t per_second = 0; // 0: no load
    std::optional<NodeId> to;
    raft::Command command;
    Time since = 0;             // when the first request is due
    Time frozen_since = kNever; // when manual mode froze it
    std::uint64_t started = 0;  // the number of requests started
    std::uint64_t cause = 0;    // the number of the event that started the load

    bool is_active() const { return per_second > 0; }

    // Returns when the next request is due. This is in the past if requests are queued.
    Time next_due() const {
        const auto rate = static_cast<std::uint64_t>(per_second);
        return since + static_cast<Time>((started * kSecond + rate - 1) / rate);
    }

    // Returns the number of requests that are due but not started.
    std::uint64_t backlog(Time now) const {
        if (!is_active()) return 0;
        const auto elapsed = static_cast<std::uint64_t>(std::min(now, frozen_since) - since);
        const std::uint64_t due = elapsed * per_second / kSecond + 1;
        return due - std::min(due, started);
    }

    // Shifts the schedule by the time spent in manual mode.
    void unfreeze(Time now) {
        since += now - frozen_since;
        frozen_since = kNever;
    }

    friend bool operator==(const SteadyLoad&, const SteadyLoad&) = default;
};

// The minimum time that a client waits for a reply before it retries. On a slow network it waits a few round trips.
inline constexpr Time kAnswerTimeout = 500 * kMillisecond;

// How long a client waits before it retries if the node knew of no leader.
inline constexpr Time kNoLeaderBackoff = 100 * kMillisecond;

// A client gives up after this many unanswered attempts.
inline constexpr int kMaxAttempts = 20;

// A client of the cluster: it sends a request, waits, follows redirects, retries, and records the outcome (§8).
struct Client {
    enum class State : std::uint8_t {
        Waiting,
        Done,
        Failed,  // every attempt was refused, so the request will never take effect
        Unknown, // the client gave up, but a node may have accepted the request, which may still take effect
    };

    // An earlier request and its outcome.
    struct PastRequest {
        raft::RequestNumber request = 0; // 0: there was none
        raft::Command command;
        State state = State::Waiting;
        std::int64_t result = 0;
        Time since = 0;
        Time ended = 0;
        friend bool operator==(const PastRequest&, const PastRequest&) = default;
    };

    // Only for display; it does not affect the run.
    struct Recent {
        std::array<PastRequest, 5> past; // the newest first
        bool from_load = false;          // the current request belongs to the steady load
        friend bool operator==(const Recent&, const Recent&) = default;
    };

    raft::ClientId id = 0;
    raft::RequestNumber request = 0; // the number of the current request, starting at 1
    raft::Command command;
    State state = State::Waiting;
    std::optional<NodeId> pinned_node; // the node that the request is addressed to; nullopt: the leader
    NodeId target = 0;                 // the node that it contacted last
    Time since = 0;                    // when the current request started
    Time ended = 0;                    // when it got a reply or gave up; 0 while waiting
    Time retry_at = kNever;            // when it retries, or sends the next request of its load
    Frozen frozen_retry;               // the remaining wait in manual mode
    std::uint64_t retry_cause = 0;     // the number of the event that started the wait
    // Counts of the random draws for its requests, for each node's replies, and for choosing a target.
    DrawCounts<raft::kMaxNodes> request_draws;
    DrawCounts<raft::kMaxNodes> reply_draws;
    DrawCounts<1> target_draws;
    bool backing_off = false;   // the node knew of no leader; the client retries at retry_at
    int attempts = 0;           // incremented after a timeout, but not after a redirect or a backoff
    int unrefused_attempts = 0; // attempts that no node has refused
    int redirects = 0;          // consecutive redirects
    std::int64_t result = 0;
    RequestQueue queued; // requests that wait for the current one to end
    SteadyLoad load;     // sent whenever no other request is queued
    Recent recent;
    bool retries = true; // of the current request; see Request

    friend bool operator==(const Client&, const Client&) = default;
};

// Returns the state of a request that ended with this event.
constexpr Client::State state_after(ClientEvent::Kind end) {
    if (end == ClientEvent::Kind::Done) return Client::State::Done;
    return end == ClientEvent::Kind::Failed ? Client::State::Failed : Client::State::Unknown;
}

// Tracks which client retries next, and when. This is a cache derived from the clients that avoids a search at every
// event, so it is not part of a world's value.
class RetryQueue {
  public:
    // Returns kNever if no client is waiting.
    Time next_due() const { return queue_.next().due; }

    // Returns the client that is due then; ties go to the lowest id. Some client must be waiting.
    raft::ClientId next_client() const { return static_cast<raft::ClientId>(queue_.next().number); }

    // Call this after changing a client's retry_at. `changed` is one of `clients`, which are sorted by id.
    void update(const std::vector<Client>& clients, const Client& changed);

    friend bool operator==(const RetryQueue&, const RetryQueue&) { return true; }

  private:
    DueQueue queue_; // may hold stale keys, but never at the top
};

} // namespace sim::inline abi
