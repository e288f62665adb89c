// The practice exam: the questions of a try, and their review.
#pragma once

#include <array>
#include <filesystem>
#include <map>
#include <variant>

#include "app/framework/text/languages.h"
#include "app/practice/answer_review.h"
#include "app/practice/practice_progress.h"
#include "raft/lesson/compile.h"

namespace app {

// A stored try derives its questions from its edition and number, so a released edition must never change them.
inline constexpr std::uint32_t kExamEdition = 3;

// Returns the number of right answers that pass an exam with this many questions: 80 %, rounded up.
constexpr std::size_t pass_mark(std::size_t question_count) {
    return (question_count * 4 + 4) / 5;
}

// These two ideas make Raft safe, and each has a common misconception: that the longest log wins, and that a majority
// of copies is a commit. From the third edition on, a try asks three questions on each, and passes only if two are
// right.
inline constexpr auto kKeyIdeas = std::to_array<std::string_view>({"up-to-date", "old-terms"});

// What the questions are drawn from. The id of each task and each chapter is IDEA-N, such as "persistence-2".
struct ExamSource {
    // The generated questions of the first edition, which lectures ask too. Later ones are listed in exam.cpp.
    Assignment generated;
    // A try asks one chapter of this lesson for each idea. The chapter's first step describes a situation, and its
    // second step asks what follows.
    lesson::Lesson situations;
};

// Reads the folder "exam" of the assets. The location of a problem begins with the file's path.
std::variant<ExamSource, file::Problem> load_exam_source(const std::filesystem::path& assets);

// A written question. The engine has played it, so it knows the right choice.
struct ExamSituation {
    lesson::CompiledLesson lesson;  // has only this chapter
    sim::World world;               // at the end of the first step
    std::vector<std::size_t> order; // the indexes of the choices, as they are offered

    const lesson::Texts& text() const { return lesson.step(0).text; }
    const lesson::Question& question() const { return *lesson.step(1).question; }
    // An answer is the index of a choice in the file.
    static std::string answer_of(std::size_t choice) { return std::to_string(choice); }
};

struct ExamQuestion {
    std::string id; // unique in the try
    std::string idea;
    std::variant<practice::Quiz, ExamSituation> what;

    std::string correct_answer() const;
};

// Returns the questions in a mixed order. Consecutive numbers never give the same situation for an idea that has
// several.
std::vector<ExamQuestion> exam_questions(const ExamSource& source, const ExamTry& exam);

// Returns a try without answers that follows `earlier`.
ExamTry next_try(const ExamTry& earlier);

struct ExamResult {
    Score total;
    std::map<std::string, Score> by_idea;
    std::vector<std::string> failed_key_ideas;

    bool is_passed() const { return total.right >= pass_mark(total.asked) && failed_key_ideas.empty(); }
    bool has_mistake_in(const std::string& idea) const { return by_idea.at(idea).right < by_idea.at(idea).asked; }
};

// `questions` are those of the try. A missing answer is wrong.
ExamResult mark_exam(const std::vector<ExamQuestion>& questions, const ExamTry& exam);

struct ExamReview {
    bool is_right = false;
    std::map<std::string, AnswerReview, std::less<>> by_language;
    std::optional<practice::PlayedRun> run = {}; // see practice::run_of
};

// This can be slow, because it simulates runs. `given` is empty if there is no answer.
ExamReview review_exam_answer(const ExamQuestion& question, const std::string& given, const Languages& languages);

// Returns whether a run shows the answer. Logs that cannot occur have none.
bool has_answer_lesson(const ExamQuestion& question, const ExamReview& review);
// Requires has_answer_lesson().
lesson::CompiledLesson answer_lesson(const ExamQuestion& question, const ExamReview& review,
                                     const Languages& languages);

// The whole question as plain text, for screen readers.
std::string question_as_text(const ExamQuestion& question, const Language& language);

} // namespace app
