#include "app/practice/assumed_cluster.h"

#include <algorithm>
#include <tuple>

#include "raft/sim/disk_check.h"

namespace app {

practice::TypedLogs assumed_cluster(practice::TypedLogs typed, std::optional<std::size_t> nodes) {
    // One more node suffices for any two logs that can occur at all, because an empty log votes for everyone.
    const std::size_t size = nodes.value_or(is_leader_and_follower(typed) ? 3 : 0);
    while (typed.logs.size() < size) {
        std::string label = sim::NodeNames(typed.labels).of(static_cast<raft::NodeId>(typed.logs.size()));
        while (std::ranges::count(typed.labels, label) > 0)
            ++label.front();
        if (!typed.labels.empty()) typed.labels.push_back(label);
        typed.logs.emplace_back();
    }
    return typed;
}

RepairNodes default_repair_nodes(const practice::TypedLogs& cluster, std::size_t typed_count) {
    const practice::Logs& logs = cluster.logs;
    const auto best_node = [&](const auto& score) {
        raft::NodeId best = 0;
        for (raft::NodeId node = 1; node < typed_count; ++node) {
            if (score(node) > score(best)) best = node;
        }
        return best;
    };
    const raft::NodeSet electable = practice::electable_nodes(logs);
    const raft::NodeId leader = best_node([&](raft::NodeId node) {
        return std::tuple(electable.contains(node), cluster.leader == node, practice::last_position(logs[node].terms));
    });
    const raft::NodeId follower = best_node([&](raft::NodeId node) {
        const auto lost_entries =
            logs[node].terms.size() - practice::common_prefix_length(logs[leader].terms, logs[node].terms);
        return std::tuple(node != leader, practice::can_reach(logs, leader, node), lost_entries);
    });
    return {leader, follower};
}

bool can_start_with(const practice::TypedLogs& cluster, const practice::ClusterState& state) {
    return !practice::plain_obstacle(state.logs) && !practice::obstacle_of_commands(cluster) &&
           !sim::find_problem(practice::cluster_with(state.logs));
}

practice::ClusterState state_of(const practice::TypedLogs& cluster) {
    return practice::with_terms_of_leaders({cluster.logs, cluster.states});
}

practice::Possibility possibility_with_commands(const practice::TypedLogs& cluster, const practice::ClusterState& state,
                                                std::size_t effort) {
    if (const auto obstacle = practice::obstacle_of_commands(cluster)) return {std::nullopt, obstacle};
    return practice::possibility_of(state, effort);
}

practice::Caveats caveats_about(const practice::ClusterState& state, const practice::Possibility& possibility) {
    practice::Caveats caveats = practice::caveats_of(state.logs, possibility);
    if (state.has_states()) caveats.enough_nodes.reset();
    if (!state.leaders().empty()) caveats = {};
    return caveats;
}

practice::ClusterState state_after_origin(const practice::ClusterState& state,
                                          const practice::Possibility& possibility) {
    return {possibility.run ? possibility.run->logs : state.logs, state.states};
}

practice::Logs logs_before_repair(const practice::ClusterState& state, raft::NodeId leader) {
    practice::Logs logs = state.logs;
    const raft::Term term = practice::highest_term(logs);
    const auto has_entry_of_term = [&](const practice::LogRow& row) {
        return practice::last_position(row.terms).term == term;
    };
    if (!state.state_of(leader).is_leader || logs[leader].current_term != term ||
        std::ranges::any_of(logs, has_entry_of_term))
        return logs;
    for (practice::LogRow& row : logs)
        row.current_term = term - 1;
    return logs;
}

} // namespace app
