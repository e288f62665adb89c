// Runs the program ffmpeg.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include <sys/types.h>

namespace app {

// A process of ffmpeg. Functions that can fail return a message fragment that says what is wrong.
class Ffmpeg {
  public:
    using Arguments = std::vector<std::string>;

    // `output` is the descriptor of the file to write, which need not have a name. Without it, the last argument names
    // the output.
    static std::variant<std::unique_ptr<Ffmpeg>, std::string> start(const Arguments& arguments,
                                                                    std::optional<int> output);
    Ffmpeg(const Ffmpeg&) = delete;
    Ffmpeg& operator=(const Ffmpeg&) = delete;
    ~Ffmpeg(); // kills the process unless it has exited

    // Writes to its standard input.
    std::optional<std::string> write(std::span<const std::uint8_t> bytes);
    void end_input();
    // Returns whether wait() would return at once.
    bool has_exited() const;
    // Ends the input and waits for the process to exit. Succeeds only if all output was written.
    std::optional<std::string> wait();

  private:
    Ffmpeg() = default;

    pid_t process_ = -1; // -1 once it has been waited for
    int input_pipe_ = -1;
    int error_pipe_ = -1;
    std::optional<std::string> error_;
};

} // namespace app
