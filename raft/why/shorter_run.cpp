#include "raft/why/shorter_run.h"

#include <algorithm>
#include <cstddef>
#include <tuple>
#include <utility>
#include <variant>

#include "raft/sim/act.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using sim::Record;

// What an event is about, without the numbers behind it: whether there were four copies or five, and whether an entry
// has one more before it.
auto subject_of(const Record& record) {
    return std::tie(record.at, record.client, record.kind, record.what, record.node, record.peer);
}

// Without its term: an election more or less changes that.
auto entry_of(const sim::RecordedEvent& event) {
    const raft::Entry entry = event.page.deed_of(event.record).entry;
    return std::tuple(entry.command, entry.client, entry.request);
}

auto leader_of(const sim::RecordedEvent& event) {
    return value_of(event.page.deed_of(event.record).by, raft::Fact::Leader);
}

bool is_same(const sim::RecordedEvent& a, const sim::RecordedEvent& b) {
    if (subject_of(a.record) != subject_of(b.record)) return false;
    if (a.record.kind == Record::Kind::Taken) { // a new timing also repeats what earlier acts had set
        const sim::Input& input = a.page.input_of(a.record);
        return std::holds_alternative<sim::SetTiming>(input) || input == b.page.input_of(b.record);
    }
    if (a.record.kind != Record::Kind::Deed) return true;
    // To have heard a leader is one reason, to have been restarted another.
    if (a.record.rule == raft::Rule::DisregardCandidates) return leader_of(a) == leader_of(b);
    return entry_of(a) == entry_of(b);
}

// Did the act take effect at this event? `exactly`: it names the same node. One for "the leader" names none.
bool is_taken_at(const sim::RecordedEvent& event, const sim::TimedInput& input, bool exactly) {
    const Record& record = event.record;
    if (record.at != input.at) return false;
    if (record.kind == Record::Kind::Timer) {
        return exactly ? input.input == sim::Input(sim::FireTimer{record.node})
                       : std::holds_alternative<sim::FireTimer>(input.input);
    }
    return exactly ? event.page.input_of(record) == input.input : record.what == input.input.index();
}

// Marks the user's whole action to which this event belongs.
void mark_action(std::vector<bool>& marks, const sim::Line& line, const sim::RecordedEvent& taken) {
    std::size_t found = line.size();
    for (const bool exactly : {true, false}) {
        for (std::size_t i = line.count_until(taken.record.at - 1); i < line.size() && found == line.size(); ++i) {
            if (is_taken_at(taken, line[i], exactly)) found = i;
        }
    }
    sim::each_action(line, 0, [&](std::size_t first, std::size_t size) {
        if (first <= found && found < first + size)
            std::fill_n(marks.begin() + static_cast<std::ptrdiff_t>(first), size, true);
    });
}

// Marks what makes the nodes run again that the marked inputs stop.
void leave_out_end(std::vector<bool>& marks, const sim::Line& line) {
    for (std::size_t i = 0; i < line.size(); ++i) {
        const raft::NodeId node = marks[i] ? stopped_by(line[i].input) : raft::kNobody;
        if (node == raft::kNobody) continue;
        std::size_t next = i + 1;
        while (next < line.size() && resumed_by(line[next].input) != node && stopped_by(line[next].input) != node)
            ++next;
        if (next < line.size() && resumed_by(line[next].input) == node) marks[next] = true;
    }
}

} // namespace

std::uint64_t find_same(const sim::History& history, const sim::RecordedEvent& event) {
    std::uint64_t same = 0;
    for (const sim::RecordedEvent one : history.events(event.record.at, event.record.at)) {
        if (!is_same(one, event)) continue;
        if (one.record.first == event.record.first && one.record.last == event.record.last) return one.number();
        if (same == 0) same = one.number();
    }
    return same;
}

std::optional<ShorterRun> run_without(const sim::Run& run, const EventAt& event,
                                      const std::vector<std::uint64_t>& acts) {
    if (run.config().told) return std::nullopt; // it cannot be played differently
    const sim::History& history = run.history(event.place.branch);
    const sim::Line line = run.line(event.place.branch).until(event.place.at);
    std::vector<bool> out(line.size());
    for (const std::uint64_t act : acts)
        mark_action(out, line, history.event(act));
    leave_out_end(out, line);
    sim::Run shorter = run.with_inputs(event.place.branch, left_out(line, out, run.config().timing));
    shorter.at(event.place.at);
    const sim::RecordedEvent explained = history.event(event.number);
    const std::uint64_t same = find_same(shorter.history(0), explained);
    if (same == 0) return std::nullopt;
    const Record there = shorter.history(0).event(same).record;
    const auto entries = [](const Record& record) { return record.first == 0 ? 1 : record.last - record.first + 1; };
    const bool as_many = entries(there) == entries(explained.record) ||
                         (there.is(raft::NodeEventKind::Commits) && there.last == explained.record.last);
    if (there.rule != explained.record.rule || !as_many) return std::nullopt;
    return ShorterRun{std::move(shorter), {{0, event.place.at}, same}};
}

} // namespace why
