#include "app/practice/practice.h"

#include <algorithm>
#include <random>

#include "app/practice/practice_text.h"
#include "app/practice/quiz_table.h"
#include "app/practice/quiz_text.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

using Source = OpenExercise::Source;

constexpr const char* kRandomWork = "questions"; // the key of its progress

std::string spoken_marks(const Practice& practice, const Language& language) {
    constexpr std::size_t kMaxRows = 50; // the text is composed in each frame
    const Teaching& teaching = practice.teaching();
    const auto row_text = [&](const MarkRow& row) {
        const std::optional<int> total = total_points(*teaching.marking().assignment(), row);
        return row_title(row) + ": " + (total ? points_text(*total) + ". " : "") + note_text(row, language.catalog) +
               ' ';
    };
    if (practice.page() == PracticePage::Review) {
        const auto& reviews = teaching.review().by_language;
        return row_text(teaching.reviewed_row()) +
               (reviews.empty() ? "" : review_text(reviews.at(language.code), language.catalog));
    }
    const std::vector<std::size_t>& order = teaching.marking().results().attention_first;
    std::string text;
    for (const std::size_t row : std::span(order).first(std::min(order.size(), kMaxRows)))
        text += row_text(teaching.marking().rows()[row]);
    return text;
}

} // namespace

Practice::Practice(practice::Assignment shipped, std::filesystem::path progress_file, const Languages& languages)
    : languages_(&languages), shipped_(std::move(shipped)), progress_(std::move(progress_file)) {
    load_begun_homework();
}

// The shipped challenges keep their progress when more are added. Students who share a computer each keep their
// homework.
std::string Practice::key_of(const practice::Assignment& assignment) const {
    if (&assignment == &shipped_) return "challenges";
    return assignment.fingerprint + (assignment.is_homework ? ' ' + practice::variant_name(assignment, student_) : "");
}

bool Practice::needs_student() const {
    return assignment_ && assignment_->is_homework && practice::normalized_student(student()).empty();
}

const practice::Assignment& Practice::assignment_of_task() const {
    return task_->source == Source::Assignment ? *assignment_ : shipped_;
}

std::optional<FileProblem> Practice::apply(const PracticeAction& action) {
    const bool has_task = page_ == PracticePage::Task;
    auto* const challenge = has_task ? std::get_if<ChallengePlayer>(&task_->player) : nullptr;
    bool changes_progress = false;
    const auto change_answer = [&](bool is_possible, const auto& change) {
        if (!is_possible) return;
        change();
        record_answer();
        changes_progress = true;
    };
    std::visit(raft::Overloaded{
                   [&](const ShowPractice& to) { show(to.page); },
                   [&](const OpenTask& task) {
                       open_task(task.is_shipped || !assignment_ ? shipped_ : *assignment_, task.index);
                   },
                   [&](const OpenRandomQuestion& question) { open_random_question(question.kind); },
                   [&](const GiveAnswer& answer) {
                       auto* const quiz = has_task ? std::get_if<QuizPlayer>(&task_->player) : nullptr;
                       const bool is_final = quiz != nullptr && quiz->given() != nullptr && !task_->is_homework;
                       change_answer(has_task && !is_final, [&] {
                           quiz != nullptr ? quiz->give(answer.text) : challenge->give(answer.text, answer.with_reply);
                       });
                   },
                   [&](UndoAnswer) { change_answer(challenge != nullptr, [&] { challenge->undo(); }); },
                   [&](RestartTask) {
                       change_answer(has_task && task_->source != Source::Random,
                                     [&] { open_task(assignment_of_task(), task_->index, true); });
                   },
                   [&](AskForHint) { change_answer(challenge != nullptr, [&] { challenge->ask_for_hint(); }); },
                   [&](const SetStudent& student) {
                       sign_in(student.name);
                       changes_progress = !student.name.empty();
                   },
                   [&](const EditLogs& edit) { logs_->edit(edit.text); },
                   [&](const SelectLogEntry& entry) { logs_->select(entry); },
                   [&](const SelectRepair& nodes) { logs_->select(nodes); },
                   [&](const AssignmentDraft& draft) { teaching_.edit(draft); },
                   [&](const ChallengeDraft& draft) { challenge_maker_->edit(draft); },
                   [&](TryDraft) { try_draft(); },
                   [&](const ContinueHomework& homework) {
                       student_.clear();
                       open(*find_homework(homework.fingerprint));
                   },
                   [&](EditAssignment edit) {
                       edit.which == EditAssignment::Which::WithChallenge ? teaching_.add_tasks_of(challenge_draft())
                                                                          : teaching_.edit(edit.which);
                   },
                   [&](ResolveConflicts choice) {
                       const practice::Answers answers = std::exchange(conflicting_answers_, {});
                       if (choice.takes_hand_in) adopt_answers(answers);
                       changes_progress = choice.takes_hand_in;
                   },
                   [&](const DismissHomework& homework) {
                       replace_begun_homework(homework.fingerprint, nullptr);
                       changes_progress = true;
                   },
                   [&](UndoEdit) { teaching_.undo(); },
                   [&](ChooseHandIn) {
                       teaching_.change_marking().choose_hand_in(teaching_.review().position.row);
                       page_ = PracticePage::Marks;
                   },
                   [&](ClearHandIns) { teaching_.change_marking().clear(); },
                   [&](const ChooseGradeColumn& column) { teaching_.change_marking().choose_column(column.header); },
                   [&](ReviewWork position) { open_review(position); },
                   [](const auto&) {},
               },
               action);
    return changes_progress ? progress_.save() : std::nullopt;
}

void Practice::show(PracticePage page) {
    if (page == PracticePage::Logs && !logs_) logs_.emplace();
    page_ = page;
}

void Practice::open(practice::Assignment assignment) {
    if (assignment_ && assignment_->source != assignment.source) student_.clear();
    assignment_ = std::move(assignment);
}

void Practice::open_task(const practice::Assignment& assignment, std::size_t index, bool restarts) {
    const bool is_homework = assignment.is_homework;
    if (index >= assignment.exercises.size() || (is_homework && needs_student()))
        return show(&assignment == &shipped_ ? PracticePage::Home : PracticePage::Assignment);
    const practice::Exercise& exercise = assignment.exercises[index];
    const practice::Answers& answers = work_on(assignment).answers;
    const auto stored = answers.find(exercise.id);
    const practice::Answer answer = restarts || stored == answers.end() ? practice::Answer() : stored->second;
    const Source source = &assignment == &shipped_ ? Source::Shipped : Source::Assignment;
    if (std::holds_alternative<lesson::Challenge>(exercise.task.what)) {
        // A hint counts until the challenge is solved. Only then does starting again begin a try without hints.
        const bool was_helped = work_on(assignment).helped.contains(exercise.id) &&
                                !(restarts && std::get<ChallengePlayer>(task_->player).is_finished());
        task_ = {source, index, exercise, is_homework,
                 ChallengePlayer(exercise, answer, is_homework, *languages_, was_helped)};
    } else {
        auto quizzes = quizzes_of_try(assignment, exercise, restarts);
        task_ = {source, index, exercise, is_homework,
                 QuizPlayer(std::move(quizzes), answer, is_homework, *languages_)};
    }
    page_ = PracticePage::Task;
}

// After a restart, the answers that the student has just seen are of no use.
std::vector<practice::Quiz> Practice::quizzes_of_try(const practice::Assignment& assignment,
                                                     const practice::Exercise& exercise, bool restarts) {
    if (assignment.is_homework) return practice::quizzes_of(assignment, exercise, student());
    const auto& counts = work_on(assignment).restarts;
    std::uint32_t count = counts.contains(exercise.id) ? counts.at(exercise.id) : 0;
    std::vector<practice::Quiz> quizzes = practice::quizzes_of(assignment, exercise, "", count);
    if (!restarts || exercise.task.cases.empty()) return quizzes;
    const std::vector<practice::Quiz> seen = quizzes;
    while (std::ranges::equal(quizzes, seen, {}, &practice::Quiz::correct, &practice::Quiz::correct))
        quizzes = practice::quizzes_of(assignment, exercise, "", ++count);
    progress_.edit(key_of(assignment)).restarts[exercise.id] = count;
    return quizzes;
}

void Practice::resume(const QuizPlayer& earlier) {
    auto* const quiz = page_ == PracticePage::Task ? std::get_if<QuizPlayer>(&task_->player) : nullptr;
    if (quiz == nullptr || task_->is_homework) return;
    task_->source == Source::Random ? void(*quiz = earlier) : quiz->return_to(earlier);
}

KindScore Practice::random_score(lesson::QuestionKind kind) const {
    return score_of(progress_.find(kRandomWork).scores, kind);
}

void Practice::open_random_question(lesson::QuestionKind kind) {
    const practice::Exercise exercise{.task = {kind}};
    const std::string_view id = next_case(progress_.find(kRandomWork).scores, kind);
    task_ = {Source::Random, 0, exercise, false,
             QuizPlayer({practice::quiz_of_case(id, std::random_device()())}, {}, false, *languages_)};
    page_ = PracticePage::Task;
}

bool Practice::continue_task() {
    auto* const quiz = std::get_if<QuizPlayer>(&task_->player);
    if (quiz != nullptr && quiz->show_next()) return true;
    if (task_->source == Source::Random) {
        open_random_question(std::get<lesson::QuestionKind>(task_->exercise.task.what));
        return true;
    }
    const bool has_next = task_->source == Source::Assignment && task_->index + 1 < assignment_->exercises.size();
    if (has_next) open_task(*assignment_, task_->index + 1);
    return has_next;
}

void Practice::record_answer() {
    if (task_->source == Source::Random) {
        const auto& player = std::get<QuizPlayer>(task_->player);
        return count_answer(progress_.edit(kRandomWork).scores,
                            std::get<lesson::QuestionKind>(task_->exercise.task.what), player.quiz().case_id,
                            player.right_count() > 0);
    }
    Work& work = progress_.edit(key_of(assignment_of_task()));
    const std::string& id = task_->exercise.id;
    work.answers[id] = std::visit([](const auto& player) { return practice::Answer(player.answer()); }, task_->player);
    // For homework only the current answer counts, because that is what the student hands in.
    if (task_->is_homework) work.finished.erase(id);
    work.is_unfinished = task_->is_homework;
    if (const auto* challenge = std::get_if<ChallengePlayer>(&task_->player)) {
        challenge->was_helped() ? void(work.helped.insert(id)) : void(work.helped.erase(id));
        if (!challenge->is_finished()) return;
        work.ratings.insert_or_assign(id, std::max(work.rating_of(task_->exercise), challenge->rating()));
        const std::size_t moves = challenge->attempt().move_count();
        std::size_t& min_moves = work.finished.emplace(id, moves).first->second;
        min_moves = std::min(min_moves, moves);
        return;
    }
    const auto& quiz = std::get<QuizPlayer>(task_->player);
    const std::size_t answered = quiz.answer().size() - static_cast<std::size_t>(std::ranges::count(quiz.answer(), ""));
    if ((task_->is_homework ? answered : quiz.right_count()) == quiz.count()) work.finished[id] = 0;
}

std::optional<FileProblem> Practice::save_exam_try(ExamTry exam) {
    progress_.set_exam(std::move(exam));
    return progress_.save();
}

void Practice::make_challenge(file::Scenario start, sim::World world) {
    challenge_maker_.emplace(std::move(start), std::move(world), *languages_);
}

practice::Assignment Practice::challenge_draft() const {
    return std::get<practice::Assignment>(read_assignment(challenge_maker_->lesson_text(), shipped_));
}

void Practice::try_draft() {
    student_.clear();
    if (page_ == PracticePage::NewChallenge) return open(challenge_draft());
    open(std::get<practice::Assignment>(read_assignment(student_copy(teaching_.editor().assignment()), shipped_)));
}

// The marks may have changed before the user comes back to this page.
void Practice::open_review(ReviewWork position) {
    task_.reset();
    page_ = teaching_.open_review(position) ? PracticePage::Review : PracticePage::Marks;
    const auto& reviews = teaching_.review().by_language;
    if (page_ != PracticePage::Review || reviews.empty() || reviews.begin()->second.moves.empty()) return;
    const practice::Exercise& exercise = teaching_.marking().assignment()->exercises[position.task];
    ChallengePlayer player(exercise, teaching_.reviewed_row().answer_to(exercise), true, *languages_);
    if (!player.is_reading_code()) task_ = {Source::Review, position.task, exercise, true, std::move(player)};
}

const ChallengePlayer* Practice::reviewed_run() const {
    return page_ == PracticePage::Review && task_ ? &std::get<ChallengePlayer>(task_->player) : nullptr;
}

std::optional<ExportedText> Practice::export_text(ExportPractice::What what, const Language& language) {
    if (what == ExportPractice::What::Challenge)
        return {{file_stem(challenge_draft().title.in(language.code)) + ".json", challenge_maker_->lesson_text()}};
    if (what == ExportPractice::What::HandIn)
        return {{file_stem(assignment_->title.in(language.code)) + '-' + file_stem(student_) + ".txt", hand_in_text()}};
    return teaching_.export_text(what, language);
}

bool Practice::is_busy() const {
    switch (page_) {
        case PracticePage::Logs: return logs_->is_pending();
        case PracticePage::NewChallenge: return challenge_maker_->status() == ChallengeMaker::Status::Searching;
        case PracticePage::Marks: return teaching_.is_busy();
        case PracticePage::Task: {
            const auto* challenge = std::get_if<ChallengePlayer>(&task_->player);
            return challenge != nullptr && challenge->is_searching();
        }
        default: return false;
    }
}

void Practice::tick(double seconds) {
    if (!is_busy()) return;
    if (page_ == PracticePage::Logs) logs_->tick(seconds);
    if (page_ == PracticePage::NewChallenge) challenge_maker_->continue_search();
    if (page_ == PracticePage::Task) std::get<ChallengePlayer>(task_->player).continue_search();
    if (page_ == PracticePage::Marks) teaching_.tick();
}

std::string spoken_text(const Practice& practice, const Language& language) {
    const render::Catalog& catalog = language.catalog;
    if (practice.page() == PracticePage::Logs) {
        const LogsEditor& editor = practice.logs();
        if (editor.problem()) return logs_problem_text(*editor.problem(), catalog);
        return lesson::strip_markup(
            possibility_reason(editor.possibility(), editor.caveats(), editor.logs(), catalog, editor.labels()));
    }
    if (practice.page() >= PracticePage::Marks) return spoken_marks(practice, language);
    if (practice.page() != PracticePage::Task) return std::string(catalog.get("practice.title"));
    const practice::Exercise& exercise = practice.task().exercise;
    std::string text;
    const auto add = [&](std::string_view sentence) { text.append(sentence).append(" "); };
    if (const auto* challenge = std::get_if<ChallengePlayer>(&practice.task().player)) {
        const Caption caption = caption_of(*challenge, exercise, language);
        for (const std::string& part :
             {caption.text, caption.note, caption.warning, localized_text(challenge->breakage(), language.code)}) {
            if (!part.empty()) add(part);
        }
        if (challenge->is_finished() && !(practice.task().is_homework && challenge->hides_mistake()))
            add(exercise.task.why.in(language.code));
    } else if (const auto& quiz = std::get<QuizPlayer>(practice.task().player); quiz.reason().empty()) {
        add(question_as_text(quiz.quiz(), catalog));
    } else {
        add(catalog.fill(*quiz.given() == quiz.quiz().correct ? "quiz.right" : "quiz.wrong",
                         {{"answer", choice_text(quiz.quiz(), quiz.quiz().correct, catalog)}}));
        add(quiz.reason().in(language.code));
        add(quiz.details().in(language.code));
    }
    return lesson::strip_markup(text);
}

} // namespace app
