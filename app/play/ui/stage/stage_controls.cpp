#include "app/play/ui/stage/stage_controls.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <imgui_internal.h>

#include "app/framework/ui/rich_text.h"
#include "app/play/ui/stage/stage_gesture.h"
#include "raft/sim/capabilities.h"
#include "render/scene/draw.h"

namespace app {
namespace {

// All are in em. On a stage below the first height, the members bar appears only while there is something to do in it.
constexpr float kMinHeightForExtraLine = 26;
constexpr float kHintIconWidth = 1.9F;
constexpr float kHintGap = 1;

struct GestureHint {
    Gesture gesture;
    bool Settings::*is_used;
    const char* key;
};
constexpr std::array kHints{GestureHint{Gesture::Write, &Settings::has_written, "gesture.hint_write"},
                            GestureHint{Gesture::Cut, &Settings::has_cut, "gesture.hint_cut"},
                            GestureHint{Gesture::Partition, &Settings::has_partitioned, "gesture.hint_partition"}};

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

// Returns the size of the wrapped text, or nullopt if it does not fit beside its icon.
std::optional<ImVec2> fit_hint_text(std::string_view text, float icon_width, const render::Rect& area) {
    // These fractions of the text's width give two even lines, two uneven lines, and one line.
    for (const float fraction : {0.57F, 0.68F, 1.02F}) {
        const float width = std::ceil(fraction * text_width(text));
        const float height = wrapped_height(text, width);
        const float max_height = std::min(2 * ImGui::GetTextLineHeight(), area.height);
        if (height <= max_height && icon_width + width <= area.width) return ImVec2{width, height};
    }
    return std::nullopt;
}

// Draws a hint for each gesture that the user has not used yet. Those that do not fit into `area` are left out.
void draw_hints(const Style& style, const Settings& settings, render::Rect area, ImVec2 corner) {
    const float icon_width = std::round(kHintIconWidth * style.em);
    const TextStyle text_style(style, style.touch_size > 0 ? kSmall : kNormal);
    for (const GestureHint& hint : kHints) {
        if (settings.*hint.is_used) continue;
        const std::string_view text = style.text(hint.key);
        const std::optional<ImVec2> size = fit_hint_text(text, icon_width, area);
        if (!size) continue;
        const auto [width, height] = *size;
        const ImVec2 at{std::round(corner.x + area.x), std::round(corner.y + area.center().y - height / 2)};
        draw_hint_icon(style, hint.gesture, {at.x + 0.7F * style.em, at.y + height / 2});
        draw_wrapped({at.x + icon_width, at.y}, width, text, style.theme.muted_text);
        ImGui::ItemAdd({at.x, at.y, at.x + icon_width + width, at.y + height}, ImGui::GetID(hint.key), nullptr,
                       ImGuiItemFlags_NoNav | ImGuiItemFlags_NoTabStop);
        const float used = icon_width + width + kHintGap * style.em;
        area.x += used;
        area.width -= used;
    }
}

} // namespace

StageControlsPlan plan_stage_controls(const Style& style, const RunContent& context, ImVec2 size,
                                      bool has_request_box) {
    const sim::World& world = context.world;
    if (!sim::Capabilities(world).accepts_inputs()) return {};
    const float em = style.em;
    const bool is_tall = size.y >= kMinHeightForExtraLine * em;
    StageControlsPlan plan;
    if (context.policy.controls_cluster && uses_membership(world) && (is_tall || has_membership_work(style, world))) {
        plan.members = plan_members_bar(style, size.x);
        plan.height = plan.members->height;
    }
    if (!has_request_box) return plan;
    plan.request = plan_request_box(style, context, size.x);
    const render::Rect& frame = plan.request->frame;
    const bool has_hints =
        std::ranges::any_of(kHints, [&](const GestureHint& hint) { return !(context.window.settings.*hint.is_used); });
    if (has_hints && context.lesson == nullptr && !style.presenting) {
        const float left = frame.right() + em / 2;
        plan.hint_area = {left, plan.height + frame.y, size.x - left, frame.height};
    }
    plan.height += plan.request->height;
    return plan;
}

void stage_controls(const Style& style, const RunContext& context, const StageControlsPlan& plan,
                    const RequestBoxMemory& memory, Actions& actions) {
    draw_hints(style, context.window.settings, plan.hint_area, ImGui::GetCursorScreenPos());
    const ImVec2 corner = ImGui::GetCursorPos();
    if (plan.members) members_bar(style, context, *plan.members, actions);
    if (plan.request) {
        ImGui::SetCursorPos({corner.x, corner.y + plan.height - plan.request->height});
        request_box(style, context, *plan.request, memory, actions);
    }
}

} // namespace app
