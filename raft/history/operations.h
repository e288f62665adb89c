// The requests of the clients as intervals, from the request to its answer. Two operations that overlap may take effect
// in either order, two that do not must keep their order (Herlihy and Wing, 1990).
#pragma once

#include <cstdint>
#include <vector>

#include "raft/history/shared_list.h"
#include "raft/sim/client.h"
#include "raft/sim/trace.h"

namespace history {

struct Operation {
    sim::Time started = 0;
    sim::Time ended = sim::kNever; // when it was answered or given up; kNever: it is still waiting
    raft::Command command;
    std::int64_t result = 0;
    sim::Client::State state = sim::Client::State::Waiting;

    friend bool operator==(const Operation&, const Operation&) = default;
};

// A client has one open request at a time (§8).
struct ClientOperations {
    raft::ClientId client = 0;
    SharedList<Operation> all;           // sorted by time
    SharedList<std::uint32_t> incidents; // indexes into `all` of those that failed or whose outcome is unknown
};

class Operations {
  public:
    // Adds the next event.
    void add(const sim::TraceEvent& event);

    const std::vector<ClientOperations>& clients() const { return clients_; } // sorted by id
    // nullptr: the client never sent a request.
    const ClientOperations* of(raft::ClientId client) const;

  private:
    ClientOperations& find_or_add(raft::ClientId client);

    std::vector<ClientOperations> clients_;
};

} // namespace history
