// The reasons why a node did not hear from a leader, so that its election timer fired or it considered a candidate.
#include <algorithm>
#include <optional>

#include "raft/why/causes/outages.h"
#include "raft/why/causes/reasons.h"
#include "raft/why/variation.h"

namespace why::inline abi {
namespace {

using enum raft::NodeEventKind;

// Returns whether such a node event is a reaction to a leader of the node's own term or a later one.
bool is_leader_contact(raft::NodeEventKind kind, raft::Rule rule) {
    return kind == AcceptsHeartbeat || kind == AppendsEntries || kind == InstallsSnapshot || kind == NeedsNoSnapshot ||
           kind == ReceivesPart || (kind == RejectsEntries && rule == raft::Rule::AppendOnlyIfPreviousMatches);
}

bool hears_leader(const PastEvent& event, raft::NodeId node) {
    return event.is_by(node) && is_leader_contact(static_cast<raft::NodeEventKind>(event.subkind), event.rule);
}

bool is_from_leader(const PastEvent& event) {
    return event.carries<raft::AppendEntries, raft::InstallSnapshot>();
}

// Returns the last time at which another node could have sent a message that arrives before the event.
sim::Time last_time_to_send(const Collector& c) {
    return c.event.at - c.past.timing_at(c.event.at).latency.min;
}

// Returns the node's first event after the contact in which its term is later than `term`.
PastEvent first_in_later_term(const Collector& c, const LeaderContact& contact, raft::Term term) {
    return c.past.oldest(contact.handled.number, c.event.number,
                         [&](const PastEvent& e) { return e.is_by(c.event.node) && e.term > term; });
}

bool has_led_since(const Collector& c, const LeaderContact& contact) {
    return static_cast<bool>(c.past.oldest(contact.handled.number, c.event.number,
                                           [&](const PastEvent& e) { return e.is_by(c.event.node, BecomesLeader); }));
}

// Returns the first message from that leader that was lost by chance and would have arrived in time: before the event,
// and before the node would have rejected it for its old term.
PastEvent first_lost_message(const Collector& c, const LeaderContact& contact) {
    return c.past.oldest(contact.sent.number, c.event.number, [&](const PastEvent& e) {
        const bool is_on_link = e.node == c.event.node && e.peer == contact.handled.peer;
        if (!is_on_link || !e.is_lost_by(sim::LostBy::Chance) || !is_from_leader(e)) return false;
        const PastEvent sending = c.past.cause_of(e);
        if (!sending.is_sending() || sending.due() > c.event.at) return false;
        const PastEvent later_term = first_in_later_term(c, contact, e.term);
        return !later_term || sending.due() < later_term.at;
    });
}

// Returns the entry that removed the node from the cluster: a leader sends nothing to servers that are not members. If
// the node has heard from that leader, this matters only if the others were sent a heartbeat afterwards.
PastEvent removal_of_node(const Collector& c, const LeaderContact& contact) {
    if (!contact.handled) {
        const PastEvent change =
            c.past.newest(c.event.number, [](const PastEvent& e) { return appended_configuration(e).has_value(); });
        return change && !appended_configuration(change)->contains(c.event.node) ? change : PastEvent();
    }
    PastEvent removal;
    bool sent_heartbeat = false;
    c.past.newest(contact.sent ? c.event.number : 0, [&](const PastEvent& e) {
        if (e.number <= contact.sent.cause) return true; // the step that sent the node its last message
        if (e.node != contact.handled.peer) return false;
        sent_heartbeat = sent_heartbeat || e.is(SendsHeartbeat);
        const std::optional<raft::Configuration> members = appended_configuration(e);
        if (members && members->contains(c.event.node)) return true;
        if (members && sent_heartbeat) removal = e;
        return false;
    });
    return removal;
}

// Returns the node's term while it waited for a leader. A later term that it adopted at the last moment is ignored,
// unless it has rejected a leader since: neither that candidate nor a leader that stepped down for it could have been
// heard in time.
raft::Term term_while_waiting(const Collector& c) {
    const sim::Time too_late = last_time_to_send(c);
    raft::Term term = c.event.term;
    c.past.newest(c.event.number, [&](const PastEvent& e) {
        if (e.at <= too_late || e.number <= c.event.cause) return true;
        if (e.is_by(c.event.node) && e.rule == raft::Rule::StepDownOnHigherTerm)
            term = e.fact(raft::Fact::CurrentTerm).value_or(term);
        return e.is_by(c.event.node, RejectsEntries, RefusesSnapshot);
    });
    return term;
}

// Adds why another candidate of this term did not win.
void add_failed_candidate(Collector& c, raft::Term term) {
    const PastEvent election = c.past.newest(
        c.event.number,
        [&](const PastEvent& e) { return e.is(StartsElection) && e.term == term && e.node != c.event.node; },
        [&](const PastEvent& e) { return e.is_by(c.event.node) && e.term < term; });
    if (election) add_missing_votes(c, {election.node, term, election.number}, last_time_to_send(c));
}

// Returns the event before `before` in which the leader stepped down, if the node missed a heartbeat because of it.
PastEvent end_of_leadership(const Collector& c, const LeaderContact& contact, std::uint64_t before) {
    if (!contact.handled || has_led_since(c, contact)) return {};
    const PastEvent end = c.past.oldest(contact.sent.number, before,
                                        [&](const PastEvent& e) { return e.is_by(contact.handled.peer, StepsDown); });
    if (!end) return {};
    const bool has_timers = c.past.capabilities().can_simulate();
    const sim::Time due = has_timers ? c.past.replay_before(end.at).world().servers[end.node].timer_due : sim::kNever;
    const sim::Time heartbeat = due == sim::kNever ? end.at : std::max(due, end.at);
    return heartbeat + c.past.timing_at(end.at).latency.min <= c.event.at ? end : PastEvent();
}

// Adds the event that set the timer, unless it was a leader's message: a vote, an unsuccessful election or Pre-Vote
// round, or a restart. Also adds why the candidate in question did not win. Returns whether there is such an event.
bool add_timer_reset(Collector& c) {
    const PastEvent step = c.past.cause_of(c.event);
    if (!step || is_from_leader(step)) return false;
    if (step.kind == PastEvent::Kind::Input) {
        c.add(step);
        return true;
    }
    const PastEvent reset = c.past.newest(
        c.event.number,
        [&](const PastEvent& e) {
            return e.cause == step.number &&
                   e.is_by(c.event.node, StartsElection, RequestsPreVotes, GrantsVote, StepsDown);
        },
        [&](const PastEvent& e) { return e.number <= step.number; });
    c.add(reset);
    if (reset.is(GrantsVote)) add_missing_votes(c, {reset.peer, reset.term, step.number}, last_time_to_send(c));
    if (reset.is_any(StartsElection, RequestsPreVotes))
        add_missing_votes(c, {reset.node, reset.term, step.number}, c.event.at);
    return static_cast<bool>(reset);
}

// Adds why the node did not hear from its last leader again: user inputs or, if there are none, the end of that
// leadership. `is_explained` says that the event has a reason already. Returns the inputs.
EventNumbers add_silence(Collector& c, const LeaderContact& contact, const InputSearch& search, bool is_explained) {
    const Past& past = c.past;
    const raft::NodeId leader = contact.handled.peer;
    EventNumbers inputs;
    add_recent_inputs(past, search, inputs);
    add_lasting_settings(past, search, inputs);
    const raft::Term term = c.event.kind == PastEvent::Kind::Timer ? term_while_waiting(c) : 0;
    const bool left_term = contact.handled && term > contact.handled.term;
    PastEvent last_chance = c.event; // from here on, the node would have rejected the leader
    if (left_term) {
        // A vote already explains the term.
        const PastEvent start = start_of_term(past, c.event.node, term, c.event.number);
        const auto votes = [&](const PastEvent& e) { return e.is_by(c.event.node, GrantsVote); };
        if (start && !past.oldest(start.number, c.event.number, votes)) c.add(start);
        add_failed_candidate(c, term);
        if (const PastEvent first = first_in_later_term(c, contact, contact.handled.term)) last_chance = first;
    }
    const PastEvent removal = left_term ? PastEvent() : removal_of_node(c, contact);
    c.add(removal);
    if (inputs.empty() && !removal) {
        if (const PastEvent end = end_of_leadership(c, contact, last_chance.number)) {
            c.add(end);
            add_failed_candidate(c, end.term); // the candidate for whose term it stepped down
        } else if (!is_explained && !left_term) {
            // Something else would also have silenced the leader, but this fault is what actually did.
            const std::uint64_t fault = std::max(last_stop(past, c.event.number, leader).number,
                                                 lasting_cut(past, c.event.number, leader, c.event.node).number);
            if (fault > contact.sent.number) inputs.push_back(fault);
        }
    }
    // A newer leader may have fallen silent before the old one was heard for the last time.
    const PastEvent elected = past.newest(c.event.number, [](const PastEvent& e) { return e.is(BecomesLeader); });
    if (elected && elected.node != leader && elected.node != c.event.node && elected.at < search.since) {
        InputSearch newer = search;
        newer.since = elected.at;
        add_recent_inputs(past, newer, inputs);
    }
    c.add(inputs);
    if (contact.handled) c.add(first_lost_message(c, contact));
    return inputs;
}

} // namespace

LeaderContact last_leader_contact(const Past& past, raft::NodeId node, std::uint64_t before) {
    const PastEvent handled = past.newest(before, [=](const PastEvent& e) { return hears_leader(e, node); });
    return {.handled = handled, .sent = past.cause_of(past.cause_of(handled))};
}

PastEvent loss_of_leader(const Past& past, raft::NodeId node, std::uint64_t before) {
    const PastEvent knew =
        past.newest(before, [=](const PastEvent& e) { return hears_leader(e, node) || e.is_by(node, BecomesLeader); });
    if (!knew) return {};
    return past.oldest(knew.number, before, [=](const PastEvent& e) {
        return e.node == node &&
               (e.is_input<sim::Restart>() || e.is_any(StepsDown, AdoptsTerm, StartsElection, RequestsPreVotes));
    });
}

void add_timeout_reasons(Collector& c) {
    const raft::NodeId node = c.event.node;
    const LeaderContact contact = last_leader_contact(c.past, node, c.event.number);
    const sim::Time set_at = c.past.cause_of(c.event).at;
    const auto times_out = [node](const sim::TraceEvent& event) {
        const auto* fired = std::get_if<sim::TimerFiredEvent>(&event.payload);
        return fired != nullptr && event.node == node && fired->timer == raft::Timer::Election && !fired->manual;
    };
    // After the node has heard from a leader again or been leader itself, a timeout belongs to a different silence.
    const auto hears_again = [node, set_at, heard_at = contact.handled.at](const sim::TraceEvent& event) {
        const raft::NodeEvent* replayed = node_event_by(node, event);
        if (replayed == nullptr) return false;
        return (replayed->kind == BecomesLeader && event.at > set_at) ||
               (is_leader_contact(replayed->kind, replayed->reason.rule) && event.at > heard_at);
    };
    const InputSearch search{.at = c.event.at,
                             .matches = times_out,
                             .may_be_cause = is_fault_or_timing,
                             .since = contact.sent.at,
                             .not_before = set_at,
                             .preempts = hears_again};
    EventNumbers inputs = add_silence(c, contact, search, add_timer_reset(c));
    // Nodes that stopped and links that were cut long before the leader fell silent may have kept this node, or an
    // earlier candidate, from winning.
    add_lasting_faults(c.past, search, set_at, inputs);
    c.add(inputs);
}

void add_reasons_to_consider_candidate(Collector& c) {
    const Past& past = c.past;
    const PastEvent& vote = c.event;
    // No node disregards an election that began with TimeoutNow.
    if (past.cause_of(past.cause_of(past.cause_of(vote))).carries<raft::TimeoutNow>()) return;
    const LeaderContact contact = last_leader_contact(past, vote.node, vote.number);
    const bool is_silent = contact.handled && vote.at - contact.handled.at >= past.election_timeouts_at(vote.at).min;
    // The node checks whether it knows a leader before it adopts the candidate's term.
    if (!is_silent || has_led_since(c, contact)) return c.add(loss_of_leader(past, vote.node, vote.cause));
    const PastEvent disregarded = past.newest(
        vote.number,
        [&](const PastEvent& e) {
            return e.is_by(vote.node) && e.peer == vote.peer && e.rule == raft::Rule::DisregardCandidates;
        },
        [&](const PastEvent& e) { return e.number <= contact.handled.number; });
    InputSearch search = c.search(contact.sent.at, is_fault_or_timing);
    search.not_before = std::max(contact.handled.at, disregarded.at);
    search.preempts = [&](const sim::TraceEvent& event) {
        const raft::NodeEvent* replayed = node_event_by(vote.node, event);
        return replayed != nullptr && replayed->peer == vote.peer &&
               replayed->reason.rule == raft::Rule::DisregardCandidates;
    };
    add_silence(c, contact, search, false);
}

} // namespace why::inline abi
