// A search of the explorer that runs in the window, a slice in each frame.
#pragma once

#include <algorithm>

#include "raft/explore/explorer.h"

namespace app {

class LiveSearch {
  public:
    // The number of frames after which a search gives up.
    static constexpr int kFramesForCounterexample = 1800; // half a minute at 60 frames per second
    static constexpr int kFramesForHint = 480;            // eight seconds

    explicit LiveSearch(explore::Request request, int max_frames = kFramesForCounterexample)
        : explorer_(with_memory_limit(std::move(request))), max_frames_(max_frames) {}

    // Does the work of one frame.
    void advance() {
        if (!is_running()) return;
        explorer_.advance(kWorkPerFrame);
        ++frames_;
    }

    bool is_running() const {
        return explorer_.status() == explore::Explorer::Status::Running && frames_ < max_frames_;
    }
    // Returns the share of the allowed frames that has been used. The search gives up at 1.
    float progress() const { return static_cast<float>(frames_) / static_cast<float>(max_frames_); }
    const explore::Explorer& explorer() const { return explorer_; }

  private:
    static constexpr std::uint64_t kWorkPerFrame = 60'000; // a few milliseconds

    static explore::Request with_memory_limit(explore::Request request) {
        request.max_bytes = std::size_t{200} * 1024 * 1024; // the search must fit into a phone's browser
        return request;
    }

    explore::Explorer explorer_;
    int max_frames_;
    int frames_ = 0;
};

} // namespace app
