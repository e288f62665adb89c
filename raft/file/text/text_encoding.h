// Turns the bytes of a file into clean UTF-8 text.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/text/problem.h"

namespace file {

// Returns UTF-8 without a byte-order mark. Replaces each lone carriage return with a newline and removes prose around
// fenced JSON. UTF-16 is converted. Legacy encodings are rejected because they are ambiguous; the problem names the
// most likely one.
std::variant<std::string, Problem> decode_text(std::string bytes);

} // namespace file
