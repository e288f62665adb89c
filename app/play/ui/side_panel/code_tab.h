// The Code tab: the method of the listing that a node has just run. From top to bottom it has the nodes that have
// acted, the code, and a footer that explains one line.
#pragma once

#include <tuple>

#include "app/framework/action.h"
#include "app/play/ui/shared/run_context.h"
#include "app/play/ui/side_panel/code_view.h"

namespace app {

class CodeTab {
  public:
    // Fills the current ImGui window.
    void show(const Style& style, const RunContext& context, Actions& actions);

  private:
    void show_code(const Style& style, const RunContext& context, Actions& actions);

    // The version of the data, the width, the em, and whether small text has its normal size.
    Cached<std::tuple<std::uint64_t, float, float, bool>, CodeLayout> layout_;
    // The version of the layout and the height of the window for which the code was last scrolled.
    std::pair<std::uint64_t, float> scrolled_for_;
};

} // namespace app
