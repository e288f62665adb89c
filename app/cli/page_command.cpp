// `raftarium page`: saves an assignment, a lesson or a run as a web page in one file.
#include "app/cli/command_outputs.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/framework/lesson_library.h"
#include "app/framework/web_page.h"
#include "app/homework/assignment_editor.h"
#include "app/homework/solution_filter.h"
#include "app/system/assets.h"
#include "raft/lesson/lesson_json.h"
#include "raft/raftarium/checked_run.h"

namespace app {
namespace {

struct WebPageOptions {
    std::string file;
    std::string out;
    bool force = false;
};

using ContentOrProblem = std::variant<WebPageContent, file::Problem>;

ContentOrProblem content_of_lesson(const std::string& text, const std::string& path,
                                   const std::filesystem::path& assets) {
    const auto loaded = read_lesson(text, path);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return *problem;
    const auto& [lesson, skipped] = std::get<LoadedLesson>(loaded);
    for (const file::Problem& problem : skipped)
        report_notes(path, std::array{"left out " + problem_line("", problem)});
    WebPageContent content = lesson_page_content(std::string(lesson.title.in({})), text, path);
    if (!has_tasks(lesson)) return content;
    const LoadedAssignment assignment = load_assignment(lesson, assets);
    if (const auto* problem = std::get_if<file::Problem>(&assignment)) return *problem;
    content.text = student_page(std::get<Assignment>(assignment), {}).text;
    if (!lesson.is_homework) return content;
    for (auto& [ending, translation] : content.translations)
        translation = translation_for_students(std::get<Assignment>(assignment), translation);
    return content;
}

ContentOrProblem content_of_file(const std::string& path, const std::filesystem::path& assets) {
    const auto read = read_text_file(path);
    if (const auto* problem = std::get_if<file::Problem>(&read)) return *problem;
    const auto& text = std::get<std::string>(read);
    if (lesson::is_lesson(text)) return content_of_lesson(text, path, assets);
    const auto run = raftarium::parse_run(text);
    if (const auto* problem = std::get_if<file::Problem>(&run)) return *problem;
    return WebPageContent{std::get<file::Scenario>(run).name, file::write_compactly(std::get<file::Scenario>(run))};
}

int write_web_page(const WebPageOptions& options) {
    const std::filesystem::path assets = find_assets().value_or("assets");
    const std::filesystem::path blank_page = blank_page_path(assets);
    std::vector<std::string> inputs = files_of_argument(options.file);
    inputs.push_back(blank_page.string());
    const OutputFormat page{"a saved web page", [](std::string_view bytes) { return read_web_page(bytes).has_value(); },
                            kMaxFileSize};
    guard_outputs({.inputs = inputs, .outputs = {{"--out", options.out, page}}, .force = options.force});
    const ContentOrProblem content = content_of_file(lesson_path(options.file), assets);
    if (const auto* problem = std::get_if<file::Problem>(&content)) return report_bad_input(options.file, *problem);
    if (const auto html = make_web_page(blank_page, std::get<WebPageContent>(content)))
        return write_output(options.out, *html, kExitSuccess);
    return report_bad_input(blank_page.string(), "reading",
                            "is missing or too old, expected the web version of the program: build it with ./dev web, "
                            "or copy the .html file of this release there");
}

} // namespace

void add_page(Subcommand& program) {
    Subcommand& command = program.add_subcommand("page", "Save a file as a web page that opens it",
                                                 {{kExitSuccess, "the page was written"}});
    auto& options = command.make_options<WebPageOptions>();
    command.parser()
        .add_option("FILE", options.file,
                    "An assignment, of which the page gets the students' copy; a lesson; or a run. - is standard input")
        ->required();
    command.option("--out", "OUT", "The .html file to write; - is standard output", options.out)->required();
    add_force_option(command, options.force);
    command.set_handler([&](const MediaBackend&) { return write_web_page(options); });
}

} // namespace app
