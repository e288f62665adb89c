// The gestures that change the network or select nodes: clicks on links, and lines drawn on the stage.
#pragma once

#include <optional>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/view_actions.h"
#include "raft/sim/world.h"
#include "render/scene/scene.h"

namespace app {

// Returns the disc of a node, or nullptr if the scene does not show it.
const render::HitArea* disc_of(const render::Scene& scene, raft::NodeId node);

// Shows what a click at `mouse` does to the link: scissors or a plus sign, and a caption.
void draw_link_tool(const Style& style, const sim::World& world, const render::LinkTarget& link, render::Point mouse,
                    render::Scene& scene);
void draw_scissors(render::Scene& scene, render::Point center, float size, render::Color color);

// Without a key, a line partitions the cluster. With Ctrl, it cuts links; with Ctrl and Shift, it restores them. With
// Shift, a lasso selects nodes. The stage's menu starts the last three without a key.
class StageGesture {
  public:
    // Slash: the line through links. Lasso: the line around nodes.
    enum class Kind { None, Partition, Slash, Lasso };
    static Kind kind_of(LineTool tool);

    bool active() const { return kind_ != Kind::None; }
    bool has_pending_click() const { return last_click_ && last_click_->on_double_click; }

    // If `restores` is set, the line restores links even without Shift.
    void begin(Kind kind, render::Point at, bool restores = false);
    // These begin a click on the link or the button. If the mouse moves, it becomes a partition instead.
    void begin_on_link(const render::Scene& scene, const sim::World& world, const render::LinkTarget& link,
                       render::Point at, bool needs_double_click);
    void begin_on_heal_button(render::Point at);

    // Call once per frame. Follows the mouse, previews the gesture in the scene, and applies it when the button is
    // released. Escape cancels it.
    void update(const Style& style, const sim::World& world, render::Point mouse, render::Scene& scene,
                Actions& actions);

  private:
    struct Click {
        std::optional<sim::Input> on_single_click;
        // If this is set, `on_single_click` waits until no second click can follow, so that the run records only one
        // of the two inputs.
        std::optional<sim::Input> on_double_click = {};
        render::Point at;
        double time = 0;
    };

    void update_last_click(const Style& style, render::Point mouse, Actions& actions);
    void update_partition(const Style& style, const sim::World& world, bool released, render::Scene& scene,
                          Actions& actions) const;
    void update_slash(const Style& style, const sim::World& world, bool released, render::Scene& scene,
                      Actions& actions) const;
    void update_lasso(const Style& style, bool released, render::Scene& scene, Actions& actions) const;
    bool is_drag(const Style& style) const;

    Kind kind_ = Kind::None;
    bool restores_ = false;
    std::vector<render::Point> path_;
    std::optional<Click> click_;      // while the button is down
    std::optional<Click> last_click_; // while a second click may follow
};

} // namespace app
