// The screen that lists the points that a lecture has made, during a break and at its end.
#pragma once

#include "app/framework/ui/screen.h"
#include "app/teach/lecture_plan.h"

namespace app {

// A long list takes several steps.
class PointsScreen final : public Screen, public HasLectureSteps {
  public:
    // The catalog has the title under KEY, and the heading of the list under KEY.heading.
    PointsScreen(const Workspace& workspace, std::string key, std::span<const PlanItem> items);

    std::string place() const override { return "teach"; }
    std::string title() const override { return catalog_text(key_); }
    std::string spoken_text() const override;
    ScreenLayout draw(const Style& style, const WindowContext& context, Actions& actions) override;
    bool show_next_step(Actions& consequences) override;
    bool show_previous_step(Actions& consequences) override;
    void begin_at(const LectureStep& step) override;
    void begin_at_end() override { page_ = last_page(); }
    LectureStep current_step() const override { return {std::to_string(page_)}; }

  private:
    std::size_t last_page() const;
    std::vector<std::string> points_on_page() const;

    std::string key_;
    std::vector<PlanItem> items_; // without breaks
    std::size_t page_ = 0;
};

} // namespace app
