#include "raft/why/causes/outages.h"

#include <algorithm>
#include <optional>

#include "raft/sim/cuts.h"
#include "raft/why/causes/sending_event.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using history::Record;

// `is_down(mark)` returns whether the node or link is down after an input, or nullopt if the input does not affect it.
template <class IsDown>
void add_last_outage(const Past& past, std::uint64_t before, IsDown is_down, std::vector<Outage>& outages) {
    Outage outage;
    past.scan_inputs_backward(before, [&](const history::Mark& mark) {
        if (!past.contains(mark.number)) return true;
        const std::optional<bool> down = is_down(mark);
        if (!down) return false;
        const bool still_lasts = *down && outage.end == 0;
        const bool is_earlier = !*down && outage.begin != 0;
        if (!still_lasts && !is_earlier) (*down ? outage.begin : outage.end) = mark.number;
        return still_lasts || is_earlier;
    });
    if (outage.begin != 0) outages.push_back(outage);
}

std::optional<bool> is_stopped_after(const history::Mark& mark, raft::NodeId node) {
    if (mark.node != node) return std::nullopt;
    if (stopped_by(mark.input) != raft::kNobody) return true;
    return resumed_by(mark.input) != raft::kNobody ? std::optional(false) : std::nullopt;
}

// The input decides about the link if the result is the same whether the link was cut or not.
std::optional<bool> is_cut_after(const Past& past, const history::Mark& mark, raft::NodeId from, raft::NodeId to) {
    const int nodes = past.history().newest_world().node_count();
    sim::Cuts before{};
    const std::optional<sim::Cuts> if_intact = sim::cuts_after(before, nodes, mark.input);
    before[from][to] = true;
    const std::optional<sim::Cuts> if_cut = sim::cuts_after(before, nodes, mark.input);
    if (!if_intact || !if_cut || (*if_intact)[from][to] != (*if_cut)[from][to]) return std::nullopt;
    return (*if_cut)[from][to];
}

std::optional<bool> drops_all(const history::Mark& mark, raft::NodeId from, raft::NodeId to) {
    const auto* loss = std::get_if<sim::Loss>(&mark.input);
    const bool applies_to_link = loss != nullptr && loss->from.value_or(from) == from && loss->to.value_or(to) == to;
    return applies_to_link ? std::optional(loss->percent == 100) : std::nullopt;
}

// Returns the number of the newest input before `before` that stopped the node. Returns 0 if there is none, or if the
// stop has ended and `must_still_last` is set.
std::uint64_t newest_stop(const Past& past, std::uint64_t before, raft::NodeId node, bool must_still_last) {
    std::uint64_t stop = 0;
    past.scan_inputs_backward(before, [&](const history::Mark& mark) {
        const std::optional<bool> stopped = is_stopped_after(mark, node);
        if (stopped == true) stop = mark.number;
        return stop != 0 || (stopped && must_still_last);
    });
    return stop;
}

} // namespace

std::vector<Outage> outages_before(const Past& past, const history::RecordedEvent& delivery) {
    const raft::NodeId to = delivery.record.node;
    const raft::NodeId from = delivery.record.peer;
    const std::uint64_t sent = delivery.cause();
    const auto is_cut = [&](const history::Mark& mark) { return is_cut_after(past, mark, from, to); };
    std::vector<Outage> outages;
    if (is_between_nodes(delivery.record)) {
        add_last_outage(past, sent, is_cut, outages);
        add_last_outage(
            past, sent, [&](const history::Mark& mark) { return drops_all(mark, from, to); }, outages);
        add_last_outage(
            past, sent, [&](const history::Mark& mark) { return is_stopped_after(mark, from); }, outages);
    }
    add_last_outage(
        past, delivery.number(), [&](const history::Mark& mark) { return is_stopped_after(mark, to); }, outages);
    return outages;
}

bool blocked_message(const Past& past, const history::RecordedEvent& delivery, const Outage& outage,
                     std::uint64_t since) {
    if (outage.end <= since) return false;
    // A stopped node sends nothing, while a cut link records lost messages.
    const std::optional<history::RecordedEvent> begin = past.find(outage.begin);
    const bool stops_node = begin && stopped_by(begin->page.input_of(begin->record)) != raft::kNobody;
    if (outage.begin < since && stops_node) return true;
    bool lost = false;
    past.scan_backward(outage.end, [&](const history::RecordedEvent& event) {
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
    past.scan_inputs_backward(before, [&](const history::Mark& mark) {
        const std::optional<bool> cut = is_cut_after(past, mark, from, to);
        if (cut == true) begin = mark.number;
        return cut == false;
    });
    return begin;
}

std::uint64_t causing_crash(const Past& past, const history::RecordedEvent& event) {
    const std::uint64_t stop = last_stop(past, event.number(), event.record.node);
    const std::optional<history::RecordedEvent> crash = past.find(stop);
    return crash && crash->page.unsaved_state_of(crash->record).any() ? stop : 0;
}

std::uint64_t causing_loss(const Past& past, const history::RecordedEvent& event) {
    const Record& record = event.record;
    if (!record.is(sim::MessageEvent::Kind::Lost) || event.page.lost_by(record) != sim::LostBy::Chance) return 0;
    std::uint64_t found = 0;
    past.scan_inputs_backward(event.cause(), [&](const history::Mark& mark) {
        const auto* loss = std::get_if<sim::Loss>(&mark.input);
        const bool applies_to_link = loss != nullptr && loss->from.value_or(record.peer) == record.peer &&
                                     loss->to.value_or(record.node) == record.node;
        if (applies_to_link) found = mark.number;
        return applies_to_link;
    });
    return found;
}

std::uint64_t stop_before(const Past& past, const history::RecordedEvent& event) {
    const Record& record = event.record;
    if (record.kind != Record::Kind::Input) return 0;
    const bool resumes = resumed_by(event.page.input_of(record)) != raft::kNobody;
    return resumes ? last_stop(past, event.number(), record.node) : 0;
}

std::uint64_t end_of_stop(const Past& past, const history::RecordedEvent& event) {
    const Record& record = event.record;
    if (record.kind != Record::Kind::Input || stopped_by(event.page.input_of(record)) == raft::kNobody) return 0;
    std::uint64_t end = 0;
    past.scan_inputs_backward(past.last_number() + 1, [&](const history::Mark& mark) {
        if (mark.number <= event.number()) return true;
        if (is_stopped_after(mark, record.node) == false) end = mark.number;
        return false;
    });
    return end;
}

std::uint64_t causing_resume(const Past& past, const history::RecordedEvent& event) {
    std::uint64_t resumed = 0;
    past.scan_backward(event.number(), [&](const history::RecordedEvent& earlier) {
        const Record& record = earlier.record;
        if (record.at < event.record.at) return true;
        const bool resumes = record.kind == Record::Kind::Input && record.node == event.record.node &&
                             std::holds_alternative<sim::Resume>(earlier.page.input_of(record));
        if (resumes) resumed = earlier.number();
        return resumes;
    });
    return event.cause() < resumed ? resumed : 0; // Anything caused after the resume was handled on time.
}

} // namespace why
