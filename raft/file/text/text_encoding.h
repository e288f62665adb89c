// Turns the bytes of a file into clean UTF-8 text.
#pragma once

#include <string>
#include <string_view>
#include <variant>

#include "raft/file/text/problem.h"

namespace file {

// Extracts a file from text that was copied from a web page or a chat together with the prose around it:
//
//   Copy this:
//   ```json
//   { "raftarium": 1 }
//   ```

// Removes everything but the code from such a text. Line numbers are preserved.
void strip_prose(std::string& text);

// Decodes the bytes of a file to UTF-8 text.

// Returns UTF-8 without a byte-order mark. Replaces each lone carriage return with a newline and removes prose around
// the code (see strip_prose). UTF-16 is converted. Legacy encodings are rejected because they are ambiguous; the
// problem names the most likely one.
std::variant<std::string, Problem> decode_text(std::string bytes);

// Returns a name such as "GBK" or "Windows-1252", several names if they are equally likely, or an empty string if none
// fits.
std::string likely_encodings(std::string_view bytes);

} // namespace file
