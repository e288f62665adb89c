// The shape of a row's label. The logs of one table have labels of one shape.
#pragma once

#include <cstdint>
#include <string>

#include "raft/practice/typed/rows.h"

namespace practice::inline abi::detail {

struct LabelShape {
    enum class Kind : std::uint8_t {
        None,
        Role, // "leader", "follower 2", "old"; it fits into any table
        Name, // one of a series: "S1", "Server 1", "(a)", "Case 2"
        Text, // any other words: "Alice", "Total"
    };
    Kind kind = Kind::None;
    std::string series = {}; // what the names of a series share: "s#" for "S1"
    std::string name = {};   // what identifies the node, in lower case: "s1" for "S1 leader"
    // The label has nothing but a role and a usual name of a node, unlike "Case 2" and "Leader election".
    bool is_plain = false;
    // The name is freely chosen, and only happens to end with a number: "us-east-1" or "db01", unlike "S1" and "node1".
    bool is_host_name = false;

    // Returns whether the name is this number in its series, as "S2" is "2".
    bool has_number(const std::string& number) const {
        return series.ends_with('#') && name == series.substr(0, series.size() - 1) + number;
    }
};

LabelShape shape_of(const TypedRow& row);

// Returns whether the word is one such as "Figure", "Q3" or "图7".
bool begins_caption(const Token& word);

// Returns whether the label belongs to one node only, unlike "follower".
bool identifies_node(const TypedRow& row);

// Returns whether the label is a list or a range, such as "S1, S2" or "S3-S5".
bool names_several_nodes(Tokens label);

} // namespace practice::inline abi::detail
