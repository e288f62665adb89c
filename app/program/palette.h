// The command palette: finds a place, a command, an item of the course or a flaw by its name in any language.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/commands/command_table.h"
#include "app/program/menu_context.h"

namespace app {

struct PaletteEntry {
    std::string id;
    std::string title;
    std::string remark; // its kind, or its key
    Outcome outcome;
    std::string keywords = {}; // its texts in all languages, in lower case
};

class Palette {
  public:
    void show(const Style& style, const MenuContext& context, Actions& actions);

  private:
    std::vector<const PaletteEntry*> matches() const;

    std::vector<PaletteEntry> entries_; // made once, because the run stands still while the palette is open
    std::string query_;
    int selected_ = 0;
};

} // namespace app
