// Checks after each answer whether the clients' history is still linearizable.
//
// It first tries the order of the committed log, in constant time on average. A write takes effect at its entry. A read
// takes effect at the first index that has its result, but not before any request that was answered before it began. If
// an answer does not fit there, another order may still explain it, and the monitor searches for one.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "raft/check/linearizability.h"
#include "raft/sim/world.h"

namespace check::inline abi {

struct WrongAnswer {
    sim::ClientEvent answer;
    sim::Time at = 0;
    std::uint64_t event = 0;
    // If false, the answer contradicts the order of the log, and came too late for a search of the other orders.
    bool is_proved = true;
};

// Copies share most of their memory.
class ClientMonitor {
  public:
    // A search slows down with each answer; this many take a few milliseconds. After them, the log's order decides.
    static constexpr std::size_t kSearchedAnswers = 1000;

    // Takes the world's newest event. Returns false if it is an answer that does not fit the order of the log.
    bool observe(const sim::World& world, const sim::ClientEvent& event);

    std::size_t answer_count() const { return answer_count_; }
    // Some order explains all answers up to and including this time; kNever: all so far.
    sim::Time linearizable_until() const { return linearizable_until_; }
    // The first answer after which no order fits.
    const std::optional<WrongAnswer>& wrong_answer() const { return wrong_answer_; }

  private:
    struct Client {
        raft::ClientId id = 0;
        raft::Index earliest = 0;       // the first position at which its open request can take effect
        raft::Index applied_at = 0;     // the entry of its newest request that took effect
        raft::RequestNumber failed = 0; // its newest request that must never take effect
    };

    Client& client(raft::ClientId id);
    void record(const sim::World& world, const sim::ClientEvent& event);
    void apply_committed(const sim::World& world);
    std::optional<raft::Index> position_of(const sim::ClientEvent& answer);
    void try_other_orders(const sim::World& world, const sim::ClientEvent& answer, bool answer_fits_log);

    raft::StateMachine machine_;
    raft::Log values_;               // the number in entry i is the value after committed entry i
    raft::Index answered_up_to_ = 0; // the highest position of an answer
    std::vector<Client> clients_;    // sorted by id
    std::size_t request_count_ = 0;
    std::size_t answer_count_ = 0;
    bool fits_log_order_ = true;
    bool has_given_up_ = false;
    sim::Time linearizable_until_ = sim::kNever;
    std::shared_ptr<ClientHistory> history_ = std::make_shared<ClientHistory>(); // null once it is too long to search
    std::optional<WrongAnswer> wrong_answer_;
};

} // namespace check::inline abi
