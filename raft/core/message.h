// The messages of Figure 2, of clients (§8), of snapshots (Figure 13) and of the extensions. The names of messages and
// their fields follow the paper, in files and everywhere else.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <type_traits>
#include <variant>

#include "raft/core/log.h"
#include "raft/core/reflection.h"
#include "raft/core/rules.h"
#include "raft/core/state_machine.h"
#include "raft/core/types.h"

namespace raft::inline abi {

// --- Messages ---

struct RequestVote {
    Index last_log_index = 0;
    Term last_log_term = 0;
    bool leadership_transfer = false; // the leader requested this election (thesis 4.2.3)

    friend bool operator==(const RequestVote&, const RequestVote&) = default;
};

struct RequestVoteReply {
    bool vote_granted = false;
    std::optional<Rule> refused_by; // the rule that caused a refusal

    friend bool operator==(const RequestVoteReply&, const RequestVoteReply&) = default;
};

// Pre-Vote: asks whether the receiver would vote for the sender in the term after the message's term. The request
// changes the state of neither node.
struct RequestPreVote {
    Index last_log_index = 0;
    Term last_log_term = 0;

    friend bool operator==(const RequestPreVote&, const RequestPreVote&) = default;
};

struct RequestPreVoteReply {
    bool vote_granted = false;
    std::optional<Rule> refused_by; // the rule that caused a refusal
    Term request_term = 0;          // the term that the request carried

    friend bool operator==(const RequestPreVoteReply&, const RequestPreVoteReply&) = default;
};

// A heartbeat is an AppendEntries without entries.
struct AppendEntries {
    Index prev_log_index = 0;
    Term prev_log_term = 0;
    Index leader_commit = 0;
    LogSlice entries;

    friend bool operator==(const AppendEntries&, const AppendEntries&) = default;
};

// The reply in Figure 2 only reports success, because an RPC caller knows its request. Messages here may be delayed,
// reordered or duplicated, so the reply identifies the request. A failure is either a log mismatch or, if
// prev_log_index is 0 (which always matches), a request with a stale term.
struct AppendEntriesReply {
    bool success = false;
    Index prev_log_index = 0; // success or mismatch: copied from the request
    Index match_index = 0;    // success: the last entry now known to equal the leader's
    Index last_log_index = 0; // mismatch: the follower's last index, to back up to a short log in one step (§5.3)
    Term conflict_term = 0;   // mismatch, with BackUp::ByTerm: the term of the conflicting entry, or 0
    Index conflict_index = 0; // the follower's first index with conflict_term

    bool refuses_term() const { return !success && prev_log_index == 0; }

    friend bool operator==(const AppendEntriesReply&, const AppendEntriesReply&) = default;
};

// A snapshot, or one part of it (Figure 13). In this model each part carries the entire snapshot, but a node uses it
// only after it has received all parts.
struct InstallSnapshot {
    Snapshot snapshot;
    std::uint64_t part = 1; // from 1 to `parts`
    std::uint64_t parts = 1;

    friend bool operator==(const InstallSnapshot&, const InstallSnapshot&) = default;
};

inline bool is_last_part(const InstallSnapshot& request) {
    return request.part == request.parts;
}

struct InstallSnapshotReply {
    // The last entry now known to equal the leader's, or 0 if parts are missing or the request's term was stale.
    Index match_index = 0;
    std::uint64_t next_part = 0; // the first missing part, or 0

    friend bool operator==(const InstallSnapshotReply&, const InstallSnapshotReply&) = default;
};

// Leadership transfer: makes the receiver start an election immediately (thesis 3.10).
struct TimeoutNow {
    friend bool operator==(const TimeoutNow&, const TimeoutNow&) = default;
};

struct ClientRequest {
    ClientId client = 0;
    RequestNumber request = 0;
    Command command;

    friend bool operator==(const ClientRequest&, const ClientRequest&) = default;
};

enum class Outcome : std::uint8_t {
    Done,                // committed and applied; `result` is the state machine's answer
    NotLeader,           // ask `leader`, or any node if it is kNobody
    Lost,                // the entry was removed from this node's log by a newer leader
    TransfersLeadership, // the leader refuses requests during a leadership transfer
};

struct ClientReply {
    ClientId client = 0;
    RequestNumber request = 0;
    Outcome outcome = Outcome::Done;
    NodeId leader = kNobody;
    std::int64_t result = 0;

    friend bool operator==(const ClientReply&, const ClientReply&) = default;
};

using Body = std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, ClientRequest, ClientReply,
                          RequestPreVote, RequestPreVoteReply, InstallSnapshot, InstallSnapshotReply, TimeoutNow>;

// Clients do not track terms: their requests carry term 0.
struct Message {
    NodeId from = kNobody;
    NodeId to = kNobody;
    Round round = 0; // the leader's round, echoed in the reply; set only if reads need it
    Term term = 0;
    Body body;

    friend bool operator==(const Message&, const Message&) = default;
};

// --- Entries and acknowledgments, for AppendEntries and InstallSnapshot alike ---

// The entries that a leader sends, and the entry that precedes them. A snapshot, or its last part, counts as all the
// entries it covers. Valid as long as the message exists.
struct SentEntries {
    Index prev_index = 0;
    Term prev_term = 0;
    EntryRange entries;

    Index last_index() const { return prev_index + entries.size(); }
};

inline std::optional<SentEntries> entries_sent_by(const Body& body) {
    if (const auto* request = std::get_if<AppendEntries>(&body)) {
        return SentEntries{request->prev_log_index, request->prev_log_term, request->entries.entries()};
    }
    if (const auto* request = std::get_if<InstallSnapshot>(&body); request != nullptr && is_last_part(*request)) {
        return SentEntries{0, 0, request->snapshot ? request->snapshot.covered().entries() : EntryRange()};
    }
    return std::nullopt;
}

// Returns whether the body is a reply to AppendEntries or InstallSnapshot.
inline bool is_replication_reply(const Body& body) {
    return std::holds_alternative<AppendEntriesReply>(body) || std::holds_alternative<InstallSnapshotReply>(body);
}

// Returns the index up to which the sender confirms that it stores the leader's log, or nullopt for any other message.
inline std::optional<Index> acknowledged_by(const Body& body) {
    if (const auto* reply = std::get_if<AppendEntriesReply>(&body)) {
        return reply->success ? std::optional(reply->match_index) : std::nullopt;
    }
    const auto* reply = std::get_if<InstallSnapshotReply>(&body);
    return reply != nullptr && reply->match_index != 0 ? std::optional(reply->match_index) : std::nullopt;
}

// --- Names of messages and their fields ---

// In the order of Body.
inline constexpr std::array<std::string_view, std::variant_size_v<Body>> kBodyNames{
    "RequestVote",    "RequestVoteReply",    "AppendEntries",   "AppendEntriesReply",   "ClientRequest", "ClientReply",
    "RequestPreVote", "RequestPreVoteReply", "InstallSnapshot", "InstallSnapshotReply", "TimeoutNow"};

inline std::string_view name_of(const Body& body) {
    return kBodyNames[body.index()];
}

inline bool is_about_pre_vote(const Body& body) {
    return std::holds_alternative<RequestPreVote>(body) || std::holds_alternative<RequestPreVoteReply>(body);
}

inline bool is_reply(const Body& body) {
    return is_replication_reply(body) || std::holds_alternative<RequestVoteReply>(body) ||
           std::holds_alternative<RequestPreVoteReply>(body) || std::holds_alternative<ClientReply>(body);
}

constexpr std::string_view name_of(Outcome outcome) {
    switch (outcome) {
        case Outcome::Done: return "done";
        case Outcome::NotLeader: return "not_leader";
        case Outcome::Lost: return "lost";
        case Outcome::TransfersLeadership: return "hands_over";
    }
    return {};
}

// Returns whether a field is meaningful in this message. Files and the UI omit the other fields.
constexpr bool is_field_relevant(const auto&, std::string_view) {
    return true;
}

constexpr void each_field(Is<RequestVote> auto& body, auto&& visit) {
    auto& [last_log_index, last_log_term, leadership_transfer] = body;
    visit("last_log_index", last_log_index);
    visit("last_log_term", last_log_term);
    visit("told_by_leader", leadership_transfer);
}

constexpr bool is_field_relevant(const RequestVote& request, std::string_view field) {
    return field != "told_by_leader" || request.leadership_transfer;
}

constexpr void each_field(Is<RequestVoteReply> auto& body, auto&& visit) {
    auto& [vote_granted, refused_by] = body;
    visit("vote_granted", vote_granted);
    visit("refused_by", refused_by);
}

constexpr void each_field(Is<RequestPreVote> auto& body, auto&& visit) {
    auto& [last_log_index, last_log_term] = body;
    visit("last_log_index", last_log_index);
    visit("last_log_term", last_log_term);
}

constexpr void each_field(Is<RequestPreVoteReply> auto& body, auto&& visit) {
    auto& [vote_granted, refused_by, request_term] = body;
    visit("vote_granted", vote_granted);
    visit("refused_by", refused_by);
    visit("asked_in", request_term);
}

constexpr void each_field(Is<AppendEntries> auto& body, auto&& visit) {
    auto& [prev_log_index, prev_log_term, leader_commit, entries] = body;
    visit("prev_log_index", prev_log_index);
    visit("prev_log_term", prev_log_term);
    visit("leader_commit", leader_commit);
    visit("entries", entries);
}

constexpr void each_field(Is<AppendEntriesReply> auto& body, auto&& visit) {
    auto& [success, prev_log_index, match_index, last_log_index, conflict_term, conflict_index] = body;
    visit("success", success);
    visit("prev_log_index", prev_log_index);
    visit("match_index", match_index);
    visit("last_log_index", last_log_index);
    visit("conflict_term", conflict_term);
    visit("conflict_index", conflict_index);
}

constexpr bool is_field_relevant(const AppendEntriesReply& reply, std::string_view field) {
    if (field == "match_index") return reply.success;
    if (field == "prev_log_index") return !reply.refuses_term();
    if (field == "last_log_index") return !reply.success && !reply.refuses_term();
    if (field.starts_with("conflict")) return reply.conflict_term != 0;
    return true;
}

// In files a snapshot has several fields, the paper's lastIncludedIndex, lastIncludedTerm and data.
constexpr void each_field(Is<InstallSnapshot> auto& body, auto&& visit) {
    auto& [snapshot, part, parts] = body;
    visit("snapshot", snapshot);
    visit("part", part);
    visit("parts", parts);
}

constexpr bool is_field_relevant(const InstallSnapshot& request, std::string_view field) {
    return !field.starts_with("part") || request.parts > 1;
}

constexpr void each_field(Is<InstallSnapshotReply> auto& body, auto&& visit) {
    auto& [match_index, next_part] = body;
    visit("match_index", match_index);
    visit("next_part", next_part);
}

constexpr bool is_field_relevant(const InstallSnapshotReply& reply, std::string_view field) {
    return field != "next_part" || reply.next_part != 0;
}

constexpr void each_field(Is<TimeoutNow> auto&, auto&&) {
    static_assert(std::is_empty_v<TimeoutNow>);
}

constexpr void each_field(Is<ClientRequest> auto& body, auto&& visit) {
    auto& [client, request, command] = body;
    visit("client", client);
    visit("request", request);
    visit("op", command);
}

constexpr void each_field(Is<ClientReply> auto& body, auto&& visit) {
    auto& [client, request, outcome, leader, result] = body;
    visit("client", client);
    visit("request", request);
    visit("outcome", outcome);
    visit("leader", leader);
    visit("result", result);
}

constexpr bool is_field_relevant(const ClientReply& reply, std::string_view field) {
    return field != "result" || reply.outcome == Outcome::Done;
}

// Returns the client that sends or receives the message, or 0 if there is none.
inline ClientId client_of(const Message& message) {
    return std::visit(
        [](const auto& body) -> ClientId {
            if constexpr (requires { body.client; }) return body.client;
            return 0;
        },
        message.body);
}

} // namespace raft::inline abi
