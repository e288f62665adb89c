// "Why not?" in situations that can be worked out on paper, and the results of what-if trials.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "raft/why/answers/conditions.h"
#include "raft/why/what_if/what_if.h"
#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"

namespace {

using why::Condition;
using why::Finding;
using why::Hindrance;
using why::Need;
using why::Status;
using why_tests::find;
using why_tests::kMs;

std::vector<Finding> try_all(history::Run& run, history::BranchTime position, const why::Claim& claim) {
    why::WhatIf what_if(run, position, claim);
    for (int i = 0; i < 10'000 && !what_if.advance(run, 100'000); ++i) {
    }
    return {what_if.findings().begin(), what_if.findings().end()};
}

const Finding* find(const std::vector<Finding>& findings, Finding::Kind kind) {
    const auto found = std::ranges::find(findings, kind, &Finding::kind);
    return found == findings.end() ? nullptr : &*found;
}

TEST(WhyNot, an_entry_of_a_leader_that_is_cut_off_lacks_a_majority) {
    auto [run, leader, other] = why_tests::cut_off_leader();
    const auto conditions = why::conditions_of(why::Committed{leader, 1}, run.at(1000 * kMs));
    ASSERT_NE(find(conditions, Need::LeaderHasIt), nullptr);
    EXPECT_EQ(find(conditions, Need::LeaderHasIt)->node, leader);
    const Condition* stored = find(conditions, Need::StoredByMajority);
    ASSERT_NE(stored, nullptr);
    EXPECT_EQ(stored->status, Status::Missing);
    EXPECT_EQ(stored->needed, 3);
    EXPECT_EQ(stored->have.size(), 2);
    EXPECT_TRUE(stored->have.contains(leader) && stored->have.contains(other));
    ASSERT_EQ(stored->without.size(), 3U);
    const sim::World& world = run.at(1000 * kMs);
    for (const why::Without& missing : stored->without) {
        const bool later = world.servers[missing.node].node.current_term > world.servers[leader].node.current_term;
        EXPECT_EQ(missing.by, later ? Hindrance::CutLater : Hindrance::Cut);
    }
    EXPECT_EQ(find(conditions, Need::OfLeadersTerm)->status, Status::Met);
}

TEST(WhyNot, an_entry_that_conflicts_with_a_committed_entry_is_never_committed) {
    auto [run, leader, other] = why_tests::cut_off_leader();
    const why::Claim claim = why::Committed{leader, 1};
    EXPECT_EQ(find(why::conditions_of(claim, run.at(1600 * kMs)), Need::PlaceIsFree), nullptr) << "nothing is yet";
    const sim::World& later = run.at(2500 * kMs);
    const auto conditions = why::conditions_of(claim, later);
    ASSERT_FALSE(conditions.empty());
    EXPECT_EQ(conditions.front().need, Need::PlaceIsFree);
    EXPECT_EQ(conditions.front().status, Status::Missing);
    EXPECT_GT(conditions.front().other_term, later.servers[leader].node.log.term_at(1));
    EXPECT_FALSE(conditions.front().have.contains(leader) || conditions.front().have.contains(other));
}

TEST(WhyNot, a_new_entry_waits_for_the_next_heartbeat) {
    history::Run run({}, {{600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}}});
    const sim::World* world = &run.at(600 * kMs);
    const raft::NodeId leader = *sim::current_leader(*world);
    sim::Time at = 600 * kMs;
    while (world->servers[leader].node.log.last_index() == 0)
        world = &run.at(at += kMs);
    const auto conditions = why::conditions_of(why::Committed{leader, 1}, *world);
    const Condition* stored = find(conditions, Need::StoredByMajority);
    ASSERT_NE(stored, nullptr);
    EXPECT_EQ(stored->have.size(), 1);
    EXPECT_EQ(stored->status, Status::Waits);
    for (const why::Without& missing : stored->without)
        EXPECT_EQ(missing.by, Hindrance::ToBeSent);
}

TEST(WhyNot, no_leader_is_explained_by_the_missing_majority) {
    history::Run run({}, {{700 * kMs, sim::Kill{0}}, {700 * kMs, sim::Kill{1}}, {700 * kMs, sim::Kill{2}}});
    const sim::World& world = run.at(3000 * kMs);
    ASSERT_FALSE(why::is_true(why::HasLeader{}, world));
    const auto conditions = why::conditions_of(why::HasLeader{}, world);
    const Condition* connected = find(conditions, Need::MajorityConnected);
    ASSERT_NE(connected, nullptr);
    EXPECT_EQ(connected->have.size(), 2);
    EXPECT_EQ(connected->status, Status::Missing);
}

// Returns the conditions of a claim at that time, by need.
std::map<Need, Condition> conditions_at(const std::vector<sim::TimedInput>& inputs, sim::Time at,
                                        const why::Claim& claim, const sim::Config& config = {}) {
    history::Run run(config, inputs);
    std::map<Need, Condition> found;
    for (const Condition& condition : why::conditions_of(claim, run.at(at)))
        found.emplace(condition.need, condition);
    return found;
}

sim::Config nodes(int count) {
    sim::Config config;
    config.options.nodes = count;
    return config;
}

TEST(WhyNot, a_vote_that_will_be_refused_is_still_requested) {
    const auto conditions = conditions_at(
        {{0, sim::Latency{{50 * kMs, 50 * kMs}}}, {100 * kMs, sim::FireTimer{0}}, {101 * kMs, sim::FireTimer{1}}},
        120 * kMs, why::VotesFor{1, 0}, nodes(2));
    ASSERT_TRUE(conditions.contains(Need::IsAsked) && conditions.contains(Need::VoteIsFree));
    EXPECT_EQ(conditions.at(Need::IsAsked).status, Status::Waits) << "the request is in flight";
    EXPECT_EQ(conditions.at(Need::VoteIsFree).status, Status::Missing);
}

TEST(WhyNot, an_in_flight_vote_arrives_although_its_candidate_has_won) {
    const auto conditions =
        conditions_at({{0, sim::Latency{{100 * kMs, 100 * kMs}, 0, 2}}, {10 * kMs, sim::FireTimer{0}}}, 60 * kMs,
                      why::VotesFor{2, 0}, nodes(3));
    EXPECT_FALSE(conditions.contains(Need::Stands));
    ASSERT_TRUE(conditions.contains(Need::IsAsked));
    EXPECT_EQ(conditions.at(Need::IsAsked).status, Status::Waits);
}

TEST(WhyNot, a_leader_that_believes_the_logs_match_sends_nothing) {
    sim::Config config = nodes(3);
    config.options.disabled_rules.insert(raft::Rule::RemoveConflicts);
    const auto conditions = conditions_at({{100 * kMs, sim::FireTimer{0}},
                                           {250 * kMs, sim::Isolate{0}},
                                           {260 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                           {600 * kMs, sim::Request{2, std::nullopt, {raft::Op::Set, 8}}},
                                           {800 * kMs, sim::Heal{}}},
                                          1000 * kMs, why::HasLeadersLog{0}, config);
    ASSERT_TRUE(conditions.contains(Need::EntriesCome));
    EXPECT_EQ(conditions.at(Need::EntriesCome).status, Status::Missing);
}

TEST(WhyNot, copies_do_not_count_if_acknowledgements_are_ignored) {
    sim::Config config = nodes(3);
    config.options.disabled_rules.insert(raft::Rule::MatchWhatIsAcknowledged);
    const auto conditions =
        conditions_at({{100 * kMs, sim::FireTimer{0}}, {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}}, 400 * kMs,
                      why::Committed{0, 1}, config);
    ASSERT_TRUE(conditions.contains(Need::StoredByMajority));
    const Condition& stored = conditions.at(Need::StoredByMajority);
    EXPECT_EQ(stored.status, Status::Missing);
    EXPECT_EQ(stored.without, (std::vector<why::Without>{{1, Hindrance::NotCounted}, {2, Hindrance::NotCounted}}));
}

// Node 2 votes for both others, so there are two leaders of term 1.
TEST(WhyNot, a_leader_accepts_no_entries_from_another_leader_of_its_term) {
    sim::Config config = nodes(3);
    config.options.disabled_rules.insert(raft::Rule::VoteOncePerTerm);
    const auto conditions = conditions_at({{100 * kMs, sim::FireTimer{0}},
                                           {100 * kMs, sim::FireTimer{1}},
                                           {200 * kMs, sim::Kill{2}},
                                           {210 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}},
                                          400 * kMs, why::Committed{0, 1}, config);
    ASSERT_TRUE(conditions.contains(Need::StoredByMajority));
    const Condition& stored = conditions.at(Need::StoredByMajority);
    EXPECT_EQ(stored.status, Status::Missing);
    EXPECT_EQ(stored.without, (std::vector<why::Without>{{1, Hindrance::Leads}, {2, Hindrance::Stopped}}));
}

TEST(WhyNot, a_client_that_keeps_asking_a_paused_node_gets_no_answer) {
    const auto conditions = conditions_at({{100 * kMs, sim::FireTimer{0}},
                                           {250 * kMs, sim::Pause{0}},
                                           {300 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}},
                                          650 * kMs, why::IsAnswered{1}, nodes(3));
    ASSERT_TRUE(conditions.contains(Need::AsksLeader));
    EXPECT_EQ(conditions.at(Need::AsksLeader).status, Status::Missing);
}

TEST(WhatIf, finds_the_latest_time_at_which_healing_would_have_helped) {
    auto [run, leader, other] = why_tests::cut_off_leader();
    const sim::Time now = 2000 * kMs; // the others have another leader by then
    const why::Claim claim = why::Committed{leader, 1};
    ASSERT_FALSE(why::is_true(claim, run.at(now)));
    const std::vector<Finding> findings = try_all(run, {0, now}, claim);
    ASSERT_NE(find(findings, Finding::Kind::ByItself), nullptr);
    EXPECT_FALSE(find(findings, Finding::Kind::ByItself)->reached);
    const Finding* without = find(findings, Finding::Kind::Without);
    ASSERT_NE(without, nullptr);
    EXPECT_TRUE(without->reached) << "without the partition";
    const Finding* in_time = find(findings, Finding::Kind::InTime);
    ASSERT_NE(in_time, nullptr);
    EXPECT_TRUE(in_time->reached);
    EXPECT_GT(in_time->inputs_at, 800 * kMs);
    EXPECT_LT(in_time->inputs_at, now);
}

TEST(WhatIf, does_not_say_that_a_lost_entry_may_still_be_lost) {
    history::Run run(nodes(3), {{100 * kMs, sim::FireTimer{0}},
                                {200 * kMs, sim::Isolate{0}},
                                {210 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                {220 * kMs, sim::FireTimer{1}},
                                {300 * kMs, sim::Request{2, 1, {raft::Op::Set, 8}}},
                                {500 * kMs, sim::Heal{}}});
    const std::vector<Finding> findings = try_all(run, {0, 501 * kMs}, why::IsSafe{0, 1});
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_TRUE(findings[0].entry_lost);
}

// At 510 ms there is no leader, so an input that targets "the leader" would do nothing.
TEST(WhatIf, a_moved_fault_of_the_leader_keeps_its_original_node) {
    history::Run run(nodes(3), {{100 * kMs, sim::FireTimer{0}},
                                {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                {400 * kMs, sim::Kill{sim::kTheLeader}},
                                {500 * kMs, sim::FireTimer{1}}});
    const why::Claim claim = why::KnowsCommitted{0, 1};
    ASSERT_FALSE(why::is_true(claim, run.at(900 * kMs)));
    const std::vector<Finding> findings = try_all(run, {0, 900 * kMs}, claim);
    EXPECT_NE(find(findings, Finding::Kind::Without), nullptr);
    EXPECT_EQ(find(findings, Finding::Kind::Later), nullptr) << "whenever node 0 stops, it forgets what it knew";
}

// Replays the run from the start and returns whether the first leader's entry is committed by `until`.
bool is_committed(const std::vector<sim::TimedInput>& inputs, sim::Time until) {
    history::Run run({}, inputs);
    const sim::World& world = run.at(until);
    return std::ranges::any_of(world.servers, [](const sim::Server& server) {
        for (raft::Index index = 1; index <= server.node.commit_index; ++index) {
            const raft::Entry& entry = server.node.log.at(index);
            if (entry.client == 1 && entry.request == 1 && entry.term == 1) return true;
        }
        return false;
    });
}

// Each finding is replayed from the start, at the reported time and one step beyond it.
TEST(WhatIf, findings_are_correct_on_both_sides_of_a_boundary) {
    auto [run, leader, other] = why_tests::cut_off_leader();
    const sim::Time now = 2000 * kMs;
    const std::vector<Finding> findings = try_all(run, {0, now}, why::Committed{leader, 1});
    int edges = 0;
    for (const Finding& finding : findings) {
        std::vector<sim::TimedInput> inputs = why::inputs_of(finding.variation, run.inputs(0));
        const sim::Time latest = now + why::kTrialDuration;
        EXPECT_EQ(is_committed(inputs, latest), finding.reached.has_value());
        if (!finding.reached) continue;
        EXPECT_TRUE(is_committed(inputs, *finding.reached));
        EXPECT_FALSE(is_committed(inputs, *finding.reached - 1));
        const bool in_time = finding.kind == Finding::Kind::InTime;
        if (!finding.is_boundary) continue;
        ++edges;
        for (sim::TimedInput& input : inputs) {
            if (input.at == finding.inputs_at && std::ranges::count(finding.inputs, input.input) > 0) {
                input.at += in_time ? why::kTrialStep : -why::kTrialStep;
            }
        }
        std::ranges::stable_sort(inputs, {}, &sim::TimedInput::at);
        EXPECT_FALSE(is_committed(inputs, latest)) << "a step beside " << finding.inputs_at;
    }
    EXPECT_GE(edges, 2);
}

// Node 1 takes over from node 0 and is cut off before it gets a request, so one more request would not help.
TEST(WhyNot, an_entry_of_an_earlier_term_lacks_a_majority_where_its_leader_is_cut_off) {
    history::Run run({}, {{0, sim::Latency{{5 * kMs, 5 * kMs}}},
                          {100 * kMs, sim::FireTimer{0}},
                          {150 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                          {166 * kMs, sim::Kill{0}}, // its entry is in all logs
                          {180 * kMs, sim::FireTimer{1}},
                          {210 * kMs, sim::Isolate{1}}});
    const std::vector<Condition> conditions = why::conditions_of(why::Committed{1, 1}, run.at(220 * kMs));
    EXPECT_EQ(find(conditions, Need::StoredByMajority)->status, Status::Met);
    EXPECT_EQ(find(conditions, Need::OfLeadersTerm)->status, Status::Missing);
    ASSERT_NE(find(conditions, Need::MajorityConnected), nullptr);
    EXPECT_EQ(find(conditions, Need::MajorityConnected)->status, Status::Missing);
}

} // namespace
