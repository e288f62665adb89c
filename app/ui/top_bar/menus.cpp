#include "app/ui/top_bar/menus.h"

#include <algorithm>
#include <array>
#include <numbers>
#include <span>
#include <vector>

#include "app/panel_data/branch_data.h"
#include "app/text/languages.h"
#include "app/text/short_text.h"
#include "app/ui/shared/faults_menu.h"
#include "app/ui/shared/menu_items.h"
#include "app/ui/shared/tab_bar.h"
#include "app/ui/shared/widgets.h"
#include "app/ui/top_bar/toolbar.h"

namespace app {
namespace {

constexpr std::array kReadingSpeeds{0, 120, 160, 200, 260, 340}; // words per minute

std::string progress_text(const Style& style, std::size_t seen, std::size_t count) {
    return style.catalog.fill("lesson.seen", {{"seen", std::to_string(seen)}, {"count", std::to_string(count)}});
}

void chapter_items(const Style& style, const PanelContext& context, const LibraryLesson& lesson,
                   std::string_view language, Actions& actions) {
    for (std::size_t i = 0; i < lesson.chapters.size(); ++i) {
        const LibraryLesson::Chapter& chapter = lesson.chapters[i];
        const std::size_t seen = context.lessons.progress().seen(lesson.name, chapter.id);
        const std::string label = std::to_string(i + 1) + "   " + localized_text(chapter.title, language) + "###" +
                                  lesson.name + "_" + chapter.id;
        const std::string count = progress_text(style, seen, chapter.steps);
        const bool is_current = context.lesson_name == lesson.name && context.lesson->compiled_step().chapter == i;
        if (ImGui::MenuItem(label.c_str(), count.c_str(), is_current)) actions.emplace_back(OpenLesson{lesson.path, i});
    }
}

void lesson_item(const Style& style, const PanelContext& context, const LibraryLesson& lesson,
                 std::string_view language, Actions& actions) {
    std::size_t seen = 0;
    std::size_t count = 0;
    for (const LibraryLesson::Chapter& chapter : lesson.chapters) {
        seen += context.lessons.progress().seen(lesson.name, chapter.id);
        count += chapter.steps;
    }
    const std::string label = localized_text(lesson.title, language) + "###lesson_" + lesson.name;
    const bool is_current = context.lesson_name == lesson.name;
    if (ImGui::MenuItem(label.c_str(), progress_text(style, seen, count).c_str(), is_current)) {
        actions.emplace_back(OpenLesson{lesson.path, {}});
    }
    item_tooltip(style, localized_text(lesson.about, language));
}

void topic_submenu(const Style& style, const PanelContext& context, std::string_view topic, Actions& actions) {
    float max_width = 0;
    for (const LibraryLesson& lesson : context.lessons.lessons()) {
        if (lesson.topic == topic)
            max_width = std::max(max_width, text_width(localized_text(lesson.title, style.language)));
    }
    if (max_width == 0) return;
    const std::string id = "topic_" + std::string(topic);
    const Submenu menu(style, style.imgui_label("lesson." + id, id),
                       max_width + text_width(progress_text(style, 99, 99)));
    if (!menu) return;
    for (const LibraryLesson& lesson : context.lessons.lessons()) {
        if (lesson.topic == topic) lesson_item(style, context, lesson, style.language, actions);
    }
}

void lesson_settings_items(const Style& style, const Settings& settings, Actions& actions) {
    menu_rows(
        style,
        {{style.imgui_label("lesson.both_languages", "both_languages"), ToggleBothLanguages{}, settings.both_languages},
         {style.imgui_label("lesson.ask_first", "ask_first"), ToggleAskFirst{}, settings.ask_first,
          std::string(style.text("help.ask_first"))}},
        actions);
    std::vector<MenuRow> speed_rows;
    for (const int words_per_minute : kReadingSpeeds) {
        const std::string text =
            words_per_minute == 0
                ? std::string(style.text("lesson.pace_manual"))
                : style.catalog.fill("lesson.pace_automatic", {{"words", std::to_string(words_per_minute)}});
        speed_rows.push_back({text + "###pace" + std::to_string(words_per_minute), SetReadingSpeed{words_per_minute},
                              settings.words_per_minute == words_per_minute});
    }
    submenu_of_rows(style, style.imgui_label("lesson.pace", "pace"), speed_rows, actions);
}

// Adds the items of the Lesson menu: the lessons and chapters with the progress in each, and the lesson settings.
void lesson_menu_items(const Style& style, const PanelContext& context, Actions& actions) {
    if (context.lesson != nullptr && context.lesson->user_branch() && !context.lesson->taken_over()) {
        if (ImGui::MenuItem(style.imgui_label("app.own_future", "own_future").c_str())) {
            actions.emplace_back(RestoreBranch{});
        }
        menu_separator();
    }
    const std::string_view language = style.language;
    // The chapters of the first lesson and of the open lesson are listed.
    const std::span<const LibraryLesson> lessons = context.lessons.lessons();
    for (const LibraryLesson& lesson : lessons) {
        const bool first = &lesson == &lessons.front();
        if (!first && (lesson.chapters.size() < 2 || context.lesson_name != lesson.name)) continue;
        menu_heading(style, localized_text(lesson.title, language));
        chapter_items(style, context, lesson, language, actions);
        menu_separator();
    }
    for (const LibraryLesson& lesson : lessons) {
        if (lesson.topic.empty() && &lesson != &lessons.front()) lesson_item(style, context, lesson, language, actions);
    }
    for (const std::string_view topic : lesson::kTopics)
        topic_submenu(style, context, topic, actions);
    command_item(style, context, Command::Practice, actions);
    menu_separator();
    lesson_settings_items(style, context.settings, actions);
}

constexpr std::size_t kMaxTopLevelScenarios = 6; // the others are in a submenu
constexpr float kPi = std::numbers::pi_v<float>;

std::vector<MenuRow> scenario_rows(const Style& style, std::span<const LibraryScenario> scenarios) {
    std::vector<MenuRow> rows;
    for (const LibraryScenario& scenario : scenarios) {
        const std::string hint_key = "scenario." + scenario.id + ".look";
        rows.push_back({.label = scenario_title(style.catalog, scenario.id, scenario.name) + "###" + scenario.id,
                        .action = OpenScenario{scenario.path},
                        .tooltip = style.catalog.contains(hint_key) ? std::string(style.text(hint_key)) : ""});
    }
    return rows;
}

void recent_submenus(const Style& style, const PanelContext& context, Actions& actions) {
    std::vector<MenuRow> files;
    for (const RecentFile& file : context.recent_files)
        files.push_back({file.name + "###" + file.path, OpenScenario{file.path}, false, file.path});
    submenu_of_rows(style, style.imgui_label("menu.recent_files", "recent_files"), files, actions);

    std::vector<MenuRow> runs;
    for (const EarlierRun& run : context.earlier_runs)
        runs.push_back({run.modified + "###" + run.path, ContinueEarlierRun{run.path}});
    submenu_of_rows(style, style.imgui_label("menu.earlier_runs", "earlier_runs"), runs, actions);
}

void branch_submenus(const Style& style, const PanelContext& context, Actions& actions) {
    std::vector<MenuRow> branches;
    for (const NamedBranch& other : other_branches(context.session, context.lesson != nullptr, style.catalog))
        branches.push_back({other.name + "###future" + std::to_string(other.branch), ShowBranch{other.branch}});
    submenu_of_rows(style, style.imgui_label("menu.futures", "futures"), branches, actions);

    if (context.lesson_in_control()) return;
    std::vector<MenuRow> comparisons;
    for (const NamedBranch& other : other_branches(context.session, false, style.catalog)) {
        // Selecting it again ends the comparison.
        const bool is_compared = context.view_state.compared_branch == other.branch;
        comparisons.push_back({other.name + "###compare" + std::to_string(other.branch),
                               is_compared ? Compare{} : Compare{other.branch}, is_compared});
    }
    submenu_of_rows(style, style.imgui_label("menu.compare", "compare"), comparisons, actions);
}

void scenario_items(const Style& style, const PanelContext& context, Actions& actions) {
    command_item(style, context, Command::NewCluster, actions);
    command_item(style, context, Command::AddServer, actions);
    menu_separator();
    const std::span<const LibraryScenario> scenarios = context.scenarios;
    const std::size_t top_level_count = std::min(scenarios.size(), kMaxTopLevelScenarios);
    menu_rows(style, scenario_rows(style, scenarios.first(top_level_count)), actions);
    submenu_of_rows(style, style.imgui_label("menu.more_scenarios", "more_scenarios"),
                    scenario_rows(style, scenarios.subspan(top_level_count)), actions);
    branch_submenus(style, context, actions);
}

void file_items(const Style& style, const PanelContext& context, Actions& actions) {
    command_item(style, context, Command::Open, actions);
    recent_submenus(style, context, actions);
    command_item(style, context, Command::Save, actions);
    command_item(style, context, Command::SaveAs, actions);
    menu_separator();
    menu_heading(style, style.text("menu.sharing"));
    if (context.can_share) command_item(style, context, Command::ShareRun, actions);
    for (const Command command : {Command::CopyRun, Command::PasteRun})
        command_item(style, context, command, actions);
    menu_separator();
    menu_heading(style, style.text("menu.exports"));
    for (const Command command : {Command::Export, Command::ExportStage, Command::Film})
        command_item(style, context, command, actions);
}

void view_items(const Style& style, const PanelContext& context, Actions& actions) {
    const Settings& settings = context.settings;
    const auto item = [&](Command command, bool checked = false) {
        command_item(style, context, command, actions, {.checked = checked});
    };
    if (context.has_full_screen) item(Command::FullScreen);
    item(Command::Present, settings.presenting);
    item(Command::TogglePanels, settings.panels_hidden);
    item(Command::ShowTimeline, settings.timeline);
    item(Command::LogView, context.view_state.shows_log_view);
    menu_separator();
    item(Command::PointerHalo, settings.pointer_halo);
    item(Command::PressedKeys, settings.pressed_keys);
    item(Command::ReducedMotion, settings.reduced_motion);
    item_tooltip(style, style.text("help.reduced_motion"));
    menu_separator();
    for (const Command command : {Command::TextLarger, Command::TextSmaller, Command::TextNormal})
        item(command);
}

void panel_items(const Style& style, const PanelContext& context, Actions& actions) {
    std::vector<Tab> tabs;
    for (int tab = 0; tab < kTabCount; ++tab) {
        if (context.view_state.tabs.contains(static_cast<Tab>(tab))) tabs.push_back(static_cast<Tab>(tab));
    }
    tab_items(style, tabs, actions);
}

struct Menu {
    std::string_view key; // catalog key of the label
    std::string_view id;
    void (*items)(const Style&, const PanelContext&, Actions&);
};

constexpr std::array<Menu, 5> kMenus{{{"menu.file", "file", file_items},
                                      {"menu.lesson", "lesson", lesson_menu_items},
                                      {"menu.scenario", "scenario", scenario_items},
                                      {"menu.faults", "faults", faults_menu_items},
                                      {"menu.view", "view", view_items}}};

// A circle, half dark and half light.
bool theme_button(const Style& style) {
    const float side = style.em + ImGui::GetStyle().FramePadding.x * 2;
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {0, ImGui::GetStyle().FramePadding.y});
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(render::kNone));
    const bool pressed = ImGui::Button("###theme", {side, 0});
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
    const ImVec2 min = ImGui::GetItemRectMin();
    const ImVec2 max = ImGui::GetItemRectMax();
    const ImVec2 center{(min.x + max.x) / 2, (min.y + max.y) / 2};
    const float radius = style.em * 0.42F;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    draw.PathArcTo(center, radius, kPi * 0.5F, kPi * 1.5F);
    draw.PathFillConvex(to_u32(style.theme.muted_text));
    draw.AddCircle(center, radius, to_u32(style.theme.muted_text), 0, style.em * 0.1F);
    item_tooltip(style, style.text("help.theme"));
    return pressed;
}

} // namespace

float menus_width(const Style& style) {
    const float padding = ImGui::GetStyle().FramePadding.x * 2;
    float width = text_width(style.languages.abbreviations()) + text_width("?") + style.em + padding * 3;
    for (const Menu& menu : kMenus)
        width += menu_button_width(style, style.text(menu.key));
    return width;
}

void menus(const Style& style, const PanelContext& context, Actions& actions) {
    const auto run = [&](Command command) { append(actions, outcome_of(command, command_state(context))); };
    for (const Menu& menu : kMenus) {
        const std::string popup = "###" + std::string(menu.id) + "_menu";
        if (begin_menu_button(style, style.imgui_label(menu.key, menu.id).c_str(), popup.c_str())) {
            menu.items(style, context, actions);
            ImGui::EndPopup();
            pop_popup_style();
        }
        ImGui::SameLine(0, 0);
    }
    if (flat_button(style, (style.languages.abbreviations() + "###language").c_str())) run(Command::Language);
    item_tooltip(style,
                 style.catalog.fill("help.language", {{"name", style.languages.next_after(style.language).name()}}));
    ImGui::SameLine(0, 0);
    if (theme_button(style)) run(Command::Theme);
    ImGui::SameLine(0, 0);
    if (flat_button(style, "?###help")) run(Command::Help);
    item_tooltip(style, style.text("help.help"));
}

float combined_menu_width(const Style& style) {
    return menu_button_width(style, style.text("menu.all"));
}

void combined_menu(const Style& style, const PanelContext& context, Actions& actions) {
    if (!begin_menu_button(style, style.imgui_label("menu.all", "all").c_str(), "###all_menu")) return;
    // Use tree nodes instead of submenus, because there is no space beside this menu.
    constexpr ImGuiTreeNodeFlags kFlags = ImGuiTreeNodeFlags_SpanAvailWidth | ImGuiTreeNodeFlags_FramePadding;
    const auto tree_node = [&](const Menu& menu) {
        const CompactRows compact;
        return ImGui::TreeNodeEx(style.imgui_label(menu.key, menu.id).c_str(), kFlags);
    };
    const auto section = [&](const Menu& menu) {
        if (!tree_node(menu)) return;
        menu.items(style, context, actions);
        ImGui::TreePop();
    };
    for (const Menu& menu : kMenus)
        section(menu);
    // In a small window these controls fit nowhere else.
    section({"menu.playback", "playback", playback_items});
    if (context.view_state.panel_collapsed && !context.view_state.tabs.empty())
        section({"menu.panels", "panels", panel_items});
    menu_separator();
    const std::string language = std::string(style.languages.next_after(style.language).name()) + "###language";
    command_item(style, context, Command::Language, actions, {.label = language});
    command_item(style, context, Command::Theme, actions, {.id = "theme"});
    const std::size_t before = actions.size();
    command_item(style, context, Command::Help, actions, {.id = "help"});
    // On a touch screen, open the help at the gestures page instead of the keys page.
    if (style.touch_size > 0 && actions.size() > before) actions.emplace_back(ShowHelpPage{HelpPage::Mouse});
    ImGui::EndPopup();
    pop_popup_style();
}

} // namespace app
