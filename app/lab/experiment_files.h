// Experiments on disk: those that come with the program, and a teacher's own.
#pragma once

#include <filesystem>

#include "raft/lab/experiment.h"

namespace app {

// "Measure this cluster" begins with it.
inline constexpr std::string_view kFirstExperiment = "failover";

std::filesystem::path experiment_path(const std::filesystem::path& assets, std::string_view id);

// The ids of the experiments that come with the program, in alphabetical order.
std::vector<std::string> experiment_ids(const std::filesystem::path& assets);

// "-" is standard input. If the file cannot be read, the problem's `location` is "reading".
std::variant<lab::Experiment, file::Problem> load_experiment(const std::string& path);

} // namespace app
