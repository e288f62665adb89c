// What the window offers to every screen for drawing one frame.
#pragma once

#include <imgui.h>

#include "app/framework/course.h"
#include "app/framework/lesson_library.h"
#include "app/framework/overlays.h"
#include "app/framework/user_settings.h"

namespace app {

struct WindowContext {
    const Settings& settings;
    const Course& course;
    const LessonLibrary& lessons;
    const Overlays& overlays;
    const CourseItem* next_item = nullptr; // follows the item that the screen plays; may be null
    int visit = 0;                         // the number of the screen's entry in the stack
    double seconds = 0;                    // since the last frame
    bool is_lecture_item = false;          // see Screen::lecture
    bool is_in_lecture = false;            // the screen is an item of a lecture, or a run that was opened from one

    ImVec2 size = {};         // of the whole window, in pixels
    float top_bar_height = 0; // the screen gets the rest

    // What the platform can do.
    bool can_share = false; // it can pack a file into a link
    bool has_full_screen = true;
    bool is_in_browser = false;
};

} // namespace app
