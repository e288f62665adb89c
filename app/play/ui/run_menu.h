// The menu under the title of a run or a lesson.
#pragma once

#include "app/play/ui/shared/command_items.h"

namespace app {

void run_menu_items(const Style& style, const RunContext& context, std::span<const FeatureCommand> feature_commands,
                    Actions& actions);
std::vector<MenuRow> lesson_option_rows(const Style& style, const Settings& settings);

struct RemoveOwnLesson : ScreenAction {}; // Concerns the open lesson; see LessonLibrary::remove_copy.
// Adds a submenu, whose only row confirms the removal.
void remove_lesson_item(const Style& style, Actions& actions);

} // namespace app
