// The result of an election that a node would start now, and what is still missing afterwards.
#include <gtest/gtest.h>

#include <set>

#include "raft/why/answers/outlook.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;
using why_tests::find;
using why_tests::kMs;

constexpr std::uint64_t kEnough = 1'000'000;

// Node 0 leads three nodes from 110 ms on, and appends a client's entry at 205 ms. Every message takes 5 ms, but those
// from node 0 to node 1 take 60 ms.
history::Run slow_link(std::vector<sim::TimedInput> more) {
    std::vector<sim::TimedInput> inputs{{0, sim::Latency{{5 * kMs, 5 * kMs}, {}, {}}},
                                        {100 * kMs, sim::FireTimer{0}},
                                        {150 * kMs, sim::Latency{{60 * kMs, 60 * kMs}, 0, 1}},
                                        {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}};
    inputs.insert(inputs.end(), more.begin(), more.end());
    sim::Config config;
    config.options.nodes = 3;
    config.options.replicate = raft::Replicate::AtOnce;
    return history::Run(config, inputs);
}

TEST(PlayedElection, is_lost_to_an_entry_in_flight) {
    history::Run run = slow_link({{206 * kMs, sim::Kill{0}}});
    const sim::World& world = run.at(207 * kMs);
    ASSERT_EQ(world.servers[2].node.log.last_index(), 0U) << "both logs are still empty";
    const std::vector<Condition> conditions = why::conditions_of(why::Leads{1}, world);
    const Condition* votes = find(conditions, Need::WouldGetVotes);
    ASSERT_NE(votes, nullptr);
    EXPECT_EQ(votes->status, Status::Missing);
    EXPECT_EQ(votes->without,
              (std::vector<why::Without>{{0, Hindrance::Stopped, Hindrance::None, true}, {2, Hindrance::LogGrows}}));
}

TEST(PlayedElection, is_won_by_the_node_that_gets_the_entry) {
    history::Run run = slow_link({{206 * kMs, sim::Kill{0}}});
    const std::vector<Condition> conditions = why::conditions_of(why::Leads{2}, run.at(207 * kMs));
    const Condition* votes = find(conditions, Need::WouldGetVotes);
    ASSERT_NE(votes, nullptr);
    EXPECT_EQ(votes->status, Status::Met);
    EXPECT_TRUE(votes->have.contains(1) && votes->have.contains(2));
}

TEST(Outlook, names_the_node_that_will_lead_instead) {
    history::Run run = slow_link({{206 * kMs, sim::Kill{0}}, {250 * kMs, sim::FireTimer{2}}});
    const why::Claim claim = why::Leads{1};
    const auto outlook = why::outlook_of(run, {0, 251 * kMs}, claim, kEnough);
    ASSERT_TRUE(outlook);
    EXPECT_FALSE(outlook->reached);
    const Condition* candidacy = find(outlook->missing, Need::Stands);
    ASSERT_NE(candidacy, nullptr);
    EXPECT_EQ(candidacy->peer, 2);
}

// Node 2 still hears the leader for a moment after it is asked. Its log has been longer all the time.
TEST(PlayedElection, is_lost_to_a_log_that_is_newer_already) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.extensions.insert(raft::Rule::PreVote);
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {150 * kMs, sim::Isolate{1}},
                              {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                              {300 * kMs, sim::Kill{0}},
                              {310 * kMs, sim::Heal{}}});
    std::set<Hindrance> reasons;
    for (sim::Time at = 350 * kMs; at < 450 * kMs; at += kMs) {
        const std::vector<Condition> conditions = why::conditions_of(why::Leads{1}, run.at(at));
        const Condition* votes = find(conditions, Need::WouldGetVotes);
        if (votes == nullptr) continue;
        for (const why::Without& one : votes->without) {
            if (one.node == 2) reasons.insert(one.by);
        }
    }
    EXPECT_EQ(reasons, std::set{Hindrance::NewerLog}) << "which remains true when it no longer hears the leader";
}

} // namespace
