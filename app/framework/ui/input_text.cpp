#include "app/framework/ui/input_text.h"

#include <imgui_stdlib.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>
#include <utility>

#include "app/framework/ui/node_collector.h"
#include "raft/core/utf8.h"

namespace app {
namespace {

// The arguments of ImGui::InputText and its relatives.
struct InputTextCall {
    const char* label = nullptr;
    const char* hint = nullptr;
    std::string* text = nullptr;
    ImVec2 size = {};
    ImGuiInputTextFlags flags = 0;
    ImGuiInputTextCallback callback = nullptr;
    void* user_data = nullptr;
    std::optional<std::string> replacement = {}; // of the whole text, by a request

    bool has(ImGuiInputTextFlags flag) const { return (flags & flag) != 0; }
};

// Returns the character that the field takes in place of this one, or 0 for none.
char32_t accepted_character(const InputTextCall& call, char32_t code) {
    // Word processors write a line break as a vertical tab, and a page break as a form feed.
    if (code == U'\r' || code == U'\v' || code == U'\f') code = U'\n';
    const bool is_separator = code == U'\n' || code == U'\t';
    if (code < U' ' && !is_separator) return 0;
    if (is_separator && !call.has(ImGuiInputTextFlags_Multiline)) code = U' ';
    if (call.has(ImGuiInputTextFlags_CharsDecimal)) {
        if (code >= U'０' && code <= U'９') code = code - U'０' + U'0';
        if (std::u32string_view(U"0123456789.+-*/").find(code) == std::u32string_view::npos) return 0;
    }
    if (!call.has(ImGuiInputTextFlags_CallbackCharFilter)) return code;
    ImGuiInputTextCallbackData filter;
    filter.Ctx = ImGui::GetCurrentContext();
    filter.EventFlag = ImGuiInputTextFlags_CallbackCharFilter;
    filter.EventChar = code;
    filter.Flags = call.flags;
    filter.UserData = call.user_data;
    return call.callback(&filter) == 0 ? filter.EventChar : 0;
}

// Dear ImGui would drop tabs and some kinds of line break, which joins the words around them.
std::string accepted_text(const InputTextCall& call, std::string_view text) {
    // A spreadsheet ends even a single cell with a line break.
    if (!call.has(ImGuiInputTextFlags_Multiline)) text = text.substr(0, text.find_last_not_of("\r\n") + 1);
    std::string accepted;
    while (!text.empty()) {
        if (text.starts_with("\r\n")) text.remove_prefix(1);
        const auto [code, bytes] = raft::first_character(text);
        if (const char32_t taken = accepted_character(call, code)) raft::append_character(accepted, taken);
        text.remove_prefix(bytes);
    }
    return accepted;
}

// While it exists, Dear ImGui finds this text on the clipboard.
class ClipboardOverride {
  public:
    explicit ClipboardOverride(std::string text) : text_(std::move(text)) {
        platform_.Platform_ClipboardUserData = &text_;
        platform_.Platform_GetClipboardTextFn = [](ImGuiContext* context) {
            return static_cast<std::string*>(context->PlatformIO.Platform_ClipboardUserData)->c_str();
        };
    }
    ClipboardOverride(const ClipboardOverride&) = delete;
    ClipboardOverride& operator=(const ClipboardOverride&) = delete;
    ~ClipboardOverride() {
        platform_.Platform_ClipboardUserData = user_data_;
        platform_.Platform_GetClipboardTextFn = get_text_;
    }

  private:
    std::string text_;
    ImGuiPlatformIO& platform_ = ImGui::GetPlatformIO();
    void* user_data_ = platform_.Platform_ClipboardUserData;
    const char* (*get_text_)(ImGuiContext*) = platform_.Platform_GetClipboardTextFn;
};

int on_input_text_event(ImGuiInputTextCallbackData* event) {
    InputTextCall& call = *static_cast<InputTextCall*>(event->UserData);
    if (event->EventFlag == ImGuiInputTextFlags_CallbackResize) {
        call.text->resize(static_cast<std::size_t>(event->BufTextLen));
        event->Buf = call.text->data();
        return 0;
    }
    // A frame has at most one event that may change the text.
    if (call.replacement && event->EventFlag != ImGuiInputTextFlags_CallbackCharFilter) {
        event->DeleteChars(0, event->BufTextLen);
        event->InsertChars(0, call.replacement->data(), call.replacement->data() + call.replacement->size());
    }
    event->UserData = call.user_data;
    return call.has(event->EventFlag) ? call.callback(event) : 0;
}

bool is_paste_pressed() {
    return ImGui::IsKeyChordPressed(ImGuiMod_Ctrl | ImGuiKey_V, ImGuiInputFlags_Repeat) ||
           ImGui::IsKeyChordPressed(ImGuiMod_Shift | ImGuiKey_Insert, ImGuiInputFlags_Repeat);
}

// Escape only leaves a field of several lines. Dear ImGui would take back all that was typed since it became active.
void keep_text_on_escape(ImGuiID id, const std::string& text) {
    ImGuiInputTextState* state = ImGui::GetInputTextState(id);
    if (state == nullptr || !ImGui::IsKeyPressed(ImGuiKey_Escape)) return;
    state->TextToRevertTo.resize(static_cast<int>(text.size()) + 1);
    std::copy_n(text.c_str(), text.size() + 1, state->TextToRevertTo.Data);
}

bool edit_with_imgui(InputTextCall& call, ImGuiID id) {
    ImGuiInputTextFlags flags = call.flags | ImGuiInputTextFlags_CallbackResize;
    NodeCollector* const collector = NodeCollector::current();
    std::optional<ClipboardOverride> clipboard;
    if (ImGui::GetActiveID() == id && !call.has(ImGuiInputTextFlags_ReadOnly)) {
        if (collector != nullptr && collector->requested_text) {
            call.replacement = accepted_text(call, *collector->requested_text);
            flags |= ImGuiInputTextFlags_CallbackAlways;
        }
        if (is_paste_pressed()) {
            const char* const pasted = ImGui::GetClipboardText();
            clipboard.emplace(accepted_text(call, pasted != nullptr ? pasted : ""));
            flags |= ImGuiInputTextFlags_AllowTabInput;
        }
        if (call.has(ImGuiInputTextFlags_Multiline)) keep_text_on_escape(id, *call.text);
    }
    const bool result =
        ImGui::InputTextEx(call.label, call.hint, call.text->data(), static_cast<int>(call.text->capacity()) + 1,
                           call.size, flags, on_input_text_event, &call);
    // Dear ImGui forgets the id of a field of several lines that is scrolled out of view. Its description needs it.
    if (ImGui::GetItemID() == 0) ImGui::GetCurrentContext()->LastItemData.ID = id;
    // A field that allows tabs has also asked for the Tab key of the next frame, which must move the focus instead.
    if (clipboard) ImGui::GetShortcutRoutingData(ImGuiKey_Tab)->RoutingNext = ImGuiKeyOwner_NoOwner;
    if (NodeCollector::Entry* entry = collector != nullptr ? collector->find(id) : nullptr)
        entry->is_secret = call.has(ImGuiInputTextFlags_Password);
    return result;
}

bool is_under_other_window(ImGuiWindow* window, const ImRect& rect) {
    return std::ranges::any_of(ImGui::GetCurrentContext()->Windows, [&](ImGuiWindow* other) {
        const bool takes_pointer =
            other->WasActive && !other->Hidden && (other->Flags & ImGuiWindowFlags_NoMouseInputs) == 0;
        return takes_pointer && other->RootWindow != window->RootWindow && other->OuterRectClipped.Overlaps(rect) &&
               ImGui::IsWindowAbove(other->RootWindow, window->RootWindow);
    });
}

// Dear ImGui still owns the focus, the text, and the keys that leave the field, so callers notice no difference.
bool edit_natively(InputTextCall& call, ImGuiID id, std::vector<NativeField>& fields) {
    constexpr std::array kColorsOfContent{
        ImGuiCol_Text,          ImGuiCol_TextDisabled,         ImGuiCol_TextSelectedBg,     ImGuiCol_InputTextCursor,
        ImGuiCol_ScrollbarGrab, ImGuiCol_ScrollbarGrabHovered, ImGuiCol_ScrollbarGrabActive};
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    ImGuiWindow* const window = ImGui::GetCurrentWindow();
    const ImGuiLastItemData item_before = imgui.LastItemData;
    const int child_count = window->DC.ChildWindows.Size;
    NativeField field;
    field.is_blank = imgui.ActiveId == id;
    if (field.is_blank) {
        for (const ImGuiCol color : kColorsOfContent)
            ImGui::PushStyleColor(color, IM_COL32_BLACK_TRANS);
    }
    const bool result = edit_with_imgui(call, id);
    if (field.is_blank) ImGui::PopStyleColor(static_cast<int>(kColorsOfContent.size()));

    field.id = id;
    field.text = *call.text;
    field.hint = call.hint != nullptr ? call.hint : "";
    field.flags = call.flags;
    field.takes_only_digits = accepted_character(call, U'a') == 0;
    field.rect = imgui.LastItemData.Rect;
    field.clip = window->ClipRect;
    field.padding = imgui.Style.FramePadding;
    if (window->DC.ChildWindows.Size > child_count) field.scroll_y = window->DC.ChildWindows.back()->Scroll.y;
    field.font = ImGui::GetFont();
    field.line_height = ImGui::GetTextLineHeight();
    field.text_color = ImGui::GetColorU32(ImGuiCol_Text);
    field.hint_color = ImGui::GetColorU32(ImGuiCol_TextDisabled);
    field.selection_color = ImGui::GetColorU32(ImGuiCol_TextSelectedBg);
    // Of two items in one place, the earlier one gets the pointer.
    const bool is_under_item = item_before.ID != 0 && item_before.Rect.Contains(field.rect.GetCenter());
    const bool is_enabled = (imgui.CurrentItemFlags & ImGuiItemFlags_Disabled) == 0;
    field.takes_pointer = is_enabled && !is_under_item && ImGui::IsWindowContentHoverable(window) &&
                          !is_under_other_window(window, field.rect);
    if (const ImGuiInputTextState* state = ImGui::GetInputTextState(id); state != nullptr && imgui.ActiveId == id) {
        field.is_active = true;
        field.selection_start = state->HasSelection() ? state->GetSelectionStart() : state->GetCursorPos();
        field.selection_end = state->HasSelection() ? state->GetSelectionEnd() : state->GetCursorPos();
    }
    fields.push_back(std::move(field));
    return result;
}

bool input_text(InputTextCall call) {
    if (ImGui::GetCurrentWindowRead()->SkipItems) return false;
    const ImGuiID id = ImGui::GetID(call.label);
    NativeFields* const native = NativeFields::current();
    return native != nullptr ? edit_natively(call, id, native->fields) : edit_with_imgui(call, id);
}

} // namespace

NativeFields* NativeFields::current() {
    for (ItemObserver* observer = innermost(); observer != nullptr; observer = observer->outer()) {
        if (auto* native = dynamic_cast<NativeFields*>(observer)) return native;
    }
    return nullptr;
}

} // namespace app

bool ImGui::InputText(const char* label, std::string* str, ImGuiInputTextFlags flags, ImGuiInputTextCallback callback,
                      void* user_data) {
    return InputTextWithHint(label, nullptr, str, flags, callback, user_data);
}

bool ImGui::InputTextWithHint(const char* label, const char* hint, std::string* str, ImGuiInputTextFlags flags,
                              ImGuiInputTextCallback callback, void* user_data) {
    return app::input_text({label, hint, str, {}, flags, callback, user_data});
}

bool ImGui::InputTextMultiline(const char* label, std::string* str, const ImVec2& size, ImGuiInputTextFlags flags,
                               ImGuiInputTextCallback callback, void* user_data) {
    return app::input_text({label, nullptr, str, size, flags | ImGuiInputTextFlags_Multiline, callback, user_data});
}
