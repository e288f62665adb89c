#include "app/play/ui/lesson/hands_dialog.h"

#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <numeric>

#include "app/framework/text/text_analysis.h"
#include "app/framework/ui/key_input.h"
#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/lesson/lesson_text.h"
#include "render/scene/sentence.h"

namespace app {
namespace {

// In em.
constexpr float kMinChoiceWidth = 18;
constexpr float kCountFieldWidth = 3.5F;
constexpr float kHandsGap = 0.6F;
constexpr float kColumnGap = 1.8F;

constexpr float kMaxChoicesHeightFraction = 0.5F; // of the window; further choices scroll
constexpr int kMaxHands = 9999;

int reject_all_but_digits(ImGuiInputTextCallbackData* data) {
    return data->EventChar >= '0' && data->EventChar <= '9' ? 0 : 1;
}

} // namespace

// Draws the field for the number of hands between the buttons that change it.
void HandsDialog::draw_counter(const Style& style, std::size_t round, std::size_t choice) {
    int& hands = hands_[round][choice];
    const bool is_current = round == current_round();
    const std::string id = "###hands_" + std::to_string(round + 1) + '_' + std::to_string(choice + 1);
    const float gap = std::round(style.em * 0.2F);
    const auto button = [&](const char* text, int change) {
        ImGui::PushItemFlag(ImGuiItemFlags_NoTabStop, true); // Tab goes from field to field
        ImGui::PushStyleVarX(ImGuiStyleVar_FramePadding, 0);
        const std::string label = text + id + '_' + std::to_string(change);
        if (ImGui::Button(label.c_str(), {ImGui::GetFrameHeight(), 0}))
            hands = std::clamp(hands + change, 0, kMaxHands);
        ImGui::PopStyleVar();
        ImGui::PopItemFlag();
        ImGui::SameLine(0, gap);
    };
    ImGui::BeginDisabled(!is_current);
    button("−", -1);
    const bool is_new_round = is_current && (ImGui::IsWindowAppearing() || has_round_changed_);
    if (is_new_round && choice == 0 && style.touch_size <= 0) focus_next_item();
    ImGui::SetNextItemWidth(style.em * kCountFieldWidth);
    std::string text = std::to_string(hands);
    constexpr ImGuiInputTextFlags kFlags = ImGuiInputTextFlags_CallbackCharFilter | ImGuiInputTextFlags_AutoSelectAll;
    if (ImGui::InputText(id.c_str(), &text, kFlags, reject_all_but_digits)) {
        if (text.empty()) hands = 0;
        std::from_chars(text.data(), text.data() + text.size(), hands);
        hands = std::min(hands, kMaxHands);
    }
    describe_field(text);
    ImGui::SameLine(0, gap);
    button("+", 1);
    button("+5", 5);
    ImGui::EndDisabled();
}

// Draws the choice's share of the round, from the cursor up to the screen coordinate `right`.
void HandsDialog::draw_bar(const Style& style, std::size_t round, std::size_t choice, float right) const {
    const int hands = hands_[round][choice];
    const int total = std::accumulate(hands_[round].begin(), hands_[round].end(), 0);
    const float share = total == 0 ? 0 : static_cast<float>(hands) / static_cast<float>(total);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float max_width = std::max(0.0F, right - corner.x - text_width("100 %") - style.em / 2);
    const float width = std::round(share * max_width);
    const float inset = std::round(style.em * 0.25F);
    ImGui::GetWindowDrawList()->AddRectFilled(
        {corner.x, corner.y + inset}, {corner.x + std::max(2.0F, width), corner.y + ImGui::GetFrameHeight() - inset},
        to_u32(round == current_round() ? style.theme.accent : style.theme.link), inset);
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + width + style.em / 2);
    text_colored(total == 0 ? "" : std::to_string(std::lround(100 * share)) + " %", style.theme.text);
}

void HandsDialog::count_for(const lesson::Step& step) {
    const std::string question = step.id + std::string(step.question->text.in({}));
    if (question_ == question && hands_[0].size() == step.question->choices.size()) return;
    question_ = question;
    hands_.fill(std::vector<int>(step.question->choices.size()));
    has_second_round_ = false;
}

void HandsDialog::switch_round() {
    has_second_round_ = !has_second_round_;
    has_round_changed_ = true;
}

HandsDialog::Plan HandsDialog::plan(const Style& style, const RunContent& context, const CardSpace& space,
                                    const LessonCardPlan& card) {
    const CardBody body = body_of(*context.lesson, style.catalog, context.card_languages);
    const float gap = std::round(style.em * kHandsGap);
    const float inner_width = card.text.width;
    Plan result{.width = inner_width + ImGui::GetStyle().ScrollbarSize,
                .question = body.paragraphs.empty() ? "" : body.paragraphs.front().text,
                .text_size = card.text_size,
                .choices = body.choices};
    {
        const SymbolScope symbols = card_symbols(style, context);
        const render::Paragraph lines = render::layout_sentence(text_runs(result.question), SymbolScope::nodes(),
                                                                style.em * result.text_size, inner_width);
        result.question_height = std::ceil(lines.height()) + gap;
    }
    const auto fitting_columns = static_cast<std::size_t>(inner_width / (style.em * kMinChoiceWidth));
    result.columns = std::clamp<std::size_t>(fitting_columns, 1, body.choices.size());
    result.column_width = std::floor(inner_width / static_cast<float>(result.columns));
    for (const std::string& choice : body.choices) {
        const TextStyle text_style(style, result.text_size, render::Weight::SemiBold);
        result.label_height =
            std::max(result.label_height,
                     wrapped_height(choice, result.column_width - std::round(style.em * kColumnGap)) + gap / 2);
    }
    result.row_height =
        result.label_height + ImGui::GetFrameHeightWithSpacing() * (context.has_second_round ? 2.0F : 1.0F);
    const std::size_t rows = (body.choices.size() + result.columns - 1) / result.columns;
    const float height =
        result.question_height + static_cast<float>(rows) * result.row_height + ImGui::GetFrameHeight() + 3 * gap;
    result.height = std::max(card.height, std::ceil(std::min(height, space.height * kMaxChoicesHeightFraction)));
    return result;
}

void HandsDialog::draw_choices(const Style& style, const Plan& plan) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = plan.column_width - std::round(style.em * kColumnGap);
    for (std::size_t choice = 0; choice < plan.choices.size(); ++choice) {
        const std::size_t row = choice / plan.columns;
        const float x = corner.x + static_cast<float>(choice % plan.columns) * plan.column_width;
        const float y = corner.y + static_cast<float>(row) * plan.row_height;
        {
            const TextStyle text_style(style, plan.text_size, render::Weight::SemiBold);
            draw_wrapped({x, y}, width, plan.choices[choice], style.theme.text);
        }
        for (std::size_t round = 0; round <= current_round(); ++round) {
            const float offset = static_cast<float>(round) * ImGui::GetFrameHeightWithSpacing();
            ImGui::SetCursorScreenPos({x, y + plan.label_height + offset});
            draw_counter(style, round, choice);
            draw_bar(style, round, choice, x + width);
        }
    }
}

void HandsDialog::show(const Style& style, const RunContext& context, const Plan& plan, Actions& actions) {
    claim_remote_keys();
    const float gap = std::round(style.em * kHandsGap);
    const float left = std::round((ImGui::GetWindowWidth() - plan.width + ImGui::GetStyle().ScrollbarSize) / 2);
    const float button_size = ImGui::GetFrameHeight();
    const float buttons_top = plan.height - gap - button_size;
    ImGui::SetCursorPos({left, gap});
    if (ImGui::BeginChild("###hands", {plan.width, buttons_top - 2 * gap}, ImGuiChildFlags_NavFlattened)) {
        {
            const SymbolScope symbols = card_symbols(style, context);
            prose(style, plan.question, style.theme.text, plan.text_size, plan.width - ImGui::GetStyle().ScrollbarSize);
        }
        ImGui::SetCursorPosY(plan.question_height);
        draw_choices(style, plan);
    }
    ImGui::EndChild();
    ImGui::SetCursorPos({left, buttons_top});
    const std::string_view other_round = has_second_round_ ? "hands.first_round" : "hands.second_round";
    has_round_changed_ = false;
    if (ImGui::Button(style.imgui_label(other_round, "other_round").c_str()))
        actions.emplace_back(SwitchRoundOfHands{});
    ImGui::SameLine();
    if (primary_button(style, style.imgui_label("hands.reveal", "accept").c_str()))
        std::ranges::move(reveal(), std::back_inserter(actions));
    ImGui::SetCursorPos({left + plan.width - button_size, buttons_top});
    if (icon_button(style, "###close", Icon::Close, {button_size, button_size}))
        actions.emplace_back(ShowDialog{Dialog::None});
}

Actions HandsDialog::reveal() const {
    const std::vector<int>& hands = hands_[current_round()];
    const auto winner = std::ranges::max_element(hands);
    const bool has_winner = winner != hands.end() && std::ranges::count(hands, *winner) == 1;
    if (!has_winner) return {ShowDialog{Dialog::None}, ContinueLesson{}};
    return {ShowDialog{Dialog::None}, ChooseAnswer{static_cast<std::size_t>(winner - hands.begin())}};
}

} // namespace app
