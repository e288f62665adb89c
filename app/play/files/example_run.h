// Finds a run in which a node executes a given line of the listing, for a user whose own run never gets there.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "app/play/code/listing.h"
#include "raft/file/scenario/scenario.h"

namespace app {

struct ExampleRun {
    file::Scenario scenario; // its `now` is the time at which the line runs
    std::string path = {};   // if it is an unchanged scenario of the program
};

// `config` is that of the cluster whose listing has the line. The example has the same options, unless one of the
// program's scenarios executes the line as it is. Returns nullopt if none of a few hundred runs does.
std::optional<ExampleRun> example_of_line(const std::filesystem::path& assets, const CodeLibrary& library,
                                          const sim::Config& config, std::string_view id);

} // namespace app
