#include "raft/why/trial.h"

#include <algorithm>
#include <utility>

namespace why {

Trial::Trial(const sim::Run& run, sim::BranchId branch, const Variation& variation, const Goal& goal,
             sim::Time not_before, sim::Time latest)
    : inputs_(inputs_of(variation, run.line(branch))),
      cursor_(cursor_before(run, branch, std::min(differs_from(variation, run.line(branch)), not_before))),
      goal_(goal),
      known_(differs_from(variation, run.line(branch)) >= not_before
                 ? run.history(branch).first_event_at(not_before + 1) - 1
                 : 0),
      not_before_(not_before),
      latest_(latest) {
    goal_.begin(cursor_.world(), differs_from(variation, run.line(branch)) >= not_before);
}

bool Trial::look(std::uint64_t events) {
    const sim::Line line(inputs_);
    const std::uint64_t before = cursor_.world().events;
    while (cursor_.world().events - before < events) {
        const sim::Time next = cursor_.next(line);
        // A state that can end may already hold at `not_before`, even if no event happens then.
        const bool passes_first = cursor_.now() < not_before_ && next > not_before_;
        const sim::Time to = passes_first ? not_before_ : next;
        if (to > latest_) return true;
        if (cursor_.now() >= not_before_ && !has_begun_) {
            course_.start(cursor_.world());
            has_begun_ = true;
        }
        const bool has_begun = has_begun_;
        const auto look = [&](const sim::World& world, const sim::TraceEvent& event) {
            if (has_begun) course_(world, event);
            if (event.at >= not_before_ && event.number > known_) goal_.take(event);
        };
        cursor_.play(line, to, to >= not_before_ ? sim::Listener(look) : sim::Listener());
        const bool counts = goal_.stays() || to >= not_before_;
        if (!counts || !goal_.reached(cursor_.world())) continue;
        at_ = to;
        return true;
    }
    return false;
}

} // namespace why
