// Looks up the names that the theme gives to the colours of a picture.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "render/scene/theme.h"

namespace picture_tests {

class ColorNames {
  public:
    explicit ColorNames(const render::Theme& theme);

    // Returns the name of the colour, ignoring its alpha, or nullopt if the theme does not have it.
    std::optional<std::string> find(render::Color color) const;

  private:
    void add(const std::string& prefix, const render::Theme& theme);

    std::vector<std::pair<std::string, render::Color>> names_;
};

} // namespace picture_tests
