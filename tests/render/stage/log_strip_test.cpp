// Tests the logs beside the nodes. When space is short, commands give way first and old entries next.

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "render/scene/format.h"
#include "render/scene/scene.h"
#include "render/scene/text_layout.h"
#include "render/stage/node_layout.h"
#include "render/stage/stage_scene.h"
#include "tests/render/scene_contents.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::has_text;
using render_tests::kArea;
using render_tests::ms;
using Terms = std::vector<raft::Term>;

struct StripSize {
    float width;
    float height;
    float font;
};

// The stage sizes in a lesson without panels, in windows of 1024 × 640, 1280 × 720, 1600 × 1000 and 2560 × 1440; some
// are without the lesson's card.
constexpr StripSize kStripSizes[]{{1024, 440, 13},  {1024, 440, 16},  {1280, 540, 13}, {1280, 676, 13},
                                  {1280, 540, 16},  {1600, 800, 15},  {1600, 957, 15}, {1600, 1000, 16},
                                  {2560, 1230, 18}, {2560, 1390, 18}, {2560, 1440, 24}};

bool overlap_visibly(const Rect& a, const Rect& b) {
    constexpr float kTolerance = 0.01F; // the hit areas of neighbouring cells touch
    return a.x + kTolerance < b.right() && b.x + kTolerance < a.right() && a.y + kTolerance < b.bottom() &&
           b.y + kTolerance < a.bottom();
}

using Entries = std::map<std::pair<raft::NodeId, raft::Index>, Rect>;

Entries entry_boxes_of(const Scene& scene) {
    Entries found;
    for (const HitArea& area : scene.hits) {
        if (const auto* entry = std::get_if<EntryTarget>(&area.target))
            found[{entry->node, entry->index}] = area.rect.value();
    }
    return found;
}

std::vector<raft::Index> visible_indexes(const Scene& scene, raft::NodeId node) {
    std::vector<raft::Index> found;
    for (const auto& [entry, rect] : entry_boxes_of(scene)) {
        if (entry.first == node) found.push_back(entry.second);
    }
    return found;
}

std::vector<raft::Index> index_range(raft::Index first, raft::Index last) {
    std::vector<raft::Index> all;
    for (raft::Index i = first; i <= last; ++i)
        all.push_back(i);
    return all;
}

float em_of(const View& view, int nodes, Rect area) {
    return layout_nodes(nodes, area, view.font_size, view.visible).em;
}

// Returns the index below an entry, or null.
const Text* index_below(const Scene& scene, Rect entry, raft::Index index) {
    for (const Shape& shape : scene.shapes) {
        const auto* text = std::get_if<Text>(&shape);
        if (text != nullptr && text->text == std::to_string(index) && text->align == Align::Center &&
            std::abs(text->at.x - entry.center().x) < 1 && text->at.y > entry.bottom() &&
            text->at.y < entry.bottom() + entry.height) {
            return text;
        }
    }
    return nullptr;
}

Terms repeated(std::size_t count, raft::Term term) {
    return Terms(count, term);
}

Terms joined(Terms front, const Terms& back) {
    front.insert(front.end(), back.begin(), back.end());
    return front;
}

class FigureSevenTest : public testing::TestWithParam<StripSize> {};

TEST_P(FigureSevenTest, every_entry_shows_term_and_index_and_has_a_hit_area) {
    const StripSize size = GetParam();
    history::Run run = render_tests::with_logs(render_tests::figure_7());
    View view = render_tests::view();
    view.font_size = size.font;
    const Scene scene = stage_scene(run.at(0), view, {0, 0, size.width, size.height});
    const Entries entries = entry_boxes_of(scene);
    for (raft::NodeId node = 0; node < 7; ++node) {
        const Terms& log = render_tests::figure_7()[node];
        ASSERT_EQ(visible_indexes(scene, node), index_range(1, log.size()));
        for (raft::Index index = 1; index <= log.size(); ++index) {
            const Rect box = entries.at({node, index});
            EXPECT_EQ(hit_test(scene, box.center()), Target(EntryTarget{node, index}));
            if (index > 1) {
                EXPECT_GT(box.x, entries.at({node, index - 1}).right());
            }
            EXPECT_NE(index_below(scene, box, index), nullptr);
            const auto inside = std::ranges::count_if(scene.shapes, [&](const Shape& shape) {
                const auto* text = std::get_if<Text>(&shape);
                return text != nullptr && text->text == std::to_string(log[index - 1]) && box.contains(text->at);
            });
            EXPECT_EQ(inside, 1) << "its term";
        }
    }
}

// An entry's outline may extend beyond its label.
Rect with_outline(const StageLayout& layout, raft::NodeId node) {
    return render::grown(layout.nodes[node].label, std::max(1.0F, 0.03F * layout.em));
}

TEST_P(FigureSevenTest, cells_are_readable_and_inside_their_labels) {
    const StripSize size = GetParam();
    const Rect area{0, 0, size.width, size.height};
    history::Run run = render_tests::with_logs(render_tests::figure_7());
    View view = render_tests::view();
    view.font_size = size.font;
    const Scene scene = stage_scene(run.at(0), view, area);
    const StageLayout layout = layout_nodes(7, area, size.font);
    const Entries entries = entry_boxes_of(scene);
    std::vector<Rect> boxes;
    for (const auto& [entry, box] : entries) {
        EXPECT_GE(box.width, 0.9F * layout.em);
        const Rect label = with_outline(layout, entry.first);
        EXPECT_GE(box.x, label.x);
        EXPECT_LE(box.right(), label.right());
        boxes.push_back(box);
        const Text* index = index_below(scene, box, entry.second);
        ASSERT_NE(index, nullptr);
        EXPECT_GE(index->size, crisp_size(0.62F * layout.em));
        boxes.push_back(text_box(*index));
    }
    for (std::size_t i = 0; i < boxes.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j)
            EXPECT_FALSE(overlap_visibly(boxes[i], boxes[j])) << i << " and " << j;
    }
}

INSTANTIATE_TEST_SUITE_P(Sizes, FigureSevenTest, testing::ValuesIn(kStripSizes), [](const auto& size) {
    return std::to_string(static_cast<int>(size.param.width)) + "x" +
           std::to_string(static_cast<int>(size.param.height)) + "_font_" +
           std::to_string(static_cast<int>(size.param.font));
});

TEST(LogForm, old_entries_shrink_before_any_is_hidden) {
    history::Run run = render_tests::with_logs(std::vector<Terms>(5, repeated(6, 1)));
    View view = render_tests::view();
    view.font_size = 14;
    const Scene scene = stage_scene(run.at(0), view, {0, 0, 900, 560});
    for (raft::NodeId node = 0; node < 5; ++node)
        EXPECT_EQ(visible_indexes(scene, node), index_range(1, 6));
    EXPECT_TRUE(has_text(scene, short_command(run.at(0).servers[0].node.log.at(6).command)));
}

TEST(LogForm, short_logs_show_all_commands) {
    history::Run run = render_tests::with_logs(std::vector<Terms>(5, {1, 3}));
    for (const StripSize size : kStripSizes) {
        View view = render_tests::view();
        view.font_size = size.font;
        const Scene scene = stage_scene(run.at(0), view, {0, 0, size.width, size.height});
        EXPECT_TRUE(has_text(scene, "SET 1") && has_text(scene, "SET 2")) << size.width;
    }
}

TEST(LogForm, highlighted_log_shows_where_the_logs_conflict) {
    const Terms newer = joined(repeated(4, 1), repeated(30, 3));
    history::Run run = render_tests::with_logs({joined(repeated(4, 1), {2, 2}), newer, newer, newer, newer});
    View view = render_tests::view();
    view.highlighted = {PartTarget{0, NodePart::Log}};
    const Entries entries = entry_boxes_of(stage_scene(run.at(0), view, kArea));
    for (raft::NodeId node = 0; node < 5; ++node)
        EXPECT_TRUE(entries.contains({node, 5}));
}

TEST(LogForm, hovering_moves_no_entry) {
    for (const bool logs_match : {true, false}) {
        std::vector<Terms> logs(7, repeated(40, 1));
        if (!logs_match) logs[3] = joined(repeated(5, 1), {2, 2});
        history::Run run = render_tests::with_logs(logs);
        View view = render_tests::view();
        const Entries unhovered = entry_boxes_of(stage_scene(run.at(0), view, kArea));
        for (const raft::Index index : {1, 20, 35, 40}) {
            view.hovered = EntryTarget{2, index};
            EXPECT_EQ(entry_boxes_of(stage_scene(run.at(0), view, kArea)), unhovered) << index;
        }
    }
}

class LongLogTest : public testing::TestWithParam<std::tuple<raft::Index, StripSize>> {};

TEST_P(LongLogTest, highlighted_or_selected_entry_is_visible_and_hidden_ones_are_counted) {
    const auto [index, size] = GetParam();
    const Rect area{0, 0, size.width, size.height};
    std::vector<Terms> logs(7, joined(repeated(20, 9), repeated(20, 10)));
    logs[3] = {8};
    history::Run run = render_tests::with_logs(logs);
    for (const bool selected : {false, true}) {
        View view = render_tests::view();
        view.font_size = size.font;
        if (selected) {
            view.selected = EntryTarget{2, index};
        } else {
            view.highlighted = {Target(EntryTarget{2, index})};
        }
        const Scene scene = stage_scene(run.at(0), view, area);
        const std::vector<raft::Index> window = visible_indexes(scene, 2);
        ASSERT_GE(window.size(), 3U);
        EXPECT_EQ(window, index_range(window.front(), window.back()));
        EXPECT_GE(index, window.front());
        EXPECT_LE(index, window.back());
        const std::string before = "…+" + std::to_string(window.front() - 1);
        const std::string after = "+" + std::to_string(40 - window.back()) + "…";
        EXPECT_EQ(has_text(scene, before), window.front() > 1);
        EXPECT_EQ(has_text(scene, after), window.back() < 40);
        EXPECT_TRUE(entry_boxes_of(scene).contains({1, index})) << "other logs show the same index, for comparison";

        const Rect box = entry_boxes_of(scene).at({2, index});
        const Text* below = index_below(scene, box, index);
        ASSERT_NE(below, nullptr);
        if (!selected) {
            ASSERT_EQ(scene.halos.size(), 1U);
            EXPECT_LT(scene.halos[0].x, box.x);
            EXPECT_GT(scene.halos[0].right(), box.right());
        }

        // The counts and the entries are inside the label and do not overlap.
        const StageLayout layout = layout_nodes(7, area, size.font);
        std::vector<Rect> parts;
        for (const auto& [entry, rect] : entry_boxes_of(scene)) {
            if (entry.first == 2) parts.push_back(rect);
        }
        for (const Shape& shape : scene.shapes) {
            const auto* text = std::get_if<Text>(&shape);
            if (text == nullptr || (text->text != before && text->text != after)) continue;
            if (layout.nodes[2].label.contains({text_box(*text).center().x, text->at.y}))
                parts.push_back(text_box(*text));
        }
        for (std::size_t i = 0; i < parts.size(); ++i) {
            EXPECT_GE(parts[i].x, with_outline(layout, 2).x);
            EXPECT_LE(parts[i].right(), with_outline(layout, 2).right());
            for (std::size_t j = 0; j < i; ++j)
                EXPECT_FALSE(overlap_visibly(parts[i], parts[j]));
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Entries, LongLogTest,
                         testing::Combine(testing::Values(1, 2, 3, 17, 30, 33, 39, 40), testing::ValuesIn(kStripSizes)),
                         [](const auto& entry) {
                             const StripSize size = std::get<1>(entry.param);
                             return std::to_string(std::get<0>(entry.param)) + "_at_" +
                                    std::to_string(static_cast<int>(size.width)) + "x" +
                                    std::to_string(static_cast<int>(size.height)) + "_font_" +
                                    std::to_string(static_cast<int>(size.font));
                         });

TEST(LongLog, all_highlighted_entries_are_visible_if_they_fit) {
    history::Run run = render_tests::with_logs(std::vector<Terms>(5, repeated(40, 1)));
    View view = render_tests::view();
    view.highlighted = {Target(EntryTarget{0, 15}), Target(EntryTarget{0, 10}), Target(EntryTarget{0, 12})};
    const std::vector<raft::Index> window = visible_indexes(stage_scene(run.at(0), view, kArea), 0);
    EXPECT_LE(window.front(), 10U);
    EXPECT_GE(window.back(), 15U);
    // If they are too far apart, the first one is visible.
    view.highlighted = {Target(EntryTarget{0, 2}), Target(EntryTarget{0, 37})};
    EXPECT_EQ(std::ranges::count(visible_indexes(stage_scene(run.at(0), view, kArea), 0), 2U), 1);
}

// The indexes do not touch, and the last one is drawn. Terms stay in their cells.
TEST(LongLog, long_indexes_and_terms_fit) {
    struct LongLogCase {
        raft::Term term;
        std::size_t count;
    };
    for (const LongLogCase& log :
         {LongLogCase{8, 234}, LongLogCase{8, 235}, LongLogCase{98, 234}, LongLogCase{998, 234}}) {
        history::Run run = render_tests::with_logs(
            {repeated(log.count, log.term), joined(repeated(log.count - 9, log.term), repeated(2, log.term + 1)),
             repeated(log.count, log.term)});
        View view = render_tests::view();
        view.selected = EntryTarget{0, log.count};
        const Scene scene = stage_scene(run.at(0), view, kArea);
        const float em = em_of(view, 3, kArea);
        const std::vector<raft::Index> window = visible_indexes(scene, 0);
        ASSERT_GE(window.size(), log.term < 100 ? 5U : 4U);

        const Entries entries = entry_boxes_of(scene);
        std::vector<Rect> numbers;
        for (const raft::Index index : window) {
            const Rect box = entries.at({0, index});
            const Text* below = index_below(scene, box, index);
            const bool required = index == window.back();
            EXPECT_TRUE(below != nullptr || !required) << index;
            if (below != nullptr) numbers.push_back(text_box(*below));
            const auto inside = std::ranges::count_if(scene.shapes, [&](const Shape& shape) {
                const auto* text = std::get_if<Text>(&shape);
                return text != nullptr && text->text == std::to_string(log.term) && box.contains(text->at) &&
                       text->size >= crisp_size(0.62F * em) && text_box(*text).x > box.x &&
                       text_box(*text).right() < box.right();
            });
            EXPECT_EQ(inside, 1);
        }
        EXPECT_GE(numbers.size(), 3U);
        for (std::size_t i = 1; i < numbers.size(); ++i)
            EXPECT_LT(numbers[i - 1].right(), numbers[i].x);
    }
}

TEST(NarrowEntry, is_dashed_until_committed) {
    std::vector<sim::TimedInput> inputs;
    inputs.reserve(9);
    for (int i = 0; i < 9; ++i)
        inputs.push_back({ms(150), sim::Request{static_cast<raft::ClientId>(i + 1), 2, {raft::Op::Set, i}}});
    history::Run run = render_tests::with_leader_c(inputs);
    View view = render_tests::view();
    view.highlighted = {PartTarget{2, NodePart::Log}};
    const auto dashed_count = [&](sim::Time at) {
        const Scene scene = stage_scene(run.at(at), view, kArea);
        const Entries entries = entry_boxes_of(scene);
        return std::ranges::count_if(scene.shapes, [&](const Shape& shape) {
            const auto* box = std::get_if<Box>(&shape);
            return box != nullptr && box->stroke.dash > 0 && std::ranges::any_of(entries, [&](const auto& entry) {
                       return entry.first.first == 2 && entry.second.contains(box->rect.center());
                   });
        });
    };
    const auto last_index_at = [&](sim::Time at) { return run.at(at).servers[2].node.log.last_index(); };
    sim::Time stored_at = ms(150);
    while (last_index_at(stored_at) < 9)
        stored_at += ms(1);
    EXPECT_EQ(dashed_count(stored_at), static_cast<std::ptrdiff_t>(9 - run.at(stored_at).servers[2].node.commit_index));
    EXPECT_GT(dashed_count(stored_at), 0);
    EXPECT_EQ(dashed_count(ms(600)), 0);
}

} // namespace
} // namespace render
