#include "app/cli/film_arguments.h"

#include "app/cli/option_error.h"
#include "app/io/media_writer.h"
#include "app/session/playback_speed.h"

namespace app {

double parse_speed(std::string_view value) {
    std::string_view number = value;
    if (number.ends_with("×")) number.remove_suffix(std::string_view("×").size());
    const std::size_t slash = number.find('/');
    double numerator = 0;
    double denominator = 1;
    const bool parsed = parse_number(number.substr(0, slash), numerator) &&
                        (slash == std::string_view::npos || parse_number(number.substr(slash + 1), denominator));
    const double speed = parsed && denominator > 0 ? numerator / denominator : 0;
    const bool in_range = speed >= kSlowest && speed <= kFastest; // false for "nan"
    if (!in_range) throw_invalid_value("--speed", value, "a speed from 1/1000 to 4, such as 1/20");
    return speed;
}

std::pair<std::uint64_t, std::uint64_t> parse_steps(std::string_view value) {
    const std::size_t dash = value.find('-');
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    const bool parsed = parse_number(value.substr(0, dash), first) &&
                        parse_number(dash == std::string_view::npos ? value : value.substr(dash + 1), last);
    if (!parsed || first < 1 || last < first) throw_invalid_value("--beats", value, "beats such as 4 or 4-9");
    return {first, last};
}

void check_film_name(std::string_view name) {
    if (!film_kind(name)) throw_invalid_value("--out", name, "a name that ends in .mp4, .webm or .gif");
}

} // namespace app
