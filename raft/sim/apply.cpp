#include <algorithm>
#include <cassert>
#include <utility>

#include "raft/sim/cuts.h"
#include "raft/sim/hand_over.h"
#include "raft/sim/named_nodes.h"
#include "raft/sim/play.h"
#include "raft/sim/world.h"
#include "raft/sim/writes.h"

namespace sim {
namespace {

bool in_range(const Range& range, Time least_allowed) {
    return least_allowed <= range.least && range.least <= range.most && range.most <= kLongestTiming;
}

bool in_range(int percent) {
    return percent >= 0 && percent <= 100;
}

// Calls `act` with every directed link that `from` and `to` mean; nothing stands for every node.
template <class Act>
void for_links(int nodes, std::optional<NodeId> from, std::optional<NodeId> to, Act act) {
    for (NodeId a = 0; a < nodes; ++a) {
        for (NodeId b = 0; b < nodes; ++b) {
            if (a != b && (!from || *from == a) && (!to || *to == b)) act(a, b);
        }
    }
}

struct Valid {
    const World& world;

    bool node(NodeId id) const { return id < world.node_count() || id == kTheLeader; }
    bool node(std::optional<NodeId> id) const { return !id || node(*id); }
    bool link(std::optional<NodeId> from, std::optional<NodeId> to) const {
        return node(from) && node(to) && !(from && to && *from == *to);
    }

    bool operator()(const Kill& input) const { return node(input.node); }
    bool operator()(const Restart& input) const { return node(input.node); }
    bool operator()(const Pause& input) const { return node(input.node); }
    bool operator()(const Resume& input) const { return node(input.node); }
    bool operator()(const FireTimer& input) const { return node(input.node); }
    bool operator()(const Cut& input) const { return link(input.from, input.to); }
    bool operator()(const Mend& input) const { return link(input.from, input.to); }
    bool operator()(const Partition&) const { return true; }
    bool operator()(const Isolate& input) const { return node(input.node); }
    bool operator()(const Heal&) const { return true; }
    bool operator()(const Loss& input) const { return in_range(input.percent) && link(input.from, input.to); }
    bool operator()(const Latency& input) const { return in_range(input.range, 0) && link(input.from, input.to); }
    bool operator()(const Duplicate& input) const { return in_range(input.percent); }
    bool operator()(const Deliver& input) const { return input.message > 0; }
    bool operator()(const Drop& input) const { return input.message > 0; }
    bool operator()(const Delay& input) const {
        return input.message > 0 && input.by > 0 && input.by <= kLongestTiming;
    }
    bool operator()(const Copy& input) const { return input.message > 0; }
    bool operator()(const Request& input) const {
        return input.client >= 1 && input.client <= kLargestClient && (!input.to || *input.to < world.node_count());
    }
    bool operator()(const Retry& input) const { return input.client >= 1 && input.client <= kLargestClient; }
    bool operator()(const Load& input) const {
        return input.client >= 1 && input.client <= kLargestClient && input.per_second <= kLargestLoad &&
               (!input.to || *input.to < world.node_count());
    }
    bool operator()(const SetTiming& input) const { return sim::valid(input.timing); }
    bool operator()(const EndWrite& input) const { return node(input.node); }
    bool operator()(const SetPace&) const { return true; }
    bool operator()(const TakeSnapshot& input) const { return node(input.node); }
    bool operator()(const SetClock& input) const {
        return node(input.node) && input.percent >= kSlowestClock && input.percent <= kFastestClock;
    }
    bool operator()(const ChangeMembers& input) const {
        return !input.members.empty() && input.members.without(raft::NodeSet::first(world.node_count())).empty();
    }
    bool operator()(const HandOver& input) const { return node(input.to); }
    bool operator()(const SetSnapshotEvery& input) const { return input.count <= kMostBetweenSnapshots; }
};

// The input with a node's name wherever it says "the leader"; nothing where no node leads, or where a link would lead
// from the leader to itself. A run that another program told cannot be changed.
std::optional<Input> resolved(const World& world, Input input) {
    if (world.config.told) return std::nullopt;
    const std::optional<NodeId> leader = leader_even_if_paused(world);
    bool possible = true;
    for_each_named_node(input, [&](auto& node) {
        if (node != kTheLeader) return;
        possible = possible && leader;
        if (leader) node = *leader;
    });
    if (!possible || !std::visit(Valid{world}, input)) return std::nullopt;
    return input;
}

struct Changes {
    const World& world;

    const Server& server(NodeId node) const { return world.servers[node]; }
    const Range& latency_of(NodeId from, NodeId to) const {
        const Range* own = world.network.latency(from, to);
        return own != nullptr ? *own : world.config.timing.latency;
    }

    template <ChangesLinks T>
    bool operator()(const T& input) const {
        const Cuts now = cuts_of(world);
        return CutsAfter{now, world.node_count()}(input) != now;
    }
    bool operator()(const Kill& input) const { return server(input.node).up; }
    bool operator()(const Restart& input) const { return !server(input.node).up; }
    bool operator()(const Pause& input) const { return server(input.node).up && !server(input.node).paused; }
    bool operator()(const Resume& input) const { return server(input.node).paused; }
    bool operator()(const FireTimer& input) const {
        return has_timer(server(input.node)) && !server(input.node).paused;
    }
    bool operator()(const Loss& input) const {
        bool changes = !input.from && !input.to && world.network.client_loss_percent != input.percent;
        for_links(world.node_count(), input.from, input.to,
                  [&](NodeId a, NodeId b) { changes |= world.network.link(a, b).loss_percent != input.percent; });
        return changes;
    }
    bool operator()(const Latency& input) const {
        if (!input.from && !input.to && world.config.timing.latency != input.range) return true;
        bool changes = false;
        for_links(world.node_count(), input.from, input.to,
                  [&](NodeId a, NodeId b) { changes |= latency_of(a, b) != input.range; });
        return changes;
    }
    bool operator()(const Duplicate& input) const { return world.network.duplicate_percent != input.percent; }
    bool operator()(const Deliver& input) const { return world.network.find(input.message) != nullptr; }
    bool operator()(const Drop& input) const { return world.network.find(input.message) != nullptr; }
    bool operator()(const Delay& input) const {
        const InFlight* in_flight = world.network.find(input.message);
        return in_flight != nullptr && in_flight->due != kNever;
    }
    bool operator()(const Copy& input) const {
        const InFlight* in_flight = world.network.find(input.message);
        if (in_flight == nullptr) return false;
        const raft::Message& message = in_flight->message;
        return message.from != raft::kClientSide && message.to != raft::kClientSide;
    }
    bool operator()(const Request&) const { return true; }
    bool operator()(const Retry& input) const {
        const Client* client = find_client(world, input.client);
        return client != nullptr && (client->state == Client::State::Waiting || client->load.on());
    }
    bool operator()(const Load& input) const {
        const Client* client = find_client(world, input.client);
        const SteadyLoad now = client == nullptr ? SteadyLoad{} : client->load;
        if (input.per_second == 0) return now.on();
        return now.per_second != input.per_second || now.to != input.to || now.command != input.command;
    }
    bool operator()(const SetTiming& input) const { return world.config.timing != input.timing; }
    bool operator()(const EndWrite& input) const { return write_under_way(world, input.node) != nullptr; }
    bool operator()(const SetPace& input) const { return world.config.pace != input.pace; }
    bool operator()(const TakeSnapshot& input) const {
        const raft::Node& node = server(input.node).node;
        return server(input.node).up && !server(input.node).paused && node.last_applied > node.snapshot.last_index();
    }
    bool operator()(const SetClock& input) const { return server(input.node).clock != input.percent; }
    bool operator()(const ChangeMembers& input) const {
        const std::optional<NodeId> leader = current_leader(world);
        if (!leader) return false;
        const raft::Node& node = server(*leader).node;
        return node.wanted.empty() ? input.members != node.configuration.members || node.configuration.is_joint()
                                   : input.members != node.wanted;
    }
    bool operator()(const HandOver& input) const { return !why_no_hand_over(world, input.to); }
    bool operator()(const SetSnapshotEvery& input) const { return world.config.options.snapshot_every != input.count; }
};

// Changes the world as the input says, tells of it, and lets follow what follows.
struct Apply {
    World& world;
    Play& play;
    NodeId whose;
    bool same_action;

    void told(const Input& input) const { play.tell_input(whose, {.input = input, .same_action = same_action}); }
    void told(const Input& input, const raft::Message& about) const {
        play.tell_input(whose, {.input = input, .same_action = same_action, .message = &about});
    }
    void pass_on_options() const {
        for (Server& server : world.servers)
            server.node.options = options_of(world, server.node.id);
    }

    template <ChangesLinks T>
    void operator()(const T& input, const Input& whole) const {
        const Cuts now = cuts_of(world);
        const Cuts cuts = CutsAfter{now, world.node_count()}(input);
        for_links(world.node_count(), {}, {}, [&](NodeId a, NodeId b) { world.network.link(a, b).cut = cuts[a][b]; });
        told(whole);
        play.lose_on_cut_links();
    }
    void operator()(const Kill& input, const Input& whole) const {
        const Undone undone = play.stop(input.node);
        play.tell_input(whose, {.input = whole, .same_action = same_action, .undone = undone});
        play.blame_for_losses(input.node);
    }
    void operator()(const Restart& input, const Input& whole) const {
        play.boot(input.node);
        if (world.config.options.additions.contains(raft::Rule::ReadByLease)) {
            world.servers[input.node].lease.heard = world.now; // it may have heard a leader, and has forgotten it
        }
        told(whole);
        play.start(input.node);
    }
    void operator()(const Pause& input, const Input& whole) const {
        world.servers[input.node].paused = true;
        told(whole);
    }
    void operator()(const Resume& input, const Input& whole) const {
        world.servers[input.node].paused = false;
        told(whole);
        play.catch_up(input.node);
    }
    void operator()(const FireTimer& input, const Input& whole) const {
        told(whole);
        play.fire_timer_by_hand(input.node);
    }
    void operator()(const Loss& input, const Input& whole) const {
        const auto percent = static_cast<std::uint8_t>(input.percent);
        if (!input.from && !input.to) world.network.client_loss_percent = percent;
        for_links(world.node_count(), input.from, input.to,
                  [&](NodeId a, NodeId b) { world.network.link(a, b).loss_percent = percent; });
        told(whole);
    }
    void operator()(const Latency& input, const Input& whole) const {
        const bool everywhere = !input.from && !input.to;
        if (everywhere) world.config.timing.latency = input.range;
        for_links(world.node_count(), input.from, input.to, [&](NodeId a, NodeId b) {
            world.network.set_latency(a, b, everywhere ? std::nullopt : std::optional(input.range));
        });
        told(whole);
    }
    void operator()(const Duplicate& input, const Input& whole) const {
        world.network.duplicate_percent = static_cast<std::uint8_t>(input.percent);
        told(whole);
    }
    void operator()(const Deliver& input, const Input& whole) const {
        InFlight in_flight = *world.network.take(input.message);
        told(whole, in_flight.message);
        play.arrive(in_flight);
    }
    void operator()(const Drop& input, const Input& whole) const {
        const InFlight in_flight = *world.network.take(input.message);
        told(whole, in_flight.message);
        play.drop(in_flight);
    }
    void operator()(const Delay& input, const Input& whole) const {
        world.network.delay(input.message, world.now, input.by);
        told(whole, world.network.find(input.message)->message);
    }
    void operator()(const Copy& input, const Input& whole) const {
        raft::Message message = world.network.find(input.message)->message;
        told(whole, message);
        play.send_copy(std::move(message));
    }
    void operator()(const Request& input, const Input& whole) const {
        told(whole);
        play.ask(input);
    }
    void operator()(const Retry& input, const Input& whole) const {
        told(whole);
        play.retry_by_hand(input.client);
    }
    void operator()(const Load& input, const Input& whole) const {
        told(whole);
        play.set_load(input);
    }
    void operator()(const SetTiming& input, const Input& whole) const {
        const Timing before = std::exchange(world.config.timing, input.timing);
        pass_on_options();
        end_leases(world);
        play.tell_input(whose, {.input = whole, .same_action = same_action, .timing_before = before});
    }
    void operator()(const EndWrite& input, const Input& whole) const {
        told(whole);
        play.end_write_by_hand(input.node);
    }
    void operator()(const SetPace& input, const Input& whole) const {
        world.config.pace = input.pace;
        input.pace == Pace::ByHand ? play.let_stand() : play.let_go_on();
        told(whole);
    }
    void operator()(const TakeSnapshot& input, const Input& whole) const {
        told(whole);
        play.take_snapshot(input.node);
    }
    void operator()(const SetSnapshotEvery& input, const Input& whole) const {
        world.config.options.snapshot_every = input.count;
        pass_on_options();
        told(whole);
    }
    void operator()(const SetClock& input, const Input& whole) const {
        told(whole);
        play.set_clock(input.node, input.percent);
    }
    void operator()(const ChangeMembers& input, const Input& whole) const {
        const NodeId leader = *current_leader(world);
        told(whole);
        play.change_members(leader, {input.members, input.one_at_a_time});
    }
    void operator()(const HandOver& input, const Input& whole) const {
        const NodeId leader = *current_leader(world);
        told(whole);
        play.hand_over(leader, input.to);
    }
};

// The node that an input happens to, if it happens to one.
struct WhoseInput {
    NodeId operator()(const auto& input) const {
        if constexpr (requires { input.node; }) return input.node;
        return raft::kNobody;
    }
};

} // namespace

bool valid(const Timing& timing) {
    return in_range(timing.election, kMillisecond) && in_range(timing.latency, 0) && timing.heartbeat >= kMillisecond &&
           timing.heartbeat <= kLongestTiming && timing.disk >= 0 && timing.disk <= kLongestTiming;
}

bool valid(const World& world, const Input& input) {
    return std::visit(Valid{world}, input);
}

bool changes(const World& world, const Input& input) {
    if (!valid(world, input)) return false;
    const std::optional<Input> named = resolved(world, input);
    return named && std::visit(Changes{world}, *named);
}

void apply(World& world, const Input& input, Listener listener, bool same_action) {
    assert(valid(world, input));
    const std::optional<Input> named = resolved(world, input);
    if (!named || !std::visit(Changes{world}, *named)) return;
    Play play(world, listener);
    const Apply act{world, play, std::visit(WhoseInput{}, *named), same_action};
    std::visit([&](const auto& one) { act(one, *named); }, *named);
}

} // namespace sim
