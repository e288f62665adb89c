// The log table matches the world.

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "raft/sim/logs.h"
#include "raft/sim/random.h"
#include "render/scene/theme.h"
#include "render/stage/cluster_logs.h"
#include "render/stage/stage_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::has_text;
using render_tests::ms;

// Returns the stage with the table in a panel of this size beside it.
Scene with_table(const sim::World& world, View view, float width = 440, float height = 0) {
    view.visible.log_table = true;
    view.visible.messages = view.visible.clients = false;
    if (height == 0) height = cluster_logs_height(world.node_count(), kRowPitch, view.font_size) + 20;
    view.log_panel = {900, 0, width, height};
    return stage_scene(world, view, {0, 0, 900, 700});
}

const HitArea* hit_area_of(const Scene& scene, const Target& target) {
    const auto found = std::ranges::find(scene.hits, target, &HitArea::target);
    return found == scene.hits.end() ? nullptr : &*found;
}

const Box* box_at(const Scene& scene, const Rect& rect) {
    for (const Shape& shape : scene.shapes) {
        const auto* box = std::get_if<Box>(&shape);
        if (box != nullptr && box->rect == rect) return box;
    }
    return nullptr;
}

bool has_bar_below(const Scene& scene, const Theme& theme, const Rect& rect) {
    return std::ranges::any_of(scene.shapes, [&](const Shape& shape) {
        const auto* box = std::get_if<Box>(&shape);
        return box != nullptr && box->fill == theme.trouble && box->rect.x == rect.x && box->rect.y > rect.bottom() &&
               box->rect.y < rect.bottom() + rect.height / 2;
    });
}

// Expects each entry in a visible column to have the colour of its term, a solid border if its node knows it to be
// committed, and a bar below it if it will be overwritten.
void expect_cells(const Scene& scene, const sim::World& world, const View& view) {
    const LogWindow& table = scene.logs;
    const sim::AuthoritativeLog authoritative_log(world);
    for (int i = 0; i < world.node_count(); ++i) {
        const auto node = static_cast<raft::NodeId>(i);
        const raft::Log& log = sim::log_of(world.servers[node]);
        for (raft::Index index = 1; index <= table.newest; ++index) {
            const HitArea* hit_area = hit_area_of(scene, EntryTarget{node, index});
            const bool is_visible = table.first <= index && index <= std::min(table.last, log.last_index());
            ASSERT_EQ(hit_area != nullptr, is_visible) << index;
            if (!is_visible) continue;
            const Box* box = box_at(scene, *hit_area->rect);
            ASSERT_NE(box, nullptr);
            EXPECT_EQ(box->fill, term_fill(*view.theme, log.term_at(index)));
            const bool knows_commit = world.servers[node].up && index <= world.servers[node].node.commit_index;
            EXPECT_EQ(box->stroke.dash == 0, knows_commit);
            EXPECT_EQ(has_bar_below(scene, *view.theme, *hit_area->rect), authoritative_log.differs(node, index));
        }
    }
}

sim::Input random_log_input(sim::Random& random, int nodes) {
    const auto node = static_cast<raft::NodeId>(random.between(0, nodes - 1));
    switch (random.between(0, 9)) {
        case 0: return sim::Kill{node};
        case 1: return sim::Restart{node};
        case 2: return sim::FireTimer{node};
        case 3: return sim::Isolate{node};
        case 4: return sim::Heal{};
        default:
            return sim::Request{static_cast<raft::ClientId>(random.between(1, 9)),
                                node,
                                {raft::Op::Add, random.between(-99'999, 1'000'000'000)}};
    }
}

TEST(LogTable, matches_every_entry_and_is_readable) {
    int conflicts = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed) {
        sim::Random random(seed);
        const int nodes = static_cast<int>(random.between(1, 9));
        std::vector<sim::TimedInput> inputs;
        for (int i = 0; i < 40; ++i)
            inputs.push_back({ms(random.between(0, 2500)), random_log_input(random, nodes)});
        sim::Config config = render_tests::config(nodes);
        config.seed = seed;
        history::Run run(config, inputs);
        const View view = render_tests::view(seed % 2 == 0 ? "zh" : "en", seed % 3 == 0);
        for (sim::Time at = 0; at <= ms(2600); at += ms(130)) {
            const sim::World& world = run.at(at);
            const float width = static_cast<float>(random.between(300, 900));
            const auto height = static_cast<float>(random.between(0, 1) == 0 ? 0 : random.between(360, 700));
            const Scene scene = with_table(world, view, width, height);
            expect_cells(scene, world, view);
            picture_tests::expect_readable(scene, *view.theme);
            ASSERT_FALSE(HasFailure()) << "seed " << seed << " at " << at << ", " << width << " wide";
            conflicts += sim::first_conflict(world) > 0 ? 1 : 0;
        }
    }
    EXPECT_GT(conflicts, 20);
}

TEST(LogTable, draws_only_the_visible_few_of_thousands_of_entries) {
    std::vector<raft::Term> terms(5000, 1);
    terms.back() = 2;
    history::Run run = render_tests::with_logs({terms, {1, 1, 1}, {}});
    View view = render_tests::view();
    const sim::World& world = run.at(0);
    const Scene newest = with_table(world, view, 640);
    EXPECT_EQ(newest.logs.last, 5000U);
    EXPECT_GE(newest.logs.last - newest.logs.first, 2U);
    View without_logs = view;
    without_logs.visible.logs = false;
    EXPECT_LT(newest.shapes.size() - with_table(world, without_logs, 640).shapes.size(), 150U);
    for (raft::Index index = newest.logs.first; index <= newest.logs.last; ++index)
        EXPECT_TRUE(has_text(newest, std::to_string(index))) << "every column has its index";
    picture_tests::expect_readable(newest, *view.theme);

    view.logs_from = 2;
    const Scene scrolled_back = with_table(world, view);
    EXPECT_EQ(scrolled_back.logs.first, 2U);
    EXPECT_NE(hit_area_of(scrolled_back, EntryTarget{1, 3}), nullptr);
    view.logs_from = 4999;
    EXPECT_EQ(with_table(world, view).logs.last, 5000U);
}

TEST(LogTable, shows_all_of_figure_7_in_the_side_panel) {
    history::Run run = render_tests::with_logs(render_tests::figure_7());
    const View view = render_tests::view();
    const LogWindow table = with_table(run.at(0), view, 23 * view.font_size).logs;
    EXPECT_EQ(table.first, 1U);
    EXPECT_EQ(table.last, 12U);
}

TEST(LogTable, bar_shows_a_commit_that_no_running_node_knows_of) {
    std::vector<sim::TimedInput> inputs{{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}};
    for (raft::NodeId node = 0; node < 5; ++node)
        inputs.push_back({ms(300), sim::Kill{node}});
    history::Run run = render_tests::with_leader_c(inputs);
    const View view = render_tests::view();
    EXPECT_FALSE(has_text(with_table(run.at(ms(165)), view), "committed"));
    const Scene scene = with_table(run.at(ms(301)), view);
    EXPECT_TRUE(has_text(scene, "committed"));
    expect_cells(scene, run.at(ms(301)), view);
}

TEST(LogTable, word_committed_stands_before_its_bar_and_under_no_other_column) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}},
                                                    {ms(300), sim::Isolate{2}},
                                                    {ms(300), sim::Request{1, 2, {raft::Op::Set, 3}}}});
    for (const float width : {220.0F, 300.0F, 440.0F, 900.0F}) {
        const Scene scene = with_table(run.at(ms(330)), render_tests::view(), width);
        const Rect committed = hit_area_of(scene, EntryTarget{2, 1})->rect.value();
        EXPECT_TRUE(has_text(scene, "committed")) << width;
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr || text->text != "committed") continue;
            EXPECT_LT(picture_tests::glyph_bounds(*text).right(), width < 300 ? committed.right() : committed.x)
                << width;
        }
    }
}

TEST(LogTable, count_of_copies_says_that_it_counts_the_confirmed_ones) {
    history::Run run =
        render_tests::with_leader_c({{ms(150), sim::Isolate{2}}, {ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}});
    const sim::World& world = run.at(ms(180));
    EXPECT_TRUE(has_text(with_table(world, render_tests::view()), "1 of 5 confirmed"));
    EXPECT_TRUE(has_text(stage_scene(world, render_tests::view(), {0, 0, 1130, 690}), "1 of 5 confirmed"));
}

TEST(LogTable, says_which_of_two_leaders_the_indexes_belong_to) {
    history::Run run = render_tests::with_leader_c({{ms(150), sim::Isolate{2}},
                                                    {ms(150), sim::Request{1, 2, {raft::Op::Set, 3}, false}},
                                                    {ms(160), sim::FireTimer{0}},
                                                    {ms(220), sim::Request{2, 0, {raft::Op::Set, 8}}}});
    View view = render_tests::view();
    view.selected = NodeTarget{1};
    EXPECT_TRUE(has_text(with_table(run.at(ms(350)), view), "A’s matchIndex"));
    view.selected = NodeTarget{2};
    EXPECT_TRUE(has_text(with_table(run.at(ms(350)), view), "C’s nextIndex"));
}

TEST(LogTable, shows_next_index_while_the_leader_goes_back_in_a_log_without_conflicts) {
    history::Run run = render_tests::with_logs({{1, 1}, {1}, {1}, {1}, {1}});
    sim::World world = run.at(0);
    sim::apply(world, sim::FireTimer{0});
    while (world.now < ms(900) && world.servers[0].node.next_index[1] != 2)
        sim::advance(world, world.now + ms(1));
    EXPECT_TRUE(has_text(with_table(world, render_tests::view()), "A’s nextIndex"));
    sim::advance(world, ms(900));
    EXPECT_FALSE(has_text(with_table(world, render_tests::view()), "A’s nextIndex"));
}

TEST(LogTable, keeps_the_marks_of_a_repair_in_their_rows_and_off_the_terms) {
    history::Run run = render_tests::with_logs({{1, 4, 4, 5}, {1, 4}, {1, 2, 2, 3, 3}, {1}, {1, 4, 4, 5}});
    sim::World world = run.at(0);
    sim::apply(world, sim::FireTimer{0});
    const View view = render_tests::view();
    std::size_t struck_count = 0;
    for (; world.now < ms(400); sim::advance(world, world.now + ms(5))) {
        const Scene scene = with_table(world, view);
        const auto first_cell = [&](raft::NodeId node) { return *hit_area_of(scene, EntryTarget{node, 1})->rect; };
        const float pitch = first_cell(1).y - first_cell(0).y;
        const float gap = pitch - first_cell(0).height;
        for (const Shape& shape : scene.shapes) {
            const auto* marker = std::get_if<Polygon>(&shape);
            if (marker == nullptr || marker->points.size() != 3 || marker->points[0].x < first_cell(0).x) continue;
            const float bottom = marker->points.back().y - first_cell(0).y;
            if (bottom >= 5 * pitch) continue;
            EXPECT_LT(std::fmod(bottom, pitch), pitch - 0.4F * gap) << world.now;
        }
        for (const Rect& struck : scene.struck) {
            ++struck_count;
            for (const HitArea& hit : scene.hits)
                EXPECT_FALSE(std::holds_alternative<EntryTarget>(hit.target) &&
                             overlap(grown(*hit.rect, -0.1F), struck));
        }
    }
    EXPECT_GT(struck_count, 0U);
}

TEST(LogTable, configuration_has_round_ends_and_a_write_does_not) {
    history::Run run = render_tests::with_leader_c(
        {{ms(150), sim::Request{1, 2, {raft::Op::Set, 5}}}, {ms(300), sim::ChangeMembers{raft::NodeSet{0, 1, 2, 3}}}});
    const sim::World& world = run.at(ms(600));
    View view = render_tests::view();
    for (const bool has_table : {false, true}) {
        view.visible.log_table = has_table;
        const Scene scene = stage_scene(world, view, {0, 0, 1130, 690});
        const auto is_round = [&](raft::Index index) {
            const Box* box = box_at(scene, hit_area_of(scene, EntryTarget{2, index})->rect.value());
            return box != nullptr && 2 * box->rounding >= std::min(box->rect.width, box->rect.height);
        };
        ASSERT_EQ(sim::log_of(world.servers[2]).last_index(), 2U);
        EXPECT_FALSE(is_round(1));
        EXPECT_TRUE(is_round(2));
    }
}

TEST(LogTable, scrolls_selected_entry_into_view) {
    history::Run run = render_tests::with_logs({std::vector<raft::Term>(300, 1), {1, 1, 1}, {}});
    View view = render_tests::view();
    view.selected = EntryTarget{1, 3};
    const sim::World& world = run.at(0);
    EXPECT_NE(hit_area_of(with_table(world, view), EntryTarget{1, 3}), nullptr);
}

} // namespace
} // namespace render
