#include "app/ui/stage/banners.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/widgets.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

constexpr float kHintMargin = 1.3F;  // em, left and right
constexpr float kHintPadding = 0.3F; // above and below

float button_width(const Style& style) {
    return ImGui::GetFrameHeight() + style.em;
}

} // namespace

ScenarioHintPlan plan_scenario_hint(const Style& style, std::string_view text, float width) {
    ScenarioHintPlan plan{.text = std::string(text),
                          .wrap_width = width - button_width(style) - 2 * kHintMargin * style.em};
    plan.text_height = wrapped_height(text, plan.wrap_width);
    plan.height = std::round(std::max(plan.text_height, ImGui::GetFrameHeight()) + 2 * kHintPadding * style.em);
    return plan;
}

void scenario_hint(const Style& style, const ScenarioHintPlan& plan, Actions& actions) {
    const float em = style.em;
    ImGui::SetCursorPos({em * kHintMargin, std::round((plan.height - plan.text_height) / 2)});
    text_wrapped(plan.text, style.theme.text, plan.wrap_width);
    const float side = ImGui::GetFrameHeight();
    ImGui::SetCursorPos({ImGui::GetWindowWidth() - em * kHintMargin - side, std::round((plan.height - side) / 2)});
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(render::kNone));
    if (icon_button(style, "###dismiss_look_for", Icon::Close, {side, side})) actions.emplace_back(DismissHint{});
    ImGui::PopStyleColor();
}

namespace {

constexpr float kBadgePadding = 0.6F; // in em, left and right of the text
constexpr float kBadgeGap = 0.5F;
constexpr float kStageMargin = 0.8F; // in em; the stage leaves this much free above the nodes anyway

float badge_width(const Style& style, const std::string& label) {
    return text_width(label) + 2 * kBadgePadding * style.em;
}

float line_width(const Style& style, const std::vector<std::string>& badges) {
    float width = 0;
    for (const std::string& label : badges)
        width += badge_width(style, label) + kBadgeGap * style.em;
    return width - kBadgeGap * style.em;
}

} // namespace

UnusualSettingsPlan plan_unusual_settings(const Style& style, std::vector<std::string> settings, float width) {
    const TextStyle text_style(style, kSmall);
    UnusualSettingsPlan plan{.height = std::round(ImGui::GetTextLineHeight() + style.em * 0.7F),
                             .all = std::move(settings)};
    plan.top_margin = std::max(0.0F, plan.height - kStageMargin * style.em);
    plan.visible = plan.all;
    std::size_t hidden = 0;
    while (plan.visible.size() > 1 && line_width(style, plan.visible) > width - 2 * style.em) {
        if (hidden > 0) plan.visible.pop_back();
        plan.visible.pop_back();
        hidden = plan.all.size() - plan.visible.size();
        plan.visible.push_back(style.catalog.fill("conditions.more", {{"count", std::to_string(hidden)}}));
    }
    return plan;
}

void unusual_settings_line(const Style& style, const UnusualSettingsPlan& plan, float width) {
    const TextStyle text_style(style, kSmall);
    const float em = style.em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float height = ImGui::GetTextLineHeight() + em * 0.3F;
    float x = corner.x + std::round(std::max(em, (width - line_width(style, plan.visible)) / 2));
    const float left = x;
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    for (const std::string& label : plan.visible) {
        const ImVec2 min{x, corner.y + std::round(em * 0.2F)};
        const ImVec2 max{x + badge_width(style, label), min.y + height};
        draw_list.AddRectFilled(min, max, to_u32(style.theme.surface), height / 2);
        outlines::rect(draw_list, min, max, to_u32(style.theme.link), height / 2);
        draw_list.AddText({min.x + kBadgePadding * em, min.y + em * 0.15F}, to_u32(style.theme.text), label.data(),
                          label.data() + label.size());
        x = max.x + kBadgeGap * em;
    }
    // The tooltip lists all of them, also those that did not fit.
    ImGui::SetCursorScreenPos({left, corner.y});
    ImGui::InvisibleButton("###conditions", {std::max(1.0F, x - left), plan.height});
    std::string tooltip;
    for (const std::string& label : plan.all)
        tooltip += (tooltip.empty() ? "" : " · ") + label;
    item_tooltip(style, tooltip);
}

} // namespace app
