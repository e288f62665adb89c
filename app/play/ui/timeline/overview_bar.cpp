#include "app/play/ui/timeline/overview_bar.h"

#include <algorithm>
#include <bit>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/scene_view.h"
#include "render/timeline/overview_strip.h"

namespace app {
namespace {

// Returns the position of the nearest bookmark whose flag is under the mouse, or else the time there.
sim::Position position_under_mouse(const Style& style, const Session& session, const render::Rect& axis, float x,
                                   sim::Time end) {
    const double time_per_pixel = static_cast<double>(end) / static_cast<double>(axis.width);
    const auto at = std::clamp<sim::Time>(std::llround(static_cast<double>(x - axis.x) * time_per_pixel), 0, end);
    sim::Position position = at;
    sim::Time max_distance = std::llround(0.5 * static_cast<double>(style.em) * time_per_pixel);
    for (const sim::Bookmark& bookmark : session.bookmarks()) {
        if (std::abs(bookmark.at() - at) > max_distance) continue;
        max_distance = std::abs(bookmark.at() - at);
        position = bookmark.position;
    }
    return position;
}

// Moves the playhead to the mouse and centres the timeline there, unless it can show the whole run.
void handle_mouse(const Style& style, const RunContext& context, const render::Rect& axis, ImVec2 corner, sim::Time end,
                  Actions& actions) {
    if (!is_dragged(ImGuiMouseButton_Left)) return;
    const sim::Position position =
        position_under_mouse(style, context.session, axis, ImGui::GetIO().MousePos.x - corner.x, end);
    if (context.session.is_at(position)) return;
    const sim::Time at = position.at;
    const sim::Time span = context.view_state.visible_to - context.view_state.visible_from;
    const sim::Time from = span >= end ? 0 : std::max<sim::Time>(0, at - span / 2);
    actions.emplace_back(ShowTimeRange{from, from + span});
    actions.emplace_back(GoTo{position});
}

} // namespace

void overview_strip(const Style& style, const RunContext& context, ImVec2 size, bool shows_timeline,
                    render::PaintCache<OverviewKey>& cache, Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const render::Rect area{0, 0, size.x, size.y};
    const sim::Time end = std::max(context.session.end(), sim::kMillisecond);
    const render::Timeline& timeline = context.data.timeline;
    const render::View view = view_of(style, context.view_state, context.session.speed());
    // The times in the key are rounded to less than a pixel, so that a growing run is not repainted in every frame.
    constexpr std::uint64_t kMaxPixels = 4096;
    const auto step = static_cast<sim::Time>(std::bit_floor(static_cast<std::uint64_t>(end) / kMaxPixels + 1));
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    const OverviewKey key{.branch = context.session.identity(),
                          .end = end / step * step,
                          .known_until = timeline.known_until / step * step,
                          .marks = timeline.outline->marks().size() + timeline.outline->commits().size(),
                          .rect = {corner.x, corner.y, size.x, size.y},
                          .dark = style.theme.dark,
                          .catalog = &style.catalog};
    cache.draw(draw_list, key, [&] {
        render::paint(render::overview_history_scene(timeline, view, area, end), draw_list, style.fonts,
                      {corner.x, corner.y});
    });
    const render::Scene scene =
        render::overview_position_scene(timeline, view, area,
                                        {.end = end,
                                         .visible_from = context.view_state.visible_from,
                                         .visible_to = shows_timeline ? context.view_state.visible_to : 0,
                                         .now = context.session.now(),
                                         .bookmarks = context.session.bookmarks()});
    render::paint(scene, draw_list, style.fonts, {corner.x, corner.y});
    ImGui::InvisibleButton("###run_strip", size);
    handle_mouse(style, context, render::overview_strip_area(area, style.em), corner, end, actions);
    item_tooltip(style, style.text("panel.run_strip"));
}

} // namespace app
