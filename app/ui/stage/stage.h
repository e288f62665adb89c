// The stage widget: paints the cluster and handles clicks, drag gestures and keys.
#pragma once

#include <vector>

#include "app/actions/action.h"
#include "app/lesson/lesson_focus.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"
#include "raft/sim/world.h"
#include "render/scene.h"
#include "render/stage/node_layout.h"

namespace app {

// Drag gestures on the stage. With Ctrl, a line cuts links; with Ctrl and Shift, it restores them. With Shift, a lasso
// selects nodes. The stage's menu starts the same gestures without a key.
class StageGesture {
  public:
    // Slash: the line through links. Lasso: the line around nodes.
    enum class Kind { None, Slash, Lasso };
    static Kind kind_of(LineTool tool);

    bool active() const { return kind_ != Kind::None; }
    // If `restores` is set, the line restores links even without Shift.
    void begin(Kind kind, render::Point at, bool restores = false);

    // Call once per frame. Follows the mouse, previews the gesture in the scene, and applies it when the button is
    // released. Escape cancels it.
    void update(const Style& style, const sim::World& world, render::Point mouse, render::Scene& scene,
                Actions& actions);

  private:
    void update_slash(const Style& style, const sim::World& world, bool released, render::Scene& scene,
                      Actions& actions) const;
    void update_lasso(const Style& style, bool released, render::Scene& scene, Actions& actions) const;
    bool is_drag(const Style& style) const;

    Kind kind_ = Kind::None;
    bool restores_ = false;
    std::vector<render::Point> path_;
};

// State that is kept between frames.
struct StageMemory {
    render::LayoutCache& layout_cache;
    StageGesture& gesture;
};

// Draws at ImGui's cursor in this size, and leaves `top_margin` pixels for notices. Returns the painted scene, with its
// origin at the upper left corner of the stage.
render::Scene stage(const Style& style, const PanelContext& context, const LessonFocus& focus, ImVec2 size,
                    float top_margin, const StageMemory& memory, Actions& actions);

} // namespace app
