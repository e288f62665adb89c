// The building blocks of menus: rows, submenus and headings.
#pragma once

#include <string>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/overlays.h"
#include "app/framework/ui/style.h"

namespace app {

// Returns the shortcut to show at the right end of a menu item, or nullptr on a touch screen.
const char* visible_shortcut(const Style& style, const char* keys);

// Explains why the last item is disabled, if it is: in a tooltip, or in a notice when it is tapped.
void explain_disabled(const Style& style, const std::optional<Notice>& reason, Actions& actions);

// A submenu. It opens beside its parent menu, or expands inline if there is no space beside it or on a touch screen,
// where the hand would cover it.
class Submenu {
  public:
    // `max_item_width` is the width of the longest item in pixels. The other constructor assumes an ordinary menu.
    Submenu(const Style& style, const std::string& label, float max_item_width, bool enabled = true);
    explicit Submenu(const Style& style, const std::string& label, bool enabled = true)
        : Submenu(style, label, style.em * 14, enabled) {}
    Submenu(const Submenu&) = delete;
    Submenu& operator=(const Submenu&) = delete;
    ~Submenu();

    explicit operator bool() const { return open_; }

  private:
    bool inline_ = false;
    bool open_ = false;
};

struct MenuRow {
    std::string label; // including the id
    Action action;
    bool checked = false;
    std::string tooltip = {};
    bool enabled = true;
};
struct RowGroup {
    std::string label; // of their submenu; empty if they have none
    std::vector<MenuRow> rows = {};
};
inline constexpr std::size_t kMaxMenuRows = 12;
// Adds the rows to the open menu. Those that exceed kMaxMenuRows go into a submenu.
void menu_rows(const Style& style, const std::vector<MenuRow>& rows, Actions& actions);
// Draws nothing if there are no rows.
void submenu_of_rows(const Style& style, const std::string& label, const std::vector<MenuRow>& rows, Actions& actions);

void menu_heading(const Style& style, std::string_view text);

} // namespace app
