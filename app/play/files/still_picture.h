// A picture of a run or of a lesson's step that needs no window: its style, its content, and its file.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "app/play/lesson/lesson_focus.h"
#include "app/play/panel_data/message_data.h"
#include "app/play/panel_data/violation_cache.h"
#include "app/play/session/playback_speed.h"
#include "app/play/text/caption_text.h"
#include "app/system/media_writer.h"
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

// The subject at the end of a step.
PictureSubject step_subject(const lesson::CompiledLesson& lesson, std::size_t step, std::string_view language);

render::View view_of(const PictureStyle& style, const render::Catalog& catalog, double speed);

// Draws the subject with the given world, whose time must already have been simulated in the run.
std::vector<render::Scene> picture_of(const PictureSubject& subject, const sim::World& world, const render::View& view,
                                      const PictureStyle& style, const Caption* caption = nullptr);

// Returns PNG if the name says so and otherwise SVG, or an error message.
std::variant<PictureBytes, std::string> encode_picture(const std::string& name, PictureSize size,
                                                       std::span<const render::Scene> scenes, render::Color background,
                                                       const PngPainter& paint_png);

} // namespace app
