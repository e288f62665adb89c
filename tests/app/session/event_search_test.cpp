// To the next event of a kind, and on until something is so: exactly to the first such moment.
#include <gtest/gtest.h>

#include "app/session/run_until_form.h"
#include "raft/lesson/tally.h"
#include "tests/app/interface.h"

namespace {

using app_tests::Interface;
using sim::EventKind;
using Choice = app::RunUntilForm::Choice;
constexpr sim::Time kMs = sim::kMillisecond;

file::Scenario story() {
    return std::get<file::Scenario>(file::read_scenario(
        R"({"raftarium": 1, "inputs": [{"at": 600, "do": "request", "client": 1, "to": "leader", "op": "SET 5"},
            {"at": 900, "do": "kill", "node": "C"}, {"at": 1200, "do": "restart", "node": "C"}]})"));
}

// Until it is found or given up.
std::optional<app::Notice> go(app::Session& session, const app::SessionAction& action) {
    auto notice = session.apply(action);
    for (int i = 0; i < 100'000 && session.progress(); ++i)
        session.tick(0.01);
    return notice ? notice : session.take_news();
}

lesson::Condition condition_of(const app::RunUntilForm& draft) {
    return std::get<lesson::Condition>(std::get<app::SearchTarget>(app::read_until(draft, 5)));
}

bool is_so(const lesson::Condition& condition, sim::Time at) {
    sim::Run run(story().config, story().inputs);
    const lesson::Tally nothing;
    return lesson::holds(condition, {run.at(at), nothing});
}

TEST(GoOn, finds_the_answer_to_a_successor_that_stands_already) {
    app::Session session(std::get<file::Scenario>(file::read_scenario(
        R"({"raftarium": 9, "additions": ["disregard_candidates"], "timing": {"latency_ms": [10, 10]},
            "inputs": [{"at": 0, "do": "timeout", "node": "A"}, {"at": 300, "do": "hand_over", "to": "B"}]})")));
    app_tests::stand(session, 315 * kMs);
    EXPECT_FALSE(go(session, app::GoOnTo{app::RuleApplied{raft::Rule::AnswerSuccessor, std::nullopt}}));
    EXPECT_EQ(session.now(), 320 * kMs);
}

TEST(GoOn, comes_to_each_event_of_a_kind_and_back) {
    app::Session session(story());
    session.set_playing(false);
    sim::Run run(story().config, story().inputs);
    run.at(3000 * kMs);
    std::vector<sim::Time> elections;
    std::vector<sim::Time> commits;
    for (const auto& [page, record] : run.history(0).events(0, 3000 * kMs)) {
        if (record.is(raft::NodeEventKind::StartsElection)) elections.push_back(record.at);
        if (record.is(raft::NodeEventKind::Commits)) commits.push_back(record.at);
    }
    ASSERT_GE(elections.size(), 2U);
    ASSERT_GE(commits.size(), 1U);
    for (const auto& [kind, times] :
         {std::pair(sim::EventKind::Election, elections), std::pair(sim::EventKind::Commit, commits)}) {
        go(session, app::GoToStart{});
        for (const sim::Time at : times) {
            EXPECT_FALSE(go(session, app::GoOnTo{kind}));
            EXPECT_EQ(session.now(), at);
        }
        for (std::size_t i = times.size() - 1; i-- > 0;) {
            EXPECT_FALSE(go(session, app::GoBackTo{kind}));
            EXPECT_EQ(session.now(), times[i]);
        }
        EXPECT_EQ(go(session, app::GoBackTo{kind})->key.substr(0, 14), "sought.earlier");
    }
}

TEST(GoOn, does_not_play_further_than_the_event) {
    app::Session session(story());
    session.set_playing(false);
    go(session, app::GoOnTo{sim::EventKind::Fault});
    EXPECT_EQ(session.now(), 900 * kMs);
    EXPECT_EQ(session.run().known_until(0), 900 * kMs);
}

TEST(GoOn, reports_an_event_that_never_comes_and_stays) {
    app::Session session(app_tests::quiet_scenario());
    session.set_playing(false);
    go(session, app::GoTo{500 * kMs});
    const auto notice = go(session, app::GoOnTo{sim::EventKind::Commit});
    ASSERT_TRUE(notice);
    EXPECT_EQ(notice->key, "sought.none_commit");
    EXPECT_EQ(notice->values.front().second, "60 s");
    EXPECT_EQ(session.now(), 500 * kMs);
    EXPECT_EQ(session.run().known_until(0), 500 * kMs);
}

TEST(GoOn, to_the_next_message_for_a_node) {
    app::Session session(story());
    session.set_playing(false);
    go(session, app::GoTo{500 * kMs});
    EXPECT_FALSE(go(session, app::GoOnTo{app::MessageTo{2}}));
    const sim::Time first = session.now();
    EXPECT_GT(first, 500 * kMs);
    EXPECT_FALSE(go(session, app::GoOnTo{app::MessageTo{2}}));
    EXPECT_GT(session.now(), first);
    EXPECT_FALSE(go(session, app::GoBackTo{app::MessageTo{2}}));
    EXPECT_EQ(session.now(), first);
}

TEST(RunUntil, stops_at_the_first_moment_at_which_it_is_so) {
    for (const app::RunUntilForm& draft :
         {app::RunUntilForm{.choice = Choice::HasLeader}, app::RunUntilForm{.choice = Choice::Committed, .entry = "1"},
          app::RunUntilForm{.choice = Choice::Value, .value = "5"},
          app::RunUntilForm{.choice = Choice::Own, .own = R"({ "candidates": 1 })"}}) {
        const lesson::Condition condition = condition_of(draft);
        app::Session session(story());
        session.set_playing(false);
        EXPECT_FALSE(go(session, app::GoOnTo{condition}));
        EXPECT_GT(session.now(), 0);
        EXPECT_TRUE(is_so(condition, session.now()));
        EXPECT_FALSE(is_so(condition, session.now() - 1));
        EXPECT_EQ(session.run().known_until(0), session.now());
        EXPECT_EQ(go(session, app::GoOnTo{condition})->key, "sought.already");
    }
}

TEST(RunUntil, finds_the_moment_at_which_there_is_no_leader) {
    const lesson::Condition condition = condition_of({.choice = Choice::NobodyLeads});
    app::Session session(story());
    session.set_playing(false);
    go(session, app::GoTo{500 * kMs});
    go(session, app::GoOnTo{condition});
    EXPECT_EQ(session.now(), 900 * kMs);
}

TEST(RunUntil, finds_the_moment_at_which_a_property_breaks) {
    // Every candidate gets every vote, so two leaders of one term are possible.
    file::Scenario scenario;
    scenario.config.options.switched_off.insert(raft::Rule::VoteOncePerTerm);
    scenario.inputs = {{10 * kMs, sim::FireTimer{0}}, {10 * kMs, sim::FireTimer{1}}};
    app::Session session(scenario);
    session.set_playing(false);
    EXPECT_FALSE(go(session, app::GoOnTo{app::BrokenProperty{}}));
    const auto* broken = session.history().first_violation(check::Property::ElectionSafety, session.now());
    ASSERT_NE(broken, nullptr);
    EXPECT_EQ(broken->at, session.now());
}

TEST(RunUntil, may_play_there_at_the_speed_that_is_set) {
    app::Session session(story());
    session.set_playing(false);
    session.apply(app::SetSpeed{1});
    session.apply(app::GoOnTo{.what = condition_of({.choice = Choice::HasLeader}), .at_once = false});
    while (session.progress())
        session.tick(0.01);
    EXPECT_TRUE(session.playing());
    EXPECT_EQ(session.now(), 0);
    for (int i = 0; i < 1000 && session.playing(); ++i)
        session.tick(0.01);
    EXPECT_FALSE(session.playing());
    EXPECT_TRUE(sim::current_leader(session.world()));
    EXPECT_FALSE(is_so(condition_of({.choice = Choice::HasLeader}), session.now() - 1));
}

TEST(RunUntil, says_what_is_wrong_with_a_condition) {
    const auto problem = [](const app::RunUntilForm& draft) {
        const auto read = app::read_until(draft, 5);
        const auto* notice = std::get_if<app::Notice>(&read);
        return notice == nullptr ? std::string() : text_of(*notice, app_tests::languages().get("en").words);
    };
    EXPECT_EQ(problem({.choice = Choice::Committed, .entry = "x"}), "Enter the number of an entry, from 1 to 1000000.");
    EXPECT_EQ(problem({.choice = Choice::Value, .value = ""}), "Enter a whole number.");
    EXPECT_NE(problem({.choice = Choice::Own, .own = "{"}).find("line 1"), std::string::npos);
    EXPECT_NE(problem({.choice = Choice::Own, .own = R"({ "leader": "Z" })"}).find("leader"), std::string::npos);
}

TEST(RunUntil, is_asked_for_in_a_dialog) {
    Interface ui({.scenario = story()});
    ui.pause_at(0);
    ui.key(ImGuiKey_U);
    ASSERT_EQ(ui.view_state().dialog, app::Dialog::RunUntil);
    ui.click("committed");
    ui.click("accept");
    EXPECT_EQ(ui.view_state().dialog, app::Dialog::None);
    ui.frames(10);
    EXPECT_EQ(ui.world().committed.index, 1U);
    EXPECT_FALSE(ui.session().playing());
}

TEST(RunUntil, is_begun_with_enter_wherever_the_keyboard_is_but_on_another_button) {
    Interface ui({.scenario = story()});
    ui.pause_at(0);
    ui.key(ImGuiKey_U);
    ui.frames();
    ui.key(ImGuiKey_Enter);
    ui.frames();
    EXPECT_EQ(ui.view_state().dialog, app::Dialog::None);
    EXPECT_GT(ui.session().now(), 0) << "there is a leader";
}

TEST(RunUntil, can_be_watched_on_its_way) {
    Interface ui({.scenario = story()});
    ui.pause_at(0);
    ui.key(ImGuiKey_U);
    ui.click("committed");
    ui.click("play_until");
    EXPECT_EQ(ui.view_state().dialog, app::Dialog::None);
    EXPECT_TRUE(ui.session().playing());
    EXPECT_EQ(ui.world().committed.index, 0U);
    for (int i = 0; i < 10'000 && ui.session().playing(); ++i)
        ui.frames(1);
    EXPECT_FALSE(ui.session().playing());
    EXPECT_EQ(ui.world().committed.index, 1U);
}

TEST(StepMenu, goes_to_a_kind_and_the_keys_repeat_it) {
    Interface ui({.scenario = story()});
    ui.pause_at(0);
    ui.click("steps");
    ui.click("next_fault");
    EXPECT_EQ(ui.session().now(), 900 * kMs);
    ui.key(ImGuiKey_RightArrow, ImGuiMod_Shift);
    EXPECT_EQ(ui.session().now(), 1200 * kMs);
    ui.key(ImGuiKey_LeftArrow, ImGuiMod_Shift);
    EXPECT_EQ(ui.session().now(), 900 * kMs);
}

TEST(StepMenu, does_not_count_a_request_as_a_fault) {
    Interface ui;
    ui.pause_at(300 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{1}});
    ui.pause_at(900 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Load{1, 5, {}, {raft::Op::Add, 1}}});
    ui.pause_at(2000 * kMs);
    ui.program().apply(app::GoBackTo{sim::EventKind::Fault});
    EXPECT_EQ(ui.session().now(), 300 * kMs);
}

// Much happens until all is quiet, only not that.
TEST(RunUntil, says_that_it_does_not_come_true_where_something_else_still_happens) {
    const auto scenario = std::get<file::Scenario>(file::read_scenario(
        R"({"raftarium": 1, "nodes": 3, "inputs": [{"at": 50, "do": "timeout", "node": "A"},
            {"at": 300, "do": "kill", "node": "C"}, {"at": 500, "do": "kill", "node": "B"},
            {"at": 500, "do": "pause", "node": "A"}]})"));
    app::Session session(scenario);
    session.set_playing(false);
    const lesson::Condition condition = condition_of({.choice = Choice::Value, .value = "5"});
    go(session, app::GoTo{250 * kMs});
    EXPECT_EQ(go(session, app::GoOnTo{condition})->key, "sought.none_condition");
    go(session, app::GoTo{2000 * kMs});
    EXPECT_EQ(go(session, app::GoOnTo{condition})->key, "keys.why_quiet");
}

TEST(RunUntil, a_paused_leader_leads) {
    sim::World world = sim::make_world(app_tests::quiet_scenario().config);
    sim::advance(world, 600 * kMs);
    ASSERT_TRUE(sim::current_leader(world));
    sim::apply(world, sim::Pause{sim::kTheLeader});
    const lesson::Tally nothing;
    EXPECT_TRUE(lesson::holds(condition_of({.choice = Choice::HasLeader}), {world, nothing}));
    EXPECT_FALSE(lesson::holds(condition_of({.choice = Choice::NobodyLeads}), {world, nothing}));
}

} // namespace
