#include "app/play/ui/side_panel/node_tab.h"

#include <algorithm>
#include <span>
#include <vector>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/answer_text.h"
#include "app/play/text/node_text.h"
#include "app/play/text/target_facts.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/labels.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/sim/world.h"
#include "render/logs/log_row.h"
#include "render/scene/format.h"

namespace app {
namespace {

void node_row(const Style& style, const sim::World& world, raft::NodeId node, Actions& actions) {
    const sim::Server& server = world.servers[node];
    const float padding_y = row_padding_y(style, 0);
    ImGui::TableNextRow();
    ImGui::TableNextColumn();
    const std::string name = node_name(node, style.catalog);
    {
        const TextStyle text_style(style, kNormal, render::Weight::Bold);
        if (ImGui::Selectable((name + "###row" + name).c_str(), false, ImGuiSelectableFlags_SpanAllColumns,
                              {0, ImGui::GetTextLineHeight() + 2 * padding_y})) {
            actions.emplace_back(Select{render::NodeTarget{node}});
        }
    }
    const auto cell = [&](const std::string& text, render::Color color) {
        ImGui::TableNextColumn();
        ImGui::SetCursorPosY(ImGui::GetCursorPosY() + padding_y);
        text_colored(text, color);
    };
    const auto number_or_dash = [](bool is_known, auto number) { return is_known ? std::to_string(number) : "–"; };
    const sim::Capabilities capabilities(world);

    const bool has_role = capabilities.knows_role(node) || !server.up;
    cell(has_role ? role_label(style, world, node) : "–", role_text_color(style.theme, server));

    const raft::Term term = server.up ? server.node.current_term : server.disk.current_term;
    cell(number_or_dash(capabilities.knows_term(node), term), style.theme.text);

    const raft::Log& log = server.up ? server.node.log : server.disk.log;
    const std::string length = number_or_dash(capabilities.knows_log(node), log.last_index());
    const bool has_commit = server.up && capabilities.knows(sim::Detail::Commit, node);
    cell(number_or_dash(has_commit, server.node.commit_index) + " / " + length, style.theme.text);

    const bool has_value = server.up && capabilities.knows(sim::Detail::Value, node);
    cell(number_or_dash(has_value, server.node.machine.value), style.theme.text);
}

} // namespace

void cluster_table(const Style& style, const ViewState& view_state, const sim::World& world, Actions& actions) {
    if (view_state.selected) {
        fact_card(style, *view_state.selected, world);
        ImGui::Dummy({0, style.em * 0.6F});
    }
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(style.text("cluster.title"), style.theme.text);
    }
    constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_SizingStretchSame | ImGuiTableFlags_BordersInnerH;
    if (ImGui::BeginTable("###cluster", 5, kFlags)) {
        setup_columns({0.5F, 2.5F, 0.6F, 1.15F, 0.7F});
        {
            const TextStyle text_style(style, kSmall);
            ImGui::TableNextRow();
            for (const std::string_view key :
                 {"cluster.node", "facts.role", "facts.term", "cluster.committed", "facts.value"}) {
                ImGui::TableNextColumn();
                text_colored(style.text(key), style.theme.muted_text);
            }
        }
        for (int node = 0; node < world.node_count(); ++node) {
            const auto id = static_cast<raft::NodeId>(node);
            node_row(style, world, id, actions);
        }
        ImGui::EndTable();
    }
    ImGui::Dummy({0, style.em * 0.4F});
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.text("cluster.hint"), style.theme.muted_text);
}

namespace {

constexpr ImGuiTableFlags kTableFlags = ImGuiTableFlags_SizingStretchSame | ImGuiTableFlags_BordersInnerH;

void node_heading(const Style& style, std::string_view key) {
    ImGui::Dummy({0, style.em * 0.4F});
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    const float width = std::max(ImGui::GetContentRegionAvail().x, style.em * 14);
    text_wrapped(style.text(key), style.theme.muted_text, width);
}

void text_cell(const std::string& text, render::Color color) {
    ImGui::TableNextColumn();
    text_colored(text, color);
}

void header_row(const Style& style, std::initializer_list<std::string_view> names) {
    const TextStyle text_style(style, kSmall);
    ImGui::TableNextRow();
    for (const std::string_view name : names)
        text_cell(std::string(name), style.theme.muted_text);
}

void name_and_role(const Style& style, const sim::World& world, raft::NodeId node) {
    {
        const TextStyle text_style(style, 1.6F, render::Weight::Bold);
        text_colored(node_name(node, style.catalog), style.theme.text);
    }
    ImGui::SameLine(0, style.em * 0.6F);
    const TextStyle text_style(style, kTitle, render::Weight::SemiBold);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() + style.em * 0.33F);
    text_colored(role_label(style, world, node), role_text_color(style.theme, world.servers[node]));
}

// The state on disk survives a crash. Data that a slow disk is still writing does not.
void persistent_state(const Style& style, const sim::World& world, const sim::Server& server) {
    node_heading(style, "node.on_disk");
    fact_table(style, disk_lines(world, server.node.id, style.catalog));
    const std::vector<FactLine> write = disk_write_lines(world, server.node.id, style.catalog);
    if (write.empty()) return;
    node_heading(style, "node.being_written");
    fact_table(style, write);
}

void volatile_state(const Style& style, const sim::World& world, const sim::Server& server) {
    node_heading(style, "node.in_memory");
    fact_table(style, memory_lines(world, server.node.id, style.catalog));
}

void votes(const Style& style, const sim::World& world, const raft::Node& node,
           std::span<const ReasonText> missing_votes) {
    node_heading(style, "node.votes");
    fact_table(style, vote_lines(world, node.id, style.catalog));
    const TextStyle text_style(style, kSmall);
    for (const ReasonText& reason : missing_votes)
        text_wrapped(reason.text, style.theme.muted_text);
}

// Lists the nodes that store the newest entry that the leader knows to be committed.
void committed_entry_holders(const Style& style, const raft::Node& leader) {
    const std::string text = committed_entry_holders_text(leader, style.catalog);
    if (text.empty()) return;
    const TextStyle text_style(style, kSmall);
    text_wrapped(text, style.theme.muted_text);
}

// Lists the client sessions, which detect a repeated request so that it is not applied twice (§8).
void sessions(const Style& style, const raft::StateMachine& machine) {
    if (machine.sessions.empty()) return;
    node_heading(style, "node.sessions");
    if (!ImGui::BeginTable("###sessions", 3, kTableFlags)) return;
    setup_columns({1, 1, 1});
    header_row(style, {style.text("node.client"), style.text("node.last_request"), style.text("node.answer")});
    for (const raft::ClientSession& session : machine.sessions) {
        ImGui::TableNextRow();
        text_cell(std::to_string(session.client), style.theme.text);
        text_cell(std::to_string(session.request), style.theme.text);
        text_cell(std::to_string(session.result), style.theme.text);
    }
    ImGui::EndTable();
}

struct EntryState {
    std::string_view key;
    render::Color color;
};

EntryState state_of(const Style& style, const sim::World& world, raft::NodeId node, const sim::Commitments& commitments,
                    raft::Index index) {
    const std::string_view key = entry_state_key(world, commitments, node, index);
    if (key == "node.uncommitted") return {key, style.theme.muted_text};
    return {key, key == "node.committed_unknown" ? style.theme.text : style.theme.leader_text};
}

// The widths of the columns other than the command. If the state column does not fit, the state is stacked below the
// command in each row.
struct EntryColumns {
    float number_width = 0; // index, term
    float state_width = 0;
    bool stacked = false;
};

EntryColumns columns_of_log(const Style& style, const sim::World& world, const raft::Log& log) {
    float state_width = 0;
    for (const char* key :
         {"node.applied", "node.committed", "node.committed_unknown", "node.uncommitted", "node.covered"})
        state_width = std::max(state_width, text_width(style.text(key)));
    const raft::NodeSet all = raft::NodeSet::first(world.node_count());
    const float command_width =
        log.may_have_configuration()
            ? text_width(command_text(command_of(raft::Configuration{all, all}), style.catalog.names()))
            : 0;
    const TextStyle text_style(style, kSmall);
    const float number_width =
        std::max({text_width(style.text("facts.index")), text_width(style.text("facts.term")), text_width("0000")});
    const float gaps = ImGui::GetStyle().CellPadding.x * 8; // on both sides of four columns
    const float available_width = ImGui::GetContentRegionAvail().x - 2 * number_width - gaps;
    return {.number_width = number_width,
            .state_width = state_width,
            .stacked = available_width < state_width + std::max(command_width, style.em * 5)};
}

void term_cell(const Style& style, raft::Term term, const std::string& text) {
    ImGui::TableNextColumn();
    const float size = style.em * (style.presenting ? kNormal : kSmall);
    const ImVec2 extent{render::term_plate(text, {}, size).width, ImGui::GetTextLineHeight()};
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    render::Scene scene;
    render::draw_term(scene, style.theme, term, text, {extent.x / 2, extent.y / 2}, size);
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::Dummy(extent);
}

// Draws the state in its own cell, or below the command if the columns are stacked.
void draw_entry_state(const Style& style, const EntryState& state, bool stacked) {
    if (stacked) {
        const TextStyle text_style(style, kSmall);
        text_colored(style.text(state.key), state.color);
    } else {
        text_cell(std::string(style.text(state.key)), state.color);
    }
}

void log_row(const Style& style, const sim::World& world, raft::NodeId node, const sim::Commitments& commitments,
             raft::Index index, bool stacked) {
    const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
    const EntryState state = state_of(style, world, node, commitments, index);
    ImGui::TableNextRow();
    text_cell(std::to_string(index), style.theme.muted_text);
    term_cell(style, entry.term, entry.term == 0 ? "?" : std::to_string(entry.term));
    ImGui::TableNextColumn();
    text_colored(ellipsize(command_text(entry.command, style.catalog.names()), ImGui::GetContentRegionAvail().x),
                 style.theme.text);
    draw_entry_state(style, state, stacked);
}

// Draws the row of a snapshot, which replaces the entries that it covers.
void snapshot_row(const Style& style, const sim::World& world, const raft::Snapshot& snapshot, bool stacked) {
    ImGui::TableNextRow();
    text_cell(render::covered_text(snapshot.last_index()), style.theme.muted_text);
    // A snapshot stores only the term of its last entry.
    const std::string up_to = snapshot.last_index() > 1 ? "≤ " : "";
    term_cell(style, snapshot.last_term(),
              snapshot.last_term() == 0 ? "?" : up_to + std::to_string(snapshot.last_term()));
    text_cell(render::snapshot_text(world, snapshot), style.theme.text);
    draw_entry_state(style, {"node.covered", style.theme.leader_text}, stacked);
}

void entry_table(const Style& style, const sim::World& world, const sim::Server& server) {
    node_heading(style, "node.log");
    const raft::Log& log = sim::log_of(server);
    const sim::Commitments commitments(world);
    if (log.last_index() == 0) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text(sim::Capabilities(world).knows_all_entries() ? "node.log_empty" : "node.log_not_told"),
                     style.theme.muted_text);
        return;
    }
    const EntryColumns columns = columns_of_log(style, world, log);
    constexpr ImGuiTableFlags kLogTableFlags = ImGuiTableFlags_SizingFixedFit | ImGuiTableFlags_BordersInnerH;
    if (!ImGui::BeginTable("###log", columns.stacked ? 3 : 4, kLogTableFlags)) return;
    ImGui::TableSetupColumn("", ImGuiTableColumnFlags_WidthFixed, columns.number_width); // index
    ImGui::TableSetupColumn("", ImGuiTableColumnFlags_WidthFixed, columns.number_width); // term
    setup_columns({1});                                                                  // command
    if (!columns.stacked) ImGui::TableSetupColumn("", ImGuiTableColumnFlags_WidthFixed, columns.state_width);
    header_row(style, {style.text("facts.index"), style.text("facts.term"), style.text("facts.command")});
    // The newest entry is on top, because changes happen there.
    ImGuiListClipper clipper;
    const raft::Snapshot& snapshot = sim::snapshot_of(server);
    const raft::Index covered = snapshot.last_index();
    clipper.Begin(static_cast<int>(log.last_index() - covered) + (snapshot ? 1 : 0));
    while (clipper.Step()) {
        for (int row = clipper.DisplayStart; row < clipper.DisplayEnd; ++row) {
            const raft::Index index = log.last_index() - static_cast<raft::Index>(row);
            if (index > covered) {
                log_row(style, world, server.node.id, commitments, index, columns.stacked);
            } else {
                snapshot_row(style, world, snapshot, columns.stacked);
            }
        }
    }
    ImGui::EndTable();
}

} // namespace

void followers_table(const Style& style, const sim::World& world, const raft::Node& leader) {
    if (!ImGui::BeginTable("###followers", 3, kTableFlags)) return;
    setup_columns({1, 2, 2});
    header_row(style, {style.text("node.follower"), "nextIndex", "matchIndex"});
    for (int i = 0; i < world.node_count(); ++i) {
        const auto peer = static_cast<raft::NodeId>(i);
        if (peer == leader.id || !replicates_to(leader, peer)) continue;
        ImGui::TableNextRow();
        text_cell(node_name(peer, style.catalog), style.theme.text);
        const bool knows_next = sim::Capabilities(world).knows(sim::Detail::Next, leader.id);
        text_cell(knows_next ? std::to_string(leader.next_index[peer]) : "–", style.theme.text);
        text_cell(std::to_string(leader.match_index[peer]), style.theme.text);
    }
    ImGui::EndTable();
}

void node_tab_content(const Style& style, const sim::World& world, raft::NodeId id, DetailOrder order,
                      std::span<const ReasonText> missing_votes) {
    const sim::Server& server = world.servers[id];
    const auto role_details = [&] {
        const bool is_candidate = server.up && server.node.role == raft::Role::Candidate;
        if (is_candidate && sim::Capabilities(world).knows(sim::Detail::Votes, id))
            votes(style, world, server.node, missing_votes);
        const bool is_leader = server.up && server.node.role == raft::Role::Leader;
        if (is_leader && sim::Capabilities(world).knows(sim::Detail::Match, id)) {
            node_heading(style, "node.followers");
            followers_table(style, world, server.node);
            committed_entry_holders(style, server.node);
        }
    };
    name_and_role(style, world, id);
    if (order == DetailOrder::RoleFirst) role_details();
    persistent_state(style, world, server);
    if (server.up) volatile_state(style, world, server);
    if (order == DetailOrder::Figure2) role_details();
    if (server.up) sessions(style, server.node.machine);
    entry_table(style, world, server);
}

} // namespace app
