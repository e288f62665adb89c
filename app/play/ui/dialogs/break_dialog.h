// The dialog "Break it": six classic flaws, the list of all flaws on request, and the search for what they break.
#pragma once

#include <optional>

#include "app/framework/ui/style.h"
#include "app/play/ui/dialogs/dialog_context.h"
#include "raft/explore/flaws.h"

namespace app {

class BreakDialog {
  public:
    void show(const Style& style, const DialogContext& context, Actions& actions);
    void reset() { *this = {}; }

  private:
    void classics(const Style& style, const Course& course, Actions& actions);
    void flaw_row(const Style& style, const Course& course, const explore::Flaw& flaw, Actions& actions);
    void flaw_list(const Style& style, const Course& course, Actions& actions);
    void buttons(const Style& style, const DialogContext& context, Actions& actions) const;

    bool shows_all_ = false;
    std::optional<explore::Flaws> ticked_;  // nullopt until the dialog opens
    std::optional<explore::Flaw> expanded_; // a flaw that breaks nothing, whose card is shown instead of a run
};

} // namespace app
