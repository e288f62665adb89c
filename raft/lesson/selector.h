// How a lesson selects parts of a world: groups of nodes, message patterns and pointers.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/message.h"
#include "raft/core/node.h"
#include "raft/sim/target.h"
#include "raft/sim/world.h"

namespace lesson::inline abi {

// The nodes that a lesson refers to, by name or by their current state.
struct Group {
    enum class Kind : std::uint8_t {
        Named,
        Leader,   // the highest-term leader among the nodes that are up, if there is one
        Running,  // all nodes that are up
        All,      // all nodes of the cluster
        Majority, // any majority of the cluster; only for conditions
    };
    Kind kind = Kind::Named;
    raft::NodeSet named;

    friend bool operator==(const Group&, const Group&) = default;
};

// The nodes of the group in this world; for Majority, all nodes.
raft::NodeSet members(const Group& group, const sim::World& world);

enum class MessageType : std::uint8_t { // in the order of raft::Body
    RequestVote,
    RequestVoteReply,
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    ClientReply,
    RequestPreVote,
    RequestPreVoteReply,
    InstallSnapshot,
    InstallSnapshotReply,
    TimeoutNow,
};

// Fields without a value match every message.
struct MessagePattern {
    std::optional<MessageType> type;
    std::optional<Group> from; // the sending node; does not match messages from clients
    std::optional<Group> to;
    std::optional<raft::ClientId> client;
    std::optional<bool> has_entries; // AppendEntries only: has at least one entry
    std::optional<bool> granted;     // replies only: vote granted, or entries accepted

    friend bool operator==(const MessagePattern&, const MessagePattern&) = default;
};

bool matches(const MessagePattern& pattern, const raft::Message& message, const sim::World& world);

struct NodesPointer {
    sim::NodePart part = sim::NodePart::Node;
    Group group;
    friend bool operator==(const NodesPointer&, const NodesPointer&) = default;
};
struct EntryPointer {
    Group group;
    raft::Index index = 0;
    friend bool operator==(const EntryPointer&, const EntryPointer&) = default;
};
struct MessagesPointer { // all matching messages that are in flight
    MessagePattern message;
    friend bool operator==(const MessagesPointer&, const MessagesPointer&) = default;
};
struct LinkPointer {
    raft::NodeId from = 0;
    raft::NodeId to = 0;
    friend bool operator==(const LinkPointer&, const LinkPointer&) = default;
};
struct ClientPointer {
    raft::ClientId client = 0;
    friend bool operator==(const ClientPointer&, const ClientPointer&) = default;
};
struct PartPointer { // a part of the user interface
    std::string name;
    std::string line = {}; // in the part "code": the id of a line, or of a flaw for the line that it changes
    friend bool operator==(const PartPointer&, const PartPointer&) = default;
};

// The lesson's description of what a step points at ("the message from B to A"). resolve() finds the matching targets
// in a world, so that the UI can highlight them.
using Pointer = std::variant<NodesPointer, EntryPointer, MessagesPointer, LinkPointer, ClientPointer, PartPointer>;

struct PointedAt {
    std::vector<sim::TextTarget> targets; // sorted by node or message
    std::vector<std::string> parts;       // names of parts of the user interface
    bool empty() const { return targets.empty() && parts.empty(); }

    friend bool operator==(const PointedAt&, const PointedAt&) = default;
};

// Finds everything that the pointers refer to in this world; the result may be empty. Messages come and go while a step
// plays, so the UI calls this every frame.
PointedAt resolve(std::span<const Pointer> pointers, const sim::World& world);

} // namespace lesson::inline abi
