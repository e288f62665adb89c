// The actions of Program that break a cluster on purpose: counterexamples, and replays with other rules.
#include "app/files/open_document.h"
#include "app/lesson/counterexample.h"
#include "app/program/program.h"
#include "app/text/short_text.h"
#include "raft/why/what_if/rule_effect.h"
#include "raft/why/what_if/trial.h"

namespace app {
namespace {

file::Scenario current_branch_of(const Session& session) {
    const file::Scenario current = session.scenario();
    return {.name = current.name, .config = current.config, .inputs = current_inputs(current)};
}

} // namespace

void Program::show_what_breaks(const ShowWhatBreaks& action) {
    if (action.flaws.size() == 1 && !action.from_here) {
        const std::string path = counterexample_path(assets_, explore::id_of(action.flaws.front())).string();
        const auto stored = load_scenario(path);
        if (const auto* scenario = std::get_if<file::Scenario>(&stored))
            return open_counterexample(counterexample_lesson(*scenario, languages_), path);
    }
    explore::Request request{.flaws = action.flaws};
    if (action.from_here) {
        file::Scenario branch = current_branch_of(document_.session());
        request.from = {std::move(branch.config), std::move(branch.inputs), document_.session().now()};
    }
    search_.emplace(std::move(request));
    view_state_.dialog = Dialog::BreakIt;
}

void Program::continue_search() {
    if (view_state_.dialog != Dialog::BreakIt) return search_.reset(); // the dialog was closed
    search_->advance();
    const explore::Explorer& explorer = search_->explorer();
    if (search_->is_running() || !explorer.finding()) return;
    open_counterexample(counterexample_lesson(explorer.finding()->scenario, languages_, &explorer), "");
    search_.reset();
}

void Program::open_counterexample(lesson::CompiledLesson lesson, const std::string& file) {
    // From one counterexample to the next, the way back still leads to the user's run.
    std::optional<Document> kept = std::exchange(kept_document_, std::nullopt);
    std::optional<FileProblem> problem;
    if (!kept) {
        if (!document_.lesson_in_control()) problem = autosave_.close(document_.session());
        kept = std::exchange(document_, Document({}, {}));
    }
    open(std::move(lesson), file, 0);
    kept_document_ = std::move(kept);
    if (problem) show_error(view_state_, "error.recording", problem->message);
}

void Program::return_to_kept_run() {
    if (!kept_document_) return;
    const bool returns_to_practice = view_state_.returns_to_practice;
    reset_for_new_document(view_state_);
    const bool was_recorded = autosave_.records(document_.session());
    save_current_run();
    document_ = *std::exchange(kept_document_, std::nullopt);
    if (!document_.lesson_in_control()) {
        document_.session().set_playing(false);
        // If the user has interfered in the counterexample, the next start would offer that instead of their run.
        const auto problem = was_recorded ? autosave_.save(document_.session()) : std::nullopt;
        if (problem) show_error(view_state_, "error.recording", problem->message);
    }
    memory_.lesson_card = LessonCard{};
    last_lesson_.clear();
    view_state_.is_practicing = returns_to_practice;
    autosave_.refresh_earlier(document_.session());
    sync_with_session(view_state_, document_.session());
}

void Program::begin_run(const ReplayWithFlaws& change) {
    file::Scenario replay = current_branch_of(document_.session());
    replay.config = explore::with_flaws(std::move(replay.config), change.flaws);
    open(replay, "");
}

void Program::begin_run(const ReplayWithRuleToggled& change) {
    file::Scenario replay = current_branch_of(document_.session());
    raft::RuleSet& disabled = replay.config.options.disabled_rules;
    const bool was_disabled = disabled.contains(change.rule);
    disabled.insert(change.rule);
    const sim::Time last_input = replay.inputs.empty() ? 0 : replay.inputs.back().at;
    const sim::Time until = std::max(document_.session().now(), last_input + why::kTrialDuration);
    const why::RuleEffect effect =
        why::effect_of_rule(change.rule, replay.config, sim::InputSequence(replay.inputs), until);
    if (was_disabled) disabled.erase(change.rule);
    open(replay, "");
    if (view_state_.notice) return;
    show_notice(view_state_, {.key = effect.matters ? "rules.matters_at" : "rules.matters_not",
                              .values = {{"time", seconds_text(effect.at)}}});
}

} // namespace app
