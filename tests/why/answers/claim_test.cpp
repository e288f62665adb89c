// When a claim applies, and when it is true.
#include <gtest/gtest.h>

#include "raft/file/import/trace_json.h"
#include "raft/why/answers/claim.h"
#include "raft/why/safety/present_leader.h"
#include "tests/why/small_clusters.h"

namespace {

sim::Config at_once(int nodes = 5) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    return config;
}

// Node 0 leads from 110 ms on, every message takes 5 ms, and a client asks at 200 ms.
std::vector<sim::TimedInput> leader_with_request() {
    return {{0, sim::Latency{sim::Range{5 * kMs, 5 * kMs}}},
            {100 * kMs, sim::FireTimer{0}},
            {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}};
}

// Node 0 is cut off, and node 1 commits an entry in the next term. `later_inputs` follow.
history::Run old_leader_and(const std::vector<sim::TimedInput>& later_inputs) {
    std::vector<sim::TimedInput> inputs{{100 * kMs, sim::FireTimer{0}},
                                        {200 * kMs, sim::Isolate{0}},
                                        {210 * kMs, sim::FireTimer{1}},
                                        {300 * kMs, sim::Request{1, 1, {raft::Op::Set, 8}}}};
    inputs.insert(inputs.end(), later_inputs.begin(), later_inputs.end());
    return history::Run(why_tests::three_nodes(), inputs);
}

TEST(Claims, a_node_does_not_lead_where_a_majority_is_in_a_later_term) {
    history::Run run = old_leader_and({{500 * kMs, sim::Kill{1}}});
    EXPECT_EQ(why::present_leader(run.at(190 * kMs)), 0);
    EXPECT_EQ(why::present_leader(run.at(490 * kMs)), 1);
    EXPECT_EQ(why::present_leader(run.at(510 * kMs)), std::nullopt);
    EXPECT_EQ(sim::current_leader(run.at(510 * kMs)), 0) << "though it has not heard of that";
}

TEST(Claims, a_vote_remains_given_when_the_voter_moves_on_to_a_later_term) {
    history::Run run({}, {{0, sim::Latency{sim::Range{5 * kMs, 5 * kMs}}},
                          {0, sim::Latency{sim::Range{60 * kMs, 60 * kMs}, 2, 1}},
                          {0, sim::Latency{sim::Range{100 * kMs, 100 * kMs}, 0, 1}},
                          {100 * kMs, sim::FireTimer{1}},
                          {110 * kMs, sim::FireTimer{0}}});
    const sim::World& world = run.at(118 * kMs);
    ASSERT_EQ(world.servers[2].node.current_term, 2U);
    EXPECT_FALSE(why::is_true(why::VotesFor{2, 4}, world));
    EXPECT_TRUE(why::is_true(why::VotesFor{2, 0}, world));
    EXPECT_TRUE(why::is_true(why::VotesFor{2, 1}, world)) << "in term 1, and the answer is in flight";
}

// It leads only a term that is over, and would be compared with itself.
TEST(Claims, an_old_leader_is_not_asked_about_the_log_of_the_leader) {
    history::Run run(why_tests::three_nodes(), {{100 * kMs, sim::FireTimer{0}},
                                                {300 * kMs, sim::Isolate{0}},
                                                {600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 3}}},
                                                {800 * kMs, sim::Kill{sim::kTheLeader}}});
    EXPECT_FALSE(why::is_applicable(why::HasLeadersLog{0}, run.at(801 * kMs)));
}

TEST(Claims, a_value_is_not_old_because_a_read_is_not_applied) {
    std::vector<sim::TimedInput> inputs = leader_with_request();
    inputs.push_back({400 * kMs, sim::Request{1, 0, {raft::Op::Get, 0}}});
    history::Run run(at_once(), inputs);
    const sim::World& world = run.at(418 * kMs);
    ASSERT_EQ(world.committed.index, 2U);
    ASSERT_EQ(world.servers[1].node.last_applied, 1U);
    EXPECT_TRUE(why::is_true(why::IsUpToDate{1}, world));
}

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

TEST(ClaimsAboutTraces, know_what_is_committed_though_a_log_does_not_report_its_terms) {
    const sim::World world = import_trace(R"({ "node": "A", "role": "follower", "term": 1, "log": [1] }
{ "node": "B", "role": "leader", "term": 1, "log": [1, 1], "commit": 2 }
{ "node": "C", "role": "follower", "term": 1, "first": 2, "log": [1] })");
    EXPECT_TRUE(why::is_true(why::Committed{0, 1}, world));
}

TEST(ClaimsAboutTraces, are_not_asked_for_where_too_little_is_reported) {
    const sim::World world = import_trace(R"({ "node": "A", "role": "candidate", "term": 2 })");
    EXPECT_FALSE(why::is_applicable(why::VotesFor{1, 0}, world)) << "the trace reports nothing about B";
    EXPECT_FALSE(why::is_applicable(why::Leads{1}, world));
    EXPECT_TRUE(why::is_applicable(why::HasLeader{}, world)) << "it is answered from what A knows";
    EXPECT_TRUE(why::is_applicable(why::Leads{0}, world));
}

} // namespace
