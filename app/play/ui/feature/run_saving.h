// Saves or exports the run that was shown last: as a file, a web page, a reading page, a picture or a film.
#pragma once

#include <optional>
#include <string>

#include "app/framework/ui/screen.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/feature/media_export.h"

namespace app {

// These return the actions that follow, such as a dialog or a notice.
Actions save_run(const Workspace& workspace);
Actions save_run_as(const Workspace& workspace, const std::string& path);
Actions save_web_page(const Workspace& workspace);
Actions copy_run(const Workspace& workspace);
// Requires a lesson.
Actions read_lesson(const Workspace& workspace);
// Exports the picture of the top screen instead, if that has one.
Actions export_picture(const Workspace& workspace, const Style& style, const Screen& top, const ExportPicture& picture);

// Records a film while its dialog is open. A failure is shown as a notice.
class FilmRecorder {
  public:
    explicit FilmRecorder(const Workspace& workspace) : workspace_(workspace) {}

    void start(const Style& style, const RecordFilm& film);
    void stop() { film_.reset(); }
    // Does the work of one frame.
    void advance(const Style& style);
    // Returns nullopt unless a film is being recorded.
    std::optional<FilmProgress> progress() const { return film_ ? std::optional(film_->progress()) : std::nullopt; }

  private:
    const Workspace& workspace_;
    std::optional<FilmRecording> film_;
};

// Offers the listing of a cluster with these options as a Python file.
Actions save_program(const Workspace& workspace, const raft::Options& options);

} // namespace app
