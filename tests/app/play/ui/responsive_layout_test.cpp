// With large text or in a small window, the essential controls stay fully visible and usable, even if other panels are
// hidden.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <array>

#include "tests/app/common_steps.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;
using app_tests::kEdgeTolerance;

// Finds an active window by the start of its own name. ImGui names a child window "parent/child".
const ImGuiWindow* window_of(std::string_view id) {
    for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
        const std::string_view path = window->Name;
        if (window->Active && path.substr(path.rfind('/') + 1).starts_with(id)) return window;
    }
    return nullptr;
}

void expect_within(const ImRect& inner, const ImRect& outer, std::string_view context) {
    EXPECT_GE(inner.Min.x, outer.Min.x - kEdgeTolerance) << context;
    EXPECT_GE(inner.Min.y, outer.Min.y - kEdgeTolerance) << context;
    EXPECT_LE(inner.Max.x, outer.Max.x + kEdgeTolerance) << context;
    EXPECT_LE(inner.Max.y, outer.Max.y + kEdgeTolerance) << context;
}

ImRect screen() {
    return {{0, 0}, ImGui::GetIO().DisplaySize};
}

// Checks that the ImGui window's items and drawing fit in it, and that it fits on the screen.
void expect_unclipped(std::string_view id, std::string_view context) {
    const ImGuiWindow* window = window_of(id);
    ASSERT_NE(window, nullptr) << id << ' ' << context;
    ImRect drawn(window->Pos, window->Pos);
    for (const ImDrawVert& vertex : window->DrawList->VtxBuffer)
        drawn.Add(vertex.pos);
    expect_within(drawn, window->Rect(), context);
    expect_within({window->Pos, window->DC.CursorMaxPos}, window->Rect(), context);
    expect_within(window->Rect(), screen(), context);
}

// Checks that the control exists, is wide enough and is entirely on the screen.
void expect_usable(Interface& ui, std::string_view id, float min_width, const std::string& context) {
    const auto rect = ui.rect_of(id);
    ASSERT_TRUE(rect) << id << ' ' << context;
    EXPECT_GE(rect->width, min_width - 1) << id << ' ' << context;
    const render::Rect& bounds = *rect;
    expect_within({bounds.x, bounds.y, bounds.right(), bounds.bottom()}, screen(), std::string(id) + ' ' + context);
}

// The unit for lengths that grow with the text, in pixels.
float em() {
    return ImGui::GetStyle().FontSizeBase / 1.21F;
}

struct LayoutScreen {
    ImVec2 size;
    std::string language;
    int text_percent;

    std::string describe() const {
        return std::to_string(static_cast<int>(size.x)) + " wide, " + language + ", " + std::to_string(text_percent) +
               " %";
    }
    app::Settings settings() const {
        return {.language = language, .text_percent = text_percent, .reduced_motion = true};
    }
};

std::vector<LayoutScreen> large_text_screens() {
    std::vector<LayoutScreen> all;
    for (const ImVec2 size : {ImVec2{1280, 720}, ImVec2{1600, 1000}}) {
        for (const char* language : {"en", "zh"}) {
            for (const int percent : {150, 200, 300})
                all.push_back({size, language, percent});
        }
    }
    return all;
}

TEST(LargeText, keeps_playback_buttons_and_menus_usable) {
    for (const LayoutScreen& config : large_text_screens()) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .settings = config.settings(), .size = config.size});
        ui.pause_at(812'345);
        for (const char* id : {"step_back", "play", "step", "time_menu", "main_menu"})
            expect_usable(ui, id, 2.4F * em(), config.describe());
        expect_unclipped("###top_bar", config.describe());
        ui.choose({"title_menu", "faults", "partition"});
        ui.choose({"partition_groups"});
        EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), 1U) << config.describe();
    }
}

TEST(LargeText, keeps_the_request_box_usable) {
    for (const LayoutScreen& config : large_text_screens()) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .settings = config.settings(), .size = config.size});
        ui.pause_at(500 * sim::kMillisecond);
        ui.key(ImGuiKey_Tab); // opens the side panel
        ui.key(ImGuiKey_C);   // opens the request box
        ui.run_frames(2);
        expect_usable(ui, "send", 2 * em(), config.describe());
        expect_unclipped("###stage", config.describe());
        ui.key(ImGuiKey_Escape);
        const std::size_t before = app_tests::inputs_of(ui.session()).size();
        ui.click("send");
        EXPECT_EQ(app_tests::inputs_of(ui.session()).size(), before + 1) << config.describe();
    }
}

TEST(Notice, is_unclipped_and_does_not_cover_top_bar_timeline_or_card) {
    std::vector<LayoutScreen> all = large_text_screens();
    for (const int percent : {100, 200}) {
        all.push_back({{1024, 640}, "en", percent});
        all.push_back({{1024, 640}, "zh", percent});
    }
    for (const LayoutScreen& config : all) {
        for (const char* lesson : {"", "walkthrough"}) {
            Interface ui({.scenario = app_tests::quiet_scenario(9),
                          .settings = config.settings(),
                          .size = config.size,
                          .lesson = lesson});
            if (std::string_view(lesson).empty()) ui.pause_at(500 * sim::kMillisecond);
            const std::string message = "/somewhere/" + std::string(90, 'x') +
                                        ".json: reading: no such file, expected one "
                                        "that exists and that a person who opens it may read";
            ui.program().apply(app::ShowNotice{{.is_error = true, .key = "error.open", .values = {{"what", message}}}});
            ui.run_frames(2);
            expect_unclipped("###notice", config.describe());
            expect_usable(ui, "dismiss", em(), config.describe());
            const ImRect notice = window_of("###notice")->Rect();
            for (const char* id : {"###timeline", "###lesson_card", "###top_bar"}) {
                if (const ImGuiWindow* other = window_of(id)) {
                    EXPECT_FALSE(notice.Overlaps(other->Rect())) << id << ", " << config.describe();
                }
            }
        }
    }
}

std::vector<ImRect> open_menus() {
    std::vector<ImRect> menus;
    for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
        const std::string_view name = window->Name;
        const bool menu = name.starts_with("##Menu_") || name.starts_with("##Popup_");
        if (window->WasActive && menu) menus.push_back(window->Rect());
    }
    return menus;
}

// A submenu opens beside its menu or expands inside it.
TEST(Menus, do_not_cover_each_other) {
    for (const LayoutScreen& config : large_text_screens()) {
        Interface ui({.scenario = app_tests::quiet_scenario(), .settings = config.settings(), .size = config.size});
        ui.pause_at(500 * sim::kMillisecond);
        ui.click("title_menu");
        ui.run_frames(30);
        ASSERT_EQ(open_menus().size(), 1U) << config.describe();
        const ImRect title_menu = open_menus()[0];
        // Scrolls the menu until the entry "faults" is visible.
        const auto too_low = [&] { return ui.rect_of("faults").value().bottom() > title_menu.Max.y - em(); };
        for (int turn = 0; turn < 30 && too_low(); ++turn)
            ui.wheel({title_menu.GetCenter().x, title_menu.GetCenter().y}, -1);
        ui.click("faults");
        ui.run_frames(30);
        EXPECT_TRUE(ui.exists("kill_leader")) << config.describe();
        const std::vector<ImRect> menus = open_menus();
        ASSERT_FALSE(menus.empty()) << config.describe();
        if (menus.size() < 2) continue; // the submenu has expanded inside its menu
        ImRect shared_area = menus[0];
        shared_area.ClipWithFull(menus[1]);
        EXPECT_LT(shared_area.GetWidth(), 2 * em()) << config.describe();
    }
}

TEST(LongSeek, shows_progress_and_can_be_stopped) {
    for (const LayoutScreen& config : {LayoutScreen{{1024, 640}, "en", 100}, LayoutScreen{{1280, 720}, "zh", 300}}) {
        for (const bool by_key : {false, true}) {
            Interface ui({.scenario = app_tests::quiet_scenario(), .settings = config.settings(), .size = config.size});
            ui.pause_at(0);
            EXPECT_FALSE(ui.exists("stop_here"));
            ui.program().apply(app::GoTo{24 * 3600 * sim::kSecond});
            for (int frame = 0; frame < 100 && !ui.exists("stop_here"); ++frame)
                ui.run_frames(1);
            expect_unclipped("###notice", config.describe());
            ASSERT_TRUE(ui.session().progress());
            if (by_key) {
                ui.key(ImGuiKey_Escape);
            } else {
                ui.click("stop_here");
            }
            EXPECT_FALSE(ui.session().progress());
            EXPECT_GT(ui.session().now(), 0);
            EXPECT_LT(ui.session().now(), 24 * 3600 * sim::kSecond);
            EXPECT_FALSE(ui.exists("stop_here"));
        }
    }
}

TEST(SmallWindow, keeps_the_stage_and_the_top_bar) {
    for (const ImVec2 size : {ImVec2{640, 400}, ImVec2{800, 500}, ImVec2{1024, 640}, ImVec2{1280, 400}}) {
        for (const char* lesson : {"", "walkthrough"}) {
            Interface ui({.scenario = app_tests::quiet_scenario(), .settings = {}, .size = size, .lesson = lesson});
            const std::string context = std::to_string(static_cast<int>(size.x)) + ' ' + lesson;
            expect_unclipped("###top_bar", context);
            const bool has_lesson = !std::string_view(lesson).empty();
            expect_usable(ui, has_lesson ? "lesson_continue" : "play", 2 * em(), context);
            const ImRect stage = window_of("###stage")->Rect();
            EXPECT_GE(stage.GetHeight(), (has_lesson ? 0.25F : 0.5F) * size.y) << context;
            if (size.x < 1000) {
                EXPECT_GE(stage.GetWidth(), size.x - 1) << context << ": the side panel opens only on request";
            }
        }
    }
}

TEST(SmallWindow, log_of_a_stopped_node_fits_in_the_side_panel) {
    for (const char* language : {"en", "zh"}) {
        for (const bool presenting : {false, true}) {
            Interface ui({.scenario = app_tests::quiet_scenario(),
                          .settings = {.language = language, .presenting = presenting},
                          .size = {1024, 640}});
            ui.pause_at(500 * sim::kMillisecond);
            for (const int number : {5, 8})
                ui.program().apply(app::ApplyInputs{sim::Request{1, std::nullopt, {raft::Op::Set, number}}});
            ui.pause_at(900 * sim::kMillisecond);
            ui.program().apply(app::ApplyInputs{sim::Kill{0}});
            ui.program().apply(app::Select{render::NodeTarget{0}});
            ui.program().apply(app::ShowTab{app::Tab::Node});
            ui.run_frames(3);
            const ImGuiWindow* panel = window_of("###node");
            ASSERT_NE(panel, nullptr);
            ASSERT_GT(ui.world().servers[0].disk.log.last_index(), 0U);
            // Only the width matters, because the panel scrolls vertically.
            EXPECT_LE(panel->ContentSize.x, panel->InnerRect.GetWidth() + kEdgeTolerance);
            for (const ImDrawVert& vertex : panel->DrawList->VtxBuffer)
                EXPECT_LE(vertex.pos.x, panel->Rect().Max.x + kEdgeTolerance);
        }
    }
}

} // namespace
