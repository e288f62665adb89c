#include "app/framework/ui/dialog_window.h"

#include <imgui_internal.h>

#include <algorithm>
#include <cfloat>
#include <cmath>
#include <string>

#include "app/framework/overlays.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

constexpr float kDialogMargin = 1; // em, around the dialog
constexpr float kPaddingY = 1.2F;  // em, within it
// The share of the free height above the dialog; the rest leaves space for lines that appear while the user types.
constexpr float kTopFraction = 0.2F;

// Returns a value that the current window keeps between frames.
float& stored_float(const char* key) {
    return *ImGui::GetStateStorage()->GetFloatRef(ImGui::GetID(key));
}

// Keeps the active field visible when a phone's keyboard takes half of the screen.
void scroll_to_active_field() {
    ImGuiWindow* const body = ImGui::GetCurrentWindow();
    float& last_height = stored_float("height");
    const bool has_shrunk = body->Size.y < last_height;
    last_height = body->Size.y;
    const ImGuiContext& context = *ImGui::GetCurrentContext();
    const bool has_active_field = context.ActiveIdWindow == body && context.ActiveId == context.NavId;
    if (!has_shrunk || !has_active_field) return;
    ImGui::ScrollToRect(body, ImGui::WindowRectRelToAbs(body, body->NavRectRel[ImGuiNavLayer_Main]));
}

} // namespace

bool begin_dialog(const Style& style, std::string_view title, const char* id, float width, Actions& actions) {
    const float em = style.em;
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    const float pixel_width = std::min(width * em, screen.x - em * 2);
    const std::string name = std::string("###") + id;
    // When the dialog changes its height, its top edge stays fixed as long as the dialog fits in the window.
    const ImGuiWindow* previous = ImGui::FindWindowByName(name.c_str());
    if (previous != nullptr && previous->WasActive && !previous->Hidden) {
        const float max_y = std::max(em, screen.y - em - previous->Size.y);
        ImGui::SetNextWindowPos({screen.x / 2, std::min(previous->Pos.y, max_y)}, ImGuiCond_Always, {0.5F, 0});
    } else {
        ImGui::SetNextWindowPos({screen.x / 2, screen.y * kTopFraction}, ImGuiCond_Always, {0.5F, kTopFraction});
    }
    ImGui::SetNextWindowSizeConstraints({pixel_width, 0}, {pixel_width, screen.y - em * 2 * kDialogMargin});
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding,
                        {std::round(em * 1.5F), std::round(em * kPaddingY)}); // rounded, or a scrollbar appears
    ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 1);
    ImGui::PushStyleVar(ImGuiStyleVar_PopupBorderSize, 1);
    if (!ImGui::IsPopupOpen(name.c_str())) ImGui::OpenPopup(name.c_str());
    constexpr ImGuiWindowFlags kFlags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoMove |
                                        ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_AlwaysAutoResize;
    const bool opened = ImGui::BeginPopupModal(name.c_str(), nullptr, kFlags);
    ImGui::PopStyleVar(3);
    if (!opened) return false;
    // The nested parts of the body take several frames to get their heights. Hide the dialog until then, or it would
    // visibly jump.
    ImGuiWindow* const window = ImGui::GetCurrentWindow();
    if (window->Appearing) window->HiddenFramesCannotSkipItems = 3;

    {
        const TextStyle text_style(style, kTitle, render::Weight::Bold);
        text_colored(title, style.theme.text);
        mark_text_as(AccessibleNode::Role::Title);
    }
    const float side = ImGui::GetFrameHeight();
    ImGui::SameLine(ImGui::GetWindowWidth() - side - em);
    ImGui::PushStyleColor(ImGuiCol_Button, to_u32(render::kNone));
    if (icon_button(style, "###close", Icon::Close, {side, side})) actions.emplace_back(ShowDialog{Dialog::None});
    ImGui::PopStyleColor();
    ImGui::Dummy({0, em * 0.2F});
    return true;
}

void end_dialog() {
    stored_float("below_body") = ImGui::GetCursorPosY() - stored_float("end_of_body");
    ImGui::EndPopup();
}

DialogBody::DialogBody(const Style& style) : padding_(std::round(style.em * 0.3F)) {
    // The padding leaves space for the outline around the focused item.
    ImGui::SetCursorPos({ImGui::GetCursorPosX() - padding_, ImGui::GetCursorPosY() - padding_});
    const float reserved_height =
        ImGui::GetCursorPosY() + stored_float("below_body") + style.em * (2 * kDialogMargin + kPaddingY);
    const float available_height = ImGui::GetIO().DisplaySize.y - reserved_height;
    ImGui::SetNextWindowSizeConstraints({0, 0}, {FLT_MAX, std::max(available_height, 2 * ImGui::GetFrameHeight())});
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {padding_, padding_});
    ImGui::BeginChild(
        "###body", {ImGui::GetContentRegionAvail().x + padding_, 0},
        ImGuiChildFlags_AutoResizeY | ImGuiChildFlags_AlwaysUseWindowPadding | ImGuiChildFlags_NavFlattened);
    ImGui::PopStyleVar();
}

DialogBody::~DialogBody() {
    scroll_to_active_field();
    ImGui::EndChild();
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() - padding_);
    stored_float("end_of_body") = ImGui::GetCursorPosY();
}

void cancel_button(const Style& style, Actions& actions) {
    ImGui::SameLine();
    if (flat_button(style, style.imgui_label("file.cancel", "cancel").c_str())) {
        actions.emplace_back(ShowDialog{Dialog::None});
    }
}

std::size_t dialog_columns(const Style& style, float min_column_width, std::size_t max_columns) {
    const auto fitting = static_cast<std::size_t>(ImGui::GetContentRegionAvail().x / (min_column_width * style.em));
    return std::clamp<std::size_t>(fitting, 1, max_columns);
}

bool enter_accepts(bool choice_focused) {
    // If the mouse was used last, no item shows the keyboard focus, and Enter does not press any.
    return enter_pressed() && !ImGui::GetIO().WantTextInput &&
           (choice_focused || !ImGui::GetCurrentContext()->NavCursorVisible);
}

} // namespace app
