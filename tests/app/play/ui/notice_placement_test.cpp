// A notice covers no node, however long it is.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include "tests/app/interface.h"

namespace app_tests {
namespace {

void expect_notices_off_the_nodes(Interface& ui) {
    const render::Point seat = ui.on_stage(render::NodeTarget{0});
    for (const std::size_t length : {10U, 90U, 240U}) {
        ui.apply(
            app::ShowNotice{{.is_error = true, .key = "error.open", .values = {{"what", std::string(length, 'x')}}}});
        const ImGuiWindow* notice = window_of("###notice");
        ASSERT_NE(notice, nullptr);
        const app::FrameMemory& memory = ui.memory();
        for (const render::HitArea& area : memory.stage.hits) {
            if (!std::holds_alternative<render::NodeTarget>(area.target)) continue;
            const render::Point at = area.a + memory.stage_corner;
            const ImRect node{at.x - area.radius, at.y - area.radius, at.x + area.radius, at.y + area.radius};
            EXPECT_FALSE(notice->Rect().Overlaps(node)) << length << " letters";
        }
        ui.apply(app::DismissNotice{});
        EXPECT_EQ(ui.on_stage(render::NodeTarget{0}), seat);
    }
}

TEST(NoticePlacement, avoids_the_nodes_of_runs_lessons_and_comparisons) {
    for (const ImVec2 size : {ImVec2{393, 660}, ImVec2{1280, 720}, ImVec2{2560, 1440}}) {
        for (const std::string lesson : {"", "old-term-commit"}) {
            SCOPED_TRACE(testing::Message() << size.x << " " << lesson);
            Interface ui(
                {.scenario = quiet_scenario(),
                 .settings = {.reduced_motion = true},
                 .size = size,
                 .lesson = lesson,
                 .pointing_device = size.x < size.y ? app::PointingDevice::Touch : app::PointingDevice::Mouse});
            if (lesson.empty()) ui.pause_at(500'000);
            expect_notices_off_the_nodes(ui);
            if (!lesson.empty()) continue;
            ui.apply(app::ApplyInputs{sim::Kill{1}});
            ui.pause_at(300'000);
            ui.apply(app::ApplyInputs{sim::Kill{2}});
            ui.apply(app::Compare{0});
            ui.apply(app::DismissNotice{});
            ASSERT_TRUE(ui.exists("end_comparison"));
            expect_notices_off_the_nodes(ui);
        }
    }
}

TEST(NoticePlacement, short_notice_does_not_move_the_nodes_of_a_lesson) {
    Interface ui({.scenario = {}, .size = {1280, 720}, .lesson = "old-term-commit"});
    const render::Point seat = ui.on_stage(render::NodeTarget{0});
    ui.press("K");
    ASSERT_TRUE(ui.overlays().notice);
    EXPECT_EQ(ui.on_stage(render::NodeTarget{0}), seat);
}

} // namespace
} // namespace app_tests
