#include "raft/file/import/date_time.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <locale>
#include <sstream>
#include <string>

namespace file::inline abi {
namespace {

class Scanner {
  public:
    explicit Scanner(std::string_view text) : text_(text) {}

    // Consumes one of these characters, if it is next.
    bool accept(std::string_view characters) {
        if (text_.empty() || characters.find(text_.front()) == std::string_view::npos) return false;
        text_.remove_prefix(1);
        return true;
    }
    void expect(std::string_view characters) { failed_ = !accept(characters) || failed_; }
    bool at_digit() const { return !text_.empty() && text_.front() >= '0' && text_.front() <= '9'; }

    std::int64_t number(int digits, std::int64_t min, std::int64_t max) {
        std::int64_t value = 0;
        for (; digits > 0 && at_digit(); --digits) {
            value = value * 10 + (text_.front() - '0');
            text_.remove_prefix(1);
        }
        failed_ = failed_ || digits > 0 || value < min || value > max;
        return std::clamp(value, min, max);
    }

    sim::Time time_of_day() {
        const std::int64_t hours = number(2, 0, 23);
        expect(":");
        const std::int64_t minutes = number(2, 0, 59);
        expect(":");
        sim::Time time = ((hours * 60 + minutes) * 60 + number(2, 0, 60)) * sim::kSecond;
        if (!accept(".,")) return time;
        for (sim::Time unit = sim::kSecond / 10; at_digit(); unit /= 10)
            time += number(1, 0, 9) * unit;
        return time;
    }

    sim::Time zone_offset() {
        const bool is_west = accept("-");
        if (!is_west && !accept("+")) {
            accept("Zz");
            return 0;
        }
        std::int64_t minutes = number(2, 0, 23) * 60;
        if (accept(":") || at_digit()) minutes += number(2, 0, 59);
        return (is_west ? -minutes : minutes) * 60 * sim::kSecond;
    }

    bool failed() const { return failed_; }
    std::optional<DateTime> result(sim::Time time, sim::Time zone = 0) const {
        return failed_ ? std::nullopt : std::optional(DateTime{time, text_, zone});
    }

  private:
    std::string_view text_;
    bool failed_ = false;
};

// Returns nullopt for a date that does not exist.
std::optional<sim::Time> start_of_day(std::int64_t year, std::int64_t month, std::int64_t day) {
    const auto date = std::chrono::year(static_cast<int>(year)) / static_cast<int>(month) / static_cast<int>(day);
    if (!date.ok()) return std::nullopt;
    return std::chrono::sys_seconds(std::chrono::sys_days(date)).time_since_epoch().count() * sim::kSecond;
}

} // namespace

std::optional<DateTime> read_date_time(std::string_view text) {
    Scanner scanner(text);
    const std::int64_t year = scanner.number(4, 1970, 9999);
    scanner.expect("-/");
    if (scanner.failed()) return std::nullopt;
    const std::int64_t month = scanner.number(2, 1, 12);
    scanner.expect("-/");
    const auto midnight = start_of_day(year, month, scanner.number(2, 1, 31));
    if (!midnight) return std::nullopt;
    scanner.expect("Tt ");
    const sim::Time local = *midnight + scanner.time_of_day();
    const sim::Time offset = scanner.zone_offset();
    return scanner.result(local - offset, offset);
}

std::optional<DateTime> read_syslog_time(std::string_view text) {
    constexpr std::array<std::string_view, 12> kMonths{"Jan ", "Feb ", "Mar ", "Apr ", "May ", "Jun ",
                                                       "Jul ", "Aug ", "Sep ", "Oct ", "Nov ", "Dec "};
    constexpr std::int64_t kLeapYear = 2000;
    const auto found = std::ranges::find(kMonths, text.substr(0, 4));
    if (found == kMonths.end()) return std::nullopt;
    const std::int64_t month = found - kMonths.begin() + 1;
    Scanner scanner(text.substr(4));
    const int digits = scanner.accept(" ") ? 1 : 2;
    const auto midnight = start_of_day(kLeapYear, month, scanner.number(digits, 1, 31));
    if (!midnight) return std::nullopt;
    scanner.expect(" ");
    const sim::Time time = *midnight + scanner.time_of_day();
    return scanner.result(time);
}

std::optional<sim::Time> time_of_seconds(std::string_view text) {
    constexpr double kMaxSeconds = 1e12;
    const std::string number(text.substr(0, text.find_first_not_of("0123456789.eE+-")));
    std::istringstream stream(number);
    stream.imbue(std::locale::classic()); // a program that uses the library may have chosen a decimal comma
    double seconds = 0;
    stream >> seconds;
    if (number.empty() || seconds < 0 || seconds > kMaxSeconds) return std::nullopt;
    return std::llround(seconds * static_cast<double>(sim::kSecond));
}

} // namespace file::inline abi
