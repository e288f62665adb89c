// An item of the course, and the interface through which a feature adds a kind of items.
#pragma once

#include <map>

#include "app/framework/action.h"
#include "app/framework/workspace.h"

namespace app {

// The names of the kinds that code outside their own feature asks for.
inline constexpr std::string_view kLessonKind = "lesson";
inline constexpr std::string_view kScenarioKind = "scenario";
inline constexpr std::string_view kCounterexampleKind = "breaks";
inline constexpr std::string_view kExamKind = "exam";
// The id of the exam that ends the core path.
inline constexpr std::string_view kExamId = "practice";

// Returns a key such as "lesson=walkthrough", which is also the link to a shipped item.
std::string item_key(std::string_view kind, std::string_view id);

struct CourseItem {
    std::string_view kind; // see ItemKind::name()
    std::string id;        // the path for a lesson from outside the assets
    std::string path;      // empty if the item has no file of its own
    int minutes = 0;       // an estimate; 0: unknown
    std::string picture;   // the key of an item whose picture it borrows; may be empty

    bool is_core = false; // it is on the core path
    bool has_card = true; // on the page of its topic; otherwise only menus and links lead to it
    // The ids of ideas. The course's order must teach each idea before an item needs it.
    std::vector<std::string> teaches = {};
    std::vector<std::string> needs = {};
    // Maps an idea to the id of the chapter that teaches it, unless that is the lesson's first one.
    std::map<std::string, std::string, std::less<>> chapters = {};
    // The id of a lesson's last chapter, if that only says goodbye to the reader. A lecture leaves it out.
    std::string farewell = {};

    std::string key() const { return item_key(kind, id); }
};

using ScreenOrProblem = std::variant<std::shared_ptr<Screen>, file::Problem>;

class ItemKind {
  public:
    explicit ItemKind(const Workspace& workspace) : workspace_(workspace) {}
    ItemKind(const ItemKind&) = delete;
    ItemKind& operator=(const ItemKind&) = delete;
    virtual ~ItemKind() = default;

    // Returns a literal. The course file, links, the progress file and the catalog ("kind.NAME") use it.
    virtual std::string_view name() const = 0;
    // Returns an empty path if the item has no file of its own.
    virtual std::filesystem::path path_of(const std::string& /*id*/) const { return {}; }
    // By default, an item exists if its file does.
    virtual bool exists(const CourseItem& item) const;
    // Returns the ids of the items that the course has even if its file does not list them.
    virtual std::vector<std::string> shipped_ids() const { return {}; }

    virtual std::string title(const CourseItem& item, const Language& language) const = 0;
    // The tooltip of the item's card.
    virtual std::string about(const CourseItem& /*item*/, const Language& /*language*/) const { return {}; }
    // The moment of a run that the card shows. This function may run the engine.
    virtual std::optional<sim::World> picture(const CourseItem& /*item*/) const { return std::nullopt; }
    // By default, the action opens the item's file.
    virtual Action action_to_open(const CourseItem& item, std::optional<std::size_t> chapter) const;
    // Returns a new screen that shows the item in a lecture, whatever the user has done with it before.
    virtual ScreenOrProblem lecture_screen(const CourseItem& item) const = 0;

    // Returns whether the progress file records that the user has opened or finished such an item.
    virtual bool counts_as_progress() const { return true; }
    // By default, an item is done once its screen has been finished (PlaysItem::is_finished).
    virtual bool is_done(const CourseItem& item) const;
    // Returns whether the item has stored work to resume. To have opened it is not enough.
    virtual bool is_begun(const CourseItem& /*item*/) const { return false; }
    // Says on the card how well the user has done, such as "★★☆" or "6 of 8 right".
    virtual std::string rating_text(const CourseItem& /*item*/) const { return {}; }

  protected:
    const Workspace& workspace() const { return workspace_; }

  private:
    const Workspace& workspace_;
};

} // namespace app
