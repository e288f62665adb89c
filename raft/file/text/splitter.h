// Splits a text into lines or events.
#pragma once

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "raft/file/text/json_value.h"
#include "raft/file/text/problem.h"

namespace file::inline abi {

// Calls callback(line, number) for each line, with surrounding whitespace removed. Lines are numbered from 1.
void for_each_line(std::string_view text, auto&& callback) {
    for (std::size_t number = 1; !text.empty(); ++number) {
        const std::size_t end = std::min(text.find('\n'), text.size());
        std::string_view line = text.substr(0, end);
        text.remove_prefix(std::min(end + 1, text.size()));
        constexpr std::string_view kPadding = " \t\r";
        line.remove_suffix(line.size() - (line.find_last_not_of(kPadding) + 1));
        line.remove_prefix(std::min(line.find_first_not_of(kPadding), line.size()));
        callback(line, number);
    }
}

struct EventText {
    std::string_view text; // empty after the last event
    TextPosition begin;
};

// Splits a file into the texts of its events. An event is one line, an object that spans several lines, or an element
// of a top-level JSON list.
class EventSplitter {
  public:
    explicit EventSplitter(std::string_view text);

    EventText next();
    bool is_in_list() const { return is_list_; }

    // Returns whether the program was killed while writing `event`, so that its line is unterminated. `event` must be
    // the last result of next().
    bool is_truncated(const EventText& event) const;

  private:
    EventText next_line();
    EventText next_element();
    void skip_comments(); // also skips whitespace
    void skip(std::size_t count);

    std::string_view rest_;
    TextPosition position_; // where `rest_` starts
    bool is_list_ = false;
    bool ends_cleanly_ = true;
};

// Returns the first event, or the first line that is neither blank nor a comment.
std::string_view first_event(std::string_view text);

// Returns whether "raftarium" is the first key, as in the scenarios that this program writes. This check needs no
// parsing.
bool starts_like_scenario(std::string_view text);

// Adds the event's line to the location of a problem: "term" becomes "line 12: term". Syntax errors already have a line
// and a column.
Problem locate_in_event(const Problem& problem, const EventText& event);

} // namespace file::inline abi
