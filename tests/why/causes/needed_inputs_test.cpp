// An input may be linked to an event step by step and still not be a cause, because without it the same event happens
// at the same time.
#include <gtest/gtest.h>

#include "tests/why/causes/causes_of.h"
#include "tests/why/causes/causing_inputs.h"
#include "tests/why/small_clusters.h"

namespace {

using raft::NodeEventKind;
using why_tests::causing_inputs;
using why_tests::has;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;
using why_tests::kD;

const sim::TimedInput kElectionOfA{100 * kMs, sim::FireTimer{kA}};

history::Run run_with_inputs(std::vector<sim::TimedInput> inputs, raft::RuleSet extensions = {}, std::uint64_t seed = 1,
                             int nodes = 3) {
    sim::Config config;
    config.seed = seed;
    config.options.nodes = nodes;
    config.options.extensions = extensions;
    inputs.insert(inputs.begin(), kElectionOfA);
    return history::Run(config, std::move(inputs));
}

// Node 2 is being removed, so it no longer hears from the leader. But the others vote for it only because the leader
// was killed before it sent the new entry.
TEST(NeededInputs, omit_the_second_reason_for_a_silence) {
    history::Run run =
        run_with_inputs({{400 * kMs, sim::ChangeMembers{raft::NodeSet::first(2), true}}, {410 * kMs, sim::Kill{kA}}},
                        {raft::Rule::BeginTermWithNoOp});
    const auto causes = causing_inputs(run, NodeEventKind::BecomesLeader, 600 * kMs);
    EXPECT_TRUE(has<sim::Kill>(causes));
    EXPECT_FALSE(has<sim::ChangeMembers>(causes));
}

TEST(NeededInputs, omit_a_pause_that_ended_before_it_mattered) {
    history::Run run =
        run_with_inputs({{200 * kMs, sim::Pause{kC}}, {300 * kMs, sim::Resume{kC}}, {301 * kMs, sim::FireTimer{kC}}});
    const auto causes = causing_inputs(run, NodeEventKind::BecomesLeader, 400 * kMs);
    EXPECT_FALSE(has<sim::Pause>(causes));
    EXPECT_FALSE(has<sim::Resume>(causes));
}

TEST(NeededInputs, omit_a_crash_of_a_node_that_already_knew_no_leader) {
    history::Run run = run_with_inputs({{320 * kMs, sim::Isolate{kC}},
                                        {640 * kMs, sim::Kill{kC}},
                                        {660 * kMs, sim::Restart{kC}},
                                        {700 * kMs, sim::Request{1, kC, {raft::Op::Set, 3}}}});
    const auto causes = causing_inputs(run, NodeEventKind::RedirectsClient, 715 * kMs);
    EXPECT_TRUE(has<sim::Isolate>(causes));
    EXPECT_FALSE(has<sim::Kill>(causes));
    EXPECT_FALSE(has<sim::Restart>(causes));
}

// The leader had already been removed and had stepped down.
TEST(NeededInputs, omit_the_crash_of_a_former_leader) {
    history::Run run =
        run_with_inputs({{500 * kMs, sim::ChangeMembers{raft::NodeSet{1, 2}, true}}, {610 * kMs, sim::Kill{kA}}});
    const auto causes = causing_inputs(run, NodeEventKind::StartsElection, 900 * kMs);
    EXPECT_TRUE(has<sim::ChangeMembers>(causes));
    EXPECT_FALSE(has<sim::Kill>(causes));
}

// Without the election, the node would not know a leader either.
TEST(NeededInputs, omit_an_election_if_there_never_was_a_leader) {
    history::Run run = run_with_inputs({{102 * kMs, sim::Request{1, kA, {raft::Op::Set, 1}}}});
    run.at(120 * kMs);
    std::vector<sim::Time> fired;
    for (const history::RecordedEvent event : run.history(0).events(0, 120 * kMs)) {
        if (!event.record.is(NodeEventKind::RedirectsClient)) continue;
        why::each_cause(run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, auto) {
            if (cause.record.kind == history::Record::Kind::Timer) fired.push_back(cause.record.at);
        });
    }
    EXPECT_TRUE(fired.empty());
}

// The leader's log has been more up to date since the configuration entry, not only since the client's entry.
TEST(NeededInputs, omit_a_later_entry_that_a_removed_node_also_lacks) {
    history::Run run = run_with_inputs({{200 * kMs, sim::ChangeMembers{raft::NodeSet::first(2), true}},
                                        {600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 1}}}},
                                       {raft::Rule::BeginTermWithNoOp});
    const auto causes = causing_inputs(run, NodeEventKind::StartsElection, 1600 * kMs);
    EXPECT_TRUE(has<sim::ChangeMembers>(causes));
    EXPECT_FALSE(has<sim::Request>(causes));
}

// While B was down it missed a request for its vote, which it would have refused.
TEST(NeededInputs, omit_a_crash_that_only_prevented_a_refusal) {
    history::Run run = run_with_inputs({{300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4), true}},
                                        {500 * kMs, sim::Kill{kB}},
                                        {650 * kMs, sim::Restart{kB}}},
                                       {}, 1, 5);
    const auto causes = causing_inputs(run, NodeEventKind::RefusesVote, 992 * kMs);
    EXPECT_TRUE(has<sim::ChangeMembers>(causes));
    EXPECT_FALSE(has<sim::Kill>(causes));
    EXPECT_FALSE(has<sim::Restart>(causes));
}

// Without the pause, the node would be in a later term and be refused for the same reason.
TEST(NeededInputs, omit_an_input_that_only_changed_the_term) {
    history::Run run = run_with_inputs({{250 * kMs, sim::Pause{kD}},
                                        {300 * kMs, sim::ChangeMembers{raft::NodeSet{0, 1, 2, 4}, true}},
                                        {500 * kMs, sim::Resume{kD}},
                                        {900 * kMs, sim::FireTimer{kD}}},
                                       {}, 1, 5);
    const auto causes = causing_inputs(run, NodeEventKind::RefusesVote, 931 * kMs);
    EXPECT_TRUE(has<sim::ChangeMembers>(causes));
    EXPECT_FALSE(has<sim::Pause>(causes));
}

// Node 2 starts an election because it was cut off, not because its clock was fast.
TEST(NeededInputs, list_the_real_cause_instead_of_an_irrelevant_setting) {
    sim::Config config;
    config.options.extensions = {raft::Rule::DisregardCandidates};
    config.timing.disk = 40 * kMs;
    history::Run run(
        config,
        {kElectionOfA, {400 * kMs, sim::SetClock{kC, 300}}, {415 * kMs, sim::Isolate{kC}}, {660 * kMs, sim::Heal{}}});
    const auto causes = causing_inputs(run, NodeEventKind::StartsElection, 885 * kMs);
    EXPECT_TRUE(has<sim::Isolate>(causes));
    EXPECT_FALSE(has<sim::SetClock>(causes));
}

// Node 1 was also being removed, but the leader stopped before it began the change.
TEST(NeededInputs, list_the_fault_and_not_a_change_that_had_no_effect) {
    history::Run run =
        run_with_inputs({{300 * kMs, sim::ChangeMembers{raft::NodeSet{0, 2}, true}}, {330 * kMs, sim::Kill{kA}}});
    const auto causes = causing_inputs(run, NodeEventKind::StartsElection, 521 * kMs);
    EXPECT_TRUE(has<sim::Kill>(causes));
    EXPECT_FALSE(has<sim::ChangeMembers>(causes));
}

// Without the request, only the indexes of the entries would differ.
TEST(NeededInputs, omit_a_request_that_only_lengthens_the_log) {
    history::Run run = run_with_inputs({{250 * kMs, sim::ChangeMembers{raft::NodeSet{0, 1}, false}},
                                        {280 * kMs, sim::Request{1, std::nullopt, {raft::Op::Add, 1}}}});
    const auto causes = causing_inputs(run, NodeEventKind::StartsElection, 554 * kMs);
    EXPECT_TRUE(has<sim::ChangeMembers>(causes));
    EXPECT_FALSE(has<sim::Request>(causes));
}

TEST(NeededInputs, list_both_outages_that_led_to_a_snapshot) {
    history::Run run = run_with_inputs({{150 * kMs, sim::Kill{kC}},
                                        {200 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 3}}},
                                        {500 * kMs, sim::TakeSnapshot{kA}},
                                        {700 * kMs, sim::Restart{kC}},
                                        {710 * kMs, sim::Kill{kC}},
                                        {900 * kMs, sim::Restart{kC}}});
    const std::vector<why_tests::Cause> causes =
        why_tests::causes_of(run, why_tests::events_of_kind(run, NodeEventKind::InstallsSnapshot, 960 * kMs).back());
    EXPECT_EQ(why_tests::times_of<sim::Kill>(causes), (std::vector<sim::Time>{710 * kMs, 150 * kMs}));
}

} // namespace
