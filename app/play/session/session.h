// Plays one run: its current time, branches and undo history. Independent of the GUI and of files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "app/framework/action.h"
#include "app/play/session/checkpoint_cache.h"
#include "app/play/session/event_search.h"
#include "app/play/session/playback_speed.h"
#include "app/play/session/step_playback.h"
#include "app/play/session/undo_history.h"
#include "raft/file/scenario/scenario.h"
#include "raft/history/run.h"
#include "raft/history/stop_forecast.h"
#include "raft/sim/bookmark.h"
#include "raft/why/safety/wrong_answer.h"

namespace app {

// Returns whether the action is play, pause or a speed change, which affect how time passes but not the current time.
bool is_playback(const SessionAction& action);
// Returns whether the action only names something (a bookmark or a branch), changing neither the time nor the run.
bool is_annotation(const SessionAction& action);
bool adds_inputs(const SessionAction& action);
// Returns whether the action may change what happens in the run.
bool may_change_run(const SessionAction& action);

// Returns the time up to which a lecture or a set of slides shows a branch that has these inputs and was left at `end`.
// If it ends with an input, the cluster gets two election timeouts to react. `world` is any world of the branch.
sim::Time end_with_reaction(const sim::InputSequence& inputs, sim::Time end, const sim::World& world);

// Returns why PlanRandomFaults is not available in this world, or nullopt if it is.
std::optional<Notice> random_faults_obstacle(const sim::World& world, bool is_lesson_in_control);

struct BookmarkedRun {
    history::Run run;
    Bookmarks bookmarks = {};
};

// A run in which all that is dated up to and including `end` has happened. See Session::past().
struct PastOfRun {
    const history::Run& run;
    history::BranchTime end;

    const history::History& history() const { return run.history(end.branch); }
    const history::Identity& identity() const { return run.identity(end.branch); }
    sim::InputSequence inputs() const { return run.inputs(end.branch); }
};

class Session {
  public:
    // Starts playing immediately.
    explicit Session(const file::Scenario& scenario);

    const std::string& name() const { return name_; }
    sim::Time now() const { return now_; }
    // Its actions are sim::kAllActions unless some of this time's actions are still to come.
    sim::Position position() const { return has_pending_actions() ? target_ : sim::Position(now_); }
    history::BranchId branch() const { return branch_; }
    BranchPosition branch_position() const { return {branch_, position()}; }
    // Returns whether this is the session's position, however it counts the actions.
    bool is_at(sim::Position other) const;
    // A run that is playing goes on to play after a seek, so this may be true during one.
    bool playing() const { return playback().is_playing; }
    double speed() const { return speed_; }

    // Overrides the default limit on the number of events in the run.
    void set_max_events(std::uint64_t max_events) { run_.set_max_events(max_events); }

    // The world at position().
    const sim::World& world() const { return world_; }
    // The known history of the current branch.
    const history::History& history() const { return run_.history(branch_); }
    const history::Run& run() const { return run_; }
    const history::Identity& identity() const { return run_.identity(branch_); }

    // Returns the run to use for any question about what has happened up to now(). That is run(), unless actions of
    // this time are still to come: then it is a copy that ends before them. Valid until the session changes.
    PastOfRun past() const;

    // The first wrong answer in the known history, which may be after now(); nullptr if there is none.
    const why::WrongAnswer* wrong_answer() const;
    // The latest time that is simulated or scripted; never before now().
    sim::Time end() const;
    // See end_with_reaction().
    sim::Time end_of_steps() const { return end_with_reaction(run_.inputs(branch_), end(), world_); }
    // The same for the run's file, however far it has been played.
    sim::Time end_of_file() const {
        return end_with_reaction(run_.inputs(branch_), recorded_until_.value_or(0), world_);
    }
    // Returns the time of the first input that has not taken effect at position(), or kNever.
    sim::Time next_input_time() const;
    bool has_later_inputs() const { return next_input_time() != sim::kNever; }

    // Returns whether the run is in manual mode with no later inputs, so that nothing happens until the user acts.
    bool waits_for_user() const;

    // Returns a notice for the user, if there is one.
    std::optional<Notice> apply(const SessionAction& action);

    // Returns and clears the notice that came up while time passed.
    std::optional<Notice> take_notice() { return std::exchange(pending_notice_, std::nullopt); }

    // Lets `seconds` of real time pass. `speed` replaces the speed that the user chose, as for slow motion, and
    // playback goes no further than `limit` in this call.
    void tick(double seconds, double speed, sim::Time limit = sim::kNever);
    void tick(double seconds) { tick(seconds, speed_); }

    // Returns the stops before and after now(), looking ahead as far as playback needs (kForecastSeconds).
    history::StopInterval stop_interval() const;

    // If this is set, a step forward takes about a second of real time, in which now() moves to the step's end. The
    // session is not playing() meanwhile. Otherwise a step is immediate.
    void set_plays_steps(bool plays_steps) { plays_steps_ = plays_steps; }
    // Sets the branch that is shown beside the current one. The speed of a step then allows for the messages and rings
    // of both branches.
    void set_compared_branch(std::optional<history::BranchId> branch) { compared_branch_ = branch; }
    // Pauses, and steps forward to this position.
    void step_to(sim::Position to);
    // Returns where the latest step began. Without a step by the user, that is the stop before the latest one.
    sim::Position start_of_last_step() const;
    // The step that is being played, or nullptr.
    const StepPlayback* step() const { return std::get_if<StepPlayback>(&activity_); }
    // Goes to the end of that step at once. Every action does that first.
    void finish_step();
    // Returns what the stage needs in order to draw `world`, which is at now() on a branch with these inputs.
    render::Motion motion_of(const sim::World& world, const sim::InputSequence& inputs) const;
    render::Motion motion() const { return motion_of(world_, run_.inputs(branch_)); }
    // Returns whether the next frame will differ from this one: the run is playing, a step is being played, or the
    // messages are still gliding to their resting positions.
    bool is_moving() const { return playing() || step() != nullptr || pause_.seconds < render::kGlideSeconds; }

    // Simulates another branch a little further toward now(). Returns whether it has caught up.
    bool advance_other_branch(history::BranchId branch);

    // Returns the target time of the seek in progress. A long seek takes several frames; any action except an
    // annotation cancels it.
    std::optional<sim::Time> seek_target() const;
    // The progress of a seek, or of a search during which time is frozen.
    struct Progress {
        sim::Time from = 0;
        sim::Time to = 0;
        sim::Time now = 0;
        bool is_search = false;
    };
    std::optional<Progress> progress() const;
    // Returns whether no seek or search is in progress.
    bool settled() const { return std::holds_alternative<Playback>(activity_) || step() != nullptr; }

    // Pauses where the run was saved, after simulating everything that was known then.
    void show_as_saved(sim::Position saved);
    // Simulates the whole run, then plays from the start of this part and pauses at its end.
    void play_part(sim::Range part);

    // Switches to another run, paused at `at`, and returns the previous one. Only the speed carries over.
    BookmarkedRun replace_run(std::string name, BookmarkedRun next, sim::Time at);
    // Shows another position in this run and clears the undo history.
    void show(BranchPosition target);
    // Like show(), on a new branch that forks here.
    void show_new_branch() { show({fork_here(), now_}); }

    // Makes playback pause at this time. nullopt removes the limit.
    void stop_at(std::optional<sim::Time> stop) { stop_ = stop; }
    // A seek in progress goes on. A step is finished, and a search is cancelled.
    void set_playing(bool playing);

    // Makes the current branch's inputs from index `first` on undoable. They are the user's own, from an earlier
    // session.
    void make_undoable(std::size_t first = 0);

    const UndoHistory& undo_history() const { return undo_; }

    // Returns where the user left a branch, or its fork time if it was never shown.
    sim::Position last_position_on(history::BranchId branch) const;

    // They are shared by all branches.
    const Bookmarks& bookmarks() const { return bookmarks_; }
    // Returns the bookmark with this time, or nullptr.
    const sim::Bookmark* bookmark_at(sim::Time at) const;

    // Changes with every action that would change a saved file.
    std::uint64_t version() const { return version_; }

    // Returns what a file must hold to reproduce the run.
    file::Scenario scenario() const;
    // The same for a file that opens paused at position().
    file::Scenario scenario_with_position() const;
    // The run as the user has left it. It ends at that time.
    file::Scenario recording_until(sim::Position left_at) const;

  private:
    // --- What the session is doing ---

    struct Playback { // The session plays, or is paused.
        bool is_playing = false;
        std::optional<sim::Time> pause_at = {}; // playback pauses here once; pausing earlier keeps it
    };
    struct Seek { // The session simulates up to a time that is several frames away.
        sim::Time from = 0;
        sim::Position target;
        std::optional<sim::Position> rewind_to = {}; // where to go once the target is reached
        Playback afterwards = {};
    };
    struct StopSearch { // The session looks for the end of a step forward.
        sim::Time latest = 0;
        sim::Time fallback = 0; // the step ends here if there is no stop up to `latest`
        sim::Time searched_until = 0;
    };
    // The last three begin and end in a paused run.
    using Activity = std::variant<Playback, Seek, EventSearch, StopSearch, StepPlayback>;

    // Returns the playback that is in progress, or that follows the current activity.
    Playback playback() const;
    void set_playback(Playback playback);
    bool is_seeking() const { return std::holds_alternative<Seek>(activity_); }

    // A notice for the user, if there is one.
    using Result = std::optional<Notice>;
    Result handle(PlayOrPause);
    Result handle(StepToNextEvent);
    Result handle(StepToPreviousEvent);
    Result handle(const StepToStop& step);
    Result handle(const StepTo& step);
    Result handle(const SeekForward& action);
    Result handle(const SeekBackward& action);
    Result handle(const GoTo& to);
    Result handle(const GoToEvent& to);
    Result handle(GoToStart);
    Result handle(GoToEnd);
    Result handle(const SetSpeed& set);
    Result handle(Faster);
    Result handle(Slower);
    Result handle(const ApplyInputs& action);
    Result handle(PlanRandomFaults);
    Result handle(AddServer);
    Result handle(RestoreBranch);
    Result handle(const ShowBranch& action);
    Result handle(const ShowVariation& action);
    Result handle(const RenameBranch& action);
    Result handle(const DeleteBranch& action);
    Result handle(const SetBookmark& set);
    Result handle(CancelSeek);
    Result handle(Undo);
    Result handle(Redo);
    Result handle(UndoAll);

    history::BranchTime branch_time() const { return {branch_, now_}; }
    bool has_pending_actions() const;
    bool is_resuming() const { return !has_pending_actions() && run_.is_resuming_after(branch_time()); }
    sim::Time time_of_input_after(sim::Position position) const;
    history::BranchId fork_here();
    const sim::World& current_world();
    void update_world();
    std::optional<std::size_t> record_inputs(const ApplyInputs& action);
    bool must_plan(const ApplyInputs& action) const;
    std::optional<std::size_t> plan_inputs(const ApplyInputs& action);
    void follow_time_mode(const sim::Input& input);
    void advance_before_input(const ApplyInputs& action);
    void switch_branch(history::BranchId branch);
    void add_undo_step(UndoHistory::Edit edit);
    void show_after_undo(std::optional<BranchPosition> target);
    Result notice_of_bookmark(std::optional<sim::Time> at) const;
    void go_to(sim::Position to, std::optional<sim::Position> rewind_to = {});
    void continue_seek();
    bool simulate_until(sim::Time until);
    void play_step_from(sim::Time from);
    void animate_action(sim::MessageId first_new_message);
    bool return_to_step_origin();
    sim::Position previous_stop() const;
    void begin_pause();
    void advance_time(double seconds, double speed, sim::Time limit);
    bool pause_at_violation(sim::Time after);
    void continue_step(double seconds);
    void continue_search();
    void continue_stop_search();
    sim::Time playback_limit() const;
    bool ends_in_manual_mode() const;
    void compare_with_recording();

    std::string name_;
    history::Run run_;
    history::BranchId branch_ = 0;
    sim::Time now_ = 0;
    sim::Position target_; // of the latest jump or step; it says how many actions have happened while now_ is its time
    // The copy that past() returns, and the branch and position at which it ends.
    std::optional<history::Run> past_;
    std::pair<history::Identity, sim::Position> past_source_;
    sim::World world_;
    std::pair<history::Identity, std::size_t> world_source_; // its branch, and the number of inputs applied to it

    Activity activity_;
    double speed_ = kDefaultSpeed;
    double remainder_ = 0; // a fraction of a microsecond, carried over so that the slowest speed still advances
    std::optional<sim::Time> stop_;          // see stop_at()
    mutable history::StopForecast forecast_; // a cache

    bool plays_steps_ = false;
    std::optional<history::BranchId> compared_branch_;
    std::vector<sim::Position> step_origins_; // where each of the latest consecutive steps forward began
    render::Pause pause_ = render::Pause::settled_at(-1);

    // The end, branch and remaining checkpoints of the saved run that was opened.
    std::optional<sim::Time> recorded_until_;
    history::BranchId recorded_branch_ = 0;
    std::vector<file::Checkpoint> checkpoints_;
    // The explanation of the first wrong answer, and the history that has it.
    struct CheckedAnswers {
        history::Identity identity;
        std::optional<why::WrongAnswer> wrong;
    };
    mutable CheckedAnswers checked_answers_;

    mutable CheckpointCache checkpoint_cache_; // for scenario(), which may be called for each typed character
    std::optional<Notice> pending_notice_;

    UndoHistory undo_;
    std::uint64_t version_ = 1;
    std::map<history::BranchId, sim::Position> last_position_on_;
    Bookmarks bookmarks_;

    // The cache of ends_in_manual_mode().
    mutable std::pair<history::Identity, std::size_t> last_time_mode_source_; // a branch, and its number of inputs
    mutable sim::TimeMode last_time_mode_ = sim::TimeMode::Timed;
};

} // namespace app
