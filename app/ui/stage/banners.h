// The banners above the stage: the scenario's hint, and the settings that differ from the defaults.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/actions/action.h"
#include "app/ui/shared/style.h"

namespace app {

// A bar above the stage with a hint about what to look for. Only built-in scenarios have one.
struct ScenarioHintPlan {
    float height = 0;
    std::string text;
    float wrap_width = 0;
    float text_height = 0; // after wrapping
};
ScenarioHintPlan plan_scenario_hint(const Style& style, std::string_view text, float width);
void scenario_hint(const Style& style, const ScenarioHintPlan& plan, Actions& actions);

// A line above the nodes with the settings that differ from the defaults, such as message loss.
struct UnusualSettingsPlan {
    float height = 0;
    float top_margin = 0;             // space to keep free above the nodes: the height minus the stage's own margin
    std::vector<std::string> visible; // the labels that fit; if some do not, the last one gives their number
    std::vector<std::string> all;
};

UnusualSettingsPlan plan_unusual_settings(const Style& style, std::vector<std::string> settings, float width);

// Draws at ImGui's cursor, centered in `width`.
void unusual_settings_line(const Style& style, const UnusualSettingsPlan& plan, float width);

} // namespace app
