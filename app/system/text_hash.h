// A hash of text that is the same on every machine.
#pragma once

#include <cstdint>
#include <string_view>

#include "raft/explore/tables.h"

namespace app {

// Continues `hash` with the text. Variants, hand-ins and the names of stored files depend on it, so it must never
// change.
inline std::uint64_t hash_of_text(std::uint64_t hash, std::string_view text) {
    for (const char c : text)
        hash = explore::hash_of(hash, static_cast<unsigned char>(c));
    return explore::hash_of(hash, text.size());
}

} // namespace app
