// Why a voter would refuse its vote.
#pragma once

#include <optional>

#include "raft/why/answers/hindrance.h"

namespace why {

// Why the voter would refuse the candidate in that term, by the present state of both; None if it would vote for it.
Hindrance refusal(const sim::World& world, const raft::Node& candidate, raft::Term term, raft::NodeId voter);

// Only the reasons that are of a leader, whatever else keeps the voter from voting.
Hindrance known_leader(const sim::World& world, const raft::Node& candidate, raft::NodeId voter);

// Does the voter take no notice of the candidate, because it knows a leader?
constexpr bool is_of_leader(Hindrance by) {
    return by == Hindrance::HearsLeader || by == Hindrance::Leads || by == Hindrance::Restarted;
}

// The reason where it is not so yet, but will be when the voter is asked.
Hindrance refusal_to_come(Hindrance by);

// The reason that a reply names (RequestVoteReply::refused_by).
Hindrance refusal_by(std::optional<raft::Rule> rule);

} // namespace why
