// The window-independent core of the application.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/files/autosave.h"
#include "app/files/open_document.h"
#include "app/files/scenario_library.h"
#include "app/files/settings.h"
#include "app/files/user_files.h"
#include "app/lesson/lesson_library.h"
#include "app/lesson/lesson_player.h"
#include "app/lesson/lesson_text.h"
#include "app/practice/practice.h"
#include "app/program/document.h"
#include "app/program/media_export.h"
#include "app/program/startup.h"
#include "app/session/live_search.h"
#include "app/session/view_state.h"
#include "app/text/languages.h"
#include "app/ui/input_queue.h"
#include "app/ui/main_window.h"

namespace app {

// Derives a lesson's languages and reading time from the settings.
struct LessonReadingSettings {
    const Settings& settings;
    const Languages& languages;

    CardLanguages card_languages_of(const LessonPlayer& lesson) const;
    std::string text(const LessonPlayer& lesson) const; // the whole text that the card shows now
    LessonOptions options(const LessonPlayer& lesson) const;
};

// The catalog key of the notice that a lesson resumes where the user left it.
inline constexpr std::string_view kLessonResumedKey = "lesson.goes_on";

enum class PointingDevice { Mouse, Touch };

// The program without its window: owns all parts, draws each frame, and passes each action to the part that handles it.
class Program {
  public:
    explicit Program(Startup startup);

    // Call these in this order for each frame, with ImGui::NewFrame between them.
    void prepare_frame(const render::PaintFonts& fonts, float content_scale, PointingDevice device);
    void frame(double seconds);

    // Returns the seconds until the picture changes without input: 0 while something moves, infinity if nothing will
    // change.
    double seconds_until_change() const;
    bool is_recording_film() const { return film_.has_value(); }

    // Returns whether there is input that no frame has handled yet. If so, the next frame must follow immediately, and
    // the current one need not be painted.
    bool has_pending_input() const { return InputQueue::has_pending_input(); }

    // Lets real time pass without a frame, while the run is paused. Returns whether the picture has changed.
    bool idle(double seconds);

    // Call before the program exits. Returns the problem if saving fails.
    std::optional<FileProblem> close();

    std::vector<WindowAction> take_window_actions();
    void apply(const Action& action);
    // Call when the system changes between light and dark. This is no choice of the user, so it is not saved.
    void follow_system_theme(bool dark);

    const ViewState& view_state() const { return view_state_; }
    const Settings& settings() const { return settings_.current(); }
    Session& session() { return document_.session(); }
    const FrameMemory& memory() const { return memory_; }
    const PanelData& data() const { return data_; }
    const Autosave& autosave() const { return autosave_; }
    const LessonPlayer* lesson() const { return document_.lesson(); }
    // Returns nullptr unless the practice screen is shown.
    const Practice* practice() const { return view_state_.is_practicing ? &*practice_ : nullptr; }
    const render::Theme& theme() const;
    const render::Catalog& catalog() const;
    std::string window_title() const;
    // A text for screen readers: the lesson's text with its question, or the last event.
    std::string screen_reader_text() const;
    // Describes what the user has just selected, asked, or focused with the keyboard.
    std::string screen_reader_focus() const;
    // A link that opens the current view.
    ShareLink link() const;

  private:
    void handle(const SessionAction& action);
    void handle(const ViewAction& action);
    void handle(const LessonAction& action);
    void handle(const SettingsAction& action);
    void handle(const FileAction& action);
    void handle(const PracticeAction& action);
    void handle(const CreateSituation& action);
    void handle(const WindowAction& action) { window_actions_.push_back(action); }

    // Opens a file, and returns false on failure. The second overload takes a document that has already been read; its
    // `path` is empty for a text, and `error_key` is the catalog key of the error message.
    bool open(const std::string& path, std::optional<std::size_t> chapter);
    bool open(OpenedFile opened, const std::string& path, std::optional<std::size_t> chapter,
              std::string_view error_key);
    void open(const file::Scenario& scenario, const std::string& file);
    bool open_desktop_dialog(Dialog dialog);
    void on_dialog_answer(const FileDialogAnswer& answer);
    void save_current_run();
    void open_dropped(const std::vector<std::string>& paths);
    void add_recent_file(const std::string& path);
    void begin_run(const CreateCluster& cluster);
    void begin_run(const ReplayWithRuleToggled& change);
    void begin_run(const ReplayWithFlaws& change);
    void show_what_breaks(const ShowWhatBreaks& action);
    void continue_search();
    void open_counterexample(lesson::CompiledLesson lesson, const std::string& file);
    void return_to_kept_run();
    // Returns false if the challenges cannot be read.
    bool show_practice();
    void open_assignment(const lesson::Lesson& lesson, const std::string& file);
    void go_to_step(std::size_t step); // of the lesson or assignment that was just opened
    bool is_marking() const;
    // Returns false, and does nothing, if the files are not for marking.
    bool open_hand_ins(std::span<const std::string> paths);
    void make_challenge();
    void watch_logs_run(LogsRun which);
    void export_practice(const ExportPractice& request);
    void save_practice_file(const std::string& path);
    void continue_run(const file::Scenario& saved);
    void open(lesson::CompiledLesson lesson, const std::string& file, std::optional<std::size_t> chapter);
    void save();
    void save(const std::string& path);
    void copy_run();
    void paste_run();
    void open_link(std::string_view text);
    void export_picture(const ExportPicture& picture);
    void record(const RecordFilm& film);
    void continue_recording();
    double speed() const; // the effective playback speed, including slow motion
    PictureContents picture_contents() const;
    void save_progress();
    void handle_after_lesson(const LessonAction& action);
    void advance(double seconds);
    void delay_input_on_focus_change();
    void send_held_requests();
    bool frozen() const;
    void focus_question();

    LessonReadingSettings reading_settings() const { return {settings_.current(), languages_}; }
    LessonOptions lesson_options() const;
    std::string title() const;
    std::string title_with_unsaved_mark() const;
    std::string_view scenario_hint() const;
    std::string suggested_path(Dialog dialog) const;
    Style style() const;

    std::filesystem::path assets_;
    Languages languages_;
    PngPainter paint_png_;
    FilmWriterFactory film_writer_factory_;
    ListFilmKinds film_kinds_;
    std::optional<FilmRecording> film_;
    OpenDesktopDialog show_desktop_dialog_;
    ShowShareLink share_;
    OpenClipboard open_clipboard_;
    bool downloads_files_;
    bool has_full_screen_;
    SettingsFile settings_;
    ScenarioLibrary scenarios_;
    LessonLibrary lessons_;
    Autosave autosave_;
    RecentFiles recent_files_;
    std::string last_lesson_; // the file of the lesson that the user left last; may be empty
    Document document_;
    std::optional<Document> kept_document_; // while a counterexample is open
    std::optional<LiveSearch> search_;      // for a counterexample, while its dialog is open
    std::filesystem::path practice_file_;
    std::optional<Practice> practice_; // from its first use on
    ExportedText practice_export_;     // waits for its file dialog
    ViewState view_state_;
    std::vector<WindowAction> window_actions_;

    render::PaintFonts fonts_;
    float em_ = 15;
    // The text size relative to this screen's default: above 1 by the user's choice or in presentation mode.
    float text_scale_ = 1;
    float touch_size_ = 0; // smallest size of a touch target in pixels; 0 with a mouse
    FrameMemory memory_;
    PanelData data_;             // for the newest frame
    bool data_outdated_ = false; // the side panel's tabs have changed since data_ was computed

    // The control that receives the keyboard input.
    struct KeyboardTarget {
        ImGuiID field = 0;
        Dialog dialog = Dialog::None;
        bool menu = false;
        bool request_box = false;
        bool keyboard_focus = false;

        friend bool operator==(const KeyboardTarget&, const KeyboardTarget&) = default;
    };
    KeyboardTarget keyboard_target_;
    InputQueue input_queue_;
};

} // namespace app
