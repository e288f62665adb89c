#include "app/ui/side_panel/rules_tab.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "app/text/rule_reason_text.h"
#include "app/text/short_text.h"
#include "app/ui/shared/buttons.h"
#include "app/ui/shared/wrapped_text.h"
#include "app/ui/side_panel/role_picture.h"
#include "app/ui/side_panel/rule_card.h"
#include "render/color.h"
#include "render/short_words.h"

namespace app {
namespace {

// In em.
constexpr float kAbove = 0.22F; // above and below a rule
constexpr float kTextX = 0.7F;
constexpr float kNumber = 2.9F; // width of a column of numbers
constexpr float kBar = 0.25F;

// Seconds of real time for which a rule stays highlighted after it was applied.
constexpr double kHighlightSeconds = 1.2;

// These results come with every heartbeat, so they are not highlighted.
bool is_routine(raft::Rule rule, bool held) {
    return (rule == raft::Rule::HeartbeatWhenDue && held) || (rule == raft::Rule::AppendMissing && !held);
}

// Decides which rules are highlighted.
struct Highlight {
    sim::Time newest = -1;  // when any rule was last applied, except routine results
    sim::Time duration = 0; // how long a rule stays highlighted, in simulated time
    bool paused = false;    // the run is paused: highlight only the rules that were applied last
};

bool is_notable(raft::Rule rule, const sim::RuleUse& use) {
    return use.last() >= 0 && !is_routine(rule, use.last_held >= use.last_failed);
}

Highlight highlight_of(const PanelContext& context, const RulesData& rules) {
    Highlight highlight{.duration = static_cast<sim::Time>(kHighlightSeconds * context.session.speed() * sim::kSecond),
                        .paused = !context.session.playing()};
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        const sim::RuleUse use = rules.use(rule.rule);
        if (is_notable(rule.rule, use)) highlight.newest = std::max(highlight.newest, use.last());
    }
    return highlight;
}

bool is_highlighted(const Highlight& highlight, sim::Time now, raft::Rule rule, const sim::RuleUse& use) {
    if (!is_notable(rule, use)) return false;
    return highlight.paused ? use.last() == highlight.newest && now - use.last() <= highlight.duration
                            : now - use.last() <= highlight.duration;
}

// A filled circle means that the rule's condition was true, as on the timeline.
void draw_result_circle(const Style& style, bool held, ImVec2 center, render::Color color) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float r = style.em * 0.24F;
    if (held) {
        draw.AddCircleFilled(center, r, packed(color), 20);
    } else {
        draw.AddCircle(center, r * 0.85F, packed(color), 20, std::max(1.0F, style.em * 0.09F));
    }
}

// Right-aligned at `right`. A count of 0 is not drawn.
void draw_count(const Style& style, bool held, std::uint32_t count, float right, float middle, render::Color color) {
    if (count == 0) return;
    const std::string text = render::brief_number(count);
    const float x = right - text_width(text);
    ImGui::GetWindowDrawList()->AddText({x, middle - ImGui::GetTextLineHeight() / 2}, packed(color), text.c_str());
    draw_result_circle(style, held, {x - style.em * 0.5F, middle}, color);
}

void legend(const Style& style, const PanelContext& context) {
    const TextStyle text_style(style, kSmall);
    const auto node = context.view_state.selected_node();
    const std::string how_often = node ? style.words.fill("rules.at_node", {{"node", node_name(*node, style.words)}})
                                       : std::string(style.word("rules.any_node"));
    const float signs =
        text_width(style.word("rules.held")) + text_width(style.word("rules.failed")) + style.em * (2 * 0.75F + 1.4F);
    const bool one_line = text_width(how_often) + signs < ImGui::GetContentRegionAvail().x;
    if (!one_line) text(how_often, style.theme.muted_text);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float middle = corner.y + ImGui::GetTextLineHeight() / 2;
    text(one_line ? how_often : "", style.theme.muted_text);
    float right = corner.x + ImGui::GetContentRegionAvail().x;
    for (const bool held : {false, true}) {
        const std::string_view words = style.word(held ? "rules.held" : "rules.failed");
        const float x = right - text_width(words);
        ImGui::GetWindowDrawList()->AddText({x, corner.y}, packed(style.theme.muted_text), words.data(),
                                            words.data() + words.size());
        draw_result_circle(style, held, {x - style.em * 0.5F, middle}, style.theme.muted_text);
        right = x - style.em * 1.4F;
    }
}

void heading(const Style& style, raft::Box box) {
    ImGui::Dummy({0, style.em * 0.35F});
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    text(style.word(box_key(box)), style.theme.text);
}

// Vertical position of a row in the window.
struct Row {
    float top = 0; // in the window
    float bottom = 0;
};

// Scrolls down as little as shows all of it, or else as much as fits from its top on.
void scroll_into_view(const Row& rows) {
    const float least = std::min(rows.top, rows.bottom - ImGui::GetWindowHeight());
    if (least > ImGui::GetScrollY()) ImGui::SetScrollY(least);
}

Row rule_row(const Style& style, const PanelContext& context, raft::Rule rule, const sim::RuleUse& use,
             bool highlighted, Actions& actions) {
    const float em = style.em;
    const render::Theme& theme = style.theme;
    const bool off = context.world.config.options.switched_off.contains(rule);
    const bool open = context.view_state.rule == rule;
    const TextStyle text_style(style, kSmall, highlighted || open ? render::Weight::SemiBold : render::Weight::Regular);
    const float width = ImGui::GetContentRegionAvail().x;
    std::string name(style.word(rule_key(rule, context.world.config.options)));
    if (off) name += " · " + std::string(style.word("rules.off"));
    const float room = width - em * (kTextX + 2 * kNumber + 0.6F);
    const float above = above_words(style, kAbove * em);
    const float height = std::round(wrapped_height(name, room) + 2 * above);
    const Row row{ImGui::GetCursorPosY(), ImGui::GetCursorPosY() + height};
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const std::string id = "###rule_" + std::string(raft::info(rule).id);
    if (ImGui::InvisibleButton(id.c_str(), {width, height}, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(UnfoldRule{rule});
    }
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const ImVec2 end{corner.x + width, corner.y + height};
    if (highlighted) {
        draw.AddRectFilled(corner, end, packed(render::mixed(theme.accent, theme.surface, 0.14F)), em * 0.3F);
        draw.AddRectFilled(corner, {corner.x + em * kBar, end.y}, packed(theme.accent), em * kBar / 2);
    } else if (ImGui::IsItemHovered()) {
        draw.AddRectFilled(corner, end, packed(theme.sunken), em * 0.3F);
    }
    draw_wrapped({corner.x + em * kTextX, corner.y + above}, room, name, off ? theme.trouble_text : theme.text);
    const float middle = corner.y + above + ImGui::GetTextLineHeight() / 2;
    // The latest result has a stronger colour.
    const auto ink = [&](sim::Time last) { return highlighted && last == use.last() ? theme.text : theme.muted_text; };
    draw_count(style, true, use.held, end.x - em * (kNumber + 0.3F), middle, ink(use.last_held));
    draw_count(style, false, use.failed, end.x - em * 0.3F, middle, ink(use.last_failed));
    return row;
}

// Rules that Figure 2 lacks are listed only where they matter. Pre-Vote refuses as a node does that ignores candidates.
bool applies(raft::Rule rule, const raft::Options& options, const RulesData& rules) {
    if (raft::is_in_figure_2(rule) || options.switched_off.contains(rule)) return true;
    if (raft::is_addition(rule)) {
        const bool asks_first = options.additions.contains(raft::Rule::StandOnlyWithPreVotes);
        return options.additions.contains(rule) || (rule == raft::Rule::DisregardCandidates && asks_first);
    }
    if (rule == raft::Rule::AnswerSuccessor && !options.additions.contains(raft::Rule::DisregardCandidates))
        return false;
    const raft::Box box = raft::info(rule).box;
    if (box == raft::Box::Members && !options.first_members.empty()) return true;
    if (box == raft::Box::Members || box == raft::Box::HandOver) {
        return std::ranges::any_of(raft::kAllRules, [&](const raft::RuleInfo& one) {
            const sim::RuleUse use = rules.use(one.rule);
            return one.box == box && use.held + use.failed > 0;
        });
    }
    return options.snapshot_every > 0 || rules.use(raft::Rule::TakeSnapshot).held > 0;
}

} // namespace

void RulesTab::show(const Style& style, const PanelContext& context, Actions& actions) {
    const RulesData& rules = *context.data.rules;
    role_picture(style, context, actions);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {style.em * 0.4F, style.em * 0.12F});
    legend(style, context);
    if (context.world.config.told) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.word("rules.told"), style.theme.muted_text);
    }
    const Highlight highlight = highlight_of(context, rules);
    std::optional<Row> first_highlighted;
    for (int box = 0; box <= static_cast<int>(raft::Box::HandOver); ++box) {
        bool has_heading = false;
        for (const raft::RuleInfo& info : raft::kAllRules) {
            if (info.box != static_cast<raft::Box>(box)) continue;
            if (!applies(info.rule, context.world.config.options, rules)) continue;
            if (!std::exchange(has_heading, true)) heading(style, info.box);
            const sim::RuleUse use = rules.use(info.rule);
            const bool highlighted = is_highlighted(highlight, context.session.now(), info.rule, use);
            const Row row = rule_row(style, context, info.rule, use, highlighted, actions);
            if (highlighted && !first_highlighted) first_highlighted = row;
            if (context.view_state.rule != info.rule) continue;
            rule_card(style, context, info.rule, use, rules.newest, actions);
            if (open_rule_ != info.rule) scroll_into_view({row.top, ImGui::GetCursorPosY() + style.em});
        }
    }
    ImGui::PopStyleVar();
    open_rule_ = context.view_state.rule;
    // When the user steps through a paused run, scroll to the first highlighted rule. While time runs, the list does
    // not move.
    const bool stepped = !context.session.playing() && now_ >= 0 && now_ != context.session.now();
    now_ = context.session.now();
    if (!stepped || !first_highlighted) return;
    const float top = ImGui::GetScrollY();
    const float room = ImGui::GetWindowHeight();
    if (first_highlighted->top >= top && first_highlighted->bottom <= top + room) return;
    ImGui::SetScrollY(std::max(0.0F, first_highlighted->top - room * 0.4F));
}

} // namespace app
