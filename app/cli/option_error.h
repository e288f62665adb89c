// Parses option values, and defines the error for an invalid one.
#pragma once

#include <charconv>
#include <string>
#include <string_view>
#include <system_error>

namespace app {

struct OptionError {
    std::string option;
    std::string message;
};

[[noreturn]] inline void throw_invalid_value(std::string_view option, std::string_view value,
                                             std::string_view expected) {
    throw OptionError{std::string(option),
                      '"' + std::string(value) + "\" is not understood, expected " + std::string(expected)};
}

// Parses the entire value as a number. Returns false if it is not one.
template <class Number>
bool parse_number(std::string_view value, Number& number) {
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), number);
    return error == std::errc{} && end == value.data() + value.size();
}

} // namespace app
