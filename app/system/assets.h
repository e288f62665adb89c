// Finds the program's data files: texts, lessons, scenarios.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace app {

// Returns the first folder that contains i18n/en.json. Tries, in order: `override_path` ($RAFTARIUM_ASSETS), assets/
// next to the program, assets/ one folder above it, share/raftarium/ of an installation, and the source tree that the
// program was built from.
std::optional<std::filesystem::path> find_assets(const std::string& override_path,
                                                 const std::filesystem::path& program);

// The same for the running program.
std::optional<std::filesystem::path> find_assets();

// The scenarios that come with the program, sorted by file name.
std::vector<std::filesystem::path> scenario_files(const std::filesystem::path& assets);

} // namespace app
