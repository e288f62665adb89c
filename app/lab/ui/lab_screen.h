// The place "Lab": the list of experiments.
#pragma once

#include "app/framework/ui/screen.h"

namespace app {

// Opens an experiment with the settings of the run that was shown last.
struct MeasureCluster : ScreenAction {};

class LabScreen final : public Screen, public ListsItems {
  public:
    using Screen::Screen;

    std::string place() const override { return "lab"; }
    const Topic* topic() const override { return workspace().course.topic("experiments"); }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;
};

} // namespace app
