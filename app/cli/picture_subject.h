// The style and the content of a picture, shared by the subcommands that write pictures and films.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/cli/subcommand.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/panel_data/message_data.h"
#include "app/play/panel_data/violation_cache.h"
#include "app/play/session/playback_speed.h"
#include "app/play/text/caption_text.h"
#include "raft/file/text/problem.h"
#include "raft/history/run.h"
#include "raft/lesson/compile.h"
#include "render/figures/picture.h"

namespace app {

struct PictureSize {
    int width = 1600; // in pixels
    int height = 1000;
};

struct PictureStyle {
    PictureSize size;
    bool dark = false;
    std::string language = "en"; // language code
    bool presenting = false;
};

// Accepts X.png, X.svg and "-".
std::string as_picture_name(const Argument& argument);
// Returns PNG if the name says so and otherwise SVG, or an error message.
std::variant<PictureBytes, std::string> encode_picture(const std::string& name, PictureSize size,
                                                       std::span<const render::Scene> scenes, render::Color background,
                                                       const PngPainter& paint_png);

// Declares --size, --theme, --lang and --present. The help gives the current size of `style` as the default.
void add_style_options(Subcommand& command, PictureStyle& style);

// One moment of a run, with its title and the visible parts.
struct PictureSubject {
    std::string name;
    history::Run run;
    sim::Time at = 0;
    LessonFocus focus;
    std::string narration;        // the text of a lesson's step
    double speed = kDefaultSpeed; // the playback speed in the window, which influences the view
    mutable ViolationCache violation = {};
    mutable MessageData message = {};
};

// Loads the scenario as the subject at time `at`. A built-in scenario gets the title that it has in the menu.
std::variant<PictureSubject, file::Problem> load_scenario_subject(const std::string& file, sim::Time at,
                                                                  const render::Catalog& catalog);

// The subject at the end of a step.
PictureSubject step_subject(const lesson::CompiledLesson& lesson, std::size_t step, std::string_view language);

std::variant<lesson::CompiledLesson, file::Problem> load_and_compile_lesson(const std::string& file);

// Returns a problem if the step number, counted from 1, is out of range.
std::optional<file::Problem> validate_step_number(const lesson::CompiledLesson& lesson, std::string_view option,
                                                  std::uint64_t step);

render::View view_of(const PictureStyle& style, const render::Catalog& catalog, double speed);

// Draws the subject with the given world, whose time must already have been simulated in the run.
std::vector<render::Scene> picture_of(const PictureSubject& subject, const sim::World& world, const render::View& view,
                                      const PictureStyle& style, const Caption* caption = nullptr);

} // namespace app
