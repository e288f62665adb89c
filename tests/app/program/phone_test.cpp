// On a phone, a tablet and a laptop at 200 %, everything that the lesson refers to is visible and its text is readable.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <fstream>

#include "app/play/files/open_document.h"
#include "app/play/lesson/lesson_focus.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/sweep.h"

namespace {

using app_tests::Interface;
using app_tests::kTouchSize;

constexpr std::array<ImVec2, 5> kScreens{ImVec2{393, 660}, {412, 785}, {915, 340}, {683, 325}, {360, 640}};
constexpr std::array kLanguages{"en", "zh"};

Interface phone_interface(ImVec2 size, const std::string& lesson = {}, const char* language = "en") {
    return Interface({.scenario = app_tests::quiet_scenario(),
                      .settings = {.language = language},
                      .size = size,
                      .lesson = lesson,
                      .pointing_device = app::PointingDevice::Touch});
}

std::string describe_size(ImVec2 size) {
    return std::to_string(static_cast<int>(size.x)) + " × " + std::to_string(static_cast<int>(size.y));
}

bool is_tappable_within(Interface& ui, std::string_view id, const ImRect& within) {
    const auto rect = ui.rect_of(id);
    return rect && rect->height > kTouchSize - 1 && rect->y >= within.Min.y && rect->bottom() <= within.Max.y + 1;
}

TEST(Phone, shows_dialog_buttons_without_scrolling) {
    std::size_t turn = 0;
    for (const ImVec2 size : kScreens) {
        for (const char* language : tests::in_turn(kLanguages, turn++)) {
            for (const app::Dialog dialog : std::initializer_list<app::Dialog>{
                     app::PlayDialog::NewCluster, app::PlayDialog::Timing, app::PlayDialog::RunUntil,
                     app::PlayDialog::Film, app::PlayDialog::Slides, app::Dialog::Open, app::Dialog::Save}) {
                Interface ui = phone_interface(size, {}, language);
                ui.pause_at(500'000);
                ui.apply(app::ShowDialog{dialog});
                ui.run_frames(3);
                const ImGuiWindow* window = app_tests::window_of("###file_window");
                for (const char* name : {"###cluster_window", "###until_window", "###film_window", "###slides_window"})
                    window = window != nullptr ? window : app_tests::window_of(name);
                ASSERT_NE(window, nullptr);
                for (const char* button : {"accept", "cancel"})
                    EXPECT_TRUE(is_tappable_within(ui, button, window->Rect()))
                        << button << " of dialog " << app_tests::describe(dialog) << ", " << describe_size(size)
                        << language;
            }
        }
    }
}

TEST(Phone, keeps_the_active_field_above_the_keyboard) {
    Interface ui = phone_interface({393, 660});
    ui.apply(app::ShowDialog{app::PlayDialog::NewCluster});
    ui.click("more_settings");
    ui.run_frames(5); // the focus moves to the first control
    EXPECT_GT(ui.rect_of("seed").value().bottom(), 390) << "otherwise the field would be visible anyway";
    ui.click("seed");
    ui.resize({393, 390});
    EXPECT_TRUE(is_tappable_within(ui, "seed", app_tests::window_of("###body")->Rect()));
}

TEST(Phone, notices_do_not_cover_nodes) {
    const auto expect_nodes_uncovered = [](Interface& ui, const std::string& context) {
        const ImGuiWindow* notice = app_tests::window_of("###notice");
        ASSERT_NE(notice, nullptr) << context;
        const app::FrameMemory& memory = ui.memory();
        for (const render::HitArea& area : memory.stage.hits) {
            if (!std::holds_alternative<render::NodeTarget>(area.target) || area.rect) continue;
            const render::Point at = area.a + memory.stage_corner;
            const ImRect node{at.x - area.radius, at.y - area.radius, at.x + area.radius, at.y + area.radius};
            EXPECT_FALSE(notice->Rect().Overlaps(node)) << context;
        }
        if (ui.exists("send")) {
            EXPECT_GT(ui.rect_of("send").value().y, notice->Rect().Max.y) << context;
        }
    };
    for (const ImVec2 size : {ImVec2{393, 660}, ImVec2{412, 785}}) {
        for (const char* language : {"en", "zh"}) {
            Interface ui = phone_interface(size, {}, language);
            ui.pause_at(500'000);
            ui.apply(app::ShowNotice{{.key = "gesture.cuts_none", .values = {}}});
            expect_nodes_uncovered(ui, "one line, " + describe_size(size) + language);
            ui.apply(app::ApplyInputs{sim::Kill{1}});
            ui.pause_at(300'000);
            ui.apply(app::ApplyInputs{sim::Kill{2}});
            EXPECT_TRUE(ui.exists("bring_back"));
            expect_nodes_uncovered(ui, "with a button, " + describe_size(size) + language);
            Interface lesson = phone_interface(size, "walkthrough", language);
            lesson.apply(app::GoToStep{30});
            lesson.apply(app::ShowNotice{{.key = "gesture.cuts_none", .values = {}}});
            expect_nodes_uncovered(lesson, "lesson, " + describe_size(size) + language);
        }
    }
}

TEST(Phone, shows_an_unmet_condition_without_scrolling) {
    const std::string file = (app_tests::assets() / "scenarios" / "partition-and-heal.json").string();
    for (const ImVec2 size : {ImVec2{393, 660}, ImVec2{412, 785}}) {
        for (const why::Claim& claim :
             {why::Claim(why::Committed{1, 3}), why::Claim(why::Leads{0}), why::Claim(why::Leads{3})}) {
            Interface ui({.scenario = std::get<file::Scenario>(app::load_scenario(file)),
                          .size = size,
                          .pointing_device = app::PointingDevice::Touch});
            ui.pause_at(1'450'000);
            ui.apply(app::AskWhyNot{claim});
            ui.run_frames(3);
            EXPECT_TRUE(is_tappable_within(ui, "reason_1", app_tests::window_of("###panel")->Rect()))
                << describe_size(size) << ", claim " << claim.index();
        }
    }
}

TEST(Phone, first_step_has_a_button_that_leaves_the_lesson) {
    for (const char* language : {"en", "zh"}) {
        for (const ImVec2 size : {kScreens[0], kScreens[1], kScreens[2]}) {
            Interface ui = phone_interface(size, "walkthrough", language);
            ui.choose({"home", "place_play"});
            EXPECT_EQ(ui.lesson(), nullptr) << describe_size(size);
        }
    }
}

TEST(Phone, shows_the_followers_table_when_a_step_refers_to_it) {
    // No shipped lesson points at the inspector, so one step of a copy does.
    std::string text = app_tests::read_text_file(app_tests::assets() / "lessons" / "log-matching.json");
    const std::string last_pointer = R"("index": 6 } }, { "value": "A" })";
    text.insert(text.find(last_pointer) + last_pointer.size(), R"(, { "panel": "inspector" })");
    const app_tests::TempFolder folder;
    const std::string path = (folder.path() / "inspector.json").string();
    std::ofstream(path) << text;
    std::size_t turn = 0;
    for (const ImVec2 size : kScreens) {
        for (const char* language : tests::in_turn(kLanguages, turn++)) {
            Interface ui = phone_interface(size, "log-matching", language);
            ui.apply(app::OpenLesson{path, {}});
            int steps = 0;
            for (std::size_t step = 0; step < ui.lesson()->lesson().steps.size(); ++step) {
                ui.apply(app::GoToStep{step});
                if (!app::focus_of(*ui.lesson(), ui.world()).points_at(app::Panel::Inspector)) continue;
                const std::string where = describe_size(size) + language + ", step " + std::to_string(step + 1);
                const ImGuiWindow* panel = app_tests::window_of("###node");
                ASSERT_NE(panel, nullptr) << where;
                const ImGuiTable* table = ImGui::TableFindByID(ImHashStr("###followers", 0, panel->ID));
                ASSERT_NE(table, nullptr) << where;
                EXPECT_TRUE(panel->InnerRect.Contains(table->OuterRect)) << where;
                ++steps;
            }
            EXPECT_GT(steps, 0);
        }
    }
}

TEST(Phone, text_can_be_enlarged_and_controls_stay_on_screen) {
    std::size_t turn = 0;
    for (const ImVec2 size : kScreens) {
        for (const char* language : tests::in_turn(kLanguages, turn++)) {
            Interface ui = phone_interface(size, "walkthrough", language);
            const float before = ImGui::GetStyle().FontSizeBase;
            ui.apply(app::TextLarger{});
            EXPECT_GT(ImGui::GetStyle().FontSizeBase, before) << describe_size(size);
            for (int more = 0; more < 10; ++more)
                ui.apply(app::TextLarger{});
            ui.apply(app::GoToStep{2});
            for (const char* control : {"title_menu", "main_menu", "lesson_back", "lesson_continue"}) {
                const auto rect = ui.rect_of(control);
                ASSERT_TRUE(rect) << control;
                EXPECT_GE(rect->x, 0) << control << describe_size(size);
                EXPECT_LE(rect->right(), size.x) << control << describe_size(size);
            }
        }
    }
}

TEST(Phone, shows_the_branch_buttons_side_by_side) {
    for (const ImVec2 size : {kScreens[0], kScreens[1], kScreens[4]}) {
        Interface ui = phone_interface(size);
        for (const sim::Time at : {900'000, 700'000, 500'000}) {
            ui.pause_at(at);
            ui.apply(app::ApplyInputs{sim::Kill{1}});
        }
        const ImGuiWindow* strip = app_tests::window_of("###futures");
        ASSERT_NE(strip, nullptr) << describe_size(size);
        float left = 0;
        for (const char* button : {"more_futures", "compare_futures", "shown_future"}) {
            ASSERT_TRUE(ui.exists(button)) << button << describe_size(size);
            EXPECT_TRUE(is_tappable_within(ui, button, strip->Rect())) << button << describe_size(size);
            EXPECT_GE(ui.rect_of(button)->x, left) << button << describe_size(size);
            left = ui.rect_of(button)->right();
        }
        ui.click("shown_future");
        EXPECT_TRUE(ui.exists("future_delete"));
    }
}

TEST(Phone, help_can_be_closed_at_any_scroll_position) {
    for (const ImVec2 size : kScreens) {
        Interface ui = phone_interface(size);
        ui.apply(app::ShowDialog{app::Dialog::Help});
        ui.click("help_words");
        ui.wheel({size.x / 2, size.y * 0.7F}, -20);
        ui.run_frames(20);
        EXPECT_GT(app_tests::window_of("###body")->Scroll.y, 0) << describe_size(size);
        const ImRect dialog = app_tests::window_of("###help_window")->Rect();
        EXPECT_TRUE(is_tappable_within(ui, "close", dialog)) << describe_size(size);
        EXPECT_TRUE(is_tappable_within(ui, "help_words", dialog)) << describe_size(size);
        EXPECT_LE(ui.rect_of("help_words")->right(), dialog.Max.x) << describe_size(size);
        ui.click("help_signs");
        EXPECT_EQ(app_tests::window_of("###body")->Scroll.y, 0) << describe_size(size);
        ui.click("close");
        EXPECT_EQ(app_tests::window_of("###help_window"), nullptr) << describe_size(size);
    }
}

TEST(Phone, last_step_hides_the_timeline_and_fits_the_explore_button) {
    for (const ImVec2 size : kScreens) {
        for (const char* language : {"en", "zh"}) {
            Interface ui = phone_interface(size, "walkthrough", language);
            ui.apply(app::GoToStep{ui.lesson()->lesson().steps.size() - 1});
            while (ui.lesson()->phase() != app::LessonPlayer::Phase::Finished)
                ui.apply(app::ContinueLesson{});
            EXPECT_EQ(app_tests::window_of("###timeline"), nullptr) << describe_size(size);
            const render::Rect card = ui.run().layout().lesson_card.value().rect;
            const auto explore = ui.rect_of("lesson_explore");
            const auto back = ui.rect_of("lesson_back");
            ASSERT_TRUE(explore && back) << describe_size(size);
            EXPECT_LE(ui.rect_of("lesson_next").value().right(), card.right()) << describe_size(size);
            EXPECT_LE(explore->right(), back->x) << describe_size(size);
            EXPECT_GE(explore->x, card.x) << describe_size(size);
            if (const auto dot = ui.rect_of("beat4")) {
                EXPECT_LE(dot->right(), explore->x) << describe_size(size);
            }
        }
    }
}

TEST(Phone, paused_lesson_hint_is_not_cut_to_a_fragment) {
    for (const ImVec2 size : kScreens) {
        Interface ui = phone_interface(size, "walkthrough");
        ui.apply(app::ApplyInputs{sim::Kill{0}});
        std::string text;
        ui.in_frame([&] {
            ImGui::LogToBuffer(9);
            ui.program().frame(0);
            text = ImGui::GetCurrentContext()->LogBuffer.c_str();
            ImGui::LogFinish();
        });
        EXPECT_NE(text.find("Lesson paused."), std::string::npos) << describe_size(size);
        const std::size_t hint = text.find("Tr"); // "Try anything, then go back."
        if (hint != std::string::npos) {
            EXPECT_GT(text.find("…", hint), hint + 8) << describe_size(size);
        }
    }
}

TEST(Phone, scrolls_to_the_answer_when_a_what_if_branch_is_shown) {
    const std::string file = (app_tests::assets() / "scenarios" / "partition-and-heal.json").string();
    Interface ui({.scenario = std::get<file::Scenario>(app::load_scenario(file)),
                  .size = {393, 660},
                  .pointing_device = app::PointingDevice::Touch});
    ui.pause_at(1'450'000);
    ui.apply(app::AskWhyNot{why::Claim(why::Committed{1, 3})});
    ui.run_frames(2);
    for (int frame = 0; frame < 500 && ui.data().trials_running; ++frame)
        ui.run_frames(1);
    ASSERT_FALSE(ui.data().trials->empty());
    ui.wheel(ui.rect_of("reason_1").value().center(), -2);
    ui.run_frames(20);
    ASSERT_GT(app_tests::window_of("###why")->Scroll.y, 0);
    ui.choose({"see_1"});
    ui.run_frames(2);
    EXPECT_EQ(app_tests::window_of("###why")->Scroll.y, 0);
}

TEST(Phone, notices_do_not_cover_playback_buttons_in_landscape) {
    for (const ImVec2 size : {kScreens[2], kScreens[3]}) {
        for (const char* lesson : {"", "walkthrough"}) {
            Interface ui = phone_interface(size, lesson);
            ui.apply(app::ShowNotice{{.key = "gesture.cuts_none", .values = {}}});
            const ImGuiWindow* notice = app_tests::window_of("###notice");
            ASSERT_NE(notice, nullptr);
            EXPECT_LE(notice->Rect().Max.y, ui.rect_of(*lesson == 0 ? "play" : "lesson_continue").value().y)
                << describe_size(size);
            EXPECT_LE(notice->Rect().Max.x, size.x) << describe_size(size);
        }
    }
}

TEST(Phone, events_fill_most_of_the_side_panel) {
    const std::string file = (app_tests::assets() / "scenarios" / "partition-and-heal.json").string();
    for (const ImVec2 size : {kScreens[0], kScreens[1], kScreens[4]}) {
        Interface ui({.scenario = std::get<file::Scenario>(app::load_scenario(file)),
                      .size = size,
                      .pointing_device = app::PointingDevice::Touch});
        ui.pause_at(1'450'000);
        ui.apply(app::ShowTab{app::Tab::Events});
        const ImGuiWindow* panel = app_tests::window_of("###panel");
        const ImGuiWindow* events = app_tests::window_of("###events");
        ASSERT_TRUE(panel != nullptr && events != nullptr) << describe_size(size);
        EXPECT_GT(events->Size.y, panel->Size.y * 0.6F) << describe_size(size);
    }
}

TEST(Phone, drawing_hint_disappears_once_the_line_is_drawn) {
    Interface ui = phone_interface({393, 660});
    ui.pause_at(500'000);
    ui.apply(app::SetLineTool{app::LineTool::Cut});
    ui.apply(app::ShowNotice{{.key = "gesture.cuts_none", .values = {}}});
    const render::Point a = ui.on_stage(render::NodeTarget{0});
    const render::Point b = ui.on_stage(render::NodeTarget{1});
    ui.drag({(a.x + b.x) / 2, a.y - 20}, {(a.x + b.x) / 2, a.y + 20});
    EXPECT_FALSE(ui.overlays().notice);
}

TEST(Phone, tapping_a_disabled_button_explains_why) {
    Interface ui = phone_interface({393, 660});
    ui.pause_at(0);
    ASSERT_FALSE(ui.enabled("step_back"));
    ui.click_at(ui.rect_of("step_back").value().center());
    EXPECT_TRUE(ui.overlays().notice);
}

class PhoneTest : public testing::TestWithParam<std::string> {};

TEST_P(PhoneTest, shows_all_entries_that_a_step_highlights) {
    for (const ImVec2 size : tests::in_turn(kScreens, GetParam())) {
        Interface ui({.scenario = {},
                      .settings = {.reduced_motion = true, .ask_first = false},
                      .size = size,
                      .lesson = GetParam(),
                      .pointing_device = app::PointingDevice::Touch});
        const std::size_t steps = ui.lesson()->lesson().steps.size();
        for (std::size_t step = 0; step < steps; ++step) {
            ui.apply(app::GoToStep{step});
            if (ui.lesson()->phase() == app::LessonPlayer::Phase::Playing)
                ui.apply(app::ContinueLesson{}); // to the end of the step
            ui.run_frames(2);
            for (const sim::TextTarget& spot : app::focus_of(*ui.lesson(), ui.world()).pointed_spots) {
                const auto* target = std::get_if<render::Target>(&spot);
                if (target == nullptr || !std::holds_alternative<render::EntryTarget>(*target)) continue;
                const auto& entry = std::get<render::EntryTarget>(*target);
                const render::Point at = ui.on_stage(*target);
                EXPECT_GT(at.x, 0) << size.x << " wide, step " << step + 1 << ", entry " << entry.index << " of "
                                   << raft::name_of(entry.node);
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Lessons, PhoneTest, testing::ValuesIn(app_tests::shipped_names("lessons")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

} // namespace
