// Turns the bytes of a file into clean UTF-8 text.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/text/problem.h"

namespace file::inline abi {

// Returns UTF-8 without a byte-order mark. Replaces each lone carriage return with a newline and removes prose around
// fenced JSON. UTF-16 is converted. Legacy encodings are rejected because they are ambiguous; the problem names the
// most likely one.
std::variant<std::string, Problem> decode_text(std::string bytes);
// Like decode_text, but for a text that is not JSON, so it removes no prose.
std::variant<std::string, Problem> decode_unicode(std::string bytes);

// Returns the likeliest encodings of a text that is not UTF-8, such as "GBK or EUC-KR", or an empty string.
std::string guess_encodings(std::string_view bytes);

} // namespace file::inline abi
