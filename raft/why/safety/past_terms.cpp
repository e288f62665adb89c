#include "raft/why/safety/past_terms.h"

#include <algorithm>

#include "raft/sim/logs.h"

namespace why::inline abi {
namespace {

raft::Term present_term(const sim::Server& server) {
    return server.up ? server.node.current_term : server.disk.current_term;
}

} // namespace

raft::NodeSet votes_cast_for(const sim::World& world, raft::NodeId candidate, raft::Term term) {
    const auto has_vote = [&](const auto& state) { return state.current_term == term && state.voted_for == candidate; };
    raft::NodeSet voters;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        const sim::Server& server = world.servers[node];
        const bool had_vote_at_start = !world.config.disks.empty() && has_vote(world.config.disks[node]);
        if (had_vote_at_start || (server.up ? has_vote(server.node) : has_vote(server.disk))) voters.insert(node);
    }
    return voters;
}

bool has_entry_of_term(const sim::World& world, raft::Term term) {
    const auto has_entry = [term](const raft::Log& log) {
        raft::Index index = log.last_index();
        while (log.term_at(index) > term)
            --index;
        return index > 0 && log.term_at(index) == term;
    };
    return std::ranges::any_of(world.servers, has_entry, sim::log_of) ||
           std::ranges::any_of(world.config.disks, has_entry, &raft::Disk::log);
}

bool may_have_been_won(const sim::World& world, raft::Term term, const raft::Configuration& configuration) {
    raft::NodeSet in_later_term;
    for (raft::NodeId node = 0; node < world.node_count(); ++node) {
        if (present_term(world.servers[node]) > term) in_later_term.insert(node);
    }
    const auto may_have_won = [&](const sim::Server& server) {
        const raft::Node& node = server.node;
        const bool is_still_candidate = server.up && node.role == raft::Role::Candidate && node.current_term == term;
        const raft::NodeSet voters = votes_cast_for(world, node.id, term).union_with(in_later_term);
        return !is_still_candidate && voters.contains(node.id) &&
               (configuration.quorum(voters).is_reached() || node.configuration.quorum(voters).is_reached());
    };
    return has_entry_of_term(world, term) || std::ranges::any_of(world.servers, may_have_won);
}

} // namespace why::inline abi
