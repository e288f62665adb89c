// What Practice offers to the program: challenges, drills, the set-up screen, the practice exam and essay questions.
#include <algorithm>

#include "app/framework/feature.h"
#include "app/play/files/card_picture.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/practice/assignment_files.h"
#include "app/practice/model_answer.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/challenge_screen.h"
#include "app/practice/ui/essay_screen.h"
#include "app/practice/ui/exam_screen.h"
#include "app/practice/ui/lecture_question_screen.h"
#include "app/practice/ui/practice_screen.h"
#include "app/practice/ui/quiz_widgets.h"
#include "app/practice/ui/setup_screen.h"
#include "app/practice/ui/task_screen.h"
#include "app/system/os/atomic_file.h"
#include "raft/practice/question_cases.h"

namespace app {
namespace {

struct OpenQuestionKind : ScreenAction {
    lesson::QuestionKind kind{};
};
struct OpenExam : ScreenAction {};
struct OpenEssays : ScreenAction {};

// The seed is fixed, so that the class gets the questions that the lecturer has rehearsed.
constexpr std::uint32_t kLectureSeed = 1;

std::string card_score_text(Score score, const Workspace& workspace) {
    return score.asked == 0 ? "" : right_answers_text(score.right, score.asked, workspace.language().catalog);
}

std::string drill_score_text(const Work& work, const CourseItem& item, const Workspace& workspace) {
    if (!work.scores.contains(item.id)) return {};
    const std::string score = card_score_text(work.scores.at(item.id), workspace);
    return work.finished.contains(item.id) ? score
                                           : workspace.language().catalog.fill("quiz.so_far", {{"score", score}});
}

bool has_stored_answer(const Work& work, const CourseItem& item) {
    return work.answers.contains(item.id) && !work.answers.at(item.id).empty();
}

class ChallengeItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;
    std::string_view name() const override { return kChallengeKind; }
    bool exists(const CourseItem& item) const override { return index_of(item) < exercises().size(); }
    bool is_done(const CourseItem& item) const override { return work().finished.contains(item.id); }
    bool is_begun(const CourseItem& item) const override { return has_stored_answer(work(), item); }

    std::vector<std::string> shipped_ids() const override {
        std::vector<std::string> ids;
        for (const Exercise& exercise : exercises())
            ids.push_back(exercise.id);
        return ids;
    }

    std::string title(const CourseItem& item, const Language& language) const override {
        return exercise_title(exercise_of(item), language.code, language.catalog);
    }

    std::string about(const CourseItem& item, const Language& language) const override {
        return lesson::strip_markup(localized_text(exercise_of(item).text, language.code));
    }

    std::optional<sim::World> picture(const CourseItem& item) const override {
        const auto& setup = exercise_of(item).setup;
        return card_picture(file::Scenario{.config = setup.config, .inputs = setup.inputs});
    }

    Action action_to_open(const CourseItem& item, std::optional<std::size_t> /*chapter*/) const override {
        return OpenChallenge{{}, index_of(item)};
    }

    ScreenOrProblem lecture_screen(const CourseItem& item) const override {
        const Exercise& exercise = exercise_of(item);
        if (!std::holds_alternative<lesson::Challenge>(exercise.task.what)) {
            return std::make_shared<LectureQuestionScreen>(workspace(), item, exercise,
                                                           quizzes_of(shipped_challenges(workspace()), exercise, ""));
        }
        auto answer = load_model_answer(workspace().assets, exercise);
        if (auto* problem = std::get_if<file::Problem>(&answer)) return std::move(*problem);
        return std::make_shared<ChallengeScreen>(workspace(), index_of(item), std::get<Answer>(std::move(answer)));
    }

    std::string rating_text(const CourseItem& item) const override {
        const Rating rating = work().rating_of(exercise_of(item));
        return rating == Rating::None ? drill_score_text(work(), item, workspace()) : stars_text(rating);
    }

  private:
    const std::vector<Exercise>& exercises() const { return shipped_challenges(workspace()).exercises; }
    const Work& work() const { return practice_state(workspace()).challenges->stored(); }
    const Exercise& exercise_of(const CourseItem& item) const { return exercises()[index_of(item)]; }

    std::size_t index_of(const CourseItem& item) const {
        const auto found = std::ranges::find(exercises(), item.id, &Exercise::id);
        return static_cast<std::size_t>(found - exercises().begin());
    }
};

class QuestionItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;
    std::string_view name() const override { return kQuestionKind; }

    bool exists(const CourseItem& item) const override {
        return std::ranges::count(lesson::kQuestionKinds, item.id) > 0;
    }

    std::string title(const CourseItem& item, const Language& language) const override {
        return std::string(language.catalog.get("quiz.kind_" + item.id));
    }

    Action action_to_open(const CourseItem& item, std::optional<std::size_t> /*chapter*/) const override {
        return OpenQuestionKind{{}, kind_of(item)};
    }

    ScreenOrProblem lecture_screen(const CourseItem& item) const override {
        const std::vector<std::string_view> cases = practice::cases_of(kind_of(item));
        const std::vector<std::string> ids(cases.begin(), cases.end());
        return std::make_shared<LectureQuestionScreen>(workspace(), item, Exercise{.task = {kind_of(item)}},
                                                       practice::quizzes_of_cases(ids, kLectureSeed));
    }

    bool is_begun(const CourseItem& item) const override { return has_stored_answer(work(), item); }
    std::string rating_text(const CourseItem& item) const override {
        return drill_score_text(work(), item, workspace());
    }

  private:
    const Work& work() const { return practice_state(workspace()).question_kinds->stored(); }
    static lesson::QuestionKind kind_of(const CourseItem& item) {
        const auto index = std::ranges::find(lesson::kQuestionKinds, item.id) - lesson::kQuestionKinds.begin();
        return static_cast<lesson::QuestionKind>(index);
    }
};

class ExamItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;
    std::string_view name() const override { return kExamKind; }
    bool exists(const CourseItem& item) const override { return item.id == kExamId; }
    std::vector<std::string> shipped_ids() const override { return {std::string(kExamId)}; }

    std::string title(const CourseItem& /*item*/, const Language& language) const override {
        return std::string(language.catalog.get("practice_exam.title"));
    }

    Action action_to_open(const CourseItem& /*item*/, std::optional<std::size_t> /*chapter*/) const override {
        return OpenExam{};
    }

    // A lecture leaves out the exam's written questions. They never vary, so showing their answers would spoil the exam
    // for the students.
    ScreenOrProblem lecture_screen(const CourseItem& item) const override {
        auto source = load_exam_source(workspace().assets);
        if (auto* problem = std::get_if<file::Problem>(&source)) return std::move(*problem);
        const Assignment& generated = std::get<ExamSource>(source).generated;
        std::vector<practice::Quiz> quizzes;
        for (const Exercise& exercise : generated.exercises)
            std::ranges::move(quizzes_of(generated, exercise, ""), std::back_inserter(quizzes));
        if (quizzes.empty()) return file::Problem{item.id, "has no generated questions, expected at least one"};
        Exercise heading;
        heading.task.title = generated.title;
        return std::make_shared<LectureQuestionScreen>(workspace(), item, std::move(heading), std::move(quizzes));
    }

    bool is_begun(const CourseItem& /*item*/) const override { return !exam().answers.empty() && !exam().is_finished; }
    std::string rating_text(const CourseItem& /*item*/) const override {
        return card_score_text(exam().score, workspace());
    }

  private:
    const ExamTry& exam() const { return practice_state(workspace()).progress.exam(); }
};

class EssayItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;
    std::string_view name() const override { return kEssayKind; }
    bool exists(const CourseItem& item) const override { return item.id == kEssayId; }

    std::string title(const CourseItem& /*item*/, const Language& language) const override {
        return std::string(language.catalog.get("essay.title"));
    }

    std::string about(const CourseItem& /*item*/, const Language& language) const override {
        return std::string(language.catalog.get("essay.title.about"));
    }

    Action action_to_open(const CourseItem& /*item*/, std::optional<std::size_t> /*chapter*/) const override {
        return OpenEssays{};
    }

    ScreenOrProblem lecture_screen(const CourseItem& /*item*/) const override {
        return std::make_shared<EssayScreen>(workspace(), /*is_for_lecture=*/true);
    }

    bool is_begun(const CourseItem& /*item*/) const override {
        const Work& work = practice_state(workspace()).progress.find(std::string(kEssayWork));
        return !work.answers.empty() || !work.finished.empty();
    }
};

// If the challenges cannot be read, the program runs without them and says why.
std::optional<Notice> set_up_practice(const Workspace& workspace) {
    LoadedAssignment loaded = load_challenges(workspace.assets);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) {
        workspace.shared.emplace<PracticeState>(workspace, Assignment{});
        return error_notice("error.open", problem_line("", *problem));
    }
    workspace.shared.emplace<PracticeState>(workspace, std::get<Assignment>(std::move(loaded)));
    return std::nullopt;
}

std::optional<Action> open_shipped_challenges(const Workspace& workspace, const lesson::Lesson& /*lesson*/,
                                              const std::string& path) {
    if (!os::same_file(path, challenges_path(workspace.assets).string())) return std::nullopt;
    return ShowPlace{"practice"};
}

Action open_exam(const Workspace& workspace) {
    auto source = load_exam_source(workspace.assets);
    if (const auto* problem = std::get_if<file::Problem>(&source))
        return ShowNotice{error_notice("error.open", problem_line("", *problem))};
    return PushScreen{std::make_shared<ExamScreen>(workspace, std::get<ExamSource>(std::move(source)))};
}

bool apply_practice_action(const Workspace& workspace, const Screen* /*top*/, const Action& action,
                           Actions& consequences) {
    if (const auto* challenge = action.get_if<OpenChallenge>()) {
        consequences.emplace_back(
            PushScreen{make_task_screen(workspace, practice_state(workspace).challenges, challenge->index)});
    } else if (const auto* question = action.get_if<OpenQuestionKind>()) {
        consequences.emplace_back(PushScreen{make_task_screen(workspace, practice_state(workspace).question_kinds,
                                                              static_cast<std::size_t>(question->kind))});
    } else if (const auto* setup = action.get_if<OpenSetup>()) {
        const SetupDraft& draft = practice_state(workspace).setup;
        SetupEditor editor(draft.form, draft.text);
        if (setup->cluster) editor.edit(editor.form().with_base(*setup->cluster));
        consequences.emplace_back(PushScreen{std::make_shared<SetupScreen>(workspace, std::move(editor))});
    } else if (action.is<OpenExam>()) {
        consequences.push_back(open_exam(workspace));
    } else if (action.is<OpenEssays>()) {
        consequences.emplace_back(PushScreen{std::make_shared<EssayScreen>(workspace, /*is_for_lecture=*/false)});
    } else {
        return false;
    }
    return true;
}

} // namespace

Feature practice_feature() {
    return {
        .set_up = set_up_practice,
        .places = {{"practice", make_screen<PracticeScreen>}},
        .item_kinds = {make_item_kind<ChallengeItemKind>, make_item_kind<QuestionItemKind>,
                       make_item_kind<ExamItemKind>, make_item_kind<EssayItemKind>},
        .commands = {{"exam.title", OpenSetup{}}},
        .link_keys = {{kChallengeKind, challenges_path}, {kQuestionKind}, {kExamKind}, {kEssayKind}},
        .file_types = {.from_lesson = open_shipped_challenges},
        .apply = apply_practice_action,
    };
}

} // namespace app
