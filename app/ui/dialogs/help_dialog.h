// The Help dialog and its pages.
#pragma once

#include <optional>

#include "app/actions/action.h"
#include "app/lesson/lesson_library.h"
#include "app/ui/shared/style.h"

namespace app {

// The Help page that illustrates each mouse gesture.

// Draws at ImGui's cursor, in the available width.
void gestures_page(const Style& style);

// The glossary page of the Help dialog: each term with its definition and the lesson that shows it best.

void glossary_page(const Style& style, const LessonLibrary& lessons, Actions& actions);

// The Help dialog: keys, mouse gestures, a legend of the symbols, things to try, and a glossary.

void help_dialog(const Style& style, std::optional<HelpPage> requested_page, const LessonLibrary& lessons,
                 Actions& actions);

} // namespace app
