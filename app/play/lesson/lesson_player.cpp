#include "app/play/lesson/lesson_player.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "app/play/session/playback_speed.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

// Undo, redo and RestoreBranch have no effect in the lesson itself, where the user has not changed anything yet.
bool is_undo_or_redo(const SessionAction& action) {
    return std::holds_alternative<RestoreBranch>(action) || std::holds_alternative<Undo>(action) ||
           std::holds_alternative<Redo>(action);
}

constexpr double kInfiniteSeconds = std::numeric_limits<double>::infinity();

// If a state was visible for less than this, a key press cannot have been a reaction to it.
constexpr double kMinVisibleSeconds = 0.1;

// In the run of each episode, branch 0 holds the lesson's inputs.
constexpr history::BranchId kLessonBranch = 0;

// Returns the number of inputs on this branch that come from the lesson, before the user's own changes.
std::size_t lesson_input_count(const history::Run& run, history::BranchId branch) {
    std::size_t shared = run.branch(branch).inherited;
    for (auto parent = run.branch(branch).parent; parent && *parent != kLessonBranch;
         parent = run.branch(*parent).parent)
        shared = std::min(shared, run.branch(*parent).inherited);
    // A branch that begins between two actions of one time has its own copy of the earlier ones.
    const sim::InputSequence inputs = run.inputs(branch);
    const sim::InputSequence of_lesson = run.inputs(kLessonBranch);
    while (shared < std::min(inputs.size(), of_lesson.size()) && inputs[shared] == of_lesson[shared])
        ++shared;
    return shared;
}

} // namespace

double speed_of(const lesson::Step& step) {
    return static_cast<double>(step.speed) / 1000; // step.speed is in simulated milliseconds per second
}

std::optional<LessonPlayer::Outcome> LessonPlayer::outcome() const {
    if (phase_ != Phase::Finished) return std::nullopt;
    // Only a faulty lesson decides several questions at one step. In that case the question asked last counts.
    for (auto answer = answers_.rbegin(); answer != answers_.rend(); ++answer) {
        const auto& [asked_at, chosen] = *answer;
        const auto& question = lesson_.steps[asked_at].question;
        if (question && question->decided_at == step_) return Outcome{asked_at, chosen, question->correct};
    }
    return std::nullopt;
}

std::optional<LessonPlayer::Choice> LessonPlayer::pending_choice() const {
    if (phase_ == Phase::Asking) return std::nullopt;
    for (auto answer = answers_.rbegin(); answer != answers_.rend(); ++answer) {
        const auto& [asked_at, chosen] = *answer;
        const auto& question = lesson_.steps[asked_at].question;
        if (!question || !chosen) continue;
        const bool is_being_decided = step_ == question->decided_at && phase_ == Phase::Playing;
        if (step_ < question->decided_at || is_being_decided) return Choice{asked_at, *chosen};
    }
    return std::nullopt;
}

bool LessonPlayer::expects_answer() const {
    return phase_ == Phase::Playing && answers_.contains(step_) && compiled_step().question &&
           compiled_step().question->decided_at == step_;
}

void LessonPlayer::show(Session& session, std::size_t step, Phase phase) {
    const lesson::CompiledStep& next = lesson_.steps[step];
    const sim::Time at = phase == Phase::Finished ? next.end : next.start;
    step_ = step;
    phase_ = phase;
    visible_seconds_ = 0;
    since_automatic_change_ = kInfiniteSeconds;
    if (episode_ != next.episode) {
        show_episode(session, next.episode, at);
    } else {
        session.apply(GoTo{at});
    }
    session.stop_at(next.end);
    session.set_playing(phase == Phase::Playing);
    set_speed(session);
}

// Replaces the session's run by the run of another episode. A run in which the user made changes or bookmarks is kept.
void LessonPlayer::show_episode(Session& session, std::size_t episode, sim::Time at) {
    auto saved = changed_runs_.extract(episode);
    BookmarkedRun next = saved.empty() ? BookmarkedRun{lesson_.episodes[episode].run()} : std::move(saved.mapped());
    BookmarkedRun before = session.replace_run(std::string(lesson_.lesson.title.in({})), std::move(next), at);
    const bool changed = before.run.branch_count() > 1 || !before.bookmarks.empty();
    if (episode_ && changed) changed_runs_.insert_or_assign(*episode_, std::move(before));
    episode_ = episode;
    run_beside_.reset();
    if (const auto& beside = lesson_.episodes[episode].beside) {
        run_beside_.emplace(beside->config, beside->inputs);
        run_beside_->at(lesson_.steps.back().end); // simulates it up to the end of the lesson
    }
}

void LessonPlayer::set_speed(Session& session) {
    session.apply(SetSpeed{speed_of(content()) * speed_factor_});
}

void LessonPlayer::play(Session& session) {
    const bool has_no_duration = compiled_step().start == compiled_step().end;
    show(session, step_, has_no_duration ? Phase::Finished : Phase::Playing);
}

void LessonPlayer::go_to(Session& session, std::size_t step, const LessonOptions& options) {
    if (taken_over()) return_to_lesson(session);
    step_ = std::min(step, lesson_.steps.size() - 1);
    forget_answers_from(step_);
    const bool asks = compiled_step().question && options.ask_first;
    if (asks) {
        show(session, step_, Phase::Asking);
    } else {
        play(session);
    }
}

void LessonPlayer::skip_to(Session& session, std::size_t step, bool asks) {
    step = std::min(step, lesson_.steps.size() - 1);
    for (std::size_t earlier = 0; earlier <= step; ++earlier) {
        if (lesson_.steps[earlier].question) answers_[earlier] = std::nullopt;
    }
    show(session, step, asks && lesson_.steps[step].question ? Phase::Asking : Phase::Finished);
}

void LessonPlayer::proceed(Session& session, const LessonOptions& options) {
    if (taken_over()) {
        return_to_lesson(session);
        return;
    }
    if (changed_just_now()) {
        since_automatic_change_ = kInfiniteSeconds; // only once: a second press is meant for the current state
        return;
    }
    switch (phase_) {
        case Phase::Asking:
            answers_[step_] = std::nullopt; // the question is skipped
            play(session);
            break;
        case Phase::Playing: show(session, step_, Phase::Finished); break;
        case Phase::Finished:
            if (!is_last_step()) go_to(session, step_ + 1, options);
            break;
    }
}

bool LessonPlayer::can_replay() const {
    return !taken_over() && phase_ != Phase::Asking && compiled_step().start != compiled_step().end;
}

void LessonPlayer::replay(Session& session) {
    if (can_replay()) play(session);
}

// Questions are asked again after going back, because a teacher may repeat the lesson with another class.
void LessonPlayer::forget_answers_from(std::size_t step) {
    answers_.erase(answers_.lower_bound(step), answers_.end());
}

void LessonPlayer::go_back(Session& session) {
    if (taken_over()) {
        return_to_lesson(session);
        return;
    }
    if (step_ == 0) return;
    forget_answers_from(step_);
    show(session, step_ - 1, Phase::Finished);
}

void LessonPlayer::choose(Session& session, std::size_t choice) {
    if (phase_ != Phase::Asking || taken_over() || choice >= content().question->choices.size()) return;
    answers_[step_] = choice;
    play(session);
}

// The user's changes go to a new branch, which does not contain the lesson's later inputs.
void LessonPlayer::take_over(Session& session) {
    if (taken_over()) return;
    return_point_ = ReturnPoint{session.branch_position(), session.playing(), session.speed()};
    // Time keeps running unless the user paused the step.
    const bool keeps_playing = session.playing() || phase_ != Phase::Playing;
    session.show_new_branch();
    session.set_playing(keeps_playing);
    session.apply(SetSpeed{std::max(session.speed(), user_speed_)});
}

void LessonPlayer::return_to_lesson(Session& session) {
    if (!return_point_) return;
    const ReturnPoint before = *return_point_;
    return_point_.reset();
    since_automatic_change_ = kInfiniteSeconds;
    if (!session.undo_history().empty()) user_branch_ = UserBranch{*episode_, session.branch_position()};
    if (episode_ != compiled_step().episode) show_episode(session, compiled_step().episode, before.origin.position.at);
    session.show(before.origin);
    session.stop_at(compiled_step().end);
    session.set_playing(before.playing);
    session.apply(SetSpeed{before.speed});
}

void LessonPlayer::resume_branch(Session& session, const UserBranch& branch) {
    if (taken_over()) return;
    return_point_ = ReturnPoint{session.branch_position(), session.playing(), session.speed()};
    if (episode_ != branch.episode) show_episode(session, branch.episode, branch.left_at.position.at);
    session.show(branch.left_at);
    session.make_undoable(lesson_input_count(session.run(), branch.left_at.branch));
    session.apply(SetSpeed{std::max(session.speed(), user_speed_)});
}

std::optional<Notice> LessonPlayer::apply(Session& session, const SessionAction& action) {
    if (std::holds_alternative<CancelSeek>(action)) return session.apply(action);
    if (const auto* request = std::get_if<ShowBranch>(&action)) {
        // Branch 0 is shown by the lesson itself.
        if (request->branch == kLessonBranch || !session.run().has(request->branch)) return std::nullopt;
        if (taken_over()) return session.apply(action);
        resume_branch(session, {*episode_, {request->branch, session.last_position_on(request->branch)}});
        return std::nullopt;
    }
    if (const auto* request = std::get_if<DeleteBranch>(&action)) {
        // Do not delete the current branch: the session would then show the lesson's own branch.
        const auto deleted = session.run().with_descendants(request->branch);
        if (!taken_over() || std::ranges::binary_search(deleted, session.branch())) return std::nullopt;
        const bool deletes_user_branch = user_branch_ && user_branch_->episode == *episode_ &&
                                         std::ranges::binary_search(deleted, user_branch_->left_at.branch);
        if (deletes_user_branch) user_branch_.reset();
    }
    if (taken_over()) return session.apply(action);

    // From here on, the lesson is in control.
    if (std::holds_alternative<RestoreBranch>(action) && user_branch_) {
        resume_branch(session, UserBranch(*user_branch_));
        return std::nullopt;
    }
    if (is_playback(action)) return apply_playback(session, action);
    if (is_undo_or_redo(action)) return std::nullopt;
    if (const auto* group = std::get_if<ApplyInputs>(&action)) {
        const auto has_effect = [&](const sim::Input& input) {
            return sim::valid(session.world(), input) && sim::has_effect(session.world(), input);
        };
        // Inputs that change nothing do not take the user out of the lesson.
        if (std::ranges::none_of(group->inputs, has_effect)) return session.apply(action);
    }
    take_over(session);
    if (!std::holds_alternative<ApplyInputs>(action)) session.set_playing(false);
    return session.apply(action);
}

// Handles play, pause and speed changes while the lesson is in control. Play repeats a finished step.
std::optional<Notice> LessonPlayer::apply_playback(Session& session, const SessionAction& action) {
    const bool is_speed_change = !std::holds_alternative<PlayOrPause>(action);
    if (is_speed_change) {
        auto notice = session.apply(action);
        speed_factor_ = session.speed() / speed_of(content());
        return notice;
    }
    if (phase_ == Phase::Playing) return session.apply(action);
    if (phase_ != Phase::Finished) return std::nullopt;
    if (!can_replay()) return Notice{.key = "keys.why_still", .values = {}};
    replay(session);
    return std::nullopt;
}

double LessonPlayer::seconds_to_read(const LessonOptions& options) const {
    const bool auto_advances =
        options.words_per_minute > 0 && phase_ != Phase::Asking && !taken_over() && !is_last_step();
    return auto_advances ? std::max(0.0, options.reading_seconds - visible_seconds_)
                         : std::numeric_limits<double>::infinity();
}

double LessonPlayer::seconds_to_answer(const LessonOptions& options) const {
    if (options.words_per_minute == 0 || !is_asking()) return std::numeric_limits<double>::infinity();
    return std::max(0.0, options.reading_seconds + kSecondsToAnswer - visible_seconds_);
}

void LessonPlayer::tick(Session& session, double seconds, const LessonOptions& options) {
    if (taken_over()) return;
    since_automatic_change_ += seconds;
    const std::pair before(step_, phase_);
    const bool was_visible = visible_seconds_ + seconds >= kMinVisibleSeconds;
    advance(session, seconds, options);
    if (was_visible && before != std::pair(step_, phase_)) since_automatic_change_ = 0;
}

void LessonPlayer::advance(Session& session, double seconds, const LessonOptions& options) {
    if (phase_ == Phase::Asking) {
        visible_seconds_ += seconds;
        if (seconds_to_answer(options) == 0) proceed(session, options);
        return;
    }
    const bool paused = phase_ == Phase::Playing && !session.playing() && session.now() < compiled_step().end;
    if (!paused) visible_seconds_ += seconds;
    if (phase_ == Phase::Playing && session.now() >= compiled_step().end) {
        phase_ = Phase::Finished;
        if (content().auto_advance && !is_last_step()) {
            go_to(session, step_ + 1, options);
            return;
        }
    }
    const bool reading_done = options.words_per_minute > 0 && visible_seconds_ >= options.reading_seconds;
    if (phase_ == Phase::Finished && reading_done && !is_last_step()) go_to(session, step_ + 1, options);
}

} // namespace app
