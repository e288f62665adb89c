// What Practice offers to the program: challenges, random questions, typed logs and the practice exam.
#include <algorithm>

#include "app/framework/feature.h"
#include "app/play/files/card_picture.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/exam_screen.h"
#include "app/practice/ui/practice_screen.h"

namespace app {
namespace {

struct OpenExam : ScreenAction {};

class ChallengeItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;
    std::string_view name() const override { return kChallengeKind; }
    bool exists(const CourseItem& item) const override { return index_of(item) < exercises().size(); }
    bool is_done(const CourseItem& item) const override { return work().finished.contains(item.id); }

    std::vector<std::string> shipped_ids() const override {
        std::vector<std::string> ids;
        for (const practice::Exercise& exercise : exercises())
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
        return OpenTask{index_of(item)};
    }

    std::string rating_text(const CourseItem& item) const override {
        const Rating rating = work().rating_of(exercise_of(item));
        return rating == Rating::None ? "" : stars_text(rating);
    }

  private:
    const std::vector<practice::Exercise>& exercises() const {
        return workspace().shared.get<Practice>().shipped().exercises;
    }
    const Work& work() const {
        return workspace().shared.get<Practice>().work_on(workspace().shared.get<Practice>().shipped());
    }
    const practice::Exercise& exercise_of(const CourseItem& item) const { return exercises()[index_of(item)]; }

    std::size_t index_of(const CourseItem& item) const {
        const auto found = std::ranges::find(exercises(), item.id, &practice::Exercise::id);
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
        const auto index = std::ranges::find(lesson::kQuestionKinds, item.id) - lesson::kQuestionKinds.begin();
        return OpenRandomQuestion{static_cast<lesson::QuestionKind>(index)};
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
};

Action open_exam(const Workspace& workspace) {
    auto source = load_exam_source(workspace.assets);
    if (const auto* problem = std::get_if<file::Problem>(&source))
        return ShowNotice{error_notice("error.open", problem_line("", *problem))};
    return PushScreen{std::make_shared<ExamScreen>(workspace, std::get<ExamSource>(std::move(source)))};
}

bool apply_practice_action(const Workspace& workspace, const Screen* /*top*/, const Action& action,
                           Actions& consequences) {
    if (!action.is<OpenExam>()) return false;
    consequences.push_back(open_exam(workspace));
    return true;
}

} // namespace

Feature practice_feature() {
    return {
        .places = {{"practice", make_screen<PracticeScreen>}},
        .item_kinds = {make_item_kind<ChallengeItemKind>, make_item_kind<QuestionItemKind>,
                       make_item_kind<ExamItemKind>},
        .link_keys = {{kChallengeKind, challenges_path}, {kQuestionKind}, {kExamKind}},
        .apply = apply_practice_action,
    };
}

} // namespace app
