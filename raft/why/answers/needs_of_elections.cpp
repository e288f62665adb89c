#include "raft/why/answers/needs_of_elections.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "raft/why/answers/candidacy.h"
#include "raft/why/answers/deciding_members.h"
#include "raft/why/answers/missing_vote.h"
#include "raft/why/answers/needs_of_hand_over.h"
#include "raft/why/answers/needs_of_members.h"
#include "raft/why/answers/played_election.h"
#include "raft/why/answers/present_leader.h"
#include "raft/why/answers/votes_if_it_stood.h"

namespace why {

namespace {

// Need::MajorityConnected, if these are the members.
Condition connected_to(const sim::World& world, NodeId node, const raft::Configuration& members) {
    Condition talks{.need = Need::MajorityConnected, .node = node};
    for (const sim::Server& server : world.servers) {
        const bool itself = server.node.id == node; // whether it runs is another condition
        Hindrance way = itself ? Hindrance::None : hindrance_between(world, node, server.node.id);
        if (way == Hindrance::None && !itself) way = hindrance_of_link(world, server.node.id, node);
        if (way == Hindrance::None) {
            talks.have.insert(server.node.id);
        } else {
            talks.without.push_back({server.node.id, way});
        }
    }
    count_members(talks, members);
    talks.status = talks.have.size() >= talks.needed ? Status::Met : Status::Missing;
    return talks;
}

} // namespace

Condition majority_connected(const sim::World& world, NodeId node) {
    return connected_to(world, node, world.servers[node].node.configuration);
}

namespace {

// By its own log, unless it lacks the committed entry that removed it.
bool is_a_member(const sim::World& world, NodeId node) {
    return !never_stands(world, node) && !left_unaware(world, node);
}

// A voter that is asked now may refuse when the request arrives, so the election is played to its end.
Condition votes_of(const sim::World& world, const raft::Node& candidate) {
    Condition votes = votes_so_far(world, candidate);
    if (votes.status == Status::Met || !is_timed(world) || world.servers[candidate.id].paused) return votes;
    const PlayedElection played = play_on(world, candidate.id);
    votes.status = played.won ? Status::Waits : Status::Missing;
    if (played.won) votes.due = played.world.now;
    for (Without& one : votes.without) {
        const bool comes = played.won || played.votes.contains(one.node);
        if (passes(one.by) && !comes) one.by = reason_at_end(world, played, one.node);
    }
    return votes;
}

} // namespace

Condition most_that_talk(const sim::World& world) {
    const auto rank = [](const Condition& talks) { return std::pair(talks.status == Status::Met, talks.have.size()); };
    std::optional<Condition> best;
    for (const sim::Server& server : world.servers) {
        if (!server.up || server.paused || !is_a_member(world, server.node.id)) continue;
        Condition talks = majority_connected(world, server.node.id); // each needs those of its own log
        if (!best || rank(talks) > rank(*best)) best = std::move(talks);
    }
    if (best) return *best;
    const raft::Configuration members = deciding_members(world);
    Condition none{.need = Need::MajorityConnected, .status = Status::Missing};
    for (const sim::Server& server : world.servers) {
        const NodeId node = server.node.id;
        if (!server.up || server.paused) {
            none.without.push_back({node, server.up ? Hindrance::Paused : Hindrance::Stopped});
        } else if (members.contains(node)) { // but it does not know that
            return connected_to(world, node, members);
        }
    }
    count_members(none, members);
    return none;
}

Condition runs(const sim::World& world, NodeId node) {
    const sim::Server& server = world.servers[node];
    Condition condition{.need = Need::Runs, .node = node};
    if (server.up && !server.paused) return condition;
    condition.status = Status::Missing;
    condition.without = {{node, server.up ? Hindrance::Paused : Hindrance::Stopped}};
    return condition;
}

namespace {

// If the node, which does not run, ran again now: would the leader's messages keep it from standing?
bool would_hear(const sim::World& world, NodeId leader, NodeId node) {
    if (hindrance_of_link(world, leader, node) != Hindrance::None) return false;
    if (!is_timed(world)) return world.servers[node].node.current_term <= world.servers[leader].node.current_term;
    sim::World played = world;
    sim::apply(played, world.servers[node].up ? sim::Input(sim::Resume{node}) : sim::Input(sim::Restart{node}));
    const NextCandidacy next = next_candidacy(played, node);
    return !next.at && next.leader == leader;
}

} // namespace

std::vector<Condition> needs_to_lead(const sim::World& world, NodeId node) {
    const sim::Server& server = world.servers[node];
    std::vector<Condition> needs{runs(world, node)};
    const auto outside = never_stands(world, node);
    if (const auto left = outside ? outside : left_unaware(world, node)) {
        needs.push_back(*left);
        return needs;
    }
    if (is_candidate(server)) {
        const auto not_told = not_told_to_stand(world, node, false);
        if (not_told && not_told->without.front().by == Hindrance::LaterTerm) needs.push_back(*not_told);
        needs.push_back(candidacy_of(world, node));
        needs.push_back(votes_of(world, server.node));
        const auto leader = server.paused ? present_leader(world) : std::nullopt; // it has not heard of that one
        if (leader && world.servers[*leader].node.current_term > server.node.current_term) {
            needs.push_back({.need = Need::LeaderNotBehind,
                             .status = Status::Missing,
                             .node = *leader,
                             .peer = node,
                             .term = server.node.current_term,
                             .other_term = world.servers[*leader].node.current_term});
        }
    } else if (server.up && !server.paused) {
        const Condition candidacy = candidacy_of(world, node);
        const bool gives_up = is_timed(world) && candidacy.need != Need::ToldToStand;
        if (const auto not_told = not_told_to_stand(world, node, gives_up)) needs.push_back(*not_told);
        needs.push_back(candidacy);
        if (needs.back().need == Need::ToldToStand)
            return needs; // nodes answer it otherwise than if it stood by itself
        if (auto votes = votes_if_it_stood(world, server.node.id)) needs.push_back(std::move(*votes));
    } else if (const auto leader = running_leader(world); leader && replicates_to(world.servers[*leader].node, node) &&
                                                          !is_to_take_over(world, node) &&
                                                          would_hear(world, *leader, node)) {
        // Once it runs, the leader keeps it from standing.
        needs.push_back({.need = Need::Stands, .status = Status::Missing, .node = node, .peer = *leader});
    } else if (Condition talks = majority_connected(world, node); talks.status == Status::Missing) {
        needs.push_back(std::move(talks));
    }
    return needs;
}

namespace {

// Adds that the node is paused that would win its election if it ran.
void add_paused_candidate(const sim::World& world, std::vector<Condition>& needs) {
    for (const sim::Server& server : world.servers) {
        if (!is_candidate(server) || !server.paused) continue;
        if (votes_so_far(world, server.node).status != Status::Missing) needs.push_back(runs(world, server.node.id));
    }
}

} // namespace

std::vector<Condition> needs_of_any_leader(const sim::World& world) {
    std::vector<Condition> needs;
    const auto leader = present_leader(world);
    if (leader && world.servers[*leader].paused) needs.push_back(runs(world, *leader));
    if (!leader) add_paused_candidate(world, needs);
    needs.push_back(most_that_talk(world));
    // Of several candidates, use the one that wins, or else a member that a majority hears, with the most votes.
    std::optional<Condition> votes;
    const sim::Server* next = nullptr;
    for (const sim::Server& server : world.servers) {
        // A leader whose term is over does not stand for election.
        if (!server.up || server.paused || server.node.role == raft::Role::Leader) continue;
        if (never_stands(world, server.node.id)) continue;
        if (next == nullptr || server.timer_due < next->timer_due) next = &server;
        if (!is_candidate(server) || left_unaware(world, server.node.id)) continue;
        const auto rank = [&](const Condition& one) {
            const bool talks = majority_connected(world, one.node).status == Status::Met;
            return std::tuple(one.status != Status::Missing, talks, -one.due, one.have.size());
        };
        Condition its = votes_of(world, server.node);
        if (!votes || rank(its) > rank(*votes)) votes = std::move(its);
    }
    Condition somebody{.need = Need::HasCandidate};
    if (votes) {
        somebody.node = votes->node;
        somebody.term = votes->term;
        needs.push_back(somebody);
        needs.push_back(std::move(*votes));
        return needs;
    }
    const bool stands = !world.config.options.disabled_rules.contains(raft::Rule::StartElectionOnTimeout);
    somebody.status = next != nullptr && stands ? Status::Waits : Status::Missing;
    if (next != nullptr) {
        somebody.node = next->node.id;
        somebody.due = next->timer_due;
    }
    // A message on its way may start the timer that runs out first anew.
    const auto first = next != nullptr && stands && is_timed(world) ? first_to_stand(world) : std::nullopt;
    if (first) {
        somebody.node = first->node;
        somebody.due = first->at;
        somebody.have = first->refusers;
    } else if (next != nullptr && stands && is_timed(world)) {
        // A leader whose term is over keeps them from standing, or a majority would not vote for them (Pre-Vote).
        const NodeId heard = next_candidacy(world, next->node.id).leader;
        somebody = {.need = Need::HasCandidate, .status = Status::Missing, .peer = heard};
    }
    const bool outsider = std::ranges::any_of(world.servers, [&](const sim::Server& server) {
        return server.up && left_unaware(world, server.node.id) && !never_stands(world, server.node.id);
    });
    if (outsider) somebody.which = Case::NoMember;
    needs.push_back(somebody);
    // With links cut, no node may reach enough voters whose logs are not newer.
    std::optional<Condition> most;
    const auto chance = [&](const Condition& one) {
        return std::tuple(!left_unaware(world, one.node), one.have.size(), one.node == somebody.node);
    };
    for (const sim::Server& server : world.servers) {
        if (!server.up || server.paused || server.node.role == raft::Role::Leader) continue;
        if (never_stands(world, server.node.id)) continue;
        auto its = votes_if_it_stood(world, server.node.id);
        if (its && its->status == Status::Met) return needs;
        if (its && (!most || chance(*its) > chance(*most))) most = std::move(its);
    }
    if (most) needs.push_back(std::move(*most));
    return needs;
}

std::vector<Condition> lacks_when_it_runs(const sim::World& world, NodeId node, bool commits) {
    const auto leader = running_leader(world);
    std::vector<Condition> lacks;
    if (leader && hindrance_of_link(world, *leader, node) != Hindrance::None) {
        lacks.push_back({.need = Need::HearsFromLeader,
                         .status = Status::Missing,
                         .node = node,
                         .peer = *leader,
                         .without = {{node, hindrance_of_link(world, *leader, node)}}});
    }
    add_if_sent_nothing(world, leader, node, lacks);
    Condition talks = leader ? majority_connected(world, *leader) : most_that_talk(world);
    if ((commits || !leader) && talks.status == Status::Missing) lacks.push_back(std::move(talks));
    return lacks;
}

} // namespace why
