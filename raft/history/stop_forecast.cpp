#include "raft/history/stop_forecast.h"

#include <algorithm>

#include "raft/history/replay.h"

namespace history::inline abi {
namespace {

constexpr std::uint64_t kEventsBetweenChecks = 200;

} // namespace

StopForecast::Result StopForecast::look_ahead(const Run& run, BranchTime position, sim::Time latest,
                                              std::uint64_t max_events) {
    const History& history = run.history(position.branch);
    const bool is_copy_ahead =
        copy_ && copy_->identity == history.identity() && copy_->input_count == run.inputs(position.branch).size() &&
        copy_->cursor.now() >= history.known_until() && copy_->cursor.world().events >= history.event_count();
    if (!is_copy_ahead) copy_.reset();
    const std::uint64_t events_before = copy_ ? copy_->cursor.world().events : history.event_count();
    while (true) {
        const Stops& stops = copy_ ? copy_->derived.stops : history.stops();
        const sim::World& world = copy_ ? copy_->cursor.world() : history.newest_world();
        const sim::Time gap = max_gap_in_stop(world.config);
        const sim::Time needed = std::min(std::min(stops.interval_at(position.at).to, latest) + gap, sim::kLatest);
        const sim::Time played = copy_ && copy_->cursor.is_catching_up() ? world.now - 1 : world.now;
        const bool is_complete = played >= needed;
        if (is_complete || world.events - events_before >= max_events) return {stops, played - gap, is_complete};
        play_on(run, position.branch, needed);
    }
}

void StopForecast::play_on(const Run& run, BranchId branch, sim::Time until) {
    const History& history = run.history(branch);
    const sim::InputSequence inputs = run.inputs(branch);
    if (!copy_) copy_ = Copy{history.identity(), inputs.size(), history.newest(), history.derived()};
    Page page(copy_->cursor.world().events + 1);
    const auto write = [&](const sim::World& world, const sim::TraceEvent& event) {
        page.write(world, event);
        copy_->derived.add(world, event, page);
    };
    copy_->cursor.play_some(inputs, until, kEventsBetweenChecks, write);
}

sim::Time end_of_next_round(const Run& run, BranchTime position) {
    const sim::InputSequence inputs = run.inputs(position.branch);
    if (const WorldAt world(run, position); sim::has_burst(*world)) {
        sim::Time last = position.at;
        for (const sim::InFlight* message : (*world).network.in_flight())
            last = std::max(last, message->due);
        if (last <= sim::kLatest) return last;
    }
    sim::Cursor cursor = replay(run, position);
    std::optional<sim::Time> end;
    const auto watch = [&](const sim::World&, const sim::TraceEvent& event) {
        if (!end && std::holds_alternative<sim::TimerFiredEvent>(event.payload)) end = event.at;
        const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
        if (end && message != nullptr && message->in_flight.due != sim::kNever)
            end = std::max(*end, message->in_flight.due);
    };
    const sim::Time latest = position.at + sim::election_timeouts(cursor.world()).max;
    while (!end && cursor.now() <= latest && cursor.next_time(inputs) <= sim::kLatest) {
        const sim::Time next = cursor.next_time(inputs);
        if (cursor.next_long_resume(inputs, next) == next) return next;
        cursor.play(inputs, next, watch);
    }
    return std::min(end.value_or(cursor.now()), sim::kLatest);
}

} // namespace history::inline abi
