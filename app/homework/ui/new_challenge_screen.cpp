#include "app/homework/ui/new_challenge_screen.h"

#include <imgui.h>

#include <cmath>

#include "app/framework/ui/widgets.h"
#include "app/homework/ui/assignment_screen.h"
#include "app/homework/ui/editor_screen.h"
#include "app/practice/ui/task_screen.h"
#include "app/system/file_system.h"

namespace app {
namespace {

struct ChangeChallenge : ScreenAction {
    ChallengeDraft draft;
};
struct DiscardChallenge : ScreenAction {};
struct ShareChallenge : ScreenAction {};
struct TryChallenge : ScreenAction {};
struct AddChallengeToAssignment : ScreenAction {};

file::Scenario scenario_until_now(const Session& session) {
    return {.config = session.run().config(),
            .inputs = session.past().inputs().until(session.now()).to_vector(),
            .until = session.now()};
}

void draft_buttons(const PageContext& context, bool is_ready, bool has_changes, bool can_undo) {
    action_button(context, {.key = "teacher.save", .is_enabled = is_ready, .is_primary = true, .begins_row = true},
                  Save{});
    if (context.window.can_share) action_button(context, {"teacher.share", is_ready}, ShareChallenge{});
    action_button(context, {"teacher.try", is_ready}, TryChallenge{});
    if (can_undo) {
        action_button(context, {"menu.undo"}, Undo{});
    } else {
        action_button(context, {"teacher.discard", has_changes}, DiscardChallenge{});
    }
}

std::string_view maker_status_key(ChallengeMaker::Status status) {
    using enum ChallengeMaker::Status;
    switch (status) {
        case Unsuitable: return "teacher.unsuitable";
        case AlreadyReached: return "teacher.already_reached";
        case Searching: return "practice.searching";
        case NoWay: return "teacher.no_way";
        case Ready: return "teacher.ready";
    }
    return {};
}

void draw_maker_status(const Style& style, const ChallengeMaker& maker) {
    using enum ChallengeMaker::Status;
    render::Color color = style.theme.trouble;
    if (maker.status() == Ready) color = style.theme.leader;
    if (maker.status() == Searching) color = style.theme.accent;
    tinted_box(style, color, [&] {
        prose(style, style.catalog.fill(maker_status_key(maker.status()), {{"par", std::to_string(maker.par())}}),
              style.theme.text);
        if (maker.status() == Searching) ImGui::ProgressBar(maker.progress(), {-1, std::round(style.em * 0.4F)}, "");
    });
}

void challenge_form(const PageContext& context, const ChallengeMaker& maker) {
    const Style& style = context.style;
    // A challenge cannot begin this late in a run, whatever the form says. So only the refusal is shown.
    if (maker.world().now > lesson::kMaxStepDuration) return draw_maker_status(style, maker);
    ChallengeDraft draft = maker.draft();
    prose(style, style.text("teacher.challenge_about"), style.theme.muted_text, kSmall);
    if (auto title = text_field("###title", style.text("teacher.name"), draft.title)) draft.title = std::move(*title);
    section_heading(style, style.text("practice.goal"));
    if (begin_combo(style, "###goal", context.text(maker.goals()[draft.goal].text).c_str(),
                    ImGui::GetContentRegionAvail().x)) {
        for (std::size_t i = 0; i < maker.goals().size(); ++i) {
            if (combo_item(context.text(maker.goals()[i].text) + "###goal" + std::to_string(i), i == draft.goal))
                draft.goal = i;
        }
        end_combo();
    }
    draw_maker_status(style, maker);
    action_button(context,
                  {.key = "teacher.add_to_assignment",
                   .is_enabled = maker.status() == ChallengeMaker::Status::Ready,
                   .begins_row = true},
                  AddChallengeToAssignment{});
    section_heading(style, style.text("teacher.allowed"));
    for (const auto& [name, is_allowed] : lesson::kMoveKeys) {
        const std::string key = "teacher.allow_" + std::string(name);
        checkbox(style, style.imgui_label(key, key).c_str(), &(draft.moves.*is_allowed));
    }
    if (draft != maker.draft()) context.actions.emplace_back(ChangeChallenge{{}, draft});
}

} // namespace

NewChallengeScreen::NewChallengeScreen(const Workspace& workspace, const Session& session)
    : PageScreen(workspace), maker_(scenario_until_now(session), session.world(), workspace.languages) {}

NewChallengeScreen::NewChallengeScreen(const Workspace& workspace, const file::Scenario& start, const RunDraft& stored)
    : PageScreen(workspace), maker_(start, stored, workspace.languages), saved_draft_(std::nullopt) {
    store_draft();
}

void NewChallengeScreen::note_saved() {
    saved_draft_ = maker_.draft();
    store_draft();
}

void NewChallengeScreen::store_draft() const {
    TeachingFile& teaching = workspace().shared.get<Teaching>().file();
    if (has_unsaved_changes()) {
        teaching.challenges[key_] = maker_.to_stored();
    } else {
        teaching.challenges.erase(key_);
    }
    teaching.sync_soon();
}

std::optional<StorageWarning> NewChallengeScreen::storage_warning() const {
    if (!has_unsaved_changes()) return std::nullopt;
    return StorageWarning{"storage.challenge", Save{}};
}

void NewChallengeScreen::tick(const Style& /*style*/, double /*seconds*/) {
    if (is_searching()) maker_.continue_search();
}

Assignment NewChallengeScreen::as_assignment() const {
    return std::get<Assignment>(read_assignment(maker_.lesson_text(), shipped_challenges(workspace())));
}

bool NewChallengeScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* change = action.get_if<ChangeChallenge>()) {
        maker_.edit(change->draft);
        discarded_.reset();
        store_draft();
    } else if (action.is<DiscardChallenge>()) {
        discarded_ = Discarded{maker_.draft(), saved_draft_};
        maker_.edit(saved_draft_.value_or(ChallengeDraft{}));
        note_saved();
    } else if (action.is<Undo>() && discarded_) {
        maker_.edit(discarded_->draft);
        saved_draft_ = discarded_->saved_draft;
        discarded_.reset();
        store_draft();
    } else if ((action.is<Save>() || action.is<SaveWebPage>()) && maker_.status() != ChallengeMaker::Status::Ready) {
        consequences.emplace_back(ShowNotice{{.key = std::string(maker_status_key(maker_.status()))}});
    } else if (action.is<SaveWebPage>()) {
        consequences.emplace_back(OfferWebPage{student_page(as_assignment(), workspace().settings.language)});
    } else if (action.is<Save>()) {
        const std::string stem = file_stem(as_assignment().title.in(workspace().settings.language));
        consequences.emplace_back(OfferTextFile{stem + ".json", maker_.lesson_text()});
    } else if (action.is<TextFileSaved>()) {
        note_saved();
    } else if (action.is<ShareChallenge>()) {
        // The draft stays, because the teacher may close the dialog without copying the link.
        consequences.emplace_back(ShareText{maker_.lesson_text()});
    } else if (action.is<TryChallenge>()) {
        // The progress file may have the moves of an earlier try.
        consequences = {open_as_student(workspace(), as_assignment()), RestartTask{}};
    } else if (action.is<AddChallengeToAssignment>()) {
        note_saved();
        auto& teaching = workspace().shared.get<Teaching>();
        UndoableEditor& editor = teaching.current_editor();
        editor.add_tasks_of(as_assignment());
        teaching.note_change(editor);
        consequences.emplace_back(PushScreen{std::make_shared<EditorScreen>(workspace(), editor)});
    } else {
        return false;
    }
    return true;
}

void NewChallengeScreen::draw_page(const PageContext& context) {
    const auto picture = [&] {
        render::View view = plain_view(context.style);
        view.visible = {.values = false, .rings = false, .clients = false, .client_column = false};
        const ImVec2 space = ImGui::GetContentRegionAvail();
        scene_item(context.style, render::stage_scene(maker_.world(), view, {0, 0, space.x, space.y}, node_positions_));
    };
    const auto buttons = [&] {
        draft_buttons(context, maker_.status() == ChallengeMaker::Status::Ready, has_unsaved_changes(),
                      discarded_.has_value());
    };
    draw_panes(context.style, "new_challenge",
               {.picture = picture,
                .panel = [&] { challenge_form(context, maker_); },
                .buttons = buttons,
                .picture_height = ImGui::GetIO().DisplaySize.y * 0.35F});
}

} // namespace app
