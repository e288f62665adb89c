#include "app/play/ui/dialogs/play_dialogs.h"

#include <utility>

#include "app/play/session/play_overlays.h"
#include "app/play/ui/dialogs/save_lesson_dialog.h"

namespace app {

void PlayDialogs::show(const Style& style, const DialogContext& context, Actions& actions) {
    const Dialog dialog = context.window.overlays.dialog;
    if (std::exchange(last_dialog_, dialog) != dialog) {
        film_.reset();
        slides_.reset();
        cluster_.reset();
        run_until_.reset();
        break_it_.reset();
    }
    if (dialog == Dialog::Help) return help_.show(style, context.window.lessons, actions);
    const std::optional<PlayDialog> own = dialog.as<PlayDialog>();
    if (!own) return;
    switch (*own) {
        case PlayDialog::NewCluster:
        case PlayDialog::Timing: return cluster_.show(style, context, dialog, actions);
        case PlayDialog::RunUntil: return run_until_.show(style, context, actions);
        case PlayDialog::BreakIt: return break_it_.show(style, context, actions);
        case PlayDialog::Film: return film_.show(style, context, actions);
        case PlayDialog::Slides: return slides_.show(style, context, actions);
        case PlayDialog::SaveLesson: return save_lesson_dialog(style, context, actions);
        case PlayDialog::ShowOfHands: return; // it takes the place of the lesson card
    }
}

} // namespace app
