// The page of a topic, of the core path, or of another list such as that of all scenarios.
#pragma once

#include "app/framework/ui/screen.h"

namespace app {

class TopicScreen final : public Screen, public ListsItems {
  public:
    TopicScreen(const Workspace& workspace, const Topic& topic) : Screen(workspace), topic_(topic) {}

    std::string place() const override { return topic_.place; }
    std::string spoken_text() const override {
        return std::string(workspace().language().catalog.get("topic." + topic_.id));
    }
    ShareLink link() const override {
        return {.page = "topic=" + topic_.id, .language = workspace().settings.language};
    }
    const Topic* topic() const override { return &topic_; }
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;

  private:
    const Topic& topic_;
};

} // namespace app
