// Cluster configurations (§6). Only members vote, and only their copies of an entry count toward a majority.
#pragma once

#include <bit>
#include <cstdint>
#include <initializer_list>
#include <string>

#include "raft/core/types.h"

namespace raft::inline abi {

// A set of nodes, with one bit per node.
class NodeSet {
  public:
    constexpr NodeSet() = default;
    constexpr explicit NodeSet(std::uint16_t bits) : bits_(bits) {}
    constexpr NodeSet(std::initializer_list<NodeId> nodes) {
        for (const NodeId node : nodes)
            insert(node);
    }
    static constexpr NodeSet first(int count) { return NodeSet(static_cast<std::uint16_t>((1U << count) - 1)); }

    constexpr void insert(NodeId node) { bits_ = static_cast<std::uint16_t>(bits_ | (1U << node)); }
    constexpr void remove(NodeId node) { bits_ = static_cast<std::uint16_t>(bits_ & ~(1U << node)); }
    constexpr bool contains(NodeId node) const { return (bits_ >> node & 1U) != 0; }
    constexpr bool empty() const { return bits_ == 0; }
    constexpr int size() const { return std::popcount(bits_); }
    constexpr std::uint16_t bits() const { return bits_; }

    constexpr NodeSet union_with(NodeSet others) const {
        return NodeSet(static_cast<std::uint16_t>(bits_ | others.bits_));
    }
    constexpr NodeSet intersection_with(NodeSet others) const {
        return NodeSet(static_cast<std::uint16_t>(bits_ & others.bits_));
    }
    constexpr NodeSet without(NodeSet others) const {
        return NodeSet(static_cast<std::uint16_t>(bits_ & ~others.bits_));
    }

    friend bool operator==(NodeSet, NodeSet) = default;

  private:
    std::uint16_t bits_ = 0;
};

// Returns the names of the nodes in order, such as "ACD".
inline std::string names_of(NodeSet nodes) {
    std::string names;
    for (NodeId node = 0; node < kMaxNodes; ++node) {
        if (nodes.contains(node)) names += name_of(node);
    }
    return names;
}

// How many voting members agree, and how many are needed.
struct Quorum {
    // The group that was counted. In joint consensus, it is the one that is further from its majority.
    enum class Group : std::uint8_t { Members, OldMembers, NewMembers };

    std::uint64_t agreeing = 0;
    std::uint64_t needed = 0;
    int members = 0; // the size of the group
    Group group = Group::Members;
    NodeSet agreeing_nodes; // of all groups, and also those that are not members

    constexpr bool is_reached() const { return agreeing >= needed; }
    constexpr bool is_half() const { return 2 * agreeing == static_cast<std::uint64_t>(members); }
};

struct Configuration {
    NodeSet members;
    NodeSet old_members; // in joint consensus, a majority of these must also agree; otherwise empty

    constexpr bool is_joint() const { return !old_members.empty(); }
    constexpr bool contains(NodeId node) const { return members.contains(node) || old_members.contains(node); }

    // Counts `nodes` against the majority that this configuration requires.
    constexpr Quorum quorum(NodeSet nodes) const {
        if (!is_joint()) return majority(nodes, members, Quorum::Group::Members);
        const Quorum new_quorum = majority(nodes, members, Quorum::Group::NewMembers);
        const Quorum old_quorum = majority(nodes, old_members, Quorum::Group::OldMembers);
        return old_quorum.needed + new_quorum.agreeing > new_quorum.needed + old_quorum.agreeing ? old_quorum
                                                                                                 : new_quorum;
    }

    friend bool operator==(const Configuration&, const Configuration&) = default;

  private:
    static constexpr Quorum majority(NodeSet nodes, NodeSet voters, Quorum::Group group) {
        return {static_cast<std::uint64_t>(nodes.intersection_with(voters).size()),
                static_cast<std::uint64_t>(majority_of(voters.size())), voters.size(), group, nodes};
    }
};

// A configuration and the index of its entry. Index 0 means the cluster's initial configuration.
struct ConfigurationAt {
    Index index = 0;
    Configuration configuration;
};

// Encodes a configuration as the command of a log entry.
constexpr Command command_of(const Configuration& configuration) {
    return {Op::Members, configuration.members.bits() | std::int64_t{configuration.old_members.bits()} << 16};
}

constexpr Configuration configuration_of(const Command& command) {
    return {NodeSet(static_cast<std::uint16_t>(command.number)),
            NodeSet(static_cast<std::uint16_t>(command.number >> 16))};
}

} // namespace raft::inline abi
