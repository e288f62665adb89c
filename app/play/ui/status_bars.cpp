#include "app/play/ui/status_bars.h"

#include <cmath>
#include <vector>

#include "app/framework/ui/widgets.h"
#include "app/play/text/event_text.h"

namespace app {
namespace {

constexpr float kStatusMargin = 1.3F; // em
constexpr float kStatusGap = 1.6F;

// Returns what the keys currently do, most important first.
std::vector<std::string> key_hints(const Style& style, const ManualMode& manual, const sim::World& world) {
    std::vector<std::string> hints;
    if (manual.replays) {
        hints.emplace_back(style.text("hand.plays"));
        if (!manual.choices.empty()) hints.emplace_back(style.text("hand.others"));
    } else if (const sim::Choice* selected = manual.selected_choice()) {
        hints.push_back(style.catalog.fill("hand.does", {{"what", next_event_text(*selected, world, style.catalog)}}));
        if (manual.choices.size() > 1) hints.emplace_back(style.text("hand.others"));
        if (std::holds_alternative<sim::Deliver>(selected->input)) hints.emplace_back(style.text("hand.drops"));
    } else {
        hints.emplace_back(style.text("keys.why_nothing_next"));
    }
    hints.emplace_back(style.text("hand.ends"));
    return hints;
}

} // namespace

KeyDisplayPlan plan_key_display(const Style& style) {
    return {.height = std::round(ImGui::GetTextLineHeight() + style.em * 0.8F)};
}

void key_display(const Style& style, const KeyDisplayPlan& plan, const ViewState& view_state) {
    const float y = std::round((plan.height - ImGui::GetTextLineHeight()) / 2);
    ImGui::SetCursorPos({std::round(style.em * kStatusMargin), y});
    const bool no_key = view_state.pressed_key.label.empty();
    const bool recent = !no_key && view_state.seconds_since_key_press < kKeyDisplaySeconds;
    if (!no_key) {
        key_cap(style, view_state.pressed_key.label);
        ImGui::SameLine(0, style.em * 0.6F);
    }
    const float available_width = ImGui::GetWindowWidth() - ImGui::GetCursorPosX() - style.em * kStatusMargin;
    const std::string_view text = style.text(no_key ? "app.no_key_yet" : view_state.pressed_key.catalog_key);
    text_colored(ellipsize(text, available_width), recent ? style.theme.text : style.theme.muted_text);
}

KeyboardHintPlan plan_keyboard_hint(const Style& style, float width) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    return {.height = std::round(ImGui::GetTextLineHeight() + style.em * 0.6F),
            .text = ellipsize(style.text("app.keyboard"), width - 2 * kStatusMargin * style.em)};
}

void keyboard_hint(const Style& style, const KeyboardHintPlan& plan) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    ImGui::SetCursorPos(
        {std::round(style.em * kStatusMargin), std::round((plan.height - ImGui::GetTextLineHeight()) / 2)});
    text_colored(plan.text, style.theme.surface);
}

ManualModeBarPlan plan_manual_mode_bar(const Style& style, const ManualMode& manual, const sim::World& world,
                                       float width) {
    ManualModeBarPlan plan{.height = 0, .title = std::string(style.text("hand.waits")), .hints = {}};
    float available_width = width - 2 * kStatusMargin * style.em;
    {
        const TextStyle text_style(style, kNormal, render::Weight::Bold);
        plan.height = std::round(ImGui::GetTextLineHeight() + style.em * 0.7F);
        available_width -= text_width(plan.title) + kStatusGap * style.em;
    }
    const TextStyle text_style(style, kNormal);
    for (const std::string& hint : key_hints(style, manual, world)) {
        const std::string candidate = plan.hints.empty() ? hint : plan.hints + "  ·  " + hint;
        if (!plan.hints.empty() && text_width(candidate) > available_width) break;
        plan.hints = candidate;
    }
    plan.hints = ellipsize(plan.hints, available_width);
    return plan;
}

void manual_mode_bar(const Style& style, const ManualModeBarPlan& plan) {
    {
        const TextStyle text_style(style, kNormal, render::Weight::Bold);
        ImGui::SetCursorPos(
            {std::round(style.em * kStatusMargin), std::round((plan.height - ImGui::GetTextLineHeight()) / 2)});
        text_colored(plan.title, style.theme.surface);
        ImGui::SameLine(0, kStatusGap * style.em);
    }
    const TextStyle text_style(style, kNormal);
    text_colored(plan.hints, style.theme.surface);
}

} // namespace app
