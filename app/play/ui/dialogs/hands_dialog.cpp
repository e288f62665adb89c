#include "app/play/ui/dialogs/hands_dialog.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/lesson/lesson_text.h"

namespace app {
namespace {

// In em.
constexpr float kMaxWidth = 62;
constexpr float kMinChoiceWidth = 10;
constexpr float kCountFieldWidth = 3.5F;
constexpr float kGap = 0.6F;

constexpr float kMaxChoicesHeightFraction = 0.42F; // of the window; further choices scroll
constexpr int kMaxHands = 9999;

} // namespace

// Draws the field for the number of hands, and a bar for their share of the round.
void HandsDialog::draw_bar(const Style& style, std::size_t round, std::size_t choice, float available_width) {
    int& hands = hands_[round][choice];
    const bool is_current = round == current_round();
    const bool is_new_round = is_current && (ImGui::IsWindowAppearing() || has_round_changed_);
    if (is_new_round && choice == 0 && style.touch_size <= 0) focus_next_item();
    ImGui::SetNextItemWidth(style.em * kCountFieldWidth);
    ImGui::BeginDisabled(!is_current);
    const std::string id = "###hands_" + std::to_string(round + 1) + '_' + std::to_string(choice + 1);
    ImGui::InputInt(id.c_str(), &hands, 0);
    describe_field(std::to_string(hands));
    ImGui::EndDisabled();
    hands = std::clamp(hands, 0, kMaxHands);
    const int total = std::accumulate(hands_[round].begin(), hands_[round].end(), 0);
    const float share = total == 0 ? 0 : static_cast<float>(hands) / static_cast<float>(total);
    ImGui::SameLine();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float max_width = available_width - text_width("100 %") - style.em * (kCountFieldWidth + 1);
    const float width = std::round(share * max_width);
    const float inset = std::round(style.em * 0.25F);
    ImGui::GetWindowDrawList()->AddRectFilled(
        {corner.x, corner.y + inset}, {corner.x + std::max(2.0F, width), corner.y + ImGui::GetFrameHeight() - inset},
        to_u32(is_current ? style.theme.accent : style.theme.link), inset);
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + width + style.em / 2);
    text_colored(total == 0 ? "" : std::to_string(std::lround(100 * share)) + " %", style.theme.text);
}

HandsDialog::Plan HandsDialog::plan(const Style& style, const RunContext& context, ImVec2 space, bool is_column) {
    const CardBody body = body_of(*context.lesson, style.catalog, context.card_languages);
    const std::string question =
        context.lesson->content().id + std::string(context.lesson->content().question->text.in({}));
    if (question_ != question || hands_[0].size() != body.choices.size()) {
        question_ = question;
        hands_.fill(std::vector<int>(body.choices.size()));
        has_second_round_ = false;
    }
    const float gap = std::round(style.em * kGap);
    Plan result{.width = std::min(space.x - 2 * gap, std::round(style.em * kMaxWidth)),
                .question = body.paragraphs.empty() ? "" : lesson::strip_markup(body.paragraphs.front().text),
                .choices = body.choices};
    const float inner_width = result.width - ImGui::GetStyle().ScrollbarSize;
    result.question_height = wrapped_height(result.question, inner_width - ImGui::GetFrameHeight()) + gap;
    const auto fitting_columns = static_cast<std::size_t>(inner_width / (style.em * kMinChoiceWidth));
    result.columns = std::clamp<std::size_t>(fitting_columns, 1, body.choices.size());
    result.column_width = std::floor(inner_width / static_cast<float>(result.columns));
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    for (const std::string& choice : body.choices) {
        result.label_height =
            std::max(result.label_height, wrapped_height(choice, result.column_width - gap) + gap / 2);
    }
    result.row_height = result.label_height + ImGui::GetFrameHeightWithSpacing() * (has_second_round_ ? 2.0F : 1.0F);
    const std::size_t rows = (body.choices.size() + result.columns - 1) / result.columns;
    const float height =
        result.question_height + static_cast<float>(rows) * result.row_height + ImGui::GetFrameHeight() + 3 * gap;
    result.height = is_column ? space.y : std::ceil(std::min(height, space.y * kMaxChoicesHeightFraction));
    return result;
}

void HandsDialog::draw_choices(const Style& style, const Plan& plan) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = plan.column_width - std::round(style.em * kGap);
    draw_wrapped(corner, plan.width - ImGui::GetStyle().ScrollbarSize - ImGui::GetFrameHeight(), plan.question,
                 style.theme.text);
    for (std::size_t choice = 0; choice < plan.choices.size(); ++choice) {
        const std::size_t row = choice / plan.columns;
        const float x = corner.x + static_cast<float>(choice % plan.columns) * plan.column_width;
        const float y = corner.y + plan.question_height + static_cast<float>(row) * plan.row_height;
        {
            const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
            draw_wrapped({x, y}, width, plan.choices[choice], style.theme.text);
        }
        ImGui::SetCursorScreenPos({x, y + plan.label_height});
        draw_bar(style, 0, choice, width);
        if (!has_second_round_) continue;
        ImGui::SetCursorScreenPos({x, y + plan.label_height + ImGui::GetFrameHeightWithSpacing()});
        draw_bar(style, 1, choice, width);
    }
}

void HandsDialog::show(const Style& style, const Plan& plan, Actions& actions) {
    const float gap = std::round(style.em * kGap);
    const float left = std::round((ImGui::GetWindowWidth() - plan.width) / 2);
    const float button_size = ImGui::GetFrameHeight();
    const float buttons_top = plan.height - gap - button_size;
    ImGui::SetCursorPos({left, gap});
    if (ImGui::BeginChild("###hands", {plan.width, buttons_top - 2 * gap}, ImGuiChildFlags_NavFlattened)) {
        draw_choices(style, plan);
        ImGui::SetCursorPos({plan.width - ImGui::GetStyle().ScrollbarSize - button_size, 0});
        if (icon_button(style, "###close", Icon::Close, {button_size, button_size}))
            actions.emplace_back(ShowDialog{Dialog::None});
    }
    ImGui::EndChild();
    ImGui::SetCursorPos({left, buttons_top});
    const std::string_view other_round = has_second_round_ ? "hands.first_round" : "hands.second_round";
    has_round_changed_ = ImGui::Button(style.imgui_label(other_round, "other_round").c_str());
    if (has_round_changed_) has_second_round_ = !has_second_round_;
    ImGui::SameLine();
    // The lesson goes on with the choice of the class.
    const std::vector<int>& hands = hands_[current_round()];
    const auto winner = std::ranges::max_element(hands);
    if (primary_button(style, style.imgui_label("hands.reveal", "accept").c_str(), *winner > 0)) {
        actions.emplace_back(ShowDialog{Dialog::None});
        actions.emplace_back(ChooseAnswer{static_cast<std::size_t>(winner - hands.begin())});
    }
}

} // namespace app
