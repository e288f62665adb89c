// What a read without a log entry waits for, and the causes of its answer.
#include <gtest/gtest.h>

#include "raft/step_check/transitions.h"
#include "raft/why/answers/conditions.h"
#include "tests/why/causes/causing_inputs.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::Rule;
using why::Condition;
using why::Hindrance;
using why::Need;
using why::Status;
using why_tests::copy_of;
using why_tests::kMs;
using why_tests::three_nodes;

constexpr why::IsAnswered kRead{1};

// Three nodes, and every message takes 10 ms. Node 0 leads from 20 ms on. New entries and ReadIndex heartbeats are sent
// immediately.
history::Run run_with(raft::RuleSet extensions, std::vector<sim::TimedInput> later_inputs) {
    sim::Config config = three_nodes();
    config.options.replicate = raft::Replicate::AtOnce;
    config.options.extensions = extensions;
    config.timing.latency = {10 * kMs, 10 * kMs};
    std::vector<sim::TimedInput> inputs{{0, sim::FireTimer{0}}};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return history::Run(config, inputs);
}

constexpr sim::Request kGet{1, 0, {raft::Op::Get, 0}};

TEST(Reads, wait_for_a_majority_to_answer_after_they_arrived) {
    history::Run run = run_with(raft::RuleSet{Rule::BeginTermWithNoOp, Rule::ReadIndex}, {{100 * kMs, kGet}});
    const auto conditions = why::conditions_of(kRead, run.at(115 * kMs));
    EXPECT_EQ(copy_of(conditions, Need::TermHasBegun).status, Status::Met);
    const Condition heard = copy_of(conditions, Need::MajorityAnswered);
    EXPECT_EQ(heard.status, Status::Waits);
    EXPECT_EQ(heard.have, raft::NodeSet(0b001));
    EXPECT_EQ(heard.without, (std::vector<why::Without>{{1, Hindrance::InFlight}, {2, Hindrance::InFlight}}));
    EXPECT_TRUE(why::is_true(kRead, run.at(141 * kMs)));
}

TEST(Reads, of_a_leader_that_is_cut_off_are_not_answered) {
    history::Run run = run_with(raft::RuleSet{Rule::BeginTermWithNoOp, Rule::ReadIndex},
                                {{95 * kMs, sim::Isolate{0}}, {100 * kMs, kGet}});
    const Condition heard = copy_of(why::conditions_of(kRead, run.at(150 * kMs)), Need::MajorityAnswered);
    EXPECT_EQ(heard.status, Status::Missing);
    EXPECT_EQ(heard.without, (std::vector<why::Without>{{1, Hindrance::Cut}, {2, Hindrance::Cut}}));
}

TEST(Reads, wait_for_the_first_entry_of_the_leaders_term) {
    history::Run run = run_with(raft::RuleSet{Rule::ReadIndex}, {{100 * kMs, kGet}});
    const Condition begun = copy_of(why::conditions_of(kRead, run.at(115 * kMs)), Need::TermHasBegun);
    EXPECT_EQ(begun.status, Status::Waits);
    EXPECT_EQ(begun.index, 1U) << "the no-op that the leader appended for it";
}

// The client asked once. Its read waits at node 0, which steps down when it hears the next leader, at 420 ms.
TEST(Reads, redirected_on_step_down_are_traced_back_to_their_request) {
    history::Run run = run_with(
        {Rule::BeginTermWithNoOp, Rule::ReadIndex},
        {{95 * kMs, sim::Isolate{0}}, {100 * kMs, kGet}, {300 * kMs, sim::FireTimer{1}}, {400 * kMs, sim::Heal{}}});
    const auto causes = why_tests::causing_inputs(run, raft::NodeEventKind::AnswersRead, 590 * kMs);
    EXPECT_TRUE(why_tests::has<sim::Request>(causes));
}

} // namespace
