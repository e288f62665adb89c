#include "app/play/ui/shared/caption_card.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/sentence_symbols.h"
#include "app/framework/ui/widgets.h"
#include "render/scene/sentence.h"

namespace app {
namespace {

// Lengths are in pixels, and the sizes of texts relative to Style::em.
struct CaptionLayout {
    float padding = 0;
    float gap = 0; // between two texts
    float text_width = 0;
    float text_size = kNormal;
    float note_size = kNormal;
    bool has_note = true;
    float spare_height = 0; // negative if the texts do not fit
};

float why_button_width(const Style& style) {
    const TextStyle font(style, kSmall, render::Weight::SemiBold);
    return std::max(std::round(text_width(style.text("why.title")) + 1.2F * style.em), style.touch_size);
}

// The button fills the right end of the current window.
bool why_button(const Style& style) {
    const ImVec2 size{why_button_width(style), ImGui::GetWindowHeight()};
    const ImVec2 corner{ImGui::GetWindowPos().x + ImGui::GetWindowWidth() - size.x, ImGui::GetWindowPos().y};
    ImGui::SetCursorScreenPos(corner);
    const bool is_pressed = ImGui::InvisibleButton("###caption_why", size, ImGuiButtonFlags_EnableNav);
    const TextStyle font(style, kSmall, render::Weight::SemiBold);
    const std::string_view label = style.text("why.title");
    const ImVec2 at{std::round(corner.x + (size.x - text_width(label)) / 2),
                    std::round(corner.y + (size.y - ImGui::GetTextLineHeight()) / 2)};
    draw_wrapped(at, size.x, label, ImGui::IsItemHovered() ? style.theme.text : style.theme.accent);
    return is_pressed;
}

CaptionLayout layout_caption(const Style& style, const Caption& caption, const CaptionCardPlan& plan,
                             bool has_buttons) {
    CaptionLayout layout{.padding = std::round(style.em * (plan.is_compact ? 0.3F : 0.7F))};
    layout.gap = std::round(layout.padding / 2);
    layout.note_size = plan.is_compact && !style.presenting ? kSmall : kNormal;
    const float right_margin = plan.is_subtitle ? why_button_width(style) : 2 * layout.padding;
    layout.text_width = plan.size.x - 2 * layout.padding - right_margin;
    const auto height_of = [&](const std::string& text, float size) {
        if (text.empty()) return 0.0F;
        const auto lines = render::layout_sentence(text_runs(text), SymbolScope::nodes(), style.em * size,
                                                   layout.text_width, CatalogScope::catalog());
        return layout.gap + std::ceil(lines.height());
    };
    float free_height = plan.size.y - 2 * layout.padding + layout.gap;
    if (has_buttons) free_height -= ImGui::GetFrameHeight() + layout.gap;
    const float note_height = height_of(caption.warning.empty() ? caption.note : caption.warning, layout.note_size);
    // On a projector the text keeps its size from step to step. So a short one is not enlarged, and the long one of a
    // challenge loses its note before it shrinks.
    const float largest = plan.is_compact || style.presenting ? kTitle : render::kHugeText;
    const bool may_drop_note = plan.is_subtitle || (style.presenting && caption.warning.empty() && !has_buttons);
    const float wanted_size = plan.is_subtitle ? kNormal : largest;
    layout.has_note = !may_drop_note || height_of(caption.text, wanted_size) + note_height <= free_height;
    if (layout.has_note) free_height -= note_height;

    const float smallest = plan.is_subtitle ? layout.note_size : kNormal;
    for (const float size : {largest, kTitle, (kNormal + kTitle) / 2, kNormal, smallest}) {
        layout.text_size = size;
        layout.spare_height = free_height - height_of(caption.text, size);
        if (layout.spare_height >= 0) break;
    }
    return layout;
}

render::Color caption_tint(const render::Theme& theme, Caption::Tone tone) {
    if (tone == Caption::Tone::Trouble) return theme.trouble;
    if (tone == Caption::Tone::Prompt) return theme.accent;
    return theme.surface;
}

} // namespace

bool caption_card(const Style& style, const Caption& caption, const CaptionCardPlan& plan,
                  const std::function<void()>& draw_buttons) {
    const CatalogScope texts(plan.is_subtitle ? &style.catalog : nullptr); // a challenge may quote its author
    const CaptionLayout layout = layout_caption(style, caption, plan, draw_buttons != nullptr);
    const render::Theme& theme = style.theme;
    const bool is_trouble = caption.tone == Caption::Tone::Trouble;
    const render::Color tint = caption_tint(theme, caption.tone);
    ImGui::PushStyleColor(ImGuiCol_ChildBg, to_u32(render::mixed(tint, theme.surface, 0.1F)));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {2 * layout.padding, plan.is_subtitle ? 0 : layout.padding});
    ImGui::PushStyleVar(ImGuiStyleVar_ChildRounding, style.em * 0.5F);
    ImGui::PushStyleVar(ImGuiStyleVar_ChildBorderSize, 1);
    ImGui::BeginChild("###caption", plan.size, ImGuiChildFlags_Borders | ImGuiChildFlags_NavFlattened,
                      plan.is_subtitle ? ImGuiWindowFlags_NoScrollbar : ImGuiWindowFlags_None);
    ImGui::PopStyleVar(3);
    ImGui::PopStyleColor();
    ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, layout.gap);
    const render::Color plain_color = caption.tone == Caption::Tone::Past ? theme.muted_text : theme.text;
    if (plan.is_subtitle && !caption.text.empty())
        ImGui::SetCursorPosY(std::max(0.0F, layout.padding + std::floor(layout.spare_height / 2)));
    prose(style, caption.warning, theme.trouble_text, layout.note_size, layout.text_width);
    prose(style, caption.text, is_trouble ? theme.trouble_text : plain_color, layout.text_size, layout.text_width);
    if (layout.has_note && caption.warning.empty()) {
        prose(style, caption.note, is_trouble ? theme.trouble_text : theme.muted_text, layout.note_size,
              layout.text_width);
    }
    if (draw_buttons) draw_buttons();
    const bool asks_why = (caption.question || caption.event != 0) && why_button(style);
    ImGui::PopStyleVar();
    ImGui::EndChild();
    return asks_why;
}

} // namespace app
