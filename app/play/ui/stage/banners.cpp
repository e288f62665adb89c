#include "app/play/ui/stage/banners.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/view_actions.h"
#include "raft/core/join.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

constexpr float kHintMargin = 1.3F;  // em, left and right
constexpr float kHintPadding = 0.3F; // above and below

float banner_button_width(const Style& style) {
    return ImGui::GetFrameHeight() + style.em;
}

// Lists the first `count` settings, and says how many more there are.
std::string first_settings_text(const Style& style, std::vector<std::string> settings, std::size_t count) {
    const std::size_t omitted = settings.size() - count;
    settings.resize(count);
    if (omitted > 0) settings.push_back(style.catalog.fill("conditions.more", {{"count", std::to_string(omitted)}}));
    return raft::join(settings, " · ");
}

} // namespace

ScenarioHintPlan plan_scenario_hint(const Style& style, std::string_view text, float width) {
    ScenarioHintPlan plan{.text = std::string(text),
                          .wrap_width = width - banner_button_width(style) - 2 * kHintMargin * style.em};
    plan.text_height = wrapped_height(text, plan.wrap_width);
    plan.height = std::round(std::max(plan.text_height, ImGui::GetFrameHeight()) + 2 * kHintPadding * style.em);
    return plan;
}

void scenario_hint(const Style& style, const ScenarioHintPlan& plan, Actions& actions) {
    const float em = style.em;
    ImGui::SetCursorPos({em * kHintMargin, std::round((plan.height - plan.text_height) / 2)});
    text_wrapped(plan.text, style.theme.text, plan.wrap_width);
    const float side = ImGui::GetFrameHeight();
    ImGui::SetCursorPos({ImGui::GetWindowWidth() - em * kHintMargin - side, std::round((plan.height - side) / 2)});
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(render::kNone));
    if (icon_button(style, "###dismiss_look_for", Icon::Close, {side, side})) actions.emplace_back(DismissHint{});
    ImGui::PopStyleColor();
}

void unusual_settings_line(const Style& style, const std::vector<std::string>& settings, float width) {
    const TextStyle text_style(style, kSmall);
    const std::string all = raft::join(settings, " · ");
    // The line names as many settings as fit, and at least one.
    std::string line;
    for (std::size_t count = 1; count <= settings.size(); ++count) {
        const std::string candidate = first_settings_text(style, settings, count);
        if (count == 1 || text_width(candidate) <= width - 2 * style.em) line = candidate;
    }
    if (!line.empty()) {
        ImGui::SetCursorPos({std::round(std::max(0.0F, width - text_width(line)) / 2), std::round(style.em * 0.3F)});
        text_colored(line, style.theme.muted_text);
        if (line != all) item_tooltip(style, all);
    }
}

float unusual_settings_height(const Style& style) {
    const TextStyle text_style(style, kSmall);
    return ImGui::GetTextLineHeight();
}

} // namespace app
