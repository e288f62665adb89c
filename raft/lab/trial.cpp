#include "raft/lab/trial.h"

#include <algorithm>
#include <cmath>

#include "raft/file/scenario/input_groups.h"

namespace lab::inline abi {
namespace {

sim::Config with_seed(sim::Config config, TrialNumber seed) {
    config.seed = seed;
    return config;
}

// Returns a uniformly distributed number in (0, 1]. It uses 53 of the 64 bits, which is the precision of a double.
double random_fraction(sim::Random& random) {
    return static_cast<double>((random.next() >> 11U) + 1) * 0x1p-53;
}

bool is_majority_up(const sim::World& world) {
    raft::NodeSet up;
    for (const sim::Server& server : world.servers) {
        if (server.up) up.insert(server.node.id);
    }
    return sim::configuration_of(world).quorum(up).is_reached();
}

} // namespace

void Trial::Observer::operator()(const sim::World& world, const sim::TraceEvent& event) {
    counter(world, event);
    if (!records) return;
    if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
        if (acted->event.kind == raft::NodeEventKind::StartsElection) {
            ++elections[acted->event.term].candidates;
            elections[acted->event.term].lacks_majority = !is_majority_up(world);
        }
        if (acted->event.kind == raft::NodeEventKind::BecomesLeader) elections[acted->event.term].is_won = true;
    }
    const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
    if (message != nullptr && message->kind == sim::MessageEvent::Kind::Delivered &&
        std::holds_alternative<raft::RequestVote>(message->in_flight.message.body)) {
        const auto election = elections.find(message->in_flight.message.term);
        if (election != elections.end()) election->second.is_heard = true;
    }
    const auto* applied = std::get_if<sim::InputApplied>(&event.payload);
    if (applied != nullptr && std::holds_alternative<sim::Kill>(applied->input)) ++counts.crashes;
    constexpr std::size_t kMaxOpenTerms = 1000; // so that memory does not grow with the trial
    if (elections.size() > kMaxOpenTerms) count_oldest_election();
}

void Trial::Observer::count_oldest_election() {
    const Election election = elections.begin()->second;
    elections.erase(elections.begin());
    if (election.is_won) {
        ++counts.leaders;
        return;
    }
    if (elections.empty()) return; // the newest election may still be won
    if (election.lacks_majority) {
        ++counts.hopeless;
    } else if (!election.is_heard) {
        ++counts.unheard;
    } else if (election.candidates > 1) {
        ++counts.split_votes;
    } else {
        ++counts.lone_failures;
    }
}

Trial::Trial(const Plan& plan, TrialNumber number, bool records)
    : plan_(&plan),
      outcome_{number},
      world_(sim::make_world(with_seed(plan.config, number))),
      random_(sim::mix_bits(number)),
      observer_{.records = records},
      needs_warm_up_(plan.warm_up > 0),
      prober_(plan) {
    // A cluster that cannot elect a leader is measured without one, unless `begin` forbids that.
    constexpr int kTimeoutsToWait = 10;
    enter(Phase::Electing, kTimeoutsToWait * plan.config.timing.election.max);
    if (plan.begin) observer_.counter.listen_for(*plan.begin);
    if (!needs_warm_up_) start_losses();
    apply_due_inputs();
    if (!plan.elects_leader) start_measuring();
}

bool Trial::play(std::uint64_t max_events) {
    const std::uint64_t first_event = world_.events;
    while (phase_ != Phase::Over) {
        if (world_.now >= phase_end_ || has_reached_goal()) {
            end_phase();
        } else if (world_.events >= plan_->max_events) {
            phase_ = Phase::Over;
        } else if (world_.events - first_event >= max_events) {
            return false;
        } else {
            advance();
        }
    }
    return true;
}

// --- Phases ---

bool Trial::holds(const lesson::Condition& condition) const {
    return lesson::holds(condition, {world_, observer_.counter});
}

bool Trial::has_reached_goal() const {
    switch (phase_) {
        case Phase::Electing: return sim::current_leader(world_).has_value();
        case Phase::Preparing: return !plan_->begin || holds(*plan_->begin);
        case Phase::Measuring: return plan_->measure.until && holds(*plan_->measure.until);
        default: return false;
    }
}

void Trial::enter(Phase phase, sim::Time max_length) {
    phase_ = phase;
    phase_end_ = world_.now + max_length;
}

void Trial::end_phase() {
    switch (phase_) {
        case Phase::Electing:
            ready_by_ = world_.now + plan_->settings[Setting::Limit];
            return enter(Phase::Preparing, ready_by_ - world_.now);
        case Phase::Preparing:
            if (world_.now >= ready_by_) return enter(Phase::Over, 0);
            if (std::exchange(needs_warm_up_, false)) {
                start_losses();
                start_crashes_and_probes();
                ready_by_ += plan_->warm_up;
                return enter(Phase::WarmingUp, plan_->warm_up);
            }
            if (plan_->has_different_logs) cut_replies();
            // A crash or a request is equally likely at every point between two heartbeats (§9.3).
            return enter(Phase::Offset, random_.between(1, plan_->config.timing.heartbeat));
        case Phase::WarmingUp: return enter(Phase::Preparing, ready_by_ - world_.now);
        case Phase::Offset:
            // The cluster may have changed meanwhile, for example by deposing the leader that is to crash.
            // So go back to Preparing, whose goal is Plan::begin, and test that again.
            enter(Phase::Preparing, ready_by_ - world_.now);
            if (has_reached_goal()) {
                start_measuring();
            } else {
                restore_links();
            }
            return;
        default: // Phase::Measuring. If `until` was never met, the outcome stays kUnfinished.
            if (!plan_->measure.until || has_reached_goal()) outcome_.value = measured_value();
            phase_ = Phase::Over;
    }
}

// Cuts the links towards the leader. Without replies it cannot repair the logs, so they stay different.
void Trial::cut_replies() {
    const auto leader = sim::current_leader(world_);
    for (const sim::Server& server : world_.servers) {
        const raft::NodeId node = server.node.id;
        if (!leader || node == *leader || world_.network.link(node, *leader).cut) continue;
        const sim::Cut cut{.from = node, .to = *leader, .both = false};
        cuts_.push_back(cut);
        apply(cut);
    }
}

void Trial::restore_links() {
    for (const sim::Cut& cut : std::exchange(cuts_, {}))
        apply(sim::RestoreLink{cut.from, cut.to, cut.both});
}

void Trial::start_losses() {
    for (const sim::Loss& loss : plan_->losses)
        apply(loss);
}

void Trial::start_crashes_and_probes() {
    const Settings& settings = plan_->settings;
    const auto uptime = static_cast<double>(settings[Setting::Uptime]);
    for (const sim::Server& server : world_.servers) {
        if (uptime == 0 || !plan_->running.contains(server.node.id)) continue;
        Machine machine{server.node.id, sim::Random(random_.next()), true, world_.now};
        // A machine is as likely to be down at the start as later, so that a short trial is not biased.
        const double cycle = uptime + static_cast<double>(settings[Setting::Downtime]);
        const bool starts_up = random_fraction(machine.random) * cycle <= uptime;
        if (starts_up) schedule_change(machine); // otherwise it crashes at once
        machines_.push_back(machine);
    }
    // With a fixed phase, the probes of all trials would meet the same point between two heartbeats.
    if (plan_->measure.kind == Measure::Kind::Requests) prober_.start(world_.now + random_.between(1, kProbeInterval));
}

void Trial::start_measuring() {
    const Settings& settings = plan_->settings;
    const Measure& measure = plan_->measure;
    const sim::Time wait_for_last_answer = measure.kind == Measure::Kind::Requests ? settings[Setting::Deadline] : 0;
    enter(Phase::Measuring,
          measure.until ? settings[Setting::Limit] : settings[Setting::Duration] + wait_for_last_answer);
    begin_ = world_.now;
    observer_ = {.records = observer_.records}; // forgets what happened before the measurement
    observer_.counter.listen_for(measure.condition);
    if (measure.until) observer_.counter.listen_for(*measure.until);

    const auto leader = sim::current_leader(world_);
    outcome_.has_other_leader = leader && plan_->unlike_first_leader.contains(*leader);

    if (plan_->warm_up == 0) start_crashes_and_probes();
    // A probe that is due right now was sent before the measurement, so one at its very end counts instead.
    if (measure.kind == Measure::Kind::Requests) prober_.count_until(world_.now + settings[Setting::Duration] + 1);
    while (next_input_ < plan_->first_crashes)
        apply(plan_->inputs[next_input_++].input);
    restore_links();
    apply_due_inputs();
}

Amount Trial::measured_value() {
    const Measure& measure = plan_->measure;
    switch (measure.kind) {
        case Measure::Kind::TimeUntil: return world_.now - *begin_;
        case Measure::Kind::Whether: return holds(measure.condition) ? kHundredPercent : 0;
        case Measure::Kind::TimeWhile: return kHundredPercent * time_held_ / plan_->settings[Setting::Duration];
        case Measure::Kind::Count: return kOne * observer_.counter.count(std::get<lesson::Happened>(measure.condition));
        case Measure::Kind::Requests: break;
    }
    return prober_.finish(world_);
}

// --- Time and inputs ---

sim::Listener Trial::listener() {
    const bool needs_events = observer_.records || observer_.counter.is_listening();
    if (!needs_events) return sim::Listener().with(&step_checks_);
    return sim::Listener(observer_, raft::TraceLevel::Events).with(&step_checks_);
}

sim::Time Trial::next_input_time() const {
    sim::Time next = prober_.next_time();
    if (next_preparation_ < plan_->preparation.size()) next = std::min(next, plan_->preparation[next_preparation_].at);
    if (begin_ && next_input_ < plan_->inputs.size()) next = std::min(next, *begin_ + plan_->inputs[next_input_].at);
    for (const Machine& machine : machines_)
        next = std::min(next, machine.changes_at);
    return next;
}

// Goes to the next event if a condition has to be evaluated there, and otherwise takes a longer stride.
void Trial::advance() {
    constexpr sim::Time kStride = 50 * sim::kMillisecond;
    const bool measures_time_held = begin_ && plan_->measure.kind == Measure::Kind::TimeWhile;
    const bool has_condition = begin_ ? measures_time_held || plan_->measure.until : phase_ != Phase::WarmingUp;
    const sim::Time input_time = next_input_time();
    const sim::Time min_stride = has_condition ? 0 : kStride;
    const sim::Time stride_end = std::max(sim::next_due(world_), world_.now + min_stride);
    const sim::Time next = std::min({phase_end_, input_time, stride_end});
    if (measures_time_held && holds(plan_->measure.condition)) time_held_ += next - world_.now;
    sim::advance(world_, next, listener());
    if (next == input_time) apply_due_inputs();
}

// Applies the input and plays the events that follow without delay. sim::Cursor does the same in a replay.
void Trial::apply(const sim::Input& input) {
    if (observer_.records) recorded_.push_back({world_.now, input});
    sim::apply(world_, input, listener());
    sim::advance(world_, world_.now, listener());
}

void Trial::apply_due_inputs() {
    const auto apply_from = [this](const std::vector<sim::TimedInput>& inputs, std::size_t& next, sim::Time origin) {
        while (next < inputs.size() && origin + inputs[next].at <= world_.now)
            apply(inputs[next++].input);
    };
    apply_from(plan_->preparation, next_preparation_, 0);
    if (begin_) apply_from(plan_->inputs, next_input_, *begin_);
    for (Machine& machine : machines_) {
        if (machine.changes_at > world_.now) continue;
        if (machine.is_up) {
            apply(sim::Kill{machine.node});
        } else {
            apply(sim::Restart{machine.node});
        }
        machine.is_up = !machine.is_up;
        schedule_change(machine);
    }
    if (prober_.next_time() <= world_.now) apply(prober_.take_next(world_));
}

// Draws the time of the next crash or restart from an exponential distribution. It is rounded to whole milliseconds,
// because C libraries may differ in the last bit of a logarithm.
void Trial::schedule_change(Machine& machine) const {
    const auto mean = static_cast<double>(plan_->settings[machine.is_up ? Setting::Uptime : Setting::Downtime]);
    const auto length = static_cast<sim::Time>(-std::log(random_fraction(machine.random)) * mean / sim::kMillisecond);
    machine.changes_at = world_.now + (length + 1) * sim::kMillisecond;
}

// --- Results ---

Recording Trial::recording() const {
    Observer observer = observer_;
    while (!observer.elections.empty())
        observer.count_oldest_election();
    const sim::Range measurement{begin_.value_or(0), world_.now};
    const auto outage = outcome_.value == kUnfinished ? detail::Prober::Outage() : prober_.longest_outage();
    Recording result{
        .scenario = {.config = with_seed(plan_->config, outcome_.trial), .inputs = recorded_, .until = world_.now},
        .outcome = outcome_,
        .has_begun = begin_.has_value(),
        .measurement = measurement,
        .highlight = outage.probes > 0 ? outage.time : measurement,
        .counts = observer.counts,
        .lacks_majority = !is_majority_up(world_),
        .missed_in_a_row = outage.probes};
    file::guess_input_groups(result.scenario.inputs);
    return result;
}

Outcome play_trial(const Plan& plan, TrialNumber number) {
    Trial trial(plan, number);
    trial.play();
    return trial.outcome();
}

Recording record_trial(const Plan& plan, TrialNumber number) {
    Trial trial(plan, number, /*records=*/true);
    trial.play();
    return trial.recording();
}

} // namespace lab::inline abi
