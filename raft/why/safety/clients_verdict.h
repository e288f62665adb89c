// Checks whether the clients observed a single register, that is, whether all their answers fit one order of the
// requests (linearizability; Herlihy and Wing, 1990).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "raft/history/history.h"

namespace why {

struct ClientsVerdict {
    std::size_t answer_count = 0;
    std::optional<history::Answer> first_inconsistent; // the answer after which no order fits; nullopt if all fit
    friend bool operator==(const ClientsVerdict&, const ClientsVerdict&) = default;
};

// Checks all answers up to and including `now`, however many there are. `config` is the configuration of the run.
//
// An answer that does not fit the order of the committed log may still fit another order, which the clients could not
// tell from it. That is searched for among the first Operations::kSearchedAnswers answers; later the log's order
// decides.
ClientsVerdict judge_clients(const history::Operations& requests, const sim::Config& config, sim::Time now);
inline ClientsVerdict judge_clients(const history::History& history, sim::Time now) {
    return judge_clients(history.operations(), history.newest_world().config, now);
}

} // namespace why
