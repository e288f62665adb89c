// The task that a student works on: the answer so far, and what the screen says about it.
#pragma once

#include <optional>
#include <vector>

#include "app/session/live_search.h"
#include "app/text/languages.h"
#include "raft/history/run.h"
#include "raft/practice/assignment.h"
#include "raft/practice/attempt.h"
#include "render/term_table.h"

namespace app {

class ChallengePlayer {
  public:
    // Replays `answer` up to its first illegal move. Homework has no hints from the explorer.
    ChallengePlayer(const practice::Exercise& exercise, const practice::Answer& answer, bool is_homework,
                    const Languages& languages);

    const practice::Attempt& attempt() const { return turns_.back().attempt; }
    const std::vector<practice::PlayerMove>& possible_moves() const { return possible_moves_; }
    const history::History& history() const { return run_->history(0); }
    practice::Answer answer() const;
    // The texts of the moves so far.
    std::vector<const lesson::Texts*> move_texts() const;
    // What the last move did or, if it broke the cluster, what broke.
    const lesson::Texts& effect() const { return effect_; }

    // The mistake that the student has named, after provoking it.
    const std::optional<raft::Mistake>& suspect() const { return suspect_; }
    bool is_suspect_right() const;
    // In homework, any suspect finishes the task.
    bool is_finished() const;
    bool can_undo() const { return turns_.size() > 1; }

    void give(const std::string& move_or_suspect);
    void undo();

    enum class Hint : std::uint8_t { None, Idea, Searching, Move, NoWay };
    Hint hint() const { return hint_; }
    bool has_more_hints() const;
    const std::string& hinted_move() const { return hinted_move_; } // for Hint::Move; see practice::write_move
    void ask_for_hint();
    // Does the work of one frame while the hint is Searching.
    void continue_search();

  private:
    struct Turn {
        practice::Attempt attempt; // after the move
        std::string move = {};
        lesson::Texts text = {};
    };

    bool play(const std::string& move_or_suspect);
    void update();

    const Languages* languages_;
    bool is_homework_;
    bool has_idea_;
    bool has_seen_idea_ = false;
    std::vector<Turn> turns_; // the first has no move
    std::optional<raft::Mistake> suspect_;
    std::vector<practice::PlayerMove> possible_moves_;
    std::optional<history::Run> run_;
    lesson::Texts effect_;
    Hint hint_ = Hint::None;
    std::optional<LiveSearch> search_;
    std::string hinted_move_;
    practice::Answer solution_; // the explorer's latest solution, including the moves before the hint
};

class QuizPlayer {
  public:
    // In homework the student sees no explanations, and may change answers.
    QuizPlayer(std::vector<practice::Quiz> quizzes, practice::Answer answer, bool is_homework,
               const Languages& languages);

    const practice::Quiz& quiz() const { return quizzes_[current_]; }
    std::size_t number() const { return current_ + 1; }
    std::size_t count() const { return quizzes_.size(); }
    const practice::Answer& answer() const { return answer_; }
    // Returns the answer to the current question, or nullptr.
    const std::string* given() const { return current_ < answer_.size() ? &answer_[current_] : nullptr; }
    std::size_t right_count() const;
    // Empty until the question is answered.
    const lesson::Texts& reason() const { return reason_; }
    const render::TermTable& table() const { return table_; }

    void give(const std::string& choice);
    // Returns false after the last question.
    bool show_next();

  private:
    void update();

    const Languages* languages_;
    bool is_homework_;
    std::vector<practice::Quiz> quizzes_;
    practice::Answer answer_;
    std::size_t current_ = 0;
    lesson::Texts reason_;
    render::TermTable table_;
};

// The logs that a question is about, without anything that answers it.
render::TermTable table_of(const practice::Quiz& quiz);
render::TermTable table_of(const practice::Logs& logs);
void add_voters(render::TermTable& table, const practice::Logs& logs);

} // namespace app
