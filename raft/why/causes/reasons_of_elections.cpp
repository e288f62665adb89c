// The reasons for terms, votes, won and lost elections, and the end of a leadership.
#include <algorithm>
#include <optional>

#include "raft/core/node.h"
#include "raft/sim/lease.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using enum raft::NodeEventKind;
using raft::Rule;

// Adds the start of the election or Pre-Vote round, the votes that were counted in it, and the repairs without which
// the nodes could not have communicated.
void add_vote_causes(Collector& c, raft::NodeEventKind starts, raft::NodeEventKind counts) {
    const PastEvent boundary = c.past.newest(c.event.number, [&](const PastEvent& e) {
        if (!e.is_by(c.event.node)) return false;
        if (starts == StartsElection && e.term != c.event.term) return true;
        if (e.is(counts)) c.add(c.past.cause_of(e));
        return e.is(starts);
    });
    const bool is_start = boundary.is(starts) && (starts != StartsElection || boundary.term == c.event.term);
    if (is_start) c.add(boundary); // With a rule disabled, no counted vote may lead back to it.
    const LeaderContact contact = last_leader_contact(c.past, c.event.node, (is_start ? boundary : c.event).number);
    c.add_inputs(c.search(contact.sent.at, is_repair));
}

// Adds the inputs without which the message would have arrived before the node moved to its later term.
void add_message_delay(Collector& c) {
    const PastEvent sending = c.past.cause_of(c.past.cause_of(c.event));
    if (!sending) return;
    const PastEvent election = c.past.newest(
        c.event.number, [&](const PastEvent& e) { return e.is(StartsElection) && e.term == c.event.term; });
    c.add_faults(c.search(election ? std::min(sending.at, election.at) : sending.at, is_fault_or_timing));
}

// Adds the vote that the node had already cast, and the inputs without which this request would have come first.
void add_earlier_vote(Collector& c) {
    const PastEvent& refusal = c.event;
    const PastEvent election = c.past.newest(refusal.number, [&](const PastEvent& e) {
        return e.is_by(refusal.peer, StartsElection) && e.term == refusal.term;
    });
    if (election) c.add_faults(c.search(election.at, is_fault_or_timing));
    const PastEvent vote = c.previous(StartsElection, GrantsVote);
    if (vote.term == refusal.term) c.add(vote, 0);
}

// Adds why a follower still assumes that there is a leader.
void add_belief_in_leader(Collector& c) {
    const PastEvent heard = last_leader_contact(c.past, c.event.node, c.event.number).handled;
    const PastEvent restart = c.past.newest_input(c.event.number, [&](const history::Mark& mark) {
        return std::holds_alternative<sim::Restart>(mark.input) && mark.node == c.event.node;
    });
    if (restart.number > heard.number) return c.add(restart); // It has forgotten what it heard before.
    c.add(heard, kNoEntry);                                   // Any message would have had the same effect.
    c.add_faults(c.search(heard.at, sets_clock));
}

// Covers the refusals that do not depend on the log.
void add_refusal(Collector& c) {
    const PastEvent& event = c.event;
    if (event.rule == Rule::DisregardCandidates && event.role() != raft::Role::Leader) return add_belief_in_leader(c);
    if (event.is(PastEvent::kHeld) || !event.has_rule()) return;
    if (event.rule == Rule::VoteOncePerTerm) return add_earlier_vote(c);
    if (event.rule == Rule::VoteOnlyInCurrentTerm || event.rule == Rule::AppendOnlyFromCurrentTerm ||
        event.rule == Rule::InstallOnlyFromCurrentTerm) {
        c.add(start_of_term(c.past, event.node, event.term, event.number), 0);
        add_message_delay(c);
    }
}

// Adds the event in which the sender of the message entered the term that this node now has.
void add_term_of_sender(Collector& c) {
    const PastEvent delivery = c.past.cause_of(c.event);
    if (delivery.is_delivery_between_nodes())
        c.add(start_of_term(c.past, delivery.peer, c.event.term, c.event.number), 0);
}

// Adds the inputs without which a majority would have answered this leader. Nodes that failed before it was elected
// count too. The leader checks at least once per election timeout.
void add_lost_quorum(Collector& c) {
    const auto may_block_replies = [members = members_before(c)](const sim::Input& input) {
        const raft::NodeId stopped = stopped_by(input);
        const bool counts = stopped >= raft::kMaxNodes || members.contains(stopped);
        // A membership change alters which replies are needed.
        return (is_fault_or_timing(input) && counts) || std::holds_alternative<sim::ChangeMembers>(input);
    };
    const sim::Time since = leadership_start(c);
    const sim::Time last_check = c.event.at - c.past.election_timeouts_at(c.event.at).max;
    c.add_faults(c.search(since, may_block_replies), std::max(since, last_check));
}

// Returns whether a lost vote request would have brought the candidate a vote by `until`. A copy of the voter receives
// the request at the time at which it was due.
bool would_bring_vote(const Past& past, const PastEvent& sending, sim::Time until) {
    if (!past.capabilities().can_simulate() || !sending.is_sending()) return false;
    const sim::Time due = sending.due();
    if (due > until - past.timing_at(due).latency.min) return false;
    raft::Message request;
    const auto keep_request = [&](const sim::World&, const sim::TraceEvent& event) {
        if (event.number == sending.number) request = std::get<sim::MessageEvent>(event.payload).in_flight.message;
    };
    sim::Cursor cursor = past.replay_before(sending.at);
    cursor.play(past.run().inputs(past.branch()), due, sim::Listener(keep_request));
    const sim::World& world = cursor.world();
    sim::Server voter = world.servers[sending.peer];
    if (!voter.up || voter.paused) return false;
    const raft::Received received{
        .message = request,
        .election_timeout_elapsed = sim::has_election_timeout_elapsed(world, sending.peer),
        .lease = past.has_extension(Rule::ReadByLease) && sim::has_lease(world, sending.peer)};
    raft::Effects effects(raft::TraceLevel::Events);
    raft::step(voter.node, received, effects);
    return std::ranges::any_of(effects.events, [](const raft::NodeEvent& event) {
        return event.kind == GrantsVote || event.kind == GrantsPreVote;
    });
}

// Returns the nodes whose votes the candidate had counted by `until`, itself included.
raft::NodeSet counted_votes(const Collector& c, const Candidacy& candidacy, sim::Time until) {
    raft::NodeSet votes{candidacy.candidate};
    c.past.newest(c.event.number, [&](const PastEvent& e) {
        if (!e.is_by(candidacy.candidate) || e.at > until || e.term > candidacy.term) return false;
        if (e.term < candidacy.term) return true;
        if (e.is_any(CountsVote, CountsPreVote)) votes.insert(e.peer);
        return e.is_any(StartsElection, RequestsPreVotes);
    });
    return votes;
}

// The events that cost a candidate votes, and the voters.
struct MissedVotes {
    EventNumbers events;
    raft::NodeSet voters;

    void add(const PastEvent& event, raft::NodeId voter) {
        events.push_back(event.number);
        voters.insert(voter);
    }
};

} // namespace

void add_election_reasons(Collector& c) {
    const PastEvent& event = c.event;
    switch (static_cast<raft::NodeEventKind>(event.subkind)) {
        case BecomesLeader: return add_vote_causes(c, StartsElection, CountsVote);
        case StartsElection:
            if (event.rule == Rule::PreVote) add_vote_causes(c, RequestsPreVotes, CountsPreVote);
            return;
        case GrantsVote:
            c.add(last_lossy_crash(c));
            // Without these faults the voter would have a newer log than the candidate.
            c.add_inputs(c.search(last_leader_contact(c.past, event.node, event.number).sent.at, is_fault));
            if (c.past.has_extension(Rule::DisregardCandidates)) add_reasons_to_consider_candidate(c);
            return;
        case GrantsPreVote: return add_reasons_to_consider_candidate(c);
        case StepsDown:
            if (event.rule == Rule::CheckQuorum) return add_lost_quorum(c);
            if (event.rule == Rule::StepDownWhenRemoved) return;
            if (const PastEvent role = c.previous(StartsElection, BecomesLeader, StepsDown); role.is(StartsElection))
                c.add(role, 0);
            return add_term_of_sender(c);
        case AdoptsTerm: c.add(last_lossy_crash(c)); return add_term_of_sender(c);
        case SendsTimeoutNow: return c.add(c.previous(TransfersLeadership));
        case IgnoresTimeoutNow:
            c.add(start_of_term(c.past, event.node, event.term, event.number), 0);
            return add_message_delay(c);
        case RefusesRequest:
        case AbortsTransfer: // Without these faults the transfer would have produced a new leader.
            if (const PastEvent transfer = c.previous(TransfersLeadership)) {
                c.add(transfer);
                c.add_faults(c.search(transfer.at, is_fault_or_timing));
            }
            return;
        case RejectsEntries:
        case RefusesSnapshot:
        case RefusesPreVote:
        case DisregardsCandidate:
        case RefusesVote: return add_refusal(c);
        default: return;
    }
}

PastEvent start_of_term(const Past& past, raft::NodeId node, raft::Term term, std::uint64_t before) {
    return past.newest(before,
                       [=](const PastEvent& e) { return e.term == term && e.is_by(node, StartsElection, AdoptsTerm); });
}

sim::Time leadership_start(const Collector& c) {
    const auto& changes = c.past.history().roles().for_node(c.event.node);
    auto change = std::ranges::lower_bound(changes, c.event.number, {}, &history::RoleChange::number);
    while (change != changes.begin() && c.past.contains((--change)->number)) {
        if (change->to == history::RoleState::Leader) return change->at;
    }
    return 0;
}

void add_missing_votes(Collector& c, const Candidacy& candidacy, sim::Time until) {
    const Past& past = c.past;
    const raft::NodeId candidate = candidacy.candidate;
    const PastEvent win = past.oldest(candidacy.begin, c.event.number,
                                      [&](const PastEvent& e) { return e.is_by(candidate, BecomesLeader); });
    if (win) until = std::min(until, win.at - 1);
    MissedVotes refused;
    MissedVotes lost;
    for (const history::RecordedEvent recorded : past.between(candidacy.begin, c.event.number)) {
        const PastEvent event(recorded);
        if (event.at > until) break;
        const bool is_lost = event.is_lost_by(sim::LostBy::Chance);
        if (event.peer == candidate) {
            if (event.is(DisregardsCandidate)) refused.add(event, event.node);
            const bool is_request = event.carries<raft::RequestVote, raft::RequestPreVote>();
            if (is_lost && is_request && event.term == candidacy.term &&
                would_bring_vote(past, past.cause_of(event), until))
                lost.add(event, event.node);
        }
        if (event.node != candidate || !(is_lost || event.is_any())) continue;
        // A reply counts if it was lost, or if the candidate handled it.
        const PastEvent reply = is_lost ? event : past.cause_of(event);
        if (!reply.carries<raft::RequestVoteReply, raft::RequestPreVoteReply>()) continue;
        const PastEvent sending = past.cause_of(reply);
        const PastEvent answer = sending.is_sending() ? trigger_of(past, sending) : PastEvent();
        if (answer.peer != candidate) continue;
        const bool same_term = answer.term == candidacy.term;
        const bool refuses =
            (answer.is(RefusesVote) && same_term) || (answer.is(RefusesPreVote) && answer.term >= candidacy.term);
        if (!is_lost && refuses) refused.add(reply, answer.node);
        if (is_lost && same_term && answer.is_any(GrantsVote, GrantsPreVote) && sending.due() <= until)
            lost.add(reply, answer.node);
    }
    if (refused.events.empty() && lost.events.empty()) return;
    // If these votes would still have been too few, their lack changed nothing.
    std::optional<raft::Configuration> members;
    if (past.capabilities().knows_configurations())
        members = past.replay(until).world().servers[candidate].node.configuration;
    const auto would_win = [&](raft::NodeSet votes) { return !members || members->quorum(votes).is_reached(); };
    const raft::NodeSet votes = counted_votes(c, candidacy, until).union_with(lost.voters);
    if (would_win(votes.union_with(refused.voters))) c.add(refused.events);
    if (would_win(votes)) c.add(lost.events);
}

} // namespace why::inline abi
