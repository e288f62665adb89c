#include "render/stage/timing_labels.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>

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

struct DelayLabelPosition {
    Rect plate;
    Point on_link;
};

// The label stands beside its link, where no message of that link passes, and as far from the other links as it can.
// The last choice is on the link itself.
std::optional<DelayLabelPosition> position_beside_link(const StageCanvas& canvas, const std::string& text, Point start,
                                                       Point end) {
    // In em, from the edge of the label.
    struct Distances {
        float to_own_link;
        std::optional<float> to_other_links;
    };
    constexpr float kPassingMessage = 1.9F; // it moves aside for one that comes towards it
    constexpr float kSingleMessage = 1.1F;
    constexpr std::array<Distances, 4> kChoices{
        {{kPassingMessage, 0.5F}, {kSingleMessage, 0.5F}, {kPassingMessage, 0.0F}, {kSingleMessage, std::nullopt}}};
    constexpr std::array kFractions{0.5F, 0.4F, 0.6F, 0.3F, 0.7F};

    const Point along = direction(start, end);
    Point outward{-along.y, along.x};
    if (dot(outward, between(start, end, 0.5F) - canvas.layout.ring_center()) < 0) outward = outward * -1;
    const Rect size = timing_plate(canvas, text, {});
    const float half_extent = (std::abs(outward.x) * size.width + std::abs(outward.y) * size.height) / 2;
    const auto find_at = [&](float offset, std::optional<float> margin) -> std::optional<DelayLabelPosition> {
        for (const float fraction : kFractions) {
            const Point on_link = between(start, end, fraction);
            const Rect plate = timing_plate(canvas, text, on_link + outward * offset);
            const bool is_crossed = margin && canvas.space.is_crossed(grown(plate, canvas.em(*margin)));
            if (canvas.space.is_free(plate) && !is_crossed) return DelayLabelPosition{plate, on_link};
        }
        return std::nullopt;
    };
    for (const Distances& choice : kChoices) {
        for (const float side : {1.0F, -1.0F}) {
            const float offset = side * (half_extent + canvas.em(choice.to_own_link));
            if (const auto position = find_at(offset, choice.to_other_links)) return position;
        }
    }
    return find_at(0, std::nullopt);
}

// Both directions share one label if they take equally long.
void draw_own_delay(const StageCanvas& canvas, raft::NodeId from, raft::NodeId to, Scene& labels) {
    const std::optional<sim::Range> delay = own_delay(canvas.world, from, to);
    const bool is_symmetric = delay == own_delay(canvas.world, to, from);
    if (!delay || (is_symmetric && from > to)) return;
    std::string text = milliseconds(*delay);
    if (!is_symmetric) text += " → " + canvas.world.config.names.brief(to);
    const auto position =
        position_beside_link(canvas, text, canvas.layout_of(from).center, canvas.layout_of(to).center);
    if (!position) return;
    const LinkTarget link{std::min(from, to), std::max(from, to)};
    const Stroke stroke{canvas.for_target(link).theme.link, canvas.em(0.07F)};
    canvas.scene.shapes.emplace_back(Line{position->on_link, position->plate.center(), stroke});
    canvas.space.add_line(position->on_link, position->plate.center());
    const StageCanvas on_top{canvas.world,  canvas.view, canvas.theme, canvas.catalog,
                             canvas.layout, labels,      canvas.space, canvas.themes};
    draw_timing_plate(on_top, link, text, position->plate);
}

} // namespace

void draw_timeout_labels(const StageCanvas& canvas) {
    if (canvas.world.config.time_mode == sim::TimeMode::Manual || !canvas.view.visible.rings) return;
    for (raft::NodeId node = 0; node < canvas.world.node_count(); ++node)
        draw_own_timeout(canvas, node);
}

Scene place_delay_labels(const StageCanvas& canvas) {
    Scene labels;
    if (canvas.world.config.time_mode == sim::TimeMode::Manual || !canvas.view.visible.links) return labels;
    for (raft::NodeId from = 0; from < canvas.world.node_count(); ++from) {
        for (raft::NodeId to = 0; to < canvas.world.node_count(); ++to)
            draw_own_delay(canvas, from, to, labels);
    }
    return labels;
}

} // namespace render
