#include "raft/why/causes/reasons.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "raft/why/causes/outages.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using enum raft::NodeEventKind;

// Returns the kinds of node events for which such a message is sent. If a step has several, the first listed counts.
std::vector<raft::NodeEventKind> trigger_kinds(const PastEvent& sending) {
    if (sending.carries<raft::RequestVote>()) return {StartsElection};
    if (sending.carries<raft::RequestVoteReply>()) return {GrantsVote, RefusesVote};
    if (sending.carries<raft::RequestPreVote>()) return {RequestsPreVotes};
    if (sending.carries<raft::RequestPreVoteReply>()) return {GrantsPreVote, RefusesPreVote};
    if (sending.carries<raft::AppendEntries>())
        return {BecomesLeader, AppendsRequest, SendsHeartbeat, BacksUp, MatchAdvances, QueuesRead};
    if (sending.carries<raft::AppendEntriesReply>()) return {AppendsEntries, AcceptsHeartbeat, RejectsEntries};
    if (sending.carries<raft::InstallSnapshot>()) return {SendsSnapshot};
    if (sending.carries<raft::InstallSnapshotReply>())
        return {InstallsSnapshot, NeedsNoSnapshot, RefusesSnapshot, ReceivesPart};
    if (sending.carries<raft::TimeoutNow>()) return {SendsTimeoutNow};
    if (!sending.carries<raft::ClientReply>()) return {};
    return {Applies,         AppliesWithoutEffect, RedirectsClient, RecognizesRetry,
            RemovesConflict, InstallsSnapshot,     AnswersRead,     RefusesRequest};
}

// Returns the newest event of the same node and at the same time that satisfies `matches`.
template <class Matches>
PastEvent just_before(const Collector& c, Matches matches) {
    return c.past.newest(
        c.event.number,
        [&](const PastEvent& earlier) {
            return earlier.at == c.event.at && earlier.node == c.event.node && matches(earlier);
        },
        [&](const PastEvent& earlier) { return earlier.at < c.event.at; });
}

// A resumed node immediately catches up on what it missed. Adds the resumption if the event was part of that.
void add_resumption(Collector& c) {
    const PastEvent resume = c.past.newest_input(c.event.number, [&](const history::Mark& mark) {
        return mark.at < c.event.at || (mark.node == c.event.node && std::holds_alternative<sim::Resume>(mark.input));
    });
    if (resume.at != c.event.at) return;
    const bool was_triggered_before_resumption = c.event.cause < resume.number;
    if (was_triggered_before_resumption) c.add(resume);
}

// Returns whether the outage blocked a message that had been due since the event numbered `since`.
bool blocked_message(const Past& past, const PastEvent& delivery, const Outage& outage, std::uint64_t since) {
    if (outage.end <= since) return false;
    // A stopped node sends nothing, so there may be no loss to find. It is enough that it was stopped at `since`.
    if (outage.begin < since && stopped_by(past.find(outage.begin).input()) != raft::kNobody) return true;
    // Otherwise the outage must have lost a message between the same sender and receiver.
    return static_cast<bool>(past.oldest(outage.begin, outage.end, [&](const PastEvent& earlier) {
        return earlier.is_loss() && earlier.node == delivery.node && earlier.peer == delivery.peer;
    }));
}

// If an outage held up the message that triggered the event, adds the input that ended the outage, such as a restart.
// The message counts as due from the time of any reason that has been collected so far.
void add_outage_ends(Collector& c) {
    const PastEvent delivery = c.past.cause_of(c.event);
    if (!delivery.is_delivery_between_nodes() || c.reasons.empty()) return;
    EventNumbers outage_ends;
    for (const Outage& outage : outages_before(c.past, delivery)) {
        const auto was_held_up = [&](const Reason& other) {
            return blocked_message(c.past, delivery, outage, other.number);
        };
        if (std::ranges::any_of(c.reasons, was_held_up)) outage_ends.push_back(outage.end);
    }
    c.add(outage_ends);
}

// Returns the entry that matters in the recorded cause of a node event.
raft::Index entry_in_cause(const Collector& c) {
    const PastEvent& event = c.event;
    // A leader steps down when the entry that removed it is committed, whatever else is committed with it.
    if (event.is(StepsDown) && event.rule == raft::Rule::StepDownWhenRemoved)
        return event.fact(raft::Fact::EntryIndex).value_or(c.entry_index);
    const bool only_term_matters = (event.is_any(AdoptsTerm, StepsDown) && event.rule != raft::Rule::CheckQuorum) ||
                                   (event.is(RejectsEntries) && event.rule == raft::Rule::AppendOnlyFromCurrentTerm);
    return only_term_matters ? kNoEntry : c.entry_index;
}

void add_node_event_reasons(Collector& c) {
    // The request made the leader send a message whose entries did not matter. The next heartbeat would have done as
    // well, so the chain of causes ends here.
    if (c.entry_index == kNoEntry && c.event.is(AppendsRequest)) return;
    add_election_reasons(c);
    add_entry_reasons(c);
    add_request_reasons(c);
    add_membership_reasons(c);
    add_resumption(c);
    add_outage_ends(c);
    c.add(c.past.cause_of(c.event), entry_in_cause(c));
}

// Adds each input that delayed the event's message after it was sent, newest first.
void add_message_delays(Collector& c) {
    const std::uint64_t sending_number = c.event.cause;
    const auto delays_message = [&](const history::Mark& mark) {
        const auto* delay = std::get_if<sim::Delay>(&mark.input);
        return delay != nullptr && std::get<sim::MessageId>(delay->message) == c.event.message();
    };
    const auto newest_delay_before = [&](std::uint64_t before) {
        // The search gives up at the first input that is older than the sending.
        const PastEvent found = c.past.newest_input(
            before, [&](const history::Mark& mark) { return mark.number < sending_number || delays_message(mark); });
        return found.number < sending_number ? PastEvent() : found;
    };
    for (PastEvent input = newest_delay_before(c.event.number); input; input = newest_delay_before(input.number))
        c.add(input);
}

void add_message_reasons(Collector& c) {
    const PastEvent& event = c.event;
    if (event.is_sending()) {
        const PastEvent trigger = trigger_of(c.past, event);
        if (event.carries<raft::ClientReply>()) {
            add_reply_reasons(c, trigger);
        } else {
            c.add(trigger);
        }
        if (trigger && trigger.at < event.at) { // The message waited for the disk.
            c.add(just_before(c, [](const PastEvent& earlier) { return earlier.kind == PastEvent::Kind::Disk; }),
                  kNoEntry);
        }
    } else if (event.is_loss()) {
        c.add(c.past.cause_of(event), kNoEntry);
        if (event.is_lost_by(sim::LostBy::Chance)) c.add(last_loss_rate(c.past, event.cause, event.peer, event.node));
    } else {
        c.add(c.past.cause_of(event));
        add_message_delays(c);
    }
}

} // namespace

std::vector<Reason> reasons_for(const Past& past, const PastEvent& event, raft::Index entry_index) {
    using PastKind = PastEvent::Kind;
    Collector c{past, event, entry_index};
    switch (event.kind) {
        case PastKind::NodeEvent: add_node_event_reasons(c); break;
        case PastKind::Message: add_message_reasons(c); break;
        case PastKind::Client: add_client_reasons(c); break;
        case PastKind::Timer: // A timer that the user fired needs no explanation, and a heartbeat only if it was late.
            if (event.is(PastEvent::kManual)) break;
            add_resumption(c);
            if (event.is_election_timeout()) add_timeout_reasons(c);
            break;
        case PastKind::Disk: { // The cause is what made the node write, or the input that completed the write.
            const PastEvent cause = past.cause_of(event);
            const bool is_completed_by_user = cause.kind == PastKind::Input && cause.at == event.at;
            if (entry_index != kNoEntry || is_completed_by_user) c.add(cause);
            break;
        }
        case PastKind::Input:
            if (resumed_by(event.input()) != raft::kNobody) c.add(last_stop(past, event.number, event.node));
            c.add(past.cause_of(event));
            break;
    }
    return std::move(c.reasons);
}

void Collector::add(const EventNumbers& numbers) {
    for (const std::uint64_t number : numbers)
        add(past.find(number));
}

InputSearch Collector::search(sim::Time since, std::function<bool(const sim::Input&)> may_be_cause) const {
    const bool term_matters = event.is(AppendsRequest); // a later leader has other reasons to append
    const bool request_matters = event.is_any(AppendsRequest, QueuesRead, AnswersRead);
    const bool peer_matters = event.is_any(GrantsVote, RefusesVote, GrantsPreVote, RefusesPreVote, RedirectsClient,
                                           RejectsEntries, SendsSnapshot);
    const auto matches = [=, node = event.node, original = event.node_event()](const sim::TraceEvent& replayed) {
        const raft::NodeEvent* other = node_event_by(node, replayed);
        return other != nullptr && other->kind == original.kind && other->reason.rule == original.reason.rule &&
               (!peer_matters || other->peer == original.peer) && (!term_matters || other->term == original.term) &&
               (!request_matters ||
                (other->entry.client == original.entry.client && other->entry.request == original.entry.request));
    };
    return {.at = event.at, .matches = matches, .may_be_cause = std::move(may_be_cause), .since = since};
}

void Collector::add_inputs(const InputSearch& input_search) {
    EventNumbers inputs;
    add_recent_inputs(past, input_search, inputs);
    add(inputs);
}

void Collector::add_faults(const InputSearch& input_search, std::optional<sim::Time> moment) {
    EventNumbers inputs;
    add_recent_inputs(past, input_search, inputs);
    add_lasting_faults(past, input_search, moment.value_or(input_search.since), inputs);
    add_lasting_settings(past, input_search, inputs);
    add(inputs);
}

const raft::NodeEvent* node_event_by(raft::NodeId node, const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
    return acted != nullptr && event.node == node ? &acted->event : nullptr;
}

// All events of a step are recorded before its messages, and have the same cause.
PastEvent trigger_of(const Past& past, const PastEvent& sending) {
    if (sending.cause == 0) return {};
    const std::vector<raft::NodeEventKind> kinds = trigger_kinds(sending);
    auto best_rank = kinds.end();
    PastEvent trigger = past.cause_of(sending);
    for (const history::RecordedEvent recorded : past.between(sending.cause, sending.number)) {
        const PastEvent earlier(recorded);
        const bool is_of_same_step = earlier.is_by(sending.node) && earlier.cause == sending.cause;
        if (!is_of_same_step) continue;
        const bool is_for_other_receiver = earlier.is_any(Applies, AppliesWithoutEffect, AnswersRead)
                                               ? earlier.node_event().entry.client != sending.client
                                               : earlier.is(SendsSnapshot) && earlier.peer != sending.peer;
        const auto rank = std::ranges::find(kinds, static_cast<raft::NodeEventKind>(earlier.subkind));
        if (!is_for_other_receiver && rank != kinds.end() && rank <= best_rank) { // of equal kinds, the newest wins
            best_rank = rank;
            trigger = earlier;
        }
    }
    return trigger;
}

PastEvent last_lossy_crash(const Collector& c) {
    const PastEvent stop = last_stop(c.past, c.event.number, c.event.node);
    return stop && stop.unsaved_state().any() ? stop : PastEvent();
}

} // namespace why::inline abi
