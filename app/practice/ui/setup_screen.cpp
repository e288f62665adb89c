#include "app/practice/ui/setup_screen.h"

#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/practice/answer_lessons.h"
#include "app/practice/practice_state.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_table.h"
#include "render/format.h"

namespace app {
namespace {

using practice::Logs;

struct SelectLogEntry : ScreenAction {
    TypedEntry entry;
};
struct SelectRepair : ScreenAction {
    RepairNodes nodes;
};
struct SetAssumedClusterSize : ScreenAction {
    std::size_t nodes = 0;
};
struct StartClusterFromLogs : ScreenAction {};

std::string_view logs_run_title_key(LogsRun run) {
    switch (run) {
        case LogsRun::Origin: return "exam.origin_title";
        case LogsRun::Loss: return "exam.loss_title";
        case LogsRun::Repair: return "exam.repair_title";
    }
    return {};
}

// --- Editing ---

void change_logs(const PageContext& context, const SetupEditor& editor, const Logs& logs, const TypedEntry& selected) {
    context.actions.emplace_back(EditLogs{{}, practice::write_labelled_logs(logs, editor.labels())});
    context.actions.emplace_back(SelectLogEntry{{}, selected});
}

void text_box(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    std::string text = editor.text();
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {style.em * 0.6F, std::round(style.em * 0.3F)});
    const float min_height = std::round(3 * ImGui::GetTextLineHeight() + style.em * 0.8F);
    const float height = is_stacked(style) ? min_height : std::max(min_height, ImGui::GetContentRegionAvail().y);
    const bool is_edited = ImGui::InputTextMultiline("###logs_text", &text, {-FLT_MIN, height});
    describe_text_area(text, style.text("exam.title"));
    if (is_edited) context.actions.emplace_back(EditLogs{{}, std::move(text)});
    ImGui::PopStyleVar(2);
}

void edit_buttons(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    const auto button = [&](std::string_view key, bool is_enabled) {
        ImGui::BeginDisabled(!is_enabled);
        const bool is_pressed = segment_button(style, style.imgui_label(key, key), false);
        ImGui::EndDisabled();
        return is_pressed;
    };
    const auto next_button = [&](std::string_view key, bool is_enabled) {
        continue_row(style, style.text(key));
        return button(key, is_enabled);
    };

    Logs logs = editor.typed().logs;
    const TypedEntry& entry = editor.entry();
    practice::Terms& terms = logs[entry.node].terms;
    const bool has_entry = entry.index > 0;
    const auto position = static_cast<std::size_t>(entry.index - 1);
    if (button("exam.lower_term", has_entry && terms[position] > 1)) --terms[position];
    if (next_button("exam.raise_term", has_entry && terms[position] < practice::kMaxTerm)) ++terms[position];
    if (next_button("exam.truncate", has_entry)) terms.resize(position);
    const std::size_t nodes = editor.logs().size(); // with the assumed ones
    if (next_button("exam.add_node", nodes < raft::kMaxNodes)) logs.resize(nodes + 1);
    const bool removes_node = next_button("exam.remove_node", nodes > 1);
    if (removes_node) logs.resize(nodes - 1);
    if (logs != editor.typed().logs) change_logs(context, editor, logs, entry);
    // Otherwise an assumed node would take the place of the removed one.
    if (removes_node && logs.size() == 2) context.actions.emplace_back(SetAssumedClusterSize{{}, logs.size()});
    if (next_button("exam.clear", true)) {
        // The table keeps the last valid text. An empty text is not valid, so one empty log ("-") goes first.
        context.actions.emplace_back(EditLogs{{}, "-"});
        context.actions.emplace_back(EditLogs{{}, ""});
    }
}

void draw_table(const PageContext& context, const SetupEditor& editor, bool hides_answers, float height) {
    render::TermTable table = hides_answers || editor.problem() ? table_of(editor.logs()) : editor.table();
    table.growable_to = practice::kMaxEntries;
    render::View view = plain_view(context.style);
    view.selected = render::EntryTarget{editor.entry().node, editor.entry().index};
    const std::optional<render::Target> clicked =
        scene_item(context.style, render::term_table_scene(table, view, {ImGui::GetContentRegionAvail().x, height}));
    if (!clicked) return;
    const auto& cell = std::get<render::EntryTarget>(*clicked);
    Logs logs = editor.typed().logs;
    if (cell.node >= logs.size()) logs = editor.logs(); // the assumed nodes become typed ones
    practice::Terms& terms = logs[cell.node].terms;
    if (cell.index <= terms.size()) {
        context.actions.emplace_back(SelectLogEntry{{}, {cell.node, cell.index}});
        return;
    }
    // A click beyond the end of a log appends an entry.
    terms.push_back(terms.empty() ? 1 : terms.back());
    change_logs(context, editor, logs, {cell.node, cell.index});
}

void draw_editor(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    if (!is_stacked(style)) edit_buttons(context, editor);
    prose(style, style.text("exam.about"), style.theme.muted_text, kSmall);
    text_box(context, editor);
    if (is_stacked(style)) edit_buttons(context, editor); // the keyboard of a phone would cover a lower text box
}

// --- Answers ---

void draw_logs_verdict(const PageContext& context, std::string_view verdict, render::Color color,
                       std::string_view reason) {
    prose(context.style, "**" + std::string(verdict) + "**", color, kTitle);
    prose(context.style, reason, context.style.theme.text, kSmall);
}

void watch_button(const PageContext& context, const SetupEditor& editor, LogsRun run, std::string_view key) {
    const practice::PlayedRun* played = editor.run(run);
    if (played != nullptr && !played->scenario.inputs.empty())
        action_button(context, {.key = key, .begins_row = true}, WatchLogsRun{{}, run});
}

void draw_possibility(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    const practice::Possibility& possibility = editor.possibility();
    section_heading(style, style.text("quiz.kind_possible"));
    if (editor.is_pending()) return prose(style, style.text("practice.searching"), style.theme.muted_text);
    render::Color color = style.theme.text;
    if (possibility.obstacle) color = style.theme.trouble_text;
    if (possibility.run) color = style.theme.leader_text;
    draw_logs_verdict(context, possibility_verdict(possibility, style.catalog), color,
                      possibility_reason(possibility, editor.caveats(), editor.logs(), style.catalog));
    watch_button(context, editor, LogsRun::Origin, "exam.play_origin");
}

void draw_loss(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    const raft::NodeId node = editor.entry().node;
    const raft::Index index = editor.entry().index;
    if (index == 0) return;
    const Logs& logs = editor.logs();
    section_heading(
        style, style.catalog.fill("exam.loss_question",
                                  {{"node", practice::label_of(node, editor.labels())},
                                   {"index", std::to_string(index)},
                                   {"term", std::to_string(logs[node].terms[static_cast<std::size_t>(index - 1)])}}));
    const bool is_safe = index <= practice::common_prefix_length(logs[node].terms, *editor.table().safe);
    if (is_safe) {
        draw_logs_verdict(context, style.text("quiz.no"), style.theme.leader_text, style.text("exam.stays"));
        if (editor.caveats().old_leader) {
            prose(style, old_leader_text(logs, editor.caveats(), style.catalog), style.theme.text, kSmall);
        }
        return;
    }
    if (!editor.loss())
        return draw_logs_verdict(context, style.text("exam.undecided"), style.theme.text, style.text("exam.gave_up"));
    draw_logs_verdict(context, loss_verdict(logs, node, index, style.catalog), style.theme.trouble_text,
                      loss_text(*editor.loss(), style.catalog));
    watch_button(context, editor, LogsRun::Loss, "exam.play_loss");
}

// Draws the label and a button for each offered node. Returns the node that the user has chosen, or else the current
// one.
raft::NodeId node_choice_buttons(const PageContext& context, const SetupEditor& editor, std::string_view key,
                                 raft::NodeSet offered, raft::NodeId current) {
    const Style& style = context.style;
    ImGui::AlignTextToFramePadding();
    text_colored(style.text(key), style.theme.muted_text);
    raft::NodeId chosen = current;
    for (raft::NodeId node = 0; node < editor.typed().logs.size(); ++node) {
        if (!offered.contains(node)) continue;
        const std::string label =
            practice::label_of(node, editor.labels()) + "###" + std::string(key) + sim::NodeNames().of(node);
        continue_row(style, label);
        if (segment_button(style, label, node == current)) chosen = node;
    }
    return chosen;
}

void choose_repair_nodes(const PageContext& context, const SetupEditor& editor) {
    const RepairNodes& current = editor.repair_nodes();
    raft::NodeSet electable;
    raft::NodeSet followers;
    for (const render::TermTable::Row& row : editor.table().rows) {
        if (!row.voters->empty()) electable.insert(row.node);
        if (row.node != current.leader) followers.insert(row.node);
    }
    const raft::NodeId leader = node_choice_buttons(context, editor, "exam.leader", electable, current.leader);
    const raft::NodeId follower = node_choice_buttons(context, editor, "exam.follower", followers, current.follower);
    if (leader != current.leader || follower != current.follower)
        context.actions.emplace_back(SelectRepair{{}, {leader, follower}});
}

void draw_repair(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    if (editor.logs().size() < 2) return;
    section_heading(style, style.text("quiz.kind_repair"));
    choose_repair_nodes(context, editor);
    if (editor.repair()) {
        prose(style, repair_text(*editor.repair(), editor.repair_nodes().follower, editor.logs(), style.catalog),
              style.theme.text, kSmall);
    }
    watch_button(context, editor, LogsRun::Repair, "exam.play_repair");
}

void choose_cluster_size(const PageContext& context, const SetupEditor& editor) {
    const Style& style = context.style;
    ImGui::AlignTextToFramePadding();
    text_colored(style.text("exam.cluster_size"), style.theme.muted_text);
    for (const std::size_t nodes : {2U, 3U, 5U, 7U}) {
        const std::string label = std::to_string(nodes) + "###cluster_of_" + std::to_string(nodes);
        continue_row(style, label);
        if (segment_button(style, label, nodes == editor.logs().size()))
            context.actions.emplace_back(SetAssumedClusterSize{{}, nodes});
    }
}

void draw_answers(const PageContext& context, const SetupEditor& editor, bool hides_answers) {
    const Style& style = context.style;
    if (editor.problem()) {
        prose(style, logs_problem_text(*editor.problem(), style.catalog), style.theme.trouble_text);
        return prose(style, style.text("exam.table_is_older"), style.theme.muted_text, kSmall);
    }
    prose(style, reading_notes(editor.typed(), style.catalog), style.theme.text, kSmall);
    if (hides_answers) return prose(style, style.text("exam.hidden"), style.theme.muted_text);
    const bool is_pair = is_leader_and_follower(editor.typed());
    if (is_pair) choose_cluster_size(context, editor);
    prose(style, assumptions_text(editor.logs(), editor.typed().logs.size(), style.catalog), style.theme.muted_text,
          kSmall);
    if (is_pair && editor.can_start()) draw_repair(context, editor);
    draw_possibility(context, editor);
    if (editor.can_start()) {
        draw_loss(context, editor);
        if (!is_pair) draw_repair(context, editor);
    }
    if (editor.labels().empty()) return; // the table names the voters
    section_heading(style, style.text("quiz.kind_electable"));
    prose(style, electable_text(editor.logs(), style.catalog), style.theme.text, kSmall);
}

} // namespace

SetupScreen::SetupScreen(const Workspace& workspace) : PageScreen(workspace) {
    if (const auto& last = practice_state(workspace).last_setup) editor_ = *last;
}

std::string SetupScreen::spoken_text() const {
    const render::Catalog& catalog = workspace().language().catalog;
    if (editor_.problem()) return logs_problem_text(*editor_.problem(), catalog);
    if (is_leader_and_follower(editor_.typed()) && editor_.repair()) {
        return lesson::strip_markup(
            repair_text(*editor_.repair(), editor_.repair_nodes().follower, editor_.logs(), catalog));
    }
    return lesson::strip_markup(possibility_reason(editor_.possibility(), editor_.caveats(), editor_.logs(), catalog));
}

lesson::CompiledLesson SetupScreen::lesson_of_run(LogsRun run) const {
    const Languages& languages = workspace().languages;
    const lesson::Texts ending = in_all_languages(
        languages, [&](const render::Catalog& catalog) { return ending_of_run(editor_, run, catalog); });
    return played_run_lesson(*editor_.run(run), logs_run_title_key(run), ending, languages);
}

file::Scenario SetupScreen::cluster_with_logs() const {
    return {.name = title(), .config = practice::cluster_with(editor_.logs())};
}

bool SetupScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* edit = action.get_if<EditLogs>()) {
        editor_.edit(edit->text);
        practice_state(workspace()).last_setup = editor_;
    } else if (const auto* pasted = action.get_if<OpenPastedText>()) {
        consequences.emplace_back(EditLogs{{}, pasted->text});
    } else if (const auto* select = action.get_if<SelectLogEntry>()) {
        editor_.select(select->entry);
    } else if (const auto* repair = action.get_if<SelectRepair>()) {
        editor_.select(repair->nodes);
    } else if (const auto* size = action.get_if<SetAssumedClusterSize>()) {
        editor_.set_cluster_size(size->nodes);
        practice_state(workspace()).last_setup = editor_;
    } else if (const auto* watch = action.get_if<WatchLogsRun>()) {
        if (editor_.run(watch->run) != nullptr) consequences.emplace_back(WatchLesson{lesson_of_run(watch->run)});
    } else if (action.is<StartClusterFromLogs>()) {
        consequences.emplace_back(OpenPausedRun{cluster_with_logs()});
    } else {
        return false;
    }
    return true;
}

void SetupScreen::draw_page(const PageContext& context) {
    const Style& style = context.style;
    const bool stacks = is_stacked(style);
    const auto picture = [&] {
        if (stacks) return draw_table(context, editor_, hides_answers_, ImGui::GetContentRegionAvail().y);
        // The text box keeps its place while the table grows.
        const float table_height = std::round(0.68F * ImGui::GetContentRegionAvail().y);
        const float editor_top = ImGui::GetCursorPosY() + table_height;
        draw_table(context, editor_, hides_answers_, table_height - ImGui::GetStyle().ItemSpacing.y);
        ImGui::SetCursorPosY(std::max(editor_top, ImGui::GetCursorPosY()));
        draw_editor(context, editor_);
    };
    const auto panel = [&] {
        if (stacks) draw_editor(context, editor_);
        draw_answers(context, editor_, hides_answers_);
    };
    const auto buttons = [&] {
        const char* key = hides_answers_ ? "exam.show_answers" : "exam.hide_answers";
        if (ImGui::Button(style.imgui_label(key, "hide_answers").c_str())) hides_answers_ = !hides_answers_;
        action_button(
            context, {.key = "exam.start", .is_enabled = editor_.can_start() && !editor_.problem(), .is_primary = true},
            StartClusterFromLogs{});
    };
    draw_panes(style, "logs", {picture, panel, buttons, ImGui::GetIO().DisplaySize.y * 0.34F});
}

} // namespace app
