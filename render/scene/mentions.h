// Finds the nodes, entries and terms that an English or Chinese sentence names. Texts need no markup for this, so they
// stay plain wherever they are printed, spoken or copied.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "render/scene/catalog.h"

namespace render {

struct Mention {
    enum class Kind : std::uint8_t { None, Node, Entry, Term };
    Kind kind = Kind::None;
    std::string text = {};  // "B", "SET 5", "term 3"
    std::size_t offset = 0; // in bytes

    // Requires a term.
    std::uint64_t number() const;

    friend bool operator==(const Mention&, const Mention&) = default;
};

// The nodes that a sentence may mention.
struct SentenceNodes {
    int count = 0;
    sim::NodeNames names = {};
};

// Returns the mentions in their order. A name that may be an ordinary word, such as "old", is never taken for a node,
// and nor is a letter in quotes or parentheses of its own. If the text is made of a `catalog`'s texts, the catalog
// knows where "A" is the article. In an author's prose, which has no catalog, the grammar of the next words decides.
std::vector<Mention> find_mentions(std::string_view text, const SentenceNodes& nodes, const Catalog* catalog = nullptr);

// Returns whether the "A" at this offset begins a sentence, and English grammar allows an article before the next
// words.
bool reads_as_article(std::string_view text, std::size_t at);

// Returns whether the text contains these words, and not just as a part of longer ones.
bool contains_words(std::string_view text, std::string_view words);

} // namespace render
