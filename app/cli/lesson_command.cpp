// `raftarium lesson`: checks, creates and prints lessons.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "app/cli/command_outputs.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/framework/lesson_library.h"
#include "app/framework/lesson_parts.h"
#include "app/framework/text/languages.h"
#include "app/play/code/listing.h"
#include "app/play/lesson/lesson_focus.h"
#include "app/play/lesson/lesson_page.h"
#include "app/practice/assignment_files.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"
#include "raft/core/join.h"
#include "raft/lesson/compile.h"
#include "raft/lesson/lesson_json.h"
#include "raft/lesson/print.h"

namespace app {
namespace {

struct LessonPrintOptions {
    std::string lesson;                  // a file, or the name of a lesson that comes with the program
    std::optional<std::string> language; // default: the lesson's first language
    bool html = false;                   // as a page with pictures
    std::string out = "-";
    bool force = false;
};

struct NewLessonOptions {
    std::string file;
    bool force = false;
};

std::string verdict_line(const std::string& name, const lesson::CompiledLesson& compiled) {
    return fmt::format("{}: valid, chapters: {}, steps: {}, languages: {}\n", name, compiled.lesson.chapters.size(),
                       compiled.last_number(), raft::join(compiled.lesson.languages, ", "));
}

// The program's texts in this language, or in English if there is no translation.
std::optional<Language> load_ui_language(std::string_view code) {
    const auto assets = find_assets();
    if (!assets) return std::nullopt;
    const auto languages = Languages::load(*assets);
    const auto* loaded = std::get_if<Languages>(&languages);
    return loaded == nullptr ? std::nullopt : std::optional(loaded->get(code));
}

int report_all(const std::string& path, std::span<const file::Problem> problems) {
    for (const file::Problem& problem : problems)
        report_bad_input(path, problem);
    return kExitBadInput;
}

// The lesson with all its translations, or the exit code if something is wrong with a file.
std::variant<lesson::Lesson, int> load_complete_lesson(const std::string& path) {
    const auto text = read_text_file(lesson_path(path));
    if (const auto* problem = std::get_if<file::Problem>(&text)) return report_bad_input(path, *problem);
    auto loaded = read_lesson(std::get<std::string>(text), lesson_path(path));
    if (std::holds_alternative<file::Problem>(loaded))
        return report_all(path, lesson::find_problems(std::get<std::string>(text), lesson_parts()));
    auto& found = std::get<LoadedLesson>(loaded);
    if (!found.skipped.empty()) return report_all(path, found.skipped);
    return std::move(found.lesson);
}

// Adds what is wrong with the lesson's tasks to its defects.
void check_tasks(lesson::CompiledLesson& checked) {
    if (!has_tasks(checked.lesson)) return;
    const auto assets = find_assets();
    const LoadedAssignment assignment = load_assignment(checked.lesson, assets.value_or(""));
    if (const auto* problem = std::get_if<file::Problem>(&assignment)) {
        checked.defects.push_back({0, problem->location, problem->message});
        return;
    }
    std::ranges::move(defects_of(std::get<Assignment>(assignment)), std::back_inserter(checked.defects));
}

// Adds a defect for each step that points at a line which the listing of its cluster does not have.
void check_code_pointers(lesson::CompiledLesson& checked) {
    const CodeLibrary library(find_assets().value_or(""));
    for (std::size_t i = 0; i < checked.steps.size(); ++i) {
        const lesson::PartPointer* pointer = pointer_at(checked.step(i), Panel::Code);
        if (pointer == nullptr || pointer->line.empty()) continue;
        const lesson::CompiledStep& step = checked.steps[i];
        const sim::Config& config = checked.episodes[step.episode].config;
        if (library.listing_for(sim::effective_options(config)).find_line_or_flaw(pointer->line)) continue;
        checked.defects.push_back(
            {i, lesson::name_of_step(checked.lesson, step.chapter, step.index_in_chapter) + ": point",
             '"' + file::printable(pointer->line, 200) +
                 "\" is not in this cluster's code, expected the id of a line in assets/code/raft.py"});
    }
}

// Writes a line for each valid lesson to standard output, and one for each problem to standard error. Returns
// kExitBadInput if a file is not a lesson, kExitCheckFailed if a lesson has errors.
int check_lessons(const std::vector<std::string>& files) {
    // Read all files first, so that a bad one is reported before any lesson is played.
    std::vector<lesson::Lesson> lessons;
    for (const std::string& path : files) {
        auto loaded = load_complete_lesson(path);
        if (const int* code = std::get_if<int>(&loaded)) return *code;
        lessons.push_back(std::get<lesson::Lesson>(std::move(loaded)));
    }

    std::string text;
    int code = kExitSuccess;
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        show_progress("checking", i, lessons.size());
        lesson::CompiledLesson checked = lesson::check(std::move(lessons[i]));
        check_tasks(checked);
        check_code_pointers(checked);
        check_glyphs(files[i], checked);
        if (report_lesson_errors(files[i], checked) == kExitCheckFailed) code = kExitCheckFailed;
        if (checked.defects.empty()) text += verdict_line(file::printable(files[i], 200), checked);
    }
    return print(text, code);
}

// Writes a small lesson as a starting point.
int new_lesson(const NewLessonOptions& options) {
    const auto assets = find_assets();
    if (!assets) {
        return report_bad_input("assets", "reading",
                                "not found next to the program, expected their folder in $RAFTARIUM_ASSETS");
    }
    const std::string template_path = (*assets / "templates" / "lesson.json").string();
    const auto text = read_whole_file(template_path);
    if (const auto* problem = std::get_if<FileProblem>(&text))
        return report_bad_input(template_path, "reading", problem->message);
    const auto& lesson = std::get<std::string>(text);
    guard_outputs(
        {.outputs = {{"FILE", options.file, unchanged_format("the new lesson", lesson)}}, .force = options.force});
    return write_output(options.file, lesson, kExitSuccess);
}

OutputFormat printed_lesson_format(bool is_html) {
    if (is_html) return html_format("a lesson printed as a web page", " – Raftarium</title>");
    return {"a lesson printed as text", [](std::string_view bytes) {
                // The heading of the first chapter is followed by the first step.
                const std::size_t chapter = bytes.find("\n\n1. ");
                return bytes.find("\n\n  1  ", chapter) != std::string_view::npos;
            }};
}

// Prints all steps as text, even if the lesson has errors.
int print_lesson(const LessonPrintOptions& options) {
    guard_outputs({.inputs = files_of_argument(options.lesson),
                   .outputs = {{"--out", options.out, printed_lesson_format(options.html)}},
                   .force = options.force});
    auto loaded = load_complete_lesson(options.lesson);
    if (const int* code = std::get_if<int>(&loaded)) return *code;
    const lesson::CompiledLesson compiled = lesson::compile(std::get<lesson::Lesson>(std::move(loaded)));
    const int code = report_lesson_errors(options.lesson, compiled);
    const std::vector<std::string>& languages = compiled.lesson.languages;
    const std::string language = options.language.value_or(languages.front());
    if (std::ranges::find(languages, language) == languages.end()) {
        return report_bad_usage("--lang",
                                "\"" + language + "\" is not a language of this lesson, expected one of its languages");
    }
    const std::optional<Language> ui_language = load_ui_language(language);
    if (options.html && ui_language) return write_output(options.out, lesson_page(compiled, *ui_language), code);
    const lesson::PrintLabels labels = ui_language ? print_labels(*ui_language) : lesson::PrintLabels();
    return write_output(options.out, lesson::print(compiled, language, labels), code);
}

} // namespace

void add_lesson(Subcommand& program) {
    Subcommand& command = program.add_subcommand(
        "lesson", "Check, print or create lessons",
        {{kExitSuccess, "success"}, {kExitCheckFailed, "check or print has found errors in a lesson"}});
    command.parser().require_subcommand(1);

    Subcommand& check =
        command.add_subcommand("check", "Report errors in lessons",
                               {{kExitSuccess, "every lesson is valid"}, {kExitCheckFailed, "a lesson has errors"}});
    auto& files = check.make_options<std::vector<std::string>>();
    check.parser().add_option("FILE", files, "Lesson files, or names of built-in lessons")->required();
    check.set_handler([&](const MediaBackend&) { return check_lessons(files); });

    Subcommand& create = command.add_subcommand("new", "Create a small lesson to start from",
                                                {{kExitSuccess, "the lesson was written"}});
    auto& new_options = create.make_options<NewLessonOptions>();
    create.parser().add_option("FILE", new_options.file, "The file to create; - is standard output")->required();
    add_force_option(create, new_options.force);
    create.set_handler([&](const MediaBackend&) { return new_lesson(new_options); });

    Subcommand& print = command.add_subcommand(
        "print", "Print a lesson's steps as text",
        {{kExitSuccess, "the lesson was printed"}, {kExitCheckFailed, "the lesson was printed, but has errors"}});
    auto& options = print.make_options<LessonPrintOptions>();
    print.parser().add_option("LESSON", options.lesson, "A lesson file, or the name of a built-in lesson")->required();
    print.parser().add_flag("--html", options.html, "Print a web page with a picture for each step");
    print.parser().add_option("--lang", options.language, "en, zh … (default: the lesson's first)")->type_name("LANG");
    print.option("--out", "OUT", "The file to write (default: standard output)", options.out);
    add_force_option(print, options.force);
    print.set_handler([&](const MediaBackend&) { return print_lesson(options); });
}

} // namespace app
