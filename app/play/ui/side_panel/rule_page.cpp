#include "app/play/ui/side_panel/rule_page.h"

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
#include "app/play/ui/side_panel/code_view.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// The lesson chapters in which each rule is broken.
constexpr std::array<RuleLesson, 5> kLessons{{{raft::Rule::VoteOncePerTerm, "what-must-be-on-disk", 0},
                                              {raft::Rule::CommitOnlyOnMajority, "reading-is-not-harmless", 0},
                                              {raft::Rule::CommitOnlyCurrentTerm, "old-term-commit", 1},
                                              {raft::Rule::ChangeOneAtATime, "why-one-at-a-time", 0},
                                              {raft::Rule::CommitBeforeChange, "why-one-at-a-time", 2}}};

void page_title(const Style& style, std::string_view text) {
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    text_wrapped(text, style.theme.text);
    mark_text_as(AccessibleNode::Role::Heading);
}

// --- The rule ---

// Buttons that go to the previous and the next use of the rule. If the next use is not known yet, the run continues
// until it occurs.
void previous_next_buttons(const Style& style, const RunContext& context, raft::Rule rule, const history::RuleUse& use,
                           Actions& actions) {
    const auto node = context.view_state.selected_node();
    const float side = ImGui::GetFrameHeight();
    if (icon_button(style, "###rule_previous", Icon::Back, {side, side}, use.count() > 0)) {
        actions.emplace_back(SeekBackward{RuleApplied{rule, node}});
    }
    item_tooltip(style, style.text("rules.previous"));
    ImGui::SameLine();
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

void lesson_button(const Style& style, const RunContext& context, raft::Rule rule, Actions& actions) {
    const RuleLesson rule_lesson = lesson_without(rule);
    const LibraryLesson* lesson = context.window.lessons.find(rule_lesson.lesson);
    if (lesson == nullptr) return;
    const std::string text =
        style.catalog.fill("rules.watch", {{"lesson", localized_text(lesson->title, style.language)}});
    const float width = ImGui::GetContentRegionAvail().x - 2 * ImGui::GetStyle().FramePadding.x;
    const std::string label = ellipsize(text, width) + "###rule_lesson";
    if (ImGui::Button(label.c_str())) actions.emplace_back(OpenLesson{lesson->path, rule_lesson.chapter});
}

// What the rule says, and when and why it was last applied.
void rule_section(const Style& style, const RunContext& context, raft::Rule rule, Actions& actions) {
    const render::Theme& theme = style.theme;
    const history::RuleUse use = context.data.rules->use(rule);
    const std::optional<RulesData::LatestUse>& latest = context.data.rules->latest_use;
    const std::string key = rule_key(rule, context.world.config.options);
    page_title(style, style.catalog.fill("why.rule", {{"rule", style.text(key)}}));
    text_wrapped(style.text(key + ".says"), theme.text);
    text_wrapped(citation_of(rule, style.catalog), theme.follower_text);
    if (context.world.config.options.disabled_rules.contains(rule)) {
        const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
        const std::string count = std::to_string(use.ignored);
        text_wrapped(use.ignored == 0 ? std::string(style.text("rules.switched_off"))
                                      : style.catalog.fill("rules.not_kept_to", {{"count", count}}),
                     theme.trouble_text);
    }
    if (!raft::can_be_disabled(rule))
        text_wrapped(std::string(style.text("rules.without")) + std::string(style.text(key + ".without")), theme.text);
    previous_next_buttons(style, context, rule, use, actions);
    if (latest) {
        ImGui::SameLine();
        ImGui::AlignTextToFramePadding();
        text_colored(seconds_text(latest->sentence.at), theme.muted_text);
        text_wrapped(latest->sentence.title, theme.text);
        const std::string_view fallback = style.text(latest->ignored ? "rules.ignored" : "rules.passed");
        text_wrapped(latest->decided ? std::string_view(latest->sentence.detail) : fallback, theme.muted_text);
    } else {
        text_wrapped(never_applied_text(style, context), theme.muted_text);
    }
    lesson_button(style, context, rule, actions);
}

// --- Getting it wrong ---

// Draws the lines that the flaw changes, each below the first line of its method.
void changed_code(const Style& style, const RunContext& context, const explore::Flaw& flaw) {
    const sim::Config config = explore::with_flaws(context.world.config, {flaw});
    CodeData code{.listing = &context.code_library.listing_for(sim::effective_options(config))};
    for (std::size_t line = 0; line < code.listing->lines().size(); ++line) {
        if (code.listing->lines()[line].change == CodeLine::Change::None) continue;
        const std::size_t method = code.listing->method_of(line);
        if (std::ranges::count(code.lines, method) == 0) code.lines.push_back(method);
        code.lines.push_back(line);
    }
    if (code.lines.empty()) return;
    draw_code(style, code, lay_out_code(style, code, ImGui::GetContentRegionAvail().x), /*is_selectable=*/false);
}

void flaw_buttons(const Style& style, const sim::Config& config, const explore::Flaw& flaw, Actions& actions) {
    bool is_first = true;
    const auto button = [&](std::string_view key, const std::string& id) {
        const std::string label = style.imgui_label(key, id + std::string(explore::id_of(flaw)));
        if (!std::exchange(is_first, false)) same_line_if_fits(button_width(style, label));
        return ImGui::Button(label.c_str());
    };
    const bool breaks = explore::damage_of(flaw) != raft::Damage::Cost;
    if (breaks && button("break.show", "break_")) actions.emplace_back(ShowWhatBreaks{{flaw}});
    if (!sim::Capabilities(config).can_simulate()) return;

    explore::Flaws flaws = explore::flaws_of(config);
    const bool has_flaw = explore::contains(flaws, flaw);
    if (breaks) {
        explore::Flaws with_flaw = flaws;
        if (!has_flaw) explore::toggle(with_flaw, flaw);
        if (button("break.from_here", "from_here_")) actions.emplace_back(ShowWhatBreaks{with_flaw, true});
        item_tooltip(style, style.text("help.from_here"));
    }
    if (const auto* rule = std::get_if<raft::Rule>(&flaw)) {
        if (button(has_flaw ? "rules.play_with" : "rules.play_without", "replay_"))
            actions.emplace_back(ReplayWithRuleToggled{*rule});
    } else if (button(has_flaw ? "code.replay_without" : "code.replay_with", "replay_")) {
        explore::toggle(flaws, flaw);
        actions.emplace_back(ReplayWithFlaws{flaws});
    }
}

void flaw_section(const Style& style, const RunContext& context, const explore::Flaw& flaw, Actions& actions) {
    page_title(style, flaw_title(flaw, style.catalog));
    changed_code(style, context, flaw);
    const FlawCard card = card_of(flaw, style.catalog);
    text_wrapped(card.does.empty() ? std::string(style.text("rules.without")) + card.breaks : card.breaks,
                 style.theme.text);
    flaw_buttons(style, context.world.config, flaw, actions);
    ImGui::Dummy({0, style.em * 0.4F});
}

// Returns the flaws that change the expanded line, or that get the expanded rule wrong.
explore::Flaws flaws_of_page(const RunContext& context) {
    const Listing& listing = *context.data.code->listing;
    const std::optional<std::size_t> line = listing.find_even_if_removed(context.view_state.expanded_line);
    if (line) return context.code_library.flaws_of(listing.lines()[*line]);
    explore::Flaws flaws = explore::all_flaws();
    std::erase_if(flaws, [&](const explore::Flaw& flaw) {
        return !context.view_state.expanded_rule || rule_of(flaw) != context.view_state.expanded_rule;
    });
    return flaws;
}

// --- The rules that the listing lacks ---

// A rule is listed only if the run can use it. DisregardCandidates is also listed with
// Pre-Vote, which relies on it.
bool is_relevant(raft::Rule rule, const raft::Options& options, const RulesData& rules) {
    if (options.disabled_rules.contains(rule) || raft::is_in_figure_2(rule)) return true;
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

RuleLesson lesson_without(raft::Rule rule) {
    const auto found = std::ranges::find(kLessons, rule, &RuleLesson::rule);
    return found == kLessons.end() ? RuleLesson{.rule = rule} : *found;
}

void rule_page(const Style& style, const RunContext& context, Actions& actions) {
    if (ImGui::Button(style.imgui_label("code.back", "back_to_code").c_str())) actions.emplace_back(ExpandCodeLine{});
    if (ImGui::BeginChild("###rule_page", {}, ImGuiChildFlags_NavFlattened)) {
        if (ImGui::IsWindowAppearing()) ImGui::SetScrollY(0);
        const std::optional<raft::Rule> rule = context.view_state.expanded_rule;
        // A user who comes from a line has asked for the ways to get it wrong, and any other for the rule.
        const bool is_rule_first = context.view_state.expanded_line.empty();
        if (rule && is_rule_first) {
            rule_section(style, context, *rule, actions);
            ImGui::Dummy({0, style.em * 0.4F});
        }
        for (const explore::Flaw& flaw : flaws_of_page(context))
            flaw_section(style, context, flaw, actions);
        if (rule && !is_rule_first) rule_section(style, context, *rule, actions);
    }
    ImGui::EndChild();
}

void other_rules(const Style& style, const RunContext& context, Actions& actions) {
    const raft::Options& options = context.world.config.options;
    const Listing& listing = *context.data.code->listing;
    const explore::Flaws expressible = context.code_library.expressible_flaws();
    bool has_title = false;
    for (const raft::RuleInfo& info : raft::kAllRules) {
        const bool is_in_listing = explore::contains(expressible, info.rule) ||
                                   std::ranges::count(listing.lines(), info.rule, &CodeLine::rule) > 0;
        if (is_in_listing || !is_relevant(info.rule, options, *context.data.rules)) continue;
        if (!std::exchange(has_title, true)) page_title(style, style.text("code.other_rules"));
        std::string name(style.text(rule_key(info.rule, options)));
        if (options.disabled_rules.contains(info.rule)) name += " · " + std::string(style.text("rules.off"));
        const float width = ImGui::GetContentRegionAvail().x - 2 * ImGui::GetStyle().FramePadding.x;
        const std::string label = ellipsize(name, width) + "###rule_" + std::string(info.id);
        if (flat_button(style, label.c_str())) actions.emplace_back(ExpandCodeLine{"", info.rule});
    }
}

} // namespace app
