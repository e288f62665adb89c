#include "raft/practice/cluster_state.h"

#include <algorithm>
#include <map>
#include <string>

#include "raft/core/foreign_command.h"
#include "raft/file/text/command_text.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/initial_state.h"

namespace practice::inline abi {

raft::NodeSet ClusterState::leaders() const {
    raft::NodeSet nodes;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (state_of(node).is_leader) nodes.insert(node);
    }
    return nodes;
}

raft::NodeSet ClusterState::nodes_with_commit_index() const {
    raft::NodeSet nodes;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (state_of(node).commit_index) nodes.insert(node);
    }
    return nodes;
}

ClusterState ClusterState::without_leaders() const {
    ClusterState result = *this;
    for (VolatileState& state : result.states)
        state.is_leader = false;
    return result;
}

ClusterState ClusterState::without_commit_indexes() const {
    ClusterState result = *this;
    for (VolatileState& state : result.states)
        state.commit_index.reset();
    return result;
}

ClusterState ClusterState::with_commit_index(NodeId node, std::optional<Index> index) const {
    ClusterState result = *this;
    result.states.resize(logs.size());
    result.states[node].commit_index = index;
    return result;
}

sim::Config cluster_in(const ClusterState& state) {
    sim::Config config = cluster_with(state.logs);
    std::vector<sim::InitialState> states;
    for (NodeId node = 0; node < state.logs.size(); ++node)
        states.push_back({state.state_of(node).is_leader, state.state_of(node).commit_index.value_or(0)});
    if (states == std::vector<sim::InitialState>(states.size())) return config;
    config.initial_states = std::move(states);
    for (raft::Disk& disk : config.disks)
        disk.voted_for = raft::kNobody;
    sim::complete_votes(config, {});
    sim::complete_commit_indexes(config, state.nodes_with_commit_index());
    return config;
}

void use_typed_commands(sim::Config& config, const TypedLogs& typed) {
    // The copies of an entry must be equal, even if only some rows give its command, or spell it differently.
    std::map<raft::LogPosition, std::string> texts;
    for (NodeId node = 0; node < typed.logs.size(); ++node) {
        const Terms& terms = typed.logs[node].terms;
        for (Index index = typed.assumed_entries + 1; index <= terms.size(); ++index) {
            const auto position = static_cast<std::size_t>(index - typed.assumed_entries - 1);
            const bool is_given = node < typed.commands.size() && position < typed.commands[node].size();
            std::string& text = texts[{terms[static_cast<std::size_t>(index - 1)], index}];
            if (text.empty() && is_given) text = typed.commands[node][position];
        }
    }
    const auto is_executable = [](const auto& entry) { return file::parse_typed_command(entry.second).has_value(); };
    const bool are_executable = typed.assumed_entries == 0 && std::ranges::all_of(texts, is_executable);
    const auto command_at = [&](raft::LogPosition position) {
        const auto text = texts.find(position);
        if (text == texts.end()) return raft::kOmittedCommand;
        return are_executable ? *file::parse_typed_command(text->second) : file::foreign_command_of(text->second);
    };
    for (raft::Disk& disk : config.disks) {
        raft::Log log;
        for (const raft::Entry& entry : disk.log.entries())
            log.append({entry.term, command_at({entry.term, log.last_index() + 1})});
        disk.log = std::move(log);
    }
}

} // namespace practice::inline abi
