// The Run Until dialog: a condition, and whether to jump or to play to the time when it holds.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/event_search.h"
#include "app/play/ui/dialogs/dialog_context.h"

namespace app {

class RunUntilDialog {
  public:
    void show(const Style& style, const DialogContext& context, Actions& actions);

    // Call when the dialog has closed. The fields keep their contents.
    void reset() { open_ = false; }

  private:
    using Choice = RunUntilForm::Choice;

    void radio_button(const Style& style, Choice choice, const char* id);
    // These two return whether the user pressed Enter in the field.
    bool number_field(const Style& style, std::string& text, Choice choice, const char* id);
    bool custom_condition(const Style& style);

    RunUntilForm form_;
    bool open_ = false;
    bool just_opened_ = false;    // in this frame
    bool choice_focused_ = false; // a radio button has the keyboard focus
};

} // namespace app
