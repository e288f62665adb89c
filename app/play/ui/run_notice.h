// The notice of a run: its buttons, and its place. A notice hangs in the middle of the stage's top edge, or else beside
// the nodes. Only if neither is free does the stage leave a margin, until the notice goes.
#pragma once

#include "app/framework/ui/notice_card.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/scene.h"

namespace app {

// During a long seek, the card shows the progress instead of the notice.
NoticeContent run_notice(const Style& style, const RunContent& context);

// Returns the height that the stage reserves at its top, so that a one-line notice covers no node. It is 0 on touch
// screens, in a lesson (which rarely has notices) and in a comparison (whose titles are there).
float reserved_notice_height(const Style& style, const RunContent& context);

// Returns the height of the margin that the stage leaves for the notice, or 0. `stage` is its rectangle.
float notice_margin(const Style& style, const RunContent& context, const NoticeContent& notice, render::Rect stage);

// Only the painted scene tells whether a notice would cover a log. So this is decided while drawing, and the stage
// leaves the margin from the next frame on.
struct NoticePlacement {
    render::Rect area; // see ScreenLayout::notice_area
    bool needs_margin = false;
};
// `corner` is the scene's position in the window.
NoticePlacement place_notice(const Style& style, const RunContent& context, const NoticeContent& notice,
                             render::Rect stage, const render::Scene& scene, render::Point corner);

} // namespace app
