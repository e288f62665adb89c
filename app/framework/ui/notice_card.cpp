#include "app/framework/ui/notice_card.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

constexpr std::string_view kDismiss = "✕";

// Sizes of the card, in em.
constexpr float kPaddingX = 1;
constexpr float kNoticePaddingY = 0.1F;
constexpr float kTextPaddingY = 0.36F; // above and below multi-line text
constexpr float kButtonGap = 1;
constexpr float kMinTextWidth = 18; // with less width beside the button, the button moves below the text
constexpr float kMinTextWidthOnPhone = 11;
constexpr float kProgressBarHeight = 0.22F;

// Returns the total width of the card's buttons.
float buttons_width(const Style& style, const NoticeContent& content) {
    float width = 0;
    for (const NoticeButton& button : content.buttons) {
        if (width > 0) width += style.em * kButtonGap / 2;
        width += button_width(style, style.text(button.key));
    }
    return width;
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

// A single line of text is as tall as the buttons beside it, so that they are aligned.
float notice_row_height(const Style& style, float text_height) {
    return std::max(ImGui::GetFrameHeight(), text_height + 2 * std::round(style.em * kTextPaddingY));
}

// Computes the layout for `plan.text_scale`.
void compute_layout(NoticePlan& plan, const Style& style, const NoticeContent& content, float width,
                    ImVec2 window_size) {
    const TextStyle text_style(style, plan.text_scale);
    const float em = style.em;
    const float button_height = ImGui::GetFrameHeight();
    const float button = buttons_width(style, content);
    const float dismiss_width = content.progress ? 0 : button_width(style, kDismiss) + em * kButtonGap / 2;
    const float buttons_space = content.buttons.empty() ? 0 : button + em * kButtonGap;
    const float available_width = width - em * (2 * kPaddingX + 2) - dismiss_width;
    const float min_text_width = em * (notice_covers_bar(style, window_size) ? kMinTextWidthOnPhone : kMinTextWidth);
    plan.button_below =
        buttons_space > 0 && available_width - buttons_space < std::min(text_width(content.text), min_text_width);
    plan.wrap_width = std::max(em * 4, plan.button_below ? available_width : available_width - buttons_space);
    float widest = 0;
    for (const std::string_view line : wrapped_lines(content.text, plan.wrap_width))
        widest = std::max(widest, text_width(line));
    plan.text_height = wrapped_height(content.text, plan.wrap_width);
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
        actions.emplace_back(DismissNotice{.is_by_user = true});
    name_item(style.text("spoken.close"));
    ImGui::PopStyleColor(2);
}

void notice_buttons(const Style& style, const NoticeContent& content, Actions& actions) {
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(style.theme.surface));
    for (const NoticeButton& button : content.buttons) {
        if (&button != &content.buttons.front()) ImGui::SameLine(0, style.em * kButtonGap / 2);
        if (ImGui::Button(style.imgui_label(button.key, button.id).c_str()))
            actions.insert(actions.end(), button.actions.begin(), button.actions.end());
    }
    ImGui::PopStyleColor();
}

// Puts the notice above an open dialog, which dims the rest of the window, but below menus.
void raise_notice_window(const Overlays& overlays) {
    const auto& popups = ImGui::GetCurrentContext()->OpenPopupStack;
    if (!overlays.menu_open) {
        ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
    } else if (!popups.empty() && popups.front().Window != nullptr) {
        ImGui::BringWindowToDisplayBehind(ImGui::GetCurrentWindow(), popups.front().Window);
    }
}

} // namespace

NoticeContent notice_content(const Style& style, const Overlays& overlays) {
    if (!overlays.notice) return {};
    NoticeContent content{text_of(*overlays.notice, style.catalog), overlays.notice->is_error};
    if (overlays.notice->about<UndoOffer>() != nullptr)
        content.buttons = {{"menu.undo", "undo_removal", {DismissNotice{}, Undo{}}}};
    return content;
}

bool notice_covers_bar(const Style& style, ImVec2 window_size) {
    constexpr float kPhoneSize = 42; // em
    return style.touch_size > 0 && std::min(window_size.x, window_size.y) < kPhoneSize * style.em;
}

float short_notice_height(const Style& style) {
    const TextStyle text_style(style, kSmall);
    return ImGui::GetFrameHeight() + style.em * (2 * kNoticePaddingY + kNoticeMargin);
}

std::optional<NoticePlan> plan_notice(const Style& style, const NoticeContent& content, float width,
                                      ImVec2 window_size) {
    // A long notice in very large text would fill the window, so the text shrinks until the card fits this limit.
    constexpr float kMaxHeightFraction = 0.3F; // of the window's height
    if (content.text.empty()) return std::nullopt;
    NoticePlan plan;
    for (const float size : {kSmall, 0.8F, 0.64F, 0.5F}) {
        plan.text_scale = size;
        compute_layout(plan, style, content, width, window_size);
        if (plan.card_height <= kMaxHeightFraction * window_size.y) break;
    }
    return plan;
}

void notice_card(const Style& style, const Overlays& overlays, const NoticeContent& content, const NoticePlan& plan,
                 ImVec2 anchor, Actions& actions) {
    const float em = style.em;
    ImGui::SetNextWindowPos({std::round(anchor.x - plan.card_width / 2), std::round(anchor.y + em * kNoticeMargin)});
    ImGui::SetNextWindowSize({plan.card_width, plan.card_height});
    ImGui::SetNextWindowBgAlpha(1);
    ImGui::PushStyleColor(ImGuiCol_WindowBg, to_u32(content.is_error ? style.theme.trouble_text : style.theme.text));
    constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                                        ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoFocusOnAppearing;
    if (ImGui::Begin("###notice", nullptr, kFlags)) {
        const TextStyle text_style(style, plan.text_scale);
        const float left = em * kPaddingX;
        const float padding_y = std::round(em * kNoticePaddingY);
        const float button_height = ImGui::GetFrameHeight();
        const float row_height = notice_row_height(style, plan.text_height);
        ImGui::SetCursorPos({left, std::round(padding_y + (row_height - plan.text_height) / 2)});
        text_wrapped(content.text, style.theme.surface, plan.wrap_width);
        float right = plan.card_width - left;
        if (!content.progress) {
            right -= button_width(style, kDismiss);
            ImGui::SetCursorPos({right, std::round(padding_y + (row_height - button_height) / 2)});
            dismiss_notice_button(style, actions);
            right -= em * kButtonGap / 2;
        }
        if (!content.buttons.empty()) {
            if (plan.button_below) {
                ImGui::SetCursorPos({left, std::round(padding_y + row_height + em * kNoticePaddingY)});
            } else {
                ImGui::SetCursorPos(
                    {right - buttons_width(style, content), std::round(padding_y + (row_height - button_height) / 2)});
            }
            notice_buttons(style, content, actions);
        }
        if (content.progress) draw_progress(style, *content.progress);
        raise_notice_window(overlays);
    }
    ImGui::End();
    ImGui::PopStyleColor();
}

} // namespace app
