#include "render/log_table.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "render/draw.h"
#include "render/format.h"
#include "render/stage/entry_picture.h"
#include "render/stage/role_style.h"
#include "render/text_layout.h"

namespace render {

// --- Columns ---

namespace {

constexpr float kMinWidth = 3.4F; // em; wide enough for ordinary commands, so that their columns are equally wide

float width_of(const sim::World& world, raft::Index index, const LogColumnsOptions& options) {
    const float em = options.em;
    float width = text_width(std::to_string(index), crisp_size(em * kSmallText), Weight::Bold);
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        if (index > log.last_index()) continue;
        const std::string command = short_command(log.at(index).command);
        width = std::max(width, text_width(command, crisp_size(em * kNormalText), Weight::Bold) + em * options.padding);
    }
    return std::max(width, em * kMinWidth);
}

// The columns from one index on, as many as fit.
std::vector<LogColumn> columns_from(const sim::World& world, const LogColumnsOptions& options, raft::Index first,
                                    raft::Index newest) {
    std::vector<LogColumn> columns;
    float x = options.x;
    for (raft::Index index = first; index <= newest; ++index) {
        const float width = width_of(world, index, options);
        if (!columns.empty() && x + width > options.x + options.width) break;
        columns.push_back({index, x, std::min(width, options.width)});
        x += width + options.gap;
    }
    return columns;
}

// The first index from which all entries up to the newest fit.
raft::Index first_of_last_page(const sim::World& world, const LogColumnsOptions& options, raft::Index newest) {
    float used = width_of(world, newest, options);
    raft::Index first = newest;
    while (first > 1) {
        used += width_of(world, first - 1, options) + options.gap;
        if (used > options.width) break;
        --first;
    }
    return first;
}

} // namespace

raft::Index newest_index(const sim::World& world) {
    raft::Index newest = 0;
    for (const sim::Server& server : world.servers)
        newest = std::max(newest, sim::log_of(server).last_index());
    return newest;
}

std::vector<LogColumn> log_columns(const sim::World& world, const LogColumnsOptions& options) {
    const raft::Index newest = newest_index(world);
    if (newest == 0) return {};
    const raft::Index last_page_start = first_of_last_page(world, options, newest);
    raft::Index first = options.from > 0 ? std::min(options.from, last_page_start) : last_page_start;
    // Also show the entry before the one that must be visible, for comparison.
    if (options.from == 0 && options.required_index > 0 && options.required_index < last_page_start)
        first = std::max<raft::Index>(1, options.required_index - 1);
    return columns_from(world, options, first, newest);
}

// --- The table ---

namespace {

// In em.
constexpr float kHeaderHeight = 1.5F;   // height of the row of indexes
constexpr float kEntryHeight = 1.6F;    // height of an entry
constexpr float kDetailHeight = 1.35F;  // height of the line below the entries: terms, match_index and next_index
constexpr float kNameWidth = 2.3F;      // width of the column of node names
constexpr float kGap = 0.3F;            // between entries
constexpr float kNextIndexWidth = 0.9F; // width after the last entry, for a next_index past the end of the log
constexpr float kNumberWidth = 3;       // width of a column of numbers
constexpr float kCompactGap = 0.55F;    // replaces kDetailHeight if the table is too short for that line
constexpr float kMinEntriesWidth = 15;

struct Table {
    const StageCanvas& canvas;
    Rect area;
    std::vector<LogColumn> columns;
    raft::Index newest;
    bool has_detail_line; // there is space for the line below the entries
    std::optional<raft::NodeId> leader;
    sim::AuthoritativeLog authoritative_log;

    float pitch() const { return canvas.em(kEntryHeight + (has_detail_line ? kDetailHeight : kCompactGap)); }
    float row_top(std::size_t node) const {
        return area.y + canvas.em(kHeaderHeight) + pitch() * static_cast<float>(node);
    }
    float baseline(float top, float height, float size) const {
        return top + canvas.em(height / 2) + 0.5F * kCapHeight * crisp_size(canvas.em(size));
    }
    Rect box(const LogColumn& column, std::size_t node) const {
        return {column.x, row_top(node), column.width, canvas.em(kEntryHeight)};
    }
    raft::Index first() const { return columns.front().index; }
    raft::Index last() const { return columns.back().index; }
    // The x coordinate of the gap after the entry at `index`, clamped to the visible columns.
    float x_after(raft::Index index) const {
        const float half = canvas.em(kGap / 2);
        if (index < first()) return columns.front().x - half;
        const LogColumn& column = columns[std::min(index, last()) - first()];
        return column.x + column.width + half;
    }
    const sim::Server& server(std::size_t node) const { return canvas.world.servers[node]; }
};

void draw_indices(const Table& table) {
    const StageCanvas& canvas = table.canvas;
    for (const LogColumn& column : table.columns) {
        const auto is_in_column = [&](const std::optional<Target>& target) {
            const auto* entry = target ? std::get_if<EntryTarget>(&*target) : nullptr;
            return entry != nullptr && entry->index == column.index;
        };
        const bool highlighted = is_in_column(canvas.view.selected) || is_in_column(canvas.view.hovered);
        write(canvas.scene, {column.x + column.width / 2, table.baseline(table.area.y, kHeaderHeight, kSmallText)},
              std::to_string(column.index),
              {canvas.em(kSmallText), highlighted ? Weight::Bold : Weight::Regular, Align::Center,
               highlighted ? canvas.theme.text : canvas.theme.muted_text});
    }
}

// The name reacts to the mouse like the node on the stage.
void draw_name(const Table& table, raft::NodeId node) {
    const StageCanvas& canvas = table.canvas;
    const DisplayedRole role = displayed_role_of(table.server(node));
    const float top = table.row_top(node);
    const bool highlighted = canvas.is_selected(NodeTarget{node}) || canvas.is_hovered(NodeTarget{node});
    write(canvas.scene, {table.area.x, table.baseline(top, kEntryHeight, kNormalText)},
          std::string(1, raft::name_of(node)),
          {canvas.em(kNormalText), Weight::Bold, Align::Left,
           highlighted || role != DisplayedRole::Stopped ? canvas.theme.text : canvas.theme.muted_text});
    const Point star_center{table.area.x + canvas.em(1.45F), top + canvas.em(kEntryHeight / 2)};
    if (role == DisplayedRole::Leader) draw_star(canvas.scene, star_center, canvas.em(0.45F), canvas.theme.leader);
    if (role == DisplayedRole::Stopped && table.has_detail_line) {
        write(canvas.scene, {table.area.x, table.baseline(top + canvas.em(kEntryHeight), kDetailHeight, kSmallText)},
              std::string(canvas.catalog.get("logs.disk")),
              {canvas.em(kSmallText), Weight::Regular, Align::Left, canvas.theme.muted_text});
    }
    canvas.scene.hits.push_back({.target = NodeTarget{node},
                                 .a = {},
                                 .b = {},
                                 .radius = 0,
                                 .rect = Rect{table.area.x, top, canvas.em(kNameWidth - kGap), table.pitch()}});
}

void draw_conflict(Scene& scene, const Theme& theme, Point left, float width, float em) {
    scene.shapes.emplace_back(Box{.rect = {left.x, left.y, width, em * 0.17F}, .fill = theme.trouble, .stroke = {}});
}

void draw_entries(const Table& table, raft::NodeId node) {
    const StageCanvas& base_canvas = table.canvas;
    const raft::Log& log = sim::log_of(table.server(node));
    const float detail_baseline =
        table.baseline(table.row_top(node) + base_canvas.em(kEntryHeight), kDetailHeight, kSmallText);
    draw_snapshot(base_canvas, node, table.columns, table.box(table.columns.front(), node));
    const raft::Index snapshot_index = sim::snapshot_of(table.server(node)).last_index();
    for (const LogColumn& column : table.columns) {
        if (column.index > log.last_index()) break;
        if (column.index <= snapshot_index) continue;
        const EntryTarget target{node, column.index};
        const StageCanvas canvas =
            base_canvas.view.compared_with != nullptr ? base_canvas.for_target(target) : base_canvas;
        const Rect box = table.box(column, node);
        const raft::Entry& entry = log.at(column.index);
        draw_full_entry(canvas, entry, entry_state(base_canvas, table.authoritative_log.commitments(), target), box);
        if (table.authoritative_log.differs(node, column.index)) {
            draw_conflict(canvas.scene, canvas.theme, {box.x, box.bottom() + canvas.em(0.08F)}, box.width, canvas.em());
        }
        // Write a term only below the first of its entries.
        const bool starts_term = column.index == table.first() || column.index == snapshot_index + 1 ||
                                 log.term_at(column.index - 1) != entry.term;
        if (starts_term && table.has_detail_line && entry.term != 0) { // 0: the trace does not report the term
            write(canvas.scene, {box.x + canvas.em(0.1F), detail_baseline},
                  canvas.catalog.fill("stage.term_brief", {{"term", std::to_string(entry.term)}}),
                  {canvas.em(kSmallText), Weight::Regular, Align::Left, canvas.theme.muted_text});
        }
        draw_entry_focus(base_canvas, target, box, base_canvas.em(0.12F));
        base_canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .radius = 0, .rect = box});
    }
    if (log.last_index() >= table.first()) return;
    // The node's entries are all to the left of the visible columns.
    const std::string label =
        log.last_index() == 0 ? std::string(base_canvas.catalog.get("stage.empty_log"))
                              : base_canvas.catalog.fill("logs.ends_at", {{"index", std::to_string(log.last_index())}});
    write(
        base_canvas.scene,
        {table.columns.front().x + base_canvas.em(0.1F), table.baseline(table.row_top(node), kEntryHeight, kSmallText)},
        label, {base_canvas.em(kSmallText), Weight::Regular, Align::Left, base_canvas.theme.muted_text});
}

Stroke commit_line_stroke(const Theme& theme, float em) {
    return {theme.text, std::max(1.5F, em * 0.13F)};
}

// Draws each node's commit index as a stepped line. A stopped node has no commit index.
void draw_commit_line(const Table& table) {
    const StageCanvas& canvas = table.canvas;
    if (canvas.world.committed.index == 0) return;
    const Stroke stroke = commit_line_stroke(canvas.theme, canvas.em());
    std::vector<Point> points;
    const auto finish = [&] {
        if (points.size() > 1) canvas.scene.shapes.emplace_back(Polyline{std::exchange(points, {}), stroke});
        points.clear();
    };
    for (std::size_t node = 0; node < canvas.world.servers.size(); ++node) {
        if (!table.server(node).up) {
            finish();
            continue;
        }
        const float x = table.x_after(table.server(node).node.commit_index);
        const float top = table.row_top(node) - canvas.em(0.15F);
        if (!points.empty() && points.back().x == x) points.pop_back();
        points.push_back({x, top});
        points.push_back({x, top + table.pitch()});
    }
    finish();
}

// The leader whose match_index the table shows, or nullopt if there is no leader or an imported trace does not report
// match_index.
std::optional<raft::NodeId> leader_with_progress(const sim::World& world) {
    return sim::Capabilities(world).knows(sim::Detail::Match) ? sim::leader_even_if_paused(world) : std::nullopt;
}

// Draws match_index and next_index of a follower.
void draw_progress(const Table& table, const raft::Node& leader, raft::NodeId node) {
    const StageCanvas& canvas = table.canvas;
    const float y = table.row_top(node) + canvas.em(kEntryHeight + 0.64F);
    const auto center_x = [&](raft::Index index) {
        const LogColumn& column = table.columns[index - table.first()];
        return column.x + column.width / 2;
    };
    const raft::Index match = leader.match_index[node];
    if (match >= table.first() && match <= table.last()) {
        draw_log_marker(canvas.scene, canvas.theme, LogMarker::Match, {center_x(match), y}, canvas.em());
    }
    if (!sim::Capabilities(canvas.world).knows(sim::Detail::Next)) return;
    const raft::Index next = leader.next_index[node];
    const bool past_last_entry = next == table.newest + 1 && table.last() == table.newest;
    if (next < table.first() || (next > table.last() && !past_last_entry)) return;
    const float x =
        past_last_entry ? table.x_after(table.last()) + canvas.em(kNextIndexWidth / 2 + 0.05F) : center_x(next);
    draw_log_marker(canvas.scene, canvas.theme, LogMarker::Next, {x, y}, canvas.em());
}

// A column of numbers at the right of the entries.
struct NumberColumn {
    std::string_view header_key;
    std::string (*text_of)(const Table&, raft::NodeId);
};

std::string commit_text(const Table& table, raft::NodeId node) {
    const sim::Server& server = table.server(node);
    const bool is_known = sim::Capabilities(table.canvas.world).knows(sim::Detail::Commit, node);
    return server.up && is_known ? std::to_string(server.node.commit_index) : "–";
}

std::string term_text(const Table& table, raft::NodeId node) {
    const sim::Server& server = table.server(node);
    if (!sim::Capabilities(table.canvas.world).knows_state(node)) return "–";
    return std::to_string(server.up ? server.node.current_term : server.disk.current_term);
}

// True if there is a leader that sends its log to the node.
bool is_follower(const Table& table, raft::NodeId node) {
    return table.leader && table.leader != node && replicates_to(table.server(*table.leader).node, node);
}

std::string match_index_text(const Table& table, raft::NodeId node) {
    if (!is_follower(table, node)) return {};
    return std::to_string(table.server(*table.leader).node.match_index[node]);
}

std::string next_index_text(const Table& table, raft::NodeId node) {
    if (!is_follower(table, node)) return {};
    if (!sim::Capabilities(table.canvas.world).knows(sim::Detail::Next)) return "–";
    return std::to_string(table.server(*table.leader).node.next_index[node]);
}

// In order of importance.
constexpr std::array<NumberColumn, 4> kNumberColumns{{{"logs.commit", commit_text},
                                                      {"logs.term", term_text},
                                                      {"logs.match", match_index_text},
                                                      {"logs.next", next_index_text}}};

void draw_number_column(const Table& table, const NumberColumn& column, float right) {
    const StageCanvas& canvas = table.canvas;
    write(canvas.scene, {right, table.baseline(table.area.y, kHeaderHeight, kSmallText)},
          std::string(canvas.catalog.get(column.header_key)),
          {canvas.em(kSmallText), Weight::Regular, Align::Right, canvas.theme.muted_text});
    for (std::size_t node = 0; node < canvas.world.servers.size(); ++node) {
        std::string text = column.text_of(table, static_cast<raft::NodeId>(node));
        if (text.empty()) continue;
        write(canvas.scene, {right, table.baseline(table.row_top(node), kEntryHeight, kNormalText)}, std::move(text),
              {canvas.em(kNormalText), Weight::SemiBold, Align::Right, canvas.theme.text});
    }
}

// The widths of the number columns that fit, in their order.
std::vector<float> number_widths(const View& view, float available_width) {
    std::vector<float> widths;
    const float em = view.font_size;
    for (const NumberColumn& column : kNumberColumns) {
        const float header_width =
            text_width(view.catalog->get(column.header_key), crisp_size(em * kSmallText), Weight::Regular);
        const float width = std::max(em * kNumberWidth, header_width + em);
        if (available_width - width < em * kMinEntriesWidth) break;
        available_width -= width;
        widths.push_back(width);
    }
    return widths;
}

} // namespace

void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em) {
    const float half = em * 0.3F;
    switch (marker) {
        case LogMarker::Committed:
            scene.shapes.emplace_back(
                Line{{center.x, center.y - em / 2}, {center.x, center.y + em / 2}, commit_line_stroke(theme, em)});
            break;
        case LogMarker::Conflict: draw_conflict(scene, theme, {center.x - em / 2, center.y - em * 0.1F}, em, em); break;
        case LogMarker::Match:
            scene.shapes.emplace_back(
                Circle{.center = center, .radius = em * 0.24F, .fill = theme.leader, .stroke = {}});
            break;
        case LogMarker::Next:
            scene.shapes.emplace_back(Polygon{.points = {{center.x, center.y - half},
                                                         {center.x + half, center.y + half},
                                                         {center.x - half, center.y + half}},
                                              .fill = theme.surface,
                                              .stroke = {theme.leader, em * 0.12F}});
            break;
    }
}

float log_table_height(int nodes, float em) {
    return em * (kHeaderHeight + (kEntryHeight + kDetailHeight) * static_cast<float>(nodes));
}

float min_log_table_height(int nodes, float em) {
    return em * (kHeaderHeight + (kEntryHeight + kCompactGap) * static_cast<float>(nodes));
}

LogTable log_table(const sim::World& world, const View& view, const LogTableOptions& options) {
    LogTable result{.scene = {.area = options.area, .shapes = {}, .hits = {}, .halos = {}}};
    const float em = view.font_size;
    const StageLayout layout{.em = em, .lines = {}, .nodes = {}, .client_column = {}};
    FreeSpace space(options.area);
    const StageThemes themes = stage_themes(view, world);
    const StageCanvas canvas{world, view, themes.normal, *view.catalog, layout, result.scene, space, themes};

    const float available_width = options.area.width - em * (kNameWidth + kNextIndexWidth);
    const std::vector<float> column_widths =
        options.show_numbers ? number_widths(view, available_width) : std::vector<float>();
    const float numbers_width = std::accumulate(column_widths.begin(), column_widths.end(), 0.0F);
    const auto* selected = view.selected ? std::get_if<EntryTarget>(&*view.selected) : nullptr;
    result.newest = newest_index(world);
    const Table table{canvas,
                      options.area,
                      log_columns(world, {.em = em,
                                          .x = options.area.x + em * kNameWidth,
                                          .width = available_width - numbers_width,
                                          .gap = em * kGap,
                                          .from = options.from,
                                          .required_index = selected != nullptr ? selected->index : 0}),
                      result.newest,
                      options.area.height + 1 >= log_table_height(world.node_count(), em),
                      leader_with_progress(world),
                      sim::AuthoritativeLog(world)};
    for (std::size_t node = 0; node < world.servers.size(); ++node)
        draw_name(table, static_cast<raft::NodeId>(node));
    float right = options.area.right() - numbers_width;
    for (std::size_t i = 0; i < column_widths.size(); ++i) {
        right += column_widths[i];
        draw_number_column(table, kNumberColumns[i], right);
    }
    result.shows_progress = column_widths.size() == kNumberColumns.size();
    if (table.columns.empty()) return result;

    result.first = table.first();
    result.last = table.last();
    draw_indices(table);
    for (std::size_t node = 0; node < world.servers.size(); ++node)
        draw_entries(table, static_cast<raft::NodeId>(node));
    for (std::size_t node = 0; node < world.servers.size(); ++node) {
        const auto follower = static_cast<raft::NodeId>(node);
        const bool shows_markers = table.has_detail_line && is_follower(table, follower);
        if (shows_markers) draw_progress(table, world.servers[*table.leader].node, follower);
    }
    draw_commit_line(table);
    return result;
}

} // namespace render
