// The state of the practice screen: its page, the open assignment and task, and what a teacher is making or marking.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "app/homework/challenge_maker.h"
#include "app/homework/teaching.h"
#include "app/practice/challenge_player.h"
#include "app/practice/logs_editor.h"
#include "app/practice/practice_progress.h"
#include "app/practice/quiz_player.h"

namespace app {

inline constexpr std::string_view kChallengeKind = "challenge";
inline constexpr std::string_view kQuestionKind = "question";

struct OpenExercise {
    enum class Source : std::uint8_t { Shipped, Assignment, Random, Review };
    Source source = Source::Shipped;
    std::size_t index = 0; // in its assignment
    practice::Exercise exercise;
    bool is_homework = false;
    std::variant<ChallengePlayer, QuizPlayer> player;
};

class Practice {
  public:
    // `shipped` is the result of load_challenges. The languages must outlive the object.
    Practice(practice::Assignment shipped, std::filesystem::path progress_file, const Languages& languages);

    PracticePage page() const { return page_; }
    const practice::Assignment& shipped() const { return shipped_; }
    const practice::Assignment* assignment() const { return assignment_ ? &*assignment_ : nullptr; }
    const Work& work_on(const practice::Assignment& assignment) const { return progress_.find(key_of(assignment)); }
    const std::string& student() const { return student_; }
    KindScore random_score(lesson::QuestionKind kind) const;
    // Homework needs a name first, because that chooses the variant.
    bool needs_student() const;

    // Each of the following functions requires that its page is the current one.
    const OpenExercise& task() const { return *task_; }
    const LogsEditor& logs() const { return *logs_; }
    const ChallengeMaker& challenge_maker() const { return *challenge_maker_; }

    const Teaching& teaching() const { return teaching_; }
    Teaching& teaching() { return teaching_; }
    // Returns nullptr unless a student's moves in a challenge are reviewed. task() then describes that challenge.
    const ChallengePlayer* reviewed_run() const;

    // Returns a problem if the progress cannot be saved.
    std::optional<FileProblem> apply(const PracticeAction& action);
    // Goes to the next question, or to the next task of the assignment. Returns false if there is none.
    bool continue_task();
    // Returns to the question that was shown when the user left the open task.
    void resume(const QuizPlayer& earlier);
    void open(practice::Assignment assignment);
    void make_challenge(file::Scenario start, sim::World world);
    // See Teaching::export_text.
    std::optional<ExportedText> export_text(ExportPractice::What what, const Language& language);
    // Call when any text has been saved or copied.
    std::optional<FileProblem> note_exported(std::string_view text);

    const ExamTry& exam_try() const { return progress_.exam(); }
    // Returns a problem if the progress cannot be saved.
    std::optional<FileProblem> save_exam_try(ExamTry exam);

    // --- A student's homework ---

    // The latest first.
    std::vector<const practice::Assignment*> unfinished_homework() const;
    // Of the open assignment.
    std::size_t open_task_count() const;
    // Finds it in the open assignment and those that were begun on this device.
    const practice::Assignment* find_homework(const std::string& fingerprint) const;
    // Opens the hand-in's assignment, which must be found, under its name. Where this device has other answers, they
    // stay until ResolveConflicts.
    std::optional<FileProblem> resume(const practice::HandIn& hand_in);
    std::size_t conflict_count() const { return conflicting_answers_.size(); }

    // Returns whether tick has work to do.
    bool is_busy() const;
    void tick(double seconds);

  private:
    std::string key_of(const practice::Assignment& assignment) const;
    const practice::Assignment& assignment_of_task() const;
    void show(PracticePage page);
    void open_task(const practice::Assignment& assignment, std::size_t index, bool restarts = false);
    std::vector<practice::Quiz> quizzes_of_try(const practice::Assignment& assignment,
                                               const practice::Exercise& exercise, bool restarts);
    void open_random_question(lesson::QuestionKind kind);
    void record_answer();
    void open_review(ReviewWork position);
    practice::Assignment challenge_draft() const;
    void try_draft();
    void load_begun_homework();
    void replace_begun_homework(const std::string& fingerprint, const practice::Assignment* latest);
    void sign_in(const std::string& name);
    void adopt_answers(const practice::Answers& answers);
    void drop_outdated_answers();
    std::string hand_in_text() const;

    const Languages* languages_;
    practice::Assignment shipped_;
    PracticeProgress progress_;
    PracticePage page_ = PracticePage::Home;
    std::optional<practice::Assignment> assignment_;
    std::optional<OpenExercise> task_;
    std::optional<LogsEditor> logs_;
    std::optional<ChallengeMaker> challenge_maker_;
    Teaching teaching_{shipped_, *languages_};
    std::string student_;                   // never stored, because the next user of the computer may be somebody else
    practice::Answers conflicting_answers_; // of the hand-in that was resumed
    std::vector<practice::Assignment> begun_homework_; // see PracticeProgress::homework()
};

// For screen readers: the open task, what the last answer led to, or the marks.
std::string spoken_text(const Practice& practice, const Language& language);

} // namespace app
