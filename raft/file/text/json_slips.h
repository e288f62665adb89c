// Names the slip in JSON that was typed by hand. A parser only knows where it could not go on, which may be a line
// later.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace file::inline abi::detail {

struct JsonSlip {
    std::size_t offset = 0; // in bytes
    std::string message;
};

// The parser has failed at `error_offset` of the text, which begins in line `first_line` of its file. Returns nullopt
// if the parser's own message is clear, as for invalid UTF-8.
std::optional<JsonSlip> find_json_slip(std::string_view text, std::size_t error_offset, std::size_t first_line);

// Returns whether this is one of the double quotation marks that word processors and input methods write.
bool is_typographic_quote(char32_t code);

} // namespace file::inline abi::detail
