#include "raft/why/causes/reduced_run.h"

#include <algorithm>
#include <cstddef>
#include <tuple>
#include <utility>
#include <variant>

#include "raft/sim/capabilities.h"
#include "raft/sim/input_group.h"
#include "raft/why/variation.h"

namespace why {
namespace {

using history::Record;

// Returns what an event is about, ignoring details such as whether there were four copies or five, or the exact index
// of an entry.
auto subject_of(const Record& record) {
    return std::tie(record.at, record.client, record.kind, record.subkind, record.node, record.peer);
}

// Omits the term, which changes with the number of elections.
auto entry_of(const history::RecordedEvent& event) {
    const raft::Entry entry = event.page.node_event_of(event.record).entry;
    return std::tuple(entry.command, entry.client, entry.request);
}

auto leader_of(const history::RecordedEvent& event) {
    return value_of(event.page.node_event_of(event.record).reason, raft::Fact::Leader);
}

bool is_same(const history::RecordedEvent& a, const history::RecordedEvent& b) {
    if (subject_of(a.record) != subject_of(b.record)) return false;
    if (a.record.kind == Record::Kind::Input) { // A new timing also repeats what earlier inputs had set.
        const sim::Input& input = a.page.input_of(a.record);
        return std::holds_alternative<sim::SetTiming>(input) || input == b.page.input_of(b.record);
    }
    if (a.record.kind != Record::Kind::NodeEvent) return true;
    // Having heard from a leader and having been restarted are different reasons.
    if (a.record.rule == raft::Rule::DisregardCandidates) return leader_of(a) == leader_of(b);
    return entry_of(a) == entry_of(b);
}

// Returns whether the input took effect at this event. With `exactly`, it must also name the same node; an input for
// "the leader" names none.
bool took_effect_at(const history::RecordedEvent& event, const sim::TimedInput& input, bool exactly) {
    const Record& record = event.record;
    if (record.at != input.at) return false;
    if (record.kind == Record::Kind::Timer) {
        return exactly ? input.input == sim::Input(sim::FireTimer{record.node})
                       : std::holds_alternative<sim::FireTimer>(input.input);
    }
    return exactly ? event.page.input_of(record) == input.input : record.subkind == input.input.index();
}

// Marks the whole input group that this event belongs to.
void mark_input_group(std::vector<bool>& marks, const sim::InputSequence& inputs,
                      const history::RecordedEvent& input_event) {
    std::size_t found = inputs.size();
    for (const bool exactly : {true, false}) {
        for (std::size_t i = inputs.count_until(input_event.record.at - 1); i < inputs.size() && found == inputs.size();
             ++i) {
            if (took_effect_at(input_event, inputs[i], exactly)) found = i;
        }
    }
    sim::for_each_input_group(inputs, 0, [&](std::size_t first, std::size_t size) {
        if (first <= found && found < first + size)
            std::fill_n(marks.begin() + static_cast<std::ptrdiff_t>(first), size, true);
    });
}

// Marks the inputs that restart or resume the nodes stopped by the marked inputs.
void mark_recoveries(std::vector<bool>& marks, const sim::InputSequence& inputs) {
    for (std::size_t i = 0; i < inputs.size(); ++i) {
        const raft::NodeId node = marks[i] ? stopped_by(inputs[i].input) : raft::kNobody;
        if (node == raft::kNobody) continue;
        std::size_t next = i + 1;
        while (next < inputs.size() && resumed_by(inputs[next].input) != node && stopped_by(inputs[next].input) != node)
            ++next;
        if (next < inputs.size() && resumed_by(inputs[next].input) == node) marks[next] = true;
    }
}

} // namespace

std::uint64_t find_same(const history::History& history, const history::RecordedEvent& event) {
    std::uint64_t same = 0;
    for (const history::RecordedEvent candidate : history.events(event.record.at, event.record.at)) {
        if (!is_same(candidate, event)) continue;
        if (candidate.record.first == event.record.first && candidate.record.last == event.record.last)
            return candidate.number();
        if (same == 0) same = candidate.number();
    }
    return same;
}

std::optional<ReducedRun> run_without(const history::Run& run, const EventAt& event,
                                      const std::vector<std::uint64_t>& input_events) {
    if (!sim::Capabilities(run.config()).can_simulate())
        return std::nullopt; // An imported trace cannot be replayed with other inputs.
    const history::History& history = run.history(event.position.branch);
    const sim::InputSequence inputs = run.inputs(event.position.branch).until(event.position.at);
    std::vector<bool> omitted(inputs.size());
    for (const std::uint64_t number : input_events)
        mark_input_group(omitted, inputs, history.event(number));
    mark_recoveries(omitted, inputs);
    history::Run reduced = run.with_inputs(event.position.branch, without_inputs(inputs, omitted, run.config().timing));
    reduced.at(event.position.at);
    const history::RecordedEvent explained = history.event(event.number);
    const std::uint64_t same = find_same(reduced.history(0), explained);
    if (same == 0) return std::nullopt;
    const Record matching = reduced.history(0).event(same).record;
    const auto entries = [](const Record& record) { return record.first == 0 ? 1 : record.last - record.first + 1; };
    const bool same_entry_count = entries(matching) == entries(explained.record) ||
                                  (matching.is(raft::NodeEventKind::Commits) && matching.last == explained.record.last);
    if (matching.rule != explained.record.rule || !same_entry_count) return std::nullopt;
    return ReducedRun{std::move(reduced), {{0, event.position.at}, same}};
}

} // namespace why
