#include "app/play/ui/stage/comparison_view.h"

#include <algorithm>
#include <cmath>
#include <string>

#include "app/framework/ui/widgets.h"
#include "app/play/ui/shared/fact_table.h"
#include "app/play/ui/shared/scene_view.h"
#include "app/play/ui/stage/stage.h"
#include "render/scene/scene.h"
#include "render/stage/stage_scene.h"

namespace app {
namespace {

constexpr float kMinHeaderHeight = 2.7F;      // in em
constexpr float kTitleOnlyHeight = 2;         // em
constexpr float kComparisonRowHeight = 1.75F; // em
constexpr float kCloseButtonGap = 0.5F;       // em
constexpr float kMinStageHeight = 14;         // em
constexpr std::size_t kMaxTableRows = 7;      // a longer table would not be read

struct BranchHeader {
    const std::string& name;
    const char* button_id;
    // These actions end the comparison and continue with this branch. Without any, the header has no button.
    Actions on_choose;
};

// On a touch screen, the buttons in the header are as large as a fingertip.
float branch_header_height(const Style& style) {
    constexpr float kButtonPadding = 0.4F; // em, above and below together
    return std::round(std::max(kMinHeaderHeight * style.em, ImGui::GetFrameHeight() + kButtonPadding * style.em));
}

void branch_header(const Style& style, const BranchHeader& header, ImVec2 corner, ImVec2 size, Actions& actions) {
    const float em = style.em;
    const std::string label = style.imgui_label("compared.go_on", header.button_id);
    const bool has_button = !header.on_choose.empty();
    const float button_width =
        has_button ? text_width(style.text("compared.go_on")) + 2 * ImGui::GetStyle().FramePadding.x : 0;
    {
        const TextStyle text_style(style, kTitle, render::Weight::Bold);
        const float y = corner.y + std::round((size.y - ImGui::GetTextLineHeight()) / 2);
        ImGui::SetCursorScreenPos({corner.x + em, y});
        text_colored(ellipsize(header.name, size.x - button_width - 3 * em), style.theme.text);
    }
    if (!has_button) return;
    ImGui::SetCursorScreenPos(
        {corner.x + size.x - em - button_width, corner.y + std::round((size.y - ImGui::GetFrameHeight()) / 2)});
    if (ImGui::Button(label.c_str())) actions.insert(actions.end(), header.on_choose.begin(), header.on_choose.end());
}

// Draws the button that ends the comparison, in the upper right corner.
void close_button(const Style& style, ImVec2 corner, ImVec2 size, Actions& actions) {
    const float side = ImGui::GetFrameHeight();
    ImGui::SetCursorScreenPos({corner.x + size.x - style.em - side, corner.y + std::round((size.y - side) / 2)});
    if (icon_button(style, "###end_comparison", Icon::Close, {side, side})) actions.emplace_back(Compare{});
    item_tooltip(style, style.text("compared.end"));
}

// The stage of the other branch can be inspected but not changed: actions always apply to the current branch.
void other_stage(const Style& style, const RunContext& context, render::View view, ImVec2 size,
                 render::LayoutCache& layout_cache, Actions& actions) {
    const Comparison& other = *context.data.comparison;
    const ViewState& view_state = context.view_state;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const sim::InputSequence inputs =
        other.is_part_of_lesson ? context.lesson->run_beside()->inputs(0) : context.session.run().inputs(other.branch);
    view.motion = context.session.motion_of(other.world, inputs);
    view.motion->pause.first_new_message = 0; // the ids of its messages are not those of the current branch
    const render::Scene scene = render::stage_scene(other.world, view, {0, 0, size.x, size.y}, layout_cache);
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    draw_list.PushClipRect(corner, {corner.x + size.x, corner.y + size.y}, true);
    render::paint(scene, draw_list, style.fonts, {corner.x, corner.y});
    draw_list.PopClipRect();

    ImGui::InvisibleButton("###world_beside", size,
                           ImGuiButtonFlags_MouseButtonLeft | ImGuiButtonFlags_MouseButtonRight);
    const bool under_mouse = ImGui::IsItemHovered();
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const auto target = under_mouse
                            ? render::hit_test(scene, {mouse.x - corner.x, mouse.y - corner.y}, style.touch_size)
                            : std::nullopt;
    update_hover(view_state, Picture::ComparisonStage, under_mouse, target, actions);
    if (!under_mouse) return;
    if (ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
        actions.emplace_back(ShowNotice{{.key = "compared.act_there", .values = {}}});
    } else if (ImGui::IsMouseClicked(ImGuiMouseButton_Left)) {
        actions.emplace_back(Select{target, Picture::ComparisonStage});
    }
    const bool hovered = target && target == view_state.hovered && view_state.hovered_in == Picture::ComparisonStage;
    if (hovered && view_state.hovered_for >= kHoverDelay) fact_tooltip(style, *target, other.world);
}

// A row of the table: the description in the middle, the two values on its sides.
void difference_row(const Style& style, ImVec2 corner, ImVec2 size, const ComparedRow& content, float middle_width) {
    const float em = style.em;
    const float space = (size.x - middle_width) / 2 - 2 * em;
    const float y = corner.y + std::round((size.y - ImGui::GetTextLineHeight()) / 2);
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    const auto write = [&](float x, const std::string& label, render::Color color) {
        draw_list.AddText({std::round(x), y}, to_u32(color), label.data(), label.data() + label.size());
    };
    const std::string left_text = ellipsize(content.current, space);
    const std::string right_text = ellipsize(content.other, space);
    const float center = corner.x + size.x / 2;
    write(center - middle_width / 2 - em - text_width(left_text), left_text, style.theme.text);
    write(center - text_width(content.label) / 2, content.label, style.theme.muted_text);
    write(center + middle_width / 2 + em, right_text, style.theme.text);
}

void difference_table(const Style& style, const Comparison& comparison, const ComparisonPlan& plan, ImVec2 corner,
                      float width) {
    const TextStyle text_style(style, kSmall, render::Weight::SemiBold);
    const float em = style.em;
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    draw_list.AddRectFilled(corner, {corner.x + width, corner.y + plan.table_height()}, to_u32(style.theme.surface));
    draw_list.AddRectFilled(corner, {corner.x + width, corner.y + plan.row_height}, to_u32(style.theme.sunken));
    ComparedRow first{
        .label = comparison.divergence_text, .current = comparison.current_event, .other = comparison.other_event};
    if (!comparison.caught_up) {
        first = {.label = std::string(style.text("compared.on_its_way")), .current = {}, .other = {}};
    } else if (!comparison.divergence) {
        first = {.label = std::string(style.text("compared.same_so_far")), .current = {}, .other = {}};
    }
    float middle_width = text_width(first.label);
    for (std::size_t i = 0; i < plan.visible_rows; ++i)
        middle_width = std::max(middle_width, text_width(comparison.rows[i].label));
    middle_width += 2 * em;
    difference_row(style, corner, {width, plan.row_height}, first, middle_width);
    const float line_width = std::max(1.0F, std::round(em / 15));
    const float extent = std::min(width / 2 - em, 30 * em);
    for (std::size_t i = 0; i < plan.visible_rows; ++i) {
        const float y = corner.y + plan.row_height * static_cast<float>(i + 1);
        if (i > 0) {
            draw_list.AddRectFilled({corner.x + width / 2 - extent, y}, {corner.x + width / 2 + extent, y + line_width},
                                    to_u32(style.theme.border));
        }
        difference_row(style, {corner.x, y}, {width, plan.row_height}, comparison.rows[i], middle_width);
    }
    if (plan.omitted_rows == 0) return;
    const std::string more_label = style.catalog.fill("compared.more", {{"count", std::to_string(plan.omitted_rows)}});
    difference_row(style, {corner.x, corner.y + plan.row_height * static_cast<float>(plan.visible_rows + 1)},
                   {width, plan.row_height}, {.label = more_label, .current = {}, .other = {}}, middle_width);
}

// Draws the lines below the two headers, and the one between the branches.
void draw_comparison_borders(const Style& style, const ComparisonPlan& plan, ImVec2 corner, ImVec2 other_corner,
                             ImVec2 stage_size) {
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    const float line_width = std::max(1.0F, std::round(style.em / 15));
    const auto border = to_u32(style.theme.border);
    for (const ImVec2 at : {corner, other_corner}) {
        const float header_bottom = at.y + plan.header_height;
        draw_list.AddRectFilled({at.x, header_bottom - line_width}, {at.x + stage_size.x, header_bottom}, border);
    }
    const ImVec2 end = plan.stacked ? ImVec2{other_corner.x + stage_size.x, other_corner.y + line_width}
                                    : ImVec2{other_corner.x + line_width, corner.y + plan.header_height + stage_size.y};
    draw_list.AddRectFilled(other_corner, end, border);
}

ComparisonPlan plan_headers_and_table(const Style& style, const Comparison& comparison, ImVec2 size) {
    ComparisonPlan plan{.stacked = size.x < size.y,
                        .header_height = branch_header_height(style),
                        .row_height = std::round(style.em * kComparisonRowHeight)};
    if (comparison.is_part_of_lesson) {
        plan.header_height = std::round(kTitleOnlyHeight * style.em);
        plan.row_height = 0;
        return plan;
    }
    const float stages = plan.stacked ? 2 : 1;
    const float space = size.y - plan.row_height - stages * (plan.header_height + style.em * kMinStageHeight);
    const auto fitting_rows = static_cast<std::size_t>(std::max(0.0F, space / plan.row_height));
    const std::size_t row_count = comparison.rows.size();
    plan.visible_rows = std::min({row_count, fitting_rows, kMaxTableRows});
    // The last row that fits says how many rows are left out.
    const bool is_out_of_space = plan.visible_rows < row_count && plan.visible_rows == fitting_rows;
    if (is_out_of_space && plan.visible_rows > 0) --plan.visible_rows;
    plan.omitted_rows = fitting_rows == 0 ? 0 : row_count - plan.visible_rows;
    return plan;
}

} // namespace

ComparisonPlan plan_comparison(const Style& style, const RunContent& context, const LessonFocus& focus, ImVec2 size,
                               float top_margin) {
    ComparisonPlan plan = plan_headers_and_table(style, *context.data.comparison, size);
    plan.size = {size.x, size.y - top_margin};
    plan.focus = focus;
    // On a projector half the picture is too narrow for the clients. Their requests are in the table below.
    if (style.presenting) {
        plan.focus.layers.clients = false;
        plan.focus.layers.client_column = false;
    }
    const float height_per_branch = (plan.size.y - plan.table_height()) / (plan.stacked ? 2.0F : 1.0F);
    const ImVec2 stage_size{plan.stacked ? size.x : std::floor(size.x / 2),
                            std::max(1.0F, std::floor(height_per_branch - plan.header_height))};
    plan.stage = plan_stage(style, context, plan.focus, {.size = stage_size});
    return plan;
}

render::Scene comparison(const Style& style, const RunContext& context, const ComparisonPlan& plan,
                         const StageMemory& memory, render::LayoutCache& other_layout_cache, Actions& actions) {
    const Comparison& compared = *context.data.comparison;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const ImVec2 size = plan.size;
    const ImVec2 stage_size = plan.stage.size;
    const float branch_width = stage_size.x;
    // The upper left corner of the other branch.
    const ImVec2 other_corner = plan.stacked ? ImVec2{corner.x, corner.y + plan.header_height + stage_size.y}
                                             : ImVec2{corner.x + branch_width, corner.y};
    ImDrawList& draw_list = *ImGui::GetWindowDrawList();
    for (const ImVec2 at : {corner, other_corner})
        draw_list.AddRectFilled(at, {at.x + branch_width, at.y + plan.header_height}, to_u32(style.theme.surface));
    const bool can_end = !compared.is_part_of_lesson;
    const Actions stay = can_end ? Actions{Compare{}} : Actions{};
    const Actions switch_branch = can_end ? Actions{Compare{}, ShowBranch{compared.branch}} : Actions{};
    const float close_width = can_end ? ImGui::GetFrameHeight() + kCloseButtonGap * style.em : 0;
    // The close button is at the right end of the first row of headers.
    branch_header(style, {compared.current_name, "go_on_here", stay}, corner,
                  {plan.stacked ? branch_width - close_width : branch_width, plan.header_height}, actions);
    branch_header(style, {compared.other_name, "go_on_there", switch_branch}, other_corner,
                  {plan.stacked ? branch_width : branch_width - close_width, plan.header_height}, actions);
    if (can_end) close_button(style, corner, {size.x, plan.header_height}, actions);

    const float top = corner.y + plan.header_height;
    ImGui::SetCursorScreenPos({corner.x, top});
    render::Scene scene = stage(style, context, plan.focus, plan.stage, memory, actions);
    render::View view = view_of(style, context.view_state, context.session.speed(), plan.focus);
    view.compared_with = &context.world;
    view.violation = compared.violation.get(*compared.history, context.data.comparison->world, style.catalog);
    clear_foreign_message_highlights(Picture::ComparisonStage, context.view_state, view);
    ImGui::SetCursorScreenPos({other_corner.x, other_corner.y + plan.header_height});
    other_stage(style, context, view, stage_size, other_layout_cache, actions);
    if (plan.row_height > 0)
        difference_table(style, compared, plan, {corner.x, corner.y + size.y - plan.table_height()}, size.x);

    draw_comparison_borders(style, plan, corner, other_corner, stage_size);
    return scene;
}

} // namespace app
