// The reasons that events give for entries, commits, snapshots, clients and members are true.
#include <algorithm>
#include <stdexcept>
#include <string_view>

#include "raft/sim/capabilities.h"
#include "raft/sim/lease.h"
#include "tests/app/statements/flaw_effects.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using raft::AppendEntries;
using raft::Index;
using Majority = StepClaim::Majority;

bool names_previous_entry(const StepClaim& claim) {
    const auto& request = claim.request<AppendEntries>();
    return claim.is("prev_index", request.prev_log_index) && claim.is("prev_term", request.prev_log_term);
}

bool previous_entry_matches(const StepClaim& claim) {
    return claim.had_entry(claim.request<AppendEntries>().prev_log_index, claim.request<AppendEntries>().prev_log_term);
}

// Returns the term of the entry that was sent for this index, or 0.
raft::Term sent_term(const StepClaim& claim, Index index) {
    const auto& request = claim.request<AppendEntries>();
    const Index offset = index - request.prev_log_index - 1;
    return index > request.prev_log_index && offset < request.entries.size() ? request.entries.entries()[offset].term
                                                                             : 0;
}

// A text about copies may leave the entry to the title.
Index counted_entry(const StepClaim& claim) {
    return claim.said.has("index") ? claim.number("index") : claim.event.index;
}

// Unless a flaw prevents it, a counted copy is on the disk of each node that is still in the leader's term.
bool counts_copies(const StepClaim& claim, Majority majority) {
    const Index index = counted_entry(claim);
    const raft::NodeSet counted = claim.copies_counted(index);
    for (const sim::Server& server : claim.step.world.servers) {
        const bool must_have_it = !may_count_missing_copy(claim.after.options) && counted.contains(server.node.id) &&
                                  server.disk.current_term == claim.after.current_term;
        if (must_have_it && term_at(server.disk.log, index) != term_at(claim.after.log, index)) return false;
    }
    return claim.is_tally("stored", counted, majority) &&
           (!claim.said.has("who_stores") || claim.said.nodes("who_stores") == counted);
}

bool is_of_own_term(const StepClaim& claim, bool own) {
    const raft::Term term = term_at(claim.after.log, counted_entry(claim));
    return claim.is("entry_term", term) && (own ? term == claim.after.current_term : term < claim.after.current_term);
}

const raft::ClientSession* session_of_named_request(const StepClaim& claim) {
    return find_session(claim.before.machine, claim.request<raft::ClientRequest>().client);
}

bool names_request(const StepClaim& claim) {
    const auto& request = claim.request<raft::ClientRequest>();
    return claim.is("client", request.client) && claim.is("request", request.request) &&
           claim.is("current_term", claim.after.current_term);
}

// Returns whether the node applies the named request after an entry with the client's request in the fact `earlier`.
bool repeats_earlier_entry(const StepClaim& claim, std::string_view earlier) {
    const auto holds = [&](Index index, std::string_view request) {
        return claim.is("client", claim.after.log.at(index).client) &&
               claim.is(request, claim.after.log.at(index).request);
    };
    for (Index index = 1; index < claim.event.index; ++index) {
        if (holds(index, earlier)) return holds(claim.event.index, "request");
    }
    return false;
}

bool waits_in_own_term(const StepClaim& claim, Index index) {
    const auto& request = claim.request<raft::ClientRequest>();
    return term_at(claim.before.log, index) == claim.after.current_term &&
           claim.before.log.at(index).client == request.client && claim.before.log.at(index).request == request.request;
}

bool has_committed_in_term(const raft::Node& node) {
    return term_at(node.log, node.commit_index) == node.current_term;
}

// Returns the leader and the nodes that have answered a message that it sent after the read of the event arrived.
raft::NodeSet confirmations(const StepClaim& claim) {
    raft::NodeSet confirmed{claim.step.node};
    raft::Round first_round = 0;
    for (const auto& step : claim.context.moment.past().steps) {
        if (step->node == claim.step.node && step->message && step->before.current_term == claim.after.current_term) {
            const raft::Message& message = *step->message;
            const auto* read = std::get_if<raft::ClientRequest>(&message.body);
            const bool is_this_read = read != nullptr && read->client == claim.event.entry.client &&
                                      read->request == claim.event.entry.request;
            const auto is_waiting = [&](const raft::WaitingRead& waiting) {
                return waiting.client == read->client && waiting.request >= read->request;
            };
            if (is_this_read && std::ranges::none_of(step->before.reads.waiting, is_waiting)) {
                first_round = step->before.reads.round + 1;
                confirmed = {claim.step.node};
            }
            const bool confirms = raft::is_replication_reply(message.body) && first_round != 0 &&
                                  step->after().reads.confirmed[message.from] >= first_round;
            if (confirms) confirmed.insert(message.from);
        }
        if (step.get() == &claim.step) break;
    }
    return confirmed;
}

// Returns the configuration in the named entry, which must be the newest one before the entry that the event appends.
raft::Configuration last_change(const StepClaim& claim) {
    const Index until =
        claim.event.kind == raft::NodeEventKind::AppendsRequest ? claim.event.index - 1 : claim.after.log.last_index();
    if (claim.after.log.last_configuration_index(0, until) != claim.number("index"))
        throw std::logic_error("that is not the last change");
    return raft::configuration_of(claim.after.log.at(claim.number("index")).command);
}

bool is_named_entry_committed(const StepClaim& claim) {
    return claim.number("index") <= claim.after.commit_index;
}

void add_follower_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.append_only_if_previous_matches.held", "why.append_missing.held"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && claim.request<AppendEntries>().prev_log_index > 0 &&
                        previous_entry_matches(claim);
             }},
            {{"why.append_only_if_previous_matches.held.start", "why.append_missing.held.start"},
             [](const StepClaim& claim) { return claim.request<AppendEntries>().prev_log_index == 0; }},
            {{"why.append_missing.held.unmatched"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && !previous_entry_matches(claim) && !claim.had_all_sent_entries();
             }},
            {{"why.append_missing.failed"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && previous_entry_matches(claim) && claim.had_all_sent_entries();
             }},
            {{"why.append_missing.failed.start", "why.remove_conflicts.failed"},
             [](const StepClaim& claim) { return claim.had_all_sent_entries(); }},
            {{"why.append_missing.failed.unmatched"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && !previous_entry_matches(claim) && claim.had_all_sent_entries();
             }},
            {{"why.append_only_if_previous_matches.failed"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && claim.is("last_index", claim.before.log.last_index()) &&
                        claim.before.log.last_index() > 0 && claim.before.log.last_index() < claim.number("prev_index");
             }},
            {{"why.append_only_if_previous_matches.failed.empty"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && claim.before.log.last_index() == 0 &&
                        claim.number("prev_index") > 0;
             }},
            {{"why.append_only_if_previous_matches.failed.other_term"},
             [](const StepClaim& claim) {
                 return names_previous_entry(claim) && !previous_entry_matches(claim) &&
                        claim.is("found_term", term_at(claim.before.log, claim.number("prev_index")));
             }},
            {{"why.met.append_only_if_previous_matches"}, previous_entry_matches},
            {{"why.remove_conflicts.held"},
             [](const StepClaim& claim) {
                 const raft::Term found = term_at(claim.before.log, claim.number("index"));
                 const raft::Term sent = sent_term(claim, claim.number("index"));
                 return claim.is("found_term", found) && claim.is("entry_term", sent) && found != 0 && sent != 0 &&
                        found != sent;
             }},
            {{"why.commit_what_leader_committed.held", "why.commit_what_leader_committed.held.ignored"},
             [](const StepClaim& claim) {
                 return claim.is("leader_commit", claim.request<AppendEntries>().leader_commit) &&
                        claim.had_commit_index(claim.number("commit_index")) &&
                        claim.request<AppendEntries>().leader_commit > claim.before.commit_index;
             }},
            {{"why.commit_what_leader_committed.failed"},
             [](const StepClaim& claim) {
                 return claim.is("leader_commit", claim.request<AppendEntries>().leader_commit) &&
                        claim.is("commit_index", claim.before.commit_index) &&
                        claim.request<AppendEntries>().leader_commit <= claim.before.commit_index;
             }},
        });
}

void add_commit_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.back_up_on_mismatch.held", "why.back_up_on_mismatch.held.empty"},
             [](const StepClaim& claim) {
                 const auto& reply = claim.request<raft::AppendEntriesReply>();
                 return !reply.success && claim.is("prev_index", reply.prev_log_index) &&
                        reply.last_log_index == (claim.said.has("last_index") ? claim.number("last_index") : 0);
             }},
            {{"why.back_up_on_mismatch.failed"},
             [](const StepClaim& claim) {
                 return claim.is("prev_index", claim.request<raft::AppendEntriesReply>().prev_log_index) &&
                        claim.after.next_index[claim.message().from] >= claim.before.next_index[claim.message().from];
             }},
            {{"why.match_what_is_acknowledged.held"},
             [](const StepClaim& claim) {
                 return raft::acknowledged_by(claim.message().body) == claim.number("match_index");
             }},
            {{"why.match_what_is_acknowledged.failed"},
             [](const StepClaim& claim) {
                 return claim.number("match_index") <= claim.before.match_index[claim.message().from] &&
                        claim.after.match_index == claim.before.match_index;
             }},
            {{"why.send_while_writing.held"},
             [](const StepClaim& claim) {
                 return claim.after.match_index[claim.step.node] <= claim.server().disk.log.last_index();
             }},
            {{"why.send_while_writing.failed"},
             [](const StepClaim& claim) {
                 return !claim.sends<AppendEntries>([&](const AppendEntries& sent) {
                     return sent.prev_log_index + sent.entries.size() > claim.server().disk.log.last_index();
                 });
             }},
            {{"why.commit_only_on_majority.held", "why.commit_only_on_majority.held.one",
              "why.commit_only_on_majority.held.members"},
             [](const StepClaim& claim) { return counts_copies(claim, Majority::Reached); }},
            {{"why.commit_only_on_majority.failed", "why.commit_only_on_majority.failed.ignored",
              "why.commit_only_on_majority.failed.members"},
             [](const StepClaim& claim) { return counts_copies(claim, Majority::Missed); }},
            {{"why.commit_only_on_majority.failed.none"},
             [](const StepClaim& claim) {
                 return counts_copies(claim, Majority::Missed) && claim.copies_counted(claim.event.index).empty();
             }},
            {{"why.commit_only_current_term.held", "why.commit_only_current_term.held.one",
              "why.commit_only_current_term.held.members"},
             [](const StepClaim& claim) {
                 return counts_copies(claim, Majority::Either) && is_of_own_term(claim, true);
             }},
            {{"why.commit_only_current_term.failed", "why.commit_only_current_term.failed.one",
              "why.commit_only_current_term.failed.members"},
             [](const StepClaim& claim) {
                 return counts_copies(claim, Majority::Either) && is_of_own_term(claim, false);
             }},
            {{"why.commit_only_current_term.held.none"},
             [](const StepClaim& claim) {
                 return claim.copies_counted(claim.number("index")).empty() && is_of_own_term(claim, true);
             }},
            {{"why.commit_only_current_term.failed.none"},
             [](const StepClaim& claim) {
                 return claim.copies_counted(claim.number("index")).empty() && is_of_own_term(claim, false);
             }},
            {{"why.obstacle.commit_only_current_term"},
             [](const StepClaim& claim) {
                 return is_of_own_term(claim, false) && !claim.is_disabled(raft::Rule::CommitOnlyCurrentTerm);
             }},
            {{"why.other_majority"},
             [](const StepClaim& claim) {
                 const bool is_about_votes = claim.event.kind == raft::NodeEventKind::BecomesLeader;
                 return claim.is_tally(
                     "", is_about_votes ? votes_counted(claim.step) : claim.copies_counted(claim.event.index),
                     Majority::Reached);
             }},
            {{"why.apply_what_is_committed.held", "why.apply_what_is_committed.held.none"},
             [](const StepClaim& claim) {
                 const Index applied = claim.said.has("last_applied") ? claim.number("last_applied") : 0;
                 const Index commit = claim.number("commit_index");
                 const Index applied_so_far = claim.event.kind == raft::NodeEventKind::IgnoresRule
                                                  ? claim.after.last_applied
                                                  : claim.event.index - 1;
                 return applied == applied_so_far && applied < commit && claim.before.commit_index <= commit &&
                        commit <= claim.after.commit_index;
             }},
            {{"why.apply_what_is_committed.failed"},
             [](const StepClaim& claim) { return claim.number("commit_index") <= claim.after.last_applied; }},
        });
}

void add_snapshot_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.take_snapshot.held"},
             [](const StepClaim& claim) {
                 return claim.number("last_applied") <= claim.after.last_applied &&
                        claim.before.snapshot.last_index() <= claim.number("snapshot_index") &&
                        claim.number("snapshot_index") > 0 &&
                        claim.number("snapshot_index") < claim.number("last_applied");
             }},
            {{"why.take_snapshot.held.first"},
             [](const StepClaim& claim) {
                 return claim.number("last_applied") <= claim.after.last_applied && !claim.before.snapshot;
             }},
            {{"why.send_snapshot.held"},
             [](const StepClaim& claim) {
                 return claim.is("next_index", claim.after.next_index[claim.event.peer]) &&
                        claim.number("next_index") <= claim.number("snapshot_index") &&
                        claim.is("snapshot_index", claim.after.snapshot.last_index());
             }},
            {{"why.install_only_whole.held"},
             [](const StepClaim& claim) {
                 return claim.is("parts", claim.request<raft::InstallSnapshot>().parts) &&
                        claim.before.incoming_snapshot.next_part == claim.request<raft::InstallSnapshot>().parts;
             }},
            {{"why.install_only_whole.failed"},
             [](const StepClaim& claim) {
                 return claim.is("parts", claim.request<raft::InstallSnapshot>().parts) &&
                        claim.is("parts_stored", claim.after.incoming_snapshot.next_part - 1) &&
                        claim.after.snapshot == claim.before.snapshot;
             }},
            {{"why.keep_log_behind_snapshot.held", "why.keep_log_behind_snapshot.failed"},
             [](const StepClaim& claim) {
                 const raft::Snapshot& snapshot = claim.request<raft::InstallSnapshot>().snapshot;
                 const bool has_it = term_at(claim.before.log, snapshot.last_index()) == snapshot.last_term() ||
                                     snapshot.last_index() <= claim.before.commit_index;
                 return claim.is("snapshot_index", snapshot.last_index()) &&
                        claim.is("entry_term", snapshot.last_term()) && has_it == claim.said.key.ends_with(".held");
             }},
        });
}

void add_client_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.append_only_as_leader.held"},
             [](const StepClaim& claim) { return claim.before.role == raft::Role::Leader; }},
            {{"why.append_only_as_leader.failed"},
             [](const StepClaim& claim) {
                 return claim.after.role != raft::Role::Leader && claim.names("leader", claim.after.leader) &&
                        claim.after.leader != raft::kNobody;
             }},
            {{"why.append_only_as_leader.failed.nobody"},
             [](const StepClaim& claim) {
                 // A leader that steps down refuses its reads before it looks at who sent the message.
                 const bool steps_down = claim.before.role == raft::Role::Leader;
                 return claim.after.role != raft::Role::Leader && (claim.after.leader == raft::kNobody || steps_down);
             }},
            {{"why.append_request_once.held"},
             [](const StepClaim& claim) {
                 for (Index index = 1; index <= claim.before.log.last_index(); ++index) {
                     if (waits_in_own_term(claim, index)) return false;
                 }
                 const raft::ClientSession* session = session_of_named_request(claim);
                 return names_request(claim) &&
                        (session == nullptr || session->request < claim.request<raft::ClientRequest>().request);
             }},
            {{"why.append_request_once.failed"},
             [](const StepClaim& claim) {
                 if (claim.event.kind == raft::NodeEventKind::Applies) return repeats_earlier_entry(claim, "request");
                 const raft::ClientSession* session = session_of_named_request(claim);
                 return names_request(claim) && session != nullptr && session->request == claim.number("request");
             }},
            {{"why.append_request_once.failed.passed"},
             [](const StepClaim& claim) {
                 if (claim.event.kind == raft::NodeEventKind::Applies)
                     return repeats_earlier_entry(claim, "applied_request");
                 const raft::ClientSession* session = session_of_named_request(claim);
                 return names_request(claim) && session != nullptr && claim.is("applied_request", session->request) &&
                        session->request > claim.number("request");
             }},
            {{"why.append_request_once.failed.waiting"},
             [](const StepClaim& claim) {
                 return names_request(claim) && waits_in_own_term(claim, claim.number("index"));
             }},
            {{"why.begin_term_with_no_op.held"},
             [](const StepClaim& claim) {
                 return claim.is("current_term", claim.after.current_term) &&
                        claim.before.log.last_term() != claim.after.current_term;
             }},
            {{"why.begin_term_with_no_op.failed"},
             [](const StepClaim& claim) {
                 return claim.is("current_term", claim.after.current_term) &&
                        claim.before.log.last_term() == claim.after.current_term;
             }},
            {{"why.read_by_asking.held", "why.read_by_asking.held.members"},
             [](const StepClaim& claim) {
                 return claim.is_tally("answered", confirmations(claim), Majority::Reached) &&
                        claim.number("index") <= claim.after.last_applied;
             }},
            {{"why.read_by_asking.failed", "why.read_by_asking.failed.members"},
             [](const StepClaim& claim) { return claim.is_tally("answered", confirmations(claim), Majority::Either); }},
            {{"why.read_by_asking.failed.term", "why.commit_before_change.failed"},
             [](const StepClaim& claim) {
                 return claim.is("current_term", claim.after.current_term) &&
                        (claim.before.role != raft::Role::Leader || !has_committed_in_term(claim.before));
             }},
            {{"why.read_by_lease.held"},
             [](const StepClaim& claim) {
                 return claim.step.world.now < sim::lease_expiry(claim.step.world, claim.step.node) &&
                        has_committed_in_term(claim.before);
             }},
            {{"why.read_by_lease.failed"},
             [](const StepClaim& claim) {
                 return !sim::has_lease(claim.step.world, claim.step.node) || claim.before.reads.lease_revoked ||
                        !has_committed_in_term(claim.before);
             }},
        });
}

void add_membership_reasons(Registry& registry) {
    add_step_statements(
        registry,
        {
            {{"why.commit_before_change.held"},
             [](const StepClaim& claim) {
                 return claim.is("current_term", claim.after.current_term) &&
                        claim.number("commit_index") <= claim.after.commit_index &&
                        term_at(claim.after.log, claim.number("commit_index")) == claim.after.current_term;
             }},
            {{"why.met.commit_before_change"},
             [](const StepClaim& claim) { return has_committed_in_term(claim.after); }},
            {{"why.change_one_at_a_time.held"},
             [](const StepClaim& claim) {
                 return !last_change(claim).members.empty() && is_named_entry_committed(claim);
             }},
            {{"why.change_one_at_a_time.held.first"},
             [](const StepClaim& claim) { return claim.before.configuration_index == 0; }},
            {{"why.change_one_at_a_time.failed"},
             [](const StepClaim& claim) {
                 return !last_change(claim).members.empty() && claim.number("index") > claim.before.commit_index;
             }},
            {{"why.end_joint_consensus.held"},
             [](const StepClaim& claim) { return last_change(claim).is_joint() && is_named_entry_committed(claim); }},
            {{"why.end_joint_consensus.failed"},
             [](const StepClaim& claim) {
                 return last_change(claim).is_joint() && claim.number("index") > claim.before.commit_index;
             }},
            {{"why.step_down_when_removed.held"},
             [](const StepClaim& claim) {
                 return !last_change(claim).contains(claim.step.node) && is_named_entry_committed(claim);
             }},
            {{"why.step_down_when_removed.failed"},
             [](const StepClaim& claim) {
                 return !last_change(claim).contains(claim.step.node) &&
                        claim.number("index") > claim.before.commit_index;
             }},
            {{"why.catch_up_before_voting.held"},
             [](const StepClaim& claim) {
                 return claim.copies_counted(claim.number("match_index")).contains(claim.said.node("server"));
             }},
            {{"why.catch_up_before_voting.failed"},
             [](const StepClaim& claim) {
                 return claim.copies_counted(claim.number("match_index")).contains(claim.said.node("server")) &&
                        claim.number("commit_index") <= claim.after.commit_index;
             }},
            {{"why.all_caught_up"},
             [](const StepClaim& claim) {
                 const raft::Configuration joint =
                     raft::configuration_of(claim.after.log.at(claim.event.index).command);
                 return joint.members.without(joint.old_members)
                     .without(claim.copies_counted(claim.number("index")))
                     .empty();
             }},
        });
}

// What may follow any reason.
void add_remarks(Registry& registry) {
    add_step_statements(
        registry, {
                      {{"why.not_on_disk"},
                       [](const StepClaim& claim) {
                           // The step may undo a change that is still being written.
                           const auto is_outdated = [&](const sim::DiskWrite& write) {
                               return write.node == claim.step.node && !raft::is_on_disk(claim.after, write.contents);
                           };
                           return !raft::is_on_disk(claim.after, claim.server().disk) ||
                                  std::ranges::any_of(claim.step.world.writes, is_outdated);
                       }},
                      {{"why.not_sent"},
                       [](const StepClaim& claim) { return claim.step.waits_for_disk && !claim.step.sent.empty(); }},
                      {{"why.not_told"},
                       [](const StepClaim& claim) { return !sim::Capabilities(claim.step.world).knows_all_events(); }},
                      {{"why.ignored"},
                       [](const StepClaim& claim) { return claim.is_disabled(rule_named(claim.said.phrase("name"))); }},
                      {{"why.mistake"},
                       [](const StepClaim& claim) {
                           return is_changed_by(claim.step, mistake_named(claim.said.phrase("name")));
                       }},
                  });
}

const Registration kLogReasons([](Registry& registry) {
    add_follower_reasons(registry);
    add_commit_reasons(registry);
    add_snapshot_reasons(registry);
    add_client_reasons(registry);
    add_membership_reasons(registry);
    add_remarks(registry);
    // The engine gives none of these as the reason of an event, but an imported trace may.
    registry.rare({"why.append_only_if_previous_matches.held", "why.append_only_if_previous_matches.held.start",
                   "why.apply_what_is_committed.failed", "why.back_up_on_mismatch.failed",
                   "why.begin_term_with_no_op.failed", "why.commit_before_change.held",
                   "why.commit_only_on_majority.held", "why.commit_only_on_majority.held.members",
                   "why.commit_what_leader_committed.failed", "why.end_joint_consensus.failed",
                   "why.match_what_is_acknowledged.failed", "why.not_told", "why.read_by_lease.failed",
                   "why.remove_conflicts.failed", "why.send_while_writing.failed",
                   "why.step_down_when_removed.failed"});
    // The usual runs are too few for these.
    registry.rare({"why.append_missing.held.unmatched", "why.append_request_once.failed",
                   "why.append_request_once.failed.passed", "why.commit_only_current_term.failed.none",
                   "why.commit_only_current_term.failed.one", "why.commit_only_current_term.held.none",
                   "why.commit_only_on_majority.failed.ignored", "why.commit_only_on_majority.failed.none",
                   "why.commit_only_on_majority.held.one"});
});

} // namespace
} // namespace app_tests::statements
