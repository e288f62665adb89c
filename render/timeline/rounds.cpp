#include "render/timeline/rounds.h"

#include <limits>
#include <type_traits>
#include <variant>

#include "raft/core/message.h"

namespace render {

namespace {

template <class Alternative, class... Bodies>
constexpr std::size_t index_of(std::type_identity<std::variant<Bodies...>>) {
    std::size_t index = 0;
    static_cast<void>((... && (!std::is_same_v<Alternative, Bodies> && ++index > 0)));
    return index;
}

template <class Alternative>
bool is(const MessageArrow& arrow) {
    return arrow.body == index_of<Alternative>(std::type_identity<raft::Body>());
}

bool is_refusal(const MessageArrow& arrow) {
    return is<raft::AppendEntriesReply>(arrow) && !arrow.positive;
}

// The least distance between two rounds, in em.
float least_gap(Sort sort) {
    switch (sort) {
        case Sort::Vote: return 0.15F;
        case Sort::Client: return 0.3F;
        case Sort::Entries: return 0.5F;
        case Sort::Heartbeat: break; // only the interval counts, so that all heartbeats look the same
    }
    return 0;
}

// The least width in em of a heartbeat interval whose heartbeats are arrows. More nodes mean more messages per round.
float room_for_heartbeats(std::size_t nodes) {
    return 1 + 0.3F * static_cast<float>(std::max<std::size_t>(nodes, 2) - 1);
}

} // namespace

Sort sort_of(const MessageArrow& arrow) {
    if (is<raft::RequestVote>(arrow) || is<raft::RequestVoteReply>(arrow)) return Sort::Vote;
    if (is<raft::RequestPreVote>(arrow) || is<raft::RequestPreVoteReply>(arrow)) return Sort::Vote;
    if (is<raft::TimeoutNow>(arrow)) return Sort::Vote; // an election begins with it
    if (is<raft::ClientRequest>(arrow) || is<raft::ClientReply>(arrow)) return Sort::Client;
    const bool of_snapshot = is<raft::InstallSnapshot>(arrow) || is<raft::InstallSnapshotReply>(arrow);
    return arrow.carries_entries || of_snapshot || is_refusal(arrow) ? Sort::Entries : Sort::Heartbeat;
}

bool is_reply(const MessageArrow& arrow) {
    return is<raft::RequestVoteReply>(arrow) || is<raft::RequestPreVoteReply>(arrow) ||
           is<raft::AppendEntriesReply>(arrow) || is<raft::InstallSnapshotReply>(arrow) || is<raft::ClientReply>(arrow);
}

bool is_mere_reply(const MessageArrow& arrow) {
    return is_reply(arrow) && !is_refusal(arrow);
}

// Replies to heartbeats and to entries cannot be distinguished, so both requests count as one sort.
std::optional<bool>& Rounds::last_request(const MessageArrow& arrow, raft::NodeId from, raft::NodeId to) {
    const Sort sort = sort_of(arrow) == Sort::Entries ? Sort::Heartbeat : sort_of(arrow);
    return last_requests_[static_cast<std::size_t>(sort)][end_of(from)][end_of(to)];
}

bool Rounds::has_room(const MessageArrow& arrow) {
    if (is_mere_reply(arrow)) {
        const std::optional<bool> request = last_request(arrow, arrow.to, arrow.from);
        if (request) return *request;
        if (sort_of(arrow) != Sort::Heartbeat) return true; // the request was before the messages that were read
    }
    const bool room = round_has_room(arrow);
    if (!is_reply(arrow)) last_request(arrow, arrow.from, arrow.to) = room;
    return room;
}

bool Rounds::round_has_room(const MessageArrow& arrow) {
    const Sort sort = sort_of(arrow);
    if (sort == Sort::Heartbeat) {
        const float interval = canvas_.width_of(canvas_.timeline.outline->timing_at(arrow.sent).heartbeat);
        return interval >= canvas_.em(room_for_heartbeats(canvas_.timeline.outline->node_count()));
    }
    const raft::NodeId node = arrow.from < raft::kMaxNodes ? arrow.from : arrow.to;
    Round& round = rounds_[static_cast<std::size_t>(sort)][end_of(node)];
    if (round.sent == arrow.sent) return round.has_room;
    round.has_room = !round.sent || canvas_.width_of(arrow.sent - *round.sent) >= canvas_.em(least_gap(sort));
    round.sent = arrow.sent;
    return round.has_room;
}

} // namespace render
