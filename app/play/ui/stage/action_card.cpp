#include "app/play/ui/stage/action_card.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <imgui_internal.h>

#include "app/framework/ui/widgets.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/text/why_not_text.h"
#include "app/play/ui/shared/command_items.h"
#include "app/play/ui/shared/fact_table.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

constexpr float kCardGap = 0.6F; // in em, between the window and its anchor, and around the window
// In em; farther positions are tried too, because nodes may fill the space beside the anchor.
constexpr std::array kExtraDistances{0.0F, 5.0F, 10.0F};
constexpr float kNodeWeight = 100; // the cost of covering a node, relative to covering the same area of text

struct CardObstacle {
    render::Rect rect;
    float weight = 1;
};

render::Rect text_bounds(const render::Text& text) {
    const float width = render::text_width(text.text, text.size, text.weight);
    float left_of_anchor = width / 2;
    if (text.align == render::Align::Left) left_of_anchor = 0;
    if (text.align == render::Align::Right) left_of_anchor = width;
    const float ascent = 0.8F * text.size;
    return {text.at.x - left_of_anchor, text.at.y - ascent, width, text.size};
}

std::vector<CardObstacle> obstacles_of(const render::Scene& scene) {
    std::vector<CardObstacle> obstacles;
    for (const render::HitArea& area : scene.hits) {
        if (!std::holds_alternative<render::NodeTarget>(area.target) || area.rect) continue;
        obstacles.push_back({render::grown({area.a.x, area.a.y, 0, 0}, area.radius), kNodeWeight});
    }
    for (const render::Shape& shape : scene.shapes) {
        if (const auto* text = std::get_if<render::Text>(&shape)) obstacles.push_back({text_bounds(*text)});
    }
    return obstacles;
}

float overlap_area(const render::Rect& a, const render::Rect& b) {
    const float width = std::min(a.right(), b.right()) - std::max(a.x, b.x);
    const float height = std::min(a.bottom(), b.bottom()) - std::max(a.y, b.y);
    return std::max(width, 0.0F) * std::max(height, 0.0F);
}

// Returns nullopt if the window does not fit beside the anchor.
std::optional<ImVec2> find_free_position(const StageOnScreen& stage, const render::Rect& anchor, ImVec2 size,
                                         float em) {
    const float gap = kCardGap * em;
    const float min_y = stage.top_margin + gap;
    const ImVec2 max_position{stage.size.x - size.x - gap, stage.size.y - size.y - gap};
    if (max_position.x < gap || max_position.y < min_y) return std::nullopt;
    const std::vector<CardObstacle> obstacles = obstacles_of(stage.scene);
    std::vector columns{anchor.x, anchor.center().x - size.x / 2, anchor.right() - size.x};
    std::vector rows{anchor.y, anchor.center().y - size.y / 2, anchor.bottom() - size.y};
    for (const float extra : kExtraDistances) {
        const float offset = gap + extra * em;
        columns.insert(columns.end(), {anchor.right() + offset, anchor.x - offset - size.x});
        rows.insert(rows.end(), {anchor.bottom() + offset, anchor.y - offset - size.y});
    }
    std::optional<ImVec2> best;
    float best_cost = std::numeric_limits<float>::infinity();
    for (const float column : columns) {
        for (const float row : rows) {
            const render::Rect rect{std::clamp(column, gap, max_position.x), std::clamp(row, min_y, max_position.y),
                                    size.x, size.y};
            if (overlap_area(rect, anchor) > 0) continue;
            // Among equally free positions, prefer the nearest one.
            float cost = std::hypot(rect.center().x - anchor.center().x, rect.center().y - anchor.center().y);
            for (const CardObstacle& obstacle : obstacles)
                cost += obstacle.weight * overlap_area(rect, obstacle.rect);
            if (cost >= best_cost) continue;
            best_cost = cost;
            best = ImVec2(std::round(rect.x), std::round(rect.y));
        }
    }
    return best;
}

} // namespace

void position_next_window(const Style& style, const StageOnScreen& stage, const render::Rect& anchor,
                          const char* window_name) {
    ImGuiWindow* const existing = ImGui::FindWindowByName(window_name);
    // Dear ImGui hides a new window in its first frame, and knows its size in the second one.
    const ImVec2 size = existing == nullptr ? ImVec2() : ImGui::CalcWindowNextAutoFitSize(existing);
    const bool is_visible = existing != nullptr && existing->WasActive && !existing->Hidden;
    if (is_visible && existing->Pos.x + size.x <= stage.corner.x + stage.size.x) {
        ImGui::SetNextWindowPos(existing->Pos);
        return;
    }
    const auto position = style.touch_size > 0 ? std::nullopt : find_free_position(stage, anchor, size, style.em);
    const ImVec2 corner = stage.corner;
    if (position) {
        ImGui::SetNextWindowPos({corner.x + position->x, corner.y + position->y});
    } else {
        set_next_window_beside(style, {corner.x + anchor.x, corner.y + anchor.y, anchor.width, anchor.height});
    }
}

namespace {

// In em; the mouse may be this far from the target, the card and the space between them.
constexpr float kHoverMargin = 1.2F;

bool is_mouse_near(const Style& style, render::Rect rect) {
    const float margin = style.em * kHoverMargin;
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    return mouse.x > rect.x - margin && mouse.x < rect.right() + margin && mouse.y > rect.y - margin &&
           mouse.y < rect.bottom() + margin;
}

// Draws a button, in a new row if it would not fit on the screen, as happens on a phone. Returns whether it was
// pressed.
bool card_button(const Style& style, std::string_view key) {
    const std::string label = style.imgui_label(key, key);
    const float max_width = ImGui::GetIO().DisplaySize.x - 2 * style.em;
    if (ImGui::GetCursorPosX() + button_width(style, label) > max_width) ImGui::NewLine();
    return ImGui::Button(label.c_str());
}

void command_button(const Style& style, const RunContext& context, Command command, std::string_view key,
                    raft::NodeId node, Actions& actions) {
    CommandState state = command_state(context);
    state.nodes.insert(node);
    Outcome outcome = outcome_of(command, state);
    ImGui::BeginDisabled(outcome.why_not.has_value());
    const bool pressed = card_button(style, key);
    ImGui::EndDisabled();
    explain_disabled(style, outcome.why_not, actions);
    ImGui::SameLine(0, style.em * 0.4F);
    if (!pressed) return;
    actions.emplace_back(CloseActionCard{});
    append(actions, std::move(outcome));
}

void node_card_buttons(const Style& style, const RunContext& context, raft::NodeId node, Actions& actions) {
    const sim::World& world = context.world;
    const bool up = world.servers[node].up;
    if (!includes_target_member(world, {node}))
        command_button(style, context, Command::JoinOrLeave, "card.join", node, actions);
    command_button(style, context, Command::KillOrRestart, up ? "card.kill" : "card.restart", node, actions);
    command_button(style, context, Command::IsolateOrRejoin,
                   is_isolated(world, node) ? "card.reconnect" : "card.isolate", node, actions);
    if (up && world.servers[node].node.role != raft::Role::Leader)
        command_button(style, context, Command::FireTimer, "card.time_out", node, actions);
    command_button(style, context, Command::AskWhy, "card.why", node, actions);
}

// With a mouse, the facts are in a tooltip. A touch screen has no hovering, so the card shows them.
void card_title(const Style& style, const RunContext& context, const render::Target& target) {
    if (style.touch_size > 0) {
        fact_card(style, target, context.world);
        ImGui::Dummy({0, style.em * 0.2F});
        return;
    }
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    ImGui::AlignTextToFramePadding();
    text_colored(title_of(target, context.world, style.catalog), style.theme.text);
    if (std::holds_alternative<render::NodeTarget>(target)) ImGui::SameLine();
}

// Adds buttons with questions such as "Why is SET 5 not committed?"
void target_question_buttons(const Style& style, const RunContext& context, const render::Target& target,
                             Actions& actions) {
    const sim::World& world = context.world;
    const std::vector<why::Claim> claims = why::false_claims(target, world);
    for (std::size_t i = 0; i < claims.size(); ++i) {
        const std::string label =
            question_text(claims[i], world, style.catalog) + "###card.why_" + std::to_string(i + 1);
        const bool pressed = i == 0 ? primary_button(style, label.c_str()) : ImGui::Button(label.c_str());
        if (!pressed) continue;
        actions.emplace_back(CloseActionCard{});
        actions.emplace_back(AskWhyNot{claims[i]});
    }
}

} // namespace

void action_card(const Style& style, const RunContext& context, const render::Target& target,
                 const StageOnScreen& stage, const render::Rect& anchor, Actions& actions) {
    // Each target has its own window, so that a new card does not inherit the previous card's position.
    const std::string name = "###card of " + title_of(target, context.world, style.catalog);
    position_next_window(style, stage, anchor, name.c_str());
    constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                                        ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_AlwaysAutoResize |
                                        ImGuiWindowFlags_NoFocusOnAppearing;
    push_popup_style(style);
    ImGui::PushStyleColor(ImGuiCol_WindowBg, to_u32(style.theme.surface));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 1);
    ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, ImGui::GetStyle().PopupRounding);
    const render::Rect screen_anchor{stage.corner.x + anchor.x, stage.corner.y + anchor.y, anchor.width, anchor.height};
    bool mouse_near = is_mouse_near(style, screen_anchor);
    if (ImGui::Begin(name.c_str(), nullptr, kFlags)) {
        const ImVec2 corner = ImGui::GetWindowPos();
        const ImVec2 size = ImGui::GetWindowSize();
        mouse_near = mouse_near || ImGui::IsWindowAppearing() ||
                     is_mouse_near(style, render::bounding_rect(screen_anchor, {corner.x, corner.y, size.x, size.y}));
        card_title(style, context, target);
        if (const auto* node = std::get_if<render::NodeTarget>(&target)) {
            node_card_buttons(style, context, node->node, actions);
        } else {
            target_question_buttons(style, context, target, actions);
        }
        if (card_button(style, "card.more")) {
            actions.emplace_back(OpenMenu{target});
        }
        ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
    }
    ImGui::End();
    ImGui::PopStyleVar(2);
    ImGui::PopStyleColor();
    pop_popup_style();
    if (!mouse_near && style.touch_size <= 0) actions.emplace_back(CloseActionCard{});
}

} // namespace app
