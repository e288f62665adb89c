// The command palette: finds a place, a command, an item of the course or a flaw by its name in any language.
#pragma once

#include "app/framework/ui/style.h"
#include "app/program/menu_context.h"

namespace app {

class Palette {
  public:
    void show(const Style& style, const MenuContext& context, Actions& actions);

  private:
    std::vector<const PaletteEntry*> matches() const;

    // Made once, because the run stands still while the palette is open. Their keywords are their texts in all
    // languages, in lower case.
    std::vector<PaletteEntry> entries_;
    std::string query_;
    int selected_ = 0;
};

} // namespace app
