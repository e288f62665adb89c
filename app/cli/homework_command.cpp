// `raftarium mark` and `raftarium worksheet`: marks the hand-ins for an assignment, and prints its questions.
#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <string>
#include <vector>

#include "app/cli/command_outputs.h"
#include "app/cli/homework_outputs.h"
#include "app/cli/progress_line.h"
#include "app/cli/report.h"
#include "app/cli/subcommand.h"
#include "app/framework/lesson_library.h"
#include "app/homework/feedback.h"
#include "app/homework/marks_files.h"
#include "app/homework/worksheet.h"
#include "app/practice/assignment_files.h"
#include "app/system/assets.h"
#include "app/system/exit_code.h"
#include "app/system/file_system.h"
#include "app/system/os/atomic_file.h"
#include "app/system/zip.h"
#include "raft/core/join.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

struct HomeworkOptions {
    std::string assignment;
    std::vector<std::string> files;
    std::string out = "-";
    std::string key;
    std::string feedback;
    std::string gradebook;
    std::string filled;
    std::string column;
    std::string gradescope;
    const LegacyEncoding* encoding = nullptr;
    bool has_decimal_comma = false;
    bool replaces_grades = false;
    int variants = 1;
    bool json = false;
    bool force = false;
    std::string language = "en";
};

using HomeworkHandler = int (*)(const HomeworkOptions&, const Assignment&, const Languages&);

// Loads the language and the teacher's copy of the assignment, and calls the handler. Returns the exit code.
int with_assignment(const HomeworkOptions& options, HomeworkHandler handler) {
    const auto languages = load_languages_requiring(options.language);
    if (const int* code = std::get_if<int>(&languages)) return *code;
    const auto loaded = load_lesson(options.assignment);
    if (const auto* problem = std::get_if<file::Problem>(&loaded))
        return report_bad_input(options.assignment, *problem);
    const auto assets = find_assets();
    const LoadedAssignment assignment = load_assignment(std::get<LoadedLesson>(loaded).lesson, assets.value_or(""));
    if (const auto* problem = std::get_if<file::Problem>(&assignment))
        return report_bad_input(options.assignment, *problem);
    if (std::get<Assignment>(assignment).settings.is_for_students)
        return report_bad_input(options.assignment, "reading", "is the students' copy, expected the teacher's copy");
    return handler(options, std::get<Assignment>(assignment), std::get<Languages>(languages));
}

void guard_marks(const HomeworkOptions& options, const Languages& languages) {
    std::vector<std::string> inputs = files_of_argument(options.assignment);
    inputs.insert(inputs.end(), options.files.begin(), options.files.end());
    inputs.push_back(options.gradebook);
    guard_outputs({.inputs = inputs,
                   .reads_subfolders = true,
                   .outputs = {{"--out", options.out, options.json ? marks_json_format() : marks_csv_format(languages)},
                               {"--filled", options.filled, gradebook_format()},
                               {"--gradescope", options.gradescope, gradescope_format()},
                               planned_feedback(options.feedback)},
                   .force = options.force});
}

// UTF-8 needs no encoding, and gives nullptr.
const LegacyEncoding* as_encoding(const Argument& argument) {
    const LegacyEncoding* encoding = find_legacy_encoding(argument.text);
    if (encoding != nullptr || file::normalize_name(argument.text) == "utf-8") return encoding;
    argument.reject("one of " + raft::join(kLegacyEncodings, ", ", &LegacyEncoding::name));
}

// Says why a CSV file was not decoded, and what to do.
std::string undecoded_csv_message(const HomeworkOptions& options) {
    const std::string cause = options.encoding == nullptr
                                  ? "is not UTF-8, so its encoding is ambiguous"
                                  : fmt::format("is neither UTF-8 nor {}", options.encoding->name);
    return cause +
           ", expected the file to be saved as \"CSV UTF-8\", or --encoding with a name such as windows-1252, gbk or "
           "euc-kr";
}

file::Problem problem_of(const LegacyTable& undecoded, const HomeworkOptions& options) {
    if (!undecoded.is_workbook) return {undecoded.place, undecoded_csv_message(options)};
    return {undecoded.place,
            "has an encoding that is unsupported or does not fit its text, expected this sheet as \"CSV UTF-8\" "
            "instead of the workbook"};
}

// Most bytes are valid in the wrong encoding too, so the teacher gets to see some names.
void report_legacy_tables(const HomeworkOptions& options, const Marking& marking) {
    for (const LegacyTable* table : marking.legacy_tables()) {
        const EncodingPreview* preview = table->chosen_preview();
        const auto [place, message] = problem_of(*table, options);
        const std::string note =
            preview != nullptr
                ? fmt::format("read as {}, it has {}", preview->encoding->name, preview->names)
                : fmt::format("{}: {}; its hand-ins are marked, but its names and headers beyond ASCII are not used",
                              place, message);
        report_notes(table->path, std::array{note});
    }
}

// `download` must have a gradebook.
void set_gradebook(const HomeworkOptions& options, Download download, Marking& marking) {
    const std::string column = download.gradebook->find_assignment(options.column);
    marking.add(std::move(download));
    if (!column.empty()) marking.choose_column(column);
    marking.set_replaces_grades(options.replaces_grades);
}

int add_gradebook(const HomeworkOptions& options, Marking& marking) {
    Download download = read_download({options.gradebook}, {}, options.encoding).finish();
    const std::optional<Gradebook>& book = download.gradebook;
    const std::vector<HandInRow>& rows = download.rows;
    if (!book && !rows.empty() && rows.front().status == HandInStatus::TooLarge) {
        return report_bad_input(
            options.gradebook, "reading",
            fmt::format("is too large, expected at most {} MiB and {} cells", kMaxSheetSize >> 20U, kMaxSheetCells));
    }
    if (!book) {
        return report_bad_input(options.gradebook, "line 1",
                                "is not recognized, expected the .csv file of Moodle's grading worksheet "
                                "or of Canvas's gradebook export");
    }
    if (const LegacyTable* table = download.find_undecoded_table())
        return report_bad_input(table->path, problem_of(*table, options));
    if (book->problem()) return report_bad_input(options.gradebook, *book->problem());
    if (!options.column.empty() && book->find_assignment(options.column).empty()) {
        return report_bad_input(options.gradebook, "line 1",
                                "has no single assignment of that name, expected the one that --column names");
    }
    set_gradebook(options, std::move(download), marking);
    return kExitSuccess;
}

void finish_marking(Marking& marking) {
    while (marking.is_busy()) {
        marking.step();
        show_progress("marking", marking.marked_count(), marking.received().size());
    }
}

// The gradebook that --filled would replace.
struct EarlierGrades {
    Gradebook book;
    std::string header; // of its column for this assignment; empty for Moodle, and if there is none
};

// Refuses a file that has grades of another class or assignment.
std::optional<EarlierGrades> read_earlier_grades(const HomeworkOptions& options, const Marking& marking) {
    const bool is_file = os::status_of(options.filled).value_or(os::FileStatus{}).kind == os::FileStatus::Kind::Regular;
    if (!is_file || os::is_standard_output(options.filled)) return std::nullopt;
    const auto bytes = read_whole_file(options.filled);
    if (!std::holds_alternative<std::string>(bytes)) return std::nullopt;
    std::optional<Gradebook> earlier =
        Gradebook::recognize(read_csv(std::get<std::string>(bytes), options.encoding).finish(), options.filled)
            .finish();
    if (!earlier) return std::nullopt;
    // The teacher's comments in it would be garbled.
    if (!earlier->is_decoded())
        throw OutputRefusal{options.filled, earlier->problem()->location + ": " + undecoded_csv_message(options)};

    // If Canvas has no column for the assignment, the earlier call has named one after its title.
    std::string header = marking.column();
    for (const auto& [language, title] : marking.assignment()->title.all()) {
        if (header.empty() && earlier->has_column(lesson::strip_markup(title))) header = lesson::strip_markup(title);
    }
    if (!options.force && marking.gradebook()->lacks_part_of(*earlier, header)) {
        throw OutputRefusal{options.filled,
                            "has students or grades that " + options.gradebook + " lacks, expected another name",
                            /*can_be_forced=*/true};
    }
    return EarlierGrades{std::move(*earlier), std::move(header)};
}

// Lets the grades that the teacher has corrected in an earlier output of --filled count as those of the gradebook, so
// that they are kept and flagged.
void keep_corrections(const HomeworkOptions& options, const EarlierGrades& earlier, Marking& marking) {
    if (earlier.header.empty() && !earlier.book.is_moodle()) return;
    Download corrected;
    corrected.gradebook = *marking.gradebook();
    const auto [conflicting, unmarked] = corrected.gradebook->adopt_corrections(
        earlier.book, marking.results().grades, earlier.header, max_points(*marking.assignment()));
    std::vector<std::string> notes;
    if (conflicting > 0 && !options.replaces_grades) {
        notes.push_back(fmt::format("grades that differ from those in {}: {}; the ones in this file are kept",
                                    options.gradebook, conflicting));
    }
    if (unmarked > 0)
        notes.push_back(fmt::format("earlier grades of students without a total: {}; they are kept", unmarked));
    report_notes(options.filled, notes);
    set_gradebook(options, std::move(corrected), marking);
    finish_marking(marking);
}

// Returns whether all marked work is from one student. The members of a group count as one.
bool is_one_submission(const Marking& marking) {
    std::set<std::string> students;
    for (const HandInRow& row : marking.rows()) {
        if (!row.tasks.empty()) students.insert(row.is_group ? "" : row.identity());
    }
    return students.size() <= 1;
}

int write_feedback(const std::string& folder, const Marking& marking, const Language& language) {
    const bool is_zip = names_zip_file(folder);
    std::error_code error;
    if (!is_zip) std::filesystem::create_directories(folder, error);
    if (error) return report_bad_input(folder, "writing", error.message() + ", expected a folder that can be created");
    ZipWriter archive;
    for (std::size_t student = 0; student < marking.results().students.size(); ++student) {
        show_progress("writing feedback", student, marking.results().students.size());
        const ExportedText page = feedback_page(marking, student, language).finish();
        const std::string path = folder + '/' + page.file_name;
        if (is_zip) {
            archive.add(page.file_name, page.text);
        } else if (const auto problem = write_whole_file(path, page.text)) {
            return report_bad_input(path, "writing", problem->message);
        }
    }
    if (is_zip) return write_output(folder, archive.finish(), kExitSuccess);
    const std::vector<std::string> names = os::list_folder(folder).value_or(std::vector<std::string>());
    const auto pages = std::ranges::count_if(names, [](const std::string& name) { return name.ends_with(".html"); });
    if (const auto older = pages - std::ssize(marking.results().students); older > 0)
        report_notes(folder, std::array{fmt::format("pages that were there before, and may be outdated: {}", older)});
    return kExitSuccess;
}

// Writes the gradebook with the grades filled in. It has no column for warnings, so a note tells the teacher how many
// rows in the table of marks need attention.
int write_gradebook(const std::string& path, const Marking& marking, const Language& language) {
    const int code = write_output(path, marking.filled_gradebook(language.code).finish(), kExitSuccess);
    std::vector<std::string> notes{fmt::format(
        "{} of {} students have a total; rows of the table that need attention: {}", marking.results().grades.size(),
        marking.gradebook()->students().size(), marking.results().attention_count)};
    if (!marking.gradebook()->is_moodle() && marking.column().empty())
        notes.emplace_back("no assignment has this title, so the grades are in a new column; --column chooses another");
    if (const std::size_t count = marking.results().differing_grades.size(); count > 0) {
        notes.push_back(fmt::format(
            "earlier grades that differ from the marks: {}; {}", count,
            marking.replaces_grades() ? "they are replaced" : "they are kept, and --replace-grades replaces them"));
    }
    if (code == kExitSuccess) report_notes(path, notes);
    return code;
}

void report_moodle_steps(const HomeworkOptions& options, const Marking& marking, const Language& language) {
    const std::string& saved = options.filled.empty() ? options.feedback : options.filled;
    if (saved.empty() || !is_from_moodle(marking)) return;
    for (const char* step : kMoodleUploadSteps)
        report_notes(saved, std::array{std::string(language.catalog.get(step))});
}

int write_marks(const HomeworkOptions& options, const Marking& marking, const Language& language) {
    int code = kExitSuccess;
    if (!options.feedback.empty()) code = write_feedback(options.feedback, marking, language);
    if (code == kExitSuccess && !options.gradescope.empty())
        code = write_output(options.gradescope, gradescope_results(marking, language), code);
    if (code == kExitSuccess && !options.filled.empty()) code = write_gradebook(options.filled, marking, language);
    if (code != kExitSuccess) return code;
    report_moodle_steps(options, marking, language);
    const std::string table =
        options.json ? marks_json(marking) : marks_csv(marking, language.catalog, options.has_decimal_comma).finish();
    return write_output(options.out, table, kExitSuccess);
}

int mark(const HomeworkOptions& options, const Assignment& assignment, const Languages& languages) {
    const auto require_gradebook = [&](const char* option) {
        if (options.gradebook.empty()) throw OptionError{option, "is given alone, expected it with --gradebook"};
    };
    if (!options.filled.empty()) require_gradebook("--filled");
    if (!options.column.empty()) require_gradebook("--column");
    if (options.replaces_grades) require_gradebook("--replace-grades");
    std::vector<std::string> inputs = options.files;
    if (!options.gradebook.empty()) inputs.push_back(options.gradebook);
    for (const std::string& path : inputs) {
        const bool is_missing = path != "-" && !os::status_of(path) && errno != EACCES;
        if (is_missing) return report_bad_input(path, "reading", "does not exist, expected a file or a folder");
        show_reading(path);
    }
    guard_marks(options, languages);

    Marking marking;
    // The outputs of an earlier call may be in the same folder.
    const std::vector own_files{options.assignment, options.gradebook,  options.out,
                                options.filled,     options.gradescope, options.feedback};
    marking.add(read_download(options.files, own_files, options.encoding));
    finish_marking(marking); // without an assignment, this only reads the files
    if (!options.gradebook.empty()) {
        if (const int code = add_gradebook(options, marking); code != kExitSuccess) return code;
    }
    marking.set_assignment(assignment);
    const std::optional<EarlierGrades> earlier =
        options.filled.empty() ? std::nullopt : read_earlier_grades(options, marking);
    finish_marking(marking);
    if (const LegacyTable* table = marking.find_undecoded_table(); table != nullptr && !options.gradebook.empty())
        return report_bad_input(table->path, problem_of(*table, options));
    // Only the submissions show whether a worksheet that is not in English has groups.
    if (!options.gradebook.empty() && !marking.can_fill_gradebook())
        return report_bad_input(options.gradebook, *marking.gradebook()->problem());
    if (!options.gradescope.empty() && !is_one_submission(marking))
        throw OptionError{"--gradescope", "is given the work of several students, expected one submission"};
    report_legacy_tables(options, marking);
    if (earlier) keep_corrections(options, *earlier, marking);
    return write_marks(options, marking, languages.get(options.language));
}

int print_worksheets(const HomeworkOptions& options, const Assignment& assignment, const Languages& languages) {
    if (!has_paper_questions(assignment)) {
        return report_bad_input(options.assignment, "chapters",
                                "have only challenges, expected a question that can be answered on paper");
    }
    guard_outputs({.inputs = files_of_argument(options.assignment),
                   .outputs = {{"--out", options.out, worksheets_format(/*is_answer_key=*/false)},
                               {"--key", options.key, worksheets_format(/*is_answer_key=*/true)}},
                   .force = options.force});
    const Language& language = languages.get(options.language);
    const std::string sheets =
        write_worksheets(assignment, options.variants, /*is_answer_key=*/false, language).finish().text;
    const int code = write_output(options.out, sheets, kExitSuccess);
    if (code != kExitSuccess || options.key.empty()) return code;
    const std::string answers =
        write_worksheets(assignment, options.variants, /*is_answer_key=*/true, language).finish().text;
    return write_output(options.key, answers, kExitSuccess);
}

HomeworkOptions& add_homework_options(Subcommand& command, HomeworkHandler handler) {
    auto& options = command.make_options<HomeworkOptions>();
    command.parser().add_option("ASSIGNMENT", options.assignment, "A lesson file whose steps are tasks")->required();
    command.option("--out", "OUT", "The file to write (default: standard output)", options.out);
    add_force_option(command, options.force);
    command.option("--lang", "LANG", "en, zh … (default: en)", options.language);
    command.set_handler([&options, handler](const MediaBackend&) { return with_assignment(options, handler); });
    return options;
}

} // namespace

void add_mark(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("mark", "Mark what students have handed in, as a CSV table",
                               {{kExitSuccess, "the marks were written, even if some rows need attention"}});
    HomeworkOptions& options = add_homework_options(command, mark);
    command.parser()
        .add_option("FILE", options.files, "Files with answers, folders, zip files, or the table of a form")
        ->required();
    command.parser().add_flag("--json", options.json, "Write JSON instead of CSV");
    command.parser().add_flag("--decimal-comma", options.has_decimal_comma,
                              "Write the CSV with decimal commas and semicolons");
    command.option("--feedback", "DIR", "Write a page for each student into this folder or .zip file",
                   options.feedback);
    command.option("--gradebook", "FILE", "Moodle's grading worksheet or Canvas's gradebook export", options.gradebook);
    command.option("--filled", "OUT", "Write that file with the grades filled in", options.filled);
    command.parser().add_flag("--replace-grades", options.replaces_grades,
                              "Also replace the different grades in the gradebook and in an earlier --filled file");
    command.option("--column", "NAME", "The assignment in Canvas (default: the one with the same title)",
                   options.column);
    command.option("--encoding", "NAME", "The encoding of CSV files that are not in UTF-8, such as windows-1252 or gbk",
                   options.encoding, as_encoding);
    command.option("--gradescope", "OUT", "Write results.json for one submission to Gradescope", options.gradescope);
}

void add_worksheet(Subcommand& program) {
    Subcommand& command =
        program.add_subcommand("worksheet", "Write the questions of an assignment as a page for printing",
                               {{kExitSuccess, "the sheets were written"}});
    HomeworkOptions& options = add_homework_options(command, print_worksheets);
    command.option("--variants", "N", "The number of different sheets (default: 1)", options.variants,
                   as_number<int, 1, kMaxWorksheets>);
    command.option("--key", "OUT", "Also write the answers to this file", options.key);
}

} // namespace app
