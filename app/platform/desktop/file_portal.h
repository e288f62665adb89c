// Shows the desktop's own file dialog: the FileChooser of xdg-desktop-portal, over D-Bus. Nothing here blocks; the
// caller polls for the answer. If the program was built without sd-bus, ask() always returns false.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "app/files/user_files.h"

namespace app {

// If no dialog has opened after this time, the answer is Unavailable and the program shows its built-in dialog. The
// desktop's dialog is closed if it opens later.
inline constexpr std::chrono::seconds kDialogTimeout{3};

class FilePortal {
  public:
    // Connects to the session bus at the first request.
    FilePortal();
    // Uses this socket instead of the session bus, and closes it on destruction. For tests.
    explicit FilePortal(int socket, std::chrono::milliseconds timeout = kDialogTimeout);
    FilePortal(const FilePortal&) = delete;
    FilePortal& operator=(const FilePortal&) = delete;
    ~FilePortal();

    // Opens a dialog and closes the previous one. `parent` is the portal's id of the parent window, such as
    // "x11:1a00007", or empty. Returns false if there is no portal.
    bool ask(const FileDialogRequest& request, const std::string& parent);

    // Returns whether an answer from the desktop or the user is still pending. If so, poll take_answer frequently.
    bool waits() const;

    std::optional<FileDialogAnswer> take_answer();

  private:
    struct Connection;
    std::unique_ptr<Connection> connection_;
};

// The path of a file URI: "/a b" for "file:///a%20b". Returns nullopt if it does not name a local file.
std::optional<std::string> path_of_uri(std::string_view uri);

} // namespace app
