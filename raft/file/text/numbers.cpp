#include "raft/file/text/numbers.h"

#include <charconv>
#include <cstdint>
#include <string>
#include <system_error>

namespace file::inline abi {
namespace {

// The parts of a JSON number: value = (negative ? -1 : 1) * digits * 10^(exponent - decimals).
struct Decimal {
    bool negative = false;
    std::string digits;
    std::int64_t decimals = 0;
    std::int64_t exponent = 0;
};

constexpr std::int64_t kHugeExponent = 1'000'000'000;

bool is_decimal_digit(char c) {
    return c >= '0' && c <= '9';
}

std::string_view take_digits(std::string_view& text) {
    std::size_t count = 0;
    while (count < text.size() && is_decimal_digit(text[count]))
        ++count;
    const std::string_view digits = text.substr(0, count);
    text.remove_prefix(count);
    return digits;
}

bool consume_char(std::string_view& text, char c) {
    if (text.empty() || text.front() != c) return false;
    text.remove_prefix(1);
    return true;
}

bool read_exponent(std::string_view& text, std::int64_t& exponent) {
    if (!consume_char(text, 'e') && !consume_char(text, 'E')) return true;
    const bool negative = consume_char(text, '-');
    if (!negative) consume_char(text, '+');
    const std::string_view digits = take_digits(text);
    if (digits.empty()) return false;
    const auto result = std::from_chars(digits.data(), digits.data() + digits.size(), exponent);
    if (result.ec != std::errc{} || exponent > kHugeExponent) exponent = kHugeExponent;
    if (negative) exponent = -exponent;
    return true;
}

bool read_decimal(std::string_view text, Decimal& decimal) {
    decimal.negative = consume_char(text, '-');
    const std::string_view integer_part = take_digits(text);
    if (integer_part.empty() || (integer_part.size() > 1 && integer_part.front() == '0')) return false;
    decimal.digits = integer_part;
    if (consume_char(text, '.')) {
        const std::string_view fraction = take_digits(text);
        if (fraction.empty()) return false;
        decimal.digits += fraction;
        decimal.decimals = static_cast<std::int64_t>(fraction.size());
    }
    return read_exponent(text, decimal.exponent) && text.empty();
}

} // namespace

std::variant<std::string, DecimalError> scaled_integer(std::string_view number, int scale, std::size_t max_digits) {
    Decimal decimal;
    if (!read_decimal(number, decimal)) return DecimalError::NotANumber;

    std::string& digits = decimal.digits;
    digits.erase(0, digits.find_first_not_of('0'));
    if (digits.empty()) return "0";
    std::int64_t zeros = decimal.exponent - decimal.decimals + scale; // the number of zeros to append
    while (digits.back() == '0') {
        digits.pop_back();
        ++zeros;
    }
    if (zeros < 0) return DecimalError::NotAnInteger;
    if (static_cast<std::int64_t>(digits.size()) + zeros > static_cast<std::int64_t>(max_digits)) {
        return DecimalError::TooManyDigits;
    }
    digits.append(static_cast<std::size_t>(zeros), '0');
    return (decimal.negative ? "-" : "") + digits;
}

std::variant<sim::Time, MillisecondsError> parse_milliseconds(std::string_view text) {
    constexpr int kToMicroseconds = 3;
    constexpr std::size_t kMaxDigits = 18; // any number of this length fits in 64 bits
    const auto scaled = scaled_integer(text, kToMicroseconds, kMaxDigits);
    if (const auto* error = std::get_if<DecimalError>(&scaled)) {
        if (*error == DecimalError::NotANumber) return MillisecondsError::NotANumber;
        return *error == DecimalError::NotAnInteger ? MillisecondsError::TooPrecise : MillisecondsError::OutOfRange;
    }
    const auto& digits = std::get<std::string>(scaled);
    sim::Time time = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), time);
    return time;
}

std::string write_milliseconds(sim::Time time) {
    const auto magnitude = time < 0 ? 0 - static_cast<std::uint64_t>(time) : static_cast<std::uint64_t>(time);
    std::string text = (time < 0 ? "-" : "") + std::to_string(magnitude / 1000);
    std::uint64_t rest = magnitude % 1000;
    if (rest == 0) return text;
    text += '.';
    for (std::uint64_t divisor = 100; rest != 0; rest %= divisor, divisor /= 10)
        text += static_cast<char>('0' + rest / divisor);
    return text;
}

} // namespace file::inline abi
