// Compile-time helpers for enum names, struct fields and variant visitors.
#pragma once

#include <algorithm>
#include <array>
#include <concepts>
#include <cstddef>
#include <optional>
#include <string_view>
#include <type_traits>

namespace raft::inline abi {

// Names of enum values, for files and translations. Each enum has a function that switches over its values, so the
// compiler reports a missing name and reordering the values cannot mix up the names.
//
// Returns all names in the order of the values, which must count up from 0. `NameOf` must return string_view{} after
// the last value.
template <class Enum, class NameOf>
constexpr auto names_in_order(NameOf) {
    constexpr std::size_t kCount = [] {
        std::size_t count = 0;
        while (NameOf{}(static_cast<Enum>(count)).data() != nullptr)
            ++count;
        return count;
    }();
    std::array<std::string_view, kCount> names;
    for (std::size_t i = 0; i < kCount; ++i)
        names[i] = NameOf{}(static_cast<Enum>(i));
    return names;
}

// Returns the value with this name, if there is one.
template <class Enum, std::size_t N>
constexpr std::optional<Enum> value_named(const std::array<std::string_view, N>& names, std::string_view name) {
    const auto found = std::ranges::find(names, name);
    if (found == names.end()) return std::nullopt;
    return static_cast<Enum>(found - names.begin());
}

// Matches `Struct` and `const Struct`, for `each_field` functions. Such a function lists the field names of a struct
// once and unpacks it with a structured binding, so a forgotten field does not compile. Reading, writing, comparing and
// counting are built on it.
template <class T, class Struct>
concept Is = std::same_as<std::remove_const_t<T>, Struct>;

// Lets a std::variant be visited by a list of lambdas, one for each alternative.
template <class... Cases>
struct Overloaded : Cases... {
    using Cases::operator()...;
};
template <class... Cases>
Overloaded(Cases...) -> Overloaded<Cases...>;

} // namespace raft::inline abi
