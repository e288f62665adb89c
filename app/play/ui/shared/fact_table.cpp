#include "app/play/ui/shared/fact_table.h"

#include <algorithm>

#include "app/framework/ui/widgets.h"

namespace app {

void fact_table(const Style& style, std::span<const FactLine> lines) {
    fact_table(style, lines, FactDetail::Values);
}

void fact_table(const Style& style, std::span<const FactLine> lines, FactDetail detail) {
    float name_width = 0;
    float value_width = 0;
    for (const FactLine& line : lines) {
        name_width = std::max(name_width, text_width(line.name));
        value_width = std::max(value_width, text_width(line.value));
    }
    const float left = ImGui::GetCursorPosX();
    for (const FactLine& line : lines) {
        text_colored(line.name, style.theme.muted_text);
        ImGui::SameLine(left + name_width + style.em);
        text_colored(line.value, style.theme.text);
        if (detail == FactDetail::Values || line.meaning.empty()) continue;
        ImGui::SameLine(left + name_width + value_width + 2 * style.em);
        text_colored(line.meaning, style.theme.muted_text);
    }
}

void fact_card(const Style& style, const render::Target& target, const sim::World& world, FactDetail detail) {
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(title_of(target, world, style.catalog), style.theme.text);
    }
    if (detail == FactDetail::Title) return;
    const auto lines = facts_of(target, world, style.catalog);
    const TextStyle text_style(style, kSmall);
    if (!lines.empty()) fact_table(style, lines, detail);
}

void fact_tooltip(const Style& style, const render::Target& target, const sim::World& world, FactDetail detail) {
    push_popup_style(style);
    if (ImGui::BeginTooltip()) {
        fact_card(style, target, world, detail);
        ImGui::EndTooltip();
    }
    pop_popup_style();
}

} // namespace app
