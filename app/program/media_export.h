// Exporting the view as a picture or a film.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/framework/ui/style.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/panel_data/caption_track.h"
#include "app/play/panel_data/violation_cache.h"
#include "app/play/session/film_plan.h"
#include "app/play/session/view_state.h"
#include "app/play/ui/dialogs/dialog_context.h"
#include "app/play/ui/shared/run_context.h"
#include "app/system/media_writer.h"
#include "raft/history/run.h"
#include "render/scene/scene.h"

namespace app {

inline constexpr int kPictureWidth = 1920;
inline constexpr int kPictureHeight = 1080;

struct PictureExport {
    std::vector<render::Scene> scenes;
    render::Color background;
};

// The moment that a picture shows.
struct PictureMoment {
    const history::History& history;
    const sim::World& world;
    double speed = 0;                    // of playback; short effects depend on it
    ViolationCache* violation = nullptr; // set only for a frame of a film
    render::Motion motion = {};
    const Caption* caption = nullptr;                  // set only for a frame of a film with captions
    const render::MessageCard* message_card = nullptr; // set only for a still picture
};
struct PictureContents {
    std::string title;
    std::string narration;                // the text of the lesson's card; may be empty
    const LessonPlayer* lesson = nullptr; // the lesson that controls what is visible, if any
    bool timeline = true;
};
// Exports the current view as a picture for slides and handouts: 1920 × 1080, without selection and hover effects.
PictureExport export_of(Style style, const ViewState& view_state, const PictureMoment& moment,
                        const PictureContents& contents);

// Writes a .png or .svg file. Returns an error message on failure. If `paint_png` is empty, only SVG is possible.
std::optional<std::string> write_export(const PictureExport& picture_export, const std::string& path,
                                        const PngPainter& paint_png, const render::Catalog& catalog);

// A film being recorded, a few film frames per window frame.
class FilmRecording {
  public:
    // `run` is a private copy of the current branch, since the session may change during the recording.
    FilmRecording(std::unique_ptr<FilmWriter> writer, const RecordFilm& film, history::Run run, SlowMotion slow_motion);

    const std::string& path() const { return path_; }
    FilmProgress progress() const { return {.frames_done = frames_done_, .frame_count = moments_.frame_count()}; }
    // Returns whether only finish() remains to be called.
    bool complete() const { return frames_done_ == moments_.frame_count() && writer_->is_ready(); }

    // Records as many frames as fit into a short time budget. Returns an error message on failure.
    std::optional<std::string> record_frames(const Style& style, const ViewState& view_state,
                                             const PictureContents& contents);
    std::optional<std::string> finish() { return writer_->finish(); }

  private:
    std::unique_ptr<FilmWriter> writer_;
    std::string path_;
    double speed_;
    SlowMotion slow_motion_;
    history::Run run_;
    FilmMoments moments_;
    sim::Cursor cursor_;
    ViolationCache violation_;
    std::optional<CaptionTrack> captions_;
    int frames_done_ = 0;
};

} // namespace app
