// The parts of Session that step from event to event: they search for the time of the next one, and play the way there.
#include <algorithm>
#include <array>

#include "app/framework/text/short_text.h"
#include "app/play/session/session.h"
#include "app/play/session/slow_motion.h"
#include "raft/core/reflection.h"
#include "raft/history/event_rows.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// The approximate number of events searched per frame.
constexpr std::uint64_t kSearchEventsPerFrame = 30'000;

// The same during playback, for each of a frame's few calls.
constexpr std::uint64_t kForecastEventsPerCall = 1'000;

// How far to search back for the last message.
constexpr sim::Time kMessageHorizon = 60 * sim::kSecond;

// A cluster counts as quiet if it has no stop for this long. That allows for a few timeouts of nodes and clients.
sim::Time quiet_duration(const sim::World& world) {
    return 3 * std::max(sim::election_timeouts(world).max, sim::kAnswerTimeout);
}

// Returns the notice for a failed search. `direction` is "none" for a forward search and "earlier" for a backward one.
Notice not_found_notice(const SearchTarget& target, std::string_view direction, sim::Time within,
                        const sim::NodeNames& names) {
    constexpr std::array<std::string_view, history::kEventKindCount> kKinds{"election", "commit", "role", "fault"};
    std::string kind_name = "condition";
    std::string node;
    if (const auto* kind = std::get_if<history::EventKind>(&target))
        kind_name = kKinds.at(static_cast<std::size_t>(*kind));
    if (const auto* message = std::get_if<MessageTo>(&target)) {
        kind_name = "message";
        node = names.of(message->node);
    }
    if (const auto* applied = std::get_if<RuleApplied>(&target)) {
        kind_name = applied->node ? "rule_at_node" : "rule";
        if (applied->node) node = names.of(*applied->node);
    }
    if (std::holds_alternative<PropertyViolated>(target)) kind_name = "property";
    return {.key = "sought." + std::string(direction) + "_" + kind_name,
            .values = {{"time", seconds_text(within, 0)}, {"node", node}}};
}

// Finds the last occurrence of a target before `now`, or nullopt.
struct LastOccurrence {
    const history::History& history;
    sim::Time now;

    std::optional<sim::Time> operator()(history::EventKind kind) const {
        const auto& all = history.highlights().all();
        for (std::size_t i = history.highlights().first_after(now - 1); i-- > 0;) {
            if (all[i].is(kind)) return all[i].at;
        }
        return std::nullopt;
    }
    std::optional<sim::Time> operator()(const MessageTo& message) const {
        const history::EventRange events = history.events(std::max<sim::Time>(0, now - kMessageHorizon), now - 1);
        for (auto event = events.end(); event != events.begin();) {
            --event;
            const history::Record& record = (*event).record;
            if (record.is(sim::MessageEvent::Kind::Delivered) && record.node == message.node) return record.at;
        }
        return std::nullopt;
    }
    std::optional<sim::Time> operator()(const RuleApplied& applied) const {
        if (now == 0) return std::nullopt;
        const sim::Time last = history.rules_at(now - 1).use_of(applied.rule, applied.node).last();
        return last < 0 ? std::nullopt : std::optional(last);
    }
};

} // namespace

std::optional<Session::Progress> Session::progress() const {
    if (const auto* seek = std::get_if<Seek>(&activity_))
        return Progress{.from = seek->from, .to = seek->target, .now = now_, .is_search = false};
    if (const auto* search = std::get_if<StopSearch>(&activity_))
        return Progress{.from = now_, .to = search->latest, .now = search->searched_until, .is_search = true};
    if (const auto* search = std::get_if<EventSearch>(&activity_))
        return Progress{.from = search->from(), .to = search->latest(), .now = search->at(), .is_search = true};
    return std::nullopt;
}

void Session::step_to(sim::Time at) {
    set_playing(false);
    const sim::Time from = now_;
    const render::Pause pause = pause_;
    go_to(at);
    if (!is_seeking() && now_ > from) {
        pause_ = pause; // go_to() has put the picture at rest, which is right only for a jump
        play_step_from(from);
    }
    update_world();
}

// Starts to play a step from `from` to the current time. The caller has already simulated up to the end of the step.
void Session::play_step_from(sim::Time from) {
    if (!plays_steps_) return;
    std::vector branches{branch_};
    if (compared_branch_ && run_.has(*compared_branch_)) {
        const bool is_done = advance_other_branch(*compared_branch_); // also true if the run is full
        if (is_done && run_.known_until(*compared_branch_) >= now_) branches.push_back(*compared_branch_);
    }
    StepPlayback step(run_, branches, {from, now_});
    if (step.is_over()) return;
    activity_ = std::move(step);
    now_ = from;
}

void Session::continue_step(double seconds) {
    auto& step = std::get<StepPlayback>(activity_);
    step.advance(seconds);
    now_ = step.now();
    if (step.is_over()) activity_ = Playback{};
}

void Session::finish_step() {
    if (step() == nullptr) return;
    now_ = step()->span().max;
    activity_ = Playback{};
    pause_ = render::Pause::settled_at(now_);
    update_world();
}

void Session::begin_pause() {
    if (pause_.at != now_) pause_ = {.at = now_, .settled_until = pause_.at};
}

// Messages approach their receivers only for inputs up to the stop time, so that a step of a lesson does not reveal the
// deliveries of the next step.
render::Motion Session::motion_of(const sim::World& world, const sim::InputSequence& inputs) const {
    return {.pause = pause_,
            .approaches = approaches_of(inputs, world, stop_.value_or(sim::kNever)),
            .opacity = step() != nullptr ? step()->opacity() : 1};
}

// Goes back to where the last step forward began, which may be between two events. Returns false if there was no such
// step.
bool Session::return_to_step_origin() {
    while (!step_origins_.empty() && step_origins_.back() >= now_)
        step_origins_.pop_back();
    if (step_origins_.empty()) return false;
    go_to(step_origins_.back());
    return true;
}

Session::Result Session::handle(StepToNextEvent) {
    set_playing(false);
    step_origins_.push_back(now_);
    const sim::Time next = run_.next_event(position());
    if (next <= sim::kLatest) step_to(next);
    return {};
}

Session::Result Session::handle(StepToPreviousEvent) {
    set_playing(false);
    if (!return_to_step_origin()) go_to(history().event_before(now_));
    return {};
}

Session::Result Session::handle(const StepToStop& step) {
    set_playing(false);
    const history::Highlights& known = history().highlights();
    if (!step.forward) {
        if (return_to_step_origin()) return {};
        const auto row = history::row_before(known, now_, step.expanded);
        go_to(std::max(history().stops().before(now_).value_or(0), row && row->is_child ? row->to : 0));
        return {};
    }
    step_origins_.push_back(now_);
    StopSearch search;
    if (const auto row = history::row_after(known, now_, step.expanded); row && row->is_child) {
        search.latest = search.fallback = row->to;
    } else if (!sim::Capabilities(world_).can_simulate()) {
        search.latest = search.fallback = end();
    } else {
        // In manual mode there are no rounds of heartbeats, so without a later stop the step goes to the next event.
        const bool is_manual = world_.config.time_mode == sim::TimeMode::Manual;
        search.fallback =
            is_manual ? std::min(run_.next_event(position()), end()) : history::end_of_next_round(run_, position());
        const sim::Time last_input = has_input_after(now_) ? run_.inputs(branch_).back().at : now_;
        search.latest = std::max({search.fallback, last_input, now_ + quiet_duration(world_)});
    }
    if (step.latest < search.latest) search.latest = search.fallback = step.latest;
    activity_ = search;
    continue_stop_search();
    return take_notice();
}

Session::Result Session::handle(const StepTo& step) {
    std::erase_if(step_origins_, [&](sim::Time origin) { return origin >= std::min(now_, step.at); });
    if (step.at > now_) step_origins_.push_back(now_);
    step_to(step.at);
    return {};
}

sim::Time Session::start_of_last_step() const {
    if (step() != nullptr) return step()->span().min;
    const auto origin =
        std::find_if(step_origins_.rbegin(), step_origins_.rend(), [&](sim::Time at) { return at < now_; });
    if (origin != step_origins_.rend()) return *origin;
    const history::Stops& stops = history().stops();
    const sim::Time latest_stop = stops.has_event_at(now_) ? now_ : stops.before(now_).value_or(0);
    return stops.before(latest_stop).value_or(0);
}

void Session::continue_stop_search() {
    StopSearch search = std::get<StopSearch>(activity_);
    const auto forecast = forecast_.look_ahead(run_, position(), search.latest, kSearchEventsPerFrame);
    if (!forecast.is_complete) {
        search.searched_until = std::max(now_, forecast.final_until);
        activity_ = search;
        return;
    }
    activity_ = Playback{};
    const sim::Time next = forecast.stops.after(now_).value_or(sim::kNever);
    step_to(next <= search.latest ? next : search.fallback);
}

history::StopInterval Session::stop_interval() const {
    const sim::Time latest = now_ + static_cast<sim::Time>(kForecastSeconds * speed_ * sim::kSecond);
    return forecast_.look_ahead(run_, position(), latest, kForecastEventsPerCall).stops.interval_at(now_);
}

Session::Result Session::handle(const SeekForward& action) {
    set_playing(false);
    const sim::Time latest = std::min(now_ + action.within, sim::kLatest);
    if (const auto* condition = std::get_if<lesson::Condition>(&action.target)) {
        lesson::EventCounter empty_counter;
        empty_counter.listen_for(*condition);
        if (lesson::holds(*condition, {world_, empty_counter})) return Notice{.key = "sought.already", .values = {}};
    }
    activity_ = EventSearch(run_, position(), action.target, latest)
                    .with_outcome(not_found_notice(action.target, "none", action.within, world_.config.names),
                                  action.immediate);
    continue_search();
    return take_notice();
}

Session::Result Session::handle(const SeekBackward& action) {
    set_playing(false);
    const std::optional<sim::Time> found = std::visit(LastOccurrence{history(), now_}, action.target);
    if (!found) {
        const auto target =
            std::visit([](const auto& alternative) -> SearchTarget { return alternative; }, action.target);
        return not_found_notice(target, "earlier", kMessageHorizon, world_.config.names);
    }
    go_to(*found);
    return {};
}

// The run does not advance until the search ends.
void Session::continue_search() {
    const EventSearch::Status status = std::get<EventSearch>(activity_).advance(kSearchEventsPerFrame);
    if (status == EventSearch::Status::Searching) return;
    const EventSearch search = std::get<EventSearch>(std::exchange(activity_, Playback{}));
    if (status == EventSearch::Status::NotFound) {
        // "Nothing happens" is more informative than "this event does not happen".
        const bool quiet = search.is_quiescent() && search.at() == search.from();
        pending_notice_ = quiet ? Notice{.key = "keys.why_quiet", .values = {}} : search.not_found_notice();
    } else if (search.immediate()) {
        step_to(search.at());
    } else {
        activity_ = Playback{.is_playing = true, .pause_at = search.at()};
    }
}

} // namespace app
