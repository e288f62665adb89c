// What only the desktop program needs from the operating system: other programs, graphics and input methods.
// idle_inhibitor.h and native_file_dialog.h have the rest.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/system/os/atomic_file.h"

struct GLFWwindow;

namespace app::os {

// What an error message tells the user of this system when something is missing. Each continues "expected …".
struct Advice {
    const char* opengl;
    const char* offscreen_opengl;
    const char* ffmpeg;
};
Advice advice();

// --- Other programs ---

// Opens the address in the user's browser. Returns false if it does not begin with "https://", or if the system has no
// command that opens addresses.
bool open_address(const std::string& address);

// Lets another program show the message, unless standard error is a terminal. Does not wait for the user. It does
// nothing on Windows, where report_fatal_error shows a message box.
void show_error_on_desktop(const std::string& message);

// A child process whose standard input and standard error are pipes.
class Process {
  public:
    // The first argument is a program in PATH. Returns nullptr on failure; errno is ENOENT if there is no such program.
    // The process can write `output` under the name that path_for returns.
    static std::unique_ptr<Process> start(const std::vector<std::string>& arguments, const AtomicFile* output);
    static std::string path_for(const AtomicFile& output);

    Process(const Process&) = delete;
    Process& operator=(const Process&) = delete;
    ~Process(); // kills the process unless it has been waited for

    File& input() { return input_; }
    const File& errors() const { return errors_; }

    // Returns whether wait() would return at once.
    bool has_exited() const;
    // Returns whether the process has succeeded. Call it once.
    bool wait();

  private:
    Process() = default;

    std::optional<std::intptr_t> process_; // its id or handle, until it has been waited for
    File input_;
    File errors_;
};

// --- Graphics ---

// Calls `create_context` while the environment selects Mesa's software renderer. If that returns true, a line on
// standard error tells the user. It does nothing except on Linux. No other thread may be running.
void retry_with_software_renderer(const std::function<bool()>& create_context);

// A context of OpenGL 3.1 or newer that needs no display. It is current as long as the object lives.
class HeadlessContext {
  public:
    // Returns nullptr if the system has none, which is always so except on Linux.
    static std::unique_ptr<HeadlessContext> create();

    HeadlessContext() = default;
    HeadlessContext(const HeadlessContext&) = delete;
    HeadlessContext& operator=(const HeadlessContext&) = delete;
    virtual ~HeadlessContext() = default;
};

// Shows a rectangle of the back buffer without a swap. It is in pixels from the bottom left corner. The current context
// must have GLX_MESA_copy_sub_buffer, so this does nothing except on Linux.
void show_part_of_back_buffer(GLFWwindow* window, int x, int y, int width, int height);

// Lets other programs cover a full-screen window, which GLFW keeps on top on Windows.
void allow_windows_above(GLFWwindow* window);

// The id of the window for other programs, such as "x11:1a00007". Empty on Wayland, and only there.
std::string window_id(GLFWwindow* window);

// --- The keyboard and input methods ---

// The ASCII character that the key types with Shift in the current layout. Returns 0 if there is none, and always on
// Wayland and macOS.
char shifted_character(int scancode);

// In pixels from the top left corner of the window's contents.
struct TextCursor {
    int x = 0;
    int y = 0;
    int height = 0;
};

// Enables the input method and places its candidates at the cursor, or disables it if no text is edited. It acts only
// on Windows, where an input method keeps letter keys from the program. On X11, GLFW offers no control over it.
void place_input_method(GLFWwindow* window, const std::optional<TextCursor>& cursor);

} // namespace app::os
