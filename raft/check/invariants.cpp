#include "raft/check/invariants.h"

#include <algorithm>
#include <utility>

#include "raft/check/explains.h"
#include "raft/core/letters.h"
#include "raft/core/log_messages.h"
#include "raft/sim/told_run.h"

namespace check {
namespace {

using raft::Entry;
using raft::Index;
using raft::Log;
using raft::may_be_same;
using raft::Node;
using raft::Role;

// The index of the first entry that was removed or replaced; 0: none. The logs are equal before `from`.
Index first_overwritten(const Log& before, const Log& after, Index from) {
    for (Index index = from; index <= before.last_index(); ++index) {
        if (index > after.last_index() || !may_be_same(before.at(index), after.at(index))) return index;
    }
    return 0;
}

// True if both logs have the same term before `index`, as far as it is known.
bool same_before(const Log& a, const Log& b, Index index) {
    const raft::Term one = a.term_at(index - 1);
    const raft::Term other = b.term_at(index - 1);
    return one == other || (index > 1 && (one == 0 || other == 0));
}

// True if the property depends on facts that a run recorded by another program may lack: what is on disk.
bool needs_unrecorded_facts(Property property) {
    switch (property) {
        case Property::StoredByMajority:
        case Property::StoredBeforeSent:
        case Property::NodeInOrder: return true;
        default: return false;
    }
}

} // namespace

Monitor::Monitor(const sim::World& world)
    : states_(world.servers.size()), members_{first_members(world.config.options), {}}, counted_(members_) {
    const After after{world, world.now, world.events};
    assume_correct(after);
    for (const sim::Server& server : world.servers)
        check_node(after, server.node.id);
}

// Takes over the votes, the elected leaders and the committed entries that exist when the monitor is created.
void Monitor::assume_correct(const After& after) {
    const auto grant = [&](const raft::Message& message) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        if (reply != nullptr && reply->vote_granted) votes_.cast(message.term, message.from, message.to);
    };
    for (const sim::InFlight* in_flight : after.world.network.in_flight())
        grant(in_flight->message);
    for (const sim::Server& server : after.world.servers) {
        const Node& node = server.node;
        for (const auto& waiting : server.backlog)
            grant(waiting.in_flight.message);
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
    std::ranges::stable_sort(leaders_, {}, &Elected::term);
}

void Monitor::look(const sim::World& world, const sim::TraceEvent& event) {
    if (event.node >= states_.size()) return;
    if (const auto* message = std::get_if<sim::MessageEvent>(&event.what)) {
        using Kind = sim::MessageEvent::Kind;
        const bool copied = message->kind == Kind::Sent && message->in_flight.duplicate; // by the network
        if (copied || message->kind == Kind::Lost) return;
        if (message->kind == Kind::Sent) {
            return check_message({world, event.at, event.number}, world.servers[event.node],
                                 message->in_flight.message);
        }
    } else if (const auto* taken = std::get_if<sim::InputTaken>(&event.what)) {
        // A process that stops or starts only keeps what is on its disk.
        if (std::holds_alternative<sim::Kill>(taken->input) || std::holds_alternative<sim::Restart>(taken->input)) {
            handle_crash(world.servers[event.node]);
        }
        return;
    }
    if (event.number != next_of_step_ || event.cause != cause_of_step_) without_event_.clear();
    const std::size_t before = violations_.size();
    // Steps that another program recorded have no causes to tell them apart.
    const bool changed = check_node({world, event.at, event.number}, event.node);
    if (changed && world.config.told) without_event_.clear();
    for (std::size_t i = before; i < violations_.size(); ++i)
        without_event_.push_back(i);
    assign_event(event);
}

// A node has already taken its whole step when the first event of the step is reported, so a violation is found there.
// This moves it to the first event of the step that explains it.
void Monitor::assign_event(const sim::TraceEvent& event) {
    const auto* acted = std::get_if<sim::NodeActed>(&event.what);
    next_of_step_ = acted != nullptr ? event.number + 1 : 0;
    cause_of_step_ = event.cause;
    if (acted == nullptr || without_event_.empty()) return;
    std::erase_if(without_event_, [&](std::size_t i) {
        if (!explains(event.node, acted->event, violations_[i])) return false;
        violations_[i].event = event.number;
        return true;
    });
}

// A message makes a node's vote and promises binding, so they must be on its disk when it is sent. A slow disk that
// wrote several changes at once may already be in a later term than the message: then the promise no longer matters.
// The entries that a leader sends are no promise: some clusters let it write them at the same time.
void Monitor::check_message(const After& after, const sim::Server& server, const raft::Message& message) {
    NodeState& previous = states_[message.from];
    const raft::Disk& disk = server.disk;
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
        const bool may_wait = after.world.config.options.additions.contains(raft::Rule::SendWhileWriting);
        stored = may_wait || disk.log.last_index() >= request->prev_log_index + request->entries.size();
    }
    if (stored) return;
    report(after,
           {.property = Property::StoredBeforeSent, .node = message.from, .other = message.to, .term = message.term});
}

// After a crash a node only knows what is on its disk. If it has sent more than that, keep this for comparison, so that
// a disk that lost it is noticed.
void Monitor::handle_crash(const sim::Server& server) {
    NodeState& previous = states_[server.node.id];
    previous.role = Role::Follower;
    const raft::Disk& disk = server.disk;
    previous.commit_index = previous.last_applied = disk.snapshot.last_index();
    const bool sent_more = previous.sent_term > disk.current_term ||
                           (previous.sent_term == disk.current_term && previous.sent_vote != raft::kNobody);
    previous.term = sent_more ? previous.sent_term : disk.current_term;
    previous.voted_for = sent_more ? previous.sent_vote : disk.voted_for;
}

bool Monitor::check_node(const After& after, NodeId id) {
    const sim::Server& server = after.world.servers[id];
    const Node& node = server.node;
    NodeState& previous = states_[id];
    if (node.role == Role::Leader) check_order(after, node, previous);
    const bool same_log = is_one_memory(node.log, previous.log);
    const bool same_disk = is_one_memory(server.disk.log, previous.disk);
    if (same_log && same_disk && node.role == previous.role && node.current_term == previous.term &&
        node.voted_for == previous.voted_for && node.commit_index == previous.commit_index &&
        node.last_applied == previous.last_applied && node.snapshot.last_index() <= previous.snapshot.last_index()) {
        return false;
    }

    if (node.role != Role::Leader) check_order(after, node, previous);
    check_vote(after, node, previous);
    if (!same_log) check_log(after, node, previous);
    if (!same_disk) check_disk(after, server, previous);
    const bool led_before = previous.role == Role::Leader && previous.term == node.current_term;
    if (node.role == Role::Leader && !led_before) check_election(after, node, previous);
    if (node.commit_index > previous.commit_index) check_commit(after, node);
    if (node.last_applied > previous.last_applied) check_applied(after, node, previous);
    if (node.snapshot.last_index() > previous.snapshot.last_index()) check_snapshot(after, node, previous);
    previous.role = node.role;
    previous.term = node.current_term;
    previous.voted_for = node.voted_for;
    previous.commit_index = node.commit_index;
    previous.last_applied = node.last_applied;
    return true;
}

void Monitor::check_order(const After& after, const Node& node, NodeState& previous) {
    bool in_order = node.last_applied <= node.commit_index && node.commit_index <= node.log.last_index() &&
                    node.commit_index >= previous.commit_index && node.last_applied >= previous.last_applied;
    if (node.role == Role::Leader) {
        const bool led_before = previous.role == Role::Leader && previous.term == node.current_term;
        // Of a server that joins again the leader forgets what it stored as a member.
        const bool joins_at_once = node.options.switched_off.contains(raft::Rule::CatchUpBeforeVoting);
        const auto joins = [&](NodeId peer) {
            return (node.wanted.contains(peer) && !node.configuration.contains(peer)) ||
                   (joins_at_once && node.match_index[peer] == 0);
        };
        for (NodeId peer = 0; peer < node.options.nodes; ++peer) {
            const Index match = node.match_index[peer];
            in_order &= peer == node.id || match < node.next_index[peer];
            in_order &=
                match <= node.log.last_index() && (!led_before || match >= previous.match_index[peer] || joins(peer));
            previous.match_index[peer] = match;
        }
    }
    if (!in_order) report(after, {.property = Property::NodeInOrder, .node = node.id, .term = node.current_term});
}

void Monitor::check_vote(const After& after, const Node& node, NodeState& previous) {
    if (node.current_term < previous.term) {
        report(after, {.property = Property::TermsOnlyGrow, .node = node.id, .term = node.current_term});
    }
    if (node.current_term != previous.term) previous.erased_vote = raft::kNobody;
    if (node.current_term != previous.term || node.voted_for == previous.voted_for) return;
    const bool voted = previous.voted_for != raft::kNobody;
    const NodeId other = voted ? previous.voted_for : previous.erased_vote;
    previous.erased_vote = raft::kNobody;
    if (other == raft::kNobody || other == node.voted_for) return;
    const bool erased = after.world.config.told && node.voted_for == raft::kNobody;
    if (erased) previous.erased_vote = other;
    report(after, {.property = Property::OneVotePerTerm,
                   .node = node.id,
                   .other = other,
                   .term = node.current_term,
                   .erased = erased});
}

void Monitor::check_log(const After& after, const Node& node, NodeState& previous) {
    const Index changed = first_difference(node.log, previous.log);
    const bool leads_on =
        previous.role == Role::Leader && node.role == Role::Leader && previous.term == node.current_term;
    const Index overwritten = leads_on ? first_overwritten(previous.log, node.log, changed) : 0;
    if (overwritten != 0) {
        report(after, {.property = Property::LeaderAppendOnly,
                       .node = node.id,
                       .term = node.current_term,
                       .index = overwritten,
                       .expected = previous.log.at(overwritten),
                       .found = entry_or_none(node.log, overwritten)});
    }
    for (Index index = std::max<Index>(changed, node.log.equal_at_start()); index <= node.log.last_index(); ++index)
        check_entry(after, node, index);
    previous.as_committed = std::min(previous.as_committed, changed - 1);
    previous.log = node.log;
}

// Checks Log Matching by induction: entries with the same index and term must be equal, and so must the terms of the
// entries before them.
void Monitor::check_entry(const After& after, const Node& node, Index index) {
    const Entry& entry = node.log.at(index);
    if (entry.term == 0) return; // unknown, in a run that another program recorded
    for (const sim::Server& server : after.world.servers) {
        const Log& log = server.node.log;
        if (server.node.id == node.id || index > log.last_index() || log.term_at(index) != entry.term) continue;
        const bool same_entry = may_be_same(log.at(index), entry);
        if (same_entry && same_before(log, node.log, index)) continue;
        const Index differs = same_entry ? index - 1 : index;
        report(after, {.property = Property::LogMatching,
                       .node = node.id,
                       .other = server.node.id,
                       .term = node.current_term,
                       .index = differs,
                       .expected = log.at(differs),
                       .found = node.log.at(differs)});
    }
}

void Monitor::check_disk(const After& after, const sim::Server& server, NodeState& previous) {
    const Index before = previous.stored;
    previous.stored = std::min(before, first_difference(server.disk.log, previous.disk) - 1);
    previous.stored = count_as_committed(server.disk.log, committed_, previous.stored);
    previous.disk = server.disk.log;
    if (previous.stored < before) check_majority(after, server.node.id);
}

// Checks that all committed entries are on the disks of a majority of the members.
void Monitor::check_majority(const After& after, NodeId id) {
    std::array<Index, raft::kMaxNodes> stored{};
    for (std::size_t node = 0; node < states_.size(); ++node) {
        NodeState& previous = states_[node];
        const Log& disk = after.world.servers[node].disk.log;
        if (is_one_memory(disk, previous.disk)) previous.stored = count_as_committed(disk, committed_, previous.stored);
        // If a disk was written after its node was last checked, the saved count does not apply.
        stored[node] = is_one_memory(disk, previous.disk) ? previous.stored : count_as_committed(disk, committed_, 0);
    }
    const auto is_stored = [&](Index index) {
        raft::NodeSet nodes;
        for (std::size_t node = 0; node < states_.size(); ++node) {
            if (stored[node] >= index) nodes.insert(static_cast<NodeId>(node));
        }
        return members_.quorum(nodes).is_reached() || counted_.quorum(nodes).is_reached();
    };
    Index missing = committed_.size();
    if (is_stored(missing)) return;
    while (!is_stored(missing - 1))
        --missing;
    report(after, {.property = Property::StoredByMajority,
                   .node = id,
                   .other = committed_.by(missing).node,
                   .term = after.world.servers[id].node.current_term,
                   .index = missing,
                   .expected = committed_.at(missing),
                   .found = entry_or_none(after.world.servers[id].disk.log, missing)});
}

void Monitor::add_committed(const Entry& entry, const Node& node) {
    committed_.append(entry, node.current_term, node.id);
    if (entry.command.op == raft::Op::Members) members_ = configuration_of(entry.command);
}

// Adds newly committed entries.
void Monitor::check_commit(const After& after, const Node& node) {
    const Index last = std::min(node.commit_index, node.log.last_index());
    if (last <= committed_.size()) return;
    committed_.skip(std::min<std::size_t>(last, node.log.equal_at_start()));
    if (node.role == Role::Leader) counted_ = node.configuration;
    for (Index index = committed_.size() + 1; index <= last; ++index) {
        add_committed(node.log.at(index), node);
        check_later_leaders(after, node, index);
    }
    check_majority(after, node.id);
}

// A node only applies committed entries, so they are compared with the entries that were committed first.
void Monitor::check_applied(const After& after, const Node& node, const NodeState& previous) {
    const Index last = std::min({node.last_applied, node.log.last_index(), committed_.size()});
    for (Index index = std::max<Index>(previous.last_applied, node.log.equal_at_start()) + 1; index <= last; ++index) {
        const Entry& entry = node.log.at(index);
        if (may_be_same(entry, committed_.at(index))) continue;
        report(after, {.property = Property::StateMachineSafety,
                       .node = node.id,
                       .other = committed_.by(index).node,
                       .term = node.current_term,
                       .index = index,
                       .expected = committed_.at(index),
                       .found = entry});
    }
}

// Whether a node took its snapshot or was sent it, the state is as if it had applied the entries (§7). Without all
// rules logs may change below a snapshot; and the commands of another program cannot be applied.
void Monitor::check_snapshot(const After& after, const Node& node, NodeState& previous) {
    const raft::Snapshot before = std::exchange(previous.snapshot, node.snapshot);
    if (after.world.config.told || !node.options.switched_off.empty()) return;
    const Index last = node.snapshot.last_index();
    raft::StateMachine machine = before ? before.machine() : raft::StateMachine();
    for (Index index = before.last_index() + 1; index <= last; ++index)
        raft::apply(machine, node.snapshot.covered().at(index));
    if (machine == node.snapshot.machine() && (node.last_applied != last || machine == node.machine)) return;
    report(after,
           {.property = Property::StateMachineSafety, .node = node.id, .term = node.current_term, .index = last});
}

void Monitor::report(const After& after, Violation violation) {
    if (after.world.config.told && needs_unrecorded_facts(violation.property)) return;
    std::uint8_t& count = counts_[static_cast<std::size_t>(violation.property)];
    if (count >= kMostOfOne) return;
    ++count;
    violation.at = after.at;
    violation.event = after.event;
    violations_.push_back(violation);
}

} // namespace check
