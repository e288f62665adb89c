// Plays a lesson. Tracks the current step, whether it is asking, playing or finished, the user's answers, and the
// user's own experiments, and drives the Session accordingly. Independent of the GUI and of files.
#pragma once

#include <cstddef>
#include <limits>
#include <map>
#include <optional>
#include <string>

#include "app/framework/action.h"
#include "app/play/session/session.h"
#include "raft/lesson/compile.h"

namespace app {

// The settings that control how a lesson advances.
struct LessonOptions {
    bool ask_first = true;      // questions wait for an answer
    int words_per_minute = 0;   // reading speed at which the lesson advances automatically; 0: the user presses a key
    double reading_seconds = 0; // time to read the card's text at that speed
};

// When the lesson advances automatically, a question is skipped this many seconds after its reading time.
inline constexpr double kSecondsToAnswer = 20;

// A step may end automatically just before the user presses "next". A press within this many seconds of real time was
// meant for the step that has ended, and is ignored.
inline constexpr double kLatePressSeconds = 0.25;

// Returns the playback speed of a step (Session::speed) before the user adjusts it.
double speed_of(const lesson::Step& step);

class LessonPlayer {
  public:
    enum class Phase {
        Asking,   // a question is open; the world is at the step's start
        Playing,  // between the step's start and end; possibly paused
        Finished, // at the step's end, until the lesson advances
    };

    // The lesson must have compiled without problems. Nothing is shown before the first go_to(). `user_speed` is the
    // playback speed that the user had before the lesson.
    explicit LessonPlayer(lesson::CompiledLesson lesson, double user_speed = kDefaultSpeed)
        : lesson_(std::move(lesson)), user_speed_(user_speed) {}

    const lesson::CompiledLesson& lesson() const { return lesson_; }
    std::size_t step() const { return step_; }
    const lesson::Step& content() const { return lesson_.step(step_); }
    const lesson::CompiledStep& compiled_step() const { return lesson_.steps[step_]; }
    bool is_last_step() const { return step_ + 1 == lesson_.steps.size(); }
    // Returns the run that the lesson shows beside its own, or nullptr. It is simulated up to the end of the lesson.
    const history::Run* run_beside() const { return run_beside_ ? &*run_beside_ : nullptr; }
    Phase phase() const { return phase_; }
    // Returns whether the user has left the lesson's script for a branch of their own.
    bool taken_over() const { return return_point_.has_value(); }
    bool is_asking() const { return phase_ == Phase::Asking && !taken_over(); }

    // Returns whether the lesson is over, so that continuing leads to the next item of the course.
    bool at_end() const { return is_last_step() && phase_ == Phase::Finished && !taken_over() && !changed_just_now(); }

    // The question that this step has just answered, and what the user chose.
    struct Outcome {
        std::size_t asked_at = 0;          // index of the step
        std::optional<std::size_t> chosen; // nullopt: the question was skipped
        std::size_t correct = 0;
    };
    std::optional<Outcome> outcome() const;

    // Returns whether this step has asked a question that it will answer at its end.
    bool expects_answer() const;

    // The user's choice while the outcome of the question is still pending.
    struct Choice {
        std::size_t asked_at = 0; // index of the step
        std::size_t chosen = 0;
    };
    std::optional<Choice> pending_choice() const;

    // Starts a step: asks its question or plays it.
    void go_to(Session& session, std::size_t step, const LessonOptions& options);

    // Shows the end of a step, or its question, as if all questions before had been skipped.
    void skip_to(Session& session, std::size_t step, bool asks);

    // Moves on: skips a question, jumps to the end of a playing step, goes to the next step, or returns from the user's
    // own branch.
    void proceed(Session& session, const LessonOptions& options);

    // Returns whether time passes in this step, and its question, if any, has been answered or skipped.
    bool can_replay() const;
    // Plays the step again from its start. The user's answer stays.
    void replay(Session& session);

    // Shows the end of the previous step.
    void go_back(Session& session);

    void choose(Session& session, std::size_t choice);

    // Resumes the step where the user left it.
    void return_to_lesson(Session& session);

    // The most recent branch that the user created and then left to return to the lesson.
    struct UserBranch {
        // An episode is a series of steps that play the same run.
        std::size_t episode = 0;
        BranchPosition left_at;
    };
    const std::optional<UserBranch>& user_branch() const { return user_branch_; }
    // Switches back to such a branch. Possible at any step.
    void resume_branch(Session& session, const UserBranch& branch);

    // Applies a user action. Changing the world or jumping in time starts the user's own branch; play, pause and speed
    // do not.
    std::optional<Notice> apply(Session& session, const SessionAction& action);

    // Starts the user's own branch from the current state of the world. It plays at no less than the user's own speed,
    // because at the speed of a slow step the cluster would seem frozen.
    void take_over(Session& session);

    // Call after session.tick(seconds). Ends steps, and advances the lesson if automatic advance is on.
    void tick(Session& session, double seconds, const LessonOptions& options);

    // Returns the seconds until tick() advances automatically, or infinity if it will not.
    double seconds_to_read(const LessonOptions& options) const;

    // Returns the seconds until an unanswered question is skipped, or infinity if it will not be.
    double seconds_to_answer(const LessonOptions& options) const;

  private:
    // Where the lesson resumes after the user's own branch.
    struct ReturnPoint {
        BranchPosition origin;
        bool playing = false;
        double speed = 0;
    };

    bool changed_just_now() const { return since_automatic_change_ < kLatePressSeconds; }
    void advance(Session& session, double seconds, const LessonOptions& options);
    void show(Session& session, std::size_t step, Phase phase);
    void show_episode(Session& session, std::size_t episode, sim::Time at);
    void play(Session& session);
    void forget_answers_from(std::size_t step);
    void set_speed(Session& session);
    std::optional<Notice> apply_playback(Session& session, const SessionAction& action);

    lesson::CompiledLesson lesson_;
    double user_speed_;
    std::size_t step_ = 0;
    Phase phase_ = Phase::Finished;
    std::optional<std::size_t> episode_;                        // the episode whose run the session shows
    std::map<std::size_t, std::optional<std::size_t>> answers_; // keyed by the step that asked; nullopt: skipped
    double speed_factor_ = 1;                                   // the user's speed relative to the step's
    double visible_seconds_ = 0;                                // how long the current text has been visible
    // Seconds since the lesson last advanced automatically.
    double since_automatic_change_ = std::numeric_limits<double>::infinity();
    std::optional<history::Run> run_beside_;
    std::optional<ReturnPoint> return_point_;
    std::optional<UserBranch> user_branch_;
    std::map<std::size_t, BookmarkedRun> changed_runs_; // runs of other episodes that the user changed, by episode
};

} // namespace app
