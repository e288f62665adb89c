#include "app/practice/task_player.h"

#include <algorithm>

#include "app/text/flaw_text.h"
#include "app/text/practice_text.h"
#include "raft/explore/story.h"

namespace app {

// --- Challenges ---

ChallengePlayer::ChallengePlayer(const practice::Exercise& exercise, const practice::Answer& answer, bool is_homework,
                                 const Languages& languages)
    : languages_(&languages), is_homework_(is_homework), has_idea_(!exercise.task.hint.empty()) {
    turns_.push_back({practice::Attempt(std::get<lesson::Challenge>(exercise.task.what), exercise.setup)});
    for (const std::string& move : answer) {
        if (!play(move)) break;
    }
    update();
}

practice::Answer ChallengePlayer::answer() const {
    practice::Answer answer;
    for (const Turn& turn : std::span(turns_).subspan(1))
        answer.push_back(turn.move);
    if (suspect_) answer.push_back(practice::write_suspect(*suspect_));
    return answer;
}

std::vector<const lesson::Texts*> ChallengePlayer::move_texts() const {
    std::vector<const lesson::Texts*> texts;
    for (const Turn& turn : std::span(turns_).subspan(1))
        texts.push_back(&turn.text);
    return texts;
}

bool ChallengePlayer::is_suspect_right() const {
    return suspect_ && attempt().world().config.options.mistakes.contains(*suspect_);
}

bool ChallengePlayer::is_finished() const {
    return attempt().is_solved() &&
           (attempt().challenge().suspects.empty() || (is_homework_ ? suspect_.has_value() : is_suspect_right()));
}

bool ChallengePlayer::play(const std::string& move_or_suspect) {
    if (attempt().is_solved()) {
        const std::vector<raft::Mistake>& suspects = attempt().challenge().suspects;
        const auto suspect = std::ranges::find(suspects, move_or_suspect, practice::write_suspect);
        if (suspect != suspects.end()) suspect_ = *suspect;
        return suspect != suspects.end();
    }
    const std::vector<practice::PlayerMove> moves = attempt().possible_moves();
    const auto move = std::ranges::find(moves, move_or_suspect, practice::write_move);
    if (move == moves.end()) return false;
    Turn turn{attempt(), move_or_suspect, in_all_languages(*languages_, [&](const render::Catalog& catalog) {
                  return move_text(*move, attempt(), catalog);
              })};
    turn.attempt.play(move_or_suspect);
    turns_.push_back(std::move(turn));
    return true;
}

void ChallengePlayer::give(const std::string& move_or_suspect) {
    if (play(move_or_suspect)) update();
}

void ChallengePlayer::undo() {
    if (!can_undo()) return;
    suspect_.reset();
    turns_.pop_back();
    update();
}

void ChallengePlayer::update() {
    hint_ = Hint::None;
    search_.reset();
    possible_moves_ = attempt().possible_moves();
    const file::Scenario scenario = attempt().scenario();
    run_.emplace(scenario.config, scenario.inputs);
    run_->at(attempt().world().now);
    effect_ = {};
    if (!can_undo()) return;
    const bool has_broken = attempt().is_solved() && attempt().challenge().goals.empty();
    const explore::Breakage breakage = has_broken ? explore::story_of(scenario).breakage : explore::Breakage();
    const sim::Time before = turns_[turns_.size() - 2].attempt.world().now;
    effect_ = in_all_languages(*languages_, [&](const render::Catalog& catalog) {
        return has_broken ? breakage_text(breakage, catalog)
                          : move_effect_text(history(), before, attempt().challenge().suspects.empty(), catalog);
    });
}

bool ChallengePlayer::has_more_hints() const {
    if (attempt().is_solved()) return false;
    return is_homework_ ? has_idea_ && hint_ == Hint::None : hint_ == Hint::None || hint_ == Hint::Idea;
}

void ChallengePlayer::ask_for_hint() {
    if (!has_more_hints()) return;
    if (is_homework_ || (has_idea_ && !std::exchange(has_seen_idea_, true))) {
        hint_ = Hint::Idea;
        return;
    }
    // A new search might find another solution of the same length, and lead the student back and forth.
    const practice::Answer moves = answer();
    const auto [own, next] = std::ranges::mismatch(moves, solution_);
    if (own == moves.end() && next != solution_.end()) {
        hinted_move_ = *next;
        hint_ = Hint::Move;
        return;
    }
    search_.emplace(attempt().search_request(), LiveSearch::kFramesForHint);
    hint_ = Hint::Searching;
}

void ChallengePlayer::continue_search() {
    search_->advance();
    if (search_->is_running()) return;
    const std::optional<explore::Finding>& finding = search_->explorer().finding();
    const auto solution = finding ? practice::solution_of(attempt(), *finding) : std::nullopt;
    search_.reset();
    hint_ = solution ? Hint::Move : Hint::NoWay;
    if (!solution) return;
    solution_ = answer();
    solution_.insert(solution_.end(), solution->moves.begin(), solution->moves.end());
    hinted_move_ = solution->moves.front();
}

// --- Questions ---

QuizPlayer::QuizPlayer(std::vector<practice::Quiz> quizzes, practice::Answer answer, bool is_homework,
                       const Languages& languages)
    : languages_(&languages), is_homework_(is_homework), quizzes_(std::move(quizzes)), answer_(std::move(answer)) {
    answer_.resize(std::min(answer_.size(), quizzes_.size()));
    current_ = std::min(answer_.size(), quizzes_.size() - 1);
    // The node's state before a message gives away the answers about the earlier messages, so those are final.
    while (is_homework_ && current_ > 0 && quizzes_[current_ - 1].message == quiz().message)
        --current_;
    update();
}

std::size_t QuizPlayer::right_count() const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < answer_.size(); ++i)
        count += answer_[i] == quizzes_[i].correct ? 1U : 0U;
    return count;
}

void QuizPlayer::give(const std::string& choice) {
    if (given() == nullptr) {
        answer_.push_back(choice);
    } else if (is_homework_) {
        answer_[current_] = choice;
    }
    update();
}

bool QuizPlayer::show_next() {
    if (given() == nullptr || number() == count()) return false;
    ++current_;
    update();
    return true;
}

void QuizPlayer::update() {
    table_ = table_of(quiz());
    reason_ = {};
    if (given() == nullptr || is_homework_) return;
    reason_ =
        in_all_languages(*languages_, [&](const render::Catalog& catalog) { return quiz_reason(quiz(), catalog); });
    if (quiz().kind == practice::Quiz::Kind::Electable || quiz().kind == practice::Quiz::Kind::Safe)
        add_voters(table_, quiz().logs);
    if (quiz().kind == practice::Quiz::Kind::Safe) table_.safe = practice::safe_entries(quiz().logs);
}

render::TermTable table_of(const practice::Quiz& quiz) {
    if (!quiz.is_about_message()) return table_of(quiz.logs);
    return {{{quiz.node.id, practice::terms_of(quiz.node.log)}}};
}

render::TermTable table_of(const practice::Logs& logs) {
    render::TermTable table;
    for (raft::NodeId node = 0; node < logs.size(); ++node)
        table.rows.push_back({node, logs[node].terms, logs[node].current_term});
    return table;
}

void add_voters(render::TermTable& table, const practice::Logs& logs) {
    for (render::TermTable::Row& row : table.rows) {
        const raft::NodeSet voters = practice::voters_of(logs, row.node);
        row.voters = practice::is_majority(logs, voters) ? voters : raft::NodeSet();
    }
}

} // namespace app
