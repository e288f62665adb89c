#include "app/play/ui/lesson/lesson_buttons.h"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "app/framework/text/languages.h"
#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/widgets.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/session/play_overlays.h"
#include "third_party/imgui/outlines.h"

namespace app {
namespace {

// Returns the width of a button with this text.
float row_button_width(const Style& style, std::string_view key) {
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    return text_width(style.text(key)) + style.em * 1.5F;
}

enum class Arrow { None, Before, After, Round }; // the round one, for Replay, is before the text

// Draws an arrow that turns counterclockwise, as the icon for replay does in media players.
void draw_round_arrow(ImDrawList& draw, ImVec2 center, float radius, ImU32 color) {
    constexpr float kTop = -std::numbers::pi_v<float> / 2;
    draw.PathArcTo(center, radius, kTop, kTop + 1.55F * std::numbers::pi_v<float>, 20);
    outlines::path(draw, color, 0.36F * radius);
    const ImVec2 top{center.x + 0.1F * radius, center.y - radius};
    const float size = 0.6F * radius;
    draw.AddTriangleFilled({top.x, top.y + size}, {top.x - 1.3F * size, top.y}, {top.x, top.y - size}, color);
}

// Draws a triangle that points left or right, from `base_x` to `tip_x`.
void draw_straight_arrow(ImDrawList& draw, float base_x, float tip_x, float y, float size, ImU32 color) {
    const ImVec2 above{base_x, y - size * 0.6F};
    const ImVec2 below{base_x, y + size * 0.6F};
    // ImGui smooths the edges only of triangles whose corners are in clockwise order.
    if (tip_x < base_x) {
        draw.AddTriangleFilled(below, {tip_x, y}, above, color);
    } else {
        draw.AddTriangleFilled(above, {tip_x, y}, below, color);
    }
}

float size_of_arrow(const Style& style, Arrow arrow) {
    if (arrow == Arrow::None) return 0;
    return style.em * (arrow == Arrow::Round ? 0.76F : 0.5F);
}

struct RowButton {
    const char* id;
    std::string_view text;
    ImVec2 size;
    Arrow arrow = Arrow::None;
    bool primary = false;
    bool enabled = true;
};

bool row_button(const Style& style, const RowButton& button) {
    const auto& [id, text, button_size, arrow, primary, enabled] = button;
    const render::Theme& theme = style.theme;
    ImGui::BeginDisabled(!enabled);
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(primary ? theme.text : theme.sunken));
    ImGui::PushStyleColor(ImGuiCol_ButtonHovered, to_u32(primary ? theme.muted_text : theme.border));
    ImGui::PushStyleColor(ImGuiCol_ButtonActive, to_u32(primary ? theme.muted_text : theme.border));
    const bool pressed = ImGui::Button(id, button_size);
    name_item(text);
    ImGui::PopStyleColor(3);
    const ImU32 color = ImGui::GetColorU32(to_vec4(primary ? theme.surface : theme.text));
    ImGui::EndDisabled();

    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    const float middle = (min.y + max.y) / 2;
    const float arrow_size = size_of_arrow(style, arrow);
    const float gap = arrow == Arrow::None || text.empty() ? 0 : style.em * 0.5F;
    const float left = (min.x + max.x - text_width(text) - arrow_size - gap) / 2;
    const float text_x = std::round(arrow == Arrow::After ? left : left + arrow_size + gap);
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddText({text_x, std::round(middle - ImGui::GetTextLineHeight() / 2)}, color, text.data(),
                 text.data() + text.size());
    switch (arrow) {
        case Arrow::None: break;
        case Arrow::Round: draw_round_arrow(draw, {left + arrow_size / 2, middle}, arrow_size / 2, color); break;
        case Arrow::Before: draw_straight_arrow(draw, left + arrow_size, left, middle, arrow_size, color); break;
        case Arrow::After: {
            const float tip_x = left + text_width(text) + gap + arrow_size;
            draw_straight_arrow(draw, tip_x - arrow_size, tip_x, middle, arrow_size, color);
            break;
        }
    }
    return pressed;
}

// Returns the label of Next. If the next step begins a comparison, the label is the title of its chapter.
std::string continue_text(const Style& style, const LessonPlayer& lesson) {
    const lesson::CompiledLesson& compiled = lesson.lesson();
    const std::size_t next = lesson.step() + 1;
    const bool compares_next = next < compiled.steps.size() && lesson.run_beside() == nullptr &&
                               compiled.episodes[compiled.steps[next].episode].beside.has_value();
    return compares_next ? localized_text(compiled.chapter_of(next).title, style.language)
                         : std::string(style.text("lesson.continue"));
}

// The one button to the left of Replay.
struct ExtraButton {
    const char* id;
    std::string_view key;
    Action action;
};

std::optional<ExtraButton> extra_button(const Style& style, const RunContext& context, float available_width) {
    constexpr float kMinWidthForClass = 30; // em; a phone has no use for a show of hands
    if (context.is_finished) return ExtraButton{"###lesson_explore", "lesson.explore", LeaveLesson{}};

    const auto fits = [&](std::string_view key) { return row_button_width(style, key) <= available_width; };
    if (context.lesson->is_asking()) {
        if (available_width < kMinWidthForClass * style.em || !fits("hands.title")) return std::nullopt;
        return ExtraButton{"###show_of_hands", "hands.title", ShowDialog{PlayDialog::ShowOfHands}};
    }

    // An introduction and further reading have no event to explain.
    const bool is_introduction = context.lesson->step() == 0;
    const bool is_further_reading = !find_urls(context.lesson->content().text.in({})).empty();
    if (is_introduction || is_further_reading || !fits("why.title")) return std::nullopt;
    const Action toggle_why = context.view_state.is_why_revealed() ? Action(ClosePanel{}) : AskWhyNot{};
    return ExtraButton{"###lesson_why", "why.title", toggle_why};
}

} // namespace

float width_for_dots(const Style& style, const RunContext& context, const LessonButtonsPlan& plan, float row_width) {
    const float width = row_width - plan.total_width() - plan.gap;
    const auto extra = extra_button(style, context, width);
    return width - plan.gap - (extra ? row_button_width(style, extra->key) : 0);
}

LessonButtonsPlan plan_lesson_buttons(const Style& style, float row_width) {
    constexpr float kMinWidthForReplayText = 34; // em
    const float arrow = style.em;
    const float widest_next =
        std::max(row_button_width(style, "lesson.continue") + arrow, row_button_width(style, "lesson.skip"));
    LessonButtonsPlan plan{.height = std::max(std::round(style.em * 1.72F), style.touch_size),
                           .back_width = std::round(row_button_width(style, "lesson.back") + arrow),
                           .next_width = std::round(std::max(widest_next, style.em * 7)),
                           .gap = std::round(style.em * 0.5F)};
    const bool has_replay_text = row_width >= kMinWidthForReplayText * style.em;
    plan.replay_width = has_replay_text ? std::round(row_button_width(style, "lesson.replay") + arrow) : plan.height;
    // The button that returns to the lesson replaces Back and Next.
    plan.next_width = std::max(plan.next_width, row_button_width(style, "lesson.return") - plan.back_width - plan.gap);
    return plan;
}

void lesson_buttons(const Style& style, const RunContext& context, const LessonButtonsPlan& plan,
                    const render::Rect& row, bool focus, Actions& actions) {
    const LessonPlayer& lesson = *context.lesson;
    const auto extra = extra_button(style, context, row.width - plan.total_width() - plan.gap);
    const float extra_width = extra ? row_button_width(style, extra->key) : 0;
    // In a narrow card, the last step's Next gives up some of its width to Explore.
    const float shift = extra ? std::max(0.0F, extra_width + plan.gap + plan.total_width() - row.width) : 0;
    const float replay_x = row.right() - plan.total_width() + shift;
    if (extra) {
        ImGui::SetCursorScreenPos({replay_x - plan.gap - extra_width, row.y});
        if (row_button(style, {extra->id, style.text(extra->key), {extra_width, plan.height}}))
            actions.push_back(extra->action);
        if (context.is_finished) item_tooltip(style, style.text("help.lesson_explore"));
    }
    ImGui::SetCursorScreenPos({replay_x, row.y});
    const RowButton replay{.id = "###lesson_replay",
                           .text = plan.replay_width > plan.height ? style.text("lesson.replay") : "",
                           .size = {plan.replay_width, plan.height},
                           .arrow = Arrow::Round,
                           .enabled = lesson.can_replay()};
    if (row_button(style, replay)) actions.emplace_back(ReplayStep{});
    item_tooltip(style, style.text("help.lesson_replay"));

    ImGui::SetCursorScreenPos({replay_x + plan.replay_width + plan.gap, row.y});
    const RowButton back{.id = "###lesson_back",
                         .text = style.text("lesson.back"),
                         .size = {plan.back_width, plan.height},
                         .arrow = Arrow::Before,
                         .enabled = lesson.step() > 0 || context.window.is_lecture_item};
    if (row_button(style, back))
        actions.push_back(context.window.is_lecture_item ? Action(PreviousInLecture{}) : LessonBack{});
    item_tooltip(style, style.text("help.lesson_back"));

    ImGui::SetCursorScreenPos({row.right() - plan.next_width + shift, row.y});
    const ImVec2 size{plan.next_width - shift, plan.height};
    // While a question is open, the keyboard focus goes to the first answer instead.
    const bool asking = lesson.is_asking();
    if (focus && !asking) ImGui::SetKeyboardFocusHere();
    if (context.is_finished) {
        const std::string_view text = style.text(context.window.next_item != nullptr ? "course.next" : "lesson.done");
        const RowButton next{
            .id = "###lesson_next", .text = text, .size = size, .arrow = Arrow::After, .primary = true};
        if (row_button(style, next)) actions.emplace_back(OpenNextItem{});
        return;
    }
    // The button is highlighted only when the step has ended and the lesson waits for the user.
    const bool waits = lesson.phase() == LessonPlayer::Phase::Finished;
    const std::string text = asking ? std::string(style.text("lesson.skip")) : continue_text(style, lesson);
    if (row_button(style, {"###lesson_continue", text, size, asking ? Arrow::None : Arrow::After, waits}))
        actions.emplace_back(ContinueLesson{});
    item_tooltip(style, style.text(asking ? "help.lesson_skip" : "help.lesson_continue"));
}

void exploring_row(const Style& style, const LessonButtonsPlan& plan, const render::Rect& row, bool focus,
                   Actions& actions) {
    const float width = plan.back_width + plan.gap + plan.next_width;
    const float button_x = row.right() - width;
    ImGui::SetCursorScreenPos({button_x, row.y});
    if (focus) ImGui::SetKeyboardFocusHere();
    if (row_button(style, {.id = "###lesson_return",
                           .text = style.text("lesson.return"),
                           .size = {width, plan.height},
                           .primary = true})) {
        actions.emplace_back(ReturnToLesson{});
    }
    item_tooltip(style, style.text("help.lesson_return"));
    ImGui::SetCursorScreenPos({row.x, std::round(row.center().y - ImGui::GetTextLineHeight() / 2)});
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(style.text("lesson.taken_over"), style.theme.text);
    }
    ImGui::SameLine(0, style.em * 0.6F);
    const float available_width = button_x - style.em - ImGui::GetCursorScreenPos().x;
    // Omit the hint if only one or two words of it would fit.
    constexpr float kMinHintWidth = 12; // em
    const std::string_view hint = style.text("lesson.taken_over_hint");
    if (available_width >= std::min(text_width(hint), style.em * kMinHintWidth))
        text_colored(ellipsize(hint, available_width), style.theme.muted_text);
}

} // namespace app
