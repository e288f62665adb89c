// The form for a new cluster: its texts, their validation, the configuration that they produce, and presets.
// Independent of the GUI.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "app/framework/overlays.h"
#include "raft/core/node.h"
#include "raft/sim/config.h"
#include "raft/sim/presets.h"
#include "raft/sim/time.h"

namespace app {

// The numeric fields of the form.
enum class ClusterField : std::uint8_t {
    ElectionMin,
    ElectionMax,
    Heartbeat,
    LatencyMin,
    LatencyMax,
    Disk,
    Loss,
    SnapshotEvery,
    SnapshotParts,
    Seed
};
inline constexpr std::size_t kClusterFieldCount = 10;

struct ClusterForm {
    int nodes = 5;
    int members = 0; // the number of initial members, starting with A; 0: all nodes
    raft::Replicate replicate = raft::Replicate::Heartbeat;
    raft::BackUp back_up = raft::BackUp::ByOne;
    raft::RuleSet extensions;
    std::array<std::string, kClusterFieldCount> texts; // times in ms

    std::string& text(ClusterField field) { return texts[static_cast<std::size_t>(field)]; }
    const std::string& text(ClusterField field) const { return texts[static_cast<std::size_t>(field)]; }

    friend bool operator==(const ClusterForm&, const ClusterForm&) = default;
};

struct Cluster {
    sim::Config config;
    int loss_percent = 0;

    friend bool operator==(const Cluster&, const Cluster&) = default;
};

// A validation error and the field that it belongs to.
struct ClusterFormProblem {
    ClusterField field;
    Notice notice;
};

// Returns the number of initial members. The other nodes wait without a vote.
int initial_members(const ClusterForm& form);

ClusterForm cluster_form_of(const Cluster& cluster);

// Returns the cluster that the form describes, or the first error. Settings without a field are taken from `base`.
std::variant<Cluster, ClusterFormProblem> read_cluster_form(const ClusterForm& form, const sim::Config& base);

// Like read_cluster_form(), but reads only the fields that may change during a run: the timing and the snapshot policy.
std::variant<Cluster, ClusterFormProblem> read_timing(const ClusterForm& form, const sim::Config& base);

// Reads a duration or a range in one field: "150", "150-300 ms" or "1.5 s". Returns nullopt unless it lies between
// `min` and sim::kMaxTiming.
std::optional<sim::Range> parse_duration(std::string_view typed, sim::Time min);

// Steps the field up or down within its range. Text that is not a number becomes the minimum.
void step_field(ClusterForm& form, ClusterField field, int direction);

// Derives a new seed from the current one, short enough to read out in class.
void randomize_seed(ClusterForm& form);

// Sets only the fields of the preset, and leaves the rest of the form unchanged.
void apply_preset(ClusterForm& form, const sim::ClusterPreset& preset);

// Returns whether the form has all the values of the preset.
bool matches_preset(const ClusterForm& form, const sim::ClusterPreset& preset);

} // namespace app
