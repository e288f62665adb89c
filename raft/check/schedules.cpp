#include "raft/check/schedules.h"

#include <algorithm>
#include <utility>

#include "raft/sim/choices.h"
#include "raft/sim/lease.h"
#include "raft/sim/random.h"
#include "raft/sim/world.h"

namespace check {
namespace {

using raft::NodeId;
using sim::kMillisecond;
using sim::kSecond;
using sim::Time;

constexpr Time kFaultPhaseDuration = 3 * kSecond; // the phase with faults
// An election needs one or two timeouts, and a few more if the vote is split. Then clients retry, and each has a queue.
constexpr Time kRecoveryDuration = 4 * kSecond;
constexpr Time kStablePhaseDuration = 2 * kSecond;

constexpr int kClients = 3;
constexpr int kMaxDeliveries = 2000;

class Dice {
  public:
    explicit Dice(std::uint64_t seed) : random_(seed) {}

    int between(int min, int max) { return static_cast<int>(random_.between(min, max)); }
    Time between(Time min, Time max) { return random_.between(min, max); }
    bool chance(int percent) { return random_.chance(percent); }
    NodeId node(int nodes) { return static_cast<NodeId>(between(0, nodes - 1)); }
    NodeId node_or_leader(int nodes) { return chance(15) ? sim::kTheLeader : node(nodes); }
    std::uint64_t word() { return random_.next(); }

  private:
    sim::Random random_;
};

sim::Range random_range(Dice& dice, Time min, Time max) {
    const Time first = dice.between(min, max);
    const Time second = dice.between(min, max);
    return {std::min(first, second), std::max(first, second)};
}

sim::Timing random_timing(Dice& dice) {
    sim::Timing timing;
    if (dice.chance(50)) return timing;
    timing.election = random_range(dice, 50 * kMillisecond, 400 * kMillisecond);
    timing.heartbeat = dice.between(10 * kMillisecond, 100 * kMillisecond);
    timing.latency = random_range(dice, 0, 60 * kMillisecond);
    if (dice.chance(40)) timing.disk = dice.between(Time{0}, 50 * kMillisecond);
    if (dice.chance(40)) timing.max_entries = static_cast<std::uint32_t>(dice.between(1, 4));
    if (dice.chance(40)) timing.back_up = raft::BackUp::ByTerm;
    return timing;
}

// A single random number selects all extensions, so that adding an extension does not change the rest of a schedule.
raft::RuleSet random_extensions(Dice& dice) {
    raft::RuleSet extensions;
    std::uint64_t bits = dice.word();
    for (const raft::RuleInfo& rule : raft::kExtensions) {
        if (bits % 2 == 1) extensions.insert(rule.rule);
        bits /= 2;
    }
    if (extensions.contains(raft::Rule::ReadByLease)) extensions.insert(raft::Rule::DisregardCandidates);
    return extensions;
}

sim::Config random_config(Dice& dice, raft::RuleSet disabled_rules) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(dice.chance(70) ? dice.between(3, 5) : dice.between(1, 9));
    config.options.replicate = dice.chance(50) ? raft::Replicate::Heartbeat : raft::Replicate::AtOnce;
    config.options.disabled_rules = disabled_rules;
    config.seed = dice.word();
    if (dice.chance(50)) config.options.extensions = random_extensions(dice);
    if (dice.chance(30)) config.options.snapshot_every = static_cast<std::uint32_t>(dice.between(1, 8));
    if (config.seed % 4 == 0) config.options.snapshot_parts = 3; // no draw, so later random values are unchanged
    config.timing = random_timing(dice);
    return config;
}

raft::NodeSet random_members(Dice& dice, int nodes) {
    raft::NodeSet members;
    members.insert(dice.node(nodes));
    for (NodeId node = 0; node < nodes; ++node) {
        if (dice.chance(70)) members.insert(node);
    }
    return members;
}

raft::Command random_command(Dice& dice) {
    const auto op = static_cast<raft::Op>(dice.between(0, 2));
    return {op, op == raft::Op::Get ? 0 : dice.between(-100, 100)};
}

sim::Request random_request(Dice& dice, int nodes) {
    std::optional<NodeId> to;
    if (dice.chance(50)) to = dice.node(nodes);
    return {static_cast<raft::ClientId>(dice.between(1, kClients)), to, random_command(dice)};
}

sim::Load random_load(Dice& dice, int nodes) {
    const sim::Request request = random_request(dice, nodes);
    const auto per_second = static_cast<std::uint16_t>(dice.chance(30) ? 0 : dice.between(1, 20));
    return {request.client, per_second, request.to, request.command};
}

sim::Partition random_partition(Dice& dice) {
    sim::Partition partition;
    const int groups = dice.chance(80) ? 2 : 3;
    for (std::uint8_t& group : partition.group)
        group = static_cast<std::uint8_t>(dice.between(1, groups));
    return partition;
}

// The ends of a link: one or both may be missing, which means all nodes. Never a node and itself.
struct Endpoints {
    std::optional<NodeId> from;
    std::optional<NodeId> to;
};

Endpoints random_endpoints(Dice& dice, int nodes) {
    Endpoints endpoints;
    if (dice.chance(50)) endpoints.from = dice.node_or_leader(nodes);
    if (dice.chance(30)) endpoints.to = dice.node_or_leader(nodes);
    if (endpoints.from == endpoints.to) endpoints.to.reset();
    return endpoints;
}

sim::Input random_link_fault(Dice& dice, int nodes) {
    const NodeId from = dice.node(nodes);
    const auto to = static_cast<NodeId>((from + dice.between(1, std::max(1, nodes - 1))) % nodes);
    if (from == to) return sim::Heal{};
    if (dice.chance(60)) return sim::Cut{from, to, dice.chance(50)};
    return sim::RestoreLink{from, to, dice.chance(50)};
}

sim::Input random_network_fault(Dice& dice, int nodes) {
    const Endpoints endpoints = random_endpoints(dice, nodes);
    switch (dice.between(0, 3)) {
        case 0: return sim::Duplicate{dice.chance(30) ? 0 : dice.between(1, 50)};
        case 1: return sim::Latency{random_range(dice, 0, 120 * kMillisecond), endpoints.from, endpoints.to};
        case 2: return sim::SetTiming{random_timing(dice)};
        default: return sim::Loss{dice.chance(30) ? 0 : dice.between(1, 60), endpoints.from, endpoints.to};
    }
}

// Affects a message by its number. Most numbers belong to messages that have already arrived or never exist.
sim::Input random_message_fault(Dice& dice) {
    const auto message = static_cast<sim::MessageId>(dice.between(1, 600));
    if (dice.chance(50)) return sim::Copy{message};
    return sim::Delay{message, dice.between(Time{1}, 400 * kMillisecond)};
}

// Switches manual mode on or off, or ends a disk write early.
sim::Input random_manual_input(Dice& dice, int nodes) {
    if (dice.chance(40)) return sim::EndWrite{dice.node_or_leader(nodes)};
    return sim::SetTimeMode{dice.chance(40) ? sim::TimeMode::Manual : sim::TimeMode::Timed};
}

sim::Input random_input(Dice& dice, int nodes) {
    const int kind = dice.between(1, 100);
    if (kind <= 2) return random_message_fault(dice);
    if (kind <= 4) return sim::TakeSnapshot{dice.node_or_leader(nodes)};
    if (kind <= 8) return random_manual_input(dice, nodes);
    if (kind <= 37) return random_request(dice, nodes);
    if (kind <= 39) return sim::TransferLeadership{dice.node(nodes)};
    if (kind <= 40) return random_load(dice, nodes);
    if (kind <= 48) return sim::Kill{dice.node_or_leader(nodes)};
    if (kind <= 58) return sim::Restart{dice.node(nodes)};
    if (kind <= 63) return sim::Pause{dice.node_or_leader(nodes)};
    if (kind <= 69) return sim::Resume{dice.node_or_leader(nodes)};
    if (kind <= 76) return sim::FireTimer{dice.node_or_leader(nodes)};
    if (kind <= 80) return random_partition(dice);
    if (kind <= 83) return sim::Isolate{dice.node_or_leader(nodes)};
    if (kind <= 87) return sim::Heal{};
    if (kind <= 88) return sim::Retry{static_cast<raft::ClientId>(dice.between(1, kClients))};
    if (kind <= 93) return random_link_fault(dice, nodes);
    return random_network_fault(dice, nodes);
}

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
    for (raft::ClientId client = 1; client <= kClients; ++client)
        inputs.emplace_back(sim::Load{client, 0});
    return inputs;
}

// Removed servers that do not know of their removal keep requesting votes, so all nodes become members again at the
// end. That request is repeated, because a leader that steps down forgets it.
void change_members(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    if (dice.chance(50)) schedule.config.options.initial_members = random_members(dice, nodes);
    const bool tests_member_rules = schedule.config.options.disabled_rules.has_any(raft::kMemberGuards);
    for (int i = tests_member_rules ? dice.between(10, 40) : dice.between(1, 8); i > 0; --i) {
        const sim::ChangeMembers change{random_members(dice, nodes), dice.chance(60)};
        schedule.inputs.push_back({dice.between(Time{0}, kFaultPhaseDuration), change});
    }
    for (Time at = kFaultPhaseDuration + 100 * kMillisecond; at < kFaultPhaseDuration + kRecoveryDuration;
         at += 100 * kMillisecond)
        schedule.inputs.push_back({at, sim::ChangeMembers{raft::NodeSet::first(nodes)}});
}

bool reads_by_lease(const sim::Config& config) {
    return config.options.extensions.contains(raft::Rule::ReadByLease);
}

// Adds snapshots and leadership transfers, about as often as nodes are killed.
void add_snapshots_and_transfers(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    for (int i = dice.between(1, 8); i > 0; --i) {
        const Time at = dice.between(Time{0}, kFaultPhaseDuration);
        const bool is_transfer = dice.chance(50);
        schedule.inputs.push_back({at, is_transfer ? sim::Input(sim::TransferLeadership{dice.node(nodes)})
                                                   : sim::Input(sim::TakeSnapshot{dice.node_or_leader(nodes)})});
    }
    const sim::SetSnapshotEvery every{static_cast<std::uint32_t>(dice.between(0, 8))};
    if (dice.chance(50)) schedule.inputs.push_back({dice.between(Time{0}, kFaultPhaseDuration), every});
}

// Raft's safety does not depend on clocks, but leases do. With leases, the clock drift stays within their margin.
void set_clocks(Dice& dice, Schedule& schedule) {
    const bool lease = reads_by_lease(schedule.config);
    const int slowest = lease ? 90 : sim::kSlowestClock;
    const int fastest = lease ? 110 : sim::kFastestClock;
    static_assert(110 * 100 < 90 * (100 + sim::kClockMargin));
    for (int i = dice.between(1, 8); i > 0; --i) {
        const sim::SetClock clock{dice.node(schedule.config.options.nodes), dice.between(slowest, fastest)};
        schedule.inputs.push_back({dice.between(Time{0}, kFaultPhaseDuration), clock});
    }
}

// Firing an election timer manually is equivalent to a clock that runs faster than a lease allows.
bool breaks_lease(const sim::Config& config, const sim::Input& input) {
    const auto* fires = std::get_if<sim::FireTimer>(&input);
    return fires != nullptr && fires->node != sim::kTheLeader && reads_by_lease(config);
}

Schedule timed_schedule(Dice& dice, Schedule schedule) {
    const int nodes = schedule.config.options.nodes;
    if (dice.chance(50) || schedule.config.options.disabled_rules.has_any(raft::kMemberGuards))
        change_members(dice, schedule);
    if (dice.chance(25)) set_clocks(dice, schedule);
    const int count = dice.between(5, 60);
    for (int i = 0; i < count; ++i) {
        const Time at = dice.between(Time{0}, kFaultPhaseDuration);
        const sim::Input input = random_input(dice, nodes);
        if (!breaks_lease(schedule.config, input)) schedule.inputs.push_back({at, input});
    }
    if (dice.chance(50)) add_snapshots_and_transfers(dice, schedule);
    std::ranges::stable_sort(schedule.inputs, {}, &sim::TimedInput::at);

    schedule.calm_from = kFaultPhaseDuration;
    for (const sim::Input& input : recovery_inputs(schedule.config))
        schedule.inputs.push_back({schedule.calm_from, input});
    schedule.stable_from = schedule.calm_from + kRecoveryDuration;
    std::ranges::stable_sort(schedule.inputs, {}, &sim::TimedInput::at);
    schedule.inputs.push_back({schedule.stable_from, sim::Request{kCalmClient, std::nullopt, {raft::Op::Add, 1}}});
    schedule.until = schedule.stable_from + kStablePhaseDuration;
    return schedule;
}

// Creates a schedule in manual mode. The possible inputs depend on which messages are in flight, so this plays the
// world at the same time.
class ManualPlayer {
  public:
    ManualPlayer(Dice& dice, Schedule& schedule)
        : dice_(dice), schedule_(schedule), world_(sim::make_world(schedule.config)) {}

    void run_fault_phase(int steps) {
        for (int i = 0; i < steps; ++i) {
            std::vector<sim::Choice> next = sim::choices(world_);
            const auto in_flight_end = std::ranges::partition_point(next, sim::is_in_progress);
            const bool arrives = in_flight_end != next.begin() && dice_.chance(75);
            if (arrives) next.erase(in_flight_end, next.end());
            if (arrives || (!next.empty() && dice_.chance(40))) {
                apply_input(maybe_drop_or_copy(next[pick(next.size())].input));
            } else {
                apply_input(random_input(dice_, world_.node_count()));
            }
        }
    }

    // Ends all faults, lets one node after the other start an election, and delivers every message.
    void run_calm_phase() {
        schedule_.calm_from = world_.now;
        for (const sim::Input& input : recovery_inputs(schedule_.config))
            apply_input(input);
        deliver_all();
        const int nodes = world_.node_count();
        // With Pre-Vote or DisregardCandidates, timeouts have no effect until all nodes have given up on their old
        // leader.
        for (int node = 0; node < 2 * nodes || (node < 4 * nodes && !all_know_leader()); ++node) {
            apply_input(sim::FireTimer{static_cast<NodeId>(node % world_.node_count())});
            deliver_all();
        }
        schedule_.stable_from = world_.now;
        apply_input(sim::Request{kCalmClient, std::nullopt, {raft::Op::Add, 1}});
        deliver_all();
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

    std::size_t pick(std::size_t count) {
        return static_cast<std::size_t>(dice_.between(0, static_cast<int>(count) - 1));
    }

    // Sometimes drops or copies a message instead of delivering it.
    sim::Input maybe_drop_or_copy(const sim::Input& input) {
        const auto* deliver = std::get_if<sim::Deliver>(&input);
        const int roll = deliver == nullptr ? 0 : dice_.between(1, 100);
        if (roll > 95) return sim::Copy{deliver->message};
        if (roll > 80) return sim::Drop{deliver->message};
        return input;
    }

    void apply_input(const sim::Input& input) {
        const bool manual = world_.config.time_mode == sim::TimeMode::Manual; // manual mode has no leases
        if (!manual && breaks_lease(world_.config, input)) return;
        sim::advance(world_, world_.now + (dice_.chance(50) ? kMillisecond : 0));
        schedule_.inputs.push_back({world_.now, input});
        sim::apply(world_, input);
    }

    // Limited, because with disabled rules nodes may exchange messages forever.
    void deliver_all() {
        for (int i = 0; i < kMaxDeliveries; ++i) {
            const std::vector<sim::Choice> next = sim::choices(world_);
            if (next.empty() || !sim::is_in_progress(next.front())) return;
            apply_input(next.front().input);
        }
    }

    Dice& dice_;
    Schedule& schedule_;
    sim::World world_;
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
    return dice.chance(10) ? manual_schedule(dice, std::move(schedule)) : timed_schedule(dice, std::move(schedule));
}

} // namespace check
