#include "app/play/session/session.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "raft/core/reflection.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/file/text/numbers.h"
#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// The approximate number of events simulated per frame. A time further ahead is reached over several frames.
constexpr std::uint64_t kEventsPerFrame = 40'000;

// A step backward returns to the origin of the last step forward. Returns whether these origins stay valid after the
// action.
bool keeps_step_origins(const SessionAction& action, sim::TimeMode time_mode) {
    return std::holds_alternative<StepToStop>(action) || std::holds_alternative<StepTo>(action) ||
           std::holds_alternative<StepToNextEvent>(action) || std::holds_alternative<StepToPreviousEvent>(action) ||
           is_annotation(action) || (std::holds_alternative<ApplyInputs>(action) && time_mode == sim::TimeMode::Manual);
}

history::Run run_of_scenario(const file::Scenario& scenario) {
    history::Run run(scenario.config, scenario.inputs);
    run.share_long_backlogs();
    for (const file::ScenarioBranch& branch : scenario.branches) {
        if (branch.parent) {
            run.fork({*branch.parent, branch.at}, branch.inputs, branch.name);
        } else {
            run.add_root(branch.inputs, branch.name);
        }
    }
    return run;
}

} // namespace

bool is_playback(const SessionAction& action) {
    return std::holds_alternative<PlayOrPause>(action) || std::holds_alternative<SetSpeed>(action) ||
           std::holds_alternative<Faster>(action) || std::holds_alternative<Slower>(action);
}

bool is_annotation(const SessionAction& action) {
    return std::holds_alternative<SetBookmark>(action) || std::holds_alternative<RenameBranch>(action);
}

bool adds_inputs(const SessionAction& action) {
    return std::holds_alternative<ApplyInputs>(action) || std::holds_alternative<PlanRandomFaults>(action);
}

bool may_change_run(const SessionAction& action) {
    return adds_inputs(action) || std::holds_alternative<ShowVariation>(action) ||
           std::holds_alternative<AddServer>(action);
}

sim::Time end_with_reaction(const sim::InputSequence& inputs, sim::Time end, const sim::World& world) {
    const sim::Time last_input = inputs.empty() ? 0 : inputs.back().at;
    if (last_input < end || !sim::Capabilities(world).can_simulate()) return end;
    return std::min(last_input + 2 * sim::election_timeouts(world).max, sim::kLatest);
}

Session::Session(const file::Scenario& scenario)
    : name_(scenario.name),
      run_(run_of_scenario(scenario)),
      branch_(scenario.current_branch),
      world_(run_.at(branch_time())),
      activity_(Playback{.is_playing = true}),
      recorded_until_(scenario.until),
      recorded_branch_(scenario.current_branch),
      checkpoints_(scenario.checkpoints),
      bookmarks_(scenario.bookmarks) {}

Session::Playback Session::playback() const {
    if (const auto* seek = std::get_if<Seek>(&activity_)) return seek->afterwards;
    const auto* current = std::get_if<Playback>(&activity_);
    return current != nullptr ? *current : Playback{};
}

void Session::set_playback(Playback playback) {
    finish_step();
    if (auto* seek = std::get_if<Seek>(&activity_)) {
        seek->afterwards = playback;
    } else {
        activity_ = playback;
    }
}

void Session::set_playing(bool playing) {
    set_playback({playing, playback().pause_at});
}

std::optional<sim::Time> Session::seek_target() const {
    const auto* seek = std::get_if<Seek>(&activity_);
    return seek != nullptr ? std::optional(seek->target.at) : std::nullopt;
}

sim::Time Session::end() const {
    const bool recorded = branch_ == recorded_branch_ || undo_.is_undone_prefix_of(branch_, recorded_branch_);
    sim::Time end = std::max(now_, run_.known_until(branch_));
    if (recorded && recorded_until_) end = std::max(end, *recorded_until_);
    const sim::InputSequence inputs = run_.inputs(branch_);
    if (!inputs.empty()) end = std::max(end, inputs.back().at);
    return end;
}

bool Session::has_pending_actions() const {
    return target_.at == now_ && target_.actions != sim::kAllActions && history().stops().action_after(target_) != 0;
}

bool Session::is_at(sim::Position other) const {
    if (other.at != now_) return false;
    return has_pending_actions() ? other == target_ : history().stops().action_after(other) == 0;
}

sim::Time Session::time_of_input_after(sim::Position position) const {
    if (history().stops().action_after(position) != 0) return position.at;
    const sim::InputSequence inputs = run_.inputs(branch_);
    const std::size_t next = inputs.count_until(position.at);
    return next < inputs.size() ? inputs[next].at : sim::kNever;
}

sim::Time Session::next_input_time() const {
    return time_of_input_after(position());
}

PastOfRun Session::past() const {
    return past_ ? PastOfRun{*past_, {0, now_}} : PastOfRun{run_, branch_time()};
}

// Returns a new branch that has only the inputs up to position().
history::BranchId Session::fork_here() {
    if (!has_pending_actions()) return run_.fork(branch_time());
    return run_.fork_before(branch_, run_.inputs_applied_at(branch_, target_));
}

// The result is cached, because every frame needs it, and finding it reads all inputs.
bool Session::ends_in_manual_mode() const {
    const auto inputs = run_.inputs(branch_);
    const std::pair source(identity(), inputs.size());
    if (source != last_time_mode_source_) {
        last_time_mode_source_ = source;
        last_time_mode_ = inputs.time_mode_after(run_.config().time_mode);
    }
    return last_time_mode_ == sim::TimeMode::Manual;
}

// Returns the time up to which playback may run. In manual mode and in imported traces, that is end().
sim::Time Session::playback_limit() const {
    const bool can_play_on = !ends_in_manual_mode() && sim::Capabilities(run_.config()).can_simulate();
    return can_play_on ? sim::kLatest : end();
}

bool Session::waits_for_user() const {
    return time_of_input_after(step() != nullptr ? target_ : position()) == sim::kNever && ends_in_manual_mode();
}

// Also brings past_ up to date.
const sim::World& Session::current_world() {
    if (!has_pending_actions()) {
        past_.reset();
        return run_.at(branch_time());
    }
    if (const std::pair source(identity(), target_); !past_ || source != past_source_) {
        past_ = run_.until(branch_, target_);
        past_source_ = source;
    }
    return past_->at(now_);
}

// A world with a burst of messages is slow to copy, so it is played on instead if only a few events have happened.
void Session::update_world() {
    const sim::World& current = current_world();
    const std::pair source(past().identity(), past().inputs().count_until(current.now));
    const bool can_play_on = source == std::exchange(world_source_, source) && world_.now <= current.now;
    if (can_play_on && sim::has_burst(current) &&
        current.events - world_.events < current.network.in_flight_count() / 4) {
        sim::advance(world_, current.now);
    } else {
        world_ = current;
    }
}

void Session::go_to(sim::Position to, std::optional<sim::Position> rewind_to) {
    if (to.at < 0 || to.at > playback_limit()) to = std::clamp<sim::Time>(to.at, 0, playback_limit());
    activity_ = Seek{std::min(to.at, run_.known_until(branch_)), to, rewind_to, playback()};
    remainder_ = 0;
    continue_seek();
}

void Session::continue_seek() {
    const std::pair before(now_, target_);
    const Seek seek = std::get<Seek>(activity_);
    bool reached = simulate_until(seek.target.at);
    // The engine stops at each violation, but a seek must continue past them.
    std::size_t passed_violations = 0;
    while (!reached && is_seeking() && history().violations().size() > passed_violations) {
        passed_violations = history().violations().size();
        reached = simulate_until(seek.target.at);
    }
    target_ = reached ? seek.target : run_.known_until(branch_);
    if (reached) activity_ = seek.afterwards;
    if (!is_seeking() && seek.rewind_to) target_ = std::min(target_, *seek.rewind_to);
    now_ = target_.at;
    if (now_ != before.first || target_ < before.second) pause_ = render::Pause::settled_at(now_);
}

// Returns whether `until` was reached. A run that has hit its event limit stops.
bool Session::simulate_until(sim::Time until) {
    const bool reached = run_.play_towards({branch_, until}, kEventsPerFrame);
    compare_with_recording();
    if (reached || !run_.full()) return reached;
    activity_ = Playback{};
    pending_notice_ = Notice{.is_error = true, .key = "app.run_is_full", .values = {}};
    return false;
}

bool Session::advance_other_branch(history::BranchId branch) {
    return run_.play_towards({branch, now_}, kEventsPerFrame) || run_.full();
}

// The program version that made a recording replays it identically on any machine. Another version may not, and then
// shows a notice.
void Session::compare_with_recording() {
    while (branch_ == recorded_branch_ && !checkpoints_.empty() &&
           checkpoints_.front().at <= run_.known_until(branch_)) {
        const file::Checkpoint expected = checkpoints_.front();
        checkpoints_.erase(checkpoints_.begin());
        const sim::Cursor replayed = history::replay(run_, {branch_, expected.at});
        if (file::fingerprint(replayed.world()) == expected.hash) continue;
        checkpoints_.clear();
        pending_notice_ = Notice{.is_error = true,
                                 .key = "app.plays_differently",
                                 .values = {{"ms", file::write_milliseconds(expected.at)}}};
    }
}

std::optional<Notice> Session::apply(const SessionAction& action) {
    finish_step();
    if (!keeps_step_origins(action, world_.config.time_mode)) step_origins_.clear();
    // The action cancels a seek or a search. Unless it only changes how time passes, it cancels a planned pause too.
    if (!is_annotation(action)) activity_ = is_playback(action) ? playback() : Playback{playing()};
    std::optional<Notice> notice = std::visit([&](const auto& alternative) { return handle(alternative); }, action);
    // If the action has cancelled the seek that plays a long resume, that seek must still be completed.
    const bool is_paused = std::holds_alternative<Playback>(activity_) && !playing();
    if (is_paused && is_resuming()) activity_ = Seek{.from = now_, .target = now_ + 1, .afterwards = playback()};
    update_world();
    return notice;
}

Session::Result Session::handle(PlayOrPause) {
    set_playing(!playing());
    // A trace cannot go on after its end, so it plays again.
    if (playing() && now_ >= end() && !sim::Capabilities(run_.config()).can_simulate()) go_to(0);
    return {};
}

Session::Result Session::handle(const GoTo& to) {
    go_to(to.position);
    return {};
}

Session::Result Session::handle(const GoToEvent& to) {
    if (to.number >= 1 && to.number <= history().event_count()) go_to(history().position_of(to.number));
    return {};
}

Session::Result Session::handle(GoToStart) {
    go_to(sim::kStartOfRun);
    return {};
}

Session::Result Session::handle(GoToEnd) {
    set_playing(false);
    go_to(end());
    return {};
}

Session::Result Session::handle(const SetSpeed& set) {
    speed_ = clamp_speed(set.speed);
    return {};
}

Session::Result Session::handle(Faster) {
    speed_ = next_faster(speed_);
    return {};
}

Session::Result Session::handle(Slower) {
    speed_ = next_slower(speed_);
    return {};
}

// apply() has already cancelled any seek or search.
Session::Result Session::handle(CancelSeek) {
    return {};
}

// Switching branches can be undone like any other action.
Session::Result Session::handle(const ShowBranch& action) {
    if (action.branch == branch_ || !run_.has(action.branch)) return {};
    undo_.add({.before = branch_position(), .after = action.branch, .at = now_});
    set_playing(false);
    ++version_;
    switch_branch(action.branch);
    go_to(last_position_on(branch_));
    return {};
}

// Plays from the action that makes the branch different, so that its effects are visible.
Session::Result Session::handle(const ShowVariation& action) {
    handle(ShowBranch{run_.fork_before(branch_, action.variation.keep, action.variation.then)});
    go_to(action.from);
    set_playback({.is_playing = true, .pause_at = action.until});
    return {};
}

const sim::Bookmark* Session::bookmark_at(sim::Time at) const {
    const auto found = std::ranges::find(bookmarks_, at, &sim::Bookmark::at);
    return found != bookmarks_.end() ? &*found : nullptr;
}

// Call it when the edit is made, which must not have changed the current branch.
void Session::add_undo_step(UndoHistory::Edit edit) {
    undo_.add({.before = branch_position(), .after = branch_, .at = now_, .edit = std::move(edit)});
    ++version_;
}

Session::Result Session::handle(const SetBookmark& set) {
    const sim::Time at = set.position.at;
    std::optional<sim::Bookmark> bookmark;
    if (set.name) bookmark = sim::Bookmark{set.position, *set.name};
    std::optional<sim::Bookmark> old = exchange_bookmark(bookmarks_, at, bookmark);
    if (old == bookmark) return {};
    if (set.continues_typing && undo_.changed_bookmark() == at && !undo_.can_redo()) {
        ++version_;
        return {};
    }
    add_undo_step(UndoHistory::BookmarkChange{at, std::move(old)});
    if (bookmark) return {};
    return Notice{.key = "save_lesson.bookmark_removed", .subject = UndoOffer{}};
}

// The root branch cannot be renamed, because files store no name for it.
Session::Result Session::handle(const RenameBranch& action) {
    if (action.branch == 0 || !run_.has(action.branch) || run_.branch(action.branch).name == action.name) return {};
    add_undo_step(UndoHistory::Renaming{action.branch, run_.branch(action.branch).name});
    run_.rename(action.branch, action.name);
    return {};
}

Session::Result Session::handle(const DeleteBranch& action) {
    if (action.branch == 0 || !run_.has(action.branch)) return {};
    const std::vector<history::BranchId> deleted = run_.with_descendants(action.branch);
    // If the current branch is deleted, show the parent of the deleted subtree.
    const bool deletes_current = std::ranges::binary_search(deleted, branch_);
    const history::BranchId after = deletes_current ? run_.forked_from(action.branch).value_or(0) : branch_;
    run_.mark_deleted(deleted);
    undo_.add({.before = branch_position(), .after = after, .at = now_, .edit = UndoHistory::Deletion{deleted}});
    ++version_;
    if (deletes_current) {
        set_playing(false);
        switch_branch(after);
        go_to(last_position_on(branch_));
    }
    return Notice{
        .key = "futures.deleted", .values = {{"count", std::to_string(deleted.size())}}, .subject = UndoOffer{}};
}

// The bookmark may be out of view, so a notice says what undo or redo has done to it.
Session::Result Session::notice_of_bookmark(std::optional<sim::Time> at) const {
    if (!at) return {};
    const sim::Bookmark* bookmark = bookmark_at(*at);
    if (bookmark == nullptr) return Notice{.key = "save_lesson.bookmark_removed"};
    return Notice{.key = "save_lesson.bookmark_restored", .values = {{"name", bookmark->name}}};
}

Session::Result Session::handle(Undo) {
    if (!undo_.can_undo()) return {};
    const std::optional<sim::Time> bookmark = undo_.changed_bookmark();
    show_after_undo(undo_.undo(run_, bookmarks_));
    return notice_of_bookmark(bookmark);
}

Session::Result Session::handle(Redo) {
    if (!undo_.can_redo()) return {};
    show_after_undo(undo_.redo(run_, bookmarks_));
    return notice_of_bookmark(undo_.changed_bookmark());
}

Session::Result Session::handle(UndoAll) {
    if (undo_.has_changed_run()) show_after_undo(undo_.undo_all(run_, bookmarks_));
    return {};
}

Session::Result Session::handle(RestoreBranch) {
    if (undo_.has_branch_change()) show_after_undo(undo_.undo_branch(run_, bookmarks_));
    return {};
}

void Session::show_after_undo(std::optional<BranchPosition> target) {
    ++version_;
    if (!target) return;
    switch_branch(target->branch);
    // Undo may have removed a temporary branch, whose id will be used again.
    last_position_on_.erase(last_position_on_.lower_bound(run_.branch_count()), last_position_on_.end());
    set_playing(false);
    go_to(target->position);
}

void Session::switch_branch(history::BranchId branch) {
    last_position_on_[branch_] = target_.at == now_ ? target_ : now_;
    branch_ = branch;
    target_ = now_;
}

sim::Position Session::last_position_on(history::BranchId branch) const {
    const auto found = last_position_on_.find(branch);
    return found != last_position_on_.end() ? found->second : run_.branch(branch).forked_at;
}

void Session::tick(double seconds, double speed, sim::Time limit) {
    pause_.seconds += seconds;
    // Each of these may replace the activity, so none of them keeps a reference to it beyond that point.
    std::visit(raft::Overloaded{
                   [&](const Playback&) { advance_time(seconds, speed, limit); },
                   [&](const Seek&) { continue_seek(); },
                   [&](const EventSearch&) { continue_search(); },
                   [&](const StopSearch&) { continue_stop_search(); },
                   [&](const StepPlayback&) { continue_step(seconds); },
               },
               activity_);
    if (!playing() && step() == nullptr) begin_pause();
    if (settled()) checkpoint_cache_.prepare_one(run_, branch_);
    update_world();
}

void Session::advance_time(double seconds, double speed, sim::Time limit) {
    if (!playing() || seconds * speed <= 0) return;
    const double elapsed = seconds * speed * static_cast<double>(sim::kSecond) + remainder_;
    const double whole_micros = std::floor(elapsed);
    remainder_ = elapsed - whole_micros;
    const auto step = static_cast<sim::Time>(std::min(whole_micros, static_cast<double>(sim::kLatest)));
    sim::Time last = std::min(playback_limit(), sim::kLatest); // playback pauses when it gets here
    if (stop_ && *stop_ >= now_) last = std::min(last, *stop_);
    last = std::min(last, playback().pause_at.value_or(last));
    const sim::Time until = std::min({now_ + step, last, limit});
    // If a frame cannot simulate all its events, simulated time passes more slowly.
    const sim::Time before = now_;
    const bool reached = simulate_until(until);
    now_ = reached ? until : run_.known_until(branch_);
    target_ = now_;
    // A lesson decides itself where to stop.
    const bool is_violated = !stop_ && pause_at_violation(before);
    if (now_ == last || is_violated) activity_ = Playback{};
}

// Goes back to the first violation between `after` and now(), and returns whether there is one.
bool Session::pause_at_violation(sim::Time after) {
    std::string id;
    const auto consider = [&](sim::Time at, std::string_view property) {
        if (at <= after || at > now_) return;
        if (at == now_ && !id.empty()) return; // of simultaneous violations, the first is reported
        now_ = at;
        id = property;
    };
    for (const check::StepFinding& finding : history().wrong_steps()) {
        if (finding.info().has_rule()) consider(finding.at, "wrong_step");
    }
    for (const check::Violation* violation : history().first_violations())
        consider(violation->at, check::id_of(*violation));
    if (const why::WrongAnswer* wrong = wrong_answer()) consider(wrong->answer.at, "linearizable");
    if (id.empty()) return false;
    remainder_ = 0;
    pending_notice_ = Notice{.is_error = true, .key = "safety." + id + ".broken", .values = {}};
    return true;
}

const why::WrongAnswer* Session::wrong_answer() const {
    CheckedAnswers& checked = checked_answers_;
    if (checked.identity != identity() || !checked.wrong)
        checked = {identity(), why::first_wrong_answer(history(), history().known_until())};
    return checked.wrong ? &*checked.wrong : nullptr;
}

void Session::show_as_saved(sim::Position saved) {
    activity_ = Playback{};
    go_to(std::max(end(), saved.at), /*rewind_to=*/saved);
    update_world();
}

void Session::play_part(sim::Range part) {
    show_as_saved(part.min);
    set_playback({.is_playing = true, .pause_at = part.max});
}

BookmarkedRun Session::replace_run(std::string name, BookmarkedRun next, sim::Time at) {
    name_ = std::move(name);
    BookmarkedRun before{std::exchange(run_, std::move(next.run)),
                         std::exchange(bookmarks_, std::move(next.bookmarks))};
    run_.share_long_backlogs();
    recorded_until_.reset();
    checkpoints_.clear();
    show({0, at});
    last_position_on_.clear();
    return before;
}

void Session::show(BranchPosition target) {
    switch_branch(target.branch);
    activity_ = Playback{};
    step_origins_.clear();
    pause_ = render::Pause::settled_at(target.position.at);
    stop_.reset();
    undo_.reset();
    run_.at({branch_, target.position.at}); // simulates all the way now, where a seek could take several frames
    go_to(target.position);
    update_world();
}

// Deleted branches are omitted and the others renumbered.
file::Scenario Session::scenario() const {
    file::Scenario scenario{.name = name_, .config = run_.config(), .inputs = run_.branch(0).inputs, .until = end()};
    std::vector<std::size_t> number_in_file(run_.branch_count(), 0);
    for (history::BranchId id = 1; id < run_.branch_count(); ++id) {
        const history::Run::Branch& branch = run_.branch(id);
        if (branch.deleted) continue;
        const auto parent_id = run_.forked_from(id);
        const auto parent = parent_id ? std::optional(number_in_file[*parent_id]) : std::nullopt;
        scenario.branches.push_back({branch.name, parent, branch.forked_at, branch.inputs});
        number_in_file[id] = scenario.branches.size();
    }
    scenario.current_branch = number_in_file[branch_];
    scenario.bookmarks = bookmarks_;
    scenario.checkpoints = checkpoint_cache_.checkpoints_of(run_, branch_);
    return scenario;
}

file::Scenario Session::scenario_with_position() const {
    file::Scenario saved = scenario();
    saved.now = position();
    return saved;
}

file::Scenario Session::recording_until(sim::Position left_at) const {
    file::Scenario recording = scenario();
    recording.until = left_at.at;
    if (left_at.actions != sim::kAllActions) recording.left_at = left_at;
    return recording;
}

} // namespace app
