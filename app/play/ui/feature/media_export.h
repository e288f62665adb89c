// Exporting the view as a picture or a film.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/framework/ui/style.h"
#include "app/play/files/film_playback.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/session/view_state.h"
#include "app/play/ui/dialogs/dialog_context.h"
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
    FilmRecording(std::unique_ptr<FilmWriter> writer, const RecordFilm& film, history::Run run, SlowMotion slow_motion);

    const std::string& path() const { return path_; }
    FilmProgress progress() const { return {.frames_done = frames_done_, .frame_count = playback_.frame_count()}; }
    // Returns whether only finish() remains to be called.
    bool complete() const { return frames_done_ == playback_.frame_count() && writer_->is_ready(); }

    // Records as many frames as fit into a short time budget. Returns an error message on failure.
    std::optional<std::string> record_frames(const Style& style, const ViewState& view_state,
                                             const PictureContents& contents);
    std::optional<std::string> finish() { return writer_->finish(); }

  private:
    std::unique_ptr<FilmWriter> writer_;
    std::string path_;
    FilmPlayback playback_;
    int frames_done_ = 0;
};

} // namespace app
