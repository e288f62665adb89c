// Elections and commits that depend on replies which a disabled rule would have discarded.
#include "raft/why/causes/miscounts.h"

#include <gtest/gtest.h>

#include "tests/why/causes/causes_of.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::NodeEventKind;
using raft::Rule;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;

// Node 1's vote for term 1 arrives when node 0 is a candidate in term 2, in which node 1 has voted for itself.
history::Run late_vote(raft::RuleSet disabled) {
    sim::Config config = why_tests::three_nodes(disabled);
    config.seed = 6;
    config.timing.election = {900 * kMs, 950 * kMs};
    config.timing.latency = {10 * kMs, 10 * kMs};
    return history::Run(config, {{10 * kMs, sim::Cut{kA, kC}},
                                 {12 * kMs, sim::Latency{sim::Range{150 * kMs, 150 * kMs}, kB, kA}},
                                 {20 * kMs, sim::FireTimer{kA}},
                                 {40 * kMs, sim::Cut{kA, kB, false}},
                                 {100 * kMs, sim::FireTimer{kB}},
                                 {150 * kMs, sim::FireTimer{kA}}});
}

TEST(Miscounts, name_the_rule_by_which_a_vote_would_not_have_counted) {
    history::Run run = late_vote({Rule::CountOnlyCurrentVotes});
    const why::EventAt won = why_tests::events_of_kind(run, NodeEventKind::BecomesLeader, 180 * kMs).back();
    const history::History& history = run.history(0);
    EXPECT_EQ(why::miscount_of(history, history.event(won.number)).disabled_rules,
              raft::RuleSet{Rule::CountOnlyCurrentVotes});
}

TEST(Miscounts, name_nothing_where_all_votes_count) {
    history::Run run(why_tests::three_nodes({Rule::CountOnlyCurrentVotes}), {{100 * kMs, sim::FireTimer{kA}}});
    const why::EventAt won = why_tests::events_of_kind(run, NodeEventKind::BecomesLeader, 200 * kMs).back();
    const history::History& history = run.history(0);
    EXPECT_EQ(why::miscount_of(history, history.event(won.number)).disabled_rules, raft::RuleSet());
}

} // namespace
