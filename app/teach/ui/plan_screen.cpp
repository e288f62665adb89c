#include "app/teach/ui/plan_screen.h"

#include <fmt/format.h>

#include <cmath>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/key_input.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/teach/ui/item_chooser_screen.h"
#include "app/teach/ui/lecture.h"

namespace app {
namespace {

constexpr float kMinutesWidth = 6.5F; // em

struct EditPlan : ScreenAction {};
struct ChooseItems : ScreenAction {};
struct DeletePlan : ScreenAction {};
struct ChangePlan : ScreenAction {
    std::function<void(LecturePlan&)> change;
    std::string field = {}; // see PlanEditor::change
};

} // namespace

// --- The state ---

void PlanScreen::enter() {
    editor_->reload();
    changed_versions_ = workspace().shared.get<PlanLibrary>().changed_versions_of(plan());
}

std::string PlanScreen::heading() const {
    return editor_->is_own() ? title_of(plan(), workspace()) : catalog_text("topic." + editor_->id());
}

// The id of the lecturer's own plan means nothing on another computer, so the link carries the plan itself.
ShareLink PlanScreen::link() const {
    if (editor_->is_own()) return {.run = write_plan(plan())};
    return {.page = "topic=" + editor_->id(), .language = workspace().settings.language};
}

std::string PlanScreen::address() const {
    return link_parameters({.page = "topic=" + editor_->id(), .language = workspace().settings.language});
}

std::optional<StorageWarning> PlanScreen::storage_warning() const {
    if (!is_editing_ && !editor_->can_undo()) return std::nullopt;
    return StorageWarning{"storage.plan", Save{}};
}

std::vector<Command> PlanScreen::own_commands() const {
    return {Command::Save, Command::SaveWebPage};
}

bool PlanScreen::handle(const Action& action, Actions& consequences) {
    if (const auto* start = action.get_if<StartLecture>()) {
        if (!plan().items.empty()) consequences = open_lecture(workspace(), plan(), start->position);
    } else if (const auto* parameters = action.get_if<ApplyLinkParameters>()) {
        if (const auto position = read_position(editor_->id(), parameters->parameters))
            consequences = {StartLecture{{}, *position}};
    } else if (action.is<EditPlan>() && editor_->is_own()) {
        is_editing_ = true;
    } else if (action.is<EditPlan>()) {
        const std::string title = workspace().language().catalog.fill("lecture.copy_of", {{"title", heading()}});
        consequences = {GoBack{}, OpenPlan{.plan = {title, plan().items}, .is_editing = true}};
    } else if (const auto* edit = action.get_if<ChangePlan>()) {
        LecturePlan changed = plan();
        edit->change(changed);
        editor_->change(std::move(changed), edit->field);
    } else if (action.is<Undo>()) {
        editor_->undo();
    } else if (action.is<ChooseItems>()) {
        consequences = {PushScreen{std::make_shared<ItemChooserScreen>(workspace(), editor_)}};
    } else if (action.is<DeletePlan>()) {
        workspace().shared.get<PlanLibrary>().remove(editor_->id());
        consequences = {GoBack{}};
    } else if (action.is<Save>()) {
        consequences = {OfferTextFile{file_stem(heading()) + ".json", write_plan(plan())}};
    } else if (action.is<SaveWebPage>()) {
        const ShareLink shared = link();
        consequences = {OfferWebPage{{heading(), shared.run, shared.page}}};
    } else {
        return false;
    }
    return true;
}

// --- Drawing ---

void PlanScreen::draw_page(const PageContext& context) {
    if (is_editing_) {
        draw_column(context.style, "###plan_form", kPlanWidth, [&] { draw_form(context); });
    } else {
        draw_column(context.style, "###timetable", kPlanWidth, [&] { draw_timetable(context); });
    }
}

// A file, a link or a web page cannot hold the changes that were made to its plan, so its page leads to them.
void PlanScreen::draw_changed_versions(const PageContext& context) const {
    const auto& plans = workspace().shared.get<PlanLibrary>().plans();
    for (const std::string& id : changed_versions_) {
        const auto changed = plans.find(id);
        if (changed == plans.end()) continue; // another window has deleted it
        const std::string text =
            context.style.catalog.fill("lecture.changed_version", {{"title", title_of(changed->second, workspace())}});
        if (list_row(context.style, {.id = "changed_" + id, .text = text, .remark = "▸", .is_highlighted = true}))
            context.actions.emplace_back(ShowTopic{id});
    }
}

void PlanScreen::draw_problems(const Style& style) {
    if (checked_plan_ != plan() || checked_language_ != workspace().settings.language) {
        checked_plan_ = plan();
        checked_language_ = workspace().settings.language;
        problems_ = problems_of(plan(), workspace());
    }
    for (const std::string& problem : problems_)
        text_wrapped(problem, style.theme.trouble_text);
}

void PlanScreen::draw_timetable(const PageContext& context) {
    const Style& style = context.style;
    const std::vector<PlanItem>& items = plan().items;
    title_text(style, heading());
    draw_changed_versions(context);
    text_wrapped(style.text("lecture.about"), style.theme.muted_text);
    draw_problems(style);
    ImGui::Spacing();
    action_button(context,
                  {.key = "lecture.start", .is_enabled = !items.empty(), .is_primary = true, .begins_row = true},
                  StartLecture{{}, {editor_->id()}});
    claim_remote_keys();
    if (context.keys.next) context.actions.emplace_back(StartLecture{{}, {editor_->id()}});
    const auto& last = workspace().shared.get<LastLecture>().position();
    const bool can_continue = last && last->plan == editor_->id() && last->item < items.size();
    if (can_continue) action_button(context, {"lecture.continue"}, StartLecture{{}, *last});
    action_button(context, {editor_->is_own() ? "lecture.edit" : "lecture.edit_copy"}, EditPlan{});

    section_heading(style, style.text("lecture.timetable"), length_text(plan(), workspace()));
    int start = 0;
    for (std::size_t index = 0; index < items.size(); ++index) {
        const float left = ImGui::GetCursorPosX();
        ImGui::AlignTextToFramePadding();
        text_colored(fmt::format("{}:{:02}", start / 60, start % 60), style.theme.muted_text);
        ImGui::SameLine(left + std::round(3 * style.em));
        if (list_row(style, {.id = "item" + std::to_string(index + 1),
                             .text = label_of(items[index], workspace()),
                             .remark = minutes_text(style, items[index].minutes),
                             .is_highlighted = can_continue && last->item == index}))
            context.actions.emplace_back(StartLecture{{}, {editor_->id(), index}});
        start += items[index].minutes;
    }

    section_heading(style, style.text("lecture.share"));
    action_button(context, {.key = "menu.web_page", .begins_row = true}, SaveWebPage{});
    if (context.window.can_share) action_button(context, {"menu.share"}, ShareView{});
    action_button(context, {"storage.save"}, Save{});
}

void PlanScreen::draw_form(const PageContext& context) {
    const Style& style = context.style;
    title_text(style, style.text("lecture.edit"));
    if (page_button(context, {.key = "lesson.done", .is_primary = true, .begins_row = true})) is_editing_ = false;
    action_button(context, {"lecture.add"}, ChooseItems{});
    action_button(context, {.key = "menu.undo", .is_enabled = editor_->can_undo()}, Undo{});
    if (page_button(context, {"lecture.delete"})) ImGui::OpenPopup("###confirm_delete");
    if (begin_menu_at_item(style, "###confirm_delete")) {
        menu_rows(style, {{style.imgui_label("lecture.delete_for_good", "delete_for_good"), DeletePlan{}}},
                  context.actions);
        ImGui::EndPopup();
        pop_popup_style();
    }
    section_heading(style, style.text("lecture.title"));
    if (ImGui::IsWindowAppearing() && plan() == LecturePlan{} && style.touch_size <= 0) focus_next_item();
    if (const auto typed = text_field("###plan_title", style.text("lecture.untitled"), plan().title))
        context.actions.emplace_back(ChangePlan{{}, [=](LecturePlan& changed) { changed.title = *typed; }, "title"});
    if (plan().items.empty()) return section_heading(style, style.text("lecture.empty"));
    section_heading(style, style.text("lecture.items_and_points"), length_text(plan(), workspace()));
    for (std::size_t index = 0; index < plan().items.size(); ++index) {
        ImGui::Separator();
        draw_item_fields(context, index);
    }
}

void PlanScreen::draw_item_fields(const PageContext& context, std::size_t index) const {
    const Style& style = context.style;
    const PlanItem& item = plan().items[index];
    const std::string number = std::to_string(index + 1);
    const ImVec2 corner = ImGui::GetCursorPos();
    const float buttons_width =
        kMinutesWidth * style.em + 3 * (ImGui::GetFrameHeight() + ImGui::GetStyle().ItemSpacing.x);
    const float label_width = std::floor(ImGui::GetContentRegionAvail().x - buttons_width);
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        ImGui::SetCursorPosY(corner.y + ImGui::GetStyle().FramePadding.y);
        text_wrapped(number + ". " + label_of(item, workspace()), style.theme.text, label_width - style.em / 2);
    }
    const float below_label = ImGui::GetCursorPosY();
    ImGui::SetCursorPos({corner.x + label_width, corner.y});
    draw_item_buttons(context, index);
    if (item.is_break()) return;
    ImGui::SetCursorPosY(std::max(below_label, ImGui::GetCursorPosY()));

    const auto field = [&](const std::string& name, std::string PlanItem::*member, std::string_view hint) {
        const float left = ImGui::GetCursorPosX();
        ImGui::AlignTextToFramePadding();
        text_colored(style.text("lecture." + name), style.theme.muted_text);
        ImGui::SameLine(left + std::round(3.5F * style.em));
        const std::string id = "###" + name + number;
        if (const auto typed = text_field(id.c_str(), hint, item.*member)) {
            context.actions.emplace_back(
                ChangePlan{{}, [=](LecturePlan& changed) { changed.items[index].*member = *typed; }, id});
        }
    };
    if (item.is_own()) field("title", &PlanItem::title, title_of(item, workspace()));
    field("point", &PlanItem::point, point_of(item, workspace()));
}

void PlanScreen::draw_item_buttons(const PageContext& context, std::size_t index) const {
    const Style& style = context.style;
    const std::string number = std::to_string(index + 1);
    const int current = plan().items[index].minutes;
    if (begin_combo(style, ("###minutes" + number).c_str(), minutes_text(style, current).c_str(),
                    kMinutesWidth * style.em)) {
        for (const int minutes : {1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 30}) {
            if (combo_item(minutes_text(style, minutes) + "###" + std::to_string(minutes), minutes == current)) {
                context.actions.emplace_back(
                    ChangePlan{{}, [=](LecturePlan& changed) { changed.items[index].minutes = minutes; }});
            }
        }
        end_combo();
    }
    const auto button = [&](const std::string& name, Icon icon, bool is_enabled,
                            std::function<void(LecturePlan&)> change) {
        ImGui::SameLine();
        if (icon_button(style, ("###" + name + number).c_str(), icon,
                        {ImGui::GetFrameHeight(), ImGui::GetFrameHeight()}, is_enabled))
            context.actions.emplace_back(ChangePlan{{}, std::move(change)});
        name_item(style.text("lecture." + name));
        item_tooltip(style, style.text("lecture." + name));
    };
    button("up", Icon::Up, index > 0,
           [=](LecturePlan& changed) { std::swap(changed.items[index], changed.items[index - 1]); });
    button("down", Icon::Down, index + 1 < plan().items.size(),
           [=](LecturePlan& changed) { std::swap(changed.items[index], changed.items[index + 1]); });
    button("remove", Icon::Close, true, [=](LecturePlan& changed) {
        changed.items.erase(changed.items.begin() + static_cast<std::ptrdiff_t>(index));
    });
}

} // namespace app
