// The shipped scenarios about majorities, elections and timing behave as their descriptions (scenario.ID.look) promise.
#include <gmock/gmock.h>

#include "tests/file/played.h"

namespace file {
namespace {

using raft::NodeEventKind;
using raft::NodeId;
using raft::Role;
using sim::kMillisecond;
using sim::Time;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

using ClientKind = sim::ClientEvent::Kind;

std::vector<NodeId> nodes_of(const std::vector<NodeRecord>& records) {
    std::vector<NodeId> nodes;
    for (const NodeRecord& record : records)
        nodes.push_back(record.node);
    return nodes;
}

std::vector<NodeRecord> records_before(std::vector<NodeRecord> records, Time time) {
    std::erase_if(records, [time](const NodeRecord& record) { return record.at >= time; });
    return records;
}

// The votes that a leader received, and the number it needed.
std::vector<std::uint64_t> votes_and_needed(const NodeRecord& elected) {
    std::vector<std::uint64_t> numbers;
    for (const raft::FactValue& fact : elected.event.reason.used_facts()) {
        if (fact.fact() == raft::Fact::Votes || fact.fact() == raft::Fact::Needed) numbers.push_back(fact.value());
    }
    return numbers;
}

TEST(PreVote, isolated_node_keeps_its_term) {
    PlayedScenario played("pre-vote");
    const Time healed = played.time_of("heal");
    EXPECT_GT(played.events_of_kind(NodeEventKind::RequestsPreVotes, E).size(), 3U);
    EXPECT_EQ(played.at(healed).servers[E].node.current_term, 1U);
    EXPECT_EQ(current_leader(played.at_end()), A);
    EXPECT_EQ(played.at_end().servers[A].node.current_term, 1U);
    expect_all_nodes_have(played.at_end(), 5, 1, 1);
}

TEST(UnheardLeader, steps_down_after_an_election_timeout_and_its_client_succeeds_elsewhere) {
    PlayedScenario played("unheard-leader");
    const auto steps_down = played.events_of_kind(NodeEventKind::StepsDown, A);
    ASSERT_FALSE(steps_down.empty());
    EXPECT_EQ(steps_down[0].event.reason.rule, raft::Rule::CheckQuorum);
    EXPECT_LE(steps_down[0].at, played.time_of("partition") + 2 * 150 * kMillisecond);
    EXPECT_THAT(played.events_of_kind(ClientKind::Done), SizeIs(1));
}

TEST(OneOfThreeDown, commits_and_answers_with_two_copies) {
    PlayedScenario played("one-of-three-down");
    ASSERT_EQ(played.at(0).node_count(), 3);
    const NodeRecord commit = commit_of(played, 2);
    EXPECT_FALSE(played.at(commit.at).servers[C].up);
    EXPECT_EQ(copies_of(played.at(commit.at), 2, 1), 2);
    const auto done = played.events_of_kind(ClientKind::Done);
    ASSERT_EQ(done.size(), 2U);
    EXPECT_LT(done[1].at, played.time_of("restart"));
}

TEST(OneOfThreeDown, c_catches_up_after_its_restart) {
    PlayedScenario played("one-of-three-down");
    EXPECT_THAT(log_of(played.at(played.time_of("restart")), C), ElementsAre("SET 5 t1"));
    expect_all_nodes_have(played.at_end(), 7, 2, 1);
}

TEST(FourNodesTwoDown, commits_with_three_nodes_and_stalls_with_two) {
    PlayedScenario played("four-nodes-two-down");
    ASSERT_EQ(played.at(0).node_count(), 4);
    const auto done = played.events_of_kind(ClientKind::Done);
    ASSERT_EQ(done.size(), 2U);
    EXPECT_FALSE(played.at(done[0].at).servers[D].up);
    EXPECT_TRUE(played.at(done[0].at).servers[C].up);
    EXPECT_LT(done[0].at - played.time_of("request"), 100 * kMillisecond) << "at once";

    const Time restart = played.time_of("restart");
    const sim::World& waiting = played.at(restart - 1);
    EXPECT_EQ(copies_of(waiting, 2, 1), 2) << "half of the nodes";
    EXPECT_THAT(leaders_of(waiting), ElementsAre(A));
    EXPECT_EQ(waiting.servers[A].node.commit_index, 1U);
    EXPECT_EQ(find_client(waiting, 1)->state, sim::Client::State::Waiting);
}

TEST(FourNodesTwoDown, commits_the_pending_request_when_a_third_node_returns) {
    PlayedScenario played("four-nodes-two-down");
    const NodeRecord commit = commit_of(played, 2);
    EXPECT_GT(commit.at, played.time_of("restart"));
    EXPECT_GE(copies_of(played.at(commit.at), 2, 1), 3);
    EXPECT_EQ(find_client(played.at_end(), 1)->result, 7);
    EXPECT_FALSE(played.at_end().servers[D].up);
}

TEST(NineNodesFourDown, five_remaining_nodes_suffice_to_elect_and_commit) {
    PlayedScenario played("nine-nodes-four-down");
    const Time crash = played.time_of("kill");
    EXPECT_THAT(leaders_of(played.at(crash - 1)), ElementsAre(A));
    int up = 0;
    for (const sim::Server& server : played.at(crash).servers)
        up += server.up ? 1 : 0;
    EXPECT_EQ(up, 5);
    EXPECT_FALSE(played.at(crash).servers[A].up);

    const auto elected = played.events_of_kind(NodeEventKind::BecomesLeader);
    ASSERT_EQ(elected.size(), 2U);
    EXPECT_THAT(votes_and_needed(elected[1]), ElementsAre(5, 5));
    const NodeRecord commit = commit_of(played, 2);
    EXPECT_GT(commit.at, crash);
    EXPECT_EQ(copies_of(played.at(commit.at), 2, 2), 5);
    EXPECT_EQ(find_client(played.at_end(), 1)->state, sim::Client::State::Done);
    EXPECT_EQ(find_client(played.at_end(), 1)->result, 7);
}

TEST(EqualTimeouts, every_candidate_gets_only_its_own_vote_in_every_term) {
    PlayedScenario played("equal-timeouts");
    const Time change = played.time_of("timing");
    EXPECT_EQ(change, 550 * kMillisecond);
    std::vector<std::uint64_t> terms;
    for (const NodeRecord& election :
         records_before(played.events_of_kind(NodeEventKind::StartsElection), change + 100 * kMillisecond))
        terms.push_back(election.event.term);
    EXPECT_THAT(terms, ElementsAre(1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 3, 3, 3, 3, 3));
    for (const NodeRecord& vote :
         records_before(played.events_of_kind(NodeEventKind::GrantsVote), change + 100 * kMillisecond))
        ADD_FAILURE() << raft::name_of(vote.node) << " votes for another";
    for (const sim::Server& server : played.at(change).servers) {
        EXPECT_EQ(server.node.voted_for, server.node.id);
        EXPECT_EQ(server.node.role, Role::Candidate);
        EXPECT_EQ(server.timer_due - server.timer_armed, 200 * kMillisecond);
    }
}

TEST(EqualTimeouts, leader_is_elected_once_timeouts_are_random) {
    PlayedScenario played("equal-timeouts");
    const auto elections = played.events_of_kind(NodeEventKind::StartsElection);
    ASSERT_EQ(elections.size(), 16U) << "only one node starts an election in term 4";
    const auto elected = played.events_of_kind(NodeEventKind::BecomesLeader);
    ASSERT_EQ(elected.size(), 1U);
    EXPECT_EQ(elected[0].node, elections[15].node);
    EXPECT_THAT(leaders_of(played.at_end()), ElementsAre(elected[0].node));
    for (const sim::Server& server : played.at_end().servers)
        EXPECT_EQ(server.node.voted_for, elected[0].node);
}

TEST(SlowMessages, no_leader_is_elected_until_messages_get_faster) {
    PlayedScenario played("slow-messages");
    const sim::Timing& timing = played.scenario().config.timing;
    EXPECT_EQ(timing.latency, (sim::Range{120 * kMillisecond, 240 * kMillisecond}));
    EXPECT_EQ(timing.election, (sim::Range{150 * kMillisecond, 300 * kMillisecond}));
    const Time faster = played.time_of("latency");
    EXPECT_EQ(faster, 1200 * kMillisecond);
    EXPECT_GT(records_before(played.events_of_kind(NodeEventKind::StartsElection), faster).back().event.term, 3U);

    const auto elected = played.events_of_kind(NodeEventKind::BecomesLeader);
    ASSERT_EQ(elected.size(), 1U);
    EXPECT_GT(elected[0].at, faster);
    EXPECT_THAT(leaders_of(played.at_end()), ElementsAre(elected[0].node));
}

TEST(HearsNobody, deaf_node_deposes_every_leader_and_raises_the_term) {
    PlayedScenario played("hears-nobody");
    const sim::World& cut = played.at(played.time_of("cut"));
    for (const NodeId other : {A, B, C, D}) {
        EXPECT_TRUE(cut.network.link(other, E).cut);
        EXPECT_FALSE(cut.network.link(E, other).cut);
    }
    const Time heal = played.time_of("heal");
    EXPECT_THAT(nodes_of(records_before(played.events_of_kind(NodeEventKind::BecomesLeader), heal)),
                ElementsAre(A, B, C));
    std::vector<NodeId> deposed;
    for (const NodeRecord& adopts : played.events_of_kind(NodeEventKind::AdoptsTerm)) {
        const bool was_leader = played.at(adopts.at - 1).servers[adopts.node].node.role == Role::Leader;
        if (was_leader && adopts.event.peer == E) deposed.push_back(adopts.node);
    }
    EXPECT_THAT(deposed, ElementsAre(A, B));
    EXPECT_EQ(played.at(played.time_of("cut")).servers[A].node.current_term, 1U);
    EXPECT_EQ(played.at(heal).servers[A].node.current_term, 5U);
}

TEST(HearsNobody, deaf_node_never_becomes_leader_and_follows_once_the_links_heal) {
    PlayedScenario played("hears-nobody");
    EXPECT_GE(played.events_of_kind(NodeEventKind::StartsElection, E).size(), 3U);
    EXPECT_THAT(played.events_of_kind(NodeEventKind::BecomesLeader, E), IsEmpty());
    EXPECT_EQ(played.at(played.time_of("heal")).servers[E].node.role, Role::Candidate);
    EXPECT_THAT(leaders_of(played.at_end()), ElementsAre(C));
    for (const sim::Server& server : played.at_end().servers) {
        EXPECT_EQ(server.node.leader, C);
        EXPECT_EQ(server.node.current_term, 5U);
    }
}

TEST(ThreeGroups, term_grows_in_leaderless_groups_and_nothing_is_committed) {
    PlayedScenario played("three-groups");
    const Time heal = played.time_of("heal");
    const sim::World& world = played.at(heal - 1);
    for (const NodeId node : {A, B})
        EXPECT_EQ(world.servers[node].node.current_term, 1U);
    for (const NodeId node : {C, D, E})
        EXPECT_EQ(world.servers[node].node.current_term, 3U);
    EXPECT_THAT(leaders_of(world), ElementsAre(A));
    for (const sim::Server& server : world.servers)
        EXPECT_EQ(server.node.commit_index, 1U);
    EXPECT_THAT(log_of(world, B), ElementsAre("SET 5 t1", "ADD 2 t1"));
    EXPECT_EQ(find_client(world, 1)->state, sim::Client::State::Waiting);
}

TEST(ThreeGroups, client_is_answered_once_the_network_heals) {
    PlayedScenario played("three-groups");
    const auto done = played.events_of_kind(ClientKind::Done);
    ASSERT_EQ(done.size(), 2U);
    EXPECT_GT(done[1].at, played.time_of("heal"));
    EXPECT_EQ(done[1].event.result, 7);
    expect_all_nodes_have(played.at_end(), 7, 2, 4);
}

TEST(LeaderPauses, another_leader_is_elected_and_serves_clients) {
    PlayedScenario played("leader-pauses");
    const sim::World& world = played.at(played.time_of("resume") - 1);
    EXPECT_TRUE(world.servers[A].up);
    EXPECT_TRUE(world.servers[A].paused);
    EXPECT_EQ(world.servers[A].node.role, Role::Leader) << "it still believes that it leads";
    EXPECT_EQ(world.servers[A].node.current_term, 1U);
    EXPECT_EQ(world.servers[C].node.role, Role::Leader);
    EXPECT_EQ(world.servers[C].node.current_term, 2U);
    EXPECT_EQ(find_client(world, 1)->state, sim::Client::State::Done);
}

TEST(LeaderPauses, old_leader_steps_down_when_it_resumes) {
    PlayedScenario played("leader-pauses");
    const auto steps_down = played.events_of_kind(NodeEventKind::StepsDown);
    ASSERT_EQ(steps_down.size(), 1U);
    EXPECT_EQ(steps_down[0].node, A);
    EXPECT_EQ(steps_down[0].at, played.time_of("resume"));
    expect_all_nodes_have(played.at_end(), 2, 1, 2);
    EXPECT_THAT(leaders_of(played.at_end()), ElementsAre(C));
}

TEST(SplitVote, ends_when_the_next_term_has_a_single_candidate) {
    PlayedScenario played("split-vote");
    const auto elections = played.events_of_kind(NodeEventKind::StartsElection);
    ASSERT_EQ(elections.size(), 3U);
    EXPECT_EQ(elections[2].event.term, 2U);
    const auto elected = played.events_of_kind(NodeEventKind::BecomesLeader);
    EXPECT_THAT(nodes_of(elected), ElementsAre(elections[2].node));
    EXPECT_THAT(votes_and_needed(elected.at(0)), ElementsAre(3, 3));
}

} // namespace
} // namespace file
