#include "render/stage/timing_labels.h"

#include <algorithm>

#include "render/scene/format.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

Rect timing_plate(const StageCanvas& canvas, const std::string& text, Point center) {
    const float size = crisp_size(small_text_size(canvas));
    return rect_around(center, text_width(text, size, Weight::SemiBold) + 0.9F * size, 1.35F * size);
}

void draw_timing_plate(const StageCanvas& base_canvas, const Target& target, const std::string& text, Rect plate) {
    const StageCanvas canvas = base_canvas.for_target(target);
    canvas.scene.shapes.emplace_back(
        Box{plate, plate.height / 2, canvas.theme.surface, {canvas.theme.link, canvas.em(0.07F)}});
    write_centered(canvas.scene, plate.center(), text,
                   {small_text_size(canvas), Weight::SemiBold, Align::Center, canvas.theme.text});
    canvas.space.occupy(plate);
}

// The label stands on the top of the ring, where the timer runs out.
void draw_own_timeout(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Range timeout = sim::election_timeout(canvas.world, node);
    if (timeout == canvas.world.config.timing.election) return;
    const std::string text = milliseconds(timeout);
    Rect plate = timing_plate(canvas, text, canvas.layout_of(node).center);
    plate.y = std::max(canvas.scene.area.y, plate.y - canvas.layout.outer_radius() - plate.height / 2);
    draw_timing_plate(canvas, NodeTarget{node}, text, plate);
}

// Returns nullopt if the link is cut, or takes as long as the others.
std::optional<sim::Range> own_delay(const sim::World& world, raft::NodeId from, raft::NodeId to) {
    const sim::Range* delay = world.network.latency(from, to);
    if (delay == nullptr || *delay == world.config.timing.latency || world.network.link(from, to).cut)
        return std::nullopt;
    return *delay;
}

// Both directions share one label if they take equally long.
void draw_own_delay(const StageCanvas& canvas, raft::NodeId from, raft::NodeId to) {
    const std::optional<sim::Range> delay = own_delay(canvas.world, from, to);
    const bool is_symmetric = delay == own_delay(canvas.world, to, from);
    if (!delay || (is_symmetric && from > to)) return;
    std::string text = milliseconds(*delay);
    if (!is_symmetric) text += " → " + canvas.world.config.names.brief(to);
    for (const float fraction : {0.5F, 0.4F, 0.6F, 0.3F, 0.7F}) {
        const Rect plate =
            timing_plate(canvas, text, between(canvas.layout_of(from).center, canvas.layout_of(to).center, fraction));
        if (canvas.space.is_free(plate))
            return draw_timing_plate(canvas, LinkTarget{std::min(from, to), std::max(from, to)}, text, plate);
    }
}

} // namespace

void draw_timing_labels(const StageCanvas& canvas) {
    if (canvas.world.config.time_mode == sim::TimeMode::Manual) return;
    const int nodes = canvas.world.node_count();
    for (raft::NodeId node = 0; node < nodes && canvas.view.visible.rings; ++node)
        draw_own_timeout(canvas, node);
    for (raft::NodeId from = 0; from < nodes && canvas.view.visible.links; ++from) {
        for (raft::NodeId to = 0; to < nodes; ++to)
            draw_own_delay(canvas, from, to);
    }
}

} // namespace render
