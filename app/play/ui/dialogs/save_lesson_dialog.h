// The dialog that saves a run as a lesson. It asks for a title, and lets the user name the bookmarks.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

struct SaveRunAsLesson : ScreenAction { // Handled by RunScreen.
    std::string title;
};

class SaveLessonDialog {
  public:
    void show(const Style& style, const DialogContext& context, Actions& actions);

  private:
    std::string title_; // stays when the dialog closes, because the user may come back with more bookmarks
};

} // namespace app
