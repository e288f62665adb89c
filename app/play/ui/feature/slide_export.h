// Saves the steps of the run that was shown last as pictures, one in each frame, while their dialog is open.
#pragma once

#include <optional>

#include "app/framework/ui/screen.h"
#include "app/play/files/slides.h"
#include "app/play/session/run_actions.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

class SlideExport {
  public:
    explicit SlideExport(const Workspace& workspace) : workspace_(workspace) {}

    void start(const Style& style, const SaveSlides& request);
    // Does the work of one frame. Returns the actions that follow when all pictures are done.
    Actions advance();
    SlidesProgress progress() const;

  private:
    struct Job {
        Slides slides;
        SlideFiles files;
        PictureStyle style;
        std::string path;
        bool has_stops = false;
        std::size_t done = 0;
    };

    // These return the problem that ends the job, if there is one.
    std::optional<Notice> find_stops(Job& job) const;
    std::optional<Notice> save_next_picture(Job& job) const;
    Actions finish(Job& job) const;

    const Workspace& workspace_;
    std::optional<Job> job_;
    std::optional<Notice> problem_; // the dialog shows it
};

} // namespace app
