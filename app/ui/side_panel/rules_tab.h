// The tab "Rules": Figure 2 of the paper for this run. The diagram of the roles is on top; below it are all rules in
// their boxes, with the number of times that they were applied. A rule is highlighted when it is applied.
#pragma once

#include <optional>

#include "app/actions/action.h"
#include "app/ui/shared/panel_context.h"
#include "app/ui/shared/style.h"

namespace app {

// Remembers what the last frame showed, to scroll to the rules of each step and to a rule that is opened.
class RulesTab {
  public:
    void show(const Style& style, const PanelContext& context, Actions& actions);

  private:
    sim::Time now_ = -1;
    std::optional<raft::Rule> open_rule_;
};

} // namespace app
