// Hashes the observable state of a world. A recording stores these hashes so that a replay can detect that it has
// diverged.
#pragma once

#include <cstdint>

#include "raft/sim/world.h"

namespace file::inline abi {

// Covers the nodes (process state, roles, terms, votes, logs, commit and applied indexes, values), the messages in
// flight, the client requests and the pending disk writes. Bookkeeping that no Raft rule uses is excluded, so program
// versions that differ only in bookkeeping produce the same hash. Uses FNV-1a (Fowler, Noll and Vo) over 64-bit words.
std::uint64_t fingerprint(const sim::World& world);

} // namespace file::inline abi
