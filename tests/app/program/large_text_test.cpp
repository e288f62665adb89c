// Presentation mode and large text: everything is enlarged together, and what a lesson highlights stays visible.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <array>

#include "app/play/lesson/lesson_focus.h"
#include "render/scene/text_layout.h"
#include "tests/app/interface.h"
#include "tests/picture/scene_checks.h"
#include "tests/sweep.h"
#include "third_party/fonts/font_metrics.h"

namespace {

using app_tests::Interface;

// Returns the base font size. While presenting, no text in a panel is smaller.
float base_font_size() {
    return ImGui::GetStyle().FontSizeBase;
}

bool is_remark(const render::Text& text) {
    const auto has = [&](const char* symbol) { return text.text.find(symbol) != std::string::npos; };
    return text.weight == render::Weight::Regular || has("…") || has("⋯");
}

void expect_large(const render::Scene& stage, float height) {
    for (const render::Shape& shape : stage.shapes) {
        const auto* text = std::get_if<render::Text>(&shape);
        if (text == nullptr) continue;
        const float min_fraction = is_remark(*text) ? render::kMinSmallTextFraction : render::kMinNormalTextFraction;
        EXPECT_GE(text->size, min_fraction * height) << '"' << text->text << '"';
    }
}

void finish_and_draw_step(Interface& ui) {
    while (ui.lesson()->phase() != app::LessonPlayer::Phase::Finished)
        ui.program().apply(app::ContinueLesson{});
    ui.run_frames(2);
}

class PresentedLesson : public testing::TestWithParam<std::string> {};

TEST_P(PresentedLesson, has_large_text_and_shows_what_it_highlights) {
    constexpr std::array kScreensAndLanguages{std::pair{ImVec2{1280, 720}, "zh"}, std::pair{ImVec2{1600, 1000}, "en"},
                                              std::pair{ImVec2{1920, 1080}, "zh"}};
    for (const auto& [size, language] : tests::in_turn(kScreensAndLanguages, GetParam())) {
        Interface ui({.scenario = {},
                      .settings = {.language = language, .presenting = true, .reduced_motion = true},
                      .size = size,
                      .lesson = GetParam()});
        const lesson::CompiledLesson& lesson = ui.lesson()->lesson();
        for (std::size_t step = 0; step < lesson.steps.size(); step += 3) {
            ui.program().apply(app::GoToStep{step});
            ui.run_frames(2);
            finish_and_draw_step(ui);
            EXPECT_GE(base_font_size(), fonts::imgui_size(render::kMinNormalTextFraction * size.y) - 0.5F);
            expect_large(ui.memory().stage, size.y);
            const app::LessonFocus focus = app::focus_of(lesson, step, ui.world());
            EXPECT_TRUE(!focus.points_at(app::Panel::Timeline) || app_tests::window_of("###timeline") != nullptr);
            EXPECT_TRUE(!focus.points_at(app::Panel::Events) || app_tests::window_of("###events") != nullptr);
            EXPECT_TRUE(!focus.points_at(app::Panel::Inspector) || app_tests::window_of("###node") != nullptr);
            picture_tests::expect_highlights(ui.memory().stage, app::view_with_focus({}, focus, "en"));
            ASSERT_FALSE(HasFailure()) << lesson.step(step).id << ", " << size.x << ", " << language;
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Lessons, PresentedLesson, testing::ValuesIn(app_tests::shipped_names("lessons")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

TEST(Present, is_toggled_by_one_key) {
    app_tests::TempFolder folder;
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .folder = folder.path()});
        const float before = base_font_size();
        ui.key(ImGuiKey_P);
        ui.run_frames(2);
        EXPECT_TRUE(ui.program().settings().presenting);
        EXPECT_GT(base_font_size(), 1.25F * before);
        ui.key(ImGuiKey_P);
        EXPECT_FALSE(ui.program().settings().presenting);
    }
}

TEST(Present, hides_the_side_panel_until_tab_is_pressed) {
    for (const int nodes : {1, 5, 9}) {
        Interface ui({.scenario = app_tests::quiet_scenario(nodes), .settings = {.presenting = true}});
        ui.pause_at(500'000);
        expect_large(ui.memory().stage, 1000);
        EXPECT_FALSE(app_tests::window_of("###panel") != nullptr);
        ui.key(ImGuiKey_Tab);
        ui.run_frames(2);
        EXPECT_TRUE(app_tests::window_of("###events") != nullptr);
        ui.key(ImGuiKey_Tab);
        ui.run_frames(2);
        EXPECT_TRUE(app_tests::window_of("###why") != nullptr);
        for (std::optional tab = app::Tab::Why; tab; tab = app::TabSet::all().after(*tab)) {
            EXPECT_TRUE(app_tests::window_of("###panel") != nullptr);
            ui.key(ImGuiKey_Tab);
            ui.run_frames(2);
        }
        EXPECT_FALSE(app_tests::window_of("###panel") != nullptr);
    }
}

// The sizes of the nodes and of the text on the stage.
struct StageSizes {
    float node_radius = 0;
    float text_size = 0;
};

StageSizes measure_stage(Interface& ui) {
    StageSizes found{.text_size = 1e6F};
    for (const render::HitArea& hit : ui.memory().stage.hits) {
        if (std::holds_alternative<render::NodeTarget>(hit.target)) found.node_radius = hit.radius;
    }
    for (const render::Shape& shape : ui.memory().stage.shapes) {
        const auto* text = std::get_if<render::Text>(&shape);
        if (text != nullptr && text->weight == render::Weight::SemiBold && text->text.size() > 4)
            found.text_size = std::min(found.text_size, text->size);
    }
    return found;
}

TEST(LargeText, enlarges_text_and_keeps_nodes_large) {
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
        for (const char* lesson : {"", "walkthrough"}) {
            StageSizes first;
            StageSizes before;
            for (const int percent : {100, 120, 150, 200}) {
                Interface ui({.scenario = app_tests::quiet_scenario(),
                              .settings = {.text_percent = percent, .reduced_motion = true},
                              .size = size,
                              .lesson = lesson});
                if (*lesson != 0) {
                    ui.program().apply(app::GoToStep{40});
                    finish_and_draw_step(ui);
                } else {
                    ui.pause_at(500'000);
                }
                const StageSizes current = measure_stage(ui);
                // Nodes that already fill the window do not grow, but the text does. At 200 % the nodes shrink to make
                // space for it.
                EXPECT_TRUE(current.node_radius >= (percent < 200 ? 0.9F : 0.7F) * first.node_radius &&
                            current.text_size >= before.text_size)
                    << percent << " %, " << lesson << ", " << size.x << ": node radius" << before.node_radius << " → "
                    << current.node_radius << ", text size" << before.text_size << " → " << current.text_size;
                if (first.node_radius == 0) first = current;
                before = current;
            }
        }
    }
}

TEST(Zoom, shows_one_node_larger_and_then_all_again) {
    Interface ui({.scenario = app_tests::quiet_scenario(9), .settings = {.reduced_motion = true}});
    ui.pause_at(500'000);
    const float before = measure_stage(ui).node_radius;
    ui.key(ImGuiKey_3);
    ui.type("3");
    ui.key(ImGuiKey_N);
    ui.run_frames(2);
    EXPECT_GT(measure_stage(ui).node_radius, 1.3F * before);
    ui.key(ImGuiKey_N);
    ui.run_frames(2);
    EXPECT_EQ(measure_stage(ui).node_radius, before);
}

} // namespace
