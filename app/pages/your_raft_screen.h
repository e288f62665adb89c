// Your Raft: sample traces, the ways to open a log or a trace, and how to write one.
#pragma once

#include "app/framework/ui/screen.h"

namespace app {

class YourRaftScreen final : public Screen, public ListsItems {
  public:
    explicit YourRaftScreen(const Workspace& workspace);
    std::string place() const override { return "your-raft"; }
    const Topic* topic() const override { return workspace().course.topic("traces"); }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;

  private:
    std::string example_; // the text of a short trace
};

} // namespace app
