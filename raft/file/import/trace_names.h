// The node names of an imported trace: strings such as "n1", numbers, or A, B, C… if the trace gives only a count.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/file/text/field.h"

namespace file::inline abi {

class TraceNames {
  public:
    // Reads the number of nodes, or the list of their names.
    void read(const Field& nodes);

    int count() const { return static_cast<int>(names_.size()); }
    const std::vector<std::string>& all() const { return names_; }

    // Reads a node name. Any other value is a problem.
    raft::NodeId node(const Field& field) const;
    // Like node(), but returns kNobody for null, -1, an empty string, and 0 unless a node has that name.
    raft::NodeId node_or_nobody(const Field& field) const;
    // Reads a list of names, or a string such as "AB" if the names are single characters.
    raft::NodeSet nodes(const Field& field) const;
    // Reads the voting members: like nodes(), but requires at least one.
    raft::NodeSet members(const Field& field) const;

    // Returns the node with this name, or nullopt. It records no problem.
    std::optional<raft::NodeId> find(const JsonValue& value) const;
    // Describes the valid names for an error message: "one of the nodes n1, n2, n3".
    std::string expected() const;

  private:
    std::vector<std::string> names_;
    bool has_default_names_ = false; // the trace gives only the number of nodes
};

} // namespace file::inline abi
