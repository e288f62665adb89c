#include "app/play/ui/side_panel/rules_tab.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/run_actions.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/rule_reason_text.h"
#include "app/play/ui/shared/context_menus.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/scene_view.h"
#include "raft/sim/capabilities.h"
#include "render/figures/role_diagram.h"
#include "render/scene/format.h"
#include "render/scene/scene.h"
#include "render/scene/theme.h"

namespace app {
namespace {

void handle_diagram_mouse(const ViewState& view_state, const render::Scene& scene, ImVec2 corner, bool under_mouse,
                          Actions& actions) {
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const auto target = under_mouse ? render::hit_test(scene, {mouse.x - corner.x, mouse.y - corner.y}) : std::nullopt;
    update_hover(view_state, Picture::Roles, under_mouse, target, actions);
    if (!under_mouse) return;
    const bool opens_menu = ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    // A click on empty space clears the selection.
    if (opens_menu || ImGui::IsMouseClicked(ImGuiMouseButton_Left)) actions.emplace_back(Select{target});
    if (opens_menu && target) actions.emplace_back(OpenMenu{*target});
}

void handle_diagram_keys(const Style& style, const ViewState& view_state, const render::Scene& scene, ImVec2 corner,
                         Actions& actions) {
    if (!view_state.keyboard_focus) return;
    ImGui::PushID("###roles");
    const KeyboardTargets keys = navigate_scene(style, scene, {corner.x, corner.y}, view_state.hovered);
    ImGui::PopID();
    if (keys.focused && keys.focused != view_state.hovered) actions.emplace_back(Hover{keys.focused, Picture::Roles});
    if (keys.focused && menu_key_pressed()) actions.emplace_back(OpenMenu{keys.focused});
    if (keys.pressed) actions.emplace_back(Select{keys.pressed});
}

// Shows a tooltip beside the hovered token, the disc that stands for a node in the role diagram.
void show_token_tooltip(const Style& style, const RunContext& context, const render::Scene& scene, ImVec2 corner) {
    const ViewState& view_state = context.view_state;
    const bool hovered_long_enough =
        view_state.hovered && view_state.hovered_in == Picture::Roles && view_state.hovered_for >= kHoverDelay;
    if (!hovered_long_enough || context.window.overlays.menu_open) return;
    const auto token = std::ranges::find(scene.hits, *view_state.hovered, &render::HitArea::target);
    if (token == scene.hits.end()) return;
    const float radius = token->radius;
    set_next_window_beside(style,
                           {corner.x + token->a.x - radius, corner.y + token->a.y - radius, 2 * radius, 2 * radius});
    fact_tooltip(style, *view_state.hovered, context.world);
}

// Draws the diagram of the roles at ImGui's cursor, in the available width. Its tokens react to the mouse and the
// keyboard like the nodes on the stage. A text below it explains the latest role change.
void role_diagram_widget(const Style& style, const RunContext& context, Actions& actions) {
    const RolesData& roles = *context.data.roles;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const float height = std::round(render::role_diagram_height(context.world.node_count(), width, style.em));
    const render::Scene scene = render::role_diagram(
        context.world, view_of(style, context.view_state, context.session.speed()),
        {.area = {0, 0, width, height}, .role_changes = roles.transitions, .highlighted = roles.node});
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    ImGui::InvisibleButton("###roles", {width, height},
                           ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
    const bool under_mouse = ImGui::IsItemHovered();
    handle_diagram_keys(style, context.view_state, scene, corner, actions);
    handle_diagram_mouse(context.view_state, scene, corner, under_mouse, actions);
    show_token_tooltip(style, context, scene, corner);

    const TextStyle text_style(style, kSmall);
    if (roles.node) {
        const Sentence& sentence = roles.explanation;
        const std::string text =
            sentence.detail.empty()
                ? sentence.title
                : style.catalog.fill("roles.why", {{"deed", sentence.title}, {"why", sentence.detail}});
        text_wrapped(seconds_text(sentence.at) + "  " + text, style.theme.text);
    } else {
        text_wrapped(style.text("roles.all_begin"), style.theme.muted_text);
    }
    ImGui::Dummy({0, style.em * 0.2F});
}

// The lesson chapters in which each rule is broken.
constexpr std::array<RuleLesson, 5> kLessons{{{raft::Rule::VoteOncePerTerm, "what-must-be-on-disk", 0},
                                              {raft::Rule::CommitOnlyOnMajority, "reading-is-not-harmless", 0},
                                              {raft::Rule::CommitOnlyCurrentTerm, "old-term-commit", 1},
                                              {raft::Rule::ChangeOneAtATime, "why-one-at-a-time", 0},
                                              {raft::Rule::CommitBeforeChange, "why-one-at-a-time", 2}}};

// Buttons that go to the previous and the next use of the rule. If the next use is not known yet, the run continues
// until it occurs.
void previous_next_buttons(const Style& style, const RunContext& context, raft::Rule rule, const history::RuleUse& use,
                           Actions& actions) {
    const auto node = context.view_state.selected_node();
    const float side = std::round(style.em * 1.7F);
    if (icon_button(style, "###rule_previous", Icon::Back, {side, side}, use.count() > 0)) {
        actions.emplace_back(SeekBackward{RuleApplied{rule, node}});
    }
    item_tooltip(style, style.text("rules.previous"));
    ImGui::SameLine(0, style.em * 0.3F);
    if (icon_button(style, "###rule_next", Icon::Forward, {side, side})) {
        actions.emplace_back(SeekForward{RuleApplied{rule, node}});
    }
    item_tooltip(style, style.text("rules.next"));
}

std::string never_applied_text(const Style& style, const RunContext& context) {
    if (const auto node = context.view_state.selected_node()) {
        return style.catalog.fill("rules.never_at_node", {{"node", node_name(*node, style.catalog)}});
    }
    return std::string(
        style.text(sim::Capabilities(context.world).knows_all_rules() ? "rules.never" : "rules.not_told"));
}

void latest_use(const Style& style, const RulesData::LatestUse& use, float available_width) {
    const TextStyle text_style(style, kSmall);
    const Sentence& sentence = use.sentence;
    text_wrapped(sentence.title, style.theme.text, available_width);
    const std::string_view fallback = style.text(use.ignored ? "rules.ignored" : "rules.passed");
    text_wrapped(use.decided ? std::string_view(sentence.detail) : fallback, style.theme.muted_text, available_width);
}

void lesson_button(const Style& style, const RunContext& context, raft::Rule rule, Actions& actions) {
    const RuleLesson rule_lesson = lesson_without(rule);
    const LibraryLesson* lesson = context.window.lessons.find(rule_lesson.lesson);
    if (lesson == nullptr) return;
    const std::string label =
        style.catalog.fill("rules.watch", {{"lesson", localized_text(lesson->title, style.language)}}) +
        "###rule_lesson";
    if (ImGui::Button(label.c_str())) actions.emplace_back(OpenLesson{lesson->path, rule_lesson.chapter});
}

// Draws the button that searches the current run for a counterexample, with the rule disabled.
void break_from_here_button(const Style& style, const sim::Config& config, raft::Rule rule, Actions& actions) {
    ImGui::SameLine();
    if (ImGui::GetContentRegionAvail().x < button_width(style, style.text("break.from_here"))) ImGui::NewLine();
    if (ImGui::Button(style.imgui_label("break.from_here", "from_here").c_str())) {
        explore::Flaws flaws = explore::flaws_of(config);
        if (!explore::contains(flaws, rule)) explore::toggle(flaws, rule);
        actions.emplace_back(ShowWhatBreaks{flaws, true});
    }
    item_tooltip(style, style.text("help.from_here"));
}

// Buttons for the counterexamples of the rule, and of the mistakes that get it wrong.
void break_buttons(const Style& style, const sim::Config& config, raft::Rule rule, Actions& actions) {
    if (raft::can_be_disabled(rule) && explore::damage_of(rule) != explore::Damage::Cost) {
        if (ImGui::Button(style.imgui_label("break.show", "show_what_breaks").c_str()))
            actions.emplace_back(ShowWhatBreaks{{rule}});
        if (sim::Capabilities(config).can_simulate()) break_from_here_button(style, config, rule, actions);
    }
    const TextStyle text_style(style, kSmall);
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        if (mistake.rule != rule) continue;
        const float width = ImGui::GetContentRegionAvail().x - 2 * ImGui::GetStyle().FramePadding.x;
        const std::string label =
            ellipsize(flaw_title(mistake.mistake, style.catalog), width) + "###" + std::string(mistake.id);
        if (ImGui::Button(label.c_str())) actions.emplace_back(ShowWhatBreaks{{mistake.mistake}});
        item_tooltip(style, lesson::strip_markup(card_text(mistake.mistake, style.catalog)));
    }
}

// A button that replays the run from the start with the rule disabled, or enabled again.
void replay_button(const Style& style, const sim::Config& config, raft::Rule rule, Actions& actions) {
    if (!sim::Capabilities(config).can_simulate() || !raft::can_be_disabled(rule)) return;
    const bool disabled = config.options.disabled_rules.contains(rule);
    const std::string label = style.imgui_label(disabled ? "rules.play_with" : "rules.play_without", "play_again");
    if (ImGui::Button(label.c_str())) actions.emplace_back(ReplayWithRuleToggled{rule});
}

} // namespace

RuleLesson lesson_without(raft::Rule rule) {
    const auto found = std::ranges::find(kLessons, rule, &RuleLesson::rule);
    return found == kLessons.end() ? RuleLesson{.rule = rule} : *found;
}

namespace {

// Draws the details of a rule of Figure 2 at ImGui's cursor, below the rule's row: what it says, when and why it was
// last applied, and what would go wrong without it.
void rule_card(const Style& style, const RunContext& context, raft::Rule rule, const history::RuleUse& use,
               const std::optional<RulesData::LatestUse>& latest, Actions& actions) {
    const float em = style.em;
    const render::Theme& theme = style.theme;
    ImGui::Indent(em * 0.7F);
    const float top = ImGui::GetCursorScreenPos().y;
    const float left = ImGui::GetCursorScreenPos().x - em * 0.55F;
    const float available_width = ImGui::GetContentRegionAvail().x - em * 0.3F;
    const std::string key = rule_key(rule, context.world.config.options);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {em * 0.4F, em * 0.35F});
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text(key + ".says"), theme.text, available_width);
        text_colored(citation_of(rule, style.catalog), theme.follower_text);
    }
    if (context.world.config.options.disabled_rules.contains(rule)) {
        const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
        const std::string count = std::to_string(use.ignored);
        const std::string text = use.ignored == 0 ? std::string(style.text("rules.switched_off"))
                                                  : style.catalog.fill("rules.not_kept_to", {{"count", count}});
        text_wrapped(text, theme.trouble_text, available_width);
    }
    ImGui::Dummy({0, em * 0.05F});
    previous_next_buttons(style, context, rule, use, actions);
    ImGui::SameLine(0, em * 0.6F);
    {
        const TextStyle text_style(style, kSmall);
        ImGui::AlignTextToFramePadding();
        text_colored(latest ? seconds_text(latest->sentence.at) : never_applied_text(style, context), theme.muted_text);
    }
    if (latest) latest_use(style, *latest, available_width);
    ImGui::Dummy({0, em * 0.05F});
    {
        const TextStyle text_style(style, kSmall);
        text_wrapped(std::string(style.text("rules.without")) + std::string(style.text(key + ".without")), theme.text,
                     available_width);
    }
    break_buttons(style, context.world.config, rule, actions);
    replay_button(style, context.world.config, rule, actions);
    lesson_button(style, context, rule, actions);
    ImGui::PopStyleVar();
    ImGui::GetWindowDrawList()->AddRectFilled(
        {left, top}, {left + std::max(1.0F, em * 0.12F), ImGui::GetCursorScreenPos().y}, to_u32(theme.border));
    ImGui::Dummy({0, em * 0.3F});
    ImGui::Unindent(em * 0.7F);
}

// In em.
constexpr float kRulePaddingY = 0.22F; // above and below a rule
constexpr float kRuleTextX = 0.7F;
constexpr float kCountWidth = 2.9F; // width of a column of numbers
constexpr float kBarWidth = 0.25F;

// Seconds of real time for which a rule stays highlighted after it was applied.
constexpr double kHighlightSeconds = 1.2;

// These results occur with every heartbeat, so they are not highlighted.
bool is_routine(raft::Rule rule, bool held) {
    return (rule == raft::Rule::HeartbeatWhenDue && held) || (rule == raft::Rule::AppendMissing && !held);
}

// Decides which rules are highlighted.
struct Highlight {
    sim::Time last_applied_at = -1; // when any rule was last applied, except routine results
    sim::Time duration = 0;         // how long a rule stays highlighted, in simulated time
    bool paused = false;            // the run is paused: highlight only the rules that were applied last
};

bool is_notable(raft::Rule rule, const history::RuleUse& use) {
    const bool was_applied = use.last() >= 0;
    const bool held_last_time = use.last_held >= use.last_failed;
    return was_applied && !is_routine(rule, held_last_time);
}

Highlight highlight_of(const RunContext& context, const RulesData& rules) {
    Highlight highlight{.duration = static_cast<sim::Time>(kHighlightSeconds * context.session.speed() * sim::kSecond),
                        .paused = !context.session.playing()};
    for (const raft::RuleInfo& rule : raft::kAllRules) {
        const history::RuleUse use = rules.use(rule.rule);
        if (is_notable(rule.rule, use)) highlight.last_applied_at = std::max(highlight.last_applied_at, use.last());
    }
    return highlight;
}

bool is_rule_highlighted(const Highlight& highlight, sim::Time now, raft::Rule rule, const history::RuleUse& use) {
    if (!is_notable(rule, use)) return false;
    if (highlight.paused && use.last() != highlight.last_applied_at) return false;
    return now - use.last() <= highlight.duration;
}

// A filled circle means that the rule's condition was true, as on the timeline.
void draw_result_circle(const Style& style, bool held, ImVec2 center, render::Color color) {
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float radius = style.em * 0.24F;
    if (held) {
        draw.AddCircleFilled(center, radius, to_u32(color), 20);
    } else {
        draw.AddCircle(center, radius * 0.85F, to_u32(color), 20, std::max(1.0F, style.em * 0.09F));
    }
}

// Draws the count right-aligned at `right`. A count of 0 is not drawn.
void draw_count(const Style& style, bool held, std::uint32_t count, float right, float middle, render::Color color) {
    if (count == 0) return;
    const std::string label = render::brief_number(count);
    const float x = right - text_width(label);
    ImGui::GetWindowDrawList()->AddText({x, middle - ImGui::GetTextLineHeight() / 2}, to_u32(color), label.c_str());
    draw_result_circle(style, held, {x - style.em * 0.5F, middle}, color);
}

void counts_legend(const Style& style, const RunContext& context) {
    const TextStyle text_style(style, kSmall);
    const auto node = context.view_state.selected_node();
    const std::string caption = node ? style.catalog.fill("rules.at_node", {{"node", node_name(*node, style.catalog)}})
                                     : std::string(style.text("rules.any_node"));
    const float symbols_width =
        text_width(style.text("rules.held")) + text_width(style.text("rules.failed")) + style.em * (2 * 0.75F + 1.4F);
    const bool one_line = text_width(caption) + symbols_width < ImGui::GetContentRegionAvail().x;
    if (!one_line) text_colored(caption, style.theme.muted_text);
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float middle = corner.y + ImGui::GetTextLineHeight() / 2;
    text_colored(one_line ? caption : "", style.theme.muted_text);
    float right = corner.x + ImGui::GetContentRegionAvail().x;
    for (const bool held : {false, true}) {
        const std::string_view text = style.text(held ? "rules.held" : "rules.failed");
        const float x = right - text_width(text);
        ImGui::GetWindowDrawList()->AddText({x, corner.y}, to_u32(style.theme.muted_text), text.data(),
                                            text.data() + text.size());
        draw_result_circle(style, held, {x - style.em * 0.5F, middle}, style.theme.muted_text);
        right = x - style.em * 1.4F;
    }
}

void box_heading(const Style& style, raft::Box box) {
    ImGui::Dummy({0, style.em * 0.35F});
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    text_colored(style.text(box_key(box)), style.theme.text);
}

// The vertical extent of a row, in window coordinates.
struct RowExtent {
    float top = 0;
    float bottom = 0;
};

// Scrolls down just enough to show all of `rows`, but never past their top.
void scroll_into_view(const RowExtent& rows) {
    const float min_scroll = std::min(rows.top, rows.bottom - ImGui::GetWindowHeight());
    if (min_scroll > ImGui::GetScrollY()) ImGui::SetScrollY(min_scroll);
}

RowExtent rule_row(const Style& style, const RunContext& context, raft::Rule rule, const history::RuleUse& use,
                   bool highlighted, Actions& actions) {
    const float em = style.em;
    const render::Theme& theme = style.theme;
    const bool disabled = context.world.config.options.disabled_rules.contains(rule);
    const bool expanded = context.view_state.expanded_rule == rule;
    const TextStyle text_style(style, kSmall,
                               highlighted || expanded ? render::Weight::SemiBold : render::Weight::Regular);
    const float width = ImGui::GetContentRegionAvail().x;
    std::string name(style.text(rule_key(rule, context.world.config.options)));
    if (disabled) name += " · " + std::string(style.text("rules.off"));
    const float available_width = width - em * (kRuleTextX + 2 * kCountWidth + 0.6F);
    const float padding_y = row_padding_y(style, kRulePaddingY * em);
    const float height = std::round(wrapped_height(name, available_width) + 2 * padding_y);
    const RowExtent row{ImGui::GetCursorPosY(), ImGui::GetCursorPosY() + height};
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const std::string id = "###rule_" + std::string(raft::info(rule).id);
    if (ImGui::InvisibleButton(id.c_str(), {width, height}, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(ToggleRuleExpanded{rule});
    }
    mark_item_expanded(expanded);
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const ImVec2 end{corner.x + width, corner.y + height};
    if (highlighted) {
        draw.AddRectFilled(corner, end, to_u32(render::mixed(theme.accent, theme.surface, 0.14F)), em * 0.3F);
        draw.AddRectFilled(corner, {corner.x + em * kBarWidth, end.y}, to_u32(theme.accent), em * kBarWidth / 2);
    } else if (ImGui::IsItemHovered()) {
        draw.AddRectFilled(corner, end, to_u32(theme.sunken), em * 0.3F);
    }
    draw_wrapped({corner.x + em * kRuleTextX, corner.y + padding_y}, available_width, name,
                 disabled ? theme.trouble_text : theme.text);
    const float middle = corner.y + padding_y + ImGui::GetTextLineHeight() / 2;
    // The latest result has a stronger color.
    const auto count_color = [&](sim::Time last) {
        return highlighted && last == use.last() ? theme.text : theme.muted_text;
    };
    draw_count(style, /*held=*/true, use.held, end.x - em * (kCountWidth + 0.3F), middle, count_color(use.last_held));
    draw_count(style, /*held=*/false, use.failed, end.x - em * 0.3F, middle, count_color(use.last_failed));
    return row;
}

// Rules that are not in Figure 2 are listed only if the run can use them. DisregardCandidates is also listed with
// Pre-Vote, which relies on it.
bool is_relevant(raft::Rule rule, const raft::Options& options, const RulesData& rules) {
    if (raft::is_in_figure_2(rule) || options.disabled_rules.contains(rule)) return true;
    if (raft::is_extension(rule)) {
        const bool has_pre_vote = options.extensions.contains(raft::Rule::PreVote);
        return options.extensions.contains(rule) || (rule == raft::Rule::DisregardCandidates && has_pre_vote);
    }
    if (rule == raft::Rule::AnswerTransferee && !options.extensions.contains(raft::Rule::DisregardCandidates))
        return false;
    const raft::Box box = raft::info(rule).box;
    if (box == raft::Box::Members && !options.initial_members.empty()) return true;
    if (box == raft::Box::Members || box == raft::Box::LeadershipTransfer) {
        return std::ranges::any_of(raft::kAllRules, [&](const raft::RuleInfo& other) {
            const history::RuleUse use = rules.use(other.rule);
            return other.box == box && use.held + use.failed > 0;
        });
    }
    // The remaining rules are about snapshots.
    return options.snapshot_every > 0 || rules.use(raft::Rule::TakeSnapshot).held > 0;
}

} // namespace

void RulesTab::show(const Style& style, const RunContext& context, Actions& actions) {
    const RulesData& rules = *context.data.rules;
    role_diagram_widget(style, context, actions);
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {style.em * 0.4F, style.em * 0.12F});
    counts_legend(style, context);
    if (!sim::Capabilities(context.world).knows_all_rules()) {
        const TextStyle text_style(style, kSmall);
        text_wrapped(style.text("rules.told"), style.theme.muted_text);
    }
    const Highlight highlight = highlight_of(context, rules);
    std::optional<RowExtent> first_highlighted;
    for (int box = 0; box <= static_cast<int>(raft::Box::LeadershipTransfer); ++box) {
        bool has_heading = false;
        for (const raft::RuleInfo& info : raft::kAllRules) {
            if (info.box != static_cast<raft::Box>(box)) continue;
            if (!is_relevant(info.rule, context.world.config.options, rules)) continue;
            if (!has_heading) box_heading(style, info.box);
            has_heading = true;
            const history::RuleUse use = rules.use(info.rule);
            const bool highlighted = is_rule_highlighted(highlight, context.session.now(), info.rule, use);
            const RowExtent row = rule_row(style, context, info.rule, use, highlighted, actions);
            if (highlighted && !first_highlighted) first_highlighted = row;
            if (context.view_state.expanded_rule != info.rule) continue;
            rule_card(style, context, info.rule, use, rules.latest_use, actions);
            const bool was_just_expanded = expanded_rule_ != info.rule;
            if (was_just_expanded) scroll_into_view({row.top, ImGui::GetCursorPosY() + style.em});
        }
    }
    ImGui::PopStyleVar();
    expanded_rule_ = context.view_state.expanded_rule;
    // When the user steps through a paused run, scroll to the first highlighted rule. During playback the list does not
    // move.
    const bool stepped = !context.session.playing() && now_ >= 0 && now_ != context.session.now();
    now_ = context.session.now();
    if (!stepped || !first_highlighted) return;
    const float top = ImGui::GetScrollY();
    const float window_height = ImGui::GetWindowHeight();
    if (first_highlighted->top >= top && first_highlighted->bottom <= top + window_height) return;
    ImGui::SetScrollY(std::max(0.0F, first_highlighted->top - window_height * 0.4F));
}

} // namespace app
