// The events of a file, one by one: one a line or over several lines, or the elements of one JSON list.
#pragma once

#include <string_view>

#include "raft/file/json_value.h"
#include "raft/file/problem.h"

namespace file {

struct EventText {
    std::string_view text; // empty behind the last event
    TextPlace begin;
};

class EventTexts {
  public:
    explicit EventTexts(std::string_view text);

    EventText next();

    // Was the program killed while it wrote this event, the last one that next() gave? Then its line has no end.
    bool broke_off(const EventText& event) const;

  private:
    EventText next_line();
    EventText next_element();
    void skip_comments(); // and blanks
    void skip(std::size_t count);

    std::string_view rest_;
    TextPlace place_; // of the rest
    bool is_list_ = false;
    bool has_last_end_ = true;
};

// The first event, or the first line that says something else.
std::string_view first_event(std::string_view text);

// Is what may be an event a scenario? Our own ones say so at once, and need not be read for it.
bool begins_scenario(std::string_view text);

// What is wrong with an event: "term" becomes "line 12: term". What is not JSON has its line and column already.
Problem in_event(const Problem& problem, const EventText& event);

} // namespace file
