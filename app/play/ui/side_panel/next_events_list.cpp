#include "app/play/ui/side_panel/next_events_list.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/play/text/event_text.h"
#include "app/play/ui/shared/context_menus.h"

namespace app {
namespace {

constexpr float kMargin = 1.1F; // em, like the panel below
constexpr float kHeaderHeight = 2.6F;
constexpr float kFooterHeight = 0.5F;

void next_event_row(const Style& style, const NextEventsPlan& plan, const ManualMode& manual, std::size_t index,
                    const ViewState& view_state, Actions& actions) {
    const float em = style.em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const render::Target target = target_of(manual.choices[index]);
    const std::string id = "###next_" + std::to_string(index);
    if (ImGui::InvisibleButton(id.c_str(), {width, plan.row_height}, ImGuiButtonFlags_EnableNav)) {
        for (Action& action : trigger_event(manual, index, view_state))
            actions.push_back(std::move(action));
    }
    const bool hovered = ImGui::IsItemHovered();
    const bool selected = index == manual.selected;
    const bool focused = view_state.keyboard_focus && ImGui::IsItemFocused(); // ImGui also focuses what was clicked
    // The mouse selects a row only while it moves, because rows may also move under a stationary mouse.
    const ImVec2 mouse_delta = ImGui::GetIO().MouseDelta;
    const bool selects = (hovered && (mouse_delta.x != 0 || mouse_delta.y != 0)) || focused;
    if (selects && !selected) actions.emplace_back(SelectNext{manual.choices[index].input});
    const bool right_clicked = hovered && ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    if (right_clicked || (focused && menu_key_pressed())) actions.emplace_back(OpenMenu{target});

    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const ImVec2 end{corner.x + width, corner.y + plan.row_height};
    if (selected || hovered || view_state.hovered == target) {
        draw.AddRectFilled(corner, end, to_u32(style.theme.sunken), em * 0.3F);
    }
    if (selected) draw.AddRectFilled(corner, {corner.x + em * 0.25F, end.y}, to_u32(style.theme.accent), em * 0.1F);
    const std::string text = ellipsize(plan.rows[index], width - em);
    ImGui::SetCursorScreenPos(
        {corner.x + em * 0.6F, std::round(corner.y + (plan.row_height - ImGui::GetTextLineHeight()) / 2)});
    text_colored(text, style.theme.text);
    if (hovered && text != plan.rows[index]) item_tooltip(style, plan.rows[index]);
    ImGui::SetCursorScreenPos({corner.x, end.y});
    // The selected row stays visible while the keys move the selection.
    if (selected && view_state.selected_next && !hovered && !ImGui::IsRectVisible(corner, end))
        ImGui::SetScrollHereY(1);
}

} // namespace

NextEventsPlan plan_next_events_list(const Style& style, const ManualMode& manual, const sim::World& world,
                                     float max_height) {
    NextEventsPlan plan;
    for (const sim::Choice& choice : manual.choices)
        plan.rows.push_back(next_event_text(choice, world, style.catalog));
    plan.row_height = std::max(std::round(style.em * 1.9F), style.touch_size);
    const float full_height =
        style.em * (kHeaderHeight + kFooterHeight) + plan.row_height * static_cast<float>(plan.rows.size());
    plan.height = std::round(std::min(full_height, max_height));
    return plan;
}

void next_events_list(const Style& style, const NextEventsPlan& plan, const ManualMode& manual,
                      const ViewState& view_state, Actions& actions) {
    const float em = style.em;
    {
        const TextStyle text_style(style, kNormal, render::Weight::Bold);
        ImGui::SetCursorPos({kMargin * em, std::round((kHeaderHeight * em - ImGui::GetTextLineHeight()) / 2)});
        text_colored(style.text("hand.next"), style.theme.text);
    }
    ImGui::SetCursorPos({kMargin * em, kHeaderHeight * em});
    const float width = ImGui::GetWindowWidth() - 2 * kMargin * em;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    if (ImGui::BeginChild("###next", {width, std::max(1.0F, plan.height - (kHeaderHeight + kFooterHeight) * em)},
                          ImGuiChildFlags_NavFlattened)) {
        for (std::size_t i = 0; i < plan.rows.size(); ++i)
            next_event_row(style, plan, manual, i, view_state, actions);
    }
    ImGui::EndChild();
    ImGui::PopStyleVar();
}

} // namespace app
