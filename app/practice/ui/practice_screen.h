// The place "Practice": the list of the exam, the questions and the challenges.
#pragma once

#include "app/framework/ui/page_screen.h"

namespace app {

struct OpenChallenge : ScreenAction {
    std::size_t index = 0; // among the shipped challenges, in the order of their file
};

class PracticeScreen final : public PageScreen, public ListsItems {
  public:
    using PageScreen::PageScreen;

    std::string place() const override { return "practice"; }
    std::string spoken_text() const override { return catalog_text("practice.title"); }
    const Topic* topic() const override { return workspace().course.topic("challenges"); }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    void draw_buttons(const PageContext& context) const;
};

} // namespace app
