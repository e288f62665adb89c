// An item in a world that a lesson points at, or that the user selects or asks about.
#pragma once

#include <cstdint>
#include <optional>
#include <variant>

#include "raft/core/types.h"
#include "raft/sim/input.h"
#include "raft/sim/time.h"

namespace sim::inline abi {

struct NodeTarget {
    raft::NodeId node = 0;
    friend bool operator==(const NodeTarget&, const NodeTarget&) = default;
};
struct LinkTarget { // from < to; both directions
    raft::NodeId from = 0;
    raft::NodeId to = 0;
    friend bool operator==(const LinkTarget&, const LinkTarget&) = default;
};
struct MessageTarget {
    MessageId message = 0;
    friend bool operator==(const MessageTarget&, const MessageTarget&) = default;
};
struct ClientTarget {
    raft::ClientId client = 0;
    friend bool operator==(const ClientTarget&, const ClientTarget&) = default;
};
struct EntryTarget {
    raft::NodeId node = 0;
    raft::Index index = 0;
    friend bool operator==(const EntryTarget&, const EntryTarget&) = default;
};
struct TimeTarget { // a moment at which something happened
    Time at = 0;
    friend bool operator==(const TimeTarget&, const TimeTarget&) = default;
};

using Target = std::variant<NodeTarget, LinkTarget, MessageTarget, ClientTarget, EntryTarget, TimeTarget>;

// Returns the node of a node or entry target.
inline std::optional<raft::NodeId> node_of(const Target& target) {
    if (const auto* node = std::get_if<NodeTarget>(&target)) return node->node;
    if (const auto* entry = std::get_if<EntryTarget>(&target)) return entry->node;
    return std::nullopt;
}

// A part of a node, or the whole node.
enum class NodePart : std::uint8_t { Node, Timer, Value, Term, Votes, Log };
struct PartTarget {
    raft::NodeId node = 0;
    NodePart part = NodePart::Node;
    friend bool operator==(const PartTarget&, const PartTarget&) = default;
};

// Anything that a text can refer to.
using TextTarget = std::variant<Target, PartTarget>;

} // namespace sim::inline abi
