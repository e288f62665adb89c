#include "app/cli/report.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "app/cli/progress_line.h"
#include "app/system/assets.h"
#include "app/system/file_system.h"
#include "app/system/os/system.h"
#include "raft/core/join.h"
#include "raft/sim/capabilities.h"
#include "render/scene/text_layout.h"
#include "third_party/fonts/font_metrics.h"

namespace app {
namespace {

constexpr std::size_t kMaxTextLength = 1000;

void write_error_line(const std::string& line) {
    end_progress();
    os::write_standard_error(line);
}

std::string shortened(std::string_view text) {
    return text.empty() ? "\"\"" : file::printable(text, kMaxTextLength);
}

// Pictographs and other symbols, and the invisible characters that combine them.
bool is_emoji(char32_t code) {
    constexpr std::array<std::pair<char32_t, char32_t>, 8> kRanges{{
        {0x200D, 0x200D},   // zero width joiner
        {0x203C, 0x2BFF},   // from punctuation and keycaps to miscellaneous symbols and arrows
        {0x3030, 0x3030},   // wavy dash
        {0x303D, 0x303D},   // part alternation mark
        {0x3297, 0x3299},   // circled ideographs
        {0xFE00, 0xFE0F},   // variation selectors
        {0x1F000, 0x1FAFF}, // pictographs, flags and skin tones
        {0xE0020, 0xE007F}, // tags of regional flags
    }};
    return std::ranges::any_of(kRanges, [&](const auto& range) { return range.first <= code && code <= range.second; });
}

// Example: "holds ก (U+0E01), ข (U+0E02), which no font here has, …".
std::string missing_glyphs_text(std::string_view text, const std::u32string& missing) {
    std::vector<std::string> characters;
    while (!text.empty()) {
        const render::Character next = render::first_character(text);
        if (missing.find(next.code) != std::u32string::npos) {
            const std::string name =
                fmt::format("{} (U+{:04X})", text.substr(0, next.bytes), static_cast<std::uint32_t>(next.code));
            if (std::ranges::find(characters, name) == characters.end()) characters.push_back(name);
        }
        text.remove_prefix(next.bytes);
    }
    const std::string names = raft::join(characters, ", ");
    if (std::ranges::all_of(missing, is_emoji)) {
        return fmt::format("note: no available font has {}, so the window, PNG files and films show a placeholder",
                           names);
    }
    return fmt::format(
        "contains {}, which no available font has, expected European or CJK characters, or common symbols", names);
}

} // namespace

int report_bad_input(std::string_view file, std::string_view where, std::string_view message) {
    write_error_line(fmt::format("raftarium: {}: {}: {}\n", shortened(file), shortened(where), shortened(message)));
    return kExitBadInput;
}

void report_notes(std::string_view file, const sim::Config& config) {
    const sim::TraceSource* source = sim::Capabilities(config).source();
    if (source == nullptr) return;
    for (const sim::TraceSource::Note& note : source->notes)
        report_notes(file, std::span(&note.text, 1));
}

void report_notes(std::string_view file, std::span<const std::string> notes) {
    for (const std::string& note : notes)
        write_error_line(fmt::format("raftarium: {}: note: {}\n", shortened(file), shortened(note)));
}

void report_warnings(std::string_view file, std::span<const std::string> warnings) {
    for (const std::string& warning : warnings)
        write_error_line(fmt::format("raftarium: {}: warning: {}\n", shortened(file), warning));
}

int report_bad_usage(std::string_view subject, std::string_view error) {
    write_error_line(fmt::format("raftarium: {}: {}, see raftarium --help\n", shortened(subject), shortened(error)));
    return kExitBadInput;
}

int report_lesson_errors(const std::string& path, const lesson::CompiledLesson& lesson) {
    for (const lesson::Defect& error : lesson.defects)
        report_bad_input(path, error.location, error.message);
    return lesson.defects.empty() ? kExitSuccess : kExitCheckFailed;
}

void check_glyphs(const std::string& path, lesson::CompiledLesson& lesson) {
    lesson::for_each_text(lesson.lesson, [&](const lesson::TextLocation& location, const lesson::Texts& texts) {
        for (const auto& [language, text] : texts.all()) {
            const std::u32string missing = fonts::missing_characters(text);
            if (missing.empty()) continue;
            const std::string where = location.path + '.' + language;
            if (std::ranges::all_of(missing, is_emoji)) {
                report_bad_input(path, where, missing_glyphs_text(text, missing));
            } else {
                lesson.defects.push_back({location.step, where, missing_glyphs_text(text, missing)});
            }
        }
    });
}

void report_missing_glyphs(const std::string& file, std::span<const render::Scene> scenes) {
    std::set<std::string> reported; // report a text that occurs several times only once
    for (const render::Scene& scene : scenes) {
        for (const render::Shape& shape : scene.shapes) {
            const auto* text = std::get_if<render::Text>(&shape);
            if (text == nullptr || !reported.insert(text->text).second) continue;
            const std::u32string missing = fonts::missing_characters(text->text);
            if (!missing.empty())
                report_bad_input(file, '"' + text->text + '"', missing_glyphs_text(text->text, missing));
        }
    }
}

std::variant<Languages, int> load_languages_requiring(const std::string& code) {
    const auto assets = find_assets();
    if (!assets) {
        return report_bad_input(
            "assets", "reading",
            "i18n/en.json is missing, expected the program's assets next to it or in $RAFTARIUM_ASSETS");
    }
    auto loaded = Languages::load(*assets);
    if (const auto* error = std::get_if<std::string>(&loaded)) return report_bad_input("assets", "reading", *error);
    auto& languages = std::get<Languages>(loaded);
    if (languages.find(code) != nullptr) return std::move(languages);
    return report_bad_usage("--lang", '"' + code + "\" is not understood, expected " + languages.codes());
}

int write_output(const std::string& path, std::string_view text, int code) {
    end_progress();
    const auto problem = write_whole_file(path, text);
    return problem ? report_bad_input(path, "writing", problem->message) : code;
}

} // namespace app
