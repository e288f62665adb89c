#include "render/log_table.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/sim/membership.h"
#include "render/draw.h"
#include "render/stage/annotations.h"
#include "render/stage/entry_picture.h"
#include "render/stage/node_picture.h"
#include "render/stage/role_style.h"
#include "render/text_layout.h"

namespace render {

namespace {

// In em of the table.
constexpr float kHeaderHeight = 1.5F; // the row of indexes
constexpr float kPitch = 2.95F;       // from one row to the next
constexpr float kMinPitch = 2.15F;
constexpr float kMaxLargePitch = 3.8F;
constexpr float kBarHeight = 1.7F;      // below the large table: which entries are committed
constexpr float kNextIndexWidth = 0.9F; // after the last entry, for a next_index past the end of the log
constexpr float kNumberWidth = 2.6F;    // a column of numbers
constexpr float kRoleWidth = 6.5F;
constexpr float kMinCellWidth = 1.15F;
constexpr float kMinStackedHeight = 2.05F; // of a cell with the command below the term

constexpr float kCellShare = 0.74F; // of a row's height; the markers take the rest

// The sizes of a table in pixels.
struct Sizes {
    float em = 0;
    float pitch = 0;
    float bar_height = 0;
    float small_text = kSmallText; // in em; see small_text_size()

    float cell_height() const { return kCellShare * pitch; }
    float marker_height() const { return pitch - cell_height(); }
    float node_radius() const { return std::min(cell_height() / 2, 1.1F * em); }
    float gap() const { return 0.09F * cell_height(); }
    float height(int nodes) const { return kHeaderHeight * em + pitch * static_cast<float>(nodes) + bar_height; }
    CellText cell_text(bool shows_command) const {
        const bool stacked = cell_height() >= kMinStackedHeight * em;
        const float share = shows_command && stacked ? 0.46F : 0.62F;
        return {.term_size = std::max(share * cell_height(), std::min(em, 0.85F * cell_height())),
                .command_size = shows_command ? std::min(small_text * em, 0.75F * cell_height()) : 0,
                .stacked = stacked};
    }
};

Sizes sizes_for(int nodes, float em, const LogTableOptions& options) {
    const auto rows = static_cast<float>(nodes);
    const Rect area = options.area;
    if (!options.large) return {em, std::clamp((area.height - kHeaderHeight * em) / rows, em, kPitch * em), 0};
    constexpr float kMaxScale = 1.6F;
    constexpr float kWidthPerEm = 52; // for Figure 7 with all numbers
    constexpr float kTightPitch = 1.7F;
    const float roomy_em =
        std::min(area.height / (kHeaderHeight + kPitch * rows + kBarHeight), area.width / kWidthPerEm);
    const float tight_em = area.height / (kHeaderHeight + kTightPitch * rows);
    Sizes sizes{.em = std::max(1.0F, std::min(std::clamp(roomy_em, em, kMaxScale * em), tight_em))};
    const float height = area.height - kHeaderHeight * sizes.em;
    if (height >= (kMinPitch * rows + kBarHeight) * sizes.em) sizes.bar_height = kBarHeight * sizes.em;
    sizes.pitch = std::clamp((height - sizes.bar_height) / rows, 1.0F, kMaxLargePitch * sizes.em);
    return sizes;
}

struct Table {
    const StageCanvas& canvas;
    Sizes sizes;
    float top = 0;
    std::vector<LogColumn> columns;
    raft::Index newest = 0;
    std::optional<raft::NodeId> leader;
    sim::AuthoritativeLog authoritative_log;

    float row_top(std::size_t node) const {
        return top + canvas.em(kHeaderHeight) + sizes.pitch * static_cast<float>(node);
    }
    float row_middle(std::size_t node) const { return row_top(node) + sizes.cell_height() / 2; }
    float header_middle() const { return top + canvas.em(0.45F * kHeaderHeight); }
    // The middle of the line below a node's entries, on which the markers are.
    float marker_y(std::size_t node) const {
        return row_top(node) + sizes.cell_height() + 0.42F * sizes.marker_height();
    }
    // The em for draw_log_marker().
    float marker_size() const { return 1.25F * sizes.marker_height(); }
    Rect box(const LogColumn& column, std::size_t node) const {
        return {column.x, row_top(node), column.width, sizes.cell_height()};
    }
    raft::Index first() const { return columns.front().index; }
    raft::Index last() const { return columns.back().index; }

    // The x coordinate of the gap after the entry at `index`, clamped to the visible columns.
    float x_after(raft::Index index) const {
        const float half = sizes.gap() / 2;
        if (index < first()) return columns.front().x - half;
        const LogColumn& column = columns[std::min(index, last()) - first()];
        return column.x + column.width + half;
    }
    const sim::Server& server(std::size_t node) const { return canvas.world.servers[node]; }

    // Writes text whose capitals are centred on `at.y`.
    void write_at(Point at, std::string text, const TextFormat& format) const {
        write(canvas.scene, {at.x, at.y + 0.5F * kCapHeight * crisp_size(format.size)}, std::move(text), format);
    }
};

void draw_indices(const Table& table) {
    const StageCanvas& canvas = table.canvas;
    for (const LogColumn& column : table.columns) {
        const auto is_in_column = [&](const std::optional<Target>& target) {
            const auto* entry = target ? std::get_if<EntryTarget>(&*target) : nullptr;
            return entry != nullptr && entry->index == column.index;
        };
        const bool highlighted = is_in_column(canvas.view.selected) || is_in_column(canvas.view.hovered);
        table.write_at({column.x + column.width / 2, table.header_middle()}, std::to_string(column.index),
                       {canvas.em(kSmallText), highlighted ? Weight::Bold : Weight::Regular, Align::Center,
                        highlighted ? canvas.theme.text : canvas.theme.muted_text});
    }
}

// Draws a small form of the node, which reacts to the mouse like the node on the stage.
void draw_node(const Table& table, raft::NodeId node, float center_x, bool shows_role) {
    const StageCanvas& canvas = table.canvas;
    const DisplayedRole role = displayed_role_of(table.server(node));
    const RoleColors colors = colors_of(canvas.theme, role);
    const float radius = table.sizes.node_radius();
    const Point center{center_x, table.row_middle(node)};
    const Rect bounds = grown({center.x, center.y, 0, 0}, radius);
    if (canvas.is_highlighted(node, NodePart::Node)) {
        draw_halo(canvas, center, radius, 0.45F * table.sizes.marker_height() / canvas.em());
    }
    const bool focused = canvas.is_selected(NodeTarget{node}) || canvas.is_hovered(NodeTarget{node});
    const float line_width = std::max(1.0F, radius * (role == DisplayedRole::Follower && !focused ? 0.07F : 0.14F));
    // As on the stage, a server that is not a member according to its own log has a dotted border.
    const bool dotted =
        role != DisplayedRole::Stopped && sim::membership_of(canvas.world, node) != sim::Membership::Member;
    const float dash = dotted ? line_width : role == DisplayedRole::Candidate ? 0.4F * radius : 0;
    canvas.scene.shapes.emplace_back(
        Circle{.center = center,
               .radius = radius - line_width / 2,
               .fill = colors.fill,
               .stroke = {focused ? canvas.theme.text : colors.line, line_width, dash, (dotted ? 1.7F : 0.6F) * dash}});
    table.write_at(center, std::string(1, raft::name_of(node)),
                   {1.15F * radius, Weight::Bold, Align::Center,
                    role == DisplayedRole::Stopped ? canvas.theme.muted_text : canvas.theme.text});
    const Point badge = center + Point{0.9F * radius, -0.75F * radius};
    if (role == DisplayedRole::Leader) draw_star(canvas.scene, badge, 0.5F * radius, canvas.theme.leader);
    if (role == DisplayedRole::Stopped)
        draw_cross(canvas.scene, badge, 0.24F * radius, {canvas.theme.text, line_width});
    if (shows_role) {
        table.write_at({bounds.x - canvas.em(0.6F), center.y},
                       std::string(canvas.catalog.get(role_label_key(canvas.world, node))),
                       {small_text_size(canvas), Weight::SemiBold, Align::Right, colors.text});
    }
    canvas.scene.hits.push_back({.target = NodeTarget{node}, .a = center, .b = center, .radius = 0, .rect = bounds});
}

void draw_bar(Scene& scene, float left, float right, float y, float thickness, Color color) {
    scene.shapes.emplace_back(
        Box{.rect = {left, y - thickness / 2, right - left, thickness}, .fill = color, .stroke = {}});
}

// The thickness of the bars below entries, in em of a marker.
constexpr float kConflictThickness = 0.36F;
constexpr float kMatchThickness = 0.14F;

void draw_empty_log(const Table& table, raft::NodeId node, float x) {
    const StageCanvas& canvas = table.canvas;
    table.write_at({x + canvas.em(0.4F), table.row_middle(node)}, std::string(canvas.catalog.get("stage.empty_log")),
                   {canvas.em(kSmallText), Weight::Regular, Align::Left, canvas.theme.muted_text});
}

void draw_entries(const Table& table, raft::NodeId node) {
    const StageCanvas& base_canvas = table.canvas;
    const raft::Log& log = sim::log_of(table.server(node));
    const Rect row = table.box(table.columns.front(), node);
    draw_snapshot(base_canvas, node, table.columns, row);
    draw_hidden_counts(base_canvas, node, table.columns, row, base_canvas.em(kSmallText));
    const raft::Index snapshot_index = sim::snapshot_of(table.server(node)).last_index();
    for (const LogColumn& column : table.columns) {
        if (column.index > log.last_index()) break;
        if (column.index <= snapshot_index) continue;
        const EntryTarget target{node, column.index};
        const StageCanvas canvas =
            base_canvas.view.compared_with != nullptr ? base_canvas.for_target(target) : base_canvas;
        const Rect box = table.box(column, node);
        draw_cell(canvas, log.at(column.index), entry_state(base_canvas, table.authoritative_log.commitments(), target),
                  box, table.sizes.cell_text(column.shows_command));
        if (table.authoritative_log.differs(node, column.index)) {
            draw_bar(canvas.scene, box.x, box.right(), table.marker_y(node), kConflictThickness * table.marker_size(),
                     canvas.theme.trouble);
        }
        draw_entry_focus(base_canvas, target, box, base_canvas.em(0.12F));
        base_canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .radius = 0, .rect = box});
    }
    if (log.last_index() == 0) draw_empty_log(table, node, row.x);
}

Stroke commit_line_stroke(const Theme& theme, float em) {
    return {theme.text, std::max(1.5F, em * 0.15F)};
}

// Draws each node's commit index as a stepped line. A stopped node has no commit index.
void draw_commit_line(const Table& table) {
    const StageCanvas& canvas = table.canvas;
    if (!has_log_marker(canvas.world, LogMarker::Committed)) return;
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
        const float top = table.row_top(node) - 0.15F * table.sizes.marker_height();
        if (!points.empty() && points.back().x == x) points.pop_back();
        points.push_back({x, top});
        points.push_back({x, top + table.sizes.pitch});
    }
    finish();
}

// Draws a bar below the table that says which indexes the cluster has committed, whether the nodes know it or not.
void draw_committed_bar(const Table& table) {
    const StageCanvas& canvas = table.canvas;
    if (table.sizes.bar_height <= 0 || !sim::Capabilities(canvas.world).knows(sim::Detail::Commit)) return;
    const float y = table.row_top(canvas.world.servers.size()) + canvas.em(0.2F);
    const auto draw_part = [&](raft::Index after, raft::Index last, bool committed) {
        const float left = table.x_after(after) + table.sizes.gap() / 2;
        const float right = table.x_after(last) - table.sizes.gap() / 2;
        if (right <= left) return;
        const Color color = committed ? canvas.theme.text : canvas.theme.muted_text;
        const float dash = committed ? 0 : canvas.em(0.35F);
        canvas.scene.shapes.emplace_back(
            Line{{left, y}, {right, y}, {color, canvas.em(committed ? 0.25F : 0.12F), dash, dash}});
        // The labels extend away from the boundary between the two parts, so that they never touch.
        const std::string label(canvas.catalog.get(committed ? "logs.committed" : "logs.uncommitted"));
        const float width = text_width(label, crisp_size(small_text_size(canvas)), Weight::SemiBold);
        const float centered = (left + right - width) / 2;
        const float x = committed ? std::min(centered, right - width - canvas.em(0.3F))
                                  : std::max(centered, left + canvas.em(0.3F));
        if (x < canvas.scene.area.x || x + width > canvas.scene.area.right()) return;
        table.write_at({x, y + canvas.em(0.85F)}, label,
                       {small_text_size(canvas), Weight::SemiBold, Align::Left, color});
    };
    draw_part(0, canvas.world.committed.index, true);
    draw_part(canvas.world.committed.index, table.newest, false);
}

// The leader whose match_index the table shows, or nullopt if there is no leader or an imported trace does not report
// match_index.
std::optional<raft::NodeId> leader_with_progress(const sim::World& world) {
    return sim::Capabilities(world).knows(sim::Detail::Match) ? sim::leader_even_if_paused(world) : std::nullopt;
}

// Draws match_index of a follower as a line up to that entry, and next_index as an arrowhead.
void draw_progress(const Table& table, const raft::Node& leader, raft::NodeId node) {
    const StageCanvas& canvas = table.canvas;
    const float y = table.marker_y(node);
    const auto center_x = [&](raft::Index index) {
        const LogColumn& column = table.columns[index - table.first()];
        return column.x + column.width / 2;
    };
    const raft::Index match = leader.match_index[node];
    if (match >= table.first()) {
        const float end = match <= table.last() ? center_x(match) : table.x_after(match);
        draw_bar(canvas.scene, table.columns.front().x, end, y, kMatchThickness * table.marker_size(),
                 canvas.theme.leader);
        if (match <= table.last())
            draw_log_marker(canvas.scene, canvas.theme, LogMarker::Match, {end, y}, table.marker_size());
    }
    if (!has_log_marker(canvas.world, LogMarker::Next)) return;
    const raft::Index next = leader.next_index[node];
    const bool past_last_entry = next == table.newest + 1 && table.last() == table.newest;
    if (next < table.first() || (next > table.last() && !past_last_entry)) return;
    const float x = past_last_entry ? table.x_after(table.last()) + canvas.em(kNextIndexWidth / 2) : center_x(next);
    draw_log_marker(canvas.scene, canvas.theme, LogMarker::Next, {x, y}, table.marker_size());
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

void draw_number_column(const Table& table, const NumberColumn& column, float center_x) {
    const StageCanvas& canvas = table.canvas;
    bool is_empty = true;
    for (std::size_t node = 0; node < canvas.world.servers.size(); ++node) {
        std::string text = column.text_of(table, static_cast<raft::NodeId>(node));
        if (text.empty()) continue;
        is_empty = false;
        table.write_at({center_x, table.row_middle(node)}, std::move(text),
                       {canvas.em(kNormalText), Weight::SemiBold, Align::Center, canvas.theme.text});
    }
    if (is_empty) return;
    table.write_at({center_x, table.header_middle()}, std::string(canvas.catalog.get(column.header_key)),
                   {canvas.em(kSmallText), Weight::Regular, Align::Center, canvas.theme.muted_text});
}

// The horizontal parts of a table from left to right, in pixels.
struct Widths {
    float role = 0;
    float node = 0;
    float entries = 0;
    std::vector<float> numbers;

    float total() const { return std::accumulate(numbers.begin(), numbers.end(), role + node + entries); }
};

// The entries come first: numbers, and then roles, get only the space that the entries leave at a comfortable size.
Widths widths_for(const sim::World& world, const View& view, const Sizes& sizes, const LogTableOptions& options) {
    constexpr float kMinEntriesWidth = 15;    // em
    constexpr float kMaxEntriesWidth = 30;    // em; longer logs are folded anyway
    constexpr float kComfortablePitch = 2.4F; // em
    constexpr float kCommandPitch = 4;        // em
    const float em = sizes.em;
    const raft::Index newest = newest_index(world);
    Widths widths{.node = 2.7F * sizes.node_radius() + 0.2F * em, .numbers = {}};
    widths.entries = options.area.width - widths.node;
    float needed = em * std::clamp(kComfortablePitch * static_cast<float>(newest), kMinEntriesWidth, kMaxEntriesWidth);
    // The panels around the small table show its numbers too, so there the commands matter more.
    const float with_commands = em * (kCommandPitch * static_cast<float>(newest) + kNextIndexWidth);
    if (!options.large && with_commands <= widths.entries) needed = std::max(needed, with_commands);
    const auto take = [&](float width) {
        if (widths.entries - width < needed) return false;
        widths.entries -= width;
        return true;
    };
    const float digits = text_width(std::to_string(newest + 1), crisp_size(em * kNormalText), Weight::SemiBold);
    for (const NumberColumn& column : kNumberColumns) {
        const float header =
            text_width(view.catalog->get(column.header_key), crisp_size(em * kSmallText), Weight::Regular);
        const float width = std::max(em * kNumberWidth, std::max(header, digits) + 0.7F * em);
        if (!options.show_numbers || !take(width)) return widths;
        widths.numbers.push_back(width);
    }
    if (options.large && take(kRoleWidth * em)) widths.role = kRoleWidth * em;
    return widths;
}

std::vector<LogColumn> columns_for(const sim::World& world, const View& view, const Sizes& sizes, float width,
                                   raft::Index from) {
    raft::Term max_term = 0;
    for (const sim::Server& server : world.servers)
        max_term = std::max(max_term, sim::log_of(server).last_term());
    const CellText text = sizes.cell_text(true);
    const auto term_width = [&](float size) { return text_width(std::to_string(max_term), size, Weight::Bold); };
    const float min_width = std::max(kMinCellWidth * sizes.em, term_width(sizes.em) + 0.3F * sizes.em);
    return log_columns(
        world, view,
        {.width = width - kNextIndexWidth * sizes.em,
         .gap = sizes.gap(),
         .min_width = min_width,
         .max_width = std::max(min_width, 1.2F * sizes.cell_height()),
         .command_size = text.command_size,
         .command_padding = text.stacked ? 0.7F * sizes.em : term_width(text.term_size) + 1.3F * sizes.em,
         .count_size = kSmallText * sizes.em,
         .from = from});
}

} // namespace

bool has_log_marker(const sim::World& world, LogMarker marker) {
    const bool has_progress = leader_with_progress(world) && world.node_count() > 1;
    switch (marker) {
        case LogMarker::Committed: return world.committed.index > 0;
        case LogMarker::Conflict:
            return sim::first_conflict(world) > 0 && (sim::leader_even_if_paused(world) || world.committed.index > 0);
        case LogMarker::Match: return has_progress;
        case LogMarker::Next: return has_progress && sim::Capabilities(world).knows(sim::Detail::Next);
    }
    return false;
}

void draw_log_marker(Scene& scene, const Theme& theme, LogMarker marker, Point center, float em) {
    const float half = em * 0.32F;
    switch (marker) {
        case LogMarker::Committed:
            scene.shapes.emplace_back(
                Line{{center.x, center.y - em / 2}, {center.x, center.y + em / 2}, commit_line_stroke(theme, em)});
            break;
        case LogMarker::Conflict:
            draw_bar(scene, center.x - em / 2, center.x + em / 2, center.y, kConflictThickness * em, theme.trouble);
            break;
        case LogMarker::Match:
            draw_bar(scene, center.x - em / 2, center.x, center.y, kMatchThickness * em, theme.leader);
            scene.shapes.emplace_back(
                Circle{.center = center, .radius = em * 0.28F, .fill = theme.leader, .stroke = {}});
            break;
        case LogMarker::Next:
            scene.shapes.emplace_back(Polygon{.points = {{center.x, center.y - half},
                                                         {center.x + 1.2F * half, center.y + half},
                                                         {center.x - 1.2F * half, center.y + half}},
                                              .fill = theme.surface,
                                              .stroke = {theme.leader, em * 0.14F}});
            break;
    }
}

float log_table_height(int nodes, float em) {
    return Sizes{em, kPitch * em, 0}.height(nodes);
}

float min_log_table_height(int nodes, float em) {
    return Sizes{em, kMinPitch * em, 0}.height(nodes);
}

LogTable log_table(const sim::World& world, const View& view, const LogTableOptions& options) {
    const Rect area = options.area;
    LogTable result{.scene = {.area = area, .shapes = {}, .hits = {}, .halos = {}}, .newest = newest_index(world)};
    Sizes sizes = sizes_for(world.node_count(), view.font_size, options);
    if (view.presenting) sizes.small_text = kNormalText;
    const StageLayout layout{.em = sizes.em, .lines = {}, .nodes = {}, .client_column = {}};
    FreeSpace space(area);
    const StageThemes themes = stage_themes(view, world);
    const StageCanvas canvas{world, view, themes.normal, *view.catalog, layout, result.scene, space, themes};

    Widths widths = widths_for(world, view, sizes, options);
    std::vector<LogColumn> columns = columns_for(world, view, sizes, widths.entries, options.from);
    if (columns.size() < result.newest && !widths.numbers.empty()) {
        // Wide entries, such as configurations, may fit without the numbers.
        const Widths plain{.node = widths.node, .entries = area.width - widths.node, .numbers = {}};
        std::vector<LogColumn> more = columns_for(world, view, sizes, plain.entries, options.from);
        if (more.size() == result.newest) {
            widths = plain;
            columns = std::move(more);
        }
    }
    Point corner{area.x, area.y};
    if (options.large) {
        // Short logs keep their numbers near. The table widens in large steps, so that it rarely moves.
        const float step = 12 * sizes.em;
        const float used = columns.empty() ? 0 : columns.back().x + columns.back().width;
        if (columns.size() == result.newest)
            widths.entries = std::min(widths.entries, step * std::ceil((used + canvas.em(kNextIndexWidth)) / step));
        corner = area.center() - Point{widths.total(), sizes.height(world.node_count())} * 0.5F;
    }
    const float entries_x = corner.x + widths.role + widths.node;
    for (LogColumn& column : columns)
        column.x += entries_x;
    const Table table{canvas,
                      sizes,
                      corner.y,
                      std::move(columns),
                      result.newest,
                      leader_with_progress(world),
                      sim::AuthoritativeLog(world)};

    const auto nodes = static_cast<raft::NodeId>(world.node_count());
    for (raft::NodeId node = 0; node < nodes; ++node)
        draw_node(table, node, corner.x + widths.role + sizes.node_radius(), widths.role > 0);
    float x = entries_x + widths.entries;
    for (std::size_t i = 0; i < widths.numbers.size(); x += widths.numbers[i++])
        draw_number_column(table, kNumberColumns[i], x + widths.numbers[i] / 2);
    result.shows_progress = widths.numbers.size() == kNumberColumns.size();
    if (table.columns.empty()) {
        for (raft::NodeId node = 0; node < nodes && options.large; ++node)
            draw_empty_log(table, node, entries_x);
        return result;
    }

    result.first = table.first();
    result.last = table.last();
    for (raft::NodeId node = 0; node < nodes; ++node)
        draw_log_halos(canvas, node, table.columns, table.box(table.columns.front(), node), 0.8F * sizes.gap());
    draw_indices(table);
    const bool shows_progress = options.large || area.height + 1 >= log_table_height(world.node_count(), sizes.em);
    for (raft::NodeId node = 0; node < nodes; ++node) {
        draw_entries(table, node);
        if (shows_progress && is_follower(table, node)) draw_progress(table, world.servers[*table.leader].node, node);
    }
    draw_commit_line(table);
    draw_committed_bar(table);
    return result;
}

} // namespace render
