#include "app/teach/ui/points_screen.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "raft/core/join.h"

namespace app {
namespace {

constexpr std::size_t kPointsPerPage = 6;

} // namespace

PointsScreen::PointsScreen(const Workspace& workspace, std::string key, std::span<const PlanItem> items)
    : Screen(workspace), key_(std::move(key)), items_(items.begin(), items.end()) {
    std::erase_if(items_, [](const PlanItem& item) { return item.is_break(); });
}

std::size_t PointsScreen::last_page() const {
    return items_.empty() ? 0 : (items_.size() - 1) / kPointsPerPage;
}

// The pages share the points evenly.
std::vector<std::string> PointsScreen::points_on_page() const {
    const auto first_of = [&](std::size_t page) { return page * items_.size() / (last_page() + 1); };
    std::vector<std::string> points;
    for (std::size_t index = first_of(page_); index < first_of(page_ + 1); ++index)
        points.push_back(point_of(items_[index], workspace()));
    return points;
}

std::string PointsScreen::spoken_text() const {
    return catalog_text(key_ + ".heading") + ": " + raft::join(points_on_page(), " ");
}

bool PointsScreen::show_next_step(Actions& /*consequences*/) {
    if (page_ == last_page()) return false;
    ++page_;
    return true;
}

bool PointsScreen::show_previous_step(Actions& /*consequences*/) {
    if (page_ == 0) return false;
    --page_;
    return true;
}

void PointsScreen::begin_at(const LectureStep& step) {
    page_ = static_cast<std::size_t>(std::min<std::uint64_t>(step_number(step), last_page()));
}

ScreenLayout PointsScreen::draw(const Style& style, const WindowContext& /*context*/, Actions& /*actions*/) {
    constexpr float kWidth = 54; // em
    const float size = is_stacked(style) ? kTitle : render::kHugeText;
    const float gap = std::round(style.em * size * 0.7F);
    draw_column(style, "###points", kWidth, [&] {
        {
            const TextStyle text_style(style, size * 1.4F, render::Weight::Bold);
            text_wrapped(style.text(key_ + ".heading"), style.theme.text);
        }
        if (last_page() > 0) {
            text_wrapped(style.catalog.fill("lecture.page_of", {{"number", std::to_string(page_ + 1)},
                                                                {"count", std::to_string(last_page() + 1)}}),
                         style.theme.muted_text);
        }
        const TextStyle text_style(style, size);
        ImGui::Indent(2 * gap);
        for (const std::string& point : points_on_page()) {
            ImGui::SetCursorPosY(ImGui::GetCursorPosY() + gap);
            const ImVec2 corner = ImGui::GetCursorScreenPos();
            ImGui::GetWindowDrawList()->AddCircleFilled(
                {corner.x - 1.4F * gap, corner.y + ImGui::GetTextLineHeight() / 2}, gap / 4,
                to_u32(style.theme.muted_text));
            text_wrapped(point, style.theme.text);
        }
        ImGui::Unindent(2 * gap);
    });
    return {};
}

} // namespace app
