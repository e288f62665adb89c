#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "raft/sim/logs.h"
#include "render/scene/draw.h"
#include "render/scene/emphasis.h"
#include "render/scene/role_style.h"
#include "render/stage/node_layout.h"
#include "tests/picture/color_names.h"
#include "tests/picture/scene_checks.h"

namespace picture_tests {

namespace {

using namespace render;

// The hit areas of a scene, by kind of target.
struct HitAreas {
    std::map<raft::NodeId, HitArea> nodes;
    std::map<sim::MessageId, Point> messages;
    std::map<raft::ClientId, Point> clients;
    std::map<raft::NodeId, std::set<raft::Index>> entries;

    explicit HitAreas(const Scene& scene) {
        for (const HitArea& area : scene.hits) {
            if (const auto* node = std::get_if<NodeTarget>(&area.target)) nodes[node->node] = area;
            if (const auto* message = std::get_if<MessageTarget>(&area.target)) messages[message->message] = area.a;
            if (const auto* client = std::get_if<ClientTarget>(&area.target)) clients[client->client] = area.a;
            if (const auto* entry = std::get_if<EntryTarget>(&area.target)) {
                const bool is_new = entries[entry->node].insert(entry->index).second;
                EXPECT_TRUE(is_new) << "an entry is there twice";
                const Rect& box = area.rect.value();
                EXPECT_TRUE(box.x >= scene.area.x - 1 && box.right() <= scene.area.right() + 1 &&
                            box.y >= scene.area.y - 1 && box.bottom() <= scene.area.bottom() + 1)
                    << "entry " << entry->index << " is clipped";
            }
        }
    }
};

bool shows_text(const Scene& scene, const std::string& expected) {
    return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text == expected;
    });
}

// The last outline painted around a node, inside its ring, has the colour of its role.
void expect_roles(const Scene& scene, const HitAreas& hits, const sim::World& world, const View& view) {
    const ColorNames names(*view.theme);
    for (std::size_t i = 0; i < world.servers.size(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        ASSERT_TRUE(hits.nodes.contains(node)) << "node " << raft::name_of(node) << " is missing";
        const HitArea& hit_area = hits.nodes.at(node);
        std::optional<Color> border;
        for (const Shape& shape : scene.shapes) {
            const auto* circle = std::get_if<Circle>(&shape);
            const bool is_outline = circle != nullptr && circle->center == hit_area.a &&
                                    circle->radius < hit_area.radius && !circle->hatched;
            if (is_outline && circle->stroke.width > 0) border = circle->stroke.color;
        }
        ASSERT_TRUE(border) << "node " << raft::name_of(node) << " has no border";
        if (!view.visible.roles) continue;
        std::string name = names.find(*border).value_or("no colour of the theme");
        // The name of a dimmed colour has a prefix, as in "quiet leader", which is dropped here.
        if (const auto space = name.find(' '); space != std::string::npos) name = name.substr(space + 1);
        const Color expected = render::colors_of(*view.theme, displayed_role_of(world.servers[i])).line;
        if (is_highlighted(view, NodeTarget{node})) {
            EXPECT_EQ(border, expected) << "a highlighted node is dimmed";
        }
        EXPECT_EQ(name, names.find(expected)) << "node " << raft::name_of(node);
    }
}

// A snapshot icon is a stack of three boxes of one size, each a little further to the left and down than the one
// before.
int count_snapshot_icons(const Scene& scene) {
    const auto is_stacked = [&](std::size_t i) {
        const auto* below = std::get_if<Box>(&scene.shapes[i - 1]);
        const auto* above = std::get_if<Box>(&scene.shapes[i]);
        return below != nullptr && above != nullptr && below->rect.width == above->rect.width &&
               above->rect.x < below->rect.x && above->rect.y > below->rect.y && above->rect.y < below->rect.bottom();
    };
    int count = 0;
    for (std::size_t i = 2; i < scene.shapes.size(); ++i)
        count += is_stacked(i) && is_stacked(i - 1) ? 1 : 0;
    return count;
}

// Expects that the visible entries of each log are consecutive, and that a label counts the hidden ones.
void expect_logs(const Scene& scene, const HitAreas& hits, const sim::World& world, const View& view) {
    const auto has_snapshot = [](const sim::Server& server) { return static_cast<bool>(snapshot_of(server)); };
    EXPECT_GE(count_snapshot_icons(scene), std::ranges::count_if(world.servers, has_snapshot))
        << "a snapshot is not drawn";
    // A log with no visible entry is drawn as a label such as "+3". This counts the logs that need each label.
    std::map<std::string, int> hidden_logs;
    for (std::size_t i = 0; i < world.servers.size(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const raft::Index last = log_of(world.servers[i]).last_index();
        if (!hits.entries.contains(node)) {
            const std::string label = "+" + std::to_string(last - snapshot_of(world.servers[i]).last_index());
            if (label == "+0") continue;
            ++hidden_logs[label];
            const auto written = std::ranges::count_if(scene.shapes, [&](const Shape& shape) {
                const auto* text = std::get_if<Text>(&shape);
                return text != nullptr && (text->text == label || text->text == "…" + label);
            });
            EXPECT_LE(hidden_logs[label], written) << "the log of " << raft::name_of(node) << " is missing";
            continue;
        }
        const std::set<raft::Index>& visible = hits.entries.at(node);
        EXPECT_EQ(*visible.rbegin() - *visible.begin() + 1, visible.size()) << "entries are missing in the middle";
        const auto shows_count = [&](const char* key, raft::Index count) {
            return count == 0 || shows_text(scene, view.catalog->fill(key, {{"count", std::to_string(count)}}));
        };
        const raft::Index snapshot_index = snapshot_of(world.servers[i]).last_index();
        const bool shows_start = *visible.begin() <= snapshot_index + 1;
        const raft::Index hidden = *visible.begin() - 1 - snapshot_index;
        EXPECT_TRUE(shows_start || (snapshot_index > 0 ? shows_text(scene, "+" + std::to_string(hidden))
                                                       : shows_count("stage.more_entries", hidden)))
            << "older entries are not counted";
        EXPECT_TRUE(shows_count("stage.later_entries", last - *visible.rbegin())) << "newer entries are not counted";
    }
}

// Returns how far a message may leave its path to pass oncoming ones: by half of its width, and only while one is near.
float space_to_pass(const Scene& scene, const HitAreas& hits, const sim::World& world, const sim::InFlight& message) {
    const auto half_width = [&](sim::MessageId id) {
        return std::ranges::find(scene.hits, Target(MessageTarget{id}), &HitArea::target)->aim_radius;
    };
    for (const auto& [id, at] : hits.messages) {
        const raft::Message& other = world.network.find(id)->message;
        if (other.from != message.message.to || other.to != message.message.from) continue;
        if (distance(at, hits.messages.at(message.id)) < 2 * (half_width(id) + half_width(message.id)))
            return half_width(message.id);
    }
    return 0;
}

void expect_messages(const Scene& scene, const HitAreas& hits, const sim::World& world, const View& view) {
    for (const sim::InFlight* in_flight : world.network.in_flight()) {
        const raft::Message& message = in_flight->message;
        if (!is_message_visible(view.visible, message)) continue;
        ASSERT_TRUE(hits.messages.contains(in_flight->id)) << "message " << in_flight->id << " is missing";
        const Point at = hits.messages.at(in_flight->id);
        EXPECT_TRUE(scene.area.contains(at)) << "message " << in_flight->id << " is outside";
        std::vector<Point> ends;
        for (const raft::NodeId end : {message.from, message.to}) {
            if (end != raft::kClientSide) {
                ends.push_back(hits.nodes.at(end).a);
            } else if (hits.clients.contains(raft::client_of(message))) { // with many clients, not all are drawn
                ends.push_back(hits.clients.at(raft::client_of(message)));
            }
        }
        if (ends.size() < 2 || is_client_message(message)) continue; // a client's message bends around text
        // A message bends around a node on its path.
        const bool bends = std::ranges::any_of(hits.nodes, [&](const auto& other) {
            const auto& [node, hit_area] = other;
            return node != message.from && node != message.to &&
                   distance_to_line(ends[0], ends[1], hit_area.a) < hit_area.radius + view.font_size;
        });
        if (!bends) {
            EXPECT_LT(distance_to_line(ends[0], ends[1], at),
                      0.5F * view.font_size + 1 + space_to_pass(scene, hits, world, *in_flight))
                << "message " << in_flight->id << " is not on its path";
        }
        for (const auto& [node, hit_area] : hits.nodes) {
            if (node != message.from && node != message.to) continue;
            EXPECT_GT(std::hypot(at.x - hit_area.a.x, at.y - hit_area.a.y), 0.9F * hit_area.radius - view.font_size)
                << "message " << in_flight->id << " lies on a node";
        }
    }
}

// Every entry shows its term, on the fill of that term. A highlighted entry is never dimmed.
void expect_terms(const Scene& scene, const sim::World& world, const View& view) {
    const Theme dimmed = dimmed_theme(*view.theme);
    for (const HitArea& area : scene.hits) {
        const auto* entry = std::get_if<EntryTarget>(&area.target);
        if (entry == nullptr || entry->index <= snapshot_of(world.servers[entry->node]).last_index()) continue;
        const raft::Term term = log_of(world.servers[entry->node]).term_at(entry->index);
        const bool may_be_dimmed =
            view.dim_rest && !is_highlighted(view, area.target) && !is_highlighted(view, entry->node, NodePart::Log);
        bool has_digits = false;
        bool has_fill = false;
        for (const Shape& shape : scene.shapes) {
            if (const auto* text = std::get_if<Text>(&shape); text != nullptr && area.rect->contains(text->at))
                has_digits = has_digits || text->text == std::to_string(term);
            if (const auto* box = std::get_if<Box>(&shape); box != nullptr && box->rect == area.rect) {
                has_fill = box->fill == term_fill(*view.theme, term) ||
                           (may_be_dimmed && box->fill == term_fill(dimmed, term));
            }
        }
        EXPECT_TRUE(has_digits && has_fill) << "entry " << entry->index << " does not show its term";
    }
}

// Dimming singles out nodes, logs, entries, links and clients. Smaller items always need a halo.
bool needs_halo(const View& view, const sim::TextTarget& spot) {
    if (const auto* part = std::get_if<PartTarget>(&spot)) {
        if (part->part == NodePart::Log) return !view.dim_rest && !view.step;
        return part->part != NodePart::Node || !view.dim_rest;
    }
    return !view.dim_rest || std::holds_alternative<MessageTarget>(std::get<Target>(spot));
}

// Every highlighted item that needs a halo has one, and no halo is clipped.
void expect_halos(const Scene& scene, const sim::World& world, const View& view) {
    std::size_t visible_count = 0;
    for (const auto& spot : view.highlighted) {
        View single_view = view;
        single_view.highlighted = {spot};
        if (needs_halo(view, spot) && highlights_anything(single_view, world)) ++visible_count;
    }
    EXPECT_GE(scene.halos.size(), visible_count) << "a highlighted item has no halo";
    for (const Rect& halo : scene.halos) {
        EXPECT_TRUE(halo.x >= scene.area.x - 1 && halo.y >= scene.area.y - 1 &&
                    halo.right() <= scene.area.right() + 1 && halo.bottom() <= scene.area.bottom() + 1)
            << "a halo is clipped";
    }
}

} // namespace

void expect_highlights(const Scene& scene, const View& view) {
    EXPECT_GE(std::ssize(scene.halos),
              std::ranges::count_if(view.highlighted, [&](const auto& spot) { return needs_halo(view, spot); }));
    for (const sim::TextTarget& spot : view.highlighted) {
        const auto* part = std::get_if<PartTarget>(&spot);
        const Target target = part != nullptr ? NodeTarget{part->node} : std::get<Target>(spot);
        const auto hit = std::ranges::find(scene.hits, target, &HitArea::target);
        EXPECT_TRUE(hit != scene.hits.end() && scene.area.contains((hit->a + hit->b) * 0.5F))
            << "a highlighted item is not visible";
    }
}

void expect_stage(const Scene& scene, const sim::World& world, const View& view) {
    const HitAreas hits(scene);
    expect_terms(scene, world, view);
    expect_roles(scene, hits, world, view);
    if (view.visible.logs) expect_logs(scene, hits, world, view);
    expect_messages(scene, hits, world, view);
    expect_halos(scene, world, view);
    expect_no_overlaps(scene, world, view);
    expect_labels(scene, world, view);
}

} // namespace picture_tests
