#include "app/ui/side_panel/why_tab.h"

#include <cmath>
#include <sstream>
#include <string>
#include <utility>

#include "app/panel_data/why_data.h"
#include "app/text/short_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/evidence_row.h"
#include "app/ui/shared/fact_table.h"
#include "app/ui/shared/log_legend.h"
#include "app/ui/shared/majority_tally.h"
#include "app/ui/shared/stage_view.h"
#include "app/ui/shared/wrapped_text.h"
#include "app/ui/side_panel/log_table.h"

namespace app {
namespace {

constexpr std::size_t kShortList = 7; // rows of a long list, until the user asks for all

void gap(const Style& style, float height = 0.5F) {
    ImGui::Dummy({0, style.em * height});
}

void heading(const Style& style, std::string_view words) {
    gap(style);
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    text(words, style.theme.muted_text);
}

void title(const Style& style, std::string_view words) {
    const TextStyle text_style(style, kTitle, render::Weight::Bold);
    text_wrapped(words, style.theme.text);
}

void remark(const Style& style, std::string_view words) {
    const TextStyle text_style(style, kSmall);
    text_wrapped(words, style.theme.muted_text);
}

// While the mouse is on a row, highlight the thing in the pictures that the row is about.
void highlight(const RowState& use, const std::vector<sim::Target>& things, const ViewState& view_state,
               Actions& actions) {
    if (!use.hovered || things.empty() || view_state.hovered == things.front()) return;
    actions.emplace_back(Hover{things.front(), Picture::Side});
}

enum class Shown { All, Unmet, Met };

void conditions(const Style& style, const PanelContext& context, const Answer& answer, Shown shown, Actions& actions) {
    for (std::size_t i = 0; i < answer.conditions.size(); ++i) {
        const ConditionText& one = answer.conditions[i];
        const bool met = one.standing == why::Standing::Met;
        if (shown != Shown::All && met != (shown == Shown::Met)) continue;
        const std::string detail =
            one.detail + (one.detail.empty() || one.citation.empty() ? "" : " · ") + one.citation;
        const std::string id = "###condition_" + std::to_string(i + 1);
        const RowState use = evidence_row(style,
                                          {.number = static_cast<int>(i) + 1,
                                           .title = one.title,
                                           .detail = detail,
                                           .standing = one.standing,
                                           .leads_on = shown == Shown::All && i + 1 < answer.conditions.size()},
                                          id.c_str());
        highlight(use, one.things, context.view_state, actions);
        if (use.pressed && !one.things.empty()) actions.emplace_back(Select{one.things.front()});
    }
}

// A future that was tried: the change, its result, and a button that shows this future.
void tried_future(const Style& style, const TriedFuture& tried, std::size_t number, Actions& actions) {
    const float em = style.em;
    const why::Finding& finding = tried.finding;
    const std::string label = style.imgui_label("why.see_it", "see_" + std::to_string(number));
    const float button = text_width(style.word("why.see_it")) + ImGui::GetStyle().FramePadding.x * 2 + em * 0.6F;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const float room = width - button - em * 1.4F;
    float height = 0;
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        height = wrapped_height(tried.words.title, room);
    }
    const TextStyle small(style, kSmall);
    const float detail = tried.words.detail.empty() ? 0 : wrapped_height(tried.words.detail, room);
    const float total_height = std::max(height + detail, ImGui::GetFrameHeight()) + em * 0.9F;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled(corner, {corner.x + width, corner.y + total_height}, packed(style.theme.leader_fill), em * 0.5F);
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        draw_wrapped({corner.x + em * 0.7F, corner.y + em * 0.45F}, room, tried.words.title, style.theme.text);
    }
    if (detail > 0) {
        draw_wrapped({corner.x + em * 0.7F, corner.y + em * 0.45F + height}, room, tried.words.detail,
                     style.theme.muted_text);
    }
    ImGui::SetCursorScreenPos({corner.x + width - button, corner.y + (total_height - ImGui::GetFrameHeight()) / 2});
    if (primary_button(style, label.c_str())) {
        actions.emplace_back(SeeFuture{finding.variation, finding.act_at, finding.reached});
        ImGui::SetScrollY(0); // there the answer changes
    }
    ImGui::SetCursorScreenPos({corner.x, corner.y + total_height});
    ImGui::Dummy({0, em * 0.15F});
}

// Changes that help have a button. Changes without effect, and what happens without any change, are only texts.
void tried_futures(const Style& style, const PanelData& data, Actions& actions) {
    if (data.tried->empty()) return;
    heading(style, style.word("why.what_if"));
    std::vector<std::string_view> texts;
    for (std::size_t i = 0; i < data.tried->size(); ++i) {
        const TriedFuture& tried = (*data.tried)[i];
        const bool by_itself = tried.finding.kind == why::Finding::Kind::ByItself;
        if (tried.finding.reached && !by_itself) {
            tried_future(style, tried, i + 1, actions);
        } else {
            texts.push_back(tried.words.title);
        }
    }
    for (const std::string_view words : texts)
        remark(style, words);
    if (data.trying) remark(style, style.word("why.trying"));
}

// For claims about entries or logs, the tab also shows all logs.
bool is_about_logs(const why::Claim& claim) {
    return !std::holds_alternative<why::HasLeader>(claim) && !std::holds_alternative<why::IsAnswered>(claim) &&
           !std::holds_alternative<why::Arrives>(claim) && !std::holds_alternative<why::HasSteppedDown>(claim) &&
           !std::holds_alternative<why::SurvivesFailure>(claim);
}

void logs_of_claim(const Style& style, const PanelContext& context, Actions& actions) {
    gap(style);
    const ImVec2 size{ImGui::GetContentRegionAvail().x,
                      std::round(render::least_log_table_height(context.world.node_count(), style.em))};
    const render::View view = view_of(style, context.view_state, context.session.speed());
    log_table(style, context.view_state, {.world = context.world, .view = view, .id = "###why_logs", .size = size},
              actions);
    log_legend(style, context.world, false);
}

void answer_view(const Style& style, const PanelContext& context, const Answer& answer, Actions& actions) {
    title(style, answer.title);
    std::istringstream about(answer.about);
    for (std::string line; std::getline(about, line);)
        remark(style, line);
    gap(style, 0.3F);
    // On a phone only the beginning is in sight: there what is missing comes first.
    constexpr float kLow = 22; // em
    const bool low = ImGui::GetWindowHeight() < kLow * style.em;
    if (low) conditions(style, context, answer, Shown::Unmet, actions);
    if (answer.needed > 0) majority_tally(style, {answer.have, answer.needed, answer.members, answer.majority});
    conditions(style, context, answer, low ? Shown::Met : Shown::All, actions);
    tried_futures(style, context.data, actions);
    if (is_about_logs(*context.view_state.asked)) logs_of_claim(style, context, actions);
}

void sentences(const Style& style, const ViewState& view_state, std::string_view key, const std::vector<Sentence>& all,
               Actions& actions) {
    if (all.empty()) return;
    heading(style, style.word(key));
    // The list begins with the nearest events; a button shows all of them.
    bool& show_all = *ImGui::GetStateStorage()->GetBoolRef(ImGui::GetID(key.data(), key.data() + key.size()));
    const std::size_t count = show_all || all.size() <= kShortList + 1 ? all.size() : kShortList;
    for (std::size_t i = 0; i < count; ++i) {
        const std::string time = seconds_text(all[i].at);
        const std::string id = "###" + std::string(key) + std::to_string(i + 1);
        const RowState use = evidence_row(
            style, {.number = static_cast<int>(i) + 1, .title = all[i].title, .right = time, .leads_on = i + 1 < count},
            id.c_str());
        if (all[i].node < raft::kMaxNodes) highlight(use, {render::NodeTarget{all[i].node}}, view_state, actions);
        if (use.pressed) actions.emplace_back(GoTo{all[i].at});
    }
    if (all.size() <= kShortList + 1) return;
    const std::string words = show_all ? std::string(style.word("why.fewer"))
                                       : style.words.fill("why.more", {{"count", std::to_string(all.size() - count)}});
    if (quiet_button(style, (words + "###more_" + std::string(key)).c_str())) show_all = !show_all;
}

void event_view(const Style& style, const ViewState& view_state, const ExplainedEvent& event, Actions& actions) {
    title(style, event.said.title);
    remark(style, seconds_text(event.said.at) + (event.said.citation.empty() ? "" : " · ") + event.said.citation);
    if (!event.rule.empty()) remark(style, event.rule);
    if (!event.said.detail.empty()) text_wrapped(event.said.detail, style.theme.text);
    if (!event.changes.empty()) {
        heading(style, style.word("why.changed"));
        fact_table(style, event.changes);
    }
    sentences(style, view_state, "why.causes", event.causes, actions);
    sentences(style, view_state, "why.effects", event.effects, actions);
}

void questions(const Style& style, const PanelContext& context, Actions& actions) {
    const auto& open = context.data.why->open;
    if (open.empty() && !context.view_state.asked) return;
    heading(style, style.word("why.ask"));
    const TextStyle text_style(style, kSmall);
    if (context.view_state.asked && ImGui::Button(style.imgui_label("why.back", "why_back").c_str())) {
        actions.emplace_back(AskWhyNot{});
    }
    for (std::size_t i = 0; i < open.size(); ++i) {
        const std::string label = open[i].words + "###ask_" + std::to_string(i + 1);
        if (ImGui::Button(label.c_str())) actions.emplace_back(AskWhyNot{open[i].claim});
    }
}

} // namespace

void why_tab(const Style& style, const PanelContext& context, Actions& actions) {
    const WhyData& why = *context.data.why;
    // Scroll to the top if the question has changed.
    const auto question = context.view_state.questions;
    int& last_question = *ImGui::GetStateStorage()->GetIntRef(ImGui::GetID("answer"));
    if (std::exchange(last_question, question) != question) ImGui::SetScrollY(0);
    if (why.answer) {
        answer_view(style, context, *why.answer, actions);
    } else if (why.event) {
        event_view(style, context.view_state, *why.event, actions);
    } else {
        text_wrapped(style.word("panel.no_events"), style.theme.muted_text);
    }
    questions(style, context, actions);
    const bool highlighted = context.view_state.hovered && context.view_state.hovered_in == Picture::Side;
    if (highlighted && (!ImGui::IsWindowHovered() || !ImGui::IsAnyItemHovered())) {
        actions.emplace_back(Hover{std::nullopt, Picture::Side});
    }
}

} // namespace app
