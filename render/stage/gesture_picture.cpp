#include "render/stage/gesture_picture.h"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <vector>

#include "render/scene/draw.h"
#include "render/scene/role_style.h"
#include "render/scene/theme.h"

namespace render {

// --- Previews on the stage ---

namespace {

float cross_product(Point a, Point b) {
    return a.x * b.y - a.y * b.x;
}

// Returns the point at which the segments a–b and c–d cross, or nullopt if they do not.
std::optional<Point> crossing(Point a, Point b, Point c, Point d) {
    const Point u = b - a;
    const Point v = d - c;
    const float determinant = cross_product(u, v);
    if (determinant == 0) return std::nullopt;
    const float on_first = cross_product(c - a, v) / determinant;
    const float on_second = cross_product(c - a, u) / determinant;
    if (on_first < 0 || on_first > 1 || on_second < 0 || on_second > 1) return std::nullopt;
    return a + u * on_first;
}

const HitArea* hit_area_of(const Scene& scene, const Target& target) {
    const auto found =
        std::ranges::find_if(scene.hits, [&](const HitArea& area) { return area.target == target && !area.rect; });
    return found == scene.hits.end() ? nullptr : &*found;
}

// Uses the even-odd rule: a ray from an inside point crosses an odd number of edges.
bool is_within(Point p, std::span<const Point> polygon) {
    bool inside = false;
    for (std::size_t i = 0; i < polygon.size(); ++i) {
        const Point a = polygon[i];
        const Point b = polygon[(i + 1) % polygon.size()];
        const bool spans_ray = (a.y > p.y) != (b.y > p.y);
        if (!spans_ray) continue;
        const float crossing_x = a.x + (b.x - a.x) * (p.y - a.y) / (b.y - a.y);
        if (p.x < crossing_x) inside = !inside;
    }
    return inside;
}

} // namespace

std::vector<LinkTarget> links_crossed(const Scene& scene, Point from, Point to) {
    std::vector<LinkTarget> links;
    for (const HitArea& area : scene.hits) {
        const auto* link = std::get_if<LinkTarget>(&area.target);
        if (link == nullptr) continue;
        // A link counts up to the centres of its nodes, so that a line which grazes a node misses none of its links.
        const HitArea* first = hit_area_of(scene, NodeTarget{link->from});
        const HitArea* second = hit_area_of(scene, NodeTarget{link->to});
        const Point link_start = first != nullptr ? first->a : area.a;
        const Point link_end = second != nullptr ? second->a : area.b;
        if (crossing(link_start, link_end, from, to)) links.push_back(*link);
    }
    return links;
}

raft::NodeSet nodes_within(const Scene& scene, std::span<const Point> lasso) {
    raft::NodeSet nodes;
    for (const HitArea& area : scene.hits) {
        const auto* node = std::get_if<NodeTarget>(&area.target);
        if (node != nullptr && !area.rect && is_within(area.a, lasso)) nodes.insert(node->node);
    }
    return nodes;
}

float fraction_along_link(const Scene& scene, const LinkTarget& link, Point at) {
    constexpr float kMiddle = 0.5F;
    const HitArea* area = hit_area_of(scene, link);
    if (area == nullptr) return kMiddle;
    const Point along = area->b - area->a;
    const float length_squared = along.x * along.x + along.y * along.y;
    if (length_squared <= 0) return kMiddle;
    const Point offset = at - area->a;
    return std::clamp((offset.x * along.x + offset.y * along.y) / length_squared, 0.0F, 1.0F);
}

void draw_slash(Scene& scene, const GestureStyle& style, Point from, Point to, std::span<const LinkTarget> links,
                bool restores) {
    const Theme& theme = style.theme;
    const Color color = restores ? theme.accent : theme.trouble;
    std::vector<Point> crossings;
    for (const LinkTarget& link : links) {
        const HitArea* area = hit_area_of(scene, link);
        if (area == nullptr) continue;
        scene.shapes.emplace_back(Line{area->a, area->b, {faded(color, 0.45F), 0.5F * style.em}});
        if (const auto at = crossing(area->a, area->b, from, to)) crossings.push_back(*at);
    }
    scene.shapes.emplace_back(Line{from, to, {color, 0.16F * style.em, 0.6F * style.em, 0.35F * style.em}});
    for (const Point point : crossings) {
        if (restores) {
            scene.shapes.emplace_back(
                Circle{.center = point, .radius = 0.32F * style.em, .fill = color, .stroke = {theme.background, 1}});
        } else {
            draw_cross(scene, point, 0.36F * style.em, {color, 0.16F * style.em});
        }
    }
}

void draw_lasso(Scene& scene, const GestureStyle& style, std::span<const Point> lasso, raft::NodeSet nodes) {
    const Color color = style.theme.text;
    std::vector<Point> points(lasso.begin(), lasso.end());
    if (points.size() > 2) points.push_back(points.front());
    scene.shapes.emplace_back(
        Polyline{.points = std::move(points), .stroke = {color, 0.12F * style.em, 0.45F * style.em, 0.35F * style.em}});
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        const HitArea* area = nodes.contains(node) ? hit_area_of(scene, NodeTarget{node}) : nullptr;
        if (area == nullptr) continue;
        scene.shapes.emplace_back(Circle{.center = area->a,
                                         .radius = area->radius + 0.2F * style.em,
                                         .fill = kNone,
                                         .stroke = {color, 0.16F * style.em}});
    }
}

// --- Illustrations in the help ---

namespace {

using Press = GestureHelp::Press;

constexpr float kNodeRadius = 1; // radius, in em
constexpr float kLineWidth = 0.12F;
constexpr float kFontSize = 1;

// Returns a point of the area; `x` and `y` are fractions from 0 to 1.
Point point_in_sketch(Rect area, float x, float y) {
    return {area.x + area.width * x, area.y + area.height * y};
}

// Draws a mouse pointer with its tip at `tip`.
void draw_pointer(Scene& scene, const Theme& theme, Point tip, float em) {
    constexpr std::array<Point, 7> kOutline{
        {{0, 0}, {0, 1.5F}, {0.36F, 1.18F}, {0.6F, 1.74F}, {0.86F, 1.62F}, {0.62F, 1.08F}, {1.08F, 1.04F}}};
    Polygon arrow{.points = {}, .fill = theme.text, .stroke = {theme.background, em * 0.1F}};
    for (const Point corner : kOutline)
        arrow.points.push_back(tip + corner * em);
    scene.shapes.emplace_back(std::move(arrow));
}

void draw_example_node(Scene& scene, const Theme& theme, raft::NodeId id, Point at, float em,
                       DisplayedRole role = DisplayedRole::Follower) {
    const RoleColors colors = colors_of(theme, role);
    const float radius = em * kNodeRadius;
    scene.shapes.emplace_back(
        Circle{.center = at, .radius = radius, .fill = colors.fill, .stroke = {colors.line, em * 0.16F}});
    write(scene, {at.x, at.y + em * 0.35F}, std::string(1, raft::name_of(id)),
          {.size = em * kFontSize, .weight = Weight::Bold, .align = Align::Center, .color = theme.text});
    scene.hits.push_back({.target = NodeTarget{id}, .a = at, .b = at, .radius = radius, .rect = {}});
}

// Draws four linked nodes near the corners of the area.
struct FourNodes {
    std::array<Point, 4> centers;

    FourNodes(Scene& scene, const Theme& theme, Rect area, float em)
        : centers{{point_in_sketch(area, 0.14F, 0.18F), point_in_sketch(area, 0.86F, 0.18F),
                   point_in_sketch(area, 0.86F, 0.7F), point_in_sketch(area, 0.14F, 0.7F)}} {
        for (raft::NodeId a = 0; a < centers.size(); ++a) {
            for (raft::NodeId b = a + 1; b < centers.size(); ++b) {
                const Point along = direction(centers[a], centers[b]) * (em * kNodeRadius);
                const Point from = centers[a] + along;
                const Point to = centers[b] - along;
                scene.shapes.emplace_back(Line{from, to, {theme.link, em * kLineWidth}});
                scene.hits.push_back({.target = LinkTarget{a, b}, .a = from, .b = to, .radius = em, .rect = {}});
            }
        }
        for (raft::NodeId id = 0; id < centers.size(); ++id) {
            draw_example_node(scene, theme, id, centers[id], em,
                              id == 0 ? DisplayedRole::Leader : DisplayedRole::Follower);
        }
    }
};

void draw_selection_ring(Scene& scene, const Theme& theme, Point center, float em) {
    scene.shapes.emplace_back(Circle{
        .center = center, .radius = em * (kNodeRadius + 0.3F), .fill = kNone, .stroke = {theme.text, em * 0.16F}});
}

void draw_select_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const FourNodes nodes(scene, theme, area, em);
    draw_selection_ring(scene, theme, nodes.centers[1], em);
    draw_pointer(scene, theme, nodes.centers[1] + Point{0.3F, 0.3F} * em, em);
}

void draw_add_to_selection_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const FourNodes nodes(scene, theme, area, em);
    draw_selection_ring(scene, theme, nodes.centers[1], em);
    draw_selection_ring(scene, theme, nodes.centers[2], em);
    draw_pointer(scene, theme, nodes.centers[2] + Point{0.3F, 0.3F} * em, em);
}

void draw_lasso_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const FourNodes nodes(scene, theme, area, em);
    const std::vector<Point> lasso{point_in_sketch(area, 0.68F, -0.08F), point_in_sketch(area, 1.0F, -0.1F),
                                   point_in_sketch(area, 1.03F, 0.44F),  point_in_sketch(area, 1.0F, 1.0F),
                                   point_in_sketch(area, 0.7F, 0.98F),   point_in_sketch(area, 0.64F, 0.5F)};
    draw_lasso(scene, {theme, em}, lasso, nodes_within(scene, lasso));
    draw_pointer(scene, theme, lasso.back(), em);
}

void draw_cut_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const FourNodes nodes(scene, theme, area, em);
    const Point from = point_in_sketch(area, 0.58F, -0.06F);
    const Point to = point_in_sketch(area, 0.41F, 0.79F);
    draw_slash(scene, {theme, em}, from, to, links_crossed(scene, from, to), /*restores=*/false);
    draw_pointer(scene, theme, to, em);
}

void draw_toggle_link_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Point a = point_in_sketch(area, 0.12F, 0.42F);
    const Point b = point_in_sketch(area, 0.88F, 0.42F);
    scene.shapes.emplace_back(Line{a, b, {theme.link, em * kLineWidth}});
    draw_example_node(scene, theme, 0, a, em, DisplayedRole::Leader);
    draw_example_node(scene, theme, 1, b, em);
    draw_cross(scene, between(a, b, 0.5F), em * 0.45F, {theme.trouble, em * 0.18F});
    draw_pointer(scene, theme, between(a, b, 0.5F) + Point{0.2F, 0.25F} * em, em);
}

void draw_zoom_to_node_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Point small = point_in_sketch(area, 0.14F, 0.46F);
    const Point large = point_in_sketch(area, 0.72F, 0.46F);
    draw_example_node(scene, theme, 1, small, em);
    draw_pointer(scene, theme, small + Point{0.3F, 0.3F} * em, em);
    const Point from = small + Point{1.9F, 0} * em;
    const Point to = large - Point{2.7F, 0} * em;
    scene.shapes.emplace_back(Line{from, to, {theme.muted_text, em * kLineWidth}});
    draw_arrow_head(scene, from, to, em * 0.7F, theme.muted_text);
    draw_example_node(scene, theme, 1, large, em * 2.2F);
}

void draw_menu_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Point at = point_in_sketch(area, 0.14F, 0.3F);
    draw_example_node(scene, theme, 1, at, em);
    const Rect box{at.x + em * 1.7F, at.y - em * 0.9F, em * 5.4F, em * 4};
    scene.shapes.emplace_back(
        Box{.rect = box, .rounding = em * 0.3F, .fill = theme.surface, .stroke = {theme.border, em * 0.09F}});
    for (int i = 0; i < 4; ++i) {
        const float y = box.y + em * (0.65F + 0.9F * static_cast<float>(i));
        const float width = box.width * (i % 2 == 0 ? 0.72F : 0.5F);
        scene.shapes.emplace_back(
            Line{{box.x + em * 0.6F, y}, {box.x + em * 0.6F + width, y}, {theme.muted_text, em * 0.22F}});
    }
    draw_pointer(scene, theme, at + Point{0.3F, 0.3F} * em, em);
}

void draw_tooltip_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Point a = point_in_sketch(area, 0.1F, 0.78F);
    const Point b = point_in_sketch(area, 0.9F, 0.78F);
    const Point message = between(a, b, 0.4F);
    scene.shapes.emplace_back(Line{a, b, {theme.link, em * kLineWidth}});
    draw_example_node(scene, theme, 0, a, em, DisplayedRole::Leader);
    draw_example_node(scene, theme, 1, b, em);
    scene.shapes.emplace_back(Circle{.center = message, .radius = em * 0.42F, .fill = theme.leader, .stroke = {}});
    const Rect card{message.x + em * 0.2F, area.y - em * 0.1F, em * 5, em * 2.5F};
    scene.shapes.emplace_back(
        Box{.rect = card, .rounding = em * 0.3F, .fill = theme.surface, .stroke = {theme.border, em * 0.09F}});
    for (int i = 0; i < 2; ++i) {
        const float y = card.y + em * (0.8F + 0.9F * static_cast<float>(i));
        scene.shapes.emplace_back(Line{{card.x + em * 0.6F, y},
                                       {card.x + em * (i == 0 ? 4.2F : 3), y},
                                       {i == 0 ? theme.text : theme.muted_text, em * 0.22F}});
    }
    draw_pointer(scene, theme, message + Point{0.1F, 0.1F} * em, em);
}

void sketch_lanes(Scene& scene, const Theme& theme, Rect area, float em) {
    for (int i = 0; i < 3; ++i) {
        const float y = area.y + area.height * (0.2F + 0.3F * static_cast<float>(i));
        const Color color = i == 1 ? theme.leader : theme.follower;
        scene.shapes.emplace_back(Line{{area.x, y}, {area.right(), y}, {color, em * (i == 1 ? 0.34F : 0.2F)}});
    }
}

void sketch_playhead(Scene& scene, const Theme& theme, Rect area, float x, float em) {
    const Point top{x, area.y - em * 0.2F};
    scene.shapes.emplace_back(Line{top, {x, area.bottom()}, {theme.text, em * 0.14F}});
    scene.shapes.emplace_back(
        Polygon{.points = {top + Point{-0.45F, 0} * em, top + Point{0.45F, 0} * em, top + Point{0, 0.6F} * em},
                .fill = theme.text,
                .stroke = {}});
}

// Draws an arrow with a head at one end or at both.
void sketch_arrow(Scene& scene, const Theme& theme, Point from, Point to, float em, bool two_heads) {
    scene.shapes.emplace_back(Line{from, to, {theme.text, em * 0.14F}});
    draw_arrow_head(scene, from, to, em * 0.8F, theme.text);
    if (two_heads) draw_arrow_head(scene, to, from, em * 0.8F, theme.text);
}

void draw_write_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Rect value{area.x, area.bottom() - 1.7F * em, 3.6F * em, 1.7F * em};
    const Point node = point_in_sketch(area, 0.86F, 0.25F);
    scene.shapes.emplace_back(Box{value, 0.3F * em, theme.surface, {theme.client, kLineWidth * em}});
    write(scene, value.center() + Point{0, 0.35F * em}, "SET 5", {em, Weight::Bold, Align::Center, theme.client_text});
    draw_example_node(scene, theme, 0, node, em, DisplayedRole::Leader);
    sketch_arrow(scene, theme, {value.right(), value.y}, node + Point{-1.2F, 0.5F} * em, em, /*two_heads=*/false);
    draw_pointer(scene, theme, node + Point{0.3F, 0.3F} * em, em);
}

void draw_scrub_help(Scene& scene, const Theme& theme, Rect area, float em) {
    sketch_lanes(scene, theme, area, em);
    sketch_playhead(scene, theme, area, point_in_sketch(area, 0.62F, 0).x, em);
    sketch_arrow(scene, theme, point_in_sketch(area, 0.58F, 0.05F), point_in_sketch(area, 0.2F, 0.05F), em,
                 /*two_heads=*/false);
    draw_pointer(scene, theme, point_in_sketch(area, 0.62F, 0.3F), em);
}

void draw_zoom_help(Scene& scene, const Theme& theme, Rect area, float em) {
    sketch_lanes(scene, theme, area, em);
    sketch_arrow(scene, theme, point_in_sketch(area, 0.45F, 0.05F), point_in_sketch(area, 0.08F, 0.05F), em,
                 /*two_heads=*/false);
    sketch_arrow(scene, theme, point_in_sketch(area, 0.55F, 0.05F), point_in_sketch(area, 0.92F, 0.05F), em,
                 /*two_heads=*/false);
    draw_pointer(scene, theme, point_in_sketch(area, 0.5F, 0.3F), em);
}

// The view zooms out to the whole run, from edge to edge.
void draw_fit_help(Scene& scene, const Theme& theme, Rect area, float em) {
    sketch_lanes(scene, theme, area, em);
    const float y = point_in_sketch(area, 0, 0.05F).y;
    sketch_arrow(scene, theme, {area.x, y}, {area.right(), y}, em, /*two_heads=*/true);
    for (const float x : {area.x, area.right()})
        scene.shapes.emplace_back(Line{{x, y - em * 0.5F}, {x, y + em * 0.5F}, {theme.text, em * 0.14F}});
    draw_pointer(scene, theme, point_in_sketch(area, 0.5F, 0.3F), em);
}

// Messages to and from the node in the middle are emphasised.
void draw_lane_filter_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Rect lanes_rect{area.x + em * 1.6F, area.y, area.width - em * 1.6F, area.height};
    const auto lane_y = [&](int i) { return point_in_sketch(area, 0, 0.2F + 0.3F * static_cast<float>(i)).y; };
    sketch_lanes(scene, theme, lanes_rect, em);
    for (int i = 0; i < 3; ++i) {
        write(scene, {area.x + em * 0.4F, lane_y(i) + em * 0.35F},
              std::string(1, raft::name_of(static_cast<raft::NodeId>(i))),
              {.size = em, .weight = Weight::Bold, .align = Align::Center, .color = theme.text});
    }
    const auto draw_message = [&](float x, int from, int to, Color color) {
        const Point start{lanes_rect.x + lanes_rect.width * x, lane_y(from)};
        const Point end{start.x + lanes_rect.width * 0.12F, lane_y(to)};
        scene.shapes.emplace_back(Line{start, end, {color, em * 0.14F}});
        draw_arrow_head(scene, start, end, em * 0.6F, color);
    };
    draw_message(0.25F, 0, 2, theme.border);
    draw_message(0.45F, 1, 2, theme.leader);
    draw_message(0.65F, 0, 1, theme.leader);
    draw_message(0.85F, 2, 0, theme.border);
    draw_pointer(scene, theme, Point{area.x + em * 0.8F, lane_y(1) + em * 0.1F}, em); // next to the node's name
}

void draw_pan_help(Scene& scene, const Theme& theme, Rect area, float em) {
    sketch_lanes(scene, theme, area, em);
    sketch_arrow(scene, theme, point_in_sketch(area, 0.2F, 0.05F), point_in_sketch(area, 0.8F, 0.05F), em,
                 /*two_heads=*/true);
    draw_pointer(scene, theme, point_in_sketch(area, 0.5F, 0.3F), em);
}

void draw_drop_file_help(Scene& scene, const Theme& theme, Rect area, float em) {
    const Rect window{area.x + em * 3.4F, area.y - em * 0.1F, area.width - em * 3.4F, area.height};
    scene.shapes.emplace_back(Box{
        .rect = window, .rounding = em * 0.3F, .fill = theme.surface, .stroke = {theme.muted_text, em * kLineWidth}});
    scene.shapes.emplace_back(
        Line{{window.x, window.y + em}, {window.right(), window.y + em}, {theme.muted_text, em * kLineWidth}});
    const Point page = point_in_sketch(area, 0.04F, 0.3F);
    const float dog_ear = em * 0.7F;
    const float right = page.x + em * 1.9F;
    const float bottom = page.y + em * 2.5F;
    scene.shapes.emplace_back(Polygon{
        .points = {page, {right - dog_ear, page.y}, {right, page.y + dog_ear}, {right, bottom}, {page.x, bottom}},
        .fill = theme.background,
        .stroke = {theme.text, em * 0.14F}});
    const Point from{right + em * 0.3F, page.y + em * 1.2F};
    const Point to{window.x + em * 2.4F, from.y};
    sketch_arrow(scene, theme, from, to, em, /*two_heads=*/false);
    draw_pointer(scene, theme, to + Point{0.2F, 0} * em, em);
}

void draw_key_cap(Scene& scene, const Theme& theme, Point corner, const char* name, float em) {
    const Rect cap{corner.x, corner.y, em * 2.9F, em * 1.35F};
    scene.shapes.emplace_back(
        Box{.rect = cap, .rounding = em * 0.3F, .fill = theme.sunken, .stroke = {theme.muted_text, em * 0.08F}});
    write(scene, {cap.center().x, cap.y + em}, name,
          {.size = em * 0.9F, .weight = Weight::SemiBold, .align = Align::Center, .color = theme.text});
}

void draw_mouse(Scene& scene, const Theme& theme, Point corner, Press press, float em) {
    const Rect body{corner.x, corner.y, em * 1.5F, em * 2.1F};
    const float half = body.width / 2;
    const Stroke edge{theme.text, em * 0.11F};
    scene.shapes.emplace_back(Box{.rect = body, .rounding = em * 0.7F, .fill = theme.surface, .stroke = edge});
    const bool is_right_button = press == Press::RightClick || press == Press::RightDrag;
    if (press == Press::Wheel) {
        scene.shapes.emplace_back(
            Box{.rect = {corner.x + half - em * 0.17F, corner.y + em * 0.3F, em * 0.34F, em * 0.8F},
                .rounding = em * 0.17F,
                .fill = theme.accent,
                .stroke = {}});
        return;
    }
    if (press == Press::None) return;
    const float x = corner.x + (is_right_button ? half : 0);
    const float inset = em * 0.13F;
    scene.shapes.emplace_back(Box{.rect = {x + inset, corner.y + inset, half - 2 * inset, em * 0.85F},
                                  .rounding = em * 0.25F,
                                  .fill = theme.accent,
                                  .stroke = {}});
    scene.shapes.emplace_back(Line{{body.x, corner.y + em}, {body.right(), corner.y + em}, edge});
    if (press != Press::DoubleClick) return;
    write(scene, {body.right() + em * 0.25F, corner.y + em * 0.9F}, "2×",
          {.size = em, .weight = Weight::Bold, .align = Align::Left, .color = theme.text});
}

constexpr std::array kHelps{
    GestureHelp{"help.gesture_link", draw_toggle_link_help},
    GestureHelp{"help.gesture_partition", draw_cut_help, Press::Drag},
    GestureHelp{"help.gesture_write", draw_write_help, Press::Drag},
    GestureHelp{"help.gesture_select", draw_select_help},
    GestureHelp{"help.gesture_select_also", draw_add_to_selection_help, Press::Click, /*ctrl=*/false, /*shift=*/true},
    GestureHelp{"help.gesture_lasso", draw_lasso_help, Press::Drag, /*ctrl=*/false, /*shift=*/true},
    GestureHelp{"help.gesture_closer", draw_zoom_to_node_help, Press::Wheel, /*ctrl=*/true},
    GestureHelp{"help.gesture_cut", draw_cut_help, Press::Drag, /*ctrl=*/true},
    GestureHelp{"help.gesture_menu", draw_menu_help, Press::RightClick},
    GestureHelp{"help.gesture_scrub", draw_scrub_help, Press::Drag},
    GestureHelp{"help.gesture_zoom", draw_zoom_help, Press::Wheel},
    GestureHelp{"help.gesture_pan", draw_pan_help, Press::RightDrag},
    GestureHelp{"help.gesture_fit", draw_fit_help, Press::DoubleClick},
    GestureHelp{"help.gesture_one_lane", draw_lane_filter_help, Press::Click, /*ctrl=*/true},
    GestureHelp{"help.gesture_explain", draw_tooltip_help, Press::None},
    GestureHelp{"help.gesture_drop", draw_drop_file_help, Press::Drag},
};

} // namespace

std::span<const GestureHelp> gesture_helps() {
    return kHelps;
}

Scene gesture_help_scene(const GestureHelp& gesture, const Theme& theme, Rect area, float em) {
    constexpr float kInputColumnWidth = 4.2F; // em; width of the column for keys and mouse
    constexpr float kMargin = 0.6F;
    Scene scene{.area = area, .shapes = {}, .hits = {}, .halos = {}};
    scene.shapes.emplace_back(
        Box{.rect = area, .rounding = em * 0.4F, .fill = theme.background, .stroke = {theme.border, em * 0.07F}});
    // The input icons are stacked vertically: first the keys to hold, then the mouse.
    Point at{area.x + em * kMargin, area.y + em * kMargin};
    for (const auto& [held, name] : {std::pair{gesture.ctrl, "Ctrl"}, std::pair{gesture.shift, "Shift"}}) {
        if (!held) continue;
        draw_key_cap(scene, theme, at, name, em);
        at.y += em * 1.55F;
    }
    draw_mouse(scene, theme, at, gesture.press, em);
    const Rect illustration{area.x + em * (kInputColumnWidth + kMargin), area.y + em * 0.75F,
                            area.width - em * (kInputColumnWidth + 2.2F * kMargin), area.height - em * 1.5F};
    gesture.draw(scene, theme, illustration, em);
    return scene;
}

} // namespace render
