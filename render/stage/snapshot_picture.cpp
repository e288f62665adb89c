#include "render/stage/snapshot_picture.h"

#include <algorithm>

#include "raft/sim/log_of.h"
#include "raft/sim/told_run.h"
#include "render/pen.h"
#include "render/short_words.h"
#include "render/stage/entry_picture.h"
#include "render/text_measure.h"
#include "render/text_sizes.h"

namespace render {

std::string snapshot_text(const sim::World& world, const raft::Snapshot& snapshot) {
    if (!sim::is_known(world, sim::Detail::Value)) return "…";
    return "= " + short_number(snapshot.machine().value);
}

void draw_snapshot(const StageCanvas& canvas, const raft::Snapshot& snapshot, Rect box) {
    const TermColors& term = term_colors(canvas.theme, snapshot.last_term());
    const Cards cards{
        .step = std::min(canvas.em(0.14F), 0.08F * box.height), .rounding = canvas.em(0.3F), .line = canvas.em(0.1F)};
    const Rect top = pile(canvas.scene, box, cards, term.fill, canvas.theme.surface);
    const std::string text = snapshot_text(canvas.world, snapshot);
    const float room = top.width - canvas.em(0.3F);
    const float wanted = canvas.em(kText * canvas.places.lines.entry_text);
    const float size = std::min(wanted, wanted * room / std::max(1.0F, text_width(text, wanted, Weight::Bold)));
    write(canvas.scene, {top.center().x, top.center().y + 0.5F * kCapHeight * size + canvas.em(0.06F)}, text,
          {size, Weight::Bold, Align::Center, term.on});
}

void draw_snapshot(const StageCanvas& canvas, raft::NodeId node, const std::vector<LogColumn>& columns, Rect row) {
    const raft::Snapshot& snapshot = sim::snapshot_of(canvas.world.servers[node]);
    const raft::Index first = columns.front().index;
    if (snapshot.last_index() < first) return;
    const LogColumn& last = columns[std::min<std::size_t>(snapshot.last_index() - first, columns.size() - 1)];
    const Rect box{row.x, row.y, last.x + last.width - row.x, row.height};
    draw_snapshot(canvas, snapshot, box);
    const EntryTarget target{node, snapshot.last_index()};
    draw_entry_focus(canvas, target, box, canvas.em(0.1F));
    canvas.scene.hits.push_back({.target = target, .a = {}, .b = {}, .reach = 0, .rect = box});
}

} // namespace render
