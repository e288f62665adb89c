// The screen of the recap, and the kind of course item that opens it.
#pragma once

#include "app/framework/ui/page_screen.h"

namespace app {

inline constexpr std::string_view kRecapKind = "recap";

struct OpenRecap : ScreenAction {};

class RecapScreen final : public PageScreen, public PlaysItem {
  public:
    using PageScreen::PageScreen;

    std::string place() const override { return "learn"; }
    std::string spoken_text() const override { return catalog_text("recap.title.about"); }
    const CourseItem* item() const override { return workspace().course.find(item_key(kRecapKind, kCorePath)); }
    // The recap asks nothing, so it is done once the user has seen it.
    bool is_finished() const override { return true; }

  private:
    void draw_page(const PageContext& context) override;
    bool handle(const Action& /*action*/, Actions& /*consequences*/) override { return false; }
};

// Its only item has the id of the core path.
class RecapItemKind final : public ItemKind {
  public:
    using ItemKind::ItemKind;

    std::string_view name() const override { return kRecapKind; }
    bool exists(const CourseItem& item) const override { return item.id == kCorePath; }
    std::string title(const CourseItem& /*item*/, const Language& language) const override {
        return std::string(language.catalog.get("recap.title"));
    }
    Action action_to_open(const CourseItem& /*item*/, std::optional<std::size_t> /*chapter*/) const override {
        return OpenRecap{};
    }
    ScreenOrProblem lecture_screen(const CourseItem& /*item*/) const override {
        return std::make_shared<RecapScreen>(workspace());
    }
};

} // namespace app
