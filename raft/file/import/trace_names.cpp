#include "raft/file/import/trace_names.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/file/import/trace_log.h"
#include "raft/file/text/numbers.h"

namespace file::inline abi {
namespace {

// A name is a string or a number; 3 is the same as "3".
std::optional<std::string> name_in(const JsonValue& value) {
    if (const auto* text = std::get_if<std::string>(&value.value)) return *text;
    if (const auto* number = std::get_if<JsonNumber>(&value.value)) return number->text;
    return std::nullopt;
}

// Returns "3" for 3.0, and any other name unchanged.
std::string normalize_number(const std::string& name) {
    constexpr std::size_t kMaxDigits = 20;
    const auto scaled = scaled_integer(name, 0, kMaxDigits);
    const auto* digits = std::get_if<std::string>(&scaled);
    return digits != nullptr ? *digits : name;
}

// Returns the field's value if it is an integer from 1 to 9.
std::optional<int> node_count_in(const Field& field) {
    const auto number = field.present() ? number_in(*field.value()) : std::nullopt;
    const auto integer = scaled_integer(number.value_or(""), /*scale=*/0, /*max_digits=*/1);
    const auto* digits = std::get_if<std::string>(&integer);
    if (digits == nullptr) return std::nullopt;
    const int count = std::stoi(*digits);
    if (count < 1) return std::nullopt;
    return count;
}

constexpr const char* kNamesHint = "; the first line may name them: \"nodes\": [1, 2, 3]";

} // namespace

void TraceNames::read(const Field& nodes) {
    constexpr std::string_view kExpected = "the number of nodes, from 1 to 9, or a list of their names";
    const bool is_list = nodes.present() && std::holds_alternative<JsonValue::List>(nodes.value()->value);
    if (!is_list) {
        const std::optional<int> node_count = node_count_in(nodes);
        if (!node_count) return nodes.reject(kExpected);
        has_default_names_ = true;
        for (int node = 0; node < *node_count; ++node)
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
        if (!name) return element.reject("a name, as a string or a number");
        if (std::ranges::count(names_, *name) > 0) return element.reject("each node once");
        names_.push_back(*name);
    }
}

std::optional<raft::NodeId> TraceNames::find(const JsonValue& value) const {
    const auto name = name_in(value);
    if (!name) return std::nullopt;
    auto found = std::ranges::find(names_, *name);
    if (found == names_.end()) found = std::ranges::find(names_, normalize_number(*name), normalize_number);
    if (found == names_.end()) return std::nullopt;
    return static_cast<raft::NodeId>(found - names_.begin());
}

std::string TraceNames::expected() const {
    const std::string list = raft::join(names_, ", ", [](const std::string& name) { return printable(name, 20); });
    return names_.size() == 1 ? "the node " + list : "one of the nodes " + list;
}

raft::NodeId TraceNames::node(const Field& field) const {
    const auto node = field.present() ? find(*field.value()) : std::nullopt;
    const bool needs_hint = !node && field.present() && has_default_names_;
    if (!node) field.reject(expected() + (needs_hint ? kNamesHint : ""));
    return node.value_or(0);
}

raft::NodeId TraceNames::node_or_nobody(const Field& field) const {
    if (field.present() && !find(*field.value())) {
        const JsonValue& value = *field.value();
        const auto name = name_in(value);
        const bool is_nobody =
            std::holds_alternative<std::nullptr_t>(value.value) ||
            (name && (normalize_number(*name) == "-1" || normalize_number(*name) == "0" || name->empty()));
        if (is_nobody) return raft::kNobody;
    }
    return node(field);
}

raft::NodeSet TraceNames::nodes(const Field& field) const {
    raft::NodeSet set;
    const auto* text = field.present() ? std::get_if<std::string>(&field.value()->value) : nullptr;
    if (text != nullptr) {
        for (const char c : *text) {
            const auto node = find({std::string(1, c)});
            if (!node) {
                field.reject(expected());
                return {};
            }
            set.insert(*node);
        }
        return set;
    }
    const std::size_t count = list_size(field, "a list of nodes");
    for (std::size_t i = 0; i < count && !field.problem().found(); ++i)
        set.insert(node(field.element(i)));
    return set;
}

raft::NodeSet TraceNames::members(const Field& field) const {
    const raft::NodeSet members = nodes(field);
    if (members.empty() && !field.problem().found()) field.reject("a list with at least one node");
    return members;
}

} // namespace file::inline abi
