#include "app/play/ui/feature/play_service.h"

#include <algorithm>
#include <iterator>

#include "app/play/files/start_actions.h"
#include "app/play/lesson/counterexample.h"
#include "app/play/session/live_search.h"
#include "app/play/session/play_overlays.h"
#include "app/play/ui/dialogs/play_dialogs.h"
#include "app/play/ui/feature/command_menus.h"
#include "app/play/ui/feature/run_opening.h"
#include "app/play/ui/feature/run_saving.h"
#include "app/play/ui/feature/slide_export.h"
#include "app/play/ui/run_screen.h"
#include "app/play/ui/shared/shortcuts.h"
#include "app/system/os/system.h"
#include "raft/core/reflection.h"

namespace app {
namespace {

class PlayService final : public Service {
  public:
    explicit PlayService(const Workspace& workspace)
        : workspace_(workspace), play_(play_state(workspace)), film_(workspace), slides_(workspace) {}

    void show_screen(const std::shared_ptr<Screen>& top, bool is_lecturing) override;
    bool apply(const Style& style, const Action& action, Actions& consequences) override;
    Actions actions_of_keys(const WindowContext& window) const override {
        return app::actions_of_keys(command_state(window));
    }

    void main_menu_items(const Style& style, const WindowContext& window, Actions& actions) const override {
        main_menu_commands(style, {window, workspace_, command_state(window)}, actions);
    }
    std::vector<FindEntry> find_entries(const Style& style, const WindowContext& window) const override {
        return command_entries(style, {window, workspace_, command_state(window)});
    }
    void draw_dialog(const Style& style, const WindowContext& window, Actions& actions) override;
    std::optional<FileSuggestion> suggest_file(Dialog dialog) const override;

    Actions tick(const Style& style, double seconds) override;
    void idle(double seconds) override { app::tick(play_.view_state, seconds); }
    bool is_working() const override {
        return film_.progress() || slides_.progress().is_working || (search_ && search_->is_running());
    }
    double seconds_until_change() const override { return seconds_until_view_change(play_.view_state); }

    bool has_pending_writes() const override { return play_.autosave.has_pending_write(); }
    void flush() override;
    std::optional<std::filesystem::path> take_set_aside() override { return play_.autosave.take_set_aside(); }
    Actions close() override;

  private:
    Document& document() const { return play_.run->document(); }
    // Returns null on a page.
    const RunScreen* visible_run() const { return top_ == play_.run.get() ? play_.run.get() : nullptr; }
    CommandState command_state(const WindowContext& window) const;

    // These return the consequences of the action.
    Actions handle(const ViewAction& action);
    Actions handle(const Style& style, const FileAction& action);
    Actions handle(const Style& style, const RunAction& action);
    Actions show_what_breaks(const ShowWhatBreaks& action);
    Actions continue_search();

    const Workspace& workspace_;
    PlayState& play_;
    const Screen* top_ = nullptr; // null before the first screen opens
    PlayDialogs dialogs_;
    FilmRecorder film_;
    SlideExport slides_;
    std::optional<LiveSearch> search_; // for a counterexample, while its dialog is open
    bool was_menu_open_ = false;
};

// --- Screens and actions ---

void PlayService::show_screen(const std::shared_ptr<Screen>& top, bool is_lecturing) {
    top_ = top.get();
    reset_for_new_screen(play_.view_state);
    if (play_.run->is_sandbox()) play_.sandbox = play_.run;
    if (auto run = std::dynamic_pointer_cast<RunScreen>(top)) {
        play_.run = std::move(run);
        return;
    }
    play_.view_state.keyboard_focus = false;
    // Otherwise a command that shows the last run would start the lecture again.
    if (!is_lecturing && play_.run->lecture() != nullptr) play_.run = run_of_place(workspace_);
}

CommandState PlayService::command_state(const WindowContext& window) const {
    const RunScreen* run = visible_run();
    CommandState state{.session = document().session(),
                       .world = document().session().world(),
                       .view_state = play_.view_state,
                       .overlays = workspace_.overlays,
                       .has_lesson = document().lesson() != nullptr,
                       .is_on_page = run == nullptr,
                       .has_own_picture = !picture_name_of(*top_).empty(),
                       .panels = play_.run->layout().panels,
                       .is_presenting = window.settings.presenting,
                       .is_in_lecture = window.is_in_lecture};
    if (const auto* page = top_->as<HasOwnCommands>()) state.page_commands = page->own_commands();
    if (run != nullptr) {
        state.lesson = run->lesson();
        state.why = run->data().why;
        state.message = run->data().message;
        state.is_dragging = run->memory().is_dragging();
    }
    return state;
}

bool PlayService::apply(const Style& style, const Action& action, Actions& consequences) {
    Actions next;
    if (const auto on_view = action.as<ViewAction>()) {
        next = handle(*on_view);
    } else if (const auto on_file = action.as<FileAction>()) {
        next = handle(style, *on_file);
    } else if (const auto on_run = action.as<RunAction>()) {
        next = handle(style, *on_run);
    } else if (const auto* first = action.get_if<OpenFirstFile>()) {
        next = show_opened(workspace_, std::move(*first->contents), first->path, {});
    } else if (const auto* detour = action.get_if<OpenDetour>()) {
        next = open_detour(workspace_, detour->link);
    } else if (const auto* page = action.get_if<ShowPage>(); page && page->parameter.starts_with(kLinePrefix)) {
        next = open_code_line(workspace_, page->parameter.substr(kLinePrefix.size()));
    } else if (action.is<RemoveOwnLesson>()) {
        next = remove_lesson(workspace_, document().origin().name);
    } else if (const auto* play = action.get_if<OpenPlay>()) {
        next = open_play(workspace_, play->run_before_reload);
    } else if (const auto* recent = action.get_if<AddRecentFile>()) {
        add_recent_file(workspace_, recent->path);
    } else if (const auto* resume = action.get_if<ResumeRecording>()) {
        resume_recording(workspace_, *resume);
    } else {
        return false;
    }
    std::ranges::move(next, std::back_inserter(consequences));
    return true;
}

Actions PlayService::handle(const ViewAction& action) {
    const Settings& settings = workspace_.settings;
    if (std::holds_alternative<PressedKey>(action) && !settings.pressed_keys) return {};
    app::apply(play_.view_state, action, play_.run->layout().panels);
    const bool opens_tab = std::holds_alternative<ShowTab>(action) || std::holds_alternative<AskWhyNot>(action);
    if (opens_tab && !settings.tabs.contains(play_.view_state.tab)) return {KeepTab{play_.view_state.tab}};
    return {};
}

Actions PlayService::handle(const Style& style, const FileAction& action) {
    return std::visit(
        raft::Overloaded{
            [&](const OpenFile& file) { return open_dropped(workspace_, {file.path}); },
            [&](const OpenLesson& file) { return open_path(workspace_, file.path, file.chapter); },
            [&](const OpenDropped& files) { return open_dropped(workspace_, files.paths); },
            [&](const OpenLink& link) { return follow_link(workspace_, link.text, visible_run()); },
            [&](const OpenPastedText& pasted) { return open_pasted_text(workspace_, pasted.text); },
            [&](Paste) { return open_clipboard(workspace_); },
            [&](Save) { return save_run(workspace_); },
            [&](const SaveScenario& file) { return save_run_as(workspace_, file.path); },
            [&](SaveWebPage) { return save_web_page(workspace_); },
            [&](const ExportPicture& picture) { return export_picture(workspace_, style, *top_, picture); },
        },
        action);
}

Actions PlayService::handle(const Style& style, const RunAction& action) {
    Actions next;
    std::visit(raft::Overloaded{
                   [&](ShowRun) { next = {PushScreen{play_.run}}; },
                   [&](const CreateCluster& cluster) { next = begin_run(workspace_, cluster); },
                   [&](const PlayOn& run) { next = begin_run(workspace_, run); },
                   [&](const OpenPausedRun& run) { next = begin_run(workspace_, run); },
                   [&](const WatchRun& run) { next = begin_run(workspace_, run); },
                   [&](const WatchLesson& shown) { next = show_opened(workspace_, shown.lesson, "", /*chapter=*/0); },
                   [&](ContinueLastRun) { next = continue_last_run(workspace_); },
                   [&](const ContinueEarlierRun& run) { next = continue_earlier_run(workspace_, run.path); },
                   [&](const ReplayWithRuleToggled& change) { next = begin_run(workspace_, change); },
                   [&](const ReplayWithFlaws& change) { next = begin_run(workspace_, change); },
                   [&](const ShowWhatBreaks& request) { next = show_what_breaks(request); },
                   [&](CancelSearch) { search_.reset(); },
                   [&](const ShowRunWithLine& line) { next = begin_run(workspace_, line); },
                   [&](CopyRun) { next = copy_run(workspace_); },
                   [&](const RecordFilm& film) { film_.start(style, film); },
                   [&](StopFilm) { film_.stop(); },
                   [&](const SaveSlides& slides) { slides_.start(style, slides); },
                   [&](const SaveProgram& program) { next = save_program(workspace_, program.options); },
                   [&](ReadLesson) {
                       if (visible_run() != nullptr && visible_run()->lesson() != nullptr)
                           next = read_lesson(workspace_);
                   },
               },
               action);
    return next;
}

// --- Break it ---

Actions PlayService::show_what_breaks(const ShowWhatBreaks& action) {
    if (action.flaws.size() == 1 && !action.from_here) {
        const Course& course = workspace_.course;
        if (const CourseItem* stored = course.find(item_key(kCounterexampleKind, explore::id_of(action.flaws.front()))))
            return {course.action_to_open(*stored)};
    }
    explore::Request request{.flaws = action.flaws};
    if (action.from_here) {
        const PastOfRun past = document().session().past();
        request.from = {past.run.config(), past.inputs().to_vector(), past.end.at};
    }
    search_.emplace(std::move(request));
    return {ShowDialog{PlayDialog::BreakIt}};
}

Actions PlayService::continue_search() {
    if (workspace_.overlays.dialog != PlayDialog::BreakIt) search_.reset();
    if (!search_) return {};
    search_->advance();
    const explore::Explorer& explorer = search_->explorer();
    if (search_->is_running() || !explorer.finding()) return {};
    lesson::CompiledLesson lesson =
        counterexample_lesson(explorer.finding()->scenario, workspace_.languages, play_.code, &explorer);
    search_.reset();
    return show_opened(workspace_, std::move(lesson), "", /*chapter=*/0);
}

// --- Dialogs ---

void PlayService::draw_dialog(const Style& style, const WindowContext& window, Actions& actions) {
    DialogContext context{.window = window,
                          .session = document().session(),
                          .view_state = play_.view_state,
                          .lesson_draft = document().lesson_draft(),
                          .policy = document().policy(),
                          .film = film_.progress(),
                          .slides = slides_.progress(),
                          .search = search_ ? &*search_ : nullptr};
    if (window.overlays.dialog == PlayDialog::Film) { // asking the system for these is slow
        context.suggested_path = suggest_file(PlayDialog::Film)->path.string();
        context.film_kinds = workspace_.platform.film_kinds();
    }
    if (window.overlays.dialog == PlayDialog::Slides)
        context.suggested_path = suggest_file(PlayDialog::Slides)->path.string();
    dialogs_.show(style, context, actions);
}

std::optional<FileSuggestion> PlayService::suggest_file(Dialog dialog) const {
    const std::filesystem::path path = document().suggested_path(dialog, os::default_user_folder());
    // The browser chooses the folder of a download.
    return FileSuggestion{.path = workspace_.platform.downloads_files ? path.filename() : path,
                          .own_file = dialog == Dialog::Save ? document().replaceable_file() : std::string()};
}

// --- Time and files ---

Actions PlayService::tick(const Style& style, double seconds) {
    const bool is_menu_open = workspace_.overlays.menu_open;
    if (is_menu_open && !was_menu_open_) play_.recent_files.refresh();
    was_menu_open_ = is_menu_open;
    app::tick(play_.view_state, seconds);
    film_.advance(style);
    Actions next = slides_.advance();
    std::ranges::move(continue_search(), std::back_inserter(next));
    return next;
}

void PlayService::flush() {
    if (!has_pending_writes()) return;
    if (const auto problem = play_.autosave.save(document().session()))
        show_error(workspace_.overlays, "error.recording", problem->message);
}

Actions PlayService::close() {
    if (play_.view_state.tab == workspace_.settings.tab) return {};
    return {RememberTab{play_.view_state.tab}};
}

} // namespace

std::unique_ptr<Service> make_play_service(const Workspace& workspace) {
    return std::make_unique<PlayService>(workspace);
}

} // namespace app
