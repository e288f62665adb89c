#include "raft/file/import/trace_votes.h"

#include <map>
#include <utility>

namespace file::inline abi {
namespace {

struct Election {
    std::size_t won_at = 0;            // the index of the event in which the node became leader
    raft::Configuration configuration; // the leader's configuration at that time
    raft::NodeSet voters;              // as far as the trace reports
    raft::NodeSet non_voters;          // voted for another node, or had still not voted after the leader won
};

using Elections = std::map<std::pair<raft::Term, raft::NodeId>, Election>; // keyed by term and leader

class VoteCounter {
  public:
    VoteCounter(const sim::ImportedTrace& trace, raft::NodeSet nodes_reporting_votes)
        : trace_(trace), nodes_reporting_votes_(nodes_reporting_votes) {}

    Elections elections() {
        for_each_state([&](std::size_t event_index, const raft::Node& node) {
            if (node.role != raft::Role::Leader) return;
            elections_.try_emplace({node.current_term, node.id},
                                   Election{.won_at = event_index, .configuration = node.configuration});
        });
        for_each_state([&](std::size_t event_index, const raft::Node& node) { observe(event_index, node); });
        for (const sim::ImportedEvent& event : trace_.events) {
            if (const auto* send = std::get_if<sim::ImportedSend>(&event.payload)) observe(send->message);
            if (const auto* end = std::get_if<sim::ImportedMessageEnd>(&event.payload)) observe(end->unreported);
        }
        return std::move(elections_);
    }

  private:
    void for_each_state(const auto& callback) const {
        for (std::size_t event_index = 0; event_index < trace_.events.size(); ++event_index) {
            const auto* step = std::get_if<sim::ImportedStep>(&trace_.events[event_index].payload);
            if (step != nullptr) callback(event_index, trace_.states[step->state_index]);
        }
    }

    void observe(std::size_t event_index, const raft::Node& node) {
        // Visits every election in the node's term. A broken run may have more than one.
        const auto first = elections_.lower_bound({node.current_term, 0});
        for (auto it = first; it != elections_.end() && it->first.first == node.current_term; ++it) {
            const raft::NodeId leader = it->first.second;
            Election& election = it->second;
            if (node.voted_for == leader) election.voters.insert(node.id);
            if (node.id == leader) {
                for (raft::NodeId voter = 0; voter < raft::kMaxNodes; ++voter) {
                    if (node.votes_granted.contains(voter)) election.voters.insert(voter);
                }
            } else if (nodes_reporting_votes_.contains(node.id) && node.voted_for != leader) {
                const bool cannot_have_voted = node.voted_for != raft::kNobody || event_index > election.won_at;
                if (cannot_have_voted) election.non_voters.insert(node.id);
            }
        }
    }

    void observe(const raft::Message& message) {
        const auto* reply = std::get_if<raft::RequestVoteReply>(&message.body);
        if (reply == nullptr || !reply->vote_granted) return;
        const auto found = elections_.find({message.term, message.to});
        if (found != elections_.end()) found->second.voters.insert(message.from);
    }

    const sim::ImportedTrace& trace_;
    raft::NodeSet nodes_reporting_votes_;
    Elections elections_;
};

} // namespace

void count_votes(sim::ImportedTrace& trace, raft::NodeSet nodes_reporting_votes) {
    const auto all = raft::NodeSet::first(static_cast<int>(trace.names.size()));
    for (const auto& [key, election] : VoteCounter(trace, nodes_reporting_votes).elections()) {
        const auto& [term, leader] = key;
        if (election.configuration.quorum(election.voters.union_with({leader})).is_reached()) continue;
        trace.confirms_all_elections = false;
        const raft::NodeSet certain_non_voters = election.non_voters.without(election.voters);
        if (!election.configuration.quorum(all.without(certain_non_voters)).is_reached())
            trace.minority_leaders.push_back({term, leader, static_cast<std::uint8_t>(election.voters.size())});
    }
}

} // namespace file::inline abi
