// The dialog for a new cluster, or for the timing of the current one. It warns if the values make a successful election
// unlikely.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/cluster_form.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

// Opens the screen on which the user sets up each node and link. It shows what the user has last entered there.
struct OpenSetup : ScreenAction {
    std::optional<Cluster> cluster = {}; // replaces the size and the other settings
};

class ClusterDialog {
  public:
    // Draws the dialog. `dialog` is NewCluster or Timing.
    void show(const Style& style, const DialogContext& context, Dialog dialog, Actions& actions);

    // Call when the dialog has closed, so that it is initialized again the next time.
    void reset() { open_dialog_ = Dialog::None; }

  private:
    void init(const DialogContext& context, Dialog dialog);
    std::variant<Cluster, ClusterFormProblem> parse() const;
    bool draw_fields(const Style& style); // returns whether the user pressed Enter in a field

    Dialog open_dialog_ = Dialog::None;
    sim::Config base_config_; // the settings without a field in the dialog
    ClusterForm form_;
    ClusterForm last_cluster_form_ = cluster_form_of({}); // the form of the most recently started cluster
    // Whether the long form with all settings is shown. It stays set, because the next form starts with the same
    // values.
    bool shows_all_ = false;
    bool focus_requested_ = false;
    bool choice_focused_ = false; // one of the node count buttons has the keyboard focus
};

} // namespace app
