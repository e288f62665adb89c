// Keeps the page's elements for screen readers (mirror.js) equal to the program's accessibility tree.
#pragma once

#include <vector>

#include "app/framework/ui/accessibility_tree.h"

namespace app {

class Mirror {
  public:
    // Passes on the nodes that have changed since the last call. The nodes of a large new screen take several calls.
    void update(const AccessibilityTree& tree);
    bool is_complete() const { return is_complete_; }

  private:
    std::vector<AccessibleNode> nodes_; // as the script knows them
    int version_ = 0;
    int visit_ = 0;
    bool is_complete_ = true;
};

} // namespace app
