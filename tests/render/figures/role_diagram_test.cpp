// The role diagram shows each node in its state, for any number of nodes and in narrow areas.
#include "render/figures/role_diagram.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "render/scene/role_style.h"
#include "render/scene/theme.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"
#include "tests/sim/random_scenario.h"

namespace render {
namespace {

RoleDiagramOptions options_for(const history::Run& run, sim::Time at, float width, float em) {
    RoleDiagramOptions options{.area = {7, 3, width, role_diagram_height(run.config().options.nodes, width, em)},
                               .role_changes = {},
                               .highlighted = {}};
    const history::RoleChanges& role_changes = run.history(0).roles();
    for (raft::NodeId node = 0; node < run.config().options.nodes; ++node) {
        const history::RoleChange* last = role_changes.last_change(node, at);
        if (last == nullptr) continue;
        options.role_changes[node] = *last;
        if (!options.highlighted || options.role_changes[*options.highlighted]->number < last->number)
            options.highlighted = node;
    }
    return options;
}

// The background colour at a point, which identifies the state that contains it.
Color background_at(const Scene& scene, Point at) {
    for (const Shape& shape : scene.shapes) {
        const auto* box = std::get_if<Box>(&shape);
        if (box != nullptr && box->rect.contains(at)) return box->fill;
    }
    return kNone;
}

TEST(RoleDiagram, shows_each_node_in_its_state_and_is_readable) {
    std::map<DisplayedRole, int> role_counts;
    for (std::uint64_t seed = 1; seed <= 45; ++seed) {
        const sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        sim::Random random(seed);
        const View view = render_tests::view(seed % 2 == 0 ? "zh" : "en", seed % 3 == 0);
        for (int i = 0; i < 12; ++i) {
            const sim::Time at = random.between(0, sim::testing::kScenarioLength);
            const float width = static_cast<float>(random.between(19, 34)) * view.font_size;
            run.at(sim::testing::kScenarioLength);
            const RoleDiagramOptions options = options_for(run, at, width, view.font_size);
            const sim::World& world = run.at(at);
            const Scene scene = role_diagram(world, view, options);
            picture_tests::expect_readable(scene, *view.theme);
            for (const sim::Server& server : world.servers) {
                const Target target = NodeTarget{server.node.id};
                const auto hit_area = std::ranges::find(scene.hits, target, &HitArea::target);
                ASSERT_NE(hit_area, scene.hits.end());
                const DisplayedRole role = displayed_role_of(server);
                EXPECT_EQ(background_at(scene, hit_area->a), colors_of(*view.theme, role).fill);
                ++role_counts[role];
            }
            for (const HitArea& a : scene.hits) {
                for (const HitArea& b : scene.hits)
                    EXPECT_TRUE(&a == &b || std::hypot(a.a.x - b.a.x, a.a.y - b.a.y) >= 2 * a.radius) << "apart";
            }
            ASSERT_FALSE(HasFailure()) << "seed " << seed << " at " << at << ", " << width / view.font_size << " em";
        }
    }
    for (const DisplayedRole role :
         {DisplayedRole::Follower, DisplayedRole::Candidate, DisplayedRole::Leader, DisplayedRole::Stopped})
        EXPECT_GT(role_counts[role], 10);
}

bool has_trail(const Scene& scene, const Theme& theme) {
    return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* dot = std::get_if<Circle>(&shape);
        if (dot == nullptr || dot->fill.a == 255 || dot->fill.a == 0) return false;
        return Color{dot->fill.r, dot->fill.g, dot->fill.b} == theme.leader;
    });
}

TEST(RoleDiagram, check_quorum_step_down_is_not_labeled_as_higher_term) {
    sim::Config config;
    config.options.extensions = {raft::Rule::CheckQuorum, raft::Rule::PreVote};
    history::Run run(config, {{0, sim::FireTimer{0}}, {render_tests::ms(100), sim::Isolate{0}}});
    run.at(sim::kSecond);
    const View view = render_tests::view();
    RoleDiagramOptions options = options_for(run, sim::kSecond, 480, view.font_size);
    options.highlighted = 0;
    const Scene scene = role_diagram(run.at(sim::kSecond), view, options);
    const auto has_text = [&](std::string_view expected) {
        return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
            const auto* text = std::get_if<Text>(&shape);
            return text != nullptr && text->text == expected;
        });
    };
    EXPECT_TRUE(has_text("no majority replies"));
    EXPECT_FALSE(has_text("higher term"));
}

// At the instant of a transition the token is already in its new state, with a trail from the old one.
TEST(RoleDiagram, animation_follows_simulated_time_and_is_off_with_reduced_motion) {
    history::Run run = render_tests::with_leader_c();
    run.at(render_tests::ms(400));
    View view = render_tests::view();
    const sim::Time won_at = run.at(render_tests::ms(400)).servers[2].role_since;
    const auto scene_at = [&](sim::Time at) {
        const RoleDiagramOptions options = options_for(run, at, 480, view.font_size);
        return role_diagram(run.at(at), view, options);
    };
    EXPECT_TRUE(has_trail(scene_at(won_at), *view.theme));
    EXPECT_EQ(scene_at(won_at), scene_at(won_at));
    EXPECT_FALSE(has_trail(scene_at(won_at + sim::kSecond / 10), *view.theme));
    view.reduced_motion = true;
    EXPECT_FALSE(has_trail(scene_at(won_at), *view.theme));
}

} // namespace
} // namespace render
