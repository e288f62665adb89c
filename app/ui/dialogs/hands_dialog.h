// The dialog in which a lecturer enters the show of hands for a lesson's question: once before the students discuss it
// with their neighbors, and once after.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

class HandsDialog {
  public:
    // The counts stay until the dialog is shown for another question, so that the class can look at the stage between.
    void show(const Style& style, const PanelContext& context, Actions& actions);

  private:
    void draw_bar(const Style& style, std::size_t round, std::size_t choice);

    std::string question_;                  // identifies the question of the counts
    std::array<std::vector<int>, 2> hands_; // by round and choice
    bool has_second_round_ = false;
};

} // namespace app
