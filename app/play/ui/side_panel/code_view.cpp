#include "app/play/ui/side_panel/code_view.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "raft/core/join.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

using CodeSpan = CodeLayout::Span;

// In em.
constexpr float kCodeRowHeight = 1.35F;
constexpr float kCodeLeft = 0.9F; // the bar of a lit line and the sign of a changed one come before it
constexpr float kCodeRight = 0.3F;
constexpr float kCodeIndent = 1; // for each level
constexpr float kMethodGap = 0.5F;

constexpr std::size_t kSpacesPerLevel = 4;

// --- Layout ---

// Splits a row after each space or opening parenthesis, where it may be broken.
std::vector<std::string_view> words_of_code(std::string_view row) {
    std::vector<std::string_view> words;
    while (!row.empty()) {
        const std::size_t end = std::min(row.find_first_of(" ("), row.size() - 1) + 1;
        words.push_back(row.substr(0, end));
        row.remove_prefix(end);
    }
    return words;
}

// Keywords are bold, and "self." is faint, because it begins almost every name.
std::vector<CodeSpan> spans_of_word(const Style& style, std::string_view word) {
    constexpr std::array<std::string_view, 12> kKeywords{"def", "if",  "elif", "else", "for",    "while",
                                                         "in",  "not", "and",  "or",   "return", "pass"};
    constexpr std::string_view kSelf = "self.";
    std::vector<CodeSpan> spans;
    const auto add = [&](std::string_view text, CodeSpan::Kind kind) {
        const TextStyle text_style(style, kSmall,
                                   kind == CodeSpan::Kind::Keyword ? render::Weight::Bold : render::Weight::Regular);
        if (!text.empty()) spans.push_back({std::string(text), kind, {}, text_width(text)});
    };
    if (std::ranges::count(kKeywords, word.substr(0, word.find(' '))) > 0) {
        add(word, CodeSpan::Kind::Keyword);
        return spans;
    }
    for (std::size_t at = word.find(kSelf); at != std::string_view::npos; at = word.find(kSelf)) {
        add(word.substr(0, at), CodeSpan::Kind::Plain);
        add(kSelf, CodeSpan::Kind::Faint);
        word.remove_prefix(at + kSelf.size());
    }
    add(word, CodeSpan::Kind::Plain);
    return spans;
}

class CodeLayoutBuilder {
  public:
    CodeLayoutBuilder(const Style& style, float width) : style_(style), right_(width - kCodeRight * style.em) {
        layout_.width = width;
        layout_.row_height = std::round(kCodeRowHeight * style.em);
    }

    void add_line(const CodeLine& source, CodeLayout::Line line) {
        if (source.begins_method() && !layout_.lines.empty()) layout_.height += std::round(kMethodGap * style_.em);
        line.top = layout_.height;
        layout_.lines.push_back(std::move(line));
        for (const std::string& row : source.rows)
            add_row(row);
        add_values();
        layout_.lines.back().bottom = layout_.height;
    }

    CodeLayout build() && { return std::move(layout_); }

  private:
    void begin_row(float x) {
        cursor_ = {std::round(x), layout_.height};
        layout_.height += layout_.row_height;
    }

    void add_row(const std::string& row) {
        const std::size_t level = row.find_first_not_of(' ') / kSpacesPerLevel - 1;
        const float left = (kCodeLeft + kCodeIndent * static_cast<float>(level)) * style_.em;
        const float hanging_left = left + 1.5F * kCodeIndent * style_.em;
        begin_row(left);
        const std::string text = without_annotations(row);
        for (const std::string_view word : words_of_code(text)) {
            std::vector<CodeSpan> spans = spans_of_word(style_, word);
            float width = 0;
            for (const CodeSpan& span : spans)
                width += span.width;
            if (cursor_.x + width > right_ && cursor_.x > hanging_left + 1) begin_row(hanging_left);
            for (CodeSpan& span : spans)
                add_span(std::move(span));
        }
    }

    void add_span(CodeSpan span) {
        span.position = cursor_;
        cursor_.x += span.width;
        std::vector<CodeSpan>& spans = layout_.lines.back().spans;
        if (spans.empty() || spans.back().kind != span.kind || spans.back().position.y != span.position.y) {
            spans.push_back(std::move(span));
            return;
        }
        spans.back().text += span.text;
        spans.back().width += span.width;
    }

    // The values go to the right of the condition, or else below it.
    void add_values() {
        const TextStyle text_style(style_, kSmall, render::Weight::Bold);
        const std::string& values = layout_.lines.back().values;
        if (values.empty()) return;
        const float left = kCodeLeft * style_.em;
        for (const std::string_view row : wrapped_lines(values, right_ - left)) {
            const float width = text_width(row);
            if (cursor_.x + style_.em / 2 + width > right_) begin_row(left);
            cursor_.x = std::round(right_ - width);
            add_span({std::string(row), CodeSpan::Kind::Values, {}, width});
        }
    }

    const Style& style_;
    float right_;
    CodeLayout layout_;
    ImVec2 cursor_;
};

// Returns "2 != 3 → yes", or an empty text if the line has no condition.
std::string values_text(const Style& style, const CodeLine& line, const ExecutedLine& executed) {
    if (!executed.result) return {};
    const std::string condition = condition_with_values(line, executed);
    return (condition.empty() ? "→ " : condition + " → ") +
           std::string(style.text(*executed.result ? "code.true" : "code.false"));
}

// --- Drawing ---

// Colours and signs are of no use to a screen reader.
std::string spoken_line(const Style& style, const CodeData& code, const CodeLayout::Line& line) {
    const CodeLine& source = code.listing->lines()[line.index];
    std::vector<std::string> parts{raft::join(source.rows, " ", without_annotations)};
    if (source.change != CodeLine::Change::None)
        parts.emplace_back(style.text(source.is_removed() ? "code.spoken.removed" : "code.spoken.added"));
    if (line.has_run) parts.emplace_back(style.text("code.spoken.has_run"));
    if (!line.values.empty()) parts.push_back(line.values);
    if (code.deciding_line == line.index) parts.emplace_back(style.text("code.spoken.decides"));
    return raft::join(parts, " · ");
}

struct CodePainter {
    const Style& style;
    const CodeData& code;
    const CodeLayout& layout;
    ImVec2 corner;
    ImDrawList& draw = *ImGui::GetWindowDrawList();

    bool is_visible(const CodeLayout::Line& line) const {
        return corner.y + line.bottom > draw.GetClipRectMin().y && corner.y + line.top < draw.GetClipRectMax().y;
    }

    bool is_changed(const CodeLayout::Line& line) const {
        return code.listing->lines()[line.index].change != CodeLine::Change::None;
    }

    void fill(const CodeLayout::Line& line, float width, render::Color color) const {
        draw.AddRectFilled({corner.x, corner.y + line.top}, {corner.x + width, corner.y + line.bottom}, to_u32(color));
    }

    void draw_background(const CodeLayout::Line& line) const {
        const render::Theme& theme = style.theme;
        const render::Color tint = is_changed(line) ? theme.trouble : theme.accent;
        if (line.has_run || is_changed(line))
            fill(line, layout.width, render::mixed(tint, theme.surface, line.is_decisive ? 0.2F : 0.07F));
        if (line.has_run) fill(line, std::round(style.em * 0.2F), theme.accent);
    }

    void draw_selection(const CodeLayout::Line& line, bool is_hovered) const {
        if (is_hovered && !line.has_run && !is_changed(line)) fill(line, layout.width, style.theme.sunken);
        if (code.selected_line != line.index) return;
        outlines::rect(draw, {corner.x + 1, corner.y + line.top + 1},
                       {corner.x + layout.width - 1, corner.y + line.bottom - 1}, to_u32(style.theme.text),
                       style.em * 0.2F, std::max(1.0F, style.em * 0.09F));
    }

    render::Color color_of(const CodeLayout::Line& line, const CodeSpan& span) const {
        if (is_changed(line)) return style.theme.trouble_text;
        const bool is_dimmed = span.kind == CodeSpan::Kind::Faint || (!line.has_run && !code.execution.empty());
        return is_dimmed ? style.theme.muted_text : style.theme.text;
    }

    // Draws the spans that have the current font.
    void draw_spans(const CodeLayout::Line& line, bool is_bold) const {
        const CodeLine& source = code.listing->lines()[line.index];
        const float top = corner.y + std::round((layout.row_height - ImGui::GetTextLineHeight()) / 2);
        for (const CodeSpan& span : line.spans) {
            if ((span.kind == CodeSpan::Kind::Keyword || span.kind == CodeSpan::Kind::Values) != is_bold) continue;
            const ImU32 color = to_u32(color_of(line, span));
            const float x = corner.x + span.position.x;
            draw.AddText({x, top + span.position.y}, color, span.text.c_str());
            const float middle = std::round(corner.y + span.position.y + layout.row_height / 2);
            if (source.is_removed()) draw.AddRectFilled({x, middle}, {x + span.width, middle + 1}, color);
        }
        if (!is_bold || source.change == CodeLine::Change::None) return;
        draw.AddText({corner.x + std::round(style.em * 0.3F), top + line.top}, to_u32(style.theme.trouble_text),
                     source.is_removed() ? "−" : "+");
    }
};

struct LineUnderPointer {
    std::optional<std::size_t> hovered;
    std::optional<std::size_t> pressed;
};

// Makes each line a button, which the keyboard and a screen reader reach too.
LineUnderPointer line_buttons(const Style& style, const CodeData& code, const CodeLayout& layout, ImVec2 corner) {
    LineUnderPointer result;
    for (const CodeLayout::Line& line : layout.lines) {
        const CodeLine& source = code.listing->lines()[line.index];
        const std::string id = (source.is_removed() ? "###removed_" : "###line_") + source.id;
        ImGui::SetCursorScreenPos({corner.x, corner.y + line.top});
        if (ImGui::InvisibleButton(id.c_str(), {layout.width, line.bottom - line.top}, ImGuiButtonFlags_EnableNav))
            result.pressed = line.index;
        if (ImGui::IsItemHovered()) result.hovered = line.index;
        if (AccessibleNode* node = accessible_item()) {
            node->name = spoken_line(style, code, line);
            node->is_on = code.selected_line == line.index;
        }
    }
    return result;
}

// Makes the whole code one item, and each line a text.
LineUnderPointer line_texts(const Style& style, const CodeData& code, const CodeLayout& layout, ImVec2 corner,
                            bool is_selectable) {
    LineUnderPointer result;
    if (is_selectable && ImGui::InvisibleButton("###code_lines", {layout.width, std::max(1.0F, layout.height)})) {
        const auto line =
            std::ranges::upper_bound(layout.lines, ImGui::GetMousePos().y - corner.y, {}, &CodeLayout::Line::bottom);
        if (line != layout.lines.end()) result.pressed = line->index;
    }
    if (!collects_accessibility()) return result;
    for (const CodeLayout::Line& line : layout.lines) {
        accessible_text(spoken_line(style, code, line),
                        {corner.x, corner.y + line.top, layout.width, line.bottom - line.top});
        mark_text_as(AccessibleNode::Role::Code);
    }
    return result;
}

} // namespace

const CodeLayout::Line* CodeLayout::find(std::size_t index) const {
    const auto found = std::ranges::find(lines, index, &Line::index);
    return found == lines.end() ? nullptr : &*found;
}

CodeLayout lay_out_code(const Style& style, const CodeData& code, float width) {
    CodeLayoutBuilder builder(style, width);
    for (const std::size_t index : code.lines) {
        const CodeLine& source = code.listing->lines()[index];
        const ExecutedLine* executed = find_executed(code.execution, index);
        // A refusal is the only line below its condition, and belongs to the decision.
        const bool is_consequence = executed != nullptr && index > 0 && code.deciding_line == index - 1 &&
                                    source.indent() > code.listing->lines()[index - 1].indent() &&
                                    !code.listing->lines()[index - 1].begins_method();
        builder.add_line(source, {.index = index,
                                  .has_run = executed != nullptr,
                                  .is_decisive = code.deciding_line == index || is_consequence,
                                  .values = executed != nullptr ? values_text(style, source, *executed) : ""});
    }
    return std::move(builder).build();
}

std::optional<std::size_t> draw_code(const Style& style, const CodeData& code, const CodeLayout& layout,
                                     bool is_selectable) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    // The backgrounds come before the buttons, so that they do not cover the ring of the keyboard focus.
    const CodePainter painter{style, code, layout, corner};
    for (const CodeLayout::Line& line : layout.lines) {
        if (painter.is_visible(line)) painter.draw_background(line);
    }
    // A line is much smaller than a touch target. A tap still chooses one, and the tab has buttons to correct a miss.
    const LineUnderPointer pointer = is_selectable && style.touch_size <= 0
                                         ? line_buttons(style, code, layout, corner)
                                         : line_texts(style, code, layout, corner, is_selectable);
    ImGui::SetCursorScreenPos(corner);
    ImGui::Dummy({layout.width, layout.height});

    for (const CodeLayout::Line& line : layout.lines) {
        if (painter.is_visible(line)) painter.draw_selection(line, pointer.hovered == line.index);
    }
    for (const bool is_bold : {false, true}) {
        const TextStyle text_style(style, kSmall, is_bold ? render::Weight::Bold : render::Weight::Regular);
        for (const CodeLayout::Line& line : layout.lines) {
            if (painter.is_visible(line)) painter.draw_spans(line, is_bold);
        }
    }
    return pointer.pressed;
}

} // namespace app
