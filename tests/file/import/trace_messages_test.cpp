// Matching deliveries with sends in an imported trace, and inferring node state from messages.
#include <gmock/gmock.h>

#include "raft/sim/capabilities.h"
#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

using testing::ElementsAre;

TEST(TraceMessages, without_ids_are_matched_by_their_fields) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "at": 1, "event": "message_sent", "type": "AppendEntries", "from": "A", "to": "B", "term": 1, "entries": 1 }
{ "at": 5, "event": "message_sent", "type": "AppendEntries", "from": "A", "to": "B", "term": 1, "entries": 2 }
{ "at": 8, "event": "message_delivered", "type": "AppendEntries", "from": "A", "to": "B", "term": 1, "entries": [1, 1] }
{ "at": 12, "event": "message_delivered", "type": "AppendEntries", "from": "A", "to": "B" })"));
    history::Run run(scenario.config);
    const sim::World& world = run.at(6 * sim::kMillisecond);
    EXPECT_EQ(world.network.find(1)->due, 12 * sim::kMillisecond)
        << "the oldest send that agrees with every given field";
    EXPECT_EQ(world.network.find(2)->due, 8 * sim::kMillisecond);
}

TEST(TraceMessages, imply_the_state_of_a_node_that_reports_nothing) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "at": 1, "event": "message_sent", "type": "RequestVote", "from": "A", "to": "B", "term": 25 }
{ "at": 2, "event": "message_sent", "type": "RequestVoteReply", "from": "B", "to": "A", "term": 25, "vote_granted": true }
{ "at": 3, "event": "message_sent", "type": "AppendEntries", "from": "A", "to": "B", "term": 25 })"));
    EXPECT_THAT(events_in(scenario),
                ElementsAre("A starts_election", "A message_sent", "B adopts_term", "B grants_vote", "B message_sent",
                            "A becomes_leader", "A message_sent"));
    const sim::World world = at_end(scenario);
    EXPECT_EQ(world.servers[0].node.role, raft::Role::Leader);
    EXPECT_EQ(world.servers[1].node.current_term, 25U);
    EXPECT_FALSE(sim::Capabilities(world).knows_state(2)) << "the trace never mentions C";
}

TEST(TraceMessages, imply_a_vote_in_the_term_of_the_request_if_the_reply_has_the_term_before) {
    const auto election = [](const std::string& candidate, int request_term, int reply_term) {
        return R"({ "event": "message_sent", "type": "RequestVote", "to": "B", "from": ")" + candidate +
               R"(", "term": )" + std::to_string(request_term) + " }\n" +
               R"({ "event": "message_sent", "type": "RequestVoteReply", "from": "B", "vote_granted": true, "to": ")" +
               candidate + R"(", "term": )" + std::to_string(reply_term) + " }\n";
    };
    const Scenario scenario = load_trace(three_node_trace(election("A", 1, 0) + election("C", 2, 1)));
    EXPECT_THAT(violations_in(scenario), testing::IsEmpty());
    const raft::Node voter = at_end(scenario).servers[1].node;
    EXPECT_EQ(voter.current_term, 2U);
    EXPECT_EQ(voter.voted_for, 2);
    EXPECT_THAT(violations_in(load_trace(three_node_trace(election("A", 1, 0) + election("C", 1, 1)))),
                ElementsAre(testing::StartsWith("one_vote_per_term")));
}

TEST(TraceMessages, imply_the_state_also_of_a_node_that_a_fault_or_timer_names) {
    const std::string sent =
        R"({ "event": "message_sent", "type": "AppendEntries", "from": "A", "to": "B", "term": 1 })";
    for (const std::string event : {"isolate", "timer_fires", "kill"}) {
        const std::string named = "\n{ \"event\": \"" + event + "\", \"node\": \"A\" }\n";
        const sim::World world = at_end(load_trace(three_node_trace(sent + named + sent)));
        EXPECT_EQ(sim::current_leader(world), 0) << event;
    }
}

TEST(TraceMessages, do_not_change_a_node_that_reports_its_own_state) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "at": 1, "event": "message_sent", "type": "AppendEntries", "from": "A", "to": "B", "term": 25 }
{ "at": 3, "node": "A", "term": 24 })"));
    EXPECT_THAT(events_in(scenario), ElementsAre("A message_sent", "A adopts_term"));
}

} // namespace
} // namespace file
