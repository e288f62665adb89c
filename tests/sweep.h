// The tests have two sizes. By default a sweep over seeds, window sizes or languages is short. `./dev test --long` sets
// the variable RAFTARIUM_LONG, which gives every sweep its full size.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <numeric>
#include <ranges>
#include <string_view>
#include <vector>

namespace tests {

// Returns 0 for the short size, 1 for `--long`, and N for `--long=N`.
inline std::uint64_t long_factor() {
    const char* value = std::getenv("RAFTARIUM_LONG");
    return value != nullptr ? std::strtoull(value, nullptr, 10) : 0;
}

inline bool is_long() {
    return long_factor() > 0;
}

// Returns how many random runs a test plays. `--long=N` multiplies the long count, for a search for rare bugs.
inline std::uint64_t run_count(std::uint64_t short_count, std::uint64_t long_count) {
    return is_long() ? long_count * long_factor() : short_count;
}

// Returns the value for this size, such as a limit or a step width.
template <class T>
T by_size(T if_short, T if_long) {
    return is_long() ? if_long : if_short;
}

// Returns all values in the long size, and otherwise only the one whose turn it is. An outer sweep counts the turns, so
// the short size reaches every value, but not every combination.
template <std::ranges::random_access_range Values>
auto in_turn(const Values& values, std::size_t turn) {
    std::vector all(std::ranges::begin(values), std::ranges::end(values));
    return is_long() ? all : decltype(all){all[turn % all.size()]};
}

// For a test with a parameter, such as a lesson's id. A name has the same turn on every platform.
template <std::ranges::random_access_range Values>
auto in_turn(const Values& values, std::string_view name) {
    return in_turn(values, std::accumulate(name.begin(), name.end(), std::size_t{0}));
}

} // namespace tests
