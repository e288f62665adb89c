// Causes and answers when a snapshot replaces entries.
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "raft/why/answers/conditions.h"
#include "raft/why/causes/causes.h"
#include "tests/why/causes/causes_of.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::NodeEventKind;
using why_tests::copy_of;
using why_tests::find;
using why_tests::kA;
using why_tests::kC;
using why_tests::kD;
using why_tests::kE;
using why_tests::kMs;

// A commits an entry while these nodes are stopped, and replaces it with a snapshot before they restart at 410 ms.
std::vector<sim::TimedInput> outage_of(std::vector<raft::NodeId> nodes) {
    std::vector<sim::TimedInput> inputs{{100 * kMs, sim::FireTimer{kA}}};
    for (const raft::NodeId node : nodes)
        inputs.push_back({150 * kMs, sim::Kill{node}});
    inputs.push_back({200 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}});
    inputs.push_back({400 * kMs, sim::TakeSnapshot{kA}});
    for (const raft::NodeId node : nodes)
        inputs.push_back({410 * kMs, sim::Restart{node}});
    return inputs;
}

TEST(SnapshotCauses, name_the_snapshot_that_was_sent_to_this_node) {
    history::Run run({}, outage_of({kD, kE}));
    run.at(500 * kMs);
    int installed = 0;
    for (const history::RecordedEvent event : run.history(0).events(0, 500 * kMs)) {
        if (!event.record.is(NodeEventKind::InstallsSnapshot)) continue;
        ++installed;
        why::each_cause(run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, auto) {
            if (cause.record.is(NodeEventKind::SendsSnapshot)) EXPECT_EQ(cause.record.peer, event.record.node);
        });
    }
    EXPECT_EQ(installed, 2);
}

// Each heartbeat carries the snapshot again, as long as the leader gets no reply.
TEST(SnapshotAnswers, say_that_no_answer_reaches_the_leader) {
    std::vector<sim::TimedInput> inputs = outage_of({kC});
    inputs.push_back({410 * kMs, sim::Cut{kC, kA, false}});
    inputs.push_back({420 * kMs, sim::Request{1, kA, {raft::Op::Add, 1}}});
    history::Run run({}, inputs);
    const auto conditions = why::conditions_of(why::HasLeadersLog{kC}, run.at(700 * kMs));
    const auto sends = std::ranges::find(conditions, why::Need::EntriesCome, &why::Condition::need);
    ASSERT_NE(sends, conditions.end());
    EXPECT_EQ(sends->status, why::Status::Missing);
    EXPECT_EQ(sends->index, 1U) << "the last entry that the snapshot covers";
    EXPECT_EQ(sends->without, (std::vector<why::Without>{{kC, why::Hindrance::Cut}})) << "so that healing is tried";
}

// The snapshot itself arrives, although no answer comes back.
TEST(SnapshotAnswers, say_that_it_is_sent_to_a_node_that_lacks_it) {
    std::vector<sim::TimedInput> inputs = outage_of({kC});
    inputs.push_back({410 * kMs, sim::Cut{kC, kA, false}});
    history::Run run({}, inputs);
    const auto conditions = why::conditions_of(why::HasLeadersLog{kC}, run.at(411 * kMs));
    const auto sends = std::ranges::find(conditions, why::Need::EntriesCome, &why::Condition::need);
    ASSERT_NE(sends, conditions.end());
    EXPECT_EQ(sends->status, why::Status::Waits);
}

TEST(SnapshotAnswers, omit_the_replies_when_the_snapshot_does_not_arrive) {
    std::vector<sim::TimedInput> inputs = outage_of({kC});
    inputs.push_back({410 * kMs, sim::Cut{kA, kC, false}});
    history::Run run({}, inputs);
    const auto conditions = why::conditions_of(why::HasLeadersLog{kC}, run.at(450 * kMs));
    EXPECT_EQ(copy_of(conditions, why::Need::HearsFromLeader).status, why::Status::Missing);
    EXPECT_EQ(find(conditions, why::Need::EntriesCome), nullptr);
}

// A new leader first probes with its last entry. It cannot back up until the logs match, because its own log is
// compacted there.
TEST(SnapshotAnswers, predict_the_snapshot_before_a_new_leader_knows_the_followers_log) {
    std::vector<sim::TimedInput> inputs = outage_of({kC});
    inputs.push_back({421 * kMs, sim::Kill{kA}});
    inputs.push_back({422 * kMs, sim::Restart{kA}});
    inputs.push_back({423 * kMs, sim::FireTimer{kA}});
    history::Run run({}, inputs);
    sim::Time at = 423 * kMs;
    while (run.at(at).servers[kA].node.role != raft::Role::Leader && at < 500 * kMs)
        at += kMs;
    ASSERT_GT(run.at(at).servers[kA].node.next_index[kC], 1U);
    const auto conditions = why::conditions_of(why::HasLeadersLog{kC}, run.at(at));
    EXPECT_EQ(find(conditions, why::Need::PreviousMatches), nullptr);
    const why::Condition sends = copy_of(conditions, why::Need::EntriesCome);
    EXPECT_EQ(sends.status, why::Status::Waits);
    EXPECT_EQ(sends.index, 1U) << "the last entry that the snapshot covers";
    EXPECT_TRUE(why::is_true(why::HasLeadersLog{kC}, run.at(at + 100 * kMs)));
}

// A is an isolated leader and has accepted a request when the others elect another leader, whose snapshot replaces that
// entry.
TEST(SnapshotCauses, of_an_unknown_outcome_include_the_clients_own_request) {
    history::Run run({}, {{100 * kMs, sim::FireTimer{kA}},
                          {200 * kMs, sim::Isolate{kA}},
                          {210 * kMs, sim::Request{1, kA, {raft::Op::Set, 9}}},
                          {300 * kMs, sim::FireTimer{kC}},
                          {400 * kMs, sim::Request{2, kC, {raft::Op::Set, 3}}},
                          {600 * kMs, sim::TakeSnapshot{kC}},
                          {610 * kMs, sim::Heal{}}});
    run.at(900 * kMs);
    for (const history::RecordedEvent event : run.history(0).events(610 * kMs, 900 * kMs)) {
        if (event.record.kind != history::Record::Kind::Client || event.record.client != 1) continue;
        bool has_request = false;
        why::each_cause(run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, auto) {
            has_request =
                has_request || (cause.record.kind == history::Record::Kind::Input && cause.record.at == 210 * kMs);
        });
        EXPECT_TRUE(has_request);
        return;
    }
    ADD_FAILURE() << "the client learned nothing";
}

// The old leader steps down because of a higher term. The contents of the snapshot that it had sent do not matter.
TEST(SnapshotCauses, of_a_step_down_after_a_refused_snapshot_exclude_its_contents) {
    const auto causes = why_tests::causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                                   {150 * kMs, sim::Kill{2}},
                                                   {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                                                   {260 * kMs, sim::TakeSnapshot{0}},
                                                   {300 * kMs, sim::Restart{2}},
                                                   {301 * kMs, sim::Isolate{2}},
                                                   {303 * kMs, sim::FireTimer{2}},
                                                   {310 * kMs, sim::FireTimer{2}},
                                                   {312 * kMs, sim::Heal{}}},
                                                  NodeEventKind::StepsDown, 0, 400 * kMs);
    EXPECT_EQ(why_tests::nodes_with(causes, NodeEventKind::RefusesSnapshot), std::set<raft::NodeId>{2});
    EXPECT_FALSE(why_tests::has_input<sim::TakeSnapshot>(causes));
    EXPECT_FALSE(why_tests::has_input<sim::Request>(causes));
}

} // namespace
