// What happens to a client's request that is sent again.
#include <gtest/gtest.h>

#include <algorithm>

#include "raft/why/answers/conditions.h"
#include "raft/why/answers/retry.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Need;
using why_tests::kMs;

sim::Config three_nodes() {
    sim::Config config;
    config.options.nodes = 3;
    config.options.replicate = raft::Replicate::AtOnce;
    return config;
}

// Node 0 restarts and leads again. The client's second request is its entry 2 when a late copy of the first arrives.
TEST(Retry, a_late_copy_of_an_earlier_request_does_not_hide_the_newest) {
    history::Run run(three_nodes(), {{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                                     {100 * kMs, sim::FireTimer{0}},
                                     {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                     {201 * kMs, sim::Latency{{238 * kMs, 238 * kMs}}},
                                     {202 * kMs, sim::Retry{1}},
                                     {203 * kMs, sim::Latency{{5 * kMs, 5 * kMs}}},
                                     {400 * kMs, sim::Kill{0}},
                                     {401 * kMs, sim::Restart{0}},
                                     {410 * kMs, sim::FireTimer{0}},
                                     {430 * kMs, sim::Request{1, 0, {raft::Op::Add, 3}}}});
    const sim::World& world = run.at(441 * kMs);
    const raft::Log& log = world.servers[0].node.log;
    ASSERT_EQ(log.last_index(), 3U);
    ASSERT_EQ(log.at(3).request, 1U);
    const std::vector<Condition> conditions = why::conditions_of(why::IsAnswered{1}, world);
    const auto accepted = std::ranges::find(conditions, Need::RequestIsTaken, &Condition::need);
    ASSERT_NE(accepted, conditions.end());
    EXPECT_EQ(accepted->status, why::Status::Met);
    EXPECT_EQ(accepted->index, 2U);
}

// The leader is cut off with the request; the next one does not have it.
TEST(Retry, a_request_is_appended_again_only_where_the_leader_does_not_recognise_it) {
    const std::vector<sim::TimedInput> inputs{{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                                              {100 * kMs, sim::FireTimer{0}},
                                              {195 * kMs, sim::Isolate{0}},
                                              {200 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}},
                                              {250 * kMs, sim::FireTimer{1}}};
    history::Run run(three_nodes(), inputs);
    EXPECT_FALSE(why::would_append_again(run.at(240 * kMs), 0, 1)) << "its only leader has it in an entry of its term";
    EXPECT_TRUE(why::would_append_again(run.at(270 * kMs), 0, 1));

    sim::Config config = three_nodes();
    config.options.disabled_rules.insert(raft::Rule::AppendRequestOnce);
    history::Run unrecognised(config, inputs);
    EXPECT_TRUE(why::would_append_again(unrecognised.at(240 * kMs), 0, 1)) << "without the rule it is always appended";
}

} // namespace
