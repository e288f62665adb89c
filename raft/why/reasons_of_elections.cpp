// The part of ReasonCollector that is about terms, votes and leaders.
#include "raft/why/reason_collector.h"

#include <algorithm>

#include "raft/why/event_behind.h"
#include "raft/why/lacked_entry.h"
#include "raft/why/silence.h"
#include "raft/why/variation.h"

namespace why {

using raft::NodeEventKind;
using sim::Record;

// Adds the votes that were counted before the deciding one, and repairs without which the nodes could not communicate.
void ReasonCollector::add_votes() {
    std::uint64_t stood = number_;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const Record& deed = before.record;
        if (deed.kind != Record::Kind::Deed || deed.node != record_.node) return false;
        if (deed.term != record_.term) return true;
        if (deed.is(NodeEventKind::CountsVote)) add(before.cause());
        if (deed.is(NodeEventKind::StartsElection)) stood = before.number();
        return deed.is(NodeEventKind::StartsElection);
    });
    add(stood < number_ ? stood : 0); // a vote may be of an earlier term, where a rule is off
    const sim::Time since = last_heard(past_, record_.node, stood).sent_at;
    add_acts(find_causing_acts(run_, past_, search_for(since, is_repair)));
}

// Adds the answers to its question that were counted before the deciding one, how it came to ask, and repairs without
// which it would not have stood.
void ReasonCollector::add_pre_votes() {
    std::uint64_t asked = number_;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const Record& deed = before.record;
        if (deed.kind != Record::Kind::Deed || deed.node != record_.node) return false;
        if (deed.is(NodeEventKind::CountsPreVote)) add(before.cause());
        const bool asks = deed.is(NodeEventKind::AsksForPreVotes);
        if (asks) asked = before.number();
        return asks;
    });
    add(asked);
    const sim::Time since = last_heard(past_, record_.node, asked).sent_at;
    add_acts(find_causing_acts(run_, past_, search_for(since, is_repair)));
}

// Adds the reason for a refusal: how the node came to its term, the vote that it had already given, how it got the last
// entry of its log, or the leader's message that it heard, depending on the rule. What it lost in a crash is not the
// reason.
void ReasonCollector::add_refusal() {
    const raft::NodeId node = record_.node;
    if (record_.rule == raft::Rule::DisregardCandidates && record_.role() != raft::Role::Leader) {
        const Heard heard = last_heard(past_, node, number_);
        std::uint64_t restarted = 0;
        past_.back_from(number_, [&](const sim::RecordedEvent& before) {
            const bool restarts = before.record.is_taken<sim::Restart>() && before.record.node == node;
            if (restarts) restarted = before.number();
            return restarts || before.number() <= heard.taken;
        });
        if (restarted != 0) return add(restarted); // what it heard before is forgotten
        add(heard.taken, kNoEntry);                // any message would have done
        const ActSearch search = search_for(heard.at, sets_clock);
        const std::vector<std::uint64_t> acts = find_causing_acts(run_, past_, search);
        add_acts(acts);
        return add_acts(find_causing_settings(run_, past_, search, acts));
    }
    if (record_.is(Record::kHeld) || !record_.says_why()) return;
    if (record_.rule == raft::Rule::VoteOnlyIfUpToDate) {
        return add_arrival(node, first_newer_entry(run_, branch_, event_));
    }
    if (record_.rule == raft::Rule::AppendOnlyIfPreviousMatches) {
        // In the history of a later entry it does not matter where this one came from.
        const raft::Index previous = value_of(deed_.by, raft::Fact::PrevIndex).value_or(0);
        return about_ == 0 ? add_arrival(record_.peer, previous) : void();
    }
    const bool of_term = record_.rule == raft::Rule::VoteOnlyInCurrentTerm ||
                         record_.rule == raft::Rule::AppendOnlyFromCurrentTerm ||
                         record_.rule == raft::Rule::InstallOnlyFromCurrentTerm;
    if (!of_term && record_.rule != raft::Rule::VoteOncePerTerm) return;
    of_term ? add_delay_of_message() : add_delay_of_candidate();
    const NodeEventKind came = of_term ? NodeEventKind::AdoptsTerm : NodeEventKind::GrantsVote;
    const auto is_own = [=](const Record& one) { return one.kind == Record::Kind::Deed && one.node == node; };
    add_newest(
        0,
        [=, term = record_.term](const Record& one) {
            return is_own(one) && one.term == term && (one.is(NodeEventKind::StartsElection) || one.is(came));
        },
        [=, term = record_.term](const Record& one) { return is_own(one) && one.term < term; });
}

// Adds the acts without which the message would have come before the node went on to its later term.
void ReasonCollector::add_delay_of_message() {
    const std::optional<sim::RecordedEvent> delivery = past_.find(event_.cause());
    const std::optional<sim::RecordedEvent> sending = delivery ? past_.find(delivery->cause()) : std::nullopt;
    if (!sending) return;
    sim::Time since = sending->record.at; // the sender did not know of the later term by then
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const bool stands = before.record.is(NodeEventKind::StartsElection) && before.record.term == record_.term;
        if (stands) since = std::min(since, before.record.at);
        return stands;
    });
    add_faults(since, since);
}

// Adds why the node knows no leader, or an old one: by what it lost the last one, and the acts without which it would
// know another.
void ReasonCollector::add_lack_of_leader() {
    if (record_.peer == raft::kNobody) add(loss_of_leader(past_, record_.node, number_));
    ActSearch search = search_for(last_heard(past_, record_.node, number_).sent_at, is_fault);
    const std::optional<sim::RecordedEvent> delivery = past_.find(event_.cause());
    const std::optional<sim::RecordedEvent> asked = delivery ? past_.find(delivery->cause()) : std::nullopt;
    if (asked) search.not_before = asked->record.at; // it may have answered the same before
    add_acts(find_acts_and_faults(run_, past_, search, search.since));
    if (record_.peer == raft::kNobody) return;
    search.since = 0; // a repair that let it hear of this leader
    search.may_be_behind = is_repair;
    add_acts(find_causing_acts(run_, past_, search));
}

// Adds the entry by which the node became a member, unless it always was one.
void ReasonCollector::add_joining(raft::NodeId node) {
    const raft::NodeSet first = run_.config().options.first_members;
    bool was_none = !first.empty() && !first.contains(node);
    std::uint64_t joined = 0;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const std::optional<raft::Configuration> members = requested_members(before);
        if (!members) return false;
        const bool is_in = members->contains(node);
        if (is_in) joined = before.number();
        was_none = was_none || !is_in;
        return !is_in;
    });
    if (was_none) add(joined);
}

// Adds the acts without which the candidate would have asked before the voter gave its vote to another one.
void ReasonCollector::add_delay_of_candidate() {
    const auto stands = [this](const Record& one) {
        return one.is(NodeEventKind::StartsElection) && one.node == record_.peer && one.term == record_.term;
    };
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const bool found = stands(before.record);
        if (found) add_faults(before.record.at, before.record.at);
        return found;
    });
}

// Adds how a node came to the term of this event.
void ReasonCollector::add_term_of(raft::NodeId node) {
    add_newest(0, [=, term = record_.term](const Record& one) {
        return one.node == node && one.term == term &&
               (one.is(NodeEventKind::StartsElection) || one.is(NodeEventKind::AdoptsTerm));
    });
}

// Adds how the node came to be a candidate, if it is one until now.
void ReasonCollector::add_candidacy() {
    const auto is_own = [this](const Record& one) {
        return one.kind == Record::Kind::Deed && one.node == record_.node;
    };
    add_newest(
        0, [=](const Record& one) { return is_own(one) && one.is(NodeEventKind::StartsElection); },
        [=](const Record& one) {
            return is_own(one) && (one.is(NodeEventKind::BecomesLeader) || one.is(NodeEventKind::StepsDown));
        });
}

// Adds how the sender of the message had come to its term, which the node adopts, or in which it does not lead.
void ReasonCollector::add_term_of_sender() {
    const std::optional<sim::RecordedEvent> delivery = past_.find(event_.cause());
    if (delivery && is_between_nodes(delivery->record)) add_term_of(delivery->record.peer);
}

// Adds the acts without which the voter would have a newer log than the candidate.
void ReasonCollector::add_missed_entries() {
    const sim::Time since = last_heard(past_, record_.node, number_).sent_at;
    add_acts(find_causing_acts(run_, past_, search_for(since, is_fault)));
}

// Adds what kept the leader from this node, if it would else have disregarded the candidate.
void ReasonCollector::add_what_let_it_vote() {
    const bool disregards = run_.config().options.additions.contains(raft::Rule::DisregardCandidates);
    if (!disregards && !record_.is(NodeEventKind::GrantsPreVote)) return;
    for (const std::uint64_t number : reasons_to_hear_candidate(run_, branch_, past_, event_))
        add(number);
}

// Adds the acts without which a majority would have answered this leader. Nodes that were gone before it led are
// missing as well; it looks at least once in an election timeout.
void ReasonCollector::add_what_kept_answers_away() {
    const sim::Time since = begin_of_leadership();
    const auto keeps_away = [members = members_before()](const sim::Input& input) {
        const raft::NodeId stopped = stopped_by(input);
        const bool counts = stopped >= raft::kMaxNodes || members.contains(stopped);
        // With other members, other answers are missing.
        return (is_fault_or_timing(input) && counts) || std::holds_alternative<sim::ChangeMembers>(input);
    };
    add_faults(since, std::max(since, record_.at - past_.timing_at(record_.at).election.most), keeps_away);
}

// The newest event at which this leader began to hand over.
std::uint64_t ReasonCollector::begin_of_hand_over() const {
    std::uint64_t found = 0;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        if (before.record.is(NodeEventKind::HandsOver) && before.record.node == record_.node) found = before.number();
        return found != 0;
    });
    return found;
}

// Adds that the leader was to hand over, and the acts without which there would be a new one.
void ReasonCollector::add_what_kept_successor_away() {
    const std::uint64_t begin = begin_of_hand_over();
    add(begin);
    const std::optional<sim::RecordedEvent> began = past_.find(begin);
    if (began) add_faults(began->record.at, began->record.at);
}

} // namespace why
