#include "raft/file/text/field.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <system_error>

#include "raft/core/join.h"
#include "raft/core/plural.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {
namespace {

template <class Integer>
bool read_digits(std::string_view digits, Integer& number) {
    const char* end = digits.data() + digits.size();
    const auto [parsed_end, error] = std::from_chars(digits.data(), end, number);
    return error == std::errc{} && parsed_end == end;
}

// Also accepts "1.0" for 1.
template <class Integer>
std::optional<Integer> parse_integer(const JsonValue* value) {
    Integer result = 0;
    const auto* number = value == nullptr ? nullptr : std::get_if<JsonNumber>(&value->value);
    if (number != nullptr && read_digits(number->text, result)) return result;
    const auto text = value == nullptr ? std::nullopt : number_in(*value);
    if (!text) return std::nullopt;
    constexpr std::size_t kMaxIntegerDigits = std::numeric_limits<std::uint64_t>::digits10 + 1;
    const auto scaled = scaled_integer(*text, /*scale=*/0, kMaxIntegerDigits);
    const auto* digits = std::get_if<std::string>(&scaled);
    if (digits == nullptr || !read_digits(*digits, result)) return std::nullopt;
    return result;
}

// Keys for which null is meaningful: no node, no parent, an empty command or an empty list.
constexpr std::array<std::string_view, 9> kNullableKeys{"voted_for", "parent",  "leader",  "peer",   "op",
                                                        "log",       "entries", "granted", "refused"};

// For all other keys, null counts as if the key were absent.
bool is_missing(const JsonMember& member, std::string_view key) {
    return std::holds_alternative<std::nullptr_t>(member.value.value) &&
           std::ranges::find(kNullableKeys, key) == kNullableKeys.end();
}

const std::string kEmptyText;
const JsonValue::List kEmptyList;

} // namespace

void Field::reject(std::string_view expected) const {
    const std::string actual = present() ? "is " + describe(*value_) : "is missing";
    problem_->add(path_.empty() ? "scenario" : path_, actual + ", expected " + std::string(expected));
}

std::int64_t Field::integer(std::int64_t min, std::int64_t max) const {
    const auto number = parse_integer<std::int64_t>(value_);
    if (number && min <= *number && *number <= max) return *number;
    reject("an integer from " + std::to_string(min) + " to " + std::to_string(max));
    return min;
}

std::uint64_t Field::unsigned_integer(std::uint64_t min, std::uint64_t max) const {
    const auto number = parse_integer<std::uint64_t>(value_);
    if (number && min <= *number && *number <= max) return *number;
    reject("an integer from " + std::to_string(min) + " to " + std::to_string(max));
    return min;
}

bool Field::boolean() const {
    const bool* value = present() ? std::get_if<bool>(&value_->value) : nullptr;
    if (value != nullptr) return *value;
    const auto* text = present() ? std::get_if<std::string>(&value_->value) : nullptr;
    const std::string word = text == nullptr ? std::string() : normalize_name(*text);
    if (word != "true" && word != "false") reject("true or false");
    return word == "true";
}

const std::string& Field::text(std::string_view expected) const {
    const auto* text = present() ? std::get_if<std::string>(&value_->value) : nullptr;
    if (text != nullptr) return *text;
    reject(expected);
    return kEmptyText;
}

std::string Field::name(std::string_view expected) const {
    return normalize_name(text(expected));
}

const JsonValue::List& Field::list(std::string_view expected) const {
    const auto* list = present() ? std::get_if<JsonValue::List>(&value_->value) : nullptr;
    if (list != nullptr) return *list;
    reject(expected);
    return kEmptyList;
}

Field Field::element(std::size_t i) const {
    return Field(&std::get<JsonValue::List>(value_->value)[i], path_ + '[' + std::to_string(i) + ']', *problem_,
                 key_matching_)
        .with_names(names_);
}

sim::Time Field::time(sim::Time min, sim::Time max) const {
    const std::string bounds = " ms from " + write_milliseconds(min) + " to " + write_milliseconds(max);
    const auto number = present() ? number_in(*value_) : std::nullopt;
    if (!number) {
        reject("a number of" + bounds);
        return min;
    }
    const auto time = parse_milliseconds(*number);
    const auto* error = std::get_if<MillisecondsError>(&time);
    if (error && *error == MillisecondsError::TooPrecise) {
        reject("at most three decimals");
    } else if (error || std::get<sim::Time>(time) < min || std::get<sim::Time>(time) > max) {
        reject("a number of" + bounds);
    } else {
        return std::get<sim::Time>(time);
    }
    return min;
}

sim::Range Field::range(sim::Time min, sim::Time max) const {
    constexpr std::string_view kExpected = "a list of two numbers of ms, the minimum and the maximum";
    const JsonValue::List& bounds = list(kExpected);
    if (bounds.size() != 2) {
        const bool is_list = &bounds != &kEmptyList; // otherwise list() has recorded the problem
        if (is_list) {
            problem_->add(path_,
                          "has " + raft::pluralize(bounds.size(), "element") + ", expected " + std::string(kExpected));
        }
        return {min, min};
    }
    const sim::Range range{element(0).time(min, max), element(1).time(min, max)};
    if (range.min > range.max) {
        problem_->add(path_, write_milliseconds(range.min) + " is more than " + write_milliseconds(range.max) +
                                 ", expected the minimum first");
    }
    return range;
}

raft::NodeId Field::node(int nodes) const {
    const std::string expected = "a node, " + expected_nodes(nodes, names_);
    const auto node = find_node(text(expected), nodes, names_);
    if (!node) reject(expected);
    return node.value_or(0);
}

Field Field::with_names(sim::NodeNames names) && {
    names_ = std::move(names);
    return std::move(*this);
}

Fields::Fields(const Field& object) : object_(object), members_(nullptr) {
    if (object.present()) members_ = std::get_if<JsonValue::Object>(&object.value()->value);
    if (members_ == nullptr) object.reject("an object");
}

void Fields::allow_only(std::span<const std::string_view> keys) const {
    if (members_ == nullptr) return;
    const std::string prefix = object_.path().empty() ? "" : object_.path() + '.';
    bool has_wrong_key = false;
    for (const JsonMember& member : *members_) {
        if (std::ranges::find(keys, member.key) != keys.end()) continue;
        // A key in another letter case is allowed, unless another member has the same key.
        const auto known = find_name(keys, member.key);
        if (known != keys.end() && find(*known) == &member) continue;
        FirstProblem& problem = object_.problem();
        if (has_wrong_key) problem.end_part();
        if (problem.found()) return;
        has_wrong_key = true;
        const std::string expected = (keys.size() > 1 ? "one of " : "") + raft::join(keys, ", ");
        problem.add(prefix + printable_key(member.key), known != keys.end() ? "the key appears twice, expected it once"
                                                                            : "unknown key, expected " + expected);
    }
}

const JsonMember* Fields::find(std::string_view key) const {
    if (members_ == nullptr) return nullptr;
    const auto member = object_.key_matching() == KeyMatching::Exact
                            ? std::ranges::find(*members_, key, &JsonMember::key)
                            : find_key(*members_, key);
    return member == members_->end() ? nullptr : &*member;
}

Field Fields::operator[](std::string_view key) const {
    const JsonMember* member = find(key);
    if (member != nullptr && is_missing(*member, key)) member = nullptr;
    std::string path = object_.path();
    if (!path.empty()) path += '.';
    path += key;
    return Field(member == nullptr ? nullptr : &member->value, std::move(path), object_.problem(),
                 object_.key_matching())
        .with_names(object_.names());
}

std::optional<std::string> number_in(const JsonValue& value) {
    if (const auto* number = std::get_if<JsonNumber>(&value.value)) return number->text;
    const auto* text = std::get_if<std::string>(&value.value);
    if (text == nullptr) return std::nullopt;
    std::string number = normalize_text(*text);
    // This call only checks the syntax, so a fraction or too many digits are no error here.
    const auto scaled = scaled_integer(number, /*scale=*/0, /*max_digits=*/0);
    const auto* error = std::get_if<DecimalError>(&scaled);
    if (error != nullptr && *error == DecimalError::NotANumber) return std::nullopt;
    return number;
}

std::optional<raft::NodeId> node_named(std::string_view text, int nodes) {
    const std::string name = normalize_name(text);
    if (name.size() != 1 || name[0] < 'a' || name[0] >= 'a' + nodes) return std::nullopt;
    return static_cast<raft::NodeId>(name[0] - 'a');
}

std::string node_names(int nodes) {
    const std::string first(1, raft::name_of(0));
    return nodes == 1 ? first : first + " to " + raft::name_of(static_cast<raft::NodeId>(nodes - 1));
}

} // namespace file::inline abi
