#include "tests/source_folder.h"

namespace tests {

std::filesystem::path source_folder() {
    return RAFTARIUM_SOURCE_DIR;
}

std::filesystem::path program_path() {
    return RAFTARIUM_PROGRAM;
}

std::filesystem::path python_path() {
    return RAFTARIUM_PYTHON;
}

} // namespace tests
