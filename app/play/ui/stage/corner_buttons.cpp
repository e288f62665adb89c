#include "app/play/ui/stage/corner_buttons.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

#include <imgui.h>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/play_overlays.h"
#include "render/scene/draw.h"

namespace app {
namespace {

// Buttons lie in a child window, so that the stage below them does not get their clicks.
void begin_buttons(const char* id, const render::Rect& rect) {
    ImGui::SetCursorPos({std::round(rect.x), std::round(rect.y)});
    ImGui::BeginChild(id, {rect.width, rect.height}, ImGuiChildFlags_NavFlattened, ImGuiWindowFlags_NoScrollbar);
}

// Returns the first corner of the ring's area in which a button covers no node and no label. It depends on the layout
// alone, so the button keeps its place whatever happens in the run.
std::optional<render::Rect> free_corner(const render::StageLayout& layout, float left, ImVec2 size) {
    const render::Rect ring = layout.ring_area;
    for (const float x : {left, ring.right() - size.x}) {
        for (const float y : {ring.bottom() - size.y, ring.y}) {
            const render::Rect button{x, y, size.x, size.y};
            const auto is_covered = [&](const render::NodeLayout& node) {
                const render::Point nearest{std::clamp(node.center.x, button.x, button.right()),
                                            std::clamp(node.center.y, button.y, button.bottom())};
                return render::overlap(button, node.label) ||
                       render::distance(nearest, node.center) < layout.outer_radius();
            };
            if (size.x <= ring.width && std::ranges::none_of(layout.nodes, is_covered)) return button;
        }
    }
    return std::nullopt;
}

// Scrolls by a number of columns, to the right if it is positive. Once the newest entries are visible, the table
// follows new ones again.
void scroll_logs(const render::LogWindow& logs, std::int64_t columns, Actions& actions) {
    const auto first =
        static_cast<raft::Index>(std::max<std::int64_t>(1, static_cast<std::int64_t>(logs.first) + columns));
    const bool reaches_newest = first + (logs.last - logs.first) >= logs.newest;
    actions.emplace_back(ShowLogsFrom{reaches_newest ? 0 : first});
}

// The wheel scrolls by single columns, and the buttons by half of the visible ones.
void log_scrolling(const Style& style, const render::LogWindow& logs, Actions& actions) {
    const ImGuiIO& io = ImGui::GetIO();
    const ImVec2 window = ImGui::GetWindowPos();
    const float wheel = io.KeyCtrl ? 0 : io.MouseWheel + io.MouseWheelH;
    const render::Point mouse{io.MousePos.x - window.x, io.MousePos.y - window.y};
    if (wheel != 0 && ImGui::IsWindowHovered() && logs.area.contains(mouse)) {
        // Rounding up lets the small steps of a touchpad scroll too.
        const auto columns = static_cast<std::int64_t>(std::ceil(std::abs(wheel)));
        scroll_logs(logs, wheel < 0 ? columns : -columns, actions);
    }

    const float gap = std::round(0.3F * style.em);
    const ImVec2 size{ImGui::GetFrameHeight(), std::max(std::round(1.5F * style.em), style.touch_size)};
    const float width = 2 * size.x + gap;
    const auto half = static_cast<std::int64_t>((logs.last - logs.first) / 2 + 1);
    // The bar of the committed entries may pass below the buttons, so they get a background.
    ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(style.theme.sunken));
    begin_buttons("###log_buttons", {logs.area.right() - width, logs.area.bottom() - size.y + gap, width, size.y});
    ImGui::PopStyleColor();
    if (icon_button(style, "###earlier_entries", Icon::Back, size, logs.first > 1)) scroll_logs(logs, -half, actions);
    item_tooltip(style, style.text("logs.earlier"));
    ImGui::SameLine(0, gap);
    if (icon_button(style, "###later_entries", Icon::Forward, size, logs.last < logs.newest))
        scroll_logs(logs, half, actions);
    item_tooltip(style, style.text("logs.later"));
    ImGui::EndChild();
}

} // namespace

std::optional<CornerButtonPlan> plan_corner_button(const Style& style, const RunContent& context,
                                                   const render::StageLayout& layout) {
    using Kind = CornerButtonPlan::Kind;
    const float height = ImGui::GetFrameHeight();
    const float left = std::round(0.5F * style.em);

    // The zoomed stage has no free corner, but it always needs the button that shows all nodes again.
    if (context.view_state.zoomed_node) {
        const std::string text(style.text("menu.look_at_all"));
        return {{Kind::ShowAllNodes, {left, layout.ring_area.y, button_width(style, text), height}, text}};
    }

    if (context.has_left_prepared_run) {
        render::Rect rect;
        std::string text;
        for (const char* key : {"lecture.return", "lecture.return_briefly"}) {
            text = style.text(key);
            rect = {left, layout.ring_area.y, button_width(style, text), height};
            if (const auto corner = free_corner(layout, left, {rect.width, height}))
                return {{Kind::BackToPreparedRun, *corner, text}};
        }
        return {{Kind::BackToPreparedRun, rect, text}};
    }

    const bool offers_next = context.is_finished && context.window.next_item != nullptr;
    if (context.lesson != nullptr || (style.presenting && !offers_next)) return std::nullopt;
    if (offers_next) {
        const std::string title = next_item_text(style, context.window.course, *context.window.next_item);
        if (const auto corner = free_corner(layout, left, {button_width(style, title), height}))
            return {{Kind::NextItem, *corner, title}};
    }
    // A shorter button may still have a free corner. If it has none either, the menu has the same command.
    const std::string text(style.text(offers_next ? "course.next" : "break.title"));
    const ImVec2 size{button_width(style, text), height};
    std::optional<render::Rect> corner = free_corner(layout, left, size);
    // On a very small stage, the button uses the clients' column until a client appears.
    const render::Rect column = layout.client_column;
    if (!corner && context.world.clients.empty()) corner = {column.right() - size.x, column.y, size.x, size.y};
    if (!corner) return std::nullopt;
    return {{offers_next ? Kind::NextItem : Kind::BreakIt, *corner, text}};
}

void corner_buttons(const Style& style, const RunContext& context, const render::Scene& stage,
                    const std::optional<CornerButtonPlan>& plan, Actions& actions) {
    if (stage.logs.hides_entries()) log_scrolling(style, stage.logs, actions);
    if (!plan) return;
    begin_buttons("###corner_button", plan->rect);
    switch (plan->kind) {
        case CornerButtonPlan::Kind::ShowAllNodes:
            if (ImGui::Button((plan->text + "###show_all_nodes").c_str(), {plan->rect.width, plan->rect.height}))
                actions.emplace_back(ZoomToNode{});
            break;
        case CornerButtonPlan::Kind::BackToPreparedRun:
            if (segment_button(style, plan->text + "###back_to_prepared_run", true)) {
                actions.emplace_back(OpenMessage{});
                actions.emplace_back(UndoAll{});
            }
            item_tooltip(style, style.text("lecture.return"));
            break;
        case CornerButtonPlan::Kind::NextItem:
            if (segment_button(style, plan->text + "###next_item", true)) actions.emplace_back(OpenNextItem{});
            item_tooltip(style, next_item_text(style, context.window.course, *context.window.next_item));
            break;
        case CornerButtonPlan::Kind::BreakIt:
            if (segment_button(style, plan->text + "###break_it", false))
                actions.emplace_back(ShowDialog{PlayDialog::BreakIt});
            item_tooltip(style, style.text("help.break_it"));
            break;
    }
    ImGui::EndChild();
}

} // namespace app
