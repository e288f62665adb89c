#include "render/stage/log_rows.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/sim/logs.h"
#include "render/draw.h"
#include "render/log_columns.h"
#include "render/stage/canvas.h"
#include "render/stage/entry_picture.h"
#include "render/stage/tally_picture.h"
#include "render/text_layout.h"

namespace render {
namespace {

// In em.
constexpr float kRowHeight = 1.55F;
constexpr float kEntryHeight = 1.3F;
constexpr float kIndexLineHeight = 1.05F; // the line of indexes below the rows
constexpr float kNameWidth = 1.5F;
// After the entries, for the number of nodes that store the leader's newest entry.
constexpr float kReplicaCountWidth = 3.2F;
constexpr float kGap = 0.2F;
// Includes space for the check mark, because the rows are too flat to have it above the command.
constexpr float kPadding = 1.1F;
constexpr float kCompactCommandSize = 0.8F;
constexpr float kCompactPadding = 0.4F;
constexpr float kCompactGap = 0.06F;
constexpr float kMaxCompactWidth = 1.9F;
constexpr float kMinCompactWidth = 1.05F;

struct Rows {
    const StageCanvas& canvas;
    std::vector<LogColumn> columns;

    Rect area() const { return canvas.layout.log_rows; }
    float top(std::size_t node) const { return area().y + canvas.em(kRowHeight) * static_cast<float>(node); }
    Rect box(const LogColumn& column, std::size_t node) const {
        return {column.x, top(node), column.width, canvas.em(kEntryHeight)};
    }
    float baseline(std::size_t node, float size) const {
        return top(node) + 0.5F * (canvas.em(kEntryHeight) + kCapHeight * crisp_size(canvas.em(size)));
    }
};

// Tries ordinary entries, then tight ones, and only then takes the space of the replica count.
Rows layout_rows(const StageCanvas& canvas) {
    const Rect area = canvas.layout.log_rows;
    LogColumnsOptions options{.x = area.x + canvas.em(kNameWidth),
                              .width = area.width - canvas.em(kNameWidth + kReplicaCountWidth),
                              .gap = canvas.em(kGap),
                              .min_width = canvas.em(kMinCompactWidth),
                              .max_width = canvas.em(kMaxCompactWidth),
                              .command_size = canvas.em(kNormalText),
                              .command_padding = canvas.em(kPadding),
                              .count_size = small_text_size(canvas)};
    std::vector<LogColumn> columns = log_columns(canvas.world, canvas.view, options);
    const raft::Index newest = newest_index(canvas.world);
    if (columns.size() == newest && std::ranges::all_of(columns, &LogColumn::shows_command))
        return {canvas, std::move(columns)};
    options.gap = canvas.em(kCompactGap);
    options.command_size = canvas.em(kCompactCommandSize);
    options.command_padding = canvas.em(kCompactPadding);
    columns = log_columns(canvas.world, canvas.view, options);
    if (columns.size() == newest) return {canvas, std::move(columns)};
    options.width += canvas.em(kReplicaCountWidth); // entries matter more
    return {canvas, log_columns(canvas.world, canvas.view, options)};
}

void draw_name(const Rows& rows, raft::NodeId node) {
    const StageCanvas& canvas = rows.canvas;
    write(canvas.scene, {rows.area().x, rows.baseline(node, kNormalText)}, std::string(1, raft::name_of(node)),
          {canvas.em(kNormalText), Weight::Bold, Align::Left, canvas.theme.text});
}

void draw_entry(const Rows& rows, const sim::Commitments& commitments, const EntryTarget& target,
                const LogColumn& column) {
    const StageCanvas& base_canvas = rows.canvas;
    const StageCanvas canvas =
        base_canvas.for_target(base_canvas.view.compared_with != nullptr ? Target(target) : NodeTarget{target.node});
    const Rect box = rows.box(column, target.node);
    const raft::Entry& entry = sim::log_of(base_canvas.world.servers[target.node]).at(target.index);
    const auto draw = column.shows_command ? draw_full_entry : draw_compact_entry;
    draw(canvas, entry, entry_state(base_canvas, commitments, target), box);
    draw_entry_focus(base_canvas, target, box, base_canvas.em(0.08F));
    base_canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .radius = 0, .rect = box});
}

void draw_log(const Rows& rows, const sim::Commitments& commitments, raft::NodeId node) {
    const StageCanvas& canvas = rows.canvas;
    draw_name(rows, node);
    const raft::Index last = sim::log_of(canvas.world.servers[node]).last_index();
    const Rect row = rows.box(rows.columns.front(), node);
    draw_log_halos(canvas, node, rows.columns, row, canvas.em(0.08F));
    draw_snapshot(canvas, node, rows.columns, row);
    draw_hidden_counts(canvas, node, rows.columns, row, small_text_size(canvas));
    const raft::Index snapshot_index = sim::snapshot_of(canvas.world.servers[node]).last_index();
    for (const LogColumn& column : rows.columns) {
        if (snapshot_index < column.index && column.index <= last)
            draw_entry(rows, commitments, {node, column.index}, column);
    }
    const std::string replicas = newest_replica_count_text(canvas, node);
    if (replicas.empty() || last < rows.columns.front().index || last > rows.columns.back().index) return;
    const LogColumn& last_column = rows.columns[last - rows.columns.front().index];
    const float x = last_column.x + last_column.width + canvas.em(0.4F);
    const float size = small_text_size(canvas);
    if (x + text_width(replicas, crisp_size(size), Weight::SemiBold) > rows.area().right() + canvas.em(0.4F)) return;
    write(canvas.scene, {x, rows.baseline(node, size / canvas.em())}, replicas,
          {size, Weight::SemiBold, Align::Left, canvas.theme.leader_text});
}

// Returns the term of the entries at this index, if all logs that contain one agree.
std::optional<raft::Term> common_term(const sim::World& world, raft::Index index) {
    std::optional<raft::Term> common;
    for (const sim::Server& server : world.servers) {
        const raft::Log& log = sim::log_of(server);
        if (index > log.last_index() || index <= sim::snapshot_of(server).last_index()) continue;
        const raft::Term term = log.at(index).term;
        if (common && *common != term) return std::nullopt;
        common = term;
    }
    return common;
}

// Returns "1·t1" for entries that show their commands, or "1" if their terms differ. Compact entries show their term
// themselves.
std::string index_text(const Rows& rows, const LogColumn& column, float size) {
    std::string index = std::to_string(column.index);
    const auto term = column.shows_command ? common_term(rows.canvas.world, column.index) : std::nullopt;
    if (!term) return index;
    const std::string with_term = index + "·t" + std::to_string(*term);
    return text_width(with_term, size, Weight::Regular) <= column.width ? with_term : index;
}

// Draws as many indexes as fit, at equal intervals.
void draw_indices(const Rows& rows) {
    const StageCanvas& canvas = rows.canvas;
    const float nominal_size = small_text_size(canvas);
    const float size = crisp_size(nominal_size);
    const float widest = text_width(std::to_string(rows.columns.back().index), size, Weight::Regular);
    const float pitch = std::ranges::min(rows.columns, {}, &LogColumn::width).width + canvas.em(kCompactGap);
    const auto step = static_cast<raft::Index>(1 + (widest + canvas.em(0.15F)) / std::max(pitch, 1.0F));
    const float y = rows.top(canvas.world.servers.size()) + canvas.em(0.65F);
    for (const LogColumn& column : rows.columns) {
        if ((rows.columns.back().index - column.index) % step != 0) continue;
        write(canvas.scene, {column.x + column.width / 2, y}, index_text(rows, column, size),
              {nominal_size, Weight::Regular, Align::Center, canvas.theme.muted_text});
    }
}

} // namespace

float log_rows_height(int nodes) {
    return kRowHeight * static_cast<float>(nodes) + kIndexLineHeight;
}

void draw_log_rows(const StageCanvas& canvas) {
    if (newest_index(canvas.world) == 0) return;
    const Rows rows = layout_rows(canvas);
    const sim::Commitments commitments(canvas.world);
    for (int node = 0; node < canvas.world.node_count(); ++node)
        draw_log(rows, commitments, static_cast<raft::NodeId>(node));
    draw_indices(rows);
}

} // namespace render
