#include "raft/why/answers/present_reasons.h"

#include <algorithm>
#include <array>
#include <initializer_list>
#include <tuple>
#include <utility>

#include "raft/core/client.h"
#include "raft/core/replication.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "raft/why/answers/lasting_obstacles.h"
#include "raft/why/answers/obstacles.h"
#include "raft/why/answers/reasons.h"
#include "raft/why/answers/trace_facts.h"
#include "raft/why/safety/failures.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/safety/voters.h"

namespace why::inline abi {
namespace {

using Kind = Statement::Kind;
using raft::NodeSet;
using raft::Role;
using raft::Rule;

// A visitor of Claim. Where quote() or an add_... function returns bool, it says whether it has found a reason.
struct AddPresentReasons {
    const history::Run& run;
    history::BranchTime position;
    const sim::World& world;
    const Answer& answer;
    std::vector<Statement> statements = {};
    sim::Capabilities known{world};

    const raft::Node& state(NodeId node) const { return world.servers[node].node; }
    const raft::Log& log(NodeId node) const { return sim::log_of(world.servers[node]); }
    bool leads(NodeId node) const { return world.servers[node].up && state(node).role == Role::Leader; }
    bool stores(NodeId node, const raft::Log& reference_log, raft::Index index) const {
        return sim::has_same_entry(log(node), reference_log, index);
    }

    NodeSet nodes_where(auto matches) const {
        NodeSet nodes;
        for (NodeId node = 0; node < world.node_count(); ++node) {
            if (matches(node)) nodes.insert(node);
        }
        return nodes;
    }

    // --- Parts that the questions share ---

    void add(const Statement& statement) { statements.push_back(statement); }

    // Adds the first statement of `source` that has one of these kinds, unless it is about a supposed timeout.
    bool quote(const Answer& source, std::initializer_list<Kind> kinds) {
        const auto end = std::ranges::find(source.statements, Kind::IfTimerFired, &Statement::kind);
        const auto found = std::find_if(source.statements.begin(), end, [&](const Statement& statement) {
            return std::ranges::count(kinds, statement.kind) > 0;
        });
        if (found == end) return false;
        add(*found);
        return true;
    }

    bool add_if_down(NodeId node) {
        if (is_running(world.servers[node])) return false;
        add({.kind = world.servers[node].up ? Kind::Paused : Kind::Stopped, .nodes = {node}});
        return true;
    }

    // Adds the faults that keep the node from reaching the others.
    void add_faults(NodeId node, NodeSet others) {
        add_if_down(node);
        for_each_node(others.without({node}), [&](NodeId other) {
            if (!add_if_down(other) && !are_linked(world, node, other))
                add({.kind = Kind::Disconnected, .node = node, .nodes = {other}});
        });
    }

    // Faults are no reason while a majority can be reached.
    void add_faults_against_majority(NodeId node, NodeSet counted, const raft::Configuration& configuration) {
        const bool can_reach_majority =
            is_running(world.servers[node]) &&
            configuration.quorum(reachable_from(world, node).union_with(counted)).is_reached();
        if (!can_reach_majority) add_faults(node, all_members(configuration).without(counted));
    }

    // Adds `lack`, which says what a node lacks, and why the leader does not send it. If the node would reject the
    // leader's term and nothing else is in the way, that rejection replaces `lack`.
    void add_lack(const Statement& lack) {
        const NodeId node = lack.node;
        const auto leader = newest_leader(world);
        const auto rejection = leader ? obstacle_to_entries(world, node, *leader) : std::nullopt;
        if (rejection && is_running(world.servers[*leader]) && reachable_from(world, *leader).contains(node))
            return add(*rejection);
        add(lack);
        if (leader) add_faults(*leader, {node});
        if (rejection) add(*rejection);
        if (!leader && known.knows_all_events()) add({.kind = Kind::NoLeader});
    }

    // A leader that lacks the committed entry at `index` of `reference_log` cannot tell the node that it is committed.
    bool add_if_leader_lacks(NodeId node, const raft::Log& reference_log, raft::Index index) {
        const auto leader = newest_leader(world);
        if (!leader || !known.knows_all_events() || state(node).commit_index >= index ||
            stores(*leader, reference_log, index))
            return false;
        add({.kind = Kind::LeaderLacksCommitted, .node = *leader, .term = state(*leader).current_term, .index = index});
        return true;
    }

    // Adds the tally if its nodes are not a majority, followed by the faults that keep a majority out of reach.
    bool add_if_too_few(Statement tally, const raft::Configuration& configuration) {
        if (set_quorum(tally, configuration, world.config.options)) return false;
        // The sentence says "only these nodes", so it normally lists non-members too. But a leader counts only the
        // copies of members, and need not be a member itself (thesis 4.2.2).
        Statement listed = tally;
        if (tally.kind == Kind::Copies) listed.nodes = tally.nodes.intersection_with(tally.members);
        add(listed);
        if (tally.node != raft::kNobody) add_faults_against_majority(tally.node, tally.nodes, configuration);
        return true;
    }

    // If a pending message matches, this says where it is.
    bool add_if_pending(auto matches) {
        const auto add_message = [&](const raft::Message& message, Kind request, Kind reply) {
            // A statement describes a reply by its request, so sender and receiver change places.
            const bool is_reply = message.to == raft::kClientSide;
            add({.kind = is_reply ? reply : request,
                 .node = is_reply ? message.to : message.from,
                 .nodes = {is_reply ? message.from : message.to},
                 .client = client_of(message),
                 .message = name_of(message.body)});
            return true;
        };
        for (const sim::InFlight* in_flight : world.network.in_flight()) {
            if (!matches(in_flight->message)) continue;
            if (!in_flight->lost) return add_message(in_flight->message, Kind::RequestInFlight, Kind::ReplyInFlight);
            return add_message(in_flight->message, in_flight->cut ? Kind::RequestCut : Kind::RequestLost,
                               Kind::ReplyLost);
        }
        for (const sim::DiskWrite& write : world.writes) {
            const auto held = std::ranges::find_if(write.held, matches, &sim::DiskWrite::HeldMessage::message);
            if (held == write.held.end()) continue;
            if (add_if_down(write.node)) return true;
            return add_message(held->message, Kind::RequestHeld, Kind::ReplyHeld);
        }
        return false;
    }

    // --- Elections ---

    bool campaigns(NodeId node) const { return state(node).role == Role::Candidate || is_pre_candidate(state(node)); }

    bool add_votes(NodeId node) {
        const raft::Node& candidate = state(node);
        const bool is_pre_vote = is_pre_candidate(candidate);
        if (!is_pre_vote && !known.knows(sim::Detail::Votes) && !known.knows(sim::Detail::VotedFor)) return false;
        return add_if_too_few({.kind = is_pre_vote ? Kind::PreVotes : Kind::Votes,
                               .node = node,
                               .nodes = is_pre_vote ? candidate.pre_votes.granted : votes_for(world, candidate),
                               .term = candidate.current_term},
                              candidate.configuration);
    }

    void add_if_log_is_behind(NodeId node) {
        const std::optional<Statement> behind = outdated_log(world, node);
        if (!behind) return;
        if (behind->kind == Kind::NewerLog) { // as the main reason, it is about one voter
            for_each_node(behind->nodes,
                          [&](NodeId voter) { add({.kind = Kind::NewerLog, .node = node, .nodes = {voter}}); });
        } else {
            add(*behind);
        }
        if (behind->kind == Kind::LogBehindReachable) add_faults(node, all_members(state(node).configuration));
    }

    void add_if_term_is_decided(NodeId node) {
        if (const auto decided = decided_term(run, position, world, node)) add(*decided);
    }

    // Says how the candidate's election stands. After a lasting obstacle, its present count of votes is beside the
    // point, but not a fault that would stop it as well.
    void add_campaign(NodeId node) {
        const raft::Node& candidate = state(node);
        if (statements.empty()) {
            add_votes(node);
        } else if (known.knows_configurations()) {
            add_faults_against_majority(node, candidate.votes_granted, candidate.configuration);
        }
    }

    // Returns whether the leader's timeout began its term. After Pre-Vote or a leadership transfer, the first candidate
    // need not have timed out first.
    bool timed_out_first(NodeId leader) const {
        const history::History& history = run.history(position.branch);
        const auto& marks = history.outline().marks();
        const auto first = std::ranges::find_if(marks, [&](const history::Mark& mark) {
            return mark.kind == history::Mark::Kind::NewTerm && mark.term == state(leader).current_term;
        });
        if (!known.knows_all_events() || first == marks.end() || first->node != leader) return false;
        return std::ranges::all_of(history.events(first->at, first->at), [&](const history::RecordedEvent& event) {
            return !event.record.is(raft::NodeEventKind::StartsElection) ||
                   (event.record.node == leader && event.record.rule == Rule::StartElectionOnTimeout);
        });
    }

    // Returns whether the node has stayed a follower since the previous leader's term, and has voted for the new
    // leader. Only then is its longer timeout the reason why it does not lead.
    bool has_only_waited(NodeId node, NodeId leader) const {
        const raft::Term term = state(leader).current_term;
        if (state(node).current_term != term || state(node).voted_for != leader) return false;
        const history::Outline& outline = run.history(position.branch).outline();
        raft::Term previous_leader_term = 0;
        for (const history::Mark& mark : outline.marks()) {
            if (mark.kind == history::Mark::Kind::Leader && mark.term < term)
                previous_leader_term = std::max(previous_leader_term, mark.term);
        }
        return std::ranges::none_of(outline.lane(node), [&](const history::RoleSpan& span) {
            return span.role != Role::Follower && previous_leader_term <= span.term && span.term < term;
        });
    }

    void operator()(const Leads& claim) {
        const raft::Node& node = state(claim.node);
        if (add_if_down(node.id)) return;
        if (!can_start_election(world, node.id)) return add({.kind = Kind::NoTimer, .nodes = {node.id}});
        const auto leader = present_leader(world);
        const bool has_leader = leader && state(*leader).current_term >= node.current_term && !is_pre_candidate(node);
        // A leader that reaches the node is about to bring its log up to date.
        if (!has_leader || !reachable_from(world, node.id).contains(*leader)) add_if_log_is_behind(node.id);
        if (has_leader) {
            const bool lost_by_timeout =
                statements.empty() && has_only_waited(node.id, *leader) && timed_out_first(*leader);
            add({.kind = lost_by_timeout ? Kind::TimedOutFirst : Kind::WonTerm,
                 .node = *leader,
                 .term = state(*leader).current_term});
            if (!are_linked(world, node.id, *leader))
                add({.kind = Kind::Disconnected, .node = node.id, .nodes = {*leader}});
            return;
        }
        quote(answer, {Kind::SlowVotes});
        add_if_term_is_decided(node.id);
        if (campaigns(node.id)) return add_campaign(node.id);
        if (statements.empty()) add({.kind = Kind::NotCandidate, .node = node.id});
    }

    void operator()(const HasLeader&) {
        const NodeSet running = nodes_where([&](NodeId node) { return is_running(world.servers[node]); });
        const bool is_stuck =
            world.config.options.is_correct_raft() && known.trusts_nodes() && failures_survived(world) < 0;
        if (is_stuck && add_if_too_few({.kind = Kind::FewRunning, .nodes = running}, deciding_members(world))) return;
        // The answer keeps to one candidate, so the one whose votes it goes on to count comes first. Of the others, the
        // most promising has the highest term and, within that term, the most votes.
        constexpr std::array kTallies{Kind::Votes, Kind::PreVotes};
        const auto tally = std::ranges::find_first_of(answer.statements, kTallies, {}, &Statement::kind);
        const NodeId quoted = tally == answer.statements.end() ? raft::kNobody : tally->node;
        const auto rank = [&](const sim::Server& server) {
            return std::tuple(is_running(server) && campaigns(server.node.id), server.node.id == quoted,
                              server.node.current_term, server.node.votes_granted.size());
        };
        const NodeId best = std::ranges::max_element(world.servers, {}, rank)->node.id;
        quote(answer, {Kind::SlowVotes});
        if (running.contains(best) && campaigns(best)) {
            // One node's log does not keep the others from winning, so here it comes after the term.
            add_if_term_is_decided(best);
            add_if_log_is_behind(best);
            add_campaign(best);
        } else if (!quote(answer, {Kind::LeaderStopped, Kind::LeaderPaused, Kind::NoKnownCandidate}) &&
                   statements.empty()) {
            add({.kind = Kind::NoCandidate});
        }
    }

    void operator()(const VotesFor& claim) {
        const raft::Node& voter = state(claim.node);
        if (const auto refusal = refusal_of(world, claim.node, claim.candidate)) return add(*refusal);
        if (add_if_down(voter.id)) return;
        if (!world.servers[claim.candidate].up) {
            add_if_down(claim.candidate);
            return;
        }
        const auto add_fact = [&](Kind kind) {
            add({.kind = kind,
                 .node = claim.candidate,
                 .nodes = {voter.id},
                 .peer = voter.voted_for,
                 .term = voter.current_term});
        };
        const auto request = vote_request_of(world, claim.candidate);
        if (!request) return add({.kind = Kind::NotCandidate, .node = claim.candidate});
        if (const auto obstacle = obstacle_to_vote(world, voter.id, claim.candidate, *request)) return add(*obstacle);
        if (!known.knows_all_events()) return;
        const auto is_request = [&](const raft::Message& message) {
            return message.from == claim.candidate && message.to == voter.id && message.term == request->term &&
                   std::holds_alternative<raft::RequestVote>(message.body);
        };
        if (add_if_pending(is_request)) return;
        if (!state(claim.candidate).configuration.contains(voter.id)) return add_fact(Kind::NotMember);
        const sim::RecentVoteRequest& heard = world.servers[voter.id].recent.vote_requests[claim.candidate];
        const bool was_ignored_or_refused = heard.term == request->term && (!heard.answered || heard.refused_by);
        if (was_ignored_or_refused) {
            return add({.kind = Kind::Refused,
                        .node = claim.candidate,
                        .nodes = {voter.id},
                        .message = "RequestVote",
                        .judgement = {.rule = heard.refused_by.value_or(Rule::DisregardCandidates)}});
        }
        add_fact(link_works(world, claim.candidate, voter.id) ? Kind::NotAsked : Kind::Disconnected);
    }

    void operator()(const HasSteppedDown& claim) {
        if (add_if_down(claim.node)) return;
        const auto term_of = [](const sim::Server& server) { return server.node.current_term; };
        add({.kind = Kind::TermNotAdopted,
             .node = claim.node,
             .term = term_of(*std::ranges::max_element(world.servers, {}, term_of))});
        add_faults(claim.node, nodes_where([&](NodeId other) {
                       return state(other).current_term > state(claim.node).current_term;
                   }));
    }

    // --- Entries ---

    bool add_if_too_few_counted(const raft::Node& leader, raft::Index index) {
        const NodeSet counted = nodes_where([&](NodeId node) { return leader.match_index[node] >= index; });
        if (!known.knows_all_events()) return false;
        return add_if_too_few(
            {.kind = Kind::Copies, .node = leader.id, .nodes = counted, .term = leader.current_term, .index = index},
            leader.configuration);
    }

    // Says what the leader waits for, if no number of copies of this entry would let it commit it.
    bool add_if_copies_are_useless(NodeId id, raft::Index index) {
        const raft::Node& leader = state(id);
        if (const auto mistake = obstacle_to_commit(world, id)) {
            add(*mistake);
            return true;
        }
        const raft::Term term = leader.log.term_at(index);
        if (term >= leader.current_term || raft::commits_by_counting(leader, index)) return false;
        raft::Index own = index; // advances to the first entry of the leader's own term
        while (own <= leader.log.last_index() && leader.log.term_at(own) != leader.current_term)
            ++own;
        if (own > leader.log.last_index()) {
            add({.kind = Kind::OldTerm, .node = id, .term = term, .index = index});
        } else {
            add({.kind = Kind::OldTermWith, .node = id, .term = term, .index = own});
            add_if_too_few_counted(leader, own);
        }
        return true;
    }

    // Says why a leader that stores the entry has not committed it.
    bool add_count(NodeId id, raft::Index index) {
        return add_if_down(id) || add_if_copies_are_useless(id, index) || add_if_too_few_counted(state(id), index);
    }

    // Adds the disabled rule if the node knows that the entry is committed, but does not apply entries.
    bool add_if_never_applied(const raft::Node& node, raft::Index index) {
        if (node.commit_index < index || !node.options.disabled_rules.contains(Rule::ApplyWhatIsCommitted))
            return false;
        add({.kind = Kind::RuleDisabled, .nodes = {node.id}, .judgement = {.rule = Rule::ApplyWhatIsCommitted}});
        return true;
    }

    // Returns kNobody if none of the nodes leads.
    NodeId newest_leader_among(NodeSet nodes) const {
        NodeId newest = raft::kNobody;
        for_each_node(nodes, [&](NodeId node) {
            if (!leads(node)) return;
            if (newest == raft::kNobody || state(node).current_term > state(newest).current_term) newest = node;
        });
        return newest;
    }

    // `client` is set if the question is about its request.
    void add_uncommitted(NodeId node, raft::Index index, raft::ClientId client = 0) {
        const sim::EntryId entry{index, log(node).term_at(index)};
        const NodeSet holders = nodes_where([&](NodeId other) { return stores(other, log(node), index); });
        const NodeId leader = newest_leader_among(holders);
        // "Never committed" is the main reason only once no leader is trying to commit the entry.
        if (leader == raft::kNobody && quote(answer, {Kind::NeverCommitted})) return;
        if (leader != raft::kNobody && add_if_copies_are_useless(leader, index)) return;
        // Only a leader that stores the entry counts its copies.
        if (leader == raft::kNobody && known.knows_all_events()) {
            const auto other = sim::current_leader(world);
            if (!other) return add({.kind = Kind::NoLeader});
            return add({.kind = Kind::LeaderLacks, .node = *other, .term = state(*other).current_term, .index = index});
        }
        const auto is_unknown = [&](NodeId other) {
            return !known.knows_log(other) || (index <= log(other).last_index() && log(other).term_at(index) == 0);
        };
        const Statement copies{.kind = Kind::FewCopies,
                               .node = leader,
                               .nodes = holders,
                               .client = client,
                               .term = entry.term,
                               .index = index};
        const raft::Configuration configuration =
            leader == raft::kNobody ? sim::configuration_of(world) : state(leader).configuration;
        const bool needs_real_copies = !world.config.options.broken_rules().contains(Rule::CommitOnlyOnMajority);
        if (nodes_where(is_unknown).empty() && needs_real_copies && add_if_too_few(copies, configuration)) return;
        if (leader == raft::kNobody || add_count(leader, index) || !known.knows_all_events()) return;
        add({.kind = Kind::CommitNotHeard, .node = leader, .index = state(leader).commit_index});
    }

    void add_commit_unknown(NodeId node, raft::Index index, raft::ClientId client = 0) {
        if (!is_true(Committed{node, index}, world)) return add_uncommitted(node, index, client);
        if (add_if_down(node) || (leads(node) && add_count(node, index))) return;
        if (!add_if_leader_lacks(node, log(node), index))
            add_lack({.kind = Kind::CommitNotHeard, .node = node, .index = state(node).commit_index});
    }

    void operator()(const Committed& claim) { add_uncommitted(claim.node, claim.index); }
    void operator()(const KnowsCommitted& claim) { add_commit_unknown(claim.node, claim.index); }

    void operator()(const IsUpToDate& claim) {
        if (add_if_down(claim.node)) return;
        const raft::Index index = world.committed.index;
        if (add_if_never_applied(state(claim.node), index)) return;
        const raft::Log* committed = sim::Commitments(world).log();
        if (committed != nullptr && add_if_leader_lacks(claim.node, *committed, index)) return;
        const bool has_it = committed != nullptr ? stores(claim.node, *committed, index)
                                                 : sim::contains_entry(log(claim.node), world.committed);
        add_lack({.kind = has_it ? Kind::NotApplied : Kind::LacksCommitted, .node = claim.node, .index = index});
    }

    void operator()(const HasLeadersLog&) {
        constexpr std::array kDifferences{Kind::LacksEntries, Kind::ConflictingEntries, Kind::ExtraEntries};
        const auto difference = std::ranges::find_first_of(answer.statements, kDifferences, {}, &Statement::kind);
        if (difference != answer.statements.end()) add_lack(*difference);
    }

    // `answer` may quote why the leader postpones the change in the future. To get the present reason, this asks again
    // with a limit of 0 future events.
    void operator()(const HasVote& claim) {
        const NodeId leader = *present_leader(world);
        if (add_if_down(leader)) return;
        if (!quote(answer_to(run, position, claim, 0), {Kind::ChangeWaits}))
            add({.kind = Kind::NotMember, .node = leader, .nodes = {claim.node}});
        add_faults(leader, {claim.node});
    }

    // --- Clients and messages ---

    // Says what the request waits for, if the node has accepted it.
    bool add_if_accepted(const raft::Node& node, const sim::Client& client) {
        const auto is_same_request = [&](const auto& waiting) {
            return waiting.client == client.id && waiting.request == client.request;
        };
        const auto pending = std::ranges::find_if(node.pending_requests, is_same_request);
        const bool has_unapplied_entry = pending != node.pending_requests.end() && node.last_applied < pending->index &&
                                         pending->index <= node.log.last_index() &&
                                         is_same_request(node.log.at(pending->index));
        if (has_unapplied_entry) {
            if (!add_if_never_applied(node, pending->index)) add_commit_unknown(node.id, pending->index, client.id);
            return true;
        }
        const auto read = std::ranges::find_if(node.reads.waiting, is_same_request);
        if (read == node.reads.waiting.end()) return false;
        if (committed_term(node) != node.current_term) {
            add({.kind = Kind::ReadNeedsOwnTerm, .node = node.id, .term = node.current_term});
            return true;
        }
        return add_if_too_few({.kind = Kind::Confirmations,
                               .node = node.id,
                               .nodes = raft::nodes_that_confirmed(node, read->round),
                               .client = client.id},
                              node.configuration);
    }

    void operator()(const IsAnswered& claim) {
        const sim::Client& client = *sim::find_client(world, claim.client);
        if (client.state != sim::Client::State::Waiting) {
            if (quote(answer, {Kind::EntryRemoved})) return;
            return add({.kind = Kind::GaveUp, .client = client.id, .time = client.ended});
        }
        const auto is_reply = [&](const raft::Message& message) {
            const auto* reply = std::get_if<raft::ClientReply>(&message.body);
            return reply != nullptr && reply->client == client.id && reply->request == client.request;
        };
        const auto is_request = [&](const raft::Message& message) {
            const auto* request = std::get_if<raft::ClientRequest>(&message.body);
            return request != nullptr && request->client == client.id && request->request == client.request;
        };
        if (add_if_pending(is_reply) || add_if_down(client.target) || add_if_accepted(state(client.target), client))
            return;
        if (!sim::current_leader(world)) return add({.kind = Kind::NoLeader});
        if (!add_if_pending(is_request)) add({.kind = Kind::NothingInFlight, .client = client.id});
    }

    void operator()(const Arrives& claim) {
        add_if_pending(
            [&](const raft::Message& message) { return &message == &world.network.find(claim.message)->message; });
    }

    void operator()(const IsSafe&) {}
    void operator()(const SurvivesFailure&) {}
};

// Returns whether the reason is a delay that ends by itself in a correct cluster.
bool is_temporary(const Statement& reason) {
    constexpr std::array kTemporary{Kind::Copies,         Kind::FewCopies,  Kind::OldTermWith, Kind::CommitNotHeard,
                                    Kind::LacksCommitted, Kind::NotApplied, Kind::NoCandidate};
    return std::ranges::count(kTemporary, reason.kind) > 0;
}

// If the answer says that waiting does not help and blames a flaw first, returns the statement about that flaw.
const Statement* lasting_flaw(const Answer& answer) {
    const std::vector<Statement>& statements = answer.statements;
    if (statements.size() < 2 || statements[0].kind != Kind::NotReached) return nullptr;
    const bool is_flaw = statements[1].kind == Kind::RuleDisabled || statements[1].kind == Kind::MakesMistake;
    return is_flaw ? &statements[1] : nullptr;
}

} // namespace

std::vector<Statement> present_reasons(const history::Run& run, history::BranchTime position, const sim::World& world,
                                       const Claim& claim, const Answer& answer) {
    AddPresentReasons add{run, position, world, answer};
    std::visit(add, claim);
    // A lasting flaw replaces reasons that would wrongly suggest that waiting helps.
    const Statement* flaw = lasting_flaw(answer);
    if (flaw != nullptr && !add.statements.empty() && std::ranges::all_of(add.statements, is_temporary)) return {*flaw};
    return std::move(add.statements);
}

} // namespace why::inline abi
