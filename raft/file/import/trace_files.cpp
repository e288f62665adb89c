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

bool is_trace(const std::string& text) {
    return starts_trace(first_event(text));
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
    auto scenario = read_trace(merged.text);
    if (const auto* problem = std::get_if<Problem>(&scenario)) return locate(*problem, merged, files);
    return ImportedRun{std::get<Scenario>(std::move(scenario)), {std::move(merged.text), {}}};
}

ImportResult import_trace(const TraceFile& file) {
    auto scenario = read_trace(file.text);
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

ImportResult import_logs(std::span<const TraceFile> files, ForeignLog format) {
    const MergedText merged = concatenate(files);
    ConversionResult converted = convert(format, merged.text);
    if (const auto* problem = std::get_if<Problem>(&converted))
        return locate(find_unsupported_log(merged.text).value_or(*problem), merged, files);
    auto scenario = read_trace(std::get<Conversion>(converted).events);
    if (const auto* problem = std::get_if<Problem>(&scenario))
        return TraceFileProblem{files.front().name, {"after conversion, " + problem->location, problem->message}};
    ImportedRun run{std::get<Scenario>(std::move(scenario)), std::get<Conversion>(std::move(converted))};
    if (!run.conversion.notes.empty()) copy_notes_to_trace(run);
    return run;
}

} // namespace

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
    return is_trace(text) || detect_log_format(text);
}

ImportResult import_files(std::span<const TraceFile> files, std::optional<ForeignLog> format) {
    if (format) return import_logs(files, *format);
    for (const TraceFile& file : files) {
        const auto own_format = is_trace(file.text) ? std::nullopt : detect_log_format(file.text);
        if (!own_format && !is_trace(file.text)) {
            if (auto unsupported = find_unsupported_log(file.text)) return TraceFileProblem{file.name, *unsupported};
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
