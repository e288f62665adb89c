// A snapshot on the stage, at the beginning of its node's log.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

constexpr raft::NodeId kA = 0;
constexpr raft::NodeId kC = 2;

std::set<raft::Index> entries_of(const Scene& scene, raft::NodeId node) {
    std::set<raft::Index> found;
    for (const HitArea& area : scene.hits) {
        const auto* entry = std::get_if<EntryTarget>(&area.target);
        if (entry != nullptr && entry->node == node) found.insert(entry->index);
    }
    return found;
}

bool has_text(const Scene& scene, std::string_view expected) {
    return std::ranges::any_of(scene.shapes, [expected](const Shape& shape) {
        const auto* text = std::get_if<Text>(&shape);
        return text != nullptr && text->text == expected;
    });
}

TEST(SnapshotPicture, replaces_the_entries_that_it_covers) {
    const auto request = [](sim::Time at, raft::Command command) {
        return sim::TimedInput{ms(at), sim::Request{1, kC, command}};
    };
    history::Run run = render_tests::with_leader_c({request(200, {raft::Op::Set, 5}),
                                                    request(400, {raft::Op::Add, 1}),
                                                    {ms(600), sim::TakeSnapshot{kC}},
                                                    request(610, {raft::Op::Add, 2})});
    const Scene scene = stage_scene(run.at(ms(800)), render_tests::view(), {0, 0, 1130, 690});
    EXPECT_EQ(entries_of(scene, kC), (std::set<raft::Index>{2, 3})) << "the last covered entry represents the snapshot";
    EXPECT_EQ(entries_of(scene, kA), (std::set<raft::Index>{1, 2, 3}));
    EXPECT_TRUE(has_text(scene, "= 6"));
    EXPECT_TRUE(has_text(scene, "1–2"));
}

} // namespace
} // namespace render
