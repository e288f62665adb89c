#include "raft/check/trace_evidence.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "raft/core/foreign_command.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/imported_trace.h"

namespace check {

bool can_judge(Property property, const sim::Config& config) {
    if (!config.imported) return true;
    const sim::Capabilities run(config);
    raft::NodeSet with_term; // term 0 means that the term is not reported
    bool has_leader = false;
    for (const raft::Node& state : config.imported->states) {
        if (state.current_term > 0) with_term.insert(state.id);
        has_leader = has_leader || (state.current_term > 0 && state.role == raft::Role::Leader);
    }
    int logs = 0;
    for (NodeId node = 0; node < config.options.nodes; ++node)
        logs += run.knows_log(node) ? 1 : 0;
    const int pair = std::min<int>(2, config.options.nodes); // enough nodes to compare
    const bool commits = run.knows(sim::Detail::Commit);
    const bool votes = run.knows(sim::Detail::VotedFor);
    switch (property) {
        case Property::ElectionSafety: return has_leader && with_term.size() >= pair;
        case Property::LeaderAppendOnly: return has_leader && logs > 0;
        case Property::LogMatching: return logs >= pair;
        case Property::LeaderCompleteness: return has_leader && commits && logs >= pair;
        case Property::StateMachineSafety: return commits && logs >= pair;
        case Property::OneVotePerTerm: return votes && !with_term.empty();
        case Property::TermsOnlyGrow: return !with_term.empty();
        case Property::ElectedByMajority: return has_leader && (votes || run.knows(sim::Detail::Votes));
        case Property::StoredByMajority:
            return commits && logs > config.options.nodes - raft::majority_of(config.options.nodes);
        case Property::StoredBeforeSent: return false; // no trace reports disks
        case Property::NodeInOrder: return commits;
    }
    return false;
}

bool is_log_up_to_date(const sim::World& world, NodeId node) {
    if (!world.config.imported) return true;
    const auto& short_logs = world.config.imported->short_logs;
    const auto first = std::ranges::lower_bound(short_logs, world.now, {}, &std::pair<sim::Time, NodeId>::first);
    const auto last = std::ranges::upper_bound(short_logs, world.now, {}, &std::pair<sim::Time, NodeId>::first);
    return std::find(first, last, std::pair(world.now, node)) != last;
}

bool may_be_stored_unreported(const sim::World& world, raft::Index index, const raft::Entry& entry,
                              raft::NodeSet holders, const std::function<bool(raft::NodeSet)>& is_quorum) {
    if (!world.config.imported) return false;
    const sim::ImportedTrace& trace = *world.config.imported;
    for (NodeId node = 0; node < world.node_count(); ++node) {
        const auto has_acknowledgment = [&](const sim::Server& leader) {
            return leader.node.match_index[node] >= index;
        };
        if (!sim::Capabilities(world).knows_log(node) || std::ranges::any_of(world.servers, has_acknowledgment)) {
            holders.insert(node);
        }
    }
    auto event = std::ranges::lower_bound(trace.events, world.now, {}, &sim::ImportedEvent::at);
    for (; event != trace.events.end() && !is_quorum(holders); ++event) {
        const auto* step = std::get_if<sim::ImportedStep>(&event->payload);
        if (step == nullptr) continue;
        const raft::Log& log = trace.states[step->state_index].log;
        if (index <= log.last_index() && raft::may_be_same(log.at(index), entry)) holders.insert(event->node);
    }
    return is_quorum(holders);
}

} // namespace check
