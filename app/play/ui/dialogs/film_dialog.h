// The dialog that records a film of part of the run and shows the progress.
#pragma once

#include <string>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/film_plan.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

// Draws a line with the fields for two times in seconds.
void time_range_fields(const Style& style, std::string& from, std::string& to);

class FilmDialog {
  public:
    void show(const Style& style, const DialogContext& context, Actions& actions);

    // Call when the dialog has closed. The next time it suggests the time range that is visible in the timeline.
    void reset() { open_ = false; }

  private:
    void init(const DialogContext& context);
    void draw_fields(const Style& style);
    bool would_overwrite(const RecordFilm& film);

    FilmForm form_;
    std::string checked_path_; // the path that would_overwrite() checked last
    bool exists_ = false;      // whether that file exists
    bool open_ = false;
};

} // namespace app
