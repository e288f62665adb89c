#include "app/play/lesson/counterexample.h"

#include <algorithm>
#include <map>

#include "app/play/text/flaw_text.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_text.h"
#include "render/log_row.h"

namespace app {
namespace {

using render::Catalog;

// In simulated ms per second.
constexpr std::int64_t kMoveSpeed = 16;   // a move takes about 0.6 s
constexpr std::int64_t kRepeatSpeed = 60; // for moves that were already shown
constexpr std::int64_t kStallSpeed = 300;

class LessonBuilder {
  public:
    explicit LessonBuilder(const Languages& languages) : languages_(languages) {
        out_.lesson.has_symbols = true;
        for (const Language& language : languages.all())
            out_.lesson.languages.push_back(language.code);
    }

    template <class TextIn>
    lesson::Texts texts(TextIn text_in) const {
        return in_all_languages(languages_, text_in);
    }

    lesson::Texts texts_of(std::string_view key) const {
        return texts([&](const Catalog& catalog) { return catalog.get(key); });
    }

    void begin_chapter(std::string id, lesson::Texts title, const file::Scenario& scenario, sim::Time at) {
        out_.lesson.chapters.push_back({.id = std::move(id), .title = std::move(title)});
        out_.episodes.push_back({.config = scenario.config, .inputs = scenario.inputs});
        // The nodes keep their places whether or not a client takes part yet.
        const bool has_clients = std::ranges::any_of(scenario.inputs, [](const sim::TimedInput& timed) {
            return sim::traits_of(timed.input).acts_on == sim::ActsOn::Client;
        });
        hidden_ = {"timeline", "inspector", "events"};
        if (!has_clients) hidden_.insert("clients");
        now_ = at;
    }

    lesson::Step& add_step(lesson::Texts text, sim::Time end, std::int64_t speed) {
        std::vector<lesson::Step>& steps = out_.lesson.chapters.back().steps;
        // The pause between two steps is skipped.
        const std::vector<sim::TimedInput>& inputs = out_.episodes.back().inputs;
        const auto first = std::ranges::upper_bound(inputs, now_, {}, &sim::TimedInput::at);
        if (first != inputs.end() && first->at <= end) now_ = std::max(now_, first->at - render::kApproachTime);
        out_.steps.push_back({.chapter = out_.lesson.chapters.size() - 1,
                              .index_in_chapter = steps.size(),
                              .episode = out_.episodes.size() - 1,
                              .start = std::exchange(now_, end),
                              .end = end,
                              .condition_met_at = end,
                              .hidden = hidden_});
        steps.push_back({.id = "step-" + std::to_string(out_.steps.size()), .text = std::move(text), .speed = speed});
        return steps.back();
    }

    lesson::CompiledLesson& lesson() { return out_; }

  private:
    const Languages& languages_;
    lesson::CompiledLesson out_;
    lesson::HiddenParts hidden_;
    sim::Time now_ = 0;
};

std::string counterexample_title(const explore::Flaws& flaws, const Catalog& catalog) {
    if (flaws.size() == 1) return flaw_title(flaws.front(), catalog);
    return catalog.fill("break.title_of_several", {{"count", std::to_string(flaws.size())}});
}

std::string introduction(const explore::Flaws& flaws, const Catalog& catalog) {
    if (flaws.size() == 1) return card_text(flaws.front(), catalog);
    std::string text;
    for (const explore::Flaw& flaw : flaws)
        text += (text.empty() ? "" : " · ") + flaw_title(flaw, catalog);
    return text;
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
    std::map<const Catalog*, std::vector<std::string>> texts;
    const auto text_of_step = [&](std::size_t step, const Catalog& catalog) {
        if (!texts.contains(&catalog)) texts[&catalog] = step_texts(story, catalog);
        return texts[&catalog][step];
    };
    for (std::size_t i = 0; i < story.step_ends.size(); ++i) {
        const bool time_runs = stalls && i + 1 == story.step_ends.size();
        builder.add_step(builder.texts([&](const Catalog& catalog) { return text_of_step(i, catalog); }),
                         story.step_ends[i], time_runs ? kStallSpeed : kMoveSpeed);
    }
    builder.add_step(builder.texts([&](const Catalog& catalog) { return breakage_text(story.breakage, catalog); }),
                     story.run.known_until(0), kMoveSpeed);
}

void add_correct_chapter(LessonBuilder& builder, const file::Scenario& scenario, const explore::Story& story,
                         const explore::Flaws& flaws) {
    const file::Scenario correct = explore::repaired(scenario);
    history::Run run(correct.config, correct.inputs);
    run.at(story.run.known_until(0));
    const bool stalls = std::holds_alternative<explore::Stall>(story.breakage);
    const auto departure = stalls ? std::nullopt : explore::first_departure(story, run.history(0));
    const sim::Time end = departure.value_or(story.run.known_until(0));

    const bool blames_disk = explore::storage_faults_of(flaws).size() == flaws.size();
    builder.begin_chapter("correct", builder.texts_of(blames_disk ? "break.with_disk" : "break.with_rule"), correct,
                          story.begin);
    builder.lesson().episodes.back().beside = {scenario.config, scenario.inputs, builder.lesson().lesson.title};
    builder.add_step(builder.texts_of("story.same_moves"), end, stalls ? kStallSpeed : kRepeatSpeed).auto_advance =
        true;
    const auto conclusion = [&](const Catalog& catalog) {
        std::string text = departure ? departure_text(story, run.history(0), *departure, catalog)
                                     : std::string(catalog.get(stalls ? "story.makes_progress" : "story.stays_safe"));
        if (flaws.size() == 1) text += std::string(catalog.get("safety.then")) + card_of(flaws.front(), catalog).says;
        return text;
    };
    builder.add_step(builder.texts(conclusion), end, kMoveSpeed);
}

bool has_stale_leader(const sim::World& world) {
    const auto leads = [](const sim::Server& server) { return server.up && server.node.role == raft::Role::Leader; };
    return std::ranges::count_if(world.servers, leads) > 1;
}

std::string answer_ending(const practice::Quiz& quiz, const Catalog& catalog) {
    using enum practice::Quiz::Kind;
    const std::string answer = choice_text(quiz, quiz.correct, catalog);
    switch (quiz.kind) {
        case Possible: return std::string(catalog.get("exam.end_origin"));
        case Electable: return election_ending(quiz.logs, catalog);
        case Repair: return repair_ending(quiz.leader, quiz.follower, std::stoull(quiz.correct), catalog);
        case Safe: {
            const practice::Terms safe = practice::safe_entries(quiz.logs);
            const raft::NodeId holder = *practice::holder_of_next_entry(quiz.logs, safe);
            std::string text = loss_ending(safe.size() + 1, quiz.logs[holder].terms[safe.size()], catalog);
            append_sentence(text, catalog.fill("quiz.highest_safe", {{"answer", answer}}), catalog);
            return text;
        }
        default: return catalog.fill("quiz.answered", {{"question", quiz_question(quiz, catalog)}, {"answer", answer}});
    }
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
                                             const explore::Explorer* explorer) {
    const explore::Flaws flaws = explore::flaws_of(scenario.config, scenario.inputs);
    const explore::Story story = explore::story_of(scenario);
    LessonBuilder builder(languages);
    builder.lesson().lesson.title =
        builder.texts([&](const Catalog& catalog) { return counterexample_title(flaws, catalog); });
    builder.lesson().lesson.log_view = render::newest_index(story.run.history(0).newest_world()) > 0;
    add_flawed_chapter(builder, scenario, story, flaws, explorer);
    add_correct_chapter(builder, scenario, story, flaws);
    return std::move(builder.lesson());
}

lesson::CompiledLesson played_run_lesson(const practice::PlayedRun& run, std::string_view title_key,
                                         const lesson::Texts& ending, const Languages& languages,
                                         const practice::Labels& labels) {
    constexpr sim::Time kSecondsPerStep = 4;
    const explore::Story story = explore::story_of(run.scenario);
    LessonBuilder builder(languages);
    builder.lesson().lesson.title = builder.texts_of(title_key);
    builder.lesson().lesson.log_view = true;
    builder.begin_chapter("run", builder.lesson().lesson.title, run.scenario, story.begin);
    const auto introduction = [&](const Catalog& catalog) {
        const std::string start(
            catalog.get(run.scenario.config.disks.empty() ? "exam.starts_empty" : "exam.starts_with_logs"));
        return labels.empty()
                   ? start
                   : catalog.fill("exam.with_letters", {{"text", start}, {"letters", letters_text(labels, catalog)}});
    };
    builder.add_step(builder.texts(introduction), story.begin, kMoveSpeed);
    sim::Time begin = story.begin;
    for (std::size_t i = 0; i < story.step_ends.size(); ++i) {
        const sim::Time duration = story.step_ends[i] - std::exchange(begin, story.step_ends[i]);
        const auto text = [&](const Catalog& catalog) { return played_run_texts(run, catalog)[i]; };
        builder.add_step(builder.texts(text), story.step_ends[i],
                         std::max(kMoveSpeed, duration / sim::kMillisecond / kSecondsPerStep));
    }
    if (has_stale_leader(story.run.history(0).newest_world()))
        builder.add_step(builder.texts_of("exam.stale_leader"), begin, kMoveSpeed);
    builder.add_step(ending, begin, kMoveSpeed);
    return std::move(builder.lesson());
}

lesson::CompiledLesson answer_lesson(const practice::Quiz& quiz, const std::optional<practice::PlayedRun>& run,
                                     const Languages& languages) {
    // In the order of Quiz::Kind.
    constexpr std::array kTitleKeys{"exam.origin_title", "quiz.kind_electable", "exam.loss_title", "exam.repair_title"};
    const lesson::Texts ending =
        in_all_languages(languages, [&](const Catalog& catalog) { return answer_ending(quiz, catalog); });
    if (run) return played_run_lesson(*run, kTitleKeys[static_cast<std::size_t>(quiz.kind)], ending, languages);
    const file::Scenario& scenario = *quiz.scenario;
    LessonBuilder builder(languages);
    builder.lesson().lesson.title = builder.texts_of(quiz.is_about_reply() ? "quiz.kind_lead" : "quiz.kind_reply");
    builder.begin_chapter("run", builder.lesson().lesson.title, scenario, *scenario.now);
    builder.lesson().lesson.log_view =
        quiz.kind != practice::Quiz::Kind::Vote && quiz.kind != practice::Quiz::Kind::Read;
    builder.add_step(builder.texts([&](const Catalog& catalog) { return quiz_facts(quiz, catalog).back(); }),
                     *scenario.now, kMoveSpeed);
    builder.add_step(builder.texts([&](const Catalog& catalog) { return quiz_reason(quiz, catalog); }), *scenario.until,
                     kMoveSpeed);
    builder.add_step(ending, *scenario.until, kMoveSpeed);
    return std::move(builder.lesson());
}

const Comparison& compare_in_lesson(ComparisonCache& cache, const Session& session, const LessonPlayer& lesson,
                                    std::string_view language) {
    const history::Run& other = *lesson.run_beside();
    const ComparisonKey key{session.identity(), other.identity(0), {}, true, lesson.step(), std::string(language)};
    return cache.get(key, other, {0, session.now()}, [&](const sim::World& world) {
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
