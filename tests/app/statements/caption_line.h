// The means to check one line of a caption against the world and the events of its phase.
#pragma once

#include <algorithm>
#include <utility>

#include "tests/app/statements/step_claim.h"

namespace app_tests::statements::captions {

using raft::NodeEventKind;
using raft::Role;

// Predicates get this as Subject::detail.
struct Captioned {
    sim::Time from = 0;               // the first event of the phase; it ends at the time of the subject's world
    const Phrase* headline = nullptr; // for the second line, whose "it" and "they" refer to it
};

inline bool works(const sim::Link& link) {
    return !link.cut && link.loss_percent < 100;
}

// Includes the servers that are still joining.
inline raft::NodeSet followers_of(const raft::Node& leader) {
    const raft::Configuration& members = leader.configuration;
    return members.members.union_with(members.old_members).union_with(leader.target_members).without({leader.id});
}

// One line of a caption, with the means to check it.
struct Line {
    const Phrase& said;
    const Context& context;
    const sim::World& world = context.world;

    // Returns the phrase that has the fact: this one, or else the headline.
    const Phrase& with(std::string_view fact) const {
        const Phrase* headline = context.detail<Captioned>().headline;
        return said.has(fact) || headline == nullptr ? said : *headline;
    }
    std::uint64_t number(std::string_view fact) const { return with(fact).number(fact); }
    const raft::Node& node(std::string_view fact = "node") const {
        return world.servers.at(with(fact).node(fact)).node;
    }
    raft::Index last_entry() const { return with("entries").phrase("entries").number("index"); }
    raft::Index first_entry() const {
        const Phrase& entries = with("entries").phrase("entries");
        return entries.number(entries.has("first") ? "first" : "index");
    }
    std::span<const Event> events() const {
        return context.moment.past().between(context.detail<Captioned>().from, world.now);
    }

    // Returns {nodes}, or else the followers of the leader that the fact names.
    raft::NodeSet nodes(std::string_view leader = "peer") const {
        if (!with("nodes").has("nodes") && with("nodes").key == "event.refuses_pre_vote") return {node().id};
        return with("nodes").has("nodes") ? with("nodes").nodes("nodes") : followers_of(node(leader));
    }
    bool each(raft::NodeSet set, const std::function<bool(const raft::Node&)>& holds) const {
        if (said.has("count") && said.has("nodes") && std::cmp_not_equal(said.number("count"), set.size()))
            return false;
        return !set.empty() && std::ranges::all_of(world.servers, [&](const sim::Server& server) {
            return !set.contains(server.node.id) || holds(server.node);
        });
    }

    // Returns whether the node has such an event in the phase, in {term} and for a message of {peer}, if they are
    // named.
    using StepCheck = std::function<bool(const Step&)>;
    bool acts(raft::NodeId id, NodeEventKind kind, const StepCheck& matches) const {
        return std::ranges::any_of(events(), [&](const Event& event) {
            if (event.node != id || !event.is(kind)) return false;
            const Step& step = *event.as<Acted>()->step;
            if (said.has("term") && said.number("term") != step.after().current_term) return false;
            if (said.has("peer") && (!step.message || step.message->from != said.node("peer"))) return false;
            return !matches || matches(step);
        });
    }
    bool acts(NodeEventKind kind, const StepCheck& matches = {}) const { return acts(node().id, kind, matches); }
    bool each_acts(NodeEventKind kind, const StepCheck& matches = {}) const {
        return each(nodes(), [&](const raft::Node& one) { return acts(one.id, kind, matches); });
    }

    bool leads(std::string_view name = "node", std::string_view term = "term") const {
        return node(name).role == Role::Leader && (!said.has(term) || number(term) == node(name).current_term);
    }
    raft::Quorum reach_of(const raft::Node& one) const {
        raft::NodeSet reached;
        for (const sim::Server& server : world.servers) {
            const raft::NodeId other = server.node.id;
            const bool is_linked = works(world.network.link(one.id, other)) && works(world.network.link(other, one.id));
            if (server.up && !server.paused && (other == one.id || is_linked)) reached.insert(other);
        }
        return one.configuration.quorum(reached);
    }
    bool states(const raft::Quorum& quorum) const {
        const auto fits = [&](std::string_view fact, auto value) {
            return !said.has(fact) || std::cmp_equal(number(fact), value);
        };
        return fits("agreeing", quorum.agreeing) && fits("needed", quorum.needed) && fits("members", quorum.members);
    }
    // Plays on without inputs for a few round trips, and returns whether the condition stays false.
    bool never(const std::function<bool(const sim::World&)>& condition) const {
        sim::World future = world;
        const sim::Time end = world.now + 4 * world.config.timing.latency.max + world.config.timing.heartbeat;
        while (!condition(future) && sim::next_due(future) <= end)
            sim::advance(future, sim::next_due(future));
        return !condition(future);
    }
};

inline void add(Registry& registry, Keys keys, bool (*is_true)(const Line&)) {
    registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
        return is_true({said, context});
    });
}

} // namespace app_tests::statements::captions
