// What the window has on every screen: the top bar, the dialogs and the notice.
#pragma once

#include "app/play/ui/dialogs/break_dialog.h"
#include "app/play/ui/dialogs/cluster_dialog.h"
#include "app/play/ui/dialogs/film_dialog.h"
#include "app/play/ui/dialogs/run_until_dialog.h"
#include "app/program/file_dialog.h"
#include "app/program/palette.h"
#include "app/program/top_bar.h"

namespace app {

// The contexts of the parts around the screen, for one frame.
struct FrameContext {
    MenuContext menus;
    DialogContext dialogs;
};

class MainWindow {
  public:
    // Call between ImGui::NewFrame and ImGui::Render.
    void draw(const Style& style, const FrameContext& context, Screen& screen, const TopBarPlan& bar, Actions& actions);

  private:
    void draw_dialog(const Style& style, const FrameContext& context, Actions& actions);

    int last_visit_ = 0;
    Dialog last_dialog_ = Dialog::None;
    FileDialog file_dialog_;
    FilmDialog film_dialog_;
    ClusterDialog cluster_dialog_;
    RunUntilDialog until_dialog_;
    BreakDialog break_dialog_;
    Palette palette_;
};

} // namespace app
