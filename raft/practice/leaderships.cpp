#include "raft/practice/leaderships.h"

#include <algorithm>

#include "raft/check/durability.h"
#include "raft/history/run.h"
#include "raft/practice/search/leadership_player.h"

namespace practice::inline abi {
namespace {

Leadership election_of(const Logs& logs, NodeId leader, raft::NodeSet voters, Term term) {
    voters.remove(leader);
    return {term, leader, voters, logs[leader].terms, std::vector<Index>(logs.size())};
}

Leadership appending_one_entry(Leadership leadership) {
    leadership.log.push_back(leadership.term);
    return leadership;
}

// Returns elections in new terms, the last of whose winners overwrites every copy of the node's entry. It returns none
// if the search finds none.
std::vector<Leadership> takeovers_that_lose(const Logs& logs, NodeId node, Index index) {
    const sim::EntryId entry{index, logs[node].terms[static_cast<std::size_t>(index - 1)]};
    std::vector<Leadership> leaderships;
    Logs present = logs;
    for (const check::Takeover& takeover : check::find_loss(sim::make_world(cluster_with(logs)), entry)) {
        leaderships.push_back(
            election_of(present, takeover.leader, takeover.voters, highest_term(logs) + leaderships.size() + 1));
        leaderships.back().receives = takeover.receives;
        for (NodeId other = 0; other < logs.size(); ++other) {
            const auto first = leaderships.back().log.begin();
            if (const auto length = static_cast<std::ptrdiff_t>(takeover.receives[other]))
                present[other].terms.assign(first, first + length);
        }
    }
    if (leaderships.empty()) return {};
    Leadership& last = leaderships.back();
    last = appending_one_entry(last);
    for (NodeId other = 0; other < logs.size(); ++other) {
        if (common_prefix_length(logs[node].terms, present[other].terms) >= index)
            last.receives[other] = last.log.size();
    }
    return leaderships;
}

} // namespace

std::optional<PlayedRun> play_leaderships(sim::Config config, std::vector<Leadership> leaderships,
                                          const Logs& final_terms) {
    return detail::play_from(std::move(config), std::move(leaderships), final_terms);
}

Terms safe_entries(const ClusterState& state) {
    const sim::World world = sim::make_world(cluster_in(state));
    // The most up-to-date log can be elected, so it has every safe entry.
    Terms safe =
        std::ranges::max_element(state.logs, {}, [](const LogRow& row) { return last_position(row.terms); })->terms;
    while (!safe.empty() && !check::threats_to(world, {safe.size(), safe.back()}).empty())
        safe.pop_back();
    return safe;
}

std::optional<PlayedRun> run_that_loses(const ClusterState& state, NodeId node, Index index) {
    const Logs& logs = state.logs;
    if (index == 0 || index > logs[node].terms.size()) return std::nullopt;
    const sim::World world = sim::make_world(cluster_in(state));
    if (check::threats_to(world, {index, logs[node].terms[static_cast<std::size_t>(index - 1)]}).empty())
        return std::nullopt;
    std::vector<Leadership> leaderships = takeovers_that_lose(logs, node, index);
    // An entry of its own term makes a leader's log more up to date, and may let it win again.
    for (NodeId leader = 0; leader < logs.size() && leaderships.empty(); ++leader) {
        if (!state.state_of(leader).is_leader || last_position(logs[leader].terms).term == logs[leader].current_term)
            continue;
        Leadership first = appending_one_entry(election_of(logs, leader, {}, *logs[leader].current_term));
        first.length_at_start = logs[leader].terms.size();
        Logs appended = logs;
        appended[leader].terms = first.log;
        leaderships = takeovers_that_lose(appended, node, index);
        if (!leaderships.empty()) leaderships.insert(leaderships.begin(), std::move(first));
    }
    if (leaderships.empty()) return std::nullopt;
    return play_leaderships(world.config, std::move(leaderships));
}

std::optional<Repair> repair_of(const Logs& logs, NodeId leader, NodeId follower, raft::BackUp back_up) {
    if (!can_reach(logs, leader, follower) || leader == follower) return std::nullopt;
    Leadership leadership =
        appending_one_entry(election_of(logs, leader, voters_of(logs, leader), highest_term(logs) + 1));
    leadership.receives[follower] = leadership.log.size();
    sim::Config config = cluster_with(logs);
    config.timing.back_up = back_up;
    std::optional<PlayedRun> run = play_leaderships(config, {leadership});
    if (!run) return std::nullopt;
    // Nodes that are down get no message in this run, so stopping them changes nothing else.
    std::vector<sim::TimedInput>& inputs = run->scenario.inputs;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (logs[node].is_down) inputs.insert(inputs.begin(), {0, sim::Kill{node}});
    }
    Repair repair{.kept = common_prefix_length(logs[leader].terms, logs[follower].terms), .run = std::move(*run)};
    history::Run played(repair.run.scenario.config, repair.run.scenario.inputs);
    const sim::Time end = played.at(*repair.run.scenario.until).now;
    for (const auto& [page, record] : played.history(0).events(0, end)) {
        if (record.is(raft::NodeEventKind::RejectsEntries)) repair.rejected.push_back(record.last);
    }
    // The leader's first heartbeat and the message with its first entry have the same prevLogIndex.
    repair.rejected.erase(std::unique(repair.rejected.begin(), repair.rejected.end()), repair.rejected.end());
    return repair;
}

} // namespace practice::inline abi
