// Lists all applicable claims about a world.
#pragma once

#include <vector>

#include "raft/sim/logs.h"
#include "raft/why/answers/claim.h"

namespace why_tests {

inline std::vector<why::Claim> all_claims(const sim::World& world) {
    std::vector<why::Claim> claims{why::HasLeader{}, why::SurvivesFailure{}};
    const auto add = [&](const why::Claim& claim) {
        if (why::is_applicable(claim, world)) claims.push_back(claim);
    };
    for (const sim::Server& server : world.servers) {
        const raft::NodeId node = server.node.id;
        for (raft::Index index = 1; index <= sim::log_of(server).last_index(); ++index) {
            add(why::Committed{node, index});
            add(why::KnowsCommitted{node, index});
            add(why::IsSafe{node, index});
        }
        add(why::Leads{node});
        add(why::HasLeadersLog{node});
        add(why::IsUpToDate{node});
        add(why::HasSteppedDown{node});
        add(why::HasVote{node});
        for (const sim::Server& other : world.servers)
            add(why::VotesFor{node, other.node.id});
    }
    for (const sim::Client& client : world.clients)
        add(why::IsAnswered{client.id});
    for (const sim::InFlight* message : world.network.in_flight())
        add(why::Arrives{message->id});
    return claims;
}

} // namespace why_tests
