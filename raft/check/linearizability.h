// Checks whether the clients saw a single consistent register. A history is linearizable if each operation can be
// assigned one moment between its request and its answer at which it takes effect, so that all results are explained
// (Herlihy and Wing, 1990).
#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "raft/core/types.h"
#include "raft/sim/trace.h"

namespace check::inline abi {

inline constexpr std::uint64_t kNotAnswered = std::numeric_limits<std::uint64_t>::max();

// A client's request and its answer. Times are event numbers.
struct Operation {
    raft::ClientId client = 0;
    raft::RequestNumber request = 0;
    raft::Command command;
    std::uint64_t requested = 0;
    std::uint64_t answered = kNotAnswered; // an unanswered request may take effect at any later time, or never
    std::int64_t result = 0;               // only if answered

    friend bool operator==(const Operation&, const Operation&) = default;
};

// Collects the operations of a run from its events. Failed requests are left out because they must never take effect.
// If one does, the other results cannot be explained and the check fails.
class ClientHistory {
  public:
    void observe(const sim::TraceEvent& event) {
        if (const auto* client_event = std::get_if<sim::ClientEvent>(&event.payload))
            record(*client_event, event.number);
    }

    // Sorted by the time of the request.
    std::vector<Operation> operations() const;

  private:
    struct Entry {
        Operation operation;
        bool failed = false;
    };

    void record(const sim::ClientEvent& event, std::uint64_t number);

    std::vector<Entry> entries_;
};

enum class SearchResult : std::uint8_t { Found, Impossible, GaveUp };

// Searches for a valid order (Wing and Gong, 1993) and remembers the states it has visited (Lowe, 2017). `operations`
// must be sorted by `requested`; `initial` is the first value of the register. Gives up after 200,000 states.
SearchResult search_order(std::span<const Operation> operations, std::int64_t initial = 0);

// Returns false only if the search proves that no order is valid.
inline bool is_linearizable(std::span<const Operation> operations, std::int64_t initial = 0) {
    return search_order(operations, initial) != SearchResult::Impossible;
}

} // namespace check::inline abi
