// The dialog that saves a run as a lesson. It asks for a title, and lets the user name the bookmarks.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

struct SaveRunAsLesson : ScreenAction { // Handled by RunScreen.
    std::string title;
};

// These two concern the run that was shown last. The feature that keeps the teacher's drafts handles them.
struct StoreLessonDraft : ScreenAction {
    std::string title;
};
struct RemoveLessonDraft : ScreenAction {
    bool is_saved = false; // otherwise the user discards it, and can bring it back
};

void save_lesson_dialog(const Style& style, const DialogContext& context, Actions& actions);

} // namespace app
