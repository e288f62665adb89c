#include "raft/explore/stale_messages.h"

#include <algorithm>

namespace explore::inline abi {

StaleMessages::StaleMessages(const SearchTask& task, Processes& processes)
    : processes_(processes), max_term_(task.bounds.terms) {
    using enum raft::Rule;
    const raft::Options options = sim::effective_options(task.start.config);
    const raft::RuleSet broken = options.broken_rules();
    const auto may_suffer = [&](sim::StorageFault fault) { return std::ranges::count(task.faults, fault) > 0; };
    relies_on_terms_ = options.extensions.empty() && !options.slow_disk && !sim::has_own_disk_times(task.start) &&
                       task.start.writes.empty() && !may_suffer(sim::StorageFault::EmptyDisk) &&
                       !broken.has_any({StepDownOnHigherTerm, CountOnlyCurrentVotes, AppendOnlyFromCurrentTerm,
                                        CountOnlyCurrentReplies});
    // Without this rule, a candidate stays one while it accepts a leader's entries. They may contain a configuration in
    // which its votes are a majority. It then wins at the next reply, even a refusal, because each reply makes it
    // count.
    may_win_by_refusal_ = broken.contains(FollowLeaderOfThisTerm) && task.may_change_members();
    refuses_old_candidates_ = !broken.contains(VoteOnlyInCurrentTerm);
    relies_on_votes_ = !may_win_by_refusal_ && !broken.has_any({VoteOncePerTerm, LeadWithMajority}) &&
                       !may_suffer(sim::StorageFault::LostVote);
    const bool is_new_cluster =
        task.start.now == 0 && task.start.config.disks.empty() && task.start.network.next_id() == 1;
    keeps_every_vote_ = task.allowed.duplicates && is_new_cluster;
    relies_on_progress_ = !broken.contains(MatchWhatIsAcknowledged) && !task.bounds.changes;
}

// Summarizes the first message that has no summary yet.
void StaleMessages::add_summary() {
    const raft::Message& message = processes_.message(static_cast<MessageKey>(summaries_.size()));
    Summary summary{.term = message.term, .from = message.from, .to = message.to};
    if (std::holds_alternative<raft::RequestVote>(message.body)) summary.kind = Kind::VoteRequest;
    if (std::holds_alternative<raft::AppendEntries>(message.body)) summary.kind = Kind::Append;
    if (const auto* vote = std::get_if<raft::RequestVoteReply>(&message.body))
        summary.kind = vote->vote_granted ? Kind::Vote : Kind::Refusal;
    if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&message.body)) {
        const Kind failure = reply->refuses_term() ? Kind::Refusal : Kind::Mismatch;
        summary.kind = reply->success ? Kind::Acknowledgment : failure;
        summary.index = reply->success ? reply->match_index : reply->prev_log_index;
    }
    // A stale request only makes the receiver reply with its term. An empty AppendEntries of term 0 does the same.
    if (summary.kind == Kind::VoteRequest || summary.kind == Kind::Append) {
        summary.stale =
            processes_.add({.from = message.from, .to = message.to, .term = 0, .body = raft::AppendEntries{}});
    }
    // A refusal only carries a term. Its sender does not matter, so the replacement comes from the receiver itself.
    if (summary.kind == Kind::Refusal) {
        summary.stale = processes_.add(
            {.from = message.to, .to = message.to, .term = message.term, .body = raft::RequestVoteReply{}});
    }
    summaries_.push_back(summary);
}

MessageKey StaleMessages::simplest(MessageKey key, std::span<const raft::Node* const> nodes) {
    if (!relies_on_terms_) return key;
    const Summary& message = summary_of(key);
    const raft::Node& receiver = *nodes[message.to];
    const bool is_current = message.term == receiver.current_term;
    // The reply to a stale request can only raise the sender's term, which is impossible once that is at its bound.
    const auto as_stale_request = [&] { return nodes[message.from]->current_term < max_term_ ? message.stale : kDead; };
    const auto awaits = [&](raft::Role role) { return is_current && receiver.role == role; };
    switch (message.kind) {
        case Kind::VoteRequest:
            if (!refuses_old_candidates_) return key;
            // Once the receiver has voted in this term, the request cannot win a new vote.
            if (is_current && relies_on_votes_ && receiver.voted_for != raft::kNobody &&
                (receiver.voted_for != message.from || keeps_every_vote_)) {
                return as_stale_request();
            }
            [[fallthrough]];
        case Kind::Append: return message.term < receiver.current_term ? as_stale_request() : key;
        case Kind::Refusal:
            if (may_win_by_refusal_ && (message.term > receiver.current_term || awaits(raft::Role::Candidate)))
                return key;
            return message.term > receiver.current_term ? message.stale : kDead;
        case Kind::Vote:
            if (message.term > receiver.current_term) return key;
            if (relies_on_votes_ && receiver.votes_granted.contains(message.from)) return kDead;
            return awaits(raft::Role::Candidate) ? key : kDead;
        case Kind::Acknowledgment:
        case Kind::Mismatch:
            if (!awaits(raft::Role::Leader)) return kDead;
            if (relies_on_progress_ && message.index <= receiver.match_index[message.from]) return kDead;
            return key;
        case Kind::Other: break;
    }
    return key;
}

} // namespace explore::inline abi
