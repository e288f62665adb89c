#include "raft/explore/safety_record.h"

#include <algorithm>

#include "raft/sim/logs.h"

namespace explore::inline abi {
namespace {

// Ignores the members that a configuration names, so that a record needs no new logs when the nodes are renamed.
bool is_same_entry(const raft::Entry& a, const raft::Entry& b) {
    return a.term == b.term && a.client == b.client && a.request == b.request && a.command.op == b.command.op;
}

bool is_same_log(const raft::Log& a, const raft::Log& b) {
    if (a.last_index() != b.last_index()) return false;
    const raft::Index shared = shared_until(a, b);
    return std::ranges::equal(a.entries().without_first(shared), b.entries().without_first(shared), is_same_entry);
}

bool has_entry(const raft::Log& log, raft::Index index, const raft::Entry& entry) {
    return index <= log.last_index() && is_same_entry(log.at(index), entry);
}

// Leader Completeness.
bool lacks_committed_entry(const SafetyRecord& record, const SafetyRecord::Election& election, raft::Index first) {
    const raft::Index last = record.committed.last_index();
    const raft::Index last_old = last - record.commit_terms.size();
    for (raft::Index index = std::max(first, shared_until(record.committed, election.log) + 1); index <= last;
         ++index) {
        const bool binds = index <= last_old || record.commit_terms[index - last_old - 1] < election.term;
        if (binds && !has_entry(election.log, index, record.committed.at(index))) return true;
    }
    return false;
}

void add_election(SafetyRecord& record, const raft::Node& leader) {
    const SafetyRecord::Election election{leader.current_term, leader.id, leader.log};
    auto& elections = record.elections;
    const auto position = std::ranges::lower_bound(elections, election.term, {}, &SafetyRecord::Election::term);
    record.is_violated |= lacks_committed_entry(record, election, 1);
    if (position != elections.end() && position->term == election.term) {
        record.is_violated |= position->leader != election.leader;
    } else {
        elections.insert(position, election);
    }
}

void add_commit(SafetyRecord& record, const raft::Node& before, const raft::Node& after) {
    if (after.commit_index > after.log.last_index()) { // it has applied entries and removed them in the same step
        record.is_violated = true;
        return;
    }
    const raft::Index first_new = record.committed.last_index() + 1;
    for (raft::Index index = first_new; index <= after.commit_index; ++index) {
        record.committed.append(after.log.at(index));
        record.commit_terms.push_back(after.current_term);
    }
    for (const SafetyRecord::Election& election : record.elections)
        record.is_violated |= lacks_committed_entry(record, election, first_new);
    raft::StateMachine machine = before.machine;
    for (raft::Index index = before.last_applied + 1; index <= after.last_applied; ++index) {
        record.is_violated |= !has_entry(after.log, index, record.committed.at(index));
        raft::apply(machine, after.log.at(index));
    }
    // The node may have applied an entry and replaced it in the same step.
    record.is_violated |= machine != after.machine;
}

} // namespace

bool operator==(const SafetyRecord::Election& a, const SafetyRecord::Election& b) {
    return a.term == b.term && a.leader == b.leader && is_same_log(a.log, b.log);
}

bool operator==(const SafetyRecord& a, const SafetyRecord& b) {
    return a.is_violated == b.is_violated && a.answered == b.answered && a.commit_terms == b.commit_terms &&
           a.elections == b.elections && is_same_log(a.committed, b.committed);
}

SafetyRecord::SafetyRecord(const sim::World& world, const Past& past)
    : committed(past.committed), commit_terms(past.commit_terms), answered(past.answered) {
    for (const raft::Node& leader : past.elected)
        add_election(*this, leader);
    for (const sim::Server& server : world.servers) {
        if (server.up && server.node.role == raft::Role::Leader) add_election(*this, server.node);
    }
    is_violated = false;
    const raft::Log* log = sim::Commitments(world).log();
    if (log == nullptr) return;
    committed.share_with(*log);
    if (committed.last_index() >= world.committed.index) return;
    committed = *log;
    if (log->last_index() > world.committed.index) committed.remove_from(world.committed.index + 1);
    // Without the past, only an upper bound is known for the terms of the commits.
    commit_terms.assign(committed.last_index(), world.committed.term);
}

void SafetyRecord::add(const raft::Node& before, const raft::Node& after, const Transition& transition) {
    if (after.role == raft::Role::Leader && before.role != raft::Role::Leader) add_election(*this, after);
    if (after.commit_index > before.commit_index) add_commit(*this, before, after);
    answered = std::max(answered, transition.answers_writes_up_to);
    is_violated |= transition.answers_read && after.last_applied < answered;
    if (transition.answers_read) answered = std::max(answered, after.last_applied);
}

void SafetyRecord::forget_below(raft::Term term) {
    std::erase_if(elections, [&](const Election& election) { return election.term < term; });
    for (Election& election : elections) {
        if (election.term == term) election.log = {}; // no node can commit in an earlier term
    }
    const auto is_recent = [&](raft::Term commit_term) { return commit_term >= term; };
    commit_terms.erase(commit_terms.begin(), std::ranges::find_if(commit_terms, is_recent));
}

std::uint64_t SafetyRecord::hash() const {
    std::uint64_t hash = hash_of(answered, is_violated, committed.last_index(), committed.last_term(),
                                 commit_terms.size(), commit_terms.empty() ? 0 : commit_terms.back());
    for (const Election& election : elections)
        hash = hash_of(hash, election.term, election.leader, election.log.last_index(), election.log.last_term());
    return hash;
}

bool violates_log_matching(const raft::Log& a, const raft::Log& b) {
    for (raft::Index index = first_difference(a, b); index <= std::min(a.last_index(), b.last_index()); ++index) {
        if (a.term_at(index) == b.term_at(index)) return true;
    }
    return false;
}

} // namespace explore::inline abi
