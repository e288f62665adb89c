#include "app/practice/progress_upgrade.h"

#include "app/practice/exam.h"

namespace app {
namespace {

// A solved challenge had only its number of moves.
void add_rating(AssignmentWork& work, const Exercise& exercise, const lesson::Challenge& challenge) {
    const Work& stored = work.stored();
    if (!stored.finished.contains(exercise.id) || stored.ratings.contains(exercise.id)) return;
    const bool is_at_par = stored.finished.at(exercise.id) <= challenge.par;
    work.edit().ratings[exercise.id] = is_at_par ? Rating::AtPar : Rating::Solved;
}

// A drill had only its answers, or a score for each of its cases.
void upgrade_drill(AssignmentWork& work, std::size_t task) {
    const Exercise& exercise = work.assignment().exercises[task];
    Score score;
    std::vector<std::string> unsolved;
    for (const std::string& id : exercise.task.cases) {
        const Score of_case = work.stored().scores.contains(id) ? work.stored().scores.at(id) : Score();
        score = {score.right + of_case.right, score.asked + of_case.asked};
        if (of_case.right == 0) unsolved.push_back(id);
    }
    if (!unsolved.empty() && unsolved != exercise.task.cases) work.edit().first_cases[exercise.id] = unsolved;

    if (work.stored().scores.contains(exercise.id)) return;
    if (!work.stored_answer(task).empty()) {
        const QuizPlayer player = work.resume_questions(task);
        score = {player.right_count(), player.answer().size()};
    }
    if (score.asked > 0) work.edit().scores[exercise.id] = score;
}

// A finished exam had only its answers.
void add_exam_score(PracticeProgress& progress, const std::filesystem::path& assets) {
    ExamTry exam = progress.exam();
    if (!exam.is_finished || exam.score.asked > 0) return;
    const auto source = load_exam_source(assets);
    if (!std::holds_alternative<ExamSource>(source)) return; // opening the exam reports the problem
    exam.score = mark_exam(exam_questions(std::get<ExamSource>(source), exam), exam).total;
    progress.set_exam(std::move(exam));
}

} // namespace

void upgrade_work(AssignmentWork& work) {
    if (work.assignment().is_homework) return; // it shows neither ratings nor scores
    for (std::size_t task = 0; task < work.assignment().exercises.size(); ++task) {
        const Exercise& exercise = work.assignment().exercises[task];
        if (const auto* challenge = std::get_if<lesson::Challenge>(&exercise.task.what)) {
            add_rating(work, exercise, *challenge);
        } else if (work.is_shipped()) {
            upgrade_drill(work, task);
        }
    }
}

void upgrade_progress(PracticeState& state, const std::filesystem::path& assets) {
    upgrade_work(*state.challenges);
    upgrade_work(*state.question_kinds);
    add_exam_score(state.progress, assets);
}

} // namespace app
