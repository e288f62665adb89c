// Draws a complete picture of a run at one point in time, for slides and handouts: a heading with the name and time,
// the stage, the timeline, and a narration below them. The view determines the font size; larger pictures need a larger
// one.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "raft/history/history.h"
#include "render/scene/scene.h"
#include "render/scene/text_layout.h"
#include "render/scene/view.h"

namespace render {

struct PictureTexts {
    std::string_view name;
    std::vector<TextRun> narration; // may be empty
    bool show_timeline = true;
    bool refers_to_timeline = false; // the narration needs the timeline, even if space is tight
    bool has_symbols = false;        // the narration shows nodes, entries and terms as symbols (sentence.h)
    // If set, the narration is one of a film's changing captions, with this smaller line below it. Their space is then
    // fixed, so that the stage does not move.
    std::optional<std::vector<TextRun>> note = {};
};

// The history must extend at least to the time of `world`.
std::vector<Scene> picture(const history::History& history, const sim::World& world, const PictureTexts& texts,
                           const View& view, Rect area);

} // namespace render
