// The actions of Program that break a cluster on purpose: counterexamples, and replays with other rules.
#include "app/framework/text/short_text.h"
#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "app/program/program.h"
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
        if (const CourseItem* stored =
                course_.find(item_key(kCounterexampleKind, explore::id_of(action.flaws.front()))))
            return apply(course_.action_to_open(*stored));
    }
    explore::Request request{.flaws = action.flaws};
    if (action.from_here) {
        file::Scenario branch = current_branch_of(document().session());
        request.from = {std::move(branch.config), std::move(branch.inputs), document().session().now()};
    }
    search_.emplace(std::move(request));
    overlays_.dialog = Dialog::BreakIt;
}

void Program::continue_search() {
    if (overlays_.dialog != Dialog::BreakIt) return search_.reset(); // the dialog was closed
    search_->advance();
    const explore::Explorer& explorer = search_->explorer();
    if (search_->is_running() || !explorer.finding()) return;
    open_lesson(counterexample_lesson(explorer.finding()->scenario, languages_, &explorer), "", 0);
    search_.reset();
}

void Program::begin_run(const ReplayWithFlaws& change) {
    file::Scenario replay = current_branch_of(document().session());
    replay.config = explore::with_flaws(std::move(replay.config), change.flaws);
    open_run(replay, "");
}

void Program::begin_run(const ReplayWithRuleToggled& change) {
    file::Scenario replay = current_branch_of(document().session());
    raft::RuleSet& disabled = replay.config.options.disabled_rules;
    const bool was_disabled = disabled.contains(change.rule);
    // The effect is always measured with the rule disabled, even if the replay then enables it.
    disabled.insert(change.rule);
    const sim::Time last_input = replay.inputs.empty() ? 0 : replay.inputs.back().at;
    const sim::Time until = std::max(document().session().now(), last_input + why::kTrialDuration);
    const why::RuleEffect effect =
        why::effect_of_rule(change.rule, replay.config, sim::InputSequence(replay.inputs), until);
    if (was_disabled) disabled.erase(change.rule);
    open_run(replay, "");
    if (overlays_.notice) return;
    show_notice(overlays_, {.key = effect.matters ? "rules.matters_at" : "rules.matters_not",
                            .values = {{"time", seconds_text(effect.at)}}});
}

} // namespace app
