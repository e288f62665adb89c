#include "app/framework/ui/text_area.h"

#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <vector>

#include "app/framework/ui/accessibility.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

// The field holds this where a line wraps. The tab is invisible there, and tells it from a typed line break.
constexpr std::string_view kSoftBreak = "\t\n";

struct TextWithCursor {
    std::string text;
    std::size_t cursor = 0; // in bytes
};

// Returns the positions at which new lines begin. Unlike layout_paragraph(), this does not balance the last lines,
// which would move words while the user types.
std::vector<std::size_t> wrap_positions(std::string_view text, float max_width) {
    constexpr char32_t kFirstIdeograph = 0x4E00;
    constexpr char32_t kLastIdeograph = 0x9FFF;
    std::vector<std::size_t> positions;
    std::size_t line_start = 0;
    std::size_t word_start = 0;
    float width = 0;
    float word_width = 0;
    for (std::size_t at = 0; at < text.size();) {
        const auto [code, bytes] = render::first_character(text.substr(at));
        if (code >= kFirstIdeograph && code <= kLastIdeograph) {
            word_start = at;
            word_width = 0;
        }
        const float advance = code == '\n' ? 0 : ImGui::GetFontBaked()->GetCharAdvance(code);
        width += advance;
        word_width += advance;
        if (code == '\n') {
            line_start = at + 1;
            width = 0;
        } else if (code == ' ') {
            word_start = at + 1;
            word_width = 0;
        } else if (width > max_width && at > line_start) {
            const bool moves_word = word_start > line_start;
            line_start = moves_word ? word_start : at;
            width = moves_word ? word_width : advance;
            positions.push_back(line_start);
        }
        at += bytes;
    }
    return positions;
}

// A cursor at a break stays on the upper line, so that Backspace gets past the break.
TextWithCursor with_soft_breaks(TextWithCursor edited, float max_width) {
    std::vector<std::size_t> positions = wrap_positions(edited.text, max_width);
    std::ranges::reverse(positions);
    for (const std::size_t position : positions) {
        edited.text.insert(position, kSoftBreak);
        if (position < edited.cursor) edited.cursor += kSoftBreak.size();
    }
    return edited;
}

// The user may have typed between the two characters of a break, or have deleted its second one, which leaves the
// cursor just after the first.
TextWithCursor without_soft_breaks(std::string_view text, std::size_t cursor) {
    TextWithCursor plain;
    bool is_in_break = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '\t') {
            is_in_break = at + 1 != cursor || text.substr(at).starts_with(kSoftBreak);
        } else if (text[at] == '\n' && is_in_break) {
            is_in_break = false;
        } else {
            plain.text += text[at];
            if (at < cursor) ++plain.cursor;
        }
    }
    return plain;
}

int rewrap_edited_text(ImGuiInputTextCallbackData* field) {
    const std::string_view text(field->Buf, static_cast<std::size_t>(field->BufTextLen));
    const TextWithCursor wrapped = with_soft_breaks(
        without_soft_breaks(text, static_cast<std::size_t>(field->CursorPos)), *static_cast<float*>(field->UserData));
    if (wrapped.text == text) return 0;
    field->DeleteChars(0, field->BufTextLen);
    field->InsertChars(0, wrapped.text.c_str());
    field->CursorPos = field->SelectionStart = field->SelectionEnd = static_cast<int>(wrapped.cursor);
    return 0;
}

} // namespace

std::optional<std::string> wrapping_text_area(const char* id, std::string_view name, const std::string& text) {
    constexpr std::ptrdiff_t kMinLines = 3;
    // The margin is for the tab of a break. The field would scroll sideways if the cursor left it.
    float max_width =
        ImGui::GetContentRegionAvail().x - 2 * ImGui::GetStyle().FramePadding.x - 1.5F * ImGui::GetFontSize();
    std::string wrapped = with_soft_breaks({text}, max_width).text;
    // One spare line keeps the field from scrolling when the next line begins.
    const std::ptrdiff_t lines = std::max(kMinLines, std::ranges::count(wrapped, '\n') + 2);
    const ImVec2 size{-FLT_MIN, ImGui::GetFrameHeight() + static_cast<float>(lines - 1) * ImGui::GetTextLineHeight()};
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    const bool is_edited =
        ImGui::InputTextMultiline(id, &wrapped, size, ImGuiInputTextFlags_CallbackEdit, rewrap_edited_text, &max_width);
    describe_text_area(text, name);
    ImGui::PopStyleVar();
    // Escape keeps the text, as in text_field().
    if (!is_edited || ImGui::IsKeyPressed(ImGuiKey_Escape)) return std::nullopt;
    return without_soft_breaks(wrapped, 0).text;
}

} // namespace app
