#include "raft/why/causes/sending_event.h"

#include <algorithm>
#include <array>
#include <span>

namespace why {
namespace {

using history::Record;
using raft::NodeEventKind;

// The node events that cause each type of message. If a step has several of them, the first in the list counts.
constexpr std::array kForVotes{NodeEventKind::StartsElection};
constexpr std::array kForVoteReplies{NodeEventKind::GrantsVote, NodeEventKind::RefusesVote};
constexpr std::array kForPreVotes{NodeEventKind::RequestsPreVotes};
constexpr std::array kForPreVoteReplies{NodeEventKind::GrantsPreVote, NodeEventKind::RefusesPreVote};
constexpr std::array kForEntries{NodeEventKind::BecomesLeader,  NodeEventKind::AppendsRequest,
                                 NodeEventKind::SendsHeartbeat, NodeEventKind::BacksUp,
                                 NodeEventKind::MatchAdvances,  NodeEventKind::QueuesRead};
constexpr std::array kForEntriesReplies{NodeEventKind::AppendsEntries, NodeEventKind::AcceptsHeartbeat,
                                        NodeEventKind::RejectsEntries};
constexpr std::array kForSnapshots{NodeEventKind::SendsSnapshot};
constexpr std::array kForSnapshotReplies{NodeEventKind::InstallsSnapshot, NodeEventKind::NeedsNoSnapshot,
                                         NodeEventKind::RefusesSnapshot, NodeEventKind::ReceivesPart};
constexpr std::array kForTimeoutNow{NodeEventKind::SendsTimeoutNow};
constexpr std::array kForClients{NodeEventKind::Applies,         NodeEventKind::AppliesWithoutEffect,
                                 NodeEventKind::RedirectsClient, NodeEventKind::RecognizesRetry,
                                 NodeEventKind::RemovesConflict, NodeEventKind::InstallsSnapshot,
                                 NodeEventKind::AnswersRead,     NodeEventKind::RefusesRequest};

std::span<const NodeEventKind> sending_event_kinds(const Record& sent) {
    if (has_body<raft::RequestVote>(sent)) return kForVotes;
    if (has_body<raft::RequestVoteReply>(sent)) return kForVoteReplies;
    if (has_body<raft::RequestPreVote>(sent)) return kForPreVotes;
    if (has_body<raft::RequestPreVoteReply>(sent)) return kForPreVoteReplies;
    if (has_body<raft::AppendEntries>(sent)) return kForEntries;
    if (has_body<raft::AppendEntriesReply>(sent)) return kForEntriesReplies;
    if (has_body<raft::InstallSnapshot>(sent)) return kForSnapshots;
    if (has_body<raft::InstallSnapshotReply>(sent)) return kForSnapshotReplies;
    if (has_body<raft::TimeoutNow>(sent)) return kForTimeoutNow;
    if (has_body<raft::ClientReply>(sent)) return kForClients;
    return {};
}

} // namespace

// All events of a step are recorded before its messages.
std::uint64_t sending_event(const Past& past, const history::RecordedEvent& event) {
    const Record sent = event.record;
    const std::uint64_t cause = event.cause();
    const std::span<const NodeEventKind> kinds = sending_event_kinds(sent);
    std::size_t best = kinds.size();
    std::uint64_t found = cause;
    past.scan_backward(event.number(), [&](const history::RecordedEvent& earlier) {
        if (earlier.number() <= cause) return true;
        const Record& node_event = earlier.record;
        if (node_event.kind != Record::Kind::NodeEvent || earlier.cause() != cause || node_event.node != sent.node)
            return false;
        const bool applies = node_event.is(NodeEventKind::Applies) ||
                             node_event.is(NodeEventKind::AppliesWithoutEffect) ||
                             node_event.is(NodeEventKind::AnswersRead);
        const bool is_for_other_client = applies && has_body<raft::ClientReply>(sent) &&
                                         earlier.page.node_event_of(node_event).entry.client != sent.client;
        const bool is_for_other_receiver =
            is_for_other_client || (node_event.is(NodeEventKind::SendsSnapshot) && node_event.peer != sent.peer);
        const auto rank = static_cast<std::size_t>(
            std::ranges::find(kinds, static_cast<NodeEventKind>(node_event.subkind)) - kinds.begin());
        if (is_for_other_receiver || rank >= best) return false;
        best = rank;
        found = earlier.number();
        return false;
    });
    return found;
}

} // namespace why
