// The obstacles of possibility.h that show in the logs themselves, without a search over elections.
#include <algorithm>

#include "raft/file/text/typed_text.h"
#include "raft/practice/possibility.h"

namespace practice::inline abi {
namespace {

std::optional<Obstacle> obstacle_between(const Logs& logs, NodeId a, NodeId b) {
    const Terms& first = logs[a].terms;
    const Terms& second = logs[b].terms;
    const auto common = static_cast<std::size_t>(common_prefix_length(first, second));
    for (std::size_t i = common; i < std::min(first.size(), second.size()); ++i) {
        if (first[i] == second[i]) return Obstacle{Obstacle::Kind::LogMatching, a, b, i + 1, first[i]};
    }
    // After the fork, at most one of the logs can go on with any term.
    for (const Term term : std::span(first).subspan(common)) {
        if (std::ranges::count(std::span(second).subspan(common), term) > 0)
            return Obstacle{Obstacle::Kind::TwoLeaders, a, b, 0, term};
    }
    return std::nullopt;
}

// Returns the words and numbers of a command with one space between them: "x 1" for "X <- 1" and for "set x=1".
std::string comparable_command(const std::string& command) {
    constexpr std::string_view kSeparators = " ,./-<:=()[]{}";
    std::string text;
    constexpr std::string_view kArrow = "←";
    std::string plain = file::normalize_name(command);
    for (std::size_t at = plain.find(kArrow); at != std::string::npos; at = plain.find(kArrow))
        plain.replace(at, kArrow.size(), "=");
    for (const char c : plain) {
        if (kSeparators.find(c) == std::string_view::npos) {
            text += c;
        } else if (!text.empty() && text.back() != ' ') {
            text += ' ';
        }
    }
    if (text.ends_with(' ')) text.pop_back();
    if (text.starts_with("set ")) text.erase(0, 4);
    return text == "nop" || text == "no op" ? "noop" : text;
}

} // namespace

std::optional<Obstacle> plain_obstacle(const Logs& logs) {
    for (NodeId node = 0; node < logs.size(); ++node) {
        const Terms& terms = logs[node].terms;
        if (const auto drop = std::ranges::is_sorted_until(terms); drop != terms.end()) {
            return Obstacle{Obstacle::Kind::TermsDecrease, node, node, static_cast<Index>(drop - terms.begin()) + 1,
                            *drop};
        }
        if (!terms.empty() && logs[node].current_term.value_or(kMaxTerm) < terms.back())
            return Obstacle{Obstacle::Kind::TermIsBehind, node, node, terms.size(), terms.back()};
    }
    for (NodeId b = 0; b < logs.size(); ++b) {
        for (NodeId a = 0; a < b; ++a) {
            if (auto obstacle = obstacle_between(logs, a, b)) return obstacle;
        }
    }
    return std::nullopt;
}

std::optional<Obstacle> obstacle_of_commands(const TypedLogs& typed) {
    for (NodeId b = 0; b < typed.commands.size(); ++b) {
        for (NodeId a = 0; a < b; ++a) {
            for (std::size_t i = 0; i < std::min(typed.commands[a].size(), typed.commands[b].size()); ++i) {
                const std::size_t position = static_cast<std::size_t>(typed.assumed_entries) + i;
                const Term term = typed.logs[a].terms[position];
                const bool differ =
                    comparable_command(typed.commands[a][i]) != comparable_command(typed.commands[b][i]);
                if (differ && term == typed.logs[b].terms[position]) {
                    return Obstacle{Obstacle::Kind::TwoCommands,
                                    a,
                                    b,
                                    position + 1,
                                    term,
                                    {},
                                    {typed.commands[a][i], typed.commands[b][i]}};
                }
            }
        }
    }
    return std::nullopt;
}

} // namespace practice::inline abi
