#include "raft/why/answers/obstacles.h"

#include <utility>

#include "raft/core/replication.h"
#include "raft/history/decision.h"
#include "raft/sim/capabilities.h"
#include "raft/why/answers/trace_facts.h"

namespace why::inline abi {
namespace {

using Kind = Statement::Kind;
using raft::Rule;

// For an imported trace: returns the rule that forbids the vote, judging by the reported state of the voter.
std::optional<Rule> reported_obstacle(const sim::World& world, NodeId voter, NodeId candidate,
                                      const sim::VoteRequest& request) {
    const raft::Node& node = world.servers[voter].node;
    if (has_newer_log(world, voter, request)) return Rule::VoteOnlyIfUpToDate;
    if (node.current_term > request.term) return Rule::VoteOnlyInCurrentTerm;
    const bool has_other_vote = node.voted_for != raft::kNobody && node.voted_for != candidate;
    if (node.current_term == request.term && has_other_vote) return Rule::VoteOncePerTerm;
    return std::nullopt;
}

} // namespace

std::optional<Statement> obstacle_to_vote(const sim::World& world, NodeId voter, NodeId candidate,
                                          const sim::VoteRequest& request) {
    raft::Node node = world.servers[voter].node;
    Statement obstacle{.node = candidate, .nodes = {voter}, .peer = node.voted_for, .term = node.current_term};
    std::optional<Rule> rule;
    if (sim::Capabilities(world).knows_all_events()) {
        // Only the rules of Figure 2 count. With extensions, the answer would depend on when the request arrives.
        node.options.extensions = {};
        const sim::EntryId last = request.last_entry.value_or(sim::EntryId());
        const auto decision = history::decision_about(
            std::move(node), {candidate, voter, 0, request.term, raft::RequestVote{last.index, last.term}});
        if (!decision || decision->event.kind != raft::NodeEventKind::RefusesVote) return std::nullopt;
        rule = decision->rule();
        obstacle.mistake = decision->mistake_in_rule();
    } else {
        rule = reported_obstacle(world, voter, candidate, request);
    }
    if (!rule) return std::nullopt;
    if (obstacle.mistake) {
        obstacle.kind = Kind::RefusedByMistake;
    } else if (rule == Rule::VoteOnlyIfUpToDate) {
        obstacle.kind = Kind::NewerLog;
    } else if (rule == Rule::VoteOnlyInCurrentTerm) {
        obstacle.kind = Kind::LaterTerm;
    } else {
        obstacle.kind = obstacle.peer == voter ? Kind::VotedForItself : Kind::VotedForOther;
    }
    return obstacle;
}

std::optional<Statement> obstacle_to_entries(const sim::World& world, NodeId follower, NodeId leader) {
    if (follower == leader || !sim::Capabilities(world).knows_all_events()) return std::nullopt;
    const raft::Node& node = world.servers[follower].node;
    // An empty AppendEntries with prevLogIndex 0 matches every log, so a rejection cannot be due to the log.
    const auto decision = history::decision_about(
        node, {leader, follower, 0, world.servers[leader].node.current_term, raft::AppendEntries{}});
    if (!decision || decision->event.kind != raft::NodeEventKind::RejectsEntries) return std::nullopt;
    return Statement{.kind = Kind::RejectsLeader, .node = follower, .peer = leader, .term = node.current_term};
}

std::optional<Statement> obstacle_to_commit(const sim::World& world, NodeId leader) {
    raft::Node node = world.servers[leader].node;
    if (node.options.mistakes.empty()) return std::nullopt;
    raft::Effects effects(raft::TraceLevel::Events);
    effects.begin(node.options.disabled_rules);
    raft::advance_commit_index(node, node.commit_index + 1, node.log.last_index(), effects);
    for (const raft::NodeEvent& event : effects.events) {
        if (event.kind == raft::NodeEventKind::KeepsUncommitted && !event.mistakes.empty())
            return Statement{.kind = Kind::MakesMistake, .nodes = {leader}, .mistake = event.mistakes.first()};
    }
    return std::nullopt;
}

bool set_quorum(Statement& tally, const raft::Configuration& configuration, const raft::Options& options) {
    const raft::Quorum quorum = configuration.quorum(tally.nodes);
    tally.group = quorum.group;
    tally.members = quorum.group == raft::Quorum::Group::OldMembers ? configuration.old_members : configuration.members;
    // A mistake may make half of the members enough, but only to win an election or to commit.
    const bool elects_or_commits =
        tally.kind == Kind::Votes || tally.kind == Kind::Copies || tally.kind == Kind::FewCopies;
    const int needed = raft::quorum_size(options, tally.members.size());
    if (!elects_or_commits || std::cmp_equal(needed, quorum.needed)) return quorum.is_reached();
    tally.mistake = options.mistakes.with(raft::MistakeInfo::AcceptsHalf).first();
    return std::cmp_greater_equal(quorum.agreeing, needed);
}

} // namespace why::inline abi
