#include "raft/practice/typed/label_shape.h"

#include <algorithm>

#include "raft/core/utf8.h"
#include "raft/file/text/typed_text.h"
#include "raft/practice/typed/words.h"

namespace practice::inline abi::detail {
namespace {

using enum Token::Kind;

std::string stem_of(std::string_view word) {
    return file::normalize_name(without_trailing_digits(word));
}

// Returns the one of these words with which the token begins, if a number or one character follows: "节点甲", "nodeB".
std::string_view numbered_word(const Token& token, std::string_view words) {
    const std::string text = file::normalize_name(token.text);
    for (const std::string_view word : file::split_at(words, ' ')) {
        if (!text.starts_with(word) || text.size() == word.size()) continue;
        std::string_view rest = std::string_view(text).substr(word.size());
        if (rest.size() > 1 && (rest[0] == '_' || rest[0] == '-')) rest.remove_prefix(1);
        const bool is_one_character = raft::first_character(rest).bytes == rest.size() && rest != "s" && rest != "数";
        if (is_one_character || stem_of(rest).size() <= (rest.size() > 1 && rest.back() <= '9' ? 1 : 0)) return word;
    }
    return {};
}

// Returns the series of a word or number that names a node, or else nothing.
std::string series_of(const Token& token) {
    if (token.is(Number)) return "#";
    if (token.is("ii iii iv vi vii viii ix")) return "a"; // like "i" and "v"
    if (const std::string_view word = numbered_word(token, kNodeWords); !word.empty()) return std::string(word) + '#';
    if (!is_node_name(token)) return {};
    return token.text.size() == 1 ? "a" : stem_of(token.text) + '#';
}

} // namespace

LabelShape shape_of(const TypedRow& row) {
    using enum LabelShape::Kind;
    if (row.label.empty()) return {};
    LabelShape shape;
    bool has_role = false;
    bool has_age = false; // "old" or "new"
    std::size_t other_words = 0;
    std::string previous; // the word before a name belongs to it, as in "Server 1" and "Case 1"
    for (Token token : row.label) {
        if (token.text.ends_with("'s")) token.text.resize(token.text.size() - 2);
        const std::string series = shape.name.empty() ? series_of(token) : "";
        const std::string word = file::normalize_name(token.text);
        if (token.is(kRoleWords) || token.is(kLeaderWords) || !numbered_word(token, kRoleWords).empty()) {
            has_role = true;
        } else if (!series.empty()) {
            shape.series = previous + series;
            shape.name = previous + word;
        } else if (token.is(kPresentWords) || token.is(kPastWords)) {
            has_age = has_age || !token.is("the");
        } else if (!token.is(kNodeWords) && !token.is(kLogWords) && !token.is("of")) {
            ++other_words;
        }
        const bool may_precede_name =
            token.is(Word) && !token.is(kRoleWords) && !token.is(kLogWords) && !token.is("of");
        previous = may_precede_name ? word + ' ' : "";
    }
    shape.is_plain = other_words == 0 && !begins_caption(row.label[0]);
    const bool is_named_by_word = row.label.size() == 2 && row.label[0].is(kNodeWords) && other_words == 1;
    const bool is_only_age = has_age && shape.is_plain && shape.name.empty();
    if (is_only_age || (has_role && (shape.is_plain || shape.name.empty()))) {
        shape.kind = Role;
    } else if (!shape.name.empty()) {
        shape.kind = Name;
        shape.is_host_name = shape.is_plain && row.label.size() == 1 && stem_of(row.label[0].text).size() > 1 &&
                             shape.series.ends_with('#') && numbered_word(row.label[0], kNodeWords).empty();
    } else {
        // A word after the entries, as in "1 2 (slow)", says nothing about the shape of the row.
        shape.kind = row.label_follows ? None : Text;
        shape.is_plain = is_named_by_word;
    }
    if (shape.name.empty() && identifies_node(row)) shape.name = file::normalize_name(text_of(row.label));
    return shape;
}

bool begins_caption(const Token& word) {
    const Token stem{.text = word.text.substr(0, word.text.find_first_of("0123456789"))};
    return stem.is(kCaptionWords) || (stem.is("q hw") && word.text.size() > stem.text.size());
}

bool identifies_node(const TypedRow& row) {
    if (row.label.empty()) return false;
    const Token& last = row.label.back();
    const bool means_follower = last.is("f") && !row.is_list_item;
    return !means_follower && !last.is(kRoleWords) && !last.is(kNodeWords) && !last.is(kLogWords) &&
           !last.is(kTermWords);
}

bool names_several_nodes(Tokens label) {
    const auto is_range = [](const Token& word) {
        const std::size_t dash = word.text.find('-');
        return dash != std::string::npos && dash > 1 && is_node_name(word) &&
               is_node_name({.kind = Word, .text = word.text.substr(0, dash)});
    };
    return std::ranges::count_if(label, is_node_name) > 1 || std::ranges::any_of(label, is_range);
}

} // namespace practice::inline abi::detail
