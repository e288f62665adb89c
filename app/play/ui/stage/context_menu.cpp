#include "app/play/ui/stage/context_menu.h"
#include "app/play/commands/message_commands.h"

#include <imgui_stdlib.h>

#include <array>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/commands/cluster_commands.h"
#include "app/play/session/cluster_form.h"
#include "app/play/session/request_form.h"
#include "app/play/text/cluster_text.h"
#include "app/play/text/why_not_text.h"
#include "app/play/ui/shared/command_items.h"
#include "app/play/ui/shared/context_menus.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/stage/members_bar.h"
#include "raft/core/join.h"
#include "raft/core/reflection.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/world.h"
#include "render/scene/format.h"

namespace app {
namespace {

std::string node_item_label(const Style& style, std::string_view key, raft::NodeId node) {
    return style.catalog.fill(key, {{"node", node_name(node, style.catalog)}}) + "###" + std::string(key);
}

// Adds three sample requests. They take the setting for retries from the request box.
void request_items(const Style& style, const ViewState& view_state, const sim::World& world, raft::ClientId client,
                   std::optional<raft::NodeId> to, Actions& actions) {
    const std::array samples{raft::Command{raft::Op::Set, 5}, raft::Command{raft::Op::Add, 2},
                             raft::Command{raft::Op::Get, 0}};
    for (const raft::Command& command : samples) {
        input_item(style, command_text(command), world,
                   sim::Request{client, to, command, view_state.request_form.retries}, actions);
    }
}

// Adds the "Why not?" questions about the target.
void why_items(const Style& style, const RunContext& context, const render::Target& target, Actions& actions) {
    const sim::World& world = context.world;
    const std::vector<why::Claim> claims = why::false_claims(target, world);
    if (claims.empty()) return;
    menu_separator();
    constexpr std::size_t kMaxQuestions = 3; // the answer offers the others
    for (std::size_t i = 0; i < std::min(claims.size(), kMaxQuestions); ++i) {
        const std::string label = question_text(claims[i], world, style.catalog) + "###why_" + std::to_string(i + 1);
        const char* keys = i == 0 ? visible_shortcut(style, key_label(Command::AskWhy)) : nullptr;
        if (!ImGui::MenuItem(label.c_str(), keys)) continue;
        actions.emplace_back(Select{target});
        actions.emplace_back(AskWhyNot{claims[i]});
    }
}

// Adds the items that deliver or drop all messages in flight of a node or link.
void messages_items(const Style& style, const sim::World& world, const std::vector<sim::MessageId>& messages,
                    Actions& actions) {
    const auto item = [&](std::string_view key, const char* id, const Inputs& inputs) {
        const std::string label = style.catalog.fill(key, {{"count", std::to_string(inputs.size())}}) + "###" + id;
        if (ImGui::MenuItem(label.c_str(), nullptr, false, !inputs.empty())) actions.emplace_back(ApplyInputs{inputs});
    };
    item("menu.deliver_messages", "deliver_all", deliver_all(world, messages));
    item("menu.drop_messages", "drop_all", drop_all(messages));
}

// Offers clock speeds that are slightly off, and extreme ones with which a lease lasts too long.
void clock_menu(const Style& style, const sim::World& world, raft::NodeId node, Actions& actions) {
    constexpr std::array<int, 7> kSpeeds{25, 50, 90, 100, 110, 200, 400}; // percent
    const Submenu menu(style, node_item_label(style, "menu.clock", node));
    if (!menu) return;
    for (const int speed : kSpeeds) {
        const std::string percent = std::to_string(speed);
        input_item(style, percent + " %###clock_" + percent, world, sim::SetClock{node, speed}, actions);
    }
}

// Adds a row with a text field. Returns its text in the frame in which the user presses Enter.
std::optional<std::string> menu_field(const Style& style, const char* id, std::string_view name,
                                      const std::string& hint) {
    const CompactRows compact;
    std::string text; // Dear ImGui keeps it while the user types
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    ImGui::SetNextItemWidth(13 * style.em);
    const bool is_entered = ImGui::InputTextWithHint(id, hint.c_str(), &text, ImGuiInputTextFlags_EnterReturnsTrue);
    ImGui::PopStyleVar();
    describe_field(text, name);
    return is_entered ? std::optional(text) : std::nullopt;
}

// A duration that one node or link can have of its own.
struct OwnDuration {
    std::string label; // of the submenu
    sim::Range current;
    sim::Time min = 0;
    std::array<int, 4> offered_ms{};
    bool may_be_range = true;
};

// Offers a field for any duration, and a few usual ones. `input_for` turns a sim::Range into the input, and nullopt
// into the input that follows the cluster again.
void duration_menu(const Style& style, const sim::World& world, const OwnDuration& duration, const auto& input_for,
                   Actions& actions) {
    const Submenu menu(style, duration.label, sim::Capabilities(world).accepts_inputs());
    if (!menu) return;
    const std::string hint =
        style.catalog.fill("situation.type_time", {{"time", render::milliseconds(duration.current)}});
    if (const auto text =
            menu_field(style, "###duration", duration.label.substr(0, duration.label.find("###")), hint)) {
        const auto range = parse_duration(*text, duration.min);
        if (range && (duration.may_be_range || range->min == range->max)) {
            actions.emplace_back(ApplyInputs(sim::Input(input_for(*range))));
            ImGui::CloseCurrentPopup();
        } else {
            actions.emplace_back(ShowNotice{{.is_error = true,
                                             .key = duration.may_be_range ? "situation.bad_time" : "menu.bad_disk_time",
                                             .values = {{"min", render::milliseconds(duration.min)}}}});
        }
    }
    for (const int ms : duration.offered_ms) {
        const sim::Time time = ms * sim::kMillisecond;
        input_item(style, render::milliseconds(time) + "###ms_" + std::to_string(ms), world,
                   input_for(sim::Range{time, time}), actions);
    }
    input_item(style, style.imgui_label("menu.like_others", "like_others"), world, input_for(std::nullopt), actions);
}

void own_timeout_menu(const Style& style, const sim::World& world, raft::NodeId node, Actions& actions) {
    const OwnDuration timeout{.label = style.imgui_label("setup.election", "own_timeout"),
                              .current = sim::election_timeout(world, node),
                              .min = sim::kMillisecond,
                              .offered_ms = {100, 150, 300, 600}};
    const auto input_for = [&](std::optional<sim::Range> range) { return sim::SetOwnTimeout{node, range}; };
    duration_menu(style, world, timeout, input_for, actions);
}

void own_disk_menu(const Style& style, const sim::World& world, raft::NodeId node, Actions& actions) {
    const sim::Time current = sim::disk_time(world, node);
    const OwnDuration write{.label = node_item_label(style, "menu.disk_time", node),
                            .current = {current, current},
                            .offered_ms = {20, 100, 500, 2500},
                            .may_be_range = false};
    const auto input_for = [&](std::optional<sim::Range> range) {
        return sim::SetOwnDiskTime{node, range ? std::optional(range->min) : std::nullopt};
    };
    duration_menu(style, world, write, input_for, actions);
}

void own_delay_menu(const Style& style, const sim::World& world, const render::LinkTarget& link, Actions& actions) {
    const sim::Range* own = world.network.latency(link.from, link.to);
    const OwnDuration delay{.label = style.imgui_label("situation.delay", "own_delay"),
                            .current = own != nullptr ? *own : world.config.timing.latency,
                            .offered_ms = {5, 20, 40, 100}};
    const auto input_for = [&](std::optional<sim::Range> range) {
        return sim::Latency{range, link.from, link.to, /*both=*/true};
    };
    duration_menu(style, world, delay, input_for, actions);
}

// Lists the nodes to which this leader can transfer leadership.
void transferee_menu(const Style& style, const RunContext& context, raft::NodeId leader, Actions& actions) {
    const int nodes = context.world.node_count();
    const Submenu menu(style, node_item_label(style, "menu.hand_over_from", leader), nodes > 1);
    if (!menu) return;
    for (raft::NodeId node = 0; node < nodes; ++node) {
        if (node == leader) continue;
        CommandState state = command_state(context);
        state.nodes = {node};
        Outcome outcome = outcome_of(Command::TransferLeadership, state);
        // No shortcut is shown, because it would look like another node's name.
        const std::string name = node_name(node, style.catalog);
        const bool chosen =
            ImGui::MenuItem((name + "###successor_" + name).c_str(), nullptr, false, !outcome.actions.empty());
        explain_disabled(style, outcome.why_not, actions);
        if (chosen) append(actions, std::move(outcome));
    }
}

// Returns the catalog key of the membership item. If the node has been asked to join or leave and the leader has not
// started that change yet, the item cancels it.
std::string_view join_or_leave_key(const sim::World& world, raft::NodeId node) {
    const auto leader = sim::current_leader(world); // receives the request, even if its term is stale
    const raft::Configuration configuration =
        leader ? world.servers[*leader].node.configuration : sim::configuration_of(world);
    const bool is_member = configuration.members.contains(node);
    if (includes_target_member(world, {node})) return is_member ? "menu.leave" : "menu.stay_out";
    if (is_member) return "menu.stay";
    return configuration.contains(node) ? "menu.join_again" : "menu.join";
}

// Offers a few numbers of entries that the restarting node's disk has, and a field for any other.
void lost_entries_items(const Style& style, const sim::World& world, raft::NodeId node, Actions& actions) {
    const raft::Disk& disk = world.servers[node].disk;
    const auto restart_without = [node](std::uint32_t count) {
        return sim::Restart{node, sim::StorageFault::LostEntry, count};
    };
    for (const std::uint32_t count : {1U, 2U, 3U, 5U, 10U}) {
        if (count > 1 && disk.snapshot.last_index() + count > disk.log.last_index()) break;
        const std::string number = std::to_string(count);
        const std::string id = count == 1 ? "###lost_entry" : "###lost_entries_" + number;
        input_item(style, style.catalog.fill("menu.lost_entries", {{"count", number}}) + id, world,
                   restart_without(count), actions);
    }
    if (!sim::Capabilities(world).accepts_inputs()) return;
    const std::string hint(style.text("menu.lost_count"));
    const auto text = menu_field(style, "###lost_count", hint, hint);
    if (!text) return;
    const auto count = parse_number(*text).value; // 0 if it is not a number
    if (count >= 1 && count <= sim::kMaxLostEntries) {
        actions.emplace_back(ApplyInputs{restart_without(static_cast<std::uint32_t>(count))});
        ImGui::CloseCurrentPopup();
    } else {
        actions.emplace_back(ShowNotice{{.is_error = true, .key = "menu.bad_lost_count", .values = {}}});
    }
}

void storage_fault_menu(const Style& style, const sim::World& world, raft::NodeId node, Actions& actions) {
    const Submenu menu(style, node_item_label(style, "menu.restart_damaged", node));
    if (!menu) return;
    for (const sim::StorageFault fault : sim::kStorageFaults) {
        if (fault == sim::StorageFault::LostEntry) continue; // it has a row for each count
        const std::string_view id = sim::name_of(fault);
        input_item(style, style.imgui_label("flaw." + std::string(id), id), world, sim::Restart{node, fault}, actions);
    }
    lost_entries_items(style, world, node, actions);
}

void node_menu(const Style& style, const RunContext& context, raft::NodeId node, Actions& actions) {
    const sim::World& world = context.world;
    const sim::Server& server = world.servers[node];
    const raft::NodeSet nodes{node};
    const auto item = [&](Command command, std::string_view label_key) {
        command_item(style, context, command, actions,
                     {.label = node_item_label(style, label_key, node), .nodes = nodes});
    };
    const bool is_leader = server.up && server.node.role == raft::Role::Leader;
    item(Command::KillOrRestart, server.up ? "menu.kill" : "menu.restart");
    item(Command::PauseOrResume, server.paused ? "menu.resume" : "menu.pause");
    item(Command::FireTimer, is_leader ? "menu.beat" : "menu.timeout");
    own_timeout_menu(style, world, node, actions);
    menu_separator();
    item(Command::IsolateOrRejoin, is_isolated(world, node) ? "menu.rejoin" : "menu.isolate");
    menu_separator();
    if (const Submenu menu(style, node_item_label(style, "menu.request", node)); menu) {
        request_items(style, context.view_state, world, free_client(world), node, actions);
    }
    if (ImGui::MenuItem(style.imgui_label("menu.details", "details").c_str())) {
        actions.emplace_back(Select{render::NodeTarget{node}});
        actions.emplace_back(ShowTab{Tab::Node});
    }
    const Submenu more(style, style.imgui_label("menu.more", "more"), 18 * style.em);
    if (!more) return;
    item(Command::TakeSnapshot, "menu.snapshot");
    item(Command::JoinOrLeave, join_or_leave_key(world, node));
    if (sim::current_leader(world) == node) {
        transferee_menu(style, context, node, actions);
    } else {
        item(Command::TransferLeadership, "menu.hand_over");
    }
    if (!server.up) storage_fault_menu(style, world, node, actions);
    if (const Submenu menu(style, node_item_label(style, "menu.messages", node)); menu) {
        messages_items(style, world, messages_of(world, node), actions);
    }
    own_disk_menu(style, world, node, actions);
    clock_menu(style, world, node, actions);
}

void multi_selection_menu(const Style& style, const sim::World& world, raft::NodeSet nodes, Actions& actions) {
    const auto item = [&](std::optional<Command> command, std::string_view id, const Inputs& inputs) {
        std::string label = style.imgui_label("menu." + std::string(id), id);
        // The label names the groups, as in the menu of faults.
        const auto* partition = inputs.size() == 1 ? std::get_if<sim::Partition>(&inputs.front()) : nullptr;
        if (partition != nullptr) {
            label = input_text(*partition, world.node_count(), style.catalog) + "###" + std::string(id);
        }
        const char* keys = command ? visible_shortcut(style, key_label(*command)) : nullptr;
        const bool chosen = ImGui::MenuItem(label.c_str(), keys, false, !inputs.empty());
        explain_disabled(style, read_only_reason(world), actions);
        if (chosen) actions.emplace_back(ApplyInputs{inputs});
    };
    item(Command::SeparateOrReunite, "separate", separate(world, nodes));
    item(Command::SeparateOrReunite, "reunite", reunite(world, nodes));
    menu_separator();
    item(Command::KillOrRestart, "kill_all", to_each<sim::Kill>(world, nodes));
    item(Command::KillOrRestart, "restart_all", to_each<sim::Restart>(world, nodes));
    item(Command::PauseOrResume, "pause_all", to_each<sim::Pause>(world, nodes));
    item(Command::PauseOrResume, "resume_all", to_each<sim::Resume>(world, nodes));
    item(Command::IsolateOrRejoin, "isolate_all", to_each<sim::Isolate>(world, nodes));
    item(Command::IsolateOrRejoin, "rejoin_all", rejoin_all(world, nodes));
    const Submenu more(style, style.imgui_label("menu.more", "more"), 26 * style.em);
    if (!more) return;
    item(Command::FireTimer, "timeout_all", to_each<sim::FireTimer>(world, nodes));
    item(Command::TakeSnapshot, "snapshot_all", to_each<sim::TakeSnapshot>(world, nodes));
    menu_separator();
    item(Command::JoinOrLeave, includes_target_member(world, nodes) ? "leave_all" : "join_all",
         join_or_leave(world, nodes));
    item(std::nullopt, "only_members", set_members(world, nodes, false));
    item(std::nullopt, "only_members_jointly", set_members(world, nodes, true));
}

// Shows the menu of a node, or that of all selected nodes if it is one of them.
void node_or_selection_menu(const Style& style, const RunContext& context, raft::NodeId node, Actions& actions) {
    const raft::NodeSet selection = context.view_state.multi_selection;
    if (selection.contains(node)) {
        multi_selection_menu(style, context.world, selection, actions);
    } else {
        node_menu(style, context, node, actions);
    }
}

void link_menu(const Style& style, const sim::World& world, const render::LinkTarget& link, Actions& actions) {
    const std::string a = node_name(link.from, style.catalog);
    const std::string b = node_name(link.to, style.catalog);
    const auto item = [&](std::string_view key, const std::string& arrow, const char* id, const sim::Input& input) {
        input_item(style, style.catalog.fill(key, {{"link", arrow}}) + "###" + id, world, input, actions);
    };
    item("menu.cut", a + " – " + b, "cut_both", sim::Cut{link.from, link.to, true});
    item("menu.cut", a + " → " + b, "cut_forth", sim::Cut{link.from, link.to, false});
    item("menu.cut", b + " → " + a, "cut_back", sim::Cut{link.to, link.from, false});
    menu_separator();
    item("menu.mend", a + " – " + b, "mend_both", sim::RestoreLink{link.from, link.to, true});
    item("menu.mend", a + " → " + b, "mend_forth", sim::RestoreLink{link.from, link.to, false});
    item("menu.mend", b + " → " + a, "mend_back", sim::RestoreLink{link.to, link.from, false});
    menu_separator();
    own_delay_menu(style, world, link, actions);
    messages_items(style, world, messages_between(world, link.from, link.to), actions);
}

void load_menu(const Style& style, const sim::World& world, const sim::Client& client, Actions& actions) {
    constexpr std::array<std::uint16_t, 4> kRates{1, 5, 20, 100};
    const Submenu menu(style, style.imgui_label("client.begin_load", "begin_load"), client.request > 0);
    if (!menu) return;
    for (const std::uint16_t rate : kRates) {
        const std::string number = std::to_string(rate);
        input_item(style, style.catalog.fill("client.load", {{"rate", number}}) + "###load_" + number, world,
                   sim::Load{client.id, rate, client.pinned_node, client.command}, actions);
    }
}

// The menu's requests come from this client, so a new request is queued while the client waits for a reply.
void client_menu(const Style& style, const ViewState& view_state, const sim::World& world, raft::ClientId client,
                 Actions& actions) {
    if (const sim::Client* found = sim::find_client(world, client)) {
        for (const ClientCommand& command : client_commands(style.catalog, view_state, world, *found)) {
            if (ImGui::MenuItem(command.label.c_str(), nullptr, false, !command.actions.empty())) {
                actions.insert(actions.end(), command.actions.begin(), command.actions.end());
            }
            if (!command.help.empty()) item_tooltip(style, command.help);
        }
        load_menu(style, world, *found, actions);
        menu_separator();
    }
    text_colored(style.text("menu.ask_leader"), style.theme.muted_text);
    request_items(style, view_state, world, client, std::nullopt, actions);
}

// Returns an empty string if the message can be delivered.
std::string undeliverable_reason(const Style& style, const sim::World& world, const sim::InFlight& message) {
    return can_arrive(world, message) ? std::string() : undeliverable_text(message, style.catalog);
}

void delay_menu(const Style& style, const sim::World& world, sim::MessageId message, Actions& actions) {
    constexpr std::array<int, 5> kDelays{5, 20, 50, 200, 1000}; // ms
    const bool possible = sim::has_effect(world, sim::Delay{message, sim::kMillisecond});
    const Submenu menu(style, style.imgui_label("menu.delay", "delay"), possible);
    if (!menu) return;
    for (const int delay : kDelays) {
        const std::string label = "+ " + std::to_string(delay) + " ms###delay" + std::to_string(delay);
        input_item(style, label, world, sim::Delay{message, delay * sim::kMillisecond}, actions);
    }
}

void message_context_menu(const Style& style, const RunContext& context, sim::MessageId message, Actions& actions) {
    const sim::World& world = context.world;
    const sim::InFlight* found = world.network.find(message);
    if (found == nullptr) return;
    if (const std::string reason = undeliverable_reason(style, world, *found); !reason.empty()) {
        ImGui::MenuItem((reason + "###deliver").c_str(), nullptr, false, false);
    } else {
        input_item(style, style.imgui_label("menu.deliver", "deliver"), world, sim::Deliver{message}, actions);
    }
    input_item(style, style.imgui_label("menu.drop", "drop"), world, sim::Drop{message}, actions);
    delay_menu(style, world, message, actions);
    input_item(style, style.imgui_label("menu.copy", "copy"), world, sim::Copy{message}, actions);
    const bool is_open = context.view_state.open_message() == message;
    if (!is_open && ImGui::MenuItem(style.imgui_label("menu.open_card", "open_card").c_str()))
        append(actions, Outcome{open_message(message, context.session, context.policy)});
}

void menu_header(const Style& style, const ViewState& view_state, const render::Target& target,
                 const sim::World& world) {
    const auto* node = std::get_if<render::NodeTarget>(&target);
    if (node == nullptr || !view_state.multi_selection.contains(node->node)) {
        fact_card(style, target, world, FactDetail::Meanings);
        return;
    }
    const std::string names = raft::join(nodes_in(view_state.multi_selection), " ",
                                         [&](raft::NodeId id) { return node_name(id, style.catalog); });
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    text_colored(style.catalog.fill("menu.several", {{"nodes", names}}), style.theme.text);
}

void target_menu(const Style& style, const RunContext& context, const render::Target& target, Actions& actions) {
    const ViewState& view_state = context.view_state;
    const sim::World& world = context.world;
    {
        const CompactRows compact_rows;
        menu_header(style, view_state, target, world);
    }
    menu_separator();
    std::visit(
        raft::Overloaded{
            [&](const render::NodeTarget& node_target) {
                node_or_selection_menu(style, context, node_target.node, actions);
            },
            [&](const render::EntryTarget& entry_target) { node_menu(style, context, entry_target.node, actions); },
            [&](const render::LinkTarget& link_target) { link_menu(style, world, link_target, actions); },
            [&](const render::MessageTarget& message_target) {
                message_context_menu(style, context, message_target.message, actions);
            },
            [&](const render::ClientTarget& client_target) {
                client_menu(style, view_state, world, client_target.client, actions);
            },
            [&](const render::TimeTarget& time_target) {
                time_context_menu(style, context, time_target.at, view_state.menu->node, actions);
            },
        },
        target);
    why_items(style, context, target, actions);
}

} // namespace

void context_menu(const Style& style, const RunContext& context, Actions& actions) {
    const ViewState& view_state = context.view_state;
    if (context.requests.opens_menu) ImGui::OpenPopup("###menu");
    push_popup_style(style, Popup::Menu);
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    ImGui::SetNextWindowSizeConstraints({0, 0}, screen);
    if (ImGui::BeginPopup("###menu")) {
        // On a phone the menu may not fit beside the clicked item.
        const float max_y = std::max(0.0F, screen.y - ImGui::GetWindowHeight());
        if (ImGui::GetWindowPos().y > max_y || ImGui::GetWindowPos().y < 0) {
            ImGui::SetWindowPos({ImGui::GetWindowPos().x, std::clamp(ImGui::GetWindowPos().y, 0.0F, max_y)});
        }
        if (view_state.menu && view_state.menu->target) {
            target_menu(style, context, *view_state.menu->target, actions);
        } else if (view_state.menu) {
            stage_context_menu(style, context, actions);
            menu_separator();
            membership_items(style, context, actions);
        }
        ImGui::EndPopup();
    }
    pop_popup_style();
}

} // namespace app
