// How a RunScreen passes an action on to its session, and brings the view, the notice and the recording up to date.
#include <algorithm>

#include "app/play/panel_data/branch_data.h"
#include "app/play/session/play_overlays.h"
#include "app/play/ui/run_screen.h"
#include "raft/sim/cuts.h"

namespace app {
namespace {

std::string reason_key(sim::Situation situation) {
    switch (situation) {
        case sim::Situation::SplitVote: return "faults.why_split_vote";
        case sim::Situation::KillAfterFirstCopy: return "faults.why_kill_after_copy";
        case sim::Situation::DropInFlight: return "faults.why_drop_in_flight";
        case sim::Situation::TwoChanges: return "faults.why_two_changes";
        case sim::Situation::RemoveTwoAtOnce: return "faults.why_two_at_once";
    }
    return {};
}

} // namespace

// A held request waits at a node until that node's side of a partition has a leader. It is discarded if the side is
// reconnected first, because it would then overwrite the other side's value.
void RunScreen::discard_requests_of_healed_sides(const sim::Groups& before) {
    const sim::World& world = document_.session().world();
    const sim::Groups after = sim::groups_of(world);
    const auto is_healed = [&](const RequestForm& form) {
        const auto side_size = [&](const sim::Groups& groups) {
            return std::count(groups.by_node.begin(), groups.by_node.begin() + world.node_count(),
                              groups.by_node[*form.to]);
        };
        return after.count < before.count && side_size(after) > side_size(before);
    };
    if (std::erase_if(view_state_.held_requests, is_healed) > 0)
        show_notice(overlays_, {.key = "gesture.not_sent", .values = {}});
}

// Removes from the view what the action will make outdated.
void RunScreen::clear_view_before(const SessionAction& action) {
    if (std::holds_alternative<StepToStop>(action) || std::holds_alternative<StepTo>(action))
        view_state_.card_open = false; // it would cover the step
    // The hovered item may have changed, so hide its card until the mouse moves.
    if (std::holds_alternative<ApplyInputs>(action)) {
        view_state_.hovered.reset();
    } else if (!is_annotation(action)) {
        view_state_.selected_next.reset(); // the possible next events depend on the time
    }
    // The Code tab follows the run again, unless the user runs to the selected line.
    const auto* seek = std::get_if<SeekForward>(&action);
    const bool seeks_line = seek != nullptr && std::holds_alternative<LineExecuted>(seek->target);
    if (!seeks_line && !is_annotation(action)) view_state_.code_line.clear();
    if (seeks_line) change_view(OpenMessage{}); // the tab would go on showing the handler of that message
    // Most notices are outdated after any action. An error or a notice with a button stays, except after Undo or Redo.
    const std::optional<Notice>& old = overlays_.notice;
    const bool is_undo_or_redo = std::holds_alternative<Undo>(action) || std::holds_alternative<Redo>(action);
    const bool is_transient = old && !old->key.starts_with("error.") && old->about<OfferedBranch>() == nullptr;
    if (is_undo_or_redo || is_transient) overlays_.notice.reset();
}

void RunScreen::handle(const SessionAction& action) {
    Session& session = document_.session();
    session.finish_step();
    clear_view_before(action);
    // A held request is not in the run yet. If it was the user's latest action, Undo only removes it from the list.
    if (may_change_run(action) || is_annotation(action) || std::holds_alternative<DeleteBranch>(action))
        view_state_.is_hold_newest = false;
    if (std::holds_alternative<Undo>(action) && view_state_.is_hold_newest && !view_state_.held_requests.empty()) {
        view_state_.held_requests.pop_back();
        return;
    }

    const history::BranchId branch = session.branch();
    const sim::Groups groups = sim::groups_of(session.world());
    const std::uint64_t version = session.version();
    const history::Identity run = session.run().identity(0);
    const int node_count = session.world().node_count();
    if (may_change_run(action) && lecture() != nullptr && !has_left_prepared_run())
        has_prepared_steps_left_ = has_stop_before_end() || is_before_conclusion();
    std::optional<Notice> notice = document_.apply(action);
    // A lecture has a button of its own that leads back.
    if (notice && has_left_prepared_run() && notice->about<OfferedBranch>() != nullptr) notice.reset();
    if (notice) show_notice(overlays_, std::move(*notice));
    const bool edits_inputs = adds_inputs(action) || std::holds_alternative<Undo>(action);
    if (session.branch() != branch && !edits_inputs) view_state_.held_requests.clear();
    if (lesson() == nullptr && session.world().node_count() != node_count) follow_servers(run, node_count);
    discard_requests_of_healed_sides(groups);
    sync_view();
    // In presentation mode the branch tree may be hidden, so announce the current branch.
    if (std::holds_alternative<ShowBranch>(action) && settings().presenting && document_.policy().has_branches) {
        const std::string name = branch_name(session.run(), session.branch(), catalog());
        show_notice(overlays_, {.key = "futures.shown", .values = {{"name", name}}});
    }
    if (!document_.policy().is_users_run || session.version() == version) return;
    if (is_annotation(action)) return play_state(workspace()).autosave.save_soon();
    if (const auto error = play_state(workspace()).autosave.save(session))
        show_error(overlays_, "error.recording", error->message);
}

// Call it when a server has been added to the run that was `before`, or when undo has removed one.
void RunScreen::follow_servers(const history::Identity& before, int old_node_count) {
    const Session& session = document_.session();
    const bool has_removed = session.world().node_count() < old_node_count;
    if (has_removed) reset_for_new_screen(view_state_); // any part of the view may refer to the server
    // The futures that were made with the server go with it. The recording then keeps that run as an earlier one.
    const bool has_removed_work = has_removed && session.undo_history().undone_count() > 1;
    if (!has_removed_work) play_state(workspace()).autosave.follow(before, session.run());
}

void RunScreen::handle(const CreateSituation& action) {
    auto inputs = sim::inputs_for(action.situation, document_.session().world(), view_state_.request_form.retries);
    if (inputs) return handle(SessionAction(ApplyInputs{std::move(*inputs)}));
    show_notice(overlays_, {.key = reason_key(action.situation), .values = {}});
}

} // namespace app
