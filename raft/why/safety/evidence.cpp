#include "raft/why/safety/evidence.h"

#include <algorithm>
#include <array>

#include "raft/history/replay.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"

namespace why::inline abi {
namespace {

using raft::Index;
using raft::Log;
using raft::NodeSet;
using raft::Rule;

// Returns a log in this world that contains the entry, or nullptr.
const Log* log_with(const sim::World& world, const sim::EntryId& entry) {
    for (const sim::Server& server : world.servers) {
        const Log& log = sim::log_of(server);
        if (contains_entry(log, entry)) return &log;
    }
    return nullptr;
}

void add_state_before(const sim::World& before, Win& win) {
    win.log = sim::log_of(before.servers[win.leader]);
    if (before.committed.index == 0) return;
    const Log* log = log_with(before, before.committed);
    if (log == nullptr) return; // Only possible with a rule disabled.
    win.commit_index = before.committed.index;
    win.committed_entry = log->at(win.commit_index);
    for (const sim::Server& server : before.servers) {
        const Log& server_log = sim::log_of(server);
        if (server_log.last_index() >= win.commit_index && server_log.at(win.commit_index) == win.committed_entry)
            win.stored_on.insert(server.node.id);
    }
}

} // namespace

NodeSet Win::overlap() const {
    return voters.intersection_with(stored_on);
}

Win win_of(const history::Run& run, history::BranchId branch, const history::RoleChanges::Win& won) {
    Win win{.at = won.at,
            .term = won.term,
            .leader = won.node,
            .voters = {},
            .log = {},
            .committed_entry = {},
            .stored_on = {}};
    // Many events can share one time, so the world is saved at each event up to the step in which the node wins.
    sim::Cursor cursor = history::replay_before(run, {branch, won.at});
    sim::World before = cursor.world();
    bool has_won = false;
    const auto track_world = [&](const sim::World& world, const sim::TraceEvent& event) {
        if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
            const bool wins = acted->event.kind == raft::NodeEventKind::BecomesLeader;
            has_won = has_won || (wins && event.node == won.node && acted->event.term == won.term);
        } else if (!has_won && sim::Capabilities(world).knows_all_events()) {
            before = world;
        }
    };
    cursor.play(run.inputs(branch), won.at, sim::Listener(track_world));
    add_state_before(before, win);
    const sim::World& after = cursor.world();
    if (!leads(after, win)) return win;
    win.voters = after.servers[win.leader].recent.election.granted;
    // A candidate that is not a member votes for itself, but that vote does not count (thesis, 4.2.2).
    if (!after.servers[win.leader].node.configuration.contains(win.leader)) win.voters.remove(win.leader);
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
            const Log& candidate_log = sim::log_of(world.servers[a]);
            const Index common_length = first_difference(candidate_log, sim::log_of(world.servers[b])) - 1;
            if (common_length <= shared.index) continue;
            shared.index = common_length;
            log = &candidate_log;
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
        // With a rule disabled, a log may have lost entries that were applied.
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
    const bool logs_known = std::ranges::all_of(
        world.servers, [&](const sim::Server& server) { return sim::Capabilities(world).knows_log(server.node.id); });
    if (!logs_known || property == check::Property::LeaderAppendOnly || property == check::Property::LogMatching)
        return logs_known;
    return sim::Capabilities(world).knows(Detail::Commit) || sim::Capabilities(world).knows(Detail::Applied);
}

// Each property needs the rules of those before it: two leaders of one term, for example, put different entries at the
// same index.
raft::RuleSet guards_of(check::Property property, const sim::World& world) {
    const raft::RuleSet election_rules{Rule::VoteOncePerTerm, Rule::LeadWithMajority, Rule::CountOnlyCurrentVotes};
    raft::RuleSet log_rules{Rule::AppendOnlyAsLeader, Rule::AppendOnlyIfPreviousMatches, Rule::RemoveConflicts};
    log_rules.insert_all(election_rules);
    raft::RuleSet commit_rules{Rule::VoteOnlyIfUpToDate, Rule::AppendOnlyFromCurrentTerm, Rule::CountOnlyCurrentReplies,
                               Rule::CommitOnlyOnMajority, Rule::CommitOnlyCurrentTerm};
    commit_rules.insert_all(log_rules);
    // Once the membership changes, the set of voters depends on the log.
    const bool members_change = std::ranges::any_of(
        world.servers, [](const sim::Server& server) { return server.node.log.may_have_configuration(); });
    if (members_change) {
        commit_rules.insert_all({Rule::ChangeOneAtATime, Rule::CommitBeforeChange, Rule::FollowLeaderOfThisTerm});
        log_rules = commit_rules; // two leaders of one term may each append an entry at the same index
    }
    switch (property) {
        case check::Property::ElectionSafety: return members_change ? commit_rules : election_rules;
        case check::Property::LogMatching: {
            // A node assumes that the entries covered by its snapshot are the same in every log, because they are
            // committed.
            const bool has_snapshot = std::ranges::any_of(
                world.servers, [](const sim::Server& server) { return static_cast<bool>(sim::snapshot_of(server)); });
            return has_snapshot ? commit_rules : log_rules;
        }
        case check::Property::LeaderCompleteness:
        case check::Property::StateMachineSafety: return commit_rules;
        default: return {}; // LeaderAppendOnly: no disabled rule lets a leader change its own log.
    }
}

} // namespace why::inline abi
