// The translated texts of the user interface in one language. The program loads them from assets/i18n. A catalog
// also knows what the texts about a run call its nodes.
#pragma once

#include <cstddef>
#include <functional>
#include <initializer_list>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/sim/node_names.h"

namespace render {

enum class PluralForm { Singular, Plural };

// Returns the form that a text takes with these pairs of name and value: the singular if the value "count" is 1.
template <class Values>
PluralForm plural_form_of(const Values& values) {
    for (const auto& [name, value] : values) {
        if (name == "count" && value == "1") return PluralForm::Singular;
    }
    return PluralForm::Plural;
}

// Replaces each "[singular|plural]" in a text of the catalog by one of its two parts. Other brackets stay.
std::string pluralize(std::string_view text, PluralForm form);

class Catalog {
  public:
    using Texts = std::map<std::string, std::string, std::less<>>; // by key

    Catalog() : Catalog(Texts{}) {}
    explicit Catalog(Texts texts);

    // Returns the same texts for a run with these names. The copy is cheap.
    Catalog with_names(sim::NodeNames names) const;
    const sim::NodeNames& names() const { return names_; }

    // The text of a key, or the key itself if it is missing, so that the omission is visible and tests find it.
    std::string_view get(std::string_view key) const;

    // The text of a key with each {name} replaced by its value. The value "count" also chooses between the plural
    // forms, as in "{count} [entry|entries]". The text need not show that number: "{nodes} [is|are] paused".
    std::string fill(std::string_view key,
                     std::initializer_list<std::pair<std::string_view, std::string_view>> values) const;

    bool contains(std::string_view key) const { return find(key) != nullptr; }
    const Texts& all() const { return shared_->texts; }

    // Returns whether an "A" that is followed by `rest` is the English article, and not the name of node A. It is the
    // article if a text of the catalog has an article before the same words.
    bool has_article_before(std::string_view rest) const;

  private:
    // A text with the hash of its key. A frame looks up dozens of texts, and a binary search over hashes is faster than
    // the string comparisons of std::map. Only app/ may use std::unordered_map, whose order differs between platforms.
    // The order of the hashes differs too, so nothing but find() may read the index.
    struct IndexEntry {
        std::size_t hash = 0;
        const Texts::value_type* text = nullptr;
    };

    // Returns null if the catalog has no such key.
    const std::string* find(std::string_view key) const;

    struct Shared {
        Texts texts;
        std::vector<IndexEntry> index;           // sorted by hash
        std::vector<std::string> after_articles; // the words from each article to the next placeholder or punctuation
    };
    std::shared_ptr<const Shared> shared_;
    sim::NodeNames names_;
};

} // namespace render
