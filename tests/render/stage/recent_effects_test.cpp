// Tests the short effects that show a recent commit or election, and that they end in time.

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::has_text;
using render_tests::kArea;
using render_tests::kC;
using render_tests::ms;

template <class Kind>
std::vector<Kind> shapes_of(const Scene& scene) {
    std::vector<Kind> found;
    for (const Shape& shape : scene.shapes) {
        if (const auto* match = std::get_if<Kind>(&shape)) found.push_back(*match);
    }
    return found;
}

Rect box_of_entry(const Scene& scene, raft::NodeId node, raft::Index index) {
    const auto entry = std::ranges::find(scene.hits, Target(EntryTarget{node, index}), &HitArea::target);
    return entry->rect.value();
}

// Returns the border width of the node's first entry, which must be drawn as a committed entry of term 1.
float entry_border_width(const Scene& scene, raft::NodeId node) {
    const Rect rect = box_of_entry(scene, node, 1);
    const std::vector<Box> boxes = shapes_of<Box>(scene);
    const auto box = std::ranges::find(boxes, rect, &Box::rect);
    EXPECT_EQ(box->stroke.dash, 0) << "only uncommitted entries are dashed";
    EXPECT_EQ(box->fill, term_fill(light_theme(), 1));
    return box->stroke.width;
}

// An effect lasts a quarter of a second on the screen. At a speed of 0.05, it is over after 13 ms of simulated time.
struct Playback {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, kC, {raft::Op::Set, 5}}}});
    View view = render_tests::view();

    Playback() { view.speed = 0.05; }

    Scene scene_at(sim::Time time) { return stage_scene(run.at(time), view, kArea); }

    // Returns the first time at which C satisfies the condition.
    sim::Time first_time_when(auto condition) {
        sim::Time time = ms(100);
        while (!condition(run.at(time).servers[kC]))
            time += 1;
        return time;
    }
    sim::Time commit_time() {
        return first_time_when([](const sim::Server& server) { return server.recent.commit.at > 0; });
    }
    sim::Time election_time() {
        return first_time_when([](const sim::Server& server) { return server.node.role == raft::Role::Leader; });
    }
};

TEST(CommitEffect, border_flashes_for_a_quarter_of_a_second) {
    Playback playback;
    const sim::Time commit = playback.commit_time();
    const float settled = entry_border_width(playback.scene_at(commit + ms(200)), kC);
    float previous = 3 * settled; // an upper bound for the first width
    for (const double seconds : {0.0, 0.03, 0.08, 0.15}) {
        const auto later = static_cast<sim::Time>(seconds * playback.view.speed * static_cast<double>(sim::kSecond));
        const Scene scene = playback.scene_at(commit + later);
        const float width = entry_border_width(scene, kC);
        EXPECT_GT(width, settled) << seconds;
        EXPECT_LT(width, previous) << seconds;
        previous = width;
        picture_tests::expect_readable(scene, *playback.view.theme);
    }
    EXPECT_EQ(entry_border_width(playback.scene_at(commit + ms(13)), kC), settled);
}

// The new value appears at the instant of the commit, so a run that is paused there does not show a stale value.
TEST(CommitEffect, new_value_appears_beside_the_old_one) {
    Playback playback;
    playback.view.visible.terms = false;
    const sim::Time commit = playback.commit_time();
    EXPECT_FALSE(has_text(playback.scene_at(commit - 1), "5"));
    EXPECT_TRUE(has_text(playback.scene_at(commit), "5"));
    EXPECT_TRUE(has_text(playback.scene_at(commit), "0 →")) << "the old value is still shown";
    EXPECT_FALSE(has_text(playback.scene_at(commit + ms(13)), "0 →"));
}

TEST(CommitEffect, is_deterministic_and_spans_more_simulated_time_at_higher_speed) {
    Playback playback;
    const sim::Time commit = playback.commit_time();
    EXPECT_EQ(playback.scene_at(commit + ms(4)), playback.scene_at(commit + ms(4)));
    playback.view.speed = 1;
    EXPECT_GT(entry_border_width(playback.scene_at(commit + ms(13)), kC),
              entry_border_width(playback.scene_at(commit + ms(300)), kC));
}

TEST(CommitEffect, is_skipped_with_reduced_motion) {
    Playback playback;
    playback.view.reduced_motion = true;
    const sim::Time commit = playback.commit_time();
    const Scene scene = playback.scene_at(commit);
    EXPECT_FALSE(has_text(scene, "0 →"));
    EXPECT_EQ(entry_border_width(scene, kC), entry_border_width(playback.scene_at(commit + ms(13)), kC));
    EXPECT_EQ(std::ranges::count(shapes_of<Text>(scene), std::string("0"), &Text::text), 4)
        << "the values of the other four nodes";
}

// Below the leader's entry there is a filled dot for each known replica, until shortly after the commit.
TEST(Tally, fills_up_to_a_majority_and_then_disappears) {
    Playback playback;
    const auto filled_dots = [](const Scene& scene) {
        const Rect entry = box_of_entry(scene, kC, 1);
        const Rect below{entry.x - 60, entry.bottom(), entry.width + 120, 2 * entry.height};
        return std::ranges::count_if(shapes_of<Circle>(scene), [&](const Circle& circle) {
            return circle.fill == light_theme().leader && circle.stroke.width > 0 && below.contains(circle.center);
        });
    };
    const sim::Time stored =
        playback.first_time_when([](const sim::Server& server) { return server.node.log.last_index() > 0; });
    const sim::Time commit = playback.commit_time();
    EXPECT_EQ(filled_dots(playback.scene_at(stored)), 1) << "the leader's own replica";
    EXPECT_EQ(filled_dots(playback.scene_at(commit - 1)), 2);
    EXPECT_EQ(filled_dots(playback.scene_at(commit)), 3);
    EXPECT_EQ(filled_dots(playback.scene_at(commit + ms(13))), 0);
    playback.view.reduced_motion = true;
    EXPECT_EQ(filled_dots(playback.scene_at(commit - 1)), 2) << "the tally is also shown with reduced motion";
    EXPECT_EQ(filled_dots(playback.scene_at(commit)), 0);
}

// Counts the stars that mark a leader, which are filled polygons in the leader's colour.
std::ptrdiff_t stars(const Scene& scene) {
    return std::ranges::count_if(shapes_of<Polygon>(scene), [](const Polygon& polygon) {
        return polygon.fill == light_theme().leader && polygon.points.size() == 10;
    });
}

TEST(ElectionEffect, deciding_votes_stay_for_a_moment) {
    Playback playback;
    const sim::Time election = playback.election_time();
    // A granted vote is drawn as a filled circle (a pip), and a missing one as a small ring.
    const auto pips = [](const Scene& scene) {
        return std::ranges::count(shapes_of<Circle>(scene), light_theme().leader, &Circle::fill);
    };
    const auto rings = [](const Scene& scene) {
        return std::ranges::count_if(shapes_of<Circle>(scene), [](const Circle& circle) {
            return circle.fill == kNone && circle.stroke.color == light_theme().leader && circle.radius < 12;
        });
    };
    // The new leader's first messages have the same colour, so the counts subtract a scene without the effect.
    const Scene at_election = playback.scene_at(election);
    const Scene just_after = playback.scene_at(election + 1);
    playback.view.reduced_motion = true;
    const Scene without_motion = playback.scene_at(election);
    EXPECT_EQ(pips(at_election) - pips(without_motion), 3) << "a majority of five";
    EXPECT_EQ(rings(at_election) - rings(without_motion), 2) << "two that did not answer yet";
    EXPECT_EQ(stars(at_election), 1);
    picture_tests::expect_readable(at_election, *playback.view.theme);
    EXPECT_NE(just_after, without_motion);

    playback.view.reduced_motion = false;
    const Scene later = playback.scene_at(election + ms(13));
    playback.view.reduced_motion = true;
    EXPECT_EQ(pips(later), pips(playback.scene_at(election + ms(13))));
}

} // namespace
} // namespace render
