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
    if (const auto* line = std::get_if<LineExecuted>(&target))
        return {.key = "sought.none_line", .values = {{"time", seconds_text(within, 0)}}, .subject = *line};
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
        return Progress{.from = seek->from, .to = seek->target.at, .now = now_, .is_search = false};
    if (const auto* search = std::get_if<StopSearch>(&activity_))
        return Progress{.from = now_, .to = search->latest, .now = search->searched_until, .is_search = true};
    if (const auto* search = std::get_if<EventSearch>(&activity_))
        return Progress{.from = search->from(), .to = search->latest(), .now = search->at(), .is_search = true};
    return std::nullopt;
}

void Session::step_to(sim::Position to) {
    set_playing(false);
    const sim::Position from = position();
    const render::Pause pause = pause_;
    const sim::MessageId first_new_message = world_.network.next_id();
    go_to(to);
    if (!is_seeking() && now_ > from.at) {
        pause_ = pause; // go_to() has put the picture at rest, which is right only for a jump
        play_step_from(from.at);
    } else if (!is_seeking() && position() > from) {
        animate_action(first_new_message);
    }
    update_world();
}

// No time passes in an action, so only what it has caused is animated.
void Session::animate_action(sim::MessageId first_new_message) {
    pause_ = {.at = now_, .settled_until = now_ - 1, .first_new_message = first_new_message};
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
// deliveries of the next step. The same holds for a step that ends before an action.
render::Motion Session::motion_of(const sim::World& world, const sim::InputSequence& inputs) const {
    const bool ends_before_action = step() != nullptr && history().stops().action_after(target_) != 0;
    return {
        .pause = pause_,
        .approaches = approaches_of(inputs, world, ends_before_action ? target_.at - 1 : stop_.value_or(sim::kNever)),
        .opacity = step() != nullptr ? step()->opacity() : 1};
}

// Goes back to where the last step forward began, which may be between two events. Returns false if there was no such
// step.
bool Session::return_to_step_origin() {
    while (!step_origins_.empty() && step_origins_.back() >= position())
        step_origins_.pop_back();
    if (step_origins_.empty()) return false;
    go_to(step_origins_.back());
    return true;
}

Session::Result Session::handle(StepToNextEvent) {
    set_playing(false);
    step_origins_.push_back(position());
    const sim::Time next = has_pending_actions() ? now_ : run_.next_event(branch_time());
    if (next > sim::kLatest) return {};
    const bool is_known = simulate_until(next) && world_.events < history().event_count();
    const sim::Position of_event = is_known ? history().position_of(world_.events + 1) : next;
    step_to(of_event.at == next ? of_event : next); // an input without an effect has no event
    return {};
}

Session::Result Session::handle(StepToPreviousEvent) {
    set_playing(false);
    if (return_to_step_origin()) return {};
    std::uint64_t event = world_.events;
    while (event > 0 && is_at(history().position_of(event)))
        --event;
    go_to(event > 0 ? history().position_of(event) : sim::kStartOfRun);
    return {};
}

sim::Position Session::previous_stop() const {
    // An event that is not known yet may continue one of the latest.
    const auto forecast = forecast_.look_ahead(run_, branch_time(), now_, kSearchEventsPerFrame);
    return forecast.stops.before(position()).value_or(sim::kStartOfRun);
}

Session::Result Session::handle(const StepToStop& step) {
    set_playing(false);
    const history::Highlights& known = history().highlights();
    if (!step.forward) {
        if (return_to_step_origin()) return {};
        const auto row = history::row_before(known, now_, step.expanded);
        go_to(row && row->is_child ? std::max<sim::Position>(previous_stop(), row->to) : previous_stop());
        return {};
    }
    step_origins_.push_back(position());
    if (has_pending_actions()) {
        step_to({now_, target_.actions + 1});
        return {};
    }
    StopSearch search;
    if (const auto row = history::row_after(known, now_, step.expanded); row && row->is_child) {
        search.latest = search.fallback = row->to;
    } else if (!sim::Capabilities(world_).can_simulate()) {
        search.latest = search.fallback = end();
    } else if (world_.config.time_mode == sim::TimeMode::Manual) {
        // There are no rounds of heartbeats, and every event has an action, which is a stop.
        search.latest = search.fallback = std::min(run_.next_event(branch_time()), end());
    } else {
        search.fallback = history::end_of_next_round(run_, branch_time());
        const sim::Time last_input = has_later_inputs() ? run_.inputs(branch_).back().at : now_;
        search.latest = std::max({search.fallback, last_input, now_ + quiet_duration(world_)});
    }
    if (step.latest < search.latest) search.latest = search.fallback = step.latest;
    activity_ = search;
    continue_stop_search();
    return take_notice();
}

Session::Result Session::handle(const StepTo& step) {
    std::erase_if(step_origins_, [&](sim::Position origin) { return origin >= std::min(position(), step.position); });
    if (step.position > position()) step_origins_.push_back(position());
    step_to(step.position);
    return {};
}

sim::Position Session::start_of_last_step() const {
    if (step() != nullptr) return step()->span().min;
    const auto origin = std::find_if(step_origins_.rbegin(), step_origins_.rend(),
                                     [&](sim::Position earlier) { return earlier < position(); });
    if (origin != step_origins_.rend()) return *origin;
    const history::Stops& stops = history().stops();
    const sim::Position latest_stop =
        stops.has_event_at(now_) ? position() : stops.before(now_).value_or(sim::kStartOfRun);
    return stops.before(latest_stop).value_or(sim::kStartOfRun);
}

void Session::continue_stop_search() {
    StopSearch search = std::get<StopSearch>(activity_);
    const auto forecast = forecast_.look_ahead(run_, branch_time(), search.latest, kSearchEventsPerFrame);
    if (!forecast.is_complete) {
        search.searched_until = std::max(now_, forecast.final_until);
        activity_ = search;
        return;
    }
    activity_ = Playback{};
    const sim::Position next = forecast.stops.after(now_).value_or(sim::kNever);
    step_to(next.at <= search.latest ? next : search.fallback);
}

history::StopInterval Session::stop_interval() const {
    const sim::Time latest = now_ + static_cast<sim::Time>(kForecastSeconds * speed_ * sim::kSecond);
    return forecast_.look_ahead(run_, branch_time(), latest, kForecastEventsPerCall).stops.interval_at(now_);
}

Session::Result Session::handle(const SeekForward& action) {
    set_playing(false);
    const sim::Time latest = std::min(now_ + action.within, sim::kLatest);
    if (const auto* condition = std::get_if<lesson::Condition>(&action.target)) {
        lesson::EventCounter empty_counter;
        empty_counter.listen_for(*condition);
        if (lesson::holds(*condition, {world_, empty_counter})) return Notice{.key = "sought.already", .values = {}};
    }
    for (const sim::Position match : positions_of_matches(action.target, run_, branch_time())) {
        if (match <= position()) continue;
        step_to(match);
        return {};
    }
    activity_ = EventSearch(run_, branch_time(), action.target, latest)
                    .with_outcome(not_found_notice(action.target, "none", action.within, world_.config.names),
                                  action.immediate);
    continue_search();
    return take_notice();
}

Session::Result Session::handle(const SeekBackward& action) {
    set_playing(false);
    const auto target = std::visit([](const auto& alternative) -> SearchTarget { return alternative; }, action.target);
    std::vector<sim::Position> matches = positions_of_matches(target, run_, branch_time());
    std::erase_if(matches, [&](sim::Position match) { return match > position() || is_at(match); });
    if (matches.empty()) {
        const std::optional<sim::Time> found = std::visit(LastOccurrence{history(), now_}, action.target);
        if (!found) return not_found_notice(target, "earlier", kMessageHorizon, world_.config.names);
        matches = positions_of_matches(target, run_, {branch_, *found});
        if (matches.empty()) matches.emplace_back(*found);
    }
    go_to(matches.back());
    return {};
}

// The run does not advance until the search ends.
void Session::continue_search() {
    const EventSearch::Status status = std::get<EventSearch>(activity_).advance(kSearchEventsPerFrame);
    if (status == EventSearch::Status::Searching) return;
    const EventSearch search = std::get<EventSearch>(std::exchange(activity_, Playback{}));
    if (status == EventSearch::Status::NotFound) {
        pending_notice_ = search.not_found_notice();
        if (search.has_passed_outside_step()) pending_notice_->key = "sought.none_lit_line";
        // "Nothing happens" is more informative than "this event does not happen", but offers no run with a line.
        const bool quiet = search.is_quiescent() && search.at() == search.from();
        if (quiet && !std::holds_alternative<LineExecuted>(search.target()))
            pending_notice_ = Notice{.key = "keys.why_quiet", .values = {}};
    } else if (search.immediate()) {
        simulate_until(search.at());
        const std::vector<sim::Position> matches = positions_of_matches(search.target(), run_, {branch_, search.at()});
        step_to(matches.empty() ? search.at() : matches.front());
    } else {
        activity_ = Playback{.is_playing = true, .pause_at = search.at()};
    }
}

} // namespace app
