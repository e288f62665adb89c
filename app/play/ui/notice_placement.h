// Keeps notices off the nodes. A notice hangs in the middle of the stage's top edge, or else beside the nodes. Only if
// neither is free does the stage make way, until the notice goes.
#pragma once

#include "app/play/ui/notices.h"
#include "render/scene/scene.h"

namespace app {

// Lives for one frame, inside the stage's ImGui window.
class NoticePlacement {
  public:
    // `stage` is the stage's rectangle on the screen.
    NoticePlacement(const Style& style, const RunContext& run, render::Rect stage);

    // Returns the height that the stage must leave free at its top.
    float margin() const;

    // Returns ScreenLayout::notice_area for the scene that was drawn at `corner`. If no place is free, the next frame
    // has a margin.
    render::Rect place(const render::Scene& scene, render::Point corner);

  private:
    const Style& style_;
    NoticeContext context_;
    render::Rect stage_;
    render::Rect usual_area_;
    std::optional<NoticePlan> usual_plan_;
    ImGuiID makes_way_id_; // of the flag in the window's storage
    bool makes_way_;
};

} // namespace app
