#include "app/play/files/open_document.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <system_error>
#include <utility>

#include "app/framework/lesson_library.h"
#include "app/framework/lesson_parts.h"
#include "app/play/lesson/counterexample.h"
#include "app/system/file_system.h"
#include "raft/core/join.h"
#include "raft/file/export/events_json.h"
#include "raft/file/import/foreign_log.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/text/field.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/text_encoding.h"
#include "raft/lesson/lesson_json.h"
#include "raft/raftarium/checked_run.h"
#include "raft/sim/capabilities.h"

namespace app {
namespace {

using Loaded = std::variant<file::Scenario, file::Problem>;

bool is_folder(const std::string& path) {
    std::error_code error;
    return path != "-" && std::filesystem::is_directory(path, error);
}

// The files that are not hidden, sorted by path. The names of such subfolders are added to `skipped`.
std::vector<std::string> files_in(const std::string& folder, std::vector<std::string>& skipped) {
    std::vector<std::string> paths;
    for_each_entry(folder, [&](const std::filesystem::directory_entry& entry) {
        std::error_code error;
        const bool hidden = entry.path().filename().string().starts_with('.');
        if (entry.is_regular_file(error) && !hidden) paths.push_back(entry.path().string());
        if (entry.is_directory(error) && !hidden) skipped.push_back(entry.path().filename().string() + '/');
        return true;
    });
    std::ranges::sort(paths);
    return paths;
}

std::variant<file::TraceFile, file::TraceFileProblem> read_trace_file(const std::string& path) {
    auto bytes = read_whole_file(path);
    if (const auto* problem = std::get_if<FileProblem>(&bytes))
        return file::TraceFileProblem{path, {"reading", problem->message}};
    return file::decode_trace_file(path, std::get<std::string>(std::move(bytes)));
}

// `path` is the file or folder that the user opened. A problem in any other file is prefixed with its name.
Loaded scenario_of(std::variant<file::ImportedRun, file::TraceFileProblem> imported, const std::string& path) {
    if (auto* failure = std::get_if<file::TraceFileProblem>(&imported)) {
        if (failure->file != path)
            failure->problem.location.insert(0, std::filesystem::path(failure->file).filename().string() + ": ");
        return std::move(failure->problem);
    }
    return std::get<file::ImportedRun>(std::move(imported)).scenario;
}

// Returns the problem of a text that is no run. The reader of runs takes a lecture plan for a broken trace.
file::Problem problem_of_run(std::string_view text, file::Problem problem) {
    const auto parsed = file::parse_json(text);
    file::FirstProblem ignored;
    const file::Fields root(file::Field(std::get_if<file::JsonValue>(&parsed), "", ignored));
    if (!root["lecture"].present()) return problem;
    return {"line 1", "begins a lecture plan, which only the page Teach opens, expected a run"};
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

std::variant<file::Scenario, file::Problem> load_scenario(const std::string& path) {
    if (is_folder(path)) return scenario_of(import_paths({&path, 1}, std::nullopt), path);
    const auto text = read_for_opening(path);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    const auto& contents = std::get<std::string>(text);
    Loaded loaded = raftarium::parse_run(contents);
    if (auto* problem = std::get_if<file::Problem>(&loaded)) return problem_of_run(contents, std::move(*problem));
    return loaded;
}

std::variant<file::ImportedRun, file::TraceFileProblem> import_paths(std::span<const std::string> paths,
                                                                     std::optional<file::ForeignLog> format) {
    std::vector<file::TraceFile> files;
    std::vector<std::string> skipped;
    for (const std::string& path : paths) {
        const bool in_folder = is_folder(path);
        const std::size_t before = files.size();
        std::optional<file::TraceFileProblem> unsupported;
        for (const std::string& name : in_folder ? files_in(path, skipped) : std::vector{path}) {
            auto read = read_trace_file(name);
            if (const auto* problem = std::get_if<file::TraceFileProblem>(&read)) return *problem;
            if (!in_folder || file::is_importable(std::get<file::TraceFile>(read).text)) {
                files.push_back(std::get<file::TraceFile>(std::move(read)));
            } else {
                skipped.push_back(std::filesystem::path(name).filename().string());
                const auto problem = file::find_unsupported_log(std::get<file::TraceFile>(read).text);
                if (problem && !unsupported) unsupported = {name, *problem};
            }
        }
        const bool has_found_traces = files.size() > before;
        if (has_found_traces) continue;
        if (unsupported) return *unsupported;
        return file::TraceFileProblem{
            path,
            {"reading", "is a directory without traces, expected a file, or a folder with the traces of one run"}};
    }
    auto imported = raftarium::import_run(files, format);
    auto* run = std::get_if<file::ImportedRun>(&imported);
    if (run != nullptr && !skipped.empty()) {
        std::ranges::sort(skipped);
        const std::string names = raft::join(skipped, ", ");
        run->add_note({"other_files", "skipped files of unknown format: " + names, {names}});
    }
    return imported;
}

namespace {

// Joins as many problems as fit into a notice. There must be at least one.
file::Problem joined_problems(std::span<const file::Problem> problems) {
    constexpr std::size_t kMaxListed = 4;
    file::Problem joined = problems.front();
    for (std::size_t i = 1; i < std::min(problems.size(), kMaxListed); ++i)
        joined.message += ". Also " + problem_line("", problems[i]);
    if (problems.size() > kMaxListed) joined.message += ". \"raftarium lesson check\" lists more problems";
    return joined;
}

OpenedFile open_lesson(std::string_view text, const std::string& path) {
    auto parsed = read_lesson(text, path);
    if (std::holds_alternative<file::Problem>(parsed))
        return joined_problems(lesson::find_problems(text, lesson_parts()));
    return lesson::compile(std::get<LoadedLesson>(std::move(parsed)).lesson);
}

OpenedFile as_imported(Loaded loaded) {
    if (auto* problem = std::get_if<file::Problem>(&loaded)) return std::move(*problem);
    return EventFileRun{std::get<file::Scenario>(std::move(loaded))};
}

// `path` is needed because a lesson's translations are stored next to its file.
OpenedFile open_contents(std::string_view text, const std::string& path, Features features) {
    if (lesson::is_lesson(text)) return open_lesson(text, path);
    auto parsed = raftarium::parse_run(text);
    if (auto* problem = std::get_if<file::Problem>(&parsed)) {
        const auto opening = find_opening(features, &FileTypes::from_unknown_text, text, path);
        if (!opening) return problem_of_run(text, std::move(*problem));
        if (const auto* action = std::get_if<Action>(&*opening)) return *action;
        return std::get<file::Problem>(*opening);
    }
    auto& scenario = std::get<file::Scenario>(parsed);
    // Event files and converted logs are returned as EventFileRun, so that saving does not overwrite them.
    const bool is_log = !sim::Capabilities(scenario.config).can_simulate() &&
                        std::holds_alternative<file::Problem>(file::read_scenario(text));
    if (is_log || file::is_event(file::first_event(text))) return EventFileRun{std::move(scenario)};
    return std::move(scenario);
}

} // namespace

OpenedFile open_file(const std::string& path, Features features) {
    if (is_folder(path)) return as_imported(load_scenario(path));
    const auto text = read_for_opening(path);
    if (const auto* problem = std::get_if<file::Problem>(&text)) return *problem;
    const std::optional<WebPageContent> carried = read_web_page(std::get<std::string>(text));
    if (!carried) return open_contents(std::get<std::string>(text), path, features);
    if (carried->text.empty()) return Action(OpenLink{'#' + carried->link});
    OpenedFile opened = open_contents(carried->text, path, features);
    // Saving the run must not overwrite the web page.
    if (auto* scenario = std::get_if<file::Scenario>(&opened)) return EventFileRun{std::move(*scenario)};
    return opened;
}

void convert_to_lesson(OpenedFile& opened, const Languages& languages, const CodeLibrary& code) {
    if (const auto* scenario = std::get_if<file::Scenario>(&opened))
        opened = counterexample_lesson(*scenario, languages, code);
}

OpenedFile open_text(std::string_view text, Features features) {
    const auto plain = file::decode_text(std::string(text));
    if (const auto* problem = std::get_if<file::Problem>(&plain)) return *problem;
    return open_contents(std::get<std::string>(plain), "-", features);
}

} // namespace app
