#include "raft/core/replication.h"

#include <algorithm>
#include <cassert>
#include <optional>
#include <utility>

#include "raft/core/client.h"
#include "raft/core/compaction.h"
#include "raft/core/election.h"
#include "raft/core/leadership_transfer.h"
#include "raft/core/membership.h"

namespace raft::inline abi {
namespace {

[[gnu::always_inline]] inline void send_reply(const Node& node, NodeId to, const AppendEntriesReply& body,
                                              Effects& out) {
    out.send(node.id, to, node.current_term, body);
}

void reject(const Node& node, const Message& message, const AppendEntries& request, const AppendEntriesReply& rejection,
            Effects& out) {
    out.emit(NodeEventKind::RejectsEntries, node.current_term, message.from, request.prev_log_index);
    send_reply(node, message.from, rejection, out);
}

// Returns the first index after the snapshot, up to `last`, whose term is above `term`, or last + 1 if there is none.
// Uses binary search, because the terms in a log never decrease.
Index first_index_after_term(const Node& node, Term term, Index last) {
    const Log& log = node.log;
    Index first = node.snapshot.last_index() + 1;
    while (first <= last) {
        const Index middle = first + (last - first) / 2;
        if (log.term_at(middle) > term) {
            last = middle - 1;
        } else {
            first = middle + 1;
        }
    }
    return first;
}

AppendEntriesReply mismatch_reply(const Node& node, const AppendEntries& request) {
    AppendEntriesReply reply{.prev_log_index = request.prev_log_index, .last_log_index = node.log.last_index()};
    if (node.options.back_up == BackUp::ByTerm && request.prev_log_index <= node.log.last_index()) {
        reply.conflict_term = node.log.term_at(request.prev_log_index);
        reply.conflict_index = first_index_after_term(node, reply.conflict_term - 1, request.prev_log_index);
    }
    return reply;
}

// Returns the next_index to try after a rejection. If the leader has no entry of the conflicting term, none of the
// follower's entries of that term can match (end of §5.3). The leader's entries of later terms cannot match either.
Index next_to_try(const Node& node, const AppendEntriesReply& rejection) {
    if (node.options.back_up == BackUp::Decrement) return rejection.prev_log_index;
    Index next = std::min(rejection.prev_log_index, rejection.last_log_index + 1);
    if (rejection.conflict_term == 0 || next <= node.snapshot.last_index()) return next;
    next = std::min(next, first_index_after_term(node, rejection.conflict_term, std::min(next, node.log.last_index())));
    const bool has_term = next > 1 && node.log.term_at(next - 1) == rejection.conflict_term;
    return has_term ? next : std::min(next, rejection.conflict_index);
}

// Returns the term of the node's entry at prev_log_index, or 0 if there is none. Entries covered by a snapshot are
// committed, so they always match.
Term term_at_prev_index(const Node& node, const AppendEntries& request) {
    if (request.prev_log_index < node.snapshot.last_index()) return request.prev_log_term;
    return request.prev_log_index <= node.log.last_index() ? node.log.term_at(request.prev_log_index) : 0;
}

// AppendEntries step 2: returns whether the log has an entry at prev_log_index with prev_log_term.
bool previous_matches(const Node& node, const AppendEntries& request, Effects& out) {
    const bool present = request.prev_log_index <= node.log.last_index();
    const Term found_term = term_at_prev_index(node, request);
    const bool matches = out.judge(Rule::AppendOnlyIfPreviousMatches, present && found_term == request.prev_log_term,
                                   {{Fact::PrevIndex, request.prev_log_index},
                                    {Fact::PrevTerm, request.prev_log_term},
                                    {Fact::FoundTerm, found_term},
                                    {Fact::LastIndex, node.log.last_index()}});
    if (errs(node, Mistake::CheckIgnoresTerm, present && !matches, out)) return true;
    return matches;
}

// AppendEntries steps 3 and 4: keeps matching entries, removes the first conflicting entry and all that follow it, and
// appends the new ones.
void merge_entries(Node& node, const Message& message, const AppendEntries& request, Effects& out) {
    const EntryRange entries = request.entries.entries();
    // `entries[next]` belongs at `index`. Both first skip the entries that the snapshot or the log already has.
    Index index = request.prev_log_index + 1;
    std::size_t next = 0;
    if (const Index covered = node.snapshot.last_index(); covered >= index) [[unlikely]] {
        next = std::min<std::size_t>(entries.size(), covered - request.prev_log_index);
        index += next;
    }
    if (entries.size() > LogChunk::kEntries) [[unlikely]] {
        next = std::max(next, count_shared_entries(node.log, request));
        index = request.prev_log_index + 1 + next;
    }
    for (auto entry = entries.without_first(next).begin();
         entry != entries.end() && index <= node.log.last_index() && node.log.term_at(index) == entry->term; ++entry) {
        ++next;
        ++index;
    }

    const Index first = index; // where the removal begins, if there is one
    bool removed = false;
    const bool conflicts = next < entries.size() && index <= node.log.last_index();
    if (out.judge(Rule::RemoveConflicts, conflicts,
                  {{Fact::EntryIndex, index},
                   {Fact::FoundTerm, conflicts ? node.log.term_at(index) : 0},
                   {Fact::EntryTerm, conflicts ? entries[next].term : 0}}) ||
        errs(node, Mistake::TruncatesWithoutConflict,
             index <= node.log.last_index() && index > node.snapshot.last_index(), out)) {
        out.emit(NodeEventKind::RemovesConflict, node.current_term, message.from, index);
        node.log.remove_from(index);
        if (node.configuration_index >= index) [[unlikely]] {
            refresh_configuration(node);
        }
        removed = true;
        out.persist = true;
    }

    if (!out.judge(Rule::AppendMissing, next < entries.size(),
                   {{Fact::PrevIndex, request.prev_log_index},
                    {Fact::PrevTerm, request.prev_log_term},
                    {Fact::FoundTerm, term_at_prev_index(node, request)}})) {
        if (removed) answer_removed(node, first, out);
        if (next == entries.size()) {
            return out.emit(NodeEventKind::AcceptsHeartbeat, node.current_term, message.from, index - 1);
        }
        return out.emit_entries(NodeEventKind::SkipsEntries, node.current_term, message.from, index,
                                request.prev_log_index + entries.size());
    }
    // If RemoveConflicts is disabled, existing entries stay.
    while (next < entries.size() && index <= node.log.last_index()) {
        ++next;
        ++index;
    }
    if (next == entries.size()) return;
    // If the consistency check is disabled, the entries may get lower indexes than they have on the leader.
    const Index first_appended = node.log.last_index() + 1;
    node.log.append_slice(request.entries, next);
    if (node.log.may_have_configuration()) [[unlikely]] {
        adopt_appended_configuration(node, first_appended);
    }
    out.persist = true;
    out.emit_entries(NodeEventKind::AppendsEntries, node.current_term, message.from, first_appended,
                     node.log.last_index());
    // The new entries may include a request that was just removed; that request is not lost.
    if (removed) answer_removed(node, first, out);
}

// AppendEntries step 5.
void follow_commit(Node& node, const AppendEntries& request, Index last_new, Effects& out) {
    if (!out.judge(Rule::CommitWhatLeaderCommitted, request.leader_commit > node.commit_index,
                   {{Fact::LeaderCommit, request.leader_commit}, {Fact::CommitIndex, node.commit_index}})) {
        return;
    }
    const Index commit = std::min(request.leader_commit, last_new);
    if (commit <= node.commit_index) return;
    const Index first = node.commit_index + 1;
    node.commit_index = commit;
    out.emit_entries(NodeEventKind::LearnsCommit, node.current_term, node.leader, first, commit);
    apply_committed(node, out);
}

void set_match_index(Node& node, NodeId follower, Index stored, Effects& out) {
    Index& match = node.match_index[follower];
    const Index first = match + 1;
    match = std::min(stored, node.log.last_index());
    node.next_index[follower] = match + 1;
    out.emit(NodeEventKind::MatchAdvances, node.current_term, follower, match);
    advance_commit_index(node, first, match, out);
    if (node.transfer.transferee == follower) [[unlikely]] {
        try_send_timeout_now(node, out);
    }
}

Quorum storage_quorum(const Node& node, Index index) {
    return node.configuration.quorum(nodes_storing(node, index));
}

// Returns the highest index that a quorum stores, given that one stores `index`.
Index quorum_match_index(const Node& node, Index index) {
    for (const Index match : node.match_index) {
        if (match > index && storage_quorum(node, match).is_reached()) index = match;
    }
    return index;
}

// Returns the highest index that a majority stores, or nullopt if that is not above the commit index. The entries from
// `first` to `last` have just gained a replica.
std::optional<Index> index_with_majority(const Node& node, Index first, Index last, Effects& out) {
    const Index next = node.commit_index + 1;
    const Quorum next_quorum = storage_quorum(node, next);
    const bool has_majority = next_quorum.is_reached();
    // Without a majority, `index` is only reported: it is the first uncommitted entry that has gained a replica.
    const Index index = has_majority ? quorum_match_index(node, next) : std::max(first, next);
    const Quorum quorum = index == next ? next_quorum : storage_quorum(node, index);
    if (out.judge(Rule::CommitOnlyOnMajority, has_majority,
                  {{Fact::EntryIndex, index}, {Fact::Stored, quorum.agreeing}, majority_fact(node, quorum)},
                  quorum.agreeing_nodes)) {
        return has_majority ? index : node.log.last_index(); // with the rule disabled, the entire log counts
    }
    const bool half_would_commit = storage_quorum(node, last).is_half() && commits_by_counting(node, last);
    if (errs(node, Mistake::HalfIsMajority, Rule::CommitOnlyOnMajority, half_would_commit, out)) return last;
    out.emit(NodeEventKind::KeepsUncommitted, node.current_term, kNobody, index);
    if (out.trace_level() != TraceLevel::Off && !commits_by_counting(node, index))
        out.add_lasting_obstacle(Rule::CommitOnlyCurrentTerm);
    return std::nullopt;
}

// A leader commits only an entry of its own term by counting replicas (§5.4.2). It reports an entry of an earlier term
// only if that has just gained a replica.
bool is_of_current_term(const Node& node, Index index, bool gained_replica, Effects& out) {
    const Term term = node.log.term_at(index);
    const Quorum quorum = storage_quorum(node, index);
    if (!out.judge(Rule::CommitOnlyCurrentTerm, term == node.current_term,
                   {{Fact::EntryIndex, index},
                    {Fact::Stored, quorum.agreeing},
                    majority_fact(node, quorum),
                    {Fact::EntryTerm, term}},
                   quorum.agreeing_nodes)) {
        if (gained_replica) out.emit(NodeEventKind::KeepsUncommitted, node.current_term, kNobody, index);
        return false;
    }
    // With this mistake, the leader gives up if its first uncommitted entry is of another term.
    if (errs(node, Mistake::CommitScanStops, node.log.term_at(node.commit_index + 1) != term, out)) {
        out.emit(NodeEventKind::KeepsUncommitted, node.current_term, kNobody, index);
        return false;
    }
    return true;
}

// Applies an entry although the session of its client shows that the request has been applied.
Applied apply_again(Node& node, const Entry& entry, Effects& out) {
    ClientSession& session = *std::ranges::find(node.machine.sessions, entry.client, &ClientSession::client);
    out.report(Rule::AppendRequestOnce, false,
               {{Fact::Client, entry.client}, {Fact::Request, entry.request}, {Fact::AppliedRequest, session.request}});
    const Applied applied = apply(node.machine, {entry.term, entry.command});
    if (session.request == entry.request) session.result = applied.result;
    return applied;
}

} // namespace

// Logs that share the memory of an entry also share all entries before it, so a binary search finds the last such
// entry.
std::size_t count_shared_entries(const Log& log, const AppendEntries& request) {
    const Index previous = request.prev_log_index;
    if (log.last_index() <= previous) return 0;
    const auto shares_first = [&](std::size_t count) {
        return &request.entries.entries()[count - 1] == &log.at(previous + count);
    };
    std::size_t at_least = 0;
    std::size_t at_most = std::min<std::size_t>(request.entries.size(), log.last_index() - previous);
    if (at_most == 0 || shares_first(at_most)) return at_most;
    while (at_least < at_most) {
        const std::size_t middle = at_most - (at_most - at_least) / 2;
        if (shares_first(middle)) {
            at_least = middle;
        } else {
            at_most = middle - 1;
        }
    }
    return at_least;
}

NodeSet nodes_storing(const Node& leader, Index index) {
    NodeSet nodes;
    for (NodeId node = 0; node < kMaxNodes; ++node) { // the compiler unrolls a loop of a fixed length
        if (leader.match_index[node] >= index) nodes.insert(node);
    }
    return nodes.intersection_with(NodeSet::first(leader.options.nodes));
}

bool commits_by_counting(const Node& leader, Index index) {
    return leader.log.term_at(index) == leader.current_term ||
           leader.options.disabled_rules.contains(Rule::CommitOnlyCurrentTerm);
}

void send_append_entries(Node& node, NodeId to, Effects& out) {
    const Index prev = std::min(node.next_index[to] - 1, node.log.last_index());
    if (prev < node.snapshot.last_index()) [[unlikely]] {
        return send_snapshot(node, to, out);
    }
    const Index max_entries = node.options.max_entries;
    const Index last = max_entries == 0 ? node.log.last_index() : std::min(prev + max_entries, node.log.last_index());
    out.send(node.id, to, node.current_term,
             AppendEntries{.prev_log_index = prev,
                           .prev_log_term = node.log.term_at(prev),
                           .leader_commit = node.commit_index,
                           .entries = node.log.slice(prev + 1, last)});
}

void send_append_entries_to_all(Node& node, Effects& out) {
    for (NodeId peer = 0; peer < node.options.nodes; ++peer) {
        if (peer != node.id && replicates_to(node, peer)) send_append_entries(node, peer, out);
    }
}

bool accept_leader(Node& node, const Message& message, Effects& out) {
    if (out.judge(Rule::FollowLeaderOfThisTerm, node.role == Role::Candidate,
                  {{Fact::Leader, message.from}, {Fact::MessageTerm, message.term}})) {
        become_follower(node, message.from, out);
    }
    // Two leaders of the same term ignore each other. This is only possible with disabled rules.
    if (node.role == Role::Leader) [[unlikely]] {
        out.refuse();
        return false;
    }
    if (is_pre_candidate(node)) [[unlikely]] { // it stops asking for pre-votes
        out.report(Rule::FollowLeaderOfThisTerm, true,
                   {{Fact::Leader, message.from}, {Fact::MessageTerm, message.term}});
    }
    node.leader = message.from;
    node.pre_votes = {};
    if (errs(node, Mistake::AppendEntriesClearsVote, node.voted_for != kNobody, out)) {
        out.report(Rule::VoteOncePerTerm, false,
                   {{Fact::VotedFor, node.voted_for}, {Fact::CurrentTerm, node.current_term}});
        out.emit(NodeEventKind::ErasesVote, node.current_term, std::exchange(node.voted_for, kNobody));
        out.persist = true;
    }
    out.arm(Timer::Election);
    return true;
}

void handle(Node& node, const Message& message, const AppendEntries& request, Effects& out) {
    if (!out.judge(Rule::AppendOnlyFromCurrentTerm, message.term >= node.current_term,
                   {{Fact::MessageTerm, message.term}, {Fact::CurrentTerm, node.current_term}})) {
        return reject(node, message, request, {}, out);
    }
    if (!accept_leader(node, message, out)) return;

    if (!previous_matches(node, request, out))
        return reject(node, message, request, mismatch_reply(node, request), out);
    // With CommitsOwnLastEntry, the node limits the leader's commit index by the end of its own log instead of the last
    // new entry. It can then commit entries after prev_log_index, which it has not compared with the leader's.
    const Index mistaken_commit = std::min(request.leader_commit, node.log.last_index());
    const bool commits_unchecked_entries = mistaken_commit > std::max(node.commit_index, request.prev_log_index);
    if (errs(node, Mistake::CommitsOwnLastEntry, commits_unchecked_entries, out))
        follow_commit(node, request, mistaken_commit, out);
    merge_entries(node, message, request, out);
    const Index last_new = std::min(request.prev_log_index + request.entries.size(), node.log.last_index());
    follow_commit(node, request, last_new, out);
    send_reply(node, message.from, {.success = true, .prev_log_index = request.prev_log_index, .match_index = last_new},
               out);
}

bool accept_reply(Node& node, const Message& message, Effects& out) {
    if (!out.judge(Rule::CountOnlyCurrentReplies, node.role == Role::Leader && message.term == node.current_term,
                   {{Fact::MessageTerm, message.term}, {Fact::CurrentTerm, node.current_term}}) &&
        !errs(node, Mistake::ReplyTermIgnored, Rule::CountOnlyCurrentReplies, node.role == Role::Leader, out)) {
        out.emit(NodeEventKind::IgnoresStaleReply, node.current_term, message.from);
        return false;
    }
    node.silence.awaited.remove(message.from);
    node.silence.silent.remove(message.from);
    if (!node.options.extensions.empty()) [[unlikely]] {
        if (node.options.extensions.contains(Rule::CheckQuorum)) node.recently_active.insert(message.from);
        record_read_round(node, message);
    }
    return node.role == Role::Leader; // even if the rule is disabled, only a leader tracks progress
}

bool record_acknowledgment(Node& node, NodeId from, Index stored, Effects& out) {
    if (!out.judge(Rule::MatchWhatIsAcknowledged, stored > node.match_index[from], {{Fact::MatchIndex, stored}}))
        return false;
    set_match_index(node, from, stored, out);
    return true;
}

void handle(Node& node, const Message& message, const AppendEntriesReply& reply, Effects& out) {
    if (!accept_reply(node, message, out)) return;
    Index& next = node.next_index[message.from];
    const Index match = node.match_index[message.from];

    // Only the reply to the latest probe counts: a late or duplicated one must not move next_index again.
    const bool rejects_latest_probe =
        !reply.success && reply.prev_log_index + 1 == next && reply.prev_log_index > match;
    if (out.judge(Rule::BackUpOnMismatch, rejects_latest_probe,
                  {{Fact::PrevIndex, reply.prev_log_index}, {Fact::LastIndex, reply.last_log_index}})) {
        next = std::max(match + 1, next_to_try(node, reply));
        out.emit(NodeEventKind::BacksUp, node.current_term, message.from, next);
        return send_append_entries(node, message.from, out);
    }
    if (const Index last = node.log.last_index();
        errs(node, Mistake::MatchIndexFromOwnLog, reply.success && std::max(match, reply.match_index) < last, out)) {
        out.report(Rule::MatchWhatIsAcknowledged, true, {{Fact::MatchIndex, reply.match_index}});
        return set_match_index(node, message.from, last, out);
    }
    if (!record_acknowledgment(node, message.from, reply.success ? reply.match_index : 0, out)) return;

    // Entries that did not fit into one message are sent once the follower acknowledges the previous batch.
    const bool bounded = node.options.max_entries != 0;
    if (bounded && should_send_remaining_entries(node, message.from)) send_append_entries(node, message.from, out);
}

void report_send_while_writing(const Node& node, Effects& out) {
    if (node.role != Role::Leader) return;
    Index sent = 0;
    for (const Message& message : out.messages) {
        const auto* request = std::get_if<AppendEntries>(&message.body);
        if (request == nullptr || request->entries.empty()) continue;
        sent = std::max(sent, request->prev_log_index + request->entries.size());
    }
    const Index stored = node.match_index[node.id];
    if (sent == 0 || !out.judge(Rule::SendWhileWriting, sent > stored, {{Fact::MatchIndex, stored}})) return;
    out.emit(NodeEventKind::SendsWhileWriting, node.current_term, kNobody, sent);
}

void count_own_log(Node& node, Index stored, Effects& out) {
    Index& own_match = node.match_index[node.id];
    if (stored <= own_match) return;
    const Index first = std::exchange(own_match, stored) + 1;
    advance_commit_index(node, first, stored, out);
}

// Figure 2: if there is an N > commitIndex that a majority stores, and log[N].term == currentTerm, commit up to N.
void advance_commit_index(Node& node, Index first, Index last, Effects& out) {
    if (last <= node.commit_index) return;
    const std::optional<Index> n = index_with_majority(node, first, last, out);
    if (!n) return;
    const bool gained_replica = first <= *n && *n <= last;
    if (!is_of_current_term(node, *n, gained_replica, out)) return;
    out.emit_entries(NodeEventKind::Commits, node.current_term, kNobody, node.commit_index + 1, *n);
    node.commit_index = *n;
    apply_committed(node, out);
}

void apply_committed(Node& node, Effects& out) {
    assert(node.commit_index <= node.log.last_index());
    while (out.judge(Rule::ApplyWhatIsCommitted, node.commit_index > node.last_applied,
                     {{Fact::CommitIndex, node.commit_index}, {Fact::LastApplied, node.last_applied}})) {
        const Index index = ++node.last_applied;
        const Entry& entry = node.log.at(index);
        Applied applied = apply(node.machine, entry);
        if (errs(node, Mistake::AppliesRetryAgain, !applied.took_effect, out)) applied = apply_again(node, entry, out);
        out.emit_entry(applied.took_effect ? NodeEventKind::Applies : NodeEventKind::AppliesWithoutEffect,
                       node.current_term, index, entry, applied.result);
        answer_applied(node, entry, applied.result, out);
    }
    const Index snapshot_interval = node.options.snapshot_every;
    if (snapshot_interval != 0 && node.last_applied - node.snapshot.last_index() >= snapshot_interval)
        take_snapshot(node, out);
}

} // namespace raft::inline abi
