// Runs the program ffmpeg.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "app/platform/desktop/os/desktop.h"

namespace app {

// A process of ffmpeg, which is killed with the object unless it has exited. Functions that can fail return a message
// fragment that says what is wrong.
class Ffmpeg {
  public:
    using Arguments = std::vector<std::string>;

    // Without `output`, the last argument names the output.
    static std::variant<std::unique_ptr<Ffmpeg>, std::string> start(const Arguments& arguments,
                                                                    const os::AtomicFile* output);

    // Writes to its standard input.
    std::optional<std::string> write(std::span<const std::uint8_t> bytes);
    void end_input();
    // Returns whether wait() would return at once.
    bool has_exited() const;
    // Ends the input and waits for the process to exit. Succeeds only if all output was written.
    std::optional<std::string> wait();

  private:
    explicit Ffmpeg(std::unique_ptr<os::Process> process) : process_(std::move(process)) {}

    std::unique_ptr<os::Process> process_; // null once it has been waited for
    std::optional<std::string> error_;
};

} // namespace app
