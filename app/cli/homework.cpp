// `raftarium mark` and `raftarium worksheet`: marks the hand-ins for an assignment, and prints its questions.
#include <filesystem>
#include <string>
#include <vector>

#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/io/assets.h"
#include "app/io/exit_code.h"
#include "app/io/file_system.h"
#include "app/lesson/lesson_library.h"
#include "app/os/atomic_file.h"
#include "app/practice/assignment_files.h"
#include "app/practice/worksheet.h"

namespace app {
namespace {

struct HomeworkOptions {
    std::string assignment;
    std::vector<std::string> files;
    std::string out = "-";
    std::string key;
    int variants = 1;
    bool json = false;
    std::string language = "en";
};

using HomeworkHandler = int (*)(const HomeworkOptions&, const practice::Assignment&, const Language&);

int with_assignment(const HomeworkOptions& options, HomeworkHandler handler) {
    const auto languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    for (const std::string& output : {options.out, options.key}) {
        if (os::same_file(output, options.assignment))
            return report_bad_input(output, "writing", "is the assignment, expected another file");
    }
    const auto loaded = load_lesson(options.assignment);
    if (const auto* problem = std::get_if<file::Problem>(&loaded))
        return report_bad_input(options.assignment, *problem);
    const auto assets = find_assets();
    const LoadedAssignment assignment = assignment_of(std::get<LoadedLesson>(loaded).lesson, assets.value_or(""));
    if (const auto* problem = std::get_if<file::Problem>(&assignment))
        return report_bad_input(options.assignment, *problem);
    return handler(options, std::get<practice::Assignment>(assignment),
                   std::get<Languages>(languages).get(options.language));
}

int mark(const HomeworkOptions& options, const practice::Assignment& assignment, const Language& language) {
    std::vector<practice::Submission> submissions;
    // The marks of an earlier call may be in the same folder.
    const std::vector<std::string> own_files{options.assignment, options.out};
    for (const std::string& path : options.files) {
        std::error_code error;
        if (path != "-" && !std::filesystem::exists(path, error))
            return report_bad_input(path, "reading", "does not exist, expected a file or a folder");
        show_reading(path);
        std::ranges::move(read_submissions(path, own_files), std::back_inserter(submissions));
    }
    const auto earlier_output =
        options.out == "-" ? std::vector<practice::Submission>() : read_submissions(options.out);
    if (!earlier_output.empty() && practice::contains_hand_in(earlier_output.front().text))
        return report_bad_input(options.out, "writing", "holds a student's answers, expected another file");
    show_progress("marking");
    const std::vector<practice::MarkRow> rows = practice::mark_all(assignment, submissions);
    return write_output(options.out,
                        options.json ? marks_json(assignment, rows) : marks_csv(assignment, rows, language.catalog),
                        kExitSuccess);
}

int print_worksheets(const HomeworkOptions& options, const practice::Assignment& assignment, const Language& language) {
    if (!has_paper_questions(assignment)) {
        return report_bad_input(options.assignment, "chapters",
                                "have only challenges, expected a question that can be answered on paper");
    }
    if (!options.key.empty() && os::same_file(options.out, options.key))
        throw OptionError{"--key", "is the same as --out, expected another file"};
    const int code =
        write_output(options.out, worksheets_html(assignment, options.variants, false, language), kExitSuccess);
    if (code != kExitSuccess || options.key.empty()) return code;
    return write_output(options.key, worksheets_html(assignment, options.variants, true, language), kExitSuccess);
}

HomeworkOptions& add_homework_options(Subcommand& command, HomeworkHandler handler) {
    auto& options = command.make_options<HomeworkOptions>();
    command.parser().add_option("ASSIGNMENT", options.assignment, "A lesson file whose steps are tasks")->required();
    command.option("--out", "OUT", "The file to write (default: standard output)", options.out);
    command.option("--lang", "LANG", "en, zh … (default: en)", options.language);
    command.set_handler([&options, handler](const MediaBackend&) { return with_assignment(options, handler); });
    return options;
}

} // namespace

void add_mark(Subcommand& program) {
    Subcommand& command = program.add_subcommand("mark", "Mark what students have handed in, as a CSV table");
    HomeworkOptions& options = add_homework_options(command, mark);
    command.parser().add_option("FILE", options.files, "Files with answers, or folders of them")->required();
    command.parser().add_flag("--json", options.json, "Write JSON instead of CSV");
}

void add_worksheet(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("worksheet", "Write the questions of an assignment as a page for printing");
    HomeworkOptions& options = add_homework_options(command, print_worksheets);
    command.option("--variants", "N", "The number of different sheets (default: 1)", options.variants,
                   as_number<int, 1, kMaxWorksheets>);
    command.option("--key", "OUT", "Also write the answers to this file", options.key);
}

} // namespace app
