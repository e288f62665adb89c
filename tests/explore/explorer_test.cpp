#include "raft/explore/explorer.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <sstream>

#include "raft/check/trial.h"
#include "raft/explore/story.h"
#include "raft/lesson/condition_json.h"
#include "raft/sim/cursor.h"
#include "tests/source_folder.h"

namespace explore {
namespace {

using raft::Mistake;
using raft::Rule;
using Status = Explorer::Status;

// Stops at the first finding, unless it may be shortened.
Explorer explored(Request request, bool shortens = true) {
    Explorer explorer(std::move(request));
    for (int slice = 0; slice < 1000 && explorer.advance(100'000) == Status::Running; ++slice) {
        if (!shortens && explorer.finding()) break;
    }
    return explorer;
}

file::Scenario stored_run(const Flaw& flaw) {
    std::stringstream text;
    text << std::ifstream(tests::source_folder() / "assets/counterexamples" / (std::string(id_of(flaw)) + ".json"))
                .rdbuf();
    return std::get<file::Scenario>(file::read_scenario(text.str()));
}

bool breaks(const file::Scenario& scenario) {
    return !std::holds_alternative<std::monostate>(story_of(scenario).breakage);
}

lesson::Condition condition(std::string_view json) {
    return std::get<lesson::Condition>(lesson::read_typed_condition(json, 5));
}

// A leads five nodes, and its first entry is committed.
Moment ordinary_moment() {
    return {.config = {},
            .inputs = {{1, sim::FireTimer{0}}, {100'000, sim::Request{1, 0, {raft::Op::Set, 5}}}},
            .at = 400'000};
}

sim::World end_of(const file::Scenario& scenario) {
    sim::Cursor cursor(scenario.config);
    cursor.play(sim::InputSequence(scenario.inputs), *scenario.until);
    return cursor.world();
}

std::vector<Flaw> flaws_that(bool break_something) {
    std::vector<Flaw> flaws = all_flaws();
    std::erase_if(flaws, [&](const Flaw& flaw) { return (damage_of(flaw) != raft::Damage::Cost) != break_something; });
    return flaws;
}

std::string name_of_test(const testing::TestParamInfo<Flaw>& info) {
    return std::string(id_of(info.param));
}

class StoredRun : public testing::TestWithParam<Flaw> {};
INSTANTIATE_TEST_SUITE_P(Explorer, StoredRun, testing::ValuesIn(flaws_that(true)), name_of_test);

TEST_P(StoredRun, breaks_what_the_card_says_and_passes_with_the_rule) {
    const file::Scenario scenario = stored_run(GetParam());
    EXPECT_EQ(flaws_of(scenario.config, scenario.inputs), Flaws{GetParam()});
    const Story story = story_of(scenario);
    ASSERT_FALSE(std::holds_alternative<std::monostate>(story.breakage));
    const bool stalls = std::holds_alternative<Stall>(story.breakage);
    EXPECT_EQ(stalls, damage_of(GetParam()) == raft::Damage::Progress);
    EXPECT_LE(story.step_ends.size(), 9U);

    const Story correct = story_of(repaired(scenario));
    EXPECT_TRUE(std::holds_alternative<std::monostate>(correct.breakage));
    EXPECT_TRUE(correct.run.history(0).violations().empty());
    // With an intact disk the same node is elected, but it has the entry.
    EXPECT_TRUE(stalls || GetParam() == Flaw(sim::StorageFault::LostEntry) ||
                first_departure(story, correct.run.history(0)));
}

TEST_P(StoredRun, is_what_the_search_finds) {
    const file::Scenario stored = stored_run(GetParam());
    const Story story = story_of(stored);
    Request request{.flaws = {GetParam()}};
    // Under sanitizers, widening up to these runs would take minutes.
    if (GetParam() == Flaw(Rule::CommitBeforeChange)) request = {request.flaws, {}, {}, 4, 3, 1};
    // This run is too long for a search from a new cluster. The search continues it before its last two steps.
    const bool is_continued = GetParam() == Flaw(Rule::CountOnlyCurrentReplies);
    if (is_continued) request.from = {stored.config, stored.inputs, story.step_ends[story.step_ends.size() - 3]};
    const Explorer explorer = explored(request, !is_continued && stored.inputs.size() < 30);
    ASSERT_TRUE(explorer.finding());
    const file::Scenario& found = explorer.finding()->scenario;
    EXPECT_EQ(story_of(found).breakage.index(), story.breakage.index());
    if (!is_continued) {
        EXPECT_EQ(file::write_scenario(found), file::write_scenario(stored));
    }
}

class HarmlessFlaw : public testing::TestWithParam<Flaw> {};
INSTANTIATE_TEST_SUITE_P(Explorer, HarmlessFlaw, testing::ValuesIn(flaws_that(false)), name_of_test);

// Finding nothing means little, unless the same runs put the flaw to work and expose a harmful flaw of the same kind.
TEST_P(HarmlessFlaw, breaks_nothing_in_schedules_that_expose_a_similar_flaw) {
    const std::map<Flaw, Flaw> similar{{Rule::VoteOnlyInCurrentTerm, Rule::AppendOnlyFromCurrentTerm},
                                       {Rule::AppendRequestOnce, Mistake::AppliesRetryAgain}};
    const Rule rule = std::get<Rule>(GetParam());
    int schedules_with_effect = 0;
    bool exposes_similar_flaw = false;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        check::Schedule schedule = check::random_schedule(seed, {rule});
        bool was_ignored = false;
        const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
            const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
            was_ignored |= acted != nullptr && acted->event.ignored.contains(rule);
        };
        EXPECT_FALSE(check::play(schedule, observe).verdict.is_broken()) << "seed " << seed;
        if (was_ignored) ++schedules_with_effect;
        schedule.config = with_flaws(schedule.config, {similar.at(rule)});
        exposes_similar_flaw = exposes_similar_flaw || check::play(schedule).verdict.is_broken();
    }
    EXPECT_GT(schedules_with_effect, 20);
    EXPECT_TRUE(exposes_similar_flaw);
}

// Three nodes are the fewest in which a majority can leave a node out.
TEST(Explorer, proves_a_late_vote_harmless_within_bounds_in_which_other_flaws_of_voting_break) {
    const auto status_with = [](const Flaw& flaw) {
        return explored({.flaws = {flaw}, .nodes = 3, .terms = 2, .log = 1, .crashes = true, .accepts_stalls = false})
            .status();
    };
    EXPECT_EQ(status_with(Rule::VoteOnlyInCurrentTerm), Status::Proved);
    for (const Flaw& flaw : Flaws{Rule::VoteOncePerTerm, Rule::VoteOnlyIfUpToDate, Mistake::VoteNotPersisted})
        EXPECT_EQ(status_with(flaw), Status::Found) << id_of(flaw);
}

TEST(Explorer, proves_correct_raft_within_bounds) {
    const Explorer explorer = explored({.flaws = {}, .nodes = 3, .terms = 2, .log = 1, .crashes = true});
    EXPECT_EQ(explorer.status(), Status::Proved);
    ASSERT_EQ(explorer.coverage().size(), 1U);
    EXPECT_FALSE(explorer.coverage()[0].depth);
}

TEST(Explorer, a_retry_reaches_the_chosen_node_unless_the_request_was_addressed_to_another) {
    for (const std::optional<NodeId> to : {std::optional<NodeId>(), std::optional<NodeId>(0)}) {
        const Moment moment = ordinary_moment();
        MovePlayer start(end_of({.config = moment.config, .inputs = moment.inputs, .until = moment.at}));
        take_control(start, false);
        EXPECT_FALSE(start.is_possible({.kind = Move::Kind::Retry}));
        start.apply(sim::Request{1, to, {raft::Op::Add, 1}});
        for (NodeId node = 0; node < 5; ++node) {
            raft::NodeSet acted;
            const auto observe = [&](const sim::World&, const sim::TraceEvent& event) {
                if (std::holds_alternative<sim::NodeActed>(event.payload)) acted.insert(event.node);
            };
            MovePlayer(start).play({.kind = Move::Kind::Retry, .node = node}, observe);
            EXPECT_EQ(acted, !to || to == node ? raft::NodeSet{node} : raft::NodeSet());
        }
    }
}

TEST(Explorer, two_leaders_take_two_elections_of_three_moves) {
    const Explorer explorer = explored({.flaws = {Rule::VoteOncePerTerm}});
    EXPECT_TRUE(explorer.finding()->is_shortest);
    EXPECT_EQ(explorer.finding()->move_count, 6U);
    EXPECT_EQ(story_of(explorer.finding()->scenario).step_ends.size(), 2U);
}

TEST(Explorer, figure_8_takes_as_many_steps_as_the_paper_has_panels) {
    EXPECT_EQ(story_of(stored_run(Rule::CommitOnlyCurrentTerm)).step_ends.size(), 5U);
}

TEST(Explorer, adds_a_node_if_three_are_safe) {
    EXPECT_EQ(explored({.flaws = {Mistake::HalfIsMajority}, .nodes = 3, .terms = 2, .log = 1}).status(),
              Status::Proved);
    EXPECT_EQ(explored({.flaws = {Mistake::HalfIsMajority}}).finding()->bounds.nodes, 4);
}

TEST(Explorer, stops_at_its_memory_limit_and_says_how_far_it_got) {
    const Explorer explorer = explored({.flaws = {}, .nodes = 3, .terms = 5, .log = 3, .max_bytes = 2'000'000});
    EXPECT_EQ(explorer.status(), Status::OutOfMemory);
    ASSERT_EQ(explorer.coverage().size(), 1U);
    EXPECT_GT(explorer.coverage()[0].depth, 3U);
}

TEST(Explorer, result_does_not_depend_on_the_slices) {
    const Request request{.flaws = {Rule::VoteOnlyIfUpToDate, Mistake::CheckIgnoresTerm}};
    Explorer in_small_slices(request);
    while (in_small_slices.advance(1) == Status::Running) {
    }
    EXPECT_EQ(in_small_slices.finding()->scenario, explored(request).finding()->scenario);
}

TEST(Explorer, continues_a_timed_run_and_keeps_its_past) {
    const Moment moment = ordinary_moment();
    const Explorer explorer = explored({.flaws = {Rule::VoteOncePerTerm}, .from = moment}, false);
    ASSERT_TRUE(explorer.finding());
    const file::Scenario& scenario = explorer.finding()->scenario;
    EXPECT_TRUE(std::ranges::equal(std::span(scenario.inputs).first(2), moment.inputs));
    EXPECT_EQ(scenario.now, moment.at);
    EXPECT_TRUE(breaks(scenario));
    EXPECT_FALSE(breaks(repaired(scenario)));
}

// A wins term 1 of three nodes in manual mode, with B's vote.
Moment after_first_election(const std::vector<sim::Input>& more) {
    Moment moment{.config = {.options = {.nodes = 3}, .time_mode = sim::TimeMode::Manual}, .at = 10};
    moment.inputs = {{1, sim::FireTimer{0}}, {2, sim::Deliver{1U}}, {3, sim::Deliver{3U}}};
    for (const sim::Input& input : more)
        moment.inputs.push_back({4, input});
    return moment;
}

TEST(Explorer, remembers_a_leader_that_stopped_before_the_search) {
    const Moment moment = after_first_election({sim::Drop{2U}, sim::Drop{4U}, sim::Drop{5U}, sim::Kill{0}});
    EXPECT_TRUE(explored({.flaws = {Rule::VoteOncePerTerm}, .from = moment, .terms = 1, .log = 0}).finding());
}

TEST(Explorer, a_repeated_request_replaces_a_vote_that_was_lost_before_the_search) {
    Moment moment = after_first_election({});
    moment.inputs = {
        {1, sim::FireTimer{0}}, {2, sim::Drop{2U}}, {2, sim::Copy{1U}}, {3, sim::Deliver{1U}}, {4, sim::Drop{4U}}};
    EXPECT_TRUE(explored({.flaws = {}, .from = moment, .goal = condition(R"({"leader": "A"})"), .terms = 1, .log = 0})
                    .finding());
}

TEST(Explorer, remembers_a_write_that_was_answered_before_the_search) {
    const file::Scenario stored = stored_run(Mistake::LeaderReadsLocally);
    const std::vector<sim::Time> ends = story_of(stored).step_ends;
    const Moment moment{stored.config, stored.inputs, ends[ends.size() - 2]};
    EXPECT_EQ(explored({.flaws = {Mistake::LeaderReadsLocally}, .from = moment}).finding()->move_count, 1U);
}

TEST(Explorer, finds_a_run_whose_messages_wait_for_slow_disks) {
    const sim::Config config{.options = {.nodes = 3}, .timing = {.disk = 1}, .time_mode = sim::TimeMode::Manual};
    EXPECT_TRUE(
        explored({.flaws = {Rule::LeadWithMajority}, .from = Moment{config, {}}, .terms = 1, .log = 0}).finding());
}

TEST(Explorer, reaches_goals_about_nodes_values_events_and_clients) {
    for (const std::string_view json :
         {R"({"leader": "E"})", R"({"leaders": 2})", R"({"nodes": "B", "value": 7})", R"({"nodes": "AB", "up": false})",
          R"({"event": "refuses_vote"})", R"({"client": 1, "state": "waiting"})"}) {
        SCOPED_TRACE(json);
        const lesson::Condition goal = condition(json);
        const Explorer explorer = explored({.flaws = {}, .from = ordinary_moment(), .goal = goal}, false);
        ASSERT_TRUE(explorer.finding());
        EXPECT_GT(explorer.finding()->move_count, 0U);
        const bool is_about_events = std::holds_alternative<lesson::Happened>(goal);
        EXPECT_TRUE(is_about_events || lesson::holds(goal, {end_of(explorer.finding()->scenario), {}}));
    }
}

TEST(Explorer, proves_that_a_goal_is_out_of_reach) {
    const auto goal = condition(R"({"nodes": "AB", "role": "leader", "term": 1})");
    EXPECT_EQ(explored({.flaws = {}, .goal = goal, .nodes = 3, .terms = 1, .log = 1}).status(), Status::Proved);
}

} // namespace
} // namespace explore
