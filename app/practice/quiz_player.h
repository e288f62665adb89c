// The questions that a student works on: the answers so far, and what the screen says about them.
#pragma once

#include <vector>

#include "app/framework/text/languages.h"
#include "app/homework/assignment/assignment.h"
#include "render/logs/term_table.h"

namespace app {

class QuizPlayer {
  public:
    enum class Mode : std::uint8_t {
        Drill,    // what the student misses comes back, so count() grows; see drill.h
        Homework, // the student sees no explanations, and may change answers
        Lecture,  // each question is asked once
    };

    // In a drill, `quizzes` is the first round, and `seed` chooses the questions of the later ones.
    QuizPlayer(std::vector<practice::Quiz> quizzes, Answer answer, Mode mode, const Languages& languages,
               std::uint64_t seed = 0);

    const practice::Quiz& quiz() const { return quizzes_[current_]; }
    std::size_t number() const { return current_ + 1; }
    std::size_t count() const { return quizzes_.size(); }
    const Answer& answer() const { return answer_; }
    // Returns the answer to the current question, or nullptr.
    const std::string* given() const { return current_ < answer_.size() ? &answer_[current_] : nullptr; }
    std::size_t right_count() const;
    // Returns whether this question has ended a round of a drill, and another round follows.
    bool precedes_new_round() const { return number() == round_start_ && number() < count(); }
    bool is_homework() const { return mode_ == Mode::Homework; }
    // Returns whether all questions have an answer. In a drill, that means that its last round had no mistake.
    bool is_finished() const;
    // Returns whether the answer to the current question can no longer be changed.
    bool is_final() const { return given() != nullptr && !is_homework(); }
    // If the answer to the current question repeats an error in a drill, this is the idea to revise. Otherwise it is
    // empty.
    std::string_view idea_to_revise() const { return idea_to_revise_; }
    // Empty until the question is answered.
    const lesson::Texts& reason() const { return reason_; }
    const lesson::Texts& details() const { return details_; }
    // For a question about logs, a run that shows the answer. A question about a message has Quiz::scenario instead.
    const std::optional<practice::PlayedRun>& run() const { return run_; }
    bool can_show_run() const { return !reason_.empty() && (run_ || quiz().scenario); }
    const render::TermTable& table() const { return table_; }

    void give(const std::string& choice);
    // Shows the right answer, although nobody has given one.
    void reveal();
    bool is_revealed() const { return revealed_ == current_; }
    // Returns false after the last question.
    bool show_next();
    // Goes to the question that `earlier` shows, if both players have the same answers.
    void return_to(const QuizPlayer& earlier);

  private:
    void add_answer(std::string choice);
    void update();

    const Languages* languages_;
    Mode mode_;
    std::uint64_t seed_;
    std::vector<practice::Quiz> quizzes_;
    Answer answer_;
    std::size_t round_start_ = 0; // the index of the first question of the latest round
    std::size_t current_ = 0;
    std::optional<std::size_t> revealed_; // the index of a question
    std::string_view idea_to_revise_;
    lesson::Texts reason_;
    lesson::Texts details_;
    std::optional<practice::PlayedRun> run_;
    render::TermTable table_;
};

} // namespace app
