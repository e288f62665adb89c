#include "app/platform/web/script.h"

#include <emscripten.h>
#include <imgui_internal.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include "app/system/os/system.h"

#pragma clang diagnostic ignored "-Wextra-semi" // the macro EM_JS ends with a semicolon of its own

// Module.page is the object `services` of page.js, set before the program starts. NOLINTBEGIN: this is JavaScript.
EM_JS(void, raftarium_copy, (const char* text), { Module.page.copy(UTF8ToString(text)); });
EM_JS(void, raftarium_read_clipboard, (), { Module.page.openCopied(); });
EM_JS(void, raftarium_fetch_blank_page, (), { Module.page.fetchBlankPage(); });
EM_JS(void, raftarium_persist, (), { Module.page.persist(); });
EM_JS(int, raftarium_context_losses, (), { return Module.page.contextLosses(); });
EM_JS(bool, raftarium_has_full_screen, (), { return Boolean(document.fullscreenEnabled); });
EM_JS(bool, raftarium_has_reading_pages, (), { return Module.page.hasReadingPages(); });
EM_JS(void, raftarium_full_screen, (), { Module.page.fullScreen(); });
EM_JS(void, raftarium_open_address, (const char* address), { Module.page.openAddress(UTF8ToString(address)); });
EM_JS(void, raftarium_complain, (const char* what), { Module.page.complain(UTF8ToString(what)); });
EM_JS(void, raftarium_ask, (bool opens, const char* path), { Module.page.ask(opens, UTF8ToString(path)); });
EM_JS(void, raftarium_share, (const char* parameters, const char* run),
      { Module.page.share(UTF8ToString(parameters), UTF8ToString(run)); });
EM_JS(char*, raftarium_unpacked, (const char* packed), {
    const text = Module.page.unpacked.get(UTF8ToString(packed));
    Module.page.unpacked.delete(UTF8ToString(packed));
    if (!text) return 0;
    const size = lengthBytesUTF8(text) + 1;
    const copy = _malloc(size);
    stringToUTF8(text, copy, size);
    return copy;
});
EM_JS(int, raftarium_decode, (const char* bytes, int size, int code_page, char* out, int capacity), {
    const text = Module.page.decode(HEAPU8.slice(bytes, bytes + size), code_page);
    return text ? stringToUTF8(text, out, capacity) : 0;
});
EM_JS(void, raftarium_announce, (const char* status, const char* notice),
      { Module.page.announce(UTF8ToString(status), UTF8ToString(notice)); });
EM_JS(void, raftarium_announce_focus, (const char* text), { Module.page.announceFocus(UTF8ToString(text)); });
EM_JS(void, raftarium_set_location, (const char* parameters, int visit),
      { Module.page.setLocation(UTF8ToString(parameters), visit); });
EM_JS(void, raftarium_show, (int cursor, const char* title, const char* language),
      { Module.page.show(cursor, UTF8ToString(title), UTF8ToString(language)); });
// NOLINTEND

namespace app::script {

namespace {

// Whether the page has passed a text that open_copied() has not seen yet.
bool has_pasted_text = false;

void set_clipboard(ImGuiContext& context, std::string_view text) {
    ImVector<char>& buffer = context.ClipboardHandlerData;
    buffer.resize(static_cast<int>(text.size()) + 1);
    std::ranges::copy(text, buffer.begin());
    buffer.back() = '\0';
}

} // namespace

void set_pasted_text(std::string_view text) {
    set_clipboard(*ImGui::GetCurrentContext(), text);
    has_pasted_text = true;
}

bool open_copied() {
    if (has_pasted_text) {
        has_pasted_text = false;
        return false;
    }
    raftarium_read_clipboard();
    return true;
}

void connect_clipboard() {
    ImGuiPlatformIO& platform = ImGui::GetPlatformIO();
    platform.Platform_SetClipboardTextFn = [](ImGuiContext* context, const char* text) {
        set_clipboard(*context, text);
        raftarium_copy(text);
    };
    platform.Platform_GetClipboardTextFn = [](ImGuiContext* context) -> const char* {
        has_pasted_text = false;
        return context->ClipboardHandlerData.empty() ? "" : context->ClipboardHandlerData.Data;
    };
}

void request_persistent_storage() {
    raftarium_persist();
}

ContextWatch::ContextWatch() : losses_(raftarium_context_losses()) {}

std::optional<std::string> ContextWatch::error() const {
    if (raftarium_context_losses() == losses_) return std::nullopt;
    return "the browser has reset its graphics, expected them to last; try again";
}

bool has_full_screen() {
    return raftarium_has_full_screen();
}

bool has_reading_pages() {
    return raftarium_has_reading_pages();
}

void toggle_full_screen() {
    raftarium_full_screen();
}

void open_address(const std::string& address) {
    raftarium_open_address(address.c_str());
}

void show_fatal_error(const std::string& message) {
    raftarium_complain(message.c_str());
}

bool open_file_dialog(const FileDialogRequest& request) {
    if (request.dialog != Dialog::None) raftarium_ask(request.dialog == Dialog::Open, request.path.c_str());
    return true;
}

void fetch_blank_page() {
    raftarium_fetch_blank_page();
}

void share(const ShareLink& link) {
    raftarium_share(link_parameters(link).c_str(), link.run.c_str());
}

std::optional<std::string> unpacked(const std::string& packed) {
    const std::unique_ptr<char, decltype(&std::free)> text(raftarium_unpacked(packed.c_str()), &std::free);
    return text == nullptr ? std::nullopt : std::optional<std::string>(text.get());
}

void announce(const std::string& status, const std::string& notice) {
    raftarium_announce(status.c_str(), notice.c_str());
}

void announce_focus(const std::string& text) {
    raftarium_announce_focus(text.c_str());
}

void set_location(const std::string& parameters, int visit) {
    raftarium_set_location(parameters.c_str(), visit);
}

void update_page(int cursor, const std::string& title, const std::string& language) {
    raftarium_show(cursor, title.c_str(), language.c_str());
}

} // namespace app::script

std::optional<std::string> app::os::from_code_page(std::string bytes, int code_page) {
    constexpr std::size_t kMaxUtf8BytesPerByte = 3;
    std::string text(kMaxUtf8BytesPerByte * bytes.size() + 1, '\0');
    const int size = raftarium_decode(bytes.data(), static_cast<int>(bytes.size()), code_page, text.data(),
                                      static_cast<int>(text.size()));
    if (size == 0 && !bytes.empty()) return std::nullopt;
    text.resize(static_cast<std::size_t>(size));
    return text;
}
