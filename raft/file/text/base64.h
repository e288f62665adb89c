// Base64 in the alphabet for URLs, without padding (RFC 4648, section 5).
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace file::inline abi {

std::string encode_base64url(std::string_view bytes);

// Returns nullopt if a character is not in the alphabet.
std::optional<std::string> decode_base64url(std::string_view encoded);

} // namespace file::inline abi
