#include "render/stage/stage_scene.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/sim/cuts.h"
#include "render/scene/annotations.h"
#include "render/scene/draw.h"
#include "render/stage/camera.h"
#include "render/stage/canvas.h"
#include "render/stage/client_picture.h"
#include "render/stage/cluster_logs.h"
#include "render/stage/lease_picture.h"
#include "render/stage/links_picture.h"
#include "render/stage/log_strip.h"
#include "render/stage/message_card.h"
#include "render/stage/message_picture.h"
#include "render/stage/message_positions.h"
#include "render/stage/node_layout.h"
#include "render/stage/node_picture.h"
#include "render/stage/notes_picture.h"
#include "render/stage/partition_picture.h"
#include "render/stage/timing_labels.h"
#include "render/stage/violation_picture.h"

namespace render {

namespace {

// The positions of the cuts on links: first for the current partition, then for each partition in which a visible
// message was lost.
std::vector<PartitionCuts> cut_positions(const StageCanvas& canvas, const Groups& current_groups,
                                         const std::vector<Curve>& partition_lines) {
    std::vector<PartitionCuts> cuts{{current_groups, CutPositions(canvas.layout, current_groups, partition_lines)}};
    for (const sim::InFlight* message : canvas.world.network.in_flight()) {
        const Groups& message_groups = message->groups;
        const bool lost_at_partition = message->lost && message_groups.count > 1;
        if (!lost_at_partition || std::ranges::find(cuts, message_groups, &PartitionCuts::groups) != cuts.end())
            continue;
        cuts.push_back({message_groups, CutPositions(canvas.layout, message_groups,
                                                     partition_lines_of(canvas.layout, message_groups))});
    }
    return cuts;
}

// The part of the stage above or beside the table of logs.
Rect node_area(const StageLayout& layout, Rect area) {
    const Rect& logs = layout.log_table;
    if (logs.height <= 0) return area;
    const bool beside = logs.x > area.center().x;
    return beside ? Rect{area.x, area.y, logs.x - area.x, area.height}
                  : Rect{area.x, area.y, area.width, logs.y - area.y};
}

// Zooms in on nodes. The table of logs is drawn later and is not zoomed, so that all entries remain visible. `area`
// contains the table and the scene's area.
void apply_camera(const StageCanvas& canvas, Rect area) {
    Scene& scene = canvas.scene;
    const Rect zoomed_area = node_area(canvas.layout, scene.area);
    const Viewport viewport = viewport_of(canvas.view.camera, canvas.layout, zoomed_area);
    if (viewport.zoom <= 1) return;
    scene.area = zoomed_area;
    apply_zoom(scene, viewport);
    if (zoomed_area == area) return;
    // Whatever the zoom has moved into the table's area is covered, and cannot be clicked.
    std::erase_if(scene.hits, [&](const HitArea& hit) {
        return !zoomed_area.contains(hit.rect ? hit.rect->center() : between(hit.a, hit.b, 0.5F));
    });
    const Rect log_area = zoomed_area.width < area.width
                              ? Rect{zoomed_area.right(), area.y, area.right() - zoomed_area.right(), area.height}
                              : Rect{area.x, zoomed_area.bottom(), area.width, area.bottom() - zoomed_area.bottom()};
    scene.shapes.emplace_back(Box{.rect = log_area, .rounding = 0, .fill = canvas.theme.background, .stroke = {}});
}

Rect panels_of(const View& view) {
    return view.violation_panel.height > 0 ? bounding_rect(view.log_panel, view.violation_panel) : view.log_panel;
}

// A panel has the colour of the window's other panels, and lines that separate it from the stage and from them.
void draw_panel(Scene& scene, const Theme& theme, Rect panel) {
    scene.shapes.emplace_back(Box{panel, 0, theme.surface, {}});
    scene.shapes.emplace_back(Box{{panel.x, panel.y, 1, panel.height}, 0, theme.border, {}});
    scene.shapes.emplace_back(Box{{panel.x, panel.bottom() - 1, panel.width, 1}, 0, theme.border, {}});
}

// Returns the table's place in the layout of the ring. The column of the clients may continue beside a table below the
// ring. While neither a client nor the button that heals stands there, the table takes that space.
Rect table_in_layout(const StageCanvas& canvas, const std::vector<ClientPosition>& clients) {
    const StageLayout& layout = canvas.layout;
    Rect table = layout.log_table;
    const bool is_beside_column = table.height > 0 && table.right() <= layout.client_column.x;
    const auto is_beside_table = [&](const ClientPosition& client) {
        return client_box(layout, client.center).bottom() > table.y;
    };
    if (is_beside_column && std::ranges::none_of(clients, is_beside_table) && groups_of(canvas.world).count == 1)
        table.width += layout.client_column.width;
    return table;
}

void draw_table(const StageCanvas& canvas, const StageAreas& areas, Rect place_in_layout) {
    const View& view = canvas.view;
    if (view.log_panel.width > 0) draw_panel(canvas.scene, *view.theme, panels_of(view));
    const Rect area = areas.table.width > 0 ? grown(areas.table, -kLogPanelMargin * view.font_size) : place_in_layout;
    if (areas.has_card()) {
        LogGrid grid = draw_cluster_logs(canvas, area, area.bottom());
        grid.x += areas.card.center().x - areas.table.center().x; // if the card is beside the table
        draw_message_card(canvas, areas.card, std::move(grid));
        return;
    }
    // A table that only replaces the logs beside the nodes on a small stage is hidden while all logs are empty.
    const bool has_content = view.visible.log_table || highlights_logs(view) || newest_index(canvas.world) > 0;
    if (!view.visible.logs || area.height <= 0 || !has_content) return;
    draw_cluster_logs(canvas, area, overlap(area, areas.violation) ? areas.violation.y : area.bottom());
}

// Draws the icon for fast-forward in the middle of the ring, in place of the messages.
void draw_time_lapse_icon(const StageCanvas& canvas, float opacity) {
    const Point center = canvas.layout.ring_center();
    const float size = canvas.em(1.2F);
    for (const float left : {-size, 0.0F}) {
        const Point base = center + Point{left, 0};
        canvas.scene.shapes.emplace_back(
            Polygon{{base - Point{0, 0.7F * size}, base + Point{size, 0}, base + Point{0, 0.7F * size}},
                    faded(canvas.theme.muted_text, opacity),
                    {}});
    }
}

// Draws the messages. While time passes too quickly to follow them, they fade into the icon for fast-forward.
void draw_traffic(const StageCanvas& canvas, const std::vector<ClientPosition>& clients, const PathContext& paths) {
    const float opacity = canvas.view.motion_opacity();
    if (opacity > 0) {
        const std::size_t first_shape = canvas.scene.shapes.size();
        draw_messages(canvas, place_messages(canvas.world, canvas.layout, clients, paths));
        if (opacity < 1) fade(std::span(canvas.scene.shapes).subspan(first_shape), opacity);
    }
    if (opacity < 1) draw_time_lapse_icon(canvas, 1 - opacity);
}

Rect area_below_leases(const sim::World& world, const View& view, Rect ring) {
    const float height = leases_height(world, view);
    return {ring.x, ring.y + height, ring.width, ring.height - height};
}

Scene scene_without_ring(const sim::World& world, const View& view, const StageAreas& areas) {
    Scene scene{.area = areas.whole, .shapes = {}, .hits = {}, .halos = {}, .has_ring = false};
    const StageThemes themes = stage_themes(view, world);
    const StageLayout no_layout;
    FreeSpace space(areas.whole);
    draw_table({world, view, themes.normal, *view.catalog, no_layout, scene, space, themes}, areas, {});
    draw_notes(scene, view, areas.notes);
    return scene;
}

} // namespace

Scene stage_scene(const sim::World& world, const View& view, Rect area) {
    LayoutCache empty_cache;
    return stage_scene(world, view, area, empty_cache);
}

Scene stage_scene(const sim::World& world, const View& view, Rect area, LayoutCache& layout_cache) {
    return stage_scene_in(world, view, stage_areas(view, world.node_count(), area), layout_cache);
}

const StageLayout& ring_layout(const sim::World& world, const View& view, const StageAreas& areas,
                               LayoutCache& layout_cache) {
    VisibleParts in_ring_area = view.visible;
    if (areas.table.width > 0) in_ring_area.log_space = false;
    return layout_cache.get(world.node_count(), area_below_leases(world, view, areas.ring), view, in_ring_area);
}

Scene stage_scene_in(const sim::World& world, const View& view, const StageAreas& areas, LayoutCache& layout_cache) {
    if (view.message_card != nullptr && !areas.has_card()) {
        View without_card = view;
        without_card.message_card = nullptr;
        return stage_scene_in(world, without_card, areas, layout_cache);
    }
    if (!areas.has_ring()) return scene_without_ring(world, view, areas);
    const Rect area = areas.ring;
    Scene scene{.area = area, .shapes = {}, .hits = {}, .halos = {}};
    scene.shapes.reserve(512);
    scene.hits.reserve(256);
    const Rect lease_area{area.x, area.y, area.width, leases_height(world, view)};
    const Rect below_leases = area_below_leases(world, view, area);
    const StageLayout& layout = ring_layout(world, view, areas, layout_cache);
    const Groups groups = groups_of(world);
    const std::vector<Curve> partition_lines = partition_lines_of(layout, groups);
    FreeSpace space(below_leases);
    const StageThemes themes = stage_themes(view, world);
    const StageCanvas canvas{world, view, themes.normal, *view.catalog, layout, scene, space, themes};
    for (const NodeLayout& node_layout : layout.nodes) {
        space.occupy(node_layout.label);
        space.occupy_disc(node_layout.center, layout.outer_radius());
    }

    const std::vector<ClientPosition> clients = place_clients(world, layout, view);
    const Rect table = table_in_layout(canvas, clients);
    space.occupy(table);
    std::vector<PartitionCuts> cuts = cut_positions(canvas, groups, partition_lines);
    Rect caption;
    if (view.visible.links) {
        draw_links(canvas, groups, cuts.front().positions);
        caption = draw_partition(canvas, groups, partition_lines);
    }
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        draw_node(canvas, node);
        if (view.visible.logs && layout.has_logs_in_labels()) draw_log(canvas, node);
    }
    draw_timeout_labels(canvas);
    const Scene delay_labels = place_delay_labels(canvas);
    if (view.visible.clients) draw_clients(canvas, clients);
    draw_leases(canvas, lease_area);
    const PathContext paths{.area = below_leases,
                            .cuts = std::move(cuts),
                            .caption = caption,
                            .motion = view.motion ? &*view.motion : nullptr,
                            .reduced_motion = view.reduced_motion};
    draw_traffic(canvas, clients, paths);
    scene.shapes.insert(scene.shapes.end(), delay_labels.shapes.begin(), delay_labels.shapes.end());

    // The camera zooms only what has been drawn so far.
    const Rect column = areas.has_card() ? bounding_rect(areas.table, areas.card) : areas.table;
    apply_camera(canvas, column.width > 0 ? bounding_rect(area, column) : area);
    scene.area = view.log_panel.width > 0 ? bounding_rect(areas.whole, panels_of(view)) : areas.whole;
    draw_table(canvas, areas, table);
    draw_notes(scene, view, areas.notes);
    draw_number_badges(scene, view);
    draw_violation(scene, view, areas.violation);
    return scene;
}

} // namespace render
