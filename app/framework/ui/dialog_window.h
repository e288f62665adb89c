// The modal window of a dialog, centered in the program's window.
#pragma once

#include <cstddef>
#include <string_view>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"

namespace app {

// Returns true if the dialog is open: the caller then adds the contents and calls end_dialog. `width` is in em and is
// limited to the program's window.
bool begin_dialog(const Style& style, std::string_view title, const char* id, float width, Actions& actions);
void end_dialog();

// While this object exists, items go into the part of the dialog above its buttons. If the window is too short for the
// whole dialog, as on a phone, this part scrolls and the buttons stay visible.
class DialogBody {
  public:
    explicit DialogBody(const Style& style);
    DialogBody(const DialogBody&) = delete;
    DialogBody& operator=(const DialogBody&) = delete;
    ~DialogBody();

  private:
    float padding_ = 0;
};

// Draws a Cancel button beside the button that accepts the dialog.
void cancel_button(const Style& style, Actions& actions);

// Returns the number of columns that fit in the dialog, from 1 to `max_columns`. `min_column_width` is in em.
std::size_t dialog_columns(const Style& style, float min_column_width, std::size_t max_columns);

// Returns whether Enter accepts the dialog: it was pressed and does not activate an item. Call after all items. If
// `choice_focused` is true, the focused item is one of several choices, and Enter accepts the dialog too.
bool enter_accepts(bool choice_focused);

} // namespace app
