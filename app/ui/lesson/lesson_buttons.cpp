#include "app/ui/lesson/lesson_buttons.h"

#include <algorithm>
#include <cmath>

#include "app/text/languages.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

// Widths in em that the last and the first step of a lesson reserve for the step dots, beside their extra buttons.
constexpr float kDotsWidthAtEnd = 12;
constexpr float kDotsWidthAtStart = 8;
constexpr float kMinDotsWidth = 5;

// Returns the width of a button with this text.
float row_button_width(const Style& style, std::string_view key) {
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    return text_width(style.text(key)) + style.em * 1.5F;
}

enum class Arrow { None, Before, After }; // position relative to the text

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
    ImGui::PopStyleColor(3);
    const ImU32 color = ImGui::GetColorU32(to_vec4(primary ? theme.surface : theme.text));
    ImGui::EndDisabled();

    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    const float middle = (min.y + max.y) / 2;
    const float arrow_size = arrow == Arrow::None ? 0 : style.em * 0.5F;
    const float gap = arrow == Arrow::None ? 0 : style.em * 0.5F;
    const float left = (min.x + max.x - text_width(text) - arrow_size - gap) / 2;
    const float text_x = std::round(arrow == Arrow::Before ? left + arrow_size + gap : left);
    const float tip_x = arrow == Arrow::Before ? left : left + text_width(text) + gap + arrow_size;
    const float base_x = arrow == Arrow::Before ? left + arrow_size : tip_x - arrow_size;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddText({text_x, std::round(middle - ImGui::GetTextLineHeight() / 2)}, color, text.data(),
                 text.data() + text.size());
    if (arrow == Arrow::None) return pressed;
    const ImVec2 above{base_x, middle - arrow_size * 0.6F};
    const ImVec2 below{base_x, middle + arrow_size * 0.6F};
    // ImGui smooths the edges only of triangles whose corners are in clockwise order.
    draw.AddTriangleFilled(arrow == Arrow::Before ? below : above, {tip_x, middle},
                           arrow == Arrow::Before ? above : below, color);
    return pressed;
}

// The first step of the first lesson also offers a cluster without a lesson. On a phone that button replaces Back,
// which has no use on the first step.
enum class ClusterOffer { None, BesideBack, InsteadOfBack };

ClusterOffer cluster_offer(const Style& style, const PanelContext& context, const LessonButtonsPlan& plan,
                           float row_width) {
    if (context.lesson->step() > 0 || context.lesson_name != kFirstLesson) return ClusterOffer::None;
    const float remaining = row_width - plan.next_width - plan.gap - row_button_width(style, "lesson.open_cluster");
    if (remaining - plan.back_width - plan.gap >= style.em * kDotsWidthAtStart) return ClusterOffer::BesideBack;
    return remaining >= style.em * kMinDotsWidth ? ClusterOffer::InsteadOfBack : ClusterOffer::None;
}

bool is_finished(const LessonPlayer& lesson) {
    return lesson.is_last_step() && lesson.phase() == LessonPlayer::Phase::Finished;
}

// The button that leads to a comparison is named after it.
std::string continue_text(const Style& style, const LessonPlayer& lesson) {
    const lesson::CompiledLesson& compiled = lesson.lesson();
    const std::size_t next = lesson.step() + 1;
    const bool compares_next = next < compiled.steps.size() && lesson.run_beside() == nullptr &&
                               compiled.episodes[compiled.steps[next].episode].beside.has_value();
    return compares_next ? localized_text(compiled.chapter_of(next).title, style.language)
                         : std::string(style.text("lesson.continue"));
}

// Returns the width left for the dots at the end of a lesson if the Explore button is beside the other buttons.
float dots_width_beside_explore(const Style& style, const LessonButtonsPlan& plan, float row_width) {
    return row_width - plan.total_width() - plan.gap - row_button_width(style, "lesson.explore") - style.em;
}

// On a phone the Explore button replaces Next, which has no use on the last step.
bool explore_instead_of_next(const Style& style, const PanelContext& context, const LessonButtonsPlan& plan,
                             float row_width) {
    return is_finished(*context.lesson) && dots_width_beside_explore(style, plan, row_width) < kMinDotsWidth * style.em;
}

// Returns the width of the rightmost button.
float last_button_width(const Style& style, const PanelContext& context, const LessonButtonsPlan& plan,
                        float row_width) {
    if (!explore_instead_of_next(style, context, plan, row_width)) return plan.next_width;
    return std::max(plan.next_width, row_button_width(style, "lesson.explore"));
}

// Draws the button that opens a cluster without a lesson, with a hint if it fits. `right` is the button's right edge.
void open_cluster_button(const Style& style, float right, float height, const render::Rect& row, Actions& actions) {
    const float width = row_button_width(style, "lesson.open_cluster");
    ImGui::SetCursorScreenPos({right - width, row.y});
    if (row_button(style,
                   {.id = "###open_cluster", .text = style.text("lesson.open_cluster"), .size = {width, height}})) {
        actions.emplace_back(CreateCluster{});
    }
    const std::string_view text = style.text("lesson.live");
    const TextStyle text_style(style, kSmall);
    const float left = right - width - style.em * 0.8F - text_width(text);
    if (left < row.x + style.em * kDotsWidthAtStart) return;
    ImGui::SetCursorScreenPos({left, std::round(row.center().y - ImGui::GetTextLineHeight() / 2)});
    text_colored(text, style.theme.muted_text);
}

void challenge_button(const Style& style, const render::Rect& rect, Actions& actions) {
    ImGui::SetCursorScreenPos({rect.x, rect.y});
    if (row_button(style, {.id = "###lesson_challenge",
                           .text = style.text("lesson.challenge"),
                           .size = {rect.width, rect.height},
                           .primary = true}))
        actions.emplace_back(OpenTask{});
}

// It appears only where the dots of the longest chapter leave space for it.
void hands_button(const Style& style, float right, const render::Rect& row, Actions& actions) {
    constexpr float kDotsWidth = 22; // em
    const float width = row_button_width(style, "hands.title");
    if (right - width < row.x + style.em * kDotsWidth) return;
    ImGui::SetCursorScreenPos({right - width, row.y});
    if (row_button(style, {.id = "###show_of_hands", .text = style.text("hands.title"), .size = {width, row.height}}))
        actions.emplace_back(ShowDialog{Dialog::ShowOfHands});
}

// The first step, the last one and a question need the space for buttons of their own.
float why_button_width(const Style& style, const LessonPlayer& lesson) {
    return lesson.step() == 0 || is_finished(lesson) || lesson.is_asking() ? 0 : row_button_width(style, "why.title");
}

void why_button(const Style& style, const PanelContext& context, const render::Rect& rect, Actions& actions) {
    ImGui::SetCursorScreenPos({rect.x, rect.y});
    if (row_button(style, {.id = "###lesson_why", .text = style.text("why.title"), .size = {rect.width, rect.height}}))
        actions.push_back(context.view_state.is_why_revealed() ? Action(ClosePanel{}) : AskWhyNot{});
}

void explore_button(const Style& style, const render::Rect& rect, bool focus, Actions& actions) {
    ImGui::SetCursorScreenPos({rect.x, rect.y});
    if (focus) ImGui::SetKeyboardFocusHere();
    if (row_button(style, {.id = "###lesson_explore",
                           .text = style.text("lesson.explore"),
                           .size = {rect.width, rect.height},
                           .primary = true})) {
        actions.emplace_back(LeaveLesson{});
    }
    item_tooltip(style, style.text("help.lesson_explore"));
}

} // namespace

float width_for_dots(const Style& style, const PanelContext& context, const LessonButtonsPlan& plan, float row_width) {
    const ClusterOffer offer = cluster_offer(style, context, plan, row_width);
    if (offer == ClusterOffer::InsteadOfBack)
        return row_width - plan.next_width - plan.gap - row_button_width(style, "lesson.open_cluster") - style.em;
    const float last_width = last_button_width(style, context, plan, row_width);
    float max_width = row_width - plan.back_width - plan.gap - last_width -
                      std::max(style.em * 2, why_button_width(style, *context.lesson) + 2 * plan.gap);
    if (offer == ClusterOffer::BesideBack) max_width = std::min(max_width, style.em * kDotsWidthAtStart);
    if (is_finished(*context.lesson) && !explore_instead_of_next(style, context, plan, row_width)) {
        max_width =
            std::min({max_width, style.em * kDotsWidthAtEnd, dots_width_beside_explore(style, plan, row_width)});
    }
    return max_width;
}

LessonButtonsPlan plan_lesson_buttons(const Style& style) {
    const float arrow = style.em;
    const float widest_next =
        std::max(row_button_width(style, "lesson.continue") + arrow, row_button_width(style, "lesson.skip"));
    LessonButtonsPlan plan{.height = std::max(std::round(style.em * 1.72F), style.touch_size),
                           .back_width = std::round(row_button_width(style, "lesson.back") + arrow),
                           .next_width = std::round(std::max(widest_next, style.em * 7)),
                           .gap = std::round(style.em * 0.5F)};
    // The button that returns to the lesson replaces both buttons.
    plan.next_width = std::max(plan.next_width, row_button_width(style, "lesson.return") - plan.back_width - plan.gap);
    return plan;
}

void lesson_buttons(const Style& style, const PanelContext& context, const LessonButtonsPlan& plan,
                    const render::Rect& row, bool focus, Actions& actions) {
    const LessonPlayer& lesson = *context.lesson;
    const bool asking = lesson.phase() == LessonPlayer::Phase::Asking;
    const bool step_ended = lesson.phase() == LessonPlayer::Phase::Finished;
    const bool finished = is_finished(lesson);

    const float last_width = last_button_width(style, context, plan, row.width);
    const render::Rect next{row.right() - last_width, row.y, last_width, plan.height};
    float x = next.x - plan.gap - plan.back_width;
    const ClusterOffer offer = cluster_offer(style, context, plan, row.width);
    // The first lesson ends by offering the first challenge: in the place of Next, or of Back on a phone.
    const bool offers_challenge = finished && context.lesson_name == kFirstLesson;
    if (offer == ClusterOffer::InsteadOfBack) {
        open_cluster_button(style, row.right() - plan.next_width - plan.gap, plan.height, row, actions);
    } else if (offers_challenge && explore_instead_of_next(style, context, plan, row.width)) {
        const float width = row_button_width(style, "lesson.challenge");
        challenge_button(style, {next.x - plan.gap - width, row.y, width, plan.height}, actions);
    } else {
        ImGui::SetCursorScreenPos({x, row.y});
        if (row_button(style, {.id = "###lesson_back",
                               .text = style.text("lesson.back"),
                               .size = {plan.back_width, plan.height},
                               .arrow = Arrow::Before,
                               .enabled = lesson.step() > 0})) {
            actions.emplace_back(LessonBack{});
        }
        item_tooltip(style, style.text("help.lesson_back"));
    }
    if (offer == ClusterOffer::BesideBack) open_cluster_button(style, x - plan.gap, plan.height, row, actions);
    if (explore_instead_of_next(style, context, plan, row.width)) return explore_button(style, next, focus, actions);
    ImGui::SetCursorScreenPos({next.x, next.y});
    // While a question is open, the keyboard focus goes to the first answer instead.
    if (focus && !asking && !finished) ImGui::SetKeyboardFocusHere();
    const std::string next_text = asking ? std::string(style.text("lesson.skip")) : continue_text(style, lesson);
    // The button is highlighted only when the step has ended and the lesson waits for the user.
    if (offers_challenge) {
        challenge_button(style, next, actions);
    } else if (row_button(style, {.id = "###lesson_continue",
                                  .text = next_text,
                                  .size = {plan.next_width, plan.height},
                                  .arrow = asking ? Arrow::None : Arrow::After,
                                  .primary = step_ended && !finished,
                                  .enabled = !finished})) {
        actions.emplace_back(ContinueLesson{});
    }
    item_tooltip(style, style.text(offers_challenge ? "help.practice"
                                   : asking         ? "help.lesson_skip"
                                                    : "help.lesson_continue"));
    if (asking && offer == ClusterOffer::None) hands_button(style, x - plan.gap, row, actions);
    if (const float width = why_button_width(style, lesson); width > 0 && x - plan.gap - width >= row.x)
        why_button(style, context, {x - plan.gap - width, row.y, width, plan.height}, actions);
    if (!finished) return;

    const float explore_width = row_button_width(style, "lesson.explore");
    x -= plan.gap + explore_width;
    explore_button(style, {x, row.y, explore_width, plan.height}, focus, actions);
    const LibraryLesson* next_lesson = context.lessons.after(context.lesson_name);
    if (next_lesson == nullptr) return;
    const std::string text = style.catalog.fill(
        "lesson.next", {{"title", localized_text(next_lesson->title, context.card_languages.first)}});
    const float padding = style.em * 1.5F;
    const std::string short_text = ellipsize(text, x - row.x - style.em * (kDotsWidthAtEnd + 1) - plan.gap - padding);
    if (short_text.size() < 12) return;
    const float next_width = text_width(short_text) + padding;
    ImGui::SetCursorScreenPos({x - plan.gap - next_width, row.y});
    if (row_button(style, {.id = "###lesson_next", .text = short_text, .size = {next_width, plan.height}})) {
        actions.emplace_back(OpenLesson{next_lesson->path, 0});
    }
}

void exploring_row(const Style& style, const LessonButtonsPlan& plan, const render::Rect& row, bool focus,
                   Actions& actions) {
    const float button_x = row.right() - plan.total_width();
    ImGui::SetCursorScreenPos({button_x, row.y});
    if (focus) ImGui::SetKeyboardFocusHere();
    if (row_button(style, {.id = "###lesson_return",
                           .text = style.text("lesson.return"),
                           .size = {plan.total_width(), plan.height},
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
