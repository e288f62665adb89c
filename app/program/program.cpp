#include "app/program/program.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "app/framework/text/languages.h"
#include "app/framework/ui/focus_watch.h"
#include "app/play/ui/shared/shortcuts.h"
#include "app/system/os/system.h"

namespace app {

namespace {

// Limits the time step, so that the run does not jump ahead after a long pause such as system sleep.
constexpr double kMaxFrameSeconds = 0.1;
// While the user types, changes are stored at this interval, because each write waits for the disk.
constexpr double kMaxPendingWriteSeconds = 2;
constexpr float kMinTouchSize = 44; // smallest size of a touch target, in pixels of an ordinary screen: WCAG 2.2, 2.5.5

// Dear ImGui shows a tooltip after the mouse has rested on a control for a while.
double seconds_until_tooltip() {
    const ImGuiContext& imgui = *ImGui::GetCurrentContext();
    const bool pending = imgui.HoverItemDelayId != 0 && imgui.HoverItemDelayTimer < imgui.Style.HoverDelayNormal;
    return pending ? static_cast<double>(imgui.Style.HoverDelayNormal - imgui.HoverItemDelayTimer)
                   : std::numeric_limits<double>::infinity();
}

} // namespace

Program::Program(Startup startup)
    : languages_(std::move(startup.languages)),
      paint_png_(std::move(startup.paint_png)),
      film_writer_factory_(std::move(startup.film_writer_factory)),
      film_kinds_(std::move(startup.film_kinds)),
      show_desktop_dialog_(std::move(startup.open_desktop_dialog)),
      share_(std::move(startup.share)),
      open_clipboard_(std::move(startup.open_clipboard)),
      fetch_blank_page_(std::move(startup.fetch_blank_page)),
      downloads_files_(startup.downloads_files),
      has_full_screen_(startup.has_full_screen),
      has_reading_pages_(startup.has_reading_pages),
      is_embedded_(startup.is_embedded),
      settings_(startup.settings, startup.saved_settings.value_or(startup.settings), startup.folders.settings_file()),
      lessons_(startup.assets, startup.folders.progress_file()),
      recent_files_(startup.folders.recent_file()),
      workspace_{startup.assets, startup.folders, languages_, settings(), storage_,
                 lessons_,       course_,         features(), shared_,    overlays_},
      play_(shared_.emplace<PlayState>(workspace_, startup.offers_last_run)) {
    storage_.add_preferences(settings_);
    storage_.add_preferences(recent_files_);
    storage_.add(lessons_);
    storage_.set_is_volatile(startup.lacks_user_folder);
    play_.run = std::make_shared<RunScreen>(workspace_);
    view_state_.tab = settings().tab;
    play_.autosave.refresh_earlier(session());
    for (const Feature& feature : features()) {
        if (feature.set_up == nullptr) continue;
        if (auto notice = feature.set_up(workspace_)) startup.notice = std::move(notice);
    }
    course_.load(workspace_);
    open_first_screen(startup);
    if (const auto& problem = course_.problem())
        show_error(overlays_, "error.open", problem_line((workspace_.assets / "course.json").string(), *problem));
    if (startup.notice) show_notice(overlays_, std::move(*startup.notice));
}

void Program::open_first_screen(Startup& startup) {
    if (startup.page == "place=play") {
        open_play(startup.run_before_reload);
    } else if (!startup.page.empty()) {
        open_page(startup.page);
    } else if (startup.opening) {
        apply(*startup.opening);
    } else if (startup.lesson) {
        open_lesson(std::move(*startup.lesson), startup.file, {});
    } else {
        if (startup.at) startup.scenario.now.reset();
        open_run(startup.scenario, startup.file);
    }
    if (stack_.empty()) {
        startup.notice = overlays_.notice; // says why nothing has opened
        push(screen_of_place("learn"));
    }
    add_recent_file(startup.file);
    if (!startup.screen_parameters.empty()) apply(ApplyLinkParameters{{}, startup.screen_parameters});
    if (startup.step) apply(GoToStep{*startup.step});
    if (startup.at) {
        if (session().playing()) apply(PlayOrPause{});
        apply(GoTo{*startup.at});
    }
    if (startup.question) apply(AskWhyNot{startup.question});
    for (const Feature& feature : features()) {
        if (!startup.may_resume || feature.resume == nullptr) continue;
        for (const Action& action : feature.resume(workspace_))
            apply(action);
    }
}

void Program::follow_system_theme(bool dark) {
    Settings followed = settings();
    followed.dark = dark;
    settings_.override_with(std::move(followed));
}

const render::Theme& Program::theme() const {
    return settings().dark ? render::dark_theme() : render::light_theme();
}

const render::Catalog& Program::catalog() const {
    const Language& language =
        languages_.get(settings().language, stack_.empty() ? sim::NodeNames() : screen().node_names());
    return touch_size_ > 0 ? language.touch_catalog : language.catalog;
}

Style Program::style() const {
    return {.theme = theme(),
            .languages = languages_,
            .language = settings().language,
            .catalog = catalog(),
            .fonts = fonts_,
            .em = em_,
            .text_scale = text_scale_,
            .touch_size = touch_size_,
            .reduced_motion = settings().reduced_motion,
            .presenting = settings().presenting};
}

std::string Program::window_title() const {
    const std::string title = screen().title();
    return (title.empty() ? std::string(catalog().get("place." + screen().place())) : title) + " – " +
           std::string(catalog().get("app.product"));
}

std::string Program::suggested_path(Dialog dialog) const {
    if (dialog == Dialog::None) return {}; // asking the system for the folder is slow
    std::filesystem::path path = document().suggested_path(dialog, os::default_user_folder());
    if (dialog == Dialog::SaveText) path.replace_filename(offered_file_.file_name);
    if (const std::string name = screen().picture_name(); dialog == Dialog::Export && !name.empty())
        path.replace_filename(name + ".png");
    return (downloads_files_ ? path.filename() : path).string(); // the browser chooses the folder of a download
}

void Program::prepare_frame(const render::PaintFonts& fonts, float content_scale, PointingDevice device) {
    fonts_ = fonts;
    const ImVec2 size = ImGui::GetIO().DisplaySize;
    set_lecture_size(is_lecturing() && size.x > size.y); // a student may follow the plan on a phone
    const bool touch = device == PointingDevice::Touch;
    em_ = em_for(size.x, size.y, content_scale, {settings().text_percent, settings().presenting, touch});
    text_scale_ = std::max(1.0F, em_ / em_for(size.x, size.y, content_scale, {.touch = touch}));
    touch_size_ = touch ? std::round(kMinTouchSize * content_scale) : 0;
    set_style(theme(), em_, touch_size_);

    // With keyboard navigation on, Dear ImGui takes the arrow keys and Space. So turn it on only while the user moves
    // between controls with the keyboard.
    ImGuiConfigFlags& flags = ImGui::GetIO().ConfigFlags;
    const bool navigating =
        view_state_.keyboard_focus || is_on_page() || overlays_.dialog != Dialog::None || overlays_.menu_open;
    flags = navigating ? flags | ImGuiConfigFlags_NavEnableKeyboard : flags & ~ImGuiConfigFlags_NavEnableKeyboard;
    text_.begin_frame(settings().language, catalog());
    input_queue_.before_new_frame();
}

WindowContext Program::window_context(double seconds) const {
    return {.settings = settings(),
            .course = course_,
            .lessons = lessons_,
            .overlays = overlays_,
            .recent_files = recent_files_.existing(),
            .next_item = next_item(),
            .visit = visit(),
            .seconds = seconds,
            .is_lecture_item = screen().lecture() != nullptr,
            .can_share = share_ != nullptr,
            .has_full_screen = has_full_screen_,
            .is_in_browser = downloads_files_};
}

DialogContext Program::dialog_context(const WindowContext& window) const {
    return {.window = window,
            .session = document().session(),
            .view_state = view_state_,
            .lesson_draft = document().lesson_draft(),
            .policy = document().policy(),
            .suggested_path = suggested_path(overlays_.dialog),
            .saved_file = overlays_.dialog == Dialog::Save ? document().replaceable_file() : std::string(),
            .film_kinds = overlays_.dialog == Dialog::Film ? film_kinds_() : std::nullopt,
            .film = film_ ? std::optional(film_->progress()) : std::nullopt,
            .search = search_ ? &*search_ : nullptr};
}

CommandState Program::command_state() const {
    CommandState state{.session = document().session(),
                       .world = document().session().world(),
                       .view_state = view_state_,
                       .overlays = overlays_,
                       .has_lesson = lesson() != nullptr,
                       .is_on_page = is_on_page(),
                       .has_own_picture = !screen().picture_name().empty()};
    state.is_presenting = settings().presenting;
    state.is_in_lecture = screen().lecture() != nullptr || (is_lecturing() && !is_on_page());
    state.page_commands = screen().own_commands();
    state.panels = play_.run->layout().panels;
    if (!is_on_page()) {
        state.lesson = lesson();
        state.why = data().why;
        state.message = data().message;
        state.is_dragging = memory().is_dragging();
    }
    return state;
}

void Program::frame(double seconds) {
    input_queue_.after_new_frame();
    if (overlays_.is_blank) {
        ImGui::GetForegroundDrawList()->AddRectFilled({0, 0}, ImGui::GetIO().DisplaySize, IM_COL32_BLACK);
        ImGui::SetMouseCursor(ImGuiMouseCursor_None);
        overlays_.is_blank = !ends_blank_screen() && !accessibility_.has_requests();
        return;
    }
    if (film_) continue_recording();
    if (search_) continue_search();
    const double elapsed = std::clamp(seconds, 0.0, kMaxFrameSeconds);
    refresh_storage(std::max(seconds, 0.0));
    report_file_set_aside();
    Screen& top = *stack_.back().screen;
    advance(elapsed);
    top.tick(style(), elapsed);
    course_.prepare_picture();
    if (top.lecture() != nullptr) {
        top.lecture()->store_position(/*is_running=*/true);
    } else if (const CourseItem* item = top.item(); item != nullptr && course_.kind_of(*item).counts_as_progress()) {
        lessons_.save_item(item->key(), top.is_finished());
    }

    Actions actions = draw_window(elapsed);
    text_.glossary.show(style());
    // Dialogs are ImGui popups too, but do not count as menus.
    const bool menu_open = overlays_.dialog == Dialog::None && ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup);
    if (menu_open && !overlays_.menu_open) recent_files_.refresh();
    overlays_.menu_open = menu_open;
    for (const Action& action : actions)
        apply(action);
    if (!ImGui::IsAnyItemActive() || overlays_.is_blank) flush_storage();
    delay_input_on_focus_change();
}

Actions Program::draw_window(double seconds) {
    Screen& top = *stack_.back().screen;
    const std::string_view run_request = !is_on_page() && last_list_.screen ? last_list_.screen->run_request() : "";
    const TopBarPlan bar = plan_top_bar(style(), top, can_go_back(), is_embedded_, run_request);
    WindowContext window = window_context(seconds);
    window.size = ImGui::GetIO().DisplaySize;
    window.top_bar_height = bar.height;
    if (!is_on_page()) play_.run->prepare_frame(style(), window);
    Actions actions = actions_of_keys(command_state());
    const FocusWatch focus_watch;
    accessibility_.begin_frame(style(), !input_queue_.is_busy());
    window_.draw(style(), {{window, workspace_, command_state()}, dialog_context(window)}, top, bar, actions);
    accessibility_.end_frame(visit());
    // The buttons of a lesson change with its steps. If the focused one has gone, the lesson's card gets the focus.
    const bool is_in_lesson = view_state_.keyboard_focus && !is_on_page() && !document().policy().controls_time;
    if (focus_watch.release_lost_focus() && is_in_lesson && !ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup))
        view_state_.requests.focus = FrameRequests::Focus::Card;
    return actions;
}

void Program::delay_input_on_focus_change() {
    const KeyboardTarget current{.field = ImGui::GetCurrentContext()->ActiveId,
                                 .dialog = overlays_.dialog,
                                 .menu = overlays_.menu_open,
                                 .request_box = view_state_.requests.focuses_request_box,
                                 .keyboard_focus = view_state_.keyboard_focus};
    if (current != keyboard_target_) input_queue_.delay_input();
    keyboard_target_ = current;
}

void Program::advance(double seconds) {
    tick(view_state_, seconds);
    // A notice does not age while the seek progress is shown in its place.
    if (view_state_.seeking_for < kSeekProgressDelay) age_notice(overlays_, seconds);
    text_.glossary.advance(seconds);
}

void Program::flush_storage() {
    pending_write_age_ = 0;
    storage_.flush();
    if (!play_.autosave.has_pending_write()) return;
    if (const auto problem = play_.autosave.save(session())) show_error(overlays_, "error.recording", problem->message);
}

// Returns infinity if no write is pending.
double Program::seconds_until_flush() const {
    const bool is_pending = storage_.has_pending_writes() || play_.autosave.has_pending_write();
    return is_pending ? kMaxPendingWriteSeconds - pending_write_age_ : std::numeric_limits<double>::infinity();
}

// Returns whether another window has changed the stored work.
bool Program::refresh_storage(double seconds) {
    if (std::isfinite(seconds_until_flush())) pending_write_age_ += seconds;
    if (seconds_until_flush() <= 0) flush_storage();
    const bool has_changed = storage_.refresh(seconds);
    if (has_changed && screen().is_obsolete()) go_back();
    if (has_changed) stack_.back().screen->reload();
    const std::string error = storage_.write_error();
    const bool is_new_error = !error.empty() && error != reported_write_error_;
    if (is_new_error && !screen().storage_warning()) show_error(overlays_, "error.storage", error);
    reported_write_error_ = error;
    return has_changed;
}

// The window has room for one notice, so each file waits until no error is shown.
void Program::report_file_set_aside() {
    if (overlays_.notice && overlays_.notice->is_error) return;
    std::optional<std::filesystem::path> path = storage_.take_set_aside();
    if (!path) path = play_.autosave.take_set_aside();
    if (!path) return;
    Notice notice = error_notice("error.set_aside", path->string());
    notice.expires = false; // nothing else tells the user where the file is
    show_notice(overlays_, std::move(notice));
}

bool Program::is_working() const {
    return !overlays_.is_blank && (film_ || (search_ && search_->is_running()) || screen().is_working());
}

double Program::seconds_until_change() const {
    if (overlays_.is_blank) return std::numeric_limits<double>::infinity();
    const bool has_hover_changed = text_.symbols.hovered != text_.symbols.last_hovered;
    if (is_working() || course_.lacks_picture() || has_hover_changed) return 0;
    return std::min({screen().seconds_until_change(), seconds_until_view_change(view_state_),
                     seconds_until_notice_expires(overlays_), text_.glossary.seconds_until_change(),
                     seconds_until_tooltip(), storage_.seconds_until_retry(), seconds_until_flush()});
}

bool Program::idle(double seconds) {
    if (overlays_.is_blank) return false;
    const bool changed = seconds >= seconds_until_change();
    const bool has_reloaded = refresh_storage(seconds);
    advance(seconds);
    stack_.back().screen->idle(seconds);
    return changed || has_reloaded;
}

std::optional<FileProblem> Program::close() {
    flush_storage();
    if (view_state_.tab != settings().tab) handle(SettingsAction(RememberTab{view_state_.tab}));
    if (is_lecturing()) lecture_screen_->lecture()->store_position(/*is_running=*/false);
    return stack_.back().screen->leave();
}

void Program::apply(const Action& action) {
    Actions consequences;
    if (!offer_to_screen_and_features(action, consequences)) dispatch(action);
    for (const Action& consequence : consequences)
        apply(consequence);
}

// Returns whether the top screen or a feature has taken the action.
bool Program::offer_to_screen_and_features(const Action& action, Actions& consequences) {
    Screen* const top = stack_.empty() ? nullptr : stack_.back().screen.get();
    if (top != nullptr && top->lecture() != nullptr && top->lecture()->apply(action, consequences)) return true;
    if (top != nullptr && top->apply(action, consequences)) return true;
    for (const Feature& feature : features()) {
        if (feature.apply != nullptr && feature.apply(workspace_, top, action, consequences)) return true;
    }
    return false;
}

void Program::dispatch(const Action& action) {
    if (const auto on_overlay = action.as<OverlayAction>()) return handle(*on_overlay);
    if (const auto on_view = action.as<ViewAction>()) return handle(*on_view);
    if (const auto on_settings = action.as<SettingsAction>()) return handle(*on_settings);
    if (const auto on_file = action.as<FileAction>()) return handle(*on_file);
    if (const auto on_run = action.as<RunAction>()) return handle(*on_run);
    if (const auto on_navigation = action.as<NavigationAction>()) return handle(*on_navigation);
    if (const auto on_window = action.as<WindowAction>()) window_actions_.push_back(*on_window);
}

std::vector<WindowAction> Program::take_window_actions() {
    return std::exchange(window_actions_, {});
}

void Program::handle(const OverlayAction& action) {
    if (const auto* show = std::get_if<ShowDialog>(&action); show != nullptr && open_desktop_dialog(show->dialog))
        return;
    app::apply(overlays_, action);
}

void Program::handle(const ViewAction& action) {
    if (std::holds_alternative<PressedKey>(action) && !settings().pressed_keys) return;
    app::apply(view_state_, action, play_.run->layout().panels);
    const bool opens_tab = std::holds_alternative<ShowTab>(action) || std::holds_alternative<AskWhyNot>(action);
    if (opens_tab && !settings().tabs.contains(view_state_.tab)) handle(SettingsAction(KeepTab{view_state_.tab}));
}

void Program::handle(const SettingsAction& action) {
    if (presenting_before_lecture_ && std::holds_alternative<TogglePresenting>(action)) {
        Settings changed = settings();
        app::apply(changed, action, languages_);
        return settings_.override_with(std::move(changed));
    }
    if (const auto problem = settings_.apply(action, languages_))
        show_error(overlays_, "error.settings", problem->message);
}

} // namespace app
