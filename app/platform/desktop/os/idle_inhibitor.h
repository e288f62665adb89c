// Keeps the screen from going blank while there is no input: on Linux with Inhibit of xdg-desktop-portal and of
// org.freedesktop.ScreenSaver, and on Windows with a power request. It does nothing on macOS or without sd-bus.
#pragma once

#include <memory>
#include <string>

namespace app::os {

class IdleInhibitor {
  public:
    // Connects to the session bus when it is first needed.
    IdleInhibitor();
    // On Linux: uses this socket instead of the session bus, and closes it on destruction. For tests.
    explicit IdleInhibitor(int socket);
    IdleInhibitor(const IdleInhibitor&) = delete;
    IdleInhibitor& operator=(const IdleInhibitor&) = delete;
    ~IdleInhibitor(); // lets the screen sleep again

    // `window` is the result of os::window_id. Never blocks. After a failure, it tries again only when `keep_awake` has
    // been false.
    void update(bool keep_awake, const std::string& window);

    // Returns whether the desktop's reply is still pending. If so, call update frequently.
    bool waits() const;

  private:
    struct Request;
    std::unique_ptr<Request> request_;
};

} // namespace app::os
