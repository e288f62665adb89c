#include "app/play/ui/notices.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/play/panel_data/branch_data.h"

namespace app {
namespace {

constexpr std::string_view kDismiss = "✕";

// Sizes of the card, in em.
constexpr float kPaddingX = 1;
constexpr float kNoticePaddingY = 0.1F;
constexpr float kNoticeMargin = 0.15F;   // above the card
constexpr float kTextPaddingY = 0.36F;   // above and below multi-line text
constexpr float kSpaceAboveNodes = 0.6F; // space that the stage leaves free anyway
constexpr float kButtonGap = 1;
constexpr float kMinTextWidth = 18; // with less width beside the button, the button moves below the text
constexpr float kMinTextWidthOnPhone = 11;
constexpr float kProgressBarHeight = 0.22F;

// During a long seek, the progress is shown instead of the notice.
bool shows_progress(const NoticeContext& context) {
    return context.run != nullptr && context.run->session.progress() &&
           context.run->view_state.seeking_for >= kSeekProgressDelay;
}

std::string notice_text(const Style& style, const NoticeContext& context) {
    if (!shows_progress(context))
        return context.overlays.notice ? text_of(*context.overlays.notice, style.catalog) : std::string();
    const Session::Progress progress = *context.run->session.progress();
    return style.catalog.fill(progress.is_search ? "app.looks_ahead" : "app.way",
                              {{"now", seconds_text(progress.now)}, {"goal", seconds_text(progress.to)}});
}

// Returns the catalog key of the button's label, or an empty string if there is no button.
std::string_view button_key(const NoticeContext& context) {
    if (shows_progress(context)) return "app.stop_here";
    if (!context.overlays.notice) return {};
    switch (context.overlays.notice->offer) {
        case Notice::Offer::ReplacedBranch: return "app.bring_back";
        case Notice::Offer::UserBranch: return "app.own_future";
        case Notice::Offer::None: break;
    }
    return {};
}

// Returns the abandoned branch if the card offers to compare it with the new one. On a phone a second button would make
// the card taller than the bar that it covers, so only the menu offers the comparison there.
std::optional<history::BranchId> branch_to_compare(const Style& style, const NoticeContext& context) {
    const bool offers_comparison = context.run != nullptr && button_key(context) == "app.bring_back" &&
                                   context.run->policy.has_branches && !notice_covers_bar(style);
    return offers_comparison ? default_comparison_branch(context.run->session) : std::nullopt;
}

// Returns the total width of the card's one or two buttons.
float buttons_width(const Style& style, const NoticeContext& context) {
    const std::string_view key = button_key(context);
    if (key.empty()) return 0;
    const float first = button_width(style, style.text(key));
    if (!branch_to_compare(style, context)) return first;
    return first + style.em * kButtonGap / 2 + button_width(style, style.text("futures.compare_button"));
}

float progress_of(const Session::Progress& progress) {
    const auto total = static_cast<float>(std::max<sim::Time>(1, progress.to - progress.from));
    return std::clamp(static_cast<float>(progress.now - progress.from) / total, 0.0F, 1.0F);
}

void draw_progress(const Style& style, float fraction) {
    const ImVec2 corner = ImGui::GetWindowPos();
    const ImVec2 size = ImGui::GetWindowSize();
    const float left = corner.x + style.em * kPaddingX;
    const float bar_width = size.x - style.em * 2 * kPaddingX;
    const float y = corner.y + size.y - style.em * (kNoticePaddingY + kProgressBarHeight) / 2;
    ImDrawList& draw = *ImGui::GetWindowDrawList();
    const float radius = style.em * kProgressBarHeight / 2;
    draw.AddRectFilled({left, y - radius}, {left + bar_width, y + radius}, to_u32(style.theme.muted_text), radius);
    draw.AddRectFilled({left, y - radius}, {left + bar_width * fraction, y + radius}, to_u32(style.theme.surface),
                       radius);
}

void handle_button(const NoticeContext& context, Actions& actions) {
    if (shows_progress(context)) {
        actions.emplace_back(CancelSeek{});
        return;
    }
    actions.emplace_back(RestoreBranch{});
    actions.emplace_back(DismissNotice{});
}

// A single line of text is as tall as the buttons beside it, so that they are aligned.
float notice_row_height(const Style& style, float text_height) {
    return std::max(ImGui::GetFrameHeight(), text_height + 2 * std::round(style.em * kTextPaddingY));
}

// Computes the layout for `plan.text_scale`.
void compute_layout(NoticePlan& plan, const Style& style, const NoticeContext& context, float width) {
    const TextStyle text_style(style, plan.text_scale);
    const float em = style.em;
    const float button_height = ImGui::GetFrameHeight();
    const std::string_view key = button_key(context);
    const float button = buttons_width(style, context);
    const float dismiss_width = shows_progress(context) ? 0 : button_width(style, kDismiss) + em * kButtonGap / 2;
    const float buttons_space = key.empty() ? 0 : button + em * kButtonGap;
    const float available_width = width - em * (2 * kPaddingX + 2) - dismiss_width;
    const float min_text_width = em * (notice_covers_bar(style) ? kMinTextWidthOnPhone : kMinTextWidth);
    plan.button_below =
        buttons_space > 0 && available_width - buttons_space < std::min(text_width(plan.text), min_text_width);
    plan.wrap_width = std::max(em * 4, plan.button_below ? available_width : available_width - buttons_space);
    float widest = 0;
    for (const std::string_view line : wrapped_lines(plan.text, plan.wrap_width))
        widest = std::max(widest, text_width(line));
    plan.text_height = wrapped_height(plan.text, plan.wrap_width);
    const float text_row = notice_row_height(style, plan.text_height);
    const float row_width = plan.button_below ? std::max(widest, button) : widest + buttons_space;
    plan.card_width = std::ceil(row_width + dismiss_width + em * 2 * kPaddingX);
    plan.card_height = std::round(text_row + (plan.button_below ? button_height + em * kNoticePaddingY : 0) +
                                  em * 2 * kNoticePaddingY);
}

void dismiss_notice_button(const Style& style, Actions& actions) {
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(render::kNone));
    ImGui::PushStyleColor(ImGuiCol_Text, to_u32(style.theme.surface));
    if (ImGui::Button((std::string(kDismiss) + "###dismiss").c_str(), {button_width(style, kDismiss), 0}))
        actions.emplace_back(DismissNotice{});
    name_item(style.text("spoken.close"));
    ImGui::PopStyleColor(2);
}

void notice_buttons(const Style& style, const NoticeContext& context, Actions& actions) {
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(style.theme.surface));
    const char* const id = shows_progress(context) ? "stop_here" : "bring_back";
    if (ImGui::Button(style.imgui_label(button_key(context), id).c_str())) handle_button(context, actions);
    if (const auto other = branch_to_compare(style, context)) {
        ImGui::SameLine(0, style.em * kButtonGap / 2);
        if (ImGui::Button(style.imgui_label("futures.compare_button", "compare_with_cut").c_str()))
            actions.emplace_back(Compare{other});
    }
    ImGui::PopStyleColor();
}

// Puts the notice above an open dialog, which dims the rest of the window, but below menus.
void raise_notice_window(const NoticeContext& context) {
    const auto& popups = ImGui::GetCurrentContext()->OpenPopupStack;
    if (!context.overlays.menu_open) {
        ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
    } else if (!popups.empty() && popups.front().Window != nullptr) {
        ImGui::BringWindowToDisplayBehind(ImGui::GetCurrentWindow(), popups.front().Window);
    }
}

} // namespace

bool notice_covers_bar(const Style& style) {
    constexpr float kPhoneSize = 42; // em
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    return style.touch_size > 0 && std::min(screen.x, screen.y) < kPhoneSize * style.em;
}

float reserved_notice_height(const Style& style, const RunContext& context) {
    if (!context.policy.has_captions || context.data.comparison != nullptr || style.touch_size > 0) return 0;
    const TextStyle text_style(style, kSmall);
    return std::round(ImGui::GetFrameHeight() + style.em * (2 * kNoticePaddingY + kNoticeMargin - kSpaceAboveNodes));
}

std::optional<NoticePlan> plan_notice(const Style& style, const NoticeContext& context, float width) {
    // A long notice in very large text would fill the window, so the text shrinks until the card fits this limit.
    constexpr float kMaxHeightFraction = 0.3F; // of the window's height
    NoticePlan plan{.text = notice_text(style, context)};
    if (plan.text.empty()) return std::nullopt;
    for (const float size : {kSmall, 0.8F, 0.64F, 0.5F}) {
        plan.text_scale = size;
        compute_layout(plan, style, context, width);
        if (plan.card_height <= kMaxHeightFraction * ImGui::GetIO().DisplaySize.y) break;
    }
    return plan;
}

void notice_card(const Style& style, const NoticeContext& context, const NoticePlan& plan, ImVec2 anchor,
                 Actions& actions) {
    const float em = style.em;
    const bool is_error = !shows_progress(context) && context.overlays.notice && context.overlays.notice->is_error;
    ImGui::SetNextWindowPos({std::round(anchor.x - plan.card_width / 2), std::round(anchor.y + em * kNoticeMargin)});
    ImGui::SetNextWindowSize({plan.card_width, plan.card_height});
    ImGui::SetNextWindowBgAlpha(1);
    ImGui::PushStyleColor(ImGuiCol_WindowBg, to_u32(is_error ? style.theme.trouble_text : style.theme.text));
    constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                                        ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoFocusOnAppearing;
    if (ImGui::Begin("###notice", nullptr, kFlags)) {
        const TextStyle text_style(style, plan.text_scale);
        const float left = em * kPaddingX;
        const float padding_y = std::round(em * kNoticePaddingY);
        const float button_height = ImGui::GetFrameHeight();
        const float row_height = notice_row_height(style, plan.text_height);
        ImGui::SetCursorPos({left, std::round(padding_y + (row_height - plan.text_height) / 2)});
        text_wrapped(plan.text, style.theme.surface, plan.wrap_width);
        float right = plan.card_width - left;
        if (!shows_progress(context)) {
            right -= button_width(style, kDismiss);
            ImGui::SetCursorPos({right, std::round(padding_y + (row_height - button_height) / 2)});
            dismiss_notice_button(style, actions);
            right -= em * kButtonGap / 2;
        }
        if (!button_key(context).empty()) {
            if (plan.button_below) {
                ImGui::SetCursorPos({left, std::round(padding_y + row_height + em * kNoticePaddingY)});
            } else {
                ImGui::SetCursorPos(
                    {right - buttons_width(style, context), std::round(padding_y + (row_height - button_height) / 2)});
            }
            notice_buttons(style, context, actions);
        }
        if (shows_progress(context)) draw_progress(style, progress_of(*context.run->session.progress()));
        raise_notice_window(context);
    }
    ImGui::End();
    ImGui::PopStyleColor();
}

} // namespace app
