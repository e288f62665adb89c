// The part of ReasonCollector that deals with terms, votes and leaders.
#include "raft/why/causes/reason_collector.h"

#include <algorithm>

#include "raft/sim/logs.h"
#include "raft/why/causes/lacked_entry.h"
#include "raft/why/causes/sending_event.h"
#include "raft/why/causes/silence.h"
#include "raft/why/variation.h"

namespace why {

using history::Record;
using raft::NodeEventKind;

// Adds the votes that were counted before the deciding one, and repairs without which the nodes could not communicate.
void ReasonCollector::add_votes() {
    std::uint64_t election_start = number_;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != record_.node) return false;
        if (node_event.term != record_.term) return true;
        if (node_event.is(NodeEventKind::CountsVote)) add(earlier.cause());
        if (node_event.is(NodeEventKind::StartsElection)) election_start = earlier.number();
        return node_event.is(NodeEventKind::StartsElection);
    });
    add(election_start < number_ ? election_start : 0); // With a rule disabled, a vote may be from an earlier term.
    const sim::Time since = last_heard(past_, record_.node, election_start).sent_at;
    add_all(find_causing_inputs(run_, past_, search_for(since, is_repair)));
}

// Adds the pre-votes that were counted before the deciding one, the start of the Pre-Vote round, and repairs without
// which the node would not have started the election.
void ReasonCollector::add_pre_votes() {
    std::uint64_t pre_vote_start = number_;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != record_.node) return false;
        if (node_event.is(NodeEventKind::CountsPreVote)) add(earlier.cause());
        const bool starts_pre_vote = node_event.is(NodeEventKind::RequestsPreVotes);
        if (starts_pre_vote) pre_vote_start = earlier.number();
        return starts_pre_vote;
    });
    add(pre_vote_start);
    const sim::Time since = last_heard(past_, record_.node, pre_vote_start).sent_at;
    add_all(find_causing_inputs(run_, past_, search_for(since, is_repair)));
}

// Adds the reason for a refusal. Depending on the rule, that is how the node reached its term, the vote that it had
// already granted, how it got its last log entry, or the message that it heard from the leader. State that it lost in a
// crash is not a reason.
void ReasonCollector::add_refusal() {
    const raft::NodeId node = record_.node;
    if (record_.rule == raft::Rule::DisregardCandidates && record_.role() != raft::Role::Leader) {
        const LeaderContact heard = last_heard(past_, node, number_);
        std::uint64_t restarted = 0;
        past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
            const bool restarts = earlier.record.is_input<sim::Restart>() && earlier.record.node == node;
            if (restarts) restarted = earlier.number();
            return restarts || earlier.number() <= heard.handled;
        });
        if (restarted != 0) return add(restarted); // It has forgotten what it heard before.
        add(heard.handled, kNoEntry);              // Any message would have had the same effect.
        const InputSearch search = search_for(heard.at, sets_clock);
        const std::vector<std::uint64_t> clock_inputs = find_causing_inputs(run_, past_, search);
        add_all(clock_inputs);
        return add_all(find_causing_settings(run_, past_, search, clock_inputs));
    }
    if (record_.is(Record::kHeld) || !record_.has_rule()) return;
    if (record_.rule == raft::Rule::VoteOnlyIfUpToDate) {
        return add_arrival(node, first_newer_entry(run_, branch_, event_));
    }
    if (record_.rule == raft::Rule::AppendOnlyIfPreviousMatches) {
        // When a later entry is followed, the origin of this one does not matter.
        const raft::Index previous = value_of(node_event_.reason, raft::Fact::PrevIndex).value_or(0);
        return entry_index_ == 0 ? add_arrival(record_.peer, previous) : void();
    }
    const bool is_stale_term = record_.rule == raft::Rule::VoteOnlyInCurrentTerm ||
                               record_.rule == raft::Rule::AppendOnlyFromCurrentTerm ||
                               record_.rule == raft::Rule::InstallOnlyFromCurrentTerm;
    if (!is_stale_term && record_.rule != raft::Rule::VoteOncePerTerm) return;
    is_stale_term ? add_message_delay() : add_candidate_delay();
    const NodeEventKind entry_kind = is_stale_term ? NodeEventKind::AdoptsTerm : NodeEventKind::GrantsVote;
    const auto is_by_node = [=](const Record& record) {
        return record.kind == Record::Kind::NodeEvent && record.node == node;
    };
    add_newest(
        0,
        [=, term = record_.term](const Record& record) {
            return is_by_node(record) && record.term == term &&
                   (record.is(NodeEventKind::StartsElection) || record.is(entry_kind));
        },
        [=, term = record_.term](const Record& record) { return is_by_node(record) && record.term < term; });
}

// Adds the inputs without which the message would have arrived before the node moved to its later term.
void ReasonCollector::add_message_delay() {
    const std::optional<history::RecordedEvent> delivery = past_.find(event_.cause());
    const std::optional<history::RecordedEvent> sending = delivery ? past_.find(delivery->cause()) : std::nullopt;
    if (!sending) return;
    sim::Time since = sending->record.at; // The sender did not yet know the later term.
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const bool starts_election =
            earlier.record.is(NodeEventKind::StartsElection) && earlier.record.term == record_.term;
        if (starts_election) since = std::min(since, earlier.record.at);
        return starts_election;
    });
    add_faults(since, since);
}

// Adds why the node knows no leader, or an outdated one: the event that made it forget its last leader, and the inputs
// without which it would know another.
void ReasonCollector::add_lack_of_leader() {
    if (record_.peer == raft::kNobody) add(loss_of_leader(past_, record_.node, number_));
    InputSearch search = search_for(last_heard(past_, record_.node, number_).sent_at, is_fault);
    const std::optional<history::RecordedEvent> delivery = past_.find(event_.cause());
    const std::optional<history::RecordedEvent> request = delivery ? past_.find(delivery->cause()) : std::nullopt;
    if (request) search.not_before = request->record.at; // It may have given the same answer before.
    add_all(find_causing_inputs_and_faults(run_, past_, search, search.since));
    if (record_.peer == raft::kNobody) return;
    search.since = 0; // Look for a repair that let it hear from this leader.
    search.may_be_cause = is_repair;
    add_all(find_causing_inputs(run_, past_, search));
}

// Adds the entry that made the node a member, unless it has always been one.
void ReasonCollector::add_joining(raft::NodeId node) {
    // A leader also completes a change that it finds in the log with which the run begins.
    const bool starts_in_change =
        std::ranges::any_of(past_.history().keyframe(0).start.world().servers,
                            [](const sim::Server& server) { return sim::log_of(server).may_have_configuration(); });
    if (!starts_in_change && !past_.may_follow<sim::ChangeMembers>(number_)) return;
    const raft::NodeSet initial_members = run_.config().options.initial_members;
    bool was_outside = !initial_members.empty() && !initial_members.contains(node);
    std::uint64_t joined = 0;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const std::optional<raft::Configuration> members = requested_members(earlier);
        if (!members) return false;
        const bool is_member = members->contains(node);
        if (is_member) joined = earlier.number();
        was_outside = was_outside || !is_member;
        return !is_member;
    });
    if (was_outside) add(joined);
}

// Adds the inputs without which the candidate's request would have arrived before the voter voted for another node.
void ReasonCollector::add_candidate_delay() {
    const auto starts_election = [this](const Record& record) {
        return record.is(NodeEventKind::StartsElection) && record.node == record_.peer && record.term == record_.term;
    };
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        const bool found = starts_election(earlier.record);
        if (found) add_faults(earlier.record.at, earlier.record.at);
        return found;
    });
}

// Adds the event in which a node entered the term of this event.
void ReasonCollector::add_term_of(raft::NodeId node) {
    add_newest(0, [=, term = record_.term](const Record& record) {
        return record.node == node && record.term == term &&
               (record.is(NodeEventKind::StartsElection) || record.is(NodeEventKind::AdoptsTerm));
    });
}

// Adds the start of the node's election, if it was a candidate until this event.
void ReasonCollector::add_candidacy() {
    const auto is_by_node = [this](const Record& record) {
        return record.kind == Record::Kind::NodeEvent && record.node == record_.node;
    };
    add_newest(
        0, [=](const Record& record) { return is_by_node(record) && record.is(NodeEventKind::StartsElection); },
        [=](const Record& record) {
            return is_by_node(record) &&
                   (record.is(NodeEventKind::BecomesLeader) || record.is(NodeEventKind::StepsDown));
        });
}

// Adds the event in which the sender of the message entered its term: the term that this node adopts, or in which it is
// not the leader.
void ReasonCollector::add_term_of_sender() {
    const std::optional<history::RecordedEvent> delivery = past_.find(event_.cause());
    if (delivery && is_between_nodes(delivery->record)) add_term_of(delivery->record.peer);
}

// Adds the inputs without which the voter would have a newer log than the candidate.
void ReasonCollector::add_missed_entries() {
    const sim::Time since = last_heard(past_, record_.node, number_).sent_at;
    add_all(find_causing_inputs(run_, past_, search_for(since, is_fault)));
}

// Adds the causes of this node not hearing from the leader, if it would otherwise have ignored the candidate.
void ReasonCollector::add_leader_silence() {
    const bool disregards = run_.config().options.extensions.contains(raft::Rule::DisregardCandidates);
    if (!disregards && !record_.is(NodeEventKind::GrantsPreVote)) return;
    for (const std::uint64_t number : reasons_to_hear_candidate(run_, branch_, past_, event_))
        add(number);
}

// Adds the inputs without which a majority would have answered this leader. Nodes that failed before it was elected
// count too. The leader checks at least once per election timeout.
void ReasonCollector::add_causes_of_lost_quorum() {
    const sim::Time since = leadership_start();
    const auto may_block_replies = [members = members_before()](const sim::Input& input) {
        const raft::NodeId stopped = stopped_by(input);
        const bool counts = stopped >= raft::kMaxNodes || members.contains(stopped);
        // A membership change alters which replies are needed.
        return (is_fault_or_timing(input) && counts) || std::holds_alternative<sim::ChangeMembers>(input);
    };
    add_faults(since, std::max(since, record_.at - past_.timing_at(record_.at).election.max), may_block_replies);
}

// Returns the newest event in which this leader began a leadership transfer.
std::uint64_t ReasonCollector::transfer_start_event() const {
    std::uint64_t found = 0;
    past_.scan_backward(number_, [&](const history::RecordedEvent& earlier) {
        if (earlier.record.is(NodeEventKind::TransfersLeadership) && earlier.record.node == record_.node)
            found = earlier.number();
        return found != 0;
    });
    return found;
}

// Adds the start of the leadership transfer, and the inputs without which there would be a new leader.
void ReasonCollector::add_causes_of_stalled_transfer() {
    const std::uint64_t begin = transfer_start_event();
    add(begin);
    const std::optional<history::RecordedEvent> began = past_.find(begin);
    if (began) add_faults(began->record.at, began->record.at);
}

} // namespace why
