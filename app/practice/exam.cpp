#include "app/practice/exam.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <random>

#include "app/framework/lesson_library.h"
#include "app/practice/answer_lessons.h"
#include "app/practice/misconceptions.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "app/system/text_hash.h"

namespace app {
namespace {

// The first step of a situation describes it, and this one asks.
constexpr std::size_t kAskingStep = 1;

struct GeneratedQuestion {
    std::string_view id; // IDEA-N
    std::string_view case_id;
    std::string_view misconception = {}; // the id of one that the question must expose
};

// A misconception fixes the answer of a yes-or-no question. Such questions come in pairs that look alike and have
// opposite answers, so that the kind of a question does not give its answer away.
constexpr auto kSecondEdition = std::to_array<GeneratedQuestion>({
    {"terms-1", "vote-once", "votes_twice"},
    {"terms-2", "vote-once", "vote_is_forever"},
    {"terms-3", "append-term", "term_ignored"},
    {"terms-4", "append-term", "higher_term_refused"},
    {"up-to-date-1", "by-length", "only_best_wins"},
    {"up-to-date-2", "rival-logs", "longer_log_wins"},
    {"log-matching-1", "append-match", "prev_term_ignored"},
    {"log-matching-2", "append-match", "conflict_refused"},
    {"next-index-1", "retry-term", "prev_term_is_next"},
    {"repair-1", "several-terms", "never_removes"},
    {"possible-logs-1", "log-matching", "prefixes_may_differ"},
    {"possible-logs-2", "log-matching", "logs_never_conflict"},
    {"possible-logs-3", "election"},
    {"commit-index-1", "follow-commit", "copies_leader_commit"},
    {"commit-index-2", "commit-majority", "own_copy_ignored"},
    {"old-terms-1", "commit-old-term"},
    {"old-terms-2", "figure-8", "majority_is_commit"},
    {"membership-1", "joint-change", "old_members_suffice"},
    {"membership-2", "joint-change", "needs_all"},
});

// The third edition asks these in place of the second's questions on the key ideas. A student with the misconception
// gets all of an idea's questions wrong. The last row keeps "nothing is committed" from being always the answer.
constexpr auto kThirdEdition = std::to_array<GeneratedQuestion>({
    {"up-to-date-1", "vote-last-term", "longer_log_wins"},
    {"up-to-date-2", "rival-logs", "longer_log_wins"},
    {"up-to-date-3", "vote-last-term", "shorter_log_loses"},
    {"old-terms-1", "commit-old-term", "majority_is_commit"},
    {"old-terms-2", "figure-8", "majority_is_commit"}, // the third question is a written one
    {"electable-1", "by-length", "only_best_wins"},
    {"indirect-commit-1", "commit-old-term", "old_entries_block"},
});

// Returns the edition from which a try asks a written situation about the idea.
std::uint32_t first_edition_with_situation(std::string_view idea) {
    constexpr auto kInFirst =
        std::to_array<std::string_view>({"leader-completeness", "persistence", "sessions", "snapshots", "timing"});
    if (std::ranges::count(kInFirst, idea) > 0) return 1;
    return idea == "old-terms" || idea == "reads" ? 3 : 2;
}

// Returns "persistence" for "persistence-2".
std::string idea_in(const std::string& id) {
    return id.substr(0, id.rfind('-'));
}

bool is_situation(const lesson::Chapter& chapter) {
    if (chapter.steps.size() <= kAskingStep || !chapter.steps[kAskingStep].question) return false;
    return std::ranges::all_of(chapter.steps[kAskingStep].question->choices,
                               [](const lesson::Choice& choice) { return choice.kind == lesson::Choice::Kind::Text; });
}

// Sorting by this key shuffles. Unlike std::shuffle, it gives a stored try the same order with every compiler.
std::uint64_t shuffle_key(std::uint32_t try_number, const std::string& id) {
    return hash_of_text(try_number, id);
}

std::vector<ExamQuestion> generate_first_edition(const Assignment& generated, std::uint32_t try_number) {
    std::vector<ExamQuestion> questions;
    for (const Exercise& exercise : generated.exercises) {
        // The number of the try takes the place of a student's name.
        std::vector<practice::Quiz> quizzes = quizzes_of(generated, exercise, std::to_string(try_number));
        for (std::size_t i = 0; i < quizzes.size(); ++i) {
            questions.push_back(
                {exercise.id + '.' + std::to_string(i + 1), idea_in(exercise.id), std::move(quizzes[i])});
        }
    }
    return questions;
}

std::vector<GeneratedQuestion> rows_of_edition(std::uint32_t edition) {
    std::vector<GeneratedQuestion> rows(kSecondEdition.begin(), kSecondEdition.end());
    if (edition == 2) return rows;
    std::erase_if(rows, [](const GeneratedQuestion& row) {
        return std::ranges::count(kKeyIdeas, idea_in(std::string(row.id))) > 0;
    });
    rows.insert(rows.end(), kThirdEdition.begin(), kThirdEdition.end());
    return rows;
}

std::vector<ExamQuestion> generate_later_edition(std::uint32_t edition, std::uint32_t try_number) {
    std::vector<ExamQuestion> questions;
    for (const GeneratedQuestion& row : rows_of_edition(edition)) {
        Misconceptions exposed = misconceptions_of(row.case_id);
        std::erase_if(exposed, [&](const Misconception& other) { return other.id != row.misconception; });
        const std::string id(row.id);
        questions.push_back({id, idea_in(id), question_exposing(row.case_id, exposed, hash_of_text(try_number, id))});
    }
    return questions;
}

AnswerReview review_generated(const practice::Quiz& quiz, const std::string& given, const render::Catalog& catalog) {
    AnswerReview review = review_answer(quiz, given, catalog);
    std::string reason = error_text(quiz, given, catalog);
    append_sentence(reason, deciding_check_text(quiz, catalog), catalog);
    append_sentence(reason, review.reason, catalog);
    review.reason = std::move(reason);
    return review;
}

ExamSituation play_situation(const lesson::Lesson& situations, const lesson::Chapter& chapter,
                             std::uint32_t try_number) {
    lesson::Lesson alone = situations;
    alone.title = chapter.title;
    alone.chapters = {chapter};
    lesson::CompiledLesson compiled = lesson::compile(std::move(alone));
    sim::World world = compiled.episodes.front().run().at(compiled.steps.front().end);
    std::vector<std::size_t> order(chapter.steps[kAskingStep].question->choices.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::sort(order, {}, [&](std::size_t choice) {
        return shuffle_key(try_number, chapter.id + ' ' + std::to_string(choice));
    });
    return {std::move(compiled), std::move(world), std::move(order)};
}

AnswerReview review_situation(const ExamSituation& situation, const std::string& given, const Language& language) {
    const lesson::Question& question = situation.question();
    const std::size_t correct = situation.lesson.steps[kAskingStep].question->correct;
    AnswerReview review{.reason = localized_text(question.explanation, language.code)};
    std::string given_text;
    for (std::size_t choice = 0; choice < question.choices.size(); ++choice) {
        if (given != ExamSituation::answer_of(choice)) continue;
        given_text = localized_text(question.choices[choice].text, language.code);
        review.outcome = choice == correct ? TaskOutcome::Right : TaskOutcome::Wrong;
    }
    review.verdict =
        verdict_text(given_text, localized_text(question.choices[correct].text, language.code), language.catalog);
    return review;
}

} // namespace

std::variant<ExamSource, file::Problem> load_exam_source(const std::filesystem::path& assets) {
    const std::string generated_path = (assets / "exam" / "generated.json").string();
    const std::string situations_path = (assets / "exam" / "situations.json").string();
    const auto in_file = [](const std::string& path, const file::Problem& problem) {
        return file::Problem{path + ": " + problem.location, problem.message};
    };

    const auto tasks = load_lesson(generated_path);
    if (const auto* problem = std::get_if<file::Problem>(&tasks)) return in_file(generated_path, *problem);
    auto generated = assignment_of(std::get<LoadedLesson>(tasks).lesson, {});
    if (const auto* problem = std::get_if<file::Problem>(&generated)) return in_file(generated_path, *problem);
    auto situations = load_lesson(situations_path);
    if (const auto* problem = std::get_if<file::Problem>(&situations)) return in_file(situations_path, *problem);

    ExamSource source{std::get<Assignment>(std::move(generated)), std::get<LoadedLesson>(std::move(situations)).lesson};
    for (const Exercise& exercise : source.generated.exercises) {
        if (exercise.task.cases.empty())
            return in_file(generated_path, {exercise.id, "expected a question with cases"});
    }
    for (const lesson::Chapter& chapter : source.situations.chapters) {
        if (!is_situation(chapter)) {
            return in_file(situations_path,
                           {chapter.id, "expected a second step that asks, with texts as its choices"});
        }
    }
    return source;
}

std::string ExamQuestion::correct_answer() const {
    if (const auto* quiz = std::get_if<practice::Quiz>(&what)) return quiz->correct;
    return ExamSituation::answer_of(std::get<ExamSituation>(what).lesson.steps[kAskingStep].question->correct);
}

std::vector<ExamQuestion> exam_questions(const ExamSource& source, const ExamTry& exam) {
    const std::uint32_t try_number = exam.number;
    std::vector<ExamQuestion> questions = exam.edition == 1 ? generate_first_edition(source.generated, try_number)
                                                            : generate_later_edition(exam.edition, try_number);

    std::map<std::string, std::vector<const lesson::Chapter*>> chapters_by_idea;
    for (const lesson::Chapter& chapter : source.situations.chapters)
        chapters_by_idea[idea_in(chapter.id)].push_back(&chapter);
    for (const auto& [idea, chapters] : chapters_by_idea) {
        if (exam.edition < first_edition_with_situation(idea)) continue;
        const lesson::Chapter& chapter = *chapters[try_number % chapters.size()];
        questions.push_back({chapter.id, idea, play_situation(source.situations, chapter, try_number)});
    }
    std::ranges::sort(questions, {},
                      [&](const ExamQuestion& question) { return shuffle_key(try_number, question.id); });
    return questions;
}

ExamTry next_try(const ExamTry& earlier) {
    // The first number is random, so that the students of a class get different questions.
    constexpr std::uint32_t kFirstNumbers = 1'000'000;
    if (earlier.number != 0) return {.number = earlier.number + 1, .edition = kExamEdition};
    std::random_device random;
    return {.number = random() % kFirstNumbers + 1, .edition = kExamEdition};
}

ExamResult mark_exam(const std::vector<ExamQuestion>& questions, const ExamTry& exam) {
    ExamResult result;
    for (const ExamQuestion& question : questions) {
        for (Score* score : {&result.total, &result.by_idea[question.idea]}) {
            ++score->asked;
            if (exam.answer_to(question.id) == question.correct_answer()) ++score->right;
        }
    }
    for (const auto& [idea, score] : result.by_idea) {
        const bool is_key_idea = exam.edition >= 3 && std::ranges::count(kKeyIdeas, idea) > 0;
        if (is_key_idea && 2 * score.right <= score.asked) result.failed_key_ideas.push_back(idea);
    }
    return result;
}

ExamReview review_exam_answer(const ExamQuestion& question, const std::string& given, const Languages& languages) {
    const auto* quiz = std::get_if<practice::Quiz>(&question.what);
    ExamReview review{.is_right = given == question.correct_answer()};
    for (const Language& language : languages.all()) {
        review.by_language[language.code] =
            quiz != nullptr ? review_generated(*quiz, given, language.catalog)
                            : review_situation(std::get<ExamSituation>(question.what), given, language);
    }
    if (quiz != nullptr) review.run = practice::run_of(*quiz);
    return review;
}

bool has_answer_lesson(const ExamQuestion& question, const ExamReview& review) {
    const auto* quiz = std::get_if<practice::Quiz>(&question.what);
    return quiz == nullptr || quiz->scenario || review.run;
}

lesson::CompiledLesson answer_lesson(const ExamQuestion& question, const ExamReview& review,
                                     const Languages& languages) {
    if (const auto* quiz = std::get_if<practice::Quiz>(&question.what))
        return answer_lesson(*quiz, review.run, languages);
    // The student has seen the answer, so the lesson does not ask again.
    lesson::Lesson without_question = std::get<ExamSituation>(question.what).lesson.lesson;
    without_question.chapters.front().steps[kAskingStep].question.reset();
    return lesson::compile(std::move(without_question));
}

std::string question_as_text(const ExamQuestion& question, const Language& language) {
    if (const auto* quiz = std::get_if<practice::Quiz>(&question.what))
        return lesson::strip_markup(question_as_text(*quiz, language.catalog));
    const auto& situation = std::get<ExamSituation>(question.what);
    std::string text = localized_text(situation.text(), language.code);
    append_sentence(text, localized_text(situation.question().text, language.code), language.catalog);
    return lesson::strip_markup(text);
}

} // namespace app
