#include "render/stage/node_face.h"

#include <algorithm>
#include <cmath>

#include "raft/core/utf8.h"
#include "raft/sim/capabilities.h"
#include "render/scene/annotations.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"
#include "render/stage/tally_picture.h"

namespace render {
namespace {

// The heights of the rows, relative to their font sizes.
constexpr float kNameRow = 0.95F;
constexpr float kTermRow = 1.4F;
constexpr float kValueRow = 1.15F;
constexpr float kMaxRowsHeight = 1.66F; // in radii

// The font sizes of the rows in pixels; 0: the row is left out.
struct FaceSizes {
    float name = 0;
    float term = 0;
    float value = 0; // or the label that an imported trace gives the node

    float height() const { return kNameRow * name + kTermRow * term + kValueRow * value; }
};

// The label of an imported trace has a row of its own if it is too long to be the node's name.
bool has_label_row(const sim::World& world, raft::NodeId node) {
    return world.config.names.are_letters() && !sim::Capabilities(world).label(node).empty();
}

FaceSizes face_sizes(const StageCanvas& canvas, raft::NodeId node) {
    const sim::Capabilities capabilities(canvas.world);
    const float radius = canvas.layout.body_radius();
    const float min_size = small_text_size(canvas);
    FaceSizes sizes{.name = std::max(canvas.em(1.05F), 0.5F * radius)};
    if (canvas.view.visible.terms && capabilities.knows_term(node))
        sizes.term = std::max(min_size, std::clamp(canvas.em(), 0.3F * radius, 0.32F * radius));
    if (canvas.view.visible.values && capabilities.knows(sim::Detail::Value, node))
        sizes.value = std::max(min_size, (sizes.term > 0 ? 0.3F : 0.46F) * radius);
    if (has_label_row(canvas.world, node)) sizes.value = std::max(min_size, 0.26F * radius);

    // If the rows are too high, the value or the term is left out, but never a highlighted one. The rest then shrinks
    // to fit.
    if (sizes.term > 0 && sizes.height() > kMaxRowsHeight * radius) {
        if (!canvas.is_highlighted(node, NodePart::Value)) {
            sizes.value = 0;
        } else if (!canvas.is_highlighted(node, NodePart::Term)) {
            sizes.term = 0;
        }
    }
    const float scale = std::min(1.0F, kMaxRowsHeight * radius / sizes.height());
    return {scale * sizes.name, scale * sizes.term, scale * sizes.value};
}

// Returns the width inside the ring for text of this size whose middle is at `y`.
float chord_at(const StageCanvas& canvas, raft::NodeId node, float y, float size) {
    const float radius = 0.93F * canvas.layout.body_radius();
    const float offset = std::abs(y - canvas.layout_of(node).center.y) + kCapHeight * size / 2;
    return 2 * std::sqrt(std::max(0.0F, radius * radius - offset * offset));
}

void draw_name_row(const StageCanvas& canvas, const NodeSymbol& node, Point at, float size) {
    const bool is_leader = node.role == DisplayedRole::Leader;
    // A long name shrinks. If it would become hard to read, its abbreviation takes its place.
    const sim::NodeNames& names = canvas.world.config.names;
    const float star_width = is_leader ? 0.88F : 0; // relative to the size
    const auto fitting_size = [&](const std::string& text) {
        return std::min(size,
                        chord_at(canvas, node.node, at.y, size) / (text_width(text, 1, Weight::Bold) + star_width));
    };
    std::string name = names.of(node.node);
    if (fitting_size(name) < small_text_size(canvas)) name = names.brief(node.node);
    if (name.size() > 1) {
        size = fitting_size(name);
        at.y -= 0.08F * size; // a parenthesis reaches below the baseline
    }
    write_centered(canvas.scene, at - Point{star_width * size / 2, 0}, name,
                   {size, Weight::Bold, Align::Center, is_leader ? canvas.theme.leader_text : canvas.theme.text});
    if (!is_leader) return;
    // A small stage has no space for the label of a reported leader, so its star is pale too.
    const bool is_reported = !sim::Capabilities(canvas.world).knows_state(node.node);
    const float name_width = std::max(star_width * size, text_width(name, size, Weight::Bold) + 0.1F * size);
    draw_star(canvas.scene, at + Point{name_width / 2, 0.03F * size}, 0.42F * size,
              is_reported ? faded(canvas.theme.leader, 0.35F) : canvas.theme.leader);
}

void draw_term_row(const StageCanvas& canvas, raft::NodeId node, Point at, float size) {
    const raft::Term term = canvas.world.servers[node].node.current_term;
    const float max_width = chord_at(canvas, node, at.y, size);
    std::string text = canvas.catalog.fill("stage.term", {{"term", std::to_string(term)}});
    if (term_plate(text, at, size).width > max_width) {
        text = canvas.catalog.fill("stage.term_brief", {{"term", std::to_string(term)}});
        size *= std::min(1.0F, 1.8F * canvas.layout.body_radius() / term_plate(text, at, size).width);
    }
    if (canvas.is_highlighted(node, NodePart::Term))
        draw_halo(canvas.scene, canvas.theme, grown(term_plate(text, at, size), 0.1F * size), canvas.em());
    draw_term(canvas.scene, canvas.theme, term, text, at, size);
}

// A value that has just changed is preceded by the old one.
std::string value_caption(const StageCanvas& canvas, const sim::Server& server) {
    const sim::RecentCommit& commit = server.recent.commit;
    const bool is_new = commit.value_before != server.node.machine.value &&
                        effect_progress(canvas.view, canvas.world.now, commit.at, kCommitDuration) < 1;
    return is_new ? short_number(commit.value_before) + " →" : std::string(canvas.catalog.get("stage.value"));
}

// Writes the label that an imported trace gives the node. If it is too wide, it keeps the part that tells nodes apart:
// the beginning of a hexadecimal id, or the end of a host name without its domain.
void draw_label_row(const StageCanvas& canvas, raft::NodeId node, Point at, float size) {
    std::string_view label = sim::Capabilities(canvas.world).label(node);
    const bool is_id = label.find_first_not_of("0123456789abcdef") == std::string_view::npos;
    const bool is_ip_address = label.find_first_not_of("0123456789.") == std::string_view::npos;
    if (!is_ip_address) label = label.substr(0, label.find('.'));
    std::string text(label);
    while (!label.empty() &&
           text_width(text, crisp_size(size), Weight::SemiBold) > chord_at(canvas, node, at.y, size)) {
        if (is_id) {
            label.remove_suffix(1);
            text = std::string(label) + "…";
        } else {
            label.remove_prefix(raft::first_character(label).bytes);
            text = "…" + std::string(label);
        }
    }
    write_centered(canvas.scene, at, text, {size, Weight::SemiBold, Align::Center, canvas.theme.text});
}

void draw_value_row(const StageCanvas& canvas, raft::NodeId node, Point at, float size) {
    const sim::Server& server = canvas.world.servers[node];
    if (!server.up) {
        draw_cross(canvas.scene, at, 0.32F * size, {canvas.theme.stopped, 0.16F * size});
        return;
    }

    // First the number and then its caption are shortened step by step, until they fit.
    const float max_width = chord_at(canvas, node, at.y, size);
    const float min_size = std::min(size, small_text_size(canvas));
    std::string digits = short_number(server.node.machine.value);
    const auto digits_width = [&] { return text_width(digits, crisp_size(size), Weight::Bold); };
    if (digits_width() > max_width) size = min_size;
    if (digits_width() > max_width) digits = brief_number(server.node.machine.value);
    if (digits_width() > max_width && digits.size() > 2) digits = "…";

    const float caption_size = crisp_size(std::max(min_size, 0.24F * canvas.layout.body_radius()));
    std::string caption = value_caption(canvas, server);
    const auto width = [&] {
        return digits_width() +
               (caption.empty() ? 0 : text_width(caption, caption_size, Weight::Regular) + 0.25F * size);
    };
    if (width() > max_width) caption = "=";
    if (width() > max_width) caption.clear();
    const Rect row = rect_around(at, width(), kCapHeight * size);
    const bool highlighted = canvas.is_highlighted(node, NodePart::Value);
    if (highlighted)
        draw_halo(canvas.scene, canvas.theme, rect_around(at, row.width + 0.5F * size, kValueRow * size), canvas.em());
    write(canvas.scene, {row.x, row.bottom()}, caption,
          {caption_size, Weight::Regular, Align::Left, highlighted ? canvas.theme.text : canvas.theme.muted_text});
    write(canvas.scene, {row.right(), row.bottom()}, digits, {size, Weight::Bold, Align::Right, canvas.theme.text});
}

} // namespace

void draw_node_face(const StageCanvas& canvas, const NodeSymbol& node) {
    const FaceSizes sizes = face_sizes(canvas, node.node);
    const float radius = canvas.layout.body_radius();
    const Point center = canvas.layout_of(node.node).center;
    // The rows are a little above the middle, which leaves space for the ballot.
    float y = center.y - std::min(sizes.height() / 2 + 0.07F * radius, kMaxRowsHeight * radius / 2);
    // Returns the centre of a row of this height, and moves `y` below it.
    const auto next_row = [&](float height) {
        y += height;
        return Point{center.x, y - height / 2};
    };
    draw_name_row(canvas, node, next_row(kNameRow * sizes.name), sizes.name);
    if (sizes.term > 0) draw_term_row(canvas, node.node, next_row(kTermRow * sizes.term), sizes.term);

    const float value_top = y;
    const Point value_at = next_row(kValueRow * sizes.value);
    const bool has_label = has_label_row(canvas.world, node.node);
    const bool keeps_value = has_label || canvas.is_highlighted(node.node, NodePart::Value);
    const Rect ballot = draw_ballot(canvas, node.node, keeps_value ? y : value_top);
    const bool is_covered = ballot.height > 0 && ballot.y < value_at.y + 0.52F * sizes.value;
    if (sizes.value <= 0 || is_covered) return;
    if (has_label) {
        draw_label_row(canvas, node.node, value_at, sizes.value);
    } else {
        draw_value_row(canvas, node.node, value_at, sizes.value);
    }
}

} // namespace render
