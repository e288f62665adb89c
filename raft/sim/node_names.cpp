#include "raft/sim/node_names.h"

#include <algorithm>
#include <vector>

#include "raft/core/join.h"
#include "raft/core/utf8.h"

namespace sim::inline abi {
namespace {

using NameList = std::array<std::string, raft::kMaxNodes>;

char lower_case(char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

std::string trailing_digits(const std::string& name) {
    return name.substr(name.find_last_not_of("0123456789") + 1);
}

// Returns the name that follows this one in a series, or an empty string.
std::string successor_of(std::string name) {
    if (const std::string digits = trailing_digits(name); !digits.empty() && digits.size() <= 3) {
        const std::string next = std::to_string(std::stoi(digits) + 1);
        if (next.size() > digits.size() && name.size() > kMaxBriefNameLength) return {}; // it might become too long
        // Leading zeros stay, as in "n02".
        return name.substr(0, name.size() - std::min(digits.size(), next.size())) + next;
    }
    const bool is_list_item = name.size() == 3 && name.front() == '(' && name.back() == ')';
    if (!is_list_item || lower_case(name[1]) < 'a' || lower_case(name[1]) >= 'z') return {};
    ++name[1];
    return name;
}

// "Server 2" becomes "S2", and "Alice" becomes "Ali.".
std::string abbreviation_of(const std::string& name) {
    if (first_characters(name, kMaxBriefNameLength) == name) return name;
    const std::size_t space = name.rfind(' ');
    const std::string ending = space == std::string::npos ? trailing_digits(name) : name.substr(space + 1);
    if (!ending.empty() && ending.size() < kMaxBriefNameLength) return std::string(first_characters(name, 1)) + ending;
    return std::string(first_characters(name, kMaxBriefNameLength - 1)) + '.';
}

// "us-west-1" becomes "uw1". Returns an empty string if the name has one word, or the result would be too long.
std::string initials_of(const std::string& name) {
    std::string initials;
    int words = 0;
    for (std::size_t start = 0; start < name.size();) {
        const std::size_t end = std::min(name.find_first_of(" -_.:/", start), name.size());
        const std::string word = name.substr(start, end - start);
        const std::string digits = trailing_digits(word);
        if (digits != word) initials += first_characters(word, 1);
        initials += digits;
        words += word.empty() ? 0 : 1;
        start = end + 1;
    }
    return words > 1 && first_characters(initials, kMaxBriefNameLength) == initials ? initials : "";
}

// Returns the name's two characters from this position on, or fewer at its end.
std::string two_characters(std::string_view name, std::size_t position) {
    return std::string(first_characters(name.substr(first_characters(name, position).size()), 2));
}

// Returns other abbreviations of a long name, the best first: its initials, "A…ce" for "Alice", and parts of its
// middle. An empty one does not apply.
std::vector<std::string> alternatives_for(const std::string& name) {
    std::size_t length = 0;
    while (first_characters(name, length) != name)
        ++length;
    std::vector<std::string> alternatives{
        initials_of(name), std::string(first_characters(name, 1)) + "…" + two_characters(name, length - 2)};
    for (std::size_t position = 1; position + 2 < length; ++position)
        alternatives.push_back("…" + two_characters(name, position) + "…");
    return alternatives;
}

// Gives the nodes the first kind of alternative that tells them apart from each other and from all other nodes.
void tell_apart(const std::vector<raft::NodeId>& nodes, const NameList& names, NameList& brief) {
    for (std::size_t kind = 0; kind < alternatives_for(names[nodes.front()]).size(); ++kind) {
        NameList changed = brief;
        for (const raft::NodeId node : nodes) {
            const std::vector<std::string> alternatives = alternatives_for(names[node]);
            changed[node] = kind < alternatives.size() ? alternatives[kind] : "";
        }
        const auto is_distinct = [&](raft::NodeId node) {
            return !changed[node].empty() && std::ranges::count(changed, changed[node]) == 1;
        };
        if (!std::ranges::all_of(nodes, is_distinct)) continue;
        brief = changed;
        return;
    }
    // A number in place of the letter would be taken for a part of the name.
    for (const raft::NodeId node : nodes)
        brief[node] = std::string(first_characters(names[node], 2)) + "…" + raft::name_of(node);
}

NameList brief_names_of(const NameList& names) {
    NameList abbreviations;
    std::ranges::transform(names, abbreviations.begin(), abbreviation_of);
    NameList brief = abbreviations;
    for (const std::string& abbreviation : abbreviations) {
        if (std::ranges::count(brief, abbreviation) < 2) continue;
        std::vector<raft::NodeId> alike;
        for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
            if (brief[node] == abbreviation && names[node] != abbreviation) alike.push_back(node);
        }
        if (!alike.empty()) tell_apart(alike, names, brief);
    }
    return brief;
}

} // namespace

NodeNames::NodeNames(std::span<const std::string> given) {
    NameList names;
    std::ranges::copy(given.first(std::min(given.size(), names.size())), names.begin());
    bool has_own_name = false;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        const std::string letter(1, raft::name_of(node));
        if (names[node].empty()) {
            const std::string next = node == 0 ? "" : successor_of(names[node - 1]);
            const auto is_next = [&](const std::string& name) {
                return std::ranges::equal(name, next, {}, lower_case, lower_case);
            };
            names[node] = next.empty() || std::ranges::any_of(names, is_next) ? letter : next;
        }
        has_own_name = has_own_name || names[node] != letter;
    }
    if (has_own_name) table_ = std::make_shared<const Table>(Table{names, brief_names_of(names)});
}

std::string NodeNames::of(raft::NodeId node) const {
    return table_ ? table_->full.at(node) : std::string(1, raft::name_of(node));
}

std::string NodeNames::brief(raft::NodeId node) const {
    return table_ ? table_->brief.at(node) : of(node);
}

std::string NodeNames::spaced(raft::NodeSet nodes) const {
    std::vector<std::string> names;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node)) names.push_back(of(node));
    }
    const auto has_space = [](const std::string& name) { return name.find(' ') != std::string::npos; };
    return raft::join(names, std::ranges::any_of(names, has_space) ? ", " : " ");
}

std::string NodeNames::compact(raft::NodeSet nodes) const {
    return are_letters() ? raft::names_of(nodes) : spaced(nodes);
}

bool operator==(const NodeNames& a, const NodeNames& b) {
    return a.table_ == b.table_ || (a.table_ && b.table_ && a.table_->full == b.table_->full);
}

std::string_view first_characters(std::string_view text, std::size_t count) {
    std::size_t bytes = 0;
    for (std::size_t i = 0; i < count; ++i)
        bytes += raft::first_character(text.substr(bytes)).bytes;
    return text.substr(0, bytes);
}

} // namespace sim::inline abi
