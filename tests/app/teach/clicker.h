// Gives a lecture with the two keys of a clicker, and describes what the class sees.
#pragma once

#include <gmock/gmock.h>

#include "raft/file/scenario/fingerprint.h"
#include "tests/app/interface.h"

namespace app_tests {

inline Setup lecture_hall(const std::string& page, const std::filesystem::path& folder = {}) {
    return {.settings = {.reduced_motion = true}, .size = {1024, 768}, .folder = folder, .page = page};
}

// Returns all texts and controls of the window, and the fingerprint of a run's world.
inline std::string projected(Interface& ui) {
    ui.program().accessibility().refresh();
    ui.run_frames(1);
    std::string text;
    for (const app::AccessibleNode& node : ui.program().accessibility().nodes())
        text += node.name + " | ";
    return ui.program().is_on_page() ? text : text + std::to_string(file::fingerprint(ui.world()));
}

inline void press_and_release(Interface& ui, ImGuiKey key) {
    ui.queue(key);
    while (ui.program().has_pending_input())
        ui.run_frames(1);
}

// Skips the animation of a lesson's step with a press. If it would end before that press, this waits instead.
inline void finish_animation(Interface& ui) {
    const app::LessonPlayer* lesson = ui.program().is_on_page() ? nullptr : ui.lesson();
    while (lesson != nullptr && lesson->phase() == app::LessonPlayer::Phase::Playing) {
        const auto remaining = static_cast<double>(lesson->compiled_step().end - ui.session().now());
        if (remaining / ui.session().speed() > 0.1 * sim::kSecond) {
            press_and_release(ui, ImGuiKey_PageDown);
        } else {
            ui.run_frames(static_cast<int>(60 * (0.1 + app::kLatePressSeconds)) + 1);
        }
    }
}

inline void click_remote(Interface& ui, ImGuiKey key) {
    press_and_release(ui, key);
    finish_animation(ui);
}

// Presses the key until the lecture no longer moves. Returns each screen, including the first.
inline std::vector<std::string> click_through(Interface& ui, ImGuiKey key) {
    constexpr std::size_t kMaxScreens = 1000;
    std::vector<std::string> screens;
    for (std::string address; address != ui.program().address() && screens.size() < kMaxScreens;) {
        address = ui.program().address();
        screens.push_back(projected(ui));
        click_remote(ui, key);
    }
    return screens;
}

inline std::size_t item_index(Interface& ui) {
    return ui.program().screen().lecture()->item_index();
}

} // namespace app_tests
