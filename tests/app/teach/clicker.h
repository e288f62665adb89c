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

// Presses the key, and once more if that is needed to finish the animation of a lesson's step.
inline void click_remote(Interface& ui, ImGuiKey key) {
    ui.queue(key);
    while (ui.program().has_pending_input())
        ui.run_frames(1);
    const app::LessonPlayer* lesson = ui.program().is_on_page() ? nullptr : ui.program().lesson();
    if (lesson != nullptr && lesson->phase() == app::LessonPlayer::Phase::Playing) click_remote(ui, ImGuiKey_PageDown);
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
