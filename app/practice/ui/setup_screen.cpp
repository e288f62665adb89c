#include "app/practice/ui/setup_screen.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/play/session/run_actions.h"
#include "app/practice/answer_lessons.h"
#include "app/practice/commit_text.h"
#include "app/practice/practice_state.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/setup_answers.h"
#include "app/practice/ui/setup_fields.h"

namespace app {
namespace {

practice::Quiz::Kind question_answered_by(LogsRun run) {
    switch (run) {
        case LogsRun::Origin: return practice::Quiz::Kind::Possible;
        case LogsRun::Loss: return practice::Quiz::Kind::Safe;
        case LogsRun::Repair: return practice::Quiz::Kind::Repair;
    }
    return {};
}

// Names the field, because its red border may be out of view.
std::string setup_problem_text(const SetupProblem& problem, const render::Catalog& catalog) {
    using enum SetupProblem::Field;
    std::string text = text_of(problem.notice, catalog);
    if (problem.field == Name || problem.field == Delay) return text;
    std::string place = node_name(problem.node, catalog);
    if (problem.field == LinkDelay) place += " – " + node_name(problem.other, catalog);
    return catalog.fill("situation.problem_at", {{"place", place}, {"problem", text}});
}

std::string_view vote_problem_key(sim::DiskFault fault) {
    switch (fault) {
        case sim::DiskFault::VoteInTermZero: return "situation.vote_in_term_zero";
        case sim::DiskFault::NoCandidate: return "situation.no_candidate";
        default: return "situation.vote_without_candidate";
    }
}

// Returns why the run cannot start, or an empty text. A text that cannot be read has its message at its box.
std::string start_obstacle_text(const SetupEditor& editor, const render::Catalog& catalog) {
    if (editor.problem()) return setup_problem_text(*editor.problem(), catalog);
    if (editor.state().has_states() && editor.possibility().obstacle)
        return lesson::strip_markup(setup_answer_text(editor, LogsQuestion::Possible, catalog));
    if (!editor.safe_entries()) return std::string(catalog.get("situation.cannot_start"));
    if (editor.leader_problem()) return state_problem_text(*editor.leader_problem(), catalog);
    if (!editor.vote_problem()) return {};
    return catalog.fill("situation.problem_at",
                        {{"place", node_name(editor.vote_problem()->node, catalog)},
                         {"problem", catalog.get(vote_problem_key(editor.vote_problem()->fault))}});
}

} // namespace

SetupScreen::SetupScreen(const Workspace& workspace, SetupEditor editor)
    : PageScreen(workspace), editor_(std::move(editor)) {
    view_.shows_text = editor_.needs_typing();
}

std::string SetupScreen::spoken_text() const {
    const render::Catalog& catalog = named_language().catalog;
    if (editor_.text_problem()) return logs_problem_text(*editor_.text_problem(), catalog);
    if (view_.open_question && editor_.is_readable())
        return lesson::strip_markup(setup_answer_text(editor_, *view_.open_question, catalog));
    return editor_.can_start() ? catalog_text("exam.title.about") : start_obstacle_text(editor_, catalog);
}

lesson::CompiledLesson SetupScreen::lesson_of_run(LogsRun which) const {
    const Languages& languages = workspace().languages;
    practice::PlayedRun run = *editor_.run(which);
    run.scenario.config.names = node_names();
    practice::use_typed_commands(run.scenario.config, editor_.setup().cluster);
    const auto ending = [&](const render::Catalog& catalog) { return ending_of_run(editor_, which, catalog); };
    return played_run_lesson(run, question_answered_by(which), in_all_languages(languages, ending, node_names()),
                             languages);
}

void SetupScreen::keep_for_undo() {
    constexpr std::size_t kMaxUndoSteps = 100;
    if (std::exchange(has_edited_field_, active_field_ != 0)) return;
    SetupDraft& draft = practice_state(workspace()).setup;
    draft.earlier.push_back({editor_.form(), editor_.text()});
    if (draft.earlier.size() > kMaxUndoSteps) draft.earlier.pop_front();
    draft.undone.clear();
}

void SetupScreen::restore(std::deque<SetupDraft::Version>& from, std::deque<SetupDraft::Version>& to) {
    if (from.empty()) return;
    to.push_back({editor_.form(), editor_.text()});
    editor_ = SetupEditor(std::move(from.back().form), std::move(from.back().text));
    from.pop_back();
    if (editor_.needs_typing()) view_.shows_text = true;
    store_draft();
}

void SetupScreen::store_draft() const {
    SetupDraft& draft = practice_state(workspace()).setup;
    draft.form = editor_.form();
    draft.text = editor_.text();
    draft.sync_soon();
}

bool SetupScreen::handle(const Action& action, Actions& consequences) {
    SetupDraft& draft = practice_state(workspace()).setup;
    if (const auto* fields = action.get_if<EditSetup>()) {
        keep_for_undo();
        editor_.edit(fields->form);
        store_draft();
    } else if (const auto* typed = action.get_if<EditLogs>()) {
        keep_for_undo();
        editor_.edit(typed->text);
        if (editor_.needs_typing()) view_.shows_text = true;
        store_draft();
    } else if (action.is<Undo>()) {
        restore(draft.earlier, draft.undone);
    } else if (action.is<Redo>()) {
        restore(draft.undone, draft.earlier);
    } else if (const auto* pasted = action.get_if<OpenPastedText>()) {
        consequences.emplace_back(EditLogs{{}, pasted->text});
    } else if (const auto* select = action.get_if<SelectLogEntry>()) {
        editor_.select(select->entry);
    } else if (const auto* repair = action.get_if<SelectRepair>()) {
        editor_.select(repair->nodes);
    } else if (const auto* watch = action.get_if<WatchLogsRun>()) {
        if (editor_.run(watch->run) != nullptr) consequences.emplace_back(WatchLesson{lesson_of_run(watch->run)});
    } else if (action.is<StartSetup>()) {
        file::Scenario scenario = editor_.setup().scenario;
        scenario.name = catalog_text("situation.run_name");
        if (editor_.can_start()) consequences.emplace_back(OpenPausedRun{std::move(scenario)});
    } else {
        return false;
    }
    return true;
}

// A click on a link selects it.
void SetupScreen::draw_ring(const Style& style, float height) {
    render::View view = plain_view(style);
    view.visible = {.roles = !editor_.state().leaders().empty(),
                    .values = false,
                    .logs = false,
                    .clients = false,
                    .client_column = false,
                    .log_space = false};
    if (view_.is_editing_link) view.selected = render::LinkTarget{view_.link.first, view_.link.second};
    render::Scene scene =
        render::stage_scene(editor_.preview(), view, {0, 0, ImGui::GetContentRegionAvail().x, height}, layout_);
    std::erase_if(scene.hits,
                  [](const render::HitArea& hit) { return !std::holds_alternative<render::LinkTarget>(hit.target); });
    const std::optional<render::Target> clicked = scene_item(style, scene);
    if (!clicked) return;
    const auto& link = std::get<render::LinkTarget>(*clicked);
    view_.link = {link.from, link.to};
    view_.focus = SetupView::Focus::LinkDelay;
}

void SetupScreen::draw_page(const PageContext& context) {
    const Style& style = context.style;
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    // On a small screen the ring scrolls with the fields, which need all the space beside a keyboard.
    constexpr float kMinWidthForRing = 52; // em
    const bool has_ring_pane = !is_stacked(style) && screen.x >= kMinWidthForRing * style.em;
    SetupFields fields(context, editor_, view_);
    const auto ring_and_links = [&](float ring_height) {
        draw_ring(style, std::floor(std::max(ring_height, 8 * style.em)));
        prose(style, style.text("situation.click_link"), style.theme.muted_text, kSmall);
        fields.draw_links();
    };
    const auto picture = [&] {
        ring_and_links(ImGui::GetContentRegionAvail().y - 3 * ImGui::GetFrameHeightWithSpacing());
    };
    const auto panel = [&] {
        fields.draw_nodes();
        prose(style, start_obstacle_text(editor_, style.catalog), style.theme.trouble_text);
        ImGui::Separator();
        if (editor_.is_readable()) draw_setup_answers(context, editor_, view_);
        if (!has_ring_pane) ring_and_links(std::min(0.9F * screen.x, 0.55F * screen.y));
    };
    const auto buttons = [&] {
        // Someone who goes from field to field with Enter may press it once too often.
        if (view_.has_entered_field) context.keys.enter = false;
        action_button(context,
                      {.key = "exam.start", .is_enabled = editor_.can_start(), .is_primary = true, .begins_row = true},
                      StartSetup{});
        const SetupDraft& draft = practice_state(workspace()).setup;
        action_button(context, {.key = "menu.undo", .is_enabled = !draft.earlier.empty()}, Undo{});
        if (!draft.undone.empty()) action_button(context, {"menu.redo"}, Redo{});
    };
    Panes panes{.picture = {}, .panel = panel, .buttons = buttons, .panel_share = 0.57F};
    if (has_ring_pane) panes.picture = picture;
    draw_panes(style, "logs", panes);
    if (active_field_ != ImGui::GetActiveID()) has_edited_field_ = false;
    active_field_ = ImGui::GetActiveID();
    // The edit comes first, because an action of this frame may leave the screen.
    if (fields.form() != editor_.form()) context.actions.insert(context.actions.begin(), EditSetup{{}, fields.form()});
}

} // namespace app
