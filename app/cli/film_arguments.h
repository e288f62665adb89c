// Parses the options that only films have. The functions throw OptionError.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>

namespace app {

// "1/20", "0.05" or "2", optionally with the × that the window shows: "1/20×".
double parse_speed(std::string_view value);

// The first and the last step: "4", "4-9".
std::pair<std::uint64_t, std::uint64_t> parse_steps(std::string_view value);

void check_film_name(std::string_view name);

} // namespace app
