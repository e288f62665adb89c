// Checks whether the clients observed a single register, that is, whether all their answers fit one order of the
// requests (linearizability; Herlihy and Wing, 1990).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "raft/history/history.h"

namespace why {

struct ClientsVerdict {
    // An answer after which no order of the requests fits.
    struct InconsistentAnswer {
        raft::ClientId client = 0;
        raft::Command command;
        std::int64_t result = 0;
        sim::Time at = 0;
        friend bool operator==(const InconsistentAnswer&, const InconsistentAnswer&) = default;
    };

    std::size_t answer_count = 0;
    bool too_many = false;                                // There were more than kMaxAnswers, so they were not checked.
    std::optional<InconsistentAnswer> first_inconsistent; // nullopt if all answers fit.
    friend bool operator==(const ClientsVerdict&, const ClientsVerdict&) = default;
};

// The search slows down with each request; this many take a few milliseconds.
inline constexpr std::size_t kMaxAnswers = 1000;

// Checks all answers up to and including `now`. `config` is the configuration of the run.
ClientsVerdict judge_clients(const history::Operations& requests, const sim::Config& config, sim::Time now);
inline ClientsVerdict judge_clients(const history::History& history, sim::Time now) {
    return judge_clients(history.operations(), history.newest_world().config, now);
}

} // namespace why
