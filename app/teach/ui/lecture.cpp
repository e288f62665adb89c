#include "app/teach/ui/lecture.h"

#include "app/play/ui/run_screen.h"
#include "app/teach/ui/points_screen.h"

namespace app {
namespace {

struct BeginItem : ScreenAction {
    std::optional<LectureStep> step; // nullopt: the last one
};
struct GoToItem : ScreenAction {
    std::size_t index = 0;
};

// A lecture keeps the plan with which it has begun, even if another window changes that.
struct RunningLecture {
    const Workspace& workspace;
    std::string id;
    LecturePlan plan;
};

ScreenOrProblem screen_of_item(const Workspace& workspace, const PlanItem& item) {
    if (item.is_own()) {
        OpenedFile opened = open_own_item(item);
        if (auto* scenario = std::get_if<file::Scenario>(&opened)) scenario->name = title_of(item, workspace);
        return run_screen_for_lecture(workspace, std::move(opened), nullptr);
    }
    const CourseItem* known = workspace.course.find(item.key);
    if (known == nullptr) return unknown_item_problem();
    return workspace.course.kind_of(*known).lecture_screen(*known);
}

// An item that cannot be opened gets a screen that says why, so that the lecture can go on.
std::shared_ptr<Screen> screen_at(const RunningLecture& lecture, std::size_t index) {
    const Workspace& workspace = lecture.workspace;
    const std::span<const PlanItem> items = lecture.plan.items;
    if (index == items.size()) return std::make_shared<PointsScreen>(workspace, "lecture.end", items);
    if (items[index].is_break()) return std::make_shared<PointsScreen>(workspace, "lecture.break", items.first(index));
    ScreenOrProblem screen = screen_of_item(workspace, items[index]);
    if (auto* opened = std::get_if<std::shared_ptr<Screen>>(&screen)) return std::move(*opened);
    const PlanItem reason{.point = problem_line(title_of(items[index], workspace), std::get<file::Problem>(screen))};
    return std::make_shared<PointsScreen>(workspace, "lecture.missing", std::span(&reason, 1));
}

// Going forward always opens an item fresh. Going back finds it as the class has left it or, after a jump or a reload,
// at its end.
class ItemOfLecture final : public LecturePart {
  public:
    // `previous` is the screen of the item before, if the lecture comes from there.
    static std::shared_ptr<Screen> open(const std::shared_ptr<const RunningLecture>& lecture, std::size_t index,
                                        std::shared_ptr<Screen> previous = nullptr) {
        std::shared_ptr<Screen> screen = screen_at(*lecture, index);
        screen->join_lecture(std::make_unique<ItemOfLecture>(lecture, index, screen, std::move(previous)));
        return screen;
    }

    ItemOfLecture(std::shared_ptr<const RunningLecture> lecture, std::size_t index,
                  const std::shared_ptr<Screen>& screen, std::shared_ptr<Screen> previous)
        : lecture_(std::move(lecture)), index_(index), screen_(screen), previous_(std::move(previous)) {}

    std::size_t item_index() const override { return index_; }
    std::size_t item_count() const override { return lecture_->plan.items.size(); }

    std::string address() const override {
        return link_parameters({.page = "topic=" + lecture_->id,
                                .language = lecture_->workspace.settings.language,
                                .screen_parameters = position_parameters(position())});
    }

    void store_position(bool is_running) override {
        lecture_->workspace.shared.get<LastLecture>().store(position(), is_running);
    }

    void menu_items(const Style& style, Actions& actions) const override {
        std::vector<MenuRow> rows;
        for (std::size_t index = 0; index <= item_count(); ++index) {
            const std::string title = index < item_count() ? title_of(lecture_->plan.items[index], lecture_->workspace)
                                                           : std::string(style.text("lecture.end"));
            rows.push_back(
                {ellipsize(title, ImGui::GetIO().DisplaySize.x - 6 * style.em) + "###item" + std::to_string(index + 1),
                 GoToItem{{}, index}, index == index_});
        }
        submenu_of_rows(style, style.imgui_label("lecture.items", "lecture_items"), rows, actions);
        menu_rows(style, {{style.imgui_label("lecture.leave", "leave_lecture"), GoBack{}}}, actions);
    }

    bool apply(const Action& action, Actions& consequences) override {
        HasLectureSteps* const steps = this->steps();
        if (action.is<NextInLecture>()) {
            if (steps == nullptr || !steps->show_next_step(consequences)) consequences = to_next_item();
        } else if (action.is<PreviousInLecture>()) {
            if (steps == nullptr || !steps->show_previous_step(consequences)) consequences = to_previous_item();
        } else if (action.is<OpenNextItem>()) {
            consequences = to_next_item();
        } else if (const auto* target = action.get_if<GoToItem>()) {
            consequences = {ReplaceScreen{open(lecture_, target->index)}, BeginItem{{}, LectureStep{}}};
        } else if (const auto* begin = action.get_if<BeginItem>()) {
            if (steps == nullptr) return true;
            if (begin->step) {
                steps->begin_at(*begin->step);
            } else {
                steps->begin_at_end();
            }
        } else {
            return false;
        }
        return true;
    }

  private:
    // Returns null if the screen has a single step.
    HasLectureSteps* steps() const { return screen_.lock()->as<HasLectureSteps>(); }

    LecturePosition position() const {
        return {lecture_->id, index_, steps() != nullptr ? steps()->current_step() : LectureStep{}};
    }

    Actions to_next_item() const {
        if (index_ == item_count()) return {};
        return {ReplaceScreen{open(lecture_, index_ + 1, screen_.lock())}, BeginItem{{}, LectureStep{}}};
    }

    Actions to_previous_item() const {
        if (index_ == 0) return {};
        if (previous_) return {ReplaceScreen{previous_}};
        return {ReplaceScreen{open(lecture_, index_ - 1)}, BeginItem{{}, std::nullopt}};
    }

    std::shared_ptr<const RunningLecture> lecture_;
    std::size_t index_;
    std::weak_ptr<Screen> screen_; // it owns this object
    std::shared_ptr<Screen> previous_;
};

} // namespace

Actions open_lecture(const Workspace& workspace, LecturePlan plan, const LecturePosition& position) {
    const std::size_t index = std::min(position.item, plan.items.size());
    const auto lecture =
        std::make_shared<const RunningLecture>(RunningLecture{workspace, position.plan, std::move(plan)});
    return {PushScreen{ItemOfLecture::open(lecture, index)}, BeginItem{{}, position.step}};
}

} // namespace app
