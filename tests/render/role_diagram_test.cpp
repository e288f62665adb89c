// The diagram of the roles shows each node on its state, however many there are and however little room.
#include "render/role_diagram.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "render/stage/role_looks.h"
#include "render/theme.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"
#include "tests/sim/random_scenario.h"

namespace render {
namespace {

RoleDiagramOptions wish_for(const sim::Run& run, sim::Time at, float width, float em) {
    RoleDiagramOptions wish{
        .area = {7, 3, width, role_diagram_height(run.config().options.nodes, width, em)}, .moves = {}, .lit = {}};
    const sim::RoleMoves& moves = run.history(0).roles();
    for (raft::NodeId node = 0; node < run.config().options.nodes; ++node) {
        const sim::RoleMove* last = moves.last(node, at);
        if (last == nullptr) continue;
        wish.moves[node] = *last;
        if (!wish.lit || wish.moves[*wish.lit]->number < last->number) wish.lit = node;
    }
    return wish;
}

// The state that a point lies in: the ground in its colour.
Color ground_at(const Scene& scene, Point at) {
    for (const Shape& shape : scene.shapes) {
        const auto* box = std::get_if<Box>(&shape);
        if (box != nullptr && box->rect.contains(at)) return box->fill;
    }
    return kNone;
}

TEST(RoleDiagram, shows_each_node_on_its_state_and_can_be_read) {
    std::map<Look, int> seen;
    for (std::uint64_t seed = 1; seed <= 45; ++seed) {
        const sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        sim::Run run(scenario.config, scenario.inputs);
        sim::Random random(seed);
        const View view = render_tests::view(seed % 2 == 0 ? "zh" : "en", seed % 3 == 0);
        for (int i = 0; i < 12; ++i) {
            const sim::Time at = random.between(0, sim::testing::kScenarioLength);
            const float width = static_cast<float>(random.between(19, 34)) * view.font_size;
            run.at(sim::testing::kScenarioLength);
            const RoleDiagramOptions wish = wish_for(run, at, width, view.font_size);
            const sim::World& world = run.at(at);
            const Scene scene = role_diagram(world, view, wish);
            picture_tests::expect_readable(scene, *view.theme);
            for (const sim::Server& server : world.servers) {
                const Target target = NodeTarget{server.node.id};
                const auto place = std::ranges::find(scene.hits, target, &HitArea::target);
                ASSERT_NE(place, scene.hits.end());
                const Look look = look_of(server);
                EXPECT_EQ(ground_at(scene, place->a), colors_of(*view.theme, look).fill);
                ++seen[look];
            }
            for (const HitArea& a : scene.hits) {
                for (const HitArea& b : scene.hits)
                    EXPECT_TRUE(&a == &b || std::hypot(a.a.x - b.a.x, a.a.y - b.a.y) >= 2 * a.reach) << "apart";
            }
            ASSERT_FALSE(HasFailure()) << "seed " << seed << " at " << at << ", " << width / view.font_size << " em";
        }
    }
    for (const Look look : {Look::Follower, Look::Candidate, Look::Leader, Look::Stopped})
        EXPECT_GT(seen[look], 10);
}

bool has_trail(const Scene& scene, const Theme& theme) {
    return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* dot = std::get_if<Circle>(&shape);
        if (dot == nullptr || dot->fill.a == 255 || dot->fill.a == 0) return false;
        return Color{dot->fill.r, dot->fill.g, dot->fill.b} == theme.leader;
    });
}

TEST(RoleDiagram, does_not_blame_a_higher_term_if_an_unheard_leader_steps_down) {
    sim::Config config;
    config.options.additions = {raft::Rule::StepDownUnheard, raft::Rule::StandOnlyWithPreVotes};
    sim::Run run(config, {{0, sim::FireTimer{0}}, {render_tests::ms(100), sim::Isolate{0}}});
    run.at(sim::kSecond);
    const View view = render_tests::view();
    RoleDiagramOptions wish = wish_for(run, sim::kSecond, 480, view.font_size);
    wish.lit = 0;
    const Scene scene = role_diagram(run.at(sim::kSecond), view, wish);
    const auto says = [&](std::string_view words) {
        return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
            const auto* text = std::get_if<Text>(&shape);
            return text != nullptr && text->text == words;
        });
    };
    EXPECT_TRUE(says("no majority answers"));
    EXPECT_FALSE(says("higher term"));
}

// At its very moment a node is there already, with a sign of where it came from.
TEST(RoleDiagram, moves_a_node_by_simulated_time_and_not_at_all_with_reduced_motion) {
    sim::Run run = render_tests::led_by_c();
    run.at(render_tests::ms(400));
    View view = render_tests::view();
    const sim::Time won = run.at(render_tests::ms(400)).servers[2].role_since;
    const auto scene_at = [&](sim::Time at) {
        const RoleDiagramOptions wish = wish_for(run, at, 480, view.font_size);
        return role_diagram(run.at(at), view, wish);
    };
    EXPECT_TRUE(has_trail(scene_at(won), *view.theme));
    EXPECT_EQ(scene_at(won), scene_at(won));
    EXPECT_FALSE(has_trail(scene_at(won + sim::kSecond / 10), *view.theme));
    view.reduced_motion = true;
    EXPECT_FALSE(has_trail(scene_at(won), *view.theme));
}

} // namespace
} // namespace render
