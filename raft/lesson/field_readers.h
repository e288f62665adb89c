// Readers shared by all parts of a lesson file: keywords, texts, groups of nodes, message patterns and pointers.
#pragma once

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/file/text/field.h"
#include "raft/lesson/lesson.h"
#include "raft/lesson/selector.h"

namespace lesson::inline abi {

template <class Value>
struct Keyword {
    std::string_view name;
    Value value;
};

// Reads one of the names. Any other text is a problem, whose message lists the names.
std::string read_name(const file::Field& field, std::span<const std::string_view> names);

// Reads one of the keywords and returns its value. Any other text is a problem, as in read_name.
template <class Value, std::size_t N>
Value read_keyword(const file::Field& field, const std::array<Keyword<Value>, N>& keywords) {
    std::array<std::string_view, N> names;
    std::ranges::transform(keywords, names.begin(), &Keyword<Value>::name);
    const std::string text = read_name(field, names);
    const auto found = std::ranges::find(keywords, text, &Keyword<Value>::name);
    return found == keywords.end() ? keywords.front().value : found->value;
}

// Calls `read` for every element of an optional list.
template <class Read>
void for_each_element(const file::Field& list, std::string_view expected, const Read& read) {
    if (!list.present()) return;
    const std::size_t count = list.list(expected).size();
    for (std::size_t i = 0; i < count && !list.problem().found(); ++i)
        read(list.element(i));
}

// Reads "AB", "leader", "running" or "all"; also "majority" if `allow_majority` is true.
Group read_group(const file::Field& field, int nodes, bool allow_majority = false);

// Reads one or more nodes: "AB".
raft::NodeSet read_nodes(const file::Field& field, int nodes);

// Reads a language code such as "en" or "pt-br".
std::string read_language(const file::Field& field);

// Reads a text by language: { "en": …, "zh": … }, or a plain string for all languages. A language that the lesson does
// not have is a problem; a missing translation is not.
Texts read_texts(const file::Field& field, const std::vector<std::string>& languages);

// Reads { "type": …, "from": …, "to": …, "client": …, "entries": …, "granted": … }; every field is optional.
MessagePattern read_message_pattern(const file::Field& field, int nodes);

// Reads a pointer from a lesson file: an object with exactly one of "node", "ring", "value", "term", "votes", "log"
// (each with nodes), "entry", "message", "link", "client", "panel".
Pointer read_pointer(const file::Field& field, int nodes, const PartNames& parts);

// Returns the form in which ids are compared, stored and used in links: "Leader Election" becomes "leader-election".
std::string normalize_id(std::string_view typed);

} // namespace lesson::inline abi
