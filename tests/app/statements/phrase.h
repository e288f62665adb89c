// Recovers keys and facts from the texts of the program, exactly and whatever their wording. The program is given a
// catalog in which each text is a marker that holds only its key and its placeholders.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/configuration.h"
#include "render/scene/catalog.h"

namespace app_tests::statements {

// One text of the catalog with the values of its placeholders. The accessors throw if the English text has no such
// placeholder, or if its value is of another type.
struct Phrase {
    struct Fact {
        std::string name;
        std::string text;            // the value without the phrases in it
        std::vector<Phrase> phrases; // the phrases in the value; each is also checked on its own
    };

    std::string key;
    std::vector<Fact> facts;

    bool has(std::string_view name) const;
    const Fact& fact(std::string_view name) const;
    const std::string& text(std::string_view name) const { return fact(name).text; }
    std::uint64_t number(std::string_view name) const;
    // Also returns kNobody, kTheLeader or kClientSide.
    raft::NodeId node(std::string_view name) const;
    // Reads "A, B and C", "A B C" and "ABC".
    raft::NodeSet nodes(std::string_view name) const;
    // Returns the first phrase in the value.
    const Phrase& phrase(std::string_view name) const;
};

// Returns whether the English text has a singular and a plural. Its phrase then has the fact "count", even if the text
// does not show that number.
bool has_plural_forms(std::string_view key);

// The catalog of markers, with the keys and placeholders of the English one.
const render::Catalog& marker_catalog();

// Returns the outermost phrases of a text that was made with marker_catalog(). Throws if a marker was cut apart.
std::vector<Phrase> phrases_in(std::string_view text);

// Returns what a text that was made with marker_catalog() says in English.
std::string in_english(std::string_view text);

} // namespace app_tests::statements
