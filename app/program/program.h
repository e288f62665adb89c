// The window-independent core of the application.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/framework/lesson_library.h"
#include "app/framework/text/languages.h"
#include "app/framework/ui/accessibility_tree.h"
#include "app/framework/ui/rich_text.h"
#include "app/framework/user_settings.h"
#include "app/program/features.h"
#include "app/program/file_exchange.h"
#include "app/program/input_queue.h"
#include "app/program/main_window.h"
#include "app/program/startup.h"

namespace app {

enum class PointingDevice { Mouse, Touch };

// The program without its window: it owns the stack of screens, the top bar, and what the features share, and passes on
// each action. It knows the features only through their tables.
class Program {
  public:
    explicit Program(Startup startup);

    // Call these in this order for each frame, with ImGui::NewFrame between them.
    void prepare_frame(const render::PaintFonts& fonts, float content_scale, PointingDevice device);
    void frame(double seconds);

    // Returns the seconds until the picture changes without input: 0 while something moves, infinity if nothing will
    // change.
    double seconds_until_change() const;
    // Returns whether each frame advances a job whose result the user waits for, such as a film or an experiment.
    // Frames must then go on at full rate, even if nobody sees them.
    bool is_working() const;

    // Returns whether there is input that no frame has handled yet. If so, the next frame must follow immediately.
    bool has_pending_input() const { return InputQueue::has_pending_input() || accessibility_.has_requests(); }
    // Returns whether the current frame need not be painted, because the next one follows at once. A long job works in
    // each frame, so several of them without painting would stall the window.
    bool may_skip_painting() const { return has_pending_input() && !is_working(); }

    // Lets real time pass without a frame, while the run is paused. Returns whether the picture has changed.
    bool idle(double seconds);

    // Performs the writes that are delayed while the user types. Call it when there may be no further frame.
    void flush_storage();

    // Call before the program exits. Returns the problem if saving fails.
    std::optional<FileProblem> close();

    std::vector<WindowAction> take_window_actions();
    void apply(const Action& action);
    // Call when the system changes between light and dark. This is no choice of the user, so it is not saved.
    void follow_system_theme(bool dark);

    const Workspace& workspace() const { return workspace_; }
    const Overlays& overlays() const { return overlays_; }
    const Settings& settings() const { return settings_.current(); }
    const Screen& screen() const { return *stack_.back().screen; }
    UserStorage& storage() { return storage_; }
    const Course& course() const { return course_; }
    bool is_on_page() const { return screen().as<ShowsRun>() == nullptr; }
    // Returns whether a lecture is being given. That includes a detour, such as a run that was opened from it.
    bool is_lecturing() const { return lecture_screen_ != nullptr; }
    bool can_go_back() const { return stack_.size() > 1; }
    // Each entry of the stack has a number that is never used again. A browser keeps it in its history.
    int visit() const { return stack_.back().number; }
    // Goes back to that entry. Returns false if it has left the stack.
    bool return_to(int visit);

    const render::Theme& theme() const;
    const render::Catalog& catalog() const;
    std::string window_title() const;
    // A text for screen readers: the lesson's text with its question, or the last event.
    std::string screen_reader_text() const { return screen().spoken_text(); }
    // See ShowsRun::spoken_focus. It is empty on a page.
    std::string screen_reader_focus() const;
    // The controls and texts of the window. They are collected only for a platform that asks for them.
    AccessibilityTree& accessibility() { return accessibility_; }
    // A link that opens the current view.
    ShareLink link() const { return screen().link(); }
    // See Screen::address.
    std::string address() const;
    // Returns what Find would search now. This needs no frame.
    std::vector<FindEntry> find_entries() const;

  private:
    Screen& top() { return *stack_.back().screen; }

    // --- Frames and actions (program.cpp) ---

    void open_first_screen(Startup& startup);
    void apply_all(const Actions& actions);
    bool offer_to_screen_and_features(const Action& action, Actions& consequences);
    // Passes the action to the handler of its group. Actions of a screen mean nothing while another one is shown.
    void dispatch(const Action& action);
    void handle(const OverlayAction& action);
    void handle(const SettingsAction& action);
    WindowContext window_context(double seconds) const;
    void store_progress();
    Actions draw_window(double seconds);
    void advance_overlays(double seconds);
    bool refresh_storage(double seconds);
    double seconds_until_flush() const;
    void report_file_set_aside();
    void delay_input_on_focus_change();
    ShowsRun::KeyboardUse keyboard_use() const;
    Style style() const;

    // --- The stack of screens (program_navigation.cpp) ---

    void handle(const NavigationAction& action);
    void push(std::shared_ptr<Screen> screen);
    void go_back();
    std::shared_ptr<Screen> drop_obsolete_screens();
    // Keeps the first `count` entries of the stack, and then adds `added` unless it is null.
    void change_stack(std::size_t count, std::shared_ptr<Screen> added);
    std::shared_ptr<Screen> screen_of_place(const std::string& id);
    void open_page(const std::string& parameter);
    const CourseItem* next_item() const;
    void update_lecture();
    void set_lecture_size(bool is_wanted);

    Platform platform_;
    Languages languages_;
    SettingsFile settings_;
    UserStorage storage_;
    std::string reported_write_error_; // see UserStorage::write_error
    double pending_write_age_ = 0;     // in seconds
    LessonLibrary lessons_;
    Course course_;
    SharedState shared_;
    Overlays overlays_;
    Workspace workspace_;
    Services services_;
    FileExchange files_{workspace_, services_};

    struct Visit {
        std::shared_ptr<Screen> screen;
        int number = 0;
    };
    std::vector<Visit> stack_; // the last one is shown; a place may be in it several times
    int visit_count_ = 0;
    Visit last_list_; // the topmost screen that has no title, such as a place; its screen may be null
    std::shared_ptr<Screen> lecture_screen_;                // the topmost screen of a lecture above that one
    std::optional<bool> presenting_before_lecture_;         // set while a lecture overrides that setting
    std::map<std::string, std::shared_ptr<Screen>> places_; // those that were opened, by id
    std::vector<WindowAction> window_actions_;

    render::PaintFonts fonts_;
    float em_ = 15;
    // The text size relative to this screen's default: above 1 by the user's choice or in presentation mode.
    float text_scale_ = 1;
    float touch_size_ = 0; // smallest size of a touch target in pixels; 0 with a mouse
    TextState text_;
    AccessibilityTree accessibility_;
    MainWindow window_{files_};

    // Identifies the control that receives the keyboard input. When it changes, input is delayed for a few frames.
    struct KeyboardTarget {
        ImGuiID field = 0;
        Dialog dialog = Dialog::None;
        bool menu = false;
        ShowsRun::KeyboardUse run = {};

        friend bool operator==(const KeyboardTarget&, const KeyboardTarget&) = default;
    };
    KeyboardTarget keyboard_target_;
    InputQueue input_queue_;
};

} // namespace app
