// The key "task" of a step in a lesson file.
#pragma once

#include "raft/file/text/field.h"
#include "raft/lesson/task.h"

namespace lesson::inline abi {

Task read_task(const file::Field& field, int nodes, const std::vector<std::string>& languages);

} // namespace lesson::inline abi
