#include "raft/why/causes/silence.h"

#include <algorithm>
#include <iterator>

#include "raft/core/message.h"
#include "raft/why/causes/attempt.h"
#include "raft/why/causes/causing_inputs.h"
#include "raft/why/causes/outages.h"
#include "raft/why/causes/sending_event.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using history::Record;
using raft::NodeEventKind;
using EventNumbers = std::vector<std::uint64_t>;

// Returns whether this node event is a reaction to a leader of the node's own term or a later one.
bool is_leader_contact(NodeEventKind kind, raft::Rule rule) {
    switch (kind) {
        case NodeEventKind::AcceptsHeartbeat:
        case NodeEventKind::AppendsEntries:
        case NodeEventKind::InstallsSnapshot:
        case NodeEventKind::NeedsNoSnapshot:
        case NodeEventKind::ReceivesPart: return true;
        case NodeEventKind::RejectsEntries: return rule == raft::Rule::AppendOnlyIfPreviousMatches;
        default: return false;
    }
}

bool is_from_leader(const Record& record) {
    return record.kind == Record::Kind::Message && (record.body == raft::Body(raft::AppendEntries()).index() ||
                                                    record.body == raft::Body(raft::InstallSnapshot()).index());
}

// Returns when the node entered a term later than `term` after the event `after`, or kNever if it did not.
sim::Time time_of_later_term(const Past& past, const history::RecordedEvent& timer, std::uint64_t after,
                             raft::Term term) {
    sim::Time first = sim::kNever;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.kind == Record::Kind::NodeEvent && node_event.node == timer.record.node &&
            node_event.term > term)
            first = node_event.at;
        return event.number() <= after;
    });
    return first;
}

// Adds the first message from that leader that was lost at random and would have arrived in time: before the timer
// expired, and before the node would have rejected it for its old term.
void add_loss(const Past& past, const history::RecordedEvent& timer, const LeaderContact& contact,
              EventNumbers& reasons) {
    const Record record = timer.record;
    std::uint64_t lost = 0;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        if (event.number() <= contact.sent) return true;
        const Record& message = event.record;
        const bool from_leader = message.is(sim::MessageEvent::Kind::Lost) && is_from_leader(message) &&
                                 message.node == record.node && message.peer == contact.leader &&
                                 event.page.lost_by(message) == sim::LostBy::Chance;
        if (!from_leader) return false;
        const std::optional<history::RecordedEvent> sending = past.find(event.cause());
        if (!sending || !sending->record.is(sim::MessageEvent::Kind::Sent)) return false;
        const sim::Time due = sending->page.due_of(sending->record);
        if (due <= record.at && due < time_of_later_term(past, timer, contact.handled, message.term))
            lost = event.number();
        return false;
    });
    if (lost != 0) reasons.push_back(lost);
}

// Adds the node's removal from the cluster, if the leader has removed it since: a leader sends nothing to servers that
// are not members. This matters only if it sent the others a heartbeat afterwards.
bool add_removal(const Past& past, const history::RecordedEvent& timer, const LeaderContact& contact,
                 EventNumbers& reasons) {
    const std::optional<history::RecordedEvent> sending = past.find(contact.sent);
    if (!sending) return false;
    std::uint64_t removed = 0;
    bool sends = false;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        if (event.number() <= sending->cause()) return true; // The step that sent the node its last message.
        const Record& node_event = event.record;
        if (node_event.node != contact.leader) return false;
        sends = sends || node_event.is(NodeEventKind::SendsHeartbeat);
        const std::optional<raft::Configuration> members = requested_members(event);
        if (!members) return false;
        const bool removes = !members->contains(timer.record.node);
        if (removes && sends) removed = event.number();
        return !removes;
    });
    if (removed != 0) reasons.push_back(removed);
    return removed != 0;
}

// Like add_removal, for a node that has never heard from a leader: adds the newest membership change if it excludes the
// node.
bool add_exclusion(const Past& past, const history::RecordedEvent& timer, EventNumbers& reasons) {
    std::uint64_t excluded = 0;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        const std::optional<raft::Configuration> members = requested_members(event);
        if (members && !members->contains(timer.record.node)) excluded = event.number();
        return members.has_value();
    });
    if (excluded != 0) reasons.push_back(excluded);
    return excluded != 0;
}

// Returns when this leader would have sent its next heartbeat after the event `after`.
sim::Time next_heartbeat(const Past& past, raft::NodeId leader, std::uint64_t after, const sim::Timing& timing) {
    sim::Time last = 0;
    past.scan_backward(after, [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        const bool sends = node_event.is(NodeEventKind::SendsHeartbeat) || node_event.is(NodeEventKind::BecomesLeader);
        const bool found = sends && node_event.node == leader;
        if (found) last = node_event.at;
        return found;
    });
    return last + timing.heartbeat;
}

// Returns whether the node has itself been leader since it heard from that leader.
bool has_led_since(const Past& past, const history::RecordedEvent& silence_end, const LeaderContact& contact) {
    bool was_leader = false;
    past.scan_backward(silence_end.number(), [&](const history::RecordedEvent& event) {
        was_leader = event.record.is(NodeEventKind::BecomesLeader) && event.record.node == silence_end.record.node;
        return was_leader || event.number() <= contact.handled;
    });
    return was_leader;
}

// Returns the node's term while it waited for a leader. A later term that it adopted at the last moment is ignored,
// unless it has rejected a leader since: neither that candidate nor a leader that stepped down for it could have been
// heard in time.
raft::Term term_while_waiting(const Past& past, const history::RecordedEvent& timer) {
    const sim::Time too_late = timer.record.at - past.timing_at(timer.record.at).latency.min;
    raft::Term term = timer.record.term;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.at <= too_late || event.number() <= timer.cause()) return true;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != timer.record.node) return false;
        if (node_event.rule == raft::Rule::StepDownOnHigherTerm)
            term = value_of(event.page.node_event_of(node_event).reason, raft::Fact::CurrentTerm).value_or(term);
        return node_event.is(NodeEventKind::RejectsEntries) || node_event.is(NodeEventKind::RefusesSnapshot);
    });
    return term;
}

// Returns the event in which the node entered this term, through a message or through its own election.
std::uint64_t term_entry_event(const Past& past, const history::RecordedEvent& timer, raft::Term term) {
    std::uint64_t step = 0;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.kind != Record::Kind::NodeEvent || node_event.node != timer.record.node) return false;
        const bool enters_term =
            node_event.is(NodeEventKind::AdoptsTerm) || node_event.is(NodeEventKind::StartsElection);
        if (enters_term && node_event.term == term) step = event.number();
        // A vote already explains the term.
        return step != 0 || node_event.term < term || node_event.is(NodeEventKind::GrantsVote);
    });
    return step;
}

// Adds why another candidate of this term did not win.
void add_failed_candidate(const history::Run& run, history::BranchId branch, const Past& past,
                          const history::RecordedEvent& silence_end, raft::Term term, EventNumbers& reasons) {
    past.scan_backward(silence_end.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.kind == Record::Kind::NodeEvent && node_event.term < term &&
            node_event.node == silence_end.record.node)
            return true;
        if (!node_event.is(NodeEventKind::StartsElection) || node_event.term != term ||
            node_event.node == silence_end.record.node)
            return false;
        const Attempt attempt{.candidate = node_event.node, .term = term, .begin = event.number()};
        std::ranges::copy(
            reasons_for_missing_votes(run, branch, past, attempt, silence_end.number(),
                                      silence_end.record.at - past.timing_at(silence_end.record.at).latency.min),
            std::back_inserter(reasons));
        return true;
    });
}

// Returns whether the node has moved to a later term than that of the last leader it heard from.
bool has_left_leaders_term(const Past& past, const history::RecordedEvent& silence_end, const LeaderContact& contact) {
    const std::optional<history::RecordedEvent> handled = past.find(contact.handled);
    return handled && silence_end.record.kind == Record::Kind::Timer &&
           term_while_waiting(past, silence_end) > handled->record.term;
}

// Returns the number of the first event in which the node was in a later term than the last leader it heard from.
std::uint64_t first_event_in_later_term(const Past& past, const history::RecordedEvent& silence_end,
                                        const LeaderContact& contact) {
    const raft::Term term = past.find(contact.handled)->record.term;
    std::uint64_t first = silence_end.number();
    past.scan_backward(silence_end.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.kind == Record::Kind::NodeEvent && node_event.node == silence_end.record.node &&
            node_event.term > term)
            first = event.number();
        return event.number() <= contact.handled;
    });
    return first;
}

// Adds the event in which the leader stepped down, if it did so before the event `before` and early enough for the node
// to miss a heartbeat.
void add_end_of_leadership(const history::Run& run, history::BranchId branch, const Past& past,
                           const history::RecordedEvent& silence_end, const LeaderContact& contact,
                           std::uint64_t before, EventNumbers& reasons) {
    if (has_led_since(past, silence_end, contact)) return;
    std::uint64_t end = 0; // The first time; it may step down again later as a candidate.
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        if (event.number() <= contact.sent) return true;
        if (event.record.is(NodeEventKind::StepsDown) && event.record.node == contact.leader) end = event.number();
        return false;
    });
    if (end == 0) return;
    const sim::Timing& timing = past.timing_at(past.find(end)->record.at);
    const sim::Time first_missed_heartbeat = next_heartbeat(past, contact.leader, end, timing) + timing.latency.min;
    if (first_missed_heartbeat > silence_end.record.at) return;
    reasons.push_back(end);
    // The candidate for whose term it stepped down did not win.
    add_failed_candidate(run, branch, past, silence_end, past.find(end)->record.term, reasons);
}

// Adds the event that reset the timer, unless it was a leader's message: a vote, an unsuccessful election or Pre-Vote
// round, or a restart. Also adds why the candidate in question did not win.
void add_timer_reset(const history::Run& run, history::BranchId branch, const Past& past,
                     const history::RecordedEvent& timer, EventNumbers& reasons) {
    const std::uint64_t set_by = timer.cause();
    const std::optional<history::RecordedEvent> reset = past.find(set_by);
    if (!reset || is_from_leader(reset->record)) return;
    if (reset->record.kind == Record::Kind::Input) {
        reasons.push_back(set_by);
        return;
    }
    const raft::NodeId node = timer.record.node;
    Attempt attempt;
    past.scan_backward(timer.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        const bool campaigns =
            node_event.is(NodeEventKind::StartsElection) || node_event.is(NodeEventKind::RequestsPreVotes);
        const bool resets_timer =
            campaigns || node_event.is(NodeEventKind::GrantsVote) || node_event.is(NodeEventKind::StepsDown);
        const bool found = resets_timer && node_event.node == node && event.cause() == set_by;
        if (found) reasons.push_back(event.number());
        if (found && !node_event.is(NodeEventKind::StepsDown)) {
            attempt = {.candidate = campaigns ? node : node_event.peer, .term = node_event.term, .begin = set_by};
        }
        return found || event.number() <= set_by;
    });
    if (attempt.candidate == raft::kNobody) return;
    // If another node had won, the news would have needed at least the minimum latency to get here.
    const sim::Time min_latency = attempt.candidate == node ? 0 : past.timing_at(timer.record.at).latency.min;
    std::ranges::copy(
        reasons_for_missing_votes(run, branch, past, attempt, timer.number(), timer.record.at - min_latency),
        std::back_inserter(reasons));
}

// Returns when the newest leader was elected, or kNever if that leader is this node or the one it last heard from.
sim::Time unheard_leader_start(const Past& past, const history::RecordedEvent& silence_end,
                               const LeaderContact& contact) {
    sim::Time begin = sim::kNever;
    past.scan_backward(silence_end.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        const bool leads = node_event.is(NodeEventKind::BecomesLeader);
        if (leads && node_event.node != contact.leader && node_event.node != silence_end.record.node)
            begin = node_event.at;
        return leads;
    });
    return begin;
}

// Adds the reasons why the node did not hear from its last leader again: user inputs or, if there are none, the end of
// that leadership. Returns the inputs.
EventNumbers add_causes_of_silence(const history::Run& run, const Past& past, const history::RecordedEvent& event,
                                   const LeaderContact& contact, const InputSearch& search, EventNumbers& reasons) {
    EventNumbers inputs = find_causing_inputs(run, past, search);
    const bool left_term = has_left_leaders_term(past, event, contact);
    const bool removed = !left_term && (add_removal(past, event, contact, reasons) ||
                                        (contact.number == 0 && add_exclusion(past, event, reasons)));
    std::ranges::copy(find_causing_settings(run, past, search, inputs), std::back_inserter(inputs));
    std::uint64_t listens_until = event.number();
    if (left_term) { // It rejects the old leader's messages, and no node has won since.
        const raft::Term term = term_while_waiting(past, event);
        reasons.push_back(term_entry_event(past, event, term));
        listens_until = first_event_in_later_term(past, event, contact);
        add_failed_candidate(run, search.position.branch, past, event, term, reasons);
    }
    if (inputs.empty() && !removed)
        add_end_of_leadership(run, search.position.branch, past, event, contact, listens_until, reasons);
    if (inputs.empty() && !removed && reasons.empty()) {
        // Something else would also have silenced the leader, but this fault is what actually did.
        const std::uint64_t stop = last_stop(past, event.number(), contact.leader);
        const std::uint64_t cut =
            contact.leader < raft::kMaxNodes ? lasting_cut(past, event.number(), contact.leader, event.record.node) : 0;
        if (std::max(stop, cut) > contact.sent) inputs.push_back(std::max(stop, cut));
    }
    // A newer leader may have fallen silent before the old one was heard for the last time.
    InputSearch newer = search;
    newer.since = unheard_leader_start(past, event, contact);
    if (newer.since < search.since)
        std::ranges::copy(find_causing_inputs(run, past, newer), std::back_inserter(inputs));
    reasons.insert(reasons.end(), inputs.begin(), inputs.end());
    if (contact.number != 0) add_loss(past, event, contact, reasons);
    return inputs;
}

// Returns when the node last ignored this candidate before granting this vote, or 0 if it never did.
sim::Time last_disregard(const Past& past, const history::RecordedEvent& vote) {
    sim::Time last = 0;
    past.scan_backward(vote.number(), [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        const bool found = node_event.kind == Record::Kind::NodeEvent && node_event.node == vote.record.node &&
                           node_event.peer == vote.record.peer && node_event.rule == raft::Rule::DisregardCandidates;
        if (found) last = node_event.at;
        return found;
    });
    return last;
}

// Returns whether the candidate of this vote started its election because of TimeoutNow. No node ignores such a
// candidate.
bool is_transfer_election(const Past& past, const history::RecordedEvent& vote) {
    const std::optional<history::RecordedEvent> delivery = past.find(vote.cause());
    const std::optional<history::RecordedEvent> sending = delivery ? past.find(delivery->cause()) : std::nullopt;
    const std::optional<history::RecordedEvent> trigger = sending ? past.find(sending->cause()) : std::nullopt;
    return trigger && has_body<raft::TimeoutNow>(trigger->record);
}

} // namespace

std::optional<raft::Configuration> requested_members(const history::RecordedEvent& event) {
    if (!event.record.is(NodeEventKind::AppendsRequest)) return std::nullopt;
    const raft::Command command = event.page.node_event_of(event.record).entry.command;
    if (command.op != raft::Op::Members) return std::nullopt;
    return raft::configuration_of(command);
}

std::uint64_t loss_of_leader(const Past& past, raft::NodeId node, std::uint64_t before) {
    std::uint64_t lost = 0;
    bool knew = false;
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        const Record& record = event.record;
        if (record.node != node) return false;
        const bool restarts = record.is_input<sim::Restart>();
        const bool forgets = record.is(NodeEventKind::StepsDown) || record.is(NodeEventKind::AdoptsTerm) ||
                             record.is(NodeEventKind::StartsElection) || record.is(NodeEventKind::RequestsPreVotes);
        knew = record.is(NodeEventKind::BecomesLeader) ||
               (record.kind == Record::Kind::NodeEvent &&
                is_leader_contact(static_cast<NodeEventKind>(record.subkind), record.rule));
        if (restarts || forgets) lost = event.number();
        return knew;
    });
    return knew ? lost : 0;
}

LeaderContact last_heard(const Past& past, raft::NodeId node, std::uint64_t before) {
    LeaderContact contact;
    past.scan_backward(before, [&](const history::RecordedEvent& event) {
        const Record& node_event = event.record;
        if (node_event.node != node || node_event.kind != Record::Kind::NodeEvent) return false;
        if (!is_leader_contact(static_cast<NodeEventKind>(node_event.subkind), node_event.rule)) return false;
        contact.leader = node_event.peer;
        contact.number = event.cause();
        contact.handled = event.number();
        contact.at = node_event.at;
        return true;
    });
    if (const auto delivery = past.find(contact.number)) contact.sent = delivery->cause();
    if (const auto sending = past.find(contact.sent)) contact.sent_at = sending->record.at;
    return contact;
}

std::vector<std::uint64_t> reasons_for_silence(const history::Run& run, history::BranchId branch, const Past& past,
                                               const history::RecordedEvent& timer) {
    EventNumbers reasons;
    const LeaderContact contact = last_heard(past, timer.record.node, timer.number());
    add_timer_reset(run, branch, past, timer, reasons);
    const raft::NodeId node = timer.record.node;
    const auto times_out = [node](const sim::TraceEvent& event) {
        const auto* fired = std::get_if<sim::TimerFiredEvent>(&event.payload);
        return fired != nullptr && event.node == node && fired->timer == raft::Timer::Election && !fired->manual;
    };
    const std::optional<history::RecordedEvent> reset = past.find(timer.cause());
    const sim::Time set_at = reset ? reset->record.at : 0;
    // After the node has heard from a leader again or been leader itself, a timeout belongs to a different silence.
    // Messages rejected for an old term do not count, because they do not reset the timer.
    const auto hears_again = [node, contact, set_at](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        if (acted == nullptr || event.node != node) return false;
        const bool leads = acted->event.kind == NodeEventKind::BecomesLeader && event.at > set_at;
        return leads || (event.at > contact.at && is_leader_contact(acted->event.kind, acted->event.reason.rule));
    };
    const InputSearch search{.position = {branch, timer.record.at},
                             .matches = times_out,
                             .not_before = set_at,
                             .may_be_cause = is_fault_or_timing,
                             .since = contact.sent_at,
                             .preempts = hears_again};
    const EventNumbers inputs = add_causes_of_silence(run, past, timer, contact, search, reasons);
    // Nodes that stopped and links that were cut long before the leader fell silent may have kept this node, or an
    // earlier candidate, from winning.
    std::ranges::copy(find_lasting_faults(run, past, search, search.not_before, inputs), std::back_inserter(reasons));
    return reasons;
}

std::vector<std::uint64_t> reasons_to_hear_candidate(const history::Run& run, history::BranchId branch,
                                                     const Past& past, const history::RecordedEvent& vote) {
    EventNumbers reasons;
    const Record record = vote.record;
    if (is_transfer_election(past, vote)) return reasons;
    const LeaderContact contact = last_heard(past, record.node, vote.number());
    const bool leader_is_silent = record.at - contact.at >= past.timing_at(record.at).election.min;
    if (contact.leader == raft::kNobody || !leader_is_silent || has_led_since(past, vote, contact)) {
        // The node checks whether it knows a leader before it adopts the candidate's term.
        const std::uint64_t lost = loss_of_leader(past, record.node, vote.cause());
        if (lost != 0) reasons.push_back(lost);
        return reasons;
    }
    const auto votes = [record](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        return acted != nullptr && event.node == record.node && acted->event.peer == record.peer &&
               record.is(acted->event.kind);
    };
    const auto disregards = [record](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        return acted != nullptr && event.node == record.node && acted->event.peer == record.peer &&
               acted->event.reason.rule == raft::Rule::DisregardCandidates;
    };
    const InputSearch search{.position = {branch, record.at},
                             .matches = votes,
                             .not_before = std::max(contact.at, last_disregard(past, vote)),
                             .may_be_cause = is_fault_or_timing,
                             .since = contact.sent_at,
                             .preempts = disregards};
    add_causes_of_silence(run, past, vote, contact, search, reasons);
    return reasons;
}

} // namespace why
