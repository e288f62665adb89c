// The parts of Stops that find stops by their positions, and say what they contain.
#include <algorithm>
#include <functional>

#include "raft/history/stops.h"

namespace history::inline abi {

std::size_t Stops::first_after(sim::Position position) const {
    const auto after = std::ranges::upper_bound(events_, position, {}, &StopEvent::position);
    return static_cast<std::size_t>(after - events_.begin());
}

std::optional<sim::Position> Stops::after(sim::Position position) const {
    const auto minor = std::ranges::upper_bound(minor_stops_, position);
    const sim::Position limit = minor != minor_stops_.end() ? *minor : sim::kNever;
    for (std::size_t i = first_after(position); i < events_.size() && events_[i].position() < limit; ++i) {
        if (!events_[i].is_continued) return events_[i].position();
    }
    return minor != minor_stops_.end() ? std::optional(limit) : std::nullopt;
}

std::optional<sim::Position> Stops::before(sim::Position position) const {
    position.actions = std::min(position.actions, actions_at(position.at));
    const auto later = std::ranges::lower_bound(minor_stops_, position);
    std::optional<sim::Position> minor;
    if (later != minor_stops_.begin()) minor = *(later - 1);
    for (std::size_t i = first_after(position); i-- > 0 && events_[i].position() > minor;) {
        if (!events_[i].is_continued && events_[i].position() < position) return events_[i].position();
    }
    return minor;
}

std::uint32_t Stops::actions_at(sim::Time time) const {
    const std::size_t end = first_after(time);
    return end > 0 && events_[end - 1].at == time ? events_[end - 1].actions : 0;
}

sim::Position Stops::position_of(sim::Time time, std::uint64_t number) const {
    const auto after = std::ranges::upper_bound(events_, number, {}, &StopEvent::number);
    const bool has_earlier_event = after != events_.begin() && (after - 1)->at == time;
    return {time, has_earlier_event ? (after - 1)->actions : 0};
}

std::uint64_t Stops::action_after(sim::Position position) const {
    const std::size_t next = first_after(position);
    return next < events_.size() && events_[next].at == position.at ? events_[next].number : 0;
}

StopInterval Stops::interval_at(sim::Time time) const {
    const auto is_passed = [&](std::size_t i) { return events_[i].is_continued || events_[i].is_passed_in_playback; };
    std::size_t next = first_after(time);
    std::size_t past_count = next;
    while (next < events_.size() && is_passed(next))
        ++next;
    while (past_count > 0 && is_passed(past_count - 1))
        --past_count;
    StopInterval interval;
    if (next < events_.size()) interval.to = events_[next].at;
    if (past_count > 0) {
        interval.from = events_[past_count - 1].at;
        interval.is_repetitive = events_[past_count - 1].is_repetitive;
    }
    return interval;
}

bool Stops::has_event_at(sim::Time time) const {
    const std::size_t end = first_after(time);
    return end > 0 && events_[end - 1].at == time;
}

Stops::Contents Stops::contents_at(sim::Time time) const {
    Contents contents;
    std::optional<std::size_t> main;
    for (std::size_t i = first_after(time - 1); i < events_.size() && events_[i].at == time; ++i) {
        if (events_[i].topic.kind == StopKind::Action) {
            contents.action = events_[i].number;
            main.reset();
        } else if (!main || events_[i].topic.kind >= events_[*main].topic.kind) {
            main = i;
        }
    }
    if (!main) return contents;
    contents.kind = events_[*main].topic.kind;
    contents.events = events_ending_with(*main);
    return contents;
}

std::vector<Stops::Contents> Stops::topics_at(sim::Time time) const {
    constexpr std::size_t kMaxTopics = 16; // bounds the work when a resumed node reads thousands of messages
    std::vector<Topic> topics;
    std::vector<Contents> contents;
    for (std::size_t i = first_after(time); i-- > 0 && topics.size() < kMaxTopics;) {
        const StopEvent& event = events_[i];
        if (event.at != time || event.topic.kind == StopKind::Action) break;
        if (std::ranges::count(topics, event.topic) > 0) continue;
        topics.push_back(event.topic);
        contents.push_back({.events = events_ending_with(i), .kind = event.topic.kind});
    }
    std::ranges::stable_sort(contents, std::greater{}, &Contents::kind);
    return contents;
}

// Returns the numbers of the events that the one at this index continues, and then its own.
std::vector<std::uint64_t> Stops::events_ending_with(std::size_t last) const {
    std::vector<std::uint64_t> numbers;
    for (std::size_t i = last;; i -= events_[i].distance_to_previous) {
        numbers.push_back(events_[i].number);
        if (events_[i].distance_to_previous == 0) break;
    }
    std::ranges::reverse(numbers);
    return numbers;
}

} // namespace history::inline abi
