// Exact conversions without floating point: JSON numbers to integers, and times to and from the decimal milliseconds
// that files use.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "raft/sim/time.h"

namespace file::inline abi {

enum class DecimalError : std::uint8_t {
    NotANumber,   // not a JSON number
    NotAnInteger, // the scaled value has a fractional part
    TooManyDigits // the scaled value has more than `max_digits` digits
};

// Returns the number times 10 to the power of `scale`, as the digits of an integer: "1.50" and 2 give "150".
std::variant<std::string, DecimalError> scaled_integer(std::string_view number, int scale, std::size_t max_digits);

enum class MillisecondsError : std::uint8_t {
    NotANumber, // not a JSON number
    TooPrecise, // not a whole number of microseconds
    OutOfRange, // too large in magnitude for a time
};

std::variant<sim::Time, MillisecondsError> parse_milliseconds(std::string_view text);

// Writes only as many decimals as needed: "600", "0.5", "12.375".
std::string write_milliseconds(sim::Time time);

} // namespace file::inline abi
