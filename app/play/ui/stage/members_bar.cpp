#include "app/play/ui/stage/members_bar.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <imgui_internal.h>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/text/membership_text.h"
#include "app/play/ui/shared/command_items.h"

namespace app {
namespace {

// In em.
constexpr float kBarMargin = 1;
constexpr float kMembersGap = 0.4F;
constexpr float kMinWidthForOneLine = 44;
constexpr float kChooserWidth = 20;

std::string add_server_label(const Style& style) {
    return "+ " + style.imgui_label("menu.add_server", "add_server");
}

// Returns the servers that are not members and have not been asked to join.
raft::NodeSet outsiders(const sim::World& world) {
    const raft::Configuration configuration = sim::configuration_of(world);
    const raft::NodeSet inside =
        target_members(world).union_with(configuration.members).union_with(configuration.old_members);
    return raft::NodeSet::first(world.node_count()).without(inside);
}

Outcome outcome_of_inputs(Inputs inputs, const sim::World& world, std::string_view why_not) {
    if (auto reason = read_only_reason(world)) return {.actions = {}, .why_not = std::move(reason)};
    return inputs.empty() ? unavailable(why_not) : Outcome{{ApplyInputs{std::move(inputs)}}};
}

Outcome cancel_outcome(const sim::World& world) {
    return outcome_of_inputs(cancel_membership_change(world), world, "help.cannot_cancel_change");
}

// Returns whether the button was pressed.
bool outcome_button(const Style& style, const std::string& label, Outcome outcome, bool primary, Actions& actions) {
    ImGui::BeginDisabled(outcome.why_not.has_value());
    const bool pressed =
        primary ? primary_button(style, label.c_str()) : ImGui::Button(label.c_str(), {button_width(style, label), 0});
    ImGui::EndDisabled();
    explain_disabled(style, outcome.why_not, actions);
    if (pressed) append(actions, std::move(outcome));
    return pressed;
}

// One toggle for each server, and the button that makes the chosen ones the members. At first all servers are chosen.
void joint_change_chooser(const Style& style, const sim::World& world, Actions& actions) {
    const CompactRows compact;
    const float width = std::min(kChooserWidth * style.em, ImGui::GetIO().DisplaySize.x - 5 * style.em);
    const ImGuiID key = ImGui::GetID("left_out");
    ImGuiStorage& storage = *ImGui::GetStateStorage();
    raft::NodeSet left_out(static_cast<std::uint16_t>(ImGui::IsWindowAppearing() ? 0 : storage.GetInt(key)));
    menu_heading(style, style.text("members.choose"));
    float row_width = 0;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const std::string name = node_name(node, style.catalog);
        const float needed = button_width(style, name) + kMembersGap * style.em;
        if (row_width + needed > width) row_width = 0;
        if (row_width > 0) ImGui::SameLine(0, kMembersGap * style.em);
        row_width += needed;
        const bool is_chosen = !left_out.contains(node);
        if (!segment_button(style, name + "###member_" + name, is_chosen)) continue;
        if (is_chosen) {
            left_out.insert(node);
        } else {
            left_out.remove(node);
        }
    }
    storage.SetInt(key, left_out.bits());
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text("help.joint_change"), style.theme.muted_text, width);
    }
    const raft::NodeSet chosen = raft::NodeSet::first(world.node_count()).without(left_out);
    const std::string_view obstacle = chosen.empty() ? "keys.why_last_member" : membership_obstacle(world);
    const Inputs inputs = obstacle.empty() ? set_members(world, chosen, true) : Inputs{};
    const std::string_view why_not = obstacle.empty() ? "help.choose_other_members" : obstacle;
    const std::string label = style.imgui_label("members.start_joint_change", "start_joint_change");
    if (outcome_button(style, label, outcome_of_inputs(inputs, world, why_not), true, actions))
        ImGui::ClosePopupToLevel(0, true);
}

// The chooser opens above its button.
void joint_change_button(const Style& style, const sim::World& world, const std::string& label, Actions& actions) {
    if (ImGui::Button(label.c_str())) ImGui::OpenPopup("###joint_change_menu");
    if (!ImGui::IsPopupOpen("###joint_change_menu")) return;
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    const float right = std::min(std::max(ImGui::GetItemRectMax().x, (kChooserWidth + 3) * style.em), screen.x);
    const float bottom = ImGui::GetItemRectMin().y - kMembersGap * style.em;
    ImGui::SetNextWindowPos({right, bottom}, ImGuiCond_Always, {1, 1});
    ImGui::SetNextWindowSizeConstraints({0, 0}, {right, std::max(bottom, 4 * style.em)});
    push_popup_style(style, Popup::Menu);
    if (ImGui::BeginPopup("###joint_change_menu")) {
        joint_change_chooser(style, world, actions);
        ImGui::EndPopup();
    }
    pop_popup_style();
}

// Returns the server that the bar offers to add: the selected one, or else the first. Requires that there is one.
raft::NodeId next_to_join(raft::NodeSet outside, const ViewState& view_state) {
    const auto selected = view_state.selected_node();
    return selected && outside.contains(*selected) ? *selected : nodes_in(outside).front();
}

float add_server_button_width(const Style& style, const RunContext& context) {
    return context.lesson == nullptr ? button_width(style, add_server_label(style)) : 0;
}

void add_server_button(const Style& style, const RunContext& context, Actions& actions) {
    Outcome outcome = outcome_of(Command::AddServer, command_state(context));
    ImGui::BeginDisabled(outcome.why_not.has_value());
    const bool pressed = flat_button(style, add_server_label(style).c_str());
    ImGui::EndDisabled();
    if (!outcome.why_not) item_tooltip(style, style.text("help.add_server"));
    explain_disabled(style, outcome.why_not, actions);
    if (pressed) append(actions, std::move(outcome));
}

} // namespace

bool uses_membership(const sim::World& world) {
    return raft::initial_members(world.config.options).size() < world.node_count() ||
           std::ranges::any_of(world.servers, [](const sim::Server& server) {
               return server.node.configuration_index > 0 || !server.node.target_members.empty();
           });
}

bool has_membership_work(const Style& style, const sim::World& world) {
    return !outsiders(world).empty() || !pending_change_text(world, style.catalog).empty();
}

MembersBarPlan plan_members_bar(const Style& style, float width) {
    const bool text_above = width < kMinWidthForOneLine * style.em;
    const float text_height = text_above ? ImGui::GetTextLineHeight() + kMembersGap * style.em : 0;
    return {std::round(text_height + ImGui::GetFrameHeight() + kMembersGap * style.em), width, text_above};
}

void members_bar(const Style& style, const RunContext& context, const MembersBarPlan& plan, Actions& actions) {
    const sim::World& world = context.world;
    const float gap = kMembersGap * style.em;
    const float available_width = plan.width - 2 * kBarMargin * style.em;
    const std::string pending = pending_change_text(world, style.catalog);
    const raft::NodeSet outside = outsiders(world);

    // The first button is the likely next step: to cancel the change that waits, or to let a server join.
    std::string next_label;
    Outcome next_outcome;
    if (!pending.empty()) {
        next_label = style.imgui_label("members.cancel", "cancel_change");
        next_outcome = cancel_outcome(world);
    } else if (!outside.empty()) {
        const raft::NodeId node = next_to_join(outside, context.view_state);
        CommandState state = command_state(context);
        state.nodes = {node};
        next_label = style.catalog.fill("members.join", {{"node", node_name(node, style.catalog)}}) + "###join";
        next_outcome = outcome_of(Command::JoinOrLeave, state);
    }
    // Where space is short, the other buttons are left to the menu of the stage.
    const std::string joint_label = style.imgui_label("menu.joint_change", "joint_change");
    const std::string full_text = pending.empty() ? members_text(world, style.catalog) : pending;
    const float text_space = plan.text_above ? 0 : text_width(full_text) + 2 * gap;
    float buttons_width = next_label.empty() ? 0 : button_width(style, next_label) + gap;
    const auto reserve_if_fits = [&](float width) {
        const bool fits = width > 0 && text_space + buttons_width + width <= available_width;
        if (fits) buttons_width += width + gap;
        return fits;
    };
    const bool has_joint_button = reserve_if_fits(button_width(style, joint_label));
    const bool has_add_button = reserve_if_fits(add_server_button_width(style, context));

    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const auto center_cursor = [&](float width, float y) {
        ImGui::SetCursorScreenPos({std::round(corner.x + (plan.width - width) / 2), std::round(corner.y + y)});
    };
    const std::string text = ellipsize(full_text, available_width - (plan.text_above ? 0 : buttons_width));
    center_cursor(text_width(text) + (plan.text_above ? 0 : buttons_width + gap), 0);
    if (!plan.text_above) ImGui::AlignTextToFramePadding();
    text_colored(text, style.theme.text);
    if (text != full_text) item_tooltip(style, full_text);
    if (plan.text_above) {
        center_cursor(buttons_width - gap, ImGui::GetTextLineHeight() + gap);
    } else {
        ImGui::SameLine(0, 2 * gap);
    }
    if (!next_label.empty()) {
        outcome_button(style, next_label, std::move(next_outcome), pending.empty(), actions);
        ImGui::SameLine(0, gap);
    }
    if (has_joint_button) {
        joint_change_button(style, world, joint_label, actions);
        ImGui::SameLine(0, gap);
    }
    if (has_add_button) add_server_button(style, context, actions);
    ImGui::NewLine();
}

void membership_items(const Style& style, const RunContext& context, Actions& actions) {
    const sim::World& world = context.world;
    command_item(style, context, Command::AddServer, actions, {.id = "stage_add_server"});
    const std::string label = style.imgui_label("menu.joint_change", "stage_joint_change");
    if (const Submenu menu(style, label, kChooserWidth * style.em, !read_only_reason(world)); menu)
        joint_change_chooser(style, world, actions);
    Outcome cancel = cancel_outcome(world);
    if (!cancel.why_not && ImGui::MenuItem(style.imgui_label("menu.cancel_change", "stage_cancel_change").c_str()))
        append(actions, std::move(cancel));
}

} // namespace app
