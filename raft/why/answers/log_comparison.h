// Compares the ends of two logs.
#pragma once

#include "raft/core/log.h"

namespace why {

// True if both logs end with the same entry. Then the whole logs are equal (Log Matching).
inline bool same_end(const raft::Log& a, const raft::Log& b) {
    return a.last_index() == b.last_index() && a.last_term() == b.last_term();
}

// §5.4.1: the log that ends in the later term is more up to date; in the same term, the longer one.
inline bool more_up_to_date(const raft::Log& log, const raft::Log& than) {
    return log.last_term() != than.last_term() ? log.last_term() > than.last_term()
                                               : log.last_index() > than.last_index();
}

} // namespace why
