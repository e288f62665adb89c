// The obstacles that outlast one race for votes: an outdated log, slow votes, and a term that is already decided.
#include <algorithm>
#include <cmath>
#include <string>

#include "tests/app/statements/prepared_elections.h"
#include "tests/app/statements/reason.h"

namespace app_tests::statements::lasting_obstacles {
namespace {

using raft::NodeId;
using raft::NodeSet;
using raft::Role;
using reasons::Reason;

// Each can be the main reason or a further one.
void add(Registry& registry, const std::string& name, bool (*check)(const Reason&)) {
    registry.statements({"answer." + name, "because." + name}, [check](const Phrase& said, const Context& context) {
        return check({said, context, raft::kNobody});
    });
}

bool holds_for_each(NodeSet nodes, auto holds) {
    for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node) && !holds(node)) return false;
    }
    return !nodes.empty();
}

// --- Logs ---

bool has_same_logs(const sim::World& a, const sim::World& b) {
    return std::ranges::equal(a.servers, b.servers, {}, sim::log_of, sim::log_of);
}

// Returns whether the node is elected before any log changes.
bool wins_with_these_logs(const Reason& r, const Recording& future) {
    const sim::World* before = &r.world();
    for (const auto& step : future.steps) {
        if (!has_same_logs(*before, r.world())) return false;
        if (step->node == r.node() && step->after().role == Role::Leader) return true;
        before = &step->world;
    }
    return false;
}

// Plays the run on, and also an election with the best chances: in a term that is new to all, and without rivals.
bool loses_by_its_log(const Reason& r, bool without_faults) {
    const auto is_newer = [&](NodeId voter) {
        return sim::log_of(r.server(voter)).last_position() > r.state(r.node()).log.last_position();
    };
    if (!holds_for_each(r.said.nodes("nodes"), is_newer) || wins_with_these_logs(r, r.context.moment.future()))
        return false;
    raft::Term highest = 0;
    for (const sim::Server& server : r.world().servers)
        highest = std::max({highest, server.node.current_term, server.disk.current_term});
    raft::Node candidate = r.state(r.node());
    candidate.current_term = highest;
    candidate.options.extensions = {};
    candidate.options.slow_disk = false;
    raft::Effects requests;
    requests.begin(candidate.options.disabled_rules);
    raft::step(candidate, raft::TimerFired{}, requests);
    for (const raft::Message& request : requests.messages) {
        const sim::Server& server = r.server(request.to);
        const bool has_fault =
            !server.up || server.paused || r.link_fails(r.node(), request.to) || r.link_fails(request.to, r.node());
        if (has_fault && !without_faults) continue;
        raft::Node voter = server.node;
        voter.log = sim::log_of(server);
        voter.voted_for = raft::kNobody;
        voter.options.extensions = {};
        raft::Effects replies;
        replies.begin(voter.options.disabled_rules);
        raft::step(voter, raft::Received{request}, replies);
        for (const raft::Message& reply : replies.messages) {
            raft::Effects ignored;
            ignored.begin(candidate.options.disabled_rules);
            raft::step(candidate, raft::Received{reply}, ignored);
        }
    }
    return candidate.role != Role::Leader;
}

// --- Timing ---

// Reads a duration or a range of durations.
sim::Range range_in(const Phrase& said, std::string_view fact) {
    const auto time_in = [](const std::string& text) { return std::llround(std::stod(text) * sim::kMillisecond); };
    if (said.fact(fact).phrases.empty()) return {time_in(said.text(fact)), time_in(said.text(fact))};
    const Phrase& inner = said.phrase(fact);
    if (inner.has("network")) return range_in(inner, "network");
    return {time_in(inner.text("min")), time_in(inner.text("max"))};
}

// The text has one decimal.
bool is_rounded(const sim::Range& stated, const sim::Range& exact) {
    constexpr sim::Time kTenth = sim::kMillisecond / 10;
    return std::abs(stated.min - exact.min) < kTenth && std::abs(stated.max - exact.max) < kTenth;
}

bool states_timing_of(const Reason& r, NodeId node, NodeSet voters) {
    const sim::Timing& timing = r.world().config.timing;
    const auto latency = [&](NodeId from, NodeId to) {
        const sim::Range* own = r.world().network.latency(from, to);
        return own != nullptr ? *own : timing.latency;
    };
    sim::Range trip{sim::kNever, 0};
    sim::Range writes{sim::kNever, 0};
    sim::Time slowest_vote = 0;
    for (NodeId voter = 0; voter < raft::kMaxNodes; ++voter) {
        if (!voters.contains(voter)) continue;
        trip.min = std::min(trip.min, latency(node, voter).min + latency(voter, node).min);
        trip.max = std::max(trip.max, latency(node, voter).max + latency(voter, node).max);
        const sim::Time both = sim::disk_time(r.world(), node) + sim::disk_time(r.world(), voter);
        writes = {std::min(writes.min, both), std::max(writes.max, both)};
        slowest_vote = std::max(slowest_vote, latency(node, voter).max + latency(voter, node).max + both);
    }
    const sim::Range timeout = r.world().servers[node].own_timeout.value_or(timing.election);
    const int percent = r.server(node).clock_percent;
    const sim::Range waits{timeout.min * 100 / percent, timeout.max * 100 / percent};
    const auto& parts = r.said.fact("round_trip").phrases;
    const bool names_equal_disks = !parts.empty() && parts.front().has("disk");
    const bool names_other_disks = !parts.empty() && parts.front().has("disks");
    const sim::Time disk = sim::disk_time(r.world(), node);
    const bool states_writes = names_other_disks
                                   ? is_rounded(range_in(parts.front(), "disks"), writes)
                                   : writes == sim::Range{2 * disk, 2 * disk} && names_equal_disks == (disk > 0) &&
                                         (disk == 0 || is_rounded(range_in(parts.front(), "disk"), {disk, disk}));
    return is_rounded(range_in(r.said, "round_trip"), trip) && is_rounded(range_in(r.said, "timeout"), waits) &&
           states_writes && slowest_vote >= waits.min && r.world().config.time_mode == sim::TimeMode::Timed;
}

// Returns whether one of these candidates gives up an election that the outstanding replies could still have won.
bool misses_votes(const Reason& r, NodeSet candidates) {
    return r.any_step([&](const Step& step) {
        const raft::Node& before = step.before;
        const bool gives_up = step.after().current_term > before.current_term || step.after().role == Role::Follower;
        const NodeSet members = before.configuration.members.union_with(before.configuration.old_members);
        return candidates.contains(step.node) && before.role == Role::Candidate && gives_up &&
               before.configuration.quorum(members.without(before.votes_refused)).is_reached();
    });
}

// --- Terms ---

bool is_candidate_in_term(const Reason& r) {
    const raft::Node& node = r.state(r.node());
    return node.role == Role::Candidate && node.current_term == r.term();
}

bool has_majority_of_votes(const Reason& r) {
    const NodeSet voters = r.said.nodes("nodes");
    return r.peer() != r.node() && r.state(r.node()).configuration.quorum(voters).is_reached() &&
           holds_for_each(voters, [&](NodeId voter) { return has_voted(r.context.moment, voter, r.peer(), r.term()); });
}

void add_logs_and_timing(Registry& registry) {
    add(registry, "log_behind", [](const Reason& r) { return loses_by_its_log(r, /*without_faults=*/true); });
    add(registry, "log_behind_reachable",
        [](const Reason& r) { return loses_by_its_log(r, /*without_faults=*/false); });
    add(registry, "slow_votes", [](const Reason& r) {
        return states_timing_of(r, r.node(), r.said.nodes("nodes")) && misses_votes(r, {r.node()});
    });
    add(registry, "slow_votes.everywhere", [](const Reason& r) {
        const NodeSet all = NodeSet::first(r.world().node_count());
        return holds_for_each(all, [&](NodeId node) { return states_timing_of(r, node, all.without({node})); }) &&
               misses_votes(r, all);
    });
    registry.labels({"answer.range"});
    registry.statement("answer.with_writes", [](const Phrase& said, const Context& context) {
        const sim::Time disk =
            sim::disk_time(context.world, context.parent->has("node") ? context.parent->node("node") : 0);
        return is_rounded(range_in(said, "disk"), {disk, disk});
    });
    // states_timing_of() checks the time.
    registry.statement("answer.with_unequal_writes",
                       [](const Phrase&, const Context& context) { return sim::has_own_disk_times(context.world); });
    registry.rare({"answer.with_unequal_writes"}); // random runs have no own disk times; another test has
}

void add_terms(Registry& registry) {
    add(registry, "won_earlier", [](const Reason& r) {
        return is_candidate_in_term(r) && std::ranges::any_of(r.context.moment.past().steps, [&](const auto& step) {
                   return step->node == r.peer() && step->after().role == Role::Leader &&
                          step->after().current_term == r.term();
               });
    });
    add(registry, "won_with_votes", [](const Reason& r) {
        return is_candidate_in_term(r) && had_leader_before_run(r.context.moment, r.term()) &&
               has_majority_of_votes(r) && std::cmp_equal(r.said.number("count"), r.said.nodes("nodes").size());
    });
    add(registry, "term_had_leader",
        [](const Reason& r) { return is_candidate_in_term(r) && had_leader_before_run(r.context.moment, r.term()); });
    add(registry, "majority_voted_for_other",
        [](const Reason& r) { return is_candidate_in_term(r) && has_majority_of_votes(r); });
}

const Registration kLastingObstacles([](Registry& registry) {
    add_logs_and_timing(registry);
    add_terms(registry);
    // Statements.are_true_in_elections_from_initial_disks must produce these instead.
    for (const std::string_view key : kKeysOfPreparedElections)
        registry.rare({key});
});

} // namespace
} // namespace app_tests::statements::lasting_obstacles
