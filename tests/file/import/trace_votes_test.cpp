// Voting violations in an imported trace are classified correctly and attributed to the event that caused them.
#include <gmock/gmock.h>

#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::string five_node_trace(const std::string& lines) {
    return "{ \"event\": \"cluster\", \"nodes\": 5 }\n" + lines;
}

const std::string kTwoVotes = R"({ "at": 10, "node": "A", "role": "candidate", "term": 1, "voted_for": "A" }
{ "at": 12, "node": "E", "term": 1, "voted_for": "A" }
{ "at": 13, "node": "A", "role": "leader" }
)";

TEST(TraceVotes, leader_with_too_few_votes_is_flagged_at_its_election) {
    const std::string others = R"({ "at": 14, "node": "B", "role": "candidate", "term": 1, "voted_for": "B" }
{ "at": 15, "node": "C", "term": 1, "voted_for": )";
    for (const std::string vote : {"\"B\"", "null"}) {
        const std::string last = " }\n{ \"at\": 16, \"node\": \"D\", \"term\": 1, \"voted_for\": null }";
        EXPECT_THAT(violations_in(load_trace(five_node_trace(kTwoVotes + others + vote + last))),
                    ElementsAre("elected_by_majority 4"));
    }
}

TEST(TraceVotes, possibly_incomplete_votes_cause_no_violation) {
    EXPECT_THAT(violations_in(load_trace(five_node_trace(kTwoVotes))), IsEmpty()) << "three nodes report nothing";
    const std::string late = R"({ "at": 14, "node": "B", "term": 1, "voted_for": "A" }
{ "at": 15, "node": "C", "term": 1, "voted_for": null }
{ "at": 16, "node": "D", "term": 1, "voted_for": null })";
    EXPECT_THAT(violations_in(load_trace(five_node_trace(kTwoVotes + late))), IsEmpty())
        << "the line of a voter may come late";
    const std::string silent = R"({ "at": 14, "node": "B", "term": 1 }
{ "at": 15, "node": "C", "term": 1 }
{ "at": 16, "node": "D", "term": 1 })";
    EXPECT_THAT(violations_in(load_trace(five_node_trace(kTwoVotes + silent))), IsEmpty())
        << "these lines do not report votes";
}

TEST(TraceVotes, only_votes_of_members_count) {
    const std::string others = R"({ "at": 14, "node": "B", "term": 1, "voted_for": null }
{ "at": 15, "node": "C", "term": 1, "voted_for": null }
{ "at": 16, "node": "D", "term": 1, "voted_for": null })";
    const auto with_members = [&](const std::string& members) {
        return load_trace("{ \"event\": \"cluster\", \"nodes\": 5, \"members\": " + members + " }\n" + kTwoVotes +
                          others);
    };
    EXPECT_THAT(violations_in(with_members(R"(["A", "D", "E"])")), IsEmpty()) << "A and E are two of three";
    EXPECT_THAT(violations_in(with_members(R"("ABCD")")), ElementsAre("elected_by_majority 4")) << "E has no vote";
}

TEST(TraceVotes, erased_vote_is_distinguished_from_double_vote) {
    const std::string erased = R"({ "at": 10, "event": "starts_election", "node": "A", "term": 1 }
{ "at": 40, "node": "A", "role": "follower", "voted_for": null }
)";
    const Scenario scenario = load_trace(three_node_trace(erased));
    EXPECT_THAT(events_in(scenario), ElementsAre("A starts_election", "A steps_down", "A erases_vote"));
    EXPECT_THAT(violations_in(scenario), ElementsAre("vote_erased 3"));
    EXPECT_THAT(violations_in(load_trace(three_node_trace(erased + R"({ "at": 50, "node": "A", "voted_for": "C" })"))),
                ElementsAre("vote_erased 3", "one_vote_per_term 4"));
    EXPECT_THAT(violations_in(load_trace(three_node_trace(erased + R"({ "at": 50, "node": "A", "voted_for": "A" })"))),
                ElementsAre("vote_erased 3"))
        << "repeating a vote is not a second vote";
    EXPECT_THAT(violations_in(
                    load_trace(three_node_trace(erased + R"({ "at": 50, "node": "A", "term": 2, "voted_for": "C" })"))),
                ElementsAre("vote_erased 3"));
}

TEST(TraceVotes, absent_vote_may_be_written_in_several_ways) {
    for (const std::string nobody : {"null", "-1", "0", "\"0\"", "\"-1\"", "\"\""}) {
        const Scenario scenario = load_trace(
            "{ \"event\": \"cluster\", \"nodes\": [1, 2, 3] }\n"
            "{ \"node\": 1, \"term\": 1, \"voted_for\": " +
            nobody + " }");
        EXPECT_EQ(at_end(scenario).servers[0].node.voted_for, raft::kNobody) << nobody;
    }
}

} // namespace
} // namespace file
