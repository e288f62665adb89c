// What people call the nodes of a run. No rule reads the names, so a run plays the same with any of them.
#pragma once

#include <array>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "raft/core/configuration.h"

namespace sim::inline abi {

inline constexpr std::size_t kMaxBriefNameLength = 4; // in characters

// It has a name for each of the raft::kMaxNodes ids, so that a server that is added later has one too. Copies are
// cheap.
class NodeNames {
  public:
    NodeNames() = default; // the letters A to I
    // `given` is indexed by node. A name that is empty or missing continues the one before it: "S3" follows "S2", and
    // "(c)" follows "(b)". Otherwise it is the node's letter. Names from users must pass file::find_name_problem().
    explicit NodeNames(std::span<const std::string> given);

    bool are_letters() const { return table_ == nullptr; }

    // Both require an id below raft::kMaxNodes. A brief name has at most kMaxBriefNameLength characters.
    std::string of(raft::NodeId node) const;
    std::string brief(raft::NodeId node) const;

    // "A B C" or "S1 S2 S3". Commas separate names that contain spaces.
    std::string spaced(raft::NodeSet nodes) const;
    // Like spaced(), but letters are written together: "ABC".
    std::string compact(raft::NodeSet nodes) const;

    friend bool operator==(const NodeNames& a, const NodeNames& b);

  private:
    struct Table {
        std::array<std::string, raft::kMaxNodes> full;
        std::array<std::string, raft::kMaxNodes> brief;
    };
    std::shared_ptr<const Table> table_;
};

// Returns at most the first `count` characters of a text in UTF-8.
std::string_view first_characters(std::string_view text, std::size_t count);

} // namespace sim::inline abi
