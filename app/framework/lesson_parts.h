// The names by which a lesson hides or points at parts of the window: the layers of the stage, and the panels.
#pragma once

#include <optional>
#include <string_view>

#include "raft/lesson/compile.h"
#include "render/scene/view.h"

namespace app {

enum class Panel { Timeline, Inspector, Events, TopBar, Request, LogTable, Code };

lesson::PartNames lesson_parts();

std::string_view name_of(Panel panel);
std::optional<Panel> panel_named(std::string_view name);

// Returns all layers of the stage except the hidden ones.
render::VisibleParts layers_without(const lesson::HiddenParts& hidden);

} // namespace app
