// The guard that every subcommand calls before it works, and the formats that several of them write.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/cli/subcommand.h"
#include "app/system/output_guard.h"

namespace app {

// Declares --force, which is for OutputPlan::force.
CLI::Option* add_force_option(Subcommand& command, bool& force);

// Throws the OutputRefusal, if there is one. The command line reports it in one line.
void guard_outputs(const OutputPlan& plan);

// Returns the files that are read for an argument that may be a lesson or its id: the file, and its translations.
std::vector<std::string> files_of_argument(const std::string& argument);

OutputFormat scenario_format();
// PNG if the name says so, and otherwise SVG.
OutputFormat picture_format(std::string_view path);
// For a file that its user edits. Only an unchanged copy of `text` counts as an earlier output.
OutputFormat unchanged_format(const std::string& name, const std::string& text);
// A JSON text that begins with `beginning`, apart from white space.
OutputFormat json_format(std::string name, std::string beginning);
// A web page that has this marker near its beginning.
OutputFormat html_format(std::string name, std::string marker);

} // namespace app
