// Reports how much memory the process has allocated, according to its allocator.
#pragma once

#include <malloc.h>

namespace bench {

inline double allocated_megabytes() {
    const auto counts = ::mallinfo2();
    return static_cast<double>(counts.uordblks + counts.hblkhd) / 1e6;
}

} // namespace bench
