// The configuration of a scenario as JSON: cluster options and timing.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/file/text/field.h"
#include "raft/file/text/json_writer.h"
#include "raft/sim/config.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {

// --- The timing of a scenario and of its "timing" inputs ---

// A partial update of the timing. Settings without a value stay unchanged.
struct TimingChange {
    std::optional<sim::Range> election;
    std::optional<sim::Time> heartbeat;
    std::optional<sim::Range> latency;
    std::optional<sim::Time> disk;
    std::optional<std::uint32_t> max_entries;
    std::optional<raft::BackUp> back_up;

    sim::Timing applied_to(const sim::Timing& before) const {
        return {.election = election.value_or(before.election),
                .heartbeat = heartbeat.value_or(before.heartbeat),
                .latency = latency.value_or(before.latency),
                .disk = disk.value_or(before.disk),
                .max_entries = max_entries.value_or(before.max_entries),
                .back_up = back_up.value_or(before.back_up)};
    }
};

inline constexpr std::array<std::string_view, 6> kTimingKeys{"election_ms", "heartbeat_ms", "latency_ms",
                                                             "disk_ms",     "max_entries",  "back_up"};

// Reads the timing keys of an object and ignores its other keys.
TimingChange read_timing(const Fields& fields);

// Adds the timing keys. add_timing, used for a scenario's initial timing, omits optional settings that have their
// default value.
void add_timing(Json& object, const sim::Timing& timing);
void add_complete_timing(Json& object, const sim::Timing& timing);

// Returns the range in milliseconds: `[8, 15]`.
Json range_json(const sim::Range& range);

// --- The whole configuration ---

inline constexpr std::int64_t kMaxSnapshotParts = 100;

// Reads the configuration keys of a scenario or of a lesson's world, such as "nodes" and "timing", and ignores other
// keys. Problems are recorded through the fields.
sim::Config read_config(const Fields& fields);

// Reads one or more nodes: "ACD" or "S1 S3". In an error message, `expected` precedes the list of valid names.
raft::NodeSet read_nodes(const Field& field, int nodes, std::string_view expected);

// The value of "nodes". An imported trace has its names in its own first line.
Json node_count_or_names_json(const sim::Config& config);

// The ids of the rules: `["commit_only_current_term"]`.
Json rules_json(raft::RuleSet rules);
Json mistakes_json(raft::MistakeSet mistakes);

// Reads "timed" or "hand". The field is required.
sim::TimeMode read_time_mode(const Field& field);
std::string_view name_of(sim::TimeMode time_mode);

} // namespace file::inline abi
