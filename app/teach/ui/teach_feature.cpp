// What Teach offers to the program: its page, and lecture plans with their files and links.
#include "app/framework/feature.h"
#include "app/framework/user_json.h"
#include "app/teach/ui/plan_screen.h"
#include "app/teach/ui/teach_screen.h"

namespace app {
namespace {

std::optional<Notice> set_up_teach(const Workspace& workspace) {
    auto& library = workspace.shared.emplace<PlanLibrary>(workspace.folders.plans_file());
    workspace.storage.add(library);
    workspace.storage.add_preferences(workspace.shared.emplace<LastLecture>(workspace.folders.lecture_file()));
    return std::nullopt;
}

std::optional<FileTypes::Opening> plan_in_text(std::string_view text, const std::string& /*path*/) {
    auto read = read_plan(text);
    if (!read) return std::nullopt;
    if (const auto* problem = std::get_if<file::Problem>(&*read)) return *problem;
    return Action(OpenPlan{{}, std::get<LecturePlan>(std::move(*read))});
}

Actions resume_lecture(const Workspace& workspace) {
    const auto& last = workspace.shared.get<LastLecture>();
    if (!last.was_interrupted() || !find_plan(workspace, last.position()->plan)) return {};
    return {ShowTopic{last.position()->plan}, StartLecture{{}, *last.position()}};
}

// Handles a link to a plan that is not in the library. That happens after a reload if the browser stores nothing. If
// this web page was saved from the same plan, it contains a copy, which is opened instead.
Action open_unknown_plan(const Workspace& workspace, const std::string& id) {
    const auto read = read_plan(read_user_file(carried_file(workspace.assets)).value_or(""));
    const auto* carried = read ? std::get_if<LecturePlan>(&*read) : nullptr;
    if (carried != nullptr && first_id_of(*carried) == id) return OpenPlan{{}, *carried};
    return ShowNotice{{.is_error = true, .key = "lecture.unknown_plan"}};
}

bool apply_teach_action(const Workspace& workspace, const Screen* /*top*/, const Action& action,
                        Actions& consequences) {
    const auto* show = action.get_if<ShowTopic>();
    if (show != nullptr && find_plan(workspace, show->id)) {
        consequences = {PushScreen{std::make_shared<PlanScreen>(workspace, show->id)}};
    } else if (show != nullptr && show->id.starts_with(kOwnPlanPrefix)) {
        consequences = {open_unknown_plan(workspace, show->id)};
    } else if (const auto* open = action.get_if<OpenPlan>()) {
        const std::string id = workspace.shared.get<PlanLibrary>().add(open->plan);
        consequences = {PushScreen{std::make_shared<PlanScreen>(workspace, id, open->is_editing)}};
    } else {
        return false;
    }
    return true;
}

} // namespace

Feature teach_feature() {
    return {
        .set_up = set_up_teach,
        .places = {{"teach", make_screen<TeachScreen>}},
        .commands = {{"teach.new_plan", OpenPlan{.is_editing = true}}},
        .is_screen_parameter = is_position_parameter,
        .file_types = {.from_unknown_text = plan_in_text},
        .resume = resume_lecture,
        .apply = apply_teach_action,
    };
}

} // namespace app
