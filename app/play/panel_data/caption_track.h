// Decides which caption a run shows in each frame, as subtitles do for a film.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "app/play/text/caption_text.h"

namespace app {

// A paused run shows the caption of its latest event. While the run plays, the caption changes only for events that
// matter, and then stays long enough to be read. It may therefore lag a little behind the picture, but is never ahead.
class CaptionTrack {
  public:
    enum class Playback : std::uint8_t { Paused, Stepping, Playing };

    struct Frame {
        const history::History& history;
        const sim::World& world; // at the frame's time
        Playback playback = Playback::Playing;
        double seconds = 0;        // of real time since the last frame
        std::uint64_t version = 0; // of the session; what the user does is announced at once
        std::string_view language = {};
        bool every_message = false; // minor events have captions too
        const history::ExpandedRows* expanded = nullptr;
    };

    // The result is valid until the next call.
    const Caption& update(const Frame& frame, const render::Catalog& catalog);

  private:
    // What a caption is made from. If any of this changes, the caption is replaced at once.
    struct Source {
        history::Identity identity;
        std::uint64_t version = 0;
        std::string language;
        bool every_message = false;
        friend bool operator==(const Source&, const Source&) = default;
    };

    void show_latest_event(const Frame& frame, const render::Catalog& catalog);
    void show_news(const Frame& frame, const render::Catalog& catalog);
    void show(Caption caption, sim::Time at);
    void mark_as_past();

    Caption caption_;
    double seconds_visible_ = 0;
    sim::Time announced_until_ = -1; // no earlier event gets a caption
    raft::Term split_term_ = 0;      // the latest term whose split vote was announced
    Source source_;
    bool is_latest_event_ = false; // the caption is that of a run paused at `announced_until_`
};

} // namespace app
