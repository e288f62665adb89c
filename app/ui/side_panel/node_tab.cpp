#include "app/ui/side_panel/node_tab.h"

#include <algorithm>
#include <array>
#include <vector>

#include "app/text/short_text.h"
#include "app/text/thing_text.h"
#include "app/text/why_not_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/fact_table.h"
#include "app/ui/shared/role_label.h"
#include "app/ui/shared/wrapped_text.h"
#include "raft/core/reads.h"
#include "raft/core/replication.h"
#include "raft/sim/commitment.h"
#include "raft/sim/lease.h"
#include "raft/sim/log_of.h"
#include "raft/sim/told_run.h"
#include "raft/sim/writes.h"
#include "raft/why/missing_vote.h"
#include "render/short_words.h"
#include "render/stage/snapshot_picture.h"

namespace app {
namespace {

constexpr ImGuiTableFlags kTable = ImGuiTableFlags_SizingStretchSame | ImGuiTableFlags_BordersInnerH;

void heading(const Style& style, std::string_view key) {
    ImGui::Dummy({0, style.em * 0.4F});
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    const float width = std::max(ImGui::GetContentRegionAvail().x, style.em * 14);
    text_wrapped(style.word(key), style.theme.muted_text, width);
}

void cell(const std::string& words, render::Color color) {
    ImGui::TableNextColumn();
    text(words, color);
}

void header_row(const Style& style, std::initializer_list<std::string_view> names) {
    const TextStyle text_style(style, kSmall);
    ImGui::TableNextRow();
    for (const std::string_view name : names)
        cell(std::string(name), style.theme.muted_text);
}

void name_and_role(const Style& style, const sim::World& world, raft::NodeId node) {
    {
        const TextStyle text_style(style, 1.6F, render::Weight::Bold);
        text(node_name(node, style.words), style.theme.text);
    }
    ImGui::SameLine(0, style.em * 0.6F);
    const TextStyle text_style(style, kTitle, render::Weight::SemiBold);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() + style.em * 0.33F);
    text(role_label(style, world, node), role_text_color(style.theme, world.servers[node]));
}

std::vector<FactLine> disk_lines(const Style& style, const raft::Disk& disk) {
    std::vector<FactLine> lines{
        {"currentTerm", std::to_string(disk.current_term)},
        {"votedFor", node_name(disk.voted_for, style.words)},
        {"log[]",
         style.words.fill("node.entries", {{"count", std::to_string(sim::count_entries(disk.log, disk.snapshot))}})}};
    if (disk.snapshot) {
        lines.insert(lines.end() - 1,
                     {std::string(style.word("facts.snapshot")), render::covered_text(disk.snapshot.last_index())});
    }
    return lines;
}

// If another program recorded the run, some values may be unknown: leave them out.
void remove_unknown(const sim::World& world, raft::NodeId node, std::vector<FactLine>& lines) {
    std::erase_if(lines, [&](const FactLine& line) {
        if (line.name == "currentTerm") return !sim::is_state_known(world, node);
        if (line.name == "votedFor") return !sim::is_known(world, sim::Detail::VotedFor, node);
        return line.name == "log[]" && !sim::is_log_known(world, node);
    });
}

// The state on disk survives a crash. What a slow disk is still writing does not.
void persistent_state(const Style& style, const sim::World& world, const sim::Server& server) {
    heading(style, "node.on_disk");
    std::vector<FactLine> on_disk = disk_lines(style, server.disk);
    remove_unknown(world, server.node.id, on_disk);
    fact_table(style, on_disk);
    const sim::DiskWrite* write = sim::write_under_way(world, server.node.id);
    if (write == nullptr) return;
    heading(style, "node.being_written");
    std::vector<FactLine> lines = disk_lines(style, write->what);
    lines.push_back(
        {std::string(style.word("node.written")),
         write->due == sim::kNever
             ? std::string(style.word("node.written_by_hand"))
             : style.words.fill("node.written_at", {{"seconds", render::seconds(write->due, 3)},
                                                    {"left", render::milliseconds(write->due - world.now)}})});
    if (const sim::DiskWrite* next = sim::write_that_waits(world, server.node.id)) {
        lines.push_back(
            {std::string(style.word("node.written_next")),
             style.words.fill(next->what.snapshot ? "facts.disk_with_snapshot" : "facts.disk",
                              {{"term", std::to_string(next->what.current_term)},
                               {"count", std::to_string(sim::count_entries(next->what.log, next->what.snapshot))}})});
    }
    fact_table(style, lines);
}

void volatile_state(const Style& style, const sim::World& world, const sim::Server& server) {
    heading(style, "node.in_memory");
    const raft::Node& node = server.node;
    std::vector<FactLine> lines;
    const auto add = [&](sim::Detail detail, std::string_view name, const std::string& value) {
        if (sim::is_known(world, detail, node.id)) lines.push_back({std::string(name), value});
    };
    add(sim::Detail::Commit, "commitIndex", std::to_string(node.commit_index));
    add(sim::Detail::Applied, "lastApplied", std::to_string(node.last_applied));
    add(sim::Detail::Value, style.word("facts.value"), std::to_string(node.machine.value));
    add(sim::Detail::Leader, style.word("facts.leader"), node_name(node.leader, style.words));
    if (hands_over(node)) {
        lines.push_back({std::string(style.word("facts.hands_over_to")), node_name(node.handing_over.to, style.words)});
    }
    // Each node follows the newest members in its log. Where all nodes are members there is nothing to tell.
    const raft::Configuration all{raft::NodeSet::first(world.node_count()), {}};
    if (node.configuration != all || sim::configuration_of(world) != all) {
        lines.push_back({std::string(style.word("facts.members")), command_text(command_of(node.configuration))});
    }
    if (server.timer_due != sim::kNever && !server.paused) {
        const bool is_leader = server.timer == raft::Timer::Heartbeat;
        const sim::Time left = std::max<sim::Time>(0, server.timer_due - world.now);
        const sim::Time whole = server.timer_due - server.timer_armed;
        lines.push_back({std::string(style.word(is_leader ? "node.heartbeat_in" : "node.timeout_in")),
                         style.words.fill("node.left_of", {{"left", render::milliseconds(left)},
                                                           {"whole", render::milliseconds(whole)}})});
    }
    if (server.clock != 100) {
        lines.push_back({std::string(style.word("node.clock")), std::to_string(server.clock) + " %"});
    }
    if (node.role == raft::Role::Leader && sim::has_lease(world, node.id) && raft::trusts_lease(node)) {
        lines.push_back({std::string(style.word("node.lease")),
                         render::milliseconds(sim::end_of_lease(world, node.id) - world.now)});
    }
    const bool needs_it = node.receiving.snapshot.last_index() > node.commit_index;
    if (node.receiving.next_part > 1 && node.receiving.peer == node.leader && needs_it) {
        lines.push_back({std::string(style.word("node.parts")),
                         style.words.fill("node.parts_of", {{"count", std::to_string(node.receiving.next_part - 1)},
                                                            {"all", std::to_string(node.options.snapshot_parts)}})});
    }
    if (!node.reads.waiting.empty()) {
        lines.push_back({std::string(style.word("node.reads")), std::to_string(node.reads.waiting.size())});
    }
    if (!server.backlog.empty()) {
        lines.push_back({std::string(style.word("node.backlog")), std::to_string(server.backlog.size())});
    }
    if (const std::size_t held = sim::messages_held(world, node.id); held > 0) {
        lines.push_back({std::string(style.word("node.held")), std::to_string(held)});
    }
    fact_table(style, lines);
}

std::string names_or_none(raft::NodeSet nodes) {
    return nodes.empty() ? "–" : spaced_names(nodes);
}

void votes(const Style& style, const sim::World& world, const raft::Node& node) {
    heading(style, "node.votes");
    std::vector<FactLine> lines{{std::string(style.word("node.granted")), names_or_none(node.votes_granted)},
                                {std::string(style.word("node.refused")), names_or_none(node.votes_refused)}};
    for (const raft::NodeSet members : {node.configuration.old_members, node.configuration.members}) {
        if (members.empty()) continue;
        const bool are_all = members.size() == world.node_count() && !node.configuration.is_joint();
        lines.push_back(
            {std::string(style.word("node.needed")),
             style.words.fill(are_all ? "node.of" : "node.of_members",
                              {{"count", std::to_string(raft::majority_of(members.size()))},
                               {"nodes", are_all ? std::to_string(members.size()) : spaced_names(members)}})});
    }
    fact_table(style, lines);
    std::vector<why::Condition> needs;
    const why::Claim leads = why::Leads{node.id};
    if (!world.config.told) {
        needs.push_back(why::votes_so_far(world, node)); // a panel is drawn in every frame, so nothing is played on
    } else if (why::makes_sense(leads, world)) {
        needs = why::conditions_of(leads, world);
    }
    for (const why::Condition& need : needs) {
        const bool lacks = need.need == why::Need::HasVotes && !need.without.empty();
        if (!lacks) continue;
        const TextStyle text_style(style, kSmall);
        text_wrapped(hindrances_text(need, style.words), style.theme.muted_text);
    }
}

// The nodes that store the newest entry that the leader knows to be committed.
void nodes_with_committed(const Style& style, const raft::Node& leader) {
    if (leader.commit_index == 0) return;
    const raft::NodeSet holders = raft::copies_of(leader, leader.commit_index);
    // the leader learned this commit index while it was a follower
    if (!leader.configuration.quorum(holders).is_reached()) return;
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.words.fill("node.carried",
                                  {{"index", std::to_string(leader.commit_index)}, {"nodes", spaced_names(holders)}}),
                 style.theme.muted_text);
}

// By these sessions a repeated request is recognised and not applied twice (§8).
void sessions(const Style& style, const raft::StateMachine& machine) {
    if (machine.sessions.empty()) return;
    heading(style, "node.sessions");
    if (!ImGui::BeginTable("###sessions", 3, kTable)) return;
    set_up_columns({1, 1, 1});
    header_row(style, {style.word("node.client"), style.word("node.last_request"), style.word("node.answer")});
    for (const raft::ClientSession& session : machine.sessions) {
        ImGui::TableNextRow();
        cell(std::to_string(session.client), style.theme.text);
        cell(std::to_string(session.request), style.theme.text);
        cell(std::to_string(session.result), style.theme.text);
    }
    ImGui::EndTable();
}

struct EntryState {
    std::string_view key;
    render::Color color;
};

EntryState state_of(const Style& style, const sim::World& world, raft::NodeId node, const sim::Commitments& commitments,
                    raft::Index index) {
    const sim::Server& server = world.servers[node];
    const bool knows_applied = sim::is_known(world, sim::Detail::Applied);
    if (knows_applied && server.up && index <= server.node.last_applied)
        return {"node.applied", style.theme.leader_text};
    switch (commitments.of(server.node.id, index)) {
        case sim::Commitment::Known: return {"node.committed", style.theme.leader_text};
        case sim::Commitment::NotKnownHere: return {"node.committed_unknown", style.theme.text};
        case sim::Commitment::No: break;
    }
    return {"node.uncommitted", style.theme.muted_text};
}

// Widths of the columns beside that of the commands. If the state does not fit, it is shown below the command in each
// row.
struct LogColumns {
    float number = 0; // index, term
    float state = 0;
    bool folded = false;
};

LogColumns columns_of_log(const Style& style, const sim::World& world, const raft::Log& log) {
    float state = 0;
    for (const char* key :
         {"node.applied", "node.committed", "node.committed_unknown", "node.uncommitted", "node.covered"})
        state = std::max(state, text_width(style.word(key)));
    const raft::NodeSet all = raft::NodeSet::first(world.node_count());
    const float command =
        log.may_have_members() ? text_width(command_text(command_of(raft::Configuration{all, all}))) : 0;
    const TextStyle text_style(style, kSmall);
    const float number =
        std::max({text_width(style.word("facts.index")), text_width(style.word("facts.term")), text_width("0000")});
    const float gaps = ImGui::GetStyle().CellPadding.x * 8;
    const float room = ImGui::GetContentRegionAvail().x - 2 * number - gaps;
    return {.number = number, .state = state, .folded = room < state + std::max(command, style.em * 5)};
}

void log_row(const Style& style, const sim::World& world, raft::NodeId node, const sim::Commitments& commitments,
             raft::Index index, bool folded) {
    const raft::Entry& entry = sim::log_of(world.servers[node]).at(index);
    const EntryState state = state_of(style, world, node, commitments, index);
    ImGui::TableNextRow();
    cell(std::to_string(index), style.theme.muted_text);
    cell(entry.term == 0 ? "?" : std::to_string(entry.term), render::term_colors(style.theme, entry.term).ink);
    ImGui::TableNextColumn();
    text(shortened(command_text(entry.command), ImGui::GetContentRegionAvail().x), style.theme.text);
    if (!folded) return cell(std::string(style.word(state.key)), state.color);
    const TextStyle text_style(style, kSmall);
    text(style.word(state.key), state.color);
}

// What stands in place of the entries that it covers.
void snapshot_row(const Style& style, const sim::World& world, const raft::Snapshot& snapshot, bool folded) {
    ImGui::TableNextRow();
    cell(render::covered_text(snapshot.last_index()), style.theme.muted_text);
    const std::string up_to = snapshot.last_index() > 1 ? "≤ " : ""; // it knows only the term of its last entry
    cell(snapshot.last_term() == 0 ? "?" : up_to + std::to_string(snapshot.last_term()),
         render::term_colors(style.theme, snapshot.last_term()).ink);
    cell(render::snapshot_text(world, snapshot), style.theme.text);
    if (!folded) return cell(std::string(style.word("node.covered")), style.theme.leader_text);
    const TextStyle text_style(style, kSmall);
    text(style.word("node.covered"), style.theme.leader_text);
}

void log_table(const Style& style, const sim::World& world, const sim::Server& server) {
    heading(style, "node.log");
    const raft::Log& log = sim::log_of(server);
    const sim::Commitments commitments(world);
    if (log.last_index() == 0) {
        const TextStyle text_style(style, kSmall);
        const bool is_member = sim::configuration_of(world).contains(server.node.id);
        const std::string_view empty = is_member ? "node.log_empty" : "node.log_empty_outside";
        text_wrapped(style.word(world.config.told ? "node.log_not_told" : empty), style.theme.muted_text);
        return;
    }
    const LogColumns columns = columns_of_log(style, world, log);
    constexpr ImGuiTableFlags kLogTable = ImGuiTableFlags_SizingFixedFit | ImGuiTableFlags_BordersInnerH;
    if (!ImGui::BeginTable("###log", columns.folded ? 3 : 4, kLogTable)) return;
    for (int i = 0; i < 2; ++i)
        ImGui::TableSetupColumn("", ImGuiTableColumnFlags_WidthFixed, columns.number);
    set_up_columns({1});
    if (!columns.folded) ImGui::TableSetupColumn("", ImGuiTableColumnFlags_WidthFixed, columns.state);
    header_row(style, {style.word("facts.index"), style.word("facts.term"), style.word("facts.command")});
    // The newest entry is on top, because changes happen there.
    ImGuiListClipper rows;
    const raft::Snapshot& snapshot = sim::snapshot_of(server);
    const raft::Index covered = snapshot.last_index();
    rows.Begin(static_cast<int>(log.last_index() - covered) + (snapshot ? 1 : 0));
    while (rows.Step()) {
        for (int row = rows.DisplayStart; row < rows.DisplayEnd; ++row) {
            const raft::Index index = log.last_index() - static_cast<raft::Index>(row);
            if (index > covered) {
                log_row(style, world, server.node.id, commitments, index, columns.folded);
            } else {
                snapshot_row(style, world, snapshot, columns.folded);
            }
        }
    }
    ImGui::EndTable();
}

} // namespace

void followers_table(const Style& style, const sim::World& world, const raft::Node& leader) {
    if (!ImGui::BeginTable("###followers", 3, kTable)) return;
    set_up_columns({1, 2, 2});
    header_row(style, {style.word("node.follower"), "nextIndex", "matchIndex"});
    for (int i = 0; i < world.node_count(); ++i) {
        const auto peer = static_cast<raft::NodeId>(i);
        if (peer == leader.id || !reaches(leader, peer)) continue;
        ImGui::TableNextRow();
        cell(node_name(peer, style.words), style.theme.text);
        const bool knows_next = sim::is_known(world, sim::Detail::Next, leader.id);
        cell(knows_next ? std::to_string(leader.next_index[peer]) : "–", style.theme.text);
        cell(std::to_string(leader.match_index[peer]), style.theme.text);
    }
    ImGui::EndTable();
}

void node_tab_content(const Style& style, const sim::World& world, raft::NodeId id, DetailOrder order) {
    const sim::Server& server = world.servers[id];
    const auto role_details = [&] {
        const bool is_candidate = server.up && server.node.role == raft::Role::Candidate;
        if (is_candidate && sim::is_known(world, sim::Detail::Votes, id)) votes(style, world, server.node);
        const bool is_leader = server.up && server.node.role == raft::Role::Leader;
        if (is_leader && sim::is_known(world, sim::Detail::Match, id)) {
            heading(style, "node.followers");
            followers_table(style, world, server.node);
            nodes_with_committed(style, server.node);
        }
    };
    name_and_role(style, world, id);
    if (order == DetailOrder::RoleFirst) role_details();
    persistent_state(style, world, server);
    if (server.up) volatile_state(style, world, server);
    if (order == DetailOrder::AsInThePaper) role_details();
    if (server.up) sessions(style, server.node.machine);
    log_table(style, world, server);
}

} // namespace app
