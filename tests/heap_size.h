// Reports how much memory the process has allocated, for tests and benchmarks.
#pragma once

#include <cstddef>
#include <optional>

namespace tests {

// The bytes that are allocated now, or nullopt if the system's allocator does not count them.
std::optional<std::size_t> heap_size();

} // namespace tests
