#include "raft/why/evidence.h"

#include <algorithm>
#include <array>

#include "raft/history/replay.h"
#include "raft/sim/log_of.h"
#include "raft/sim/told_run.h"

namespace why {
namespace {

using raft::Index;
using raft::Log;
using raft::NodeSet;
using raft::Rule;

// A log of this world that contains the entry; nullptr: there is none.
const Log* log_with(const sim::World& world, const sim::EntryId& entry) {
    for (const sim::Server& server : world.servers) {
        const Log& log = sim::log_of(server);
        if (holds(log, entry)) return &log;
    }
    return nullptr;
}

void add_state_before(const sim::World& before, Win& win) {
    win.log = sim::log_of(before.servers[win.leader]);
    if (before.committed.index == 0) return;
    const Log* log = log_with(before, before.committed);
    if (log == nullptr) return; // only possible with a rule switched off
    win.newest = before.committed.index;
    win.committed = log->at(win.newest);
    for (const sim::Server& server : before.servers) {
        const Log& own = sim::log_of(server);
        if (own.last_index() >= win.newest && own.at(win.newest) == win.committed) win.stored.insert(server.node.id);
    }
}

} // namespace

NodeSet Win::overlap() const {
    NodeSet both;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (voters.contains(node) && stored.contains(node)) both.insert(node);
    }
    return both;
}

Win win_of(const sim::Run& run, sim::BranchId branch, const sim::RoleMoves::Win& won) {
    Win win{.at = won.at, .term = won.term, .leader = won.node, .voters = {}, .log = {}, .committed = {}, .stored = {}};
    // Much may happen at one time, so the world is kept at each event up to the step in which the node wins.
    sim::Cursor cursor = sim::replay_before(run, {branch, won.at});
    sim::World before = cursor.world();
    bool has_won = false;
    const auto keep = [&](const sim::World& world, const sim::TraceEvent& event) {
        if (const auto* acted = std::get_if<sim::NodeActed>(&event.what)) {
            const bool wins = acted->event.kind == raft::NodeEventKind::BecomesLeader;
            has_won = has_won || (wins && event.node == won.node && acted->event.term == won.term);
        } else if (!has_won && !world.config.told) {
            before = world;
        }
    };
    cursor.play(run.line(branch), won.at, sim::Listener(keep));
    add_state_before(before, win);
    const sim::World& then = cursor.world();
    if (!leads(then, win)) return win;
    win.voters = then.servers[win.leader].recent.election.granted;
    // A candidate that is no member votes for itself, but that vote does not count (thesis, 4.2.2).
    if (!then.servers[win.leader].node.configuration.contains(win.leader)) win.voters.remove(win.leader);
    return win;
}

bool leads(const sim::World& world, const Win& win) {
    if (win.leader >= world.servers.size()) return false;
    const sim::Server& server = world.servers[win.leader];
    return server.up && server.node.role == raft::Role::Leader && server.node.current_term == win.term;
}

std::optional<SharedEntry> shared_entry(const sim::World& world) {
    SharedEntry shared;
    const Log* log = nullptr;
    for (std::size_t a = 0; a < world.servers.size(); ++a) {
        for (std::size_t b = 0; b < a; ++b) {
            const Log& one = sim::log_of(world.servers[a]);
            const Index same = first_difference(one, sim::log_of(world.servers[b])) - 1;
            if (same <= shared.index) continue;
            shared.index = same;
            log = &one;
        }
    }
    if (log == nullptr) return std::nullopt;
    shared.term = log->term_at(shared.index);
    for (const sim::Server& server : world.servers) {
        if (first_difference(*log, sim::log_of(server)) > shared.index) shared.nodes.insert(server.node.id);
    }
    return shared;
}

std::optional<AppliedEntry> applied_entry(const sim::World& world) {
    std::array<Index, raft::kMaxNodes> applied{};
    for (const sim::Server& server : world.servers) {
        // With a rule switched off, a log may have lost entries that were applied.
        if (server.up) applied[server.node.id] = std::min(server.node.last_applied, server.node.log.last_index());
    }
    std::array<Index, raft::kMaxNodes> sorted = applied;
    std::ranges::sort(sorted, std::greater());
    AppliedEntry newest;
    newest.index = sorted[1] > 0 ? sorted[1] : sorted[0];
    if (newest.index == 0) return std::nullopt;
    for (const sim::Server& server : world.servers) {
        if (applied[server.node.id] < newest.index) continue;
        const raft::Entry& entry = server.node.log.at(newest.index);
        if (!newest.nodes.empty() && entry != newest.entry) return AppliedEntry{newest.index, {}, {}};
        newest.entry = entry;
        newest.nodes.insert(server.node.id);
    }
    return newest;
}

bool can_be_judged(check::Property property, const sim::World& world) {
    using sim::Detail;
    if (property == check::Property::ElectionSafety) return true;
    const bool logs = std::ranges::all_of(
        world.servers, [&](const sim::Server& server) { return sim::is_log_known(world, server.node.id); });
    if (!logs || property == check::Property::LeaderAppendOnly || property == check::Property::LogMatching) return logs;
    return sim::is_known(world, Detail::Commit) || sim::is_known(world, Detail::Applied);
}

// Each property needs the rules of those before it: two leaders of one term, for example, put different entries at the
// same index.
raft::RuleSet guards_of(check::Property property, const sim::World& world) {
    const raft::RuleSet one_leader{Rule::VoteOncePerTerm, Rule::LeadWithMajority, Rule::CountOnlyCurrentVotes};
    raft::RuleSet one_log{Rule::AppendOnlyAsLeader, Rule::AppendOnlyIfPreviousMatches, Rule::RemoveConflicts};
    one_log.insert_all(one_leader);
    raft::RuleSet nothing_lost{Rule::VoteOnlyIfUpToDate, Rule::AppendOnlyFromCurrentTerm, Rule::CountOnlyCurrentReplies,
                               Rule::CommitOnlyOnMajority, Rule::CommitOnlyCurrentTerm};
    nothing_lost.insert_all(one_log);
    // Who votes depends on the log, once members change.
    const bool members_change = std::ranges::any_of(
        world.servers, [](const sim::Server& server) { return server.node.log.may_have_members(); });
    if (members_change) {
        nothing_lost.insert_all({Rule::ChangeOneAtATime, Rule::CommitBeforeChange});
        one_log = nothing_lost; // two leaders of one term may each append an entry at the same index
    }
    switch (property) {
        case check::Property::ElectionSafety: return members_change ? nothing_lost : one_leader;
        case check::Property::LogMatching: {
            // A node takes it on trust that what its snapshot covers is the same in every log, because it is committed.
            const bool trusts = std::ranges::any_of(
                world.servers, [](const sim::Server& server) { return static_cast<bool>(sim::snapshot_of(server)); });
            return trusts ? nothing_lost : one_log;
        }
        case check::Property::LeaderCompleteness:
        case check::Property::StateMachineSafety: return nothing_lost;
        default: return {}; // LeaderAppendOnly: no switch lets a leader change its own log
    }
}

} // namespace why
