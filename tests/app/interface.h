// Runs the whole interface in the test's process, without a window or graphics. A test presses keys and clicks controls
// by id, and then inspects the world.
#pragma once

#include <imgui.h>

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/play/session/play_overlays.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/run_screen.h"
#include "app/program/program.h"
#include "render/scene/geometry.h"

struct ImGuiWindow;

namespace app_tests {

// A temporary folder that is deleted with the object.
class TempFolder {
  public:
    TempFolder();
    TempFolder(const TempFolder&) = delete;
    TempFolder& operator=(const TempFolder&) = delete;
    ~TempFolder();
    const std::filesystem::path& path() const { return path_; }

  private:
    std::filesystem::path path_;
};

// Returns the languages that ship with the program.
const app::Languages& languages();

struct Setup {
    file::Scenario scenario;
    app::Settings settings;
    ImVec2 size{1600, 1000};
    bool offers_last_run = false;
    std::filesystem::path folder; // for settings and autosaves; a fresh one if empty
    std::optional<sim::Time> at;  // the time at which the scenario is paused
    std::string lesson = {};      // the name of a shipped lesson to open instead of the scenario
    app::OpenDesktopDialog open_desktop_dialog = {};
    app::PointingDevice pointing_device = app::PointingDevice::Mouse;
    std::function<void()> before_first_frame = {};
    std::string page = {};             // such as "place=learn"; it opens instead of the scenario
    std::filesystem::path assets = {}; // the shipped ones if empty
    bool may_resume = false;           // see app::Startup
    // Is called after each ImGui::Render, and must upload the textures. The real window skips a frame that another one
    // follows at once.
    std::function<void(bool is_skipped)> render = {};
    app::FilmWriterFactory film_writer_factory = {};
};

// Loads a shipped lesson. Throws if it has errors.
lesson::CompiledLesson shipped_lesson(const std::string& name);

// Returns the names of the files in assets/`folder`, such as "lessons" or "scenarios". It does not read the files,
// because parameterized tests call it whenever their process starts.
std::vector<std::string> shipped_names(const std::string& folder);

// Replaces the characters that are not allowed in a test name.
std::string test_name(std::string name);

// Returns a scenario without inputs. With five nodes, it has a leader from about 0.2 s on.
file::Scenario quiet_scenario(int nodes = 5);
std::filesystem::path assets();

std::string read_text_file(const std::filesystem::path& file);

// Pauses the session at this time and waits until it has settled.
void seek_to(app::Session& session, sim::Time at);

// Applies the action, waits for the end of a seek or search that it starts, and returns the resulting notice.
std::optional<app::Notice> notice_after(app::Session& session, const app::SessionAction& action);

// Returns the ImGui window with this id, such as "###timeline", or nullptr if it is not shown.
const ImGuiWindow* window_of(std::string_view id);

// Names a dialog for the message of a failure.
std::string describe(app::Dialog dialog);

// Returns all inputs of the current branch, from the beginning of the run.
std::vector<sim::TimedInput> inputs_of(const app::Session& session);

class Interface {
  public:
    explicit Interface(Setup setup = {.scenario = quiet_scenario()});
    Interface(const Interface&) = delete;
    Interface& operator=(const Interface&) = delete;
    ~Interface();

    app::Program& program() { return *program_; }
    // The run that is shown, or was shown last, and its parts.
    app::RunScreen& run() const { return *play().run; }
    app::Session& session() const { return run().document().session(); }
    const app::LessonPlayer* lesson() const { return run().lesson(); }
    const app::PanelData& data() const { return run().data(); }
    const app::FrameMemory& memory() const { return run().memory(); }
    const app::Autosave& autosave() const { return play().autosave; }
    const sim::World& world() { return session().world(); }
    const app::Overlays& overlays() const { return program_->overlays(); }
    const app::ViewState& view_state() const { return play().view_state; }
    // These two concern the item of the course that the screen plays; see app::PlaysItem.
    const app::CourseItem* course_item() const { return app::item_of(program_->screen()); }
    bool is_finished() const;
    // Applies the action as if a panel had requested it, and draws a few frames.
    void apply(const app::Action& action);
    const std::filesystem::path& folder() const { return folder_; }

    // Draws frames of 1/60 s. If a test has several interfaces, the input goes to the one that has drawn last.
    void run_frames(int count = 3);

    // Pauses the run and goes to this time.
    void pause_at(sim::Time at);

    // These find a control by id: "play" for a label that ends in ###play. click() fails the test if there is no such
    // control.
    void click(std::string_view id);
    // Clicks one control after the other, such as a menu and its item, and scrolls to those that are clipped.
    void choose(std::initializer_list<std::string_view> path);
    bool exists(std::string_view id);
    bool enabled(std::string_view id);
    bool has_focus(std::string_view id); // the keyboard focus
    std::optional<render::Rect> rect_of(std::string_view id);
    // Ids of all controls of the last frame, whether or not they can be clicked.
    std::vector<ImGuiID> ids() const;

    // Returns the labels and sizes of the clickable controls that are shorter or narrower than `pixels`.
    std::vector<std::string> controls_smaller_than(float pixels) const;

    // Mouse input at screen positions.
    void move_to(render::Point at);
    void click_at(render::Point at, ImGuiMouseButton button = ImGuiMouseButton_Left, int times = 1);
    void drag(render::Point from, render::Point to, ImGuiMouseButton button = ImGuiMouseButton_Left);
    void wheel(render::Point at, float steps);

    // Returns the center of the target's first hit area on the stage, in screen coordinates.
    render::Point on_stage(const render::Target& target);

    void key(ImGuiKey key, ImGuiKeyChord modifiers = 0);
    void type(std::string_view text);
    // Presses a key by its label, such as "Ctrl Shift S".
    void press(std::string_view key_name);
    // Queues a press and its release without drawing a frame, like fast typing during a slow frame.
    void queue(ImGuiKey key, ImGuiKeyChord modifiers = 0);
    void queue(std::string_view text);
    void resize(ImVec2 size);

    // For code that needs fonts and an ImGui frame, but not the program.
    const render::PaintFonts& fonts() const { return fonts_; }
    void in_frame(const std::function<void()>& body);

    // A control as ImGui registers it.
    struct Item {
        ImGuiID id = 0;
        ImGuiID seed = 0; // the top of its id stack
        std::string label;
        render::Rect rect;      // the visible part
        render::Rect full_rect; // before clipping
        bool enabled = true;
        bool visible = true; // not clipped away
        bool opens_menu = false;
        ImGuiWindow* window = nullptr;

        // Returns whether it is visible, has a label, and is not the window itself.
        bool is_control() const;
    };
    const std::vector<Item>& items() const { return items_; }

  private:
    app::PlayState& play() const { return app::play_state(program_->workspace()); }
    const Item* find(std::string_view id) const;
    void run_frame();
    // Draws frames, and skips to the end of any step animation that the input has begun. A test that watches the
    // animation uses queue() instead.
    void run_frames_after_input(int count);
    void pretend_to_upload_textures();

    TempFolder temp_folder_;
    std::filesystem::path folder_;
    ImGuiContext* imgui_;
    render::PaintFonts fonts_;
    std::unique_ptr<app::Program> program_;
    app::PointingDevice pointing_device_;
    std::function<void(bool is_skipped)> render_;
    std::vector<Item> items_;
    class ItemRecorder;
    std::unique_ptr<ItemRecorder> recorder_;
};

} // namespace app_tests
