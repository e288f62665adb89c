// The causes of elections and leaders: what silenced the previous leader, and what kept others from winning.
#include "raft/core/message.h"
#include "tests/why/causes/causes_of.h"
#include "tests/why/small_clusters.h"

namespace {

using history::Record;
using raft::NodeEventKind;
using why_tests::Cause;
using why_tests::causes_of;
using why_tests::causes_of_last;
using why_tests::events_of_kind;
using why_tests::has_input;
using why_tests::nodes_with;
using why_tests::times_of;

// Returns the causes of the second leader's election in a run with these inputs.
std::vector<Cause> causes_of_second_leader(const std::vector<sim::TimedInput>& inputs) {
    history::Run run({}, inputs);
    const auto leaders = events_of_kind(run, NodeEventKind::BecomesLeader, 2000 * kMs);
    EXPECT_GE(leaders.size(), 2U);
    return leaders.size() < 2 ? std::vector<Cause>() : causes_of(run, leaders[1]);
}

TEST(Causes, of_a_leader_include_all_its_votes_and_the_kill_of_its_predecessor) {
    const auto causes = causes_of_second_leader({{600 * kMs, sim::Kill{sim::kTheLeader}}});
    EXPECT_EQ(nodes_with(causes, NodeEventKind::GrantsVote).size(), 2U) << "with its own that makes three of five";
    EXPECT_EQ(nodes_with(causes, NodeEventKind::StartsElection).size(), 1U);
    EXPECT_TRUE(has_input<sim::Kill>(causes));
}

TEST(Causes, of_a_leader_include_other_faults_that_silenced_its_predecessor) {
    EXPECT_TRUE(has_input<sim::Isolate>(causes_of_second_leader({{600 * kMs, sim::Isolate{sim::kTheLeader}}})));
    EXPECT_TRUE(has_input<sim::Pause>(causes_of_second_leader({{600 * kMs, sim::Pause{sim::kTheLeader}}})));
    const auto lossy = causes_of_second_leader({{600 * kMs, sim::Loss{100}}, {1200 * kMs, sim::Loss{0}}});
    EXPECT_TRUE(
        std::ranges::any_of(lossy, [](const Cause& cause) { return cause.record.is(sim::MessageEvent::Kind::Lost); }));
}

TEST(Causes, of_an_election_include_only_the_faults_it_needed) {
    const sim::TimedInput first{100 * kMs, sim::FireTimer{0}};
    const auto killed_too_late = causes_of_last({first, {250 * kMs, sim::Isolate{0}}, {430 * kMs, sim::Kill{0}}},
                                                NodeEventKind::StartsElection, 2, 500 * kMs);
    EXPECT_TRUE(has_input<sim::Isolate>(killed_too_late));
    EXPECT_FALSE(has_input<sim::Kill>(killed_too_late)) << "the others could not hear it any more";
    const auto restarted =
        causes_of_last({first, {250 * kMs, sim::Isolate{2}}, {300 * kMs, sim::Kill{2}}, {350 * kMs, sim::Restart{2}}},
                       NodeEventKind::StartsElection, 2, 800 * kMs);
    EXPECT_TRUE(has_input<sim::Isolate>(restarted)) << "restarted alone it would have heard the leader";
}

// Each cut leads to some election. Without any of them, the others would still disturb the cluster.
TEST(Causes, of_an_election_include_only_the_cut_between_the_leader_and_this_node) {
    const std::vector<sim::TimedInput> inputs{{100 * kMs, sim::FireTimer{0}},
                                              {500 * kMs, sim::Cut{0, 3, true}},
                                              {500 * kMs, sim::Cut{0, 4, true}},
                                              {500 * kMs, sim::Cut{0, 2, true}},
                                              {510 * kMs, sim::Request{1, 0, {raft::Op::Set, 7}}},
                                              {580 * kMs, sim::Kill{0}}};
    int elections = 0;
    for (const raft::NodeId node : {2, 3, 4}) {
        for (const Cause& cause : causes_of_last(inputs, NodeEventKind::StartsElection, node, 700 * kMs, 5)) {
            elections += cause.record.is(NodeEventKind::StartsElection) ? 1 : 0;
            if (!cause.input || !std::holds_alternative<sim::Cut>(*cause.input)) continue;
            EXPECT_EQ(std::get<sim::Cut>(*cause.input).to, node);
        }
    }
    EXPECT_GT(elections, 0);
}

// Without the pause, node 4 would also start an election soon, because node 2 does not hear the leader either and
// disrupts the others. But that would be a different election.
TEST(Causes, of_an_election_are_kept_even_if_a_different_election_would_happen_without_them) {
    sim::Config config;
    config.seed = 383;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {310 * kMs, sim::Request{1, 0, {raft::Op::Set, 1}}},
                              {400 * kMs, sim::Loss{100, raft::NodeId{2}, raft::NodeId{3}}},
                              {450 * kMs, sim::Loss{100, raft::NodeId{0}, raft::NodeId{2}}},
                              {500 * kMs, sim::Pause{0}},
                              {500 * kMs, sim::Isolate{1}},
                              {560 * kMs, sim::Kill{2}}});
    const auto elections = events_of_kind(run, NodeEventKind::StartsElection, 680 * kMs);
    ASSERT_GE(elections.size(), 2U);
    EXPECT_TRUE(has_input<sim::Pause>(causes_of(run, elections.back())));
}

TEST(Causes, of_an_election_include_only_the_first_of_two_sufficient_faults) {
    const auto causes =
        causes_of_last({{100 * kMs, sim::FireTimer{0}}, {500 * kMs, sim::Kill{0}}, {505 * kMs, sim::Isolate{2}}},
                       NodeEventKind::StartsElection, 2, 700 * kMs);
    EXPECT_TRUE(has_input<sim::Kill>(causes));
    EXPECT_FALSE(has_input<sim::Isolate>(causes));
}

TEST(Causes, of_an_election_exclude_faults_that_ended_before_the_leader_fell_silent) {
    history::Run run({}, {{100 * kMs, sim::FireTimer{0}},
                          {300 * kMs, sim::Kill{0}},
                          {700 * kMs, sim::Restart{0}},
                          {1200 * kMs, sim::Kill{sim::kTheLeader}},
                          {1205 * kMs, sim::Isolate{2}}});
    const auto elections = events_of_kind(run, NodeEventKind::StartsElection, 1500 * kMs);
    const auto after =
        std::ranges::find_if(elections, [](const auto& election) { return election.position.at > 1205 * kMs; });
    ASSERT_NE(after, elections.end());
    EXPECT_EQ(times_of<sim::Kill>(causes_of(run, *after)), std::vector<sim::Time>{1200 * kMs});
}

TEST(Causes, of_split_votes_exclude_restarts_that_only_shifted_their_times) {
    sim::Config config;
    config.timing.election = {200 * kMs, 200 * kMs};
    history::Run run(config, {{50 * kMs, sim::Kill{4}}, {60 * kMs, sim::Restart{4}}});
    const auto elections = events_of_kind(run, NodeEventKind::StartsElection, 850 * kMs);
    ASSERT_GT(elections.size(), 10U);
    EXPECT_FALSE(has_input<sim::Kill>(causes_of(run, elections.back())));
}

TEST(Causes, of_an_election_include_a_longer_heartbeat_interval) {
    sim::Timing rare;
    rare.heartbeat = 600 * kMs;
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}}, {500 * kMs, sim::SetTiming{rare}}},
                                       NodeEventKind::StartsElection, 2, 750 * kMs);
    EXPECT_TRUE(has_input<sim::SetTiming>(causes));
}

// Nodes 0 and 1 are cut off when node 2 becomes leader. They never hear from it, because it is stopped before the links
// are restored.
TEST(Causes, of_an_election_include_what_silenced_a_leader_the_node_never_heard) {
    sim::Partition partition;
    partition.group[0] = partition.group[1] = 1;
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {300 * kMs, partition},
                                        {310 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                                        {400 * kMs, sim::FireTimer{2}},
                                        {700 * kMs, sim::Kill{2}},
                                        {800 * kMs, sim::Heal{}}},
                                       NodeEventKind::StartsElection, 1, 1500 * kMs, 5);
    ASSERT_FALSE(causes.empty());
    EXPECT_TRUE(has_input<sim::Kill>(causes));
}

TEST(Causes, of_an_election_include_a_clock_sped_up_long_before) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}}, {400 * kMs, sim::SetClock{2, 300}}},
                                       NodeEventKind::StartsElection, 2, 560 * kMs);
    EXPECT_TRUE(has_input<sim::SetClock>(causes));
}

TEST(Causes, of_the_next_election_include_what_made_the_first_fail) {
    const auto causes = causes_of_last({{0, sim::Kill{2}}, {0, sim::Cut{1, 0, false}}, {10 * kMs, sim::FireTimer{0}}},
                                       NodeEventKind::StartsElection, 1, 250 * kMs);
    EXPECT_TRUE(has_input<sim::Cut>(causes));
}

// Node 2 is alone once the leader crashes at 1000 ms, and starts one election after another.
TEST(Causes, of_repeated_elections_include_voters_that_failed_before_the_leader_fell_silent) {
    const sim::TimedInput first{100 * kMs, sim::FireTimer{0}};
    const sim::TimedInput last{1000 * kMs, sim::Kill{sim::kTheLeader}};
    const auto causes_after = [&](const std::vector<sim::TimedInput>& between) {
        std::vector<sim::TimedInput> inputs{first};
        inputs.insert(inputs.end(), between.begin(), between.end());
        inputs.push_back(last);
        return causes_of_last(inputs, NodeEventKind::StartsElection, 2, 2500 * kMs);
    };
    EXPECT_EQ(times_of<sim::Kill>(causes_after({{300 * kMs, sim::Kill{1}}})),
              (std::vector<sim::Time>{1000 * kMs, 300 * kMs}));
    EXPECT_TRUE(has_input<sim::Pause>(causes_after({{300 * kMs, sim::Pause{1}}})));
    const auto both = causes_after({{300 * kMs, sim::Cut{1, 2, true}}, {400 * kMs, sim::Kill{1}}});
    EXPECT_TRUE(has_input<sim::Cut>(both)) << "of two faults that are each enough, the first";
    EXPECT_EQ(times_of<sim::Kill>(both), std::vector<sim::Time>{1000 * kMs});
    const auto restarted =
        causes_after({{300 * kMs, sim::Kill{1}}, {400 * kMs, sim::Restart{1}}, {500 * kMs, sim::Kill{1}}});
    EXPECT_EQ(times_of<sim::Kill>(restarted), (std::vector<sim::Time>{1000 * kMs, 500 * kMs}));
}

// Cutting off node 2 cuts the link between nodes 1 and 2 again, so the first cut is not a cause.
TEST(Causes, of_repeated_elections_exclude_cuts_superseded_by_a_later_one) {
    sim::Partition alone;
    alone.group[2] = 1;
    const auto causes =
        causes_of_last({{100 * kMs, sim::FireTimer{0}}, {300 * kMs, sim::Isolate{1}}, {1000 * kMs, alone}},
                       NodeEventKind::StartsElection, 2, 2500 * kMs);
    EXPECT_TRUE(has_input<sim::Partition>(causes));
    EXPECT_FALSE(has_input<sim::Isolate>(causes));
}

TEST(Causes, of_failed_pre_votes_include_voters_that_failed_earlier) {
    const auto causes =
        causes_of_last({{100 * kMs, sim::FireTimer{0}}, {300 * kMs, sim::Kill{1}}, {1000 * kMs, sim::Kill{0}}},
                       NodeEventKind::RequestsPreVotes, 2, 2500 * kMs, 3, raft::Rule::PreVote);
    EXPECT_EQ(times_of<sim::Kill>(causes), (std::vector<sim::Time>{1000 * kMs, 300 * kMs}));
}

// Nodes 3 and 4 are already stopped when node 1 becomes leader, so it can only hear from nodes 0 and 2.
TEST(Causes, of_a_check_quorum_step_down_include_nodes_that_failed_before_the_election) {
    const auto causes = causes_of_last({{100 * kMs, sim::Kill{3}},
                                        {110 * kMs, sim::Kill{4}},
                                        {120 * kMs, sim::FireTimer{1}},
                                        {900 * kMs, sim::Kill{0}}},
                                       NodeEventKind::StepsDown, 1, 1500 * kMs, 5, raft::Rule::CheckQuorum);
    EXPECT_EQ(times_of<sim::Kill>(causes), (std::vector<sim::Time>{900 * kMs, 110 * kMs, 100 * kMs}));
}

TEST(Causes, of_a_leader_include_the_repair_that_reconnected_it) {
    const auto causes =
        causes_of_last({{100 * kMs, sim::FireTimer{0}}, {250 * kMs, sim::Isolate{2}}, {600 * kMs, sim::Heal{}}},
                       NodeEventKind::BecomesLeader, 2, 800 * kMs);
    ASSERT_FALSE(causes.empty()) << "it won";
    EXPECT_TRUE(has_input<sim::Heal>(causes));
}

// Node 1 has voted for node 2. Its refusal reaches node 0 only after node 0 has started another election, or never.
TEST(Causes, of_the_next_election_exclude_refusals_that_had_not_arrived) {
    const sim::TimedInput other{100 * kMs, sim::FireTimer{2}};
    const sim::TimedInput own_timeout{101 * kMs, sim::FireTimer{0}};
    const auto late = causes_of_last({other, own_timeout, {102 * kMs, sim::Pause{1}}, {250 * kMs, sim::Resume{1}}},
                                     NodeEventKind::StartsElection, 0, 256 * kMs);
    EXPECT_EQ(nodes_with(late, NodeEventKind::RefusesVote), std::set<raft::NodeId>{2});
    EXPECT_TRUE(has_input<sim::Pause>(late));
    EXPECT_FALSE(has_input<sim::Resume>(late));
    const auto lost =
        causes_of_last({other, own_timeout, {115 * kMs, sim::Cut{1, 0, false}}, {115 * kMs, sim::Kill{2}}},
                       NodeEventKind::StartsElection, 0, 300 * kMs);
    EXPECT_EQ(nodes_with(lost, NodeEventKind::RefusesVote), std::set<raft::NodeId>{2});
}

// Three of five nodes refuse to vote for node 0. The vote of node 3, which the request does not reach, would not be
// enough.
TEST(Causes, of_the_next_election_exclude_lost_votes_that_could_not_have_decided) {
    const auto causes = causes_of_last({{99 * kMs, sim::Loss{100, raft::NodeId{4}, raft::NodeId{3}}},
                                        {99 * kMs, sim::Loss{100, raft::NodeId{4}, raft::NodeId{0}}},
                                        {99 * kMs, sim::Loss{100, raft::NodeId{0}, raft::NodeId{3}}},
                                        {100 * kMs, sim::FireTimer{4}},
                                        {110 * kMs, sim::FireTimer{0}}},
                                       NodeEventKind::StartsElection, 0, 342 * kMs, 5);
    EXPECT_EQ(nodes_with(causes, NodeEventKind::RefusesVote), (std::set<raft::NodeId>{1, 2}));
    EXPECT_FALSE(
        std::ranges::any_of(causes, [](const Cause& cause) { return cause.record.is(sim::MessageEvent::Kind::Lost); }));
}

// Three of five nodes are stopped. So the vote of node 4, which one request does not reach, would not be enough either.
TEST(Causes, of_the_next_election_exclude_lost_votes_when_too_few_nodes_are_up) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {300 * kMs, sim::Kill{2}},
                                        {310 * kMs, sim::Kill{3}},
                                        {320 * kMs, sim::Kill{0}},
                                        {420 * kMs, sim::Loss{100, raft::NodeId{1}, raft::NodeId{4}}}},
                                       NodeEventKind::StartsElection, 1, 900 * kMs, 5);
    EXPECT_TRUE(has_input<sim::Kill>(causes));
    EXPECT_FALSE(
        std::ranges::any_of(causes, [](const Cause& cause) { return cause.record.is(sim::MessageEvent::Kind::Lost); }));
}

// The old leader's second message to node 4 is lost after node 4 has moved to the next term.
TEST(Causes, of_an_election_exclude_lost_messages_that_the_node_would_have_rejected) {
    sim::Config config;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}}, {300 * kMs, sim::Loss{60}}});
    int lost = 0;
    for (const why::EventAt& election : events_of_kind(run, NodeEventKind::StartsElection, 1500 * kMs)) {
        for (const Cause& cause : causes_of(run, election)) {
            const bool is_lost_append = cause.record.is(sim::MessageEvent::Kind::Lost) &&
                                        cause.record.body == raft::Body(raft::AppendEntries()).index();
            if (!is_lost_append) continue;
            ++lost;
            for (const why::EventAt& other : events_of_kind(run, NodeEventKind::AdoptsTerm, cause.record.at)) {
                const Record adopted = run.history(0).event(other.number).record;
                EXPECT_FALSE(adopted.node == cause.record.node && adopted.term > cause.record.term);
            }
        }
    }
    EXPECT_GT(lost, 0);
}

// Node 2 is removed without knowing it, and its elections make the old leader step down. The only other member is
// stopped.
TEST(Causes, of_a_hopeless_election_include_what_keeps_the_node_from_winning) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {300 * kMs, sim::ChangeMembers{raft::NodeSet::first(2), true}},
                                        {500 * kMs, sim::Kill{1}}},
                                       NodeEventKind::StartsElection, 0, 1200 * kMs);
    EXPECT_TRUE(has_input<sim::Kill>(causes));
}

} // namespace
