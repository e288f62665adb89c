#include "raft/core/election.h"

#include <optional>
#include <tuple>
#include <utility>

#include "raft/core/client.h"
#include "raft/core/replication.h"

namespace raft::inline abi {
namespace {

// --- Terms and votes ---

// Enters a role, and clears the volatile state of candidates and leaders.
void reset(Node& node, Role role, NodeId leader) {
    node.role = role;
    node.leader = leader;
    node.votes_granted = {};
    node.votes_refused = {};
    node.repeated_votes = 0;
    node.pre_votes = {};
    node.next_index = {};
    node.match_index = {};
    node.recently_active = {};
    node.heartbeats_since_check = 0;
    node.target_members = {};
    node.use_joint_consensus = false;
    node.heartbeats_per_round = 0;
    node.catching_up.clear();
    node.silence = {};
    node.transfer = {};
    node.reads = {};
    node.outgoing_snapshots.clear();
}

void become_leader(Node& node, Effects& out) {
    // The log is on disk if the node's vote for itself is, because the vote was written later.
    const bool log_is_on_disk = !node.options.slow_disk || node.votes_granted.contains(node.id);
    reset(node, Role::Leader, node.id);
    const Index last = node.log.last_index();
    for (NodeId peer = 0; peer < node.options.nodes; ++peer)
        node.next_index[peer] = last + 1;
    node.match_index[node.id] = log_is_on_disk ? last : 0;
    out.emit(NodeEventKind::BecomesLeader, node.current_term);
    if (node.options.extensions.contains(Rule::BeginTermWithNoOp)) append_no_op(node, out);

    // Upon election: a heartbeat to each server, to prevent new elections (§5.2).
    out.arm(Timer::Heartbeat);
    send_append_entries_to_all(node, out);
}

void become_leader_if_elected(Node& node, Effects& out) {
    const Quorum votes = node.configuration.quorum(node.votes_granted);
    if (out.judge(Rule::LeadWithMajority, votes.is_reached(),
                  {{Fact::Votes, votes.agreeing}, majority_fact(node, votes)}, votes.agreeing_nodes) ||
        errs(node, Mistake::CountsVotesNotVoters, votes.agreeing + node.repeated_votes >= votes.needed, out) ||
        errs(node, Mistake::HalfIsMajority, votes.is_half(), out)) {
        become_leader(node, out);
    }
}

// RequestVote step 1: the candidate's term must not be behind.
bool is_term_up_to_date(const Node& node, const Message& message, Effects& out) {
    return out.judge(Rule::VoteOnlyInCurrentTerm, message.term >= node.current_term,
                     {{Fact::MessageTerm, message.term}, {Fact::CurrentTerm, node.current_term}});
}

// Compares two logs in the wrong way of Mistake::LengthBeforeTerm.
bool wins_by_length(LogPosition candidate, LogPosition own) {
    return std::tie(candidate.index, candidate.term) >= std::tie(own.index, own.term);
}

// RequestVote step 2: the candidate's log must not be behind (§5.4.1).
bool is_log_up_to_date(const Node& node, const RequestVote& request, Effects& out) {
    const LogPosition candidate{request.last_log_term, request.last_log_index};
    const LogPosition own = node.log.last_position();
    const bool is_up_to_date = out.judge(Rule::VoteOnlyIfUpToDate, candidate >= own,
                                         {{Fact::CandidateTerm, candidate.term},
                                          {Fact::CandidateIndex, candidate.index},
                                          {Fact::LastTerm, own.term},
                                          {Fact::LastIndex, own.index}});
    const bool is_longer = wins_by_length(candidate, own);
    if (errs(node, Mistake::LengthBeforeTerm, is_longer != is_up_to_date, out)) return is_longer;
    return is_up_to_date;
}

// Call this after the event of a refusal. If the candidate's log is outdated as well, it records that in the event.
void report_outdated_log(const Node& node, LogPosition candidate, Effects& out) {
    if (out.trace_level() == TraceLevel::Off || out.events.back().reason.rule == Rule::VoteOnlyIfUpToDate) return;
    const LogPosition own = node.log.last_position();
    const bool overlooks_it = node.options.disabled_rules.contains(Rule::VoteOnlyIfUpToDate) ||
                              (makes(node, Mistake::LengthBeforeTerm) && wins_by_length(candidate, own));
    if (candidate < own && !overlooks_it) out.add_lasting_obstacle(Rule::VoteOnlyIfUpToDate);
}

// Returns the term of the node's vote, for an explanation. With Mistake::VoteNotCleared the vote may be from any term,
// so the fact is empty.
FactValue term_of_vote(const Node& node) {
    const bool is_unknown = makes(node, Mistake::VoteNotCleared) && node.voted_for != kNobody;
    return is_unknown ? FactValue() : FactValue(Fact::CurrentTerm, node.current_term);
}

// Returns whether a mistake makes the node count a reply that does not belong to an election that it is running.
bool counts_by_mistake(const Node& node, const RequestVoteReply& reply, Effects& out) {
    const bool has_stepped_down = node.role == Role::Follower && !node.votes_granted.empty();
    return errs(node, Mistake::CountsVotesAsFollower, has_stepped_down && reply.vote_granted, out) ||
           errs(node, Mistake::ReplyTermIgnored, Rule::CountOnlyCurrentVotes, node.role == Role::Candidate, out);
}

// Returns the rule that forbids the vote, or nullopt if the vote is granted.
std::optional<Rule> reason_to_refuse(const Node& node, const Message& message, const RequestVote& request,
                                     Effects& out) {
    if (!is_term_up_to_date(node, message, out)) return Rule::VoteOnlyInCurrentTerm;
    if (!out.judge(Rule::VoteOncePerTerm, node.voted_for == kNobody || node.voted_for == message.from,
                   {{Fact::VotedFor, node.voted_for}, {Fact::Candidate, message.from}, term_of_vote(node)})) {
        return Rule::VoteOncePerTerm;
    }
    if (!is_log_up_to_date(node, request, out)) return Rule::VoteOnlyIfUpToDate;
    return std::nullopt;
}

} // namespace

void start_election(Node& node, Effects& out, bool leadership_transfer) {
    reset(node, Role::Candidate, kNobody);
    ++node.current_term;
    node.voted_for = node.id;
    out.persist = true;
    out.arm(Timer::Election);
    out.emit(NodeEventKind::StartsElection, node.current_term);

    for (NodeId peer = 0; peer < node.options.nodes; ++peer) {
        if (peer == node.id || !node.configuration.contains(peer)) continue;
        out.send(node.id, peer, node.current_term,
                 RequestVote{node.log.last_index(), node.log.last_term(), leadership_transfer});
    }
    if (!node.options.slow_disk) count_own_vote(node, out);
}

void count_own_vote(Node& node, Effects& out) {
    if (node.votes_granted.contains(node.id)) return;
    node.votes_granted.insert(node.id);
    become_leader_if_elected(node, out);
}

void handle(Node& node, const Message& message, const RequestVote& request, Effects& out) {
    const std::optional<Rule> refused_by = reason_to_refuse(node, message, request, out);
    const bool granted = !refused_by;
    if (granted) {
        out.emit_vote_granted(node.current_term, message.from, node.voted_for == message.from);
        node.voted_for = message.from;
        out.persist = true;
        if (node.role != Role::Leader) out.arm(Timer::Election);
    } else {
        if (errs(node, Mistake::RequestVoteResetsTimer, node.role != Role::Leader && !out.arm_timer, out))
            out.arm(Timer::Election);
        out.emit(NodeEventKind::RefusesVote, node.current_term, message.from);
        report_outdated_log(node, {request.last_log_term, request.last_log_index}, out);
    }
    out.send(node.id, message.from, node.current_term, RequestVoteReply{granted, refused_by});
}

void handle(Node& node, const Message& message, const RequestVoteReply& reply, Effects& out) {
    // A voter that refuses a request from an earlier term replies with its own term, which may by now equal the
    // candidate's. That refusal belongs to a past election, and the voter may still vote for the candidate in this one.
    const bool from_earlier_election = node.role == Role::Candidate && message.term == node.current_term &&
                                       reply.refused_by == Rule::VoteOnlyInCurrentTerm;
    if (from_earlier_election && !out.judge(Rule::CountOnlyCurrentVotes, false,
                                            {{Fact::MessageTerm, message.term}, {Fact::Candidate, node.id}})) {
        return out.emit(NodeEventKind::IgnoresStaleReply, node.current_term, message.from);
    }
    if (!out.judge(Rule::CountOnlyCurrentVotes, node.role == Role::Candidate && message.term == node.current_term,
                   {{Fact::MessageTerm, message.term}, {Fact::CurrentTerm, node.current_term}}) &&
        !counts_by_mistake(node, reply, out)) {
        const bool late = message.term == node.current_term;
        return out.emit(late ? NodeEventKind::IgnoresLateVote : NodeEventKind::IgnoresStaleReply, node.current_term,
                        message.from);
    }
    NodeSet& votes = reply.vote_granted ? node.votes_granted : node.votes_refused;
    if (votes.contains(message.from)) { // a duplicated message
        if (!errs(node, Mistake::CountsVotesNotVoters, reply.vote_granted && node.role == Role::Candidate, out)) return;
        ++node.repeated_votes;
    }
    votes.insert(message.from);
    out.emit_vote(reply.vote_granted ? NodeEventKind::CountsVote : NodeEventKind::CountsRefusal, node.current_term,
                  message.from, reply.refused_by);
    if (node.role != Role::Leader) become_leader_if_elected(node, out);
}

bool adopt_higher_term(Node& node, const Message& message, Effects& out) {
    if (!out.judge(Rule::StepDownOnHigherTerm, message.term > node.current_term,
                   {{Fact::MessageTerm, message.term}, {Fact::CurrentTerm, node.current_term}})) {
        return false;
    }
    if (errs(node, Mistake::ReplyTermIgnored, is_reply(message.body), out)) {
        out.emit(NodeEventKind::IgnoresRule, node.current_term);
        return false;
    }
    node.current_term = message.term;
    // With VoteNotCleared, the node always keeps its old vote. errs() is called only to report that, if the vote can
    // make the node refuse a candidate.
    const bool vote_matters = node.voted_for != kNobody && !node.options.disabled_rules.contains(Rule::VoteOncePerTerm);
    errs(node, Mistake::VoteNotCleared, Rule::VoteOncePerTerm, vote_matters, out);
    if (!makes(node, Mistake::VoteNotCleared)) node.voted_for = kNobody;
    node.pre_votes = {};
    out.persist = true;
    out.emit(NodeEventKind::AdoptsTerm, node.current_term, message.from);
    become_follower(node, kNobody, out);
    return true;
}

void become_follower(Node& node, NodeId leader, Effects& out) {
    node.leader = leader;
    if (node.role == Role::Follower) return;

    out.emit(NodeEventKind::StepsDown, node.current_term, leader);
    // A candidate's election timer keeps running; a leader did not have one.
    if (node.role == Role::Leader) out.arm(Timer::Election);
    refuse_reads(node, out);
    const NodeSet votes = node.votes_granted;
    reset(node, Role::Follower, leader);
    // Keeping the votes breaks no rule until the node counts another one.
    if (makes(node, Mistake::CountsVotesAsFollower)) node.votes_granted = votes;
}

// --- Extensions ---

namespace {

// Returns whether the node started an election.
bool campaign_if_pre_vote_won(Node& node, NodeSet granted, Effects& out) {
    const Quorum votes = node.configuration.quorum(granted);
    const bool won = out.judge(
        Rule::PreVote, votes.is_reached(),
        {{Fact::PreVotes, votes.agreeing}, majority_fact(node, votes), {Fact::CurrentTerm, node.current_term}},
        votes.agreeing_nodes);
    if (won) start_election(node, out);
    return won;
}

// Returns the rule that would forbid the vote, or nullopt if the node would grant it.
std::optional<Rule> reason_to_refuse_pre_vote(const Node& node, const Received& event, const RequestPreVote& request,
                                              Effects& out) {
    if (!is_term_up_to_date(node, event.message, out)) return Rule::VoteOnlyInCurrentTerm;
    if (disregards_candidate(node, event, out)) return Rule::DisregardCandidates;
    if (!is_log_up_to_date(node, {.last_log_index = request.last_log_index, .last_log_term = request.last_log_term},
                           out))
        return Rule::VoteOnlyIfUpToDate;
    return std::nullopt;
}

} // namespace

void start_pre_vote(Node& node, Effects& out) {
    if (campaign_if_pre_vote_won(node, {node.id}, out)) return;
    become_follower(node, kNobody, out); // a candidate gives up its failed election
    node.pre_votes = {.granted = {node.id}};
    out.emit(NodeEventKind::RequestsPreVotes, node.current_term);
    for (NodeId peer = 0; peer < node.options.nodes; ++peer) {
        if (peer == node.id || !node.configuration.contains(peer)) continue;
        out.send(node.id, peer, node.current_term, RequestPreVote{node.log.last_index(), node.log.last_term()});
    }
}

void answer_pre_vote(const Node& node, const Received& event, const RequestPreVote& request, Effects& out) {
    const Message& message = event.message;
    const std::optional<Rule> refused_by = reason_to_refuse_pre_vote(node, event, request, out);
    out.emit(refused_by ? NodeEventKind::RefusesPreVote : NodeEventKind::GrantsPreVote, node.current_term,
             message.from);
    if (refused_by) report_outdated_log(node, {request.last_log_term, request.last_log_index}, out);
    // The reply carries this node's term, so that a requester with an older term adopts it. Otherwise the requester
    // could ask for pre-votes forever.
    out.send(node.id, message.from, node.current_term,
             RequestPreVoteReply{.vote_granted = !refused_by, .refused_by = refused_by, .request_term = message.term});
}

void handle(Node& node, const Message& message, const RequestPreVoteReply& reply, Effects& out) {
    const bool is_current = is_pre_candidate(node) && reply.request_term == node.current_term;
    NodeSet& votes = reply.vote_granted ? node.pre_votes.granted : node.pre_votes.refused;
    out.report(Rule::CountOnlyCurrentVotes, is_current,
               {{Fact::MessageTerm, reply.request_term}, {Fact::CurrentTerm, node.current_term}});
    if (!is_current) return out.refuse();
    if (votes.contains(message.from)) return; // a duplicated message
    votes.insert(message.from);
    out.emit_vote(reply.vote_granted ? NodeEventKind::CountsPreVote : NodeEventKind::CountsPreVoteRefusal,
                  node.current_term, message.from, reply.refused_by);
    if (reply.vote_granted) campaign_if_pre_vote_won(node, votes, out);
}

bool disregards_candidate(const Node& node, const Received& event, Effects& out) {
    const bool is_leader = node.role == Role::Leader;
    const bool has_current_leader =
        is_leader || event.lease || (node.leader != kNobody && !event.election_timeout_elapsed);
    return out.judge(
        Rule::DisregardCandidates, has_current_leader,
        {is_leader ? FactValue(Fact::CurrentTerm, node.current_term) : FactValue(Fact::Leader, node.leader)});
}

bool step_down_without_quorum(Node& node, Effects& out) {
    if (++node.heartbeats_since_check < node.options.heartbeats_in_timeout) return false;
    node.heartbeats_since_check = 0;
    NodeSet active = std::exchange(node.recently_active, {});
    active.insert(node.id);
    const Quorum quorum = node.configuration.quorum(active);
    if (!out.judge(Rule::CheckQuorum, !quorum.is_reached(),
                   {{Fact::Answered, quorum.agreeing}, majority_fact(node, quorum)}, quorum.agreeing_nodes)) {
        return false;
    }
    become_follower(node, kNobody, out);
    return true;
}

} // namespace raft::inline abi
