// The requests of the clients as intervals of time, from the request to its answer, for pictures and explanations.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/check/client_monitor.h"
#include "raft/history/shared_list.h"
#include "raft/sim/client.h"
#include "raft/sim/trace.h"

namespace history::inline abi {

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
    SharedList<Operation> all;              // sorted by time
    SharedList<std::uint32_t> unsuccessful; // indexes into `all` of those that failed or whose outcome is unknown
};

struct Answer {
    raft::ClientId client = 0;
    raft::Command command;
    std::int64_t result = 0;
    sim::Time at = 0;

    friend bool operator==(const Answer&, const Answer&) = default;
};

// Keeps what a check::ClientMonitor says about each answer.
class LogOrder {
  public:
    // Adds the next client event.
    void add(const sim::World& world, const sim::ClientEvent& event);

    const check::ClientMonitor& monitor() const { return monitor_; }
    std::size_t answer_count() const { return monitor_.answer_count(); }
    // The answers that do not fit the order of the committed log, sorted by time.
    const SharedList<Answer>& mismatches() const { return mismatches_; }
    // Returns whether the client got a wrong answer at this time. Once one answer is wrong, no order of the requests
    // explains all answers. From then on, a read counts as wrong if it does not fit the order of the log.
    bool is_wrong(raft::ClientId client, sim::Time at) const;

  private:
    check::ClientMonitor monitor_;
    SharedList<Answer> mismatches_;
};

class Operations {
  public:
    // Adds the next event.
    void add(const sim::World& world, const sim::TraceEvent& event);

    const std::vector<ClientOperations>& clients() const { return clients_; } // sorted by id
    // nullptr: the client never sent a request.
    const ClientOperations* find(raft::ClientId client) const;

    const LogOrder& log_order() const { return log_order_; }

  private:
    ClientOperations& find_or_add(raft::ClientId client);

    std::vector<ClientOperations> clients_;
    LogOrder log_order_;
};

} // namespace history::inline abi
