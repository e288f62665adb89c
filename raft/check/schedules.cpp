#include "raft/check/schedules.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <variant>

#include "raft/check/adversary.h"
#include "raft/check/random_inputs.h"
#include "raft/sim/choices.h"
#include "raft/sim/lease.h"
#include "raft/sim/world.h"

namespace check::inline abi {
namespace {

using raft::NodeId;
using sim::kMillisecond;
using sim::kSecond;
using sim::Time;

constexpr Time kFaultPhaseDuration = 3 * kSecond;
// An election needs one or two timeouts, and a few more if the vote is split. After that, the clients need time to
// retry and to send their queued requests.
constexpr Time kRecoveryDuration = 4 * kSecond;
// A bare majority needs every vote, and perhaps only one of its nodes can win, so more elections fail.
constexpr Time kBareRecoveryDuration = 6 * kSecond;
constexpr Time kStablePhaseDuration = 600 * kMillisecond; // two election timeouts

constexpr int kMaxDeliveries = 2000;

// --- The calm phase ---

// The inputs that end all faults.
std::vector<sim::Input> recovery_inputs(const sim::Config& config) {
    const int nodes = config.options.nodes;
    const sim::Timing defaults;
    std::vector<sim::Input> inputs{sim::SetTimeMode{config.time_mode},
                                   sim::Heal{},
                                   sim::Loss{0, {}, {}},
                                   sim::Duplicate{0},
                                   sim::SetTiming{defaults},
                                   sim::Latency{defaults.latency, {}, {}}};
    for (NodeId node = 0; node < nodes; ++node) {
        inputs.emplace_back(sim::Restart{node});
        inputs.emplace_back(sim::Resume{node});
        inputs.emplace_back(sim::SetClock{node, 100});
    }
    for (raft::ClientId client = 1; client <= kRandomClients; ++client)
        inputs.emplace_back(sim::Load{client, 0});
    return inputs;
}

bool changes_members(const Schedule& schedule) {
    return !schedule.config.options.initial_members.empty() ||
           std::ranges::any_of(schedule.inputs, [](const sim::TimedInput& input) {
               return std::holds_alternative<sim::ChangeMembers>(input.input);
           });
}

void add_calm_phase(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    const raft::NodeSet all = raft::NodeSet::first(nodes);
    const bool restores_members = changes_members(schedule);
    schedule.calm_from = kFaultPhaseDuration;
    schedule.stable_from = schedule.calm_from + kRecoveryDuration;
    for (const sim::Input& input : recovery_inputs(schedule.config))
        schedule.inputs.push_back({schedule.calm_from, input});
    // Removed servers that do not know of their removal keep requesting votes, so all nodes become members again. That
    // request is repeated, because a leader that steps down forgets it.
    if (restores_members) {
        for (Time at = schedule.calm_from + 100 * kMillisecond; at < schedule.stable_from; at += 100 * kMillisecond)
            schedule.inputs.push_back({at, sim::ChangeMembers{all}});
    }
    if (dice.chance(restores_members ? 10 : 30)) schedule.down = dice.some_of(all, nodes - raft::majority_of(nodes));
    if (!schedule.down.empty()) {
        // The remaining nodes are a majority only once all nodes are members.
        const Time at = restores_members ? schedule.stable_from : schedule.calm_from;
        for (NodeId node = 0; node < nodes; ++node) {
            if (schedule.down.contains(node)) schedule.inputs.push_back({at, sim::Kill{node}});
        }
        schedule.stable_from = at + kBareRecoveryDuration;
    }
    schedule.inputs.push_back({schedule.stable_from, sim::Request{kCalmClient, std::nullopt, {raft::Op::Add, 1}}});
    schedule.until = schedule.stable_from + kStablePhaseDuration;
}

// --- Faults at random times ---

void add_at_random_time(Dice& dice, Schedule& schedule, const sim::Input& input) {
    if (!breaks_lease(schedule.config, input))
        schedule.inputs.push_back({dice.between(Time{0}, kFaultPhaseDuration - 1), input});
}

void add_membership_changes(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    if (dice.chance(50)) schedule.config.options.initial_members = random_members(dice, nodes);
    for (int i = dice.between(1, dice.chance(25) ? 40 : 8); i > 0; --i)
        add_at_random_time(dice, schedule, sim::ChangeMembers{random_members(dice, nodes), dice.chance(60)});
}

// Raft's safety does not depend on clocks, but leases do. With leases, the clock drift stays within their margin.
void add_clock_changes(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    const bool lease = schedule.config.options.extensions.contains(raft::Rule::ReadByLease);
    constexpr int kSlowestWithLease = 90; // percent of the normal speed
    constexpr int kFastestWithLease = 110;
    const int slowest = lease ? kSlowestWithLease : sim::kSlowestClock;
    const int fastest = lease ? kFastestWithLease : sim::kFastestClock;
    static_assert(kFastestWithLease * 100 < kSlowestWithLease * (100 + sim::kClockMargin));
    for (int i = dice.between(1, 8); i > 0; --i)
        add_at_random_time(dice, schedule, sim::SetClock{dice.node(nodes), dice.between(slowest, fastest)});
}

void add_scattered_faults(Dice& dice, Schedule& schedule) {
    if (dice.chance(40)) add_membership_changes(dice, schedule);
    if (dice.chance(25)) add_clock_changes(dice, schedule);
    const InputMix mix(dice);
    for (int i = dice.between(10, 70); i > 0; --i)
        add_at_random_time(dice, schedule, mix.next(dice, schedule.config.options.nodes));
    std::ranges::stable_sort(schedule.inputs, {}, &sim::TimedInput::at);
}

// --- Aimed faults ---

void add_aimed_faults(Dice& dice, Schedule& schedule) {
    constexpr std::array kFocuses{Focus::Log, Focus::Members, Focus::Snapshots, Focus::Reads, Focus::Transfers};
    const bool tests_member_rules = schedule.config.options.disabled_rules.has_any(raft::kMembershipGuards);
    const Focus focus = tests_member_rules ? Focus::Members : kFocuses[dice.index(kFocuses.size())];
    adapt_to_focus(dice, focus, schedule.config);
    schedule.inputs = aimed_faults(dice, focus, schedule.config, kFaultPhaseDuration);
}

// --- Manual mode ---

// Creates a schedule in manual mode. The possible inputs depend on which messages are in flight, so this plays the
// world at the same time.
class ManualPlayer {
  public:
    ManualPlayer(Dice& dice, Schedule& schedule)
        : dice_(dice), schedule_(schedule), mix_(dice), world_(sim::make_world(schedule.config)) {}

    void run_fault_phase(int steps) {
        for (int i = 0; i < steps; ++i) {
            std::vector<sim::Choice> next = sim::choices(world_);
            // The choices that complete something in progress, such as a message, come first.
            const auto in_flight_end = std::ranges::partition_point(next, sim::is_in_progress);
            const bool arrives = in_flight_end != next.begin() && dice_.chance(75);
            if (arrives) next.erase(in_flight_end, next.end());
            if (arrives || (!next.empty() && dice_.chance(40))) {
                apply_input(maybe_drop_or_copy(next[dice_.index(next.size())].input));
            } else {
                apply_input(mix_.next(dice_, world_.node_count()));
            }
        }
    }

    // Ends all faults, makes each node in turn start an election, and delivers every message.
    void run_calm_phase() {
        schedule_.calm_from = world_.now;
        for (const sim::Input& input : recovery_inputs(schedule_.config))
            apply_input(input);
        deliver_all();
        const int nodes = world_.node_count();
        // With Pre-Vote or DisregardCandidates, timeouts have no effect until all nodes have given up on their old
        // leader.
        const int min_timeouts = 2 * nodes;
        const int max_timeouts = 4 * nodes;
        for (int fired = 0; fired < min_timeouts || (fired < max_timeouts && !all_know_leader()); ++fired) {
            apply_input(sim::FireTimer{static_cast<NodeId>(fired % world_.node_count())});
            deliver_all();
        }
        schedule_.stable_from = world_.now;
        apply_input(sim::Request{kCalmClient, std::nullopt, {raft::Op::Add, 1}});
        deliver_all();
        // One more heartbeat sends the new entry or its commit to the followers.
        if (const auto leader = sim::current_leader(world_)) apply_input(sim::FireTimer{*leader});
        deliver_all();
        schedule_.until = world_.now;
    }

  private:
    bool all_know_leader() const {
        const auto leader = sim::current_leader(world_);
        return leader && std::ranges::all_of(world_.servers,
                                             [&](const sim::Server& server) { return server.node.leader == leader; });
    }

    // Sometimes drops or copies a message instead of delivering it.
    sim::Input maybe_drop_or_copy(const sim::Input& input) {
        const auto* deliver = std::get_if<sim::Deliver>(&input);
        if (deliver == nullptr) return input;
        const int roll = dice_.between(1, 100);
        if (roll > 95) return sim::Copy{deliver->message};
        if (roll > 80) return sim::Drop{deliver->message};
        return input;
    }

    void apply_input(const sim::Input& input) {
        const bool manual = world_.config.time_mode == sim::TimeMode::Manual; // manual mode has no leases
        if (!manual && breaks_lease(world_.config, input)) return;
        const sim::Listener unchecked = sim::Listener().with(&no_checks_);
        sim::advance(world_, world_.now + (dice_.chance(50) ? kMillisecond : 0), unchecked);
        schedule_.inputs.push_back({world_.now, input});
        sim::apply(world_, input, unchecked);
    }

    // The number of deliveries is limited, because with disabled rules nodes may exchange messages forever.
    void deliver_all() {
        for (int i = 0; i < kMaxDeliveries; ++i) {
            const std::vector<sim::Choice> next = sim::choices(world_);
            if (next.empty() || !sim::is_in_progress(next.front())) return;
            apply_input(next.front().input);
        }
    }

    Dice& dice_;
    Schedule& schedule_;
    const InputMix mix_;
    sim::World world_;
    sim::StepChecks no_checks_{.enabled = false}; // the trial of the schedule checks the same steps
};

Schedule manual_schedule(Dice& dice, Schedule schedule) {
    schedule.config.time_mode = sim::TimeMode::Manual;
    ManualPlayer player(dice, schedule);
    player.run_fault_phase(dice.between(100, 400));
    player.run_calm_phase();
    return schedule;
}

} // namespace

Schedule random_schedule(std::uint64_t seed, raft::RuleSet disabled_rules) {
    Dice dice(seed);
    Schedule schedule;
    schedule.config = random_config(dice, disabled_rules);
    if (dice.chance(10)) return manual_schedule(dice, std::move(schedule));
    if (dice.chance(70)) {
        add_aimed_faults(dice, schedule);
    } else {
        add_scattered_faults(dice, schedule);
    }
    add_calm_phase(dice, schedule);
    return schedule;
}

} // namespace check::inline abi
