#include "app/cli/lesson.h"

#include <fmt/format.h>

#include <filesystem>

#include "app/cli/command_line.h"
#include "app/cli/missing_glyphs.h"
#include "app/cli/report.h"
#include "app/io/assets.h"
#include "app/io/atomic_file.h"
#include "app/io/file_system.h"
#include "app/lesson/lesson_library.h"
#include "app/lesson/lesson_page.h"
#include "app/text/languages.h"
#include "raft/lesson/compile.h"
#include "raft/lesson/print.h"

namespace app {
namespace {

std::string verdict(const std::string& name, const lesson::CompiledLesson& compiled) {
    std::string languages;
    for (const std::string& language : compiled.lesson.languages)
        languages += (languages.empty() ? "" : ", ") + language;
    return fmt::format("{}: sound, chapters: {}, beats: {}, languages: {}\n", name, compiled.lesson.chapters.size(),
                       compiled.steps.size(), languages);
}

// The program's texts in this language, or in English if there is no translation.
std::optional<Language> language_of(std::string_view code) {
    const auto assets = find_assets(environment("RAFTARIUM_ASSETS"), program_file());
    if (!assets) return std::nullopt;
    const auto languages = Languages::load(*assets);
    const auto* loaded = std::get_if<Languages>(&languages);
    return loaded == nullptr ? std::nullopt : std::optional(loaded->get(code));
}

// The lesson with all its translations, or the exit code if something is wrong with a file.
std::variant<lesson::Lesson, int> load_complete_lesson(const std::string& path) {
    auto loaded = load_lesson(path);
    if (const auto* problem = std::get_if<file::Problem>(&loaded)) return report_bad_input(path, *problem);
    auto& found = std::get<LoadedLesson>(loaded);
    if (!found.skipped.empty()) return report_bad_input(path, found.skipped.front());
    return std::move(found.lesson);
}

} // namespace

int report_lesson_errors(const std::string& path, const lesson::CompiledLesson& lesson) {
    for (const lesson::Defect& error : lesson.defects)
        report_bad_input(path, error.location, error.message);
    return lesson.defects.empty() ? kExitSuccess : kExitCheckFailed;
}

int check_lessons(const std::vector<std::string>& files) {
    // Read all files first, so that a bad one is reported before any lesson is played.
    std::vector<lesson::Lesson> lessons;
    for (const std::string& path : files) {
        auto read = load_complete_lesson(path);
        if (const int* code = std::get_if<int>(&read)) return *code;
        lessons.push_back(std::get<lesson::Lesson>(std::move(read)));
    }

    std::string text;
    int code = kExitSuccess;
    for (std::size_t i = 0; i < lessons.size(); ++i) {
        lesson::CompiledLesson checked = lesson::check(std::move(lessons[i]));
        add_missing_glyph_errors(checked);
        if (report_lesson_errors(files[i], checked) == kExitCheckFailed) code = kExitCheckFailed;
        if (checked.defects.empty()) text += verdict(file::printable(files[i], 200), checked);
    }
    return print(text, code);
}

int new_lesson(const std::string& path) {
    const auto assets = find_assets(environment("RAFTARIUM_ASSETS"), program_file());
    if (!assets) {
        return report_bad_input("assets", "reading",
                                "not found beside the program, expected a folder that $RAFTARIUM_ASSETS names");
    }
    const std::string example = (*assets / "templates" / "lesson.json").string();
    const auto text = read_whole_file(example);
    if (const auto* problem = std::get_if<FileProblem>(&text))
        return report_bad_input(example, "reading", problem->message);
    std::error_code error;
    if (!is_standard_output(path) && std::filesystem::exists(path, error)) {
        return report_bad_input(path, "writing", "is there already, expected the name of a new file");
    }
    return write_output(path, std::get<std::string>(text), kExitSuccess);
}

int print_lesson(const LessonPrintOptions& options) {
    auto read = load_complete_lesson(options.lesson);
    if (const int* code = std::get_if<int>(&read)) return *code;
    const lesson::CompiledLesson compiled = lesson::compile(std::get<lesson::Lesson>(std::move(read)));
    const int code = report_lesson_errors(options.lesson, compiled);
    const std::vector<std::string>& languages = compiled.lesson.languages;
    const std::string language = options.language.value_or(languages.front());
    for (const std::string& known : languages) {
        if (known != language) continue;
        const std::optional<Language> ui_language = language_of(language);
        if (options.html && ui_language) return print(lesson_page(compiled, *ui_language), code);
        return print(
            lesson::print(compiled, language, ui_language ? print_labels(*ui_language) : lesson::PrintLabels()), code);
    }
    return report_bad_usage("--lang", "\"" + language + "\" is not a language of this lesson, expected one of those");
}

} // namespace app
