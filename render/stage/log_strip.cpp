#include "render/stage/log_strip.h"

#include "render/logs/log_columns.h"
#include "render/scene/annotations.h"
#include "render/scene/text_layout.h"
#include "render/stage/tally_picture.h"

namespace render {
namespace {

// Returns the box of this width in the label's row of entries, at the end that is next to the node.
Rect strip_box(const StageCanvas& canvas, raft::NodeId node, float width) {
    const NodeLayout& node_layout = canvas.layout_of(node);
    const float left = node_layout.side == Side::Left ? node_layout.label.right() - width : node_layout.label.x;
    return {left, node_layout.label.y + canvas.em(kEntryTop), width, canvas.em(kEntryHeight)};
}

void draw_empty_log(const StageCanvas& canvas, const LogRow& row) {
    const std::string text(canvas.catalog.get("stage.empty_log"));
    const Rect box =
        strip_box(canvas, row.node.node, text_width(text, canvas.em(), Weight::SemiBold) + canvas.em(0.7F));
    if (row.has_halo) draw_halo(canvas.scene, canvas.theme, box, canvas.em());
    write_over_links(canvas, box.center() + Point{0, canvas.em(kCapHeight / 2)}, text,
                     {canvas.em(), Weight::SemiBold, Align::Center, canvas.theme.text});
}

} // namespace

void draw_log(const StageCanvas& canvas, raft::NodeId node) {
    const LogRow row = log_row_of(canvas.world, canvas.view, node);
    const bool is_empty = row.last == 0 && row.removed.last == 0;
    if (is_empty && canvas.is_highlighted(node, NodePart::Log)) {
        draw_empty_log(canvas, row);
        return;
    }

    const Rect label = canvas.layout_of(node).label;
    const LogCanvas logs{.scene = canvas.scene,
                         .view = canvas.view,
                         .themes = canvas.themes,
                         .space = canvas.space,
                         .height = canvas.em(kEntryHeight),
                         .text_size = small_text_size(canvas)};
    LogColumns columns = log_columns(logs, std::span(&row, 1), label.width, Commands::Newest);
    const Rect box = strip_box(canvas, node, columns.width);
    draw_log_row(logs, row, columns, {box.x, box.y});

    std::optional<float> tally_x;
    if (const LogColumn* tallied = columns.find(tallied_index(canvas, node)))
        tally_x = box.x + tallied->x + tallied->width / 2;
    const bool replaces_indexes = draw_tally(canvas.for_target(NodeTarget{node}), node, tally_x);
    if (replaces_indexes) return;
    // An entry that the log has lost comes to rest in the place of its index.
    const float y = label.y + canvas.em(kIndexLine);
    const float height = 2 * (y - box.bottom());
    draw_removed_below(logs, row, columns, {box.x, box.y}, y - 0.55F * height, y + 0.35F * height);
    std::erase_if(columns.columns, [&](const LogColumn& column) { return row.removed.contains(column.index); });
    const bool begins_with_snapshot = columns.find(row.snapshot.last) != nullptr;
    draw_indexes(logs, columns, {box.x, y}, begins_with_snapshot, row.is_dimmed);
}

} // namespace render
