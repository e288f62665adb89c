// The paths of the source tree and the built program. Tests read the bundled data and their golden files, and one
// starts the program.
#pragma once

#include <filesystem>

namespace tests {

std::filesystem::path source_folder();
std::filesystem::path program_path();

} // namespace tests
