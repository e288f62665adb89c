#include "app/files/open_document.h"

#include "app/io/file_system.h"
#include "app/lesson/lesson_library.h"
#include "raft/file/export/events_json.h"
#include "raft/file/import/foreign_log.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/text_encoding.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

std::variant<file::Scenario, file::Problem> read_log(std::string_view text, const file::Problem& fallback) {
    if (const auto kind = file::detect_log_format(text)) {
        const file::ConversionResult converted = file::convert(*kind, text);
        if (const auto* problem = std::get_if<file::Problem>(&converted)) return *problem;
        return file::read_trace(std::get<std::string>(converted));
    }
    return fallback;
}

// Reads as much as is needed to open a file: all of it, or only the first line of an event file if that line holds the
// run. "-" is standard input. If the file cannot be read, the problem's `location` is "reading".
std::variant<std::string, file::Problem> read_for_opening(const std::string& path) {
    const auto is_enough = [](std::string_view line) {
        return file::is_event(line) && !file::starts_trace(line) && !file::detect_log_format(line);
    };
    return read_text_file_or_line(path, is_enough);
}

} // namespace

std::variant<file::Scenario, file::Problem> parse_scenario(std::string_view text) {
    const std::string_view first = file::first_event(text);
    if (file::starts_trace(first)) return file::read_trace(text);
    auto parsed = file::is_event(first) ? file::read_events_header(text) : file::read_scenario(text);
    const auto* problem = std::get_if<file::Problem>(&parsed);
    return problem == nullptr ? std::move(parsed) : read_log(text, *problem);
}

std::variant<file::Scenario, file::Problem> load_scenario(const std::string& path) {
    const auto text = read_for_opening(path);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    return parse_scenario(std::get<std::string>(text));
}

namespace {

OpenedFile open_lesson(std::string_view text, const std::string& path) {
    auto parsed = read_lesson(text, path);
    if (auto* problem = std::get_if<file::Problem>(&parsed)) return std::move(*problem);
    return lesson::compile(std::get<LoadedLesson>(std::move(parsed)).lesson);
}

// `path` is needed because a lesson's translations are stored next to its file.
OpenedFile open_text_of(std::string_view text, const std::string& path) {
    if (lesson::is_lesson(text)) return open_lesson(text, path);
    auto parsed = parse_scenario(text);
    if (auto* problem = std::get_if<file::Problem>(&parsed)) return std::move(*problem);
    auto& scenario = std::get<file::Scenario>(parsed);
    if (file::is_event(file::first_event(text))) return RunOfEvents{std::move(scenario)};
    return std::move(scenario);
}

} // namespace

OpenedFile open_file(const std::string& path) {
    const auto text = read_for_opening(path);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    return open_text_of(std::get<std::string>(text), path);
}

OpenedFile open_text(std::string_view text) {
    const auto plain = file::decode_text(std::string(text));
    if (const auto* problem = std::get_if<file::Problem>(&plain)) return *problem;
    return open_text_of(std::get<std::string>(plain), "-");
}

} // namespace app
