#include "app/play/files/card_picture.h"

#include <algorithm>
#include <deque>

#include "render/figures/thumbnail.h"

namespace app {
namespace {

void keep_more_interesting(std::optional<sim::World>& best, const sim::World& world) {
    if (!best || render::thumbnail_interest(world) >= render::thumbnail_interest(*best)) best = world;
}

// Looks at the end of each step.
std::optional<sim::World> most_interesting_world(const lesson::CompiledLesson& lesson) {
    std::deque<history::Run> runs;
    for (const lesson::CompiledEpisode& episode : lesson.episodes)
        runs.push_back(episode.run());
    std::optional<sim::World> best;
    for (const lesson::CompiledStep& step : lesson.steps)
        keep_more_interesting(best, runs[step.episode].at(step.end));
    return best;
}

// Looks at evenly spaced moments.
std::optional<sim::World> most_interesting_world(const file::Scenario& scenario) {
    constexpr sim::Time kMoments = 60;
    constexpr sim::Time kMaxLength = 10 * sim::kSecond; // playing more would delay a frame
    const sim::Time last_input = scenario.inputs.empty() ? 0 : scenario.inputs.back().at;
    const sim::Time end = std::min(scenario.until.value_or(last_input), kMaxLength);
    history::Run run(scenario.config, scenario.inputs);
    std::optional<sim::World> best;
    for (sim::Time i = 0; i <= kMoments; ++i)
        keep_more_interesting(best, run.at(end * i / kMoments));
    return best;
}

} // namespace

std::optional<sim::World> card_picture(const OpenedFile& opened) {
    if (const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened)) return most_interesting_world(*lesson);
    if (const auto* scenario = std::get_if<file::Scenario>(&opened)) return most_interesting_world(*scenario);
    if (const auto* trace = std::get_if<EventFileRun>(&opened)) return most_interesting_world(trace->scenario);
    return std::nullopt;
}

} // namespace app
