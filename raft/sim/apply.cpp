#include <algorithm>
#include <cassert>
#include <utility>

#include "raft/sim/capabilities.h"
#include "raft/sim/cuts.h"
#include "raft/sim/input.h"
#include "raft/sim/simulator.h"
#include "raft/sim/transfer_obstacle.h"
#include "raft/sim/world.h"

namespace sim::inline abi {
namespace {

bool in_range(const Range& range, Time lower_limit) {
    return lower_limit <= range.min && range.min <= range.max && range.max <= kMaxTiming;
}

bool in_range(int percent) {
    return percent >= 0 && percent <= 100;
}

// Calls `visit` for every directed link.
template <class Visit>
void for_each_link(int nodes, Visit visit) {
    for (NodeId a = 0; a < nodes; ++a) {
        for (NodeId b = 0; b < nodes; ++b) {
            if (a != b) visit(a, b);
        }
    }
}

// Calls `visit` for every directed link to which a Loss or a Latency applies.
template <class Visit>
void for_each_link(int nodes, const auto& input, Visit visit) {
    for_each_link(nodes, [&](NodeId a, NodeId b) {
        if (applies_to_link(input, a, b)) visit(a, b);
    });
}

// Checks that the nodes of an input exist and that its numbers are in range.
struct IsValid {
    const World& world;

    bool is_valid_node(NodeId id) const { return id < world.node_count() || id == kTheLeader; }
    bool is_valid_node(std::optional<NodeId> id) const { return !id || is_valid_node(*id); }
    bool is_valid_link(std::optional<NodeId> from, std::optional<NodeId> to) const {
        return is_valid_node(from) && is_valid_node(to) && !(from && to && *from == *to);
    }
    bool names_message(const auto& input) const {
        const auto* link = std::get_if<OldestOnLink>(&input.message);
        return link != nullptr ? is_valid_link(link->from, link->to) : std::get<MessageId>(input.message) > 0;
    }

    bool operator()(const Kill& input) const { return is_valid_node(input.node); }
    bool operator()(const Restart& input) const {
        const std::uint32_t max_count = input.fault == StorageFault::LostEntry ? kMaxLostEntries : 1;
        return is_valid_node(input.node) && input.count >= 1 && input.count <= max_count;
    }
    bool operator()(const Pause& input) const { return is_valid_node(input.node); }
    bool operator()(const Resume& input) const { return is_valid_node(input.node); }
    bool operator()(const FireTimer& input) const { return is_valid_node(input.node); }
    bool operator()(const Cut& input) const { return is_valid_link(input.from, input.to); }
    bool operator()(const RestoreLink& input) const { return is_valid_link(input.from, input.to); }
    bool operator()(const Partition&) const { return true; }
    bool operator()(const Isolate& input) const { return is_valid_node(input.node); }
    bool operator()(const Heal&) const { return true; }
    bool operator()(const Loss& input) const { return in_range(input.percent) && is_valid_link(input.from, input.to); }
    bool operator()(const Latency& input) const {
        const bool has_valid_range = input.range ? in_range(*input.range, 0) : input.from || input.to;
        return has_valid_range && is_valid_link(input.from, input.to);
    }
    bool operator()(const Duplicate& input) const { return in_range(input.percent); }
    bool operator()(const Deliver& input) const { return names_message(input); }
    bool operator()(const Drop& input) const { return names_message(input); }
    bool operator()(const Delay& input) const { return names_message(input) && input.by > 0 && input.by <= kMaxTiming; }
    bool operator()(const Copy& input) const { return names_message(input); }
    bool operator()(const Request& input) const {
        return input.client >= 1 && input.client <= kMaxClientId && (!input.to || *input.to < world.node_count());
    }
    bool operator()(const Retry& input) const { return input.client >= 1 && input.client <= kMaxClientId; }
    bool operator()(const Load& input) const {
        return input.client >= 1 && input.client <= kMaxClientId && input.per_second <= kMaxLoadRate &&
               (!input.to || *input.to < world.node_count());
    }
    bool operator()(const SetTiming& input) const { return sim::valid(input.timing); }
    bool operator()(const SetOwnTimeout& input) const {
        return is_valid_node(input.node) && (!input.election || in_range(*input.election, kMillisecond));
    }
    bool operator()(const SetOwnDiskTime& input) const {
        return is_valid_node(input.node) && (!input.time || (*input.time >= 0 && *input.time <= kMaxTiming));
    }
    bool operator()(const EndWrite& input) const { return is_valid_node(input.node); }
    bool operator()(const SetTimeMode&) const { return true; }
    bool operator()(const TakeSnapshot& input) const { return is_valid_node(input.node); }
    bool operator()(const SetClock& input) const {
        return is_valid_node(input.node) && input.percent >= kSlowestClock && input.percent <= kFastestClock;
    }
    bool operator()(const ChangeMembers& input) const {
        return !input.members.empty() && input.members.without(raft::NodeSet::first(world.node_count())).empty();
    }
    bool operator()(const TransferLeadership& input) const { return is_valid_node(input.to); }
    bool operator()(const SetSnapshotEvery& input) const { return input.count <= kMaxSnapshotInterval; }
};

// Returns the input with kTheLeader replaced by the actual leader, and with the number of its message. Returns nullopt
// if there is no leader or no such message, if a link would go from the leader to itself, or if the run is an imported
// trace, which cannot be changed.
std::optional<Input> resolve(const World& world, Input input) {
    if (!Capabilities(world).accepts_inputs()) return std::nullopt;
    const std::optional<NodeId> leader = leader_even_if_paused(world);
    bool possible = true;
    for_each_named_node(input, [&](auto& node) {
        if (node != kTheLeader) return;
        possible = possible && leader.has_value();
        if (leader) node = *leader;
    });
    if (!possible || !std::visit(IsValid{world}, input)) return std::nullopt;
    const auto number_message = [&](auto& alternative) {
        if constexpr (requires { alternative.message; }) {
            const InFlight* in_flight = find_message(world, alternative.message);
            if (in_flight == nullptr) return false;
            alternative.message = in_flight->id;
        }
        return true;
    };
    if (!std::visit(number_message, input)) return std::nullopt;
    return input;
}

// Decides whether an input would change the world. Requires an input that resolve() has returned.
struct HasEffect {
    const World& world;

    const Server& server(NodeId node) const { return world.servers[node]; }
    const Range& latency_of(NodeId from, NodeId to) const {
        const Range* link_latency = world.network.latency(from, to);
        return link_latency != nullptr ? *link_latency : world.config.timing.latency;
    }

    template <ChangesLinks T>
    bool operator()(const T& input) const {
        const Cuts current = cuts_of(world);
        return CutsAfter{current, world.node_count()}(input) != current;
    }
    bool operator()(const Kill& input) const { return server(input.node).up; }
    bool operator()(const Restart& input) const { return !server(input.node).up; }
    bool operator()(const Pause& input) const { return server(input.node).up && !server(input.node).paused; }
    bool operator()(const Resume& input) const { return server(input.node).paused; }
    bool operator()(const FireTimer& input) const {
        return has_timer(server(input.node)) && !server(input.node).paused;
    }
    bool operator()(const Loss& input) const {
        // An input that names no node also applies to the clients' connections.
        bool changes = !input.from && !input.to && world.network.client_loss_percent != input.percent;
        for_each_link(world.node_count(), input,
                      [&](NodeId a, NodeId b) { changes |= world.network.link(a, b).loss_percent != input.percent; });
        return changes;
    }
    bool operator()(const Latency& input) const {
        if (!input.from && !input.to && world.config.timing.latency != input.range) return true;
        bool changes = false;
        for_each_link(world.node_count(), input, [&](NodeId a, NodeId b) {
            changes |= input.range ? latency_of(a, b) != *input.range : world.network.latency(a, b) != nullptr;
        });
        return changes;
    }
    bool operator()(const Duplicate& input) const { return world.network.duplicate_percent != input.percent; }
    bool operator()(const Deliver&) const { return true; }
    bool operator()(const Drop&) const { return true; }
    bool operator()(const Delay& input) const { return find_message(world, input.message)->due != kNever; }
    bool operator()(const Copy& input) const {
        const raft::Message& message = find_message(world, input.message)->message;
        return message.from != raft::kClientSide && message.to != raft::kClientSide;
    }
    bool operator()(const Request&) const { return true; }
    bool operator()(const Retry& input) const {
        const Client* client = find_client(world, input.client);
        return client != nullptr && (client->state == Client::State::Waiting || client->load.is_active());
    }
    bool operator()(const Load& input) const {
        const Client* client = find_client(world, input.client);
        const SteadyLoad current = client == nullptr ? SteadyLoad{} : client->load;
        if (input.per_second == 0) return current.is_active();
        return current.per_second != input.per_second || current.to != input.to || current.command != input.command;
    }
    bool operator()(const SetTiming& input) const { return world.config.timing != input.timing; }
    bool operator()(const SetOwnTimeout& input) const { return server(input.node).own_timeout != input.election; }
    bool operator()(const SetOwnDiskTime& input) const { return server(input.node).own_disk_time != input.time; }
    bool operator()(const EndWrite& input) const { return write_in_progress(world, input.node) != nullptr; }
    bool operator()(const SetTimeMode& input) const { return world.config.time_mode != input.time_mode; }
    bool operator()(const TakeSnapshot& input) const {
        const raft::Node& node = server(input.node).node;
        return server(input.node).up && !server(input.node).paused && node.last_applied > node.snapshot.last_index();
    }
    bool operator()(const SetClock& input) const { return server(input.node).clock_percent != input.percent; }
    bool operator()(const ChangeMembers& input) const {
        const std::optional<NodeId> leader = current_leader(world);
        if (!leader) return false;
        const raft::Node& node = server(*leader).node;
        // If the leader is already working toward new members, only a different target has an effect.
        return node.target_members.empty()
                   ? input.members != node.configuration.members || node.configuration.is_joint()
                   : input.members != node.target_members;
    }
    bool operator()(const TransferLeadership& input) const { return !find_transfer_obstacle(world, input.to); }
    bool operator()(const SetSnapshotEvery& input) const { return world.config.options.snapshot_every != input.count; }
};

// Applies the fault to the disk. Returns the rules that relied on the lost data; none if there was nothing to lose.
raft::RuleSet damage(raft::Disk& disk, const Restart& restart) {
    const StorageFault fault = restart.fault;
    const raft::Disk before = disk;
    if (fault == StorageFault::EmptyDisk) disk = {};
    if (fault == StorageFault::LostVote) disk.voted_for = raft::kNobody;
    if (fault == StorageFault::LostEntry && disk.log.last_index() > disk.snapshot.last_index()) {
        const auto lost = std::min<raft::Index>(restart.count, disk.log.last_index() - disk.snapshot.last_index());
        disk.log.remove_from(disk.log.last_index() - lost + 1);
    }
    raft::RuleSet rules;
    if (disk.current_term != before.current_term || disk.voted_for != before.voted_for)
        rules.insert(raft::Rule::VoteOncePerTerm);
    if (disk.log.last_index() != before.log.last_index()) rules.insert(raft::Rule::CommitOnlyOnMajority);
    return rules;
}

// Changes the world according to the input, emits the input's event and runs its consequences. Each overload gets the
// same input twice: as its own type, and as the `variant` that goes into the event.
struct Apply {
    World& world;
    Simulator& simulator;
    NodeId affected_node;
    bool same_action;

    void emit_input(const Input& input) const {
        simulator.emit_input(affected_node, {.input = input, .same_action = same_action});
    }
    void emit_input(const Input& input, const raft::Message& message) const {
        simulator.emit_input(affected_node, {.input = input, .same_action = same_action, .message = &message});
    }
    void update_node_options() const {
        for (Server& server : world.servers)
            server.node.options = options_of(world, server.node.id);
    }
    void finish_timing_change(const Input& input, const Timing& before) const {
        update_node_options();
        revoke_leases(world);
        simulator.emit_input(affected_node, {.input = input, .same_action = same_action, .timing_before = before});
    }

    template <ChangesLinks T>
    void operator()(const T& input, const Input& variant) const {
        const Cuts current = cuts_of(world);
        const Cuts cuts = CutsAfter{current, world.node_count()}(input);
        for_each_link(world.node_count(), [&](NodeId a, NodeId b) { world.network.link(a, b).cut = cuts[a][b]; });
        emit_input(variant);
        simulator.lose_on_cut_links();
    }
    void operator()(const Kill& input, const Input& variant) const {
        const UnsavedState unsaved = simulator.stop(input.node);
        simulator.emit_input(affected_node, {.input = variant, .same_action = same_action, .unsaved = unsaved});
        simulator.set_loss_cause(input.node);
    }
    void operator()(const Restart& input, const Input& variant) const {
        if (input.fault != StorageFault::None) {
            world.config.options.undermined_rules.insert_all(damage(world.servers[input.node].disk, input));
            update_node_options();
        }
        simulator.boot(input.node);
        if (world.config.options.extensions.contains(raft::Rule::ReadByLease)) {
            world.servers[input.node].lease.heard_at = world.now; // it may have heard from a leader before the crash
        }
        emit_input(variant);
        simulator.start(input.node);
    }
    void operator()(const Pause& input, const Input& variant) const {
        world.servers[input.node].paused = true;
        emit_input(variant);
    }
    void unpause(const Resume& input) const {
        world.servers[input.node].paused = false;
        emit_input(input);
    }
    void operator()(const Resume& input, const Input&) const {
        unpause(input);
        simulator.catch_up(input.node);
    }
    void operator()(const FireTimer& input, const Input& variant) const {
        emit_input(variant);
        simulator.fire_timer_manually(input.node);
    }
    void operator()(const Loss& input, const Input& variant) const {
        const auto percent = static_cast<std::uint8_t>(input.percent);
        if (!input.from && !input.to) world.network.client_loss_percent = percent;
        for_each_link(world.node_count(), input,
                      [&](NodeId a, NodeId b) { world.network.link(a, b).loss_percent = percent; });
        emit_input(variant);
    }
    void operator()(const Latency& input, const Input& variant) const {
        const bool everywhere = !input.from && !input.to;
        if (everywhere) world.config.timing.latency = *input.range;
        for_each_link(world.node_count(), input, [&](NodeId a, NodeId b) {
            world.network.set_latency(a, b, everywhere ? std::nullopt : input.range);
        });
        emit_input(variant);
    }
    void operator()(const Duplicate& input, const Input& variant) const {
        world.network.duplicate_percent = static_cast<std::uint8_t>(input.percent);
        emit_input(variant);
    }
    void operator()(const Deliver& input, const Input& variant) const {
        InFlight in_flight = *world.network.take(std::get<MessageId>(input.message));
        emit_input(variant, in_flight.message);
        simulator.arrive(in_flight);
    }
    void operator()(const Drop& input, const Input& variant) const {
        const InFlight in_flight = *world.network.take(std::get<MessageId>(input.message));
        emit_input(variant, in_flight.message);
        simulator.drop(in_flight);
    }
    void operator()(const Delay& input, const Input& variant) const {
        world.network.delay(std::get<MessageId>(input.message), world.now, input.by);
        emit_input(variant, find_message(world, input.message)->message);
    }
    void operator()(const Copy& input, const Input& variant) const {
        raft::Message message = find_message(world, input.message)->message;
        emit_input(variant, message);
        simulator.send_copy(std::move(message));
    }
    void operator()(const Request& input, const Input& variant) const {
        emit_input(variant);
        simulator.submit(input);
    }
    void operator()(const Retry& input, const Input& variant) const {
        emit_input(variant);
        simulator.retry_manually(input.client);
    }
    void operator()(const Load& input, const Input& variant) const {
        emit_input(variant);
        simulator.set_load(input);
    }
    void operator()(const SetTiming& input, const Input& variant) const {
        finish_timing_change(variant, std::exchange(world.config.timing, input.timing));
    }
    void operator()(const SetOwnTimeout& input, const Input& variant) const {
        simulator.change_own_timeout(input.node, input.election);
        finish_timing_change(variant, world.config.timing);
    }
    void operator()(const SetOwnDiskTime& input, const Input& variant) const {
        world.servers[input.node].own_disk_time = input.time;
        finish_timing_change(variant, world.config.timing);
    }
    void operator()(const EndWrite& input, const Input& variant) const {
        emit_input(variant);
        simulator.end_write_manually(input.node);
    }
    void operator()(const SetTimeMode& input, const Input& variant) const {
        world.config.time_mode = input.time_mode;
        if (input.time_mode == TimeMode::Manual) {
            simulator.freeze();
        } else {
            simulator.unfreeze();
        }
        emit_input(variant);
    }
    void operator()(const TakeSnapshot& input, const Input& variant) const {
        emit_input(variant);
        simulator.take_snapshot(input.node);
    }
    void operator()(const SetSnapshotEvery& input, const Input& variant) const {
        world.config.options.snapshot_every = input.count;
        update_node_options();
        emit_input(variant);
    }
    void operator()(const SetClock& input, const Input& variant) const {
        emit_input(variant);
        simulator.set_clock(input.node, input.percent);
    }
    void operator()(const ChangeMembers& input, const Input& variant) const {
        const NodeId leader = *current_leader(world);
        // The spare servers have the highest ids. Their number shrinks until none of the new members is among them.
        while (!input.members.without(raft::NodeSet::first(world.node_count() - world.config.spare_servers)).empty())
            --world.config.spare_servers;
        emit_input(variant);
        simulator.change_members(leader, {input.members, input.one_at_a_time});
    }
    void operator()(const TransferLeadership& input, const Input& variant) const {
        const NodeId leader = *current_leader(world);
        emit_input(variant);
        simulator.transfer_leadership(leader, input.to);
    }
};

// Returns the node that an input affects, or kNobody.
struct AffectedNode {
    NodeId operator()(const auto& input) const {
        if constexpr (requires { input.node; }) return input.node;
        return raft::kNobody;
    }
};

} // namespace

bool valid(const Timing& timing) {
    return in_range(timing.election, kMillisecond) && in_range(timing.latency, 0) && timing.heartbeat >= kMillisecond &&
           timing.heartbeat <= kMaxTiming && timing.disk >= 0 && timing.disk <= kMaxTiming;
}

bool valid(const World& world, const Input& input) {
    return std::visit(IsValid{world}, input);
}

const InFlight* find_message(const World& world, const MessageSelector& selector) {
    const auto* link = std::get_if<OldestOnLink>(&selector);
    if (link == nullptr) return world.network.find(std::get<MessageId>(selector));
    const auto actual = [&](NodeId node) { return node == kTheLeader ? leader_even_if_paused(world) : node; };
    for (const InFlight* in_flight : world.network.in_flight()) {
        if (in_flight->message.from == actual(link->from) && in_flight->message.to == actual(link->to))
            return in_flight;
    }
    return nullptr;
}

bool has_effect(const World& world, const Input& input) {
    if (!valid(world, input)) return false;
    const std::optional<Input> resolved = resolve(world, input);
    return resolved && std::visit(HasEffect{world}, *resolved);
}

void apply(World& world, const Input& input, Listener listener, bool same_action) {
    assert(valid(world, input));
    const std::optional<Input> resolved = resolve(world, input);
    if (!resolved || !std::visit(HasEffect{world}, *resolved)) return;
    Simulator simulator(world, listener);
    const Apply apply_input{world, simulator, std::visit(AffectedNode{}, *resolved), same_action};
    std::visit([&](const auto& alternative) { apply_input(alternative, *resolved); }, *resolved);
}

void begin_resume(World& world, NodeId node, Listener listener, bool same_action) {
    assert(world.servers[node].paused);
    Simulator simulator(world, listener);
    Apply{world, simulator, node, same_action}.unpause(Resume{node});
}

} // namespace sim::inline abi
