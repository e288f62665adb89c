// The controls for membership: the button that adds a server, and the bar that says who the members are or what a
// change waits for.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

// Returns whether a server is or was outside the cluster, or a change has been requested.
bool uses_membership(const sim::World& world);
// Returns whether a server can join, or a change is in progress.
bool has_membership_work(const Style& style, const sim::World& world);

struct MembersBarPlan {
    float height = 0;
    float width = 0;
    bool text_above = false; // the text has a line of its own
};
// The height does not depend on the text, so that the stage does not move during a change.
MembersBarPlan plan_members_bar(const Style& style, float width);

// Draws at ImGui's cursor.
void members_bar(const Style& style, const RunContext& context, const MembersBarPlan& plan, Actions& actions);

// The items for the menu of the stage: add a server, change the members jointly, and cancel a change.
void membership_items(const Style& style, const RunContext& context, Actions& actions);

} // namespace app
