#include "raft/why/claim.h"

#include <algorithm>

#include "raft/sim/commitment.h"
#include "raft/sim/log_of.h"
#include "raft/why/coming_votes.h"
#include "raft/why/failures.h"
#include "raft/why/hindrance.h"
#include "raft/why/log_place.h"
#include "raft/why/missing_vote.h"
#include "raft/why/present_leader.h"
#include "raft/why/threats.h"
#include "raft/why/told_conditions.h"

namespace why {
namespace {

struct MakesSense {
    const sim::World& world;

    bool is_node(NodeId node) const { return node < world.servers.size(); }
    bool has(NodeId node, raft::Index index) const {
        return is_node(node) && index >= 1 && index <= sim::log_of(world.servers[node]).last_index();
    }

    bool operator()(const Committed& claim) const { return has(claim.node, claim.index); }
    bool operator()(const KnowsCommitted& claim) const { return has(claim.node, claim.index); }
    bool operator()(const Leads& claim) const { return is_node(claim.node); }
    bool operator()(const HasLeader&) const { return true; }
    bool operator()(const VotesFor& claim) const {
        return is_node(claim.node) && is_node(claim.candidate) && claim.node != claim.candidate;
    }
    bool operator()(const HasLeadersLog& claim) const {
        return is_node(claim.node) && present_leader(world).has_value(); // one whose term is over leads nobody
    }
    // A stopped node has not applied anything.
    bool operator()(const IsUpToDate& claim) const { return is_node(claim.node) && world.servers[claim.node].up; }
    bool operator()(const IsAnswered& claim) const {
        const sim::Client* client = sim::find_client(world, claim.client);
        return client != nullptr && client->request > 0;
    }
    bool operator()(const Arrives& claim) const { return world.network.find(claim.message) != nullptr; }
    // Without all rules an entry is never safe, and what threatens it is another question.
    bool operator()(const IsSafe& claim) const {
        return has(claim.node, claim.index) && world.config.options.switched_off.empty();
    }
    bool operator()(const HasSteppedDown& claim) const {
        if (!is_node(claim.node)) return false;
        const raft::Term term = world.servers[claim.node].node.current_term;
        const auto newest = newest_leader(world);
        return later_term(world, claim.node) != 0 || (newest && world.servers[*newest].node.current_term > term);
    }
    bool operator()(const HasVote& claim) const {
        const auto leader = is_node(claim.node) ? present_leader(world) : std::nullopt;
        if (!leader) return false;
        const raft::Node& node = world.servers[*leader].node;
        return reaches(node, claim.node);
    }
    // Without all rules a majority may neither be needed nor be enough.
    bool operator()(const SurvivesFailure&) const { return world.config.options.switched_off.empty(); }
};

struct IsSo {
    const sim::World& world;

    const sim::Server& server(NodeId node) const { return world.servers[node]; }

    bool operator()(const Committed& claim) const {
        return sim::Commitments(world).of(claim.node, claim.index) != sim::Commitment::No;
    }
    bool operator()(const KnowsCommitted& claim) const {
        return server(claim.node).up && server(claim.node).node.commit_index >= claim.index;
    }
    bool operator()(const Leads& claim) const {
        return server(claim.node).up && server(claim.node).node.role == raft::Role::Leader;
    }
    bool operator()(const HasLeader&) const { return sim::current_leader(world).has_value(); }
    bool operator()(const VotesFor& claim) const {
        const raft::Node& voter = server(claim.node).node;
        const raft::Node& candidate = server(claim.candidate).node;
        if (voter.voted_for == claim.candidate && voter.current_term == candidate.current_term) return true;
        // The voter may have moved on to a later term, or stopped: what it answered still counts.
        const bool counts = server(claim.candidate).up && candidate.role != raft::Role::Follower;
        const sim::RecentRequest* request = request_of(world, candidate, claim.node);
        if (counts && request != nullptr && request->answered && !request->refused_by) return true;
        const bool of_its_term = !world.config.options.switched_off.contains(raft::Rule::CountOnlyCurrentVotes);
        const bool leads = candidate.role == raft::Role::Leader;
        const raft::NodeSet counted = leads ? server(claim.candidate).recent.election.granted : candidate.votes_granted;
        return counts &&
               ((of_its_term && counted.contains(claim.node)) || is_vote_coming(world, candidate, claim.node));
    }
    bool operator()(const HasLeadersLog& claim) const {
        const auto leader = newest_leader(world);
        if (!leader) return false;
        const raft::Log& own = sim::log_of(server(claim.node));
        const raft::Log& leaders = server(*leader).node.log;
        // With all rules, logs that end alike are equal (§5.3, Log Matching).
        return world.config.options.switched_off.empty() ? same_end(own, leaders) : own == leaders;
    }
    bool operator()(const IsUpToDate& claim) const {
        if (!server(claim.node).up) return false;
        const raft::Node& node = server(claim.node).node;
        if (node.last_applied >= world.committed.index) return true;
        // What is left to apply may change nothing: a GET, or a request that took effect before.
        const auto latest = std::ranges::max_element(
            world.servers, {}, [](const sim::Server& one) { return one.up ? one.node.last_applied : raft::Index{0}; });
        if (latest->node.last_applied >= world.committed.index) return node.machine.value == latest->node.machine.value;
        const raft::Log* log = sim::Commitments(world).log();
        if (log == nullptr) return false;
        raft::StateMachine machine = latest->node.machine;
        for (raft::Index index = latest->node.last_applied + 1; index <= world.committed.index; ++index)
            raft::apply(machine, log->at(index));
        return node.machine.value == machine.value;
    }
    bool operator()(const IsAnswered& claim) const {
        return sim::find_client(world, claim.client)->state == sim::Client::State::Done;
    }
    bool operator()(const Arrives&) const { return false; } // makes_sense: it is still in flight
    bool operator()(const IsSafe& claim) const {
        return threats_to(world, {claim.index, sim::log_of(server(claim.node)).term_at(claim.index)}).empty();
    }
    bool operator()(const HasSteppedDown& claim) const {
        return !server(claim.node).up || server(claim.node).node.role != raft::Role::Leader;
    }
    bool operator()(const SurvivesFailure&) const { return failures_survived(world) > 0; }
    bool operator()(const HasVote& claim) const {
        return server(*present_leader(world)).node.configuration.contains(claim.node);
    }
};

struct AboutThing {
    const sim::World& world;
    std::vector<Claim>& claims;

    void operator()(const sim::NodeTarget& thing) const {
        const Claim stepped_down = HasSteppedDown{thing.node};
        if (makes_sense(stepped_down, world)) claims.push_back(stepped_down);
        claims.emplace_back(HasVote{thing.node});
        const Claim leads = Leads{thing.node};
        claims.push_back(leads);
        if (makes_sense(leads, world) && !is_true(leads, world)) claims.emplace_back(HasLeadersLog{thing.node});
        claims.emplace_back(IsUpToDate{thing.node});
        for (const sim::Server& other : world.servers) {
            if (other.up && other.node.role == raft::Role::Candidate && other.node.id != thing.node) {
                claims.emplace_back(VotesFor{thing.node, other.node.id});
            }
        }
    }
    void operator()(const sim::EntryTarget& thing) const {
        claims.emplace_back(Committed{thing.node, thing.index});
        const Claim known = KnowsCommitted{thing.node, thing.index};
        const bool committed = makes_sense(known, world) && is_true(claims.back(), world);
        if (committed) claims.emplace_back(known);
        if (!committed) claims.emplace_back(IsSafe{thing.node, thing.index});
    }
    void operator()(const sim::ClientTarget& thing) const { claims.emplace_back(IsAnswered{thing.client}); }
    void operator()(const sim::MessageTarget& thing) const { claims.emplace_back(Arrives{thing.message}); }
    void operator()(const sim::LinkTarget&) const {}
    void operator()(const sim::TimeTarget&) const {}
};

} // namespace

Claim claim_named(std::size_t which, const ClaimParts& parts) {
    static_assert(std::variant_size_v<Claim> == 13, "a new claim needs a case here");
    switch (which) {
        case 0: return Committed{parts.node, parts.index};
        case 1: return KnowsCommitted{parts.node, parts.index};
        case 2: return Leads{parts.node};
        case 3: return HasLeader{};
        case 4: return VotesFor{parts.node, parts.candidate};
        case 5: return HasLeadersLog{parts.node};
        case 6: return IsUpToDate{parts.node};
        case 7: return IsAnswered{parts.client};
        case 8: return Arrives{parts.message};
        case 9: return IsSafe{parts.node, parts.index};
        case 10: return HasSteppedDown{parts.node};
        case 11: return SurvivesFailure{};
        default: return HasVote{parts.node};
    }
}

bool makes_sense(const Claim& claim, const sim::World& world) {
    return std::visit(MakesSense{world}, claim) && (!world.config.told || is_told_enough(claim, world));
}

bool is_true(const Claim& claim, const sim::World& world) {
    return std::visit(IsSo{world}, claim);
}

std::vector<Claim> false_claims(const std::optional<sim::Target>& about, const sim::World& world) {
    std::vector<Claim> claims;
    if (about) {
        std::visit(AboutThing{world, claims}, *about);
    } else {
        claims.emplace_back(HasLeader{});
        for (const sim::Client& client : world.clients)
            claims.emplace_back(IsAnswered{client.id});
        for (const sim::Server& server : world.servers) {
            const raft::Index last = sim::log_of(server).last_index();
            const bool newest = server.up && server.node.role == raft::Role::Leader && last > server.node.commit_index;
            if (newest) claims.emplace_back(Committed{server.node.id, last});
            claims.emplace_back(HasSteppedDown{server.node.id});
            claims.emplace_back(HasVote{server.node.id});
        }
        claims.emplace_back(SurvivesFailure{});
    }
    const auto either_way = [](const Claim& claim) {
        return std::holds_alternative<IsSafe>(claim) || std::holds_alternative<SurvivesFailure>(claim);
    };
    std::erase_if(claims, [&](const Claim& claim) {
        return !makes_sense(claim, world) || (!either_way(claim) && is_true(claim, world));
    });
    return claims;
}

} // namespace why
