// The plan of a lecture: a list of items, their texts, and the file that holds them.
#pragma once

#include "app/framework/course.h"
#include "app/play/files/open_document.h"

namespace app {

inline constexpr std::size_t kMaxPlanItems = 40;
inline constexpr int kMaxItemMinutes = 600;
// A plan is written again after each change, and must fit into a link.
inline constexpr std::size_t kMaxOwnFileSize = std::size_t{256} << 10U;
inline constexpr std::string_view kBreakKey = "break";

struct PlanItem {
    std::string key = {};   // a CourseItem::key() or kBreakKey; empty for the lecturer's own run or lesson
    std::string file = {};  // the text of that run or lesson
    std::string title = {}; // of that run or lesson
    std::string point = {}; // what the class should remember; empty: see point_of()
    int minutes = 5;

    bool is_break() const { return key == kBreakKey; }
    bool is_own() const { return key.empty(); }
    friend bool operator==(const PlanItem&, const PlanItem&) = default;
};

struct LecturePlan {
    std::string title;
    std::vector<PlanItem> items = {};

    friend bool operator==(const LecturePlan&, const LecturePlan&) = default;
};

PlanItem plan_item_of(const CourseItem& item);
// Returns a plan that comes with the program. It has a break between the topic's sections.
LecturePlan plan_of(const Topic& topic, const Language& language);

// --- Texts, in the current language ---

std::string title_of(const LecturePlan& plan, const Workspace& workspace);
// "About 38 min".
std::string length_text(const LecturePlan& plan, const Workspace& workspace);
std::string title_of(const PlanItem& item, const Workspace& workspace);
// "Challenge · Elect a leader".
std::string label_of(const PlanItem& item, const Workspace& workspace);
// Without the lecturer's own point, this is the catalog's "point.KIND.ID", or else the label.
std::string point_of(const PlanItem& item, const Workspace& workspace);

// --- Opening the items ---

file::Problem unknown_item_problem();
// Opens the run or lesson of one of the lecturer's own items.
OpenedFile open_own_item(const PlanItem& item);
// Returns a line for each item that a lecture could not show.
std::vector<std::string> problems_of(const LecturePlan& plan, const Workspace& workspace);

// --- The file ---

// Returns nullopt if the text is not meant to be a plan. Keys that the course lacks are kept.
std::optional<std::variant<LecturePlan, file::Problem>> read_plan(std::string_view text);
std::string write_plan(const LecturePlan& plan);

} // namespace app
