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
    bool timeline = true;
    bool about_timeline = false; // the narration refers to the timeline, so keep the timeline even if space is tight
};

// The time of `world` must be known in the history.
std::vector<Scene> picture(const history::History& history, const sim::World& world, const Caption& caption,
                           const View& view, Rect size);

} // namespace render
