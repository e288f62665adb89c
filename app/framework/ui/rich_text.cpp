#include "app/framework/ui/rich_text.h"

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <limits>
#include <string>

#include "app/framework/action.h"
#include "app/framework/overlays.h"
#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/style.h"
#include "app/framework/ui/widgets.h"
#include "render/scene/sentence.h"
#include "render/scene/text_layout.h"
#include "third_party/fonts/font_metrics.h"

namespace app {
namespace {

constexpr float kMaxTooltipWidth = 26; // em

float exact_text_width(std::string_view text) {
    return ImGui::GetFont()->CalcTextSizeA(ImGui::GetFontSize(), FLT_MAX, 0, text.data(), text.data() + text.size()).x;
}

bool continues_utf8_character(char byte) {
    return (static_cast<unsigned char>(byte) & 0xC0U) == 0x80U;
}

// Returns the byte offset of the character at distance `x` from the left end of the line.
std::size_t byte_at(std::string_view line, float x) {
    std::size_t at = 0;
    for (std::size_t next = 1; next <= line.size(); ++next) {
        if (next < line.size() && continues_utf8_character(line[next])) continue;
        if (exact_text_width(line.substr(0, next)) > x) return at;
        at = next;
    }
    return at;
}

} // namespace

void GlossaryTooltip::begin_frame(std::string_view language, const render::Catalog& catalog) {
    if (language_ != language) glossary_ = Glossary(catalog);
    language_ = language;
    last_term_ = std::exchange(term_, {});
}

void GlossaryTooltip::track_line(ImVec2 corner, std::string_view line) {
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const float height = ImGui::GetTextLineHeight();
    const bool outside = mouse.y < corner.y || mouse.y >= corner.y + height || mouse.x < corner.x;
    if (outside || mouse.x >= corner.x + exact_text_width(line) || !ImGui::IsWindowHovered()) return;
    const auto found = glossary_.term_at(line, byte_at(line, mouse.x - corner.x));
    if (!found) return;
    term_ = found->term->id;
    const float left = exact_text_width(line.substr(0, found->first));
    anchor_ = {corner.x + left, corner.y, exact_text_width(line.substr(found->first, found->size)), height};
    // In a narrow panel the tooltip is beside the whole panel, so that it does not cover the rest of the sentence.
    const float panel_width = ImGui::GetWindowWidth();
    if (panel_width < ImGui::GetIO().DisplaySize.x / 2)
        anchor_ = {ImGui::GetWindowPos().x, corner.y, panel_width, height};
}

void GlossaryTooltip::show(const Style& style) {
    if (term_ != last_term_) hover_seconds_ = 0;
    if (term_.empty() || hover_seconds_ < kHoverDelay || ImGui::IsAnyMouseDown()) return;
    set_next_window_beside(style, anchor_);
    push_popup_style(style);
    if (ImGui::BeginTooltip()) {
        const Term* term = nullptr;
        for (const Term& candidate : glossary_.all()) {
            if (candidate.id == term_) term = &candidate;
        }
        {
            const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
            text_colored(term->forms.front(), style.theme.text);
        }
        {
            const TextStyle text_style(style, kSmall);
            text_wrapped(style.text("term." + term_ + ".means"), style.theme.text, style.em * kMaxTooltipWidth);
        }
        ImGui::EndTooltip();
    }
    pop_popup_style();
}

double GlossaryTooltip::seconds_until_change() const {
    const bool pending = !term_.empty() && hover_seconds_ < kHoverDelay;
    return pending ? kHoverDelay - hover_seconds_ : std::numeric_limits<double>::infinity();
}

namespace {

// Calls GlossaryTooltip::track_line for the current ImGui context.
void track_terms(ImVec2 corner, std::string_view line) {
    if (TextState* state = current_text_state()) state->glossary.track_line(corner, line);
}

render::Paragraph layout_in_current_font(std::string_view text, float width, const render::SentenceNodes& nodes) {
    constexpr float kPitchWithSymbols = 1.42F; // em
    const float em = ImGui::GetFontSize() / fonts::kLineHeight;
    // text_width() rounds up; with many pieces the error would add up.
    const auto exact_width = [em](const render::TextRun& run) {
        return run.symbol == render::Mention::Kind::None ? exact_text_width(run.text) : render::symbol_advance(run, em);
    };
    render::Paragraph paragraph = render::layout_paragraph(
        render::with_symbols({{text}}, nodes, CatalogScope::catalog()), em, width, exact_width);
    paragraph.pitch = nodes.count > 0 ? std::round(kPitchWithSymbols * em) : ImGui::GetTextLineHeight();
    return paragraph;
}

void draw_in_current_font(const render::Paragraph& paragraph, ImVec2 corner, render::Color color) {
    const float top = corner.y + std::round((paragraph.pitch - ImGui::GetTextLineHeight()) / 2);
    for (const render::Paragraph::Piece& piece : paragraph.pieces) {
        if (piece.symbol != render::Mention::Kind::None) continue;
        const ImVec2 at{corner.x + std::round(piece.x), top + static_cast<float>(piece.line) * paragraph.pitch};
        ImGui::GetWindowDrawList()->AddText(at, to_u32(color), piece.text.data(),
                                            piece.text.data() + piece.text.size());
        track_terms(at, piece.text);
    }
    SymbolScope::draw(paragraph, corner);
}

} // namespace

void TextState::begin_frame(std::string_view language, const render::Catalog& catalog) {
    glossary.begin_frame(language, catalog);
    symbols.last_hovered = std::exchange(symbols.hovered, std::nullopt);
    ImGui::GetIO().UserData = this;
}

TextState* current_text_state() {
    return ImGui::GetCurrentContext() == nullptr ? nullptr : static_cast<TextState*>(ImGui::GetIO().UserData);
}

std::vector<std::string_view> wrapped_lines(std::string_view text, float width) {
    const render::Paragraph paragraph = layout_in_current_font(text, width, {});
    std::vector<std::string_view> lines;
    lines.reserve(paragraph.pieces.size());
    for (const render::Paragraph::Piece& piece : paragraph.pieces)
        lines.push_back(piece.text);
    return lines;
}

float wrapped_height(std::string_view text, float width) {
    return layout_in_current_font(text, width, SymbolScope::nodes()).height();
}

void draw_wrapped(ImVec2 corner, float width, std::string_view text, render::Color color) {
    const render::Paragraph paragraph = layout_in_current_font(text, width, SymbolScope::nodes());
    draw_in_current_font(paragraph, corner, color);
    accessible_text(text, {corner.x, corner.y, width, paragraph.height()});
}

void text_wrapped(std::string_view text, render::Color color) {
    text_wrapped(text, color, ImGui::GetContentRegionAvail().x);
}

void text_wrapped(std::string_view text, render::Color color, float width) {
    if (const render::SentenceNodes nodes = SymbolScope::nodes(); nodes.count > 0) {
        const render::Paragraph paragraph = layout_in_current_font(text, width, nodes);
        draw_in_current_font(paragraph, ImGui::GetCursorScreenPos(), color);
        ImGui::Dummy({width, paragraph.height()});
        accessible_text(text, item_rect());
        return;
    }
    const auto lines = wrapped_lines(text, width);
    // One ImGui item without spacing between its lines.
    ImGui::BeginGroup();
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {ImGui::GetStyle().ItemSpacing.x, 0});
    for (const std::string_view line : lines) {
        track_terms(ImGui::GetCursorScreenPos(), line);
        text_line(line, color);
    }
    ImGui::PopStyleVar();
    ImGui::EndGroup();
    accessible_text(text, item_rect());
}

void draw_paragraph(const Style& style, std::string_view markup, const render::Paragraph& paragraph, ImVec2 corner,
                    render::Color color) {
    if (collects_accessibility()) {
        accessible_text(lesson::strip_markup(markup),
                        {corner.x, corner.y, ImGui::GetContentRegionAvail().x, paragraph.height()});
    }
    render::Scene scene;
    render::write(scene, paragraph, {0, 0}, color);
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    SymbolScope::draw(paragraph, corner);
}

void url_links(const Style& style, const render::Paragraph& paragraph, ImVec2 corner, int& count, Actions& actions) {
    const ImVec2 cursor = ImGui::GetCursorScreenPos();
    for (const render::Paragraph::Piece& piece : paragraph.pieces) {
        const render::Weight weight = piece.strong ? render::Weight::SemiBold : render::Weight::Regular;
        for (const std::string_view url : find_urls(piece.text)) {
            const auto offset = static_cast<std::size_t>(url.data() - piece.text.data());
            const float left =
                corner.x + piece.x + render::text_width(piece.text.substr(0, offset), paragraph.size, weight);
            const float width = render::text_width(url, paragraph.size, weight);
            const float top = corner.y + static_cast<float>(piece.line) * paragraph.pitch;
            ImGui::SetCursorScreenPos({left, top});
            ++count;
            const std::string id = "###address" + std::to_string(count);
            if (ImGui::InvisibleButton(id.c_str(), {width, paragraph.pitch}, ImGuiButtonFlags_EnableNav)) {
                actions.emplace_back(OpenUrl{std::string(url)});
            }
            if (AccessibleNode* node = accessible_item()) {
                node->role = AccessibleNode::Role::Link;
                node->name = url;
            }
            const bool hovered = ImGui::IsItemHovered();
            if (hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
            const float thickness = std::max(1.0F, std::round(style.em * (hovered ? 0.13F : 0.07F)));
            const float bottom = std::round(top + paragraph.pitch * 0.84F);
            ImGui::GetWindowDrawList()->AddRectFilled({left, bottom}, {left + width, bottom + thickness},
                                                      to_u32(style.theme.accent));
            item_tooltip(style, style.text("help.address"));
        }
    }
    ImGui::SetCursorScreenPos(cursor);
}

} // namespace app
