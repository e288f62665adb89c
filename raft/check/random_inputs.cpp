#include "raft/check/random_inputs.h"

#include <algorithm>
#include <array>
#include <optional>
#include <variant>

namespace check::inline abi {
namespace {

using raft::NodeId;
using sim::kMillisecond;
using sim::Time;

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

// A single random number selects all extensions, so that adding one does not change the rest of a schedule.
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

raft::Command random_command(Dice& dice) {
    const auto op = static_cast<raft::Op>(dice.between(0, 2));
    return {op, op == raft::Op::Get ? 0 : dice.between(-100, 100)};
}

raft::ClientId random_client(Dice& dice) {
    return static_cast<raft::ClientId>(dice.between(1, int{kRandomClients}));
}

sim::Request random_request(Dice& dice, int nodes) {
    std::optional<NodeId> to;
    if (dice.chance(50)) to = dice.node(nodes);
    return {random_client(dice), to, random_command(dice)};
}

sim::Input random_load(Dice& dice, int nodes) {
    const sim::Request request = random_request(dice, nodes);
    const auto per_second = static_cast<std::uint16_t>(dice.chance(30) ? 0 : dice.between(1, 20));
    return sim::Load{request.client, per_second, request.to, request.command};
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

// Affects a message by its number. Most numbers belong to messages that have already arrived or never exist.
sim::Input random_message_fault(Dice& dice, int /*nodes*/) {
    const auto message = static_cast<sim::MessageId>(dice.between(1, 600));
    if (dice.chance(50)) return sim::Copy{message};
    return sim::Delay{message, dice.between(Time{1}, 400 * kMillisecond)};
}

// Switches manual mode on or off, or ends a disk write early.
sim::Input random_manual_input(Dice& dice, int nodes) {
    if (dice.chance(40)) return sim::EndWrite{dice.node_or_leader(nodes)};
    return sim::SetTimeMode{dice.chance(40) ? sim::TimeMode::Manual : sim::TimeMode::Timed};
}

// Returns one of two inputs for a random node: a fault, or its repair.
template <class Fault, class Repair>
sim::Input fault_or_repair(Dice& dice, int nodes) {
    if (dice.chance(45)) return Fault{dice.node_or_leader(nodes)};
    return Repair{dice.node(nodes)};
}

sim::Input random_split(Dice& dice, int nodes) {
    if (dice.chance(35)) return sim::Heal{};
    if (dice.chance(45)) return sim::Isolate{dice.node_or_leader(nodes)};
    return random_partition(dice);
}

sim::Input random_client_input(Dice& dice, int nodes) {
    if (dice.chance(3)) return sim::Retry{random_client(dice)};
    if (dice.chance(3)) return random_load(dice, nodes);
    return random_request(dice, nodes);
}

sim::Input random_snapshot_input(Dice& dice, int nodes) {
    if (dice.chance(20)) return sim::SetSnapshotEvery{static_cast<std::uint32_t>(dice.between(0, 8))};
    return sim::TakeSnapshot{dice.node_or_leader(nodes)};
}

struct InputKind {
    int weight;
    sim::Input (*draw)(Dice&, int nodes);
};

// Every mix has the first kind, because faults show little without requests.
constexpr std::array kInputKinds{
    InputKind{30, random_client_input},
    InputKind{18, fault_or_repair<sim::Kill, sim::Restart>},
    InputKind{11, fault_or_repair<sim::Pause, sim::Resume>},
    InputKind{11, random_split},
    InputKind{5, random_link_fault},
    InputKind{7, random_network_fault},
    InputKind{2, random_message_fault},
    InputKind{4, random_manual_input},
    InputKind{5, random_snapshot_input},
    InputKind{7, [](Dice& dice, int nodes) -> sim::Input { return sim::FireTimer{dice.node_or_leader(nodes)}; }},
    InputKind{5, [](Dice& dice, int nodes) -> sim::Input { return sim::TransferLeadership{dice.node(nodes)}; }},
};

} // namespace

NodeId Dice::one_of(raft::NodeSet nodes) {
    NodeId node = 0;
    for (int skipped = between(0, nodes.size() - 1); !nodes.contains(node) || skipped > 0; ++node)
        skipped -= nodes.contains(node) ? 1 : 0;
    return node;
}

raft::NodeSet Dice::some_of(raft::NodeSet nodes, int count) {
    raft::NodeSet chosen;
    while (chosen.size() < count && chosen != nodes)
        chosen.insert(one_of(nodes.without(chosen)));
    return chosen;
}

sim::Config random_config(Dice& dice, raft::RuleSet disabled_rules) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(dice.chance(70) ? dice.between(3, 5) : dice.between(1, 9));
    config.options.replicate = dice.chance(50) ? raft::Replicate::Heartbeat : raft::Replicate::AtOnce;
    config.options.disabled_rules = disabled_rules;
    config.seed = dice.word();
    if (dice.chance(50)) config.options.extensions = random_extensions(dice);
    if (dice.chance(30)) config.options.snapshot_every = static_cast<std::uint32_t>(dice.between(1, 8));
    if (dice.chance(25)) config.options.snapshot_parts = 3;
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

sim::Input random_network_fault(Dice& dice, int nodes) {
    const Endpoints endpoints = random_endpoints(dice, nodes);
    switch (dice.between(0, 3)) {
        case 0: return sim::Duplicate{dice.chance(30) ? 0 : dice.between(1, 50)};
        case 1: return sim::Latency{random_range(dice, 0, 120 * kMillisecond), endpoints.from, endpoints.to};
        case 2: return sim::SetTiming{random_timing(dice)};
        default: return sim::Loss{dice.chance(30) ? 0 : dice.between(1, 60), endpoints.from, endpoints.to};
    }
}

InputMix::InputMix(Dice& dice) {
    int total = 0;
    for (const InputKind& kind : kInputKinds) {
        if (total == 0 || dice.chance(65)) total += kind.weight * (dice.chance(25) ? 3 : 1);
        cumulative_weights_.push_back(total);
    }
}

sim::Input InputMix::next(Dice& dice, int nodes) const {
    const auto kind = std::ranges::lower_bound(cumulative_weights_, dice.between(1, cumulative_weights_.back()));
    return kInputKinds[static_cast<std::size_t>(kind - cumulative_weights_.begin())].draw(dice, nodes);
}

bool breaks_lease(const sim::Config& config, const sim::Input& input) {
    const auto* fires = std::get_if<sim::FireTimer>(&input);
    return fires != nullptr && fires->node != sim::kTheLeader &&
           config.options.extensions.contains(raft::Rule::ReadByLease);
}

} // namespace check::inline abi
