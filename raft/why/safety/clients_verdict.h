// Reports whether the answers that clients have received so far are consistent, according to check::ClientMonitor.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "raft/history/history.h"

namespace why::inline abi {

struct ClientsVerdict {
    std::size_t answer_count = 0;
    // The first answer that no order of the requests can explain, or nullopt if there is none.
    std::optional<history::Answer> first_inconsistent;
    friend bool operator==(const ClientsVerdict&, const ClientsVerdict&) = default;
};

// Considers the answers up to and including `now`.
ClientsVerdict judge_clients(const history::History& history, sim::Time now);

} // namespace why::inline abi
