#include "render/log_view.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "raft/sim/capabilities.h"
#include "render/format.h"
#include "render/stage/annotations.h"
#include "render/stage/node_picture.h"
#include "render/stage/tally_picture.h"

namespace render {
namespace {

// Returns null if there is no leader, or if an imported trace does not report its match_index.
const raft::Node* leader_with_progress(const sim::World& world) {
    const std::optional<raft::NodeId> leader = sim::leader_even_if_paused(world);
    return leader && sim::Capabilities(world).knows(sim::Detail::Match) ? &world.servers[*leader].node : nullptr;
}

// A lesson that explains one of the two indexes compares it with the other.
bool shows_progress(const View& view) {
    return view.shows_mark("matchIndex") || view.shows_mark("nextIndex");
}

// The terms of nodes matter unless a lesson's step is only about entries.
bool shows_terms(const View& view) {
    return !view.narration || !highlights_logs(view);
}

std::vector<LogRow> rows_of(const sim::World& world, const View& view) {
    std::vector<LogRow> rows;
    rows.reserve(world.servers.size());
    const raft::Node* leader = shows_progress(view) ? leader_with_progress(world) : nullptr;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        LogRow& row = rows.emplace_back(log_row_of(world, view, node));
        if (leader == nullptr || leader->id == node || !replicates_to(*leader, node)) continue;
        row.match_index = leader->match_index[node];
        if (has_log_marker(world, LogMarker::Next)) row.next_index = leader->next_index[node];
    }
    return rows;
}

// Returns the headers.
std::vector<std::string> add_fields(std::vector<LogRow>& rows, const sim::World& world, const View& view,
                                    const StageThemes& themes) {
    const sim::Capabilities capabilities(world);
    std::vector<std::string> headers;
    const auto add = [&](std::string_view key, const auto& text_of) {
        headers.emplace_back(view.catalog->get(key));
        for (LogRow& row : rows) {
            row.fields.push_back({text_of(world.servers[row.node.node], row.node.node),
                                  (row.is_dimmed ? themes.dimmed : themes.normal).text});
        }
    };
    const auto number_if = [](bool is_known, std::uint64_t number) { return is_known ? std::to_string(number) : "–"; };
    if (shows_terms(view)) {
        add("logs.term", [&](const sim::Server& server, raft::NodeId node) {
            return number_if(capabilities.knows_term(node), server.node.current_term);
        });
    }
    if (view.shows_mark("commitIndex")) {
        add("logs.commit", [&](const sim::Server& server, raft::NodeId node) {
            return number_if(server.up && capabilities.knows(sim::Detail::Commit, node), server.node.commit_index);
        });
    }
    const raft::Node* leader = leader_with_progress(world);
    if (leader == nullptr || !shows_progress(view)) return headers;
    const auto follows = [&](raft::NodeId node) { return leader->id != node && replicates_to(*leader, node); };
    add("logs.match", [&](const sim::Server&, raft::NodeId node) {
        return follows(node) ? std::to_string(leader->match_index[node]) : "";
    });
    add("logs.next", [&](const sim::Server&, raft::NodeId node) {
        return follows(node) ? number_if(capabilities.knows(sim::Detail::Next), leader->next_index[node]) : "";
    });
    return headers;
}

// In a lesson, the facts of a violation stand beside their rows instead of in a caption.
LogNote remark_of(const LogRow& row, const View& view) {
    for (const ViolationMarks::Fact& fact : view.violation.facts) {
        if (view.narration && !fact.targets.empty() && sim::node_of(fact.targets.front()) == row.node.node)
            return {fact.text, view.theme->text};
    }
    if (row.removed.count > 0 && !(row.removed.is_dimmed && view.dim_rest)) {
        return {std::string(view.catalog->get(row.removed.is_overwritten ? "logs.overwritten" : "logs.lost")),
                view.theme->trouble_text};
    }
    return {row.last == 0 ? std::string(view.catalog->get("stage.empty_log")) : "", view.theme->muted_text};
}

} // namespace

bool has_log_marker(const sim::World& world, LogMarker marker) {
    const bool has_progress = leader_with_progress(world) != nullptr && world.node_count() > 1;
    switch (marker) {
        case LogMarker::Conflict:
            return sim::first_conflict(world) > 0 && (sim::leader_even_if_paused(world) || world.committed.index > 0);
        case LogMarker::Match: return has_progress;
        case LogMarker::Next: return has_progress && sim::Capabilities(world).knows(sim::Detail::Next);
        case LogMarker::NewEntry:
        case LogMarker::Safe: break;
    }
    return false;
}

LogTable panel_log_table(const sim::World& world, const View& view, Rect area, raft::Index from, bool with_fields) {
    const StageThemes themes = stage_themes(view, world);
    std::vector<LogRow> rows = rows_of(world, view);
    LogTableOptions options{.area = area, .from = from};
    if (with_fields) options.headers = add_fields(rows, world, view, themes);
    if (area.height + 1 < log_table_height(world.node_count(), view.font_size)) {
        for (LogRow& row : rows)
            row.match_index = row.next_index = 0;
    }
    return log_table(rows, view, themes, options);
}

void draw_stage_log_table(const StageCanvas& canvas) {
    std::vector<LogRow> rows;
    for (raft::NodeId node = 0; node < canvas.world.node_count(); ++node) {
        rows.push_back(log_row_of(canvas.world, canvas.view, node));
        rows.back().remark = {replica_count_text(canvas, node), canvas.theme.leader_text};
        if (rows.back().last == 0 && canvas.is_highlighted(node, NodePart::Log))
            rows.back().remark = {std::string(canvas.catalog.get("stage.empty_log")), canvas.theme.text};
        rows.back().node_has_halo = false;
    }
    if (!highlights_logs(canvas.view) &&
        std::ranges::all_of(rows, [](const LogRow& row) { return row.last + row.removed.count == 0; }))
        return;
    Scene table =
        log_table(rows, canvas.view, canvas.themes, {.area = canvas.layout.log_table, .has_markers = false}).scene;
    // The nodes themselves are on the stage.
    std::erase_if(table.hits, [](const HitArea& hit) { return std::holds_alternative<NodeTarget>(hit.target); });
    std::ranges::move(table.shapes, std::back_inserter(canvas.scene.shapes));
    std::ranges::copy(table.hits, std::back_inserter(canvas.scene.hits));
    std::ranges::copy(table.halos, std::back_inserter(canvas.scene.halos));
    std::ranges::copy(table.struck, std::back_inserter(canvas.scene.struck));
}

LogTable challenge_log_table(const sim::World& world, const View& view, Rect area) {
    // Logs that a challenge begins with are given by their terms, so their commands mean nothing.
    const bool has_commands = world.config.disks.empty();
    std::vector<LogRow> rows;
    rows.reserve(world.servers.size());
    for (const sim::Server& server : world.servers) {
        const raft::Node& node = server.node;
        const Color color = view.theme->text;
        LogRow& row = rows.emplace_back(log_row_of(world, view, node.id));
        row.fields = {{std::to_string(node.current_term), color},
                      {node.voted_for == raft::kNobody ? "–" : node_name(node.voted_for), color},
                      {std::to_string(node.commit_index), color}};
        if (has_commands) row.fields.push_back({std::to_string(node.machine.value), color});
    }
    LogTableOptions options{.area = area,
                            .large = true,
                            .centered = true,
                            .has_markers = false,
                            .commands = has_commands ? Commands::AllOrPreferred : Commands::None};
    for (const char* key : {"logs.term", "logs.vote", "logs.commit"})
        options.headers.emplace_back(view.catalog->get(key));
    if (has_commands) options.headers.emplace_back(view.catalog->get("logs.value"));
    return log_table(rows, view, stage_themes(view, world), options);
}

LogTable log_view(const sim::World& world, const View& view, Rect area) {
    // In em.
    constexpr float kMargin = 0.6F;
    constexpr float kFooterHeight = 3;
    constexpr float kButtonWidth = 6;
    constexpr float kScrollButtonsWidth = 7.5F;
    const float em = view.font_size;

    std::vector<LegendItem> legend;
    if (!view.narration) legend.push_back({LogMarker::Conflict, "logs.name_conflict"});
    if (shows_progress(view))
        legend.insert(legend.end(), {{LogMarker::Match, "logs.name_match"}, {LogMarker::Next, "logs.name_next"}});
    const StageThemes themes = stage_themes(view, world);
    std::vector<LogRow> rows = rows_of(world, view);
    for (LogRow& row : rows) {
        row.role = view.catalog->get(role_label_key(world, row.node.node));
        row.remark = remark_of(row, view);
    }
    const float footer = std::min(kFooterHeight * em, area.height / 4);
    const Rect inside{area.x + kMargin * em, area.y + kMargin * em, area.width - 2 * kMargin * em,
                      area.height - footer - kMargin * em};
    const LogTableOptions options{.area = inside,
                                  .from = view.logs_from,
                                  .large = true,
                                  .centered = true,
                                  .has_markers = !legend.empty(),
                                  .commands = view.narration ? Commands::None : Commands::AllOrPreferred,
                                  .headers = add_fields(rows, world, view, themes)};
    LogTable table = log_table(rows, view, themes, options);
    table.scene.area = area;

    std::erase_if(legend,
                  [&](const LegendItem& item) { return table.newest == 0 || !has_log_marker(world, item.marker); });
    const bool scrolls = table.first > 1 || table.last < table.newest;
    const float right = inside.right() - em * (kButtonWidth + (scrolls ? kScrollButtonsWidth : 0));
    const float left = std::max(inside.x, area.center().x - 4 * em * static_cast<float>(legend.size()));
    draw_log_legend(table.scene, view, legend,
                    {left, table.bounds.bottom() + 0.4F * em, right - left, footer - 0.4F * em});
    draw_number_badges(table.scene, view);
    return table;
}

} // namespace render
