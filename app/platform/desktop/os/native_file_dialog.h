// Shows the system's own file dialog: on Linux the FileChooser of xdg-desktop-portal, over D-Bus. The caller polls for
// the answer. Where there is no such dialog, as on macOS or without sd-bus, ask() returns false.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "app/framework/user_files.h"

namespace app::os {

// If no dialog has opened after this time, the answer is Unavailable and the program shows its built-in dialog. The
// desktop's dialog is closed if it opens later.
inline constexpr std::chrono::seconds kDialogTimeout{3};

class FileDialog {
  public:
    // Connects to the session bus at the first request.
    FileDialog();
    // On Linux: uses this socket instead of the session bus, and closes it on destruction. For tests.
    explicit FileDialog(int socket, std::chrono::milliseconds timeout = kDialogTimeout);
    FileDialog(const FileDialog&) = delete;
    FileDialog& operator=(const FileDialog&) = delete;
    ~FileDialog();

    // Opens a dialog and closes the previous one. `parent` is the portal's id of the parent window, such as
    // "x11:1a00007", or empty. Never blocks.
    bool ask(const FileDialogRequest& request, const std::string& parent);

    // Returns whether an answer from the desktop or the user is still pending. If so, poll take_answer frequently.
    bool waits() const;

    // On Windows it shows the dialog, and returns when the user has closed it.
    std::optional<FileDialogAnswer> take_answer();

  private:
    struct Connection;
    std::unique_ptr<Connection> connection_;
};

// On Linux: the path of a file URI, such as "/a b" for "file:///a%20b". Returns nullopt if it does not name a local
// file.
std::optional<std::string> path_of_uri(std::string_view uri);

} // namespace app::os
