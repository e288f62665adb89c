#include "app/cli/report.h"

#include <fmt/format.h>

#include <cstdio>
#include <set>

#include "app/io/assets.h"
#include "app/io/file_system.h"
#include "render/text_layout.h"
#include "third_party/fonts/font_metrics.h"

namespace app {
namespace {

constexpr std::size_t kMaxTextLength = 1000;

void write_error_line(const std::string& line) {
    // A failure is ignored: without standard error there is no way to report it.
    std::fputs(line.c_str(), stderr);
    std::fflush(stderr);
}

std::string shortened(std::string_view text) {
    return text.empty() ? "\"\"" : file::printable(text, kMaxTextLength);
}

// Example: "holds ก (U+0E01), ข (U+0E02), which no font here has, …". Empty if the fonts have all characters.
std::string missing_characters(std::string_view text) {
    const std::u32string missing = fonts::missing_characters(text);
    if (missing.empty()) return "";
    std::string names;
    while (!text.empty()) {
        const render::Character next = render::first_character(text);
        if (missing.find(next.code) != std::u32string::npos) {
            const std::string name =
                fmt::format("{} (U+{:04X})", text.substr(0, next.bytes), static_cast<std::uint32_t>(next.code));
            if (names.find(name) == std::string::npos) names += (names.empty() ? "" : ", ") + name;
        }
        text.remove_prefix(next.bytes);
    }
    return fmt::format(
        "holds {}, which no font here has, expected letters of Europe, China, Japan or Korea, or common signs", names);
}

} // namespace

int report_bad_input(std::string_view file, std::string_view where, std::string_view message) {
    write_error_line(fmt::format("raftarium: {}: {}: {}\n", shortened(file), shortened(where), shortened(message)));
    return kExitBadInput;
}

int report_bad_usage(std::string_view subject, std::string_view error) {
    write_error_line(fmt::format("raftarium: {}: {}, see raftarium --help\n", shortened(subject), shortened(error)));
    return kExitBadInput;
}

int report_event_limit(std::string_view option) {
    return report_bad_usage(option, fmt::format("comes after {} million events, more than a run can keep, expected an "
                                                "earlier moment",
                                                kMaxCommandEvents / 1'000'000));
}

int report_lesson_errors(const std::string& path, const lesson::CompiledLesson& lesson) {
    for (const lesson::Defect& error : lesson.defects)
        report_bad_input(path, error.location, error.message);
    return lesson.defects.empty() ? kExitSuccess : kExitCheckFailed;
}

void add_missing_glyph_errors(lesson::CompiledLesson& lesson) {
    lesson::for_each_text(lesson.lesson, [&](const lesson::TextLocation& location, const lesson::Texts& texts) {
        for (const auto& [language, text] : texts.all()) {
            const std::string message = missing_characters(text);
            if (!message.empty()) lesson.defects.push_back({location.step, location.path + '.' + language, message});
        }
    });
}

void report_missing_glyphs(const std::string& file, std::span<const render::Scene> scenes) {
    std::set<std::string> reported; // report a text that occurs several times only once
    for (const render::Scene& scene : scenes) {
        for (const render::Shape& shape : scene.shapes) {
            const auto* text = std::get_if<render::Text>(&shape);
            if (text == nullptr || !reported.insert(text->text).second) continue;
            const std::string message = missing_characters(text->text);
            if (!message.empty()) report_bad_input(file, '"' + text->text + '"', message);
        }
    }
}

std::variant<Languages, int> languages_with(const std::string& code) {
    const auto assets = find_assets(environment("RAFTARIUM_ASSETS"), program_file());
    if (!assets) {
        return report_bad_input(
            "assets", "reading",
            "i18n/en.json is missing, expected the program's assets beside it or in $RAFTARIUM_ASSETS");
    }
    auto loaded = Languages::load(*assets);
    if (const auto* error = std::get_if<std::string>(&loaded)) return report_bad_input("assets", "reading", *error);
    auto& languages = std::get<Languages>(loaded);
    if (languages.find(code) != nullptr) return std::move(languages);
    return report_bad_usage("--lang", '"' + code + "\" is not understood, expected " + languages.codes());
}

int write_output(const std::string& path, std::string_view text, int code) {
    const auto problem = write_whole_file(path, text);
    return problem ? report_bad_input(path, "writing", problem->message) : code;
}

} // namespace app
