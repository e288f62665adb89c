// For each event text, a check of whether the node really did what the sentence says.
#include "raft/core/message.h"
#include "tests/app/text/sentence_parser.h"

namespace app_tests {
namespace {

using raft::Index;
using raft::Role;

bool votes_for(const SentenceContext& context, const Values& values) {
    return context.after().voted_for == values.node("peer") && context.received<raft::RequestVote>() != nullptr &&
           context.message->from == values.node("peer");
}

bool is_from_peer(const SentenceContext& context, const Values& values) {
    return context.message != nullptr && context.message->from == values.node("peer");
}

// Returns whether the log contains all entries of the request.
bool has_all_entries(const raft::Log& log, const raft::AppendEntries& request) {
    Index index = request.prev_log_index;
    for (const raft::Entry& entry : request.entries.entries()) {
        if (term_at(log, ++index) != entry.term) return false;
    }
    return true;
}

bool appends(const SentenceContext& context, Index first, Index last) {
    const auto* request = context.received<raft::AppendEntries>();
    if (request == nullptr || first > last || context.after().log.last_index() != last) return false;
    for (Index index = first; index <= last; ++index) {
        if (last - index >= request->entries.size()) return false;
        if (term_at(context.before.log, index) == term_at(context.after().log, index)) return false;
    }
    return true;
}

bool skips_entries(const SentenceContext& context, Index first, Index last) {
    const auto* request = context.received<raft::AppendEntries>();
    return request != nullptr && first <= last && last == request->prev_log_index + request->entries.size() &&
           context.after().log.last_index() < last && !has_all_entries(context.after().log, *request);
}

// Checks Raft's promise for a committed entry: unless a rule is disabled, a majority's disks hold it.
bool is_committed(const SentenceContext& context, Index index) {
    if (context.after().commit_index < index) return false;
    if (!context.all_rules_enabled()) return true;
    return disks_with(context.world, index, term_at(context.after().log, index)) >=
           raft::majority_of(context.world.node_count());
}

bool log_has_request(const raft::Log& log, Index index, const raft::ClientRequest& request) {
    return index <= log.last_index() && log.at(index).client == request.client &&
           log.at(index).request == request.request;
}

bool is_disabled(const SentenceContext& context, raft::Rule rule) {
    return context.world.config.options.disabled_rules.contains(rule);
}

} // namespace

const TextChecks& event_checks() {
    static const TextChecks kChecks{
        {"event.starts_election",
         [](const SentenceContext& context, const Values&) {
             return context.before.role != Role::Leader &&
                    context.after().current_term == context.before.current_term + 1 &&
                    context.after().voted_for == context.node;
         }},
        {"event.grants_vote",
         [](const SentenceContext& context, const Values& values) {
             const bool voted_before = context.before.voted_for == values.node("peer") &&
                                       context.before.current_term == context.after().current_term;
             return votes_for(context, values) && !voted_before;
         }},
        {"event.grants_vote_again",
         [](const SentenceContext& context, const Values& values) {
             return votes_for(context, values) && context.before.voted_for == values.node("peer") &&
                    context.before.current_term == context.after().current_term;
         }},
        {"event.refuses_vote",
         [](const SentenceContext& context, const Values& values) {
             return is_from_peer(context, values) && context.received<raft::RequestVote>() != nullptr &&
                    (context.after().voted_for != values.node("peer") ||
                     context.after().current_term != context.message->term);
         }},
        {"event.counts_vote",
         [](const SentenceContext& context, const Values& values) {
             return is_from_peer(context, values) && context.received<raft::RequestVoteReply>()->vote_granted &&
                    !context.before.votes_granted.contains(values.node("peer"));
         }},
        {"event.counts_refusal",
         [](const SentenceContext& context, const Values& values) {
             return is_from_peer(context, values) && !context.received<raft::RequestVoteReply>()->vote_granted &&
                    !context.before.votes_refused.contains(values.node("peer"));
         }},
        {"event.becomes_leader",
         [](const SentenceContext& context, const Values& values) {
             return context.after().role == Role::Leader && context.before.role != Role::Leader &&
                    context.after().current_term == values.number("term");
         }},
        {"event.adopts_term",
         [](const SentenceContext& context, const Values& values) {
             return context.before.current_term < values.number("term") &&
                    context.after().current_term == values.number("term");
         }},
        {"event.steps_down",
         [](const SentenceContext& context, const Values&) {
             return context.before.role != Role::Follower && context.after().role == Role::Follower;
         }},
        {"event.sends_heartbeat",
         [](const SentenceContext& context, const Values&) {
             return context.after().role == Role::Leader && context.world.node_count() > 1;
         }},
        {"event.sends_heartbeat_later",
         [](const SentenceContext& context, const Values&) {
             return context.after().role == Role::Leader && context.world.node_count() > 1 &&
                    std::ranges::count(context.world.writes, context.node, &sim::DiskWrite::node) > 0;
         }},
        {"event.sends_while_writing",
         [](const SentenceContext& context, const Values& values) {
             const Index index = values.number("index");
             return context.after().role == Role::Leader && index <= context.after().log.last_index() &&
                    context.world.servers[context.node].disk.log.last_index() < index;
         }},
        {"event.takes_snapshot",
         [](const SentenceContext& context, const Values& values) {
             const Index index = values.number("index");
             return context.before.snapshot.last_index() < index && context.after().snapshot.last_index() == index &&
                    context.after().last_applied == index;
         }},
        {"event.sends_heartbeat_or_snapshot",
         [](const SentenceContext& context, const Values&) {
             const raft::Node& leader = context.after();
             return leader.role == Role::Leader &&
                    std::ranges::any_of(context.world.servers, [&](const sim::Server& server) {
                        return server.node.id != leader.id &&
                               leader.next_index[server.node.id] <= leader.snapshot.last_index();
                    });
         }},
        {"event.sends_snapshot",
         [](const SentenceContext& context, const Values& values) {
             return context.after().role == Role::Leader && context.after().options.snapshot_parts == 1 &&
                    context.after().snapshot.last_index() == values.number("index") &&
                    context.after().next_index[values.node("peer")] <= values.number("index");
         }},
        {"event.sends_snapshot_part",
         [](const SentenceContext& context, const Values& values) {
             const auto& transfers = context.after().outgoing_snapshots; // it may be an earlier snapshot
             const auto transfer = std::ranges::find(transfers, values.node("peer"), &raft::SnapshotTransfer::peer);
             return transfer != transfers.end() && transfer->snapshot.last_index() == values.number("index") &&
                    context.after().next_index[values.node("peer")] <= values.number("index");
         }},
        {"event.receives_part",
         [](const SentenceContext& context, const Values& values) {
             const auto* request = context.received<raft::InstallSnapshot>();
             return request != nullptr && is_from_peer(context, values) && request->parts > 1 &&
                    request->snapshot.last_index() == values.number("index");
         }},
        {"event.installs_snapshot",
         [](const SentenceContext& context, const Values& values) {
             return is_from_peer(context, values) && context.after().snapshot.last_index() == values.number("index") &&
                    context.after().log.last_index() == values.number("index") &&
                    context.after().log != context.before.log;
         }},
        {"event.needs_no_snapshot",
         [](const SentenceContext& context, const Values& values) {
             const auto* request = context.received<raft::InstallSnapshot>();
             return request != nullptr && is_from_peer(context, values) && context.after().log == context.before.log &&
                    request->snapshot.last_index() <= context.after().log.last_index();
         }},
        {"event.refuses_snapshot",
         [](const SentenceContext& context, const Values& values) {
             return is_from_peer(context, values) && context.received<raft::InstallSnapshot>() != nullptr &&
                    context.message->term < context.after().current_term;
         }},
        {"event.sends_heartbeat_alone",
         [](const SentenceContext& context, const Values&) {
             return context.after().role == Role::Leader && context.world.node_count() == 1;
         }},
        {"event.appends_request",
         [](const SentenceContext& context, const Values& values) {
             return context.after().log.last_index() == values.number("index") &&
                    context.before.log.last_index() + 1 == values.number("index") &&
                    log_has_request(context.after().log, values.number("index"),
                                    *context.received<raft::ClientRequest>());
         }},
        {"event.recognises_retry",
         [](const SentenceContext& context, const Values&) {
             const auto* request = context.received<raft::ClientRequest>();
             if (request == nullptr || context.after().log != context.before.log) return false;
             const raft::ClientSession* session = find_session(context.after().machine, request->client);
             bool known = session != nullptr && session->request == request->request;
             for (Index index = 1; index <= context.after().log.last_index(); ++index)
                 known = known || log_has_request(context.after().log, index, *request);
             return known;
         }},
        {"event.recognises_old_request",
         [](const SentenceContext& context, const Values&) {
             const auto* request = context.received<raft::ClientRequest>();
             const raft::ClientSession* session = find_session(context.after().machine, request->client);
             return session != nullptr && session->request > request->request &&
                    context.after().log == context.before.log;
         }},
        {"event.redirects_client",
         [](const SentenceContext& context, const Values& values) {
             return context.received<raft::ClientRequest>() != nullptr &&
                    context.after().leader == values.node("peer") && context.after().log == context.before.log;
         }},
        {"event.knows_no_leader",
         [](const SentenceContext& context, const Values&) {
             return context.received<raft::ClientRequest>() != nullptr && context.after().leader == raft::kNobody &&
                    context.after().log == context.before.log;
         }},
        {"event.accepts_heartbeat",
         [](const SentenceContext& context, const Values& values) {
             const auto* request = context.received<raft::AppendEntries>();
             return is_from_peer(context, values) && request != nullptr && request->entries.empty() &&
                    context.after().leader == context.message->from;
         }},
        {"event.has_the_entries",
         [](const SentenceContext& context, const Values& values) {
             const auto* request = context.received<raft::AppendEntries>();
             return is_from_peer(context, values) && !request->entries.empty() &&
                    has_all_entries(context.before.log, *request) &&
                    request->prev_log_index + request->entries.size() == values.number("index");
         }},
        {"event.appends_entries",
         [](const SentenceContext& context, const Values& values) {
             return appends(context, values.number("index"), values.number("index"));
         }},
        {"event.appends_several_entries",
         [](const SentenceContext& context, const Values& values) {
             return values.number("first") < values.number("index") &&
                    appends(context, values.number("first"), values.number("index"));
         }},
        {"event.leaves_entries_out",
         [](const SentenceContext& context, const Values& values) {
             return skips_entries(context, values.number("index"), values.number("index"));
         }},
        {"event.leaves_several_entries_out",
         [](const SentenceContext& context, const Values& values) {
             return values.number("first") < values.number("index") &&
                    skips_entries(context, values.number("first"), values.number("index"));
         }},
        {"event.rejects_entries",
         [](const SentenceContext& context, const Values& values) {
             const auto* request = context.received<raft::AppendEntries>();
             return request != nullptr && is_from_peer(context, values) && context.after().log == context.before.log &&
                    (context.message->term < context.after().current_term ||
                     request->prev_log_term != term_at(context.after().log, request->prev_log_index));
         }},
        {"event.removes_conflict",
         [](const SentenceContext& context, const Values& values) {
             const Index index = values.number("index");
             const auto* request = context.received<raft::AppendEntries>();
             const Index offset = index - request->prev_log_index;
             return index <= context.before.log.last_index() && offset >= 1 && offset <= request->entries.size() &&
                    request->entries.entries()[offset - 1].term != term_at(context.before.log, index);
         }},
        {"event.match_advances",
         [](const SentenceContext& context, const Values& values) {
             const Index index = values.number("index");
             return is_from_peer(context, values) && context.before.match_index[values.node("peer")] < index &&
                    raft::acknowledged_by(context.message->body) >= index;
         }},
        {"event.backs_up",
         [](const SentenceContext& context, const Values& values) {
             const raft::NodeId peer = values.node("peer");
             return context.after().next_index[peer] == values.number("index") &&
                    context.before.next_index[peer] > values.number("index");
         }},
        {"event.keeps_uncommitted",
         [](const SentenceContext& context, const Values& values) {
             return context.after().role == Role::Leader && context.after().commit_index < values.number("index") &&
                    context.after().log.last_index() >= values.number("index");
         }},
        {"event.commits",
         [](const SentenceContext& context, const Values& values) {
             return context.before.commit_index < values.number("index") &&
                    is_committed(context, values.number("index"));
         }},
        {"event.learns_commit",
         [](const SentenceContext& context, const Values& values) {
             return context.before.commit_index + 1 == values.number("index") &&
                    is_committed(context, values.number("index"));
         }},
        {"event.learns_several_commits",
         [](const SentenceContext& context, const Values& values) {
             return context.before.commit_index + 1 == values.number("first") &&
                    values.number("first") < values.number("index") && is_committed(context, values.number("index"));
         }},
        {"event.applies",
         [](const SentenceContext& context, const Values& values) {
             return context.before.last_applied < values.number("index") &&
                    context.after().last_applied >= values.number("index");
         }},
        {"event.applies_without_effect",
         [](const SentenceContext& context, const Values& values) {
             const raft::Entry& entry = context.after().log.at(values.number("index"));
             for (Index index = 1; index < values.number("index"); ++index) {
                 const raft::Entry& other = context.after().log.at(index);
                 if (other.client == entry.client && other.request >= entry.request) return true;
             }
             return false;
         }},
        {"event.ignores_stale_reply",
         [](const SentenceContext& context, const Values& values) {
             const bool to_leader = context.received<raft::AppendEntriesReply>() != nullptr ||
                                    context.received<raft::InstallSnapshotReply>() != nullptr;
             return is_from_peer(context, values) &&
                    (context.message->term != context.after().current_term || answers_an_earlier_election(context) ||
                     (to_leader && context.after().role != Role::Leader));
         }},
        {"event.ignores_late_vote",
         [](const SentenceContext& context, const Values& values) {
             return is_from_peer(context, values) && context.received<raft::RequestVoteReply>() != nullptr &&
                    context.after().role != Role::Candidate && context.message->term == context.after().current_term;
         }},
        {"event.hands_over",
         [](const SentenceContext& context, const Values& values) {
             return context.before.role == Role::Leader && context.message == nullptr &&
                    context.after().transfer.transferee == values.node("peer");
         }},
        {"event.refuses_request",
         [](const SentenceContext& context, const Values&) {
             return context.received<raft::ClientRequest>() != nullptr && is_transferring(context.before) &&
                    context.after().log == context.before.log;
         }},
        {"event.tells_to_stand",
         [](const SentenceContext& context, const Values& values) {
             const raft::NodeId peer = values.node("peer");
             return context.after().transfer.transferee == peer && context.after().transfer.timeout_now_sent &&
                    !(context.before.transfer.transferee == peer && context.before.transfer.timeout_now_sent);
         }},
        {"event.ignores_timeout_now",
         [](const SentenceContext& context, const Values& values) {
             return context.received<raft::TimeoutNow>() != nullptr && is_from_peer(context, values) &&
                    context.after().current_term == context.before.current_term &&
                    context.after().role == context.before.role;
         }},
        {"event.leads_on",
         [](const SentenceContext& context, const Values& values) {
             return context.before.transfer.transferee == values.node("peer") && !is_transferring(context.after()) &&
                    context.after().role == Role::Leader;
         }},
        {"event.ignores_rule",
         [](const SentenceContext& context, const Values&) { return !context.all_rules_enabled(); }},
        {"event.ignores_rule.step_down_on_higher_term",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::StepDownOnHigherTerm) &&
                    context.message->term > context.after().current_term;
         }},
        {"event.ignores_rule.apply_what_is_committed",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::ApplyWhatIsCommitted) &&
                    context.after().commit_index > context.after().last_applied;
         }},
        {"event.ignores_rule.start_election_on_timeout",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::StartElectionOnTimeout) && context.message == nullptr &&
                    context.after().role != Role::Leader && context.before.current_term == context.after().current_term;
         }},
        {"event.ignores_rule.heartbeat_when_due",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::HeartbeatWhenDue) && context.message == nullptr &&
                    context.after().role == Role::Leader;
         }},
        {"event.ignores_rule.follow_leader_of_this_term",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::FollowLeaderOfThisTerm) && context.after().role == Role::Candidate;
         }},
        {"event.ignores_rule.remove_conflicts",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::RemoveConflicts) &&
                    !has_all_entries(context.after().log, *context.received<raft::AppendEntries>());
         }},
        {"event.ignores_rule.commit_what_leader_committed",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::CommitWhatLeaderCommitted) &&
                    context.received<raft::AppendEntries>()->leader_commit > context.after().commit_index;
         }},
        {"event.ignores_rule.match_what_is_acknowledged",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::MatchWhatIsAcknowledged) &&
                    context.received<raft::AppendEntriesReply>()->match_index >
                        context.after().match_index[context.message->from];
         }},
        {"event.ignores_rule.back_up_on_mismatch",
         [](const SentenceContext& context, const Values&) {
             return is_disabled(context, raft::Rule::BackUpOnMismatch) &&
                    !context.received<raft::AppendEntriesReply>()->success;
         }},
    };
    return kChecks;
}

} // namespace app_tests
