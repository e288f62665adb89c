// What follows from who is a member of the cluster (§6): only members vote and stand, and a leader sends its log only
// to them and to those that are to join.
#pragma once

#include <optional>
#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

// Need::IsMember, missing: the node has no election timer. Nothing if it may stand.
std::optional<Condition> never_stands(const sim::World& world, NodeId node);

// Does the leader send the node nothing? Without a leader: is the next one not to?
bool is_sent_nothing(const sim::World& world, std::optional<NodeId> leader, NodeId node);

// Adds Need::IsSentLog, missing, if that is so, and returns whether it is.
bool add_if_sent_nothing(const sim::World& world, std::optional<NodeId> leader, NodeId node,
                         std::vector<Condition>& needs);

// Need::IsMember, missing: the candidate does not ask it for its vote. Nothing if it does.
std::optional<Condition> is_not_asked(const sim::World& world, NodeId candidate, NodeId voter);

// Need::IsMember, missing: the node was removed and lacks the committed entry that says so, or a later one. So a
// majority has a newer log (§5.4.1). Nothing if that is not so.
std::optional<Condition> left_unaware(const sim::World& world, NodeId node);

// Does a new leader begin with an entry of its own? By a rule, or because it goes on with a change of members.
bool begins_with_no_op(const sim::World& world);

} // namespace why
