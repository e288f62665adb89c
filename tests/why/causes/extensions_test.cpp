// The causes of events that involve leadership transfers, snapshots and reads.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include "tests/why/causes/causes_of.h"
#include "tests/why/causes/causing_inputs.h"
#include "tests/why/small_clusters.h"

namespace {

using why_tests::causing_inputs;
using why_tests::has;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kD;
using why_tests::kE;
using why_tests::three_nodes;

using raft::NodeEventKind;
using raft::Rule;

// A leads from 100 ms on.
std::vector<sim::TimedInput> with_leader_a(std::vector<sim::TimedInput> inputs) {
    inputs.insert(inputs.begin(), {{100 * kMs, sim::FireTimer{kA}}});
    return inputs;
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
    const sim::Latency slow{sim::Range{150 * kMs, 150 * kMs}};
    history::Run run({}, with_leader_a({{399 * kMs, slow}, {400 * kMs, sim::TransferLeadership{kB}}}));
    EXPECT_TRUE(has<sim::Latency>(causing_inputs(run, NodeEventKind::AbortsTransfer, 900 * kMs)));
}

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
            if (cause.record.is(NodeEventKind::SendsSnapshot)) {
                EXPECT_EQ(cause.record.peer, event.record.node);
            }
        });
    }
    EXPECT_EQ(installed, 2);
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

// The client asked once. Its read waits at node 0, which steps down when it hears the next leader, at 420 ms.
TEST(Reads, redirected_on_step_down_are_traced_back_to_their_request) {
    history::Run run = run_with(
        {Rule::BeginTermWithNoOp, Rule::ReadIndex},
        {{95 * kMs, sim::Isolate{0}}, {100 * kMs, kGet}, {300 * kMs, sim::FireTimer{1}}, {400 * kMs, sim::Heal{}}});
    const auto causes = why_tests::causing_inputs(run, raft::NodeEventKind::AnswersRead, 590 * kMs);
    EXPECT_TRUE(why_tests::has<sim::Request>(causes));
}

// Node 2 was stopped and is up again when node 1 asks; without it there would be no majority.
TEST(Causes, of_an_election_with_pre_vote_include_the_restart_of_a_voter) {
    history::Run run = run_with({Rule::PreVote}, {{200 * kMs, sim::Kill{0}},
                                                  {210 * kMs, sim::Kill{2}},
                                                  {230 * kMs, sim::Restart{2}},
                                                  {240 * kMs, sim::FireTimer{1}}});
    run.at(300 * kMs);
    bool restarted = false;
    for (const history::RecordedEvent event : run.history(0).events(240 * kMs, 300 * kMs)) {
        if (!event.record.is(raft::NodeEventKind::StartsElection) || event.record.node != 1) continue;
        why::each_cause(
            run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, std::uint64_t) {
                const bool is_input = cause.record.kind == history::Record::Kind::Input;
                restarted = restarted || (is_input && cause.page.input_of(cause.record) == sim::Input(sim::Restart{2}));
            });
        break;
    }
    EXPECT_TRUE(restarted);
}

} // namespace
