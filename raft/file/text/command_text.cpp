#include "raft/file/text/command_text.h"

#include <cctype>
#include <charconv>
#include <cstdint>
#include <system_error>

#include "raft/core/foreign_command.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {
namespace {

constexpr std::string_view kMembers = "members ";
constexpr std::string_view kWith = " with "; // followed by the old members

} // namespace

std::optional<raft::Command> parse_command(std::string_view text) {
    if (text == "GET") return raft::Command{raft::Op::Get, 0};
    const bool is_set = text.starts_with("SET ");
    if (!is_set && !text.starts_with("ADD ")) return std::nullopt;

    const std::string_view digits = text.substr(4);
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (error != std::errc{} || end != digits.data() + digits.size()) return std::nullopt;
    return raft::Command{is_set ? raft::Op::Set : raft::Op::Add, number};
}

std::optional<raft::Command> parse_typed_command(std::string_view typed) {
    const std::string text = normalize_name(typed);
    std::string command;
    for (const char c : text) {
        if (c == ' ' && command.ends_with(' ')) continue;
        command += c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    }
    return parse_command(command);
}

raft::Command foreign_command_of(std::string_view typed) {
    if (typed.find_first_not_of(' ') == std::string_view::npos) return raft::kOmittedCommand;
    constexpr std::string_view kEllipsis = "…";
    if (typed.ends_with(kEllipsis) && typed != kEllipsis)
        return raft::make_truncated_command(typed.substr(0, typed.size() - kEllipsis.size()));
    if (typed.size() <= raft::kMaxForeignCommandBytes) return raft::make_foreign_command(typed);
    const auto is_alphanumeric = [&](std::size_t at) {
        return at < typed.size() && std::isalnum(static_cast<unsigned char>(typed[at])) != 0;
    };
    std::string text;
    for (std::size_t at = 0; at < typed.size(); ++at) {
        if (typed[at] != ' ' || (is_alphanumeric(at - 1) && is_alphanumeric(at + 1))) text += typed[at];
    }
    return raft::make_foreign_command(text);
}

std::optional<raft::NodeSet> parse_nodes(std::string_view typed, int nodes) {
    raft::NodeSet found;
    for (char c : normalize_name(typed)) {
        if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
        const int node = c - 'A';
        if (node < 0 || node >= nodes || found.contains(static_cast<raft::NodeId>(node))) return std::nullopt;
        found.insert(static_cast<raft::NodeId>(node));
    }
    if (found.empty()) return std::nullopt;
    return found;
}

std::optional<raft::Command> parse_members(std::string_view typed) {
    const std::string text = normalize_name(typed);
    if (!text.starts_with(kMembers)) return std::nullopt;
    const std::string_view names = std::string_view(text).substr(kMembers.size());
    const std::size_t separator = names.find(kWith);
    const auto members = parse_nodes(names.substr(0, separator));
    const auto old_members =
        separator == std::string::npos ? raft::NodeSet() : parse_nodes(names.substr(separator + kWith.size()));
    if (!members || !old_members) return std::nullopt;
    return command_of(raft::Configuration{*members, *old_members});
}

std::string write_command(const raft::Command& command) {
    if (command.op == raft::Op::Members) {
        const raft::Configuration configuration = raft::configuration_of(command);
        const std::string members = std::string(kMembers) + names_of(configuration.members);
        return configuration.is_joint() ? members + std::string(kWith) + names_of(configuration.old_members) : members;
    }
    if (command.op == raft::Op::Other) return raft::foreign_command_text(command);
    if (command.op == raft::Op::Get) return "GET";
    if (command.op == raft::Op::NoOp) return std::string(kNoOp);
    return (command.op == raft::Op::Set ? "SET " : "ADD ") + std::to_string(command.number);
}

} // namespace file::inline abi
