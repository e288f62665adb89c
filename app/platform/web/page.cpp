#include "app/platform/web/page.h"

#include <imgui.h>
#include <limits>

#include <algorithm>
#include <utility>

#include "app/platform/pixels.h"
#include "app/platform/web/browser_film_writer.h"
#include "app/platform/web/browser_glyphs.h"
#include "app/platform/web/fields.h"
#include "app/platform/web/script.h"
#include "app/play/ui/run_screen.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

// Frames to draw after the last event or change, because Dear ImGui needs several until its layout is stable.
constexpr int kFramesToSettle = 6;
// The longest sleep, in seconds. Even if nothing moves, the page draws occasionally.
constexpr double kMaxSleep = 60;
// The maximum number of frames that are computed without painting while input is pending.
constexpr int kMaxUnpaintedFrames = 8;
// While the picture moves, the elements for screen readers follow it at this interval, in seconds.
constexpr double kMirrorInterval = 0.25;

// The name of a slider or a list says little without its value. The state of a switch is part of the text, so that a
// change of it is announced too.
std::string spoken_name(const AccessibleNode& control, const render::Catalog& catalog) {
    if (control.is_on.has_value())
        return control.name + ", " +
               std::string(catalog.get(*control.is_on ? "spoken.selected" : "spoken.not_selected"));
    return control.value.empty() || control.is_field() ? control.name : control.name + ": " + control.value;
}

std::variant<PictureBytes, std::string> paint_picture_in_page(std::span<const render::Scene> scenes, int width,
                                                              int height, render::Color background) {
    const script::ContextWatch context;
    auto picture = paint_picture(scenes, width, height, background);
    if (auto error = context.error()) return std::move(*error);
    return picture;
}

} // namespace

std::variant<std::unique_ptr<Page>, std::string> Page::open(const StartupRequest& request) {
    auto prepared = prepare_startup(request);
    if (auto* error = std::get_if<std::string>(&prepared)) return std::move(*error);
    auto& startup = std::get<Startup>(prepared);
    startup.platform.paint_png = paint_picture_in_page;
    startup.platform.film_writer_factory = film_in_page;
    startup.platform.film_kinds = film_kinds_in_page;
    startup.platform.open_desktop_dialog = script::open_file_dialog;
    startup.platform.share = script::share;
    startup.platform.open_clipboard = script::open_copied;
    startup.platform.fetch_blank_page = script::fetch_blank_page;
    startup.may_resume = false; // a closed tab looks like a crash, and a reload has the address
    startup.platform.downloads_files = true;
    startup.platform.has_full_screen = script::has_full_screen();
    startup.platform.has_reading_pages = script::has_reading_pages();
    return std::unique_ptr<Page>(new Page(std::move(startup)));
}

Page::Page(Startup startup) : program_(std::move(startup)) {
    ImGui::CreateContext();
    ImGuiIO& io = ImGui::GetIO();
    io.IniFilename = nullptr;
    io.BackendFlags |= ImGuiBackendFlags_HasMouseCursors;
    reload_fonts();
    renderer_ = std::make_unique<Renderer>(preferred_redraw());
    script::connect_clipboard();
    wake();
}

Page::~Page() {
    renderer_.reset();
    ImGui::DestroyContext();
}

void Page::wake() {
    frames_left_ = kFramesToSettle;
}

void Page::reload_fonts() {
    ImGui::GetIO().Fonts->Clear();
    fonts_ = load_fonts();
    add_browser_glyphs(fonts_);
    share_fonts_with_fields();
    wake();
}

void Page::on_context_restored() {
    renderer_->recreate_device_objects();
    wake();
}

// Passes on to the script what changes outside the canvas: the cursor, the title, texts for screen readers, the
// address.
void Page::update_page() {
    mirror_.update(program_.accessibility());
    if (!mirror_.is_complete()) wake();
    script::update_page(ImGui::GetMouseCursor(), program_.window_title(), program_.settings().language);
    show_fields(fields_, fonts_, !program_.has_pending_input());
    const std::optional<Notice>& notice = program_.overlays().notice;
    ScreenReaderText text{program_.screen_reader_text(), notice ? text_of(*notice, program_.catalog()) : std::string()};
    if (text != screen_reader_text_) script::announce(text.status, text.notice);
    screen_reader_text_ = std::move(text);
    announce_focus();
    const auto* work = program_.screen().as<ShowsStoredWork>();
    if (work != nullptr && work->needs_persistent_storage() && !has_requested_storage_) {
        has_requested_storage_ = true;
        script::request_persistent_storage();
    }
    // A link that has opened a run stays in the address until the user changes that run.
    const Document& document = play_state(program_.workspace()).run->document();
    Location location{program_.address(), program_.visit(),
                      document.lesson() == nullptr ? document.session().version() : 0};
    if (location != location_) script::set_location(location.parameters, location.visit);
    location_ = std::move(location);
}

void Page::go(const std::string& link, int visit) {
    // A screen that is still on the stack has kept its state, so the link is opened only if the screen is gone or the
    // link names another step ("beat") of its lesson.
    const bool has_returned = program_.return_to(visit);
    const bool is_at_link = ("#" + program_.address()).starts_with(link + "&");
    const bool names_other_step = link.find("beat=") != std::string::npos && !is_at_link;
    if (!has_returned || names_other_step) program_.apply(OpenLink{link});
    location_ = {};
    wake();
}

// Tells screen readers about a change of the focus, the selection or the question.
void Page::announce_focus() {
    const ViewState& view_state = play_state(program_.workspace()).view_state;
    const render::Catalog& catalog = program_.catalog();
    const AccessibleNode* control = program_.accessibility().focused();
    Focus current{.target = view_state.keyboard_focus && view_state.hovered ? view_state.hovered : view_state.selected,
                  .question = view_state.tab == Tab::Why ? view_state.question : std::nullopt,
                  .control = control != nullptr ? spoken_name(*control, catalog) : std::string(),
                  .group = control != nullptr ? control->group_name : std::string(),
                  .typing = ImGui::GetIO().WantTextInput};
    // The answer to a question is computed at the beginning of the next frame.
    const bool has_new_question = current.question && current.question != focus_.question;
    if (has_new_question && !awaits_answer_) {
        awaits_answer_ = true;
        return;
    }
    awaits_answer_ = false;
    if (current == focus_) return;
    const bool control_changed =
        (current.control != focus_.control || current.group != focus_.group) && !current.control.empty();
    const bool started_typing = current.typing && !focus_.typing;
    // Typing ends a frame after Tab has left a field, which must not erase the name of the next control.
    const bool stopped_typing_on_control = !current.typing && focus_.typing && !current.control.empty();
    if (started_typing) {
        script::announce_focus(std::string(catalog.get("spoken.types")));
    } else if (control_changed || stopped_typing_on_control) {
        const bool enters_group = !current.group.empty() && current.group != focus_.group;
        script::announce_focus(enters_group ? current.control + ", " + current.group : current.control);
    } else {
        script::announce_focus(program_.screen_reader_focus());
    }
    focus_ = std::move(current);
}

void Page::run_program(double run_seconds) {
    NativeFields native;
    program_.frame(run_seconds);
    // The element of a field comes from the accessibility tree, and must be there before the user types.
    const auto state_of = [](const NativeField& field) { return std::pair(field.id, field.is_active); };
    if (!std::ranges::equal(native.fields, fields_, {}, state_of, state_of)) {
        program_.accessibility().refresh();
        wake();
    }
    fields_ = std::move(native.fields);
}

void Page::do_window_actions() {
    for (const WindowAction& action : program_.take_window_actions()) {
        std::visit(raft::Overloaded{[](ToggleFullScreen) { script::toggle_full_screen(); }, [](Quit) {},
                                    [](const OpenUrl& open) { script::open_address(open.url); }},
                   action);
    }
}

void Page::draw(double since_last, double run_seconds, int width, int height, float scale) {
    for (int unpainted = 0;; ++unpainted) {
        ImGuiIO& io = ImGui::GetIO();
        io.DisplaySize = {static_cast<float>(width), static_cast<float>(height)};
        io.DeltaTime = static_cast<float>(std::clamp(since_last, 0.0001, 60.0));
        renderer_->begin_frame();
        program_.prepare_frame(fonts_, scale, pointing_device_);
        // Even on a device with a mouse, the user may sometimes touch the screen. Small controls then also react to
        // nearby touches, and two taps may be further apart than two clicks.
        const bool touched = io.MouseSource == ImGuiMouseSource_TouchScreen;
        const float padding = touched ? 5 * scale : 0;
        ImGui::GetStyle().TouchExtraPadding = {padding, padding};
        io.MouseDoubleClickMaxDist = touched ? 20 * scale : 6;
        ImGui::NewFrame();
        run_program(run_seconds);
        do_window_actions();
        if (!program_.may_skip_painting() || unpainted == kMaxUnpaintedFrames) break;
        renderer_->skip_frame();
        since_last = run_seconds = 0;
    }
    ImGui::Render();
    renderer_->draw(*ImGui::GetDrawData(), program_.theme().background);
}

double Page::frame(double now, int width, int height, float scale) {
    if (width != width_ || height != height_ || scale != scale_) wake();
    width_ = width;
    height_ = height;
    scale_ = scale;
    const double since_last = last_frame_time_ == 0 ? 0 : now - last_frame_time_;
    double elapsed = since_last;
    last_frame_time_ = now;
    if (was_idle_) { // the run was paused, so this time does not advance it
        if (program_.idle(elapsed)) wake();
        elapsed = 0;
    }
    if (program_.seconds_until_change() <= 0 || program_.has_pending_input()) wake();
    if (frames_left_ > 0) {
        const bool is_last_before_rest = frames_left_ == 1;
        if (is_last_before_rest || now - last_refresh_time_ >= kMirrorInterval) {
            program_.accessibility().refresh();
            last_refresh_time_ = now;
        }
        draw(since_last, elapsed, width, height, scale);
        // A tab may close without warning, and its writes never wait for the disk.
        program_.flush_storage();
        --frames_left_;
        update_page();
    }
    const bool continues = frames_left_ > 0 || program_.has_pending_input();
    const double idle_seconds = continues ? 0 : std::min(program_.seconds_until_change(), kMaxSleep);
    was_idle_ = idle_seconds > 0;
    return idle_seconds;
}

} // namespace app
