#include "app/practice/ui/code_listing.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/ui/task_screen.h"

namespace app {
namespace {

// Returns a line's background. Call it after the line's ImGui item, because it asks whether that is hovered.
render::Color code_line_fill(const render::Theme& theme, bool is_clickable, bool is_marked) {
    if (is_clickable) return is_marked || ImGui::IsItemHovered() ? theme.border : theme.sunken;
    return is_marked ? render::mixed(theme.trouble, theme.surface, 0.16F) : theme.sunken;
}

// `line` counts from 1.
void draw_code_line(const PageContext& context, const ChallengePlayer& player, std::size_t line) {
    // In multiples of the text size.
    constexpr float kNumbersRight = 1.4F;
    constexpr float kCodeLeft = 2;
    constexpr float kIndentPerSpace = 0.45F;

    const Style& style = context.style;
    const bool is_clickable = player.is_reading_code();
    const bool is_marked = player.line() == line;
    const std::string number = std::to_string(line);
    const std::string& code = player.attempt().challenge().code[line - 1];
    const std::size_t spaces = std::min(code.find_first_not_of(' '), code.size());
    const std::string text = code.substr(spaces);

    const float em = ImGui::GetFontSize();
    const float width = ImGui::GetContentRegionAvail().x;
    const float indent =
        std::round(std::min(width / 2, em * (kCodeLeft + kIndentPerSpace * static_cast<float>(spaces))));
    const float text_height = wrapped_height(text, width - indent);
    const float height = std::round(is_clickable ? std::max(style.touch_size, text_height + em / 2) : text_height + 2);

    const std::string answer = write_line(line);
    if (!is_clickable) {
        ImGui::Dummy({width, height});
    } else if (ImGui::InvisibleButton((text + "###" + answer).c_str(), {width, height}, ImGuiButtonFlags_EnableNav)) {
        context.actions.emplace_back(GiveAnswer{{}, answer});
    }
    if (AccessibleNode* node = accessible_item()) {
        if (!is_clickable) node->role = AccessibleNode::Role::Code;
        node->name = number + " " + code;
        node->is_current = is_marked;
    }

    const ImVec2 corner = ImGui::GetItemRectMin();
    const float gap = is_clickable ? 1 : 0; // shows where one button ends and the next begins
    ImGui::GetWindowDrawList()->AddRectFilled(corner, {corner.x + width, corner.y + height - gap},
                                              to_u32(code_line_fill(style.theme, is_clickable, is_marked)));
    const float y = std::round(corner.y + (height - text_height) / 2);
    draw_wrapped({std::round(corner.x + em * kNumbersRight - text_width(number)), y}, width, number,
                 style.theme.muted_text);
    draw_wrapped({corner.x + indent, y}, width - indent, text, style.theme.text);
}

} // namespace

void code_listing(const PageContext& context, const ChallengePlayer& player, float text_size) {
    const SymbolScope plain(context.style, 0); // a letter in code is not a node
    const TextStyle text_style(context.style, text_size);
    ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, 0);
    for (std::size_t line = 1; line <= player.attempt().challenge().code.size(); ++line)
        draw_code_line(context, player, line);
    ImGui::PopStyleVar();
    ImGui::Spacing();
}

} // namespace app
