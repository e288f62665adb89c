#include "app/play/ui/lesson/lesson_card.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <optional>
#include <span>
#include <utility>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/cards.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/session/run_actions.h"
#include "render/scene/sentence.h"
#include "render/scene/text_layout.h"
#include "third_party/fonts/font_metrics.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

using render::kHugeText;
using render::kLargeText;
using render::kNormalText;
using render::kSmallText;

// In em.
constexpr float kMaxCardWidth = 62;
constexpr float kMaxCardWidthOnProjector = 80; // fewer lines allow larger text
constexpr float kCardPaddingX = 1.3F;
constexpr float kCardPaddingY = 0.75F;
constexpr float kMarginTop = 0.35F; // space between the stage and the card
constexpr float kMarginBottom = 0.85F;
constexpr float kMinChapterWidth = 10;
constexpr float kRowGap = 0.7F;
constexpr float kParagraphGap = 0.3F;
constexpr float kTranslationGap = 0.15F;

// Relative to the size of the card's text.
constexpr float kSecondaryTextScale = 0.84F;
constexpr float kIconWidth = 1.25F;
constexpr float kScrollStep = 1.5F; // about one line

// Text sizes in descending order, each with the fraction of the window's height that the card may use for it.
struct TextSize {
    float em;
    float max_height_fraction;
};
constexpr std::array kTextSizes{TextSize{kHugeText, 0.24F}, TextSize{1.4F, 0.27F}, TextSize{kLargeText, 0.36F},
                                TextSize{1.1F, 0.36F}};

// Returns the fraction of the window's height that the card takes before its text scrolls. A window that holds only a
// few lines of the text must give more.
float height_fraction_before_scrolling(const Style& style, float window_height) {
    constexpr float kMinHeight = 45; // em
    const bool has_few_lines =
        style.presenting || style.touch_size > 0 || style.text_scale > 1 || window_height < kMinHeight * style.em;
    return has_few_lines ? 0.5F : 0.4F;
}

float card_width(const Style& style, float window_width) {
    const float max_width = style.presenting ? kMaxCardWidthOnProjector : kMaxCardWidth;
    return std::round(std::min(window_width - style.em * 1.6F, style.em * max_width));
}

using ParagraphKind = CardParagraph::Kind;

// A verdict's icon stands to the left of its lines. The text says the same, so a screen reader leaves it out.
std::string_view verdict_icon(ParagraphKind kind) {
    if (kind == ParagraphKind::RightAnswer) return "✓";
    return kind == ParagraphKind::WrongAnswer ? "✗" : "";
}

render::Color paragraph_color(ParagraphKind kind, const render::Theme& theme) {
    switch (kind) {
        case ParagraphKind::RightAnswer: return theme.leader_text;
        case ParagraphKind::WrongAnswer: return theme.trouble_text;
        case ParagraphKind::Translation: return theme.muted_text;
        case ParagraphKind::Text:
        case ParagraphKind::PendingAnswer: break;
    }
    return theme.text;
}

float gap_before(const Style& style, const CardParagraph& paragraph) {
    return style.em * (paragraph.kind == ParagraphKind::Translation ? kTranslationGap : kParagraphGap);
}

// `size` is relative to Style::em, here and below.
float indent_of(const Style& style, const CardParagraph& paragraph, float size) {
    return verdict_icon(paragraph.kind).empty() ? 0 : std::round(style.em * size * kIconWidth);
}

render::Paragraph layout_card_paragraph(const Style& style, const CardParagraph& paragraph, float size, float width) {
    const float indent = indent_of(style, paragraph, size);
    if (paragraph.kind == ParagraphKind::Translation || paragraph.kind == ParagraphKind::PendingAnswer)
        size = std::max(size * kSecondaryTextScale, style.presenting ? kNormalText : kSmallText);
    return render::layout_sentence(text_runs(paragraph.text), SymbolScope::nodes(), style.em * size, width - indent);
}

constexpr float kChoiceGap = 0.5F;  // em
constexpr float kDigitSize = 1.15F; // relative to the size of a choice's text

// Choices are as large as their question, and never smaller than ordinary text.
float choice_text_size(float question_size) {
    return std::max(question_size, kNormalText);
}

float choice_width(const Style& style, std::string_view text, float size) {
    const TextStyle text_style(style, choice_text_size(size));
    const float key_cap_size = std::round(style.em * choice_text_size(size) * kDigitSize);
    const float min_width = style.em * 4;
    return std::max(min_width, text_width(text) + key_cap_size + style.em * 1.9F);
}

float choice_height(const Style& style, float size) {
    const TextStyle text_style(style, choice_text_size(size));
    return ImGui::GetFrameHeight();
}

// The positions of the choice buttons, which fill rows from left to right. The last position is for the hint that
// choices can also be clicked on the stage, if there is one.
struct ChoiceLayout {
    std::vector<ImVec2> positions;
    float height = 0;
};

ChoiceLayout layout_choices(const Style& style, const CardBody& body, float size, float width) {
    ChoiceLayout layout;
    if (body.choices.empty()) return layout;
    const float row = choice_height(style, size) + std::round(style.em * kChoiceGap);
    float x = 0;
    float y = std::round(style.em * kRowGap);
    const auto add_item = [&](float item_width) {
        if (x > 0 && x + item_width > width) {
            x = 0;
            y += row;
        }
        layout.positions.push_back({x, y});
        x += item_width + style.em * kChoiceGap;
    };
    for (const std::string& choice : body.choices)
        add_item(choice_width(style, choice, size));
    if (body.has_stage_choices) add_item(text_width(style.text("lesson.on_stage")) + style.em * kChoiceGap);
    layout.height = y + choice_height(style, size);
    return layout;
}

// Computes the positions of all parts from top to bottom. Without `text_height`, the card has only the row of buttons.
LessonCardPlan layout_card(const Style& style, const RunContent& context, float window_width,
                           std::optional<float> text_height) {
    const float em = style.em;
    const float width = card_width(style, window_width);
    LessonCardPlan plan{.card = {std::round((window_width - width) / 2), std::round(em * kMarginTop), width, 0}};
    const float left = plan.card.x + std::round(em * kCardPaddingX);
    const float inner = width - 2 * std::round(em * kCardPaddingX);
    plan.buttons = plan_lesson_buttons(style, inner);
    float y = plan.card.y + std::round(em * kCardPaddingY);
    if (text_height && !context.window.is_lecture_item) {
        const TextStyle text_style(style, kSmall);
        plan.chapter = {left, y, inner, ImGui::GetTextLineHeight()};
        y = plan.chapter.bottom() + std::round(em * kRowGap / 2);
    }
    if (text_height) {
        plan.text = {left, y, inner, *text_height};
        y = plan.text.bottom() + std::round(em * kRowGap / 2);
    }
    plan.row = {left, y, inner, plan.buttons.height};
    plan.card.height = plan.row.bottom() + std::round(em * kCardPaddingY) - plan.card.y;
    plan.height = plan.card.bottom() + std::round(em * kMarginBottom);
    return plan;
}

float body_height(const Style& style, const CardBody& body, float size, float width) {
    float height = 0;
    for (const CardParagraph& paragraph : body.paragraphs) {
        if (height > 0) height += gap_before(style, paragraph);
        height += layout_card_paragraph(style, paragraph, size, width).height();
    }
    return std::ceil(height + layout_choices(style, body, size, width).height);
}

float longest_body_height(const Style& style, std::span<const CardBody> bodies, float size, float width) {
    float longest = 0;
    for (const CardBody& body : bodies)
        longest = std::max(longest, body_height(style, body, size, width));
    return longest;
}

// Returns the largest text size at which every step fits, or else the normal size.
float fitting_text_size(const Style& style, const RunContent& context, std::span<const CardBody> bodies,
                        const CardSpace& space) {
    const LessonCardPlan empty = layout_card(style, context, space.width, 0);
    for (const TextSize& size : kTextSizes) {
        const float max_height = space.height * (space.column ? 1 : size.max_height_fraction) - empty.height;
        const auto fits = [&](const CardBody& body) {
            return body_height(style, body, size.em, empty.text.width) <= max_height;
        };
        if (std::ranges::all_of(bodies, fits)) return size.em;
    }
    return kNormalText;
}

// If enlarged text were fitted into the card, a larger setting could give it a smaller size. So it begins with the size
// that fits at 100 %. From there it grows more slowly than other text, because it is larger already.
float lesson_text_size(const Style& style, const RunContent& context, std::span<const CardBody> bodies,
                       const CardSpace& space) {
    const float scale = style.presenting ? 1 : style.text_scale;
    Style usual = style;
    usual.em = fonts::crisp_em(style.em / scale);
    const TextStyle text_style(usual, kNormal);
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, frame_padding(usual.em, usual.touch_size));
    const float usual_size = fitting_text_size(usual, context, bodies, space);
    ImGui::PopStyleVar();
    constexpr float kGrowthExponent = 0.4F; // 200 % make the text a third larger
    const float size = usual_size * std::pow(scale, kGrowthExponent) / scale;
    return std::max(size, style.touch_size > 0 ? kNormalText : kSmallText);
}

// Draws a ring that shows how much of the step has been played.
void progress_ring(const Style& style, ImVec2 center, float fraction) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float radius = style.em * 0.42F;
    const float width = std::max(1.5F, style.em * 0.17F);
    constexpr float kTop = -std::numbers::pi_v<float> / 2;
    draw.AddCircle(center, radius, to_u32(style.theme.ring_track), 32, width);
    if (fraction <= 0) return;
    draw.PathArcTo(center, radius, kTop, kTop + fraction * 2 * std::numbers::pi_v<float>, 32);
    outlines::path(draw, to_u32(style.theme.accent), width);
}

// Describes what the lesson is waiting for while a step plays.
std::string waiting_text(const Style& style, const RunContext& context) {
    constexpr double kMinExplainedDuration = 1.5; // seconds; shorter steps need no explanation
    const LessonPlayer& lesson = *context.lesson;
    const lesson::CompiledStep& step = lesson.compiled_step();
    if (!context.session.playing()) return std::string(style.text("lesson.paused"));
    if (context.window.is_lecture_item) return {};
    const std::string awaited = localized_text(lesson.content().waits_for, context.card_languages.first);
    if (!awaited.empty() && context.session.now() < step.condition_met_at)
        return style.catalog.fill("lesson.waits_for", {{"what", awaited}});
    const double seconds = static_cast<double>(step.end - step.start) / sim::kSecond / context.session.speed();
    if (seconds < kMinExplainedDuration) return {};
    return style.catalog.fill("lesson.plays_until", {{"time", seconds_text(step.end)}});
}

// Steps are counted within their chapter, because the length of a whole lesson would discourage.
std::string step_number_text(const Style& style, const LessonPlayer& lesson, std::size_t step) {
    return style.catalog.fill("lesson.beat_of",
                              {{"beat", std::to_string(lesson.lesson().steps[step].index_in_chapter + 1)},
                               {"count", std::to_string(lesson.lesson().chapter_of(step).steps.size())}});
}

// Draws a bar along the card's top edge that shows how far the whole lesson has got.
void lesson_progress_bar(const Style& style, const LessonPlayer& lesson, const render::Rect& card, float rounding) {
    const float done = static_cast<float>(lesson.step() + 1) / static_cast<float>(lesson.lesson().steps.size());
    const float thickness = std::max(2.0F, std::round(style.em * 0.2F));
    const float left = card.x + rounding;
    ImGui::GetWindowDrawList()->AddRectFilled({left, card.y},
                                              {left + done * (card.width - 2 * rounding), card.y + thickness},
                                              to_u32(style.theme.accent), thickness / 2);
}

// If the step has a question, the tooltip shows the question, because the text of the step would reveal the answer.
std::string dot_tooltip_text(const Style& style, const RunContext& context, std::size_t step) {
    const lesson::Step& content = context.lesson->lesson().step(step);
    const lesson::Texts& texts = content.question ? content.question->text : content.text;
    return style.catalog.fill("act.part",
                              {{"title", step_number_text(style, *context.lesson, step)},
                               {"detail", lesson::strip_markup(localized_text(texts, context.card_languages.first))}});
}

// Draws the link to the reading page at the right end of a row, and returns the width that it takes. It is too small
// for a finger, so a touch screen has a button in the first step instead.
float reading_link(const Style& style, const render::Rect& row, Actions& actions) {
    constexpr float kMinRowWidth = 26; // em
    if (style.touch_size > 0 || style.presenting || row.width < kMinRowWidth * style.em) return 0;
    const TextStyle text_style(style, kSmall);
    const std::string_view text = style.text("lesson.read");
    const float width = text_width(text);
    const ImVec2 corner{std::round(row.right() - width), row.y};
    ImGui::SetCursorScreenPos(corner);
    if (ImGui::InvisibleButton(style.imgui_label("lesson.read", "lesson_read").c_str(), {width, row.height},
                               ImGuiButtonFlags_EnableNav))
        actions.emplace_back(ReadLesson{});
    if (ImGui::IsItemHovered()) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    const ImU32 color = to_u32(ImGui::IsItemHovered() ? style.theme.text : style.theme.muted_text);
    item_tooltip(style, style.text("help.lesson_read"));
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddText(corner, color, text.data(), text.data() + text.size());
    draw.AddRectFilled({corner.x, row.bottom() - 1}, {corner.x + width, row.bottom()}, color);
    return width + style.em;
}

// Returns the height that the button needs below the text, or 0 if the step has none.
float reading_button_height(const Style& style, const LessonPlayer& lesson) {
    return style.touch_size > 0 && lesson.step() == 0 ? ImGui::GetFrameHeightWithSpacing() : 0;
}

// The button is left out if the text needs the whole card. The menu of the lesson leads to the page too.
void reading_button(const Style& style, const LessonPlayer& lesson, Actions& actions) {
    const float height = reading_button_height(style, lesson);
    if (height <= 0 || ImGui::GetContentRegionAvail().y < height) return;
    ImGui::SetCursorPosY(std::floor(ImGui::GetWindowHeight() - height));
    if (ImGui::Button(style.imgui_label("lesson.read", "lesson_read").c_str())) actions.emplace_back(ReadLesson{});
}

// Draws the chapter's title and the number of the step, and at the right what the lesson is waiting for. A finished
// lesson names the next item of the course instead.
void chapter_row(const Style& style, const RunContext& context, float width) {
    const LessonPlayer& lesson = *context.lesson;
    const std::string_view language = context.card_languages.first;
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float line_height = ImGui::GetTextLineHeight();
    if (context.is_finished && context.window.next_item != nullptr) {
        const std::string next =
            ellipsize(next_item_text(style, context.window.course, *context.window.next_item), width);
        ImGui::SetCursorScreenPos({std::round(corner.x + width - text_width(next)), corner.y});
        text_colored(next, style.theme.text);
        return;
    }
    const auto& chapters = lesson.lesson().lesson.chapters;
    const std::size_t chapter = lesson.compiled_step().chapter;
    std::string title = localized_text(chapters[chapter].title, language);
    if (chapters.size() > 1 && !context.window.is_lecture_item) title = std::to_string(chapter + 1) + "   " + title;
    const std::string counter =
        context.window.is_lecture_item ? "" : "  ·  " + step_number_text(style, lesson, lesson.step());

    float available_width = width;
    const auto draw_right_aligned = [&](const std::string& remark) {
        const TextStyle regular(style, kSmall);
        const std::string text = ellipsize(remark, width * 0.55F);
        available_width -= text_width(text) + style.em * 0.5F;
        ImGui::SetCursorScreenPos({std::round(corner.x + width - text_width(text)), corner.y});
        text_colored(text, style.theme.muted_text);
    };
    if (lesson.is_asking() && std::isfinite(context.seconds_to_answer)) {
        const std::string seconds = std::to_string(std::lround(std::ceil(context.seconds_to_answer)));
        draw_right_aligned(style.catalog.fill("lesson.waits_for_answer", {{"seconds", seconds}}));
    }
    if (lesson.phase() == LessonPlayer::Phase::Playing) {
        const float ring = style.em * 0.5F; // outer radius
        available_width -= ring * 2;
        draw_right_aligned(waiting_text(style, context));
        const lesson::CompiledStep& step = lesson.compiled_step();
        const auto duration = static_cast<float>(std::max<sim::Time>(1, step.end - step.start));
        const float played = std::clamp(static_cast<float>(context.session.now() - step.start) / duration, 0.0F, 1.0F);
        progress_ring(style, {corner.x + available_width + ring, corner.y + line_height / 2}, played);
    }
    ImGui::SetCursorScreenPos(corner);
    // The title is shortened first, because the student needs the counter more.
    const float title_width = std::max(3 * style.em, available_width - style.em - text_width(counter));
    const std::string shortened = ellipsize(ellipsize(title, title_width) + counter, available_width - style.em);
    note_shortened_text(shortened, title + counter);
    text_colored(shortened, style.theme.muted_text);
    mark_text_as(AccessibleNode::Role::Title);
}

// Draws a dot for each step of the chapter. A click on a dot goes to that step.
void step_dots(const Style& style, const RunContext& context, ImVec2 size, Actions& actions) {
    const LessonPlayer& lesson = *context.lesson;
    const float em = style.em;
    const std::size_t first = lesson.lesson().first_step(lesson.compiled_step().chapter);
    const std::size_t count = lesson.lesson().chapter_of(lesson.step()).steps.size();
    const float pitch = std::min(em * 0.92F, size.x / static_cast<float>(count));
    if (pitch < em * 0.2F) return; // the dots would overlap
    const float radius = std::min(em * 0.2F, pitch * 0.32F);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    for (std::size_t i = 0; i < count; ++i) {
        const float x = corner.x + pitch * static_cast<float>(i);
        ImGui::SetCursorScreenPos({x, corner.y});
        const std::string id = "###beat" + std::to_string(i + 1);
        if (ImGui::InvisibleButton(id.c_str(), {pitch, size.y}, ImGuiButtonFlags_EnableNav)) {
            actions.emplace_back(GoToStep{first + i});
        }
        const bool hovered = ImGui::IsItemHovered();
        const bool current = first + i == lesson.step();
        if (AccessibleNode* node = accessible_item()) {
            node->name = step_number_text(style, lesson, first + i);
            node->is_current = current;
        }
        render::Color color = first + i <= lesson.step() ? style.theme.text : style.theme.ring_track;
        if (hovered) color = style.theme.accent;
        // Align the first dot with the text above.
        const ImVec2 center{x + radius, corner.y + size.y / 2};
        draw.AddCircleFilled(center, current || hovered ? radius * 1.5F : radius, to_u32(color), 16);
        item_tooltip(style, hovered ? dot_tooltip_text(style, context, first + i) : std::string());
    }
}

// A button for a choice, with the digit that selects it.
bool choice_button(const Style& style, std::size_t number, const std::string& text, float size) {
    const TextStyle choice_style(style, choice_text_size(size));
    const std::string digit = std::to_string(number);
    const float em = style.em;
    const float key_cap_size = std::round(em * choice_text_size(size) * kDigitSize);
    const float width = choice_width(style, text, size);
    const bool pressed = ImGui::Button(("###choice" + digit).c_str(), {width, 0});
    name_item(text);
    const ImVec2 min = ImGui::GetItemRectMin();
    const float middle = std::round((min.y + ImGui::GetItemRectMax().y) / 2);
    const float left = std::round(min.x + (width - text_width(text) - key_cap_size - em * 0.5F) / 2);
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddText({left + key_cap_size + em * 0.5F, std::round(middle - ImGui::GetTextLineHeight() / 2)},
                 to_u32(style.theme.text), text.c_str());
    draw.AddRectFilled({left, middle - key_cap_size / 2}, {left + key_cap_size, middle + key_cap_size / 2},
                       to_u32(style.theme.surface), em * 0.3F);
    const TextStyle text_style(style, size > kLargeText ? kLargeText : kSmall, render::Weight::SemiBold);
    draw.AddText({std::round(left + (key_cap_size - text_width(digit)) / 2),
                  std::round(middle - ImGui::GetTextLineHeight() / 2)},
                 to_u32(style.theme.text), digit.c_str());
    return pressed;
}

void choice_buttons(const Style& style, const CardBody& body, float size, float width, bool focus, Actions& actions) {
    const AccessibleGroup group(style.text("spoken.choices"));
    const ImVec2 corner = ImGui::GetCursorPos();
    const ChoiceLayout layout = layout_choices(style, body, size, width);
    const auto move_cursor_to = [&](std::size_t i) {
        ImGui::SetCursorPos({corner.x + layout.positions[i].x, corner.y + layout.positions[i].y});
    };
    for (std::size_t i = 0; i < body.choices.size(); ++i) {
        move_cursor_to(i);
        if (focus && i == 0) ImGui::SetKeyboardFocusHere();
        if (choice_button(style, i + 1, body.choices[i], size)) actions.emplace_back(ChooseAnswer{i});
    }
    if (!body.has_stage_choices) return;
    move_cursor_to(body.choices.size());
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + style.em * kChoiceGap);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() +
                         std::round((choice_height(style, size) - ImGui::GetTextLineHeight()) / 2));
    text_colored(style.text("lesson.on_stage"), style.theme.muted_text);
}

void draw_body(const Style& style, const CardBody& body, float size, float width, bool focus, Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    float y = corner.y;
    int links = 0;
    for (const CardParagraph& paragraph : body.paragraphs) {
        if (y > corner.y) y += gap_before(style, paragraph);
        const render::Paragraph lines = layout_card_paragraph(style, paragraph, size, width);
        const render::Color color = paragraph_color(paragraph.kind, style.theme);
        if (const std::string_view icon = verdict_icon(paragraph.kind); !icon.empty()) {
            const TextStyle text_style(style, size, render::Weight::SemiBold);
            const float top = std::round(y + (lines.pitch - ImGui::GetTextLineHeight()) / 2);
            ImGui::GetWindowDrawList()->AddText({corner.x, top}, to_u32(color), icon.data(), icon.data() + icon.size());
        }
        const ImVec2 start{corner.x + indent_of(style, paragraph, size), y};
        draw_paragraph(style, paragraph.text, lines, start, color);
        url_links(style, lines, start, links, actions);
        y += lines.height();
    }
    // Reserve the space: text that was drawn directly has no size for ImGui's layout.
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
    ImGui::Dummy({1, y - corner.y});
    ImGui::PopStyleVar();
    if (body.choices.empty()) return;
    choice_buttons(style, body, size, width, focus, actions);
}

// Draws the text of the step in a window that scrolls if the text is too long. The scrollbar is in the card's padding.
void text_window(const Style& style, const RunContext& context, const LessonCardPlan& plan, bool focus,
                 Actions& actions) {
    const CardBody body = body_of(*context.lesson, style.catalog, context.card_languages);
    // A new text is shown from its beginning, which is where a verdict is.
    const auto text_id = static_cast<int>(ImGui::GetID(body.paragraphs.empty() ? "" : body.paragraphs[0].text.c_str()));
    if (std::exchange(*ImGui::GetStateStorage()->GetIntRef(ImGui::GetID("current_text")), text_id) != text_id)
        ImGui::SetNextWindowScroll({0, 0});
    ImGui::SetCursorPos({plan.text.x, plan.text.y});
    const ImVec2 size{plan.text.width + std::round(style.em), plan.text.height};
    if (ImGui::BeginChild("###lesson_text", size, ImGuiChildFlags_NavFlattened)) {
        const auto lines = static_cast<float>(context.requests.lesson_card_lines);
        if (lines != 0) ImGui::SetScrollY(ImGui::GetScrollY() + lines * kScrollStep * plan.text_size * style.em);
        const SymbolScope symbols = card_symbols(style, context);
        draw_body(style, body, plan.text_size, plan.text.width, focus, actions);
        reading_button(style, *context.lesson, actions);
    }
    ImGui::EndChild();
}

} // namespace

SymbolScope card_symbols(const Style& style, const RunContent& context) {
    if (!context.lesson->lesson().lesson.has_symbols) return {style, 0};
    if (context.lesson->compiled_step().hidden.contains("roles")) return {style, context.world.node_count()};
    return {style, context.world};
}

// Finds the lesson's text size and the height of its longest step, unless `measurement_` has them already.
void LessonCard::measure(const Style& style, const RunContent& context, const CardSpace& space) {
    const Conditions conditions{.em = style.em,
                                .text_scale = style.text_scale,
                                .touch_size = style.touch_size,
                                .presenting = style.presenting,
                                .space = space,
                                .languages = context.card_languages};
    if (measurement_.conditions == conditions) return;
    measurement_.conditions = conditions;
    // The size of the cluster may differ between the steps.
    const SymbolScope symbols(style, context.lesson->lesson().lesson.has_symbols ? raft::kMaxNodes : 0);
    const auto bodies = all_bodies(context.lesson->lesson(), style.catalog, context.card_languages);
    measurement_.text_size = lesson_text_size(style, context, bodies, space);

    const LessonCardPlan empty = layout_card(style, context, space.width, 0);
    const float fraction = space.column ? 1 : height_fraction_before_scrolling(style, space.height);
    const float max_height = std::max(style.em * 2, std::floor(space.height * fraction - empty.height));
    measurement_.body_height =
        std::min(longest_body_height(style, bodies, measurement_.text_size, empty.text.width), max_height);
}

LessonCardPlan LessonCard::plan(const Style& style, const RunContent& context, const CardSpace& space) {
    if (context.lesson->taken_over()) return layout_card(style, context, space.width, std::nullopt);
    measure(style, context, space);
    const float available_height = space.height - layout_card(style, context, space.width, 0).height;
    const float text_height =
        space.column ? std::max(measurement_.body_height, available_height) : measurement_.body_height;
    LessonCardPlan plan = layout_card(style, context, space.width, text_height);
    plan.text_size = measurement_.text_size;
    return plan;
}

void lesson_card(const Style& style, const RunContext& context, const LessonCardPlan& plan, bool focus,
                 Actions& actions) {
    const float rounding = style.em * 0.75F;
    const LessonPlayer& lesson = *context.lesson;
    const ImVec2 corner = ImGui::GetWindowPos();
    const auto on_screen = [&corner](const render::Rect& rect) {
        return render::Rect{corner.x + rect.x, corner.y + rect.y, rect.width, rect.height};
    };
    const render::Rect card = on_screen(plan.card);
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled({card.x, card.y}, {card.right(), card.bottom()}, to_u32(style.theme.surface), rounding);
    outlines::rect(draw, {card.x, card.y}, {card.right(), card.bottom()}, to_u32(style.theme.border), rounding);
    const render::Rect row = on_screen(plan.row);
    if (lesson.taken_over()) {
        exploring_row(style, plan.buttons, row, focus, actions);
        return;
    }
    // A lecture shows its progress in the top bar. The chapter then takes the place of the dots, and leaves its row to
    // the text.
    const bool shows_progress = !context.window.is_lecture_item;
    const float dots_width = width_for_dots(style, context, plan.buttons, row.width);
    if (shows_progress) {
        lesson_progress_bar(style, lesson, card, rounding);
        const float link_width = reading_link(style, on_screen(plan.chapter), actions);
        ImGui::SetCursorPos({plan.chapter.x, plan.chapter.y});
        chapter_row(style, context, plan.chapter.width - link_width);
    } else if (dots_width >= kMinChapterWidth * style.em) {
        ImGui::SetCursorPos({plan.row.x, std::round(plan.row.center().y - ImGui::GetTextLineHeight() / 2)});
        chapter_row(style, context, dots_width);
    }
    text_window(style, context, plan, focus, actions);
    ImGui::SetCursorPos({plan.row.x, plan.row.y});
    if (shows_progress) step_dots(style, context, {dots_width, row.height}, actions);
    lesson_buttons(style, context, plan.buttons, row, focus, actions);
}

} // namespace app
