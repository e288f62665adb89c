#include "raft/file/import/trace_json.h"

#include <optional>

#include "raft/file/import/trace_reader.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/imported_trace.h"

namespace file::inline abi {
namespace {

constexpr std::string_view kFirstEvent = "cluster"; // the name of a trace's first event

// Returns the event's name in lower case, or an empty string if the line has none.
std::string event_name_of(const Fields& line) {
    const Field event = line["event"];
    const auto* name = event.present() ? std::get_if<std::string>(&event.value()->value) : nullptr;
    return name == nullptr ? std::string() : normalize_name(*name);
}

// Returns whether some event has this name, ignoring case. Searches only the text just after each "event" key.
bool has_event(std::string_view text, std::string_view name) {
    constexpr std::string_view kKey = "event";
    constexpr std::size_t kSearchWindow = 80; // long enough for a name in full-width characters
    for (std::size_t at = text.find(kKey); at != std::string_view::npos; at = text.find(kKey, at + 1)) {
        const std::string_view window = text.substr(at, kSearchWindow);
        const bool is_about_message = window.substr(0, kKey.size() + 12).find("\"message_") != std::string_view::npos;
        if (is_about_message && !name.starts_with("message_")) continue; // these are most events, so save the time
        if (normalize_name(window).find(name) != std::string::npos) return true;
    }
    return false;
}

// Returns whether some line has the key "applied", or "lastApplied" in any spelling.
bool has_applied_key(std::string_view text) {
    for (const std::string_view ending : {"pplied\"", "PPLIED\""}) {
        for (std::size_t at = text.find(ending); at != std::string_view::npos; at = text.find(ending, at + 1)) {
            const std::size_t end = at + ending.size() - 1;
            const std::size_t begin = text.rfind('"', at) + 1;
            const std::string key = fold_key(text.substr(begin, end - begin));
            const std::size_t next = std::min(text.find_first_not_of(' ', end + 1), text.size());
            const bool is_value = text.substr(next).find_first_of(",}]") == 0;
            if (!is_value && (key == "applied" || key == "lastapplied")) return true;
        }
    }
    return false;
}

// Returns the nodes that never report their state. For most files the scan ends after a few events.
raft::NodeSet nodes_in_messages_only(std::string_view text, TraceLines events, const TraceNames& names) {
    raft::NodeSet message_only_nodes;
    for (int node = 0; node < names.count(); ++node)
        message_only_nodes.insert(static_cast<raft::NodeId>(node));
    if (!has_event(text, "message_sent")) return {};
    for (EventText event = events.next_text(); !event.text.empty() && !message_only_nodes.empty();
         event = events.next_text()) {
        if (event.text.find("\"message_") != std::string_view::npos) continue;
        const auto parsed = parse_json(event.text);
        const auto* value = std::get_if<JsonValue>(&parsed);
        if (value == nullptr || !std::holds_alternative<JsonValue::Object>(value->value)) return {};
        FirstProblem problem;
        const Fields fields(Field(value, "", problem, KeyMatching::Exact));
        if (!reports_node_state(event_name_of(fields))) continue;
        const Field node = fields["node"];
        if (const auto named = node.present() ? names.find(*node.value()) : std::nullopt)
            message_only_nodes.remove(*named);
    }
    return message_only_nodes;
}

// Returns the trace's labels or names if all of them fit into a node, and otherwise the letters.
sim::NodeNames names_that_fit(const sim::ImportedTrace& trace) {
    std::vector<std::string> own = trace.names;
    for (std::size_t node = 0; node < own.size(); ++node) {
        if (node < trace.source.labels.size() && !trace.source.labels[node].empty())
            own[node] = trace.source.labels[node];
        if (sim::first_characters(own[node], sim::kMaxBriefNameLength) != own[node]) return {};
    }
    return closest_names(own);
}

} // namespace

bool starts_trace(std::string_view text) {
    const std::string_view event = TraceLines(text).next_text().text;
    // This cheap check rules out most other files without parsing.
    if (starts_like_scenario(event) || event.find("event") == std::string_view::npos) return false;
    const auto parsed = parse_json(event);
    const auto* value = std::get_if<JsonValue>(&parsed);
    if (value == nullptr || !std::holds_alternative<JsonValue::Object>(value->value)) return false;
    FirstProblem problem;
    return event_name_of(Fields(Field(value, "", problem, KeyMatching::Exact))) == kFirstEvent;
}

std::variant<Scenario, Problem> read_trace(std::string_view text, sim::LineOrigins origins) {
    if (auto excess = find_excess_events(text)) return std::move(*excess);
    Scenario scenario;
    std::string lines;
    lines.reserve(text.size());
    TraceLines events(text);
    const std::optional<TraceLines::Line> first = events.next();
    if (!first) return events.problem().value_or(Problem{"line 1", "is missing, expected the event \"cluster\""});
    append_line(*first, lines);
    FirstProblem problem;
    const Fields header(Field(&first->value, "", problem, KeyMatching::Exact));
    if (event_name_of(header) != kFirstEvent) header["event"].reject("\"cluster\" in the first line");
    TraceReader reader(header, has_applied_key(text) || has_event(text, "applies"));
    if (header["name"].present()) scenario.name = header["name"].text("a text");
    if (problem.found()) return locate_in_event(*problem.get(), first->source);
    reader.set_inferred_nodes(nodes_in_messages_only(text, events, reader.names()));
    if (auto in_line = reader.read_lines(events, lines)) return std::move(*in_line);
    scenario.config.options = reader.options();
    scenario.until = reader.now();
    SkippedLines skipped;
    events.add_skipped_to(skipped);
    scenario.config.imported = sim::SharedTrace(reader.finish(std::move(lines), std::move(origins), skipped));
    scenario.config.names = names_that_fit(*scenario.config.imported);
    return scenario;
}

void read_embedded_trace(const Field& list, sim::Config& config) {
    if (!list.present()) return;
    std::string lines;
    for (const JsonValue& line : list.list("a list of events"))
        lines += compact_json(line) + '\n';
    if (list.problem().found()) return;
    auto result = read_trace(lines, {.files = {list.path()}});
    if (const auto* problem = std::get_if<Problem>(&result)) {
        return list.problem().add(list.path() + ", " + problem->location, problem->message);
    }
    const sim::Config& imported_config = std::get<Scenario>(result).config;
    config.imported = imported_config.imported;
    config.names = imported_config.names;
    config.options.nodes = imported_config.options.nodes;
    config.options.initial_members = imported_config.options.initial_members;
}

std::string write_embedded_trace(const sim::SharedTrace& trace) {
    std::string text = "[";
    for (const char c : trace->text) {
        if (c != '\n') {
            if (text.size() == 1) text += "\n    ";
            text += c;
        } else {
            text += ",\n    ";
        }
    }
    text.resize(text.rfind(','));
    return text + "\n  ]";
}

} // namespace file::inline abi
