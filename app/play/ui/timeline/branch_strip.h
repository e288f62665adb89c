// A strip above the timeline with a row for each branch of the run. The user can show, rename, compare and delete
// branches there.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/session/branch_tree.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

struct BranchStripPlan {
    std::vector<BranchRow> rows; // the rows that fit; empty: there is only space for buttons
    std::size_t omitted_count = 0;
    float title_width = 0; // width of the title left of the rows
    float height = 0;
};

// The height of a strip that has only buttons.
float branch_buttons_height(const Style& style);

// Returns nullopt if there is only one branch or no space. `available_height`: the height that the timeline can spare.
std::optional<BranchStripPlan> plan_branch_strip(const Style& style, const RunContent& context, float available_height);

class BranchStrip {
  public:
    // Fills the current ImGui window, which must be as wide as the timeline.
    void show(const Style& style, const RunContext& context, const BranchStripPlan& plan, Actions& actions);

  private:
    void row(const Style& style, const RunContext& context, history::BranchId branch, const render::Rect& rect,
             Actions& actions);
    void current_branch_button(const Style& style, const RunContext& context);
    void open_menu(const RunContext& context, history::BranchId branch);
    void menu(const Style& style, const RunContext& context, Actions& actions);

    std::optional<history::BranchId> menu_branch_;
    bool menu_requested_ = false;
    std::string new_name_; // the text in the menu's name field
};

} // namespace app
