#include "raft/core/rules.h"

#include <gtest/gtest.h>

#include <set>

#include "raft/core/effects.h"
#include "raft/core/events.h"

namespace raft {
namespace {

TEST(Rules, ids_are_unique_and_snake_case) {
    std::set<std::string_view> ids;
    for (const RuleInfo& rule : kFigure2Rules) {
        EXPECT_TRUE(ids.insert(rule.id).second) << rule.id;
        EXPECT_EQ(rule.id.find_first_not_of("abcdefghijklmnopqrstuvwxyz_"), std::string_view::npos) << rule.id;
        EXPECT_FALSE(rule.section.empty()) << rule.id;
    }
}

TEST(Rules, numbers_match_the_numbered_lines_of_figure_2) {
    for (const RuleInfo& rule : kFigure2Rules) {
        const int lines = rule.box == Box::RequestVote ? 2 : rule.box == Box::AppendEntries ? 5 : 0;
        EXPECT_LE(rule.number, lines) << rule.id;
        EXPECT_EQ(rule.number == 0, lines == 0) << rule.id;
    }
}

template <std::size_t N>
std::set<std::string_view> set_of(const std::array<std::string_view, N>& names) {
    return {names.begin(), names.end()};
}

TEST(Names, fact_and_event_names_are_unique) {
    EXPECT_EQ(set_of(kFactNames).size(), kFactNames.size());
    EXPECT_EQ(set_of(kNodeEventNames).size(), kNodeEventNames.size());
    EXPECT_EQ(name_of(Fact::Request), "request");
    EXPECT_EQ(name_of(NodeEventKind::BecomesLeader), "becomes_leader");
}

TEST(RuleSet, insert_and_erase_touch_one_rule) {
    RuleSet set;
    EXPECT_TRUE(set.empty());
    set.insert(Rule::VoteOncePerTerm);
    set.insert(Rule::CommitOnlyCurrentTerm);
    EXPECT_TRUE(set.contains(Rule::VoteOncePerTerm));
    EXPECT_FALSE(set.contains(Rule::VoteOnlyIfUpToDate));
    set.erase(Rule::VoteOncePerTerm);
    EXPECT_FALSE(set.contains(Rule::VoteOncePerTerm));
    EXPECT_TRUE(set.contains(Rule::CommitOnlyCurrentTerm));
}

Effects effects_with_disabled(Rule rule) {
    Effects out(TraceLevel::Facts);
    const RuleSet disabled{rule};
    out.begin(disabled);
    return out;
}

TEST(Judge, enabled_rule_returns_its_condition_and_records_both_outcomes) {
    Effects out(TraceLevel::Facts);
    out.begin({});
    EXPECT_TRUE(out.judge(Rule::VoteOncePerTerm, true));
    EXPECT_FALSE(out.seen_failed.contains(Rule::VoteOncePerTerm));
    EXPECT_FALSE(out.judge(Rule::VoteOncePerTerm, false));
    EXPECT_TRUE(out.seen_held.contains(Rule::VoteOncePerTerm));
    EXPECT_TRUE(out.seen_failed.contains(Rule::VoteOncePerTerm));
    out.clear_seen();
    EXPECT_TRUE(out.seen_held.empty());
    EXPECT_TRUE(out.seen_failed.empty());
}

TEST(Judge, disabled_guard_always_passes_but_records_its_condition) {
    Effects out = effects_with_disabled(Rule::VoteOncePerTerm);
    EXPECT_TRUE(out.judge(Rule::VoteOncePerTerm, false));
    EXPECT_TRUE(out.judge(Rule::VoteOncePerTerm, true));
    EXPECT_TRUE(out.seen_failed.contains(Rule::VoteOncePerTerm));
}

TEST(Judge, next_event_reports_an_ignored_rule) {
    const auto is_reported_as_ignored = [](Rule rule, bool held) {
        Effects out = effects_with_disabled(rule);
        out.judge(rule, held);
        out.judge(Rule::AppendMissing, true);
        out.emit(NodeEventKind::AppendsEntries, 1);
        out.emit(NodeEventKind::Applies, 1);
        EXPECT_TRUE(out.events.back().ignored.empty()) << "the previous event has reported it";
        return out.events.front().ignored.contains(rule);
    };
    EXPECT_TRUE(is_reported_as_ignored(Rule::VoteOncePerTerm, false)) << "a guard that did not stop anything";
    EXPECT_FALSE(is_reported_as_ignored(Rule::VoteOncePerTerm, true));
    EXPECT_TRUE(is_reported_as_ignored(Rule::RemoveConflicts, true)) << "a trigger that started nothing";
    EXPECT_FALSE(is_reported_as_ignored(Rule::RemoveConflicts, false));
}

TEST(Judge, disabled_trigger_never_fires_but_records_its_condition) {
    Effects out = effects_with_disabled(Rule::RemoveConflicts);
    EXPECT_FALSE(out.judge(Rule::RemoveConflicts, true));
    EXPECT_FALSE(out.judge(Rule::RemoveConflicts, false));
    EXPECT_TRUE(out.seen_held.contains(Rule::RemoveConflicts));
}

TEST(Judge, disabled_rule_does_not_affect_others) {
    Effects out = effects_with_disabled(Rule::RemoveConflicts);
    EXPECT_TRUE(out.judge(Rule::AppendMissing, true));
    EXPECT_FALSE(out.judge(Rule::VoteOncePerTerm, false));
}

TEST(Emit, event_carries_the_latest_judgement_with_its_facts) {
    Effects out(TraceLevel::Facts);
    out.begin({});
    out.judge(Rule::VoteOncePerTerm, true);
    out.judge(Rule::LeadWithMajority, false, {{Fact::Votes, 2}, {Fact::Needed, 3}});
    out.emit(NodeEventKind::CountsVote, 4, 1);
    ASSERT_EQ(out.events.size(), 1U);
    const Judgement& reason = out.events[0].reason;
    EXPECT_EQ(reason.rule, Rule::LeadWithMajority);
    EXPECT_FALSE(reason.held);
    ASSERT_EQ(reason.used_facts().size(), 2U);
    EXPECT_EQ(reason.facts[0], (FactValue{Fact::Votes, 2}));
    EXPECT_EQ(reason.facts[1], (FactValue{Fact::Needed, 3}));
}

TEST(Emit, nothing_is_recorded_when_tracing_is_off) {
    Effects out;
    out.begin({});
    out.judge(Rule::LeadWithMajority, true);
    out.emit(NodeEventKind::BecomesLeader, 1);
    EXPECT_TRUE(out.events.empty());
    EXPECT_TRUE(out.seen_held.contains(Rule::LeadWithMajority)) << "judged rules are always tracked";
}

} // namespace
} // namespace raft
