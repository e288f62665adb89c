// Zooming in on a phone's stage, by pinching or with a lesson's camera.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "tests/app/interface.h"

namespace {

using app_tests::Interface;

float radius_of(Interface& ui, raft::NodeId node) {
    const auto& hits = ui.memory().stage.hits;
    const auto area = std::ranges::find(hits, render::Target(render::NodeTarget{node}), &render::HitArea::target);
    return area == hits.end() ? 0 : area->radius;
}

TEST(PhoneStage, zoom_enlarges_a_node_when_logs_are_in_rows) {
    for (const ImVec2 size : {ImVec2{393, 660}, ImVec2{412, 785}, ImVec2{915, 340}, ImVec2{683, 325}}) {
        Interface ui({.scenario = {},
                      .settings = {.reduced_motion = true, .ask_first = false},
                      .size = size,
                      .lesson = "walkthrough",
                      .pointing_device = app::PointingDevice::Touch});
        ui.apply(app::GoToStep{61});
        const float before = radius_of(ui, 4);
        ui.apply(app::ZoomToNode{4});
        EXPECT_GT(radius_of(ui, 4), 1.19F * before) << size.x << " wide";
        ui.apply(app::ZoomToNode{});
        EXPECT_FLOAT_EQ(radius_of(ui, 4), before) << size.x << " wide";
    }
}

} // namespace
