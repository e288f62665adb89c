#include "app/practice/assumed_cluster.h"

#include <algorithm>
#include <span>

#include "raft/practice/possibility.h"
#include "raft/sim/disk_check.h"

namespace app {

practice::TypedLogs assumed_cluster(practice::TypedLogs typed, std::optional<std::size_t> nodes) {
    // One more node suffices for any two logs that can occur at all, because an empty log votes for everyone.
    const std::size_t size = nodes.value_or(is_leader_and_follower(typed) ? 3 : 0);
    while (typed.logs.size() < size) {
        std::string label = practice::label_of(static_cast<raft::NodeId>(typed.logs.size()), {});
        while (std::ranges::count(typed.labels, label) > 0)
            ++label.front();
        if (!typed.labels.empty()) typed.labels.push_back(label);
        typed.logs.emplace_back();
    }
    return typed;
}

RepairNodes default_repair_nodes(const practice::TypedLogs& cluster, std::size_t typed_count) {
    const auto logs = std::span(cluster.logs).first(typed_count);
    const auto best_node = [&](const auto& score) {
        return static_cast<raft::NodeId>(std::ranges::max_element(logs, {}, score) - logs.begin());
    };
    raft::NodeId leader = best_node([](const practice::LogRow& row) { return practice::last_position(row.terms); });
    if (cluster.leader && practice::electable_nodes(cluster.logs).contains(*cluster.leader)) leader = *cluster.leader;
    const raft::NodeId follower = best_node([&](const practice::LogRow& row) {
        const bool is_follower = &row != &logs[leader];
        const auto lost_entries = row.terms.size() - practice::common_prefix_length(logs[leader].terms, row.terms);
        return std::pair(is_follower, lost_entries);
    });
    return {leader, follower};
}

bool can_start_with(const practice::Logs& logs) {
    return !practice::plain_obstacle(logs) && !sim::find_problem(practice::cluster_with(logs));
}

} // namespace app
