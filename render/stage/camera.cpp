#include "render/stage/camera.h"

#include <algorithm>
#include <cmath>
#include <variant>

#include "render/scene/draw.h"
#include "render/scene/text_layout.h"

namespace render {

namespace {

constexpr float kZoomMargin = 1.6F; // in em, around the nodes to zoom in on
constexpr float kMaxZoom = 2;
constexpr float kMinUsefulZoom = 1.2F; // below this zoom factor, the whole stage stays visible

// Returns the bounding box of a node and its label.
Rect node_bounds(const StageLayout& layout, const NodeLayout& node_layout) {
    const float radius = layout.outer_radius();
    return bounding_rect({node_layout.center.x - radius, node_layout.center.y - radius, 2 * radius, 2 * radius},
                         node_layout.label);
}

Viewport viewport_around(raft::NodeSet nodes, const StageLayout& layout, Rect area) {
    Rect bounds;
    bool has_node = false;
    for (std::size_t i = 0; i < layout.nodes.size(); ++i) {
        if (!nodes.contains(static_cast<raft::NodeId>(i))) continue;
        const Rect node_rect = node_bounds(layout, layout.nodes[i]);
        bounds = has_node ? bounding_rect(bounds, node_rect) : node_rect;
        has_node = true;
    }
    if (!has_node) return {area.center(), 1};
    const float margin = 2 * kZoomMargin * layout.em;
    const float fitting_zoom = std::min(area.width / (bounds.width + margin), area.height / (bounds.height + margin));
    if (fitting_zoom < kMinUsefulZoom) return {area.center(), 1};
    const float zoom = std::min(fitting_zoom, kMaxZoom);
    const Point half_size{0.5F * area.width / zoom, 0.5F * area.height / zoom};
    return {{std::clamp(bounds.center().x, area.x + half_size.x, area.right() - half_size.x),
             std::clamp(bounds.center().y, area.y + half_size.y, area.bottom() - half_size.y)},
            zoom};
}

// A visitor that translates and scales the shapes of a scene.
class ZoomTransform {
  public:
    ZoomTransform(const Viewport& viewport, Rect area)
        : zoom_(viewport.zoom), shift_(area.center() - viewport.center * viewport.zoom) {}

    void operator()(Point& point) const { point = point * zoom_ + shift_; }
    void operator()(Rect& rect) const {
        Point corner{rect.x, rect.y};
        (*this)(corner);
        rect = {corner.x, corner.y, rect.width * zoom_, rect.height * zoom_};
    }
    void operator()(Stroke& stroke) const {
        stroke.width *= zoom_;
        stroke.dash *= zoom_;
        stroke.gap *= zoom_;
    }
    void operator()(Line& line) const {
        (*this)(line.from);
        (*this)(line.to);
        (*this)(line.stroke);
    }
    void operator()(Polyline& line) const {
        for (Point& point : line.points)
            (*this)(point);
        (*this)(line.stroke);
    }
    void operator()(Polygon& polygon) const {
        for (Point& point : polygon.points)
            (*this)(point);
        (*this)(polygon.stroke);
    }
    void operator()(Circle& circle) const {
        (*this)(circle.center);
        circle.radius *= zoom_;
        (*this)(circle.stroke);
    }
    void operator()(Arc& arc) const {
        (*this)(arc.center);
        arc.radius *= zoom_;
        (*this)(arc.stroke);
    }
    void operator()(Box& box) const {
        (*this)(box.rect);
        box.rounding *= zoom_;
        (*this)(box.stroke);
    }
    void operator()(Text& text) const {
        (*this)(text.at);
        text.size = crisp_size(text.size * zoom_);
    }
    void operator()(HitArea& area) const {
        (*this)(area.a);
        (*this)(area.b);
        area.radius *= zoom_;
        area.aim_radius *= zoom_;
        if (area.rect) (*this)(*area.rect);
    }

  private:
    float zoom_;
    Point shift_;
};

} // namespace

Viewport viewport_of(const Camera& camera, const StageLayout& layout, Rect area) {
    const Viewport from = viewport_around(camera.from, layout, area);
    const Viewport to = viewport_around(camera.to, layout, area);
    const float progress = std::clamp(camera.progress, 0.0F, 1.0F);
    const float eased = progress * progress * (3 - 2 * progress);
    // Interpolate the zoom geometrically, so that its speed looks constant.
    const float zoom = from.zoom * std::pow(to.zoom / from.zoom, eased);
    return {between(from.center, to.center, eased), zoom};
}

void apply_zoom(Scene& scene, const Viewport& viewport) {
    const ZoomTransform transform(viewport, scene.area);
    for (Shape& shape : scene.shapes)
        std::visit(transform, shape);
    for (HitArea& hit : scene.hits)
        transform(hit);
    for (Rect& halo : scene.halos)
        transform(halo);
    for (Rect& struck : scene.struck)
        transform(struck);
    transform(scene.heal_button);
}

} // namespace render
