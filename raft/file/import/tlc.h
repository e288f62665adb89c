// Parses a TLA+ value as the TLC model checker prints it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace file {

struct TlaValue {
    std::string text;           // n1, 3, TRUE, a string without its quotes, or the printed form of a compound value
    std::vector<TlaValue> keys; // of a function (a :> 1 @@ b :> 2) and of a record [a |-> 1, b |-> 2]
    // The value for each key of a function or record, or the elements of a sequence <<a, b>> or a set {a, b}.
    std::vector<TlaValue> values;

    // Looks up a key in a function, or a 1-based index in a sequence. Returns null if there is no such element.
    const TlaValue* at(std::string_view key) const;
};

// Returns nullopt if the text is not a valid value.
std::optional<TlaValue> parse_tla(std::string_view text);

} // namespace file
