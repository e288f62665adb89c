// Unpacks the run in a share link: zlib data (RFC 1950) in the base64 alphabet for URLs (RFC 4648, section 5).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace app {

// Returns nullopt if the encoding is invalid, or if the text would be larger than `max_size` bytes.
std::optional<std::string> unpack(std::string_view encoded, std::size_t max_size);

} // namespace app
