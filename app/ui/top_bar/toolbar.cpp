#include "app/ui/top_bar/toolbar.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include <fmt/format.h>

#include "app/commands/step_commands.h"
#include "app/session/playback_speed.h"
#include "app/text/short_text.h"
#include "app/ui/shared/menu_items.h"
#include "app/ui/shared/widgets.h"
#include "app/ui/top_bar/menus.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

// A slider for the playback speed, on a logarithmic scale.
void speed_slider(const Style& style, double speed, float width, Actions& actions) {
    const float height = ImGui::GetFrameHeight();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    ImGui::InvisibleButton("###speed", {width, height}, ImGuiButtonFlags_EnableNav);
    const bool hovered = ImGui::IsItemHovered();
    const bool active = ImGui::IsItemActive();
    const float radius = std::round(style.em * 0.5F);
    const float left = corner.x + radius;
    const float length = std::max(1.0F, width - radius * 2);

    if (is_dragged(ImGuiMouseButton_Left)) {
        const double position = static_cast<double>((ImGui::GetIO().MousePos.x - left) / length);
        const double new_speed = snapped_speed_at(std::clamp(position, 0.0, 1.0));
        if (new_speed != speed) actions.emplace_back(SetSpeed{new_speed});
    }
    if (hovered && ImGui::GetIO().MouseWheel != 0) {
        actions.push_back(ImGui::GetIO().MouseWheel > 0 ? Action(Faster{}) : Action(Slower{}));
    }

    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float y = corner.y + height / 2;
    const float x = left + static_cast<float>(slider_position(speed)) * length;
    const float thickness = std::max(2.0F, std::round(style.em * 0.26F));
    draw.AddRectFilled({left, y - thickness / 2}, {left + length, y + thickness / 2}, to_u32(style.theme.border),
                       thickness / 2);
    draw.AddRectFilled({left, y - thickness / 2}, {x, y + thickness / 2}, to_u32(style.theme.text), thickness / 2);
    draw.AddCircleFilled({x, y}, radius, to_u32(style.theme.surface), 32);
    draw.AddCircle({x, y}, radius - 1, to_u32(hovered || active ? style.theme.accent : style.theme.text), 32,
                   std::max(1.5F, style.em * 0.13F));
    if (!active) item_tooltip(style, style.text("help.speed"));
}

constexpr float kSliderWidth = 9; // em

constexpr std::array<std::pair<StepKind, std::string_view>, 5> kStepKinds{{{StepKind::Election, "election"},
                                                                           {StepKind::Commit, "commit"},
                                                                           {StepKind::RoleChange, "role"},
                                                                           {StepKind::Fault, "fault"},
                                                                           {StepKind::Message, "message"}}};

void step_buttons(const Style& style, const PanelContext& context, StepKind kind, const std::string& id,
                  Actions& actions) {
    const ImVec2 size{ImGui::GetFrameHeight() * 1.2F, ImGui::GetFrameHeight()};
    for (const bool forward : {false, true}) {
        const std::string label = (forward ? "###next_" : "###last_") + id;
        const Icon icon = forward ? Icon::Forward : Icon::Back;
        Outcome outcome = step_to(kind, command_state(context), forward);
        const bool pressed = icon_button(style, label.c_str(), icon, size, !outcome.why_not);
        explain_disabled(style, outcome.why_not, actions);
        if (pressed) {
            append(actions, std::move(outcome));
            ImGui::CloseCurrentPopup();
        }
        ImGui::SameLine(0, style.em * 0.4F);
    }
}

void step_items(const Style& style, const PanelContext& context, Actions& actions) {
    menu_heading(style, style.text("steps.title"));
    for (const auto& [kind, name] : kStepKinds) {
        const std::string id(name);
        const auto node = context.view_state.selected_node();
        const CompactRows compact;
        step_buttons(style, context, kind, id, actions);
        ImGui::AlignTextToFramePadding();
        const bool to_node = kind == StepKind::Message && node;
        text_colored(to_node ? style.catalog.fill("steps.message_to", {{"node", node_name(*node, style.catalog)}})
                             : std::string(style.text("steps." + id)),
                     style.theme.text);
        if (kind != context.view_state.step_kind || style.touch_size > 0) continue;
        ImGui::SameLine(0, style.em * 1.5F);
        text_colored("Shift ← →", style.theme.muted_text);
    }
    menu_separator();
    command_item(style, context, Command::RunUntil, actions, {.id = "run_until"});
    command_item(style, context, Command::SlowElections, actions, {.checked = context.settings.slow_elections});
}

float step_menu_width(const Style& style) {
    return menu_button_width(style, "");
}

// The menu beside the step buttons: go to the next or the previous event of a kind, and Run Until.
void step_menu(const Style& style, const PanelContext& context, Actions& actions) {
    if (!begin_menu_button(style, "###steps", "###steps_menu")) return item_tooltip(style, style.text("help.steps"));
    step_items(style, context, actions);
    ImGui::EndPopup();
    pop_popup_style();
}

} // namespace

void playback_items(const Style& style, const PanelContext& context, Actions& actions) {
    {
        const CompactRows compact;
        speed_slider(style, context.session.speed(), style.em * kSliderWidth, actions);
        ImGui::SameLine();
        ImGui::AlignTextToFramePadding();
        text_colored(speed_name(context.speed), style.theme.text);
    }
    for (const Command command : {Command::Start, Command::End, Command::Undo, Command::Redo})
        command_item(style, context, command, actions);
    menu_separator();
    step_items(style, context, actions);
}

namespace {

constexpr float kButtonWidth = 2.45F; // em
constexpr float kButtonGap = 0.4F;
constexpr float kLeftMargin = 1.3F;
constexpr float kRightMargin = 0.5F;
constexpr float kTitleWidth = 15;

float playback_button_width(const Style& style) {
    return std::max(style.em * kButtonWidth, style.touch_size);
}

float playback_width(const Style& style, int buttons) {
    return static_cast<float>(buttons) * (playback_button_width(style) + style.em * kButtonGap) - style.em * kButtonGap;
}

// Includes the mark of unsaved changes, so that the buttons do not move when it appears.
float title_width(const Style& style, std::string_view title) {
    constexpr std::string_view kUnsavedMark = "• ";
    return std::ceil(text_width(title) + (title.starts_with(kUnsavedMark) ? 0 : text_width(kUnsavedMark)) + style.em);
}

std::string time_label(const Session& session) {
    return "t = " + seconds_text(session.now());
}

void playback_buttons(const Style& style, const PanelContext& context, const ToolbarPlan& plan, Actions& actions) {
    const Session& session = context.session;
    const ImVec2 size{playback_button_width(style), ImGui::GetFrameHeight()};
    const auto manual = manual_mode_of(session, context.world, context.view_state);
    const bool user_chooses = manual && !manual->replays;
    const bool waits_for_step = manual && session.waits_for_user();
    const bool in_manual_mode = context.world.config.time_mode == sim::TimeMode::Manual;
    struct Button {
        const char* id;
        Icon icon;
        Command command;
        std::string_view text_key;
        bool primary = false;
    };
    const std::array<Button, 6> buttons{{
        {"###to_start", Icon::ToStart, Command::Start, "help.to_start"},
        {"###step_back", Icon::Back, Command::PreviousEvent, "help.step_back"},
        {"###play", session.playing() ? Icon::Pause : Icon::Play, Command::PlayOrPause,
         user_chooses ? "help.hand_play" : "help.play", !in_manual_mode},
        {"###step", Icon::Forward, Command::NextEvent, waits_for_step ? "help.hand_step" : "help.step"},
        {"###to_end", Icon::ToEnd, Command::End, "help.to_end"},
        {"###by_hand", Icon::Hand, Command::ManualMode, in_manual_mode ? "help.timed" : "help.by_hand", in_manual_mode},
    }};
    bool first = true;
    for (const Button& button : buttons) {
        if (!plan.has_end_buttons && (button.icon == Icon::ToStart || button.icon == Icon::ToEnd)) continue;
        if (!std::exchange(first, false)) ImGui::SameLine(0, style.em * kButtonGap);
        Outcome outcome = outcome_of(button.command, command_state(context));
        const bool pressed = icon_button(style, button.id, button.icon, size, !outcome.why_not, button.primary);
        item_tooltip(style, style.text(button.text_key));
        explain_disabled(style, outcome.why_not, actions);
        if (pressed) append(actions, std::move(outcome));
        if (button.icon != Icon::Forward || plan.step_menu == 0) continue;
        ImGui::SameLine(0, 0);
        step_menu(style, context, actions);
    }
}

// Returns the width of each part if there is space for all of them.
ToolbarPlan preferred_plan(const Style& style, const Session& session, bool use_combined_menu) {
    const float em = style.em;
    ToolbarPlan plan{.height = std::round(std::max(em * 3.3F, ImGui::GetFrameHeight() + em)),
                     .use_combined_menu = use_combined_menu};
    {
        const TextStyle text_style(style, kTitle, render::Weight::Bold);
        plan.product_name = text_width(style.text("app.product"));
    }
    plan.title = em * kTitleWidth; // enough for most titles, so that the buttons rarely move
    plan.playback = playback_width(style, 6);
    plan.step_menu = step_menu_width(style);
    plan.speed_label = text_width(style.text("app.speed")) + em * 1.4F;
    plan.slider = em * 12;
    plan.speed_value = text_width("1/1000×") + em;
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        plan.time = std::max(text_width("t = 00.000 s"), text_width(time_label(session))) + em * 0.5F;
    }
    const sim::Config& config = session.run().config();
    if (sim::Capabilities(config).knows_timing())
        plan.seed = text_width(fmt::format("{} {}", style.text("app.seed"), config.seed)) + em;
    plan.menus = use_combined_menu ? combined_menu_width(style) : menus_width(style);
    return plan;
}

} // namespace

float playback_buttons_right(const Style& style, const ToolbarPlan& plan) {
    return style.em * kLeftMargin + plan.product_name + plan.title + plan.gap + plan.playback + plan.step_menu;
}

// The parts have fixed widths, and the remaining width is the gap between them. In a narrow window the least important
// parts are left out, one by one.
ToolbarPlan plan_toolbar(const Style& style, const PanelContext& context, float total_width) {
    const float em = style.em;
    const float width = total_width - em * (kLeftMargin + kRightMargin);
    const float min_gaps = em * 3; // for three gaps
    ToolbarPlan plan;
    const auto slack = [&] { return width - plan.total() - min_gaps; };
    for (const bool use_combined_menu : {false, true}) {
        // The combined menu also has the commands that otherwise need a keyboard.
        if (style.touch_size > 0 && !use_combined_menu) continue;
        plan = preferred_plan(style, context.session, use_combined_menu);
        plan.title = std::max(plan.title, title_width(style, context.title));
        if (slack() < 0) plan.slider = std::max(em * 6, plan.slider + slack());
        if (slack() < 0) plan.seed = 0;
        if (slack() < 0) plan.speed_label = em * 0.6F;
        if (slack() < 0 && style.presenting) plan.product_name = 0; // an audience does not need the program's name
        // An audience needs the title more than separate menus.
        if (slack() < 0 && style.presenting && !use_combined_menu) continue;
        if (plan.title + slack() < title_width(style, context.title)) plan.product_name = 0;
        const bool fits = plan.title + slack() >= 0;
        if (slack() < 0)
            plan.title = std::max(0.0F, std::floor(plan.title + slack() - 0.5F)); // leaves no rounding error
        if (fits) break;
    }
    // With very large text in a small window, omit the controls that also have a shortcut.
    for (float* part : {&plan.slider, &plan.speed_label, &plan.speed_value, &plan.step_menu}) {
        if (slack() < 0) *part = 0;
    }
    if (width < plan.total()) {
        plan.has_end_buttons = false;
        plan.playback = playback_width(style, 4);
    }
    if (width < plan.total()) plan.time = 0; // the timeline also shows the time
    plan.gap = std::max(em * 0.4F, (width - plan.total()) / 3);
    return plan;
}

void toolbar(const Style& style, const PanelContext& context, const ToolbarPlan& plan, Actions& actions) {
    const Session& session = context.session;
    const std::string_view title = context.title;
    const float em = style.em;
    const float middle = plan.height / 2;

    // The two helpers below center a line of text or a framed widget vertically in the bar.
    float x = em * kLeftMargin;
    const auto position_text_at = [&](float at) {
        ImGui::SetCursorPos({std::round(at), std::round(middle - ImGui::GetTextLineHeight() / 2)});
    };
    const auto position_widget_at = [&](float at) {
        ImGui::SetCursorPos({std::round(at), std::round(middle - ImGui::GetFrameHeight() / 2)});
    };

    if (plan.product_name > 0) {
        const TextStyle text_style(style, kTitle, render::Weight::Bold);
        position_text_at(x);
        text_colored(style.text("app.product"), style.theme.text);
    }
    x += plan.product_name;
    // Omit the title if only one or two characters would fit.
    const float available_width = plan.title - em * 0.8F;
    if (available_width > em * 3 || available_width >= text_width(title)) {
        position_text_at(x + em * 0.8F);
        text_colored(ellipsize(title, available_width), style.theme.muted_text);
    }
    x += plan.title + plan.gap;

    position_widget_at(x);
    playback_buttons(style, context, plan, actions);
    x += plan.playback + plan.step_menu;
    if (plan.speed_label > em) {
        const TextStyle text_style(style, kSmall);
        position_text_at(x + em * 1.4F);
        text_colored(style.text("app.speed"), style.theme.muted_text);
    }
    x += plan.speed_label + em * 0.5F;
    if (plan.slider > 0) {
        position_widget_at(x);
        speed_slider(style, session.speed(), plan.slider - em, actions);
        x += plan.slider - em * 0.2F;
    }
    {
        const TextStyle text_style(style, kNormal, render::Weight::SemiBold);
        position_text_at(x);
        const bool slowed = context.speed < session.speed();
        if (plan.speed_value > 0)
            text_colored(speed_name(context.speed), slowed ? style.theme.candidate_text : style.theme.text);
        if (plan.speed_value > 0 && slowed) item_tooltip(style, style.text("help.slow_elections"));
        x += plan.speed_value + plan.gap;
        position_text_at(x);
        if (plan.time > 0) text_colored(time_label(session), style.theme.text);
    }
    x += plan.time;
    if (plan.seed > 0) {
        const TextStyle text_style(style, kSmall);
        position_text_at(x);
        text_colored(fmt::format("{} {}", style.text("app.seed"), session.run().config().seed), style.theme.muted_text);
    }
    position_widget_at(ImGui::GetWindowWidth() - em * kRightMargin - plan.menus);
    plan.use_combined_menu ? combined_menu(style, context, actions) : menus(style, context, actions);
}

} // namespace app
