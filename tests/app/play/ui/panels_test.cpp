// Every panel draws within its planned size: nothing is clipped, in either language, on small and large screens, with
// normal and large text.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <array>

#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/sweep.h"

namespace {

using app_tests::Interface;
using app_tests::kEdgeTolerance;
using Phase = app::LessonPlayer::Phase;

struct PanelScreen {
    ImVec2 size;
    std::string language;
    int text_percent = 100;
};

std::vector<PanelScreen> screens() {
    std::vector<PanelScreen> all;
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}, ImVec2{2560, 1440}}) {
        for (const app::Language& language : app_tests::languages().all()) {
            for (const int percent : {100, 150})
                all.push_back({size, language.code, percent});
        }
        if (!tests::is_long()) break; // the smallest window is the hardest to fit into
    }
    return all;
}

std::string describe(const PanelScreen& screen) {
    return std::to_string(static_cast<int>(screen.size.x)) + " wide, " + screen.language + ", " +
           std::to_string(screen.text_percent) + " %";
}

app::Settings settings_of(const PanelScreen& screen) {
    return {.language = screen.language, .text_percent = screen.text_percent, .reduced_motion = true};
}

// Plays to the end of the step.
void finish_step(Interface& ui) {
    while (ui.lesson()->phase() != Phase::Finished)
        ui.program().apply(app::ContinueLesson{});
}

void expect_inside(const ImGuiWindow& window, ImVec2 point, std::string_view context) {
    const ImRect bounds = window.Rect();
    EXPECT_GE(point.x, bounds.Min.x - kEdgeTolerance) << context;
    EXPECT_GE(point.y, bounds.Min.y - kEdgeTolerance) << context;
    EXPECT_LE(point.x, bounds.Max.x + kEdgeTolerance) << context;
    EXPECT_LE(point.y, bounds.Max.y + kEdgeTolerance) << context;
}

// Checks both the panel's items and what it drew directly.
void expect_fits(std::string_view id, std::string_view where) {
    const ImGuiWindow* window = app_tests::window_of(id);
    ASSERT_NE(window, nullptr) << id;
    const std::string context = std::string(id) + " " + std::string(where);
    expect_inside(*window, window->DC.CursorMaxPos, context);
    ImRect drawn(window->Pos, window->Pos);
    // The camera may zoom in on the stage, which has its own clip rectangle.
    if (id == "###stage") return;
    for (const ImDrawVert& vertex : window->DrawList->VtxBuffer)
        drawn.Add(vertex.pos);
    expect_inside(*window, drawn.Min, context);
    expect_inside(*window, drawn.Max, context);
}

TEST(Panels, fit_their_planned_size_in_a_run) {
    for (const PanelScreen& screen : screens()) {
        Interface ui({.scenario = app_tests::quiet_scenario(9), .settings = settings_of(screen), .size = screen.size});
        ui.pause_at(1'234'567);
        for (const char* id : {"###top_bar", "###time_bar", "###stage"})
            expect_fits(id, describe(screen));
        // With large text these panels may be hidden to make space for the stage.
        for (const char* id : {"###panel", "###timeline"}) {
            if (screen.text_percent == 100 || app_tests::window_of(id) != nullptr) expect_fits(id, describe(screen));
        }
        ui.program().apply(app::ApplyInputs{sim::SetTimeMode{sim::TimeMode::Manual}});
        ui.run_frames();
        expect_fits("###hand_bar", describe(screen) + ", manual mode");
        for (const char* id : {"###hand_list", "###panel"}) {
            if (screen.text_percent == 100 || app_tests::window_of(id) != nullptr)
                expect_fits(id, describe(screen) + ", manual mode");
        }
    }
}

TEST(Panels, fit_their_planned_size_at_every_step_of_a_lesson) {
    for (const PanelScreen& screen : screens()) {
        Interface ui({.scenario = {}, .settings = settings_of(screen), .size = screen.size, .lesson = "walkthrough"});
        const std::size_t steps = ui.lesson()->lesson().steps.size();
        for (std::size_t step = 0; step < steps; step += step + 8 < steps ? 7 : 1) {
            ui.program().apply(app::GoToStep{step});
            ui.run_frames(2);
            finish_step(ui);
            ui.run_frames(2);
            const std::string where = describe(screen) + ", step " + std::to_string(step + 1);
            for (const char* id : {"###top_bar", "###stage", "###lesson_card"})
                expect_fits(id, where);
        }
        ui.program().apply(app::TakeOver{});
        ui.run_frames(3);
        for (const char* id : {"###stage", "###lesson_card", "###panel", "###timeline"}) {
            if (screen.text_percent == 100 || app_tests::window_of(id) != nullptr)
                expect_fits(id, describe(screen) + ", taken over");
        }
    }
}

// The card has space for the text of its longest step. If that would take too much from the stage, the text scrolls.
TEST(Panels, lesson_text_is_fully_visible_at_normal_text_size) {
    for (const PanelScreen& screen : screens()) {
        if (screen.text_percent != 100) continue;
        Interface ui({.scenario = {}, .settings = settings_of(screen), .size = screen.size, .lesson = "walkthrough"});
        const std::size_t steps = ui.lesson()->lesson().steps.size();
        for (std::size_t step = 0; step < steps; ++step) {
            const std::string where = describe(screen) + ", step " + std::to_string(step + 1);
            if (step == 0) ui.program().apply(app::GoToStep{0});
            if (step > 0) ui.program().apply(app::ContinueLesson{});
            if (ui.lesson()->phase() == Phase::Asking) {
                ui.run_frames(2);
                expect_fits("###lesson_text", where + ", asked");
                const bool first_is_right = ui.lesson()->compiled_step().question->correct == 0;
                ui.program().apply(app::ChooseAnswer{first_is_right ? 1U : 0U});
            }
            finish_step(ui);
            ui.run_frames(2);
            expect_fits("###lesson_text", where);
        }
    }
}

} // namespace
