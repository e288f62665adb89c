#include "app/play/lesson/lesson_builder.h"

#include <algorithm>
#include <utility>

#include "render/scene/view.h"

namespace app {

LessonBuilder::LessonBuilder(const Languages& languages) : languages_(languages) {
    out_.lesson.has_symbols = true;
    for (const Language& language : languages.all())
        out_.lesson.languages.push_back(language.code);
}

lesson::Texts LessonBuilder::texts_of(std::string_view key) const {
    return texts([&](const render::Catalog& catalog) { return catalog.get(key); });
}

void LessonBuilder::begin_chapter(std::string id, lesson::Texts title, const file::Scenario& scenario, sim::Time at) {
    out_.lesson.chapters.push_back({.id = std::move(id), .title = std::move(title)});
    out_.episodes.push_back({.config = scenario.config, .inputs = scenario.inputs});
    // Clients are shown or hidden for the whole chapter, so that the nodes do not move when the first one appears.
    const bool has_clients = std::ranges::any_of(scenario.inputs, [](const sim::TimedInput& timed) {
        return sim::traits_of(timed.input).acts_on == sim::ActsOn::Client;
    });
    hidden_ = {"timeline", "inspector", "events"};
    if (!has_clients) hidden_.insert("clients");
    now_ = at;
}

lesson::Step& LessonBuilder::add_step(lesson::Texts text, sim::Time end, std::int64_t speed) {
    std::vector<lesson::Step>& steps = out_.lesson.chapters.back().steps;
    // The step starts shortly before its first input, which skips the idle time since the previous step.
    const std::vector<sim::TimedInput>& inputs = out_.episodes.back().inputs;
    const auto first = std::ranges::upper_bound(inputs, now_, {}, &sim::TimedInput::at);
    if (first != inputs.end() && first->at <= end) now_ = std::max(now_, first->at - render::kApproachTime);
    out_.steps.push_back({.chapter = out_.lesson.chapters.size() - 1,
                          .index_in_chapter = steps.size(),
                          .episode = out_.episodes.size() - 1,
                          .start = now_,
                          .end = end,
                          .condition_met_at = end,
                          .hidden = hidden_});
    now_ = end;
    steps.push_back({.id = "step-" + std::to_string(out_.steps.size()), .text = std::move(text), .speed = speed});
    return steps.back();
}

} // namespace app
