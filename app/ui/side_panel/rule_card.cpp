#include "app/ui/side_panel/rule_card.h"

#include <algorithm>
#include <array>
#include <string>

#include "app/text/chinese_punctuation.h"
#include "app/text/rule_reason_text.h"
#include "app/text/short_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/wrapped_text.h"

namespace app {
namespace {

// Chapters of lessons in which this rule is switched off.
constexpr std::array<RuleLesson, 5> kLessons{{{raft::Rule::VoteOncePerTerm, "what-must-be-on-disk", 0},
                                              {raft::Rule::CommitOnlyOnMajority, "reading-is-not-harmless", 0},
                                              {raft::Rule::CommitOnlyCurrentTerm, "old-term-commit", 1},
                                              {raft::Rule::ChangeOneAtATime, "why-one-at-a-time", 0},
                                              {raft::Rule::CommitBeforeChange, "why-one-at-a-time", 2}}};

// Buttons that go to the previous and to the next time when the rule was applied. The next one may not be known yet:
// the run then plays on.
void previous_next_buttons(const Style& style, const PanelContext& context, raft::Rule rule, const sim::RuleUse& use,
                           Actions& actions) {
    const auto node = context.view_state.selected_node();
    const float side = std::round(style.em * 1.7F);
    if (icon_button(style, "###rule_previous", Icon::Back, {side, side}, use.count() > 0)) {
        actions.emplace_back(GoBackTo{RuleApplied{rule, node}});
    }
    explain(style, style.word("rules.previous"));
    ImGui::SameLine(0, style.em * 0.3F);
    if (icon_button(style, "###rule_next", Icon::Forward, {side, side})) {
        actions.emplace_back(GoOnTo{RuleApplied{rule, node}});
    }
    explain(style, style.word("rules.next"));
}

std::string never_text(const Style& style, const PanelContext& context) {
    if (const auto node = context.view_state.selected_node()) {
        return style.words.fill("rules.never_at_node", {{"node", node_name(*node, style.words)}});
    }
    return std::string(style.word(context.world.config.told ? "rules.not_told" : "rules.never"));
}

void latest_use(const Style& style, const RulesData::Newest& newest, float room) {
    const TextStyle text_style(style, kSmall);
    const Sentence& said = newest.said;
    text_wrapped(said.title, style.theme.text, room);
    const std::string_view passed = style.word(newest.ignored ? "rules.ignored" : "rules.passed");
    text_wrapped(newest.decided ? std::string_view(said.detail) : passed, style.theme.muted_text, room);
}

void lesson_button(const Style& style, const PanelContext& context, raft::Rule rule, Actions& actions) {
    const RuleLesson rule_lesson = lesson_without(rule);
    const auto& offered = context.lessons.offered();
    const auto lesson = std::ranges::find(offered, rule_lesson.lesson, &LibraryLesson::name);
    if (rule_lesson.lesson.empty() || lesson == offered.end()) return;
    const std::string label =
        style.words.fill("rules.watch", {{"lesson", shown_text(lesson->title, style.language)}}) + "###rule_lesson";
    if (ImGui::Button(label.c_str())) actions.emplace_back(OpenLesson{lesson->path, rule_lesson.chapter});
}

// The same run from the beginning, without the rule, or with it again.
void play_again_button(const Style& style, const sim::Config& config, raft::Rule rule, Actions& actions) {
    if (config.told || !raft::can_be_switched_off(rule)) return;
    const bool off = config.options.switched_off.contains(rule);
    const std::string label = style.imgui_label(off ? "rules.play_with" : "rules.play_without", "play_again");
    if (ImGui::Button(label.c_str())) actions.emplace_back(PlayAgainWith{rule});
}

} // namespace

RuleLesson lesson_without(raft::Rule rule) {
    const auto found = std::ranges::find(kLessons, rule, &RuleLesson::rule);
    return found == kLessons.end() ? RuleLesson{.rule = rule} : *found;
}

void rule_card(const Style& style, const PanelContext& context, raft::Rule rule, const sim::RuleUse& use,
               const std::optional<RulesData::Newest>& newest, Actions& actions) {
    const float em = style.em;
    const render::Theme& theme = style.theme;
    ImGui::Indent(em * 0.7F);
    const float top = ImGui::GetCursorScreenPos().y;
    const float left = ImGui::GetCursorScreenPos().x - em * 0.55F;
    const float room = ImGui::GetContentRegionAvail().x - em * 0.3F;
    const std::string key = rule_key(rule, context.world.config.options);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {em * 0.4F, em * 0.35F});
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.word(key + ".says"), theme.text, room);
        text(citation_of(rule, style.words), theme.follower_text);
    }
    if (context.world.config.options.switched_off.contains(rule)) {
        const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
        const std::string count = std::to_string(use.ignored);
        text_wrapped(use.ignored == 0 ? std::string(style.word("rules.switched_off"))
                                      : style.words.fill("rules.not_kept_to", {{"count", count}}),
                     theme.trouble_text, room);
    }
    ImGui::Dummy({0, em * 0.05F});
    previous_next_buttons(style, context, rule, use, actions);
    ImGui::SameLine(0, em * 0.6F);
    {
        const TextStyle text_style(style, kSmall);
        ImGui::AlignTextToFramePadding();
        text(!newest ? never_text(style, context) : seconds_text(newest->said.at), theme.muted_text);
    }
    if (newest) latest_use(style, *newest, room);
    ImGui::Dummy({0, em * 0.05F});
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(std::string(style.word("rules.without")) + std::string(style.word(key + ".without")), theme.text,
                     room);
    }
    play_again_button(style, context.world.config, rule, actions);
    lesson_button(style, context, rule, actions);
    ImGui::PopStyleVar();
    ImGui::GetWindowDrawList()->AddRectFilled(
        {left, top}, {left + std::max(1.0F, em * 0.12F), ImGui::GetCursorScreenPos().y}, packed(theme.border));
    ImGui::Dummy({0, em * 0.3F});
    ImGui::Unindent(em * 0.7F);
}

} // namespace app
