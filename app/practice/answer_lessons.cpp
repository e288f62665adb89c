#include "app/practice/answer_lessons.h"

#include <algorithm>

#include "app/play/lesson/lesson_builder.h"
#include "app/play/text/caption_text.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_text.h"
#include "raft/explore/story.h"

namespace app {
namespace {

using render::Catalog;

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
            const practice::Terms safe = practice::safe_entries({quiz.logs});
            const raft::NodeId holder = *practice::holder_of_next_entry(quiz.logs, safe);
            std::string text = loss_ending(safe.size() + 1, quiz.logs[holder].terms[safe.size()], catalog);
            append_sentence(text, catalog.fill("quiz.highest_safe", {{"answer", answer}}), catalog);
            return text;
        }
        default: return catalog.fill("quiz.answered", {{"question", quiz_question(quiz, catalog)}, {"answer", answer}});
    }
}

// Only the four kinds of questions about logs have a played run.
std::string_view played_run_title_key(practice::Quiz::Kind kind) {
    using enum practice::Quiz::Kind;
    switch (kind) {
        case Electable: return "quiz.kind_electable";
        case Safe: return "exam.loss_title";
        case Repair: return "exam.repair_title";
        default: return "exam.origin_title";
    }
}

std::string_view start_of_run_key(const sim::Config& config) {
    if (config.disks.empty()) return "exam.starts_empty";
    return sim::initial_leaders(config).empty() ? "exam.starts_with_logs" : "exam.starts_with_leader";
}

// Stops at the election, and at each prevLogIndex that the follower rejects.
void add_repair_steps(LessonBuilder& builder, const history::History& history) {
    for (const history::RecordedEvent event : history.events(0, history.known_until())) {
        if (!event.record.is(raft::NodeEventKind::BecomesLeader) &&
            !event.record.is(raft::NodeEventKind::RejectsEntries))
            continue;
        const auto text = [&](const Catalog& catalog) {
            Caption caption = caption_of_event(history, event, catalog);
            append_sentence(caption.text, caption.note, catalog);
            return caption.text;
        };
        builder.add_step(builder.texts(text), event.record.at, kMoveSpeed);
    }
}

} // namespace

lesson::CompiledLesson played_run_lesson(const practice::PlayedRun& run, practice::Quiz::Kind question,
                                         const lesson::Texts& ending, const Languages& languages) {
    constexpr sim::Time kSecondsPerStep = 4;
    const explore::Story story = explore::story_of(run.scenario);
    LessonBuilder builder(languages);
    builder.lesson().lesson.title = builder.texts_of(played_run_title_key(question));
    builder.lesson().lesson.log_view = true;
    builder.begin_chapter("run", builder.lesson().lesson.title, run.scenario, story.begin);
    builder.add_step(builder.texts_of(start_of_run_key(run.scenario.config)), story.begin, kMoveSpeed);
    const bool is_repair = question == practice::Quiz::Kind::Repair;
    if (is_repair) add_repair_steps(builder, story.run.history(0));
    sim::Time now = story.begin;
    for (std::size_t i = 0; i < story.step_ends.size(); ++i) {
        const sim::Time duration = story.step_ends[i] - now;
        now = story.step_ends[i];
        const auto text = [&](const Catalog& catalog) { return played_run_texts(run, catalog)[i]; };
        const auto speed = std::max(kMoveSpeed, duration / sim::kMillisecond / kSecondsPerStep);
        builder.add_step(is_repair ? builder.texts_of("exam.repair_succeeds") : builder.texts(text), now, speed);
    }
    if (has_stale_leader(story.run.history(0).newest_world()))
        builder.add_step(builder.texts_of("exam.stale_leader"), now, kMoveSpeed);
    builder.add_step(ending, now, kMoveSpeed);
    return std::move(builder.lesson());
}

lesson::CompiledLesson answer_lesson(const practice::Quiz& quiz, const std::optional<practice::PlayedRun>& run,
                                     const Languages& languages) {
    const lesson::Texts ending =
        in_all_languages(languages, [&](const Catalog& catalog) { return answer_ending(quiz, catalog); });
    if (run) return played_run_lesson(*run, quiz.kind, ending, languages);
    const file::Scenario& scenario = *quiz.scenario;
    LessonBuilder builder(languages);
    builder.lesson().lesson.title = builder.texts_of(quiz.is_about_reply() ? "quiz.kind_lead" : "quiz.kind_reply");
    builder.begin_chapter("run", builder.lesson().lesson.title, scenario, scenario.now->at);
    builder.lesson().lesson.log_view =
        quiz.kind != practice::Quiz::Kind::Vote && quiz.kind != practice::Quiz::Kind::Read;
    builder.add_step(builder.texts([&](const Catalog& catalog) { return quiz_facts(quiz, catalog).back(); }),
                     scenario.now->at, kMoveSpeed);
    builder.add_step(builder.texts([&](const Catalog& catalog) { return quiz_reason(quiz, catalog); }), *scenario.until,
                     kMoveSpeed);
    builder.add_step(ending, *scenario.until, kMoveSpeed);
    return std::move(builder.lesson());
}

} // namespace app
