// The user inputs without which an event would not have happened are among its causes, however old they are.
#include "tests/why/causes/causing_inputs.h"

#include "tests/why/small_clusters.h"

namespace {

using raft::NodeEventKind;
using why_tests::causing_inputs;
using why_tests::has;
using why_tests::kA;
using why_tests::kB;
using why_tests::kC;

const sim::TimedInput kFirstLeader{100 * kMs, sim::FireTimer{kA}};

history::Run run_of(int nodes, const std::vector<sim::TimedInput>& later_inputs) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    std::vector<sim::TimedInput> inputs{kFirstLeader};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return history::Run(config, inputs);
}

// A leader sends nothing to a server that is no longer a member.
TEST(CausingInputs, election_of_removed_node_is_caused_by_its_removal) {
    history::Run one_left = run_of(3, {{300 * kMs, sim::ChangeMembers{raft::NodeSet::first(1), true}}});
    EXPECT_TRUE(has<sim::ChangeMembers>(causing_inputs(one_left, NodeEventKind::StartsElection, 554 * kMs)));
    history::Run other_leader =
        run_of(4, {{300 * kMs, sim::ChangeMembers{raft::NodeSet::first(3), true}}, {450 * kMs, sim::FireTimer{kB}}});
    const auto causes = causing_inputs(other_leader, NodeEventKind::StartsElection, 750 * kMs);
    EXPECT_TRUE(has<sim::ChangeMembers>(causes));
    EXPECT_FALSE(has<sim::FireTimer>(causes)) << "it would have heard nothing of the old leader either";
}

TEST(CausingInputs, old_leader_stepping_down_is_caused_by_the_repair) {
    history::Run cut_off = run_of(3, {{200 * kMs, sim::Isolate{kA}}, {600 * kMs, sim::Heal{}}});
    EXPECT_TRUE(has<sim::Heal>(causing_inputs(cut_off, NodeEventKind::StepsDown, 700 * kMs)));
    history::Run paused = run_of(3, {{150 * kMs, sim::Pause{kA}}, {600 * kMs, sim::Resume{kA}}});
    EXPECT_TRUE(has<sim::Resume>(causing_inputs(paused, NodeEventKind::RejectsEntries, 700 * kMs)));
}

TEST(CausingInputs, late_entry_is_caused_by_the_repair_that_let_it_through) {
    const sim::TimedInput request{260 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}};
    history::Run late = run_of(3, {{240 * kMs, sim::Cut{kA, kB, false}}, request, {320 * kMs, sim::Heal{}}});
    EXPECT_TRUE(has<sim::Heal>(causing_inputs(late, NodeEventKind::AppendsEntries, 500 * kMs)));
    history::Run in_time = run_of(3, {{240 * kMs, sim::Cut{kA, kB, false}}, {250 * kMs, sim::Heal{}}, request});
    EXPECT_FALSE(has<sim::Heal>(causing_inputs(in_time, NodeEventKind::AppendsEntries, 500 * kMs)));
}

// The client holds its second request back until its first one is answered.
TEST(CausingInputs, queued_request_is_caused_by_its_own_input) {
    history::Run run = run_of(3, {{200 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}},
                                  {205 * kMs, sim::Request{1, kA, {raft::Op::Add, 2}}},
                                  {206 * kMs, sim::Request{1, kA, {raft::Op::Add, 4}}}});
    run.at(400 * kMs);
    int request_count = 0;
    for (const history::RecordedEvent event : run.history(0).events(210 * kMs, 400 * kMs)) {
        if (!event.record.is(NodeEventKind::AppendsRequest)) continue;
        const raft::Command appended = event.page.node_event_of(event.record).entry.command;
        why::each_cause(run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, auto) {
            if (cause.record.kind != history::Record::Kind::Input) return;
            const auto* request = std::get_if<sim::Request>(&cause.page.input_of(cause.record));
            ASSERT_NE(request, nullptr);
            EXPECT_EQ(request->command, appended);
            ++request_count;
        });
    }
    EXPECT_EQ(request_count, 3);
}

// A voter that still hears from a leader ignores all candidates.
TEST(CausingInputs, vote_is_also_caused_by_what_cut_the_voter_off_from_the_leader) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.extensions = {raft::Rule::DisregardCandidates, raft::Rule::PreVote};
    for (const NodeEventKind kind : {NodeEventKind::GrantsPreVote, NodeEventKind::BecomesLeader}) {
        history::Run run(config, {kFirstLeader, {500 * kMs, sim::Pause{kA}}, {500 * kMs, sim::Cut{kA, kB, false}}});
        EXPECT_TRUE(has<sim::Pause>(causing_inputs(run, kind, 1200 * kMs))) << name_of(kind);
        history::Run separated(
            config, {kFirstLeader, {500 * kMs, sim::Cut{kA, kB, false}}, {510 * kMs, sim::Loss{100, kA, kC}}});
        const auto causes = causing_inputs(separated, kind, 1200 * kMs);
        EXPECT_TRUE(has<sim::Cut>(causes)) << name_of(kind);
        EXPECT_TRUE(has<sim::Loss>(causes)) << name_of(kind);
    }
}

TEST(CausingInputs, vote_for_transferee_is_not_caused_by_leader_silence) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.extensions = {raft::Rule::DisregardCandidates};
    history::Run run(config, {kFirstLeader, {400 * kMs, sim::TransferLeadership{kC}}});
    run.at(600 * kMs);
    int votes = 0;
    for (const history::RecordedEvent event : run.history(0).events(400 * kMs, 600 * kMs)) {
        if (!event.record.is(NodeEventKind::GrantsVote)) continue;
        ++votes;
        why::each_cause(run, {{0, event.record.at}, event.number()}, 0, [&](const history::RecordedEvent& cause, auto) {
            EXPECT_FALSE(cause.record.is(NodeEventKind::StepsDown));
        });
    }
    EXPECT_EQ(votes, 2);
}

// Only members and joining servers hear from the leader.
TEST(CausingInputs, first_event_of_new_server_is_caused_by_the_membership_change) {
    sim::Config config;
    config.options.nodes = 4;
    config.options.initial_members = raft::NodeSet::first(3);
    const sim::TimedInput add_member{300 * kMs, sim::ChangeMembers{raft::NodeSet::first(4), true}};
    history::Run run(config, {kFirstLeader, {200 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}}, add_member});
    EXPECT_TRUE(has<sim::ChangeMembers>(causing_inputs(run, NodeEventKind::RejectsEntries, 450 * kMs)));
    // The removed server does not know that it was removed.
    config.options.nodes = 3;
    config.options.initial_members = {};
    config.timing.election = {1000 * kMs, 1900 * kMs};
    history::Run again(config, {kFirstLeader,
                                {500 * kMs, sim::ChangeMembers{raft::NodeSet::first(2), true}},
                                {900 * kMs, sim::ChangeMembers{raft::NodeSet::first(3), true}}});
    EXPECT_TRUE(has<sim::ChangeMembers>(causing_inputs(again, NodeEventKind::RejectsEntries, 980 * kMs)));
}

TEST(CausingInputs, redirect_without_leader_is_caused_by_what_deposed_the_last_one) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.extensions = {raft::Rule::CheckQuorum};
    history::Run run(
        config, {kFirstLeader, {300 * kMs, sim::Isolate{kA}}, {700 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}}});
    EXPECT_TRUE(has<sim::Isolate>(causing_inputs(run, NodeEventKind::RedirectsClient, 750 * kMs)));
}

// Each time, the client asks a node that cannot answer. The last of those nodes is also stopped.
TEST(CausingInputs, client_retry_is_caused_by_stopping_the_node_it_asked) {
    const auto is_retry = [](const history::Record& record) {
        return record.kind == history::Record::Kind::Client &&
               static_cast<sim::ClientEvent::Kind>(record.subkind) == sim::ClientEvent::Kind::Retries;
    };
    const sim::TimedInput request{200 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}};
    history::Run leader = run_of(3, {{150 * kMs, sim::Isolate{kA}}, request, {600 * kMs, sim::Kill{kA}}});
    EXPECT_TRUE(has<sim::Kill>(why_tests::causing_inputs_of_last(leader, is_retry, 1300 * kMs)));
    history::Run paused = run_of(3, {{150 * kMs, sim::Isolate{kA}}, request, {600 * kMs, sim::Pause{kA}}});
    EXPECT_TRUE(has<sim::Pause>(why_tests::causing_inputs_of_last(paused, is_retry, 1300 * kMs)));
    sim::Config config;
    config.options.nodes = 3;
    history::Run follower(
        config,
        {{5 * kMs, sim::Isolate{kA}}, {10 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}}, {140 * kMs, sim::Kill{kA}}});
    EXPECT_TRUE(has<sim::Kill>(why_tests::causing_inputs_of_last(follower, is_retry, 700 * kMs)));
}

// Node C gets nothing while it is cut off, or stopped.
TEST(CausingInputs, missing_entries_are_caused_by_the_fault_that_blocked_them) {
    const sim::TimedInput request{200 * kMs, sim::Request{1, kA, {raft::Op::Set, 3}}};
    for (const raft::NodeId candidate : {kB, kC}) {
        const NodeEventKind refusal = candidate == kC ? NodeEventKind::RefusesVote : NodeEventKind::RejectsEntries;
        history::Run cut_off = run_of(
            3,
            {{150 * kMs, sim::Isolate{kC}}, request, {300 * kMs, sim::Heal{}}, {301 * kMs, sim::FireTimer{candidate}}});
        EXPECT_TRUE(has<sim::Isolate>(causing_inputs(cut_off, refusal, 340 * kMs))) << name_of(refusal);
    }
    history::Run stopped = run_of(
        3, {{150 * kMs, sim::Kill{kC}}, request, {300 * kMs, sim::TakeSnapshot{kA}}, {350 * kMs, sim::Restart{kC}}});
    EXPECT_TRUE(has<sim::Kill>(causing_inputs(stopped, NodeEventKind::InstallsSnapshot, 500 * kMs)));
}

// A leader that hears a majority answers a read at once.
TEST(CausingInputs, read_that_needs_an_entry_is_caused_by_what_ended_the_lease) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.extensions = {raft::Rule::ReadByLease, raft::Rule::DisregardCandidates,
                                 raft::Rule::BeginTermWithNoOp};
    history::Run run(config, {kFirstLeader,
                              {200 * kMs, sim::Kill{kB}},
                              {200 * kMs, sim::Kill{kC}},
                              {600 * kMs, sim::Request{1, kA, {raft::Op::Get, 0}}}});
    EXPECT_TRUE(has<sim::Kill>(causing_inputs(run, NodeEventKind::AppendsRequest, 620 * kMs)));
    // The loss alone would have caused an election, but not this event.
    history::Run separated(config, {kFirstLeader,
                                    {243 * kMs, sim::Loss{100, kA, kB}},
                                    {405 * kMs, sim::Isolate{kA}},
                                    {637 * kMs, sim::Loss{0, kA, kB}},
                                    {816 * kMs, sim::Request{1, kA, {raft::Op::Get, 0}}}});
    const auto causes = causing_inputs(separated, NodeEventKind::AppendsRequest, 840 * kMs);
    EXPECT_TRUE(has<sim::Isolate>(causes));
    EXPECT_FALSE(has<sim::Loss>(causes));
}

} // namespace
