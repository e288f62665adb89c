#include "app/play/ui/stage/stage_gesture.h"

#include <algorithm>
#include <utility>

#include "app/framework/settings_actions.h"
#include "app/play/commands/cluster_commands.h"
#include "render/scene/draw.h"
#include "render/stage/gesture_picture.h"

namespace app {

using render::Point;

namespace {

// Returns a vector at a right angle to `along`. It points to the positive side of a partition's line.
Point partition_normal(Point along) {
    return {-along.y, along.x};
}

// Returns the nodes on the positive side of the line, or nullopt if the stage is zoomed in and does not show all nodes.
std::optional<raft::NodeSet> nodes_on_positive_side(const render::Scene& scene, int node_count, Point from,
                                                    Point along) {
    const Point normal = partition_normal(along);
    raft::NodeSet side;
    for (raft::NodeId node = 0; node < node_count; ++node) {
        const render::HitArea* disc = disc_of(scene, node);
        if (disc == nullptr) return std::nullopt;
        const Point offset = disc->a - from;
        if (offset.x * normal.x + offset.y * normal.y > 0) side.insert(node);
    }
    return side;
}

// Draws the line through the whole stage, shades its smaller side, and marks the links that it would cut.
void draw_partition_preview(const Style& style, int node_count, raft::NodeSet positive_side, Point from, Point along,
                            render::Scene& scene) {
    const float reach = scene.area.width + scene.area.bottom();
    const Point first = from - along * reach;
    const Point last = from + along * reach;
    const bool is_positive_side_smaller = 2 * positive_side.size() <= node_count;
    const Point depth = partition_normal(along) * (is_positive_side_smaller ? reach : -reach);
    scene.shapes.emplace_back(
        render::Polygon{{first, last, last + depth, first + depth}, render::faded(style.theme.trouble, 0.08F), {}});

    std::vector<render::LinkTarget> links;
    for (const render::HitArea& area : scene.hits) {
        const auto* link = std::get_if<render::LinkTarget>(&area.target);
        if (link != nullptr && positive_side.contains(link->from) != positive_side.contains(link->to))
            links.push_back(*link);
    }
    render::draw_slash(scene, {style.theme, style.em}, first, last, links, false);
}

} // namespace

const render::HitArea* disc_of(const render::Scene& scene, raft::NodeId node) {
    const auto found = std::ranges::find_if(scene.hits, [&](const render::HitArea& area) {
        return !area.rect && area.target == render::Target(render::NodeTarget{node});
    });
    return found == scene.hits.end() ? nullptr : &*found;
}

void draw_scissors(render::Scene& scene, Point center, float size, render::Color color) {
    const render::Stroke stroke{color, 0.09F * size};
    for (const float side : {-1.0F, 1.0F}) {
        const auto at = [&](float x, float y) { return center + Point{x, side * y} * size; };
        scene.shapes.emplace_back(render::Circle{at(-0.33F, 0.25F), 0.15F * size, render::kNone, stroke});
        scene.shapes.emplace_back(render::Line{at(-0.21F, 0.16F), at(0.5F, -0.3F), stroke});
    }
}

void draw_link_tool(const Style& style, const sim::World& world, const render::LinkTarget& link, Point mouse,
                    render::Scene& scene) {
    const auto area = std::ranges::find(scene.hits, render::Target(link), &render::HitArea::target);
    if (area == scene.hits.end()) return;
    const render::Theme& theme = style.theme;
    const float em = style.em;
    const bool cuts = link_state(world, link.from, link.to) == LinkState::Intact;
    const Point at = render::between(area->a, area->b, render::fraction_along_link(scene, link, mouse));
    scene.shapes.emplace_back(render::Circle{at, em, theme.surface, {theme.text, 0.1F * em}});
    if (cuts) {
        draw_scissors(scene, at, 1.2F * em, theme.text);
    } else {
        for (const Point arm : {Point{em / 2, 0}, Point{0, em / 2}})
            scene.shapes.emplace_back(render::Line{at - arm, at + arm, {theme.text, 0.13F * em}});
    }
    // The caption is above the link, because the pointer and the link's tooltip are below it.
    const std::string text(style.text(cuts ? "gesture.click_to_cut" : "gesture.click_to_restore"));
    const float width = text_width(text) + 1.6F * em;
    const render::Rect box{std::max(0.0F, std::min(at.x - width / 2, scene.area.right() - width)),
                           std::max(0.0F, at.y - 3.3F * em), width, 1.9F * em};
    scene.shapes.emplace_back(render::Box{box, 0.4F * em, theme.text, {}});
    render::write(scene, box.center() + Point{0, 0.35F * em}, text,
                  {em, render::Weight::Regular, render::Align::Center, theme.background});
}

StageGesture::Kind StageGesture::kind_of(LineTool tool) {
    if (tool == LineTool::None) return Kind::None;
    return tool == LineTool::Select ? Kind::Lasso : Kind::Slash;
}

void StageGesture::begin(Kind kind, Point at, bool restores) {
    kind_ = kind;
    restores_ = restores;
    path_ = {at};
    click_.reset();
}

// A double click near an end cuts or restores only the direction away from that end.
void StageGesture::begin_on_link(const render::Scene& scene, const sim::World& world, const render::LinkTarget& link,
                                 Point at, bool needs_double_click) {
    constexpr float kEndFraction = 0.28F;
    begin(Kind::Partition, at);
    const auto toggle = toggle_link(world, link.from, link.to);
    click_ = needs_double_click ? Click{.on_single_click = std::nullopt, .on_double_click = toggle, .at = at}
                                : Click{.on_single_click = toggle, .at = at};
    const float fraction = render::fraction_along_link(scene, link, at);
    if (fraction < kEndFraction) click_->on_double_click = toggle_link_one_way(world, link.from, link.to);
    if (fraction > 1 - kEndFraction) click_->on_double_click = toggle_link_one_way(world, link.to, link.from);
}

void StageGesture::begin_on_heal_button(Point at) {
    begin(Kind::Partition, at);
    click_ = Click{.on_single_click = sim::Heal{}, .at = at};
}

// Decides whether the last click was a single or a double click, as soon as that is known.
void StageGesture::update_last_click(const Style& style, Point mouse, Actions& actions) {
    if (!last_click_) return;
    const bool in_time =
        ImGui::GetTime() - last_click_->time < static_cast<double>(ImGui::GetIO().MouseDoubleClickTime);
    if (in_time && !ImGui::IsMouseClicked(ImGuiMouseButton_Left)) return;
    const float max_distance = std::max(style.em / 2, ImGui::GetIO().MouseDoubleClickMaxDist);
    const bool is_double = in_time && render::distance(mouse, last_click_->at) < max_distance;
    const std::optional<sim::Input>& input = is_double ? last_click_->on_double_click : last_click_->on_single_click;
    // A click that is not pending was applied when the button was released.
    if (has_pending_click() && input) actions.emplace_back(ApplyInputs{*input});
    last_click_.reset();
    // Beginning a gesture here keeps the second press from counting as a new click, which would undo the first.
    if (is_double) begin(Kind::Partition, mouse);
}

// Returns whether the mouse has moved far enough for a line. If not, the user only clicked.
bool StageGesture::is_drag(const Style& style) const {
    // A click that slips must not partition the cluster.
    const float min_length = style.em * (kind_ == Kind::Partition ? 1.5F : 0.4F);
    return std::ranges::any_of(path_, [&](Point p) { return render::distance(p, path_.front()) > min_length; });
}

void StageGesture::update(const Style& style, const sim::World& world, Point mouse, render::Scene& scene,
                          Actions& actions) {
    update_last_click(style, mouse, actions);
    if (!active()) return;
    if (ImGui::IsKeyPressed(ImGuiKey_Escape, false)) {
        kind_ = Kind::None;
        return;
    }
    if (ImGui::IsMousePosValid() && render::distance(mouse, path_.back()) > 1) path_.push_back(mouse);
    const bool released = !ImGui::IsMouseDown(ImGuiMouseButton_Left);
    if (is_drag(style)) {
        if (kind_ == Kind::Slash) update_slash(style, world, released, scene, actions);
        if (kind_ == Kind::Lasso) update_lasso(style, released, scene, actions);
        if (kind_ == Kind::Partition) update_partition(style, world, released, scene, actions);
    } else if (released && click_) {
        if (!click_->on_double_click) actions.emplace_back(ApplyInputs{*click_->on_single_click});
        if (click_->on_single_click && std::holds_alternative<sim::Cut>(*click_->on_single_click))
            actions.emplace_back(RememberGesture{Gesture::Cut});
        last_click_ = click_;
        last_click_->time = ImGui::GetTime();
    }
    if (released) kind_ = Kind::None;
}

// Once the line touches a link, it extends through the whole stage and separates the nodes on its two sides.
void StageGesture::update_partition(const Style& style, const sim::World& world, bool released, render::Scene& scene,
                                    Actions& actions) const {
    const Point from = path_.front();
    const Point to = path_.back();
    const Point along = render::direction(from, to);
    // Going back to the start cancels the line.
    if (render::distance(from, to) < style.em) return;
    const bool touches_link = !render::links_crossed(scene, from - along * style.em, to).empty();
    const std::optional<raft::NodeSet> side = nodes_on_positive_side(scene, world.node_count(), from, along);
    Inputs inputs = touches_link && side ? separate(world, *side) : Inputs{};
    actions.emplace_back(CloseActionCard{});
    if (released && inputs.empty()) {
        actions.emplace_back(ShowNotice{{.key = "gesture.separates_none", .values = {}}});
    } else if (released) {
        actions.emplace_back(ApplyInputs{std::move(inputs)});
        actions.emplace_back(RememberGesture{Gesture::Partition});
    } else if (inputs.empty()) {
        render::draw_slash(scene, {style.theme, style.em}, from, to, {}, false);
    } else {
        draw_partition_preview(style, world.node_count(), *side, from, along, scene);
    }
}

// Cuts or restores the links that a straight line from the first point to the mouse crosses.
void StageGesture::update_slash(const Style& style, const sim::World& world, bool released, render::Scene& scene,
                                Actions& actions) const {
    const bool restoring = restores_ || ImGui::GetIO().KeyShift;
    const Point from = path_.front();
    const Point to = path_.back();
    std::vector<render::LinkTarget> links = render::links_crossed(scene, from, to);
    std::erase_if(links, [&](const render::LinkTarget& link) {
        return link_state(world, link.from, link.to) == (restoring ? LinkState::Intact : LinkState::Cut);
    });
    if (!released) {
        render::draw_slash(scene, {style.theme, style.em}, from, to, links, restoring);
        return;
    }
    if (links.empty()) {
        actions.emplace_back(ShowNotice{{.key = restoring ? "gesture.mends_none" : "gesture.cuts_none", .values = {}}});
        return;
    }
    std::vector<sim::Input> inputs;
    for (const render::LinkTarget& link : links) {
        if (restoring) {
            inputs.emplace_back(sim::RestoreLink{link.from, link.to, /*both=*/true});
        } else {
            inputs.emplace_back(sim::Cut{link.from, link.to, /*both=*/true});
        }
    }
    actions.emplace_back(ApplyInputs{std::move(inputs)});
}

void StageGesture::update_lasso(const Style& style, bool released, render::Scene& scene, Actions& actions) const {
    const raft::NodeSet nodes = render::nodes_within(scene, path_);
    if (!released) {
        render::draw_lasso(scene, {style.theme, style.em}, path_, nodes);
    } else if (!nodes.empty()) {
        actions.emplace_back(SelectNodes{nodes});
    }
}

} // namespace app
