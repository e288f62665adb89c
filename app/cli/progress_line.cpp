#include "app/cli/progress_line.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <condition_variable>
#include <cstddef>
#include <mutex>
#include <string>
#include <system_error>
#include <thread>

#include "app/system/os/system.h"

namespace app {
namespace {

constexpr std::chrono::seconds kProgressDelay{2};
constexpr std::chrono::milliseconds kRedrawInterval{200};

constexpr std::size_t kMaxWidth = 79;

// A line that wraps could not be erased.
std::size_t max_line_width() {
    const std::size_t columns = os::terminal_width();
    return columns > 0 ? std::min(columns - 1, kMaxWidth) : kMaxWidth;
}

class ProgressLine {
  public:
    ProgressLine() = default;
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;
    ~ProgressLine() { end(); }

    void show(std::string_view activity, std::uint64_t done, std::uint64_t total) {
        if (!enabled_) return;
        const std::scoped_lock lock(mutex_);
        activity_ = activity;
        done_ = done;
        total_ = total;
        if (!thread_.joinable()) start();
    }

    void end() {
        if (!thread_.joinable()) return;
        {
            const std::scoped_lock lock(mutex_);
            ending_ = true;
        }
        wake_.notify_one();
        thread_.join();
    }

  private:
    using Clock = std::chrono::steady_clock;

    void start() {
        ending_ = false;
        os::with_signals_blocked([this] {
            try {
                thread_ = std::thread([this] { draw_until_end(); });
            } catch (const std::system_error&) {
                enabled_ = false; // the command works without the line
            }
        });
    }

    void draw_until_end() {
        const Clock::time_point began = Clock::now();
        const auto is_ending = [this] { return ending_; };
        std::unique_lock lock(mutex_);
        for (Clock::duration wait = kProgressDelay; !wake_.wait_for(lock, wait, is_ending); wait = kRedrawInterval) {
            if (os::is_background_job()) continue; // it must not write into the prompt
            draw(std::chrono::duration_cast<std::chrono::seconds>(Clock::now() - began));
        }
        if (width_ > 0) replace_line("");
        width_ = 0;
    }

    // Allocates nothing, because the command may just be running out of memory.
    void draw(std::chrono::seconds elapsed) {
        std::array<char, kMaxWidth> text{};
        const std::size_t space = max_line_width();
        const double share = total_ == 0 ? 0 : static_cast<double>(done_) / static_cast<double>(total_);
        const auto written = total_ == 0 ? fmt::format_to_n(text.data(), space, "{}: {} s", activity_, elapsed.count())
                                         : fmt::format_to_n(text.data(), space, "{}: {}%, {} s", activity_,
                                                            static_cast<int>(100 * share), elapsed.count());
        replace_line({text.data(), std::min(written.size, space)});
    }

    // Overwrites with blanks instead of an escape sequence, which not every terminal knows.
    void replace_line(std::string_view text) {
        width_ = std::max(width_, text.size());
        std::array<char, kMaxWidth + 2> line{};
        os::write_standard_error(
            {line.data(), fmt::format_to_n(line.data(), line.size(), "\r{:<{}}\r", text, width_).size});
    }

    bool enabled_ = os::is_terminal(os::Stream::Error);
    std::thread thread_;
    std::size_t width_ = 0; // of the longest text so far; only the thread uses it
    std::mutex mutex_;      // guards the members below
    std::condition_variable wake_;
    bool ending_ = false;
    std::string activity_;
    std::uint64_t done_ = 0;
    std::uint64_t total_ = 0;
};

// There is one line, as there is one standard error.
ProgressLine& progress_line() {
    static ProgressLine line;
    return line;
}

} // namespace

void show_progress(std::string_view activity, std::uint64_t done, std::uint64_t total) {
    progress_line().show(activity, done, total);
}

void show_reading(std::string_view path) {
    if (path != "-") show_progress("reading");
}

void end_progress() {
    progress_line().end();
}

} // namespace app
