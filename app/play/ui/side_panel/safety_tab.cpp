#include "app/play/ui/side_panel/safety_tab.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/text/rule_reason_text.h"
#include "app/play/text/safety_text.h"
#include "app/play/text/trace_text.h"
#include "app/play/text/wrong_step_text.h"
#include "app/play/ui/shared/evidence_widgets.h"
#include "app/play/ui/shared/safety_summary.h"
#include "app/play/ui/shared/scene_view.h"
#include "raft/sim/capabilities.h"
#include "render/figures/quorum_picture.h"

namespace app {
namespace {

using check::Property;

constexpr float kIndent = 1.25F; // em; aligns the text after the icon

std::string property_id(Property property, std::string_view prefix) {
    return "###" + std::string(prefix) + "_" + std::string(check::id_of(property));
}

std::string_view spoken_status_key(check::Status status) {
    switch (status) {
        case check::Status::Holds: return "spoken.holds";
        case check::Status::Violated: return "spoken.violated";
        case check::Status::Unknown: break;
    }
    return "spoken.unknown";
}

// Draws the icon and the name of the property. A click expands or collapses its details.
void property_header(const Style& style, Property property, check::Status status, Actions& actions) {
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float line_height = ImGui::GetTextLineHeight();
    const ImVec2 size{ImGui::GetContentRegionAvail().x,
                      std::max(std::round(line_height + style.em * 0.25F), style.touch_size)};
    if (ImGui::InvisibleButton(property_id(property, "property").c_str(), size, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(TogglePropertyExpanded{property});
    }
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    if (ImGui::IsItemHovered()) {
        draw.AddRectFilled(corner, {corner.x + size.x, corner.y + size.y}, to_u32(style.theme.sunken), style.em * 0.3F);
    }
    const std::string_view icon = icon_of(status);
    const std::string_view name = style.text("safety." + std::string(check::id_of(property)));
    name_item(std::string(name).append(": ").append(style.text(spoken_status_key(status))));
    const ImU32 color = to_u32(color_of(style, status));
    const float y = corner.y + std::floor((size.y - line_height) / 2);
    draw.AddText({corner.x, y}, color, icon.data(), icon.data() + icon.size());
    draw.AddText({corner.x + style.em * kIndent, y}, color, name.data(), name.data() + name.size());
}

// One of the facts of a contradiction, with the number that marks it on the stage.
struct Fact {
    int number = 1;
    std::string text;
    sim::Position position;
    std::optional<render::Target> target;
};

// The user may have crashed the node at the very time of the fact, which is visible only before that.
sim::Position position_of_fact(const history::History& history, const why::Contradiction::Side& side) {
    std::uint64_t last_step = 0;
    for (const history::RecordedEvent& event : history.events(side.at, side.at)) {
        if (event.record.node != side.node) continue;
        if (event.record.kind == history::Record::Kind::NodeEvent) last_step = event.number();
        if (event.record.is_input<sim::Kill>() && last_step != 0) return history.position_of(last_step);
    }
    return side.at;
}

Fact fact_of(int number, std::string text, const why::Contradiction::Side& side, const history::History& history) {
    Fact fact{number, std::move(text), position_of_fact(history, side), std::nullopt};
    if (side.node < raft::kMaxNodes) {
        fact.target = side.index != 0 ? render::Target(render::EntryTarget{side.node, side.index})
                                      : render::Target(render::NodeTarget{side.node});
    }
    return fact;
}

// A click goes to the position of the fact and selects its target.
void fact_button(const Style& style, const std::string& id, const Fact& fact, Actions& actions) {
    if (fact.number == 1) ImGui::Dummy({0, style.em * 0.2F});
    const std::string time = seconds_text(fact.position.at);
    const EvidenceRow row{.number = fact.number,
                          .title = fact.text,
                          .right_text = time,
                          .weight = render::Weight::Regular,
                          .is_violation = true};
    if (!evidence_row(style, row, id.c_str()).pressed) return;
    actions.emplace_back(GoTo{fact.position});
    if (fact.target) actions.emplace_back(Select{fact.target});
}

void contradiction_view(const Style& style, const check::Violation& violation, const why::Contradiction& sides,
                        const history::History& history, Actions& actions) {
    const ContradictionText text = text_of(violation, style.catalog);
    fact_button(style, property_id(violation.property, "first"), fact_of(1, text.first, sides.first, history), actions);
    fact_button(style, property_id(violation.property, "second"), fact_of(2, text.second, sides.second, history),
                actions);
}

void contradiction_view(const Style& style, const why::WrongAnswer& wrong, Actions& actions) {
    const ContradictionText text = text_of(wrong, style.catalog);
    if (wrong.earlier) {
        fact_button(style, "###first_linearizable",
                    {1, text.first, wrong.earlier->at, render::ClientTarget{wrong.earlier->client}}, actions);
    }
    fact_button(style, "###second_linearizable",
                {wrong.earlier ? 2 : 1, text.second, wrong.answer.at, render::ClientTarget{wrong.answer.client}},
                actions);
}

// Shows whether the clients' history is linearizable. The five properties are about the nodes; together they provide
// this guarantee.
void linearizability_section(const Style& style, const RunContext& context, check::Status status, Actions& actions) {
    const why::ClientsVerdict& clients = context.data.safety->clients;
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const std::string_view icon = icon_of(status);
        ImGui::GetWindowDrawList()->AddText(corner, to_u32(color_of(style, status)), icon.data(),
                                            icon.data() + icon.size());
        ImGui::Indent(style.em * kIndent);
        text_colored(style.text("safety.linearizable"), color_of(style, status));
    }
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.text("safety.linearizable.means"), style.theme.muted_text);
    const why::WrongAnswer* wrong = context.session.wrong_answer();
    if (status == check::Status::Violated && wrong != nullptr) {
        contradiction_view(style, *wrong, actions);
    } else if (status == check::Status::Holds) {
        text_wrapped(text_of(clients, style.catalog), style.theme.text);
    } else {
        text_wrapped(unjudged_answers_text(context.world, style.catalog), style.theme.text);
    }
    ImGui::Unindent(style.em * kIndent);
    ImGui::Dummy({0, style.em * 0.45F});
}

// Shows the voters and the nodes that had stored the committed entry: two majorities always have a node in common.
void quorum_picture(const Style& style, const RunContext& context, Property property, const why::Win& win) {
    if (win.voters.empty() || context.world.node_count() == 1) return;
    std::vector<render::QuorumRow> rows;
    if (property == Property::LeaderCompleteness && win.commit_index > 0) {
        rows.push_back(
            {style.catalog.fill("safety.had_entry", {{"index", std::to_string(win.commit_index)}}), win.stored_on});
    }
    rows.push_back(
        {style.catalog.fill("safety.voted_for", {{"leader", node_name(win.leader, style.catalog)}}), win.voters});
    ImGui::Dummy({0, style.em * 0.15F});
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size{ImGui::GetContentRegionAvail().x, std::round(render::quorum_height(rows.size(), style.em))};
    const render::View view = view_of(style, context.view_state, context.session.speed());
    const render::Scene scene = render::quorum_picture(rows, context.world.node_count(), view, {0, 0, size.x, size.y});
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::Dummy(size);
}

// Buttons for the rules that guarantee the property. A click shows the rule in the Code tab.
void rule_buttons(const Style& style, const RunContext& context, Property property, Actions& actions) {
    const raft::RuleSet rules = why::guards_of(property, context.world);
    const TextStyle text_style(style, kSmall);
    if (rules.empty()) return;
    text_colored(style.text("safety.rests_on"), style.theme.muted_text);
    const float padding_y = style.touch_size > 0 ? ImGui::GetStyle().FramePadding.y : style.em * 0.1F;
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {style.em * 0.5F, padding_y});
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!rules.contains(rule.rule)) continue;
        const bool disabled = context.world.config.options.disabled_rules.contains(rule.rule);
        std::string label(style.text(rule_key(rule.rule)));
        if (disabled) label += " · " + std::string(style.text("rules.off"));
        label = ellipsize(label, ImGui::GetContentRegionAvail().x - 2 * ImGui::GetStyle().FramePadding.x);
        label += "###guard_" + std::string(rule.id);
        if (!flat_button(style, label.c_str())) continue;
        actions.emplace_back(ShowTab{Tab::Code});
        actions.emplace_back(ExpandCodeLine{"", rule.rule});
    }
    ImGui::PopStyleVar();
}

// An imported trace is checked against more invariants than those of Figure 3. Only the violated ones are shown.
void other_violations(const Style& style, const RunContext& context, Actions& actions) {
    for (const check::Violation* violation : context.session.past().history().first_violations()) {
        if (check::is_in_figure_3(violation->property) || violation->at > context.session.now()) continue;
        {
            const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
            const std::string name(style.text("safety." + std::string(check::id_of(*violation))));
            text_colored("✗ " + name, style.theme.trouble_text);
        }
        ImGui::Indent(style.em * kIndent);
        fact_button(style, property_id(violation->property, "told"),
                    fact_of(1, imported_violation_text(*violation, style.catalog), {violation->at, violation->node, 0},
                            context.session.history()),
                    actions);
        ImGui::Unindent(style.em * kIndent);
        ImGui::Dummy({0, style.em * 0.45F});
    }
}

void wrong_steps_section(const Style& style, const RunContext& context, const check::Verdict& verdict,
                         Actions& actions) {
    for (const check::StepFinding& finding : verdict.steps.wrong_steps) {
        {
            const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
            text_colored("✗ " + name_of(finding, style.catalog), style.theme.trouble_text);
        }
        ImGui::Indent(style.em * kIndent);
        fact_button(style, "slip_" + std::string(finding.info().id),
                    fact_of(1, sentence_of(finding, style.catalog), {finding.at, finding.step.node, 0},
                            context.session.history()),
                    actions);
        if (finding.info().has_rule()) {
            const TextStyle text_style(style, kSmall);
            text_wrapped(broken_rule_text(finding, style.catalog), style.theme.muted_text);
        }
        ImGui::Unindent(style.em * kIndent);
        ImGui::Dummy({0, style.em * 0.45F});
    }
}

// Draws one of the five properties of Figure 3.
void property_section(const Style& style, const RunContext& context, const check::Verdict& verdict, Property property,
                      Actions& actions) {
    const SafetyData& data = *context.data.safety;
    const check::Status status = verdict.status_of(property);
    property_header(style, property, status, actions);
    ImGui::Indent(style.em * kIndent);
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text("safety." + std::string(check::id_of(property)) + ".means"), style.theme.muted_text);
    }
    if (const auto& contradiction = data.contradictions[static_cast<std::size_t>(property)]) {
        contradiction_view(style, *context.session.past().history().first_violation(property, context.session.now()),
                           *contradiction, context.session.history(), actions);
    } else if (status == check::Status::Unknown) {
        const TextStyle text_style(style, kSmall);
        const auto suspicion = std::ranges::find(verdict.suspicions, property, &check::Violation::property);
        if (suspicion == verdict.suspicions.end()) {
            text_wrapped(missing_data_text(property, style.catalog), style.theme.text);
        } else {
            text_wrapped(finding_text(*suspicion, /*is_proved=*/false, context.world, style.catalog), style.theme.text);
        }
    } else if (status == check::Status::Holds) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(why_it_holds(property, context.world, data.win ? &*data.win : nullptr, style.catalog),
                     style.theme.text);
    }
    if (context.view_state.expanded_property == property) {
        const bool is_about_votes = property == Property::ElectionSafety || property == Property::LeaderCompleteness;
        if (is_about_votes && data.win) quorum_picture(style, context, property, *data.win);
        rule_buttons(style, context, property, actions);
    }
    ImGui::Unindent(style.em * kIndent);
    ImGui::Dummy({0, style.em * 0.45F});
}

} // namespace

void safety_tab(const Style& style, const RunContext& context, Actions& actions) {
    const check::Verdict verdict = context.session.past().history().verdict(context.session.now());
    const check::Status clients = verdict.linearizability;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {style.em * 0.4F, style.em * 0.2F});
    // Violations come first, because the tab may be taller than the window.
    wrong_steps_section(style, context, verdict, actions);
    const bool clients_first = clients == check::Status::Violated;
    if (clients_first) linearizability_section(style, context, clients, actions);
    for (const bool violated : {true, false}) {
        for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
            const auto property = static_cast<Property>(i);
            if ((verdict.status_of(property) == check::Status::Violated) == violated)
                property_section(style, context, verdict, property, actions);
        }
        if (violated) other_violations(style, context, actions);
    }
    if (!clients_first) linearizability_section(style, context, clients, actions);
    ImGui::PopStyleVar();
}

} // namespace app
