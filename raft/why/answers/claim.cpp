#include "raft/why/answers/claim.h"

#include <algorithm>

#include "raft/check/durability.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/trace_facts.h"
#include "raft/why/safety/failures.h"
#include "raft/why/safety/present_leader.h"

namespace why::inline abi {
namespace {

// Returns whether a reply that grants the candidate's present request may still reach it.
bool is_vote_pending(const sim::World& world, const raft::Node& candidate, NodeId voter) {
    return std::ranges::any_of(sim::pending_messages(world), [&](const raft::Message* message) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message->body);
        return reply != nullptr && reply->vote_granted && message->from == voter && message->to == candidate.id &&
               message->term == candidate.current_term;
    });
}

struct IsApplicable {
    const sim::World& world;

    bool is_node(NodeId node) const { return node < world.servers.size(); }
    bool has_entry(NodeId node, raft::Index index) const {
        return is_node(node) && index >= 1 && index <= sim::log_of(world.servers[node]).last_index();
    }

    bool operator()(const Committed& claim) const { return has_entry(claim.node, claim.index); }
    bool operator()(const KnowsCommitted& claim) const { return has_entry(claim.node, claim.index); }
    bool operator()(const Leads& claim) const { return is_node(claim.node); }
    bool operator()(const HasLeader&) const { return true; }
    bool operator()(const VotesFor& claim) const {
        return is_node(claim.node) && is_node(claim.candidate) && claim.node != claim.candidate;
    }
    bool operator()(const HasLeadersLog& claim) const {
        // A leader whose term has ended does not count, and neither of two leaders of one term is "the leader".
        const auto leader = is_node(claim.node) ? present_leader(world) : std::nullopt;
        return leader && std::ranges::none_of(world.servers, [&](const sim::Server& other) {
                   return other.node.id != *leader && other.up && other.node.role == raft::Role::Leader &&
                          other.node.current_term == world.servers[*leader].node.current_term;
               });
    }
    // A stopped node has not applied anything.
    bool operator()(const IsUpToDate& claim) const { return is_node(claim.node) && world.servers[claim.node].up; }
    bool operator()(const IsAnswered& claim) const {
        const sim::Client* client = sim::find_client(world, claim.client);
        return client != nullptr && client->request > 0;
    }
    bool operator()(const Arrives& claim) const { return world.network.find(claim.message) != nullptr; }
    // With a rule disabled no entry is ever safe, so the question does not apply.
    bool operator()(const IsSafe& claim) const {
        return has_entry(claim.node, claim.index) && world.config.options.is_correct_raft();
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
        return replicates_to(node, claim.node);
    }
    // With a rule disabled, a majority may be neither necessary nor sufficient.
    bool operator()(const SurvivesFailure&) const { return world.config.options.is_correct_raft(); }
};

struct IsTrue {
    const sim::World& world;

    const sim::Server& server(NodeId node) const { return world.servers[node]; }

    bool operator()(const Committed& claim) const {
        return sim::Commitments(world).status_of(claim.node, claim.index) != sim::Commitment::NotCommitted;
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
        // If a trace reports nothing about the candidate, only the voter's state is known. The voter can be in a later
        // term than its candidate if the candidate's disk has lost that term.
        const bool in_its_term =
            voter.current_term >= candidate.current_term || !sim::Capabilities(world).knows_state(claim.candidate);
        if (voter.voted_for == claim.candidate && in_its_term) return true;
        // The voter may have moved on to a later term or stopped, but its earlier reply still counts.
        const bool is_candidate_or_leader = server(claim.candidate).up && candidate.role != raft::Role::Follower;
        const sim::RecentVoteRequest& request = server(claim.node).recent.vote_requests[candidate.id];
        const bool is_granted = request.term == candidate.current_term && request.answered && !request.refused_by;
        // A node whose disk has lost its term can hold a second election in that term, where the old reply does not
        // count.
        const bool may_lose_term = !world.config.options.undermined_rules.empty() ||
                                   world.config.options.mistakes.has(raft::MistakeInfo::WritesNoTerm);
        if (is_candidate_or_leader && is_granted && !may_lose_term) return true;
        // Finally, the candidate may have counted the vote, or it may be on its way. The count proves nothing if a flaw
        // lets it include votes of other terms.
        const bool only_current_votes =
            !world.config.options.broken_rules().contains(raft::Rule::CountOnlyCurrentVotes);
        const bool leads = candidate.role == raft::Role::Leader;
        const raft::NodeSet counted = leads ? server(claim.candidate).recent.election.granted : candidate.votes_granted;
        return is_candidate_or_leader &&
               ((only_current_votes && counted.contains(claim.node)) || is_vote_pending(world, candidate, claim.node));
    }
    bool operator()(const HasLeadersLog& claim) const {
        const auto leader = newest_leader(world);
        if (!leader) return false;
        const raft::Log& node_log = sim::log_of(server(claim.node));
        const raft::Log& leader_log = server(*leader).node.log;
        const bool same_end =
            node_log.last_index() == leader_log.last_index() && node_log.last_term() == leader_log.last_term();
        // With all rules enabled, logs with the same last entry are equal (§5.3, Log Matching).
        return world.config.options.is_correct_raft() ? same_end : node_log == leader_log;
    }
    bool operator()(const IsUpToDate& claim) const {
        if (!server(claim.node).up) return false;
        const raft::Node& node = server(claim.node).node;
        if (node.last_applied >= world.committed.index) return true;
        // The entries left to apply may change nothing: a GET, or a request that has already taken effect. So compare
        // with the value after all committed entries, starting from the node that has applied the most.
        const auto most_applied = std::ranges::max_element(world.servers, {}, [](const sim::Server& other) {
            return other.up ? other.node.last_applied : raft::Index{0};
        });
        if (most_applied->node.last_applied >= world.committed.index)
            return node.machine.value == most_applied->node.machine.value;
        const raft::Log* log = sim::Commitments(world).log();
        if (log == nullptr) return false;
        raft::StateMachine machine = most_applied->node.machine;
        for (raft::Index index = most_applied->node.last_applied + 1; index <= world.committed.index; ++index)
            raft::apply(machine, log->at(index));
        return node.machine.value == machine.value;
    }
    bool operator()(const IsAnswered& claim) const {
        return sim::find_client(world, claim.client)->state == sim::Client::State::Done;
    }
    // An applicable claim refers to a message that is still in flight.
    bool operator()(const Arrives&) const { return false; }
    bool operator()(const IsSafe& claim) const {
        return check::threats_to(world, {claim.index, sim::log_of(server(claim.node)).term_at(claim.index)}).empty();
    }
    bool operator()(const HasSteppedDown& claim) const {
        return !server(claim.node).up || server(claim.node).node.role != raft::Role::Leader;
    }
    bool operator()(const SurvivesFailure&) const { return failures_survived(world) > 0; }
    bool operator()(const HasVote& claim) const {
        return server(*present_leader(world)).node.configuration.contains(claim.node);
    }
};

// Lists the possible claims about a target. false_claims() filters them afterwards.
struct CollectClaims {
    const sim::World& world;
    std::vector<Claim>& claims;

    void operator()(const sim::NodeTarget& target) const {
        const Claim stepped_down = HasSteppedDown{target.node};
        if (is_applicable(stepped_down, world)) claims.push_back(stepped_down);
        claims.emplace_back(HasVote{target.node});
        const Claim leads = Leads{target.node};
        claims.push_back(leads);
        if (is_applicable(leads, world) && !is_true(leads, world)) claims.emplace_back(HasLeadersLog{target.node});
        claims.emplace_back(IsUpToDate{target.node});
        for (const sim::Server& other : world.servers) {
            if (other.up && other.node.role == raft::Role::Candidate && other.node.id != target.node) {
                claims.emplace_back(VotesFor{target.node, other.node.id});
            }
        }
    }
    void operator()(const sim::EntryTarget& target) const {
        const Claim committed = Committed{target.node, target.index};
        claims.push_back(committed);
        const Claim known = KnowsCommitted{target.node, target.index};
        if (is_applicable(known, world) && is_true(committed, world)) {
            claims.push_back(known);
        } else {
            claims.emplace_back(IsSafe{target.node, target.index});
        }
    }
    void operator()(const sim::ClientTarget& target) const { claims.emplace_back(IsAnswered{target.client}); }
    void operator()(const sim::MessageTarget& target) const { claims.emplace_back(Arrives{target.message}); }
    void operator()(const sim::LinkTarget&) const {}
    void operator()(const sim::TimeTarget&) const {}
};

} // namespace

Claim make_claim(std::size_t kind_index, const ClaimParts& parts) {
    static_assert(kClaimNames.size() == 13, "a new claim needs a case here");
    switch (kind_index) {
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

bool is_applicable(const Claim& claim, const sim::World& world) {
    return std::visit(IsApplicable{world}, claim) && is_reported(claim, world);
}

bool is_true(const Claim& claim, const sim::World& world) {
    return std::visit(IsTrue{world}, claim);
}

std::vector<Claim> false_claims(const std::optional<sim::Target>& subject, const sim::World& world) {
    std::vector<Claim> claims;
    if (subject) {
        std::visit(CollectClaims{world, claims}, *subject);
    } else {
        claims.emplace_back(HasLeader{});
        for (const sim::Client& client : world.clients)
            claims.emplace_back(IsAnswered{client.id});
        for (const sim::Server& server : world.servers) {
            const raft::Index last = sim::log_of(server).last_index();
            const bool has_uncommitted =
                server.up && server.node.role == raft::Role::Leader && last > server.node.commit_index;
            if (has_uncommitted) claims.emplace_back(Committed{server.node.id, last});
            claims.emplace_back(HasSteppedDown{server.node.id});
            claims.emplace_back(HasVote{server.node.id});
        }
        claims.emplace_back(SurvivesFailure{});
    }
    const auto is_always_offered = [](const Claim& claim) {
        return std::holds_alternative<IsSafe>(claim) || std::holds_alternative<SurvivesFailure>(claim);
    };
    std::erase_if(claims, [&](const Claim& claim) {
        return !is_applicable(claim, world) || (!is_always_offered(claim) && is_true(claim, world));
    });
    return claims;
}

} // namespace why::inline abi
