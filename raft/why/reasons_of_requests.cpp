// The part of ReasonCollector that is about what clients and the user ask of a leader.
#include "raft/why/reason_collector.h"

#include <algorithm>

namespace why {

using raft::NodeEventKind;
using sim::Record;

// Adds that the leader gave up handing over, if it had refused this request because of that.
void ReasonCollector::add_end_of_hand_over() {
    std::uint64_t leads_on = 0;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const Record& deed = before.record;
        if (deed.kind != Record::Kind::Deed || deed.node != record_.node) return false;
        if (deed.is(NodeEventKind::LeadsOn)) leads_on = before.number();
        const bool refuses = deed.is(NodeEventKind::RefusesRequest) &&
                             value_of(before.page.deed_of(deed).by, raft::Fact::Client) == deed_.entry.client;
        if (refuses) add(leads_on);
        return refuses || deed.is(NodeEventKind::BecomesLeader);
    });
}

// For a repeated request: adds how the entry that carries it arrived or, if none waits, the event at which the request,
// or a later one of the client, was applied.
void ReasonCollector::add_first_copy() {
    if (record_.last != 0) return add_arrival(record_.node, record_.last);
    const auto client = value_of(deed_.by, raft::Fact::Client);
    const auto request = value_of(deed_.by, raft::Fact::AppliedRequest);
    if (!client || !request) return;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const Record& deed = before.record;
        if (!deed.is(NodeEventKind::Applies) || deed.node != record_.node) return false;
        const raft::Entry& entry = before.page.deed_of(deed).entry;
        const bool found = entry.client == *client && entry.request == *request;
        if (found) reasons_.push_back({before.number(), deed.last});
        return found;
    });
}

// Adds that the leader was asked for other members: what it waited for is the nearer cause of a step towards them.
void ReasonCollector::add_wish() {
    // Before it changes the members, a leader commits an entry of its own term.
    const bool prepares = deed_.entry.command.op == raft::Op::Nothing && record_.rule != raft::Rule::BeginTermWithNoOp;
    if (deed_.entry.command.op != raft::Op::Members && !prepares) return;
    // The end of a joint configuration belongs to the wish that began it; there may be a newer one.
    if (record_.rule == raft::Rule::EndJointConsensus) {
        return add_arrival(record_.node, value_of(deed_.by, raft::Fact::EntryIndex).value_or(0));
    }
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const Record& deed = before.record;
        if (deed.kind != Record::Kind::Deed || deed.node != record_.node) return false;
        const bool asked = deed.is(NodeEventKind::ChangesMembers);
        if (asked) add(before.cause());
        return asked || deed.term != record_.term;
    });
}

// Adds how the leader came to wait before it answered the read; or the acts without which its lease would be over.
void ReasonCollector::add_read() {
    if (record_.rule == raft::Rule::ReadByLease) {
        // A fault may end the lease that a slow clock lengthens, so each is looked for by itself.
        add_acts(find_causing_acts(run_, past_, search_for(begin_of_leadership(), sets_clock)));
        return add_acts(find_causing_acts(run_, past_, search_for(begin_of_leadership(), is_fault)));
    }
    if (record_.rule != raft::Rule::ReadByAsking) return;
    past_.back_from(number_, [&](const sim::RecordedEvent& before) {
        const Record& deed = before.record;
        if (deed.kind != Record::Kind::Deed || deed.node != record_.node) return false;
        const bool taken = deed.is(NodeEventKind::TakesRead) &&
                           before.page.deed_of(deed).entry.client == deed_.entry.client &&
                           before.page.deed_of(deed).entry.request == deed_.entry.request;
        if (taken) add(before.number());
        if (taken) add_acts(find_causing_acts(run_, past_, search_for(deed.at, is_repair)));
        return taken || deed.term != record_.term;
    });
}

// With a lease the leader would have answered the read at once. It has none if no majority answers it.
void ReasonCollector::add_end_of_lease() {
    if (!run_.config().options.additions.contains(raft::Rule::ReadByLease)) return;
    // Nor for the rest of its term, once it has told a successor to stand.
    const std::size_t before = reasons_.size();
    add_newest(
        0, [this](const Record& one) { return one.is(NodeEventKind::TellsToStand) && one.node == record_.node; },
        [this](const Record& one) { return one.is(NodeEventKind::BecomesLeader) && one.node == record_.node; });
    if (reasons_.size() > before) return;
    const sim::Time since = std::max(begin_of_leadership(), record_.at - past_.timing_at(record_.at).election.most);
    add_faults(since, since); // an election timeout is longer than a lease
}

} // namespace why
