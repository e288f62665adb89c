#include "app/play/ui/timeline/time_bar.h"

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/commands/step_commands.h"
#include "app/play/session/playback_speed.h"
#include "app/play/ui/shared/command_items.h"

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
    const int requested_steps = describe_slider(style.text("film.speed"), speed_name(speed), slider_position(speed));
    if (requested_steps != 0) actions.push_back(requested_steps > 0 ? Action(Faster{}) : Action(Slower{}));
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

// In em.
constexpr float kSliderWidth = 9;
constexpr float kNarrowTimeBarWidth = 44;
constexpr float kMinWidthForLogsButton = 60;

constexpr std::array<std::pair<StepKind, std::string_view>, 5> kStepKinds{{{StepKind::Election, "election"},
                                                                           {StepKind::Commit, "commit"},
                                                                           {StepKind::RoleChange, "role"},
                                                                           {StepKind::Fault, "fault"},
                                                                           {StepKind::Message, "message"}}};

// Draws the two buttons that go to the previous and to the next event of this kind.
void step_buttons(const Style& style, const RunContext& context, StepKind kind, const std::string& id,
                  Actions& actions) {
    const ImVec2 size{ImGui::GetFrameHeight() * 1.2F, ImGui::GetFrameHeight()};
    for (const bool forward : {false, true}) {
        const std::string label = (forward ? "###next_" : "###last_") + id;
        const Icon icon = forward ? Icon::Forward : Icon::Back;
        Outcome outcome = step_to(kind, command_state(context), forward);
        const bool pressed = icon_button(style, label.c_str(), icon, size, !outcome.why_not);
        name_item(std::string(style.text("steps." + id)) + ": " +
                  std::string(style.text(forward ? "spoken.next" : "spoken.previous")));
        explain_disabled(style, outcome.why_not, actions);
        if (pressed) {
            append(actions, std::move(outcome));
            ImGui::CloseCurrentPopup();
        }
        ImGui::SameLine(0, style.em * 0.4F);
    }
}

void step_items(const Style& style, const RunContext& context, Actions& actions) {
    for (const auto& [kind, name] : kStepKinds) {
        const std::string id(name);
        const auto node = context.view_state.selected_node();
        const CompactRows compact;
        step_buttons(style, context, kind, id, actions);
        ImGui::AlignTextToFramePadding();
        const bool to_node = kind == StepKind::Message && node;
        const std::string text =
            to_node ? style.catalog.fill("steps.message_to", {{"node", node_name(*node, style.catalog)}})
                    : std::string(style.text("steps." + id));
        text_colored(text, style.theme.text);
        if (kind != context.view_state.step_kind || style.touch_size > 0) continue;
        ImGui::SameLine(0, style.em * 1.5F);
        text_colored("Shift ← →", style.theme.muted_text);
    }
}

void playback_buttons(const Style& style, const RunContext& context, float gap, Actions& actions) {
    const auto manual = manual_mode_of(context.session, context.world, context.view_state);
    const auto button = [&](const char* id, Icon icon, Command command, std::string_view help_key) {
        Outcome outcome = outcome_of(command, command_state(context));
        const ImVec2 size{std::max(std::round(style.em * 2.8F), style.touch_size), ImGui::GetFrameHeight()};
        const bool is_pressed = icon_button(style, id, icon, size, !outcome.why_not, command == Command::PlayOrPause);
        item_tooltip(style, style.text(help_key));
        explain_disabled(style, outcome.why_not, actions);
        if (is_pressed) append(actions, std::move(outcome));
        ImGui::SameLine(0, gap);
    };
    button("###step_back", Icon::Back, Command::Previous, "help.step_back");
    button("###play", context.session.playing() ? Icon::Pause : Icon::Play, Command::PlayOrPause,
           manual && !manual->replays ? "help.hand_play" : "help.play");
    button("###step", Icon::Step, Command::Next,
           manual && context.session.waits_for_user() ? "help.hand_step" : "help.step");
}

// Draws the button that shows the speed and opens the menu of playback.
void speed_menu_button(const Style& style, const RunContext& context, Actions& actions) {
    if (begin_menu_button(style, (speed_name(context.speed) + "###time_menu").c_str(), "###time_popup")) {
        playback_items(style, context, actions);
        ImGui::EndPopup();
        pop_popup_style();
    } else {
        const bool is_in_slow_motion = context.speed < context.session.speed();
        item_tooltip(style, style.text(is_in_slow_motion ? "help.slow_motion" : "help.time_menu"));
    }
}

} // namespace

void playback_items(const Style& style, const RunContext& context, Actions& actions) {
    {
        const CompactRows compact;
        speed_slider(style, context.session.speed(), style.em * kSliderWidth, actions);
        ImGui::SameLine();
        ImGui::AlignTextToFramePadding();
        text_colored(speed_name(context.session.speed()), style.theme.text);
    }
    // A second click returns to the usual speed.
    const bool is_real_time = context.session.speed() == 1;
    if (ImGui::MenuItem(style.imgui_label("menu.real_time", "real_time").c_str(), nullptr, is_real_time))
        actions.emplace_back(SetSpeed{is_real_time ? context.usual_speed : 1});
    mark_item_on(is_real_time);
    command_item(style, context, Command::SlowMotion, actions, {.checked = context.window.settings.slow_motion});
    command_item(style, context, Command::ManualMode, actions,
                 {.id = "by_hand", .checked = context.world.config.time_mode == sim::TimeMode::Manual});
    item_tooltip(style, style.text("help.by_hand"));
    command_item(style, context, Command::EveryMessage, actions,
                 {.id = "every_message", .checked = context.view_state.minor_events});
    item_tooltip(style, style.text("help.small_events"));
    menu_separator();
    if (const Submenu menu(style, style.imgui_label("steps.title", "steps")); menu) step_items(style, context, actions);
    for (const Command command : {Command::RunUntil, Command::Start, Command::End, Command::Undo, Command::Redo})
        command_item(style, context, command, actions);
}

TimeBarPlan plan_time_bar(const Style& style, bool offers_timeline, bool shows_timeline) {
    const float padding = style.touch_size > 0 || style.text_scale > 1 ? 0.5F : 1.5F; // em
    return {std::round(ImGui::GetFrameHeight() + style.em * padding), offers_timeline, shows_timeline};
}

void time_bar(const Style& style, const RunContext& context, const TimeBarPlan& plan,
              render::PaintCache<OverviewKey>& cache, Actions& actions) {
    const bool is_narrow = ImGui::GetWindowWidth() < style.em * kNarrowTimeBarWidth;
    const float gap = std::round(style.em * (is_narrow ? 0.2F : 0.5F));
    const float y = std::round((plan.height - ImGui::GetFrameHeight()) / 2);
    ImGui::SetCursorPos({2 * gap, y});
    playback_buttons(style, context, gap, actions);
    // The speed and the time get space for a long sample text, so that nothing moves while the run plays.
    const float left = ImGui::GetCursorPosX() + menu_button_width(style, "1/100×");
    speed_menu_button(style, context, actions);

    float right = ImGui::GetWindowWidth() - gap;
    if (plan.offers_timeline) {
        const std::string title = is_narrow ? "" : std::string(style.text("menu.timeline")) + " ";
        const std::string label = title + (plan.shows_timeline ? "▼" : "▲") + "###toggle_timeline";
        right -= button_width(style, label);
        ImGui::SetCursorPos({right, y});
        if (flat_button(style, label.c_str())) actions.emplace_back(ToggleTimeline{});
        item_tooltip(style, style.text("help.toggle_timeline"));
    }
    // A narrow window has the logs as a table in any case.
    if (ImGui::GetWindowWidth() >= kMinWidthForLogsButton * style.em && context.policy.arranges_panels) {
        right -= menu_button_width(style, style.text("logs.show_logs"));
        ImGui::SetCursorPos({right, y});
        if (begin_menu_button(style, style.imgui_label("logs.show_logs", "log_table").c_str(), "###logs_menu")) {
            log_view_items(style, command_state(context), actions);
            ImGui::EndPopup();
            pop_popup_style();
        }
    }

    // A narrow bar has the time above the strip.
    const TextStyle text_style(style, is_narrow ? kSmall : kNormal, render::Weight::SemiBold);
    const std::string time = seconds_text(context.session.now());
    const float time_x = right - gap - std::max(text_width("00.000 s"), text_width(time));
    ImGui::SetCursorPos({time_x, is_narrow ? 0 : std::round((plan.height - ImGui::GetTextLineHeight()) / 2)});
    text_colored(time, style.theme.text);
    const ImVec2 size{(is_narrow ? right : time_x - gap) - left, plan.height};
    ImGui::SetCursorPos({left, 0});
    if (size.x >= std::max(3 * style.em, style.touch_size))
        overview_strip(style, context, size, plan.shows_timeline, cache, actions);
}

} // namespace app
