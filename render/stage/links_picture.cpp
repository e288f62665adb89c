#include "render/stage/links_picture.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "render/scene/annotations.h"
#include "render/scene/draw.h"
#include "render/scene/theme.h"

namespace render {

namespace {

constexpr float kMidpoint = 0.5F;

void draw_link_halo(const StageCanvas& canvas, Point from, Point to) {
    const Color accent = canvas.theme.accent;
    canvas.scene.shapes.emplace_back(Line{from, to, {faded(accent, halo_glow_opacity(canvas.theme)), canvas.em(1.3F)}});
    const Point along = direction(from, to);
    for (const float side : {-0.6F, 0.6F}) { // outside the edges of a selected link
        const Point side_offset = Point{-along.y, along.x} * canvas.em(side);
        canvas.space.add_line(from + side_offset, to + side_offset);
        canvas.scene.shapes.emplace_back(
            Line{from + side_offset, to + side_offset, {faded(accent, kHaloOutlineOpacity), canvas.em(0.12F)}});
    }
    const Point low{std::min(from.x, to.x), std::min(from.y, to.y)};
    canvas.scene.halos.push_back(
        grown({low.x, low.y, std::abs(to.x - from.x), std::abs(to.y - from.y)}, canvas.em(0.65F)));
}

// The ends of a link at the nodes' rings. If the rings overlap, they are nearer to the centres.
struct LinkEnds {
    Point from;
    Point to;
};

LinkEnds link_ends(const StageLayout& layout, raft::NodeId from, raft::NodeId to) {
    const Point a = layout.nodes[from].center;
    const Point b = layout.nodes[to].center;
    const Point along = direction(a, b);
    const float inset = std::min(layout.outer_radius(), 0.45F * distance(a, b));
    return {a + along * inset, b - along * inset};
}

// Returns the fraction of the segment a–b at which the segment c–d crosses it, or nullopt if they do not cross.
std::optional<float> crossing_fraction(Point a, Point b, Point c, Point d) {
    const Point u = b - a;
    const Point v = d - c;
    const float determinant = u.x * v.y - u.y * v.x;
    if (determinant == 0) return std::nullopt;
    const Point w = c - a;
    const float on_first = (w.x * v.y - w.y * v.x) / determinant;
    const float on_second = (w.x * u.y - w.y * u.x) / determinant;
    if (on_first < 0 || on_first > 1 || on_second < 0 || on_second > 1) return std::nullopt;
    return on_first;
}

std::optional<float> partition_crossing(const LinkEnds& link, const std::vector<std::vector<Point>>& partition_lines) {
    for (const std::vector<Point>& partition_line : partition_lines) {
        for (std::size_t i = 1; i < partition_line.size(); ++i) {
            if (const auto fraction = crossing_fraction(link.from, link.to, partition_line[i - 1], partition_line[i]))
                return fraction;
        }
    }
    return std::nullopt;
}

// The stroke is thin, because its colour must contrast with the background and there are many links.
Stroke working_stroke(const StageCanvas& canvas) {
    return {canvas.theme.link, canvas.em(0.08F)};
}

Stroke cut_stroke(const StageCanvas& canvas) {
    return {faded(canvas.theme.trouble, 0.6F), canvas.em(0.1F), canvas.em(0.19F), canvas.em(0.44F)};
}

void draw_cut_marker(const StageCanvas& canvas, Point at) {
    const float extent = canvas.em(0.31F);
    draw_cross(canvas.scene, at, extent, {canvas.theme.trouble, canvas.em(0.13F)});
    canvas.space.occupy({at.x - extent, at.y - extent, 2 * extent, 2 * extent});
}

// Draws a link that is cut in one direction. Each direction has its own line, on the side where its messages travel.
// The working one has an arrow. The cut one has an arrow that runs into a bar, at the point where messages are lost.
void draw_one_way_cut(const StageCanvas& canvas, Point sender, Point receiver, float fraction) {
    const Point along = direction(sender, receiver);
    const Point right{-along.y, along.x};
    const Point side_offset = right * canvas.em(0.4F);
    const Point tip = sender - side_offset + along * canvas.em(0.15F);
    canvas.scene.shapes.emplace_back(
        Line{receiver - side_offset, tip + along * canvas.em(0.4F), working_stroke(canvas)});
    draw_arrow_head(canvas.scene, receiver - side_offset, tip, canvas.em(0.75F), canvas.theme.muted_text);

    const Point start = sender + side_offset;
    const Point bar = between(sender, receiver, fraction) + side_offset;
    const Point blocked_tip = bar - along * canvas.em(0.15F);
    const Color color = canvas.theme.trouble;
    canvas.scene.shapes.emplace_back(Line{start, blocked_tip - along * canvas.em(0.6F), {color, canvas.em(0.15F)}});
    draw_arrow_head(canvas.scene, start, blocked_tip, canvas.em(1), color);
    const Point half_bar = right * canvas.em(0.6F);
    canvas.scene.shapes.emplace_back(Line{bar - half_bar, bar + half_bar, {color, canvas.em(0.25F)}});
    canvas.scene.shapes.emplace_back(Line{bar, receiver + side_offset, cut_stroke(canvas)});
    for (const float side : {1.0F, -1.0F})
        canvas.space.add_line(sender + side_offset * side, receiver + side_offset * side);
    canvas.space.occupy_disc(bar, canvas.em(0.7F));
}

void draw_link(const StageCanvas& canvas, raft::NodeId a, raft::NodeId b, const CutPositions& cuts,
               const Groups& groups) {
    const bool forward_cut = canvas.world.network.link(a, b).cut;
    const bool backward_cut = canvas.world.network.link(b, a).cut;
    const LinkEnds ends = link_ends(canvas.layout, a, b);
    const LinkTarget target{a, b};
    canvas.space.add_line(ends.from, ends.to);
    if (canvas.has_halo(target)) draw_link_halo(canvas, ends.from, ends.to);
    const bool selected = canvas.is_selected(target);
    if (selected || canvas.is_hovered(target)) {
        // Draw an edge on both sides, so that the link itself remains visible.
        const Color edge = mixed(canvas.theme.text, canvas.theme.background, selected ? 1 : 0.45F);
        canvas.scene.shapes.emplace_back(Line{ends.from, ends.to, {edge, canvas.em(0.86F)}});
        canvas.scene.shapes.emplace_back(Line{ends.from, ends.to, {canvas.theme.background, canvas.em(0.6F)}});
    }
    const auto thicker_if_highlighted = [&](Stroke stroke) {
        if (canvas.view.dim_rest && canvas.is_highlighted(target)) stroke.width *= 2.4F;
        return stroke;
    };
    if (forward_cut && backward_cut) {
        canvas.scene.shapes.emplace_back(Line{ends.from, ends.to, thicker_if_highlighted(cut_stroke(canvas))});
        // Between groups, the line of the partition is the marker.
        if (groups.by_node[a] == groups.by_node[b])
            draw_cut_marker(canvas, between(ends.from, ends.to, cuts.fraction(a, b)));
    } else if (forward_cut) {
        draw_one_way_cut(canvas, ends.from, ends.to, cuts.fraction(a, b));
    } else if (backward_cut) {
        draw_one_way_cut(canvas, ends.to, ends.from, cuts.fraction(b, a));
    } else {
        canvas.scene.shapes.emplace_back(Line{ends.from, ends.to, thicker_if_highlighted(working_stroke(canvas))});
    }
    canvas.scene.hits.push_back(
        {.target = target, .a = ends.from, .b = ends.to, .radius = canvas.em(0.5F), .rect = {}});
}

// Cut links and links to highlighted nodes are dimmed less than others.
const Theme& theme_of(const StageCanvas& canvas, const LinkTarget& link) {
    if (is_emphasized(canvas.view, canvas.world, link)) return canvas.themes.normal;
    const bool touches_highlighted_node =
        canvas.is_highlighted(NodeTarget{link.from}) || canvas.is_highlighted(NodeTarget{link.to});
    const sim::Network& network = canvas.world.network;
    const bool is_cut = network.link(link.from, link.to).cut || network.link(link.to, link.from).cut;
    return touches_highlighted_node || (is_cut && canvas.view.dim_rest) ? canvas.themes.faint : canvas.themes.dimmed;
}

} // namespace

CutPositions::CutPositions() {
    for (auto& row : fractions_)
        row.fill(kMidpoint);
}

CutPositions::CutPositions(const StageLayout& layout, const Groups& groups,
                           const std::vector<std::vector<Point>>& partition_lines)
    : CutPositions() {
    for (raft::NodeId a = 0; a < layout.nodes.size(); ++a) {
        for (auto b = static_cast<raft::NodeId>(a + 1); b < layout.nodes.size(); ++b) {
            if (groups.by_node[a] == groups.by_node[b]) continue;
            const std::optional<float> fraction = partition_crossing(link_ends(layout, a, b), partition_lines);
            if (!fraction) continue;
            // Keep the position away from the nodes at both ends.
            fractions_[a][b] = std::clamp(*fraction, 0.12F, 0.88F);
            fractions_[b][a] = 1 - fractions_[a][b];
        }
    }
}

void draw_links(const StageCanvas& canvas, const Groups& groups, const CutPositions& cuts) {
    const int nodes = canvas.world.node_count();
    for (int a = 0; a < nodes; ++a) {
        for (int b = a + 1; b < nodes; ++b) {
            const LinkTarget link{static_cast<raft::NodeId>(a), static_cast<raft::NodeId>(b)};
            draw_link(canvas.with_theme(theme_of(canvas, link)), link.from, link.to, cuts, groups);
        }
    }
}

} // namespace render
