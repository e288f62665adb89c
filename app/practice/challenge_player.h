// The challenge that a student works on: the answer so far, and what the screen says about it.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "app/framework/text/languages.h"
#include "app/play/session/live_search.h"
#include "app/play/text/caption_text.h"
#include "app/practice/move_menu.h"
#include "app/practice/practice_progress.h"
#include "raft/history/run.h"
#include "raft/practice/dead_end.h"

namespace app {

class ChallengePlayer {
  public:
    struct Reason {
        lesson::Texts what;     // what happened
        lesson::Texts sentence; // what happened, and why
        lesson::Texts rule;
        bool is_flawed = false; // a missing rule or a mistake has acted
        bool is_about_commit = false;
    };

    struct Turn {
        practice::Attempt attempt; // after the move
        MoveMenu menu;
        std::string move = {};
        lesson::Texts text = {};
        Reason reason = {};
        bool is_crux = false;  // the move is a key delivery, whose effect the student is asked to predict
        bool is_reply = false; // the same click has delivered its request
        std::optional<bool> was_predicted_right = {};
        std::optional<practice::DeadEnd> dead_end = {};
    };

    // A delivery that waits until the student has predicted its effect.
    struct Prediction {
        practice::PlayerMove move;
        lesson::Texts question;
        bool with_reply = false; // the same click also delivers the reply to this message
        bool is_reply = false;   // the same click has already delivered the request
    };

    // Replays `answer` up to its first illegal move. Homework has no help from the explorer.
    ChallengePlayer(const Exercise& exercise, const Answer& answer, bool is_homework, const Languages& languages,
                    bool was_helped = false);

    // The first turn is the start of the challenge, and has no move.
    const std::vector<Turn>& turns() const { return turns_; }
    const practice::Attempt& attempt() const { return turns_.back().attempt; }
    const history::History& history() const { return run_->history(0); }
    Answer answer() const;
    // What decided the last click, and whether the student has predicted it.
    const Reason& reason() const { return reason_; }
    // Describes the violation, if the goal was to violate any property.
    const lesson::Texts& breakage() const { return breakage_; }
    const std::optional<Prediction>& prediction() const { return prediction_; }

    // The line of the code that the student has marked. No move is possible until the faulty line is marked or, in
    // homework, any line.
    const std::optional<std::size_t>& line() const { return line_; }
    bool is_reading_code() const;
    // The mistake that the student has named, after provoking it.
    const std::optional<raft::Mistake>& suspect() const { return suspect_; }
    bool hides_mistake() const;
    // In homework, any suspect finishes the task.
    bool is_finished() const;
    // Returns whether the screen may explain the solution. Homework that asks for a hidden mistake never does.
    bool may_show_solution() const;
    // A wrong line or suspect counts as a hint, because it rules that one out.
    bool was_helped() const { return was_helped_; }
    Rating rating() const;
    bool can_undo() const { return turns_.size() > 1 || prediction_ || (is_homework_ && line_); }

    // Takes a word of Answer or, for a prediction, "yes" or "no". It ignores one that is not possible.
    void give(const std::string& word, bool with_reply = false);
    // Takes back one click.
    void undo();

    // Idea is the hint that the author has written. Move is a next move that the explorer has found, and NoWay means
    // that it has found none.
    enum class Hint : std::uint8_t { None, Idea, Searching, Move, NoWay };
    Hint hint() const { return hint_; }
    bool is_homework() const { return is_homework_; }
    bool has_seen_idea() const { return has_seen_idea_; }
    bool has_more_hints() const;
    // nullopt unless the hint is Move.
    const std::optional<practice::PlayerMove>& hinted_move() const { return hinted_move_; }
    void ask_for_hint();

    // Takes the next step of `model`, a complete answer that a lecture demonstrates. A crux takes two steps: the first
    // asks for a prediction, and the second plays the move. If the class has made other moves, this searches for a
    // solution that continues them. If it finds none, the next call takes those moves back.
    void demonstrate_step(const Answer& model);

    // Returns whether the explorer is looking for a hint or for the proof of a dead end.
    bool is_searching() const { return search_.has_value(); }
    // Most searches for a hint succeed within half a second. One that takes longer often finds nothing.
    bool is_search_slow() const;
    // Does the work of one frame.
    void continue_search();

  private:
    std::optional<practice::PlayerMove> find_move(const std::string& word) const;
    std::optional<std::size_t> crux_of(const practice::PlayerMove& move) const;
    bool guess(const std::string& word);
    bool keeps_mistake_secret() const { return is_homework_ && hides_mistake(); }
    void play(const practice::PlayerMove& move);
    void ask_or_play(Prediction click);
    void deliver(const Prediction& click, std::optional<bool> predicted);
    void find_next_move();
    bool follows(const Answer& solution) const;
    void explain_new_turns();
    void explain_last_click();
    void update();

    const Languages* languages_;
    bool is_homework_;
    bool was_helped_;
    bool has_idea_;
    bool has_seen_idea_ = false;
    std::vector<Turn> turns_;
    std::optional<std::size_t> line_;
    std::optional<raft::Mistake> suspect_;
    std::optional<Prediction> prediction_;
    std::set<std::size_t> predicted_cruxes_; // a crux is asked until the student gets it right
    std::optional<history::Run> run_;
    Reason reason_;
    lesson::Texts breakage_;
    Hint hint_ = Hint::None;
    bool plays_found_move_ = false; // demonstrate_step() waits for the search
    std::optional<LiveSearch> search_;
    std::optional<practice::PlayerMove> hinted_move_;
    Answer solution_; // the explorer's latest solution, including the moves before the hint
};

// What the screen says most prominently: the task, a question, a hint, or what decided the last move.
Caption caption_of(const ChallengePlayer::Reason& reason, std::string_view language);
Caption caption_of(const ChallengePlayer& player, const Exercise& exercise, const Language& language);

} // namespace app
