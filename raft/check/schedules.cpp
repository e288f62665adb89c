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

constexpr Time kStorm = 3 * kSecond; // the phase with faults
// An election needs one or two timeouts, and a few more if the vote is split. Then clients retry, and each has a queue.
constexpr Time kUntilPeace = 4 * kSecond;
constexpr Time kAnswerInPeace = 2 * kSecond;

constexpr int kClients = 3;
constexpr int kMostDeliveries = 2000;

class Dice {
  public:
    explicit Dice(std::uint64_t seed) : random_(seed) {}

    int between(int least, int most) { return static_cast<int>(random_.between(least, most)); }
    Time between(Time least, Time most) { return random_.between(least, most); }
    bool chance(int percent) { return random_.chance(percent); }
    NodeId node(int nodes) { return static_cast<NodeId>(between(0, nodes - 1)); }
    NodeId node_or_leader(int nodes) { return chance(15) ? sim::kTheLeader : node(nodes); }
    std::uint64_t word() { return random_.next(); }

  private:
    sim::Random random_;
};

sim::Range random_range(Dice& dice, Time least, Time most) {
    const Time one = dice.between(least, most);
    const Time two = dice.between(least, most);
    return {std::min(one, two), std::max(one, two)};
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

// One number decides on all, so that one more addition leaves all else of a schedule as it was.
raft::RuleSet random_additions(Dice& dice) {
    raft::RuleSet additions;
    std::uint64_t coins = dice.word();
    for (const raft::RuleInfo& rule : raft::kAdditions) {
        if (coins % 2 == 1) additions.insert(rule.rule);
        coins /= 2;
    }
    if (additions.contains(raft::Rule::ReadByLease)) additions.insert(raft::Rule::DisregardCandidates);
    return additions;
}

sim::Config random_config(Dice& dice, raft::RuleSet switched_off) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(dice.chance(70) ? dice.between(3, 5) : dice.between(1, 9));
    config.options.replicate = dice.chance(50) ? raft::Replicate::Heartbeat : raft::Replicate::AtOnce;
    config.options.switched_off = switched_off;
    config.seed = dice.word();
    if (dice.chance(50)) config.options.additions = random_additions(dice);
    if (dice.chance(30)) config.options.snapshot_every = static_cast<std::uint32_t>(dice.between(1, 8));
    if (config.seed % 4 == 0) config.options.snapshot_parts = 3; // not drawn, so that the rest stays as it was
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
struct Ends {
    std::optional<NodeId> from;
    std::optional<NodeId> to;
};

Ends random_ends(Dice& dice, int nodes) {
    Ends ends;
    if (dice.chance(50)) ends.from = dice.node_or_leader(nodes);
    if (dice.chance(30)) ends.to = dice.node_or_leader(nodes);
    if (ends.from == ends.to) ends.to.reset();
    return ends;
}

sim::Input random_link_fault(Dice& dice, int nodes) {
    const NodeId from = dice.node(nodes);
    const auto to = static_cast<NodeId>((from + dice.between(1, std::max(1, nodes - 1))) % nodes);
    if (from == to) return sim::Heal{};
    if (dice.chance(60)) return sim::Cut{from, to, dice.chance(50)};
    return sim::Mend{from, to, dice.chance(50)};
}

sim::Input random_network_fault(Dice& dice, int nodes) {
    const Ends ends = random_ends(dice, nodes);
    switch (dice.between(0, 3)) {
        case 0: return sim::Duplicate{dice.chance(30) ? 0 : dice.between(1, 50)};
        case 1: return sim::Latency{random_range(dice, 0, 120 * kMillisecond), ends.from, ends.to};
        case 2: return sim::SetTiming{random_timing(dice)};
        default: return sim::Loss{dice.chance(30) ? 0 : dice.between(1, 60), ends.from, ends.to};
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
    return sim::SetPace{dice.chance(40) ? sim::Pace::ByHand : sim::Pace::Timed};
}

sim::Input random_input(Dice& dice, int nodes) {
    const int kind = dice.between(1, 100);
    if (kind <= 2) return random_message_fault(dice);
    if (kind <= 4) return sim::TakeSnapshot{dice.node_or_leader(nodes)};
    if (kind <= 8) return random_manual_input(dice, nodes);
    if (kind <= 37) return random_request(dice, nodes);
    if (kind <= 39) return sim::HandOver{dice.node(nodes)};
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
std::vector<sim::Input> calming_inputs(const sim::Config& config) {
    const int nodes = config.options.nodes;
    const sim::Timing usual;
    std::vector<sim::Input> inputs{sim::SetPace{config.pace}, sim::Heal{},
                                   sim::Loss{0, {}, {}},      sim::Duplicate{0},
                                   sim::SetTiming{usual},     sim::Latency{usual.latency, {}, {}}};
    for (NodeId node = 0; node < nodes; ++node) {
        inputs.emplace_back(sim::Restart{node});
        inputs.emplace_back(sim::Resume{node});
        inputs.emplace_back(sim::SetClock{node, 100});
    }
    for (raft::ClientId client = 1; client <= kClients; ++client)
        inputs.emplace_back(sim::Load{client, 0});
    return inputs;
}

// Servers that were removed and do not know it go on asking for votes, so in the end all are members again. A leader
// that steps down forgets what it was asked for.
void change_members(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    if (dice.chance(50)) schedule.config.options.first_members = random_members(dice, nodes);
    const bool is_subject = schedule.config.options.switched_off.has_any(raft::kMemberGuards);
    for (int i = is_subject ? dice.between(10, 40) : dice.between(1, 8); i > 0; --i) {
        const sim::ChangeMembers change{random_members(dice, nodes), dice.chance(60)};
        schedule.inputs.push_back({dice.between(Time{0}, kStorm), change});
    }
    for (Time at = kStorm + 100 * kMillisecond; at < kStorm + kUntilPeace; at += 100 * kMillisecond)
        schedule.inputs.push_back({at, sim::ChangeMembers{raft::NodeSet::first(nodes)}});
}

bool reads_by_lease(const sim::Config& config) {
    return config.options.additions.contains(raft::Rule::ReadByLease);
}

// As often as nodes are killed: snapshots, and leaders that hand over.
void add_snapshots_and_hand_overs(Dice& dice, Schedule& schedule) {
    const int nodes = schedule.config.options.nodes;
    for (int i = dice.between(1, 8); i > 0; --i) {
        const Time at = dice.between(Time{0}, kStorm);
        const bool hands_over = dice.chance(50);
        schedule.inputs.push_back({at, hands_over ? sim::Input(sim::HandOver{dice.node(nodes)})
                                                  : sim::Input(sim::TakeSnapshot{dice.node_or_leader(nodes)})});
    }
    const sim::SetSnapshotEvery every{static_cast<std::uint32_t>(dice.between(0, 8))};
    if (dice.chance(50)) schedule.inputs.push_back({dice.between(Time{0}, kStorm), every});
}

// Raft needs no clock to be safe, but a lease does: there clocks differ by less than it allows for.
void set_clocks(Dice& dice, Schedule& schedule) {
    const bool lease = reads_by_lease(schedule.config);
    const int slowest = lease ? 90 : sim::kSlowestClock;
    const int fastest = lease ? 110 : sim::kFastestClock;
    static_assert(110 * 100 < 90 * (100 + sim::kClockMargin));
    for (int i = dice.between(1, 8); i > 0; --i) {
        const sim::SetClock clock{dice.node(schedule.config.options.nodes), dice.between(slowest, fastest)};
        schedule.inputs.push_back({dice.between(Time{0}, kStorm), clock});
    }
}

// An election timer that fires by hand is a clock that runs ahead, by more than a lease allows for.
bool breaks_lease(const sim::Config& config, const sim::Input& input) {
    const auto* fires = std::get_if<sim::FireTimer>(&input);
    return fires != nullptr && fires->node != sim::kTheLeader && reads_by_lease(config);
}

Schedule timed_schedule(Dice& dice, Schedule schedule) {
    const int nodes = schedule.config.options.nodes;
    if (dice.chance(50) || schedule.config.options.switched_off.has_any(raft::kMemberGuards))
        change_members(dice, schedule);
    if (dice.chance(25)) set_clocks(dice, schedule);
    const int count = dice.between(5, 60);
    for (int i = 0; i < count; ++i) {
        const Time at = dice.between(Time{0}, kStorm);
        const sim::Input input = random_input(dice, nodes);
        if (!breaks_lease(schedule.config, input)) schedule.inputs.push_back({at, input});
    }
    if (dice.chance(50)) add_snapshots_and_hand_overs(dice, schedule);
    std::ranges::stable_sort(schedule.inputs, {}, &sim::TimedInput::at);

    schedule.calm = kStorm;
    for (const sim::Input& input : calming_inputs(schedule.config))
        schedule.inputs.push_back({schedule.calm, input});
    schedule.peace = schedule.calm + kUntilPeace;
    std::ranges::stable_sort(schedule.inputs, {}, &sim::TimedInput::at);
    schedule.inputs.push_back({schedule.peace, sim::Request{kCalmClient, std::nullopt, {raft::Op::Add, 1}}});
    schedule.until = schedule.peace + kAnswerInPeace;
    return schedule;
}

// Creates a schedule in manual mode. The possible inputs depend on which messages are in flight, so this plays the
// world at the same time.
class ManualPlayer {
  public:
    ManualPlayer(Dice& dice, Schedule& schedule)
        : dice_(dice), schedule_(schedule), world_(sim::make_world(schedule.config)) {}

    void storm(int steps) {
        for (int i = 0; i < steps; ++i) {
            std::vector<sim::Choice> next = sim::choices(world_);
            const auto under_way = std::ranges::partition_point(next, sim::is_under_way);
            const bool arrives = under_way != next.begin() && dice_.chance(75);
            if (arrives) next.erase(under_way, next.end());
            if (arrives || (!next.empty() && dice_.chance(40))) {
                act(perhaps_drop_or_copy(next[pick(next.size())].input));
            } else {
                act(random_input(dice_, world_.node_count()));
            }
        }
    }

    // Ends all faults, lets one node after the other start an election, and delivers every message.
    void calm() {
        schedule_.calm = world_.now;
        for (const sim::Input& input : calming_inputs(schedule_.config))
            act(input);
        deliver_all();
        const int nodes = world_.node_count();
        // Where nodes ask first or ignore candidates, some timers fire in vain until all have lost their old leader.
        for (int node = 0; node < 2 * nodes || (node < 4 * nodes && !all_are_led()); ++node) {
            act(sim::FireTimer{static_cast<NodeId>(node % world_.node_count())});
            deliver_all();
        }
        schedule_.peace = world_.now;
        act(sim::Request{kCalmClient, std::nullopt, {raft::Op::Add, 1}});
        deliver_all();
        if (const auto leader = sim::current_leader(world_)) act(sim::FireTimer{*leader});
        deliver_all();
        schedule_.until = world_.now;
    }

  private:
    bool all_are_led() const {
        const auto leader = sim::current_leader(world_);
        return leader && std::ranges::all_of(world_.servers,
                                             [&](const sim::Server& server) { return server.node.leader == leader; });
    }

    std::size_t pick(std::size_t count) {
        return static_cast<std::size_t>(dice_.between(0, static_cast<int>(count) - 1));
    }

    // Sometimes drops or copies a message instead of delivering it.
    sim::Input perhaps_drop_or_copy(const sim::Input& input) {
        const auto* deliver = std::get_if<sim::Deliver>(&input);
        const int way = deliver == nullptr ? 0 : dice_.between(1, 100);
        if (way > 95) return sim::Copy{deliver->message};
        if (way > 80) return sim::Drop{deliver->message};
        return input;
    }

    void act(const sim::Input& input) {
        const bool by_hand = world_.config.pace == sim::Pace::ByHand; // there are no leases then
        if (!by_hand && breaks_lease(world_.config, input)) return;
        sim::advance(world_, world_.now + (dice_.chance(50) ? kMillisecond : 0));
        schedule_.inputs.push_back({world_.now, input});
        sim::apply(world_, input);
    }

    // With a limit, because with rules switched off nodes may exchange messages forever.
    void deliver_all() {
        for (int i = 0; i < kMostDeliveries; ++i) {
            const std::vector<sim::Choice> next = sim::choices(world_);
            if (next.empty() || !sim::is_under_way(next.front())) return;
            act(next.front().input);
        }
    }

    Dice& dice_;
    Schedule& schedule_;
    sim::World world_;
};

Schedule manual_schedule(Dice& dice, Schedule schedule) {
    schedule.config.pace = sim::Pace::ByHand;
    ManualPlayer player(dice, schedule);
    player.storm(dice.between(100, 400));
    player.calm();
    return schedule;
}

} // namespace

Schedule random_schedule(std::uint64_t seed, raft::RuleSet switched_off) {
    Dice dice(seed);
    Schedule schedule;
    schedule.config = random_config(dice, switched_off);
    return dice.chance(10) ? manual_schedule(dice, std::move(schedule)) : timed_schedule(dice, std::move(schedule));
}

} // namespace check
