// The parts of Session that add the user's inputs to the run, and make them undoable.
#include <algorithm>

#include "app/play/session/play_overlays.h"
#include "app/play/session/session.h"
#include "raft/check/adversary.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/input_group.h"

namespace app {
namespace {

// In manual mode nothing takes time. The clock advances by this much with each action, so that actions are ordered and
// the user can go back to each one.
constexpr sim::Time kManualStep = 10 * sim::kMillisecond;
static_assert(kManualStep >= render::kDepartureTime + render::kApproachTime);

std::size_t count_actions(const sim::InputSequence& inputs, std::size_t first) {
    std::size_t actions = 0;
    sim::for_each_input_group(inputs, first, [&](std::size_t, std::size_t) { ++actions; });
    return actions;
}

constexpr sim::Time kRandomFaultsDuration = 60 * sim::kSecond;

template <class Kind>
std::size_t count_inputs(const std::vector<sim::TimedInput>& inputs) {
    const auto is_of_kind = [](const sim::TimedInput& timed) { return std::holds_alternative<Kind>(timed.input); };
    return static_cast<std::size_t>(std::ranges::count_if(inputs, is_of_kind));
}

} // namespace

std::optional<Notice> random_faults_obstacle(const sim::World& world, bool is_lesson_in_control) {
    const auto reason = [](const char* key) { return Notice{.key = key, .values = {}}; };
    if (!sim::Capabilities(world).accepts_inputs()) return reason("keys.why_told");
    if (is_lesson_in_control) return reason("faults.why_random_lesson");
    if (world.config.time_mode == sim::TimeMode::Manual) return reason("faults.why_random_manual");
    if (world.now >= sim::kLatest - kRandomFaultsDuration || sim::free_client(world) == 0)
        return reason("faults.why_random_limit");
    return std::nullopt;
}

// Records those inputs of the action that have an effect, as one group. Returns the index of the first of them among
// the inputs of the branch, or nullopt if none has an effect.
std::optional<std::size_t> Session::record_inputs(const ApplyInputs& action) {
    std::optional<std::size_t> first;
    for (const sim::Input& input : action.inputs) {
        if (!sim::has_effect(current_world(), input)) continue;
        const bool continues_group = first.has_value();
        if (!continues_group) advance_before_input(action);
        switch_branch(run_.record(branch_time(), input, continues_group));
        if (!continues_group) first = run_.inputs(branch_).size() - 1;
        follow_time_mode(input);
    }
    return first;
}

// Returns whether the action takes more than a frame, or must wait for one that does.
bool Session::must_plan(const ApplyInputs& action) const {
    const auto is_long = [&](const sim::Input& input) { return sim::node_of_long_resume(world_, input).has_value(); };
    return is_resuming() || (std::ranges::any_of(action.inputs, is_long) && !run_.full() && now_ < sim::kLatest);
}

// Like record_inputs(), but puts the inputs a microsecond ahead and seeks there. All are kept, because the world to
// which they apply is not known yet.
std::optional<std::size_t> Session::plan_inputs(const ApplyInputs& action) {
    if (action.inputs.empty()) return std::nullopt;
    if (!is_resuming()) advance_before_input(action);
    switch_branch(run_.plan(branch_time(), action.inputs));
    for (const sim::Input& input : action.inputs)
        follow_time_mode(input);
    go_to(now_ + 1);
    return run_.inputs(branch_).size() - action.inputs.size();
}

// Switching to manual mode pauses playback, and switching back starts it.
void Session::follow_time_mode(const sim::Input& input) {
    if (const auto* set_mode = std::get_if<sim::SetTimeMode>(&input))
        set_playing(set_mode->time_mode == sim::TimeMode::Timed);
}

Session::Result Session::handle(const ApplyInputs& action) {
    if (!sim::Capabilities(run_.config()).accepts_inputs()) return Notice{.key = "keys.why_told", .values = {}};
    const auto impossible = [&](const sim::Input& input) { return !sim::valid(world_, input); };
    if (std::ranges::any_of(action.inputs, impossible)) {
        return Notice{.is_error = true, .key = "error.impossible_input", .values = {}};
    }
    // An action that comes while a node catches up follows that resume.
    const sim::Position before = is_resuming() ? now_ + 1 : position();
    const history::BranchId branch_before = branch_;
    const std::size_t later_actions = count_actions(run_.inputs(branch_), run_.inputs_applied_at(branch_, before));
    const bool in_past = before < run_.known_until(branch_);
    const sim::MessageId first_new_message = world_.network.next_id();
    const std::optional<std::size_t> first = must_plan(action) ? plan_inputs(action) : record_inputs(action);
    if (!first) return {};

    undo_.add({.before = {branch_before, before},
               .after = branch_,
               .input = *first,
               .dropped_actions = later_actions,
               .at = seek_target().value_or(now_)});
    ++version_;
    const bool is_animated = !playing() && !is_seeking();
    if (is_animated && now_ >= before.at + kManualStep) {
        // The manual clock has advanced, which is played like a step.
        step_origins_.push_back(before);
        play_step_from(before.at);
    } else if (is_animated) {
        animate_action(first_new_message);
    }
    if (later_actions == 0) return {};
    // If nothing later was simulated yet, only scripted inputs are abandoned and the past does not change.
    return Notice{.key = in_past ? "app.future_cut" : "app.plan_left",
                  .values = {{"count", std::to_string(later_actions)}},
                  .subject = OfferedBranch::Replaced};
}

// The plan begins with a write at this moment. Like any input, that one chooses the branch and makes the undo step.
Session::Result Session::handle(PlanRandomFaults) {
    if (auto obstacle = random_faults_obstacle(world_, /*is_lesson_in_control=*/false)) return obstacle;
    if (is_resuming()) run_.at({branch_, ++now_}); // the plan needs a complete moment to start from
    // With this command, the nodes' value counts the writes that have survived.
    const sim::Request write{sim::free_client(current_world()), std::nullopt, {raft::Op::Add, 1}};
    set_playing(true);
    const bool replaces_actions = handle(ApplyInputs{write}).has_value();

    check::Dice dice(sim::mix_bits(sim::mix_bits(run_.config().seed + version_) + static_cast<std::uint64_t>(now_)));
    const sim::Time until = now_ + kRandomFaultsDuration;
    const std::vector<sim::TimedInput> plan = check::paced_faults(dice, current_world(), write, until);
    run_.append_inputs(branch_, plan);
    speed_ = std::max(speed_, 1.0); // at the default speed, the minute would last twenty
    set_playback({.is_playing = true, .pause_at = until});

    Notice notice{.key = replaces_actions ? "faults.random_replaces" : "faults.random_planned",
                  .values = {{"crashes", std::to_string(count_inputs<sim::Kill>(plan))},
                             {"partitions", std::to_string(count_inputs<sim::Partition>(plan))},
                             {"writes", std::to_string(count_inputs<sim::Request>(plan) + 1)}}};
    if (replaces_actions) notice.subject = OfferedBranch::Replaced;
    return notice;
}

Session::Result Session::handle(AddServer) {
    if (!sim::Capabilities(run_.config()).accepts_inputs()) return Notice{.key = "keys.why_told", .values = {}};
    if (world_.node_count() == raft::kMaxNodes) return {};
    if (is_resuming()) run_.at({branch_, ++now_}); // only complete moments are played again
    add_undo_step(UndoHistory::NewServer{std::make_unique<history::Run>(run_.clone())});
    run_.add_server(sim::leader_even_if_paused(world_).value_or(0));
    checkpoints_.clear(); // they are fingerprints of the smaller cluster
    return {};
}

// In manual mode, each action takes a step of time. It takes 1 µs at a bookmark, so that the bookmark keeps the state
// that the user has marked, and at time 0 if it would make a set-up of the actions before it (history::Stops). Anything
// that is known or scripted after this position stays on the old branch.
void Session::advance_before_input(const ApplyInputs& action) {
    const bool is_manual = current_world().config.time_mode == sim::TimeMode::Manual;
    const bool is_at_bookmark = !has_pending_actions() && now_ < sim::kLatest &&
                                std::ranges::count(bookmarks_, sim::Position(now_), &sim::Bookmark::position) > 0;
    const bool would_join_set_up =
        now_ == 0 && !is_at(sim::kStartOfRun) &&
        std::ranges::count(action.inputs, sim::InputGroup::Kind::SetUp, sim::group_kind_of) > 0;
    if (has_pending_actions()) {
        switch_branch(fork_here());
        run_.at(branch_time());
    }
    target_ = now_;
    if (!is_manual && !is_at_bookmark && !would_join_set_up) return;
    const sim::Time step = is_manual ? kManualStep : 1;
    const bool has_later_history = run_.inputs_after(branch_time()) > 0 || run_.known_until(branch_) > now_ + step;
    if (has_later_history) switch_branch(fork_here());
    now_ += step;
    target_ = now_;
    simulate_until(now_);
}

void Session::make_undoable(std::size_t first) {
    std::vector<UndoHistory::Step> steps;
    const sim::InputSequence inputs = run_.inputs(branch_);
    sim::TimeMode time_mode = inputs.first(first).time_mode_after(run_.config().time_mode);
    sim::for_each_input_group(inputs, first, [&](std::size_t i, std::size_t size) {
        const sim::Time at = inputs[i].at;
        // An action in manual mode has advanced the clock, and undoing it takes that time back.
        const sim::Time previous_input_at = i == 0 ? 0 : inputs[i - 1].at;
        const bool advanced_clock = time_mode == sim::TimeMode::Manual && previous_input_at <= at - kManualStep;
        const sim::Time before = advanced_clock ? at - kManualStep : at;
        steps.push_back({.before = {branch_, before}, .after = branch_, .input = i, .at = at});
        for (std::size_t j = i; j < i + size; ++j) {
            if (const auto* set = std::get_if<sim::SetTimeMode>(&inputs[j].input)) time_mode = set->time_mode;
        }
    });
    undo_.reset(std::move(steps));
}

} // namespace app
