// The card on the home page that shows the core path as a line of stops, and where the student is on it.
#pragma once

#include "app/framework/course.h"
#include "app/framework/ui/style.h"

namespace app {

// "3 of 22 done · 86 min to the exam".
std::string core_path_progress(const Style& style, const Course& course);

// The card fills the available width, and opens the page of the core path.
void core_path_card(const Style& style, const Course& course, Actions& actions);

} // namespace app
