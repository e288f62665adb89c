// Helpers for tests that play a lesson in the window.
#pragma once

#include <string_view>

#include "tests/app/interface.h"

namespace app_tests {

inline Setup walkthrough() {
    return {.scenario = {}, .settings = {.ask_first = false}, .lesson = "walkthrough"};
}

inline const app::LessonPlayer& lesson_of(Interface& ui) {
    return *ui.lesson();
}

inline void go_to(Interface& ui, std::string_view step) {
    ui.program().apply(app::GoToStep{*lesson_of(ui).lesson().find_step(step)});
    ui.run_frames();
}

} // namespace app_tests
