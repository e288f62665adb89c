#include "raft/file/text/name_text.h"

#include <algorithm>
#include <array>
#include <vector>

#include "raft/file/text/command_text.h"
#include "raft/file/text/field.h"
#include "raft/file/text/problem.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {
namespace {

// Scenarios, lessons and sentences use these words in place of a node.
constexpr std::array<std::string_view, 10> kWordsForNodes{"leader", "all",    "running", "majority", "exists",
                                                          "none",   "nobody", "client",  "领导者",   "客户端"};

// Letter case matters for a name that is a node's letter: if a node is called "a", then "A" is still the first node.
bool is_name_of_node(std::string_view text, const std::string& name) {
    if (!node_named(name, raft::kMaxNodes)) return is_same_name(text, name);
    return normalize_text(text) == name || is_same_name(text, '(' + name + ')');
}

} // namespace

std::optional<NameProblem> find_name_problem(const std::string& name, std::span<const std::string> earlier) {
    const std::string folded = normalize_name(name);
    const auto may_be_letter = [](char c) { return (c >= 'a' && c <= 'z') || static_cast<unsigned char>(c) >= 0x80; };
    if (std::ranges::none_of(folded, may_be_letter)) return NameProblem::NoLetter;
    if (sim::first_characters(name, kMaxNameLength) != name) return NameProblem::TooLong;
    if (printable(name) != name || name.find_first_of(",|*#{}") != std::string::npos) return NameProblem::Character;
    if (find_name(earlier, name) != earlier.end()) return NameProblem::Repeated;
    if (std::ranges::count(kWordsForNodes, folded) > 0) return NameProblem::Keyword;
    // Saved files list the letters of a group alphabetically, so a name such as "Ed" cannot be taken for one.
    const std::optional<raft::NodeSet> letters = parse_nodes(name);
    const raft::NodeSet own{static_cast<raft::NodeId>(earlier.size())};
    if (letters && *letters != own && std::ranges::is_sorted(folded)) return NameProblem::Letters;
    return std::nullopt;
}

sim::NodeNames closest_names(std::span<const std::string> labels) {
    std::vector<std::string> names;
    for (const std::string& typed : labels) {
        const auto node = static_cast<raft::NodeId>(names.size());
        const std::string label = normalize_text(typed);
        std::string name = label;
        const std::optional<NameProblem> problem = find_name_problem(label, names);
        if (problem == NameProblem::NoLetter) {
            std::erase_if(name, [](char c) { return c < '0' || c > '9'; });
            name.insert(0, "S");
        } else if (problem == NameProblem::TooLong) {
            name = sim::NodeNames(labels).brief(node);
        } else if (is_same_name(label, "leader") || label == "领导者") {
            name = "L";
        } else if (node_named(label, raft::kMaxNodes) == node) {
            name = raft::name_of(node); // in a sentence, "a" would be hard to read
        } else if (problem) {
            name = '(' + label + ')';
        }
        names.push_back(find_name_problem(name, names) ? std::string(1, raft::name_of(node)) : name);
    }
    return sim::NodeNames(names);
}

sim::NodeNames names_as_typed(const sim::NodeNames& names) {
    std::vector<std::string> typed;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node)
        typed.push_back(names.of(node));
    for (std::size_t node = 0; node < typed.size(); ++node) {
        const std::string name = typed[node];
        if (name.size() != 3 || name.front() != '(' || name.back() != ')') continue;
        const std::string letter = name.substr(1, 1);
        const auto position = node_named(letter, raft::kMaxNodes);
        const bool is_own_letter = letter.front() == raft::name_of(static_cast<raft::NodeId>(node));
        if (position && !is_own_letter) typed[node] = letter;
    }
    return sim::NodeNames(typed);
}

std::optional<raft::NodeId> find_node(std::string_view text, int nodes, const sim::NodeNames& names) {
    for (raft::NodeId node = 0; node < nodes && !names.are_letters(); ++node) {
        if (is_name_of_node(text, names.of(node))) return node;
    }
    return node_named(text, nodes);
}

std::optional<raft::NodeSet> find_nodes(std::string_view text, int nodes, const sim::NodeNames& names) {
    if (const auto node = find_node(text, nodes, names)) return raft::NodeSet{*node};
    const std::string list = normalize_text(text);
    if (names.are_letters()) return parse_nodes(list, nodes);
    std::vector<std::string_view> parts = split_at(list, list.find(',') == std::string::npos ? ' ' : ',');
    if (parts.size() == 1) {
        if (!parse_nodes(list)) return std::nullopt;
        parts.clear();
        for (const char& letter : list)
            parts.emplace_back(&letter, 1);
    }
    raft::NodeSet found;
    for (const std::string_view part : parts) {
        if (part.empty()) continue;
        const auto node = find_node(part, nodes, names);
        if (!node || found.contains(*node)) return std::nullopt;
        found.insert(*node);
    }
    return found.empty() ? std::nullopt : std::optional(found);
}

std::string expected_nodes(int nodes, const sim::NodeNames& names) {
    return names.are_letters() ? node_names(nodes) : names.spaced(raft::NodeSet::first(nodes));
}

} // namespace file::inline abi
