#include "raft/sim/cursor.h"

#include <algorithm>
#include <cassert>

#include "raft/sim/simulator.h"

namespace sim::inline abi {
namespace {

// How far to play between checks of the event count.
constexpr Time kStride = 20 * kMillisecond;

} // namespace

void Cursor::play(const InputSequence& inputs, Time until, Listener listener) {
    do {
        finish_catching_up(listener);
    } while (!play_or_begin_long_resume(inputs, until, listener));
}

// Returns true if `until` was reached, and false if a node has to catch up first.
bool Cursor::play_or_begin_long_resume(const InputSequence& inputs, Time until, Listener listener) {
    assert(until >= world_.now && inputs_applied_ <= inputs.size());
    while (inputs_applied_ < inputs.size() && inputs[inputs_applied_].at <= until) {
        const TimedInput& next = inputs[inputs_applied_];
        advance(world_, next.at, listener);
        resumed_ = node_of_long_resume(world_, next.input);
        if (resumed_) {
            begin_resume(world_, *resumed_, listener, next.same_action && group_had_effect_);
            group_had_effect_ = true;
            ++inputs_applied_;
            return false;
        }
        apply_next(next, listener);
    }
    advance(world_, until, listener);
    return true;
}

void Cursor::finish_catching_up(Listener listener) {
    if (resumed_) Simulator(world_, listener).catch_up(*resumed_);
    resumed_.reset();
}

bool Cursor::play_some(const InputSequence& inputs, Time until, std::uint64_t max_events, Listener listener) {
    const std::uint64_t events_before = world_.events;
    do {
        if (resumed_ && !Simulator(world_, listener).catch_up_some(*resumed_)) continue;
        resumed_.reset();
        const Time stride = had_long_backlog_ && has_burst(world_) ? 1 : kStride;
        // Skip idle time, which may last for hours.
        const Time stride_end = std::max(world_.now + stride, std::min(next_time(inputs), kLatest));
        if (play_or_begin_long_resume(inputs, std::min(until, stride_end), listener) && world_.now == until)
            return true;
    } while (world_.events - events_before < max_events);
    return false;
}

Time Cursor::next_long_resume(const InputSequence& inputs, Time until) const {
    if (std::ranges::none_of(world_.servers, [](const Server& server) { return server.backlog.is_shared(); }))
        return kNever;
    for (std::size_t i = inputs_applied_; i < inputs.size() && inputs[i].at <= until; ++i) {
        if (node_of_long_resume(world_, inputs[i].input)) return inputs[i].at;
    }
    return kNever;
}

void Cursor::apply_next(const TimedInput& input, Listener listener) {
    finish_catching_up(listener);
    const bool continues_group = input.same_action && group_had_effect_;
    const std::uint64_t events_before = world_.events;
    apply(world_, input.input, listener, continues_group);
    group_had_effect_ = continues_group || world_.events > events_before;
    ++inputs_applied_;
}

Time Cursor::next_time(const InputSequence& inputs) const {
    if (resumed_) return world_.now;
    const Time due = next_due(world_);
    return inputs_applied_ < inputs.size() ? std::min(due, inputs[inputs_applied_].at) : due;
}

} // namespace sim::inline abi
