// The layout of a run is a value. These tests compute it without a program and without a frame.
#include "app/play/ui/run_layout.h"

#include <gtest/gtest.h>

#include <array>

#include "tests/app/common_steps.h"

namespace app_tests::run_layout {
namespace {

constexpr ImVec2 kLaptop{1280, 720};
constexpr ImVec2 kDesktop{1600, 1000};
constexpr ImVec2 kTall{1600, 1400}; // has space for a message's card above the side panel
constexpr ImVec2 kPhone{390, 844};
constexpr std::array kWindows{ImVec2{640, 400}, ImVec2{844, 390}, kPhone, kLaptop, kDesktop, ImVec2{2560, 1440}};
constexpr float kTopBarHeight = 48;

using Regions = std::vector<std::pair<std::string, render::Rect>>;

// Includes the table of logs if it has a panel of its own.
Regions regions_of(const app::RunLayout& layout) {
    Regions regions{{"stage", layout.stage.rect}};
    const auto add = [&](const char* name, const auto& region) {
        if (region) regions.emplace_back(name, region->rect);
    };
    add("keyboard hint", layout.keyboard_hint);
    add("manual mode bar", layout.manual_mode_bar);
    add("key display", layout.key_display);
    add("scenario hint", layout.scenario_hint);
    add("next events", layout.next_events);
    add("side panel", layout.side_panel);
    add("branches", layout.branches);
    add("timeline", layout.timeline);
    add("lesson card", layout.lesson_card);
    add("time bar", layout.time_bar);
    const auto* single = std::get_if<app::SingleStagePlan>(&layout.stage.plan);
    if (single != nullptr && single->stage.log_panel.width > 0) {
        render::Rect table = single->stage.log_panel;
        table.y += layout.stage.rect.y;
        regions.emplace_back("table of logs", table);
    }
    return regions;
}

class RunLayout : public testing::Test {
  protected:
    void SetUp() override {
        imgui_ = ImGui::CreateContext();
        ImGui::GetIO().IniFilename = nullptr;
        ImGui::GetIO().BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
        fonts_ = app::load_fonts();
        seek_to(session, kSettled);
    }
    void TearDown() override { ImGui::DestroyContext(imgui_); }

    app::RunLayout layout_for(ImVec2 size) {
        const float em = app::em_for(size.x, size.y, 1, {.presenting = settings.presenting});
        app::set_style(render::light_theme(), em, 0);
        const app::Style style{.theme = render::light_theme(),
                               .languages = languages(),
                               .language = "en",
                               .catalog = english(),
                               .fonts = fonts_,
                               .em = em,
                               .presenting = settings.presenting};
        const app::WindowContext window{.settings = settings,
                                        .course = course_,
                                        .lessons = lessons_,
                                        .overlays = overlays_,
                                        .size = size,
                                        .top_bar_height = kTopBarHeight};
        app::PanelData data = app::panel_data(data_cache_, session, view_state, {}, english(), "en");
        data.message_card = data_cache_.message.update(session.run(), session.branch(), session.world(),
                                                       view_state.open_message(), english());
        data.message = data_cache_.message.journey();
        const app::LessonPlayer* player = lesson ? &*lesson : nullptr;
        const app::LessonFocus focus = lesson ? app::focus_of(*lesson, session.world()) : app::LessonFocus{};
        const app::CodeLibrary code_library(assets());
        const app::RunContent content{.window = window,
                                      .session = session,
                                      .world = session.world(),
                                      .view_state = view_state,
                                      .data = data,
                                      .code_library = code_library,
                                      .focus = focus,
                                      .policy = app::policy_of(player),
                                      .lesson = player,
                                      .card_languages = {"en", ""}};
        return app::lay_out_run(style, content, caches);
    }

    void open_message() {
        session.apply(app::ApplyInputs{sim::FireTimer{1}});
        view_state.exchange = {session.world().network.next_id() - 1};
    }

    void start_lesson() {
        lesson.emplace(shipped_lesson("log-repair"));
        lesson->go_to(session, 2, {});
    }

    // Checks each window with and without presentation size.
    void expect_regions_to_fill_the_window() {
        for (const ImVec2 size : kWindows) {
            for (const bool presenting : {false, true}) {
                SCOPED_TRACE(testing::Message() << size.x << " wide" << (presenting ? ", presenting" : ""));
                settings.presenting = presenting;
                const render::Rect screen{0, kTopBarHeight, size.x, size.y - kTopBarHeight};
                const Regions regions = regions_of(layout_for(size));
                float area = 0;
                for (const auto& [name, rect] : regions) {
                    area += rect.width * rect.height;
                    EXPECT_EQ(render::bounding_rect(screen, rect), screen) << name;
                    for (const auto& [other_name, other] : regions)
                        EXPECT_TRUE(name == other_name || !overlap(rect, other)) << name << " and " << other_name;
                }
                EXPECT_EQ(area, screen.width * screen.height);
            }
        }
    }

    app::Session session{quiet_scenario()};
    app::ViewState view_state;
    app::Settings settings;
    std::optional<app::LessonPlayer> lesson;
    app::LayoutCaches caches;

  private:
    ImGuiContext* imgui_ = nullptr;
    render::PaintFonts fonts_;
    app::Course course_;
    app::LessonLibrary lessons_{assets(), {}};
    app::Overlays overlays_;
    app::PanelDataCache data_cache_;
};

TEST_F(RunLayout, fills_the_window_without_overlap) {
    expect_regions_to_fill_the_window();
    view_state.panel_revealed = true;
    expect_regions_to_fill_the_window();
}

TEST_F(RunLayout, fills_the_window_with_all_bars_and_a_second_branch) {
    seek_to(session, kSettled / 2);
    session.apply(app::ApplyInputs{sim::SetTimeMode{sim::TimeMode::Manual}});
    view_state.keyboard_focus = true;
    settings.pressed_keys = true;
    const app::RunLayout large = layout_for(kDesktop);
    ASSERT_TRUE(large.keyboard_hint && large.manual_mode_bar && large.key_display && large.next_events &&
                large.branches);
    expect_regions_to_fill_the_window();
    view_state.compared_branch = 0;
    ASSERT_TRUE(std::holds_alternative<app::ComparisonPlan>(layout_for(kDesktop).stage.plan));
    expect_regions_to_fill_the_window();
}

TEST_F(RunLayout, fills_the_window_with_the_card_of_a_message) {
    open_message();
    expect_regions_to_fill_the_window();
}

TEST_F(RunLayout, fills_the_window_in_a_lesson) {
    start_lesson();
    expect_regions_to_fill_the_window();
    lesson->take_over(session);
    expect_regions_to_fill_the_window();
}

TEST_F(RunLayout, does_not_depend_on_earlier_layouts) {
    start_lesson();
    for (const ImVec2 size : kWindows) {
        const Regions after_others = regions_of(layout_for(size));
        caches = {};
        EXPECT_EQ(after_others, regions_of(layout_for(size))) << size.x;
    }
}

TEST_F(RunLayout, places_the_card_of_a_message_beside_the_ring_or_in_its_place) {
    open_message();
    const app::RunLayout large = layout_for(kTall);
    const app::StagePlan& stage = std::get<app::SingleStagePlan>(large.stage.plan).stage;
    EXPECT_EQ(render::bounding_rect(stage.log_panel, stage.areas.card), stage.log_panel);
    EXPECT_TRUE(stage.areas.has_card());
    EXPECT_TRUE(large.side_panel);

    const app::RunLayout small = layout_for({320, 400});
    EXPECT_FALSE(std::get<app::SingleStagePlan>(small.stage.plan).stage.areas.has_ring());
    EXPECT_TRUE(small.panels.card_hides_request_box);
}

TEST_F(RunLayout, a_tab_closes_the_card_of_a_message_only_if_that_hides_the_panel) {
    open_message();
    app::apply(view_state, app::ShowTab{app::Tab::Node}, layout_for(kTall).panels);
    EXPECT_NE(view_state.open_message(), 0U);
    app::apply(view_state, app::ShowTab{app::Tab::Node}, layout_for(kPhone).panels);
    EXPECT_EQ(view_state.open_message(), 0U);
    EXPECT_TRUE(layout_for(kPhone).side_panel);
}

// The request comes before the layout that would reveal the panel, so it must not change a layout without that need.
TEST_F(RunLayout, a_question_changes_no_region_if_its_tab_is_visible_already) {
    const app::RunLayout before = layout_for(kDesktop);
    app::apply(view_state, app::AskWhyNot{}, before.panels);
    const app::RunLayout after = layout_for(kDesktop);
    EXPECT_EQ(regions_of(after), regions_of(before));
    EXPECT_EQ(after.side_panel->plan.close_button_width, 0);
    EXPECT_GT(layout_for(kPhone).side_panel.value().plan.close_button_width, 0);
}

TEST(RunLayoutInWindow, a_tab_has_its_contents_in_its_first_frame) {
    Interface ui;
    ui.pause_at(kSettled);
    ui.key(ImGuiKey_F9); // collapses the side panel
    ui.program().apply(app::AskWhyNot{});
    ui.run_frames(1);
    EXPECT_NE(ui.data().why, nullptr);

    ui.apply(app::OpenLink{"#lesson=walkthrough&beat=2"}); // this step has no tabs
    ui.program().apply(app::AskWhyNot{});
    ui.run_frames(1);
    EXPECT_NE(ui.data().why, nullptr);
}

} // namespace
} // namespace app_tests::run_layout
