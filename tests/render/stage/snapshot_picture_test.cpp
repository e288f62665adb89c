// A snapshot on the stage, at the beginning of its node's log.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "render/stage/stage_scene.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::entries_of;
using render_tests::has_text;
using render_tests::kC;
using render_tests::ms;

constexpr raft::NodeId kA = 0;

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
