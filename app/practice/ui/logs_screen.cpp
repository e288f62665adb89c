// The page of typed logs: their table and text, and beside them the answers.
#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_table.h"
#include "app/practice/ui/practice_screen.h"
#include "render/format.h"

namespace app {
namespace {

using practice::Logs;

// --- Editing ---

void change_logs(const PracticeContext& context, const Logs& logs, const SelectLogEntry& selected) {
    context.actions.emplace_back(EditLogs{practice::write_labelled_logs(logs, context.practice.logs().labels())});
    context.actions.emplace_back(selected);
}

void text_box(const PracticeContext& context) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    std::string text = editor.text();
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {style.em * 0.6F, std::round(style.em * 0.3F)});
    const float min_height = std::round(3 * ImGui::GetTextLineHeight() + style.em * 0.8F);
    const float height = is_stacked(style) ? min_height : std::max(min_height, ImGui::GetContentRegionAvail().y);
    const bool is_edited = ImGui::InputTextMultiline("###logs_text", &text, {-FLT_MIN, height});
    describe_text_area(text, style.text("exam.title"));
    if (is_edited) context.actions.emplace_back(EditLogs{std::move(text)});
    ImGui::PopStyleVar(2);
}

void edit_buttons(const PracticeContext& context) {
    const Style& style = context.style;
    const Logs& logs = context.practice.logs().logs();
    const SelectLogEntry& entry = context.practice.logs().entry();
    const auto at = static_cast<std::size_t>(entry.index - 1);
    const raft::Term term = entry.index == 0 ? 0 : logs[entry.node].terms[at];
    bool is_first = true;
    const auto button = [&](std::string_view key, bool is_enabled, const auto& change) {
        const std::string label = style.imgui_label(key, key);
        if (!std::exchange(is_first, false)) continue_row(style, label);
        ImGui::BeginDisabled(!is_enabled);
        if (segment_button(style, label, false)) {
            Logs changed = logs;
            change(changed);
            change_logs(context, changed, entry);
        }
        ImGui::EndDisabled();
    };
    button("exam.lower_term", term > 1, [&](Logs& changed) { --changed[entry.node].terms[at]; });
    button("exam.raise_term", term > 0 && term < practice::kMaxTerm,
           [&](Logs& changed) { ++changed[entry.node].terms[at]; });
    button("exam.truncate", term > 0, [&](Logs& changed) { changed[entry.node].terms.resize(at); });
    button("exam.add_node", logs.size() < raft::kMaxNodes, [](Logs& changed) { changed.emplace_back(); });
    button("exam.remove_node", logs.size() > 1, [](Logs& changed) { changed.pop_back(); });
    continue_row(style, style.text("exam.clear"));
    if (segment_button(style, style.imgui_label("exam.clear", "exam.clear"), false)) {
        context.actions.emplace_back(EditLogs{"-"});
        context.actions.emplace_back(EditLogs{""});
    }
}

void draw_table(const PracticeContext& context, float height) {
    const LogsEditor& editor = context.practice.logs();
    render::TermTable table =
        context.memory.hides_answers || editor.problem() ? table_of(editor.logs(), editor.labels()) : editor.table();
    table.growable_to = practice::kMaxEntries;
    render::View view = plain_view(context.style);
    view.selected = render::EntryTarget{editor.entry().node, editor.entry().index};
    const std::optional<render::Target> clicked =
        scene_item(context.style, render::term_table_scene(table, view, {ImGui::GetContentRegionAvail().x, height}));
    if (!clicked) return;
    const auto& cell = std::get<render::EntryTarget>(*clicked);
    Logs logs = editor.logs();
    practice::Terms& terms = logs[cell.node].terms;
    if (cell.index <= terms.size()) return context.actions.push_back(SelectLogEntry{cell.node, cell.index});
    terms.push_back(terms.empty() ? 1 : terms.back());
    change_logs(context, logs, {cell.node, cell.index});
}

void draw_editor(const PracticeContext& context) {
    const Style& style = context.style;
    if (!is_stacked(style)) edit_buttons(context);
    prose(style, style.text("exam.about"), style.theme.muted_text, kSmall);
    text_box(context);
    if (is_stacked(style)) edit_buttons(context); // the keyboard of a phone would cover a lower text box
}

// --- Answers ---

void draw_logs_verdict(const PracticeContext& context, std::string_view verdict, render::Color color,
                       std::string_view reason) {
    prose(context.style, "**" + std::string(verdict) + "**", color, kTitle);
    prose(context.style, reason, context.style.theme.text, kSmall);
}

void watch_button(const PracticeContext& context, LogsRun run, std::string_view key) {
    const practice::PlayedRun* played = context.practice.logs().run(run);
    if (played != nullptr && !played->scenario.inputs.empty())
        action_button(context, {.key = key, .begins_row = true}, WatchLogsRun{run});
}

void draw_possibility(const PracticeContext& context) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    const practice::Possibility& possibility = editor.possibility();
    section_heading(style, style.text("quiz.kind_possible"));
    if (editor.is_pending()) return prose(style, style.text("practice.searching"), style.theme.muted_text);
    draw_logs_verdict(context, possibility_verdict(possibility, style.catalog),
                      possibility.run        ? style.theme.leader_text
                      : possibility.obstacle ? style.theme.trouble_text
                                             : style.theme.text,
                      possibility_reason(possibility, editor.caveats(), editor.logs(), style.catalog, editor.labels()));
    watch_button(context, LogsRun::Origin, "exam.play_origin");
}

void draw_loss(const PracticeContext& context) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    const raft::NodeId node = editor.entry().node;
    const raft::Index index = editor.entry().index;
    if (index == 0) return;
    const Logs& logs = editor.logs();
    section_heading(
        style, style.catalog.fill("exam.loss_question",
                                  {{"node", practice::label_of(node, editor.labels())},
                                   {"index", std::to_string(index)},
                                   {"term", std::to_string(logs[node].terms[static_cast<std::size_t>(index - 1)])}}));
    if (index <= practice::common_prefix_length(logs[node].terms, *editor.table().safe)) {
        draw_logs_verdict(context, style.text("quiz.no"), style.theme.leader_text, style.text("exam.stays"));
        if (editor.caveats().old_leader) {
            prose(style, old_leader_text(logs, editor.caveats(), style.catalog, editor.labels()), style.theme.text,
                  kSmall);
        }
        return;
    }
    if (!editor.loss())
        return draw_logs_verdict(context, style.text("exam.undecided"), style.theme.text, style.text("exam.gave_up"));
    draw_logs_verdict(context, loss_verdict(logs, node, index, style.catalog), style.theme.trouble_text,
                      loss_text(*editor.loss(), style.catalog, editor.labels()));
    watch_button(context, LogsRun::Loss, "exam.play_loss");
}

void node_buttons(const PracticeContext& context, std::string_view key, raft::NodeId SelectRepair::*role) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    ImGui::AlignTextToFramePadding();
    text_colored(style.text(key), style.theme.muted_text);
    for (const render::TermTable::Row& row : editor.table().rows) {
        if (role == &SelectRepair::leader ? row.voters->empty() : row.node == editor.repair_nodes().leader) continue;
        const std::string label =
            practice::label_of(row.node, editor.labels()) + "###" + std::string(key) + render::node_name(row.node);
        continue_row(style, label);
        SelectRepair nodes = editor.repair_nodes();
        if (segment_button(style, label, std::exchange(nodes.*role, row.node) == row.node))
            context.actions.emplace_back(nodes);
    }
}

void draw_repair(const PracticeContext& context) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    if (editor.logs().size() < 2) return;
    section_heading(style, style.text("quiz.kind_repair"));
    node_buttons(context, "exam.leader", &SelectRepair::leader);
    node_buttons(context, "exam.follower", &SelectRepair::follower);
    if (editor.repair()) {
        prose(style,
              repair_text(*editor.repair(), editor.repair_nodes().follower, editor.logs(), style.catalog,
                          editor.labels()),
              style.theme.text, kSmall);
    }
    watch_button(context, LogsRun::Repair, "exam.play_repair");
}

void draw_answers(const PracticeContext& context) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    if (editor.problem()) {
        prose(style, logs_problem_text(*editor.problem(), style.catalog), style.theme.trouble_text);
        return prose(style, style.text("exam.table_is_older"), style.theme.muted_text, kSmall);
    }
    prose(style, ignored_text(editor.typed(), style.catalog), style.theme.text, kSmall);
    if (context.memory.hides_answers) return prose(style, style.text("exam.hidden"), style.theme.muted_text);
    prose(style, assumptions_text(editor.logs(), style.catalog), style.theme.muted_text, kSmall);
    draw_possibility(context);
    if (editor.can_start()) {
        draw_loss(context);
        draw_repair(context);
    }
    if (editor.labels().empty()) return; // the table names the voters
    section_heading(style, style.text("quiz.kind_electable"));
    prose(style, electable_text(editor.logs(), style.catalog, editor.labels()), style.theme.text, kSmall);
}

} // namespace

void logs_page(const PracticeContext& context) {
    const Style& style = context.style;
    const LogsEditor& editor = context.practice.logs();
    const bool stacks = is_stacked(style);
    const auto picture = [&] {
        if (stacks) return draw_table(context, ImGui::GetContentRegionAvail().y);
        // The text box keeps its place while the table grows.
        const float table_height = std::round(0.68F * ImGui::GetContentRegionAvail().y);
        const float editor_top = ImGui::GetCursorPosY() + table_height;
        draw_table(context, table_height - ImGui::GetStyle().ItemSpacing.y);
        ImGui::SetCursorPosY(std::max(editor_top, ImGui::GetCursorPosY()));
        draw_editor(context);
    };
    const auto panel = [&] {
        if (stacks) draw_editor(context);
        draw_answers(context);
    };
    const auto buttons = [&] {
        bool& hides = context.memory.hides_answers;
        if (ImGui::Button(style.imgui_label(hides ? "exam.show_answers" : "exam.hide_answers", "hide_answers").c_str()))
            hides = !hides;
        action_button(context,
                      {.key = "exam.start", .is_enabled = editor.can_start() && !editor.problem(), .is_primary = true},
                      StartClusterFromLogs{});
    };
    draw_panes(style, "logs", {picture, panel, buttons, ImGui::GetIO().DisplaySize.y * 0.34F});
}

} // namespace app
