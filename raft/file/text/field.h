// Typed access to the values of a JSON document, each with its path. If a value is missing or invalid, the accessor
// records a problem and returns a harmless default, so callers need not check after every read.
//
// Numbers may be quoted and names are case-insensitive, because people type them that way (typed_text.h).
#pragma once

#include <cstdint>
#include <initializer_list>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "raft/core/types.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/name_text.h"
#include "raft/file/text/problem.h"
#include "raft/sim/config.h"

namespace file::inline abi {

// How object keys are compared. Traces need exact matching, because a logger may add its own keys: "Message" must not
// match our "message".
enum class KeyMatching : std::uint8_t { CaseInsensitive, Exact };

class Field {
  public:
    // A null `value` means that the key is missing.
    Field(const JsonValue* value, std::string path, FirstProblem& problem,
          KeyMatching matching = KeyMatching::CaseInsensitive)
        : value_(value), path_(std::move(path)), problem_(&problem), key_matching_(matching) {}

    bool present() const { return value_ != nullptr; }
    const std::string& path() const { return path_; }

    // Records the problem "is …, expected …" or "is missing, expected …" for this field, unless there is an earlier
    // problem.
    void reject(std::string_view expected) const;

    std::int64_t integer(std::int64_t min, std::int64_t max) const;
    std::uint64_t unsigned_integer(std::uint64_t min,
                                   std::uint64_t max = std::numeric_limits<std::uint64_t>::max()) const;
    bool boolean() const;
    const std::string& text(std::string_view expected) const;
    // Reads a string that should be one of a few names, and returns it in lower case.
    std::string name(std::string_view expected) const;
    const JsonValue::List& list(std::string_view expected) const;
    Field element(std::size_t i) const; // this field must be a list with more than `i` elements

    // The file gives times in milliseconds.
    sim::Time time(sim::Time min, sim::Time max) const;
    sim::Range range(sim::Time min, sim::Time max) const;

    // Reads the name or the letter of one of the first `nodes` nodes; "A" is node 0.
    raft::NodeId node(int nodes) const;

    // Returns a copy in which nodes may be called by these names, also in nested values.
    Field with_names(sim::NodeNames names) &&;
    Field with_names(sim::NodeNames names) const& { return Field(*this).with_names(std::move(names)); }
    const sim::NodeNames& names() const { return names_; }

    const JsonValue* value() const { return value_; }
    FirstProblem& problem() const { return *problem_; }
    KeyMatching key_matching() const { return key_matching_; } // also applies to nested objects

  private:
    const JsonValue* value_;
    std::string path_;
    FirstProblem* problem_;
    KeyMatching key_matching_;
    sim::NodeNames names_;
};

// The fields of a JSON object, looked up by key.
class Fields {
  public:
    // Records a problem if the value is not an object; all its fields are then missing. The path of the root is empty.
    explicit Fields(const Field& object);

    // Records a problem for each key that is not in `keys`.
    void allow_only(std::span<const std::string_view> keys) const;
    void allow_only(std::initializer_list<std::string_view> keys) const {
        allow_only(std::span(keys.begin(), keys.size()));
    }

    // A null value counts as a missing key, except for keys where null is meaningful, such as "voted_for" and "log".
    Field operator[](std::string_view key) const;
    const Field& as_field() const { return object_; }

  private:
    const JsonMember* find(std::string_view key) const;

    Field object_;
    const JsonValue::Object* members_;
};

// Returns the text of a number, which may be quoted, in JSON syntax. Returns nullopt for other values.
std::optional<std::string> number_in(const JsonValue& value);

// Returns the node with this one-letter name, if it is among the first `nodes` nodes.
std::optional<raft::NodeId> node_named(std::string_view text, int nodes);

// The range of valid node names, for error messages: "A to E".
std::string node_names(int nodes);

} // namespace file::inline abi
