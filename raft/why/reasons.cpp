#include "raft/why/reasons.h"

#include <algorithm>

#include "raft/why/event_behind.h"
#include "raft/why/invitation.h"
#include "raft/why/lacked_entry.h"
#include "raft/why/no_answer.h"
#include "raft/why/outages.h"
#include "raft/why/reason_collector.h"
#include "raft/why/request_behind.h"
#include "raft/why/silence.h"

namespace why {
namespace {

using raft::NodeEventKind;
using sim::Record;

bool refuses_for_term(const Record& record) {
    return record.is(NodeEventKind::RejectsEntries) && record.rule == raft::Rule::AppendOnlyFromCurrentTerm;
}

bool adopts_term(const Record& record) {
    const bool follows = record.is(NodeEventKind::AdoptsTerm) || record.is(NodeEventKind::StepsDown);
    return follows && record.rule != raft::Rule::StepDownWhenRemoved && record.rule != raft::Rule::StepDownUnheard;
}

// For a message that left later than it was made: the end of the write for which it waited; 0: there is none.
std::uint64_t write_behind(const Past& past, const sim::RecordedEvent& sending) {
    std::uint64_t write = 0;
    past.back_from(sending.number(), [&](const sim::RecordedEvent& event) {
        const Record& one = event.record;
        if (one.at < sending.record.at) return true;
        if (one.kind == Record::Kind::Disk && one.node == sending.record.node) write = event.number();
        return write != 0;
    });
    return write;
}

// Adds the acts by which the message came later.
void add_delays(const Past& past, const sim::RecordedEvent& delivery, ReasonCollector& collector) {
    const sim::MessageId message = delivery.page.message_of(delivery.record);
    const std::optional<sim::RecordedEvent> sending = past.find(delivery.cause());
    if (!sending) return;
    const auto& marks = past.history().outline().marks();
    auto mark = std::ranges::lower_bound(marks, sending->number(), {}, &sim::Mark::number);
    for (; mark != marks.end() && mark->number < delivery.number(); ++mark) {
        const auto* delay = std::get_if<sim::Delay>(&mark->input);
        if (delay != nullptr && delay->message == message) collector.add(mark->number);
    }
}

// A leader steps down when the entry is committed that removed it, whatever else is committed then.
std::optional<raft::Index> entry_behind(const sim::RecordedEvent& event) {
    if (event.record.rule != raft::Rule::StepDownWhenRemoved || !event.record.is(NodeEventKind::StepsDown)) return {};
    return value_of(event.page.deed_of(event.record).by, raft::Fact::EntryIndex);
}

} // namespace

std::vector<Reason> reasons_for(const sim::Run& run, sim::BranchId branch, const Past& past,
                                const sim::RecordedEvent& event, raft::Index about) {
    const Record record = event.record;
    const std::uint64_t cause = event.cause();
    if (about == kNoEntry && record.is(NodeEventKind::AppendsRequest)) return {}; // the next heartbeat would have done
    if (about == kNoEntry && record.kind == Record::Kind::Disk) { // only that it took so long, or was ended by hand
        const std::optional<sim::RecordedEvent> act = past.find(cause);
        const bool by_hand = act && act->record.kind == Record::Kind::Taken && act->record.at == record.at;
        return by_hand ? std::vector<Reason>{{cause, 0}} : std::vector<Reason>();
    }
    ReasonCollector collector(run, branch, past, event, about);
    collector.add(stop_before(past, event));
    collector.add(loss_behind(past, event));
    if (record.kind == Record::Kind::Timer) {
        // Timers that the user fired need no explanation. Neither do heartbeat timers, unless they were late.
        if (record.is(Record::kByHand)) return {};
        collector.add(resume_behind(past, event));
        if (static_cast<raft::Timer>(record.what) != raft::Timer::Election) return collector.take();
        for (const std::uint64_t number : reasons_for_silence(run, branch, past, event))
            collector.add(number);
        return collector.take();
    }
    if (record.kind == Record::Kind::Client && begins_request(past, record, cause)) {
        collector.add(request_behind(past, event));
        return collector.take();
    }
    const bool sent = record.is(sim::MessageEvent::Kind::Sent) && cause != 0;
    const std::uint64_t behind = sent ? event_behind(past, event) : cause;
    const std::optional<sim::RecordedEvent> deed = past.find(behind);
    const bool answers = is_about<raft::ClientReply>(record) && deed;
    const bool removed = answers && deed->record.is(NodeEventKind::RemovesConflict);
    const bool replaced = answers && deed->record.is(NodeEventKind::InstallsSnapshot);
    const Reason own = removed || replaced ? append_of(past, event, record.node, record.client) : Reason{};
    // What was in a message that got lost, or of which only the term counted, did not matter.
    const bool unread = refuses_for_term(record) || adopts_term(record) || record.is(sim::MessageEvent::Kind::Lost);
    collector.add(behind, removed ? own.about : unread ? kNoEntry : entry_behind(event).value_or(about));
    if (sent && deed && deed->record.at < record.at) collector.add(write_behind(past, event), kNoEntry);
    if (record.is(sim::MessageEvent::Kind::Delivered)) add_delays(past, event, collector);
    if (replaced) collector.add(own.number, own.about);
    if (answers && sends_waiting_client_on(past, *deed)) {
        collector.add(waiting_read_of(past, event, record.node, record.client));
    }
    if (record.kind == Record::Kind::Client && deed && deed->record.kind == Record::Kind::Taken) {
        collector.add(last_asking(past, event)); // the client is told to ask again
    }
    for (const std::uint64_t number : reasons_for_no_answer(run, branch, past, event))
        collector.add(number);
    if (record.kind == Record::Kind::Deed) {
        collector.add_reasons_of_node_event();
        if (about != kNoEntry) {
            for (const std::uint64_t number : reasons_for_lacked_entry(run, branch, past, event))
                collector.add(number);
        }
        collector.add(invitation_behind(run, branch, past, event));
        collector.add_repairs();
    }
    return collector.take();
}

} // namespace why
