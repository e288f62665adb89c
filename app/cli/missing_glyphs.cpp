#include "app/cli/missing_glyphs.h"

#include <fmt/format.h>

#include <set>

#include "app/cli/report.h"
#include "raft/file/text/problem.h"
#include "raft/lesson/lesson.h"
#include "render/text_layout.h"
#include "third_party/fonts/font_metrics.h"

namespace app {
namespace {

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

} // namespace app
