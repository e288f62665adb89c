#include "app/play/code/coverage.h"

#include <algorithm>
#include <array>
#include <variant>

namespace app {
namespace {

template <class... Bodies>
bool is_any_body(const raft::Body& body) {
    return (std::holds_alternative<Bodies>(body) || ...);
}

// Lists only the kinds that nothing else in their step gives away.
std::optional<Outside> outside_of_event(raft::NodeEventKind kind) {
    using enum raft::NodeEventKind;
    switch (kind) {
        case TakesSnapshot: return Outside::Snapshot;
        case DisregardsCandidate: return Outside::Stickiness;
        case QueuesRead:
        case AnswersRead: return Outside::Read;
        case RecognizesRetry: return Outside::Retry;
        default: return std::nullopt;
    }
}

std::optional<Outside> outside_of_trigger(const NodeStep& step) {
    const bool was_leader = step.before.role == raft::Role::Leader;
    switch (step.trigger) {
        case NodeStep::Trigger::Message: return outside_of(step.message.body);
        case NodeStep::Trigger::Timer:
            if (was_leader && step.after.role != raft::Role::Leader) return Outside::CheckQuorum;
            if (!was_leader && step.after.options.extensions.contains(raft::Rule::PreVote)) return Outside::PreVote;
            return std::nullopt;
        case NodeStep::Trigger::Start: return step.after.snapshot ? std::optional(Outside::Snapshot) : std::nullopt;
        case NodeStep::Trigger::Write: return Outside::SlowDisk;
        case NodeStep::Trigger::Snapshot: return Outside::Snapshot;
        case NodeStep::Trigger::Members: return Outside::Members;
        case NodeStep::Trigger::Transfer: return Outside::Transfer;
    }
    return std::nullopt;
}

// The listing's `peers` are the other members, and they never change.
bool involves_members(const NodeStep& step) {
    const raft::Configuration& configuration = step.after.configuration;
    if (configuration.is_joint() || !configuration.contains(step.after.id)) return true;
    if (step.trigger == NodeStep::Trigger::Start) return false;
    if (step.before.configuration != configuration) return true;
    if (!step.before.target_members.empty() || !step.after.target_members.empty()) return true;
    // A new leader that finds a change in progress appends a no-op, even without that extension.
    const auto is_no_op_for_change = [](const raft::NodeEvent& event) {
        return event.kind == raft::NodeEventKind::AppendsRequest && event.reason.rule == raft::Rule::CommitBeforeChange;
    };
    if (std::ranges::any_of(step.events, is_no_op_for_change)) return true;
    const bool is_reply = step.trigger == NodeStep::Trigger::Message && raft::is_reply(step.message.body);
    return is_reply && !configuration.contains(step.message.from);
}

// Returns whether the node needs entries that its snapshot has replaced.
bool reads_compacted_entries(const NodeStep& step) {
    if (step.trigger != NodeStep::Trigger::Message || !step.before.snapshot) return false;
    const auto* request = std::get_if<raft::AppendEntries>(&step.message.body);
    if (request != nullptr && request->prev_log_index < step.before.snapshot.last_index()) return true;
    // The search for the first entry of a term ends at the snapshot.
    const auto names_conflict = [](const raft::Message& message) {
        const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body);
        return reply != nullptr && reply->conflict_term != 0;
    };
    return names_conflict(step.message) || std::ranges::any_of(step.sent, names_conflict);
}

bool has_hint_of_other_setting(const NodeStep& step) {
    const auto* reply = std::get_if<raft::AppendEntriesReply>(&step.message.body);
    return reply != nullptr && reply->conflict_term != 0 && step.after.options.back_up == raft::BackUp::ByOne;
}

} // namespace

std::string_view name_of(Outside outside) {
    constexpr std::array<std::string_view, 11> kNames{"flaws",    "slow_disk", "snapshot",    "members",
                                                      "transfer", "pre_vote",  "stickiness",  "check_quorum",
                                                      "read",     "retry",     "changed_hint"};
    return kNames.at(static_cast<std::size_t>(outside));
}

std::optional<Outside> outside_of(const raft::Body& body) {
    if (is_any_body<raft::RequestPreVote, raft::RequestPreVoteReply>(body)) return Outside::PreVote;
    if (is_any_body<raft::InstallSnapshot, raft::InstallSnapshotReply>(body)) return Outside::Snapshot;
    if (is_any_body<raft::TimeoutNow>(body)) return Outside::Transfer;
    return std::nullopt;
}

std::optional<Outside> outside_of(const Listing& listing, const NodeStep& step) {
    const bool is_start = step.trigger == NodeStep::Trigger::Start;
    if (listing.conflict) return Outside::Flaws;
    // A leader that removes itself steps down, which would look like CheckQuorum.
    if (step.trigger != NodeStep::Trigger::Message && involves_members(step)) return Outside::Members;
    if (const auto outside = outside_of_trigger(step)) return outside;
    for (const raft::NodeEvent& event : step.events) {
        if (const auto outside = outside_of_event(event.kind)) return outside;
    }
    for (const raft::Message& message : step.sent) {
        if (const auto outside = outside_of(message.body)) return outside;
    }
    if (involves_members(step)) return Outside::Members;
    if (!is_start && raft::is_transferring(step.before)) return Outside::Transfer;
    if (!is_start && step.after.options.slow_disk) return Outside::SlowDisk;
    if (reads_compacted_entries(step)) return Outside::Snapshot;
    if (has_hint_of_other_setting(step)) return Outside::ChangedHint;
    return std::nullopt;
}

std::string_view handler_of(const raft::Body& body) {
    if (is_any_body<raft::RequestVote>(body)) return "vote";
    if (is_any_body<raft::RequestVoteReply>(body)) return "tally";
    if (is_any_body<raft::AppendEntries>(body)) return "append";
    if (is_any_body<raft::AppendEntriesReply>(body)) return "ack";
    if (is_any_body<raft::ClientRequest>(body)) return "command";
    return {};
}

std::string_view handler_of(const NodeStep& step) {
    switch (step.trigger) {
        case NodeStep::Trigger::Message: return handler_of(step.message.body);
        case NodeStep::Trigger::Timer: return step.before.role == raft::Role::Leader ? "heartbeat" : "election";
        case NodeStep::Trigger::Start: return "start";
        default: return {};
    }
}

} // namespace app
