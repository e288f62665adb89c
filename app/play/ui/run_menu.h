// The menu under the title of a run or a lesson.
#pragma once

#include "app/play/ui/shared/command_items.h"

namespace app {

void run_menu_items(const Style& style, const RunContext& context, std::span<const FeatureCommand> feature_commands,
                    Actions& actions);
std::vector<MenuRow> lesson_option_rows(const Style& style, const Settings& settings);

} // namespace app
