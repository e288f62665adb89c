// The reason with which an answer begins is tested by experiment: the obstacle is removed, and the nodes play on.
#include <gtest/gtest.h>

#include <deque>
#include <map>

#include "raft/why/answers/present_reasons.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace why_tests::obstacles {
namespace {

using Kind = why::Statement::Kind;

// Lets all nodes run, with fast disks and without losses, for some rounds of the leader's heartbeats. Nobody times out
// and no client asks. Returns the leader's state afterwards.
raft::Node after_full_replication(const sim::World& world, raft::NodeId leader) {
    std::vector<raft::Node> nodes;
    for (const sim::Server& server : world.servers) {
        nodes.push_back(server.node);
        nodes.back().options.slow_disk = false;
        nodes.back().options.extensions = {};
        nodes.back().options.max_entries = 0;
        nodes.back().target_members = {};
        nodes.back().transfer = {};
    }
    raft::Effects effects;
    raft::step(nodes[leader],
               raft::Stored{.term = nodes[leader].current_term, .last_index = nodes[leader].log.last_index()}, effects);
    for (int round = 0; round < 5 && nodes[leader].role == raft::Role::Leader; ++round) {
        raft::step(nodes[leader], raft::TimerFired{}, effects);
        std::deque<raft::Message> messages(effects.messages.begin(), effects.messages.end());
        for (; !messages.empty(); messages.pop_front()) {
            if (messages.front().to == raft::kClientSide) continue;
            raft::step(nodes[messages.front().to], raft::Received{messages.front()}, effects);
            messages.insert(messages.end(), effects.messages.begin(), effects.messages.end());
        }
    }
    return nodes[leader];
}

TEST(Obstacles, copies_are_named_exactly_if_copies_would_commit_the_entry) {
    std::map<Kind, int> named;
    for (std::uint64_t seed = 1; seed <= tests::run_count(400, 1500); ++seed) {
        const sim::testing::VariedRun varied = sim::testing::run_without_mistakes(seed);
        if (!varied.config.options.is_correct_raft()) continue;
        history::Run run(varied.config, varied.inputs);
        const sim::World world = run.at(varied.moment);
        const auto leader = sim::current_leader(world);
        if (!leader) continue;
        const raft::Node& node = world.servers[*leader].node;
        const why::Committed claim{*leader, node.commit_index + 1};
        if (!why::is_applicable(claim, world) || why::is_true(claim, world)) continue;
        const history::BranchTime position{0, varied.moment};
        const Kind kind =
            why::present_reasons(run, position, world, claim, why::answer_to(run, position, claim, 0)).at(0).kind;
        const raft::Node after = after_full_replication(world, *leader);
        const bool commits = after.commit_index >= claim.index;
        if (!commits && after.role != raft::Role::Leader) continue; // it has learned of a later term
        EXPECT_EQ(commits, kind != Kind::OldTerm) << "seed " << seed << ": " << name_of(kind);
        ++named[kind];
    }
    for (const Kind kind : {Kind::FewCopies, Kind::Copies, Kind::OldTerm, Kind::OldTermWith})
        EXPECT_GT(named[kind], 0) << name_of(kind);
}

} // namespace
} // namespace why_tests::obstacles
