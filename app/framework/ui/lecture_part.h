// What a screen knows of the lecture that shows it. app/teach implements this interface.
#pragma once

#include "app/framework/ui/menu_items.h"

namespace app {

// Names a step within one item of a lecture, such as the number of a lesson's step or the moves of a challenge. Only
// the item's screen understands the words. They may consist of letters, digits, spaces, '-' and '_'. The first step
// needs no words.
using LectureStep = std::vector<std::string>;

// Returns the first word as a number, or 0 if it is not one.
std::uint64_t step_number(const LectureStep& step);

class LecturePart {
  public:
    LecturePart() = default;
    LecturePart(const LecturePart&) = delete;
    LecturePart& operator=(const LecturePart&) = delete;
    virtual ~LecturePart() = default;

    // The index equals the count on the screen that ends the lecture.
    virtual std::size_t item_index() const = 0;
    virtual std::size_t item_count() const = 0;
    // These three correspond to functions of Screen. The address replaces the screen's, the menu items are added to the
    // screen's, and apply() sees each action before the screen does.
    virtual std::string address() const = 0;
    virtual void menu_items(const Style& style, Actions& actions) const = 0;
    virtual bool apply(const Action& action, Actions& consequences) = 0;
    // Stores the step if it has changed. A lecture that was last stored as running resumes at the next start.
    virtual void store_position(bool is_running) = 0;
};

} // namespace app
