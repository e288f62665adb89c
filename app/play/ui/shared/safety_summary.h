// A line that shows whether the five properties of Figure 3 hold up to the current time.
#pragma once

#include "app/framework/ui/style.h"
#include "app/play/ui/shared/run_context.h"

namespace app {

std::string_view icon_of(check::Status status);
render::Color color_of(const Style& style, check::Status status);

// Draws at ImGui's cursor. If the run is broken, a click opens the Safety view.
void safety_summary(const Style& style, const RunContext& context, ImVec2 size, Actions& actions);

} // namespace app
