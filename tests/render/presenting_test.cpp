// When presenting, every text on the stage and the timeline is large enough for the last row of a lecture hall, and
// nothing is omitted to achieve that. Covers several screen sizes, one to nine nodes and every language.
#include <gtest/gtest.h>

#include <algorithm>
#include <tuple>

#include "render/figures/picture.h"
#include "render/scene/text_layout.h"
#include "render/stage/stage_scene.h"
#include "render/timeline/timeline_scene.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"
#include "tests/sweep.h"

namespace render {
namespace {

using render_tests::ms;

struct Screen {
    float width;
    float height;
};
constexpr Screen kScreens[]{{1280, 720}, {1600, 1000}, {1920, 1080}};

// A leader, two entries in all logs and more in flight, a request, a partition and a stopped node.
std::vector<sim::TimedInput> busy_inputs(int nodes) {
    std::vector<sim::TimedInput> inputs{{ms(5), sim::FireTimer{0}}};
    for (int i = 0; i < 7; ++i) {
        inputs.push_back(
            {ms(60 + 60 * i),
             sim::Request{static_cast<raft::ClientId>(i % 2 + 1), 0, {raft::Op::Add, i % 2 == 0 ? 7 : 123'456}}});
    }
    if (nodes > 2) inputs.push_back({ms(300), sim::Kill{static_cast<raft::NodeId>(nodes - 1)}});
    if (nodes > 3) inputs.push_back({ms(380), sim::Isolate{static_cast<raft::NodeId>(nodes - 2)}});
    inputs.push_back({ms(500), sim::FireTimer{static_cast<raft::NodeId>(nodes > 1 ? 1 : 0)}});
    return inputs;
}

class Presenting : public testing::TestWithParam<std::tuple<int, Screen>> {
  protected:
    int nodes() const { return std::get<0>(GetParam()); }
    Rect screen_area() const { return {0, 0, std::get<1>(GetParam()).width, std::get<1>(GetParam()).height}; }

    View view(const char* language) const {
        View view = render_tests::view(language);
        view.presenting = true;
        view.font_size = presenting_em(16, screen_area().height);
        return view;
    }
};

// Small text is allowed for the count of hidden entries and the numbers of an axis.
bool may_be_small(const Text& text) {
    return text.weight == Weight::Regular || text.text.find("…") != std::string::npos;
}

void expect_large(const Scene& scene, float height) {
    for (const Shape& shape : scene.shapes) {
        const auto* text = std::get_if<Text>(&shape);
        if (text == nullptr) continue;
        EXPECT_GE(text->size, (may_be_small(*text) ? kMinSmallTextFraction : kMinNormalTextFraction) * height)
            << '"' << text->text << '"';
    }
}

TEST_P(Presenting, text_is_readable_from_the_last_row) {
    history::Run run(render_tests::config(nodes()), busy_inputs(nodes()));
    for (const char* language : {"en", "zh"}) {
        const View presenting_view = view(language);
        for (sim::Time at = 0; at <= ms(800); at += ms(tests::by_size(111, 37))) {
            // With and without a narration.
            for (const char* narration_text :
                 {"",
                  "A follower hears from no leader for as long as its election timeout lasts, so it "
                  "begins an election: a new term, a vote for itself, and a request to all others."}) {
                std::vector<render::TextRun> narration;
                if (*narration_text != 0) narration.push_back({narration_text, false});
                const auto scenes = picture(run.history(0), run.at(at), {.name = "Presenting", .narration = narration},
                                            presenting_view, screen_area());
                for (const Scene& scene : scenes) {
                    expect_large(scene, screen_area().height);
                    picture_tests::expect_readable(scene, *presenting_view.theme);
                }
                picture_tests::expect_stage(scenes.front(), run.at(at), presenting_view);
            }
            ASSERT_FALSE(HasFailure()) << language << " at " << at;
        }
    }
}

// Every log keeps its space, however small the circles become.
TEST_P(Presenting, no_node_loses_its_log) {
    for (const float stage_fraction : {0.62F, 0.8F}) {
        const Rect area{0, 0, screen_area().width, stage_fraction * screen_area().height};
        const StageLayout layout = layout_nodes(nodes(), area, view("en").font_size, {}, true);
        EXPECT_GE(layout.em, kMinNormalTextFraction * screen_area().height) << stage_fraction;
        EXPECT_TRUE(layout.has_logs_in_labels() || layout.log_table.height > 0) << stage_fraction;
    }
}

std::string name_of(const testing::TestParamInfo<std::tuple<int, Screen>>& info) {
    const Screen screen = std::get<1>(info.param);
    return std::to_string(std::get<0>(info.param)) + "_nodes_" + std::to_string(static_cast<int>(screen.width)) + "x" +
           std::to_string(static_cast<int>(screen.height));
}

INSTANTIATE_TEST_SUITE_P(Screens, Presenting, testing::Combine(testing::Range(1, 10), testing::ValuesIn(kScreens)),
                         name_of);

} // namespace
} // namespace render
