// A monitored cluster in manual mode: the test decides which messages arrive, and when.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "raft/check/invariants.h"
#include "raft/sim/world.h"

namespace check::testing {

inline constexpr NodeId A = 0;
inline constexpr NodeId B = 1;
inline constexpr NodeId C = 2;
inline constexpr NodeId D = 3;
inline constexpr NodeId E = 4;

class ManualCluster {
  public:
    using MessageFilter = std::function<bool(const raft::Message&)>;

    // Without `members` all nodes are members.
    explicit ManualCluster(int nodes, std::optional<raft::Rule> disabled = {}, std::string_view members = {})
        : world_(sim::make_world(config(nodes, disabled, members))) {}

    const raft::Node& node(NodeId id) const { return world_.servers[id].node; }
    const sim::World& world() const { return world_; }
    const std::vector<Violation>& violations() const { return monitor_.violations(); }

    bool is_leader(NodeId id) const { return node(id).role == raft::Role::Leader; }

    void apply(const sim::Input& input) {
        sim::apply(world_, input, [this](const auto& world, const auto& event) { monitor_.observe(world, event); });
    }

    void fire(NodeId id) { apply(sim::FireTimer{id}); }
    void crash(NodeId id) {
        apply(sim::Kill{id});
        apply(sim::Restart{id});
    }
    // Each request uses a new client, so that it does not wait for an earlier one.
    void send_request(NodeId id, std::int64_t number) {
        apply(sim::Request{++client_count_, id, {raft::Op::Set, number}});
        deliver([](const raft::Message& message) { return message.from == raft::kClientSide; });
    }

    // Requests a change to these members from the running leader with the highest term.
    void change_members(std::string_view members) { apply(sim::ChangeMembers{nodes_of(members)}); }

    // Delivers the messages that match `filter`, including those sent as a result. The rest stay in flight.
    void deliver(const MessageFilter& filter) {
        while (const auto id = find(filter))
            apply(sim::Deliver{*id});
    }

    // Delivers the messages within a group of nodes, such as "ABC". The rest stay in flight.
    void deliver_within(std::string_view group) {
        deliver([&](const raft::Message& message) { return is_in(group, message.from) && is_in(group, message.to); });
    }

    void drop(const MessageFilter& filter) {
        while (const auto id = find(filter))
            apply(sim::Drop{*id});
    }
    void drop_all() {
        drop([](const raft::Message&) { return true; });
    }

    // Makes `id` start elections until the votes of the group elect it.
    void elect(NodeId id, std::string_view group) {
        for (int tries = 0; tries < 9 && !is_leader(id); ++tries) {
            fire(id);
            deliver_within(group);
        }
    }

  private:
    static sim::Config config(int nodes, std::optional<raft::Rule> disabled, std::string_view members) {
        sim::Config config;
        config.options.nodes = static_cast<std::uint8_t>(nodes);
        if (disabled) config.options.disabled_rules.insert(*disabled);
        config.options.initial_members = nodes_of(members);
        config.time_mode = sim::TimeMode::Manual;
        return config;
    }

    static raft::NodeSet nodes_of(std::string_view names) {
        raft::NodeSet nodes;
        for (const char name : names)
            nodes.insert(static_cast<NodeId>(name - 'A'));
        return nodes;
    }

    static bool is_in(std::string_view group, NodeId node) {
        return group.find(raft::name_of(node)) != std::string_view::npos;
    }

    std::optional<sim::MessageId> find(const MessageFilter& filter) const {
        for (const sim::InFlight* in_flight : world_.network.in_flight()) {
            if (filter(in_flight->message)) return in_flight->id;
        }
        return std::nullopt;
    }

    sim::World world_;
    Monitor monitor_{world_};
    raft::ClientId client_count_ = 0;
};

} // namespace check::testing
