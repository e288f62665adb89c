#include "render/scene/catalog.h"

#include <algorithm>

#include "render/scene/mentions.h"

namespace render {
namespace {

// True if the text starts with a three-byte UTF-8 character from U+4000 to U+9FFF. In the catalogs, all such characters
// are Chinese.
bool starts_with_chinese(std::string_view text) {
    return !text.empty() && text.front() >= '\xE4' && text.front() <= '\xE9';
}

bool ends_with_chinese(std::string_view text) {
    return text.size() >= 3 && starts_with_chinese(text.substr(text.size() - 3));
}

// Appends `suffix` and drops a space that would end up between two Chinese characters. Chinese texts have spaces around
// placeholders, which are only right for a Latin value such as a node's name.
void append(std::string& text, std::string_view suffix) {
    const bool space_after_chinese =
        text.ends_with(' ') && ends_with_chinese(std::string_view(text).substr(0, text.size() - 1));
    if (space_after_chinese && starts_with_chinese(suffix)) text.pop_back();
    if (ends_with_chinese(text) && suffix.starts_with(' ') && starts_with_chinese(suffix.substr(1)))
        suffix.remove_prefix(1);
    text += suffix;
}

// A quick check that saves most texts the copy that pluralize() makes.
bool may_have_plural_forms(std::string_view text) {
    return text.find('|') != std::string_view::npos;
}

// Returns, for each English article "A" in `texts`, the words up to the next placeholder or punctuation.
std::vector<std::string> words_after_articles(const Catalog::Texts& texts) {
    std::vector<std::string> words;
    const auto add = [&](std::string_view rest) { words.emplace_back(rest.substr(0, rest.find_first_of("{*.,:\n"))); };
    const auto add_articles_of = [&](std::string_view text) {
        // A leading "a" counts too, because captions capitalize the first letter of a text.
        if (text.starts_with("a ")) add(text.substr(1));
        // In a few texts about shipped scenarios, "A" is the name of a node, so each one is checked.
        for (std::size_t at = text.find("A "); at != std::string_view::npos; at = text.find("A ", at + 1)) {
            if (reads_as_article(text, at)) add(text.substr(at + 1));
        }
    };
    for (const auto& [key, text] : texts) {
        if (may_have_plural_forms(text)) {
            add_articles_of(pluralize(text, PluralForm::Singular));
            add_articles_of(pluralize(text, PluralForm::Plural));
        } else {
            add_articles_of(text);
        }
    }
    return words;
}

} // namespace

std::string pluralize(std::string_view text, PluralForm form) {
    std::string result;
    for (std::size_t close = text.find(']'); close != std::string_view::npos; close = text.find(']')) {
        const std::size_t open = text.rfind('[', close);
        const std::size_t bar = text.find('|', open); // npos if there is no opening bracket
        const bool has_two_forms = bar < close;
        if (has_two_forms) {
            const std::string_view singular = text.substr(open + 1, bar - open - 1);
            const std::string_view plural = text.substr(bar + 1, close - bar - 1);
            result += text.substr(0, open);
            result += form == PluralForm::Singular ? singular : plural;
        } else {
            result += text.substr(0, close + 1);
        }
        text.remove_prefix(close + 1);
    }
    result += text;
    return result;
}

Catalog::Catalog(Texts texts) {
    auto shared = std::make_shared<Shared>();
    shared->texts = std::move(texts);
    shared->after_articles = words_after_articles(shared->texts);
    shared->index.reserve(shared->texts.size());
    for (const Texts::value_type& text : shared->texts)
        shared->index.push_back({std::hash<std::string_view>{}(text.first), &text});
    std::ranges::sort(shared->index, {}, &IndexEntry::hash);
    shared_ = std::move(shared);
}

Catalog Catalog::with_names(sim::NodeNames names) const {
    Catalog named = *this;
    named.names_ = std::move(names);
    return named;
}

bool Catalog::has_article_before(std::string_view rest) const {
    return std::ranges::any_of(shared_->after_articles,
                               [rest](const std::string& words) { return rest.starts_with(words); });
}

const std::string* Catalog::find(std::string_view key) const {
    const std::size_t hash = std::hash<std::string_view>{}(key);
    auto entry = std::ranges::lower_bound(shared_->index, hash, {}, &IndexEntry::hash);
    for (; entry != shared_->index.end() && entry->hash == hash; ++entry) {
        if (entry->text->first == key) return &entry->text->second;
    }
    return nullptr;
}

std::string_view Catalog::get(std::string_view key) const {
    const std::string* text = find(key);
    return text == nullptr ? key : std::string_view(*text);
}

std::string Catalog::fill(std::string_view key,
                          std::initializer_list<std::pair<std::string_view, std::string_view>> values) const {
    std::string_view rest = get(key);
    // The form is chosen first, so that brackets in a value are left alone.
    std::string pluralized;
    if (may_have_plural_forms(rest)) {
        pluralized = pluralize(rest, plural_form_of(values));
        rest = pluralized;
    }
    std::string out;
    out.reserve(rest.size() + 16);
    while (!rest.empty()) {
        const std::size_t open = rest.find('{');
        const std::size_t close = open == std::string_view::npos ? open : rest.find('}', open);
        if (close == std::string_view::npos) break;
        append(out, rest.substr(0, open));
        const std::string_view name = rest.substr(open + 1, close - open - 1);
        std::string_view value = rest.substr(open, close - open + 1); // unknown names stay visible
        for (const auto& [placeholder, text] : values) {
            if (placeholder == name) value = text;
        }
        append(out, value);
        rest.remove_prefix(close + 1);
    }
    append(out, rest);
    return out;
}

} // namespace render
