// The page of the Code tab about a rule or a line: what the rule says, where it was applied, and the ways to get it
// wrong, each as a change of the code.
#pragma once

#include <cstddef>
#include <string_view>

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// The lesson and chapter that show what happens without a rule. The lesson name is empty if there is none.
struct RuleLesson {
    raft::Rule rule{};
    std::string_view lesson; // the file's name without its extension
    std::size_t chapter = 0;
};
RuleLesson lesson_without(raft::Rule rule);

// Draws at ImGui's cursor. Requires ViewState::has_rule_page().
void rule_page(const Style& style, const RunContext& context, Actions& actions);

// Lists the rules that this run can use and the listing lacks, such as those of snapshots. Each opens its page.
void other_rules(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
