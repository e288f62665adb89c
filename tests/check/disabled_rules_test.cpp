// Disabling a rule violates the property that it protects. Random schedules show this where they can, and scripted
// scenarios otherwise. Leader Append-Only has no such rule, because the engine never removes an entry from a leader's
// log; the monitor's own test shows its violation.
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "raft/sim/cursor.h"
#include "raft/sim/situations.h"
#include "tests/check/manual_cluster.h"
#include "tests/check/schedule_helpers.h"
#include "tests/sweep.h"

namespace check::testing {
namespace {

using raft::Rule;

bool has_violation(const std::vector<Violation>& violations, Property property) {
    return std::ranges::find(violations, property, &Violation::property) != violations.end();
}

struct RuleAndProperty {
    Rule rule;
    Property property;
};

class WithoutRule : public ::testing::TestWithParam<RuleAndProperty> {};

TEST_P(WithoutRule, property_is_violated_in_some_schedule) {
    constexpr std::uint64_t kMaxSchedules = 1000;
    const auto [rule, property] = GetParam();
    for (std::uint64_t seed = 0; seed < kMaxSchedules; ++seed) {
        const Trial trial = play(random_schedule(seed, {rule}));
        ASSERT_FALSE(trial.step_failure) << seed << ": " << trial.step_failure->error;
        if (violates(trial, property)) return;
    }
    ADD_FAILURE() << raft::info(rule).id << " is disabled, but " << id_of(property) << " still holds";
}

INSTANTIATE_TEST_SUITE_P(
    Guards, WithoutRule,
    ::testing::Values(RuleAndProperty{Rule::VoteOncePerTerm, Property::ElectionSafety},
                      RuleAndProperty{Rule::LeadWithMajority, Property::ElectionSafety},
                      RuleAndProperty{Rule::CountOnlyCurrentVotes, Property::ElectionSafety},
                      RuleAndProperty{Rule::AppendOnlyAsLeader, Property::LogMatching},
                      RuleAndProperty{Rule::AppendOnlyIfPreviousMatches, Property::LogMatching},
                      RuleAndProperty{Rule::RemoveConflicts, Property::LogMatching},
                      RuleAndProperty{Rule::VoteOnlyIfUpToDate, Property::LeaderCompleteness},
                      RuleAndProperty{Rule::AppendOnlyFromCurrentTerm, Property::LeaderCompleteness},
                      RuleAndProperty{Rule::CommitOnlyOnMajority, Property::LeaderCompleteness},
                      RuleAndProperty{Rule::CommitBeforeChange, Property::LeaderCompleteness},
                      RuleAndProperty{Rule::ChangeOneAtATime, Property::LeaderCompleteness},
                      RuleAndProperty{Rule::VoteOnlyIfUpToDate, Property::StateMachineSafety},
                      RuleAndProperty{Rule::CommitOnlyOnMajority, Property::StateMachineSafety},
                      RuleAndProperty{Rule::AppendOnlyIfPreviousMatches, Property::StateMachineSafety}),
    [](const auto& test) {
        return std::string(raft::info(test.param.rule).id) + "_guards_" + std::string(id_of(test.param.property));
    });

// A step may emit several events. The violation refers to the one that caused it.
TEST(Violation, refers_to_the_event_that_caused_it) {
    const std::map<Property, std::set<std::string_view>> expected_events{
        {Property::ElectionSafety, {"becomes_leader"}},
        {Property::ElectedByMajority, {"becomes_leader"}},
        {Property::LeaderCompleteness, {"becomes_leader", "commits", "learns_commit"}},
        {Property::LogMatching, {"appends_entries", "appends_request", "installs_snapshot"}},
        {Property::StateMachineSafety, {"applies", "applies_without_effect", "installs_snapshot"}},
        {Property::OneVotePerTerm, {"grants_vote", "starts_election"}},
    };
    std::set<Property> seen;
    for (const Rule rule : {Rule::VoteOncePerTerm, Rule::LeadWithMajority, Rule::CommitOnlyOnMajority,
                            Rule::AppendOnlyIfPreviousMatches, Rule::RemoveConflicts, Rule::VoteOnlyIfUpToDate}) {
        for (std::uint64_t seed = 0; seed < 40; ++seed) {
            std::map<std::uint64_t, std::string_view> names;
            const Trial trial = play(
                random_schedule(seed, {rule}),
                [&](const sim::World&, const sim::TraceEvent& event) { names[event.number] = sim::name_of(event); });
            for (const Violation& violation : trial.violations) {
                if (!expected_events.contains(violation.property)) continue;
                seen.insert(violation.property);
                EXPECT_TRUE(expected_events.at(violation.property).contains(names.at(violation.event)))
                    << id_of(violation.property) << " at " << names.at(violation.event) << ", seed " << seed;
            }
        }
    }
    EXPECT_EQ(seen.size(), expected_events.size());
}

// The messages that a paused process missed are handled in consecutive steps. If a slow disk delays their replies, no
// other event separates these steps.
TEST(Violation, refers_to_the_right_step_among_consecutive_steps) {
    sim::Config config{.options = {.nodes = 4}, .seed = 1};
    config.options.disabled_rules = {Rule::VoteOncePerTerm};
    config.timing.election = {5 * sim::kSecond, 6 * sim::kSecond};
    config.timing.latency = {5 * sim::kMillisecond, 5 * sim::kMillisecond};
    config.timing.disk = 30 * sim::kMillisecond;
    const auto at = [](sim::Time ms, sim::Input input) { return sim::TimedInput{ms * sim::kMillisecond, input}; };
    const std::vector<sim::TimedInput> inputs{at(10, sim::Pause{3}), at(20, sim::FireTimer{0}),
                                              at(21, sim::FireTimer{1}), at(22, sim::FireTimer{2}),
                                              at(70, sim::Resume{3})};
    std::vector<std::uint64_t> grants;
    sim::Cursor cursor(config);
    Monitor monitor(cursor.world());
    const auto listener = [&](const sim::World& world, const sim::TraceEvent& event) {
        monitor(world, event);
        if (event.node == 3 && sim::name_of(event) == "grants_vote") grants.push_back(event.number);
    };
    cursor.play(sim::InputSequence(inputs), 70 * sim::kMillisecond, sim::Listener(listener, raft::TraceLevel::Events));
    std::vector<std::uint64_t> repeated_votes;
    for (const Violation& violation : monitor.violations()) {
        if (violation.node == 3) repeated_votes.push_back(violation.event);
    }
    ASSERT_EQ(grants.size(), 3U);
    EXPECT_EQ(repeated_votes, (std::vector{grants[1], grants[2]}));
}

// These rules are needed only for progress. Without them a cluster may stall, but it stays safe.
class WithoutProgress : public ::testing::TestWithParam<Rule> {};

TEST_P(WithoutProgress, properties_still_hold) {
    for (std::uint64_t seed = 0; seed < tests::run_count(40, 200); ++seed) {
        const Trial trial = play(random_schedule(seed, {GetParam()}));
        EXPECT_TRUE(trial.violations.empty()) << seed;
        EXPECT_FALSE(trial.step_failure) << seed << ": " << trial.step_failure->error;
    }
}

INSTANTIATE_TEST_SUITE_P(Rules, WithoutProgress,
                         ::testing::Values(Rule::StepDownOnHigherTerm, Rule::ApplyWhatIsCommitted,
                                           Rule::StartElectionOnTimeout, Rule::FollowLeaderOfThisTerm,
                                           Rule::HeartbeatWhenDue, Rule::AppendMissing, Rule::CommitWhatLeaderCommitted,
                                           Rule::MatchWhatIsAcknowledged, Rule::BackUpOnMismatch,
                                           Rule::CatchUpBeforeVoting),
                         [](const auto& test) { return std::string(raft::info(test.param).id); });

// Figure 8 of the paper, from (a) to (d).
void play_figure_8(ManualCluster& cluster) {
    cluster.elect(A, "ABCDE"); // (a) A is elected and replicates its entry only to B
    cluster.send_request(A, 2);
    cluster.fire(A);
    cluster.deliver_within("AB");
    cluster.drop_all();

    cluster.crash(A); // (b) C and D elect E, which appends another entry and crashes
    cluster.elect(E, "CDE");
    cluster.send_request(E, 3);
    cluster.drop_all();
    cluster.crash(E);

    cluster.elect(A, "ABC"); // (c) A is reelected and replicates its entry to C: a majority has it
    cluster.fire(A);
    cluster.deliver_within("ABC");
    cluster.drop_all();
    ASSERT_EQ(cluster.node(C).log.last_index(), 1U);

    cluster.crash(A); // (d) E can still be elected, because its entry has a later term
    cluster.elect(E, "BCDE");
    ASSERT_TRUE(cluster.is_leader(E));
    cluster.send_request(E, 4); // an entry of its own term, which commits the older one along with it
    for (int i = 0; i < 3; ++i) {
        cluster.fire(E);
        cluster.deliver_within("ABCDE");
    }
}

TEST(Figure8, with_all_rules_is_safe) {
    ManualCluster cluster(5);
    play_figure_8(cluster);
    EXPECT_TRUE(cluster.violations().empty());
    EXPECT_EQ(cluster.node(B).machine.value, 4);
}

TEST(Figure8, without_commit_only_current_term_loses_a_committed_entry) {
    ManualCluster cluster(5, Rule::CommitOnlyCurrentTerm);
    play_figure_8(cluster);
    EXPECT_TRUE(has_violation(cluster.violations(), Property::LeaderCompleteness));
    EXPECT_TRUE(has_violation(cluster.violations(), Property::StateMachineSafety));
}

// B's reply to A, the leader of term 1, is delayed for a long time. Meanwhile A loses its second entry, is reelected in
// term 3 and appends a different entry at that index, which B has never seen.
void play_late_reply(ManualCluster& cluster) {
    cluster.elect(A, "ABCDE");
    cluster.drop_all();
    cluster.send_request(A, 1);
    cluster.fire(A);
    cluster.drop([](const raft::Message& message) { return message.to != B; });
    cluster.send_request(A, 2);
    cluster.fire(A);
    const auto is_reply_from_b = [](const raft::Message& message) { return message.from == B && message.to == A; };
    cluster.deliver([&](const raft::Message& message) { return message.to == B; });
    cluster.drop([&](const raft::Message& message) { return !is_reply_from_b(message); });
    ASSERT_EQ(cluster.node(B).log.last_index(), 2U);

    cluster.elect(C, "CDE"); // term 2; C overwrites A's log, which then holds only C's entry
    cluster.send_request(C, 3);
    cluster.fire(C);
    cluster.deliver_within("AC");
    cluster.drop([&](const raft::Message& message) { return !is_reply_from_b(message); });
    ASSERT_EQ(cluster.node(A).log.last_index(), 1U);

    cluster.elect(A, "ADE"); // a later term; only D gets its second entry
    ASSERT_TRUE(cluster.is_leader(A));
    cluster.send_request(A, 4);
    cluster.fire(A);
    cluster.deliver_within("AD");
    cluster.deliver(is_reply_from_b); // B's delayed replies finally arrive
    cluster.drop_all();

    cluster.crash(C);
    cluster.elect(C, "BCE");
    ASSERT_TRUE(cluster.is_leader(C));
}

TEST(LateReply, with_all_rules_is_safe) {
    ManualCluster cluster(5);
    play_late_reply(cluster);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(LateReply, without_count_only_current_replies_commits_on_a_false_majority) {
    ManualCluster cluster(5, Rule::CountOnlyCurrentReplies);
    play_late_reply(cluster);
    EXPECT_TRUE(has_violation(cluster.violations(), Property::LeaderCompleteness));
}

// Two members are removed. B learns of it and C does not, and both start an election in term 2.
void play_two_changes(ManualCluster& cluster) {
    cluster.elect(A, "ABCDE");
    cluster.send_request(A, 1);
    for (int i = 0; i < 2; ++i) {
        cluster.fire(A);
        cluster.deliver_within("ABCDE");
    }
    ASSERT_EQ(cluster.node(E).commit_index, 1U);
    cluster.change_members("ABC");
    cluster.fire(A);
    cluster.deliver_within("AB");
    cluster.drop_all();
    cluster.elect(B, "AB");
    cluster.elect(C, "CDE");
    ASSERT_TRUE(cluster.is_leader(C));
}

TEST(RemoveTwoAtOnce, situation_loses_a_committed_entry_only_without_change_one_at_a_time) {
    for (const int nodes : {3, 5, 7, 9}) {
        for (const bool disabled : {false, true}) {
            sim::Config config;
            config.options.nodes = static_cast<std::uint8_t>(nodes);
            if (disabled) config.options.disabled_rules.insert(raft::Rule::ChangeOneAtATime);
            sim::World world = sim::make_world(config);
            Monitor monitor(world);
            sim::apply(world, sim::FireTimer{0}, sim::Listener(monitor));
            sim::apply(world, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}, sim::Listener(monitor));
            sim::advance(world, sim::kSecond, sim::Listener(monitor));
            const auto inputs = sim::inputs_for(sim::Situation::RemoveTwoAtOnce, world);
            ASSERT_TRUE(inputs);
            for (const sim::Input& input : *inputs)
                sim::apply(world, input, sim::Listener(monitor));
            sim::advance(world, 4 * sim::kSecond, sim::Listener(monitor));
            EXPECT_EQ(std::ranges::count(monitor.violations(), Property::LeaderCompleteness, &Violation::property) > 0,
                      disabled)
                << nodes;
        }
    }
}

TEST(TwoChanges, with_all_rules_elect_one_leader_per_term) {
    ManualCluster cluster(5);
    play_two_changes(cluster);
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(TwoChanges, without_change_one_at_a_time_elect_two_leaders_in_one_term) {
    ManualCluster cluster(5, Rule::ChangeOneAtATime);
    play_two_changes(cluster);
    EXPECT_TRUE(cluster.is_leader(B));
    EXPECT_TRUE(has_violation(cluster.violations(), Property::ElectionSafety));
}

// The example with which Ongaro announced the bug on the raft-dev list in 2015: A begins to add E, B removes A, and
// then A is reelected.
void play_changes_of_two_leaders(ManualCluster& cluster) {
    cluster.elect(A, "ABCD");
    cluster.drop_all();
    cluster.change_members("ABCDE");
    for (int i = 0; i < 2; ++i) {
        cluster.fire(A);
        cluster.deliver_within("AE");
    }
    cluster.drop_all();

    cluster.elect(B, "BCD");
    cluster.drop_all();
    ASSERT_TRUE(cluster.is_leader(B));
    cluster.change_members("BCD");
    for (int i = 0; i < 2; ++i) {
        cluster.fire(B);
        cluster.deliver_within("BC");
    }
    cluster.drop_all();

    cluster.crash(A);
    cluster.elect(A, "ADE");
}

TEST(ChangesOfTwoLeaders, with_all_rules_lose_nothing) {
    ManualCluster cluster(5, {}, "ABCD");
    play_changes_of_two_leaders(cluster);
    EXPECT_FALSE(cluster.is_leader(A));
    EXPECT_TRUE(cluster.violations().empty());
}

TEST(ChangesOfTwoLeaders, without_commit_before_change_lose_a_committed_entry) {
    ManualCluster cluster(5, Rule::CommitBeforeChange, "ABCD");
    play_changes_of_two_leaders(cluster);
    EXPECT_TRUE(cluster.is_leader(A));
    EXPECT_TRUE(has_violation(cluster.violations(), Property::LeaderCompleteness));
}

} // namespace
} // namespace check::testing
