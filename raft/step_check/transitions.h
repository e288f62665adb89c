// Checks how one step changes a node's term, vote, role, log, commit index and leadership transfer.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <variant>

#include "raft/core/client.h"
#include "raft/core/message.h"
#include "raft/core/node.h"

namespace step_check::inline abi {

// One step of a node as the checks see it: the event, and the state before and after.
struct ObservedStep {
    const raft::Node& before;
    const raft::Node& after;
    const raft::Message* message; // nullptr if none arrived
    const raft::Stored* stored;   // nullptr if no write completed
    bool timer_fired;
    bool snapshot_requested;
    const raft::MembershipChangeRequested* membership_request; // nullptr if no change was requested
    bool transfer_requested;
    bool election_timeout_elapsed; // copied from Received
    bool lease;                    // copied from Received

    ObservedStep(const raft::Node& node_before, const raft::Event& event, const raft::Node& node_after)
        : before(node_before),
          after(node_after),
          message(std::holds_alternative<raft::Received>(event) ? &std::get<raft::Received>(event).message : nullptr),
          stored(std::get_if<raft::Stored>(&event)),
          timer_fired(std::holds_alternative<raft::TimerFired>(event)),
          snapshot_requested(std::holds_alternative<raft::SnapshotRequested>(event)),
          membership_request(std::get_if<raft::MembershipChangeRequested>(&event)),
          transfer_requested(std::holds_alternative<raft::TransferRequested>(event)),
          election_timeout_elapsed(message != nullptr && std::get<raft::Received>(event).election_timeout_elapsed),
          lease(message != nullptr && std::get<raft::Received>(event).lease) {}

    // The message's body, if it is of this kind.
    template <class MessageBody>
    const MessageBody* received() const {
        return message == nullptr ? nullptr : std::get_if<MessageBody>(&message->body);
    }

    // Returns whether a slow disk completed a write from the node's current term.
    bool completes_write() const { return stored != nullptr && stored->term == after.current_term; }

    bool same_term() const { return before.current_term == after.current_term; }
    bool remains_leader() const {
        return same_term() && before.role == raft::Role::Leader && after.role == raft::Role::Leader;
    }
    bool becomes_leader() const { return after.role == raft::Role::Leader && !remains_leader(); }
    bool starts_election() const {
        if (before.role == raft::Role::Leader || same_term()) return false;
        const bool can_trigger_election =
            received<raft::RequestPreVoteReply>() != nullptr || received<raft::TimeoutNow>() != nullptr;
        return timer_fired || (can_trigger_election && after.voted_for == after.id);
    }
    bool casts_vote() const {
        return after.voted_for != raft::kNobody && !(same_term() && before.voted_for == after.voted_for);
    }

    bool is_enabled(raft::Rule extension) const { return before.options.extensions.contains(extension); }
    bool has_current_leader() const {
        return before.role == raft::Role::Leader || lease ||
               (before.leader != raft::kNobody && !election_timeout_elapsed);
    }
    // Returns whether a leader's CheckQuorum is due.
    bool checks_quorum() const {
        return timer_fired && before.role == raft::Role::Leader && is_enabled(raft::Rule::CheckQuorum) &&
               before.heartbeats_since_check + 1 >= before.options.heartbeats_in_timeout;
    }
    // Returns whether a leader receives a GET that it may answer without a log entry.
    bool receives_read() const {
        const auto* request = received<raft::ClientRequest>();
        return request != nullptr && request->command.op == raft::Op::Get && before.role == raft::Role::Leader &&
               raft::reads_without_entries(before.options);
    }
    // Returns whether the node may have been leader at some point in the step. If a removed node needs no majority, it
    // can win an election and step down in the same step.
    bool may_have_been_leader() const {
        const raft::RuleSet disabled = before.options.disabled_rules;
        if (received<raft::RequestVoteReply>() != nullptr && disabled.contains(raft::Rule::CountOnlyCurrentVotes))
            return true;
        return before.role == raft::Role::Leader ||
               (starts_election() && disabled.contains(raft::Rule::LeadWithMajority)) ||
               (before.role == raft::Role::Candidate && received<raft::RequestVoteReply>() != nullptr);
    }
    // Returns whether a leader may advance a membership change in this step.
    bool changes_members() const {
        return (may_have_been_leader() || after.role == raft::Role::Leader) &&
               (membership_request != nullptr || !before.target_members.empty() || before.configuration_index != 0);
    }
    // Returns whether the node's removal is committed, so that it can no longer be leader.
    bool is_removed() const {
        return !after.configuration.contains(after.id) && after.commit_index >= after.configuration_index;
    }

    // Returns whether the node must ignore a RequestVote, whatever its term.
    bool disregards_candidate() const {
        const auto* request = received<raft::RequestVote>();
        return request != nullptr && !request->leadership_transfer && is_enabled(raft::Rule::DisregardCandidates) &&
               has_current_leader();
    }
    bool must_stay_unchanged() const { return received<raft::RequestPreVote>() != nullptr || disregards_candidate(); }

    // Returns whether the message is from a leader that the node must follow.
    bool accepts_leader() const {
        return (received<raft::AppendEntries>() != nullptr || received<raft::InstallSnapshot>() != nullptr) &&
               message->term >= before.current_term &&
               !(before.role == raft::Role::Leader && message->term == before.current_term);
    }
    // Returns whether the node accepts the leader and now has a complete snapshot.
    bool completes_snapshot() const {
        const auto* request = received<raft::InstallSnapshot>();
        if (request == nullptr || !accepts_leader()) return false;
        const raft::SnapshotTransfer before_last_part{message->from, request->parts, request->snapshot};
        return request->parts == 1 || (request->part == request->parts && before.incoming_snapshot == before_last_part);
    }
    // Returns whether the node accepts the leader and the AppendEntries consistency check passes.
    bool accepts_entries() const {
        const auto* request = received<raft::AppendEntries>();
        return request != nullptr && accepts_leader() && request->prev_log_index <= before.log.last_index() &&
               before.log.term_at(request->prev_log_index) == request->prev_log_term;
    }

    // Returns the index up to which a reply confirms the leader's log, or nullopt for any other event.
    std::optional<raft::Index> acknowledged() const {
        return message == nullptr ? std::nullopt : raft::acknowledged_by(message->body);
    }
};

// The rules that keep a cluster consistent: all guards, and the triggers that make followers adopt the leader's log and
// a higher term. If one is disabled, messages may arrive that correct Raft never sends.
inline constexpr raft::RuleSet kConsistencyRules = [] {
    raft::RuleSet set{raft::Rule::RemoveConflicts, raft::Rule::AppendMissing, raft::Rule::StepDownOnHigherTerm};
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        if (rule.kind == raft::RuleKind::Guard) set.insert(rule.rule);
    }
    return set;
}();

// One of the checks that check_node applies to a step.
struct StepCheck {
    std::string_view error;       // the message if the check fails
    raft::RuleSet required_rules; // the check is skipped if one of these is disabled
    bool (*holds)(const ObservedStep&);
};

template <std::size_t Count>
std::string_view first_failure(const std::array<StepCheck, Count>& checks, const ObservedStep& step) {
    const raft::RuleSet disabled = step.before.options.disabled_rules;
    for (const StepCheck& check : checks) {
        if (!check.required_rules.has_any(disabled) && !check.holds(step)) return check.error;
    }
    return {};
}

inline bool is_leader(const raft::Node& node) {
    return node.role == raft::Role::Leader;
}

template <class Condition>
bool all_peers(const raft::Node& node, Condition condition) {
    for (raft::NodeId peer = 0; peer < node.options.nodes; ++peer) {
        if (peer != node.id && !condition(peer)) return false;
    }
    return true;
}

// Each function returns a description of the first error, or an empty string.
std::string_view check_election(const ObservedStep& step);   // terms, votes and roles
std::string_view check_log(const ObservedStep& step);        // which events may change the log, and how
std::string_view check_commitment(const ObservedStep& step); // commit_index, match_index and next_index
std::string_view check_transfer(const ObservedStep& step);   // leadership transfer

} // namespace step_check::inline abi
