#include "raft/why/what_if/trial.h"

#include <algorithm>
#include <utility>

namespace why::inline abi {

Trial::Trial(const history::Run& run, history::BranchId branch, const Variation& variation, const Goal& goal,
             sim::Time not_before, sim::Time latest)
    : inputs_(inputs_of(variation, run.inputs(branch))),
      cursor_(cursor_before(run, branch, std::min(differs_from(variation, run.inputs(branch)), not_before))),
      goal_(goal),
      known_events_(differs_from(variation, run.inputs(branch)) >= not_before
                        ? run.history(branch).first_event_at(not_before + 1) - 1
                        : 0),
      not_before_(not_before),
      latest_(latest) {
    goal_.begin(cursor_.world(), differs_from(variation, run.inputs(branch)) >= not_before);
}

bool Trial::advance(std::uint64_t events) {
    const sim::InputSequence sequence(inputs_);
    const std::uint64_t events_at_start = cursor_.world().events;
    while (cursor_.world().events - events_at_start < events) {
        const sim::Time next = cursor_.next_time(sequence);
        // A state that can end may already hold at `not_before`, even if no event happens then.
        const bool crosses_start = cursor_.now() < not_before_ && next > not_before_;
        const sim::Time to = crosses_start ? not_before_ : next;
        if (to > latest_) return true;
        const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
            if (event.at >= not_before_ && event.number > known_events_) goal_.observe(event);
        };
        const sim::Listener listener =
            to >= not_before_ ? sim::Listener(observe, raft::TraceLevel::Events) : sim::Listener();
        if (!cursor_.play_some(sequence, to, events, listener)) return false;
        const bool counts = goal_.is_permanent() || to >= not_before_;
        if (!counts || !goal_.reached(cursor_.world())) continue;
        at_ = to;
        return true;
    }
    return false;
}

} // namespace why::inline abi
