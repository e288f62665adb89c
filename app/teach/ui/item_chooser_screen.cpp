#include "app/teach/ui/item_chooser_screen.h"

#include <algorithm>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/framework/user_json.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/play/ui/run_screen.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

struct ToggleItem : ScreenAction {
    const CourseItem* item = nullptr;
};
struct AddBreak : ScreenAction {};

// The plan gets a copy of the lecturer's own lesson, because the file does not exist on other computers.
PlanItem item_to_add(const CourseItem& item, const Workspace& workspace) {
    if (item.id != item.path) return plan_item_of(item);
    const std::string text = read_user_file(item.path).value_or("");
    const std::optional<WebPageContent> page = read_web_page(text);
    return {.file = page ? page->text : text, .title = workspace.course.title(item, workspace.language())};
}

// The plan gets the current branch of a run up to the current moment. It gets all of a run that was not played here, or
// was rewound.
PlanItem item_to_add(RunScreen& run, const Workspace& workspace) {
    const Document& document = run.document();
    if (run.item() != nullptr && (!document.policy().is_users_run || run.is_unchanged()))
        return item_to_add(*run.item(), workspace);
    const Session& session = document.session();
    const bool is_from_file = !document.saved_file().empty() || !sim::Capabilities(session.world()).can_simulate();
    const bool is_rewound = session.now() == 0 || session.has_later_inputs();
    sim::Time until = is_from_file || is_rewound ? session.end() : session.now();
    // A file plays as soon as it is opened, so the lecturer has not chosen this moment.
    if (is_from_file && session.playing()) until = std::max(until, session.end_of_file());
    const file::Scenario whole = session.scenario();
    const file::Scenario branch{
        .config = whole.config, .inputs = current_inputs(whole), .until = until, .bookmarks = whole.bookmarks};
    return {.file = file::write_compactly(branch), .title = run.name()};
}

bool has_item(const LecturePlan& plan, const CourseItem& item) {
    return std::ranges::count(plan.items, item.key(), &PlanItem::key) > 0;
}

} // namespace

// An added item of the course gets a check mark on this page. Other items do not, so the page returns to the plan,
// where the user sees them.
Actions ItemChooserScreen::append(PlanItem item) {
    const bool returns = item.is_own() || item.is_break();
    if (std::optional<Notice> refusal = editor_->append(std::move(item))) return {ShowNotice{std::move(*refusal)}};
    return returns ? Actions{GoBack{}} : Actions{};
}

bool ItemChooserScreen::handle(const Action& action, Actions& consequences) {
    const auto* toggle = action.get_if<ToggleItem>();
    if (toggle != nullptr && has_item(editor_->plan(), *toggle->item)) {
        LecturePlan changed = editor_->plan();
        std::erase_if(changed.items, [&](const PlanItem& item) { return item.key == toggle->item->key(); });
        editor_->change(std::move(changed));
    } else if (toggle != nullptr) {
        consequences = append(item_to_add(*toggle->item, workspace()));
    } else if (action.is<AddBreak>()) {
        consequences = append({.key = std::string(kBreakKey)});
    } else if (action.is<RunHandedOver>()) {
        consequences = append(item_to_add(*play_state(workspace()).run, workspace()));
    } else if (action.is<Undo>()) {
        editor_->undo();
    } else {
        return false;
    }
    return true;
}

void ItemChooserScreen::draw_course(const PageContext& context) const {
    const Style& style = context.style;
    const Course& course = workspace().course;
    const std::string wanted = file::normalize_name(search_);
    bool has_matches = false;
    for (const Topic& topic : course.topics()) {
        bool has_heading = false;
        for (const CourseItem* item : topic.items()) {
            if (course.topic_of(item) != &topic) continue;
            const PlanItem planned = plan_item_of(*item);
            const std::string label = label_of(planned, workspace());
            if (!wanted.empty() && file::normalize_name(label).find(wanted) == std::string::npos) continue;
            if (!std::exchange(has_heading, true)) section_heading(style, style.text("topic." + topic.id));
            has_matches = true;
            const CheckMark mark = has_item(editor_->plan(), *item) ? CheckMark::Done : CheckMark::Open;
            if (list_row(style, {item->key(), label, minutes_text(style, planned.minutes), mark}))
                context.actions.emplace_back(ToggleItem{{}, item});
            const std::string about =
                ImGui::IsItemHovered() ? course.kind_of(*item).about(*item, workspace().language()) : "";
            if (!about.empty()) item_tooltip(style, about);
        }
    }
    if (!has_matches) text_wrapped(style.text("lecture.no_match"), style.theme.muted_text);
}

void ItemChooserScreen::draw_page(const PageContext& context) {
    const Style& style = context.style;
    draw_column(style, "###chooser", kPlanWidth, [&] {
        title_text(style, style.text("lecture.choose"));
        action_button(context, {.key = "lecture.to_plan", .is_primary = true, .begins_row = true}, GoBack{});
        action_button(context, {.key = "menu.undo", .is_enabled = editor_->can_undo()}, Undo{});
        ImGui::SameLine(0, style.em);
        text_colored(length_text(editor_->plan(), workspace()), style.theme.muted_text);
        section_heading(style, style.text("lecture.own"));
        action_button(context, {.key = "exam.title", .begins_row = true}, OpenSetup{});
        action_button(context, {"lecture.from_play"}, ShowPlace{"play"});
        action_button(context, {"lecture.from_file"}, ShowDialog{Dialog::Open});
        action_button(context, {"lecture.add_break"}, AddBreak{});
        section_heading(style, style.text("lecture.from_course"));
        if (auto typed = text_field("###search", style.text("lecture.search"), search_)) search_ = std::move(*typed);
        const float height = std::max(16 * style.em, ImGui::GetContentRegionAvail().y);
        card_pane(style, "###course", height, [&] { draw_course(context); });
    });
}

} // namespace app
