// The tabs of the side panel.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace app {

// The views of the side panel. Its tab bar groups them: Events with Why, and Node with Clients and Roles.
enum class Tab : std::uint8_t { Events, Why, Node, Clients, Roles, Code, Safety };
inline constexpr int kTabCount = 7;
// In the order of Tab. These names must stay stable: files, links, control ids and catalog keys ("panel.NAME") use
// them.
inline constexpr std::array<std::string_view, kTabCount> kTabNames{"events", "why",  "node",  "clients",
                                                                   "rules",  "code", "safety"};
constexpr std::string_view name_of(Tab tab) {
    return kTabNames[static_cast<std::size_t>(tab)];
}

class TabSet {
  public:
    static constexpr TabSet all() {
        TabSet tabs;
        tabs.bits_ = (1U << static_cast<unsigned>(kTabCount)) - 1;
        return tabs;
    }

    constexpr void insert(Tab tab) { bits_ |= bit_of(tab); }
    constexpr void erase(Tab tab) { bits_ &= ~bit_of(tab); }
    constexpr bool contains(Tab tab) const { return (bits_ & bit_of(tab)) != 0; }
    constexpr bool empty() const { return bits_ == 0; }

    // Returns the next tab in the set, or nullopt after the last.
    constexpr std::optional<Tab> after(Tab tab) const { return first_from(static_cast<int>(tab) + 1); }

    // Returns `tab` if it is in the set, otherwise the first tab. The set must not be empty.
    constexpr Tab or_first(Tab tab) const { return contains(tab) ? tab : *first_from(0); }

    friend constexpr bool operator==(const TabSet&, const TabSet&) = default;

  private:
    static constexpr unsigned bit_of(Tab tab) { return 1U << static_cast<unsigned>(tab); }
    constexpr std::optional<Tab> first_from(int first) const {
        for (int tab = first; tab < kTabCount; ++tab) {
            if (contains(static_cast<Tab>(tab))) return static_cast<Tab>(tab);
        }
        return std::nullopt;
    }

    unsigned bits_ = 0;
};

} // namespace app
