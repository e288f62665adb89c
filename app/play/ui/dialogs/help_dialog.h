// The Help dialog: keys, mouse gestures, a legend of the symbols, suggestions to try, and a glossary.
#pragma once

#include <optional>

#include "app/framework/action.h"
#include "app/framework/lesson_library.h"
#include "app/framework/ui/style.h"

namespace app {

enum class HelpPage { Keys, AllKeys, Mouse, Symbols, Glossary };

class HelpDialog {
  public:
    void show(const Style& base_style, const LessonLibrary& lessons, Actions& actions);

  private:
    std::optional<HelpPage> chosen_page_; // it stays while the dialog is closed
};

} // namespace app
