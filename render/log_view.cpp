#include "render/log_view.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "render/draw.h"
#include "render/log_table.h"
#include "render/stage/annotations.h"
#include "render/text_layout.h"

namespace render {

namespace {

// In em.
constexpr float kMargin = 0.6F;
constexpr float kFooterHeight = 3.2F;
constexpr float kButtonWidth = 6;
constexpr float kScrollButtonsWidth = 7.5F;

constexpr std::array<std::pair<LogMarker, std::string_view>, 4> kLegend{{{LogMarker::Committed, "logs.name_commit"},
                                                                         {LogMarker::Conflict, "logs.name_conflict"},
                                                                         {LogMarker::Match, "logs.name_match"},
                                                                         {LogMarker::Next, "logs.name_next"}}};

// Draws the legend in one centred line, or in two lines from the left.
void draw_legend(Scene& scene, const sim::World& world, const View& view, Rect area, float center_x) {
    constexpr float kLargeLegendWidth = 50; // em
    const float em = view.font_size * (area.width > kLargeLegendWidth * view.font_size ? kLargeText : kSmallText);
    const float marker_width = 1.4F * em;
    const auto width_of = [&](std::string_view key) {
        return marker_width + text_width(view.catalog->get(key), crisp_size(em), Weight::Regular) + em;
    };
    float total = 0;
    for (const auto& [marker, key] : kLegend)
        total += has_log_marker(world, marker) ? width_of(key) : 0;
    const bool one_line = total <= area.width;
    const float pitch = 1.3F * em;
    Point at = one_line ? Point{std::max(area.x, std::min(center_x - total / 2, area.right() - total)), area.center().y}
                        : Point{area.x, area.center().y - pitch / 2};
    for (const auto& [marker, key] : kLegend) {
        if (!has_log_marker(world, marker)) continue;
        if (!one_line && at.x + width_of(key) - em > area.right()) at = {area.x, at.y + pitch};
        if (at.y + em / 2 > area.bottom()) return;
        draw_log_marker(scene, *view.theme, marker, {at.x + em / 2, at.y}, em);
        write(scene, {at.x + marker_width, at.y + 0.5F * kCapHeight * em}, std::string(view.catalog->get(key)),
              {em, Weight::Regular, Align::Left, view.theme->muted_text});
        at.x += width_of(key);
    }
}

} // namespace

LogTable log_view(const sim::World& world, const View& view, Rect area) {
    const float em = view.font_size;
    const float footer = std::min(kFooterHeight * em, area.height / 4);
    const Rect inside{area.x + kMargin * em, area.y + kMargin * em / 2, area.width - 2 * kMargin * em,
                      area.height - footer - kMargin * em / 2};
    LogTable table = log_table(world, view, {.area = inside, .from = view.logs_from, .large = true});
    table.scene.area = area;
    const bool scrolls = table.first > 1 || table.last < table.newest;
    const float buttons_width = em * (kButtonWidth + (scrolls ? kScrollButtonsWidth : 0));
    if (table.newest > 0) {
        draw_legend(table.scene, world, view, {inside.x, inside.bottom(), inside.width - buttons_width, footer},
                    area.center().x);
    }
    draw_number_badges(table.scene, view);
    return table;
}

} // namespace render
