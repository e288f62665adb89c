// The uses of each rule of Figure 2 match a count over all events, at any time on any branch.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>

#include "app/play/panel_data/rules_data.h"
#include "app/play/ui/side_panel/rule_page.h"
#include "raft/history/rule_usage.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"

namespace {

using app_tests::english;
using app_tests::Interface;
using raft::Rule;

// Counts the uses from the start, in a separate simulation.
history::RuleUses count_uses(const history::Run& run, history::BranchTime position) {
    sim::Cursor cursor(run.config());
    history::RuleUses uses(run.config().options.nodes);
    const auto listen = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto* acted = std::get_if<sim::NodeActed>(&event.payload);
        if (acted != nullptr) uses.add(event.node, event.at, history::judged_rules(*acted));
    };
    const std::vector<sim::TimedInput> inputs = run.inputs(position.branch).until(position.at).to_vector();
    cursor.play(sim::InputSequence(inputs), position.at, listen);
    return uses;
}

TEST(Rules, counts_match_a_full_recount_at_any_time_on_any_branch) {
    sim::Random random(4);
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
        sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        if (seed % 3 == 0) scenario.config.options.disabled_rules.insert(static_cast<Rule>(seed));
        app::Session session({.config = scenario.config, .inputs = scenario.inputs});
        session.set_playing(false);
        for (int i = 0; i < 25; ++i) {
            const sim::Time at = random.between(0, sim::testing::kScenarioLength);
            if (random.chance(25)) {
                session.apply(app::ApplyInputs{sim::testing::random_input(random, scenario.config.options.nodes)});
            } else if (random.chance(20)) {
                session.apply(app::Undo{});
            } else {
                session.apply(app::GoTo{at});
            }
            session.tick(0);
            app_tests::seek_to(session, session.now());
            const int node = static_cast<int>(random.between(0, scenario.config.options.nodes));
            const auto node_filter = node == 0 ? std::nullopt : std::optional(static_cast<raft::NodeId>(node - 1));
            const app::RulesData data = app::rules_data(
                session.history(), {.now = session.now(), .node = node_filter, .expanded = {}}, english());
            const history::RuleUses expected = count_uses(session.run(), session.past().end);
            for (const raft::RuleInfo& rule : raft::kFigure2Rules) {
                ASSERT_EQ(data.use(rule.rule), expected.use_of(rule.rule, node_filter))
                    << rule.id << " at " << session.now() << ", seed " << seed << ", step " << i;
            }
        }
    }
}

// A run with a leader from about 0.2 s and one request, in a window tall enough to show the whole tab.
Interface interface_with_request() {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs = {{600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}}};
    return Interface({.scenario = scenario, .size = {1600, 2600}});
}

void show_rule(Interface& ui, Rule rule) {
    ui.apply(app::ShowTab{app::Tab::Code});
    ui.apply(app::ExpandCodeLine{"", rule});
    ui.run_frames(3);
}

TEST(Rules, expanded_rule_links_to_where_it_was_applied) {
    Interface ui = interface_with_request();
    ui.pause_at(900 * kMs);
    show_rule(ui, Rule::CommitOnlyCurrentTerm);
    const app::RulesData data = *ui.data().rules;
    ASSERT_TRUE(data.latest_use);
    EXPECT_TRUE(data.latest_use->decided);
    const sim::Time commit_time = data.latest_use->sentence.at;
    EXPECT_EQ(data.use(Rule::CommitOnlyCurrentTerm).held, 1U);
    ASSERT_EQ(data.occurrences.size(), 1U) << "the timeline shows it";
    EXPECT_EQ(data.occurrences.front().from, commit_time);

    ui.click("rule_previous");
    ui.run_frames(3);
    EXPECT_EQ(ui.session().now(), commit_time);
    ui.pause_at(300 * kMs);
    ui.run_frames(3);
    EXPECT_FALSE(ui.data().rules->latest_use) << "the rule has not been applied yet";
    ui.click("rule_next");
    ui.run_frames(3);
    EXPECT_EQ(ui.session().now(), commit_time);
    ui.click("back_to_code");
    ui.run_frames(3);
    EXPECT_FALSE(ui.exists("rule_next"));
}

TEST(Rules, are_counted_for_the_selected_node) {
    Interface ui = interface_with_request();
    ui.pause_at(900 * kMs);
    show_rule(ui, Rule::VoteOnlyIfUpToDate);
    const raft::NodeId leader = sim::current_leader(ui.world()).value();
    const auto held_count = [&] { return ui.data().rules->use(Rule::VoteOnlyIfUpToDate).held; };
    EXPECT_GE(held_count(), 2U);
    ui.apply(app::Select{render::NodeTarget{leader}});
    ui.run_frames(2);
    EXPECT_EQ(held_count(), 0U) << "a candidate votes for itself without that rule";
}

TEST(Rules, line_of_the_code_leads_to_its_rule_and_back) {
    Interface ui = interface_with_request();
    ui.pause_at(900 * kMs);
    ui.apply(app::ShowTab{app::Tab::Code});
    ui.apply(app::SelectCodeLine{"election.role"});
    ui.click("get_it_wrong");
    EXPECT_EQ(ui.view_state().expanded_rule, Rule::StartElectionOnTimeout);
    ui.run_frames(2);
    ui.click("back_to_code");
    EXPECT_FALSE(ui.view_state().expanded_rule);
}

// A lesson that is offered to show the effect of omitting a rule must disable it, or get it wrong by a mistake.
TEST(Rules, lesson_about_omitting_a_rule_breaks_that_rule) {
    int lessons = 0;
    for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
        const app::RuleLesson rule_lesson = app::lesson_without(rule.rule);
        if (rule_lesson.lesson.empty()) continue;
        ++lessons;
        const lesson::CompiledLesson lesson = app_tests::shipped_lesson(std::string(rule_lesson.lesson));
        const auto step = std::ranges::find(lesson.steps, rule_lesson.chapter, &lesson::CompiledStep::chapter);
        ASSERT_NE(step, lesson.steps.end()) << rule.id;
        EXPECT_TRUE(lesson.episodes[step->episode].run().config().options.broken_rules().contains(rule.rule))
            << rule.id;
    }
    EXPECT_EQ(lessons, 5);
}

TEST(Rules, button_opens_the_lesson_about_omitting_the_rule) {
    Interface ui = interface_with_request();
    ui.pause_at(900 * kMs);
    show_rule(ui, Rule::VoteOncePerTerm);
    ui.click("rule_lesson");
    ui.run_frames(2);
    ASSERT_NE(ui.lesson(), nullptr);
    EXPECT_EQ(ui.lesson()->lesson().lesson.title.in("en"), "What must be on disk");
}

TEST(Rules, have_texts_in_every_language) {
    for (const app::Language& language : app_tests::languages().all()) {
        for (const raft::RuleInfo& rule : raft::kAllRules) {
            for (const char* part : {".says", ".without"}) {
                const std::string key = "rule." + std::string(rule.id) + part;
                EXPECT_TRUE(language.catalog.contains(key)) << language.code << ": " << key;
            }
        }
    }
}

TEST(Roles, latest_transition_is_explained) {
    Interface ui = interface_with_request();
    ui.pause_at(500 * kMs);
    ui.apply(app::ShowTab{app::Tab::Roles});
    const raft::NodeId leader = sim::current_leader(ui.world()).value();
    ASSERT_TRUE(ui.data().roles);
    EXPECT_EQ(ui.data().roles->node, leader);
    EXPECT_EQ(ui.data().roles->explanation.title, raft::name_of(leader) + std::string(" becomes leader of term 1"));
    ui.apply(app::ApplyInputs{sim::Kill{leader}});
    ui.run_frames(2);
    EXPECT_EQ(ui.data().roles->transitions[leader]->to, history::RoleState::Stopped);
    EXPECT_EQ(ui.data().roles->node, leader);
}

} // namespace
