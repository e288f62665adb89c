#include "app/framework/ui/text_area.h"

#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

#include "app/framework/ui/accessibility.h"
#include "app/framework/ui/input_text.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

float width_in_field(std::string_view text) {
    return ImGui::GetFont()->CalcTextSizeA(ImGui::GetFontSize(), FLT_MAX, 0, text.data(), text.data() + text.size()).x;
}

// Returns views into `text`, at least one.
std::vector<std::string_view> lines_in_field(std::string_view text, float width) {
    const auto width_of = [](const render::TextRun& run) { return width_in_field(run.text); };
    std::vector<std::string_view> lines;
    for (std::size_t start = 0; start <= text.size();) {
        const std::string_view paragraph = text.substr(start, text.find('\n', start) - start);
        const auto pieces = render::layout_paragraph({{paragraph}}, ImGui::GetFontSize(), width, width_of).pieces;
        for (const render::Paragraph::Piece& piece : pieces)
            lines.push_back(piece.text);
        if (pieces.empty()) lines.push_back(paragraph);
        start += paragraph.size() + 1;
    }
    return lines;
}

// Returns the position in `text` that is nearest to `point`, which is measured from the corner of the first line.
int position_in_lines(std::string_view text, const std::vector<std::string_view>& lines, ImVec2 point) {
    const auto row = static_cast<std::size_t>(std::max(0.0F, point.y / ImGui::GetTextLineHeight()));
    if (row >= lines.size()) return static_cast<int>(text.size());
    std::string_view rest = lines[row];
    while (!rest.empty()) {
        const std::string_view character = rest.substr(0, render::first_character(rest).bytes);
        const float width = width_in_field(character);
        if (point.x < width / 2) break;
        point.x -= width;
        rest.remove_prefix(character.size());
    }
    return static_cast<int>(rest.data() - text.data());
}

void draw_wrapped_field(ImVec2 corner, ImVec2 size, const std::vector<std::string_view>& lines) {
    const ImGuiStyle& style = ImGui::GetStyle();
    ImGui::RenderFrame(corner, {corner.x + size.x, corner.y + size.y}, ImGui::GetColorU32(ImGuiCol_FrameBg), false,
                       style.FrameRounding);
    ImVec2 at{corner.x + style.FramePadding.x, corner.y + style.FramePadding.y};
    for (const std::string_view line : lines) {
        ImGui::GetWindowDrawList()->AddText(at, ImGui::GetColorU32(ImGuiCol_Text), line.data(),
                                            line.data() + line.size());
        at.y += ImGui::GetTextLineHeight();
    }
}

// Dear ImGui has put the cursor where the click would be in lines that do not wrap.
void correct_clicked_position(ImGuiInputTextState& state, int position) {
    state.ReloadUserBufAndKeepSelection();
    state.ReloadSelectionStart = state.ReloadSelectionEnd = position;
    state.SelectedAllMouseLock = true; // the text moves under the held button, which must not select any of it
}

} // namespace

std::optional<std::string> text_area(const char* id, std::string_view name, std::string text) {
    constexpr std::size_t kMinLines = 3;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 padding = ImGui::GetStyle().FramePadding;
    const float width = std::floor(ImGui::GetContentRegionAvail().x);
    const std::string old_text = text;
    const std::vector<std::string_view> lines = lines_in_field(old_text, width - 2 * padding.x);
    // One spare line keeps the field from scrolling when the next line begins.
    const auto rows = static_cast<float>(std::max(kMinLines, lines.size() + 1));
    const ImVec2 size{width, rows * ImGui::GetTextLineHeight() + 2 * padding.y};

    const ImGuiID field = ImGui::GetID(id);
    const bool was_active = ImGui::GetActiveID() == field;
    if (!was_active) {
        draw_wrapped_field(corner, size, lines);
        ImGui::PushStyleColor(ImGuiCol_FrameBg, IM_COL32_BLACK_TRANS);
        ImGui::PushStyleColor(ImGuiCol_Text, IM_COL32_BLACK_TRANS);
    }
    ImGuiInputTextState* const state = was_active ? ImGui::GetInputTextState(field) : nullptr;
    if (state != nullptr && state->WantReloadUserBuf) state->CursorFollow = true; // it shows the corrected position
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    const bool is_edited = ImGui::InputTextMultiline(id, &text, size);
    ImGui::PopStyleVar();
    if (!was_active) ImGui::PopStyleColor(2);
    describe_text_area(text, name);
    NativeFields* const native = NativeFields::current();
    if (native != nullptr && !native->fields.empty() && native->fields.back().id == field)
        native->fields.back().wraps = true;

    if (!was_active && ImGui::GetActiveID() == field && ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        const ImVec2 mouse = ImGui::GetMousePos();
        const ImVec2 point{mouse.x - corner.x - padding.x, mouse.y - corner.y - padding.y};
        correct_clicked_position(*ImGui::GetInputTextState(field), position_in_lines(old_text, lines, point));
    }
    return is_edited ? std::optional(std::move(text)) : std::nullopt;
}

} // namespace app
