// The shipped scenarios about logs, replication and clients behave as their descriptions (scenario.ID.look) promise.
#include <gmock/gmock.h>

#include <algorithm>
#include <map>

#include "tests/file/played.h"

namespace file {
namespace {

using raft::Index;
using raft::NodeEventKind;
using raft::NodeId;
using raft::Role;
using sim::kMillisecond;
using sim::Time;
using testing::ElementsAre;
using testing::IsEmpty;

using ClientKind = sim::ClientEvent::Kind;
using MessageKind = sim::MessageEvent::Kind;

template <class Body>
const Body* body_of(const MessageRecord& record) {
    return std::get_if<Body>(&record.in_flight.message.body);
}

bool carries_entries(const MessageRecord& record) {
    const auto* append = body_of<raft::AppendEntries>(record);
    return append != nullptr && !append->entries.entries().empty();
}

Time time_of_first_reaching(const std::vector<NodeRecord>& records, Index index) {
    for (const NodeRecord& record : records) {
        if (record.event.index >= index) return record.at;
    }
    ADD_FAILURE() << "nothing about entry " << index;
    return 0;
}

TEST(NoOp, new_leaders_no_op_commits_the_old_leaders_entries) {
    PlayedScenario played("no-op");
    const sim::World& before = played.at(played.time_of("kill"));
    EXPECT_EQ(before.committed.index, 1U) << "only the no-op of A";
    EXPECT_THAT(log_of(before, C), ElementsAre("no-op t1", "SET 5 t1"));
    const NodeRecord commit = commit_of(played, 2);
    EXPECT_EQ(commit.node, B);
    EXPECT_EQ(commit.event.index, 3U) << "together with its own no-op";
    const auto retries = played.events_of_kind(ClientKind::Retries);
    ASSERT_FALSE(retries.empty());
    EXPECT_LT(commit.at, retries[0].at) << "no client has asked B for anything yet";
    EXPECT_EQ(find_client(played.at_end(), 1)->state, sim::Client::State::Done);
}

TEST(Snapshots, catch_up_a_node_whose_missing_entries_were_compacted) {
    PlayedScenario played("snapshots");
    const sim::World& before = played.at(played.time_of("restart"));
    EXPECT_EQ(before.servers[A].node.snapshot.last_index(), 4U);
    EXPECT_EQ(before.servers[E].disk.log.last_index(), 0U) << "it lacks entry 1, which the snapshot covers";
    const raft::Node& restarted = played.at_end().servers[E].node;
    EXPECT_EQ(restarted.snapshot.last_index(), 4U);
    EXPECT_EQ(restarted.log.last_index(), 5U) << "entry 5 follows as an entry";
    EXPECT_EQ(restarted.machine.value, 12);
}

TEST(Members, nodes_join_one_by_one_and_leave_together) {
    PlayedScenario played("members");
    const auto members_at = [&](sim::Time at) { return sim::configuration_of(played.at(at)); };
    EXPECT_EQ(members_at(690 * kMillisecond).members.bits(), 0b01111);
    EXPECT_EQ(members_at(990 * kMillisecond).members.bits(), 0b11111);
    EXPECT_EQ(sim::configuration_of(played.at_end()), (raft::Configuration{raft::NodeSet(0b11001), {}}));
    EXPECT_EQ(played.at_end().servers[E].node.machine.value, 7);
}

TEST(LeadershipTransfer, leaves_no_time_without_a_leader) {
    PlayedScenario played("hand-over");
    const sim::World& stopped = played.at(played.time_of("kill"));
    EXPECT_EQ(sim::current_leader(stopped), B) << "before A is stopped";
    EXPECT_EQ(stopped.servers[B].node.current_term, 2U);
    const sim::World& end = played.at_end();
    EXPECT_EQ(end.servers[A].node.current_term, 2U) << "no other election was needed";
    EXPECT_EQ(end.servers[A].node.machine.value, 10);
    EXPECT_FALSE(played.events_of_kind(ClientKind::Retries).empty()) << "A refuses a request during the transfer";
}

TEST(StaleRead, is_answered_by_the_lease_of_a_slow_clock_after_a_newer_value_was_committed) {
    PlayedScenario played("stale-read");
    const auto done = played.events_of_kind(ClientKind::Done);
    ASSERT_EQ(done.size(), 4U);
    EXPECT_EQ(done[1].event.result, 5) << "a correct read";
    EXPECT_EQ(done[2].event.result, 8);
    EXPECT_EQ(done[3].event.result, 5);
    EXPECT_EQ(played.events_of_kind(NodeEventKind::AnswersRead, A).back().event.reason.rule, raft::Rule::ReadByLease);
    const Time last_request_at = played.events_of_kind(ClientKind::Asks).back().at;
    EXPECT_GT(last_request_at, done[2].at) << "the newer value was known before";
}

TEST(SlowFollower, does_not_delay_a_commit) {
    PlayedScenario played("slow-follower");
    const auto done = played.events_of_kind(ClientKind::Done);
    ASSERT_EQ(done.size(), 3U);
    for (const Index index : {1U, 2U, 3U}) {
        EXPECT_LT(done[index - 1].at,
                  time_of_first_reaching(played.events_of_kind(NodeEventKind::AppendsEntries, E), index))
            << "the client has its answer before E has the entry";
    }
    for (const MessageRecord& record : played.messages()) {
        const raft::Message& message = record.in_flight.message;
        const bool slow = (message.from == A && message.to == E) || (message.from == E && message.to == A);
        if (!slow) continue;
        EXPECT_GT(record.in_flight.due - record.in_flight.sent, 100 * kMillisecond);
    }
}

TEST(SlowFollower, catches_up_in_the_end) {
    PlayedScenario played("slow-follower");
    EXPECT_EQ(played.events_of_kind(NodeEventKind::StartsElection).size(), 1U);
    expect_all_nodes_have(played.at_end(), 8, 3, 1);
}

TEST(SlowDisks, delay_sends_acknowledgements_and_commits_until_the_write_completes) {
    PlayedScenario played("slow-disks");
    const auto on_disk = [&played](Time time, NodeId node) {
        return played.at(time).servers[node].disk.log.last_index() >= 1;
    };
    int sent = 0;
    int acknowledged = 0;
    for (const MessageRecord& record : played.messages()) {
        if (record.kind != MessageKind::Sent) continue;
        if (carries_entries(record)) {
            EXPECT_TRUE(on_disk(record.at, A));
            ++sent;
        }
        const auto* reply = body_of<raft::AppendEntriesReply>(record);
        if (reply != nullptr && reply->success && reply->match_index == 1) {
            EXPECT_TRUE(on_disk(record.at, record.in_flight.message.from));
            ++acknowledged;
        }
    }
    EXPECT_GE(sent, 4);
    EXPECT_GE(acknowledged, 2);

    const Time commit = time_of_first_reaching(played.events_of_kind(NodeEventKind::Commits), 1);
    int written = 0;
    for (const NodeId node : {A, B, C, D, E})
        written += on_disk(commit, node) ? 1 : 0;
    EXPECT_GE(written, 3);
    EXPECT_GT(commit - played.events_of_kind(NodeEventKind::AppendsRequest)[0].at, 2 * 60 * kMillisecond)
        << "the leader's write, and after it the followers'";
    EXPECT_EQ(find_client(played.at_end(), 1)->state, sim::Client::State::Done);
}

TEST(OneCopy, entry_is_replicated_by_b_and_takes_effect_once) {
    PlayedScenario played("one-copy");
    const sim::World& crash = played.at(played.time_of("kill"));
    EXPECT_FALSE(crash.servers[A].up);
    for (const NodeId node : {B, C, D, E})
        EXPECT_EQ(crash.servers[node].node.log.last_index(), node == B ? 1U : 0U) << raft::name_of(node);
    EXPECT_EQ(crash.servers[A].disk.log.last_index(), 1U);

    const sim::World& world = played.at_end();
    EXPECT_THAT(leaders_of(world), ElementsAre(B));
    EXPECT_EQ(played.events_of_kind(ClientKind::Retries).size(), 1U);
    for (const NodeId node : {B, C, D, E}) {
        EXPECT_THAT(log_of(world, node), ElementsAre("SET 5 t1", "SET 5 t2"));
        EXPECT_EQ(world.servers[node].node.machine.value, 5);
        EXPECT_EQ(played.events_of_kind(NodeEventKind::Applies, node).size(), 1U);
        EXPECT_EQ(played.events_of_kind(NodeEventKind::AppliesWithoutEffect, node).size(), 1U);
    }
    EXPECT_EQ(find_client(world, 1)->state, sim::Client::State::Done);
}

TEST(NoCopy, new_leader_answers_the_client_and_the_old_entry_is_removed) {
    PlayedScenario played("no-copy");
    const sim::World& crash = played.at(played.time_of("kill"));
    EXPECT_EQ(copies_of(crash, 1, 1), 1);
    EXPECT_EQ(crash.servers[A].disk.log.last_index(), 1U);

    const auto done = played.events_of_kind(ClientKind::Done);
    ASSERT_EQ(done.size(), 1U);
    EXPECT_EQ(done[0].event.node, C);
    EXPECT_EQ(played.events_of_kind(ClientKind::Retries).size(), 1U);
    EXPECT_LT(done[0].at, played.time_of("restart"));

    const auto removed = played.events_of_kind(NodeEventKind::RemovesConflict);
    ASSERT_EQ(removed.size(), 1U);
    EXPECT_EQ(removed[0].node, A);
    EXPECT_GT(removed[0].at, played.time_of("restart"));
    expect_all_nodes_have(played.at_end(), 5, 1, 2);
    EXPECT_THAT(log_of(played.at_end(), A), ElementsAre("SET 5 t2"));
}

TEST(OldLeaderIsAsked, read_is_not_answered_during_the_partition) {
    PlayedScenario played("old-leader-is-asked");
    const sim::World& world = played.at(played.time_of("heal") - 1);
    EXPECT_THAT(leaders_of(world), ElementsAre(A, C));
    EXPECT_EQ(world.servers[A].node.current_term, 1U);
    EXPECT_THAT(log_of(world, A), ElementsAre("SET 5 t1", "GET t1"));
    EXPECT_EQ(world.servers[C].node.machine.value, 8);
    EXPECT_EQ(find_client(world, 1)->state, sim::Client::State::Waiting);
    EXPECT_EQ(find_client(world, 2)->state, sim::Client::State::Done);
}

TEST(OldLeaderIsAsked, read_is_not_answered_after_healing_because_its_entry_is_replaced) {
    PlayedScenario played("old-leader-is-asked");
    expect_all_nodes_have(played.at_end(), 8, 2, 2);
    EXPECT_EQ(find_client(played.at_end(), 1)->state, sim::Client::State::Unknown);
    const auto unknown = played.events_of_kind(ClientKind::Unknown);
    ASSERT_EQ(unknown.size(), 1U);
    EXPECT_GT(unknown[0].at, played.time_of("heal"));
}

TEST(AnswerLost, retry_is_recognized_and_not_applied_twice) {
    PlayedScenario played("answer-lost");
    std::vector<const MessageRecord*> lost;
    for (const MessageRecord& record : played.messages()) {
        if (record.kind == MessageKind::Lost) lost.push_back(&record);
    }
    ASSERT_EQ(lost.size(), 1U);
    EXPECT_EQ(lost[0]->lost_by, sim::LostBy::User);
    const auto* reply = body_of<raft::ClientReply>(*lost[0]);
    ASSERT_NE(reply, nullptr);
    EXPECT_EQ(reply->request, 2U);

    EXPECT_EQ(played.events_of_kind(ClientKind::Retries).size(), 1U);
    const auto recognized = played.events_of_kind(NodeEventKind::RecognizesRetry);
    ASSERT_EQ(recognized.size(), 1U);
    EXPECT_EQ(recognized[0].node, A);
    expect_all_nodes_have(played.at_end(), 7, 2, 1);
    EXPECT_EQ(played.events_of_kind(NodeEventKind::Applies).size(), 10U);
    EXPECT_EQ(find_client(played.at_end(), 1)->state, sim::Client::State::Done);
    EXPECT_EQ(find_client(played.at_end(), 1)->result, 7);
}

TEST(Duplicates, every_message_is_duplicated_and_some_are_reordered) {
    PlayedScenario played("duplicates");
    std::map<std::pair<NodeId, NodeId>, Time> latest_send_by_link;
    int sent = 0;
    int copies = 0;
    int overtaken = 0;
    for (const MessageRecord& record : played.messages()) {
        const raft::Message& message = record.in_flight.message;
        const int nodes = played.at(0).node_count();
        if (message.from >= nodes || message.to >= nodes) continue;
        EXPECT_NE(record.kind, MessageKind::Lost);
        if (record.kind == MessageKind::Sent) ++(record.in_flight.duplicate ? copies : sent);
        if (record.kind != MessageKind::Delivered) continue;
        Time& latest = latest_send_by_link[{message.from, message.to}];
        overtaken += record.in_flight.sent < latest ? 1 : 0;
        latest = std::max(latest, record.in_flight.sent);
    }
    EXPECT_EQ(copies, sent);
    EXPECT_GT(overtaken, 0);
}

TEST(Duplicates, change_nothing) {
    PlayedScenario played("duplicates");
    expect_all_nodes_have(played.at_end(), 7, 2, 1);
    EXPECT_THAT(log_of(played.at_end(), B), ElementsAre("SET 5 t1", "ADD 2 t1"));
    EXPECT_EQ(played.events_of_kind(NodeEventKind::Applies).size(), 10U);
    EXPECT_THAT(played.events_of_kind(NodeEventKind::AppliesWithoutEffect), IsEmpty());
}

TEST(ThreeInTenLost, lost_messages_are_retransmitted) {
    PlayedScenario played("three-in-ten-lost");
    EXPECT_EQ(played.time_of("loss"), 200 * kMillisecond);
    int lost = 0;
    int delivered = 0;
    std::map<NodeId, int> sends_of_entry_2; // how often entry 2 was sent to a node
    for (const MessageRecord& record : played.messages()) {
        if (record.at < played.time_of("loss")) continue;
        lost += record.kind == MessageKind::Lost ? 1 : 0;
        delivered += record.kind == MessageKind::Delivered ? 1 : 0;
        const bool sends_entry_2 = record.kind == MessageKind::Sent && carries_entries(record) &&
                                   body_of<raft::AppendEntries>(record)->prev_log_index == 1;
        if (sends_entry_2) ++sends_of_entry_2[record.in_flight.message.to];
    }
    EXPECT_GE(lost * 100, (lost + delivered) * 25);
    EXPECT_LE(lost * 100, (lost + delivered) * 35);
    EXPECT_GE(sends_of_entry_2[D], 3) << "two copies are lost";
    EXPECT_EQ(played.events_of_kind(NodeEventKind::StartsElection).size(), 1U);
    EXPECT_EQ(played.events_of_kind(ClientKind::Done).size(), 2U);
    expect_all_nodes_have(played.at_end(), 7, 2, 1);
}

TEST(ForeignEntries, are_found_by_backing_up_one_entry_at_a_time_and_replaced) {
    PlayedScenario played("foreign-entries");
    const sim::World& start = played.at(0);
    EXPECT_EQ(start.servers[A].node.log.last_index(), start.servers[B].node.log.last_index() + 1) << "B lacks one";
    EXPECT_EQ(copies_of(start, 2, 2), 1) << "C alone has it";
    EXPECT_THAT(log_of(start, C), ElementsAre("SET 1 t1", "SET 7 t2", "SET 8 t2", "SET 9 t2", "SET 6 t2"));

    std::vector<Index> next_indexes;
    for (const NodeRecord& backs_up : played.events_of_kind(NodeEventKind::BacksUp)) {
        if (backs_up.event.peer == C) next_indexes.push_back(backs_up.event.index);
    }
    EXPECT_THAT(next_indexes, ElementsAre(4, 3, 2));
    const auto removed = played.events_of_kind(NodeEventKind::RemovesConflict);
    ASSERT_EQ(removed.size(), 1U);
    EXPECT_EQ(removed[0].node, C);
    EXPECT_EQ(removed[0].event.index, 2U);

    expect_all_nodes_have(played.at_end(), 11, 5, 5);
    EXPECT_THAT(log_of(played.at_end(), C), ElementsAre("SET 1 t1", "ADD 2 t3", "ADD 3 t3", "ADD 4 t4", "ADD 1 t5"));
}

TEST(Figure8, leaves_an_old_entry_uncommitted_though_three_of_five_have_it) {
    PlayedScenario played("figure-8");
    const sim::World& world = played.at(played.time_of("kill") - 1);
    EXPECT_THAT(leaders_of(world), ElementsAre(A));
    EXPECT_EQ(world.servers[A].node.current_term, 4U);
    EXPECT_EQ(copies_of(played.at(0), 2, 2), 2);
    EXPECT_EQ(copies_of(world, 2, 2), 3);
    EXPECT_EQ(world.servers[A].node.match_index[C], 2U) << "A knows that";
    EXPECT_LT(world.servers[A].node.commit_index, 2U);
}

TEST(Figure8, e_overwrites_the_old_entry_everywhere) {
    PlayedScenario played("figure-8");
    EXPECT_THAT(leaders_of(played.at_end()), ElementsAre(E));
    EXPECT_EQ(copies_of(played.at_end(), 2, 2), 0);
    for (const NodeId node : {A, B, C, D, E})
        EXPECT_THAT(log_of(played.at_end(), node), ElementsAre("SET 1 t1", "SET 3 t3"));
    for (const NodeRecord& applied : played.events_of_kind(NodeEventKind::Applies))
        EXPECT_NE(applied.event.entry.command.number, 2);
}

} // namespace
} // namespace file
