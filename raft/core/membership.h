// Cluster membership changes (§6, and chapter 4 of Ongaro's thesis).
#pragma once

#include "raft/core/node.h"

namespace raft::inline abi {

// Starts a membership change. The leader continues it whenever more entries are stored or committed.
void change_members(Node& node, const MembershipChangeRequested& request, Effects& out);

// Advances the membership change as far as is possible now.
void continue_membership_change(Node& node, Effects& out);

// A leader has no clock, so it measures by its heartbeats how long nodes are silent and how long a round of catching up
// takes.
void count_heartbeat(Node& leader);

// Call this when a leader has appended an entry and sends it in place of a heartbeat. Returns whether the next
// heartbeat may be postponed.
bool count_eager_send(Node& leader);

// Returns whether the node may become a candidate. Members may, and so may a removed node until it knows that its
// removal is committed.
bool can_campaign(const Node& node);

// Returns the configuration in effect at `index`, which must not be before the snapshot's last index.
ConfigurationAt configuration_at(const Node& node, Index index);

// Sets the node's configuration to the newest one in its log, whether or not it is committed.
void refresh_configuration(Node& node);

// Like refresh_configuration, but reads only the newly appended entries from `first` on.
void adopt_appended_configuration(Node& node, Index first);

} // namespace raft::inline abi
