// The changes that would have made a claim true.
#include "raft/why/what_if/what_if.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/why/small_clusters.h"

namespace why_tests {
namespace {

using why::Finding;

std::vector<Finding> findings_for(history::Run& run, sim::Time at, const why::Claim& claim) {
    EXPECT_FALSE(why::is_true(claim, run.at(at)));
    why::WhatIf what_if(run, {0, at}, claim, why::answer_to(run, {0, at}, claim));
    while (!what_if.advance(run, 1000)) {
    }
    return what_if.findings();
}

// Replays the run from the start and returns whether the first leader's entry is committed by `until`.
bool is_committed(const std::vector<sim::TimedInput>& inputs, sim::Time until) {
    history::Run run({}, inputs);
    return std::ranges::any_of(run.at(until).servers, [](const sim::Server& server) {
        for (raft::Index index = 1; index <= server.node.commit_index; ++index) {
            const raft::Entry& entry = server.node.log.at(index);
            if (entry.client == 1 && entry.request == 1 && entry.term == 1) return true;
        }
        return false;
    });
}

TEST(WhatIf, finds_until_when_a_repair_would_have_helped) {
    auto [run, leader, other] = cut_off_leader();
    const sim::Time now = 2000 * kMs; // the others have another leader by then
    const std::vector<Finding> findings = findings_for(run, now, why::Committed{leader, 1});
    ASSERT_EQ(findings.size(), 2U);
    EXPECT_EQ(findings[0].kind, Finding::Kind::InTime);
    EXPECT_EQ(findings[1].kind, Finding::Kind::Without);
    for (const Finding& finding : findings) {
        const std::vector<sim::TimedInput> inputs = why::inputs_of(finding.variation, run.inputs(0));
        EXPECT_TRUE(is_committed(inputs, finding.reached.value()));
        EXPECT_FALSE(is_committed(inputs, finding.reached.value() - 1));
    }
    std::vector<sim::TimedInput> too_late = why::inputs_of(findings[0].variation, run.inputs(0));
    for (sim::TimedInput& input : too_late)
        input.at += input.at == findings[0].inputs_at ? why::kTrialStep : 0;
    EXPECT_FALSE(is_committed(too_late, now + why::kTrialDuration));
}

TEST(WhatIf, lists_only_the_inputs_that_are_needed) {
    history::Run run(three_nodes(), {{0, sim::Kill{kA}}, {0, sim::Kill{kB}}});
    const std::vector<Finding> findings = findings_for(run, 500 * kMs, why::HasLeader{});
    ASSERT_FALSE(findings.empty());
    ASSERT_EQ(findings[0].inputs.size(), 1U);
    EXPECT_TRUE(std::holds_alternative<sim::Restart>(findings[0].inputs[0]));
}

TEST(WhatIf, repairs_an_obstacle_that_hides_behind_another) {
    history::Run run(three_nodes(), {{0, sim::Kill{kB}}, {0, sim::Kill{kC}}, {0, sim::Isolate{kA}}});
    const std::vector<Finding> findings = findings_for(run, 500 * kMs, why::HasLeader{});
    ASSERT_FALSE(findings.empty());
    EXPECT_EQ(findings[0].kind, Finding::Kind::Now);
}

TEST(WhatIf, offers_nothing_if_waiting_is_as_fast) {
    history::Run run(three_nodes(), {{0, sim::Kill{kC}}, {10 * kMs, sim::FireTimer{kA}}});
    EXPECT_TRUE(findings_for(run, 12 * kMs, why::HasLeader{}).empty());
}

TEST(WhatIf, a_moved_fault_of_the_leader_keeps_its_original_node) {
    history::Run run(three_nodes(), {{100 * kMs, sim::FireTimer{kA}},
                                     {200 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}},
                                     {400 * kMs, sim::Kill{sim::kTheLeader}},
                                     {500 * kMs, sim::FireTimer{kB}}});
    const std::vector<Finding> findings = findings_for(run, 900 * kMs, why::KnowsCommitted{kA, 1});
    EXPECT_EQ(std::ranges::count(findings, Finding::Kind::Without, &Finding::kind), 1);
    EXPECT_EQ(std::ranges::count(findings, Finding::Kind::Later, &Finding::kind), 0)
        << "whenever A stops, it forgets what it knew";
}

} // namespace
} // namespace why_tests
