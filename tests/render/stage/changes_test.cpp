// The stage shows what a node has promised, and what it has just lost.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "raft/core/join.h"
#include "render/scene/draw.h"
#include "render/scene/text_layout.h"
#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

constexpr Rect kDesktop{0, 0, 1130, 690};
constexpr Rect kPhone{0, 0, 393, 460};

std::string text_in(const Scene& scene, Rect rect) {
    std::vector<std::string> texts;
    for (const Shape& shape : scene.shapes) {
        const auto* text = std::get_if<Text>(&shape);
        if (text != nullptr && rect.contains(text_box(*text).center())) texts.push_back(text->text);
    }
    return raft::join(texts, " ");
}

std::string text_in(const Scene& scene, raft::NodeId node) {
    const HitArea& disc = *std::ranges::find(scene.hits, Target(NodeTarget{node}), &HitArea::target);
    return text_in(scene, rect_around(disc.a, 2 * disc.radius, 2 * disc.radius));
}

TEST(Ballot, is_shown_until_the_voter_knows_the_winner) {
    history::Run run = render_tests::with_leader_c();
    const auto shows_vote = [&](sim::Time at) {
        return contains_words(text_in(stage_scene(run.at(at), render_tests::view(), kDesktop), 0), "voted C");
    };
    EXPECT_FALSE(shows_vote(ms(101))); // C's request is still on its way to A
    EXPECT_TRUE(shows_vote(ms(116)));
    EXPECT_FALSE(shows_vote(ms(200))); // A knows that C has won
}

TEST(Ballot, is_struck_through_only_if_a_crash_has_lost_it) {
    for (const bool is_persisted : {true, false}) {
        sim::Config config = render_tests::config(3);
        if (!is_persisted) config.options.mistakes.insert(raft::Mistake::VoteNotPersisted);
        // B votes for C, and then crashes and restarts.
        history::Run run(config, {{ms(100), sim::FireTimer{2}}, {ms(116), sim::Kill{1}}, {ms(117), sim::Restart{1}}});
        for (const Rect area : {kDesktop, kPhone}) {
            const Scene scene = stage_scene(run.at(ms(117)), render_tests::view(), area);
            EXPECT_TRUE(contains_words(text_in(scene, 1), "C"));
            EXPECT_EQ(scene.struck.size(), is_persisted ? 0U : 1U);
        }
    }
}

// The isolated leader C appends SET 3. A is elected and appends SET 8, which replaces C's entry after the heal.
history::Run run_with_overwritten_entry() {
    return render_tests::with_leader_c({{ms(150), sim::Isolate{2}},
                                        {ms(150), sim::Request{1, 2, {raft::Op::Set, 3}, false}},
                                        {ms(160), sim::FireTimer{0}},
                                        {ms(220), sim::Request{2, 0, {raft::Op::Set, 8}}},
                                        {ms(400), sim::Heal{}}});
}

TEST(OverwrittenEntry, is_struck_through_and_stays_with_its_replacement) {
    history::Run run = run_with_overwritten_entry();
    const sim::Time overwritten_at = run.at(ms(600)).servers[2].recent.removal.at;
    View view = render_tests::view();
    view.font_size = 13;
    for (const bool has_table : {false, true}) {
        view.visible.log_table = has_table;
        for (const Rect area : {kDesktop, kPhone}) {
            EXPECT_TRUE(stage_scene(run.at(overwritten_at - 1), view, area).struck.empty());
            const Scene scene = stage_scene(run.at(overwritten_at), view, area);
            ASSERT_EQ(scene.struck.size(), 1U);
            const Rect cell = *std::ranges::find(scene.hits, Target(EntryTarget{2, 1}), &HitArea::target)->rect;
            if (has_table || area == kPhone) { // in a table it stands beside its replacement, and covers nothing
                EXPECT_NEAR(scene.struck[0].x, cell.right(), 0.01F);
                EXPECT_GE(scene.struck[0].y, cell.y);
                EXPECT_LE(scene.struck[0].bottom(), cell.bottom());
            } else {
                EXPECT_GE(scene.struck[0].x, cell.x - 0.01F);
                EXPECT_LE(scene.struck[0].right(), cell.right() + 0.01F);
                EXPECT_TRUE(overlap(grown(cell, 2), scene.struck[0]));
                EXPECT_GT(scene.struck[0].bottom(), cell.bottom());
            }
            const Rect next_row = *std::ranges::find(scene.hits, Target(EntryTarget{3, 1}), &HitArea::target)->rect;
            EXPECT_FALSE(overlap(next_row, scene.struck[0]));
            if (area == kDesktop) {
                // A table names the command beside the row, so that the new entry stays visible.
                EXPECT_EQ(text_in(scene, scene.struck[0]), has_table ? "1" : "1 SET 3");
                EXPECT_TRUE(!has_table || text_in(scene, area).find("SET 3 overwritten") != std::string::npos);
            }
            picture_tests::expect_readable(scene, *view.theme);
        }
    }
}

TEST(OverwrittenEntry, does_not_return_at_another_speed) {
    history::Run run = run_with_overwritten_entry();
    View view = render_tests::view();
    bool was_visible = false;
    bool has_faded = false;
    for (sim::Time at = ms(400); at < ms(1000); at += ms(10)) {
        for (const double speed : {0.001, 0.05, 4.0}) {
            view.speed = speed;
            const bool is_visible = !stage_scene(run.at(at), view, kDesktop).struck.empty();
            EXPECT_FALSE(is_visible && has_faded) << at << " at speed " << speed;
            has_faded = has_faded || (was_visible && !is_visible);
            was_visible = is_visible;
        }
    }
    EXPECT_TRUE(has_faded);
}

TEST(Leases, share_one_scale_and_keep_their_labels) {
    sim::Config config = render_tests::config(5);
    config.options.extensions.insert(raft::Rule::ReadByLease);
    // C's clock runs at 10% of the normal speed, so it still holds its lease when its successor gets one.
    history::Run run(config,
                     {{ms(100), sim::FireTimer{2}}, {ms(200), sim::SetClock{2, 10}}, {ms(200), sim::Isolate{2}}});
    const sim::World& world = run.at(ms(700));
    const raft::NodeId successor = sim::leader_even_if_paused(world).value();
    const auto time_left = [&](raft::NodeId node) {
        return static_cast<float>(sim::lease_expiry(world, node) - world.now);
    };
    const View view = render_tests::view();
    for (const Rect area : {kDesktop, kPhone}) {
        const Scene scene = stage_scene(world, view, area);
        Rect old_bar;
        Rect new_bar;
        for (const Shape& shape : scene.shapes) {
            const auto* box = std::get_if<Box>(&shape);
            if (box != nullptr && box->fill == view.theme->trouble) old_bar = box->rect;
            if (box != nullptr && box->fill == view.theme->leader) new_bar = box->rect;
        }
        EXPECT_EQ(old_bar.x, new_bar.x);
        EXPECT_NEAR(new_bar.width / old_bar.width, time_left(successor) / time_left(2), 0.01);
        for (const Rect bar : {old_bar, new_bar})
            EXPECT_TRUE(contains_words(text_in(scene, {0, bar.y, bar.x, bar.height}), "lease"));
    }
}

} // namespace
} // namespace render
