#include "raft/why/answers/needs_of_hand_over.h"

#include <algorithm>
#include <variant>

#include "raft/why/answers/candidacy.h"
#include "raft/why/answers/coming.h"
#include "raft/why/answers/played_election.h"

namespace why {
namespace {

bool is_timeout_now_coming(const sim::World& world, NodeId node) {
    const auto tells = [node](const raft::Message& one) {
        return one.to == node && std::holds_alternative<raft::TimeoutNow>(one.body);
    };
    return find_coming(world, tells).has_value();
}

// Messages that are on their way may still do it, whatever hinders later ones.
bool will_obey(const sim::World& world, NodeId node) {
    const sim::Server& server = world.servers[node];
    const bool follows = server.up && !server.paused && server.node.role == raft::Role::Follower;
    return follows && is_timed(world) && next_candidacy(world, node).told_by != raft::kNobody;
}

} // namespace

bool hands_over_to(const sim::World& world, NodeId leader, NodeId node) {
    const sim::Server& server = world.servers[leader];
    return server.up && server.node.role == raft::Role::Leader && server.node.transfer.transferee == node;
}

std::optional<Condition> told_to_stand(const sim::World& world, NodeId node) {
    for (const sim::Server& server : world.servers) {
        const raft::Node& leader = server.node;
        const bool will_tell = hands_over_to(world, leader.id, node) && !leader.transfer.timeout_now_sent &&
                               !server.paused && world.servers[node].node.current_term <= leader.current_term &&
                               hindrance_between(world, leader.id, node) == Hindrance::None;
        if (will_tell)
            return Condition{.need = Need::ToldToStand, .status = Status::Waits, .node = node, .peer = leader.id};
    }
    const auto told = find_coming(world, [&](const raft::Message& one) {
        return one.to == node && one.term == world.servers[node].node.current_term &&
               std::holds_alternative<raft::TimeoutNow>(one.body);
    });
    if (!told) return std::nullopt;
    return Condition{.need = Need::ToldToStand,
                     .which = hands_over_to(world, told->message->from, node) ? Case::Usual : Case::Told,
                     .status = Status::Waits,
                     .node = node,
                     .peer = told->message->from};
}

std::optional<Condition> not_told_to_stand(const sim::World& world, NodeId node, bool gives_up) {
    for (const sim::Server& server : world.servers) {
        const raft::Node& leader = server.node;
        if (!hands_over_to(world, leader.id, node) || server.paused) continue;
        if (world.servers[node].recent.transfer_term > leader.current_term) continue; // it stood, and did not win
        if (will_obey(world, node)) continue;
        const bool later = world.servers[node].node.current_term > leader.current_term; // it takes no notice
        const bool tells = told_to_stand(world, node).has_value();
        if (tells && !gives_up) continue;
        const bool too_early =
            world.servers[node].node.current_term < leader.current_term && is_timeout_now_coming(world, node);
        const Hindrance by = later                              ? Hindrance::LaterTerm
                             : too_early                        ? Hindrance::EarlierTerm
                             : tells                            ? Hindrance::TooLate
                             : leader.transfer.timeout_now_sent ? Hindrance::Lost
                                                                : hindrance_between(world, leader.id, node);
        return Condition{.need = Need::ToldToStand,
                         .status = Status::Missing,
                         .node = node,
                         .peer = leader.id,
                         .without = {{node, by}}};
    }
    return std::nullopt;
}

bool is_to_take_over(const sim::World& world, NodeId node) {
    return told_to_stand(world, node) || std::ranges::any_of(world.servers, [&](const sim::Server& server) {
               return hands_over_to(world, server.node.id, node);
           });
}

} // namespace why
