#include "app/cli/event_limit.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "app/cli/progress_line.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// The pace of a run is measured over this many events, which is much longer than any election or repair of a log.
constexpr std::uint64_t kSampleEvents = 500'000;

// An estimate must exceed the limit by this factor, so that its error does not refuse a moment within the limit.
constexpr double kEstimateMargin = 1.5;

// "440 million" or "2500".
std::string event_count_text(std::uint64_t count) {
    constexpr std::uint64_t kMillion = 1'000'000;
    return count > 0 && count % kMillion == 0 ? fmt::format("{} million", count / kMillion) : std::to_string(count);
}

} // namespace

void add_max_events_option(Subcommand& command, std::uint64_t& max_events) {
    command.option("--max-events", "N",
                   "Maximum number of events to play (default: " + event_count_text(max_events) + ")", max_events,
                   as_unsigned);
}

EventLimit::EventLimit(std::string subject, std::uint64_t max_events)
    : subject_(std::move(subject)), max_events_(max_events) {}

void EventLimit::check(const sim::Cursor& cursor, const sim::InputSequence& inputs, sim::Time goal) {
    const Sample now{.at = cursor.now(), .events = cursor.world().events, .inputs_applied = cursor.inputs_applied()};
    if (now.events > max_events_) refuse("is too many events away");
    if (!sim::Capabilities(cursor.world()).can_simulate()) return; // an imported trace may end at any moment
    if (now.inputs_applied != since_.inputs_applied) since_ = now;
    if (now.events - since_.events < kSampleEvents || now.at == since_.at) return;
    // The next input may end all activity, so the estimate counts only the events before it.
    const sim::Time steady_until =
        now.inputs_applied < inputs.size() ? std::min(goal, inputs[now.inputs_applied].at) : goal;
    const double pace = static_cast<double>(now.events - since_.events) / static_cast<double>(now.at - since_.at);
    const double estimate = static_cast<double>(now.events) + pace * static_cast<double>(steady_until - now.at);
    if (estimate > kEstimateMargin * static_cast<double>(max_events_)) {
        refuse(fmt::format("is about {:.0f} million events away{}", estimate / 1e6,
                           steady_until < goal ? " or more" : ""));
    }
    since_ = now;
}

void EventLimit::refuse(const std::string& distance) const {
    throw OptionError{subject_, fmt::format("{}, expected at most {}: an earlier moment, or a higher --max-events",
                                            distance, event_count_text(max_events_))};
}

void show_playing(sim::Time now, sim::Time goal) {
    show_progress("playing", static_cast<std::uint64_t>(now), static_cast<std::uint64_t>(goal));
}

void play_to(history::Run& run, sim::Time goal, EventLimit limit) {
    run.set_max_events(history::Run::kUnlimited);
    const sim::InputSequence inputs = run.inputs(0);
    for (bool reached = false; !reached;) {
        show_playing(run.known_until(0), goal);
        reached = run.play_towards({0, goal}, kEventsPerCheck);
        limit.check(run.history(0).newest(), inputs, goal);
    }
}

} // namespace app
