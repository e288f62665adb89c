// The version of the program.
#pragma once

#include <string>

namespace app {

// "raftarium 1.2.3 (commit 0123abcd)". The commit is unknown if the source is not a git repository.
std::string version_line();

} // namespace app
