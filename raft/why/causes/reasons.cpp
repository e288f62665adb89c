#include "raft/why/causes/reasons.h"

#include <algorithm>

#include "raft/why/causes/invitation.h"
#include "raft/why/causes/lacked_entry.h"
#include "raft/why/causes/no_answer.h"
#include "raft/why/causes/outages.h"
#include "raft/why/causes/reason_collector.h"
#include "raft/why/causes/request_origin.h"
#include "raft/why/causes/sending_event.h"
#include "raft/why/causes/silence.h"

namespace why {
namespace {

using history::Record;
using raft::NodeEventKind;

bool refuses_for_term(const Record& record) {
    return record.is(NodeEventKind::RejectsEntries) && record.rule == raft::Rule::AppendOnlyFromCurrentTerm;
}

bool adopts_term(const Record& record) {
    const bool follows = record.is(NodeEventKind::AdoptsTerm) || record.is(NodeEventKind::StepsDown);
    return follows && record.rule != raft::Rule::StepDownWhenRemoved && record.rule != raft::Rule::CheckQuorum;
}

// For a message that was held back, returns the end of the disk write that it waited for, or 0 if there is none.
std::uint64_t awaited_write(const Past& past, const history::RecordedEvent& sending) {
    std::uint64_t write = 0;
    past.scan_backward(sending.number(), [&](const history::RecordedEvent& event) {
        const Record& record = event.record;
        if (record.at < sending.record.at) return true;
        if (record.kind == Record::Kind::Disk && record.node == sending.record.node) write = event.number();
        return write != 0;
    });
    return write;
}

// Adds the inputs that delayed the message.
void add_delays(const Past& past, const history::RecordedEvent& delivery, ReasonCollector& collector) {
    const sim::MessageId message = delivery.page.message_of(delivery.record);
    const std::optional<history::RecordedEvent> sending = past.find(delivery.cause());
    if (!sending) return;
    const auto& marks = past.history().outline().marks();
    auto mark = std::ranges::lower_bound(marks, sending->number(), {}, &history::Mark::number);
    for (; mark != marks.end() && mark->number < delivery.number(); ++mark) {
        const auto* delay = std::get_if<sim::Delay>(&mark->input);
        if (delay != nullptr && delay->message == message) collector.add(mark->number);
    }
}

// A leader steps down when the entry that removed it is committed, whatever else is committed with it.
std::optional<raft::Index> removal_entry(const history::RecordedEvent& event) {
    if (event.record.rule != raft::Rule::StepDownWhenRemoved || !event.record.is(NodeEventKind::StepsDown)) return {};
    return value_of(event.page.node_event_of(event.record).reason, raft::Fact::EntryIndex);
}

} // namespace

std::vector<Reason> reasons_for(const history::Run& run, history::BranchId branch, const Past& past,
                                const history::RecordedEvent& event, raft::Index entry_index) {
    const Record record = event.record;
    const std::uint64_t cause = event.cause();
    // The next heartbeat would have had the same effect.
    if (entry_index == kNoEntry && record.is(NodeEventKind::AppendsRequest)) return {};
    // Only the duration of the write matters, or that the user completed it.
    if (entry_index == kNoEntry && record.kind == Record::Kind::Disk) {
        const std::optional<history::RecordedEvent> cause_event = past.find(cause);
        const bool manual =
            cause_event && cause_event->record.kind == Record::Kind::Input && cause_event->record.at == record.at;
        return manual ? std::vector<Reason>{{cause, 0}} : std::vector<Reason>();
    }
    ReasonCollector collector(run, branch, past, event, entry_index);
    collector.add(stop_before(past, event));
    collector.add(causing_loss(past, event));
    if (record.kind == Record::Kind::Timer) {
        // Timers that the user fired need no explanation. Neither do heartbeat timers, unless they were late.
        if (record.is(Record::kManual)) return {};
        collector.add(causing_resume(past, event));
        if (static_cast<raft::Timer>(record.subkind) != raft::Timer::Election) return collector.take_reasons();
        for (const std::uint64_t number : reasons_for_silence(run, branch, past, event))
            collector.add(number);
        return collector.take_reasons();
    }
    if (record.kind == Record::Kind::Client && begins_request(past, record, cause)) {
        collector.add(request_origin(past, event));
        return collector.take_reasons();
    }
    const bool sent = record.is(sim::MessageEvent::Kind::Sent) && cause != 0;
    const std::uint64_t direct_cause = sent ? sending_event(past, event) : cause;
    const std::optional<history::RecordedEvent> cause_event = past.find(direct_cause);
    const bool is_client_reply = has_body<raft::ClientReply>(record) && cause_event;
    const bool removed = is_client_reply && cause_event->record.is(NodeEventKind::RemovesConflict);
    const bool replaced = is_client_reply && cause_event->record.is(NodeEventKind::InstallsSnapshot);
    const Reason client_append = removed || replaced ? append_of(past, event, record.node, record.client) : Reason{};
    // The entries of a message do not matter if it was lost or if only its term counted.
    const bool entries_irrelevant =
        refuses_for_term(record) || adopts_term(record) || record.is(sim::MessageEvent::Kind::Lost);
    collector.add(direct_cause, removed              ? client_append.entry_index
                                : entries_irrelevant ? kNoEntry
                                                     : removal_entry(event).value_or(entry_index));
    if (sent && cause_event && cause_event->record.at < record.at) collector.add(awaited_write(past, event), kNoEntry);
    if (record.is(sim::MessageEvent::Kind::Delivered)) add_delays(past, event, collector);
    if (replaced) collector.add(client_append.number, client_append.entry_index);
    if (is_client_reply && redirects_waiting_client(past, *cause_event)) {
        collector.add(waiting_read_of(past, event, record.node, record.client));
    }
    if (record.kind == Record::Kind::Client && cause_event && cause_event->record.kind == Record::Kind::Input) {
        collector.add(previous_attempt(past, event)); // The user makes the client retry.
    }
    for (const std::uint64_t number : reasons_for_no_answer(run, branch, past, event))
        collector.add(number);
    if (record.kind == Record::Kind::NodeEvent) {
        collector.add_reasons_of_node_event();
        if (entry_index != kNoEntry) {
            for (const std::uint64_t number : reasons_for_lacked_entry(run, branch, past, event))
                collector.add(number);
        }
        collector.add(invitation_behind(run, branch, past, event));
        collector.add_repairs();
    }
    return collector.take_reasons();
}

} // namespace why
