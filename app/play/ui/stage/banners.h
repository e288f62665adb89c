// The banners above the stage: the scenario's hint, and the settings that differ from the defaults.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"

namespace app {

// A bar above the stage with a hint about what to look for in a built-in scenario, or with the notes of a trace.
struct ScenarioHintPlan {
    float height = 0;
    std::string text;
    float wrap_width = 0;
    float text_height = 0; // after wrapping
};
ScenarioHintPlan plan_scenario_hint(const Style& style, std::string_view text, float width);
void scenario_hint(const Style& style, const ScenarioHintPlan& plan, Actions& actions);

// Draws a line at the top of the current window with the settings that differ from the defaults, such as message loss.
void unusual_settings_line(const Style& style, const std::vector<std::string>& settings, float width);
float unusual_settings_height(const Style& style);

} // namespace app
