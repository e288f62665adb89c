// The Help dialog: keys, mouse gestures, a legend of the symbols, suggestions to try, and a glossary.
#pragma once

#include <optional>

#include "app/framework/action.h"
#include "app/framework/lesson_library.h"
#include "app/framework/overlays.h"
#include "app/framework/ui/style.h"

namespace app {

void help_dialog(const Style& style, std::optional<HelpPage> requested_page, const LessonLibrary& lessons,
                 Actions& actions);

} // namespace app
