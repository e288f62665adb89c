#include "raft/file/import/conversion_header.h"

#include <nlohmann/json.hpp>

#include "raft/file/text/json_writer.h"

namespace file::inline abi::detail {
namespace {

constexpr std::int64_t kMaxClockStart = 1'000'000'000'000'000'000;

template <class Read>
auto read_header_list(const Field& list, Read read) {
    std::vector<decltype(read(list))> values;
    const std::size_t count = list.present() ? list.list("a list").size() : 0;
    values.reserve(count);
    for (std::size_t i = 0; i < count; ++i)
        values.push_back(read(list.element(i)));
    return values;
}

std::string read_text(const Field& field) {
    constexpr std::size_t kMaxSize = 400;
    return printable(field.text("a text"), kMaxSize);
}

sim::TraceSource::Note read_note(const Field& field) {
    const Fields note(field);
    return {note["id"].present() ? read_text(note["id"]) : "", read_text(note["text"]),
            read_header_list(note["values"], read_text)};
}

} // namespace

void add_to_header(const sim::TraceSource& source, std::string& events) {
    Json object = Json::object();
    if (!source.labels.empty()) object["labels"] = source.labels;
    if (source.clock_start) object["clock_start"] = *source.clock_start;
    if (source.doubts_leaders) object["doubts_leaders"] = true;
    if (source.doubts_states) object["doubts_states"] = true;
    if (source.doubts_leaders || source.doubts_states) {
        for (const sim::TraceSource::Note& note : source.notes)
            object["notes"].push_back({{"id", note.id}, {"text", note.text}, {"values", note.values}});
    }
    if (object.empty()) return;
    // The key goes before the closing brace of the first line.
    const std::size_t end_of_header = events.find(" }\n");
    events.insert(end_of_header, ", \"conversion\": " + one_line(object));
}

sim::TraceSource read_source(const Field& conversion) {
    // A logger may have a key of this name for its own use.
    if (!conversion.present() || !std::holds_alternative<JsonValue::Object>(conversion.value()->value)) return {};
    const Fields fields(conversion);
    const auto is_set = [&](std::string_view key) { return fields[key].present() && fields[key].boolean(); };
    sim::TraceSource source{.labels = read_header_list(fields["labels"], read_text),
                            .doubts_leaders = is_set("doubts_leaders"),
                            .doubts_states = is_set("doubts_states"),
                            .notes = read_header_list(fields["notes"], read_note)};
    if (fields["clock_start"].present()) source.clock_start = fields["clock_start"].integer(0, kMaxClockStart);
    return source;
}

} // namespace file::inline abi::detail
