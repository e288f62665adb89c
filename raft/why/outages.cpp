#include "raft/why/outages.h"

#include <algorithm>
#include <optional>

#include "raft/why/event_behind.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using sim::Record;

// Visits the user's acts before an event, the newest first, until `visit` returns true.
template <class Visit>
void back_over_acts(const Past& past, std::uint64_t before, Visit visit) {
    const auto& marks = past.history().outline().marks();
    auto mark = std::ranges::lower_bound(marks, before, {}, &sim::Mark::number);
    while (mark != marks.begin()) {
        --mark;
        if (mark->kind == sim::Mark::Kind::ByUser && visit(*mark)) return;
    }
}

// `is_out(mark)` tells whether the thing is out of work after an act; nullopt: the act has nothing to do with it.
template <class IsOut>
void add_last(const Past& past, std::uint64_t before, IsOut is_out, std::vector<Outage>& outages) {
    Outage outage;
    back_over_acts(past, before, [&](const sim::Mark& mark) {
        if (!past.find(mark.number)) return true;
        const std::optional<bool> out = is_out(mark);
        if (!out) return false;
        const bool lasts = *out && outage.end == 0;
        const bool is_earlier = !*out && outage.begin != 0;
        if (!lasts && !is_earlier) (*out ? outage.begin : outage.end) = mark.number;
        return lasts || is_earlier;
    });
    if (outage.begin != 0) outages.push_back(outage);
}

std::optional<bool> stops(const sim::Mark& mark, raft::NodeId node) {
    if (mark.node != node) return std::nullopt;
    if (stopped_by(mark.input) != raft::kNobody) return true;
    return resumed_by(mark.input) != raft::kNobody ? std::optional(false) : std::nullopt;
}

std::optional<bool> loses_all(const sim::Mark& mark, raft::NodeId from, raft::NodeId to) {
    const auto* loss = std::get_if<sim::Loss>(&mark.input);
    const bool concerns = loss != nullptr && loss->from.value_or(from) == from && loss->to.value_or(to) == to;
    return concerns ? std::optional(loss->percent == 100) : std::nullopt;
}

// The number of the newest act before an event that stopped the node; 0: there is none, or it is over and has to last.
std::uint64_t newest_stop(const Past& past, std::uint64_t before, raft::NodeId node, bool lasts) {
    std::uint64_t stop = 0;
    back_over_acts(past, before, [&](const sim::Mark& mark) {
        const std::optional<bool> stopped = stops(mark, node);
        if (stopped == true) stop = mark.number;
        return stop != 0 || (stopped && lasts);
    });
    return stop;
}

} // namespace

std::vector<Outage> outages_before(const Past& past, const sim::RecordedEvent& delivery) {
    const raft::NodeId to = delivery.record.node;
    const raft::NodeId from = delivery.record.peer;
    const std::uint64_t sent = delivery.cause();
    const auto is_cut = [&](const sim::Mark& mark) {
        const sim::RecordedEvent taken = past.history().event(mark.number);
        return std::optional<bool>(taken.page.cuts_of(taken.record)[from][to]);
    };
    std::vector<Outage> outages;
    if (is_between_nodes(delivery.record)) {
        add_last(past, sent, is_cut, outages);
        add_last(
            past, sent, [&](const sim::Mark& mark) { return loses_all(mark, from, to); }, outages);
        add_last(
            past, sent, [&](const sim::Mark& mark) { return stops(mark, from); }, outages);
    }
    add_last(
        past, delivery.number(), [&](const sim::Mark& mark) { return stops(mark, to); }, outages);
    return outages;
}

bool kept_away(const Past& past, const sim::RecordedEvent& delivery, const Outage& outage, std::uint64_t since) {
    if (outage.end <= since) return false;
    // A node that is stopped sends nothing; over a link that is cut messages get lost.
    const std::optional<sim::RecordedEvent> begin = past.find(outage.begin);
    const bool stops_node = begin && stopped_by(begin->page.input_of(begin->record)) != raft::kNobody;
    if (outage.begin < since && stops_node) return true;
    bool lost = false;
    past.back_from(outage.end, [&](const sim::RecordedEvent& event) {
        if (event.number() <= outage.begin) return true;
        const Record& record = event.record;
        lost = record.is(sim::MessageEvent::Kind::Lost) && record.node == delivery.record.node &&
               record.peer == delivery.record.peer;
        return lost;
    });
    return lost;
}

std::uint64_t last_stop(const Past& past, std::uint64_t before, raft::NodeId node) {
    return newest_stop(past, before, node, false);
}

std::uint64_t lasting_stop(const Past& past, std::uint64_t before, raft::NodeId node) {
    return newest_stop(past, before, node, true);
}

std::uint64_t lasting_cut(const Past& past, std::uint64_t before, raft::NodeId from, raft::NodeId to) {
    std::uint64_t begin = 0;
    back_over_acts(past, before, [&](const sim::Mark& mark) {
        const sim::RecordedEvent taken = past.history().event(mark.number);
        const bool cut = taken.page.cuts_of(taken.record)[from][to];
        if (cut) begin = mark.number;
        return !cut;
    });
    return begin;
}

std::uint64_t crash_behind(const Past& past, const sim::RecordedEvent& event) {
    const std::uint64_t stop = last_stop(past, event.number(), event.record.node);
    const std::optional<sim::RecordedEvent> crash = past.find(stop);
    return crash && crash->page.undone_of(crash->record).anything() ? stop : 0;
}

std::uint64_t loss_behind(const Past& past, const sim::RecordedEvent& event) {
    const Record& record = event.record;
    if (!record.is(sim::MessageEvent::Kind::Lost) || event.page.lost_by(record) != sim::LostBy::Chance) return 0;
    std::uint64_t found = 0;
    back_over_acts(past, event.cause(), [&](const sim::Mark& mark) {
        const auto* loss = std::get_if<sim::Loss>(&mark.input);
        const bool concerns = loss != nullptr && loss->from.value_or(record.peer) == record.peer &&
                              loss->to.value_or(record.node) == record.node;
        if (concerns) found = mark.number;
        return concerns;
    });
    return found;
}

std::uint64_t stop_before(const Past& past, const sim::RecordedEvent& event) {
    const Record& record = event.record;
    if (record.kind != Record::Kind::Taken) return 0;
    const bool resumes = resumed_by(event.page.input_of(record)) != raft::kNobody;
    return resumes ? last_stop(past, event.number(), record.node) : 0;
}

std::uint64_t end_of_stop(const Past& past, const sim::RecordedEvent& event) {
    const Record& record = event.record;
    if (record.kind != Record::Kind::Taken || stopped_by(event.page.input_of(record)) == raft::kNobody) return 0;
    std::uint64_t end = 0;
    back_over_acts(past, past.last_number() + 1, [&](const sim::Mark& mark) {
        if (mark.number <= event.number()) return true;
        if (stops(mark, record.node) == false) end = mark.number;
        return false;
    });
    return end;
}

std::uint64_t resume_behind(const Past& past, const sim::RecordedEvent& event) {
    std::uint64_t resumed = 0;
    past.back_from(event.number(), [&](const sim::RecordedEvent& before) {
        const Record& record = before.record;
        if (record.at < event.record.at) return true;
        const bool resumes = record.kind == Record::Kind::Taken && record.node == event.record.node &&
                             std::holds_alternative<sim::Resume>(before.page.input_of(record));
        if (resumes) resumed = before.number();
        return resumes;
    });
    return event.cause() < resumed ? resumed : 0; // what came after it came in time
}

} // namespace why
