// A follower that hears from the leader but whose replies are lost, so that the leader keeps sending it the same
// message.
#include <gtest/gtest.h>

#include "raft/why/answers/outlook.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::Op;
using why::Need;
using why::Status;
using why_tests::copy_of;
using why_tests::find;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kMs;

// A leads three nodes from 100 ms on, and does not hear C from 200 ms on. Every message takes 5 ms. Two entries are
// committed.
history::Run run_with_unheard_follower(sim::Config config, std::vector<sim::TimedInput> later_inputs = {}) {
    config.options.nodes = 3;
    config.options.replicate = raft::Replicate::AtOnce;
    std::vector<sim::TimedInput> inputs{{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                                        {100 * kMs, sim::FireTimer{kA}},
                                        {200 * kMs, sim::Cut{kC, kA, false}},
                                        {210 * kMs, sim::Request{1, kA, {Op::Set, 5}}},
                                        {250 * kMs, sim::Request{1, kA, {Op::Add, 1}}}};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return history::Run(config, inputs);
}

sim::Config one_entry_in_a_message() {
    sim::Config config;
    config.timing.max_entries = 1;
    return config;
}

TEST(UnheardFollower, gets_only_what_fits_into_the_first_message) {
    history::Run run = run_with_unheard_follower(one_entry_in_a_message());
    for (const why::Claim& claim : {why::Claim(why::HasLeadersLog{kC}), why::Claim(why::IsUpToDate{kC})}) {
        EXPECT_EQ(copy_of(why::conditions_of(claim, run.at(400 * kMs)), Need::LeaderHears).status, Status::Missing);
        EXPECT_FALSE(why::is_true(claim, run.at(4000 * kMs)));
    }
}

TEST(UnheardFollower, gets_everything_if_it_fits_into_one_message) {
    history::Run run = run_with_unheard_follower({});
    const sim::World& world = run.at(262 * kMs);
    ASSERT_FALSE(why::is_true(why::KnowsCommitted{kC, 2}, world));
    EXPECT_EQ(find(why::conditions_of(why::KnowsCommitted{kC, 2}, world), Need::LeaderHears), nullptr);
    EXPECT_TRUE(why::is_true(why::KnowsCommitted{kC, 2}, run.at(400 * kMs)));
}

// The snapshot covers both entries, and C has them already. So it learns nothing from it (Figure 13, 6).
TEST(UnheardFollower, does_not_learn_from_a_snapshot_what_is_committed) {
    history::Run run = run_with_unheard_follower({}, {{267 * kMs, sim::TakeSnapshot{kA}}});
    const auto conditions = why::conditions_of(why::KnowsCommitted{kC, 2}, run.at(270 * kMs));
    EXPECT_EQ(copy_of(conditions, Need::LeaderHears).status, Status::Missing);
    EXPECT_EQ(copy_of(conditions, Need::HearsFromLeader).status, Status::Met);
    EXPECT_FALSE(why::is_true(why::KnowsCommitted{kC, 2}, run.at(4000 * kMs)));
}

// Each part but the first waits for its answer.
TEST(UnheardFollower, gets_a_snapshot_only_if_it_comes_in_one_part) {
    for (const std::uint32_t parts : {1, 3}) {
        sim::Config config;
        config.options.snapshot_parts = parts;
        history::Run run = run_with_unheard_follower(
            config, {{205 * kMs, sim::Kill{kC}}, {290 * kMs, sim::TakeSnapshot{kA}}, {300 * kMs, sim::Restart{kC}}});
        const auto conditions = why::conditions_of(why::IsUpToDate{kC}, run.at(301 * kMs));
        const bool in_one_part = parts == 1;
        EXPECT_EQ(copy_of(conditions, Need::EntriesCome).status, in_one_part ? Status::Waits : Status::Missing);
        EXPECT_EQ(why::is_true(why::IsUpToDate{kC}, run.at(4000 * kMs)), in_one_part);
    }
}

// Each heartbeat carries the same snapshot again, which changes nothing.
TEST(UnheardFollower, gains_nothing_by_a_snapshot_that_it_has) {
    history::Run run = run_with_unheard_follower(
        {}, {{267 * kMs, sim::TakeSnapshot{kA}}, {280 * kMs, sim::Request{1, kA, {Op::Add, 2}}}});
    int in_flight_count = 0;
    for (sim::Time at = 400 * kMs; at < 500 * kMs; at += kMs) {
        const sim::World& world = run.at(at);
        const auto is_snapshot = [](const sim::InFlight* in_flight) {
            return std::holds_alternative<raft::InstallSnapshot>(in_flight->message.body);
        };
        in_flight_count += std::ranges::any_of(world.network.in_flight(), is_snapshot) ? 1 : 0;
        EXPECT_EQ(copy_of(why::conditions_of(why::HasLeadersLog{kC}, world), Need::EntriesCome).status,
                  Status::Missing);
    }
    EXPECT_GT(in_flight_count, 0);
}

} // namespace
