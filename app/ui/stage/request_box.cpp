#include "app/ui/stage/request_box.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include "app/text/client_text.h"
#include "app/text/short_text.h"
#include "app/ui/shared/labels.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/widgets.h"
#include "raft/sim/world.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

constexpr std::array kClientCounts{3, 10};
constexpr std::array kRates{1, 2, 5, 10, 20, 50, 100, 200};

std::string client_count_label(const Style& style, int clients) {
    return style.catalog.fill("request.clients", {{"count", std::to_string(clients)}});
}

// The selected client or clients, as the closed list shows them.
std::string client_preview(const Style& style, const sim::World& world, const RequestForm& form) {
    if (!form.client && form.client_count > 1) return client_count_label(style, form.client_count);
    const std::vector<raft::ClientId> clients = clients_of(form, world);
    return clients.empty() ? std::string(style.text("app.nobody")) : client_name(clients.front(), style.catalog);
}

// The status of a leader includes its term, to distinguish two leaders.
std::string server_status(const Style& style, const sim::World& world, raft::NodeId node) {
    const sim::Server& server = world.servers[node];
    std::string role = role_label(style, world, node);
    if (!server.up || server.node.role != raft::Role::Leader) return role;
    return style.catalog.fill("request.leads", {{"role", role}, {"term", std::to_string(server.node.current_term)}});
}

// A list entry with a status text at its right.
bool list_item(const std::string& name, const std::string& id, const std::string& status, bool selected) {
    return ImGui::MenuItem((name + "###" + id).c_str(), status.empty() ? nullptr : status.c_str(), selected);
}

// Returns the text that names the first receiver of a request "to the leader". Without a running leader, it is the node
// that the client asked last.
std::string leader_text(const Style& style, const sim::World& world, const RequestForm& form) {
    if (const auto leader = sim::current_leader(world)) {
        return style.catalog.fill("request.leader", {{"node", node_name(*leader, style.catalog)}});
    }
    const std::vector<raft::ClientId> clients = clients_of(form, world);
    const sim::Client* client = clients.empty() ? nullptr : sim::find_client(world, clients.front());
    const raft::NodeId node = client == nullptr ? raft::NodeId{0} : client->target;
    const auto paused = sim::leader_even_if_paused(world);
    const std::string_view key = !paused           ? "request.no_leader"
                                 : *paused == node ? "request.paused_leader"
                                                   : "request.paused_leader_and";
    return style.catalog.fill(
        key, {{"node", node_name(node, style.catalog)}, {"leader", node_name(paused.value_or(node), style.catalog)}});
}

// The caller chooses `key`, because the open list has space for a longer text than the closed one.
std::string rate_text(const Style& style, int per_second, std::string_view key) {
    if (per_second == 0) return std::string(style.text("request.once"));
    return style.catalog.fill(key, {{"rate", std::to_string(per_second)}});
}

// The drop-down lists for the client, the receiver and the rate. Clients and nodes are listed with their current
// status.
void choose_client(const Style& style, const sim::World& world, RequestForm& form, float width) {
    if (!begin_combo(style, "###client", client_preview(style, world, form).c_str(), width)) return;
    const raft::ClientId free_id = sim::free_client(world);
    const bool is_automatic = !form.client;
    const std::string free_name =
        free_id == 0 ? std::string(style.text("app.nobody")) : client_name(free_id, style.catalog);
    if (list_item(free_name, "client_free", std::string(style.text("request.next_free")),
                  is_automatic && form.client_count == 1)) {
        form.client.reset();
        form.client_count = 1;
    }
    for (const int count : kClientCounts) {
        if (!list_item(client_count_label(style, count), "clients_" + std::to_string(count),
                       std::string(style.text("request.at_once")), is_automatic && form.client_count == count)) {
            continue;
        }
        form.client.reset();
        form.client_count = count;
    }
    if (!world.clients.empty()) menu_separator();
    ImGuiListClipper clipper;
    clipper.Begin(static_cast<int>(world.clients.size()));
    while (clipper.Step()) {
        for (int i = clipper.DisplayStart; i < clipper.DisplayEnd; ++i) {
            const sim::Client& client = world.clients[static_cast<std::size_t>(i)];
            const std::string id = "client_" + std::to_string(client.id);
            if (list_item(client_name(client.id, style.catalog), id, busy_client_text(client, style.catalog),
                          form.client == client.id)) {
                form.client = client.id;
            }
        }
    }
    end_combo();
}

void choose_target(const Style& style, const sim::World& world, RequestForm& form, float width) {
    const std::string leader = leader_text(style, world, form);
    const std::string preview = form.to ? node_name(*form.to, style.catalog) : leader;
    if (!begin_combo(style, "###to", preview.c_str(), width)) return;
    if (list_item(leader, "to_leader", {}, !form.to)) form.to.reset();
    menu_separator();
    for (const sim::Server& server : world.servers) {
        const std::string name = node_name(server.node.id, style.catalog);
        if (list_item(name, "to_" + name, server_status(style, world, server.node.id), form.to == server.node.id))
            form.to = server.node.id;
    }
    end_combo();
}

void choose_rate(const Style& style, RequestForm& form, float width) {
    if (!begin_combo(style, "###rate", rate_text(style, form.per_second, "request.rate").c_str(), width)) return;
    if (list_item(std::string(style.text("request.once")), "rate_once", {}, form.per_second == 0)) form.per_second = 0;
    menu_separator();
    for (const int rate : kRates) {
        if (list_item(rate_text(style, rate, "client.load"), "rate_" + std::to_string(rate), {},
                      form.per_second == rate)) {
            form.per_second = rate;
        }
    }
    end_combo();
}

// Widths in em: the preferred one, and the smallest one that is still usable.
struct Width {
    float preferred;
    float min;
};
constexpr Width kOpWidth{4.6F, 4};
constexpr Width kNumberWidth{6, 3};
constexpr Width kTargetWidth{11, 4.5F}; // for texts such as "nobody leads → A"
// These parts are hidden if the window is too narrow.
constexpr float kClientWidth = 7;
constexpr float kRateWidth = 7;
constexpr float kSendGap = 0.8F;
constexpr float kMargin = 1; // left and right

void choose_op(const Style& style, raft::Op& op, float width) {
    if (!begin_combo(style, "###op", kOperations[static_cast<std::size_t>(op)].second.data(), width)) return;
    for (const auto& [value, name] : kOperations) {
        if (ImGui::Selectable(name.data(), value == op)) op = value;
    }
    end_combo();
}

// The field accepts any text: an invalid number is marked but not changed, and an operation may precede the number
// ("add 5"). Returns whether the user pressed Enter in the field.
bool number_field(const Style& style, const PanelContext& context, RequestForm& form, float width) {
    const bool has_number = form.op != raft::Op::Get;
    RequestForm effective = form;
    extract_typed_op(effective);
    const bool is_invalid = effective.op != raft::Op::Get && parse_number(effective.number).error != NumberError::None;
    ImGui::SetNextItemWidth(width);
    if (context.view_state.focus_request_box) focus_next_item();
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, is_invalid ? std::max(1.0F, 0.09F * style.em) : 0);
    ImGui::PushStyleColor(ImGuiCol_Border, to_u32(style.theme.trouble_text));
    std::string typed; // GET has no number. If the user types one, the operation becomes SET.
    ImGui::InputText("###number", has_number ? &form.number : &typed, ImGuiInputTextFlags_AutoSelectAll);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
    if (!typed.empty()) {
        form.op = raft::Op::Set;
        form.number = typed;
    }
    // Do not change the text while the user types.
    if (!ImGui::IsItemActive()) extract_typed_op(form);
    return enter_pressed() && ImGui::IsItemDeactivated();
}

std::string_view send_label_key(const RequestForm& form) {
    return form.per_second == 0 ? "request.send" : "request.start";
}

constexpr float kCheckSize = 1; // em
constexpr float kCheckGap = 0.35F;

float retries_width(const Style& style) {
    return std::max(style.touch_size,
                    std::ceil(style.em * (kCheckSize + kCheckGap) + text_width(style.text("request.retries"))));
}

// A checkbox whose box has the size of the text. ImGui's own is as wide as a touch target, for which a phone has no
// space in this line.
void choose_retries(const Style& style, RequestForm& form, bool is_load) {
    ImGui::BeginDisabled(is_load);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float height = ImGui::GetFrameHeight();
    if (ImGui::InvisibleButton("###retries", {retries_width(style), height}, ImGuiButtonFlags_EnableNav))
        form.retries = !form.retries;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const ImU32 color = ImGui::GetColorU32(ImGuiCol_Text);
    const float side = std::round(kCheckSize * style.em);
    const ImVec2 box{std::round(corner.x), std::round(corner.y + (height - side) / 2)};
    outlines::rect(draw, box, {box.x + side, box.y + side}, ImGui::GetColorU32(ImGuiCol_TextDisabled), 0.2F * side,
                   std::max(1.0F, 0.09F * side));
    if (form.retries || is_load)
        ImGui::RenderCheckMark(&draw, {box.x + 0.17F * side, box.y + 0.17F * side}, color, 0.66F * side);
    const std::string_view label = style.text("request.retries");
    draw.AddText({box.x + side + kCheckGap * style.em, corner.y + ImGui::GetStyle().FramePadding.y}, color,
                 label.data(), label.data() + label.size());
    ImGui::EndDisabled();
    item_tooltip(style, style.text(is_load ? "help.retries_of_load" : "help.retries"));
}

// The width that never changes: margins, arrow and button.
float fixed_width(const Style& style) {
    const ImGuiStyle& imgui = ImGui::GetStyle();
    const float label_width = std::max(text_width(style.text("request.send")), text_width(style.text("request.start")));
    return style.em * (2 * kMargin + kSendGap) + text_width("→") + imgui.ItemSpacing.x * 3 + label_width +
           imgui.FramePadding.x * 2;
}

// The request without the parts that are hidden.
RequestForm visible_part(RequestForm form, const RequestBoxPlan& plan) {
    if (plan.client_width == 0) {
        form.client.reset();
        form.client_count = 1;
    }
    if (plan.rate_width == 0) form.per_second = 0;
    extract_typed_op(form);
    return form;
}

} // namespace

float min_request_box_width(const Style& style) {
    return std::ceil(fixed_width(style) + style.em * (kOpWidth.min + kNumberWidth.min + kTargetWidth.min + 1));
}

// If there is little space, the client and the rate are hidden first; then the other parts get narrower. The choice to
// retry is never hidden.
RequestBoxPlan plan_request_box(const Style& style, const PanelContext& context, float width) {
    const float em = style.em;
    const float gap = ImGui::GetStyle().ItemSpacing.x;
    const float top_margin = std::round(em * 0.2F);
    const float preferred_controls = em * (kOpWidth.preferred + kNumberWidth.preferred + kTargetWidth.preferred);
    const float available_width = width - em;
    const float min_controls = em * (kOpWidth.min + kNumberWidth.min + kTargetWidth.min);
    RequestBoxPlan plan;
    plan.retries_below = available_width < fixed_width(style) + min_controls + retries_width(style) + gap;
    const float fixed = fixed_width(style) + (plan.retries_below ? 0 : retries_width(style) + gap);
    // The client and the rate may take half of the width that the other parts can spare.
    float remaining = available_width - fixed - (preferred_controls + min_controls) / 2;
    for (const auto& [part_width, preferred] :
         {std::pair(&plan.client_width, kClientWidth), std::pair(&plan.rate_width, kRateWidth)}) {
        if (remaining < em * preferred + gap) continue;
        *part_width = std::round(em * preferred);
        remaining -= *part_width + gap;
    }
    // 1: all parts have their preferred width; 0: all have the smallest width.
    const float fraction = std::clamp(0.5F + remaining / (preferred_controls - min_controls), 0.0F, 1.0F);
    const auto width_of = [&](const Width& range) {
        return std::round(em * (range.min + fraction * (range.preferred - range.min)));
    };
    plan.op_width = width_of(kOpWidth);
    plan.number_width = width_of(kNumberWidth);
    plan.target_width = width_of(kTargetWidth);
    float total = fixed + plan.op_width + plan.number_width + plan.target_width;
    for (const float part_width : {plan.client_width, plan.rate_width})
        total += part_width > 0 ? part_width + gap : 0;
    total = std::min(available_width, std::ceil(total));
    float height = std::round(ImGui::GetFrameHeight() * (plan.retries_below ? 2.0F : 1.0F) + em * 0.8F);
    if (const std::string_view error_key =
            validation_error(visible_part(context.view_state.request_form, plan), context.world);
        !error_key.empty()) {
        const TextStyle text_style(style, kSmall);
        plan.error = style.text(error_key);
        height += std::round(wrapped_height(plan.error, total - 2 * kMargin * em) + em * 0.3F);
    }
    plan.frame = {std::round((width - total) / 2), top_margin, total, height};
    plan.height = top_margin + height + std::round(em * 0.7F);
    return plan;
}

void request_box(const Style& style, const PanelContext& context, const RequestBoxPlan& plan, Actions& actions) {
    const sim::World& world = context.world;
    const float em = style.em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 top_left{corner.x + plan.frame.x, corner.y + plan.frame.y};
    const ImVec2 bottom_right{top_left.x + plan.frame.width, top_left.y + plan.frame.height};
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    draw_list.AddRectFilled(top_left, bottom_right, to_u32(style.theme.surface), em * 0.75F);
    outlines::rect(draw_list, top_left, bottom_right, to_u32(style.theme.border), em * 0.75F);

    ImGui::SetCursorScreenPos({top_left.x + em * kMargin, std::round(top_left.y + em * 0.4F)});
    RequestForm form = context.view_state.request_form;
    if (plan.client_width > 0) {
        choose_client(style, world, form, plan.client_width);
        ImGui::SameLine();
    }
    choose_op(style, form.op, plan.op_width);
    ImGui::SameLine();
    const bool enter_was_pressed = number_field(style, context, form, plan.number_width);
    // On a phone the keyboard covers half of the window, so the layout must keep this box visible.
    const bool opens_keyboard = style.touch_size > 0 && ImGui::IsItemActivated();
    if (opens_keyboard && !context.view_state.request_revealed) actions.emplace_back(FocusRequestBox{});
    ImGui::SameLine();
    text_colored("→", style.theme.muted_text);
    ImGui::SameLine();
    RequestForm effective = visible_part(form, plan);
    choose_target(style, world, effective, plan.target_width);
    form.to = effective.to;
    if (plan.rate_width > 0) {
        ImGui::SameLine();
        choose_rate(style, form, plan.rate_width);
    }
    if (!plan.retries_below) {
        ImGui::SameLine();
        choose_retries(style, form, effective.per_second > 0);
    }
    ImGui::SameLine(0, em * kSendGap);

    effective = visible_part(form, plan);
    const std::vector<sim::Input> inputs = inputs_of(effective, world);
    const bool can_send =
        std::ranges::any_of(inputs, [&](const sim::Input& input) { return sim::has_effect(world, input); });
    const bool pressed = primary_button(style, style.imgui_label(send_label_key(effective), "send").c_str(), can_send);
    if (plan.retries_below) {
        ImGui::SetCursorScreenPos({top_left.x + em * kMargin, ImGui::GetItemRectMax().y});
        choose_retries(style, form, effective.per_second > 0);
    }
    if (!plan.error.empty()) {
        const TextStyle text_style(style, kSmall);
        const float width = plan.frame.width - 2 * kMargin * em;
        draw_wrapped(
            {top_left.x + em * kMargin, std::round(bottom_right.y - em * 0.4F - wrapped_height(plan.error, width))},
            width, plan.error, style.theme.trouble_text);
    }
    const bool sent = can_send && (pressed || enter_was_pressed);
    if (sent) increment_value(form);
    if (form != context.view_state.request_form) actions.emplace_back(form);
    if (sent) actions.emplace_back(ApplyInputs{inputs});
    if (!can_send && enter_was_pressed) actions.emplace_back(FocusRequestBox{}); // let the user correct the input
}

} // namespace app
