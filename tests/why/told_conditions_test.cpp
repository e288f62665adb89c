// In an imported trace, "why not" relies only on what the trace reports.
#include "raft/why/answers/told_conditions.h"

#include <gmock/gmock.h>

#include <algorithm>

#include "raft/file/import/trace_json.h"
#include "raft/sim/cursor.h"

namespace why_tests {
namespace {

using why::Need;
using why::Status;

sim::World import_trace(const std::string& lines) {
    const auto read = file::read_trace("{ \"event\": \"cluster\", \"nodes\": 3 }\n" + lines);
    if (const auto* problem = std::get_if<file::Problem>(&read)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return sim::Cursor(sim::Config{}).world();
    }
    const auto& scenario = std::get<file::Scenario>(read);
    sim::Cursor cursor(scenario.config);
    cursor.play({}, *scenario.until);
    return cursor.world();
}

std::vector<Need> missing(const why::Claim& claim, const sim::World& world) {
    EXPECT_TRUE(why::is_applicable(claim, world));
    EXPECT_FALSE(why::is_true(claim, world));
    std::vector<Need> needs;
    for (const why::Condition& one : why::conditions_of(claim, world)) {
        if (one.status != Status::Met) needs.push_back(one.need);
    }
    return needs;
}

constexpr std::string_view kFollowers =
    R"({ "node": "B", "role": "follower", "term": 2, "voted_for": "C", "log": [1, 1] }
{ "node": "C", "role": "candidate", "term": 2, "voted_for": "C", "log": [1, 1] }
)";

TEST(TraceConditions, know_members_and_snapshots) {
    const sim::World world = import_trace(R"({ "node": "B", "role": "follower", "term": 1, "log": [] }
{ "node": "C", "role": "follower", "term": 1, "log": [] }
{ "node": "A", "role": "leader", "term": 1, "log": [1, 1, 1], "commit": 2, "members": ["A", "B"] }
{ "node": "A", "snapshot": 2 })");
    EXPECT_THAT(missing(why::HasLeadersLog{1}, world), testing::ElementsAre(Need::EntriesCome));
    EXPECT_THAT(missing(why::HasLeadersLog{2}, world), testing::ElementsAre(Need::IsSentLog));
    EXPECT_THAT(missing(why::Leads{2}, world), testing::ElementsAre(Need::Stands, Need::IsSentLog));
}

TEST(TraceConditions, know_what_is_committed_though_a_log_does_not_report_its_terms) {
    const sim::World world = import_trace(R"({ "node": "A", "role": "follower", "term": 1, "log": [1] }
{ "node": "B", "role": "leader", "term": 1, "log": [1, 1], "commit": 2 }
{ "node": "C", "role": "follower", "term": 1, "first": 2, "log": [1] })");
    EXPECT_TRUE(why::is_true(why::Committed{0, 1}, world));
}

TEST(TraceConditions, name_the_rule_that_keeps_a_vote_back) {
    const sim::World voted =
        import_trace(std::string(kFollowers) +
                     R"({ "node": "A", "role": "candidate", "term": 2, "voted_for": "A", "log": [1, 1] })");
    EXPECT_THAT(missing(why::VotesFor{1, 0}, voted), testing::ElementsAre(Need::VoteIsFree));
    EXPECT_THAT(missing(why::Leads{0}, voted), testing::ElementsAre(Need::HasVotes));
    const sim::World short_log = import_trace(
        std::string(kFollowers) + R"({ "node": "A", "role": "candidate", "term": 3, "voted_for": "A", "log": [1] })");
    EXPECT_THAT(missing(why::VotesFor{1, 0}, short_log), testing::ElementsAre(Need::CandidateUpToDate));
    const sim::World old_term =
        import_trace(std::string(kFollowers) +
                     R"({ "node": "A", "role": "candidate", "term": 1, "voted_for": "A", "log": [1, 1] })");
    EXPECT_THAT(missing(why::VotesFor{1, 0}, old_term),
                testing::ElementsAre(Need::CandidateNotBehind, Need::VoteIsFree));
}

TEST(TraceConditions, take_a_silent_candidates_last_entry_from_its_request) {
    const auto asked = [](const std::string& fields) {
        return import_trace(R"({ "node": "A", "term": 3, "voted_for": null, "log": [1, 2] }
{ "event": "message_delivered", "type": "RequestVote", "from": "C", "to": "A", "term": 3)" +
                            fields + " }");
    };
    const why::VotesFor claim{0, 2};
    EXPECT_THAT(missing(claim, asked(R"(, "last_log_index": 5, "last_log_term": 1)")),
                testing::ElementsAre(Need::CandidateUpToDate));
    EXPECT_THAT(missing(claim, asked(R"(, "last_log_index": 2, "last_log_term": 2)")), testing::IsEmpty());
    EXPECT_THAT(missing(claim, asked("")), testing::IsEmpty()) << "an entry that is not reported is not entry 0";
    EXPECT_FALSE(why::is_applicable(why::VotesFor{0, 1}, asked(""))) << "B has not asked";
}

TEST(TraceConditions, say_what_an_entry_needs_to_be_committed) {
    const std::string leader = R"({ "node": "A", "role": "leader", "term": 4, "log": [2, 4], "commit": 0 }
)";
    const sim::World alone = import_trace(leader);
    EXPECT_THAT(missing(why::Committed{0, 2}, alone), testing::ElementsAre(Need::HeldByMajority));
    EXPECT_THAT(missing(why::Committed{0, 1}, alone), testing::ElementsAre(Need::HeldByMajority, Need::CarriedAlong));
    const sim::World old = import_trace(R"({ "node": "A", "role": "leader", "term": 4, "log": [2, 2], "commit": 0 })");
    EXPECT_THAT(missing(why::Committed{0, 1}, old), testing::ElementsAre(Need::HeldByMajority, Need::OfLeadersTerm));
    const sim::World stored = import_trace(leader + R"({ "node": "B", "term": 4, "log": [2, 4] })");
    EXPECT_THAT(missing(why::Committed{0, 2}, stored), testing::IsEmpty()) << "the program should commit it";
}

TEST(TraceConditions, name_the_nodes_without_data) {
    const sim::World alone =
        import_trace(R"({ "node": "A", "role": "leader", "term": 4, "log": [2, 4], "commit": 0 })");
    std::vector<why::Without> without;
    for (const why::Condition& one : why::conditions_of(why::Committed{0, 2}, alone))
        without.insert(without.end(), one.without.begin(), one.without.end());
    EXPECT_THAT(without, testing::ElementsAre(why::Without{1, why::Hindrance::NotTold},
                                              why::Without{2, why::Hindrance::NotTold}));
}

TEST(TraceConditions, compare_logs_at_the_reported_term) {
    const sim::World world = import_trace(R"({ "node": "A", "role": "leader", "term": 4, "log": [2, 4] }
{ "node": "B", "role": "follower", "term": 4, "log": [2] })");
    const auto conditions = why::conditions_of(why::HasLeadersLog{1}, world);
    const auto same = std::ranges::find(conditions, Need::PreviousMatches, &why::Condition::need);
    ASSERT_NE(same, conditions.end());
    EXPECT_EQ(same->index, 1U);
    EXPECT_EQ(same->term, 2U);
}

TEST(TraceConditions, do_not_take_another_entry_at_the_same_index_for_this_one) {
    const sim::World world = import_trace(R"({ "node": "A", "role": "leader", "term": 1, "log": [1], "commit": 0 }
{ "node": "B", "role": "leader", "term": 2, "log": [2], "commit": 1 })");
    EXPECT_THAT(missing(why::KnowsCommitted{0, 1}, world), testing::ElementsAre(Need::PlaceIsFree, Need::IsCommitted));
    EXPECT_THAT(missing(why::Committed{0, 1}, world), testing::ElementsAre(Need::PlaceIsFree));
}

TEST(TraceConditions, are_not_asked_for_where_too_little_is_reported) {
    const sim::World world = import_trace(R"({ "node": "A", "role": "candidate", "term": 2 })");
    EXPECT_FALSE(why::is_applicable(why::VotesFor{1, 0}, world)) << "the trace reports nothing about B";
    EXPECT_FALSE(why::is_applicable(why::HasLeader{}, world));
    EXPECT_TRUE(why::is_applicable(why::Leads{0}, world));
}

} // namespace
} // namespace why_tests
