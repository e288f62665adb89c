// The Rules tab: Figure 2 of the paper for this run. The role diagram is at the top. Below it are all rules in their
// boxes, each with the number of times it was applied. A rule is highlighted when it is applied.
#pragma once

#include <optional>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/panel_data/rules_data.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// The lesson and chapter that show what happens without a rule. The lesson name is empty if there is none.
struct RuleLesson {
    raft::Rule rule{};
    std::string_view lesson; // the file's name without its extension
    std::size_t chapter = 0;
};
RuleLesson lesson_without(raft::Rule rule);

// The Rules tab. It remembers the last frame's time and expanded rule, so that it can scroll when either changes.
class RulesTab {
  public:
    void show(const Style& style, const RunContext& context, Actions& actions);

  private:
    sim::Time now_ = -1;
    std::optional<raft::Rule> expanded_rule_;
};

} // namespace app
