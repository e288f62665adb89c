// The replicated state machine and its snapshots.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "raft/core/configuration.h"
#include "raft/core/log.h"
#include "raft/core/types.h"

namespace raft::inline abi {

// The newest request of a client that was applied, and its answer.
struct ClientSession {
    ClientId client = 0;
    RequestNumber request = 0;
    std::int64_t result = 0;

    friend bool operator==(const ClientSession&, const ClientSession&) = default;
};

// The replicated state machine: one integer, plus the client sessions that ensure that each request is applied at most
// once (§8).
struct StateMachine {
    std::int64_t value = 0;
    std::vector<ClientSession> sessions; // sorted by client

    friend bool operator==(const StateMachine&, const StateMachine&) = default;
};

// The result of applying an entry.
struct Applied {
    std::int64_t result = 0; // the value after the entry
    bool took_effect = true; // false if this request, or a later one of its client, was already applied (§8)
};

// Applies an entry. ADD wraps around modulo 2^64 (two's complement), the same on every machine. An entry whose request
// was applied before changes nothing and repeats the answer.
Applied apply(StateMachine& machine, const Entry& entry);

// The session of a client, or nullptr before its first applied request.
const ClientSession* find_session(const StateMachine& machine, ClientId client);

// A snapshot of the state machine, which replaces a prefix of the log (§7). Immutable, so copies share their data.
class Snapshot {
  public:
    Snapshot() = default; // covers nothing
    // `machine` is the state after applying `log` up to `last_index`, which is at least 1. `configuration` is the
    // newest one among those entries.
    Snapshot(const Log& log, Index last_index, const StateMachine& machine, const ConfigurationAt& configuration = {});

    explicit operator bool() const { return data_ != nullptr; }

    // The last entry that it covers, the paper's lastIncludedIndex and lastIncludedTerm; 0 if it covers nothing.
    Index last_index() const { return data_ == nullptr ? 0 : data_->covered.last_index(); }
    Term last_term() const { return data_ == nullptr ? 0 : data_->covered.last_term(); }

    // Requires a non-empty snapshot. The state includes the client sessions (§8).
    const StateMachine& machine() const { return data_->machine; }

    // The newest configuration that it covers. Index 0 means that there is none, so the initial configuration applies.
    ConfigurationAt configuration() const { return data_ == nullptr ? ConfigurationAt() : data_->configuration; }

    // The entries that it covers. Nodes no longer use them; they are kept for the safety checks and for display.
    const Log& covered() const { return data_->covered; }

    friend bool operator==(const Snapshot& a, const Snapshot& b);

  private:
    struct Data {
        Log covered;
        StateMachine machine;
        ConfigurationAt configuration;
    };
    std::shared_ptr<const Data> data_;
};

} // namespace raft::inline abi
