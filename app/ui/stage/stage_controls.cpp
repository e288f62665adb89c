#include "app/ui/stage/stage_controls.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <imgui_internal.h>

#include "app/ui/shared/rich_text.h"
#include "app/ui/stage/stage_gesture.h"
#include "raft/sim/capabilities.h"
#include "render/draw.h"

namespace app {
namespace {

// In em. A shorter stage gives a line to the membership controls only while there is something to do.
constexpr float kMinHeightForExtraLine = 26;
constexpr float kMinWidthForRequestBox = 36; // beside the button
constexpr float kHintIconWidth = 1.9F;
constexpr float kHintGap = 1;

struct Hint {
    Gesture gesture;
    bool Settings::*is_used;
    const char* key;
};
constexpr std::array kHints{Hint{Gesture::Write, &Settings::has_written, "gesture.hint_write"},
                            Hint{Gesture::Cut, &Settings::has_cut, "gesture.hint_cut"},
                            Hint{Gesture::Partition, &Settings::has_partitioned, "gesture.hint_partition"}};

void draw_hint_icon(const Style& style, Gesture gesture, render::Point center) {
    const float em = style.em;
    const render::Theme& theme = style.theme;
    const render::Point arm{0.65F * em, 0};
    render::Scene icon;
    switch (gesture) {
        case Gesture::Write:
            icon.shapes.emplace_back(render::Line{arm, arm * -0.5F, {theme.client, 0.12F * em}});
            render::draw_arrow_head(icon, arm, arm * -1, 0.6F * em, theme.client);
            break;
        case Gesture::Cut: draw_scissors(icon, {}, 1.3F * em, theme.text); break;
        case Gesture::Partition:
            icon.shapes.emplace_back(render::Line{arm * -1, arm, {theme.trouble, 0.12F * em, 0.32F * em, 0.17F * em}});
            for (const render::Point node : {render::Point{0, -0.5F}, {-0.35F, 0.5F}, {0.35F, 0.5F}})
                icon.shapes.emplace_back(render::Circle{node * em, 0.2F * em, theme.follower, {}});
    }
    render::paint(icon, *ImGui::GetWindowDrawList(), style.fonts, center);
}

// Each hint takes the first area in which it fits. One that fits nowhere appears when an earlier one has gone.
void draw_hints(const Style& style, const Settings& settings, std::vector<render::Rect> areas, ImVec2 corner) {
    const float icon_width = std::round(kHintIconWidth * style.em);
    const TextStyle text_style(style, style.touch_size > 0 ? kSmall : kNormal);
    for (const Hint& hint : kHints) {
        if (settings.*hint.is_used) continue;
        const std::string_view text = style.text(hint.key);
        // Two even lines are preferred, then two uneven ones, then one.
        float width = 0;
        float height = 0;
        auto area = areas.end();
        for (const float fraction : {0.57F, 0.68F, 1.02F}) {
            width = std::ceil(fraction * text_width(text));
            height = wrapped_height(text, width);
            if (height > 2 * ImGui::GetTextLineHeight()) continue;
            area = std::ranges::find_if(areas, [&](const render::Rect& free) {
                return icon_width + width <= free.width && height <= free.height;
            });
            if (area != areas.end()) break;
        }
        if (area == areas.end()) continue;
        const ImVec2 at{std::round(corner.x + area->x), std::round(corner.y + area->center().y - height / 2)};
        draw_hint_icon(style, hint.gesture, {at.x + 0.7F * style.em, at.y + height / 2});
        draw_wrapped({at.x + icon_width, at.y}, width, text, style.theme.muted_text);
        ImGui::ItemAdd({at.x, at.y, at.x + icon_width + width, at.y + height}, ImGui::GetID(hint.key), nullptr,
                       ImGuiItemFlags_NoNav | ImGuiItemFlags_NoTabStop);
        const float used = icon_width + width + kHintGap * style.em;
        area->x += used;
        area->width -= used;
    }
}

} // namespace

StageControlsPlan plan_stage_controls(const Style& style, const PanelContext& context, ImVec2 size,
                                      bool has_request_box) {
    const sim::World& world = context.world;
    if (!sim::Capabilities(world).accepts_inputs()) return {};
    const float em = style.em;
    const float button_width = add_server_button_width(style, context);
    const bool is_tall = size.y >= kMinHeightForExtraLine * em;
    const bool button_beside =
        has_request_box && button_width > 0 && size.x - button_width >= kMinWidthForRequestBox * em;
    StageControlsPlan plan;
    if (!context.lesson_in_control() && uses_membership(world) && (is_tall || has_membership_work(style, world))) {
        plan.members = plan_members_bar(style, size.x, !button_beside);
        plan.height = plan.members->height;
    } else if (has_request_box && button_width > 0 && !button_beside && is_tall) {
        plan.add_button = ImVec2(std::round(size.x - button_width - em / 2), 0);
        plan.height = ImGui::GetFrameHeight();
    }
    if (!has_request_box) return plan;
    plan.request = plan_request_box(style, context, size.x - (button_beside ? button_width + em / 2 : 0));
    const render::Rect& frame = plan.request->frame;
    const float right = size.x - (button_beside ? button_width + em / 2 : 0);
    if (context.lesson == nullptr && !style.presenting && !context.view_state.shows_log_view) {
        const float left = frame.right() + em / 2;
        plan.hint_areas.push_back({left, plan.height + frame.y, right - left, frame.height});
        if (plan.add_button) plan.hint_areas.push_back({frame.x, 0, plan.add_button->x - frame.x, plan.height});
    }
    if (button_beside) plan.add_button = ImVec2(std::round(right), std::round(plan.height + frame.y + 0.4F * em));
    plan.height += plan.request->height;
    return plan;
}

void stage_controls(const Style& style, const PanelContext& context, const StageControlsPlan& plan,
                    const RequestBoxMemory& memory, Actions& actions) {
    draw_hints(style, context.settings, plan.hint_areas, ImGui::GetCursorScreenPos());
    const ImVec2 corner = ImGui::GetCursorPos();
    if (plan.members) members_bar(style, context, *plan.members, actions);
    if (plan.request) {
        ImGui::SetCursorPos({corner.x, corner.y + plan.height - plan.request->height});
        request_box(style, context, *plan.request, memory, actions);
    }
    if (!plan.add_button) return;
    ImGui::SetCursorPos({corner.x + plan.add_button->x, corner.y + plan.add_button->y});
    add_server_button(style, context, actions);
}

} // namespace app
