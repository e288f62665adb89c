// The building blocks of a run's layout: its strips, and which panels fit in a small window.
#pragma once

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/theme.h"

namespace app {

// The regions of the window, in the order in which they get the keyboard focus. The lesson card is first, because it
// holds the user's next action.
enum class Region { LessonCard, Stage, SidePanel, Branches, Timeline, TimeBar, TopBar };
inline constexpr int kRegionCount = 7;

// The side on which a thin line separates a region from its neighbor.
enum class Edge { None, Top, Bottom, Left };

// A full-width bar above or below the stage. The window consists of such strips.
struct Strip {
    const char* id = "";
    float height = 0;
    render::Color background;
    Edge edge = Edge::None;
    std::function<void()> draw;
    std::optional<Region> region = {}; // set if the strip can get the keyboard focus
    bool highlighted = false;          // the lesson refers to it
    float width = 0;                   // 0 means the window's width; only the lesson card beside the stage is narrower
};

// Creates a strip that calls `draw(plan)` to draw itself.
template <class Plan, class Draw>
Strip make_strip(const char* id, Plan plan, render::Color background, Edge edge, Draw draw) {
    const float height = plan.height;
    return {id, height, background, edge, [plan = std::move(plan), draw] { draw(plan); }};
}

float height_of(const std::vector<Strip>& strips);

// These draw on the border of the current ImGui window: an outline around a region that the lesson refers to, and the
// separator line.
void draw_highlight(const Style& style);
void draw_edge(const Style& style, Edge edge);

struct ResponsiveLayout {
    LessonFocus focus;                     // the visible panels
    TabSet tabs;                           // the tabs of the side panel when it is open
    bool panel_collapsible = false;        // the side panel does not fit, so it opens only on request
    bool panel_and_request_box_fit = true; // side by side
};

// Decides which panels a small window shows. The stage, the playback controls and the lesson card are always visible.
// The other panels are hidden one by one, except those that a lesson highlights or that the user has opened.
// `used_height` is the height of the bars and the lesson card.
ResponsiveLayout responsive_layout(LessonFocus focus, const Style& style, const RunContext& context, ImVec2 window,
                                   float used_height);

} // namespace app
