#include "raft/file/event_texts.h"

#include <algorithm>
#include <string>

#include "raft/file/tidy_json.h"

namespace file {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

// The length of the comment that begins the text, or of the line that surrounds code in Markdown; 0: there is none.
std::size_t length_of_comment(std::string_view text) {
    if (text.starts_with('{')) return 0; // nearly all lines are events
    if (text.starts_with("/*")) {
        const std::size_t end = text.find("*/", 2);
        return end == std::string_view::npos ? 0 : end + 2;
    }
    const std::string_view line = text.substr(0, text.find('\n'));
    return line.starts_with('#') || line.starts_with("//") || is_fence(line) ? line.size() : 0;
}

// Where the element at the start of the text ends: behind its last bracket, or before the comma or bracket after it.
std::size_t end_of_element(std::string_view text) {
    int open = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == '"') {
            for (++i; i < text.size() && text[i] != '"'; ++i)
                i += text[i] == '\\' ? 1 : 0;
        } else if (c == '{' || c == '[') {
            ++open;
        } else if (open == 0 && (c == ',' || c == ']' || c == '}')) {
            return std::max<std::size_t>(i, 1); // one too many
        } else if ((c == '}' || c == ']') && --open == 0) {
            return i + 1;
        }
    }
    return text.size();
}

// Behind the text in quotes that begins here, or where its line ends: then it was broken off.
std::size_t end_of_quoted(std::string_view text, std::size_t at) {
    for (++at; at < text.size() && text[at] != '"' && text[at] != '\n'; ++at)
        at += text[at] == '\\' ? 1 : 0;
    return std::min(at, text.size());
}

// Where the line ends in which the object ends that begins the text. If it does not go on as an object does, that is
// its first line: one that broke off takes no other with it.
std::size_t end_of_lines(std::string_view text) {
    const std::size_t first_end = std::min(text.find('\n'), text.size());
    if (!text.starts_with('{')) return first_end;
    constexpr std::string_view kOutsideQuotes = " \t\r\n{}[]:,+-.0123456789Etruefalsn";
    std::string open; // brackets
    char last = '\0';
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == ' ' || c == '\t' || c == '\r' || c == '\n') continue;
        if (c == '"') {
            i = end_of_quoted(text, i);
            if (i < text.size() && text[i] == '\n') return first_end;
        } else if (c == '{' || c == '[') {
            const bool may_stand = open.empty() || last == ':' || (open.back() == '[' && (last == '[' || last == ','));
            if (!may_stand) return first_end;
            open += c;
        } else if (c == '}' || c == ']') {
            open.pop_back();
            if (open.empty()) return std::min(text.find('\n', i), text.size());
        } else if (c > 0 && kOutsideQuotes.find(c) == std::string_view::npos) {
            return first_end;
        }
        last = c;
    }
    return text.size();
}

// A list of events, and not "[INFO] started", a line of a log.
bool begins_list(std::string_view text) {
    if (!text.starts_with('[')) return false;
    const std::size_t next = text.find_first_of("{]\n", 1);
    return next == std::string_view::npos || text[next] != ']' || text.find_first_not_of(kBlanks, 1) == next;
}

} // namespace

EventTexts::EventTexts(std::string_view text)
    : rest_(text),
      has_last_end_(text.empty() || std::string_view("\n\r}").find(text.back()) != std::string_view::npos) {
    skip_comments();
    is_list_ = begins_list(rest_);
    if (is_list_) skip(1);
}

EventText EventTexts::next() {
    return is_list_ ? next_element() : next_line();
}

EventText EventTexts::next_line() {
    skip_comments();
    const std::size_t end = end_of_lines(rest_);
    const std::string_view lines = rest_.substr(0, end);
    const TextPlace begin = place_;
    if (lines.empty()) return {{}, place_};
    rest_.remove_prefix(std::min(end + 1, rest_.size()));
    place_ = {.line = begin.line + 1 + static_cast<std::size_t>(std::ranges::count(lines, '\n'))};
    return {lines.substr(0, lines.find_last_not_of(kBlanks) + 1), begin};
}

EventText EventTexts::next_element() {
    skip_comments();
    if (rest_.starts_with(']')) {
        skip(1);
        is_list_ = false; // nothing may follow but lines that say nothing
        return next_line();
    }
    if (rest_.empty()) {
        is_list_ = false;
        return {"[", place_}; // the list was cut off, and so it reads
    }
    const EventText element{rest_.substr(0, end_of_element(rest_)), place_};
    skip(element.text.size());
    skip_comments();
    if (rest_.starts_with(',')) skip(1);
    return element;
}

void EventTexts::skip_comments() {
    for (std::size_t comment = 1; comment > 0; skip(comment)) {
        skip(std::min(rest_.find_first_not_of(kBlanks), rest_.size()));
        comment = length_of_comment(rest_);
    }
}

void EventTexts::skip(std::size_t count) {
    for (const char c : rest_.substr(0, count)) {
        if (c == '\n') {
            ++place_.line;
            place_.column = 1;
        } else if ((static_cast<unsigned char>(c) & 0xC0U) != 0x80) {
            ++place_.column;
        }
    }
    rest_.remove_prefix(count);
}

bool EventTexts::broke_off(const EventText& event) const {
    return !has_last_end_ && event.text.starts_with('{') && EventTexts(*this).next().text.empty();
}

std::string_view first_event(std::string_view text) {
    return EventTexts(text).next().text;
}

bool begins_scenario(std::string_view text) {
    return text.substr(0, text.find(':')).find("\"raftarium\"") != std::string_view::npos;
}

Problem in_event(const Problem& problem, const EventText& event) {
    if (problem.where.starts_with("line ")) return problem;
    const std::string line = "line " + std::to_string(event.begin.line);
    const bool whole = problem.where.empty() || problem.where == "scenario";
    return {whole ? line : line + ": " + problem.where, problem.what};
}

} // namespace file
