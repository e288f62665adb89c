#include "render/stage/cluster_logs.h"

#include <algorithm>
#include <iterator>

#include "raft/sim/capabilities.h"
#include "raft/sim/cuts.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"
#include "render/stage/message_card.h"
#include "render/stage/tally_picture.h"

namespace render {
namespace {

// In em.
constexpr float kLegendHeight = 1.4F;
constexpr float kMaxStagePitch = 3.9F; // the largest distance between two rows
constexpr float kMinRoomyPitch = 1.9F; // the legend and the kept pictures are left out if rows would be closer
constexpr float kKeptLabelHeight = 1.6F;
constexpr float kKeptCellSize = 1.3F;
constexpr float kKeptPadding = 0.35F; // inside the frame of a kept picture, and between two frames

// A log with more entries than this counts as long.
constexpr raft::Index kMaxShortLog = 4;

// Returns whether there is a leader, and it sends its entries to this node.
bool is_follower_of(const raft::Node* leader, raft::NodeId node) {
    return leader != nullptr && leader->id != node && replicates_to(*leader, node);
}

// Returns whether the leader has moved the nextIndex of a running follower back to an entry of an earlier term.
bool has_backed_up(const sim::World& world) {
    const std::optional<raft::NodeId> id = sim::current_leader(world);
    if (!id || !sim::Capabilities(world).knows_all_events()) return false;
    const raft::Node& leader = world.servers[*id].node;
    return std::ranges::any_of(world.servers, [&](const sim::Server& follower) {
        const raft::Index next = leader.next_index[follower.node.id];
        return follower.up && is_follower_of(&leader, follower.node.id) && next <= leader.log.last_index() &&
               leader.log.term_at(next) < leader.current_term;
    });
}

// Returns whether logs need a repair, and no partition keeps the leader from it.
bool is_repairing(const sim::World& world) {
    return (sim::first_conflict(world) > 0 || has_backed_up(world)) && sim::groups_of(world).count == 1;
}

bool has_card_about_replication(const View& view) {
    if (view.message_card == nullptr) return false;
    const raft::Body& body = view.message_card->message.body;
    return raft::entries_sent_by(body) || raft::is_replication_reply(body);
}

// Returns the leader whose matchIndex and nextIndex the table shows, or null. A lesson says when it wants them. Outside
// lessons they appear during a repair, while a node is selected, and beside a message that uses them. Of several
// leaders, the one that is selected or pointed at counts, and otherwise the one with the highest term.
const raft::Node* leader_with_progress(const sim::World& world, const View& view) {
    const bool has_selected_node = view.selected && std::holds_alternative<NodeTarget>(*view.selected);
    const bool is_wanted = view.step ? view.step->marks.match_index
                                     : has_selected_node || is_repairing(world) || has_card_about_replication(view);
    std::optional<raft::NodeId> leader = sim::leader_even_if_paused(world);
    if (!is_wanted || !leader || world.node_count() == 1) return nullptr;
    for (const sim::Server& server : world.servers) {
        const Target target = NodeTarget{server.node.id};
        const bool is_chosen =
            view.step ? is_highlighted(view, server.node.id, NodePart::Node) : view.selected == target;
        if (is_chosen && displayed_role_of(server) == DisplayedRole::Leader) leader = server.node.id;
    }
    return sim::Capabilities(world).knows(sim::Detail::Match, *leader) ? &world.servers[*leader].node : nullptr;
}

// Long logs that a lesson begins with are there for their terms, so their commands would only distract.
bool table_has_commands(const StageCanvas& canvas) {
    const bool starts_with_empty_logs = canvas.world.config.disks.empty();
    return !canvas.view.step || starts_with_empty_logs || newest_index(canvas.world) <= kMaxShortLog;
}

// Sets the text after the row's entries: why some are gone, that the log is empty, or the number of copies.
void add_remark(const StageCanvas& canvas, LogRow& row) {
    const raft::NodeId node = row.node.node;
    const bool is_removal_in_background = row.removed.is_dimmed && canvas.view.dim_rest;
    if (row.removed.last > 0 && !is_removal_in_background) {
        // The remark follows the new entry, so it says which one it means.
        const std::string command = row.removed.entry_at(row.removed.first).command;
        const bool is_single = row.removed.first == row.removed.last;
        if (row.removed.is_overwritten && is_single && !command.empty() && table_has_commands(canvas)) {
            row.remarks.push_back(
                {canvas.catalog.fill("logs.overwritten_entry", {{"op", command}}), canvas.theme.trouble_text});
        }
        const char* const key = row.removed.is_overwritten ? "logs.overwritten" : "logs.lost";
        row.remarks.push_back({std::string(canvas.catalog.get(key)), canvas.theme.trouble_text});
    } else if (row.last == 0 && canvas.is_highlighted(node, NodePart::Log)) {
        row.remarks.push_back({std::string(canvas.catalog.get("stage.empty_log")), canvas.theme.text});
    } else {
        for (std::string& text : replica_count_texts(canvas, node))
            row.remarks.push_back({std::move(text), canvas.theme.leader_text});
    }
}

std::vector<LogRow> cluster_log_rows(const StageCanvas& canvas, const raft::Node* leader) {
    std::vector<LogRow> rows;
    rows.reserve(canvas.world.servers.size());
    for (raft::NodeId node = 0; node < canvas.world.node_count(); ++node) {
        LogRow& row = rows.emplace_back(log_row_of(canvas.world, canvas.view, node));
        add_remark(canvas, row);
        if (!is_follower_of(leader, node)) continue;
        row.match_index = leader->match_index[node];
        if (sim::Capabilities(canvas.world).knows(sim::Detail::Next)) row.next_index = leader->next_index[node];
    }
    return rows;
}

// Adds each node's currentTerm, votedFor and commitIndex, and its value if that is wanted. The headers have the names
// of Figure 2 if these leave space for the entries.
void add_variables(const sim::World& world, const View& view, bool with_value, std::vector<LogRow>& rows,
                   LogTableOptions& options) {
    // In em.
    constexpr float kWidthWithFullNames = 23;
    constexpr float kWidthPerEntry = 1.5F;
    constexpr raft::Index kMinEntries = 7;
    const float entries_width = kWidthPerEntry * static_cast<float>(std::max(kMinEntries, newest_index(world)));
    if (!with_value && options.area.width >= (kWidthWithFullNames + entries_width) * view.font_size) {
        options.headers = {"currentTerm", "votedFor", "commitIndex"};
    } else {
        for (const char* key : {"logs.term", "logs.vote", "logs.commit"})
            options.headers.emplace_back(view.catalog->get(key));
    }
    if (with_value) options.headers.emplace_back(view.catalog->get("logs.value"));

    const sim::Capabilities known(world);
    const std::vector<NodeVariables> variables = variables_of(world);
    for (LogRow& row : rows) {
        const raft::NodeId node = row.node.node;
        const NodeVariables& now = variables[node];
        const NodeVariables& before = node < view.variables_before_step.size() ? view.variables_before_step[node] : now;
        const auto add_field = [&](bool is_known, const std::string& text, bool has_changed) {
            row.fields.push_back(
                {is_known ? text : "", row.is_dimmed ? view.theme->muted_text : view.theme->text, has_changed});
        };
        const bool has_voted = now.voted_for != raft::kNobody;
        const bool has_new_term = now.current_term != before.current_term;
        const bool is_up = world.servers[node].up; // a crash loses the volatile variables
        add_field(known.knows_term(node), std::to_string(now.current_term), has_new_term);
        add_field(known.knows_term(node) && known.knows(sim::Detail::VotedFor, node),
                  has_voted ? world.config.names.brief(now.voted_for) : "–",
                  now.voted_for != before.voted_for || (has_voted && has_new_term));
        add_field(is_up && known.knows(sim::Detail::Commit, node), std::to_string(now.commit_index),
                  now.commit_index != before.commit_index);
        if (with_value) add_field(is_up, std::to_string(now.value), now.value != before.value);
    }
}

// Adds the numbers that a step of a lesson asks for.
void add_marks_of_step(const StageCanvas& canvas, const raft::Node* leader, std::vector<LogRow>& rows,
                       std::vector<std::string>& headers) {
    const bool has_commit_index = canvas.view.step->marks.commit_index && !canvas.view.shows_variables;
    if (leader != nullptr) {
        headers.emplace_back(canvas.catalog.get("logs.next"));
        headers.emplace_back(canvas.catalog.get("logs.match"));
    }
    if (has_commit_index) headers.emplace_back(canvas.catalog.get("logs.commit"));
    for (LogRow& row : rows) {
        const sim::Server& server = canvas.world.servers[row.node.node];
        const Color color = (row.is_dimmed ? canvas.themes.dimmed : canvas.themes.normal).text;
        const auto add_field = [&](bool has_value, raft::Index index) {
            row.fields.push_back({has_value ? std::to_string(index) : "", color});
        };
        if (leader != nullptr) {
            const bool is_follower = is_follower_of(leader, row.node.node);
            add_field(is_follower, row.next_index);
            add_field(is_follower, row.match_index);
        }
        if (has_commit_index) add_field(server.up, server.node.commit_index);
    }
}

// Adds the row that the card draws, outlines the receiver's cell, and keeps the compared entries in view.
void add_message_row(const StageCanvas& canvas, const MessageCard& card, std::vector<LogRow>& rows) {
    LogRow message = message_row_of(card, canvas.themes.normal, canvas.catalog.names());
    const raft::Index compared = card.comparison->receiver_index;
    rows[card.message.to].outline = {compared, message.outline.color};
    const raft::Index named = std::max<raft::Index>(1, card.comparison->named.index);
    rows.front().focus = compared == 0 ? named : std::min(named, compared);
    rows.push_back(std::move(message));
}

// The legend explains only the markers that the table shows at the moment.
std::vector<LegendItem> legend_of(const StageCanvas& canvas, const raft::Node* leader) {
    const sim::World& world = canvas.world;
    std::vector<LegendItem> legend;
    if (leader != nullptr && newest_index(world) > 0) {
        const std::string name = world.config.names.of(leader->id);
        legend.push_back({LogMarker::Match, canvas.catalog.fill("logs.match_of", {{"leader", name}})});
        if (sim::Capabilities(world).knows(sim::Detail::Next))
            legend.push_back({LogMarker::Next, canvas.catalog.fill("logs.next_of", {{"leader", name}})});
    }
    const bool has_authoritative_log = sim::leader_even_if_paused(world) || world.committed.index > 0;
    if (!canvas.view.step && has_authoritative_log && sim::first_conflict(world) > 0)
        legend.push_back({LogMarker::Conflict, std::string(canvas.catalog.get("logs.name_conflict"))});
    return legend;
}

// --- Kept pictures: small copies of the logs from earlier steps of a lesson ---

float kept_logs_height(int nodes, float em) {
    return (kKeptLabelHeight + kKeptCellSize * static_cast<float>(nodes) + kKeptPadding) * em;
}

void draw_kept_picture(const StageCanvas& canvas, const KeptLogs& kept, Rect frame, float cell_width) {
    const Theme& theme = canvas.theme;
    const float em = canvas.view.font_size;
    const float text_size = (canvas.view.presenting ? kNormalText : kSmallText) * em;
    const Stroke border = kept.is_current ? Stroke{theme.text, 0.12F * em} : Stroke{theme.border, 1};
    canvas.scene.shapes.emplace_back(Box{frame, 0.4F * em, theme.surface, border});
    write_centered(canvas.scene, {frame.center().x, frame.y + kKeptLabelHeight * em / 2}, kept.label,
                   {text_size, Weight::SemiBold, Align::Center, theme.text});
    Rect cell{0, frame.y + kKeptLabelHeight * em, cell_width, kKeptCellSize * em};
    for (const std::vector<raft::Term>& log : kept.logs) {
        cell.x = frame.x + kKeptPadding * em;
        for (const raft::Term term : log) {
            draw_entry(canvas.scene, theme, {term}, grown(cell, -0.06F * em), text_size);
            cell.x += cell.width;
        }
        cell.y += cell.height;
    }
}

// Each picture has its place from the start, so that none moves when the next one appears.
void draw_kept_logs(const StageCanvas& canvas, Rect area) {
    constexpr float kMaxWidth = 7; // em
    constexpr std::size_t kMinColumns = 3;
    const std::vector<KeptLogs>& pictures = canvas.view.kept_logs;
    const float em = canvas.view.font_size;
    const float pitch = std::min(kMaxWidth * em, area.width / static_cast<float>(pictures.size()));
    Rect frame{area.x, area.y, pitch - kKeptPadding * em, area.height};
    for (const KeptLogs& kept : pictures) {
        std::size_t columns = kMinColumns;
        for (const std::vector<raft::Term>& log : kept.logs)
            columns = std::max(columns, log.size());
        const float cell_width = (frame.width - 2 * kKeptPadding * em) / static_cast<float>(columns);
        if (!kept.logs.empty()) draw_kept_picture(canvas, kept, frame, cell_width);
        frame.x += pitch;
    }
}

// Draws the table onto the stage. Its nodes get no hit areas, because the nodes on the ring have those.
LogGrid add_table(const StageCanvas& canvas, std::span<const LogRow> rows, const LogTableOptions& options) {
    Scene& stage = canvas.scene;
    const Rect stage_area = stage.area;
    const auto earlier_hits = std::ssize(stage.hits);
    LogTable table = log_table(rows, canvas.view, canvas.themes, options, std::move(stage));
    stage = std::move(table.scene);
    stage.area = stage_area;
    const auto is_node = [](const HitArea& hit) { return std::holds_alternative<NodeTarget>(hit.target); };
    stage.hits.erase(std::remove_if(stage.hits.begin() + earlier_hits, stage.hits.end(), is_node), stage.hits.end());
    return std::move(table.grid);
}

} // namespace

float cluster_logs_height(int nodes, float pitch, float em) {
    return log_table_height(nodes, pitch, em) + kLegendHeight * em;
}

LogGrid draw_cluster_logs(const StageCanvas& canvas, Rect area, float bottom) {
    const sim::World& world = canvas.world;
    const View& view = canvas.view;
    const int nodes = world.node_count();
    const float em = view.font_size;

    // The table, its legend and the kept pictures are stacked in the middle of the area.
    const float min_height = cluster_logs_height(nodes, kMinRoomyPitch, em);
    const bool has_kept = !view.kept_logs.empty() && area.height >= min_height + kept_logs_height(nodes, em);
    const float kept_height = has_kept ? kept_logs_height(nodes, em) : 0;
    const float height = std::min(area.height - kept_height, cluster_logs_height(nodes, kMaxStagePitch, em));
    Rect table_area{area.x, area.center().y - (height + kept_height) / 2, area.width, height};
    const Rect kept_area{area.x, table_area.bottom(), area.width, kept_height};
    table_area.height = std::min(height, bottom - table_area.y);
    if (table_area.height < 2 * em || table_area.width < 4 * em) return {};

    const raft::Node* leader = leader_with_progress(world, view);
    // The markers of matchIndex and nextIndex need the legend, which names their leader. A tight table has both only if
    // a lesson asks for them.
    const bool has_legend =
        table_area.height >= min_height || (view.step && leader != nullptr && view.message_card == nullptr);
    if (!has_legend) leader = nullptr;
    const float legend_height = has_legend ? kLegendHeight * em : 0;
    std::vector<LogRow> rows = cluster_log_rows(canvas, leader);
    LogTableOptions options{.area = {area.x, table_area.y, area.width, table_area.height - legend_height},
                            .from = view.logs_from,
                            .large = table_area.height > cluster_logs_height(nodes, kRowPitch, em) + 1,
                            .has_markers = has_legend,
                            .commands = table_has_commands(canvas) ? Commands::AllOrPreferred : Commands::None,
                            .committed = world.committed.index,
                            .fills_area = true};
    // Above a lesson's card, the rows need the space that is otherwise kept for a bar.
    if (view.step && view.message_card != nullptr && !has_legend && world.committed.index == 0)
        options.committed.reset();
    if (view.shows_variables) add_variables(world, view, /*with_value=*/false, rows, options);
    options.required_fields = options.headers.size();
    if (view.step) add_marks_of_step(canvas, leader, rows, options.headers);
    if (view.message_card != nullptr && view.message_card->comparison) {
        add_message_row(canvas, *view.message_card, rows);
        options.detached_rows = 1;
    }
    LogGrid grid = add_table(canvas, rows, options);
    canvas.scene.logs.area = table_area;
    if (has_legend) {
        draw_log_legend(canvas.scene, view, legend_of(canvas, leader),
                        {area.x, options.area.bottom(), area.width, legend_height});
    }
    if (has_kept && kept_area.bottom() <= bottom + 1) draw_kept_logs(canvas, kept_area);
    return grid;
}

Scene challenge_log_table(const sim::World& world, const View& view, Rect area) {
    // Logs that a challenge begins with are given by their terms, so their commands mean nothing.
    const bool has_commands = world.config.disks.empty();
    std::vector<LogRow> rows;
    rows.reserve(world.servers.size());
    for (const sim::Server& server : world.servers)
        rows.push_back(log_row_of(world, view, server.node.id));
    LogTableOptions options{.area = area,
                            .large = true,
                            .centered = true,
                            .has_markers = false,
                            .commands = has_commands ? Commands::AllOrPreferred : Commands::None,
                            .committed = world.committed.index};
    add_variables(world, view, has_commands, rows, options);
    return log_table(rows, view, stage_themes(view, world), options).scene;
}

} // namespace render
