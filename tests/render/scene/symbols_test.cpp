// Tests the look of a log entry.

#include <gtest/gtest.h>

#include <algorithm>
#include <variant>

#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::kArea;
using render_tests::ms;

TEST(EntryStyle, is_dashed_until_its_node_knows_of_the_commit_and_always_has_the_fill_of_its_term) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    sim::Time committed_at = ms(150);
    while (run.at(committed_at).servers[2].node.commit_index == 0)
        committed_at += ms(1);
    const View view = render_tests::view();
    const auto box_at = [&](sim::Time at, raft::NodeId node) {
        const Scene scene = stage_scene(run.at(at), view, kArea);
        const auto entry = std::ranges::find(scene.hits, Target(EntryTarget{node, 1}), &HitArea::target);
        const Rect rect = entry->rect.value();
        for (const Shape& shape : scene.shapes) {
            const auto* box = std::get_if<Box>(&shape);
            if (box != nullptr && box->rect == rect) return *box;
        }
        ADD_FAILURE() << "the entry is not drawn";
        return Box{};
    };
    sim::Time stored_at = ms(150);
    while (run.at(stored_at).servers[2].node.log.last_index() == 0)
        stored_at += ms(1);
    const Box uncommitted = box_at(stored_at, 2);
    const Box on_leader = box_at(committed_at, 2);
    const Box on_follower = box_at(committed_at, 0);
    EXPECT_GT(uncommitted.stroke.dash, 0);
    EXPECT_EQ(on_leader.stroke.dash, 0);
    EXPECT_GT(on_follower.stroke.dash, 0) << "the follower does not know yet";
    EXPECT_EQ(box_at(ms(600), 0).stroke.dash, 0);
    EXPECT_EQ(on_leader.fill, term_fill(*view.theme, 1));
    EXPECT_EQ(on_follower.fill, on_leader.fill);
    EXPECT_EQ(on_follower.fill, uncommitted.fill);
    EXPECT_EQ(box_at(ms(600), 0).fill, on_leader.fill);
}

// A selected item is outlined, not painted over, so a cut link keeps its dots and its cross.
TEST(Selection, selected_cut_link_still_looks_cut) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Cut{0, 1}}});
    View view = render_tests::view();
    const Scene before = stage_scene(run.at(ms(200)), view, kArea);
    view.selected = LinkTarget{0, 1};
    const Scene selected = stage_scene(run.at(ms(200)), view, kArea);
    const auto link = std::ranges::find(selected.hits, Target(LinkTarget{0, 1}), &HitArea::target);
    const auto lines_of_link = [&](const Scene& scene) {
        std::vector<Line> lines;
        for (const Shape& shape : scene.shapes) {
            const auto* line = std::get_if<Line>(&shape);
            if (line != nullptr && line->from == link->a && line->to == link->b) lines.push_back(*line);
        }
        return lines;
    };
    ASSERT_EQ(lines_of_link(before).size(), 1U);
    const std::vector<Line> lines = lines_of_link(selected);
    ASSERT_EQ(lines.size(), 3U);
    EXPECT_EQ(lines[0].stroke.color, view.theme->text);
    EXPECT_EQ(lines[1].stroke.color, view.theme->background) << "so that it is an edge on either side";
    EXPECT_LT(lines[1].stroke.width, lines[0].stroke.width - 2);
    EXPECT_EQ(lines[2], lines_of_link(before)[0]);
    for (const Shape& shape : before.shapes) {
        if (!std::holds_alternative<Line>(shape)) continue;
        EXPECT_TRUE(std::ranges::find(selected.shapes, shape) != selected.shapes.end()) << "the cross is gone";
    }
}

} // namespace
} // namespace render
