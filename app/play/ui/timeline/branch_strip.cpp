#include "app/play/ui/timeline/branch_strip.h"

#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>
#include <string>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/panel_data/branch_data.h"
#include "app/play/text/cluster_text.h"
#include "app/play/ui/shared/command_items.h"
#include "app/play/ui/shared/context_menus.h"
#include "app/play/ui/shared/scene_view.h"
#include "render/timeline/branch_diagram.h"

namespace app {
namespace {

constexpr std::size_t kMaxRows = 4;   // more rows would leave too little space for the timeline
constexpr float kMaxNameWidth = 22;   // em
constexpr float kMinNameWidth = 4;    // em
constexpr float kTitleGap = 0.4F;     // em
constexpr float kButtonMargin = 0.2F; // em, above and below the buttons when the strip shows no rows

std::string more_text(std::size_t omitted) {
    return "+" + std::to_string(omitted);
}

// Describes the state at the latest simulated time of a branch. Empty if nothing has been simulated after the branch's
// first own input.
std::string outcome_text(const Style& style, const history::Run& run, history::BranchId branch) {
    const std::optional<history::History>& history = run.branch(branch).history;
    const std::vector<sim::TimedInput>& inputs = run.branch(branch).inputs;
    if (!history || (!inputs.empty() && history->known_until() <= inputs.front().at)) return {};
    return cluster_outcome_text(history->newest_world(), style.catalog);
}

std::vector<render::BranchLine> branch_lines_of(const Style& style, const RunContext& context,
                                                const BranchStripPlan& plan) {
    const history::Run& run = context.session.run();
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    std::vector<render::BranchLine> lines;
    for (const BranchRow& row : plan.rows) {
        const bool is_current = row.branch == context.session.branch();
        lines.push_back({.name = ellipsize(branch_name(run, row.branch, style.catalog), style.em * kMaxNameWidth),
                         .outcome = is_current ? std::string() : outcome_text(style, run, row.branch),
                         .parent = row.parent_row,
                         .fork_time = row.fork_time,
                         .known_until = run.known_until(row.branch),
                         .is_current = is_current});
    }
    return lines;
}

// A menu with the names of all branches.
void all_branches_menu(const Style& style, const RunContext& context, const std::string& caption, Actions& actions) {
    if (!begin_menu_button(style, (caption + "###more_futures").c_str(), "###all_futures")) {
        item_tooltip(style, style.text("help.futures_more"));
        return;
    }
    const history::BranchId current = context.session.branch();
    std::vector<MenuRow> rows;
    for (const BranchRow& row : branch_tree(context.session, context.lesson != nullptr)) {
        const std::string name = branch_name(context.session.run(), row.branch, style.catalog);
        rows.push_back(
            {name + "###any_future" + std::to_string(row.branch), ShowBranch{row.branch}, row.branch == current});
    }
    menu_rows(style, rows, actions);
    ImGui::EndPopup();
    pop_popup_style();
}

// While two branches are being compared, the same button ends the comparison.
void compare_button(const Style& style, const RunContext& context, Actions& actions) {
    const bool is_comparing = context.view_state.compared_branch.has_value();
    const std::string label =
        style.imgui_label(is_comparing ? "compared.end" : "futures.compare_button", "compare_futures");
    if (ImGui::Button(label.c_str(), {button_width(style, label), 0})) {
        append(actions, outcome_of(Command::Compare, command_state(context)));
    }
    if (!is_comparing) item_tooltip(style, style.text("help.compare"));
}

void branch_buttons(const Style& style, const RunContext& context, Actions& actions) {
    const std::vector<BranchRow> tree = branch_tree(context.session, context.lesson != nullptr);
    if (tree.empty()) return;
    const std::string caption = style.catalog.fill("futures.title_count", {{"count", std::to_string(tree.size())}});
    all_branches_menu(style, context, caption, actions);
    ImGui::SameLine(0, kTitleGap * style.em);
    compare_button(style, context, actions);
}

// Returns whether the user chose the item.
bool delete_branch_item(const Style& style, const RunContext& context, history::BranchId branch) {
    const auto deleted = context.session.run().with_descendants(branch);
    const bool deletes_current = std::ranges::binary_search(deleted, context.session.branch());
    // In a lesson, the current branch cannot be deleted, because the lesson's own branch would then be shown.
    const bool cannot_delete = branch == 0 || (context.lesson != nullptr && deletes_current);
    const std::string caption = style.catalog.fill(
        "futures.delete",
        {{"count", std::to_string(deleted.size())}, {"descendants", std::to_string(deleted.size() - 1)}});
    return ImGui::MenuItem((caption + "###future_delete").c_str(), nullptr, false, !cannot_delete);
}

// Opens the menu above the strip, so that it covers no branch. It extends toward the middle of the window.
void position_branch_menu(const Style& style, const ViewState& view_state) {
    const ImVec2 strip_position = ImGui::GetWindowPos();
    const float x = view_state.keyboard_focus ? strip_position.x + style.em * 8 : ImGui::GetIO().MousePos.x;
    const bool is_in_right_half = x > ImGui::GetIO().DisplaySize.x / 2;
    const ImVec2 pivot{is_in_right_half ? 1.0F : 0.0F, 1};
    ImGui::SetNextWindowPos({x, strip_position.y - style.em * 0.3F}, ImGuiCond_Appearing, pivot);
}

// Returns whether the user pressed Enter in the field.
bool branch_name_field(const Style& style, const history::Run& run, history::BranchId branch, std::string& name) {
    ImGui::AlignTextToFramePadding();
    text_colored(style.text("futures.new_name"), style.theme.muted_text);
    ImGui::SameLine(0, style.em * 0.6F);
    ImGui::SetNextItemWidth(style.em * 14);
    const std::string default_name = name_by_user_action(run, branch, style.catalog);
    const bool is_entered =
        ImGui::InputTextWithHint("###future_name", default_name.c_str(), &name, ImGuiInputTextFlags_EnterReturnsTrue);
    describe_field(name, style.text("futures.new_name"));
    return is_entered;
}

} // namespace

float branch_buttons_height(const Style& style) {
    return std::round(ImGui::GetFrameHeight() + 2 * kButtonMargin * style.em);
}

std::optional<BranchStripPlan> plan_branch_strip(const Style& style, const RunContent& context,
                                                 float available_height) {
    const std::vector<BranchRow> tree = branch_tree(context.session, context.lesson != nullptr);
    if (tree.empty()) return std::nullopt;
    // A row is far too thin for a touch target.
    std::size_t fitting_rows = style.touch_size > 0 ? 0 : kMaxRows;
    while (fitting_rows > 0 && std::round(render::branch_diagram_height(fitting_rows, style.em)) > available_height)
        --fitting_rows;
    if (fitting_rows < 2) {
        const BranchStripPlan buttons{.height = branch_buttons_height(style)};
        return buttons.height <= available_height ? std::optional(buttons) : std::nullopt;
    }
    BranchStripPlan plan{.rows = nearest_branches(tree, context.session.branch(), fitting_rows)};
    plan.omitted_count = tree.size() - plan.rows.size();
    plan.height = std::round(render::branch_diagram_height(plan.rows.size(), style.em));
    const TextStyle text_style(style, kSmall, render::Weight::Bold);
    plan.title_width = style.em * 1.8F + text_width(style.text("futures.title"));
    plan.title_width =
        std::max(plan.title_width, style.em * 1.4F + button_width(style, style.text("futures.compare_button")));
    if (plan.omitted_count > 0)
        plan.title_width += kTitleGap * style.em + menu_button_width(style, more_text(plan.omitted_count));
    return plan;
}

void BranchStrip::show(const Style& style, const RunContext& context, const BranchStripPlan& plan, Actions& actions) {
    if (plan.rows.empty()) {
        ImGui::SetCursorPos({style.em, std::round(kButtonMargin * style.em)});
        branch_buttons(style, context, actions);
        ImGui::SameLine(0, kTitleGap * style.em);
        current_branch_button(style, context);
        menu(style, context, actions);
        return;
    }
    const ViewState& view_state = context.view_state;
    const ImVec2 corner = ImGui::GetWindowPos();
    const render::Rect area{0, 0, ImGui::GetWindowWidth(), plan.height};
    const render::Scene scene = render::branch_diagram_scene(branch_lines_of(style, context, plan),
                                                             view_of(style, view_state, context.session.speed()),
                                                             {.area = area,
                                                              .title_width = plan.title_width,
                                                              .from = view_state.visible_from,
                                                              .to = view_state.visible_to,
                                                              .now = context.session.now()});
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    for (std::size_t i = 0; i < plan.rows.size(); ++i) {
        render::Rect rect = render::branch_row_rect(area, i, style.em);
        rect.x += plan.title_width;
        rect.width -= plan.title_width;
        row(style, context, plan.rows[i].branch, rect, actions);
    }
    {
        const TextStyle text_style(style, kSmall, render::Weight::Bold);
        const render::Rect first = render::branch_row_rect(area, 0, style.em);
        ImGui::SetCursorPos({style.em, std::round(first.center().y - ImGui::GetTextLineHeight() / 2)});
        text_colored(style.text("futures.title"), style.theme.text);
    }
    const TextStyle text_style(style, kSmall);
    const float frame_height = ImGui::GetFrameHeight();
    if (plan.omitted_count > 0) {
        ImGui::SameLine(0, kTitleGap * style.em);
        ImGui::SetCursorPosY(std::round(render::branch_row_rect(area, 0, style.em).center().y - frame_height / 2));
        all_branches_menu(style, context, more_text(plan.omitted_count), actions);
    }
    ImGui::SetCursorPos(
        {style.em, std::round(render::branch_row_rect(area, 1, style.em).center().y - frame_height / 2)});
    compare_button(style, context, actions);
    menu(style, context, actions);
}

void BranchStrip::row(const Style& style, const RunContext& context, history::BranchId branch, const render::Rect& rect,
                      Actions& actions) {
    ImGui::SetCursorPos({rect.x, rect.y});
    const std::string id = "###future_row" + std::to_string(branch);
    if (ImGui::InvisibleButton(id.c_str(), {rect.width, rect.height}, ImGuiButtonFlags_EnableNav)) {
        actions.emplace_back(ShowBranch{branch});
    }
    const bool right_clicked = ImGui::IsItemHovered() && ImGui::IsMouseClicked(ImGuiMouseButton_Right);
    const bool by_key = context.view_state.keyboard_focus && ImGui::IsItemFocused() && menu_key_pressed();
    if (AccessibleNode* node = accessible_item()) {
        node->name = branch_name(context.session.run(), branch, style.catalog);
        node->is_current = branch == context.session.branch();
    }
    item_tooltip(style, style.text("help.future"));
    if (right_clicked || by_key) open_menu(context, branch);
}

// A button with the name of the current branch. It opens the same menu as a row of the strip.
void BranchStrip::current_branch_button(const Style& style, const RunContext& context) {
    const history::BranchId current = context.session.branch();
    const float available_width = ImGui::GetContentRegionAvail().x - ImGui::GetStyle().FramePadding.x * 2;
    if (available_width < kMinNameWidth * style.em) return;
    const std::string name = ellipsize(branch_name(context.session.run(), current, style.catalog), available_width);
    if (flat_button(style, (name + "###shown_future").c_str())) open_menu(context, current);
}

void BranchStrip::open_menu(const RunContext& context, history::BranchId branch) {
    menu_branch_ = branch;
    menu_requested_ = true;
    new_name_ = context.session.run().branch(branch).name;
}

void BranchStrip::menu(const Style& style, const RunContext& context, Actions& actions) {
    constexpr const char* kMenu = "###future_menu";
    const history::Run& run = context.session.run();
    if (!menu_branch_) return;
    const history::BranchId branch = *menu_branch_;
    if (menu_requested_) {
        menu_requested_ = false;
        ImGui::OpenPopup(kMenu);
        position_branch_menu(style, context.view_state);
    }
    push_popup_style(style, Popup::Menu);
    const bool open = run.has(branch) && ImGui::BeginPopup(kMenu);
    if (!open) {
        pop_popup_style();
        menu_branch_.reset();
        return;
    }
    const history::BranchId current = context.session.branch();
    const auto apply_and_close = [&](const Action& action) {
        actions.emplace_back(action);
        ImGui::CloseCurrentPopup();
        menu_branch_.reset();
    };
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        text_colored(branch_name(run, branch, style.catalog), style.theme.text);
    }
    // Branch 0 is the original run. It cannot be named, not even in files.
    if (branch != 0 && branch_name_field(style, run, branch, new_name_))
        apply_and_close(RenameBranch{branch, new_name_});
    menu_separator();
    if (ImGui::MenuItem(style.imgui_label("compared.go_on", "future_go_on").c_str(), nullptr, false,
                        branch != current)) {
        apply_and_close(ShowBranch{branch});
    }
    if (ImGui::MenuItem(style.imgui_label("futures.compare_button", "future_compare").c_str(),
                        style.touch_size > 0 ? nullptr : "=", false, branch != current)) {
        actions.emplace_back(Compare{branch});
    }
    if (delete_branch_item(style, context, branch)) apply_and_close(DeleteBranch{branch});
    ImGui::EndPopup();
    pop_popup_style();
}

} // namespace app
