#include "app/play/ui/side_panel/why_tab.h"

#include <cmath>
#include <sstream>
#include <string>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/panel_data/why_data.h"
#include "app/play/text/trace_text.h"
#include "app/play/ui/shared/evidence_widgets.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/labels.h"
#include "app/play/ui/shared/scene_view.h"

namespace app {
namespace {

constexpr std::size_t kShortListSize = 7; // rows of a long list that are shown until the user expands it

void gap(const Style& style, float height = 0.5F) {
    ImGui::Dummy({0, style.em * height});
}

void why_heading(const Style& style, std::string_view text) {
    gap(style);
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    text_colored(text, style.theme.muted_text);
}

void why_title(const Style& style, std::string_view text) {
    const TextStyle text_style(style, kTitle, render::Weight::Bold);
    text_wrapped(text, style.theme.text);
}

void why_remark(const Style& style, std::string_view text) {
    const TextStyle text_style(style, kSmall);
    text_wrapped(text, style.theme.muted_text);
}

// While a row is hovered, highlights its subject in the other views.
void highlight(const RowState& row_state, const sim::Target& target, const ViewState& view_state, Actions& actions) {
    if (!row_state.hovered || view_state.hovered == target) return;
    actions.emplace_back(Hover{target, Picture::Side});
}

void reason_rows(const Style& style, const RunContext& context, const AnswerText& answer, Actions& actions) {
    for (std::size_t i = 0; i < answer.reasons.size(); ++i) {
        const ReasonText& reason = answer.reasons[i];
        const std::string id = "###reason_" + std::to_string(i + 1);
        const RowState row_state = evidence_row(
            style, {.number = static_cast<int>(i) + 1, .title = reason.text, .weight = render::Weight::Regular},
            id.c_str());
        if (!reason.target) continue;
        highlight(row_state, *reason.target, context.view_state, actions);
        if (row_state.pressed) actions.emplace_back(Select{*reason.target});
    }
}

// Draws a what-if experiment: the change, its result, and a button that shows it as a branch.
void what_if_row(const Style& style, const TrialResult& trial, std::size_t number, Actions& actions) {
    const float em = style.em;
    const why::Finding& finding = trial.finding;
    const std::string label = style.imgui_label("why.see_it", "see_" + std::to_string(number));
    const float button_width = text_width(style.text("why.see_it")) + ImGui::GetStyle().FramePadding.x * 2 + em * 0.6F;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const float available_width = width - button_width - em * 1.4F;
    float title_height = 0;
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        title_height = wrapped_height(trial.text, available_width);
    }
    const TextStyle small(style, kSmall);
    const float total_height = std::max(title_height, ImGui::GetFrameHeight()) + em * 0.9F;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.AddRectFilled(corner, {corner.x + width, corner.y + total_height}, to_u32(style.theme.leader_fill), em * 0.5F);
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        draw_wrapped({corner.x + em * 0.7F, corner.y + em * 0.45F}, available_width, trial.text, style.theme.text);
    }
    ImGui::SetCursorScreenPos(
        {corner.x + width - button_width, corner.y + (total_height - ImGui::GetFrameHeight()) / 2});
    if (primary_button(style, label.c_str())) {
        actions.emplace_back(ShowVariation{finding.variation, finding.inputs_at, finding.reached});
        ImGui::SetScrollY(0); // the answer at the top changes
    }
    ImGui::SetCursorScreenPos({corner.x, corner.y + total_height});
    ImGui::Dummy({0, em * 0.15F});
}

void what_if_section(const Style& style, const PanelData& data, Actions& actions) {
    if (data.trials_running) {
        why_remark(style, style.text("why.trying"));
        return;
    }
    if (data.trials->empty()) return;
    why_heading(style, style.text("why.what_if"));
    for (std::size_t i = 0; i < data.trials->size(); ++i)
        what_if_row(style, (*data.trials)[i], i + 1, actions);
}

void draw_why_answer(const Style& style, const RunContext& context, const AnswerText& answer, Actions& actions) {
    why_title(style, answer.title);
    std::istringstream details(answer.details);
    for (std::string line; std::getline(details, line);)
        why_remark(style, line);
    gap(style, 0.3F);
    if (!answer.because.empty()) {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_wrapped(answer.because, style.theme.text);
        gap(style, 0.3F);
    }
    reason_rows(style, context, answer, actions);
    if (const auto& tally = answer.tally) {
        majority_tally(style, {tally->counted, raft::majority_of(tally->members.size()), tally->members, tally->label});
    }
    if (!answer.outcome.empty()) {
        gap(style, 0.3F);
        text_wrapped(answer.outcome, style.theme.text);
    }
    what_if_section(style, context.data, actions);
}

void event_section(const Style& style, const ViewState& view_state, std::string_view key,
                   const std::vector<Sentence>& events, const LogClock& clock, Actions& actions) {
    if (events.empty()) return;
    why_heading(style, style.text(key));
    // The list begins with the nearest events; a button shows all of them.
    bool& show_all = *ImGui::GetStateStorage()->GetBoolRef(ImGui::GetID(key.data(), key.data() + key.size()));
    const bool is_short = events.size() <= kShortListSize + 1; // the button would take the space of one row
    const std::size_t count = show_all || is_short ? events.size() : kShortListSize;
    for (std::size_t i = 0; i < count; ++i) {
        const std::string time = clock.brief(events[i].at);
        const std::string id = "###" + std::string(key) + std::to_string(i + 1);
        const EvidenceRow row{.number = static_cast<int>(i) + 1,
                              .title = events[i].title,
                              .right_text = time,
                              .connects_to_next = i + 1 < count};
        const RowState row_state = evidence_row(style, row, id.c_str());
        if (events[i].node < raft::kMaxNodes)
            highlight(row_state, render::NodeTarget{events[i].node}, view_state, actions);
        if (!row_state.pressed) continue;
        actions.emplace_back(GoToEvent{events[i].number});
        actions.emplace_back(ExplainEvent{events[i].number});
    }
    if (is_short) return;
    const std::string text = show_all
                                 ? std::string(style.text("why.fewer"))
                                 : style.catalog.fill("why.more", {{"count", std::to_string(events.size() - count)}});
    if (flat_button(style, (text + "###more_" + std::string(key)).c_str())) show_all = !show_all;
}

void event_view(const Style& style, const ViewState& view_state, const ExplainedEvent& event, const LogClock& clock,
                Actions& actions) {
    why_title(style, event.sentence.title);
    std::string subtitle = clock.full(event.sentence.at);
    if (!event.sentence.citation.empty()) subtitle += " · " + event.sentence.citation;
    why_remark(style, subtitle);
    if (!event.rule.empty()) why_remark(style, event.rule);
    if (!event.sentence.detail.empty()) text_wrapped(event.sentence.detail, style.theme.text);
    if (!event.changes.empty()) {
        why_heading(style, style.text("why.changed"));
        fact_table(style, event.changes);
    }
    event_section(style, view_state, "why.causes", event.causes, clock, actions);
    event_section(style, view_state, "why.effects", event.effects, clock, actions);
}

void question_buttons(const Style& style, const RunContext& context, Actions& actions) {
    const auto& open_questions = context.data.why->suggestions;
    if (open_questions.empty() && !context.view_state.question) return;
    why_heading(style, style.text("why.ask"));
    const TextStyle text_style(style, kSmall);
    if (context.view_state.question && ImGui::Button(style.imgui_label("why.back", "why_back").c_str())) {
        actions.emplace_back(AskWhyNot{});
    }
    for (std::size_t i = 0; i < open_questions.size(); ++i) {
        const std::string label = open_questions[i].text + "###ask_" + std::to_string(i + 1);
        if (ImGui::Button(label.c_str())) actions.emplace_back(AskWhyNot{open_questions[i].claim});
    }
}

} // namespace

void why_tab(const Style& style, const RunContext& context, Actions& actions) {
    const WhyData& why = *context.data.why;
    // Scroll to the top if the question has changed.
    const auto question_count = context.view_state.question_count;
    int& last_question_count = *ImGui::GetStateStorage()->GetIntRef(ImGui::GetID("answer"));
    if (last_question_count != question_count) ImGui::SetScrollY(0);
    last_question_count = question_count;
    const CatalogScope texts(&style.catalog);
    if (why.answer) {
        const SymbolScope symbols(style, context.world);
        draw_why_answer(style, context, *why.answer, actions);
    } else if (why.event) {
        const SymbolScope symbols(style, context.world.node_count());
        event_view(style, context.view_state, *why.event, LogClock(context.world), actions);
    } else {
        text_wrapped(style.text("panel.no_events"), style.theme.muted_text);
    }
    question_buttons(style, context, actions);
    const bool highlighted = context.view_state.hovered && context.view_state.hovered_in == Picture::Side;
    if (highlighted && (!ImGui::IsWindowHovered() || !ImGui::IsAnyItemHovered())) {
        actions.emplace_back(Hover{std::nullopt, Picture::Side});
    }
}

} // namespace app
