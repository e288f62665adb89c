// Learn: the home page with its live cluster, the core path and the topics.
#pragma once

#include "app/framework/ui/screen.h"
#include "app/play/session/session.h"
#include "render/stage/stage_scene.h"

namespace app {

class LearnScreen final : public Screen, public Animated {
  public:
    explicit LearnScreen(const Workspace& workspace);

    std::string place() const override { return "learn"; }
    void enter() override { seconds_without_input_ = 0; }
    void tick(const Style& style, double seconds) override;
    double seconds_until_change() const override { return is_running() ? 0 : kNoChange; }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;
    bool apply(const Action& action, Actions& consequences) override;

    const Session& cluster() const { return cluster_; }
    const render::Scene& stage() const { return stage_; } // as last drawn, in the window's coordinates

  private:
    bool is_resting() const;
    bool is_running() const;
    void draw_cluster(const Style& style, ImVec2 size, Actions& actions);
    void draw_introduction(const Style& style, Actions& actions);

    Session cluster_;
    double seconds_without_input_ = 0;
    render::LayoutCache node_positions_;
    render::Scene stage_;
};

} // namespace app
