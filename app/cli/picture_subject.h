// The options and the input files of the subcommands that write pictures and films.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "app/cli/subcommand.h"
#include "app/play/files/still_picture.h"
#include "raft/file/text/problem.h"

namespace app {

// Accepts X.png, X.svg and "-".
std::string as_picture_name(const Argument& argument);
// Declares --size, --theme, --lang and --present. The help gives the current size of `style` as the default.
void add_style_options(Subcommand& command, PictureStyle& style);

// A built-in scenario gets the title that it has in the menu.
std::string menu_title(const render::Catalog& catalog, const std::string& name);

// Loads the scenario as the subject at time `at`.
std::variant<PictureSubject, file::Problem> load_scenario_subject(const std::string& file, sim::Time at,
                                                                  const render::Catalog& catalog);

std::variant<lesson::CompiledLesson, file::Problem> load_and_compile_lesson(const std::string& file);

// Reads the first and the last step, counted from 1: "4" or "4-9".
using StepRange = std::pair<std::uint64_t, std::uint64_t>;
StepRange as_step_range(const Argument& argument);

// Returns a problem if the step number, counted from 1, is out of range.
std::optional<file::Problem> validate_step_number(const lesson::CompiledLesson& lesson, std::string_view option,
                                                  std::uint64_t step);

} // namespace app
