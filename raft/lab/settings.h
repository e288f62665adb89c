// The settings that an experiment can vary. Files, links, options, sliders and CSV columns all follow from one table.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/sim/config.h"

namespace lab::inline abi {

enum class Setting : std::uint8_t {
    Preset, // first, so that the others override it
    // The cluster.
    Nodes,
    Election,
    Heartbeat,
    Latency,
    Loss,
    Disk,
    PreVote,
    CheckQuorum,
    DisregardCandidates,
    NoOp,
    SendWhileWriting,
    Reads,
    Replicate,
    BackUp,
    // The conditions of a trial, and its measurement.
    Start,
    Logs,
    Down,
    Slow,
    SlowBy,
    Regions,
    Distance,
    LeaderRegion,
    BadLoss,
    BadNode,
    BadLinks,
    Uptime,
    Downtime,
    Duration,
    Deadline,
    Limit,
};

inline constexpr auto kSettings = [] {
    std::array<Setting, static_cast<std::size_t>(Setting::Limit) + 1> all{};
    for (std::size_t i = 0; i < all.size(); ++i)
        all[i] = static_cast<Setting>(i);
    return all;
}();

constexpr bool describes_cluster(Setting setting) {
    return setting > Setting::Preset && setting < Setting::Start;
}

// A time in microseconds, a count, a percentage or the index of a choice. Only in a range do `min` and `max` differ.
using Value = sim::Range;

struct SettingInfo {
    enum class Kind : std::uint8_t { Count, Percent, Time, Range, Switch, Choice };

    Setting setting;
    std::string_view name; // stable: files, links and options use it
    Kind kind;
    std::string_view help;
    std::string_view values = "off,on"; // all choices, or the numbers that a sweep tries
    Value limits = {};                  // of a number
    std::int64_t initial = 0;           // the default, for a setting that sim::Config does not provide
    std::string_view name_of_zero = {}; // "auto" or "never", if 0 is allowed with that meaning

    bool has_names() const { return kind == Kind::Switch || kind == Kind::Choice; }
    bool is_time() const { return kind == Kind::Time || kind == Kind::Range; }
};

const SettingInfo& info(Setting setting);
// Ignores letter case, and takes "_" for "-".
std::optional<Setting> find_setting(std::string_view name);

// Reads "5", "0.2-2", "30 s" or "lease"; a time without a unit is in ms. Returns nullopt for other text, and for a
// number outside the setting's limits.
std::optional<Value> parse_value(Setting setting, std::string_view text);
// Reads values between commas, and drops repetitions. The result is empty if one of them is not understood.
std::vector<Value> parse_values(Setting setting, std::string_view text);
// The values that a menu or a sweep offers. They leave out the preset "hashicorp", which parse_value() accepts, because
// the engine does not model how that library detects a failed leader. They also leave out the back-up "decrement",
// which would add a point to every stored sweep of that setting.
std::vector<Value> offered_values(Setting setting);
std::string write_value(Setting setting, Value value);
// Describes what parse_value() accepts, for error messages.
std::string expected_value(Setting setting);

class Settings {
  public:
    // Takes the size, timing and extensions of this cluster. All other settings have their defaults.
    explicit Settings(const sim::Config& config = {});

    // The preset is not stored: setting it sets others, and its value is the preset that those match, or "none".
    Value get(Setting setting) const;
    void set(Setting setting, Value value);
    void set(Setting setting, std::int64_t number) { set(setting, {number, number}); }
    Settings with(Setting setting, Value value) const;

    // Returns the value of a setting that is not a range, with "auto" resolved.
    std::int64_t operator[](Setting setting) const;
    bool is(Setting setting, std::string_view choice) const;
    // The upper limit, which for some settings depends on earlier ones, such as the number of nodes.
    std::int64_t max_of(Setting setting) const;
    // Returns whether both give the same trials, although one may say "auto" where the other has the number.
    bool is_equivalent(const Settings& other) const;

    // Overwrites the size, timing and extensions of the cluster.
    void apply_to(sim::Config& config) const;

    friend bool operator==(const Settings&, const Settings&) = default;

  private:
    void read(const sim::Config& config);

    std::array<Value, kSettings.size()> values_{};
};

// The settings, other than the preset, in which the two differ.
std::vector<Setting> differences(const Settings& a, const Settings& b);

} // namespace lab::inline abi
