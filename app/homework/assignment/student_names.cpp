#include "app/homework/assignment/student_names.h"

#include <algorithm>
#include <array>

#include "raft/core/utf8.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

// A range of capital letters.
struct Capitals {
    char32_t first;
    char32_t last;
    char32_t first_folded; // the small letter for `first`; if it is `first + 1`, capitals and small letters alternate
};

// From Unicode's CaseFolding.txt, except that the Turkish İ and ı both fold to i.
constexpr auto kCapitals = std::to_array<Capitals>({
    {U'À', U'Ö', U'à'},  {U'Ø', U'Þ', U'ø'}, {U'Ā', U'Į', U'ā'}, {U'İ', U'İ', U'i'}, {U'ı', U'ı', U'i'},
    {U'Ĳ', U'Ķ', U'ĳ'},  {U'Ĺ', U'Ň', U'ĺ'}, {U'Ŋ', U'Ŷ', U'ŋ'}, {U'Ÿ', U'Ÿ', U'ÿ'}, {U'Ź', U'Ž', U'ź'},
    {U'Ə', U'Ə', U'ə'},  {U'Ơ', U'Ơ', U'ơ'}, {U'Ư', U'Ư', U'ư'}, {U'Ǎ', U'Ǜ', U'ǎ'}, {U'Ǹ', U'Ȟ', U'ǹ'},
    {U'Ά', U'Ά', U'ά'},  {U'Έ', U'Ί', U'έ'}, {U'Ό', U'Ό', U'ό'}, {U'Ύ', U'Ώ', U'ύ'}, {U'Α', U'Ϋ', U'α'},
    {U'ς', U'ς', U'σ'},  {U'Ѐ', U'Џ', U'ѐ'}, {U'А', U'Я', U'а'}, {U'Ҋ', U'Ҿ', U'ҋ'}, {U'Ӂ', U'Ӎ', U'ӂ'},
    {U'Ӑ', U'Ԯ', U'ӑ'}, {U'Ա', U'Ֆ', U'ա'}, {U'Ḁ', U'Ẕ', U'ḁ'}, {U'ẞ', U'ẞ', U'ß'}, {U'Ạ', U'Ỿ', U'ạ'},
});

char32_t folded(char32_t code) {
    for (const auto& [first, last, first_folded] : kCapitals) {
        if (code < first || code > last) continue;
        const bool is_small = first_folded == first + 1 && (code - first) % 2 == 1;
        return is_small ? code : first_folded + (code - first);
    }
    return code;
}

// Phones replace a typed apostrophe with a typographic one, and input methods differ in the dot between the parts of a
// name.
std::string with_plain_punctuation(std::string_view name) {
    constexpr std::array<std::u32string_view, 3> kLookalikes{U"'’‘ʼʻ`´′", U"-‐‑‒–—", U"·•‧・･∙"};
    std::string result;
    while (!name.empty()) {
        const raft::Character next = raft::first_character(name);
        char32_t code = next.code;
        for (const std::u32string_view signs : kLookalikes) {
            if (signs.find(code) != std::u32string_view::npos) code = signs.front();
        }
        raft::append_character(result, code);
        name.remove_prefix(next.bytes);
    }
    return result;
}

// A number is a word of its own, without leading zeros, which spreadsheets drop.
std::vector<std::string> words_of(std::string_view name) {
    const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
    std::vector<std::string> words(1);
    for (const char c : with_plain_punctuation(file::normalize_text(name))) {
        const bool separates = std::string_view(" ,.-_'()").find(c) != std::string_view::npos;
        if (!words.back().empty()) {
            const char previous = words.back().back();
            if (separates || is_digit(c) != is_digit(previous)) words.emplace_back();
        }
        if (words.back() == "0") words.back().clear();
        if (!separates) words.back() += c;
    }
    std::erase(words, "");
    std::ranges::transform(words, words.begin(), folded_name);
    return words;
}

// Returns whether `name` has every word of `other`. A name of one word may have them joined, as in "annlee".
bool has_words_of(const std::vector<std::string>& name, const std::vector<std::string>& other) {
    const bool is_joined = name.size() == 1 && other.size() > 1;
    return std::ranges::all_of(other, [&](const std::string& word) {
        if (is_joined) return name.front().find(word) != std::string::npos;
        return std::ranges::count(name, word) > 0;
    });
}

} // namespace

std::string normalized_student(std::string_view name) {
    std::string normalized = file::normalize_name(name);
    std::erase_if(normalized, [](char c) { return static_cast<unsigned char>(c) <= ' '; });
    return normalized;
}

std::string folded_name(std::string_view name) {
    const std::string normalized = normalized_student(name);
    std::string result;
    for (std::string_view rest = normalized; !rest.empty();) {
        const raft::Character next = raft::first_character(rest);
        const char32_t code = folded(next.code);
        if (code == U'ß') {
            result += "ss";
        } else {
            raft::append_character(result, code);
        }
        rest.remove_prefix(next.bytes);
    }
    return result;
}

std::string name_key(std::string_view name) {
    return with_plain_punctuation(folded_name(name));
}

bool names_agree(std::string_view a, std::string_view b) {
    const std::vector<std::string> first = words_of(a);
    const std::vector<std::string> second = words_of(b);
    return name_key(a) == name_key(b) || has_words_of(first, second) || has_words_of(second, first);
}

} // namespace app
