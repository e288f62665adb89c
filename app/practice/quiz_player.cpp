#include "app/practice/quiz_player.h"

#include <algorithm>
#include <utility>

#include "app/practice/drill.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"

namespace app {

QuizPlayer::QuizPlayer(std::vector<practice::Quiz> quizzes, Answer answer, Mode mode, const Languages& languages,
                       std::uint64_t seed)
    : languages_(&languages), mode_(mode), seed_(seed), quizzes_(std::move(quizzes)) {
    for (std::string& choice : answer) {
        if (answer_.size() < count()) add_answer(std::move(choice));
    }
    current_ = std::min(answer_.size(), quizzes_.size() - 1);
    // Generated questions, which have a case id, do not depend on each other. So a student who returns to finished
    // homework starts at the first one, and can change every answer.
    if (is_homework() && !quiz().case_id.empty() && answer_.size() == count()) current_ = 0;
    // Homework goes back only to the first question about the current message. Answers about earlier messages are
    // final, because the state that this question shows gives them away.
    while (is_homework() && current_ > 0 && quizzes_[current_ - 1].message == quiz().message)
        --current_;
    update();
}

std::size_t QuizPlayer::right_count() const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < answer_.size(); ++i) {
        if (answer_[i] == quizzes_[i].correct) ++count;
    }
    return count;
}

bool QuizPlayer::is_finished() const {
    return answer_.size() == count() && std::ranges::count(answer_, "") == 0;
}

void QuizPlayer::add_answer(std::string choice) {
    answer_.push_back(std::move(choice));
    if (mode_ != Mode::Drill || answer_.size() < count()) return;
    const std::size_t start = std::exchange(round_start_, count());
    std::ranges::move(
        next_drill_round(std::span(quizzes_).subspan(start), std::span(answer_).subspan(start), seed_ + count()),
        std::back_inserter(quizzes_));
}

void QuizPlayer::give(const std::string& choice) {
    if (given() == nullptr) {
        add_answer(choice);
    } else if (is_homework()) {
        answer_[current_] = choice;
    }
    update();
}

void QuizPlayer::reveal() {
    revealed_ = current_;
    give(quiz().correct);
}

bool QuizPlayer::show_next() {
    if (given() == nullptr || number() == count()) return false;
    ++current_;
    update();
    return true;
}

void QuizPlayer::return_to(const QuizPlayer& earlier) {
    if (earlier.answer_ != answer_ || earlier.count() != count()) return;
    // In homework, a question about an earlier message is final, as in the constructor.
    const bool is_closed = is_homework() && quiz().case_id.empty() && earlier.current_ < current_;
    if (is_closed) return;
    current_ = earlier.current_;
    update();
}

void QuizPlayer::update() {
    table_ = table_of(quiz());
    reason_ = details_ = {};
    run_.reset();
    idea_to_revise_ = {};
    if (!is_final()) return;
    if (mode_ == Mode::Drill && repeats_error(quizzes_, std::span(answer_).first(number())))
        idea_to_revise_ = idea_of_case(quiz().case_id);
    reason_ = in_all_languages(*languages_,
                               [&](const render::Catalog& catalog) { return quiz_reason(quiz(), catalog, *given()); });
    details_ =
        in_all_languages(*languages_, [&](const render::Catalog& catalog) { return quiz_details(quiz(), catalog); });
    run_ = practice::run_of(quiz());
    // The result of the step would answer the next question about the same message.
    const bool has_sequel =
        quiz().case_id.empty() && number() < count() && quizzes_[current_ + 1].message == quiz().message;
    if (!has_sequel) table_ = answered_table_of(quiz());
}

} // namespace app
