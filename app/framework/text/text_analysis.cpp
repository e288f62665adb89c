#include "app/framework/text/text_analysis.h"

#include <algorithm>

#include "raft/lesson/lesson.h"
#include "render/scene/text_layout.h"

namespace app {
namespace {

// 200 English words take about as long to read as 320 Chinese characters.
constexpr double kCharactersPerWord = 1.6;
// Seconds to find the text and to look at the picture.
constexpr double kOverheadSeconds = 1.5;

bool is_ascii(char32_t code) {
    return code < 0x80;
}

bool is_space_or_punctuation(char32_t code) {
    const bool is_alphanumeric =
        (code >= 'a' && code <= 'z') || (code >= 'A' && code <= 'Z') || (code >= '0' && code <= '9');
    if (is_ascii(code)) return !is_alphanumeric;
    const bool is_general_punctuation = code >= 0x2010 && code <= 0x205E;
    const bool is_chinese_punctuation = code >= 0x3000 && code <= 0x303F;
    const bool is_full_width_punctuation = (code >= 0xFF00 && code <= 0xFF0F) || (code >= 0xFF1A && code <= 0xFF20);
    return is_general_punctuation || is_chinese_punctuation || is_full_width_punctuation;
}

} // namespace

std::vector<render::TextRun> text_runs(std::string_view text) {
    std::vector<render::TextRun> runs;
    for (const lesson::Span& span : lesson::spans(text))
        runs.push_back({span.text, span.bold});
    return runs;
}

double reading_seconds(std::string_view text, int words_per_minute) {
    double word_count = 0;
    bool in_word = false;
    while (!text.empty()) {
        const render::Character next = render::first_character(text);
        text.remove_prefix(next.bytes);
        const bool separates = is_space_or_punctuation(next.code);
        // An apostrophe or hyphen within a word does not end it.
        const bool ends_word = next.code == U' ' || (separates && !is_ascii(next.code) && next.code != U'’');
        if (ends_word) in_word = false;
        if (separates) continue;
        if (render::is_chinese(next.code)) {
            word_count += 1 / kCharactersPerWord;
            in_word = false;
        } else if (!in_word) {
            word_count += 1;
            in_word = true;
        }
    }
    return kOverheadSeconds + word_count * 60 / words_per_minute;
}

std::vector<std::string_view> find_urls(std::string_view text) {
    constexpr std::string_view kScheme = "https://";
    const auto is_url_char = [](char c) { return c > ' ' && c <= '~' && c != '"' && c != '<' && c != '>'; };
    std::vector<std::string_view> found;
    for (std::size_t at = text.find(kScheme); at != std::string_view::npos; at = text.find(kScheme)) {
        text.remove_prefix(at);
        const auto end = std::ranges::find_if_not(text, is_url_char);
        std::string_view address = text.substr(0, static_cast<std::size_t>(end - text.begin()));
        text.remove_prefix(address.size());
        while (!address.empty() && std::string_view(".,;:!?)").find(address.back()) != std::string_view::npos)
            address.remove_suffix(1);
        if (address.size() > kScheme.size()) found.push_back(address);
    }
    return found;
}

} // namespace app
