#include "raft/why/causes/changes.h"

#include "raft/history/replay.h"

#include <utility>
#include <vector>

namespace why::inline abi {
namespace {

// Returns the number of the first event of the node's step. Any other event is a step of its own.
std::uint64_t first_event_of_step(const history::History& history, const history::RecordedEvent& event) {
    const auto is_in_step = [&](const history::RecordedEvent& other) {
        return other.record.at == event.record.at && other.record.node == event.record.node &&
               other.cause() == event.cause();
    };
    std::uint64_t first = event.number();
    while (first > 1 && history.event(first).record.kind == history::Record::Kind::NodeEvent &&
           is_in_step(history.event(first - 1)))
        --first;
    return first;
}

} // namespace

std::optional<Change> change_by(const history::Run& run, const EventAt& event) {
    const auto [branch, at] = event.position;
    const history::History& history = run.history(branch);
    if (event.number < history.first_event_at(at) || event.number >= history.first_event_at(at + 1))
        return std::nullopt;
    const history::RecordedEvent recorded = history.event(event.number);
    const raft::NodeId node = recorded.record.node;
    if (node >= history.newest_world().servers.size()) return std::nullopt;

    // All events of a step are reported after the whole step, so the state at the previous event is that before the
    // step.
    const std::uint64_t previous = first_event_of_step(history, recorded) - 1;
    sim::Cursor cursor = history::replay_before(run, {branch, at});
    Change change{cursor.world().servers[node], {}};
    const auto observe = [&](const sim::World& world, const sim::TraceEvent& replayed) {
        if (replayed.number == previous) change.before = world.servers[node];
        if (replayed.number == event.number) change.after = world.servers[node];
    };
    cursor.play(run.inputs(branch), at, sim::Listener(observe));
    // A resumed node immediately handles the messages that it missed, which counts as part of the same change.
    if (recorded.record.is_input<sim::Resume>()) change.after = cursor.world().servers[node];
    return change;
}

} // namespace why::inline abi
