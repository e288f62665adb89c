#include "raft/file/import/trace_lines.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "raft/core/events.h"
#include "raft/core/join.h"
#include "raft/core/plural.h"

namespace file::inline abi {
namespace {

bool has_part(std::string_view text, std::string_view part) {
    return text.find(part) != std::string_view::npos;
}

// The end of an event that another thread has torn apart counts too, as does an event behind a logger's prefix.
bool holds_json(std::string_view line) {
    if (line.starts_with('{') || line.find_first_not_of("[]{},: ") == std::string_view::npos) return true;
    if (line.ends_with('}') && !has_part(line, "{")) return true;
    const bool has_key =
        has_part(line, "\":") && (has_part(line, "}") || has_part(line, ",\"") || has_part(line, ", \""));
    const bool has_unquoted_keys = has_part(line, "{") && has_part(line, "node:");
    return has_key || has_unquoted_keys || has_part(line, "{\"") || has_part(line, "{ \"") || has_part(line, "{'");
}

// Copies JSON without its spaces. Returns false if that is not enough, because the text has an escape or is not strict.
bool append_without_spaces(std::string_view json, std::string& text) {
    const std::size_t begin = text.size();
    text.resize(begin + json.size());
    char* out = text.data() + begin;
    bool is_in_string = false;
    char previous = '\0';
    for (const char c : json) {
        if (c == '"') is_in_string = !is_in_string;
        if (c == '\\') return false;
        if (!is_in_string) {
            if (c == ' ') continue;
            const bool is_comment = c == '/' || c == '#';
            const bool follows_trailing_comma = previous == ',' && (c == '}' || c == ']');
            if (c < ' ' || c > '~' || is_comment || follows_trailing_comma) return false;
        }
        *out++ = previous = c;
    }
    text.resize(static_cast<std::size_t>(out - text.data()));
    return previous == '}';
}

// Calls visit(key, value) with the texts of the members of the object in this line. It does not check the syntax.
void for_each_raw_member(std::string_view line, const auto& visit) {
    int depth = 0;
    std::string_view key;
    std::size_t value_begin = 0;
    for (std::size_t at = 0; at < line.size(); ++at) {
        const char c = line[at];
        if (c == '"') {
            const std::size_t begin = ++at;
            while (at < line.size() && line[at] != '"')
                at += line[at] == '\\' ? 2 : 1;
            if (value_begin == 0) key = line.substr(begin, at - begin);
        } else if (depth == 1 && c == ':') {
            value_begin = std::min(line.find_first_not_of(' ', at + 1), line.size());
        } else if (depth == 1 && value_begin != 0 && (c == ',' || c == '}')) {
            visit(key, line.substr(value_begin, at - value_begin));
            value_begin = 0;
        }
        depth += (c == '{' || c == '[' ? 1 : 0) - (c == '}' || c == ']' ? 1 : 0);
    }
}

} // namespace

Problem too_many_events(std::size_t line) {
    return {"line " + std::to_string(line), "too many events, expected at most " + std::to_string(kMaxTraceEvents)};
}

std::vector<sim::TraceSource::Note> SkippedLines::notes() const {
    std::vector<sim::TraceSource::Note> notes;
    if (!cut_off.empty()) {
        const std::string places = raft::join(cut_off, ", ");
        notes.push_back({"cut_off", "an incomplete last line was skipped: line " + places, {places}});
    }
    if (without_json > 0) {
        notes.push_back({"without_json",
                         raft::pluralize(without_json, "line without JSON was", "lines without JSON were") + " skipped",
                         {std::to_string(without_json)}});
    }
    return notes;
}

EventText TraceLines::next_text() {
    EventText event = events_.next();
    for (; !event.text.empty() && !events_.is_in_list() && !holds_json(event.text); event = events_.next())
        ++without_json_;
    return event;
}

std::optional<TraceLines::Line> TraceLines::next() {
    const EventText event = next_text();
    if (event.text.empty()) return std::nullopt;
    auto parsed = parse_json(event.text, event.begin);
    if (auto* value = std::get_if<JsonValue>(&parsed)) {
        has_event_ = true;
        return Line{std::move(*value), event};
    }
    if (has_event_ && events_.is_truncated(event)) {
        cut_line_ = event.begin.line;
    } else {
        problem_ = locate_in_event(std::get<Problem>(parsed), event);
    }
    return std::nullopt;
}

void TraceLines::add_skipped_to(SkippedLines& skipped) const {
    skipped.without_json += without_json_;
    if (cut_line_ == 0) return;
    skipped.cut_off.push_back(std::to_string(cut_line_) + (file_.empty() ? "" : " (" + printable(file_) + ')'));
}

void append_line(const TraceLines::Line& line, std::string& text) {
    const std::size_t size = text.size();
    if (!append_without_spaces(line.source.text, text)) {
        text.resize(size);
        text += compact_json(line.value);
    }
    text += '\n';
}

// A line counts if it is about a message between nodes, names a fault or an event of a node, or changes a value of its
// node.
std::optional<Problem> find_excess_events(std::string_view text) {
    if (static_cast<std::size_t>(std::ranges::count(text, '\n')) <= kMaxTraceEvents) return std::nullopt;
    constexpr auto kKeys = std::to_array<std::string_view>({"term", "role", "voted_for", "log", "commit", "applied",
                                                            "match", "next", "currentTerm", "votedFor", "commitIndex",
                                                            "lastApplied", "matchIndex", "nextIndex"});
    constexpr auto kFaults =
        std::to_array<std::string_view>({"kill", "restart", "partition", "heal", "cut", "mend", "timer_fires"});
    using Values = std::array<std::string_view, kKeys.size()>;
    std::map<std::string_view, Values> nodes;
    std::size_t events = 0;
    std::optional<Problem> problem;
    for_each_line(text, [&](std::string_view line, std::size_t number) {
        if (problem) return;
        Values values{};
        std::string_view node;
        std::string_view event;
        for_each_raw_member(line, [&](std::string_view key, std::string_view value) {
            if (key == "node") node = value;
            if (key == "event") event = value;
            const auto* found = std::ranges::find(kKeys, key);
            if (found != kKeys.end()) values[static_cast<std::size_t>(found - kKeys.begin())] = value;
        });
        bool counts = event.starts_with("\"message_") && !has_part(line, "\"client ");
        if (!counts && event.size() > 2) {
            const std::string_view name = event.substr(1, event.size() - 2);
            counts = std::ranges::count(raft::kNodeEventNames, name) > 0 || std::ranges::count(kFaults, name) > 0;
        }
        if (event.empty() && !node.empty()) {
            Values& known = nodes[node];
            for (std::size_t key = 0; key < values.size(); ++key) {
                if (!values[key].empty()) counts |= std::exchange(known[key], values[key]) != values[key];
            }
        }
        if (counts && ++events > kMaxTraceEvents) problem = too_many_events(number);
    });
    return problem;
}

} // namespace file::inline abi
