// Prints a scene as readable text, one shape or hit area per line, in whole pixels and with colours by name.
#pragma once

#include <string>

#include "render/scene/scene.h"
#include "render/scene/theme.h"

namespace picture_tests {

std::string scene_text(const render::Scene& scene, const render::Theme& theme);

} // namespace picture_tests
