// Finds the events of a trace among the other output of a program, and parses them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/file/text/json_value.h"
#include "raft/file/text/splitter.h"
#include "raft/sim/trace_source.h"

namespace file::inline abi {

// A trace may have this many events that change something.
inline constexpr std::size_t kMaxTraceEvents = 300'000;
Problem too_many_events(std::size_t line);

// What was left out of the traces of one run.
struct SkippedLines {
    std::size_t without_json = 0;
    std::vector<std::string> cut_off; // the places of incomplete last lines

    std::vector<sim::TraceSource::Note> notes() const;
};

class TraceLines {
  public:
    // `file` names the text in notes, and may be empty.
    explicit TraceLines(std::string_view text, std::string_view file = {}) : events_(text), file_(file) {}

    // Returns the next text that holds a part of a JSON object, or an empty one at the end.
    EventText next_text();

    struct Line {
        JsonValue value;
        EventText source;
    };
    // Returns nullopt at the end, and at a damaged line, which problem() then describes.
    std::optional<Line> next();
    const std::optional<Problem>& problem() const { return problem_; }

    void add_skipped_to(SkippedLines& skipped) const;

  private:
    EventSplitter events_;
    std::string_view file_;
    std::size_t without_json_ = 0;
    std::size_t cut_line_ = 0; // 0: none
    bool has_event_ = false;
    std::optional<Problem> problem_;
};

// Appends the line as compact_json() writes it, and a line end.
void append_line(const TraceLines::Line& line, std::string& text);

// Refuses a text that certainly has more than kMaxTraceEvents, without the time that reading it would take.
std::optional<Problem> find_excess_events(std::string_view text);

} // namespace file::inline abi
