#include "app/practice/practice.h"

#include <algorithm>
#include <cctype>
#include <random>

#include "app/lesson/lesson_library.h"
#include "app/practice/worksheet.h"
#include "app/text/practice_text.h"
#include "app/text/quiz_text.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

using Source = OpenExercise::Source;

constexpr const char* kRandomWork = "questions"; // the key of its progress

// Keeps letters of any script, and leaves out what a file system may forbid.
std::string file_stem(std::string_view text) {
    std::string stem;
    for (const char c : file::printable(file::normalize_text(text))) {
        const bool is_kept = static_cast<unsigned char>(c) >= 0x80 || std::isalnum(static_cast<unsigned char>(c)) != 0;
        if (is_kept || (!stem.empty() && stem.back() != '-')) stem += is_kept ? c : '-';
    }
    if (stem.ends_with('-')) stem.pop_back();
    return stem.empty() ? "raftarium" : stem;
}

} // namespace

Practice::Practice(practice::Assignment shipped, std::filesystem::path progress_file, const Languages& languages)
    : languages_(&languages), shipped_(std::move(shipped)), progress_(std::move(progress_file)) {}

// The shipped challenges keep their progress when more are added. Students who share a computer each keep their
// homework.
std::string Practice::key_of(const practice::Assignment& assignment) const {
    if (&assignment == &shipped_) return "challenges";
    return assignment.fingerprint + (assignment.is_homework ? ' ' + practice::normalized_student(student()) : "");
}

bool Practice::needs_student() const {
    return assignment_ && assignment_->is_homework && practice::normalized_student(student()).empty();
}

const practice::Assignment& Practice::assignment_of_task() const {
    return task_->source == Source::Assignment ? *assignment_ : shipped_;
}

std::optional<FileProblem> Practice::apply(const PracticeAction& action, const Language& language) {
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
                       progress_.student = student.name;
                       changes_progress = true;
                   },
                   [&](const EditLogs& edit) { logs_->edit(edit.text); },
                   [&](const SelectLogEntry& entry) { logs_->select(entry); },
                   [&](const SelectRepair& nodes) { logs_->select(nodes); },
                   [&](const AssignmentDraft& draft) { assignment_draft_ = draft; },
                   [&](const ChallengeDraft& draft) { challenge_maker_->edit(draft); },
                   [&](TryDraft) { adopt_draft(language); },
                   [&](ClearHandIns) {
                       submissions_.clear();
                       marks_.clear();
                   },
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
    assignment_ = std::move(assignment);
    are_marks_outdated_ = true;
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
    if ((task_->is_homework ? quiz.answer().size() : quiz.right_count()) == quiz.count()) work.finished[id] = 0;
}

void Practice::make_challenge(file::Scenario start, sim::World world) {
    challenge_maker_.emplace(std::move(start), std::move(world), *languages_);
}

void Practice::add_submissions(std::vector<practice::Submission> submissions) {
    for (practice::Submission& added : submissions) {
        const auto is_same = [&](const practice::Submission& known) {
            return known.file == added.file && known.text == added.text;
        };
        if (std::ranges::none_of(submissions_, is_same)) submissions_.push_back(std::move(added));
    }
    are_marks_outdated_ = true;
}

// Returns the text of the draft on this page.
std::string Practice::adopt_draft(const Language& language) {
    std::string text = page_ == PracticePage::NewChallenge ? challenge_maker_->lesson_text()
                                                           : write_assignment(assignment_draft_, shipped_, language);
    const lesson::Lesson lesson = std::get<LoadedLesson>(read_lesson(text, "-")).lesson;
    assignment_ = std::get<practice::Assignment>(practice::assignment_of(lesson, shipped_.exercises));
    are_marks_outdated_ = true;
    return text;
}

ExportedText Practice::export_text(ExportPractice::What what, const Language& language) {
    using enum ExportPractice::What;
    const bool is_draft = page_ == PracticePage::NewAssignment || page_ == PracticePage::NewChallenge;
    const std::string draft = is_draft ? adopt_draft(language) : "";
    const std::string stem = file_stem(assignment_->title.in(language.code));
    switch (what) {
        case Draft: return {stem + ".json", draft};
        case Marks: return {stem + "-marks.csv", marks_csv(*assignment_, marks_, language.catalog)};
        case Worksheets:
        case Key:
            return {stem + (what == Key ? "-key.html" : "-worksheets.html"),
                    worksheets_html(*assignment_, assignment_draft_.worksheets, what == Key, language)};
        case HandIn: break;
    }
    const std::string line =
        practice::write_hand_in({student(), assignment_->fingerprint, work_on(*assignment_).answers});
    return {stem + '-' + file_stem(student()) + ".txt", line + '\n'};
}

bool Practice::is_busy() const {
    switch (page_) {
        case PracticePage::Logs: return logs_->is_pending();
        case PracticePage::NewChallenge: return challenge_maker_->status() == ChallengeMaker::Status::Searching;
        case PracticePage::Marks: return are_marks_outdated_ && assignment_;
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
    if (page_ != PracticePage::Marks) return;
    marks_ = practice::mark_all(*assignment_, submissions_);
    are_marks_outdated_ = false;
}

std::string spoken_text(const Practice& practice, const Language& language) {
    const render::Catalog& catalog = language.catalog;
    if (practice.page() == PracticePage::Logs) {
        const LogsEditor& editor = practice.logs();
        if (editor.problem()) return logs_problem_text(*editor.problem(), catalog);
        return lesson::strip_markup(
            possibility_reason(editor.possibility(), editor.caveats(), editor.logs(), catalog, editor.labels()));
    }
    if (practice.page() == PracticePage::Marks) {
        std::string rows;
        for (const practice::MarkRow& row : practice.marks()) {
            rows += row.student.empty() ? row.file : row.student;
            rows.append(": ")
                .append(row.percents.empty() ? "" : points_text(total_percent(row)) + ". ")
                .append(status_text(row, catalog));
        }
        return rows;
    }
    if (practice.page() != PracticePage::Task) return std::string(catalog.get("practice.title"));
    const practice::Exercise& exercise = practice.task().exercise;
    std::string text;
    const auto add = [&](std::string_view sentence) { text.append(sentence).append(" "); };
    if (const auto* challenge = std::get_if<ChallengePlayer>(&practice.task().player)) {
        const Headline headline = headline_of(*challenge, exercise, language);
        for (const std::string& part :
             {headline.text, headline.note, headline.dead_end, localized_text(challenge->breakage(), language.code)}) {
            if (!part.empty()) add(part);
        }
        if (challenge->is_finished() && !(practice.task().is_homework && challenge->hides_mistake()))
            add(exercise.task.why.in(language.code));
    } else if (const auto& quiz = std::get<QuizPlayer>(practice.task().player); quiz.reason().empty()) {
        for (const render::TermTable::Row& row : quiz.table().rows) {
            // The facts describe the message.
            if (row.note_key != "quiz.row_message")
                add(raft::name_of(row.node) + (": " + practice::write_terms(row.terms)) + '.');
        }
        std::ranges::for_each(quiz_facts(quiz.quiz(), catalog), add);
        add(quiz_question(quiz.quiz(), catalog));
    } else {
        add(catalog.fill(*quiz.given() == quiz.quiz().correct ? "quiz.right" : "quiz.wrong",
                         {{"answer", choice_text(quiz.quiz(), quiz.quiz().correct, catalog)}}));
        add(quiz.reason().in(language.code));
        add(quiz.details().in(language.code));
    }
    return lesson::strip_markup(text);
}

} // namespace app
