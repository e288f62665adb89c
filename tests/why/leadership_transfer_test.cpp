// Answers during a leadership transfer.
#include <gtest/gtest.h>

#include <vector>

#include "raft/why/answers/conditions.h"
#include "raft/why/answers/refusal.h"
#include "tests/why/causes/causing_inputs.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::NodeEventKind;
using why::Need;
using why::Status;
using why_tests::causing_inputs;
using why_tests::copy_of;
using why_tests::find;
using why_tests::has;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kMs;

// A leads from 100 ms on.
std::vector<sim::TimedInput> with_leader_a(std::vector<sim::TimedInput> inputs) {
    inputs.insert(inputs.begin(), {{100 * kMs, sim::FireTimer{kA}}});
    return inputs;
}

sim::Config config_with(raft::Rule extension) {
    sim::Config config;
    config.options.extensions.insert(extension);
    config.timing.latency = {10 * kMs, 10 * kMs};
    return config;
}

TEST(TransferAnswers, say_that_the_transferee_is_sent_timeout_now) {
    for (const sim::TimeMode time_mode : {sim::TimeMode::Timed, sim::TimeMode::Manual}) {
        history::Run run(
            config_with(raft::Rule::DisregardCandidates),
            with_leader_a({{400 * kMs, sim::TransferLeadership{kB}}, {401 * kMs, sim::SetTimeMode{time_mode}}}));
        const auto conditions = why::conditions_of(why::Leads{kB}, run.at(402 * kMs));
        EXPECT_EQ(copy_of(conditions, Need::ToldToStand).peer, kA);
        EXPECT_EQ(copy_of(conditions, Need::ToldToStand).status, Status::Waits);
        EXPECT_EQ(find(conditions, Need::Stands), nullptr) << "it does not wait for its timer";
        EXPECT_EQ(find(conditions, Need::WouldGetVotes), nullptr) << "it gets votes that it would not get by itself";
    }
}

// In manual mode the transferee lacks the newest entry, so the leader cannot send TimeoutNow yet.
TEST(TransferAnswers, mention_timeout_now_before_the_transferee_has_caught_up) {
    history::Run run({}, with_leader_a({{400 * kMs, sim::SetTimeMode{sim::TimeMode::Manual}},
                                        {401 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}}));
    sim::World world = run.at(402 * kMs);
    const auto request = std::ranges::find_if(world.network.in_flight(), [](const sim::InFlight* in_flight) {
        return std::holds_alternative<raft::ClientRequest>(in_flight->message.body);
    });
    sim::apply(world, sim::Deliver{(*request)->id});
    sim::apply(world, sim::TransferLeadership{kB});
    ASSERT_FALSE(world.servers[kA].node.transfer.timeout_now_sent);
    EXPECT_EQ(copy_of(why::conditions_of(why::Leads{kB}, world), Need::ToldToStand).peer, kA);
}

TEST(TransferAnswers, never_say_that_a_voter_ignores_the_transferee) {
    history::Run run(config_with(raft::Rule::DisregardCandidates),
                     with_leader_a({{400 * kMs, sim::TransferLeadership{kB}}, {412 * kMs, sim::Cut{kB, kC}}}));
    const sim::World& world = run.at(413 * kMs);
    ASSERT_EQ(world.servers[kB].node.role, raft::Role::Candidate);
    const why::Condition votes = copy_of(why::conditions_of(why::Leads{kB}, world), Need::HasVotes);
    for (const why::Without& missing : votes.without)
        EXPECT_FALSE(why::is_of_leader(missing.by)) << "node " << int{missing.node};
}

// B has every entry, but its answers do not come back.
TEST(TransferAnswers, say_that_the_leader_does_not_learn_the_transferees_progress) {
    history::Run run({}, with_leader_a({{140 * kMs, sim::Cut{kB, kA, false}},
                                        {150 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}},
                                        {400 * kMs, sim::TransferLeadership{kB}}}));
    const why::Condition timeout_now =
        copy_of(why::conditions_of(why::Leads{kB}, run.at(450 * kMs)), Need::ToldToStand);
    EXPECT_EQ(timeout_now.status, Status::Missing);
    EXPECT_EQ(timeout_now.peer, kA);
    EXPECT_EQ(timeout_now.without, (std::vector<why::Without>{{kB, why::Hindrance::Cut}}));
    EXPECT_EQ(run.at(3000 * kMs).servers[kB].node.role, raft::Role::Follower);
}

TEST(TransferAnswers, say_why_a_request_is_refused) {
    history::Run run({}, with_leader_a({{400 * kMs, sim::Isolate{kB}},
                                        {401 * kMs, sim::TransferLeadership{kB}},
                                        {402 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}}));
    const auto conditions = why::conditions_of(why::IsAnswered{1}, run.at(450 * kMs));
    EXPECT_EQ(copy_of(conditions, Need::TakesRequests).node, kA);
    EXPECT_EQ(copy_of(conditions, Need::TakesRequests).peer, kB);
    EXPECT_TRUE(why::is_true(why::IsAnswered{1}, run.at(1500 * kMs))) << "it takes requests again";
}

TEST(TransferCauses, of_the_election_and_of_a_refusal_include_the_transfer_request) {
    history::Run run({}, with_leader_a({{400 * kMs, sim::TransferLeadership{kB}},
                                        {401 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}}));
    EXPECT_TRUE(has<sim::TransferLeadership>(causing_inputs(run, NodeEventKind::StartsElection, 600 * kMs)));
    EXPECT_TRUE(has<sim::TransferLeadership>(causing_inputs(run, NodeEventKind::BecomesLeader, 600 * kMs)));
    EXPECT_TRUE(has<sim::TransferLeadership>(causing_inputs(run, NodeEventKind::RefusesRequest, 600 * kMs)));
}

TEST(TransferCauses, of_an_aborted_transfer_include_the_fault_of_the_transferee) {
    for (const sim::TimedInput& fault : {sim::TimedInput{300 * kMs, sim::Isolate{kB}}, // Before the transfer request.
                                         sim::TimedInput{401 * kMs, sim::Kill{kB}}}) { // After it.
        std::vector<sim::TimedInput> inputs = with_leader_a({fault, {400 * kMs, sim::TransferLeadership{kB}}});
        std::ranges::stable_sort(inputs, {}, &sim::TimedInput::at);
        history::Run run({}, inputs);
        const auto causes = causing_inputs(run, NodeEventKind::AbortsTransfer, 900 * kMs);
        EXPECT_TRUE(has<sim::TransferLeadership>(causes));
        EXPECT_TRUE(causes.contains(fault.input.index()));
    }
}

// The transferee starts an election, but its RequestVote arrives too late.
TEST(TransferCauses, of_an_aborted_transfer_include_slow_messages) {
    const sim::Latency slow{{150 * kMs, 150 * kMs}};
    history::Run run({}, with_leader_a({{399 * kMs, slow}, {400 * kMs, sim::TransferLeadership{kB}}}));
    EXPECT_TRUE(has<sim::Latency>(causing_inputs(run, NodeEventKind::AbortsTransfer, 900 * kMs)));
}

} // namespace
