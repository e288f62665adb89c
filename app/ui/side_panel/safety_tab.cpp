#include "app/ui/side_panel/safety_tab.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/text/rule_reason_text.h"
#include "app/text/safety_text.h"
#include "app/text/short_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/safety_summary.h"
#include "app/ui/shared/stage_view.h"
#include "app/ui/shared/wrapped_text.h"
#include "render/quorum_picture.h"

namespace app {
namespace {

using check::Property;

constexpr float kIndent = 1.25F; // em; indent below the mark

std::string id_of(Property property, std::string_view part) {
    return "###" + std::string(part) + "_" + std::string(check::id_of(property));
}

Verdict verdict_of(const why::ClientsVerdict& clients, bool told) {
    if (told || clients.too_many) return Verdict::NotTold;
    return clients.misfit ? Verdict::Broken : Verdict::Holds;
}

// What the clients saw. The five properties are about the nodes; together they give this.
void clients_part(const Style& style, const why::ClientsVerdict& clients, bool told) {
    const Verdict verdict = verdict_of(clients, told);
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        const std::string_view sign = sign_of(verdict);
        ImGui::GetWindowDrawList()->AddText(corner, packed(color_of(style, verdict)), sign.data(),
                                            sign.data() + sign.size());
        ImGui::Indent(style.em * kIndent);
        text(style.word("safety.linearizable"), color_of(style, verdict));
    }
    const TextStyle text_style(style, kSmall);
    text_wrapped(style.word("safety.linearizable.means"), style.theme.muted_text);
    text_wrapped(told ? std::string(style.word("safety.linearizable.not_told")) : text_of(clients, style.words),
                 style.theme.text);
    ImGui::Unindent(style.em * kIndent);
    ImGui::Dummy({0, style.em * 0.45F});
}

// The mark and the name of the property. A click unfolds or folds its details.
void name_line(const Style& style, Property property, Verdict verdict, Actions& actions) {
    const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float line = ImGui::GetTextLineHeight();
    const ImVec2 size{ImGui::GetContentRegionAvail().x, std::max(std::round(line + style.em * 0.25F), style.finger)};
    if (ImGui::InvisibleButton(id_of(property, "property").c_str(), size, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(UnfoldProperty{property});
    }
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    if (ImGui::IsItemHovered()) {
        draw.AddRectFilled(corner, {corner.x + size.x, corner.y + size.y}, packed(style.theme.sunken), style.em * 0.3F);
    }
    const std::string_view sign = sign_of(verdict);
    const std::string_view name = style.word("safety." + std::string(check::id_of(property)));
    const ImU32 color = packed(color_of(style, verdict));
    const float y = corner.y + std::floor((size.y - line) / 2);
    draw.AddText({corner.x, y}, color, sign.data(), sign.data() + sign.size());
    draw.AddText({corner.x + style.em * kIndent, y}, color, name.data(), name.data() + name.size());
}

// One of the two facts of a contradiction. A click goes to its time and selects its node or entry.
void fact_button(const Style& style, const std::string& id, const std::string& words,
                 const why::Contradiction::Side& where, Actions& actions) {
    const TextStyle text_style(style, kSmall);
    const std::string time = seconds_text(where.at);
    const float width = ImGui::GetContentRegionAvail().x;
    const float room = width - text_width(time) - style.em * 1.9F;
    const float above = above_words(style, style.em * 0.25F);
    const float height = std::round(wrapped_height(words, room) + 2 * above);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    if (ImGui::InvisibleButton(id.c_str(), {width, height}, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(GoTo{where.at});
        if (where.node < raft::kMaxNodes) {
            const bool entry = where.index != 0;
            actions.emplace_back(Select{entry ? render::Target(render::EntryTarget{where.node, where.index})
                                              : render::Target(render::NodeTarget{where.node})});
        }
    }
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const render::Color fill = ImGui::IsItemHovered() ? style.theme.border : style.theme.sunken;
    draw.AddRectFilled(corner, {corner.x + width, corner.y + height}, packed(fill), style.em * 0.35F);
    draw.AddRectFilled(corner, {corner.x + style.em * 0.22F, corner.y + height}, packed(style.theme.trouble),
                       style.em * 0.11F);
    const float y = corner.y + above;
    draw_wrapped({corner.x + style.em * 0.7F, y}, room, words, style.theme.text);
    draw.AddText({corner.x + width - text_width(time) - style.em * 0.5F, y}, packed(style.theme.muted_text),
                 time.c_str());
}

void contradiction_view(const Style& style, const check::Violation& violation, const why::Contradiction& sides,
                        Actions& actions) {
    const ContradictionText words = text_of(violation, style.words);
    fact_button(style, id_of(violation.property, "first"), words.first, sides.first, actions);
    fact_button(style, id_of(violation.property, "second"), words.second, sides.second, actions);
}

// Shows the voters, and the nodes that stored the committed entry before: two majorities always have a node in common.
void quorum_picture(const Style& style, const PanelContext& context, Property property, const why::Win& win) {
    if (win.voters.empty() || context.world.node_count() == 1) return;
    std::vector<render::QuorumRow> rows;
    if (property == Property::LeaderCompleteness && win.newest > 0) {
        rows.push_back({style.words.fill("safety.had_entry", {{"index", std::to_string(win.newest)}}), win.stored});
    }
    rows.push_back(
        {style.words.fill("safety.voted_for", {{"leader", node_name(win.leader, style.words)}}), win.voters});
    ImGui::Dummy({0, style.em * 0.15F});
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size{ImGui::GetContentRegionAvail().x, std::round(render::quorum_height(rows.size(), style.em))};
    const render::View view = view_of(style, context.view_state, context.session.speed());
    const render::Scene scene = render::quorum_picture(rows, context.world.node_count(), view, {0, 0, size.x, size.y});
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::Dummy(size);
}

// The rules that guarantee the property. A click shows the rule in the tab "Rules".
void rule_buttons(const Style& style, const PanelContext& context, Property property, Actions& actions) {
    const raft::RuleSet rules = why::guards_of(property, context.world);
    const TextStyle text_style(style, kSmall);
    if (rules.empty()) return;
    text(style.word("safety.rests_on"), style.theme.muted_text);
    const float above = style.finger > 0 ? ImGui::GetStyle().FramePadding.y : style.em * 0.1F;
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {style.em * 0.5F, above});
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (!rules.contains(rule.rule)) continue;
        const bool off = context.world.config.options.switched_off.contains(rule.rule);
        std::string label(style.word(rule_key(rule.rule)));
        if (off) label += " · " + std::string(style.word("rules.off"));
        label = shortened(label, ImGui::GetContentRegionAvail().x - 2 * ImGui::GetStyle().FramePadding.x);
        label += "###guard_" + std::string(rule.id);
        if (!quiet_button(style, label.c_str())) continue;
        actions.emplace_back(ShowTab{Tab::Rules});
        if (context.view_state.rule != rule.rule) actions.emplace_back(UnfoldRule{rule.rule});
    }
    ImGui::PopStyleVar();
}

// A run of another program is judged by more than Figure 3. Only what is broken is shown.
void other_violations(const Style& style, const PanelContext& context, Actions& actions) {
    for (const check::Violation* broken : context.session.history().first_violations()) {
        const bool of_figure3 = static_cast<std::size_t>(broken->property) < check::kFigure3;
        if (of_figure3 || broken->at > context.session.now()) continue;
        {
            const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
            const std::string name(style.word("safety." + std::string(check::id_of(*broken))));
            text("✗ " + name, style.theme.trouble_text);
        }
        ImGui::Indent(style.em * kIndent);
        fact_button(style, id_of(broken->property, "told"), told_violation_text(*broken, style.words),
                    {broken->at, broken->node, 0}, actions);
        ImGui::Unindent(style.em * kIndent);
        ImGui::Dummy({0, style.em * 0.45F});
    }
}

// One of the five properties of Figure 3.
void property_part(const Style& style, const PanelContext& context, const SafetyView& safety, Property property,
                   Actions& actions) {
    const SafetyData& data = *context.data.safety;
    const Verdict verdict = verdict_of(safety, property);
    name_line(style, property, verdict, actions);
    ImGui::Indent(style.em * kIndent);
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.word("safety." + std::string(check::id_of(property)) + ".means"), style.theme.muted_text);
    }
    if (const auto& contradiction = data.contradictions[static_cast<std::size_t>(property)]) {
        contradiction_view(style, *safety.history.first_violation(property, safety.now), *contradiction, actions);
    } else if (verdict == Verdict::NotTold) {
        const TextStyle text_style(style, kSmall);
        const bool of_logs = property == check::Property::LeaderAppendOnly || property == check::Property::LogMatching;
        text_wrapped(style.word(of_logs ? "safety.not_told_logs" : "safety.not_told"), style.theme.text);
    } else if (verdict == Verdict::Holds) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(why_it_holds(property, context.world, data.win ? &*data.win : nullptr, style.words),
                     style.theme.text);
    }
    if (context.view_state.property == property) {
        const bool of_votes = property == Property::ElectionSafety || property == Property::LeaderCompleteness;
        if (of_votes && data.win) quorum_picture(style, context, property, *data.win);
        rule_buttons(style, context, property, actions);
    }
    ImGui::Unindent(style.em * kIndent);
    ImGui::Dummy({0, style.em * 0.45F});
}

} // namespace

void safety_tab(const Style& style, const PanelContext& context, Actions& actions) {
    const SafetyData& data = *context.data.safety;
    const SafetyView safety{context.session.history(), context.world, context.session.now()};
    const bool told = static_cast<bool>(context.world.config.told);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {style.em * 0.4F, style.em * 0.2F});
    // What is broken comes first: the tab may be longer than the window.
    const bool clients_first = verdict_of(data.clients, told) == Verdict::Broken;
    if (clients_first) clients_part(style, data.clients, told);
    for (const bool broken : {true, false}) {
        for (std::size_t i = 0; i < check::kFigure3; ++i) {
            const auto property = static_cast<Property>(i);
            if ((verdict_of(safety, property) == Verdict::Broken) == broken)
                property_part(style, context, safety, property, actions);
        }
        if (broken) other_violations(style, context, actions);
    }
    if (!clients_first) clients_part(style, data.clients, told);
    ImGui::PopStyleVar();
}

} // namespace app
