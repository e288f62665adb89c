#include "app/play/ui/side_panel/code_tab.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/side_panel/rule_page.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// --- Above the code ---

void node_choice(const Style& style, const CodeData& code, Actions& actions) {
    const AccessibleGroup group(style.text("code.nodes"));
    bool is_first = true;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (!code.nodes.contains(node)) continue;
        const std::string label = node_name(node, style.catalog) + "###code_of_" + raft::name_of(node);
        if (!std::exchange(is_first, false)) same_line_if_fits(button_width(style, label));
        if (segment_button(style, label, node == code.node)) actions.emplace_back(ShowCodeOf{node});
    }
}

void save_button(const Style& style, const RunContext& context, Actions& actions) {
    if (ImGui::Button(style.imgui_label("code.save", "save_code").c_str()))
        actions.emplace_back(SaveProgram{listing_options(context.world)});
    item_tooltip(style, style.text("code.save.about"));
}

// The row begins with the nodes or, above all the code, with the button that saves it. The heading follows if it fits
// there, and otherwise goes below.
void code_header(const Style& style, const RunContext& context, Actions& actions) {
    const CodeData& code = *context.data.code;
    const bool shows_all = context.view_state.shows_all_code;
    const std::string label = style.imgui_label(shows_all ? "code.only_handler" : "code.all", "all_code");
    const float button = context.policy.arranges_panels ? button_width(style, label) : 0;
    const float right = ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x;
    std::string heading = code.heading;
    // The tab keeps the latest stop while time goes on.
    if (!heading.empty() && code.at && *code.at != context.session.now()) heading += " · " + seconds_text(*code.at);

    const bool has_save_button = shows_all && context.policy.arranges_panels;
    const bool has_controls = has_save_button || (code.nodes.size() > 1 && context.policy.controls_time);
    if (has_save_button) {
        save_button(style, context, actions);
    } else if (has_controls) {
        node_choice(style, code, actions);
    }
    if (has_controls) ImGui::SameLine();
    const CatalogScope texts(&style.catalog);
    const SymbolScope symbols(style, context.world.node_count());
    const float width = right - button - ImGui::GetCursorPosX();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float heading_height = width > style.em * 8 ? wrapped_height(heading, width) : FLT_MAX;
    const bool is_heading_in_row = heading_height < (has_controls ? 1.6F : 3) * ImGui::GetTextLineHeight();
    const float height = std::max(ImGui::GetFrameHeight(), is_heading_in_row ? heading_height : 0);
    if (is_heading_in_row && !heading.empty()) {
        draw_wrapped({corner.x, std::round(corner.y + (height - heading_height) / 2)}, width, heading,
                     style.theme.text);
    }
    ImGui::Dummy({0, height});
    if (button > 0) {
        if (width >= 0) ImGui::SameLine();
        ImGui::SetCursorPosX(right - button);
        if (flat_button(style, label.c_str())) actions.emplace_back(ShowAllCode{!shows_all});
    }
    if (!is_heading_in_row && !heading.empty()) text_wrapped(heading, style.theme.text);
}

// --- Below the code ---

struct CodeFooter {
    struct Button {
        std::string label;
        Action action;
    };

    std::string text;
    std::vector<Button> buttons = {};
    float arrow_size = 0; // of the two buttons that select a neighbouring line; 0 if there are none
    float buttons_width = 0;
    bool is_one_row = false;
    float height = 0;
};

void add_line_buttons(CodeFooter& footer, const Style& style, const RunContext& context, const CodeLine& line) {
    if (!line.is_removed() && sim::Capabilities(context.world).can_simulate()) {
        footer.buttons.push_back({style.imgui_label("code.run_to_line", "run_to_line"),
                                  SeekForward{LineExecuted{line.id, &context.code_library}}});
    }
    const bool can_get_wrong = context.data.code->can_get_wrong;
    if (can_get_wrong || line.rule) {
        footer.buttons.push_back({style.imgui_label(can_get_wrong ? "code.get_it_wrong" : "code.rule", "get_it_wrong"),
                                  ExpandCodeLine{line.id, line.rule}});
    }
}

CodeFooter plan_code_footer(const Style& style, const RunContext& context, float width) {
    const CodeData& code = *context.data.code;
    const std::optional<std::size_t> current = code.current_line();
    CodeFooter footer;
    if (!context.policy.controls_time) return footer; // the card of the lesson does the explaining
    footer.text = current ? code.explanation : std::string(style.text("code.choose_line"));
    if (current) add_line_buttons(footer, style, context, code.listing->lines()[*current]);
    const ImVec2 spacing = ImGui::GetStyle().ItemSpacing;
    footer.arrow_size = style.touch_size > 0 ? ImGui::GetFrameHeight() : 0;
    footer.buttons_width = footer.arrow_size > 0 ? 2 * (footer.arrow_size + spacing.x) : 0;
    for (const CodeFooter::Button& button : footer.buttons)
        footer.buttons_width += button_width(style, button.label) + spacing.x;
    if (footer.buttons_width > width) footer.arrow_size = 0;

    const float buttons_height = footer.buttons_width > 0 ? ImGui::GetFrameHeight() : 0;
    const float text_height = wrapped_height(footer.text, width);
    const float beside = width - footer.buttons_width;
    const float height_beside = beside > style.em * 12 ? wrapped_height(footer.text, beside) : FLT_MAX;
    footer.is_one_row = height_beside <= text_height + buttons_height;
    footer.height =
        footer.is_one_row ? std::max(height_beside, buttons_height) : text_height + spacing.y + buttons_height;
    return footer;
}

void neighbour_buttons(const Style& style, const CodeData& code, float size, Actions& actions) {
    const auto current = std::ranges::find(code.lines, code.current_line());
    const auto select = [&](std::size_t line) { actions.emplace_back(SelectCodeLine{code.listing->name_of(line)}); };
    const bool has_current = current != code.lines.end();
    if (icon_button(style, "###previous_line", Icon::Up, {size, size}, has_current && current != code.lines.begin()))
        select(*(current - 1));
    item_tooltip(style, style.text("code.previous_line"));
    ImGui::SameLine();
    const auto next = has_current ? current + 1 : code.lines.begin();
    if (icon_button(style, "###next_line", Icon::Down, {size, size}, next != code.lines.end())) select(*next);
    item_tooltip(style, style.text("code.next_line"));
    ImGui::SameLine();
}

void draw_code_footer(const Style& style, const CodeData& code, const CodeFooter& footer, Actions& actions) {
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const float width = ImGui::GetContentRegionAvail().x;
    const float line_y = corner.y - ImGui::GetStyle().ItemSpacing.y + 1;
    ImGui::GetWindowDrawList()->AddLine({corner.x, line_y}, {corner.x + width, line_y}, to_u32(style.theme.border));
    text_wrapped(footer.text, style.theme.text, footer.is_one_row ? width - footer.buttons_width : width);
    if (footer.buttons_width <= 0) return;
    if (footer.is_one_row) {
        ImGui::SetCursorScreenPos(
            {corner.x + width - footer.buttons_width + ImGui::GetStyle().ItemSpacing.x, corner.y});
    }
    if (footer.arrow_size > 0) neighbour_buttons(style, code, footer.arrow_size, actions);
    for (const CodeFooter::Button& button : footer.buttons) {
        if (ImGui::Button(button.label.c_str())) {
            // The line stays selected, so that the user can run to it again.
            actions.emplace_back(SelectCodeLine{code.listing->name_of(*code.current_line())});
            actions.push_back(button.action);
        }
        ImGui::SameLine();
    }
    ImGui::NewLine();
}

// --- The code ---

// Returns the line that must be in view: the current one, or else the first that a flaw has changed.
const CodeLayout::Line* anchor_line(const CodeData& code, const CodeLayout& layout) {
    if (const auto current = code.current_line()) return layout.find(*current);
    const auto changed = std::ranges::find_if(layout.lines, [&](const CodeLayout::Line& line) {
        return code.listing->lines()[line.index].change != CodeLine::Change::None;
    });
    return changed == layout.lines.end() || !code.heading.empty() ? nullptr : &*changed;
}

// Returns the position from which the window shows the anchor and the line after it. A line that the user can see stays
// where it is. Any other gets as much of its method above it as fits.
float scroll_for(const CodeData& code, const CodeLayout& layout, float code_top) {
    const CodeLayout::Line* line = anchor_line(code, layout);
    if (line == nullptr) return 0;
    const float height = ImGui::GetWindowHeight();
    const float top = code_top + line->top;
    const float bottom = code_top + line->bottom;
    const float scroll = ImGui::GetScrollY();
    if (code.selected_line && top >= scroll && bottom <= scroll + height) return scroll;
    const float method_top = code_top + layout.find(code.listing->method_of(line->index))->top;
    const float end = bottom + 1.5F * layout.row_height;
    return end <= height ? 0 : std::min(top, std::max(method_top, end - height));
}

} // namespace

void CodeTab::show_code(const Style& style, const RunContext& context, Actions& actions) {
    const CodeData& code = *context.data.code;
    if (!code.note.empty()) {
        const CatalogScope texts(&style.catalog);
        const SymbolScope symbols(style, context.world.node_count());
        text_wrapped(code.note, style.theme.muted_text);
    }
    // The width does not depend on whether there is a scroll bar.
    const float width = ImGui::GetWindowWidth() - ImGui::GetStyle().ScrollbarSize;
    const CodeLayout& layout = layout_.get({context.data.code_version, width, style.em, style.presenting},
                                           [&] { return lay_out_code(style, code, width); });
    const std::pair view{layout_.version(), ImGui::GetWindowHeight()};
    if (std::exchange(scrolled_for_, view) != view || ImGui::IsWindowAppearing())
        ImGui::SetScrollY(scroll_for(code, layout, ImGui::GetCursorPosY()));
    if (const std::optional<std::size_t> line = draw_code(style, code, layout, context.policy.controls_time))
        actions.emplace_back(SelectCodeLine{code.selected_line == line ? "" : code.listing->name_of(*line)});
    if (context.view_state.shows_all_code && context.policy.arranges_panels) other_rules(style, context, actions);
}

void CodeTab::show(const Style& style, const RunContext& context, Actions& actions) {
    const TextStyle text_style(style, kSmall);
    const float padding_y = style.touch_size > 0 ? ImGui::GetStyle().FramePadding.y : std::round(style.em * 0.25F);
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {std::round(style.em * 0.55F), padding_y});
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {std::round(style.em * 0.3F), std::round(style.em * 0.3F)});
    if (context.view_state.has_rule_page() && context.policy.arranges_panels) {
        rule_page(style, context, actions);
    } else {
        code_header(style, context, actions);
        const CodeFooter footer = plan_code_footer(style, context, ImGui::GetContentRegionAvail().x);
        const float below = footer.height > 0 ? footer.height + ImGui::GetStyle().ItemSpacing.y : 0;
        // In a panel that is too short for these rows, the footer is reached by scrolling.
        const float height =
            std::max(std::floor(ImGui::GetContentRegionAvail().y - below), std::round(style.em * 5.5F));
        if (ImGui::BeginChild("###listing", {0, height}, ImGuiChildFlags_NavFlattened))
            show_code(style, context, actions);
        ImGui::EndChild();
        if (footer.height > 0) draw_code_footer(style, *context.data.code, footer, actions);
    }
    ImGui::PopStyleVar(2);
}

} // namespace app
