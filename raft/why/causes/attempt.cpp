#include "raft/why/causes/attempt.h"

#include <algorithm>
#include <optional>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/why/answers/refusal.h"
#include "raft/why/causes/sending_event.h"

namespace why {
namespace {

using history::Record;
using raft::NodeEventKind;

bool is_answer_to_candidate(const Record& record) {
    return has_body<raft::RequestVoteReply>(record) || has_body<raft::RequestPreVoteReply>(record);
}

bool refuses(const Record& node_event, const Attempt& attempt) {
    const bool vote = node_event.is(NodeEventKind::RefusesVote) && node_event.term == attempt.term;
    const bool pre_vote = node_event.is(NodeEventKind::RefusesPreVote) && node_event.term >= attempt.term;
    return (vote || pre_vote) && node_event.peer == attempt.candidate;
}

bool grants(const Record& node_event, const Attempt& attempt) {
    const bool vote = node_event.is(NodeEventKind::GrantsVote) || node_event.is(NodeEventKind::GrantsPreVote);
    return vote && node_event.term == attempt.term && node_event.peer == attempt.candidate;
}

bool is_request_of_candidate(const Record& record) {
    return has_body<raft::RequestVote>(record) || has_body<raft::RequestPreVote>(record);
}

// Would the request have brought the candidate a vote in time, had it not been lost? `until`: when it had to be there.
bool would_bring_vote(const history::Run& run, history::BranchId branch, const Attempt& attempt,
                      const history::RecordedEvent& sending, sim::Time until) {
    if (!sim::Capabilities(run.config()).can_simulate()) return false; // it cannot be played on
    const sim::Time due = sending.page.due_of(sending.record);
    if (due + run.history(branch).outline().timing_at(due).latency.min > until) return false;
    const sim::World world = history::replay(run, {branch, due}).world();
    const raft::NodeId voter = sending.record.peer;
    const raft::Node& candidate = world.servers[attempt.candidate].node;
    const bool runs = world.servers[voter].up && !world.servers[voter].paused;
    return runs && refusal(world, candidate, attempt.term, voter) == Hindrance::None;
}

// Those whose votes the candidate had counted by then, itself included.
raft::NodeSet counted_votes(const Past& past, const Attempt& attempt, std::uint64_t before, sim::Time until) {
    raft::NodeSet votes{attempt.candidate};
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != attempt.candidate || node_event.at > until)
            return false;
        const bool counts = node_event.is(NodeEventKind::CountsVote) || node_event.is(NodeEventKind::CountsPreVote);
        if (counts && node_event.term == attempt.term) votes.insert(node_event.peer);
        const bool begins =
            node_event.is(NodeEventKind::StartsElection) || node_event.is(NodeEventKind::RequestsPreVotes);
        return node_event.term < attempt.term || (begins && node_event.term == attempt.term);
    });
    return votes;
}

// When the candidate won; kNever: it has not.
sim::Time time_of_win(const Past& past, const Attempt& attempt, std::uint64_t before) {
    sim::Time won = sim::kNever;
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.is(NodeEventKind::BecomesLeader) && node_event.node == attempt.candidate) won = node_event.at;
        return event.number() <= attempt.begin;
    });
    return won;
}

bool would_win(const history::Run& run, history::BranchId branch, const Attempt& attempt, sim::Time at,
               raft::NodeSet votes) {
    if (!sim::Capabilities(run.config()).knows_configurations())
        return true; // its configuration is not known at all times
    const raft::Node candidate = history::replay(run, {branch, at}).world().servers[attempt.candidate].node;
    return candidate.configuration.quorum(votes).is_reached();
}

} // namespace

std::vector<std::uint64_t> reasons_for_missing_votes(const history::Run& run, history::BranchId branch,
                                                     const Past& past, const Attempt& attempt, std::uint64_t before,
                                                     sim::Time until) {
    until = std::min(until, time_of_win(past, attempt, before) - 1); // nothing is missing afterwards
    std::vector<std::uint64_t> reasons;
    raft::NodeSet refusers;
    std::vector<std::uint64_t> lost_votes; // the messages that would have brought them
    raft::NodeSet lost_voters;
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        if (event.number() <= attempt.begin) return true;
        const Record& one = event.record;
        const bool lost = one.is(sim::MessageEvent::Kind::Lost) && event.page.lost_by(one) == sim::LostBy::Chance;
        if (lost && is_request_of_candidate(one) && one.peer == attempt.candidate && one.term == attempt.term) {
            const std::optional<history::RecordedEvent> sending = past.find(event.cause());
            if (sending && would_bring_vote(run, branch, attempt, *sending, until)) {
                lost_votes.push_back(event.number());
                lost_voters.insert(one.node);
            }
            return false;
        }
        if (one.is(NodeEventKind::DisregardsCandidate) && one.peer == attempt.candidate && one.at <= until) {
            reasons.push_back(event.number());
            refusers.insert(one.node);
        }
        if (one.node != attempt.candidate || one.at > until) return false;
        const bool lost_answer = lost && is_answer_to_candidate(one);
        const std::optional<history::RecordedEvent> delivery =
            one.kind == Record::Kind::NodeEvent ? past.find(event.cause()) : std::nullopt;
        const bool handled = delivery && delivery->record.is(sim::MessageEvent::Kind::Delivered) &&
                             is_answer_to_candidate(delivery->record);
        if (!lost_answer && !handled) return false;
        const std::optional<history::RecordedEvent> sending =
            past.find(lost_answer ? event.cause() : delivery->cause());
        if (!sending || !sending->record.is(sim::MessageEvent::Kind::Sent)) return false;
        const std::optional<history::RecordedEvent> answer = past.find(sending_event(past, *sending));
        if (!answer) return false;
        if (handled && refuses(answer->record, attempt)) {
            reasons.push_back(delivery->number());
            refusers.insert(answer->record.node);
        }
        const bool in_time = sending->page.due_of(sending->record) <= until;
        if (lost_answer && in_time && grants(answer->record, attempt)) {
            lost_votes.push_back(event.number());
            lost_voters.insert(answer->record.node);
        }
        return false;
    });
    // Where these votes would still have been too few, their lack changed nothing.
    if (lost_votes.empty() && refusers.empty()) return reasons;
    const raft::NodeSet votes = counted_votes(past, attempt, before, until).union_with(lost_voters);
    if (!would_win(run, branch, attempt, until, votes.union_with(refusers))) return {};
    if (would_win(run, branch, attempt, until, votes))
        reasons.insert(reasons.end(), lost_votes.begin(), lost_votes.end());
    return reasons;
}

} // namespace why
