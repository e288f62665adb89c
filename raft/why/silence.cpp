#include "raft/why/silence.h"

#include <algorithm>
#include <iterator>

#include "raft/core/message_fields.h"
#include "raft/why/acts.h"
#include "raft/why/attempt.h"
#include "raft/why/event_behind.h"
#include "raft/why/outages.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using raft::NodeEventKind;
using sim::Record;
using Numbers = std::vector<std::uint64_t>;

// Does a node do this when a leader of its own term, or a later one, has sent it something?
bool follows_leader(NodeEventKind deed, raft::Rule rule) {
    switch (deed) {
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

// When the node came to a later term than this, after an event; kNever: it did not.
sim::Time later_term(const Past& past, const sim::RecordedEvent& timer, std::uint64_t after, raft::Term term) {
    sim::Time first = sim::kNever;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        if (deed.kind == Record::Kind::Deed && deed.node == timer.record.node && deed.term > term) first = deed.at;
        return event.number() <= after;
    });
    return first;
}

// Adds the first message from that leader that was lost by chance and would have arrived in time: before the timer ran
// out, and before the node would have rejected it for its old term.
void add_loss(const Past& past, const sim::RecordedEvent& timer, const Heard& heard, Numbers& reasons) {
    const Record record = timer.record;
    std::uint64_t lost = 0;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        if (event.number() <= heard.sent) return true;
        const Record& one = event.record;
        const bool from_leader = one.is(sim::MessageEvent::Kind::Lost) && is_from_leader(one) &&
                                 one.node == record.node && one.peer == heard.leader &&
                                 event.page.lost_by(one) == sim::LostBy::Chance;
        if (!from_leader) return false;
        const std::optional<sim::RecordedEvent> sending = past.find(event.cause());
        if (!sending || !sending->record.is(sim::MessageEvent::Kind::Sent)) return false;
        const sim::Time due = sending->page.due_of(sending->record);
        if (due <= record.at && due < later_term(past, timer, heard.taken, one.term)) lost = event.number();
        return false;
    });
    if (lost != 0) reasons.push_back(lost);
}

// Adds that the leader removed the node from the cluster since, if it did: a leader sends nothing to servers that are
// no members. That matters only if it sent the others a heartbeat afterwards.
bool add_removal(const Past& past, const sim::RecordedEvent& timer, const Heard& heard, Numbers& reasons) {
    const std::optional<sim::RecordedEvent> sending = past.find(heard.sent);
    if (!sending) return false;
    std::uint64_t removed = 0;
    bool sends = false;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        if (event.number() <= sending->cause()) return true; // the step in which it was sent its last message
        const Record& deed = event.record;
        if (deed.node != heard.leader) return false;
        sends = sends || deed.is(NodeEventKind::SendsHeartbeat);
        const std::optional<raft::Configuration> members = requested_members(event);
        if (!members) return false;
        const bool removes = !members->contains(timer.record.node);
        if (removes && sends) removed = event.number();
        return !removes;
    });
    if (removed != 0) reasons.push_back(removed);
    return removed != 0;
}

// The same for a node that has heard no leader: adds the newest change of members, if that left it out.
bool add_exclusion(const Past& past, const sim::RecordedEvent& timer, Numbers& reasons) {
    std::uint64_t excluded = 0;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        const std::optional<raft::Configuration> members = requested_members(event);
        if (members && !members->contains(timer.record.node)) excluded = event.number();
        return members.has_value();
    });
    if (excluded != 0) reasons.push_back(excluded);
    return excluded != 0;
}

// When this leader would have sent its next heartbeat after an event.
sim::Time next_heartbeat(const Past& past, raft::NodeId leader, std::uint64_t after, const sim::Timing& timing) {
    sim::Time last = 0;
    past.back_from(after, [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        const bool sends = deed.is(NodeEventKind::SendsHeartbeat) || deed.is(NodeEventKind::BecomesLeader);
        const bool found = sends && deed.node == leader;
        if (found) last = deed.at;
        return found;
    });
    return last + timing.heartbeat;
}

// Has the node led itself since it heard that leader?
bool has_led_since(const Past& past, const sim::RecordedEvent& silent, const Heard& heard) {
    bool led = false;
    past.back_from(silent.number(), [&](const sim::RecordedEvent& event) {
        led = event.record.is(NodeEventKind::BecomesLeader) && event.record.node == silent.record.node;
        return led || event.number() <= heard.taken;
    });
    return led;
}

// The term of the node while it waited in vain. A later one that it adopted at the last moment kept no leader from it,
// unless it rejected one since: neither that candidate nor a leader that stepped down for it could have been heard by
// then.
raft::Term term_while_waiting(const Past& past, const sim::RecordedEvent& timer) {
    const sim::Time too_late = timer.record.at - past.timing_at(timer.record.at).latency.least;
    raft::Term term = timer.record.term;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        if (deed.at <= too_late || event.number() <= timer.cause()) return true;
        if (deed.kind != Record::Kind::Deed || deed.node != timer.record.node) return false;
        if (deed.rule == raft::Rule::StepDownOnHigherTerm)
            term = value_of(event.page.deed_of(deed).by, raft::Fact::CurrentTerm).value_or(term);
        return deed.is(NodeEventKind::RejectsEntries) || deed.is(NodeEventKind::RefusesSnapshot);
    });
    return term;
}

// How the node came to this term: by a message, or by its own election.
std::uint64_t own_step_to(const Past& past, const sim::RecordedEvent& timer, raft::Term term) {
    std::uint64_t step = 0;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        if (deed.kind != Record::Kind::Deed || deed.node != timer.record.node) return false;
        const bool comes = deed.is(NodeEventKind::AdoptsTerm) || deed.is(NodeEventKind::StartsElection);
        if (comes && deed.term == term) step = event.number();
        return step != 0 || deed.term < term || deed.is(NodeEventKind::GrantsVote); // a vote says the same
    });
    return step;
}

// Adds why another node that stood in this term did not win.
void add_failed_candidate(const sim::Run& run, sim::BranchId branch, const Past& past, const sim::RecordedEvent& silent,
                          raft::Term term, Numbers& reasons) {
    past.back_from(silent.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        if (deed.kind == Record::Kind::Deed && deed.term < term && deed.node == silent.record.node) return true;
        if (!deed.is(NodeEventKind::StartsElection) || deed.term != term || deed.node == silent.record.node)
            return false;
        const Attempt attempt{.candidate = deed.node, .term = term, .begin = event.number()};
        std::ranges::copy(reasons_for_missing_votes(run, branch, past, attempt, silent.number(),
                                                    silent.record.at - past.timing_at(silent.record.at).latency.least),
                          std::back_inserter(reasons));
        return true;
    });
}

// Has the node gone on to a later term than that of the leader that it heard last?
bool has_gone_on(const Past& past, const sim::RecordedEvent& silent, const Heard& heard) {
    const std::optional<sim::RecordedEvent> taken = past.find(heard.taken);
    return taken && silent.record.kind == Record::Kind::Timer && term_while_waiting(past, silent) > taken->record.term;
}

// The number of the first event at which the node was in a later term than the leader that it heard last.
std::uint64_t first_step_beyond(const Past& past, const sim::RecordedEvent& silent, const Heard& heard) {
    const raft::Term term = past.find(heard.taken)->record.term;
    std::uint64_t first = silent.number();
    past.back_from(silent.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        if (deed.kind == Record::Kind::Deed && deed.node == silent.record.node && deed.term > term)
            first = event.number();
        return event.number() <= heard.taken;
    });
    return first;
}

// Adds that the leader stepped down since, if it did so before the event with this number, and early enough to be
// missed.
void add_end_of_leadership(const sim::Run& run, sim::BranchId branch, const Past& past,
                           const sim::RecordedEvent& silent, const Heard& heard, std::uint64_t before,
                           Numbers& reasons) {
    if (has_led_since(past, silent, heard)) return;
    std::uint64_t end = 0; // the first time; later it may have given up as a candidate
    past.back_from(before, [&](const sim::RecordedEvent& event) {
        if (event.number() <= heard.sent) return true;
        if (event.record.is(NodeEventKind::StepsDown) && event.record.node == heard.leader) end = event.number();
        return false;
    });
    if (end == 0) return;
    const sim::Timing& timing = past.timing_at(past.find(end)->record.at);
    const sim::Time missed = next_heartbeat(past, heard.leader, end, timing) + timing.latency.least;
    if (missed > silent.record.at) return;
    reasons.push_back(end);
    // The candidate for whose term it stepped down did not win.
    add_failed_candidate(run, branch, past, silent, past.find(end)->record.term, reasons);
}

// Adds the event that set the timer, unless it was a leader's message: a vote, an election without a winner or a
// question about one, a restart. Also adds why the candidate in question did not win.
void add_setting(const sim::Run& run, sim::BranchId branch, const Past& past, const sim::RecordedEvent& timer,
                 Numbers& reasons) {
    const std::uint64_t set_by = timer.cause();
    const std::optional<sim::RecordedEvent> setting = past.find(set_by);
    if (!setting || is_from_leader(setting->record)) return;
    if (setting->record.kind == Record::Kind::Taken) {
        reasons.push_back(set_by);
        return;
    }
    const raft::NodeId node = timer.record.node;
    Attempt attempt;
    past.back_from(timer.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        const bool stands = deed.is(NodeEventKind::StartsElection) || deed.is(NodeEventKind::AsksForPreVotes);
        const bool sets = stands || deed.is(NodeEventKind::GrantsVote) || deed.is(NodeEventKind::StepsDown);
        const bool found = sets && deed.node == node && event.cause() == set_by;
        if (found) reasons.push_back(event.number());
        if (found && !deed.is(NodeEventKind::StepsDown)) {
            attempt = {.candidate = stands ? node : deed.peer, .term = deed.term, .begin = set_by};
        }
        return found || event.number() <= set_by;
    });
    if (attempt.candidate == raft::kNobody) return;
    // If another node had won, this one would have learned it by a message, which takes its time.
    const sim::Time way = attempt.candidate == node ? 0 : past.timing_at(timer.record.at).latency.least;
    std::ranges::copy(reasons_for_missing_votes(run, branch, past, attempt, timer.number(), timer.record.at - way),
                      std::back_inserter(reasons));
}

// When the newest leader began to lead, if it is another one than the node heard last; kNever: it is not.
sim::Time begin_of_unheard_leader(const Past& past, const sim::RecordedEvent& silent, const Heard& heard) {
    sim::Time begin = sim::kNever;
    past.back_from(silent.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        const bool leads = deed.is(NodeEventKind::BecomesLeader);
        if (leads && deed.node != heard.leader && deed.node != silent.record.node) begin = deed.at;
        return leads;
    });
    return begin;
}

// Adds what kept the leader that the node heard last from being heard again: acts and, if there are none, the end of
// its leadership. Returns the acts.
Numbers add_silencers(const sim::Run& run, const Past& past, const sim::RecordedEvent& event, const Heard& heard,
                      const ActSearch& search, Numbers& reasons) {
    Numbers acts = find_causing_acts(run, past, search);
    const bool gone_on = has_gone_on(past, event, heard);
    const bool removed = !gone_on && (add_removal(past, event, heard, reasons) ||
                                      (heard.number == 0 && add_exclusion(past, event, reasons)));
    std::ranges::copy(find_causing_settings(run, past, search, acts), std::back_inserter(acts));
    std::uint64_t listens_until = event.number();
    if (gone_on) { // it rejects what the old leader sends, and nobody has won since
        const raft::Term term = term_while_waiting(past, event);
        reasons.push_back(own_step_to(past, event, term));
        listens_until = first_step_beyond(past, event, heard);
        add_failed_candidate(run, search.place.branch, past, event, term, reasons);
    }
    if (acts.empty() && !removed)
        add_end_of_leadership(run, search.place.branch, past, event, heard, listens_until, reasons);
    if (acts.empty() && !removed && reasons.empty()) {
        // Something else would have silenced it as well; but this did.
        const std::uint64_t stop = last_stop(past, event.number(), heard.leader);
        const std::uint64_t cut =
            heard.leader < raft::kMaxNodes ? lasting_cut(past, event.number(), heard.leader, event.record.node) : 0;
        if (std::max(stop, cut) > heard.sent) acts.push_back(std::max(stop, cut));
    }
    // A newer leader may have fallen silent before the old one was heard for the last time.
    ActSearch newer = search;
    newer.since = begin_of_unheard_leader(past, event, heard);
    if (newer.since < search.since) std::ranges::copy(find_causing_acts(run, past, newer), std::back_inserter(acts));
    reasons.insert(reasons.end(), acts.begin(), acts.end());
    if (heard.number != 0) add_loss(past, event, heard, reasons);
    return acts;
}

// When the node disregarded this candidate last, before it gave it this vote; 0: it did not.
sim::Time last_disregard(const Past& past, const sim::RecordedEvent& vote) {
    sim::Time last = 0;
    past.back_from(vote.number(), [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        const bool found = deed.kind == Record::Kind::Deed && deed.node == vote.record.node &&
                           deed.peer == vote.record.peer && deed.rule == raft::Rule::DisregardCandidates;
        if (found) last = deed.at;
        return found;
    });
    return last;
}

// Does the candidate that gets this vote stand because the leader told it to? Nobody disregards it then.
bool is_told_to_stand(const Past& past, const sim::RecordedEvent& vote) {
    const std::optional<sim::RecordedEvent> delivery = past.find(vote.cause());
    const std::optional<sim::RecordedEvent> sending = delivery ? past.find(delivery->cause()) : std::nullopt;
    const std::optional<sim::RecordedEvent> told = sending ? past.find(sending->cause()) : std::nullopt;
    return told && is_about<raft::TimeoutNow>(told->record);
}

} // namespace

std::optional<raft::Configuration> requested_members(const sim::RecordedEvent& event) {
    if (!event.record.is(NodeEventKind::AppendsRequest)) return std::nullopt;
    const raft::Command command = event.page.deed_of(event.record).entry.command;
    if (command.op != raft::Op::Members) return std::nullopt;
    return raft::configuration_of(command);
}

std::uint64_t loss_of_leader(const Past& past, raft::NodeId node, std::uint64_t before) {
    std::uint64_t lost = 0;
    bool knew = false;
    past.back_from(before, [&](const sim::RecordedEvent& event) {
        const Record& one = event.record;
        if (one.node != node) return false;
        const bool restarts = one.is_taken<sim::Restart>();
        const bool forgets = one.is(NodeEventKind::StepsDown) || one.is(NodeEventKind::AdoptsTerm) ||
                             one.is(NodeEventKind::StartsElection) || one.is(NodeEventKind::AsksForPreVotes);
        knew = one.is(NodeEventKind::BecomesLeader) ||
               (one.kind == Record::Kind::Deed && follows_leader(static_cast<NodeEventKind>(one.what), one.rule));
        if (restarts || forgets) lost = event.number();
        return knew;
    });
    return knew ? lost : 0;
}

Heard last_heard(const Past& past, raft::NodeId node, std::uint64_t before) {
    Heard heard;
    past.back_from(before, [&](const sim::RecordedEvent& event) {
        const Record& deed = event.record;
        if (deed.node != node || deed.kind != Record::Kind::Deed) return false;
        if (!follows_leader(static_cast<NodeEventKind>(deed.what), deed.rule)) return false;
        heard.leader = deed.peer;
        heard.number = event.cause();
        heard.taken = event.number();
        heard.at = deed.at;
        return true;
    });
    if (const auto delivery = past.find(heard.number)) heard.sent = delivery->cause();
    if (const auto sending = past.find(heard.sent)) heard.sent_at = sending->record.at;
    return heard;
}

std::vector<std::uint64_t> reasons_for_silence(const sim::Run& run, sim::BranchId branch, const Past& past,
                                               const sim::RecordedEvent& timer) {
    Numbers reasons;
    const Heard heard = last_heard(past, timer.record.node, timer.number());
    add_setting(run, branch, past, timer, reasons);
    const raft::NodeId node = timer.record.node;
    const auto runs_out = [node](const sim::TraceEvent& event) {
        const auto* fired = std::get_if<sim::TimerFiredEvent>(&event.what);
        return fired != nullptr && event.node == node && fired->timer == raft::Timer::Election && !fired->by_hand;
    };
    const std::optional<sim::RecordedEvent> setting = past.find(timer.cause());
    const sim::Time set_at = setting ? setting->record.at : 0;
    // Once it has heard a leader again, or led itself, its timer runs out for the sake of another silence. What it
    // rejects because the sender's term is old does not count: that sets no timer.
    const auto hears_again = [node, heard, set_at](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.what);
        if (acted == nullptr || event.node != node) return false;
        const bool leads = acted->event.kind == NodeEventKind::BecomesLeader && event.at > set_at;
        return leads || (event.at > heard.at && follows_leader(acted->event.kind, acted->event.by.rule));
    };
    const ActSearch search{.place = {branch, timer.record.at},
                           .happens = runs_out,
                           .not_before = set_at,
                           .may_be_behind = is_fault_or_timing,
                           .since = heard.sent_at,
                           .comes_too_late = hears_again};
    const Numbers acts = add_silencers(run, past, timer, heard, search, reasons);
    // Nodes that stopped, and links that were cut, long before the leader fell silent may have kept this node, or
    // another that stood before it, from winning.
    std::ranges::copy(find_lasting_faults(run, past, search, search.not_before, acts), std::back_inserter(reasons));
    return reasons;
}

std::vector<std::uint64_t> reasons_to_hear_candidate(const sim::Run& run, sim::BranchId branch, const Past& past,
                                                     const sim::RecordedEvent& vote) {
    Numbers reasons;
    const Record record = vote.record;
    if (is_told_to_stand(past, vote)) return reasons;
    const Heard heard = last_heard(past, record.node, vote.number());
    const bool silent = record.at - heard.at >= past.timing_at(record.at).election.least;
    if (heard.leader == raft::kNobody || !silent || has_led_since(past, vote, heard)) {
        // It looks whom it knows before it adopts the candidate's term.
        const std::uint64_t lost = loss_of_leader(past, record.node, vote.cause());
        if (lost != 0) reasons.push_back(lost);
        return reasons;
    }
    const auto votes = [record](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.what);
        return acted != nullptr && event.node == record.node && acted->event.peer == record.peer &&
               record.is(acted->event.kind);
    };
    const auto disregards = [record](const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.what);
        return acted != nullptr && event.node == record.node && acted->event.peer == record.peer &&
               acted->event.by.rule == raft::Rule::DisregardCandidates;
    };
    const ActSearch search{.place = {branch, record.at},
                           .happens = votes,
                           .not_before = std::max(heard.at, last_disregard(past, vote)),
                           .may_be_behind = is_fault_or_timing,
                           .since = heard.sent_at,
                           .comes_too_late = disregards};
    add_silencers(run, past, vote, heard, search, reasons);
    return reasons;
}

} // namespace why
