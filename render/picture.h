// Draws a complete picture of a run at one point in time, for slides and handouts: a heading with the name and time,
// the stage, the timeline, and a narration below them. The view determines the font size; larger pictures need a larger
// one.
#pragma once

#include <string_view>
#include <vector>

#include "raft/history/history.h"
#include "render/scene.h"
#include "render/text_layout.h"
#include "render/view.h"

namespace render {

struct Caption {
    std::string_view name;
    std::vector<TextRun> narration; // may be empty
    bool show_timeline = true;
    bool refers_to_timeline =
        false;                // the narration refers to the timeline, so keep the timeline even if space is tight
    bool has_symbols = false; // in the narration; see sentence.h
};

// The history must extend at least to the time of `world`.
std::vector<Scene> picture(const history::History& history, const sim::World& world, const Caption& caption,
                           const View& view, Rect area);

} // namespace render
