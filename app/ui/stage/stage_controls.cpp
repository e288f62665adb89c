#include "app/ui/stage/stage_controls.h"

#include <cmath>

#include "raft/sim/capabilities.h"

namespace app {
namespace {

// In em. A shorter stage gives a line to the membership controls only while there is something to do.
constexpr float kMinHeightForExtraLine = 26;
constexpr float kMinWidthForRequestBox = 36; // beside the button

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
    if (button_beside)
        plan.add_button = ImVec2(std::round(frame.right() + em / 2), std::round(plan.height + frame.y + 0.4F * em));
    plan.height += plan.request->height;
    return plan;
}

void stage_controls(const Style& style, const PanelContext& context, const StageControlsPlan& plan, Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorPos();
    if (plan.members) members_bar(style, context, *plan.members, actions);
    if (plan.request) {
        ImGui::SetCursorPos({corner.x, corner.y + plan.height - plan.request->height});
        request_box(style, context, *plan.request, actions);
    }
    if (!plan.add_button) return;
    ImGui::SetCursorPos({corner.x + plan.add_button->x, corner.y + plan.add_button->y});
    add_server_button(style, context, actions);
}

} // namespace app
