// The form for a new cluster: its texts, their errors, and the configuration that they stand for. Needs no window.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <variant>

#include "app/actions/notice.h"
#include "raft/sim/config.h"

namespace app {

// The numbers of a cluster, each with a field of its own.
enum class ClusterField : std::uint8_t {
    ElectionLeast,
    ElectionMost,
    Heartbeat,
    LatencyLeast,
    LatencyMost,
    Disk,
    Loss,
    SnapshotEvery,
    SnapshotParts,
    Seed
};
inline constexpr std::size_t kClusterFields = 10;

struct ClusterForm {
    int nodes = 5;
    int members = 0; // at the beginning: so many of the nodes, from A on; 0: all
    raft::Replicate replicate = raft::Replicate::Heartbeat;
    raft::BackUp back_up = raft::BackUp::ByOne;
    raft::RuleSet additions;
    std::array<std::string, kClusterFields> texts; // times in ms

    std::string& text(ClusterField field) { return texts[static_cast<std::size_t>(field)]; }
    const std::string& text(ClusterField field) const { return texts[static_cast<std::size_t>(field)]; }

    friend bool operator==(const ClusterForm&, const ClusterForm&) = default;
};

struct Cluster {
    sim::Config config;
    int loss_percent = 0;

    friend bool operator==(const Cluster&, const Cluster&) = default;
};

// What is wrong with a draft, and the field that it is about.
struct ClusterFormProblem {
    ClusterField field;
    Notice notice;
};

// So many nodes are members at the beginning; the others wait without a vote.
int first_members(const ClusterForm& draft);

ClusterForm cluster_form_of(const Cluster& cluster);

// The cluster that the draft means; what no field says is as in `others`. Or the first thing that is wrong.
std::variant<Cluster, ClusterFormProblem> read_cluster_form(const ClusterForm& draft, const sim::Config& others);

// The same of what may change while it runs: its timing, and when nodes take snapshots. No other field is looked at.
std::variant<Cluster, ClusterFormProblem> read_timing(const ClusterForm& draft, const sim::Config& others);

// One step up or down, within what the field may hold; what is no number becomes the least one.
void step(ClusterForm& draft, ClusterField field, int direction);

// Another seed, short enough to be said in a class. The same one follows the same one.
void roll_seed(ClusterForm& draft);

} // namespace app
