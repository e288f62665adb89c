// The dialog that saves a picture of each step of a run or lesson, and shows the progress.
#pragma once

#include <string>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

class SlidesDialog {
  public:
    void show(const Style& style, const DialogContext& context, Actions& actions);

    // Call when the dialog has closed. The next time it suggests the whole run again.
    void reset() { is_open_ = false; }

  private:
    void init(const DialogContext& context);
    void draw_form(const Style& style, const DialogContext& context, Actions& actions);
    bool would_overwrite();

    std::string from_; // in seconds, as typed
    std::string to_;
    std::string path_;
    std::string checked_path_; // the path that would_overwrite() checked last
    bool has_files_ = false;   // at that path
    bool is_open_ = false;
};

} // namespace app
