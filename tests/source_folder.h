// The paths of the source tree, the built program and Python. Tests read the bundled data and their golden files,
// and a few start one of the two programs.
#pragma once

#include <filesystem>

namespace tests {

std::filesystem::path source_folder();
std::filesystem::path program_path();
std::filesystem::path python_path();

} // namespace tests
