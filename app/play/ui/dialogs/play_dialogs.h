// Draws whichever dialog of Play is open, and keeps what the user has entered in each.
#pragma once

#include "app/play/ui/dialogs/break_dialog.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/play/ui/dialogs/film_dialog.h"
#include "app/play/ui/dialogs/help_dialog.h"
#include "app/play/ui/dialogs/run_until_dialog.h"
#include "app/play/ui/dialogs/slides_dialog.h"

namespace app {

class PlayDialogs {
  public:
    // Call in every frame.
    void show(const Style& style, const DialogContext& context, Actions& actions);

  private:
    Dialog last_dialog_;
    HelpDialog help_;
    FilmDialog film_;
    SlidesDialog slides_;
    ClusterDialog cluster_;
    RunUntilDialog run_until_;
    BreakDialog break_it_;
};

} // namespace app
