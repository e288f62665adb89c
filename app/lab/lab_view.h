// What the user has chosen in an experiment, and the same as parameters of a link:
//
//   election=150-155&logs=different&keep=election:150-300,nodes:3&sweep=latency&trials=100&trial=417
#pragma once

#include "raft/lab/experiment.h"
#include "raft/sim/world.h"

namespace app {

inline constexpr std::size_t kMaxKeptCurves = lab::kMaxChoices - 1;
inline constexpr std::size_t kMaxWindowTrials = 10'000; // for each combination of settings

struct LabView {
    lab::Settings settings;
    std::vector<lab::Settings> kept = {};   // the curves kept for comparison, the oldest first
    std::optional<lab::Setting> sweep = {}; // the setting that the plot varies
    std::size_t trials = 0;
    std::optional<lab::TrialNumber> trial = {}; // the selected one; nullopt: the extreme one

    // Also lowers the settings that no longer fit, such as the number of nodes that are down.
    void set(lab::Setting setting, lab::Value value);
    // Keeps a curve for comparison. If there are too many, the oldest goes.
    void keep(const lab::Settings& curve);

    friend bool operator==(const LabView&, const LabView&) = default;
};

// The view in which an experiment opens: its first setup.
LabView first_view(const lab::Experiment& experiment);
// The view that answers the experiment's prediction: the right choice beside the others.
LabView answer_view(const lab::Experiment& experiment);

bool is_view_parameter(std::string_view name);
// Returns the view as parameters of a link. The text is never empty.
std::string view_parameters(const lab::Experiment& experiment, const LabView& view);
// Settings that the parameters do not name are those of the file. `ignored` receives what was not understood.
LabView read_view(const lab::Experiment& experiment, std::string_view parameters, std::vector<std::string>& ignored);

// Returns the link to a shipped experiment with the size, timing, extensions and loss of this cluster.
std::string link_to_measure(std::string_view experiment_id, const lab::Settings& cluster);
lab::Settings cluster_settings(const sim::World& world);

} // namespace app
