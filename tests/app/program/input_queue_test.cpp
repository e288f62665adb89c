// However slow the frames are, all input is handled, in order and with its original meaning.
#include "app/program/input_queue.h"

#include <gtest/gtest.h>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

ImGuiInputEvent key_event(ImGuiKey key, bool down) {
    ImGuiInputEvent event;
    event.Type = ImGuiInputEventType_Key;
    event.Key = {.Key = key, .Down = down, .AnalogValue = down ? 1.0F : 0.0F};
    return event;
}

ImGuiInputEvent event_of(ImGuiInputEventType type) {
    ImGuiInputEvent event;
    event.Type = type;
    return event;
}

std::size_t first_action_size(const std::vector<ImGuiInputEvent>& events) {
    return app::count_events_of_first_action(events);
}

TEST(InputAction, ends_before_the_next_action) {
    const auto down = key_event(ImGuiKey_A, true);
    const auto character = event_of(ImGuiInputEventType_Text);
    const auto click = event_of(ImGuiInputEventType_MouseButton);
    const auto wheel = event_of(ImGuiInputEventType_MouseWheel);
    const auto move = event_of(ImGuiInputEventType_MousePos);
    EXPECT_EQ(first_action_size({}), 0U);
    EXPECT_EQ(first_action_size({down, character, key_event(ImGuiKey_B, true)}), 2U);
    EXPECT_EQ(first_action_size({down, key_event(ImGuiKey_A, false)}), 1U)
        << "otherwise no frame would see the key down";
    EXPECT_EQ(first_action_size({down, key_event(ImGuiKey_B, false), click}), 2U);
    EXPECT_EQ(first_action_size({character, character}), 1U);
    EXPECT_EQ(first_action_size({move, move, click, move}), 3U);
    EXPECT_EQ(first_action_size({click, click}), 1U);
    EXPECT_EQ(first_action_size({wheel, wheel, click}), 2U);
    EXPECT_EQ(first_action_size({down, event_of(ImGuiInputEventType_Focus)}), 1U)
        << "losing the focus would release the key before a frame sees it";
}

TEST(InputAction, includes_the_modifiers_held_when_its_key_went_down) {
    EXPECT_EQ(first_action_size({key_event(ImGuiMod_Ctrl, true), key_event(ImGuiKey_LeftCtrl, true),
                                 key_event(ImGuiKey_S, true), key_event(ImGuiMod_Ctrl, false)}),
              3U);
    EXPECT_EQ(first_action_size({key_event(ImGuiKey_S, true), key_event(ImGuiMod_Ctrl, true)}), 1U);
}

TEST(SlowFrames, all_keys_of_a_burst_are_handled_before_the_window_waits) {
    Interface ui;
    ui.program().apply(app::ToggleMinorEvents{});
    ui.pause_at(300 * kMs);
    std::vector<sim::Time> times;
    for (int i = 0; i < 30; ++i) {
        ui.key(ImGuiKey_RightArrow);
        times.push_back(ui.session().now());
    }
    ui.pause_at(300 * kMs);
    for (int i = 0; i < 30; ++i)
        ui.queue(ImGuiKey_RightArrow);
    ui.run_frames(1);
    EXPECT_FALSE(ui.program().has_pending_input());
    EXPECT_EQ(ui.session().step()->span().max, times.back()) << "one step for each key press";
    for (int i = 0; i < 10; ++i)
        ui.queue(ImGuiKey_LeftArrow);
    ui.run_frames(1);
    EXPECT_EQ(ui.session().now(), times[19]);
}

TEST(SlowFrames, remaining_input_is_reported_as_pending) {
    Interface ui;
    ui.queue(ImGuiKey_D);
    ui.queue(ImGuiKey_L);
    EXPECT_TRUE(ui.program().has_pending_input());
    ui.in_frame([&] { EXPECT_TRUE(ImGui::IsKeyPressed(ImGuiKey_D)); });
    ui.run_frames(1);
    EXPECT_FALSE(ui.program().has_pending_input());
    EXPECT_EQ(ui.program().settings().language, "zh");
}

TEST(SlowFrames, path_typed_right_after_its_shortcut_goes_into_the_field) {
    Interface ui;
    ui.pause_at(300 * kMs);
    const std::string path = (ui.folder() / "typed.json").string();
    ui.queue(ImGuiKey_S, ImGuiMod_Ctrl);
    ui.queue(ImGuiKey_A, ImGuiMod_Ctrl);
    ui.queue(path);
    ui.queue(ImGuiKey_Enter);
    ui.queue("d");
    ui.run_frames(1);
    EXPECT_TRUE(std::filesystem::exists(path));
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
    EXPECT_EQ(ui.session().now(), 300 * kMs);
    EXPECT_TRUE(app_tests::inputs_of(ui.session()).empty()) << "no letter of the path became a command";
    EXPECT_TRUE(ui.program().settings().dark) << "the key after the path became a command";
    EXPECT_EQ(ui.program().settings().language, "en");
}

TEST(SlowFrames, corrections_in_a_text_field_apply_in_order) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.queue(ImGuiKey_S, ImGuiMod_Ctrl);
    ui.queue(ImGuiKey_A, ImGuiMod_Ctrl);
    ui.queue((ui.folder() / "runx").string());
    ui.queue(ImGuiKey_Backspace);
    ui.queue(".json");
    ui.queue(ImGuiKey_LeftArrow);
    ui.queue(ImGuiKey_LeftArrow);
    ui.queue(ImGuiKey_LeftArrow);
    ui.queue(ImGuiKey_LeftArrow);
    ui.queue(ImGuiKey_LeftArrow);
    ui.queue("s");
    ui.queue(ImGuiKey_Enter);
    ui.run_frames(1);
    EXPECT_TRUE(std::filesystem::exists(ui.folder() / "runs.json"));
}

TEST(SlowFrames, request_typed_and_sent_within_one_frame_is_submitted) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.queue(ImGuiKey_C);
    ui.queue("12");
    ui.queue(ImGuiKey_Enter);
    ui.queue(ImGuiKey_Space);
    ui.run_frames(1);
    ASSERT_EQ(ui.world().clients.size(), 1U);
    EXPECT_EQ(ui.world().clients[0].command, (raft::Command{raft::Op::Set, 12}));
    EXPECT_TRUE(ui.session().playing());
}

void queue_click(render::Point at) {
    ImGuiIO& io = ImGui::GetIO();
    io.AddMousePosEvent(at.x, at.y);
    io.AddMouseButtonEvent(ImGuiMouseButton_Left, true);
    io.AddMouseButtonEvent(ImGuiMouseButton_Left, false);
}

TEST(SlowFrames, click_before_the_first_frame_is_handled) {
    render::Point node;
    {
        Interface ui({.scenario = app_tests::quiet_scenario(), .at = 600 * kMs});
        node = ui.on_stage(render::NodeTarget{2});
    }
    Interface ui({.scenario = app_tests::quiet_scenario(), .at = 600 * kMs, .before_first_frame = [&] {
                      queue_click(node);
                      ImGui::GetIO().AddKeyEvent(ImGuiKey_K, true);
                      ImGui::GetIO().AddKeyEvent(ImGuiKey_K, false);
                  }});
    EXPECT_FALSE(ui.world().servers[2].up);
}

TEST(SlowFrames, click_and_following_keys_keep_their_order) {
    Interface ui;
    ui.pause_at(600 * kMs);
    queue_click(ui.on_stage(render::NodeTarget{2}));
    ui.queue(ImGuiKey_K);
    ui.queue(ImGuiKey_Z, ImGuiMod_Ctrl);
    ui.queue(ImGuiKey_Z);
    ui.run_frames(1);
    EXPECT_TRUE(ui.world().servers[2].up) << "the kill was undone";
    EXPECT_TRUE(ui.world().servers[2].paused);
}

} // namespace
