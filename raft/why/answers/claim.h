// Claims about a world, such as "B leads", for which the user can ask "why not?".
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/sim/target.h"
#include "raft/sim/world.h"

namespace why::inline abi {

using raft::NodeId;

// The entry at this index of the node's log is committed, whether or not the node knows it.
struct Committed {
    NodeId node = 0;
    raft::Index index = 0;
    friend bool operator==(const Committed&, const Committed&) = default;
};
// The node knows that this entry is committed.
struct KnowsCommitted {
    NodeId node = 0;
    raft::Index index = 0;
    friend bool operator==(const KnowsCommitted&, const KnowsCommitted&) = default;
};
struct Leads {
    NodeId node = 0;
    friend bool operator==(const Leads&, const Leads&) = default;
};
struct HasLeader {
    friend bool operator==(const HasLeader&, const HasLeader&) = default;
};
// The node has voted for the candidate in the candidate's term.
struct VotesFor {
    NodeId node = 0;
    NodeId candidate = 0;
    friend bool operator==(const VotesFor&, const VotesFor&) = default;
};
// The node's log equals that of the leader with the highest term, even if that term has ended.
struct HasLeadersLog {
    NodeId node = 0;
    friend bool operator==(const HasLeadersLog&, const HasLeadersLog&) = default;
};
// The node's value reflects all committed entries.
struct IsUpToDate {
    NodeId node = 0;
    friend bool operator==(const IsUpToDate&, const IsUpToDate&) = default;
};
// The newest request of the client is answered.
struct IsAnswered {
    raft::ClientId client = 0;
    friend bool operator==(const IsAnswered&, const IsAnswered&) = default;
};
// The message, which is in flight now, has arrived.
struct Arrives {
    sim::MessageId message = 0;
    friend bool operator==(const Arrives&, const Arrives&) = default;
};

// The entry at this index of the node's log can no longer be lost.
struct IsSafe {
    NodeId node = 0;
    raft::Index index = 0;
    friend bool operator==(const IsSafe&, const IsSafe&) = default;
};
// The node, a leader of an old term, has stepped down.
struct HasSteppedDown {
    NodeId node = 0;
    friend bool operator==(const HasSteppedDown&, const HasSteppedDown&) = default;
};
// After any one more node stops, the rest can still elect a leader and commit.
struct SurvivesFailure {
    friend bool operator==(const SurvivesFailure&, const SurvivesFailure&) = default;
};
// The joining node has a vote: it is a member according to the current leader's log.
struct HasVote {
    NodeId node = 0;
    friend bool operator==(const HasVote&, const HasVote&) = default;
};

using Claim = std::variant<Committed, KnowsCommitted, Leads, HasLeader, VotesFor, HasLeadersLog, IsUpToDate, IsAnswered,
                           Arrives, IsSafe, HasSteppedDown, SurvivesFailure, HasVote>;

// Stable names in the order of Claim, used by commands, files and translations.
inline constexpr std::array<std::string_view, std::variant_size_v<Claim>> kClaimNames{
    "committed",    "known_committed",  "leader",   "some_leader", "voted",
    "accepted",     "up_to_date",       "answered", "arrived",     "safe",
    "stepped_down", "survives_failure", "has_vote"};

inline std::string_view name_of(const Claim& claim) {
    return kClaimNames[claim.index()];
}

// All fields that a claim can have, for creating a claim from its index in kClaimNames.
struct ClaimParts {
    NodeId node = 0;
    NodeId candidate = 0;
    raft::Index index = 0;
    raft::ClientId client = 0;
    sim::MessageId message = 0;
};
Claim make_claim(std::size_t kind_index, const ClaimParts& parts);

// Returns whether everything that the claim refers to exists and, for an imported trace, whether the trace reports
// enough about it.
bool is_applicable(const Claim& claim, const sim::World& world);

// Returns whether the claim holds. Requires is_applicable.
bool is_true(const Claim& claim, const sim::World& world);

// Returns the claims about `subject` that the user may ask about, most likely first: false claims, and claims whose
// answer is interesting either way. If `subject` is nullopt, the claims are about the cluster.
std::vector<Claim> false_claims(const std::optional<sim::Target>& subject, const sim::World& world);

} // namespace why::inline abi
