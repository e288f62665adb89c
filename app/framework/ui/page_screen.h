// The base of the screens whose buttons can be pressed with keys: tasks, forms and the like.
#pragma once

#include "app/framework/ui/page_widgets.h"
#include "app/framework/ui/screen.h"

namespace app {

// The shortcut keys that the user has just pressed. When the page is next drawn, the matching button acts as if it had
// been clicked.
struct PageKeys {
    bool next = false;
    bool enter = false;
    std::optional<std::size_t> choice = {}; // 0 for the key 1
};

// What the parts of a page need for drawing one frame.
struct PageContext {
    const Style& style;
    const WindowContext& window;
    PageKeys& keys;
    Actions& actions;

    const Language& language() const { return style.languages.get(style.language, style.catalog.names()); }
    std::string text(const lesson::Texts& texts) const { return localized_text(texts, style.language); }
};

class PageScreen : public Screen, public ShowsStoredWork {
  public:
    using Screen::Screen;

    ScreenLayout draw(const Style& style, const WindowContext& window, Actions& actions) final;
    bool apply(const Action& action, Actions& consequences) final;
    // A page reads the stored work whenever it is entered, because another screen may have changed it too.
    void reload() final { enter(); }

  private:
    // These two are like draw() and apply(), which take care of the keys and then call them.
    virtual void draw_page(const PageContext& context) = 0;
    virtual bool handle(const Action& action, Actions& consequences) = 0;

    PageKeys keys_;
    std::optional<int> id_; // for Dear ImGui
};

// Returns the digit that the user has just typed, from 0 to 9.
std::optional<std::size_t> typed_digit(const PageContext& context);

// A button continues the row of the last item, unless `begins_row`.
struct ActionButton {
    std::string_view key; // the catalog key of its label, and its id
    bool is_enabled = true;
    bool is_primary = false;
    bool is_next = false; // it leads to the next question or task
    bool begins_row = false;
    std::optional<std::size_t> choice = {}; // the index of the answer that the button gives, if any
};
// Draws the button, and returns whether the user has clicked it or pressed its key. The key is a digit for a choice,
// Enter for the primary button, and → for the one that leads on.
bool page_button(const PageContext& context, const ActionButton& button);
// Adds the action if the button is pressed.
void action_button(const PageContext& context, const ActionButton& button, const Action& action);

// Offers the next item of the course, if there is one.
void next_item_row(const PageContext& context);

} // namespace app
