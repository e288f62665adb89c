// The controls of an experiment: its sliders and choices, and what the plot shows.
#pragma once

#include "app/framework/ui/style.h"
#include "app/lab/lab_view.h"

namespace app {

// Draws them at the cursor, and returns the view with the user's changes. `mistyped` receives the setting for which the
// user has entered something that is not a value.
LabView setting_controls(const Style& style, const lab::Experiment& experiment, LabView view,
                         std::optional<lab::Setting>& mistyped);

} // namespace app
