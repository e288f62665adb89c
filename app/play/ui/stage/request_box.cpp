#include "app/play/ui/stage/request_box.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/text/client_text.h"
#include "app/play/ui/shared/labels.h"
#include "app/play/ui/stage/stage_gesture.h"
#include "raft/sim/world.h"
#include "render/scene/draw.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

constexpr const char* kPopup = "###request_popup";
constexpr std::array kClientCounts{3, 10};
constexpr std::array kRequestRates{1, 2, 5, 10, 20, 50, 100, 200};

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
    std::string_view key = "request.no_leader";
    if (paused) key = *paused == node ? "request.paused_leader" : "request.paused_leader_and";
    return style.catalog.fill(
        key, {{"node", node_name(node, style.catalog)}, {"leader", node_name(paused.value_or(node), style.catalog)}});
}

// Describes how often the request is sent.
// The caller chooses `key`, because the open list has space for a longer text than the closed one.
std::string rate_text(const Style& style, int per_second, std::string_view key) {
    if (per_second == 0) return std::string(style.text("request.once"));
    return style.catalog.fill(key, {{"rate", std::to_string(per_second)}});
}

// The drop-down lists for the client, the receiver and the rate. Clients and nodes are listed with their current
// status.
void choose_client(const Style& style, const sim::World& world, RequestForm& form, float width) {
    if (!begin_combo(style, "###client", client_preview(style, world, form).c_str(), width)) return;
    const bool is_automatic = !form.client;
    RequestForm automatic = form;
    automatic.client.reset();
    automatic.client_count = 1;
    if (list_item(client_preview(style, world, automatic), "client_automatic",
                  std::string(style.text("request.automatic")), is_automatic && form.client_count == 1)) {
        form.client.reset();
        form.client_count = 1;
    }
    for (const int count : kClientCounts) {
        const bool is_selected = is_automatic && form.client_count == count;
        const std::string status(style.text("request.at_once"));
        if (list_item(client_count_label(style, count), "clients_" + std::to_string(count), status, is_selected)) {
            form.client.reset();
            form.client_count = count;
        }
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
    for (const int rate : kRequestRates) {
        if (list_item(rate_text(style, rate, "client.load"), "rate_" + std::to_string(rate), {},
                      form.per_second == rate)) {
            form.per_second = rate;
        }
    }
    end_combo();
}

// In em.
constexpr float kValueWidth = 6.6F;
constexpr float kOptionWidth = 12;
constexpr float kPadding = 0.4F;     // inside the frame, and between its parts
constexpr float kFrameMargin = 0.5F; // left and right of the frame
constexpr float kErrorWidth = 26;

std::string_view op_name(raft::Op op) {
    return kOperations[static_cast<std::size_t>(op)].second;
}

// Returns the form with the operation that the user has typed before the number, as in "add 5".
RequestForm as_typed(RequestForm form) {
    extract_typed_op(form);
    return form;
}

void choose_op(const Style& style, raft::Op& op, float width) {
    if (!begin_combo(style, "###op", op_name(op).data(), width)) return;
    for (const auto& [value, name] : kOperations) {
        if (combo_item(std::string(name), value == op)) op = value;
    }
    end_combo();
}

void draw_chip(const Style& style, const RequestForm& form, render::Point center, std::string_view remark_key,
               render::Scene& scene) {
    const float em = style.em;
    std::string text = command_text({form.op, parse_number(form.number).value});
    if (!remark_key.empty()) text = style.catalog.fill(remark_key, {{"op", text}});
    const float width = text_width(text) + 1.4F * em;
    render::Rect box{center.x - width / 2, center.y - 0.9F * em, width, 1.8F * em};
    box.x = std::max(0.0F, std::min(box.x, scene.area.right() - width));
    scene.shapes.emplace_back(render::Box{box, 0.4F * em, style.theme.surface, {style.theme.client, 0.11F * em}});
    render::write(scene, box.center() + render::Point{0, 0.35F * em}, text,
                  {em, render::Weight::SemiBold, render::Align::Center, style.theme.client_text});
}

// Returns the space before the operation that centers the command in the chip. The number's field stays wide enough for
// a finger.
float chip_text_indent(const Style& style, const RequestForm& form, float chip_width) {
    const float spare = chip_width - text_width(op_name(form.op));
    const float number_width = form.op == raft::Op::Get ? 0 : 0.3F * style.em + text_width(form.number);
    const float centered = (spare - number_width) / 2;
    const float min_indent = 0.4F * style.em;
    return std::floor(std::max(min_indent, std::min(centered, spare - style.touch_size)));
}

// A press on the chip becomes a drag when the mouse leaves the chip upward.
void update_chip_drag(ValueChip& chip, bool accepts_press, bool is_invalid) {
    const ImVec2 pressed_at = ImGui::GetIO().MouseClickedPos[ImGuiMouseButton_Left];
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Left))
        chip.is_pressed = accepts_press && chip.rect.contains({pressed_at.x, pressed_at.y});
    const bool is_mouse_above = ImGui::IsMousePosValid() && ImGui::GetMousePos().y < chip.rect.y;
    if (chip.is_pressed && !is_invalid && is_mouse_above) {
        chip.is_dragged = true;
        ImGui::ClearActiveID();
    }
    if (chip.is_dragged || !ImGui::IsMouseDown(ImGuiMouseButton_Left)) chip.is_pressed = false;
}

// A click on the value edits it, and a drag picks it up. The field accepts any text: an invalid number is marked but
// not changed, and an operation may precede the number ("add 5"). Returns whether the user pressed Enter in the field.
bool value_field(const Style& style, const RunContext& context, RequestForm& form, ValueChip& chip) {
    const float em = style.em;
    const RequestForm effective = as_typed(form);
    const bool is_invalid = effective.op != raft::Op::Get && parse_number(effective.number).error != NumberError::None;
    const ImVec2 min = ImGui::GetCursorScreenPos();
    chip.rect = {min.x, min.y, std::round(kValueWidth * em), ImGui::GetFrameHeight()};
    const ImVec2 max{chip.rect.right(), chip.rect.bottom()};
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    const std::string_view op = op_name(form.op);
    const float indent = chip_text_indent(style, form, chip.rect.width);
    const float op_width = std::floor(indent + text_width(op));

    // An invisible button covers the field until it is clicked. Otherwise the start of a drag would activate the field
    // and open a phone's keyboard.
    const ImGuiID field = ImGui::GetID("###number");
    const bool is_editing = ImGui::GetActiveID() == field;
    const bool is_clicked = !is_editing && ImGui::InvisibleButton("###value", {chip.rect.width, chip.rect.height});
    const bool is_hovered = !is_editing && ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup);
    if (is_hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (is_clicked) {
        ImGui::GetCurrentContext()->NavActivateId = field;
        ImGui::GetCurrentContext()->NavActivateFlags = ImGuiActivateFlags_PreferInput;
    }
    update_chip_drag(chip, is_editing || is_hovered, is_invalid);

    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const ImU32 ink = to_u32(is_invalid ? style.theme.trouble_text : style.theme.client_text);
    const float padding_y = ImGui::GetStyle().FramePadding.y;
    if (is_hovered) draw.AddRectFilled(min, max, to_u32(style.theme.sunken), 0.4F * em);
    outlines::rect(draw, min, max, ink, 0.4F * em, std::max(1.0F, 0.11F * em));
    draw.AddText({min.x + indent, min.y + padding_y}, ink, op.data(), op.data() + op.size());
    ImGui::SetCursorScreenPos({min.x + op_width, min.y});
    ImGui::SetNextItemWidth(chip.rect.width - op_width);
    if (context.requests.focuses_request_box) focus_next_item();
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {std::round(0.3F * em), padding_y});
    ImGui::PushStyleColor(ImGuiCol_FrameBg, to_u32(render::kNone));
    ImGui::PushStyleColor(ImGuiCol_Text, ink);
    std::string typed; // GET has no number. If the user types one, the operation becomes SET.
    std::string& text = form.op == raft::Op::Get ? typed : form.number;
    ImGui::InputText("###number", &text, ImGuiInputTextFlags_AutoSelectAll);
    describe_field(text, op);
    ImGui::PopStyleColor(2);
    ImGui::PopStyleVar();
    if (!typed.empty()) {
        form.op = raft::Op::Set;
        form.number = typed;
    }
    // Do not change the text while the user types.
    if (!ImGui::IsItemActive()) extract_typed_op(form);
    return enter_pressed() && ImGui::IsItemDeactivated();
}

// Returns the nearest node whose disc, label or log is under the point or almost so.
std::optional<raft::NodeId> node_near(const Style& style, const render::Scene& stage, render::Point at) {
    const auto distance_to = [&](render::HitArea area) {
        area.radius += style.em;
        return sim::node_of(area.target) ? render::distance_within(area, at, style.touch_size) : std::nullopt;
    };
    const auto nearest = std::ranges::min_element(stage.hits, render::is_nearer, distance_to);
    if (!stage.area.contains(at) || nearest == stage.hits.end() || !distance_to(*nearest)) return std::nullopt;
    return sim::node_of(nearest->target);
}

// Draws the value while it is dragged, and returns the node on which it is dropped. Escape cancels the drag.
std::optional<raft::NodeId> drag_value(const Style& style, const RequestForm& form, const RequestBoxMemory& memory) {
    if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) memory.value.is_dragged = false;
    if (!memory.value.is_dragged) return std::nullopt;
    const render::Point mouse = render::Point{ImGui::GetMousePos().x, ImGui::GetMousePos().y} - memory.stage_corner;
    const std::optional<raft::NodeId> node = node_near(style, memory.stage, mouse);
    memory.value.is_dragged = ImGui::IsMouseDown(ImGuiMouseButton_Left);
    if (!memory.value.is_dragged) return node;
    render::Scene overlay;
    overlay.area = memory.stage.area;
    if (const render::HitArea* disc = node ? disc_of(memory.stage, *node) : nullptr) {
        overlay.shapes.emplace_back(render::Circle{
            disc->a, disc->radius + 0.3F * style.em, render::kNone, {style.theme.client, 0.25F * style.em}});
    }
    // The value floats above the finger, which would hide it.
    if (ImGui::IsMousePosValid())
        draw_chip(style, form, mouse - render::Point{0, std::max(style.em, style.touch_size)}, {}, overlay);
    render::paint(overlay, *ImGui::GetForegroundDrawList(), style.fonts, memory.stage_corner);
    return std::nullopt;
}

std::string_view send_label_key(const RequestForm& form) {
    return form.per_second == 0 ? "request.send" : "request.start";
}

// Draws the number of queued requests on the corner of the last item. They have no message on the stage yet, so a click
// that queues one would otherwise seem to do nothing.
void draw_queued_count(const Style& style, const sim::World& world) {
    std::size_t count = 0;
    for (const sim::Client& client : world.clients)
        count += client.queued.size();
    if (count == 0) return;
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    const std::string text = "+" + std::to_string(count);
    const float padding = std::round(0.3F * style.em);
    const float height = ImGui::GetTextLineHeight();
    const ImVec2 max{ImGui::GetItemRectMax().x + 2 * padding, std::round(ImGui::GetItemRectMin().y + height / 2)};
    const ImVec2 min{std::round(max.x - text_width(text) - 2 * padding), max.y - height};
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled(min, max, to_u32(style.theme.surface), padding);
    outlines::rect(draw, min, max, to_u32(style.theme.client), padding);
    draw.AddText({min.x + padding, min.y}, to_u32(style.theme.client_text), text.c_str());
}

// Says who would send the request to whom, and which requests are queued.
std::string send_tooltip(const Style& style, const sim::World& world, const RequestForm& form) {
    const std::string receiver = form.to ? node_name(*form.to, style.catalog) : leader_text(style, world, form);
    std::string text = client_preview(style, world, form) + " → " + receiver;
    for (const sim::Client& client : world.clients) {
        if (client.queued.empty()) continue;
        text += "\n" + client_name(client.id, style.catalog) + " · " + queued_requests_text(client, style.catalog);
    }
    return text;
}

void choose_retries(const Style& style, RequestForm& form) {
    const bool is_load = form.per_second > 0;
    bool retries = form.retries || is_load;
    ImGui::BeginDisabled(is_load);
    if (checkbox(style, style.imgui_label("request.retries", "retries").c_str(), &retries)) form.retries = retries;
    ImGui::EndDisabled();
    item_tooltip(style, style.text(is_load ? "help.retries_of_load" : "help.retries"));
}

// Draws the button that opens the options, and their popup. The button is dark if an option differs from its default.
void options_button(const Style& style, const sim::World& world, RequestForm& form, ImVec2 box_corner) {
    constexpr const char* kLabel = "•••###request_options";
    const bool is_default = form == RequestForm{.op = form.op, .number = form.number, .to = {}, .client = {}};
    const bool pressed = is_default ? flat_button(style, kLabel) : segment_button(style, kLabel, true);
    if (pressed) ImGui::OpenPopup(kPopup);
    item_tooltip(style, style.text("help.request_options"));
    const float bottom = box_corner.y - kPadding * style.em;
    ImGui::SetNextWindowPos({box_corner.x, bottom}, ImGuiCond_Always, {0, 1});
    ImGui::SetNextWindowSizeConstraints({0, 0}, {ImGui::GetIO().DisplaySize.x, std::max(bottom, 4 * style.em)});
    push_popup_style(style);
    if (ImGui::BeginPopup(kPopup)) {
        const float width = std::round(kOptionWidth * style.em);
        const auto label = [&](std::string_view key) {
            ImGui::SameLine();
            text_colored(style.text(key), style.theme.muted_text);
        };
        choose_op(style, form.op, width);
        label("request.label_command");
        choose_target(style, world, form, width);
        label("request.label_to");
        choose_client(style, world, form, width);
        label("request.label_client");
        choose_rate(style, form, width);
        label("request.label_rate");
        choose_retries(style, form);
        ImGui::EndPopup();
    }
    pop_popup_style();
}

float frame_width(const Style& style) {
    const float send_width =
        std::max(button_width(style, style.text("request.send")), button_width(style, style.text("request.start")));
    return std::ceil(style.em * (kValueWidth + 4 * kPadding) + send_width + button_width(style, "•••"));
}

// Sends the request. If the user has aimed it at a node that has no leader, it waits at that node instead.
void send_or_hold_request(const RunContext& context, const RequestForm& request, const std::vector<sim::Input>& inputs,
                          bool was_dropped, Actions& actions) {
    const bool is_for_one_side = request.to && !request.retries && sim::groups_of(context.world).count > 1;
    if ((was_dropped || is_for_one_side) && lacks_leader(context.world, *request.to)) {
        if (!context.policy.controls_cluster) actions.emplace_back(TakeOver{});
        actions.emplace_back(HoldRequest{request});
    } else {
        actions.emplace_back(ApplyInputs{inputs});
    }
    if (was_dropped) actions.emplace_back(RememberGesture{Gesture::Write});
}

} // namespace

std::string_view held_request_key(const sim::World& world, raft::NodeId node) {
    return can_side_elect_leader(world, node) ? "gesture.held" : "gesture.held_in_minority";
}

void draw_held_requests(const Style& style, const sim::World& world, std::span<const RequestForm> requests,
                        render::Scene& stage) {
    std::array<float, raft::kMaxNodes> offsets{};
    for (const RequestForm& form : requests) {
        const render::HitArea* disc = disc_of(stage, *form.to);
        if (disc == nullptr) continue;
        draw_chip(style, form, disc->a + render::Point{0, disc->radius + offsets[*form.to]},
                  held_request_key(world, *form.to), stage);
        offsets[*form.to] += 2 * style.em;
    }
}

float min_request_box_width(const Style& style) {
    return frame_width(style) + 2 * kFrameMargin * style.em;
}

RequestBoxPlan plan_request_box(const Style& style, const RunContent& context, float width) {
    const float em = style.em;
    RequestBoxPlan plan;
    plan.frame = {std::round(kFrameMargin * em), std::round(em * 0.2F), frame_width(style),
                  std::round(ImGui::GetFrameHeight() + 2 * kPadding * em)};
    const std::string_view error_key = validation_error(as_typed(context.view_state.request_form), context.world);
    if (!error_key.empty()) {
        const TextStyle text_style(style, kSmall);
        plan.error = style.text(error_key);
        plan.frame.width =
            std::max(plan.frame.width, std::round(std::min(kErrorWidth * em, width - 2 * kFrameMargin * em)));
        plan.frame.height += std::round(wrapped_height(plan.error, plan.frame.width - 2 * kPadding * em) + em * 0.3F);
    }
    plan.height = plan.frame.bottom() + std::round(em * 0.7F);
    return plan;
}

void request_box(const Style& style, const RunContext& context, const RequestBoxPlan& plan,
                 const RequestBoxMemory& memory, Actions& actions) {
    const sim::World& world = context.world;
    const float em = style.em;
    const float padding = kPadding * em;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 top_left{corner.x + plan.frame.x, corner.y + plan.frame.y};
    const ImVec2 bottom_right{top_left.x + plan.frame.width, top_left.y + plan.frame.height};
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    draw_list.AddRectFilled(top_left, bottom_right, to_u32(style.theme.surface), em * 0.75F);
    outlines::rect(draw_list, top_left, bottom_right, to_u32(style.theme.border), em * 0.75F);

    ImGui::SetCursorScreenPos({std::round(top_left.x + padding), std::round(top_left.y + padding)});
    RequestForm form = context.view_state.request_form;
    const bool enter_was_pressed = value_field(style, context, form, memory.value);
    // On a phone the keyboard covers half of the window, so the layout must keep this box visible.
    const bool opens_keyboard = style.touch_size > 0 && ImGui::IsItemActivated();
    if (opens_keyboard && !context.view_state.request_revealed) actions.emplace_back(FocusRequestBox{});

    RequestForm request = as_typed(form);
    const std::optional<raft::NodeId> dropped_on = drag_value(style, request, memory);
    if (dropped_on) request = addressed_to(*dropped_on, request, world);
    const std::vector<sim::Input> inputs = inputs_of(request, world);
    const bool can_send =
        std::ranges::any_of(inputs, [&](const sim::Input& input) { return sim::has_effect(world, input); });
    ImGui::SameLine(0, std::round(padding));
    bool pressed = primary_button(style, style.imgui_label(send_label_key(request), "send").c_str(), can_send);
    // While the options are open, a click on Send closes them and also sends.
    if (ImGui::IsPopupOpen(kPopup) && ImGui::IsItemHovered(ImGuiHoveredFlags_AllowWhenBlockedByPopup))
        pressed = ImGui::IsMouseClicked(ImGuiMouseButton_Left);
    draw_queued_count(style, world);
    if (ImGui::IsItemHovered()) item_tooltip(style, send_tooltip(style, world, request));
    ImGui::SameLine(0, std::round(padding));
    options_button(style, world, form, top_left);
    if (!plan.error.empty()) {
        const TextStyle text_style(style, kSmall);
        const float width = plan.frame.width - 2 * padding;
        draw_wrapped({top_left.x + padding, std::round(bottom_right.y - padding - wrapped_height(plan.error, width))},
                     width, plan.error, style.theme.trouble_text);
    }
    const bool sent = can_send && (pressed || enter_was_pressed || dropped_on);
    if (sent) increment_value(form);
    if (form != context.view_state.request_form) actions.emplace_back(form);
    if (sent) send_or_hold_request(context, request, inputs, dropped_on.has_value(), actions);
    if (!can_send && enter_was_pressed) actions.emplace_back(FocusRequestBox{}); // let the user correct the input
}

} // namespace app
