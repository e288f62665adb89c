#include "raft/file/text/splitter.h"

#include <algorithm>
#include <string>

#include "raft/file/text/json_value.h"

namespace file::inline abi {
namespace {

constexpr std::string_view kSpaceBetweenValues = " \t\r\n";

// Returns the length of the comment or Markdown fence at the start of the text, or 0 if there is none.
std::size_t comment_length(std::string_view text) {
    if (text.starts_with('{')) return 0; // nearly all lines are events
    if (text.starts_with("/*")) {
        const std::size_t end = text.find("*/", 2);
        return end == std::string_view::npos ? 0 : end + 2;
    }
    const std::string_view line = text.substr(0, text.find('\n'));
    return line.starts_with('#') || line.starts_with("//") || is_fence(line) ? line.size() : 0;
}

// Returns the end of the list element at the start of the text: after its closing bracket, or before the comma or
// bracket that follows it.
std::size_t end_of_element(std::string_view text) {
    int depth = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == '"') {
            for (++i; i < text.size() && text[i] != '"'; ++i)
                i += text[i] == '\\' ? 1 : 0;
        } else if (c == '{' || c == '[') {
            ++depth;
        } else if (depth == 0 && (c == ',' || c == ']' || c == '}')) {
            return std::max<std::size_t>(i, 1); // a stray separator is an element of its own
        } else if ((c == '}' || c == ']') && --depth == 0) {
            return i + 1;
        }
    }
    return text.size();
}

// Returns the position of the quote that closes the string at `at`, or the end of the line if the string is
// unterminated.
std::size_t end_of_quoted(std::string_view text, std::size_t at) {
    for (++at; at < text.size() && text[at] != '"' && text[at] != '\n'; ++at)
        at += text[at] == '\\' ? 1 : 0;
    return std::min(at, text.size());
}

// Returns the end of the line on which the object at the start of the text closes. If the text stops looking like an
// object, returns the end of its first line, so that a truncated event does not swallow the next one.
std::size_t end_of_event(std::string_view text) {
    const std::size_t first_line_end = std::min(text.find('\n'), text.size());
    if (!text.starts_with('{')) return first_line_end;
    constexpr std::string_view kAllowedOutsideQuotes = " \t\r\n{}[]:,+-.0123456789Etruefalsn";
    std::string open_brackets;
    char last = '\0';
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == ' ' || c == '\t' || c == '\r' || c == '\n') continue;
        if (c == '"') {
            i = end_of_quoted(text, i);
            if (i < text.size() && text[i] == '\n') return first_line_end;
        } else if (c == '{' || c == '[') {
            const bool is_allowed =
                open_brackets.empty() || last == ':' || (open_brackets.back() == '[' && (last == '[' || last == ','));
            if (!is_allowed) return first_line_end;
            open_brackets += c;
        } else if (c == '}' || c == ']') {
            open_brackets.pop_back();
            if (open_brackets.empty()) return std::min(text.find('\n', i), text.size());
        } else if (c > 0 && kAllowedOutsideQuotes.find(c) == std::string_view::npos) {
            return first_line_end;
        }
        last = c;
    }
    return text.size();
}

// Distinguishes a list of events from a log line such as "[INFO] started".
bool starts_list(std::string_view text) {
    if (!text.starts_with('[')) return false;
    const std::size_t next = text.find_first_of("{]\n", 1);
    return next == std::string_view::npos || text[next] != ']' ||
           text.find_first_not_of(kSpaceBetweenValues, 1) == next;
}

} // namespace

EventSplitter::EventSplitter(std::string_view text)
    : rest_(text),
      ends_cleanly_(text.empty() || std::string_view("\n\r}").find(text.back()) != std::string_view::npos) {
    skip_comments();
    is_list_ = starts_list(rest_);
    if (is_list_) skip(1);
}

EventText EventSplitter::next() {
    return is_list_ ? next_element() : next_line();
}

EventText EventSplitter::next_line() {
    skip_comments();
    const std::size_t end = end_of_event(rest_);
    const std::string_view lines = rest_.substr(0, end);
    const TextPosition begin = position_;
    if (lines.empty()) return {{}, position_};
    rest_.remove_prefix(std::min(end + 1, rest_.size()));
    position_ = {.line = begin.line + 1 + static_cast<std::size_t>(std::ranges::count(lines, '\n'))};
    return {lines.substr(0, lines.find_last_not_of(kSpaceBetweenValues) + 1), begin};
}

EventText EventSplitter::next_element() {
    skip_comments();
    if (rest_.starts_with(']')) {
        skip(1);
        is_list_ = false; // only blank lines and comments may follow
        return next_line();
    }
    if (rest_.empty()) {
        is_list_ = false;
        return {"[", position_}; // the list is unterminated: parsing "[" reports that
    }
    const EventText element{rest_.substr(0, end_of_element(rest_)), position_};
    skip(element.text.size());
    skip_comments();
    if (rest_.starts_with(',')) skip(1);
    return element;
}

void EventSplitter::skip_comments() {
    for (std::size_t length = 1; length > 0; skip(length)) {
        skip(std::min(rest_.find_first_not_of(kSpaceBetweenValues), rest_.size()));
        length = comment_length(rest_);
    }
}

void EventSplitter::skip(std::size_t count) {
    for (const char c : rest_.substr(0, count)) {
        if (c == '\n') {
            ++position_.line;
            position_.column = 1;
        } else if ((static_cast<unsigned char>(c) & 0xC0U) != 0x80) {
            ++position_.column;
        }
    }
    rest_.remove_prefix(count);
}

bool EventSplitter::is_truncated(const EventText& event) const {
    return !ends_cleanly_ && event.text.starts_with('{') && EventSplitter(*this).next().text.empty();
}

std::string_view first_event(std::string_view text) {
    return EventSplitter(text).next().text;
}

bool starts_like_scenario(std::string_view text) {
    return text.substr(0, text.find(':')).find("\"raftarium\"") != std::string_view::npos;
}

Problem locate_in_event(const Problem& problem, const EventText& event) {
    if (problem.location.starts_with("line ")) return problem;
    const std::string line = "line " + std::to_string(event.begin.line);
    const bool is_top_level = problem.location.empty() || problem.location == "scenario";
    return {is_top_level ? line : line + ": " + problem.location, problem.message};
}

} // namespace file::inline abi
