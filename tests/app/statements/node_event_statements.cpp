// The titles of node events: the node really did what the sentence says.
#include <algorithm>
#include <optional>
#include <stdexcept>
#include <string>

#include "tests/app/statements/flaw_effects.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using raft::AppendEntries;
using raft::ClientReply;
using raft::ClientRequest;
using raft::Index;
using raft::InstallSnapshot;
using raft::Role;
using raft::Rule;

template <class Reply>
bool answers_vote(const StepClaim& claim, bool granted) {
    return claim.names("peer", claim.message().from) &&
           claim.sends<Reply>([&](const Reply& reply) { return reply.vote_granted == granted; });
}

template <class Reply>
bool receives_vote_reply(const StepClaim& claim, bool granted) {
    return claim.received_from_peer<Reply>() && claim.request<Reply>().vote_granted == granted;
}

bool voted_for_peer_before(const StepClaim& claim) {
    const bool still_holds =
        claim.before.current_term == claim.after.current_term || makes(claim.before, raft::Mistake::VoteNotCleared);
    return claim.before.voted_for == claim.message().from && still_holds;
}

bool answers_client(const StepClaim& claim, raft::Outcome outcome, raft::NodeId leader) {
    return claim.sends<ClientReply>(
        [&](const ClientReply& reply) { return reply.outcome == outcome && reply.leader == leader; });
}

// A text about one entry has no {first}.
Index first_entry(const StepClaim& claim) {
    return claim.number(claim.said.has("first") ? "first" : "index");
}

bool number_of_entries_fits(const StepClaim& claim) {
    return !claim.said.has("first") || claim.number("first") < claim.number("index");
}

const raft::Entry& named_entry(const StepClaim& claim) {
    const Index index = claim.number("index");
    if (index == 0 || index > claim.after.log.last_index()) throw std::out_of_range("the log has no such entry");
    return claim.after.log.at(index);
}

bool appends_own_entry(const StepClaim& claim) {
    return claim.before.log.last_index() < claim.number("index") &&
           named_entry(claim).term == claim.after.current_term && claim.names(named_entry(claim).command);
}

// Raft's promise for a committed entry: unless a flaw prevents it, the disks of a majority store it.
bool is_committed_now(const StepClaim& claim) {
    const Index index = claim.number("index");
    if (index <= claim.before.commit_index || index > claim.after.commit_index) return false;
    if (may_replace_committed(claim.after.options)) return true;
    raft::NodeSet holders;
    for (const sim::Server& server : claim.step.world.servers) {
        if (term_at(server.disk.log, index) == named_entry(claim).term) holders.insert(server.node.id);
    }
    // A follower may not know yet which members have decided.
    return claim.leads() ? claim.is_tally("", holders, StepClaim::Majority::Reached)
                         : index <= claim.step.world.committed.index && !holders.empty();
}

// A node that commits too early applies an entry before the same step replaces it.
const raft::Entry& applied_entry(const StepClaim& claim, Index index) {
    const bool is_early =
        makes(claim.before, raft::Mistake::CommitsOwnLastEntry) && index <= claim.before.log.last_index();
    return (is_early ? claim.before : claim.after).log.at(index);
}

raft::Applied apply_entry(const StepClaim& claim, raft::StateMachine& machine, Index index) {
    raft::Entry entry = applied_entry(claim, index);
    const raft::Applied applied = raft::apply(machine, entry);
    if (applied.took_effect || !makes(claim.before, raft::Mistake::AppliesRetryAgain)) return applied;
    entry.client = 0; // no session then recognizes it
    return raft::apply(machine, entry);
}

// Returns the state machine before the named entry, if the node applies that entry in this step.
std::optional<raft::StateMachine> machine_before_entry(const StepClaim& claim) {
    const Index index = claim.number("index");
    if (index <= claim.before.last_applied || index > claim.after.last_applied ||
        !claim.names(applied_entry(claim, index).command))
        return std::nullopt;
    raft::StateMachine machine = claim.before.machine;
    for (Index earlier = claim.before.last_applied + 1; earlier < index; ++earlier)
        apply_entry(claim, machine, earlier);
    return machine;
}

bool sends_to_followers(const StepClaim& claim) {
    return claim.sends<AppendEntries>() || claim.sends<InstallSnapshot>();
}

bool is_heartbeat_due(const StepClaim& claim) {
    return claim.step.timer_fired && claim.before.role == Role::Leader;
}

void add_election_events(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"event.starts_election"},
             [](const StepClaim& claim) { return claim.before.role != Role::Leader && claim.starts_election(); }},
            {{"event.grants_vote"},
             [](const StepClaim& claim) {
                 return answers_vote<raft::RequestVoteReply>(claim, true) &&
                        claim.names("peer", claim.after.voted_for) && !voted_for_peer_before(claim);
             }},
            {{"event.grants_vote_again"},
             [](const StepClaim& claim) {
                 return answers_vote<raft::RequestVoteReply>(claim, true) && voted_for_peer_before(claim);
             }},
            {{"event.refuses_vote"},
             [](const StepClaim& claim) { return answers_vote<raft::RequestVoteReply>(claim, false); }},
            {{"event.counts_vote"},
             [](const StepClaim& claim) {
                 return receives_vote_reply<raft::RequestVoteReply>(claim, true) &&
                        !claim.before.votes_granted.contains(claim.message().from);
             }},
            {{"event.counts_vote_again"},
             [](const StepClaim& claim) {
                 return receives_vote_reply<raft::RequestVoteReply>(claim, true) &&
                        claim.before.votes_granted.contains(claim.message().from);
             }},
            {{"event.counts_refusal"},
             [](const StepClaim& claim) { return receives_vote_reply<raft::RequestVoteReply>(claim, false); }},
            {{"event.asks_for_pre_votes"}, [](const StepClaim& claim) { return claim.sends<raft::RequestPreVote>(); }},
            {{"event.grants_pre_vote"},
             [](const StepClaim& claim) { return answers_vote<raft::RequestPreVoteReply>(claim, true); }},
            {{"event.refuses_pre_vote"},
             [](const StepClaim& claim) { return answers_vote<raft::RequestPreVoteReply>(claim, false); }},
            {{"event.counts_pre_vote"},
             [](const StepClaim& claim) { return receives_vote_reply<raft::RequestPreVoteReply>(claim, true); }},
            {{"event.counts_pre_refusal"},
             [](const StepClaim& claim) { return receives_vote_reply<raft::RequestPreVoteReply>(claim, false); }},
            {{"event.disregards_candidate"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<raft::RequestVote>() && claim.after == claim.before &&
                        claim.step.sent.empty();
             }},
            {{"event.becomes_leader"},
             [](const StepClaim& claim) {
                 return claim.before.role != Role::Leader && claim.after.leader == claim.step.node &&
                        claim.is("term", claim.after.current_term);
             }},
            {{"event.adopts_term"},
             [](const StepClaim& claim) {
                 return claim.before.current_term < claim.message().term &&
                        claim.after.current_term == claim.message().term && claim.is("term", claim.after.current_term);
             }},
            {{"event.steps_down"},
             [](const StepClaim& claim) {
                 return claim.before.role != Role::Follower && claim.after.role == Role::Follower;
             }},
            {{"event.ignores_late_vote"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<raft::RequestVoteReply>() && claim.after.role != Role::Candidate &&
                        claim.after == claim.before;
             }},
            {{"event.ignores_stale_reply"},
             [](const StepClaim& claim) {
                 const bool refuses_term =
                     claim.received<raft::RequestVoteReply>() &&
                     claim.request<raft::RequestVoteReply>().refused_by == Rule::VoteOnlyInCurrentTerm;
                 const bool is_stale = claim.message().term != claim.after.current_term || refuses_term ||
                                       (raft::is_replication_reply(claim.message().body) && !claim.leads());
                 return claim.names("peer", claim.message().from) && is_stale &&
                        claim.after.match_index == claim.before.match_index &&
                        claim.after.votes_granted == claim.before.votes_granted;
             }},
            {{"event.erases_vote"},
             [](const StepClaim& claim) {
                 return claim.names("peer", claim.before.voted_for) && claim.after.voted_for == raft::kNobody &&
                        claim.is("term", claim.after.current_term);
             }},
        });
}

void add_replication_events(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"event.sends_heartbeat"},
             [](const StepClaim& claim) { return is_heartbeat_due(claim) && claim.sends<AppendEntries>(); }},
            {{"event.sends_heartbeat_later"},
             [](const StepClaim& claim) {
                 return is_heartbeat_due(claim) && sends_to_followers(claim) && claim.step.waits_for_disk;
             }},
            {{"event.sends_heartbeat_or_snapshot"},
             [](const StepClaim& claim) { return is_heartbeat_due(claim) && claim.sends<InstallSnapshot>(); }},
            {{"event.sends_heartbeat_alone"},
             [](const StepClaim& claim) { return is_heartbeat_due(claim) && claim.step.world.node_count() == 1; }},
            {{"event.sends_heartbeat_to_nobody"},
             [](const StepClaim& claim) {
                 return is_heartbeat_due(claim) && !sends_to_followers(claim) &&
                        claim.after.configuration.members.without({claim.step.node}).empty();
             }},
            {{"event.sends_while_writing"},
             [](const StepClaim& claim) {
                 const auto ends_there = [&](const AppendEntries& sent) {
                     return sent.prev_log_index + sent.entries.size() == claim.number("index");
                 };
                 return claim.sends<AppendEntries>(ends_there) &&
                        term_at(claim.server().disk.log, claim.number("index")) != named_entry(claim).term;
             }},
            {{"event.accepts_heartbeat"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<AppendEntries>() && claim.request<AppendEntries>().entries.empty() &&
                        claim.sends<raft::AppendEntriesReply>([](const auto& reply) { return reply.success; });
             }},
            {{"event.has_the_entries"},
             [](const StepClaim& claim) {
                 const auto& request = claim.request<AppendEntries>();
                 return claim.received_from_peer<AppendEntries>() && !request.entries.empty() &&
                        claim.had_all_sent_entries() &&
                        claim.is("index", request.prev_log_index + request.entries.size());
             }},
            {{"event.appends_entries", "event.appends_several_entries"},
             [](const StepClaim& claim) {
                 const Index first = first_entry(claim);
                 return number_of_entries_fits(claim) && claim.after.log.last_index() == claim.number("index") &&
                        first_difference(claim.before.log, claim.after.log) == first &&
                        claim.number("index") - first < claim.request<AppendEntries>().entries.size() &&
                        claim.names(named_entry(claim).command);
             }},
            {{"event.leaves_entries_out", "event.leaves_several_entries_out"},
             [](const StepClaim& claim) {
                 const auto& request = claim.request<AppendEntries>();
                 const Index first = first_entry(claim);
                 return claim.received_from_peer<AppendEntries>() && number_of_entries_fits(claim) &&
                        first > request.prev_log_index &&
                        claim.is("index", request.prev_log_index + request.entries.size()) &&
                        !claim.had_all_sent_entries() && claim.after.log.last_index() <= claim.before.log.last_index();
             }},
            {{"event.rejects_entries"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<AppendEntries>() && claim.after.log == claim.before.log &&
                        claim.sends<raft::AppendEntriesReply>([](const auto& reply) { return !reply.success; });
             }},
            {{"event.removes_conflict", "event.truncates_log"},
             [](const StepClaim& claim) {
                 return claim.number("index") <= claim.before.log.last_index() &&
                        first_difference(claim.before.log, claim.after.log) == claim.number("index");
             }},
            {{"event.match_advances"},
             [](const StepClaim& claim) {
                 return claim.names("peer", claim.message().from) &&
                        claim.before.match_index[claim.message().from] < claim.number("index") &&
                        raft::acknowledged_by(claim.message().body) >= claim.number("index");
             }},
            {{"event.match_assumed"},
             [](const StepClaim& claim) {
                 return claim.names("peer", claim.message().from) &&
                        claim.copies_counted(claim.number("index")).contains(claim.message().from);
             }},
            {{"event.backs_up"},
             [](const StepClaim& claim) {
                 return claim.names("peer", claim.message().from) &&
                        claim.after.next_index[claim.message().from] == claim.number("index") &&
                        claim.before.next_index[claim.message().from] > claim.number("index");
             }},
            {{"event.keeps_uncommitted"},
             [](const StepClaim& claim) {
                 return claim.leads() && claim.before.commit_index < claim.number("index") &&
                        claim.number("index") <= claim.after.log.last_index();
             }},
            {{"event.commits"}, [](const StepClaim& claim) { return claim.leads() && is_committed_now(claim); }},
            {{"event.learns_commit", "event.learns_several_commits"},
             [](const StepClaim& claim) {
                 return number_of_entries_fits(claim) && claim.had_commit_index(first_entry(claim) - 1) &&
                        is_committed_now(claim);
             }},
            {{"event.applies", "event.applies_members", "event.applies_without_answer"},
             [](const StepClaim& claim) {
                 raft::StateMachine machine = machine_before_entry(claim).value();
                 const raft::Applied applied = apply_entry(claim, machine, claim.number("index"));
                 return applied.took_effect &&
                        (!claim.said.has("result") || claim.said.text("result") == std::to_string(applied.result));
             }},
            {{"event.applies_without_effect"},
             [](const StepClaim& claim) {
                 const raft::StateMachine machine = machine_before_entry(claim).value();
                 const raft::ClientSession* session = find_session(machine, named_entry(claim).client);
                 return session != nullptr && session->request >= named_entry(claim).request;
             }},
        });
}

void add_client_events(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"event.appends_request", "event.appends_untold_request"},
             [](const StepClaim& claim) { return appends_own_entry(claim); }},
            {{"event.recognises_retry"},
             [](const StepClaim& claim) {
                 const auto& request = claim.request<ClientRequest>();
                 const auto carries_it = [&](const raft::Entry& entry) {
                     return entry.client == request.client && entry.request == request.request;
                 };
                 const raft::ClientSession* session = find_session(claim.before.machine, request.client);
                 const raft::EntryRange entries = claim.before.log.entries();
                 return std::any_of(entries.begin(), entries.end(), carries_it) ||
                        (session != nullptr && session->request == request.request);
             }},
            {{"event.recognises_old_request"},
             [](const StepClaim& claim) {
                 const raft::ClientSession* session =
                     find_session(claim.before.machine, claim.request<ClientRequest>().client);
                 return session != nullptr && session->request > claim.request<ClientRequest>().request;
             }},
            {{"event.redirects_client"},
             [](const StepClaim& claim) {
                 return answers_client(claim, raft::Outcome::NotLeader, claim.said.node("peer"));
             }},
            {{"event.knows_no_leader"},
             [](const StepClaim& claim) { return answers_client(claim, raft::Outcome::NotLeader, raft::kNobody); }},
            {{"event.refuses_request"},
             [](const StepClaim& claim) {
                 return is_transferring(claim.before) &&
                        answers_client(claim, raft::Outcome::TransfersLeadership, raft::kNobody);
             }},
            // A leader that is a majority by itself waits only for its own no-op.
            {{"event.takes_read"},
             [](const StepClaim& claim) {
                 return claim.request<ClientRequest>().command.op == raft::Op::Get &&
                        claim.names(claim.request<ClientRequest>().command) &&
                        (std::ranges::count(claim.after.reads.waiting, claim.request<ClientRequest>().client,
                                            &raft::WaitingRead::client) == 1 ||
                         claim.after.commit_index > claim.before.commit_index);
             }},
            {{"event.answers_read"},
             [](const StepClaim& claim) {
                 return claim.names(raft::Command{}) && claim.sends<ClientReply>([&](const ClientReply& reply) {
                     return reply.outcome == raft::Outcome::Done &&
                            std::to_string(reply.result) == claim.said.text("result");
                 });
             }},
        });
}

void add_snapshot_events(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"event.takes_snapshot"},
             [](const StepClaim& claim) {
                 return claim.before.snapshot.last_index() < claim.number("index") &&
                        claim.number("index") <= claim.after.snapshot.last_index() &&
                        claim.number("index") <= claim.after.last_applied;
             }},
            {{"event.sends_snapshot"},
             [](const StepClaim& claim) {
                 return claim.sends<InstallSnapshot>([&](const InstallSnapshot& sent) {
                     return sent.parts == 1 && claim.is("index", sent.snapshot.last_index());
                 });
             }},
            {{"event.sends_snapshot_part"},
             [](const StepClaim& claim) {
                 return claim.sends<InstallSnapshot>([&](const InstallSnapshot& sent) {
                     return sent.parts > 1 && claim.is("index", sent.snapshot.last_index());
                 });
             }},
            {{"event.receives_part"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<InstallSnapshot>() && claim.request<InstallSnapshot>().parts > 1 &&
                        claim.is("index", claim.request<InstallSnapshot>().snapshot.last_index());
             }},
            {{"event.installs_snapshot"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<InstallSnapshot>() &&
                        claim.after.snapshot == claim.request<InstallSnapshot>().snapshot &&
                        claim.is("index", claim.after.log.last_index()) &&
                        claim.after.machine == claim.after.snapshot.machine();
             }},
            {{"event.needs_no_snapshot"},
             [](const StepClaim& claim) {
                 const raft::Log& covered = claim.request<InstallSnapshot>().snapshot.covered();
                 const bool has_it = first_difference(covered, claim.before.log) > covered.last_index() ||
                                     covered.last_index() <= claim.before.commit_index ||
                                     term_at(claim.before.log, covered.last_index()) == covered.last_term();
                 return claim.received_from_peer<InstallSnapshot>() && claim.after.log == claim.before.log && has_it;
             }},
            {{"event.refuses_snapshot"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<InstallSnapshot>() && claim.after == claim.before;
             }},
        });
}

void add_membership_and_transfer_events(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"event.appends_members"},
             [](const StepClaim& claim) {
                 return appends_own_entry(claim) && named_entry(claim).command.op == raft::Op::Members;
             }},
            {{"event.changes_members"},
             [](const StepClaim& claim) {
                 const Event& cause = claim.context.moment.past().event(claim.context.subject.event->cause);
                 return claim.names(raft::command_of(
                     {std::get<sim::ChangeMembers>(std::get<Applied>(cause.payload).input).members, {}}));
             }},
            {{"event.uses_members"},
             [](const StepClaim& claim) { return claim.names(raft::command_of(claim.after.configuration)); }},
            {{"event.falls_silent"}, [](const StepClaim& claim) { return claim.server().silent; }},
            {{"event.is_heard_again"}, [](const StepClaim& claim) { return claim.server().up; }},
            {{"event.hands_over"},
             [](const StepClaim& claim) {
                 return claim.leads() && claim.names("peer", claim.after.transfer.transferee);
             }},
            {{"event.tells_to_stand"}, [](const StepClaim& claim) { return claim.sends<raft::TimeoutNow>(); }},
            {{"event.ignores_timeout_now"},
             [](const StepClaim& claim) {
                 return claim.received_from_peer<raft::TimeoutNow>() &&
                        claim.after.current_term == claim.before.current_term && claim.after.role == claim.before.role;
             }},
            {{"event.leads_on"},
             [](const StepClaim& claim) {
                 return claim.names("peer", claim.before.transfer.transferee) && !is_transferring(claim.after) &&
                        claim.after.role == Role::Leader;
             }},
        });
}

void add_ignored_rule_events(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"event.ignores_rule"},
             [](const StepClaim& claim) {
                 return claim.after.options.broken_rules().contains(claim.event.reason.rule) &&
                        raft::info(claim.event.reason.rule).kind == raft::RuleKind::Guard;
             }},
            {{"event.ignores_rule.step_down_on_higher_term"},
             [](const StepClaim& claim) {
                 return claim.after.options.broken_rules().contains(Rule::StepDownOnHigherTerm) &&
                        claim.message().term > claim.after.current_term;
             }},
            {{"event.ignores_rule.apply_what_is_committed"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::ApplyWhatIsCommitted) &&
                        claim.after.commit_index > claim.after.last_applied;
             }},
            {{"event.ignores_rule.start_election_on_timeout"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::StartElectionOnTimeout) && claim.step.timer_fired && !claim.leads() &&
                        !claim.starts_election();
             }},
            {{"event.ignores_rule.heartbeat_when_due"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::HeartbeatWhenDue) && is_heartbeat_due(claim) &&
                        !sends_to_followers(claim);
             }},
            {{"event.ignores_rule.follow_leader_of_this_term"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::FollowLeaderOfThisTerm) && claim.after.role == Role::Candidate;
             }},
            {{"event.ignores_rule.remove_conflicts"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::RemoveConflicts) && !claim.had_all_sent_entries() &&
                        first_difference(claim.before.log, claim.after.log) > claim.before.log.last_index();
             }},
            {{"event.ignores_rule.commit_what_leader_committed"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::CommitWhatLeaderCommitted) &&
                        claim.request<AppendEntries>().leader_commit > claim.after.commit_index;
             }},
            {{"event.ignores_rule.match_what_is_acknowledged"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::MatchWhatIsAcknowledged) &&
                        raft::acknowledged_by(claim.message().body) > claim.after.match_index[claim.message().from];
             }},
            {{"event.ignores_rule.back_up_on_mismatch"},
             [](const StepClaim& claim) {
                 return claim.is_disabled(Rule::BackUpOnMismatch) &&
                        !claim.request<raft::AppendEntriesReply>().success &&
                        claim.after.next_index == claim.before.next_index;
             }},
        });
}

const Registration kNodeEvents([](Registry& registry) {
    add_election_events(registry);
    add_replication_events(registry);
    add_client_events(registry);
    add_snapshot_events(registry);
    add_membership_and_transfer_events(registry);
    add_ignored_rule_events(registry);
    // Only imported traces have these.
    registry.rare({"event.appends_untold_request", "event.uses_members", "event.falls_silent", "event.is_heard_again"});
    // The usual runs are too few for these.
    registry.rare({"event.ignores_rule.follow_leader_of_this_term", "event.ignores_rule.remove_conflicts",
                   "event.leaves_several_entries_out", "event.recognises_old_request"});
});

} // namespace
} // namespace app_tests::statements
