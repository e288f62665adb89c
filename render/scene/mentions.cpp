#include "render/scene/mentions.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "render/scene/catalog.h"

namespace render {
namespace {

constexpr std::array<std::pair<std::string_view, Mention::Kind>, 5> kWordsBeforeNumbers{
    {{"term ", Mention::Kind::Term},
     {"Term ", Mention::Kind::Term},
     {"任期 ", Mention::Kind::Term},
     {"SET ", Mention::Kind::Entry},
     {"ADD ", Mention::Kind::Entry}}};
constexpr std::string_view kDecimalDigits = "0123456789";

// These words follow a subject, and never an article.
constexpr std::string_view kAfterSubject =
    "became began can cannot could did got had just kept led may might must neither never no not now should still then "
    "to too took went will won would wrote";
// These words follow a verb in the past tense, and never an adjective: "A committed the entry", but "A committed
// entry".
constexpr std::string_view kAfterVerb = "a an and at before down first for in it its no out the this to while";

bool is_word_character(std::string_view text, std::size_t at) {
    if (at >= text.size()) return false;
    const char c = text[at];
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '/';
}

bool follows_word_character(std::string_view text, std::size_t at) {
    return at > 0 && is_word_character(text, at - 1);
}

// Removes a space and the word after it from `text`, and returns the word.
std::string_view take_word(std::string_view& text) {
    if (!text.starts_with(' ')) return {};
    std::size_t end = 1;
    while (is_word_character(text, end))
        ++end;
    const std::string_view word = text.substr(1, end - 1);
    text.remove_prefix(end);
    return word;
}

bool is_sentence_start(std::string_view before) {
    while (before.ends_with(' '))
        before.remove_suffix(1);
    return !follows_word_character(before, before.size()) && !before.ends_with(',');
}

// Returns whether an "A" that begins a sentence may be the article, and not node A. `after` is the text after it.
bool may_be_article(std::string_view after) {
    const std::string_view word = take_word(after);
    if (word.empty()) return after.starts_with("“") || after.starts_with('"');
    if (after.starts_with('-')) return true; // "A so-called ..."

    const bool is_node_name = word.size() == 1 && word[0] >= 'B' && word[0] <= 'I';
    const bool starts_with_vowel = word.find_first_of("aeio") == 0; // the article would be "An"
    const bool is_lowercase = word[0] >= 'a';
    const bool is_third_person_verb =
        is_lowercase && word.ends_with('s') && !word.ends_with("ss") && !word.ends_with("us");
    if (is_node_name || starts_with_vowel || is_third_person_verb || contains_words(kAfterSubject, word)) return false;

    const bool is_past_form = word.ends_with("ed") || word == "lost" || word == "sent";
    if (!is_past_form) return true;
    // Such a word is either a verb or an adjective, and the next word tells which.
    const std::string_view next = take_word(after);
    // Numbers and commands such as "SET" have no lowercase letters.
    const bool is_number_or_command = std::ranges::none_of(next, [](char c) { return c >= 'a'; });
    return !is_number_or_command && !contains_words(kAfterVerb, next);
}

// Returns whether the letter between these texts is alone in quotes or parentheses.
bool is_enclosed_letter(std::string_view before, std::string_view after) {
    constexpr std::array<std::pair<std::string_view, std::string_view>, 4> kDelimiters{
        {{"“", "”"}, {"\"", "\""}, {"(", ")"}, {"（", "）"}}};
    for (const auto& [open, close] : kDelimiters) {
        if (before.ends_with(open) && after.starts_with(close)) return true;
    }
    return false;
}

bool may_be_word(const std::string& name) {
    const bool is_capital = name.size() == 1 && name[0] >= 'A' && name[0] <= 'Z';
    return !is_capital && name.find_first_of("0123456789(") == std::string::npos;
}

bool has_node_at(std::string_view text, std::size_t at, const std::string& name, const Catalog* catalog) {
    if (!text.substr(at).starts_with(name) || is_word_character(text, at + name.size())) return false;
    if (name.size() > 1) return true;
    const std::string_view before = text.substr(0, at);
    const std::string_view after = text.substr(at + 1);
    if (is_enclosed_letter(before, after)) return false;
    if (text[at] != 'A' || !is_sentence_start(before)) return true;
    const bool is_article = catalog != nullptr ? catalog->has_article_before(after) : may_be_article(after);
    return !is_article;
}

// Returns the mention that begins at this offset. Its kind is None if there is none.
Mention mention_at(std::string_view text, std::size_t at, const std::vector<std::string>& names,
                   const Catalog* catalog) {
    for (const auto& [word, kind] : kWordsBeforeNumbers) {
        if (text[at] != word[0] || !text.substr(at).starts_with(word)) continue;
        std::size_t first = at + word.size();
        if (kind == Mention::Kind::Entry && text.substr(first).starts_with('-')) ++first;
        const std::size_t end = std::min(text.find_first_not_of(kDecimalDigits, first), text.size());
        // A range such as "term 2–4", or a rounded number such as 9.22e18, gets no symbol.
        const bool continues = is_word_character(text, end) || text.substr(end).starts_with("–") ||
                               (text.substr(end).starts_with('.') && is_word_character(text, end + 1));
        if (end > first && !continues) return {kind, std::string(text.substr(at, end - at)), at};
    }
    for (const std::string& name : names) {
        if (text[at] == name[0] && has_node_at(text, at, name, catalog)) return {Mention::Kind::Node, name, at};
    }
    return {};
}

} // namespace

std::uint64_t Mention::number() const {
    std::uint64_t value = 0;
    std::from_chars(text.data() + (text.find(' ') + 1), text.data() + text.size(), value);
    return value;
}

bool reads_as_article(std::string_view text, std::size_t at) {
    return is_sentence_start(text.substr(0, at)) && !follows_word_character(text, at) &&
           may_be_article(text.substr(at + 1));
}

std::vector<Mention> find_mentions(std::string_view text, const SentenceNodes& nodes, const Catalog* catalog) {
    std::vector<std::string> names;
    for (raft::NodeId node = 0; node < nodes.count; ++node) {
        if (std::string name = nodes.names.of(node); !may_be_word(name)) names.push_back(std::move(name));
    }
    std::vector<Mention> mentions;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (follows_word_character(text, at)) continue;
        if (Mention mention = mention_at(text, at, names, catalog); mention.kind != Mention::Kind::None)
            mentions.push_back(std::move(mention));
    }
    return mentions;
}

bool contains_words(std::string_view text, std::string_view words) {
    if (words.empty()) return false;
    for (std::size_t at = text.find(words); at != std::string_view::npos; at = text.find(words, at + 1)) {
        if (!follows_word_character(text, at) && !is_word_character(text, at + words.size())) return true;
    }
    return false;
}

} // namespace render
