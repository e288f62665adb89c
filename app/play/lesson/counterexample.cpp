#include "app/play/lesson/counterexample.h"

#include <algorithm>
#include <map>

#include "app/framework/lesson_parts.h"
#include "app/play/lesson/lesson_builder.h"
#include "app/play/text/flaw_text.h"
#include "raft/core/join.h"
#include "render/logs/log_row.h"

namespace app {
namespace {

using render::Catalog;

// In simulated ms per second.
constexpr std::int64_t kRepeatSpeed = 60; // for moves that were already shown
constexpr std::int64_t kStallSpeed = 300;

std::string counterexample_title(const explore::Flaws& flaws, const Catalog& catalog) {
    if (flaws.size() == 1) return flaw_title(flaws.front(), catalog);
    return catalog.fill("break.title_of_several", {{"count", std::to_string(flaws.size())}});
}

std::string introduction(const explore::Flaws& flaws, const Catalog& catalog) {
    if (flaws.size() == 1) return card_text(flaws.front(), catalog);
    return raft::join(flaws, " · ", [&](const explore::Flaw& flaw) { return flaw_title(flaw, catalog); });
}

void add_flawed_chapter(LessonBuilder& builder, const file::Scenario& scenario, const explore::Story& story,
                        const explore::Flaws& flaws, const explore::Explorer* explorer) {
    builder.begin_chapter("flawed", builder.lesson().lesson.title, scenario, story.begin);
    builder.add_step(builder.texts([&](const Catalog& catalog) { return introduction(flaws, catalog); }), story.begin,
                     kMoveSpeed);
    if (explorer != nullptr) {
        const auto verdict = [&](const Catalog& catalog) { return verdict_of(*explorer, catalog).front(); };
        builder.add_step(builder.texts(verdict), story.begin, kMoveSpeed);
    }
    const bool stalls = std::holds_alternative<explore::Stall>(story.breakage);
    std::map<const Catalog*, std::vector<std::string>> texts; // cached, because step_texts() words all steps at once
    const auto text_of_step = [&](std::size_t step, const Catalog& catalog) {
        if (!texts.contains(&catalog)) texts[&catalog] = step_texts(story, catalog);
        return texts[&catalog][step];
    };
    for (std::size_t i = 0; i < story.step_ends.size(); ++i) {
        const bool shows_stall = stalls && i + 1 == story.step_ends.size();
        builder.add_step(builder.texts([&](const Catalog& catalog) { return text_of_step(i, catalog); }),
                         story.step_ends[i], shows_stall ? kStallSpeed : kMoveSpeed);
    }
    builder.add_step(builder.texts([&](const Catalog& catalog) { return breakage_text(story.breakage, catalog); }),
                     story.run.known_until(0), kMoveSpeed);
}

// The listing cannot express every flaw.
void point_at_changed_line(lesson::Step& step, const sim::Config& config, const CodeLibrary& code) {
    const Listing& listing = code.listing_for(sim::effective_options(config));
    for (const explore::Flaw& flaw : explore::flaws_of(config)) {
        const std::string id(explore::id_of(flaw));
        if (listing.conflict || !listing.find_line_or_flaw(id)) continue;
        step.pointers.emplace_back(lesson::PartPointer{std::string(name_of(Panel::Code)), id});
        return;
    }
}

void add_correct_chapter(LessonBuilder& builder, const file::Scenario& scenario, const explore::Story& story,
                         const explore::Flaws& flaws) {
    const file::Scenario correct = explore::repaired(scenario);
    history::Run run(correct.config, correct.inputs);
    run.at(story.run.known_until(0)); // simulates it as far as the flawed run
    const bool stalls = std::holds_alternative<explore::Stall>(story.breakage);
    // The departure is the time at which the correct cluster first acts differently from the flawed one.
    const auto departure = stalls ? std::nullopt : explore::first_departure(story, run.history(0));
    const sim::Time end = departure.value_or(story.run.known_until(0));

    const bool blames_disk = explore::storage_faults_of(flaws).size() == flaws.size();
    builder.begin_chapter("correct", builder.texts_of(blames_disk ? "break.with_disk" : "break.with_rule"), correct,
                          story.begin);
    builder.lesson().episodes.back().beside = {scenario.config, scenario.inputs, builder.lesson().lesson.title};
    auto& repetition = builder.add_step(builder.texts_of("story.same_moves"), end, stalls ? kStallSpeed : kRepeatSpeed);
    repetition.auto_advance = true;
    const std::string_view outcome_key = stalls ? "story.makes_progress" : "story.stays_safe";
    const auto conclusion = [&](const Catalog& catalog) {
        std::string text = departure ? departure_text(story, run.history(0), *departure, catalog)
                                     : std::string(catalog.get(outcome_key));
        if (flaws.size() == 1)
            text += std::string(catalog.get("language.sentence_separator")) + card_of(flaws.front(), catalog).says;
        return text;
    };
    builder.add_step(builder.texts(conclusion), end, kMoveSpeed);
}

} // namespace

std::filesystem::path counterexample_path(const std::filesystem::path& assets, std::string_view id) {
    return assets / "counterexamples" / (std::string(id) + ".json");
}

std::string counterexample_id(const std::filesystem::path& assets, const std::string& path) {
    std::string id = std::filesystem::path(path).stem().string();
    return path == counterexample_path(assets, id).string() ? id : std::string();
}

lesson::CompiledLesson counterexample_lesson(const file::Scenario& scenario, const Languages& languages,
                                             const CodeLibrary& code, const explore::Explorer* explorer) {
    const explore::Flaws flaws = explore::flaws_of(scenario.config, scenario.inputs);
    const explore::Story story = explore::story_of(scenario);
    LessonBuilder builder(languages);
    builder.lesson().lesson.title =
        builder.texts([&](const Catalog& catalog) { return counterexample_title(flaws, catalog); });
    builder.lesson().lesson.log_view = render::newest_index(story.run.history(0).newest_world()) > 0;
    add_flawed_chapter(builder, scenario, story, flaws, explorer);
    point_at_changed_line(builder.lesson().lesson.chapters.back().steps.front(), scenario.config, code);
    add_correct_chapter(builder, scenario, story, flaws);
    return std::move(builder.lesson());
}

const Comparison& compare_in_lesson(ComparisonCache& cache, const Session& session, const LessonPlayer& lesson,
                                    std::string_view language) {
    const history::Run& other = *lesson.run_beside();
    const ComparisonKey key{.current = session.identity(),
                            .other = other.identity(0),
                            .current_world = {},
                            .caught_up = true,
                            .version = lesson.step(),
                            .language = std::string(language)};
    return cache.get(key, other, {0, session.position()}, [&](const sim::World& world) {
        const lesson::CompiledLesson& compiled = lesson.lesson();
        return Comparison{
            .current_name = localized_text(compiled.chapter_of(lesson.step()).title, language),
            .other_name = localized_text(compiled.episodes[lesson.compiled_step().episode].beside->title, language),
            .world = world,
            .caught_up = true,
            .history = &other.history(0),
            .is_part_of_lesson = true};
    });
}

} // namespace app
