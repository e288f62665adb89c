// The walkthrough in the window, played with its keys and buttons.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <imgui_internal.h>
#include <fstream>
#include <set>

#include "app/play/lesson/lesson_focus.h"
#include "raft/history/replay.h"
#include "raft/lesson/selector.h"
#include "tests/app/play/ui/lesson/lesson_helpers.h"
#include "tests/picture/scene_checks.h"
#include "tests/sweep.h"

namespace {

using app_tests::go_to;
using app_tests::Interface;
using app_tests::lesson_of;
using app_tests::walkthrough;
using Phase = app::LessonPlayer::Phase;

// Presses Enter until the step has ended.
void finish_step_with_enter(Interface& ui) {
    if (lesson_of(ui).phase() == Phase::Asking) ui.key(ImGuiKey_Enter);
    if (lesson_of(ui).phase() == Phase::Playing) ui.key(ImGuiKey_Enter);
    ASSERT_EQ(lesson_of(ui).phase(), Phase::Finished);
}

std::uint64_t digest_at_end_of(Interface& ui, std::size_t step) {
    const lesson::CompiledLesson& compiled = lesson_of(ui).lesson();
    const lesson::CompiledStep& compiled_step = compiled.steps[step];
    return sim::digest(compiled.episodes[compiled_step.episode].run().at(compiled_step.end));
}

TEST(LessonWindow, invalid_lesson_opens_and_reports_its_error) {
    app_tests::TempFolder folder;
    const auto path = folder.path() / "false.json";
    std::ofstream(path) << R"({ "raftarium": 1, "languages": ["en"], "title": { "en": "T" }, "chapters": [
        { "id": "c", "title": { "en": "C" }, "world": {}, "beats": [
          { "id": "b", "text": { "en": "A leads." }, "expect": [{ "leader": "A" }] } ] } ] })";
    Interface ui({.scenario = app_tests::quiet_scenario(3), .settings = {}});
    ui.program().apply(app::OpenLesson{path.string(), {}});
    ui.run_frames();
    ASSERT_NE(ui.lesson(), nullptr);
    EXPECT_EQ(lesson_of(ui).content().id, "b");
    ASSERT_TRUE(ui.program().overlays().notice);
    EXPECT_TRUE(app::text_of(*ui.overlays().notice, ui.program().catalog()).starts_with("This lesson has an error: "));
    EXPECT_EQ(ui.program().overlays().notice->values.at(1).second.find("step 1 'b': expect[0]: is not true"), 0U);
}

TEST(LessonWindow, buttons_do_not_move_between_steps) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
    const auto next = ui.rect_of("lesson_continue");
    const auto back = ui.rect_of("lesson_back");
    ASSERT_TRUE(next && back);
    const std::size_t steps = lesson_of(ui).lesson().steps.size();
    for (std::size_t step = 0; step < steps; ++step) {
        ui.program().apply(app::GoToStep{step});
        ui.run_frames();
        ASSERT_EQ(ui.rect_of("lesson_continue"), next) << lesson_of(ui).content().id;
        ASSERT_EQ(ui.rect_of("lesson_back"), back) << lesson_of(ui).content().id;
    }
    // Stepping takes over from the lesson. "Return" then replaces "Continue", raised by the height of the time bar.
    ui.program().apply(app::StepToNextEvent{});
    ui.run_frames();
    const auto return_button = ui.rect_of("lesson_return");
    ASSERT_TRUE(return_button);
    EXPECT_EQ(return_button->bottom() + app_tests::window_of("###time_bar")->Size.y, next->bottom());
    EXPECT_EQ(return_button->right(), next->right());
    EXPECT_EQ(return_button->height, next->height);
}

TEST(LessonWindow, early_steps_hide_the_other_panels) {
    Interface ui(walkthrough());
    EXPECT_FALSE(ui.exists("send"));
    EXPECT_FALSE(ui.exists("times"));
    EXPECT_FALSE(ui.exists("tab_events"));
    ui.key(ImGuiKey_K); // nothing is selected
    EXPECT_FALSE(lesson_of(ui).taken_over());
    ui.program().apply(app::Select{render::NodeTarget{0}});
    ui.key(ImGuiKey_K);
    EXPECT_TRUE(lesson_of(ui).taken_over());
    EXPECT_TRUE(ui.exists("send"));
    EXPECT_TRUE(ui.exists("times"));
    EXPECT_TRUE(ui.exists("tab_events"));
    EXPECT_FALSE(ui.exists("lesson_continue"));
    ui.click("lesson_return");
    EXPECT_FALSE(lesson_of(ui).taken_over());
    EXPECT_TRUE(ui.world().servers[0].up);
    EXPECT_FALSE(ui.exists("send"));
}

TEST(LessonWindow, lesson_can_hide_one_tab) {
    app_tests::TempFolder folder;
    const auto path = folder.path() / "own.json";
    std::ofstream(path) << R"({ "raftarium": 1, "languages": ["en"], "title": { "en": "T" }, "chapters": [
        { "id": "c", "title": { "en": "C" }, "world": {}, "hide": ["events"],
          "beats": [{ "id": "b", "text": { "en": "Look." } }] }] })";
    Interface ui(walkthrough());
    ui.program().apply(app::OpenFile{path.string()});
    ui.run_frames();
    ASSERT_EQ(lesson_of(ui).lesson().lesson.title.in("en"), "T");
    ui.choose({"title_menu", "panels"});
    EXPECT_TRUE(ui.exists("tab_node"));
    EXPECT_FALSE(ui.exists("tab_events"));
    EXPECT_EQ(app_tests::window_of("###events"), nullptr) << "another tab is shown";
}

raft::NodeSet only(raft::NodeId node) {
    const raft::NodeSet nodes{node};
    return nodes;
}

TEST(LessonWindow, pointing_at_a_node_in_the_text_lights_it_and_why_opens_an_answer) {
    Interface ui({.scenario = {}, .lesson = "old-term-commit"});
    ui.apply(app::GoToStep{18}); // "E overwrites …"
    ui.apply(app::ContinueLesson{});
    const app::FrameMemory& memory = ui.memory();
    EXPECT_TRUE(memory.stage.halos.empty());
    const ImVec2 corner = app_tests::window_of("###lesson_text")->Pos;
    // Points at the first word, "E". That highlights the node and its log.
    ui.move_to({corner.x + 12, corner.y + 16});
    ui.run_frames();
    ASSERT_EQ(memory.stage.halos.size(), 2U);
    EXPECT_TRUE(memory.stage.halos[0].contains(ui.on_stage(render::NodeTarget{4}) - memory.stage_corner));
    EXPECT_TRUE(memory.stage.logs.area.contains(memory.stage.halos[1].center()));

    ui.click("lesson_why");
    EXPECT_NE(app_tests::window_of("###why"), nullptr);
    ui.click("lesson_why");
    EXPECT_EQ(app_tests::window_of("###why"), nullptr);
}

TEST(LessonWindow, camera_zooms_in_for_its_step_and_out_again) {
    Interface ui(walkthrough());
    go_to(ui, "own-vote");
    EXPECT_EQ(ui.run().camera().to, only(2));
    EXPECT_LT(ui.run().camera().progress, 1);
    EXPECT_EQ(ui.program().seconds_until_change(), 0) << "the camera moves although the run is paused";
    ui.run_frames(60);
    EXPECT_EQ(ui.run().camera().progress, 1);
    EXPECT_GT(ui.program().seconds_until_change(), 0);
    const float zoomed_radius = ui.memory().stage.hits.front().radius;
    ui.key(ImGuiKey_Backspace);
    ui.run_frames(60);
    EXPECT_EQ(ui.run().camera().to, raft::NodeSet{});
    EXPECT_LT(ui.memory().stage.hits.front().radius, zoomed_radius);
}

TEST(LessonWindow, sleeps_until_the_reading_time_has_passed) {
    Interface ui(walkthrough());
    ui.program().apply(app::SetReadingSpeed{200});
    go_to(ui, "own-vote");
    ui.run_frames(60); // the camera zooms in
    const std::size_t first = ui.lesson()->step();
    const double wait = ui.program().seconds_until_change();
    ASSERT_GT(wait, 1);
    ASSERT_LT(wait, 60);
    EXPECT_FALSE(ui.program().idle(wait / 2));
    EXPECT_EQ(ui.lesson()->step(), first);
    EXPECT_TRUE(ui.program().idle(wait));
    EXPECT_EQ(ui.lesson()->step(), first + 1);
}

TEST(CameraMotion, reverses_from_its_current_position) {
    render::Camera camera = app::advance_camera({}, only(1), 0);
    camera = app::advance_camera(camera, only(1), app::kCameraMoveSeconds / 4);
    EXPECT_FLOAT_EQ(camera.progress, 0.25F);
    camera = app::advance_camera(camera, {}, 0);
    EXPECT_EQ(camera.to, raft::NodeSet{});
    EXPECT_FLOAT_EQ(camera.progress, 0.75F); // a quarter of the way in is three quarters of the way out
    EXPECT_FLOAT_EQ(app::advance_camera(camera, {}, app::kCameraMoveSeconds).progress, 1);
}

TEST(CameraMotion, finishes_before_moving_to_a_new_target) {
    render::Camera camera = app::advance_camera({}, only(1), 0);
    camera = app::advance_camera(camera, only(1), app::kCameraMoveSeconds / 2);
    camera = app::advance_camera(camera, only(2), app::kCameraMoveSeconds / 4);
    EXPECT_EQ(camera.to, only(1)) << "no jump";
    camera = app::advance_camera(camera, only(2), app::kCameraMoveSeconds);
    EXPECT_EQ(camera.from, only(1));
    EXPECT_EQ(camera.to, only(2));
    EXPECT_LT(camera.progress, 1);
    camera = app::advance_camera(camera, only(2), app::kCameraMoveSeconds);
    EXPECT_FLOAT_EQ(camera.progress, 1);
}

TEST(LessonWindow, a_question_is_answered_by_a_button_or_on_the_stage) {
    for (const bool on_stage : {false, true}) {
        Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
        const lesson::CompiledLesson& compiled = lesson_of(ui).lesson();
        // Finds the first question whose choices are nodes.
        std::size_t question_step = 0;
        while (!compiled.steps[question_step].question ||
               compiled.step(question_step).question->choices[0].kind != lesson::Choice::Kind::Node)
            ++question_step;
        ui.program().apply(app::GoToStep{question_step});
        ui.run_frames();
        ASSERT_EQ(lesson_of(ui).phase(), Phase::Asking);
        ASSERT_TRUE(ui.exists("choice1"));
        EXPECT_FALSE(ui.exists("send")) << "the height of the stage does not change";
        if (on_stage) {
            ui.click_at(ui.on_stage(render::NodeTarget{compiled.step(question_step).question->choices[1].node}));
        } else {
            ui.click("choice2"); // the buttons count from 1
        }
        EXPECT_NE(lesson_of(ui).phase(), Phase::Asking);
        EXPECT_FALSE(lesson_of(ui).taken_over());
        // The outcome may be revealed a few steps after the question.
        while (!lesson_of(ui).outcome() && lesson_of(ui).step() < question_step + 5)
            ui.key(ImGuiKey_Enter);
        ASSERT_TRUE(lesson_of(ui).outcome());
        EXPECT_EQ(lesson_of(ui).outcome()->chosen, std::optional<std::size_t>(1));
    }
}

// Answers the question in step 3 of "Why a log?", whose first choice is right, and plays the step to its end.
void answer_about_applied_entries(Interface& ui, std::size_t choice) {
    go_to(ui, "committed-and-applied");
    ui.apply(app::ChooseAnswer{choice});
    ui.apply(app::ContinueLesson{});
}

// Expects the card to begin with this icon and a line in the same colour.
void expect_verdict(ImWchar icon, render::Color color) {
    const ImVector<ImDrawVert>& vertices = app_tests::window_of("###lesson_text")->DrawList->VtxBuffer;
    constexpr int kVerticesPerGlyph = 4;
    ASSERT_GT(vertices.size(), kVerticesPerGlyph);
    EXPECT_EQ(vertices[0].col, app::to_u32(color));
    EXPECT_EQ(vertices[kVerticesPerGlyph].col, app::to_u32(color));
    // The first glyph is identified by its place in the fonts' texture.
    ImFontAtlasBuilder& atlas = *ImGui::GetIO().Fonts->Builder;
    std::set<unsigned> characters;
    for (int i = 0; i < atlas.BakedPool.Size; ++i) {
        for (const ImFontGlyph& glyph : atlas.BakedPool[i].Glyphs) {
            if (glyph.U0 == vertices[0].uv.x && glyph.V0 == vertices[0].uv.y) characters.insert(glyph.Codepoint);
        }
    }
    EXPECT_THAT(characters, testing::ElementsAre(icon));
}

TEST(LessonWindow, a_verdict_comes_first_with_its_icon_and_colour) {
    Interface ui({.scenario = {}, .lesson = "state-machines"});
    const render::Theme& theme = ui.program().theme();
    answer_about_applied_entries(ui, 0);
    EXPECT_THAT(ui.run().lesson_text(), testing::StartsWith("**Correct. Your answer: It will be 0.** A commits"));
    EXPECT_THAT(ui.run().lesson_text(), testing::EndsWith("because it cannot undo a command. "));
    expect_verdict(u'✓', theme.leader_text);
    answer_about_applied_entries(ui, 2);
    EXPECT_THAT(ui.run().lesson_text(),
                testing::StartsWith("**Not quite. Your answer: It will be 7. Correct answer: It will be 0.**"));
    expect_verdict(u'✗', theme.trouble_text);
}

TEST(LessonWindow, text_that_is_too_long_scrolls_and_a_new_text_begins_at_the_top) {
    Interface ui(
        {.scenario = {}, .settings = {.both_languages = true}, .size = {360, 280}, .lesson = "state-machines"});
    answer_about_applied_entries(ui, 2);
    EXPECT_EQ(ui.run().layout().lesson_card.value().plan.card.text_size, app::kNormal);
    const ImGuiWindow& text = *app_tests::window_of("###lesson_text");
    ASSERT_GT(text.ScrollMax.y, 0);
    for (int presses = 0; presses < 20; ++presses)
        ui.key(ImGuiKey_DownArrow);
    EXPECT_EQ(text.Scroll.y, text.ScrollMax.y);
    EXPECT_FALSE(ui.overlays().notice);
    ui.key(ImGuiKey_UpArrow);
    EXPECT_LT(text.Scroll.y, text.ScrollMax.y);
    ASSERT_GT(text.Scroll.y, 0);

    ui.key(ImGuiKey_Enter);
    ASSERT_GT(text.ScrollMax.y, 0);
    EXPECT_EQ(text.Scroll.y, 0);
}

TEST(LessonWindow, question_is_asked_again_after_going_back) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "vote-refused"});
    go_to(ui, "d-back");
    ASSERT_EQ(lesson_of(ui).phase(), Phase::Asking);
    ui.click("choice1");
    ASSERT_NE(lesson_of(ui).phase(), Phase::Asking);
    ui.key(ImGuiKey_Backspace);
    ui.key(ImGuiKey_Enter);
    EXPECT_EQ(lesson_of(ui).phase(), Phase::Asking);
}

TEST(LessonWindow, clicking_a_node_chooses_its_entry) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "log-repair"});
    go_to(ui, "extras-go");
    ASSERT_EQ(lesson_of(ui).phase(), Phase::Asking);
    ui.click_at(ui.on_stage(render::NodeTarget{0}));
    ASSERT_NE(lesson_of(ui).phase(), Phase::Asking);
    while (!lesson_of(ui).outcome() && lesson_of(ui).phase() != Phase::Asking)
        ui.key(ImGuiKey_Enter);
    ASSERT_TRUE(lesson_of(ui).outcome());
    EXPECT_EQ(lesson_of(ui).outcome()->chosen, lesson_of(ui).outcome()->correct) << "A’s entry stays";
}

TEST(LessonWindow, next_lesson_starts_at_its_first_step) {
    app_tests::TempFolder folder;
    app_tests::Setup setup = walkthrough();
    setup.folder = folder.path();
    Interface ui(setup);
    // Leaves a lesson after its first step, and then reaches it again as the item that follows a challenge.
    ui.choose({"place_learn", "topic.elections", "lesson=terms-are-a-clock"});
    finish_step_with_enter(ui);
    ui.key(ImGuiKey_Enter);
    ASSERT_GT(lesson_of(ui).step(), 0U);
    ui.apply(app::OpenLink{"#challenge=elect-a-leader"});
    ui.choose({"title_menu", "skip_item"});
    EXPECT_EQ(ui.course_item()->id, "terms-are-a-clock");
    EXPECT_EQ(lesson_of(ui).step(), 0U);
}

TEST(LessonWindow, questions_can_be_disabled) {
    Interface ui({.scenario = {}, .settings = {}, .lesson = "walkthrough"});
    ui.choose({"title_menu", "lesson_options", "ask_first"});
    EXPECT_FALSE(ui.program().settings().ask_first);
    const std::size_t steps = lesson_of(ui).lesson().steps.size();
    for (std::size_t step = 0; step < steps; ++step) {
        ui.program().apply(app::GoToStep{step});
        EXPECT_NE(lesson_of(ui).phase(), Phase::Asking);
    }
}

TEST(LessonWindow, current_step_is_remembered_between_starts) {
    app_tests::TempFolder folder;
    app_tests::Setup setup = walkthrough();
    setup.folder = folder.path();
    {
        Interface ui(setup);
        go_to(ui, "silence");
    }
    {
        Interface ui(setup);
        EXPECT_EQ(lesson_of(ui).content().id, "silence");
    }
    std::ofstream(folder.path() / "state" / "lessons.json") << "{ damaged";
    Interface ui(setup);
    EXPECT_EQ(lesson_of(ui).step(), 0U);
}

TEST(LessonWindow, resumes_with_a_notice_and_restarts_once_finished) {
    app_tests::TempFolder folder;
    app_tests::Setup setup = walkthrough();
    setup.folder = folder.path();
    {
        Interface ui(setup);
        go_to(ui, "silence");
    }
    {
        Interface ui(setup);
        ASSERT_TRUE(ui.overlays().notice);
        EXPECT_EQ(ui.overlays().notice->key, "lesson.goes_on");
        ui.key(ImGuiKey_End);
        EXPECT_FALSE(ui.overlays().notice) << "the notice was about another step";
        ASSERT_TRUE(lesson_of(ui).is_last_step());
    }
    Interface ui(setup);
    EXPECT_EQ(lesson_of(ui).step(), 0U);
}

TEST(LessonWindow, menu_opens_chapters_and_other_lessons) {
    Interface ui(walkthrough());
    ui.choose({"title_menu", "chapters", "chapter_election"});
    EXPECT_EQ(lesson_of(ui).content().id, "two-timeouts");
    ui.click("beat3");
    EXPECT_EQ(lesson_of(ui).compiled_step().index_in_chapter, 2U);
    ui.choose({"place_learn", "topic.log", "lesson=log-repair"});
    EXPECT_EQ(lesson_of(ui).step(), 0U);
    EXPECT_EQ(lesson_of(ui).lesson().lesson.title.in("en"), "Figure 7: log repair");
}

TEST(LessonWindow, cluster_can_be_explored_after_the_last_step) {
    Interface ui(walkthrough());
    const std::size_t last = lesson_of(ui).lesson().steps.size() - 1;
    ui.program().apply(app::GoToStep{last});
    ui.run_frames();
    finish_step_with_enter(ui);
    const std::uint64_t digest = digest_at_end_of(ui, last);
    const sim::Time at = ui.session().now();
    ui.click("lesson_explore");
    EXPECT_EQ(ui.lesson(), nullptr);
    EXPECT_EQ(sim::digest(history::replay(ui.session().run(), {ui.session().branch(), at}).world()), digest);
    EXPECT_TRUE(ui.exists("send"));
    EXPECT_TRUE(ui.exists("times"));
}

TEST(LessonWindow, only_the_users_own_run_is_autosaved) {
    Interface ui(walkthrough());
    const auto file = ui.folder() / "state" / "last.json";
    go_to(ui, "silence");
    finish_step_with_enter(ui);
    EXPECT_FALSE(std::filesystem::exists(file));
    ui.apply(app::StepToPreviousEvent{}); // moves in time, but changes nothing
    EXPECT_FALSE(std::filesystem::exists(file));
    ui.program().apply(app::ApplyInputs{sim::Kill{0}});
    EXPECT_TRUE(std::filesystem::exists(file));
}

class EveryLessonInTheWindow : public testing::TestWithParam<std::string> {
  protected:
    static app_tests::Setup setup() {
        app_tests::Setup setup = walkthrough();
        setup.lesson = GetParam();
        return setup;
    }
};

TEST_P(EveryLessonInTheWindow, plays_forward_with_enter_and_back_with_backspace) {
    Interface ui(setup());
    const std::size_t steps = lesson_of(ui).lesson().steps.size();
    for (std::size_t step = 0; step < steps; ++step) {
        ASSERT_EQ(lesson_of(ui).step(), step);
        finish_step_with_enter(ui);
        ASSERT_EQ(sim::digest(ui.world()), digest_at_end_of(ui, step)) << lesson_of(ui).content().id;
        if (step + 1 < steps) ui.key(ImGuiKey_Enter);
    }
    for (std::size_t step = steps - 1; step > 0; --step) {
        ui.key(ImGuiKey_Backspace);
        ASSERT_EQ(lesson_of(ui).step(), step - 1);
        ASSERT_EQ(sim::digest(ui.world()), digest_at_end_of(ui, step - 1)) << lesson_of(ui).content().id;
    }
}

render::Rect on_screen(const render::Rect& on_stage, const app::FrameMemory& memory) {
    return {on_stage.x + memory.stage_corner.x, on_stage.y + memory.stage_corner.y, on_stage.width, on_stage.height};
}

TEST_P(EveryLessonInTheWindow, card_never_covers_highlighted_items) {
    constexpr std::array kWindowSizes{ImVec2{1024, 640}, ImVec2{1600, 1000}, ImVec2{2560, 1440}};
    for (const ImVec2 size : tests::in_turn(kWindowSizes, GetParam())) {
        for (const bool both_languages : tests::in_turn(std::array{false, true}, GetParam())) {
            app_tests::Setup options = setup();
            options.settings.both_languages = both_languages;
            options.settings.reduced_motion = true; // the camera moves instantly
            options.size = size;
            Interface ui(options);
            for (std::size_t step = 0; step < lesson_of(ui).lesson().steps.size(); ++step) {
                ui.program().apply(app::GoToStep{step});
                if (lesson_of(ui).phase() == Phase::Playing) ui.program().apply(app::ContinueLesson{});
                ui.run_frames(1);
                const app::FrameMemory& memory = ui.memory();
                ASSERT_GT(ui.run().layout().lesson_card.value().rect.height, 0);
                ASSERT_LE(ui.run().layout().lesson_card.value().rect.height, size.y * 0.4F)
                    << lesson_of(ui).content().id;
                SCOPED_TRACE(testing::Message() << lesson_of(ui).content().id << " at " << size.x);
                picture_tests::expect_highlights(
                    memory.stage, app::view_with_focus({}, app::focus_of(lesson_of(ui), ui.world()), "en"));
                EXPECT_FALSE(overlap(on_screen(memory.stage.area, memory), ui.run().layout().lesson_card.value().rect));
                for (const render::Rect& halo : memory.stage.halos) {
                    EXPECT_FALSE(overlap(on_screen(halo, memory), ui.run().layout().lesson_card.value().rect))
                        << lesson_of(ui).content().id;
                    EXPECT_TRUE(memory.stage.area.contains(halo.center())) << lesson_of(ui).content().id;
                }
            }
        }
    }
}

TEST_P(EveryLessonInTheWindow, keeps_one_large_text_size_on_a_laptop_without_scrolling) {
    for (const char* language : tests::in_turn(std::array{"en", "zh"}, GetParam())) {
        app_tests::Setup options = setup();
        options.settings.language = language;
        options.size = {1280, 720};
        Interface ui(options);
        const app::LessonCardPlan first = ui.run().layout().lesson_card.value().plan.card;
        EXPECT_GE(first.text_size, render::kLargeText);
        // A wrong answer has the longest verdict.
        while (!lesson_of(ui).is_last_step() || lesson_of(ui).phase() != Phase::Finished) {
            if (lesson_of(ui).is_asking()) {
                ui.apply(app::ChooseAnswer{lesson_of(ui).compiled_step().question->correct == 0 ? 1U : 0U});
            } else {
                ui.apply(app::ContinueLesson{});
            }
            SCOPED_TRACE(lesson_of(ui).content().id + " in " + language);
            const app::LessonCardPlan& card = ui.run().layout().lesson_card.value().plan.card;
            ASSERT_EQ(card.text_size, first.text_size);
            ASSERT_EQ(card.height, first.height);
            ASSERT_EQ(app_tests::window_of("###lesson_text")->ScrollMax.y, 0);
        }
    }
}

TEST_P(EveryLessonInTheWindow, a_larger_text_setting_never_shrinks_the_text) {
    for (const ImVec2 size : tests::in_turn(std::array{ImVec2{1280, 720}, ImVec2{1600, 1000}}, GetParam())) {
        app_tests::Setup options = setup();
        options.size = size;
        Interface ui(options);
        const auto pixels = [&ui] {
            return ui.run().layout().lesson_card.value().plan.card.text_size * ImGui::GetStyle().FontSizeBase;
        };
        const float usual = pixels();
        for (float before = usual; ui.program().settings().text_percent < 200; before = pixels()) {
            ui.apply(app::TextLarger{});
            EXPECT_GE(pixels(), before) << ui.program().settings().text_percent << " % at " << size.x;
        }
        EXPECT_GT(pixels(), 1.25F * usual);
    }
}

TEST_P(EveryLessonInTheWindow, switching_language_changes_only_the_text) {
    Interface ui(setup());
    const std::size_t steps = lesson_of(ui).lesson().steps.size();
    for (std::size_t step = 0; step < std::min(steps, tests::by_size<std::size_t>(2, steps)); ++step) {
        finish_step_with_enter(ui);
        const std::uint64_t digest = sim::digest(ui.world());
        const auto ids = ui.ids();
        const std::string title = ui.program().window_title();
        ui.key(ImGuiKey_L);
        EXPECT_NE(ui.program().window_title(), title);
        EXPECT_EQ(ui.ids(), ids) << lesson_of(ui).content().id;
        EXPECT_EQ(sim::digest(ui.world()), digest);
        ui.key(ImGuiKey_L);
        EXPECT_EQ(ui.program().window_title(), title);
        ui.key(ImGuiKey_Enter);
    }
}

INSTANTIATE_TEST_SUITE_P(Shipped, EveryLessonInTheWindow, testing::ValuesIn(app_tests::shipped_names("lessons")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

} // namespace
