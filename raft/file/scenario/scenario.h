// Scenario files: their contents, and how to read and write them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/text/json_value.h"
#include "raft/file/text/problem.h"
#include "raft/sim/bookmark.h"
#include "raft/sim/config.h"
#include "raft/sim/input.h"

namespace file::inline abi {

// A branch shares the history of its parent up to and including the time `at`.
struct ScenarioBranch {
    std::string name;
    std::optional<std::size_t> parent; // 0: the scenario's own inputs; n: its nth branch; nullopt: no parent
    sim::Time at = 0;                  // the time of the fork
    std::vector<sim::TimedInput> inputs;

    friend bool operator==(const ScenarioBranch&, const ScenarioBranch&) = default;
};

// The hash of the world's observable state at one time on the current branch (fingerprint.h).
struct Checkpoint {
    sim::Time at = 0;
    std::uint64_t hash = 0;

    friend bool operator==(const Checkpoint&, const Checkpoint&) = default;
};

// The configuration of a world and the inputs applied to it. Recordings and the worlds of lessons are scenarios too.
struct Scenario {
    std::string name;
    sim::Config config;
    std::vector<sim::TimedInput> inputs; // sorted by time; ties are in file order
    std::optional<sim::Time> until;
    std::optional<sim::Position> now;     // the playback position when the run was saved
    std::vector<ScenarioBranch> branches; // each comes after its parent
    std::size_t current_branch = 0;       // 0: the scenario's own inputs, 1: the first branch …
    std::vector<Checkpoint> checkpoints;  // only in a recording; sorted by time
    std::vector<sim::Bookmark> bookmarks; // sorted by time, with distinct times
    // Only in a recording that was left before some actions of the time `until`. It has no `now`, so it plays from its
    // start unless it is resumed.
    std::optional<sim::Position> left_at;

    friend bool operator==(const Scenario&, const Scenario&) = default;
};

// Returns all inputs of the current branch, including those inherited from its ancestors.
std::vector<sim::TimedInput> current_inputs(const Scenario& scenario);

// Reads a scenario, or returns its first problem.
std::variant<Scenario, Problem> read_scenario(std::string_view json_text);

// Writes the scenario with its keys in the standard order. read_scenario restores it exactly.
std::string write_scenario(const Scenario& scenario);

// Reads a scenario that is embedded at `path` in a JSON document.
std::variant<Scenario, Problem> read_scenario(const JsonValue& value, const std::string& path);

// Writes the scenario without whitespace, for sharing as text. read_scenario restores it exactly.
std::string write_compactly(const Scenario& scenario);

} // namespace file::inline abi
