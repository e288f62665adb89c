#include "raft/file/import/trace_files.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <string_view>
#include <utility>

#include "raft/file/import/trace_json.h"
#include "raft/file/import/trace_merge.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/text_encoding.h"
#include "raft/sim/imported_trace.h"

namespace file::inline abi {
namespace {

using ImportResult = std::variant<ImportedRun, TraceFileProblem>;

// Returns whether some line reports a node or a message as a trace does. A scenario and a file of our own events do not
// count.
bool has_node_lines(std::string_view text) {
    if (first_event(text).find("\"raftarium\":") != std::string_view::npos) return false;
    bool found = false;
    for_each_line(text, [&](std::string_view line, std::size_t) {
        const auto has = [line](std::string_view key) { return line.find(key) != std::string_view::npos; };
        found = found || has("\"message_sent\"") || has("\"message_delivered\"") ||
                (has("\"node\"") && (has("\"term\"") || has("\"role\"") || has("Term\"")));
    });
    return found;
}

// The converters order lines by time themselves, so logs need only follow each other.
MergedText concatenate(std::span<const TraceFile> files) {
    MergedText merged;
    for (std::size_t file = 0; file < files.size(); ++file) {
        std::string text = normalize_log(files[file].text);
        // A process that is killed may leave half a line.
        const std::size_t last_line = text.rfind('\n') + 1;
        const std::string_view last = std::string_view(text).substr(last_line);
        if (last_line > 0 && last.starts_with('{') && std::holds_alternative<Problem>(parse_json(last)))
            text.resize(last_line);
        if (!text.ends_with('\n')) text += '\n';
        const auto lines = static_cast<std::size_t>(std::ranges::count(text, '\n'));
        for (std::size_t line = 1; line <= lines; ++line)
            merged.sources.push_back({file, line});
        merged.text += text;
    }
    return merged;
}

// Translates a problem in a line of the merged text to the file that the line came from.
TraceFileProblem locate(Problem problem, const MergedText& merged, std::span<const TraceFile> files) {
    constexpr std::string_view kLine = "line ";
    const std::string& location = problem.location;
    if (!location.starts_with(kLine)) return {files.front().name, std::move(problem)};
    std::size_t line = 0;
    const char* const rest =
        std::from_chars(location.data() + kLine.size(), location.data() + location.size(), line).ptr;
    const LineSource source = merged.sources.at(std::clamp<std::size_t>(line, 1, merged.sources.size()) - 1);
    problem.location = std::string(kLine) + std::to_string(source.line) + rest;
    return {files[source.file].name, std::move(problem)};
}

ImportResult import_traces(std::span<const TraceFile> files) {
    auto result = merge_traces(files);
    if (const auto* problem = std::get_if<TraceFileProblem>(&result)) return *problem;
    auto& merged = std::get<MergedText>(result);
    sim::LineOrigins origins{.lines = merged.sources};
    for (const TraceFile& file : files)
        origins.files.push_back(printable(short_name(file)));
    auto scenario = read_trace(merged.text, std::move(origins));
    if (const auto* problem = std::get_if<Problem>(&scenario)) return locate(*problem, merged, files);
    ImportedRun run{std::get<Scenario>(std::move(scenario)), {std::move(merged.text), {}}};
    for (const sim::TraceSource::Note& note : merged.skipped.notes())
        run.add_note(note);
    return run;
}

ImportResult import_trace(const TraceFile& file) {
    auto scenario = read_trace(file.text, {.files = {printable(short_name(file))}});
    if (const auto* problem = std::get_if<Problem>(&scenario)) return TraceFileProblem{file.name, *problem};
    std::string events = std::get<Scenario>(scenario).config.imported->text;
    return ImportedRun{std::get<Scenario>(std::move(scenario)), {std::move(events), {}}};
}

void copy_notes_to_trace(ImportedRun& run) {
    auto trace = std::make_shared<sim::ImportedTrace>(*run.scenario.config.imported);
    for (const sim::TraceSource::Note& note : run.conversion.source.notes) {
        if (std::ranges::count(trace->source.notes, note.id, &sim::TraceSource::Note::id) == 0)
            trace->source.notes.push_back(note);
    }
    run.scenario.config.imported = sim::SharedTrace(std::move(trace));
}

ImportResult import_conversion(Conversion conversion, const std::string& file) {
    auto scenario = read_trace(conversion.events, {.is_converted = true});
    if (const auto* problem = std::get_if<Problem>(&scenario))
        return TraceFileProblem{file, {"after conversion, " + problem->location, problem->message}};
    std::vector<Conversion> other_tests = std::exchange(conversion.other_tests, {});
    ImportedRun run{std::get<Scenario>(std::move(scenario)), std::move(conversion)};
    if (!run.conversion.notes.empty()) copy_notes_to_trace(run);
    for (Conversion& test : other_tests) {
        ImportResult other = import_conversion(std::move(test), file);
        if (std::holds_alternative<TraceFileProblem>(other)) return other;
        run.other_tests.push_back(std::get<ImportedRun>(std::move(other)));
    }
    return run;
}

ImportResult import_logs(std::span<const TraceFile> files, ForeignLog format) {
    const MergedText merged = concatenate(files);
    std::vector<std::size_t> first_lines;
    for (std::size_t line = 1; line <= merged.sources.size(); ++line) {
        if (merged.sources[line - 1].line == 1) first_lines.push_back(line);
    }
    ConversionResult converted = convert(format, merged.text, first_lines);
    if (const auto* problem = std::get_if<Problem>(&converted))
        return locate(find_unsupported_log(merged.text).value_or(*problem), merged, files);
    return import_conversion(std::get<Conversion>(std::move(converted)), files.front().name);
}

} // namespace

std::string_view short_name(const TraceFile& file) {
    return std::string_view(file.name).substr(file.name.find_last_of("/\\") + 1);
}

TraceFile decode_trace_file(std::string name, std::string bytes) {
    auto decoded = decode_text(bytes);
    auto* text = std::get_if<std::string>(&decoded);
    return {std::move(name), std::move(text != nullptr ? *text : bytes)};
}

void ImportedRun::add_note(const sim::TraceSource::Note& note) {
    conversion.add_note(note);
    copy_notes_to_trace(*this);
}

bool is_importable(const std::string& text) {
    return starts_trace(text) || detect_log_format(text) || has_node_lines(text);
}

ImportResult import_files(std::span<const TraceFile> files, std::optional<ForeignLog> format) {
    if (format) return import_logs(files, *format);
    for (const TraceFile& file : files) {
        const auto own_format = starts_trace(file.text) ? std::nullopt : detect_log_format(file.text);
        if (!own_format && !starts_trace(file.text)) {
            if (auto unsupported = find_unsupported_log(file.text)) return TraceFileProblem{file.name, *unsupported};
            if (has_node_lines(file.text)) return import_trace(file); // which says what is wrong with its beginning
            return TraceFileProblem{file.name,
                                    {"line 1",
                                     "no line gives a node's term and role in a known form, expected a log of dslogs, "
                                     "etcd or tlc, or lines with time, node, term and role as in docs/events.md"}};
        }
        if (&file == &files.front()) format = own_format;
        if (own_format == format) continue;
        return TraceFileProblem{file.name,
                                {"line 1", "has a different format from " + printable(files.front().name) +
                                               ", expected the files of one run"}};
    }
    if (format) return import_logs(files, *format);
    return files.size() == 1 ? import_trace(files.front()) : import_traces(files);
}

} // namespace file::inline abi
