// Explanations give the reason that decided, and name a mistake as a mistake. tests/app/statements checks that they are
// true.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/cli/why_report.h"
#include "app/play/files/open_document.h"
#include "app/play/text/flaw_text.h"
#include "app/play/text/safety_text.h"
#include "app/practice/quiz_text.h"
#include "raft/practice/question_cases.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace app_tests::reason_tests {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

constexpr raft::NodeId kA = 0;
constexpr raft::NodeId kB = 1;
constexpr raft::NodeId kC = 2;

file::Scenario counterexample(std::string_view flaw) {
    const auto path = assets() / "counterexamples" / (std::string(flaw) + ".json");
    return std::get<file::Scenario>(app::load_scenario(path.string()));
}

// Every message takes 10 ms, and A leads from 20 ms on.
file::Scenario led_by_a(std::vector<sim::TimedInput> inputs) {
    file::Scenario scenario;
    scenario.config.options.nodes = 3;
    scenario.config.timing.latency = {10 * kMs, 10 * kMs};
    scenario.inputs = std::move(inputs);
    scenario.inputs.insert(scenario.inputs.begin(), {0, sim::FireTimer{kA}});
    return scenario;
}

// The answer to "why not?", or without a claim the explanation of the newest event.
std::string explain(const file::Scenario& scenario, sim::Time at, const std::optional<why::Claim>& claim = {}) {
    app::Session session(scenario);
    seek_to(session, at);
    app::WhyReport report = app::why_report(session, claim, {}, languages().get("en"));
    report.violations.clear();
    report.trials.clear();
    return app::text_of(report, english());
}

TEST(Reasons, a_granted_vote_names_the_term_the_free_vote_and_the_log) {
    const auto names_all =
        AllOf(HasSubstr("term is not outdated"),
              testing::AnyOf(HasSubstr("no other vote"), HasSubstr("already voted for")), HasSubstr("log"));
    int granted = 0;
    for (const std::string_view id : practice::cases_of(lesson::QuestionKind::Reply)) {
        for (std::uint64_t seed = 0; seed < 6; ++seed) {
            const practice::Quiz quiz = practice::quiz_of_case(id, seed);
            if (quiz.kind != practice::Quiz::Kind::Vote || quiz.correct != "yes") continue;
            EXPECT_THAT(app::quiz_reason(quiz, english()), names_all) << id;
            ++granted;
        }
    }
    EXPECT_GT(granted, 4);
    EXPECT_THAT(explain(led_by_a({}), 10 * kMs), names_all);
}

TEST(Reasons, an_entry_of_an_earlier_term_is_never_said_to_need_more_copies) {
    file::Scenario scenario = led_by_a({{30 * kMs, sim::Isolate{kA}}});
    scenario.config.disks.assign(3, {.current_term = 1});
    scenario.config.disks[kA].log.append({.term = 1, .command = {raft::Op::Set, 5}});
    EXPECT_THAT(explain(scenario, 35 * kMs, why::Committed{kA, 1}),
                AllOf(HasSubstr("Because entry 1 is from the earlier term 1"), Not(HasSubstr("needs 2"))));
}

TEST(Reasons, a_vote_that_was_given_comes_before_a_dropped_request) {
    EXPECT_THAT(explain(counterexample("vote_not_persisted"), 150 * kMs, why::VotesFor{kA, kC}),
                HasSubstr("Because A has already voted for itself"));
}

TEST(Reasons, a_leader_that_lacks_a_committed_entry_is_named) {
    EXPECT_THAT(explain(counterexample("vote_only_if_up_to_date"), 180 * kMs, why::IsUpToDate{kC}),
                AllOf(HasSubstr("Because B, the leader of term 2, lacks"), Not(HasSubstr("does not know"))));
}

TEST(Reasons, a_follower_in_a_later_term_rejects_the_leader) {
    const file::Scenario scenario = led_by_a({{30 * kMs, sim::Isolate{kC}},
                                              {40 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}},
                                              {100 * kMs, sim::FireTimer{kC}},
                                              {150 * kMs, sim::Heal{}}});
    EXPECT_THAT(explain(scenario, 151 * kMs, why::HasLeadersLog{kC}),
                HasSubstr("Because C is already in term 2, so it rejects A"));
}

TEST(Reasons, another_entry_with_the_same_index_and_term_is_no_copy) {
    file::Scenario scenario = led_by_a({{35 * kMs, sim::Isolate{kA}},
                                        {40 * kMs, sim::Request{1, kA, {raft::Op::Set, 4}}},
                                        {40 * kMs, sim::Request{2, kB, {raft::Op::Set, 2}}}});
    scenario.config.options.disabled_rules = {raft::Rule::AppendOnlyAsLeader};
    EXPECT_THAT(explain(scenario, 60 * kMs, why::Committed{kA, 1}), HasSubstr("Because only A stores it"));
}

TEST(Reasons, a_leader_that_removes_itself_does_not_count_its_own_copy) {
    file::Scenario scenario =
        led_by_a({{30 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}, {100 * kMs, sim::ChangeMembers{{kB, kC}}}});
    scenario.config.options.replicate = raft::Replicate::AtOnce;
    EXPECT_THAT(explain(scenario, 115 * kMs, why::Committed{kA, 2}),
                AllOf(HasSubstr("Because A has counted no copy of entry 2"), Not(HasSubstr("its own copy"))));
}

TEST(Reasons, an_entry_in_the_snapshot_of_a_stopped_node_is_committed) {
    file::Scenario scenario =
        led_by_a({{30 * kMs, sim::Request{1, kA, {raft::Op::Set, 5}}}, {62 * kMs, sim::Kill{kA}}});
    scenario.config.options.replicate = raft::Replicate::AtOnce;
    scenario.config.options.snapshot_every = 1;
    scenario.config.options.disabled_rules = {raft::Rule::AppendOnlyIfPreviousMatches};
    EXPECT_THAT(explain(scenario, 63 * kMs, why::KnowsCommitted{kB, 1}),
                HasSubstr("Why does B not know that SET 5 is committed?"));
}

TEST(Reasons, a_flaw_is_not_named_where_it_decides_nothing) {
    EXPECT_THAT(explain(counterexample("catch_up_before_voting"), 125 * kMs, why::Leads{kB}),
                AllOf(HasSubstr("B is down"), Not(HasSubstr("rule"))));
}

TEST(Reasons, a_mistake_that_is_too_strict_ignores_no_rule_and_endangers_no_property) {
    const file::Scenario scenario = counterexample("commit_scan_stops");
    const auto names_mistake = HasSubstr("the mistake “the commit scan stops at an older term”");
    EXPECT_THAT(explain(scenario, 900 * kMs), AllOf(names_mistake, Not(HasSubstr("rule")), Not(HasSubstr("§5.4.2"))));
    EXPECT_THAT(explain(scenario, 900 * kMs, why::Committed{kA, 2}), names_mistake);
    EXPECT_THAT(
        app::why_it_holds(check::Property::LeaderCompleteness, sim::make_world(scenario.config), nullptr, english()),
        Not(HasSubstr("can be violated")));
    EXPECT_THAT(explain(counterexample("vote_not_cleared"), 900 * kMs, why::HasLeader{}),
                AllOf(HasSubstr("the mistake “the vote is not cleared in a new term”"), Not(HasSubstr("rule"))));
}

TEST(Reasons, a_voter_that_prefers_its_longer_log_is_not_said_to_be_more_up_to_date) {
    file::Scenario scenario = led_by_a({});
    scenario.config.options.mistakes = {raft::Mistake::LengthBeforeTerm};
    scenario.config.disks.assign(3, {.current_term = 2});
    scenario.config.disks[kA].log.append({.term = 2, .command = {raft::Op::Set, 5}});
    for (const std::int64_t value : {1, 2})
        scenario.config.disks[kB].log.append({.term = 1, .command = {raft::Op::Set, value}});
    EXPECT_THAT(explain(scenario, 15 * kMs, why::VotesFor{kB, kA}),
                AllOf(HasSubstr("makes B refuse to vote for A"), Not(HasSubstr("up to date"))));
}

TEST(Reasons, a_refusal_because_of_a_vote_of_an_earlier_term_names_the_mistake) {
    EXPECT_THAT(explain(counterexample("vote_not_cleared"), 400 * kMs),
                AllOf(HasSubstr("refuses"), HasSubstr("the vote is not cleared"), Not(HasSubstr("one vote per term"))));
}

TEST(Reasons, a_flaw_comes_before_copies_that_would_not_help) {
    EXPECT_THAT(explain(counterexample("commit_scan_stops"), 687 * kMs, why::Committed{kA, 2}),
                HasSubstr("Because the nodes make the mistake"));
    EXPECT_THAT(explain(counterexample("match_what_is_acknowledged"), 900 * kMs, why::Committed{kB, 1}),
                HasSubstr("Because the rule “update matchIndex on success” is disabled"));
}

TEST(Reasons, a_second_vote_names_the_flaw_that_allowed_it) {
    EXPECT_THAT(explain(counterexample("append_entries_clears_vote"), 150 * kMs),
                AllOf(HasSubstr("grants its vote"), HasSubstr("the mistake “AppendEntries clears the vote”")));
    EXPECT_THAT(explain(counterexample("vote_once_per_term"), 110 * kMs), HasSubstr("Rule: one vote per term"));
}

TEST(Reasons, an_entry_that_is_never_applied_is_not_said_to_wait) {
    EXPECT_THAT(explain(counterexample("apply_what_is_committed"), 1500 * kMs, why::IsUpToDate{kB}),
                HasSubstr("Because the rule “apply committed entries” is disabled"));
}

TEST(Reasons, a_mistake_is_named_once_for_an_event) {
    const std::string text = explain(counterexample("counts_votes_not_voters"), 140 * kMs);
    const std::string name = app::flaw_name(raft::Mistake::CountsVotesNotVoters, english());
    ASSERT_THAT(text, HasSubstr(name));
    EXPECT_EQ(text.find(name), text.rfind(name));
}

TEST(Reasons, say_how_many_votes_suffice_by_a_mistake) {
    EXPECT_THAT(explain(counterexample("half_is_majority"), 50 * kMs, why::Leads{kA}),
                HasSubstr("needs 2 of 4 because of the mistake “half of the nodes count as a majority”"));
}

} // namespace
} // namespace app_tests::reason_tests
