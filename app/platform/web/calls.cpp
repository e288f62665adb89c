// The functions that the page's script (page.js) calls. `page` is the result of raftarium_open.
#include <emscripten.h>
#include <imgui.h>
#include <imgui_internal.h>

#include <array>
#include <span>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/platform/web/browser_input.h"
#include "app/platform/web/fields.h"
#include "app/platform/web/page.h"
#include "app/platform/web/script.h"
#include "app/play/ui/run_screen.h"
#include "app/system/file_system.h"
#include "raft/sim/logs.h"
#include "third_party/fonts/fonts.h"

using app::Page;

namespace {

const app::PlayState& play_of(Page* page) {
    return app::play_state(page->program().workspace());
}

void show_error(Page* page, app::Notice notice) {
    page->program().apply(app::ShowNotice{std::move(notice)});
    page->wake();
}

} // namespace

extern "C" {

// `link` is the part of the page's address from the '#' on; it may be empty. If the link cannot be opened, passes the
// error to the script and returns null.
EMSCRIPTEN_KEEPALIVE Page* raftarium_open(const char* link, const char* run_before_reload, bool dark,
                                          bool reduced_motion, bool in_frame) {
    app::StartupRequest request;
    if (*link != 0) request.file = link;
    request.run_before_reload = run_before_reload;
    request.is_embedded = in_frame;
    request.prefers_dark = dark;
    request.prefers_reduced_motion = reduced_motion;
    auto opened = Page::open(request);
    if (const auto* error = std::get_if<std::string>(&opened)) {
        app::script::show_fatal_error(*error);
        return nullptr;
    }
    return std::get<std::unique_ptr<Page>>(std::move(opened)).release();
}

EMSCRIPTEN_KEEPALIVE double raftarium_frame(Page* page, double now, int width, int height, float scale) {
    return page->frame(now, width, height, scale);
}

// `x` and `y` in pixels of the canvas.
EMSCRIPTEN_KEEPALIVE void raftarium_pointer(Page* page, float x, float y, bool touch) {
    ImGui::GetIO().AddMouseSourceEvent(touch ? ImGuiMouseSource_TouchScreen : ImGuiMouseSource_Mouse);
    ImGui::GetIO().AddMousePosEvent(x, y);
    page->wake();
}

EMSCRIPTEN_KEEPALIVE bool raftarium_menu_open(Page* page) {
    return page->program().overlays().menu_open;
}

EMSCRIPTEN_KEEPALIVE void raftarium_close_menus(Page* page) {
    ImGui::ClosePopupsExceptModals();
    page->wake();
}

// Returns whether Escape would close or cancel anything.
EMSCRIPTEN_KEEPALIVE bool raftarium_closes(Page* page) {
    const app::ViewState& view_state = play_of(page).view_state;
    const app::Overlays& overlays = page->program().overlays();
    const bool has_overlay =
        overlays.dialog != app::Dialog::None || overlays.menu_open || play_of(page).run->layout().panels.is_revealed;
    const bool has_focus = view_state.keyboard_focus || ImGui::GetIO().WantTextInput;
    const bool has_selection = view_state.selected || view_state.zoomed_node || view_state.compared_branch;
    const bool can_leave_page = page->program().is_on_page() && page->program().can_go_back();
    return has_overlay || has_focus || has_selection || can_leave_page || page->program().is_lecturing();
}

// Returns whether F5 must not reload the page, because clickers send it.
EMSCRIPTEN_KEEPALIVE bool raftarium_is_lecturing(Page* page) {
    return page->program().is_lecturing();
}

// Returns whether a long job is running, which may still have to read a file of the user.
EMSCRIPTEN_KEEPALIVE bool raftarium_is_working(Page* page) {
    return page->program().is_working();
}

// Returns whether the screen should stay awake.
EMSCRIPTEN_KEEPALIVE bool raftarium_is_presenting(Page* page) {
    return page->program().settings().presenting;
}

// Called when a touch that began at (x, y) has moved; see scroll_by_touch.
EMSCRIPTEN_KEEPALIVE bool raftarium_scroll(Page* page, float x, float y, bool is_vertical, float delta) {
    page->wake();
    return app::scroll_by_touch({x, y}, is_vertical, delta);
}

// Sets whether the device is mainly used by touch.
EMSCRIPTEN_KEEPALIVE void raftarium_fingers(Page* page, bool touch) {
    page->set_pointing_device(touch ? app::PointingDevice::Touch : app::PointingDevice::Mouse);
    page->wake();
}

EMSCRIPTEN_KEEPALIVE void raftarium_button(Page* page, int button, bool down) {
    ImGui::GetIO().AddMouseButtonEvent(button, down);
    page->wake();
}

// `is_pinch` is true for a pinch gesture, which is passed on as Ctrl and the wheel.
EMSCRIPTEN_KEEPALIVE void raftarium_wheel(Page* page, float x, float y, bool is_pinch) {
    ImGuiIO& io = ImGui::GetIO();
    if (is_pinch) io.AddKeyEvent(ImGuiMod_Ctrl, true);
    io.AddMouseWheelEvent(x, y);
    if (is_pinch) io.AddKeyEvent(ImGuiMod_Ctrl, false);
    page->wake();
}

// Returns whether the program, rather than the embedding page, handles the wheel or a vertical swipe at (x, y).
EMSCRIPTEN_KEEPALIVE bool raftarium_uses_movement(Page* page, float x, float y, float delta_y) {
    // A touch that begins on the value of the request box drags that value instead of scrolling the page.
    if (delta_y == 0 && play_of(page).run->memory().value.rect.contains({x, y})) return true;
    const bool has_line_tool = play_of(page).view_state.line_tool != app::LineTool::None;
    return has_line_tool || play_of(page).run->memory().is_dragging() || app::consumes_scroll({x, y}, delta_y);
}

// Returns what the stage shows and where, as JSON, for tests that cannot look into a canvas. `scale` is the number of
// canvas pixels per CSS pixel. The text is valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* raftarium_stage(Page* page, float scale) {
    using Json = nlohmann::json;
    const app::FrameMemory& memory = play_of(page).run->memory();
    const auto on_page = [&](render::Point at) { return Json::array({at.x / scale, at.y / scale}); };
    const auto on_stage = [&](render::Point at) { return on_page(at + memory.stage_corner); };
    Json stage;
    stage["value"] = on_page(memory.value.rect.center());
    stage["heal"] = memory.stage.heal_button.width > 0 ? on_stage(memory.stage.heal_button.center()) : Json();
    stage["struck"] = Json::array();
    for (const render::Rect& rect : memory.stage.struck)
        stage["struck"].push_back(on_stage(rect.center()));
    for (const sim::Server& server : play_of(page).run->document().session().world().servers) {
        Json node;
        if (const render::HitArea* disc = app::disc_of(memory.stage, server.node.id)) node["at"] = on_stage(disc->a);
        node["leads"] = server.up && server.node.role == raft::Role::Leader;
        node["value"] = server.node.machine.value;
        node["last_index"] = sim::log_of(server).last_index();
        stage["nodes"].push_back(std::move(node));
    }
    static std::string text;
    text = stage.dump();
    return text.c_str();
}

// Returns whether Tab currently moves between the program's controls.
EMSCRIPTEN_KEEPALIVE bool raftarium_uses_tab(Page* page) {
    const app::ViewState& view_state = play_of(page).view_state;
    const app::Overlays& overlays = page->program().overlays();
    return overlays.dialog != app::Dialog::None || overlays.menu_open || view_state.keyboard_focus ||
           page->program().is_on_page() || ImGui::GetIO().WantTextInput;
}

// Called when the system changes between light and dark. The program follows; the user may change it back.
EMSCRIPTEN_KEEPALIVE void raftarium_system_theme(Page* page, bool dark) {
    page->program().follow_system_theme(dark);
    page->wake();
}

EMSCRIPTEN_KEEPALIVE void raftarium_key(Page* page, const char* code, bool down, int modifiers) {
    // The page's script sets these bits in `modifiers`.
    constexpr int kCtrlBit = 1;
    constexpr int kShiftBit = 2;
    constexpr int kAltBit = 4;
    ImGuiIO& io = ImGui::GetIO();
    io.AddKeyEvent(ImGuiMod_Ctrl, (modifiers & kCtrlBit) != 0);
    io.AddKeyEvent(ImGuiMod_Shift, (modifiers & kShiftBit) != 0);
    io.AddKeyEvent(ImGuiMod_Alt, (modifiers & kAltBit) != 0);
    if (const ImGuiKey key = app::key_of(code); key != ImGuiKey_None) io.AddKeyEvent(key, down);
    page->wake();
}

EMSCRIPTEN_KEEPALIVE void raftarium_text(Page* page, const char* text) {
    ImGui::GetIO().AddInputCharactersUTF8(text);
    page->wake();
}

// Called when the user acts on an element of mirror.js. `kind` is an AccessibleRequest::Kind.
EMSCRIPTEN_KEEPALIVE void raftarium_request(Page* page, int kind, ImGuiID key, const char* text) {
    page->program().accessibility().request({static_cast<app::AccessibleRequest::Kind>(kind), key, text});
    page->wake();
}

// Called when the caret of the active field is out of view. It is between `top` and `bottom`.
EMSCRIPTEN_KEEPALIVE void raftarium_reveal(Page* page, float x, float top, float bottom) {
    app::reveal_in_active_field({x, top, x, bottom});
    page->wake();
}

// Pastes the text as if the user had copied it and pressed Ctrl V.
EMSCRIPTEN_KEEPALIVE void raftarium_paste(Page* page, const char* text) {
    app::script::set_pasted_text(text);
    ImGuiIO& io = ImGui::GetIO();
    for (const bool down : {true, false}) {
        io.AddKeyEvent(ImGuiMod_Ctrl, down);
        io.AddKeyEvent(ImGuiKey_V, down);
    }
    page->wake();
}

// Opens the text that the page has read from the clipboard.
EMSCRIPTEN_KEEPALIVE void raftarium_open_copied(Page* page, const char* text) {
    app::script::set_pasted_text(text);
    page->program().apply(app::Paste{});
    page->wake();
}

// Called when the page has fetched the Chinese fonts. The arguments are paths in the program's file system.
EMSCRIPTEN_KEEPALIVE void raftarium_chinese_fonts(Page* page, const char* regular, const char* bold) {
    static std::array<std::string, 2> font_data; // the fonts point into them
    const std::array paths{regular, bold};
    for (std::size_t i = 0; i < font_data.size(); ++i) {
        auto contents = app::read_whole_file(paths[i]);
        if (auto* bytes = std::get_if<std::string>(&contents)) font_data[i] = std::move(*bytes);
    }
    fonts::provide(fonts::Face::CjkRegular, std::as_bytes(std::span(font_data[0])));
    fonts::provide(fonts::Face::CjkBold, std::as_bytes(std::span(font_data[1])));
    page->reload_fonts();
}

EMSCRIPTEN_KEEPALIVE void raftarium_focus(Page* page, bool focused) {
    ImGui::GetIO().AddFocusEvent(focused);
    page->wake();
}

EMSCRIPTEN_KEEPALIVE void raftarium_redraw(Page* page) {
    page->wake();
}

EMSCRIPTEN_KEEPALIVE void raftarium_context_restored(Page* page) {
    page->on_context_restored();
}

// Called when the page's address has changed to another link.
EMSCRIPTEN_KEEPALIVE void raftarium_go(Page* page, const char* link, int visit) {
    page->go(link, visit);
}

// Called when another tab has changed a file, and when the browser begins or ceases to store the program's files.
EMSCRIPTEN_KEEPALIVE void raftarium_storage_changed(Page* page, bool is_failing) {
    page->program().storage().set_is_volatile(is_failing);
    const app::Workspace& workspace = page->program().workspace();
    if (const auto problem = app::play_state(workspace).autosave.restore_if_overwritten(app::last_session(workspace)))
        show_error(page, app::error_notice("error.recording", problem->message));
    page->wake();
}

// See SharedFile::merge_texts. Returns an empty text for any other file. The text is valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* raftarium_merge(Page* page, const char* path, const char* base, const char* own,
                                                 const char* stored) {
    static std::string merged;
    const app::SharedFile* file = page->program().storage().find(path);
    merged = file != nullptr ? file->merge_texts(base, own, stored) : "";
    return merged.c_str();
}

// See app::run_for_reload. The text is empty on other screens than Play, and is valid until the next call.
EMSCRIPTEN_KEEPALIVE const char* raftarium_run_for_reload(Page* page) {
    static std::string run;
    run = page->program().address() == "place=play" ? app::run_for_reload(page->program().workspace()) : "";
    return run.c_str();
}

// Returns whether leaving the page would lose work: what a feature never stores, or what the screen asks the user to
// save because it cannot be stored.
EMSCRIPTEN_KEEPALIVE bool raftarium_has_unstored_work(Page* page) {
    const app::Workspace& workspace = page->program().workspace();
    for (const app::Feature& feature : workspace.features) {
        if (feature.has_work_in_memory != nullptr && feature.has_work_in_memory(workspace)) return true;
    }
    const auto warning = app::storage_warning_of(page->program().screen());
    return page->program().storage().is_failing() && warning && warning->save;
}

// Called when the user has done something that the browser cannot store.
EMSCRIPTEN_KEEPALIVE void raftarium_not_kept(Page* page) {
    if (app::storage_warning_of(page->program().screen())) return;
    show_error(page, {.is_error = true, .key = "error.browser_keeps_nothing", .values = {}});
}

// Called when the browser cannot write to the clipboard.
EMSCRIPTEN_KEEPALIVE void raftarium_not_copied(Page* page) {
    show_error(page, {.is_error = true, .key = "error.browser_copies_nothing", .values = {}});
}

// Called when the browser cannot read the file `name`.
EMSCRIPTEN_KEEPALIVE void raftarium_not_read(Page* page, const char* name) {
    show_error(page, {.is_error = true, .key = "error.browser_cannot_read", .values = {{"name", name}}});
}

EMSCRIPTEN_KEEPALIVE void raftarium_share_run(Page* page) {
    page->program().apply(app::ShareView{});
}

EMSCRIPTEN_KEEPALIVE void raftarium_blank_page_fetched(Page* page) {
    page->program().apply(app::BlankPageFetched{});
    page->wake();
}

// The answer to a file dialog; an empty path means cancelled.
EMSCRIPTEN_KEEPALIVE void raftarium_answer(Page* page, const char* path) {
    using Answer = app::FileDialogAnswer::Answer;
    const std::string chosen(path);
    page->program().apply(
        app::FileDialogAnswer{.answer = chosen.empty() ? Answer::Cancelled : Answer::Chosen, .path = chosen});
    page->wake();
}

// `lines` has a path on each line.
EMSCRIPTEN_KEEPALIVE void raftarium_drop(Page* page, const char* lines) {
    app::OpenDropped dropped{{""}};
    for (const char c : std::string_view(lines)) {
        if (c == '\n') {
            dropped.paths.emplace_back();
        } else {
            dropped.paths.back() += c;
        }
    }
    page->program().apply(dropped);
    page->wake();
}

} // extern "C"
