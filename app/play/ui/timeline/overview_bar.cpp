#include "app/play/ui/timeline/overview_bar.h"

#include <algorithm>
#include <bit>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/scene_view.h"
#include "render/timeline/overview_strip.h"

namespace app {
namespace {

// Moves the playhead to the mouse and centres the timeline there, unless it can show the whole run.
void handle_mouse(const RunContext& context, const render::Rect& axis, ImVec2 corner, sim::Time end, Actions& actions) {
    if (!is_dragged(ImGuiMouseButton_Left)) return;
    const float fraction = std::clamp((ImGui::GetIO().MousePos.x - corner.x - axis.x) / axis.width, 0.0F, 1.0F);
    const auto at = static_cast<sim::Time>(std::llround(static_cast<double>(fraction) * static_cast<double>(end)));
    if (at == context.session.now()) return;
    const sim::Time span = context.view_state.visible_to - context.view_state.visible_from;
    const sim::Time from = span >= end ? 0 : std::max<sim::Time>(0, at - span / 2);
    actions.emplace_back(ShowTimeRange{from, from + span});
    actions.emplace_back(GoTo{at});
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
    handle_mouse(context, render::overview_strip_area(area, style.em), corner, end, actions);
    item_tooltip(style, style.text("panel.run_strip"));
}

} // namespace app
