// Turns the bytes of a file into clean UTF-8 text.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/text/problem.h"

namespace file::inline abi {

// Returns UTF-8 without a byte-order mark. Replaces each lone carriage return with a newline and removes prose around
// fenced JSON. UTF-16 with its byte-order mark is converted. Any other encoding is ambiguous, and is rejected.
std::variant<std::string, Problem> decode_text(std::string bytes);
// Like decode_text, but for a text that is not JSON, so it removes no prose.
std::variant<std::string, Problem> decode_unicode(std::string bytes);

} // namespace file::inline abi
