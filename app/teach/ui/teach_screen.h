// Teach: lecture plans, homework, and material for slides.
#pragma once

#include "app/framework/ui/screen.h"

namespace app {

class TeachScreen final : public Screen {
  public:
    using Screen::Screen;
    std::string place() const override { return "teach"; }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;
};

} // namespace app
