// Functions of the page's script that the program calls.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "app/framework/share_link.h"
#include "app/framework/user_files.h"

namespace app::script {

// Connects Dear ImGui's clipboard: copied text goes to the browser's clipboard, and pasted text is what the page last
// passed to set_pasted_text.
void connect_clipboard();
void set_pasted_text(std::string_view text);
// Starts reading the browser's clipboard asynchronously; the page then calls raftarium_open_copied. Returns false if
// pasted text is already available.
bool open_copied();
// Asks the browser not to delete the page's stored files. It may refuse.
void request_persistent_storage();
// Notices if the browser takes the WebGL context away. Pictures that are painted with its framebuffers are then black,
// even after it has been restored.
class ContextWatch {
  public:
    ContextWatch();
    // Returns a message fragment if that has happened since the object was made.
    std::optional<std::string> error() const;

  private:
    int losses_;
};
// False on an iPhone, and in a frame that is not allowed to fill the screen.
bool has_full_screen();
void toggle_full_screen();
// False in the single-file page.
bool has_reading_pages();
void open_address(const std::string& address);
// Shows a one-line error instead of the program.
void show_fatal_error(const std::string& message);
// Asks for a file; the page answers by calling raftarium_answer.
bool open_file_dialog(const FileDialogRequest& request);

// Begins to copy raftarium.html into the assets. The script then calls raftarium_blank_page_fetched.
void fetch_blank_page();

// Packs the link and shows it to the user.
void share(const ShareLink& link);
// The run that the page has unpacked from a link, or nullopt if that failed.
std::optional<std::string> unpacked(const std::string& packed);

// Announces the current status and the last notice to screen readers.
void announce(const std::string& status, const std::string& notice);
// Announces the newly focused item to screen readers.
void announce_focus(const std::string& text);
// Puts a screen, or the position in a lesson, into the page's address, so that the browser's Back button returns to it.
void set_location(const std::string& parameters, int visit);

// Call after each frame. `cursor` is an ImGuiMouseCursor, `title` is the page's title, and `language` is a language
// code.
void update_page(int cursor, const std::string& title, const std::string& language);

} // namespace app::script
