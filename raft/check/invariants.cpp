#include "raft/check/invariants.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "raft/check/trace_evidence.h"
#include "raft/core/foreign_command.h"
#include "raft/core/message.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/imported_trace.h"

namespace check::inline abi {
namespace {

using raft::Entry;
using raft::Index;
using raft::Log;
using raft::may_be_same;
using raft::Node;
using raft::Role;

Entry entry_or_none(const Log& log, Index index) {
    return index <= log.last_index() ? log.at(index) : Entry{};
}

// The number of leading entries that equal the committed ones. The first `known` are known to be equal.
Index committed_prefix_length(const Log& log, const CommittedLog& committed, Index known) {
    const Index common_length = std::min(log.last_index(), committed.size());
    // Leading entries whose contents an imported trace did not report count as equal.
    const Index unreported = std::min<Index>(common_length, log.uniform_prefix_length());
    known = std::max(known, unreported);
    while (known < common_length && may_be_same(log.at(known + 1), committed.at(known + 1)))
        ++known;
    return known;
}

// The index of the first entry that was removed or replaced; 0: none. The logs are equal before `from`.
Index first_overwritten(const Log& before, const Log& after, Index from) {
    for (Index index = from; index <= before.last_index(); ++index) {
        if (index > after.last_index() || !may_be_same(before.at(index), after.at(index))) return index;
    }
    return 0;
}

// True if both logs have the same term before `index`, as far as it is known.
bool same_previous_term(const Log& a, const Log& b, Index index) {
    const raft::Term term_a = a.term_at(index - 1);
    const raft::Term term_b = b.term_at(index - 1);
    const bool is_unknown = index > 1 && (term_a == 0 || term_b == 0);
    return term_a == term_b || is_unknown;
}

Entry entry_when_elected(const ElectedLeader& leader, Index index) {
    return leader.log_known || index <= leader.log.last_index() ? entry_or_none(leader.log, index)
                                                                : raft::kUnknownEntry;
}

// True if a leader's match_index is as it was before, and still in order. observe() then skips check_progress(), so
// this must test all that it does.
bool keeps_progress(const Node& node, const std::array<Index, raft::kMaxNodes>& before) {
    for (std::size_t peer = 0; peer < node.options.nodes; ++peer) {
        const Index match = node.match_index[peer];
        if (match != before[peer] || match > node.log.last_index()) return false;
        if (match >= node.next_index[peer] && peer != node.id) return false;
    }
    return true;
}

} // namespace

Monitor::Monitor(const sim::World& world)
    : states_(world.servers.size()),
      committed_configuration_{initial_members(world.config.options), {}},
      counting_configuration_(committed_configuration_) {
    const Context context{world, world.now, world.events};
    for (NodeState& state : states_)
        state.configuration = {0, committed_configuration_};
    for (std::size_t i = 0; i < kPropertyIds.size(); ++i) {
        if (const auto property = static_cast<Property>(i); !can_judge(property, world.config))
            unjudged_.push_back(property);
    }
    if (world.config.imported) steps_ = std::make_shared<const StepFindings>(judge_steps(world.config));
    assume_correct(context);
    for (const sim::Server& server : world.servers)
        check_node(context, server.node.id);
}

// Records the votes, elected leaders and committed entries that exist when the monitor is created.
void Monitor::assume_correct(const Context& context) {
    const auto record_vote = [&](const raft::Message& message) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        if (reply != nullptr && reply->vote_granted) votes_.cast(message.term, message.from, message.to);
    };
    for (const sim::InFlight* in_flight : context.world.network.in_flight())
        record_vote(in_flight->message);
    for (const sim::Server& server : context.world.servers) {
        const Node& node = server.node;
        server.backlog.for_each([&](const auto& waiting) { record_vote(waiting.in_flight.message); });
        for (NodeId voter = 0; voter < node.options.nodes; ++voter) {
            if (node.votes_granted.contains(voter)) votes_.cast(node.current_term, voter, node.id);
        }
        NodeState& previous = states_[node.id];
        previous.role = node.role;
        previous.term = node.current_term;
        previous.sent_term = server.disk.current_term;
        previous.sent_vote = server.disk.voted_for;
        if (node.role == Role::Leader) leaders_.push_back({node.current_term, node.id, node.log});
        for (Index index = committed_.size() + 1; index <= std::min(node.commit_index, node.log.last_index()); ++index)
            add_committed(node.log.at(index), node);
    }
    std::ranges::stable_sort(leaders_, {}, &ElectedLeader::term);
}

inline bool Monitor::NodeState::matches(const sim::Server& server) const {
    const Node& node = server.node;
    return shares_storage(node.log, log) && shares_storage(server.disk.log, disk) && node.role == role &&
           node.current_term == term && node.voted_for == voted_for && node.commit_index == commit_index &&
           node.last_applied == last_applied && node.snapshot.last_index() <= snapshot.last_index();
}

void Monitor::observe(const sim::World& world, const sim::TraceEvent& event) {
    if (event.node >= states_.size()) return;
    if (std::holds_alternative<sim::MessageEvent>(event.payload)) {
        const auto& message = std::get<sim::MessageEvent>(event.payload);
        using Kind = sim::MessageEvent::Kind;
        const bool copied = message.kind == Kind::Sent && message.in_flight.duplicate; // by the network
        if (copied || message.kind == Kind::Lost) return;
        if (message.kind == Kind::Sent) {
            return check_message(world, event, message.in_flight.message);
        }
    } else if (const auto* input_event = std::get_if<sim::InputApplied>(&event.payload)) {
        // A process that stops or starts only keeps what is on its disk.
        if (std::holds_alternative<sim::Kill>(input_event->input) ||
            std::holds_alternative<sim::Restart>(input_event->input)) {
            handle_crash(world.servers[event.node]);
        }
        return;
    }
    // After most events the node is as it was at its last check, and no violation waits for its event. A node with a
    // mistake or in an imported trace is always checked, because some checks need each of its events.
    const sim::Server& server = world.servers[event.node];
    const Node& node = server.node;
    const NodeState& previous = states_[event.node];
    const bool is_checked =
        previous.matches(server) && (node.role != Role::Leader || keeps_progress(node, previous.match_index));
    if (!is_checked || !unattributed_.empty() || !node.options.mistakes.empty() || world.config.imported)
        check_event(world, event);
}

// The larger checks are not inlined, so that observe() and check_node() stay small.
[[gnu::noinline]] void Monitor::check_event(const sim::World& world, const sim::TraceEvent& event) {
    if (world.config.imported) check_reported_event(world, event);
    const bool continues_step = event.number == next_step_event_ && event.cause == step_cause_;
    if (!continues_step) unattributed_.clear();
    const std::size_t before = violations_.size();
    const bool changed = check_node({world, event.at, event.number}, event.node);
    // An imported trace has no causes that tell its steps apart, so there each change of a node begins a new step.
    if (changed && !sim::Capabilities(world).knows_all_events()) unattributed_.clear();
    if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        acted != nullptr && acted->event.kind == raft::NodeEventKind::Applies)
        check_replaced_entry({world, event.at, event.number}, world.servers[event.node].node, acted->event);
    for (std::size_t i = before; i < violations_.size(); ++i)
        unattributed_.push_back(i);
    if (!unattributed_.empty()) attribute_violations(event);
}

// Checks that a message promises nothing (a term, a vote or acknowledged entries) that is not on the sender's disk. A
// slow disk that wrote several changes at once may already be in a later term than the message, and then the promise no
// longer matters. With SendWhileWriting, a leader may send entries before they are on its disk.
[[gnu::noinline]] void Monitor::check_message(const sim::World& world, const sim::TraceEvent& event,
                                              const raft::Message& message) {
    // Most other programs ask for pre-votes with the term that they would stand in, which is not theirs yet.
    if (world.config.imported && raft::is_about_pre_vote(message.body)) return;
    NodeState& previous = states_[message.from];
    const raft::Disk& disk = world.servers[event.node].disk;
    if (message.term > previous.sent_term) {
        previous.sent_term = message.term;
        previous.sent_vote = raft::kNobody;
    }
    bool stored = disk.current_term >= message.term;
    const bool same_term = disk.current_term == message.term;
    if (const auto acknowledged = raft::acknowledged_by(message.body)) {
        if (same_term) stored = disk.log.last_index() >= *acknowledged;
    } else if (const auto* vote = std::get_if<raft::RequestVoteReply>(&message.body)) {
        if (!vote->vote_granted) return;
        votes_.cast(message.term, message.from, message.to);
        if (message.term == previous.sent_term) previous.sent_vote = message.to;
        if (same_term) stored = disk.voted_for != raft::kNobody;
    } else if (std::holds_alternative<raft::RequestVote>(message.body)) {
        if (message.term == previous.sent_term) previous.sent_vote = message.from;
        if (same_term) stored = disk.voted_for != raft::kNobody;
    } else if (const auto* request = std::get_if<raft::AppendEntries>(&message.body);
               request != nullptr && !request->entries.empty() && same_term) {
        const bool may_send_early = world.config.options.extensions.contains(raft::Rule::SendWhileWriting);
        stored = may_send_early || disk.log.last_index() >= request->prev_log_index + request->entries.size();
    }
    if (stored || !sim::Capabilities(world).knows_all_events()) return; // no trace reports disks
    report({world, event.at, event.number},
           {.property = Property::StoredBeforeSent, .node = message.from, .other = message.to, .term = message.term});
}

// After a crash a node knows only what is on its disk. If it had already sent a later term or a vote, later states are
// compared with those instead, so that a disk that lost them is detected.
void Monitor::handle_crash(const sim::Server& server) {
    NodeState& previous = states_[server.node.id];
    previous.role = Role::Follower;
    const raft::Disk& disk = server.disk;
    previous.commit_index = previous.highest_commit = previous.last_applied = disk.snapshot.last_index();
    const bool sent_more = previous.sent_term > disk.current_term ||
                           (previous.sent_term == disk.current_term && previous.sent_vote != raft::kNobody);
    previous.term = sent_more ? previous.sent_term : disk.current_term;
    previous.voted_for = sent_more ? previous.sent_vote : disk.voted_for;
}

bool Monitor::check_node(const Context& context, NodeId id) {
    const sim::Server& server = context.world.servers[id];
    const Node& node = server.node;
    NodeState& previous = states_[id];
    if (node.role == Role::Leader) check_progress(context, node, previous);
    if (previous.matches(server)) return false;

    const bool same_log = shares_storage(node.log, previous.log);
    const bool same_disk = shares_storage(server.disk.log, previous.disk);
    check_order(context, node, previous);
    // Nobody votes or leads in term 0, so a trace that says so has not reported the term.
    const bool knows_term =
        node.current_term > 0 || previous.term > 0 || sim::Capabilities(context.world).knows_all_events();
    if (knows_term) check_vote(context, node, previous);
    if (!same_log) check_log(context, node, previous);
    if (!same_disk) check_disk(context, server, previous);
    const bool was_leader = previous.role == Role::Leader && previous.term == node.current_term;
    if (node.role == Role::Leader && !was_leader && knows_term) check_election(context, node, previous);
    if (node.commit_index > previous.commit_index) check_commit(context, node);
    if (node.last_applied > previous.last_applied) check_applied(context, node, previous);
    if (node.snapshot.last_index() > previous.snapshot.last_index()) check_snapshot(context, node, previous);
    previous.role = node.role;
    previous.term = node.current_term;
    previous.voted_for = node.voted_for;
    previous.commit_index = node.commit_index;
    previous.highest_commit = std::max(previous.highest_commit, node.commit_index);
    previous.last_applied = node.last_applied;
    return true;
}

// Checks that commit_index and last_applied never decrease, and that last_applied <= commit_index <= the last index.
// Indexes that an imported trace does not report are left out.
void Monitor::check_order(const Context& context, const Node& node, const NodeState& previous) {
    const sim::Capabilities run(context.world);
    const auto knows = [&](sim::Detail detail) { return run.knows(detail, node.id); };
    // Rule 5 of AppendEntries, taken literally, can lower a follower's commit index. The judge of steps warns of it.
    const bool may_lower_commit =
        !run.trusts_nodes() && (node.role == Role::Follower || previous.role == Role::Follower);
    const Index committed =
        run.trusts_nodes() ? node.commit_index : std::max(node.commit_index, previous.highest_commit);
    std::optional<Disorder> disorder;
    if (node.commit_index < previous.commit_index && knows(sim::Detail::Commit) && !may_lower_commit) {
        disorder = Disorder::CommitDecreased;
    } else if (node.commit_index > node.log.last_index() && is_log_up_to_date(context.world, node.id)) {
        disorder = Disorder::CommitBeyondLog;
    } else if (node.last_applied < previous.last_applied && knows(sim::Detail::Applied)) {
        disorder = Disorder::AppliedDecreased;
    } else if (node.last_applied > committed && knows(sim::Detail::Applied) && knows(sim::Detail::Commit)) {
        disorder = Disorder::AppliedBeyondCommit;
    }
    if (!disorder) return;
    report(context,
           {.property = Property::NodeInOrder, .node = node.id, .term = node.current_term, .disorder = *disorder});
}

// Checks a leader's match_index and next_index. A trace may report the two at different times, so it is not checked.
void Monitor::check_progress(const Context& context, const Node& node, NodeState& previous) {
    const bool was_leader = previous.role == Role::Leader && previous.term == node.current_term;
    // The leader resets match_index for a server that rejoins.
    const bool joins_at_once = node.options.disabled_rules.contains(raft::Rule::CatchUpBeforeVoting);
    const auto joins = [&](NodeId peer) {
        return (node.target_members.contains(peer) && !node.configuration.contains(peer)) ||
               (joins_at_once && node.match_index[peer] == 0);
    };
    bool in_order = true;
    for (NodeId peer = 0; peer < node.options.nodes; ++peer) {
        const Index match = node.match_index[peer];
        in_order &= peer == node.id || match < node.next_index[peer];
        const bool has_decreased = was_leader && match < previous.match_index[peer];
        in_order &= match <= node.log.last_index() && (!has_decreased || joins(peer));
        previous.match_index[peer] = match;
    }
    if (in_order || !sim::Capabilities(context.world).knows_all_events()) return;
    report(context, {.property = Property::NodeInOrder,
                     .node = node.id,
                     .term = node.current_term,
                     .disorder = Disorder::Progress});
}

// Derives the node's configuration from its log, which differs from the previous one from index `changed` on.
void Monitor::check_configuration(const Context& context, const Node& node, NodeState& previous, Index changed) {
    if (!sim::Capabilities(context.world).knows_configurations()) return;
    raft::ConfigurationAt& newest = previous.configuration;
    const bool was_removed = changed <= newest.index;
    if (was_removed) newest = {0, {initial_members(node.options), {}}};
    if (const Index index = node.log.last_configuration_index(was_removed ? 0 : changed - 1, node.log.last_index())) {
        newest = {index, raft::configuration_of(node.log.at(index).command)};
    }
    if (node.configuration == newest.configuration) return;
    // Without a rule of Figure 2, entries may change after a snapshot has recorded their configuration.
    const bool may_entries_change = !node.options.broken_rules().without(raft::kMembershipGuards).empty();
    if (may_entries_change) return;
    report(context, {.property = Property::NodeInOrder,
                     .node = node.id,
                     .term = node.current_term,
                     .disorder = Disorder::Configuration});
}

const raft::Configuration& Monitor::configuration_of(const Context& context, const Node& node) const {
    const bool is_derived = sim::Capabilities(context.world).knows_configurations();
    return is_derived ? states_[node.id].configuration.configuration : node.configuration;
}

// Checks that the term never decreases, and that within a term a vote is neither changed nor erased.
void Monitor::check_vote(const Context& context, const Node& node, NodeState& previous) {
    if (node.current_term < previous.term) {
        report(context, {.property = Property::TermsOnlyGrow, .node = node.id, .term = node.current_term});
    }
    if (node.current_term != previous.term) previous.erased_vote = raft::kNobody;
    if (node.current_term != previous.term || node.voted_for == previous.voted_for) return;
    const bool voted = previous.voted_for != raft::kNobody;
    const NodeId earlier_vote = voted ? previous.voted_for : previous.erased_vote;
    previous.erased_vote = raft::kNobody;
    if (earlier_vote == raft::kNobody || earlier_vote == node.voted_for) return;
    const bool erased = node.voted_for == raft::kNobody;
    if (erased) previous.erased_vote = earlier_vote;
    report(context, {.property = Property::OneVotePerTerm,
                     .node = node.id,
                     .other = earlier_vote,
                     .term = node.current_term,
                     .erased = erased});
}

void Monitor::check_log(const Context& context, const Node& node, NodeState& previous) {
    const Index first_changed = first_difference(node.log, previous.log);
    const bool remains_leader =
        previous.role == Role::Leader && node.role == Role::Leader && previous.term == node.current_term;
    const Index overwritten = remains_leader ? first_overwritten(previous.log, node.log, first_changed) : 0;
    if (overwritten != 0) {
        report(context, {.property = Property::LeaderAppendOnly,
                         .node = node.id,
                         .term = node.current_term,
                         .index = overwritten,
                         .expected = previous.log.at(overwritten),
                         .found = entry_or_none(node.log, overwritten)});
    }
    const Index first_to_check = std::max<Index>(first_changed, node.log.uniform_prefix_length());
    for (Index index = first_to_check; index <= node.log.last_index(); ++index)
        check_entry(context, node, index);
    check_configuration(context, node, previous, first_changed);
    previous.committed_prefix = std::min(previous.committed_prefix, first_changed - 1);
    previous.log = node.log;
}

// Checks Log Matching by induction: entries with the same index and term must be equal, and so must the terms of the
// entries before them.
void Monitor::check_entry(const Context& context, const Node& node, Index index) {
    const Entry& entry = node.log.at(index);
    if (entry.term == 0) return; // unknown, in an imported trace
    for (const sim::Server& server : context.world.servers) {
        const Log& log = server.node.log;
        if (server.node.id == node.id || index > log.last_index()) continue;
        const Entry& other = log.at(index);
        // Logs that share the memory of an entry also share all entries before it.
        if (&other == &entry || other.term != entry.term) continue;
        const bool same_entry = may_be_same(other, entry);
        if (same_entry && same_previous_term(log, node.log, index)) continue;
        const Index differing_index = same_entry ? index - 1 : index;
        report(context, {.property = Property::LogMatching,
                         .node = node.id,
                         .other = server.node.id,
                         .term = node.current_term,
                         .index = differing_index,
                         .expected = log.at(differing_index),
                         .found = node.log.at(differing_index)});
    }
}

void Monitor::check_disk(const Context& context, const sim::Server& server, NodeState& previous) {
    const Index before = previous.disk_committed_prefix;
    previous.disk_committed_prefix = std::min(before, first_difference(server.disk.log, previous.disk) - 1);
    previous.disk_committed_prefix =
        committed_prefix_length(server.disk.log, committed_, previous.disk_committed_prefix);
    previous.disk = server.disk.log;
    if (previous.disk_committed_prefix >= before) return;
    if (context.world.config.imported && check_removal(context, server.node, previous.disk_committed_prefix + 1))
        return;
    check_majority(context, server.node.id);
}

bool Monitor::is_quorum(raft::NodeSet holders) const {
    return committed_configuration_.quorum(holders).is_reached() ||
           counting_configuration_.quorum(holders).is_reached();
}

// Checks that all committed entries are on the disks of a majority of the members.
void Monitor::check_majority(const Context& context, NodeId id) {
    std::array<Index, raft::kMaxNodes> stored{}; // by node: how many of the committed entries its disk has
    for (std::size_t node = 0; node < states_.size(); ++node) {
        NodeState& previous = states_[node];
        const Log& disk = context.world.servers[node].disk.log;
        if (shares_storage(disk, previous.disk))
            previous.disk_committed_prefix = committed_prefix_length(disk, committed_, previous.disk_committed_prefix);
        // If a disk was written after its node was last checked, the saved count does not apply.
        stored[node] = shares_storage(disk, previous.disk) ? previous.disk_committed_prefix
                                                           : committed_prefix_length(disk, committed_, 0);
    }
    const auto holders = [&](Index index) {
        raft::NodeSet nodes;
        for (std::size_t node = 0; node < states_.size(); ++node) {
            if (stored[node] >= index) nodes.insert(static_cast<NodeId>(node));
        }
        return nodes;
    };
    Index missing = committed_.size();
    if (is_quorum(holders(missing))) return;
    if (has_reached_report_limit(Property::StoredByMajority)) return;
    if (may_be_stored_unreported(context.world, missing, committed_.at(missing), holders(missing),
                                 std::bind_front(&Monitor::is_quorum, this), context.at + sim::kMaxClockSkew))
        return;
    // The report names the first entry that no majority stores. Some disk ends just before that entry.
    for (const Index count : stored) {
        if (count < missing && !is_quorum(holders(count + 1))) missing = count + 1;
    }
    report(context, {.property = Property::StoredByMajority,
                     .node = id,
                     .other = committed_.first_commit(missing).node,
                     .term = context.world.servers[id].node.current_term,
                     .index = missing,
                     .expected = committed_.at(missing),
                     .found = entry_or_none(context.world.servers[id].disk.log, missing)});
}

void Monitor::add_committed(const Entry& entry, const Node& node) {
    committed_.append(entry, node.current_term, node.id);
    if (entry.command.op == raft::Op::Members) committed_configuration_ = raft::configuration_of(entry.command);
}

// Adds newly committed entries.
void Monitor::check_commit(const Context& context, const Node& node) {
    if (context.world.config.imported) check_reported_commit(context, node);
    const Index last = std::min(node.commit_index, node.log.last_index());
    if (last <= committed_.size()) return;
    committed_.skip(std::min<std::size_t>(last, node.log.uniform_prefix_length()));
    // A trace may report a follower's commit without the leader's.
    if (node.role == Role::Leader || !sim::Capabilities(context.world).knows_all_events()) {
        counting_configuration_ = configuration_of(context, node);
    }
    for (Index index = committed_.size() + 1; index <= last; ++index) {
        add_committed(node.log.at(index), node);
        check_later_leaders(context, node, index);
    }
    check_majority(context, node.id);
}

// A node only applies committed entries, so they are compared with the entries that were committed first.
void Monitor::check_applied(const Context& context, const Node& node, const NodeState& previous) {
    const Index last = std::min({node.last_applied, node.log.last_index(), committed_.size()});
    const Index first = std::max<Index>(previous.last_applied, node.log.uniform_prefix_length()) + 1;
    for (Index index = first; index <= last; ++index) {
        const Entry& entry = node.log.at(index);
        if (!may_be_same(entry, committed_.at(index))) report_applied(context, node, index, entry);
    }
}

// A node that applies an entry and replaces it in the same step leaves no sign of that in its log.
void Monitor::check_replaced_entry(const Context& context, const Node& node, const raft::NodeEvent& applies) {
    const Index index = applies.index;
    if (node.options.mistakes.empty() || index > committed_.size() || applies.entry == committed_.at(index)) return;
    if (applies.entry != entry_or_none(node.log, index)) report_applied(context, node, index, applies.entry);
}

void Monitor::report_applied(const Context& context, const Node& node, Index index, const Entry& entry) {
    report(context, {.property = Property::StateMachineSafety,
                     .node = node.id,
                     .other = committed_.first_commit(index).node,
                     .term = node.current_term,
                     .index = index,
                     .expected = committed_.at(index),
                     .found = entry});
}

// The state in a snapshot, whether taken or received, must equal the result of applying its entries (§7). This is not
// checked with disabled rules, where covered entries may change, or for imported traces, whose commands cannot be
// applied.
[[gnu::noinline]] void Monitor::check_snapshot(const Context& context, const Node& node, NodeState& previous) {
    const raft::Snapshot before = std::exchange(previous.snapshot, node.snapshot);
    if (!sim::Capabilities(context.world).knows_snapshot_contents() || !node.options.is_correct_raft()) return;
    const Index last = node.snapshot.last_index();
    raft::StateMachine machine = before ? before.machine() : raft::StateMachine();
    for (Index index = before.last_index() + 1; index <= last; ++index)
        raft::apply(machine, node.snapshot.covered().at(index));
    if (machine == node.snapshot.machine() && (node.last_applied != last || machine == node.machine)) return;
    report(context,
           {.property = Property::StateMachineSafety, .node = node.id, .term = node.current_term, .index = last});
}

[[gnu::cold, gnu::noinline]] void Monitor::report(const Context& context, Violation violation) {
    if (has_reached_report_limit(violation.property)) return;
    violation.at = context.at;
    violation.event = context.event;
    if (context.world.config.imported) return report_in_trace(context, violation);
    ++counts_[static_cast<std::size_t>(violation.property)];
    violations_.push_back(violation);
}

// --- Elected leaders: their votes, and the logs with which they were elected ---

[[gnu::noinline]] void Monitor::check_election(const Context& context, const Node& node, NodeState& previous) {
    const auto position = std::ranges::upper_bound(leaders_, node.current_term, {}, &ElectedLeader::term);
    if (position != leaders_.begin()) {
        const ElectedLeader& before = *std::prev(position);
        if (before.term == node.current_term && before.node != node.id) {
            report(context, {.property = Property::ElectionSafety,
                             .node = node.id,
                             .other = before.node,
                             .term = node.current_term});
        }
    }
    const bool log_known = sim::Capabilities(context.world).knows_log(node.id);
    leaders_.insert(position, {node.current_term, node.id, node.log, log_known});
    check_votes(context, node);
    if (log_known) compare_with_committed(context, node, previous);
    forget_old_terms(context.world);
}

void Monitor::check_votes(const Context& context, const Node& leader) {
    Violation minority{.property = Property::ElectedByMajority, .node = leader.id, .term = leader.current_term};
    if (const sim::SharedTrace& trace = context.world.config.imported) {
        const sim::MinorityLeader* found = trace->find_minority_leader(leader);
        if (found == nullptr) return;
        minority.votes = found->votes;
        return report(context, minority);
    }
    // A candidate votes for itself without sending a message.
    const raft::Disk& disk = context.world.servers[leader.id].disk;
    const raft::MistakeSet mistakes = leader.options.mistakes;
    const bool voted = (disk.current_term == leader.current_term || mistakes.has(raft::MistakeInfo::WritesNoTerm)) &&
                       (disk.voted_for == leader.id || mistakes.has(raft::MistakeInfo::WritesNoVote));
    if (voted) votes_.cast(leader.current_term, leader.id, leader.id);
    const raft::NodeSet voters = votes_.voters(leader.current_term, leader.id);
    if (!configuration_of(context, leader).quorum(voters).is_reached()) report(context, minority);
}

// Checks Leader Completeness: a new leader must have every entry that was committed in an earlier term.
void Monitor::compare_with_committed(const Context& context, const Node& node, NodeState& previous) {
    previous.committed_prefix = committed_prefix_length(node.log, committed_, previous.committed_prefix);
    for (Index index = previous.committed_prefix + 1; index <= committed_.size(); ++index) {
        const Entry found = entry_or_none(node.log, index);
        const CommittedLog::FirstCommit first_commit = committed_.first_commit(index);
        if (first_commit.in_term >= node.current_term || may_be_same(found, committed_.at(index))) continue;
        const auto counts_before = counts_;
        report(context, {.property = Property::LeaderCompleteness,
                         .node = node.id,
                         .other = first_commit.node,
                         .term = node.current_term,
                         .index = index,
                         .expected = committed_.at(index),
                         .found = found});
        // report() drops the violation if a later line of a trace supplies the entry. The next one may still be
        // missing.
        const bool was_reported = counts_ != counts_before;
        if (was_reported || has_reached_report_limit(Property::LeaderCompleteness)) return;
    }
}

// No leader can be elected in terms below those of all nodes and disks, even after a crash.
void Monitor::forget_old_terms(const sim::World& world) {
    raft::Term lowest = world.servers.front().disk.current_term;
    for (const sim::Server& server : world.servers)
        lowest = std::min({lowest, server.node.current_term, server.disk.current_term});
    votes_.forget_below(lowest);
    committed_.forget_below(lowest);
    leaders_.erase(leaders_.begin(), std::ranges::lower_bound(leaders_, lowest, {}, &ElectedLeader::term));
}

// A leader of a higher term may already have been elected, unknown to the node that commits this entry.
void Monitor::check_later_leaders(const Context& context, const Node& node, Index index) {
    const Entry& entry = node.log.at(index);
    for (auto leader = leaders_.rbegin(); leader != leaders_.rend() && leader->term > node.current_term; ++leader) {
        const Entry found = entry_when_elected(*leader, index);
        if (may_be_same(found, entry)) continue;
        report(context, {.property = Property::LeaderCompleteness,
                         .node = leader->node,
                         .other = node.id,
                         .term = leader->term,
                         .index = index,
                         .expected = entry,
                         .found = found});
    }
}

} // namespace check::inline abi
