#include "raft/file/told_names.h"

#include <algorithm>

#include "raft/file/decimal.h"
#include "raft/file/told_log.h"

namespace file {
namespace {

// Names are told as texts or as numbers, and 3 is "3".
std::optional<std::string> name_in(const JsonValue& value) {
    if (const auto* text = std::get_if<std::string>(&value.value)) return *text;
    if (const auto* number = std::get_if<JsonNumber>(&value.value)) return number->text;
    return std::nullopt;
}

// "3" for 3.0, and any other name as it is.
std::string as_whole_number(const std::string& name) {
    constexpr std::size_t kMostDigits = 20;
    const auto whole = scaled_integer(name, 0, kMostDigits);
    const auto* digits = std::get_if<std::string>(&whole);
    return digits != nullptr ? *digits : name;
}

constexpr const char* kRemedy = "; the first line may name them: \"nodes\": [1, 2, 3]";

} // namespace

void ToldNames::read(const Field& nodes) {
    constexpr std::string_view kExpected = "how many nodes there are, from 1 to 9, or a list of their names";
    const bool is_list = nodes.present() && std::holds_alternative<JsonValue::List>(nodes.value()->value);
    if (!is_list) {
        const auto number = nodes.present() ? number_in(*nodes.value()) : std::nullopt;
        const auto read = scaled_integer(number.value_or(""), 0, 1);
        const auto* digit = std::get_if<std::string>(&read);
        if (digit == nullptr || *digit < "1") return nodes.refuse(kExpected);
        are_ours_ = true;
        for (int node = 0; node < digit->front() - '0'; ++node)
            names_.emplace_back(1, raft::name_of(static_cast<raft::NodeId>(node)));
        return;
    }
    const std::size_t count = nodes.list(kExpected).size();
    if (count < 1 || count > raft::kMaxNodes) {
        return nodes.problem().add(nodes.path(), "has " + std::to_string(count) + " names, expected 1 to 9");
    }
    for (std::size_t i = 0; i < count; ++i) {
        const Field element = nodes.element(i);
        const auto name = name_in(*element.value());
        if (!name) return element.refuse("a name, a text or a number");
        if (std::ranges::count(names_, *name) > 0) return element.refuse("each node once");
        names_.push_back(*name);
    }
}

std::optional<raft::NodeId> ToldNames::find(const JsonValue& value) const {
    const auto name = name_in(value);
    if (!name) return std::nullopt;
    auto found = std::ranges::find(names_, *name);
    if (found == names_.end()) found = std::ranges::find(names_, as_whole_number(*name), as_whole_number);
    if (found == names_.end()) return std::nullopt;
    return static_cast<raft::NodeId>(found - names_.begin());
}

std::string ToldNames::expected() const {
    std::string list;
    for (const std::string& name : names_)
        list += (list.empty() ? "" : ", ") + shown(name, 20);
    return names_.size() == 1 ? "the node " + list : "one of the nodes " + list;
}

raft::NodeId ToldNames::node(const Field& field) const {
    const auto node = field.present() ? find(*field.value()) : std::nullopt;
    const bool has_other_names = !node && field.present() && are_ours_;
    if (!node) field.refuse(expected() + (has_other_names ? kRemedy : ""));
    return node.value_or(0);
}

raft::NodeId ToldNames::node_or_nobody(const Field& field) const {
    if (field.present() && !find(*field.value())) {
        const JsonValue& value = *field.value();
        const auto name = name_in(value);
        const bool is_nobody =
            std::holds_alternative<std::nullptr_t>(value.value) ||
            (name && (as_whole_number(*name) == "-1" || as_whole_number(*name) == "0" || name->empty()));
        if (is_nobody) return raft::kNobody;
    }
    return node(field);
}

raft::NodeSet ToldNames::nodes(const Field& field) const {
    raft::NodeSet set;
    const auto* letters = field.present() ? std::get_if<std::string>(&field.value()->value) : nullptr;
    if (letters != nullptr) {
        for (const char letter : *letters) {
            const auto node = find({std::string(1, letter)});
            if (!node) {
                field.refuse(expected());
                return {};
            }
            set.insert(*node);
        }
        return set;
    }
    const std::size_t count = count_of(field, "a list of nodes");
    for (std::size_t i = 0; i < count && !field.problem().found(); ++i)
        set.insert(node(field.element(i)));
    return set;
}

raft::NodeSet ToldNames::members(const Field& field) const {
    const raft::NodeSet members = nodes(field);
    if (members.empty() && !field.problem().found()) field.refuse("a list with at least one node");
    return members;
}

} // namespace file
