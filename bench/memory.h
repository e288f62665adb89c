// Reports how much memory the process has allocated, according to its allocator.
#pragma once

#include "tests/heap_size.h"

namespace bench {

inline double allocated_megabytes() {
    return static_cast<double>(tests::heap_size().value_or(0)) / 1e6;
}

} // namespace bench
