#include "render/log_table.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/log_conflicts.h"
#include "raft/sim/log_of.h"
#include "raft/sim/told_run.h"
#include "render/log_columns.h"
#include "render/pen.h"
#include "render/stage/entry_picture.h"
#include "render/stage/role_looks.h"
#include "render/stage/snapshot_picture.h"
#include "render/text_measure.h"
#include "render/text_sizes.h"

namespace render {
namespace {

// In em.
constexpr float kHead = 1.5F;   // height of the row of indexes
constexpr float kEntry = 1.6F;  // height of an entry
constexpr float kBelow = 1.35F; // height of the line below the entries: terms, match_index and next_index
constexpr float kName = 2.3F;   // width of the column of node names
constexpr float kGap = 0.3F;    // between entries
constexpr float kNext = 0.9F;   // width after the last entry, for a next_index behind the log
constexpr float kNumber = 3;    // width of a column of numbers
constexpr float kClose = 0.55F; // replaces kBelow if the table is too low for that line
constexpr float kLeastEntries = 15;

struct Table {
    const StageCanvas& canvas;
    Rect area;
    std::vector<LogColumn> columns;
    raft::Index newest;
    bool whole; // there is room for the line below the entries
    std::optional<raft::NodeId> leader;
    sim::RightLog right;

    float pitch() const { return canvas.em(kEntry + (whole ? kBelow : kClose)); }
    float row(std::size_t node) const { return area.y + canvas.em(kHead) + pitch() * static_cast<float>(node); }
    float baseline(float top, float height, float size) const {
        return top + canvas.em(height / 2) + 0.5F * kCapHeight * crisp_size(canvas.em(size));
    }
    Rect box(const LogColumn& column, std::size_t node) const {
        return {column.x, row(node), column.width, canvas.em(kEntry)};
    }
    raft::Index first() const { return columns.front().index; }
    raft::Index last() const { return columns.back().index; }
    // The x coordinate of the gap after the entry at `index`, clamped to the visible columns.
    float behind(raft::Index index) const {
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
        const auto is_here = [&](const std::optional<Target>& target) {
            const auto* entry = target ? std::get_if<EntryTarget>(&*target) : nullptr;
            return entry != nullptr && entry->index == column.index;
        };
        const bool marked = is_here(canvas.view.selected) || is_here(canvas.view.hovered);
        write(canvas.scene, {column.x + column.width / 2, table.baseline(table.area.y, kHead, kRemark)},
              std::to_string(column.index),
              {canvas.em(kRemark), marked ? Weight::Bold : Weight::Regular, Align::Center,
               marked ? canvas.theme.text : canvas.theme.muted_text});
    }
}

// The name reacts to the mouse like the node on the stage.
void draw_name(const Table& table, raft::NodeId node) {
    const StageCanvas& canvas = table.canvas;
    const Look look = look_of(table.server(node));
    const float top = table.row(node);
    const bool marked = canvas.is_selected(NodeTarget{node}) || canvas.is_hovered(NodeTarget{node});
    write(canvas.scene, {table.area.x, table.baseline(top, kEntry, kText)}, std::string(1, raft::name_of(node)),
          {canvas.em(kText), Weight::Bold, Align::Left,
           marked || look != Look::Stopped ? canvas.theme.text : canvas.theme.muted_text});
    const Point sign{table.area.x + canvas.em(1.45F), top + canvas.em(kEntry / 2)};
    if (look == Look::Leader) star(canvas.scene, sign, canvas.em(0.45F), canvas.theme.leader);
    if (look == Look::Stopped && table.whole) {
        write(canvas.scene, {table.area.x, table.baseline(top + canvas.em(kEntry), kBelow, kRemark)},
              std::string(canvas.words.get("logs.disk")),
              {canvas.em(kRemark), Weight::Regular, Align::Left, canvas.theme.muted_text});
    }
    canvas.scene.hits.push_back({.target = NodeTarget{node},
                                 .a = {},
                                 .b = {},
                                 .reach = 0,
                                 .rect = Rect{table.area.x, top, canvas.em(kName - kGap), table.pitch()}});
}

void draw_conflict(Scene& scene, const Theme& theme, Point left, float width, float em) {
    scene.shapes.emplace_back(Box{.rect = {left.x, left.y, width, em * 0.17F}, .fill = theme.trouble, .stroke = {}});
}

void draw_entries(const Table& table, raft::NodeId node) {
    const StageCanvas& plain = table.canvas;
    const raft::Log& log = sim::log_of(table.server(node));
    const float below = table.baseline(table.row(node) + plain.em(kEntry), kBelow, kRemark);
    draw_snapshot(plain, node, table.columns, table.box(table.columns.front(), node));
    const raft::Index covered = sim::snapshot_of(table.server(node)).last_index();
    for (const LogColumn& column : table.columns) {
        if (column.index > log.last_index()) break;
        if (column.index <= covered) continue;
        const EntryTarget target{node, column.index};
        const StageCanvas canvas = plain.view.beside != nullptr ? plain.for_thing(target) : plain;
        const Rect box = table.box(column, node);
        const raft::Entry& entry = log.at(column.index);
        draw_full_entry(canvas, entry, entry_state(plain, table.right.commitments(), target), box);
        if (table.right.differs(node, column.index)) {
            draw_conflict(canvas.scene, canvas.theme, {box.x, box.bottom() + canvas.em(0.08F)}, box.width, canvas.em());
        }
        // Write a term only below the first of its entries.
        const bool begins =
            column.index == table.first() || column.index == covered + 1 || log.term_at(column.index - 1) != entry.term;
        if (begins && table.whole && entry.term != 0) { // 0: not told
            write(canvas.scene, {box.x + canvas.em(0.1F), below},
                  canvas.words.fill("stage.term_brief", {{"term", std::to_string(entry.term)}}),
                  {canvas.em(kRemark), Weight::Regular, Align::Left, canvas.theme.muted_text});
        }
        draw_entry_focus(plain, target, box, plain.em(0.12F));
        plain.scene.hits.push_back({.target = target, .a = {}, .b = {}, .reach = 0, .rect = box});
    }
    if (log.last_index() >= table.first()) return;
    // The node's entries are all to the left of the visible columns.
    const std::string words = log.last_index() == 0
                                  ? std::string(plain.words.get("stage.empty_log"))
                                  : plain.words.fill("logs.ends_at", {{"index", std::to_string(log.last_index())}});
    write(plain.scene, {table.columns.front().x + plain.em(0.1F), table.baseline(table.row(node), kEntry, kRemark)},
          words, {plain.em(kRemark), Weight::Regular, Align::Left, plain.theme.muted_text});
}

Stroke staircase(const Theme& theme, float em) {
    return {theme.text, std::max(1.5F, em * 0.13F)};
}

// Draws how far each node knows the log to be committed. A stopped node does not know this.
void draw_staircase(const Table& table) {
    const StageCanvas& canvas = table.canvas;
    if (canvas.world.committed.index == 0) return;
    const Stroke stroke = staircase(canvas.theme, canvas.em());
    std::vector<Point> steps;
    const auto finish = [&] {
        if (steps.size() > 1) canvas.scene.shapes.emplace_back(Polyline{std::exchange(steps, {}), stroke});
        steps.clear();
    };
    for (std::size_t node = 0; node < canvas.world.servers.size(); ++node) {
        if (!table.server(node).up) {
            finish();
            continue;
        }
        const float x = table.behind(table.server(node).node.commit_index);
        const float top = table.row(node) - canvas.em(0.15F);
        if (!steps.empty() && steps.back().x == x) steps.pop_back();
        steps.push_back({x, top});
        steps.push_back({x, top + table.pitch()});
    }
    finish();
}

// The leader whose match_index the table shows; nullopt: there is none, or another program recorded the run without it.
std::optional<raft::NodeId> leader_with_progress(const sim::World& world) {
    return sim::is_known(world, sim::Detail::Match) ? sim::leader_even_if_paused(world) : std::nullopt;
}

// Draws match_index and next_index of a follower.
void draw_progress(const Table& table, const raft::Node& leader, raft::NodeId node) {
    const StageCanvas& canvas = table.canvas;
    const float y = table.row(node) + canvas.em(kEntry + 0.64F);
    const auto middle = [&](raft::Index index) {
        const LogColumn& column = table.columns[index - table.first()];
        return column.x + column.width / 2;
    };
    const raft::Index match = leader.match_index[node];
    if (match >= table.first() && match <= table.last()) {
        draw_log_sign(canvas.scene, canvas.theme, LogSign::Match, {middle(match), y}, canvas.em());
    }
    if (!sim::is_known(canvas.world, sim::Detail::Next)) return;
    const raft::Index next = leader.next_index[node];
    const bool behind_all = next == table.newest + 1 && table.last() == table.newest;
    if (next < table.first() || (next > table.last() && !behind_all)) return;
    const float x = behind_all ? table.behind(table.last()) + canvas.em(kNext / 2 + 0.05F) : middle(next);
    draw_log_sign(canvas.scene, canvas.theme, LogSign::Next, {x, y}, canvas.em());
}

// A column of numbers at the right of the entries.
struct Number {
    std::string_view word;
    std::string (*of)(const Table&, raft::NodeId);
};

std::string commit_of(const Table& table, raft::NodeId node) {
    const sim::Server& server = table.server(node);
    const bool is_known = sim::is_known(table.canvas.world, sim::Detail::Commit, node);
    return server.up && is_known ? std::to_string(server.node.commit_index) : "–";
}

std::string term_of(const Table& table, raft::NodeId node) {
    const sim::Server& server = table.server(node);
    if (!sim::is_state_known(table.canvas.world, node)) return "–";
    return std::to_string(server.up ? server.node.current_term : server.disk.current_term);
}

// True if there is a leader that sends its log to the node.
bool is_follower(const Table& table, raft::NodeId node) {
    return table.leader && table.leader != node && reaches(table.server(*table.leader).node, node);
}

std::string match_of(const Table& table, raft::NodeId node) {
    if (!is_follower(table, node)) return {};
    return std::to_string(table.server(*table.leader).node.match_index[node]);
}

std::string next_of(const Table& table, raft::NodeId node) {
    if (!is_follower(table, node)) return {};
    if (!sim::is_known(table.canvas.world, sim::Detail::Next)) return "–";
    return std::to_string(table.server(*table.leader).node.next_index[node]);
}

// The most important ones first.
constexpr std::array<Number, 4> kNumbers{
    {{"logs.commit", commit_of}, {"logs.term", term_of}, {"logs.match", match_of}, {"logs.next", next_of}}};

void draw_number(const Table& table, const Number& number, float right) {
    const StageCanvas& canvas = table.canvas;
    write(canvas.scene, {right, table.baseline(table.area.y, kHead, kRemark)},
          std::string(canvas.words.get(number.word)),
          {canvas.em(kRemark), Weight::Regular, Align::Right, canvas.theme.muted_text});
    for (std::size_t node = 0; node < canvas.world.servers.size(); ++node) {
        std::string text = number.of(table, static_cast<raft::NodeId>(node));
        if (text.empty()) continue;
        write(canvas.scene, {right, table.baseline(table.row(node), kEntry, kText)}, std::move(text),
              {canvas.em(kText), Weight::SemiBold, Align::Right, canvas.theme.text});
    }
}

// The widths of the number columns that fit, in their order.
std::vector<float> number_widths(const View& view, float room) {
    std::vector<float> widths;
    const float em = view.font_size;
    for (const Number& number : kNumbers) {
        const float word = text_width(view.words->get(number.word), crisp_size(em * kRemark), Weight::Regular);
        const float width = std::max(em * kNumber, word + em);
        if (room - width < em * kLeastEntries) break;
        room -= width;
        widths.push_back(width);
    }
    return widths;
}

} // namespace

void draw_log_sign(Scene& scene, const Theme& theme, LogSign sign, Point center, float em) {
    const float half = em * 0.3F;
    switch (sign) {
        case LogSign::Committed:
            scene.shapes.emplace_back(
                Line{{center.x, center.y - em / 2}, {center.x, center.y + em / 2}, staircase(theme, em)});
            break;
        case LogSign::Conflict: draw_conflict(scene, theme, {center.x - em / 2, center.y - em * 0.1F}, em, em); break;
        case LogSign::Match:
            scene.shapes.emplace_back(
                Circle{.center = center, .radius = em * 0.24F, .fill = theme.leader, .stroke = {}});
            break;
        case LogSign::Next:
            scene.shapes.emplace_back(Polygon{.points = {{center.x, center.y - half},
                                                         {center.x + half, center.y + half},
                                                         {center.x - half, center.y + half}},
                                              .fill = theme.surface,
                                              .stroke = {theme.leader, em * 0.12F}});
            break;
    }
}

float log_table_height(int nodes, float em) {
    return em * (kHead + (kEntry + kBelow) * static_cast<float>(nodes));
}

float least_log_table_height(int nodes, float em) {
    return em * (kHead + (kEntry + kClose) * static_cast<float>(nodes));
}

LogTable log_table(const sim::World& world, const View& view, const LogTableOptions& wish) {
    LogTable made{.scene = {.area = wish.area, .shapes = {}, .hits = {}, .pointed = {}}};
    const float em = view.font_size;
    const StagePlaces places{.em = em, .lines = {}, .nodes = {}, .clients = {}};
    OpenSpace space(wish.area);
    const StageThemes themes = stage_themes(view, world);
    const StageCanvas canvas{world, view, themes.plain, *view.words, places, made.scene, space, themes};

    const float room = wish.area.width - em * (kName + kNext);
    const std::vector<float> numbers = wish.numbers ? number_widths(view, room) : std::vector<float>();
    const float of_numbers = std::accumulate(numbers.begin(), numbers.end(), 0.0F);
    const auto* selected = view.selected ? std::get_if<EntryTarget>(&*view.selected) : nullptr;
    made.newest = newest_index(world);
    const Table table{canvas,
                      wish.area,
                      log_columns(world, {.em = em,
                                          .x = wish.area.x + em * kName,
                                          .width = room - of_numbers,
                                          .gap = em * kGap,
                                          .from = wish.from,
                                          .wanted = selected != nullptr ? selected->index : 0}),
                      made.newest,
                      wish.area.height + 1 >= log_table_height(world.node_count(), em),
                      leader_with_progress(world),
                      sim::RightLog(world)};
    for (std::size_t node = 0; node < world.servers.size(); ++node)
        draw_name(table, static_cast<raft::NodeId>(node));
    float right = wish.area.right() - of_numbers;
    for (std::size_t i = 0; i < numbers.size(); ++i) {
        right += numbers[i];
        draw_number(table, kNumbers[i], right);
    }
    made.progress = numbers.size() == kNumbers.size();
    if (table.columns.empty()) return made;

    made.first = table.first();
    made.last = table.last();
    draw_indices(table);
    for (std::size_t node = 0; node < world.servers.size(); ++node)
        draw_entries(table, static_cast<raft::NodeId>(node));
    for (std::size_t node = 0; node < world.servers.size(); ++node) {
        const auto follower = static_cast<raft::NodeId>(node);
        const bool follows = table.whole && is_follower(table, follower);
        if (follows) draw_progress(table, world.servers[*table.leader].node, follower);
    }
    draw_staircase(table);
    return made;
}

} // namespace render
