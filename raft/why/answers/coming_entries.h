// The messages that copy entries and will still arrive.
#pragma once

#include <optional>

#include "raft/why/answers/coming.h"

namespace why {

// The follower's acknowledgement that it stores the leader's log up to `index` or further.
std::optional<Coming> coming_acknowledgement(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                                             raft::Index index);

// The leader's message that brings the entry to the follower.
std::optional<Coming> coming_entry(const sim::World& world, const raft::Node& leader, raft::NodeId follower,
                                   raft::Index index);

// The message, whoever sent it, that will leave the entry in this running node's log.
std::optional<Coming> coming_copy(const sim::World& world, const sim::Server& server, const sim::EntryId& entry);

// True if the node leads this term itself. It then ignores what another leader of the term sends, which there is only
// with a rule switched off.
bool leads_itself(const raft::Node& node, raft::Term term);

} // namespace why
