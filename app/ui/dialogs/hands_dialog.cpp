#include "app/ui/dialogs/hands_dialog.h"

#include <imgui.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "app/lesson/lesson_text.h"
#include "app/ui/shared/dialog_window.h"
#include "app/ui/shared/rich_text.h"
#include "app/ui/shared/widgets.h"

namespace app {
namespace {

constexpr float kWidth = 44; // em
constexpr int kMaxHands = 9999;

} // namespace

// The field for the number of hands, and a bar for their share of the round.
void HandsDialog::draw_bar(const Style& style, std::size_t round, std::size_t choice) {
    int& hands = hands_[round][choice];
    const bool is_current = (round == 1) == has_second_round_;
    ImGui::SetNextItemWidth(style.em * 4);
    ImGui::BeginDisabled(!is_current);
    ImGui::InputInt(("###hands_" + std::to_string(round + 1) + '_' + std::to_string(choice + 1)).c_str(), &hands, 0);
    ImGui::EndDisabled();
    hands = std::clamp(hands, 0, kMaxHands);
    const int total = std::accumulate(hands_[round].begin(), hands_[round].end(), 0);
    const float share = total == 0 ? 0 : static_cast<float>(hands) / static_cast<float>(total);
    ImGui::SameLine();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = std::round(share * (ImGui::GetContentRegionAvail().x - text_width("100 %") - style.em));
    const float inset = std::round(style.em * 0.25F);
    ImGui::GetWindowDrawList()->AddRectFilled(
        {corner.x, corner.y + inset}, {corner.x + std::max(2.0F, width), corner.y + ImGui::GetFrameHeight() - inset},
        to_u32(is_current ? style.theme.accent : style.theme.link), inset);
    ImGui::SetCursorPosX(ImGui::GetCursorPosX() + width + style.em / 2);
    text_colored(total == 0 ? "" : std::to_string(std::lround(100 * share)) + " %", style.theme.text);
}

void HandsDialog::show(const Style& style, const PanelContext& context, Actions& actions) {
    if (context.lesson == nullptr || !context.lesson->is_asking()) return actions.push_back(ShowDialog{Dialog::None});
    const CardBody body = body_of(*context.lesson, style.catalog, context.card_languages);
    const std::string question =
        context.lesson->content().id + std::string(context.lesson->content().question->text.in({}));
    if (std::exchange(question_, question) != question || hands_[0].size() != body.choices.size()) {
        hands_.fill(std::vector<int>(body.choices.size()));
        has_second_round_ = false;
    }
    if (!begin_dialog(style, style.text("hands.title"), "hands_window", kWidth, actions)) return;
    {
        const DialogBody dialog_body(style);
        if (!body.paragraphs.empty())
            text_wrapped(lesson::strip_markup(body.paragraphs.front().text), style.theme.text);
        for (std::size_t choice = 0; choice < body.choices.size(); ++choice) {
            {
                const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
                text_wrapped(body.choices[choice], style.theme.text);
            }
            if (choice == 0 && ImGui::IsWindowAppearing() && style.touch_size <= 0) ImGui::SetKeyboardFocusHere();
            draw_bar(style, 0, choice);
            if (has_second_round_) draw_bar(style, 1, choice);
        }
    }
    if (ImGui::Button(
            style.imgui_label(has_second_round_ ? "hands.first_round" : "hands.second_round", "other_round").c_str()))
        has_second_round_ = !has_second_round_;
    ImGui::SameLine();
    // The lesson goes on with the choice of the class.
    const std::vector<int>& last = hands_[has_second_round_ ? 1 : 0];
    const auto most = std::ranges::max_element(last);
    if (primary_button(style, style.imgui_label("hands.reveal", "accept").c_str(), *most > 0)) {
        actions.emplace_back(ShowDialog{Dialog::None});
        actions.emplace_back(ChooseAnswer{static_cast<std::size_t>(most - last.begin())});
    }
    end_dialog();
}

} // namespace app
