// The conditions for committing an entry (§5.3, §5.4.2).
#pragma once

#include <optional>
#include <vector>

#include "raft/why/answers/conditions.h"

namespace why {

// For a condition about the leader of `term`: if there is a leader of a later term, adds it as `peer` and `other_term`;
// if the term is over without one, adds only `other_term`.
void add_later_term(const sim::World& world, Condition& condition);

// Names as `peer` a running leader whose term is over, if there is one.
void add_old_leader(const sim::World& world, Condition& condition);

// If the last condition waits for an entry of the leader's own term that a majority is to store: whether one can.
void add_if_cut_off(const sim::World& world, NodeId leader, std::vector<Condition>& needs);

// A new leader commits an entry of an earlier term only together with one of its own, for which a client must ask if
// the leader does not begin with a no-op.
void add_carried_by_next(const sim::World& world, raft::Term term, std::vector<Condition>& needs);

// The index of the first entry of the leader's own term; 0: none.
raft::Index first_of_own_term(const raft::Node& leader);

// For an entry that is not committed: another one is, with the same request (RequestIsNew) or in its place
// (PlaceIsFree). Missing if that one has taken its place.
std::optional<Condition> committed_instead(const sim::World& world, NodeId node, raft::Index index);

// The newest committed entry with the same request of the same client; index 0: there is none.
sim::EntryId committed_request(const sim::World& world, const raft::Log& committed, const raft::Entry& entry);

std::vector<Condition> needs_to_commit(const sim::World& world, NodeId node, raft::Index index);

// The conditions for `leader` to commit the entry: a majority stores it, and it or a later entry is of the leader's
// term.
std::vector<Condition> needs_to_count(const sim::World& world, NodeId leader, raft::Index index);

} // namespace why
