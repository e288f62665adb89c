#include "app/play/ui/run_menu.h"

#include "app/play/lesson/lesson_actions.h"
#include "app/play/panel_data/branch_data.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/shared/faults_menu.h"
#include "app/play/ui/shared/tab_bar.h"
#include "app/play/ui/timeline/time_bar.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

constexpr std::array kReadingSpeeds{0, 120, 160, 200, 260, 340}; // words per minute; with 0, the user advances manually

void branch_submenus(const Style& style, const RunContext& context, Actions& actions) {
    std::vector<MenuRow> branches;
    for (const NamedBranch& other : other_branches(context.session, context.lesson != nullptr, style.catalog))
        branches.push_back({other.name + "###future" + std::to_string(other.branch), ShowBranch{other.branch}});
    submenu_of_rows(style, style.imgui_label("menu.futures", "other_futures"), branches, actions);

    if (!context.policy.has_branches) return;
    std::vector<MenuRow> comparisons;
    for (const NamedBranch& other : other_branches(context.session, false, style.catalog)) {
        // Selecting it again ends the comparison.
        const bool is_compared = context.view_state.compared_branch == other.branch;
        comparisons.push_back({other.name + "###compare" + std::to_string(other.branch),
                               is_compared ? Compare{} : Compare{other.branch}, is_compared});
    }
    submenu_of_rows(style, style.imgui_label("menu.compare", "compare"), comparisons, actions);
}

void feature_item(const Style& style, const RunContext& context, const FeatureCommand& command, Actions& actions) {
    const std::optional<Notice> why_not = outcome_of(command, context.world).why_not;
    menu_rows(
        style,
        {{.label = style.imgui_label(command.label, command.label), .action = command.action, .enabled = !why_not}},
        actions);
    explain_disabled(style, why_not, actions);
}

void lesson_items(const Style& style, const RunContext& context, Actions& actions) {
    const lesson::CompiledLesson& compiled = context.lesson->lesson();
    std::vector<MenuRow> chapters;
    for (std::size_t i = 0; i < compiled.lesson.chapters.size(); ++i) {
        const lesson::Chapter& chapter = compiled.lesson.chapters[i];
        chapters.push_back(
            {std::to_string(i + 1) + "   " + localized_text(chapter.title, style.language) + "###chapter_" + chapter.id,
             GoToStep{compiled.first_step(i)}, context.lesson->compiled_step().chapter == i});
    }
    menu_rows(style, {{style.imgui_label("lesson.read", "read_lesson"), ReadLesson{}}}, actions);
    if (chapters.size() > 1) submenu_of_rows(style, style.imgui_label("menu.chapters", "chapters"), chapters, actions);
    submenu_of_rows(style, style.imgui_label("menu.lesson_options", "lesson_options"),
                    lesson_option_rows(style, context.window.settings), actions);
    if (context.policy.controls_time) return;
    if (const Submenu menu(style, style.imgui_label("menu.playback", "playback")); menu)
        playback_items(style, context, actions);
    if (context.lesson->user_branch())
        menu_rows(style, {{style.imgui_label("app.own_future", "own_future"), RestoreBranch{}}}, actions);
}

} // namespace

std::vector<MenuRow> lesson_option_rows(const Style& style, const Settings& settings) {
    std::vector<MenuRow> rows{
        {style.imgui_label("lesson.both_languages", "both_languages"), ToggleBothLanguages{}, settings.both_languages},
        {style.imgui_label("lesson.ask_first", "ask_first"), ToggleAskFirst{}, settings.ask_first,
         std::string(style.text("help.ask_first"))}};
    for (const int speed : kReadingSpeeds) {
        const std::string words = std::to_string(speed);
        std::string label =
            style.catalog.fill(speed == 0 ? "lesson.pace_manual" : "lesson.pace_automatic", {{"words", words}});
        rows.push_back(
            {label.append("###pace").append(words), SetReadingSpeed{speed}, settings.words_per_minute == speed});
    }
    return rows;
}

void run_menu_items(const Style& style, const RunContext& context, std::span<const FeatureCommand> feature_commands,
                    Actions& actions) {
    if (context.lesson != nullptr) {
        lesson_items(style, context, actions);
    } else {
        command_item(style, context, Command::NewCluster, actions);
        command_item(style, context, Command::AddServer, actions);
        for (const FeatureCommand& command : feature_commands)
            feature_item(style, context, command, actions);
        menu_rows(style, {{style.imgui_label("topic.scenarios", "scenarios"), ShowTopic{"scenarios"}}}, actions);
        recent_submenu(style, context.recent_files, context.earlier_runs, actions);
    }
    if (const Submenu menu(style, style.imgui_label("menu.faults", "faults"), 22 * style.em); menu)
        faults_menu_items(style, context, actions);
    branch_submenus(style, context, actions);
    // The side panel has no tab bar while it is collapsed, or while a lesson is in control.
    if (context.panels.is_collapsed || !context.policy.arranges_panels) {
        submenu_of_rows(style, style.imgui_label("menu.panels", "panels"), tab_rows(style, context.panels.tabs),
                        actions);
    }
    const sim::Config& config = context.session.run().config();
    if (context.lesson == nullptr && sim::Capabilities(config).knows_timing())
        menu_heading(style, std::string(style.text("app.seed")) + " " + std::to_string(config.seed));
}

void remove_lesson_item(const Style& style, Actions& actions) {
    submenu_of_rows(style, style.imgui_label("lesson.remove", "remove_lesson"),
                    {{style.imgui_label("lecture.delete_for_good", "delete_for_good"), RemoveOwnLesson{}}}, actions);
}

} // namespace app
