#include "tests/heap_size.h"

#if defined(__APPLE__)
#include <malloc/malloc.h>
#elif defined(__GLIBC__)
#include <malloc.h>

// The sanitizers replace malloc, and keep their own count.
extern "C" [[gnu::weak]] std::size_t sanitizer_heap_size() __asm__("__sanitizer_get_current_allocated_bytes");
#endif

namespace tests {

std::optional<std::size_t> heap_size() {
#if defined(__APPLE__)
    malloc_statistics_t statistics{};
    malloc_zone_statistics(nullptr, &statistics); // of all zones
    return statistics.size_in_use;
#elif defined(__GLIBC__)
    if (sanitizer_heap_size != nullptr) return sanitizer_heap_size();
    const auto counts = mallinfo2();
    return counts.uordblks + counts.hblkhd;
#else
    return std::nullopt;
#endif
}

} // namespace tests
