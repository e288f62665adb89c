// The requests of the clients as intervals, from the request to its answer. Two operations that overlap may take effect
// in either order, two that do not must keep their order (Herlihy and Wing, 1990).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "raft/core/state_machine.h"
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

// Checks each answer against the order of the committed log, in constant time on average. A write takes effect at its
// entry. A read takes effect at the first position that has its result and does not precede any answer given before its
// request. If all answers fit, that order proves the run linearizable.
class LogOrder {
  public:
    // Adds the next client event.
    void add(const sim::World& world, const sim::ClientEvent& event);

    std::size_t answer_count() const { return answer_count_; }
    // The answers that do not fit, sorted by time.
    const SharedList<Answer>& mismatches() const { return mismatches_; }

  private:
    struct Client {
        raft::ClientId id = 0;
        raft::Index earliest = 0;       // the first position at which its open request can take effect
        raft::Index applied_at = 0;     // the entry of its newest request that took effect
        raft::RequestNumber failed = 0; // its newest request that must never take effect
    };

    Client& client(raft::ClientId id);
    void apply_committed(const sim::World& world);
    std::optional<raft::Index> position_of(const sim::ClientEvent& answer);

    raft::StateMachine machine_;
    SharedList<std::int64_t> values_; // of the register after each committed entry
    raft::Index answered_up_to_ = 0;  // the highest position of an answer
    std::vector<Client> clients_;     // sorted by id
    std::size_t answer_count_ = 0;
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
    // The time of answer number kSearchedAnswers; kNever: there are fewer.
    sim::Time searchable_until() const { return searchable_until_; }

    // A search for an order other than the log's slows down with each answer; this many take a few milliseconds.
    static constexpr std::size_t kSearchedAnswers = 1000;

  private:
    ClientOperations& find_or_add(raft::ClientId client);

    std::vector<ClientOperations> clients_;
    LogOrder log_order_;
    sim::Time searchable_until_ = sim::kNever;
};

} // namespace history
