// What the program explains of the scenarios that come with it, as readable texts: after an intended
// change, read the difference.
#include <gtest/gtest.h>

#include "app/cli/why_report.h"
#include "app/files/scenario_file.h"
#include "app/text/short_text.h"
#include "tests/app/interface.h"
#include "tests/golden.h"

namespace {

// The moments of whatever says most in the event list.
std::vector<sim::Time> key_moments(const app::Session& session, const app::Language& language) {
    const sim::UnfoldedRows nothing;
    app::EventListCache cache;
    const app::EventListData& list =
        app::list_events(cache, session.history(),
                         {.now = session.now(), .language = language.code, .unfolded = nothing}, language.words);
    std::vector<sim::Time> moments;
    for (const app::ListedEvent& row : std::span(list.rows).first(list.past)) {
        if (row.weight == app::ListedEvent::Weight::Heavy) moments.push_back(row.at);
    }
    return moments;
}

std::string told(const app::ExplainedEvent& event) {
    std::string text = app::seconds_text(event.said.at) + "  " + event.said.title + "\n";
    if (!event.said.detail.empty()) text += "    " + event.said.detail + "\n";
    for (const app::Sentence& cause : event.causes)
        text += "    < " + cause.title + "\n";
    return text;
}

// So many requests are under way that what comes by itself is not known after one frame.
TEST(WhyReport, says_what_is_missing_in_a_busy_cluster_too) {
    file::Scenario scenario;
    scenario.config.options.replicate = raft::Replicate::AtOnce;
    scenario.inputs = {{400 * sim::kMillisecond, sim::Isolate{sim::kTheLeader}}};
    for (raft::ClientId client = 1; client <= 40; ++client)
        scenario.inputs.push_back({500 * sim::kMillisecond, sim::Load{client, 1000, {}, {raft::Op::Add, 1}}});
    app::Session session(scenario);
    app_tests::stand(session, 2000 * sim::kMillisecond);
    const app::Language& language = app_tests::languages().get("en");
    int never = 0;
    for (raft::NodeId node = 0; node < 5; ++node) {
        const why::Claim claim = why::IsUpToDate{node};
        if (why::is_true(claim, session.world())) continue;
        const app::WhyReport report = app::why_report(session, claim, {}, language);
        ASSERT_FALSE(report.tried.empty());
        const bool happens = report.tried.front().finding.reached.has_value();
        const auto& conditions = report.data.answer->conditions;
        EXPECT_EQ(std::ranges::count(conditions, why::Standing::Missing, &app::ConditionText::standing) == 0, happens)
            << text_of(report, language.words);
        if (happens) continue;
        ++never;
        EXPECT_FALSE(why::outlook_of(session.run(), session.place(), claim, 20'000)) << "it is not busy enough";
    }
    EXPECT_GT(never, 0);
}

// What is explained at a moment without a question.
std::string explained(const std::vector<sim::TimedInput>& inputs, sim::Time at) {
    file::Scenario scenario;
    scenario.inputs = inputs;
    app::Session session(scenario);
    app_tests::stand(session, at);
    const app::WhyReport report = app::why_report(session, {}, {}, app_tests::languages().get("en"));
    return report.data.event ? report.data.event->said.title : std::string();
}

TEST(WhyReport, explains_the_last_of_several_acts_of_one_moment) {
    constexpr sim::Time kThen = 20 * sim::kMillisecond;
    EXPECT_EQ(explained({{kThen, sim::Kill{0}}, {kThen, sim::Pause{1}}}, kThen + 1), "B is paused");
}

// All that comes of it is a heartbeat, which has no row in the event list.
TEST(WhyReport, explains_a_message_that_was_delivered_by_hand) {
    constexpr sim::Time kThen = 200 * sim::kMillisecond;
    file::Scenario scenario;
    scenario.inputs = {
        {kThen / 2, sim::FireTimer{0}}, {kThen, sim::SetPace{sim::Pace::ByHand}}, {kThen + 1, sim::FireTimer{0}}};
    app::Session session(scenario);
    app_tests::stand(session, kThen + 1);
    const sim::MessageId newest = session.world().network.next_id() - 1;
    std::vector<sim::TimedInput> inputs = scenario.inputs;
    inputs.push_back({kThen + 2, sim::Deliver{newest}});
    EXPECT_EQ(explained(inputs, kThen + 2), "AppendEntries A → E is sent on by hand");
}

TEST(WhyReport, names_only_the_settings_that_changed) {
    constexpr sim::Time kThen = 20 * sim::kMillisecond;
    sim::Timing timing;
    timing.max_entries = 1;
    EXPECT_EQ(explained({{kThen, sim::SetTiming{timing}}}, kThen),
              "New settings: entries in an AppendEntries: at most 1");
    timing.heartbeat = 30 * sim::kMillisecond;
    EXPECT_EQ(explained({{kThen, sim::SetTiming{timing}}, {2 * kThen, sim::SetTiming{{}}}}, 2 * kThen),
              "New settings: heartbeat 50 ms, any number of entries in an AppendEntries");
}

class Explanations : public testing::TestWithParam<std::string> {};

TEST_P(Explanations, of_each_scenario_equals_its_golden_file) {
    const auto loaded = app::load_scenario((app_tests::assets() / "scenarios" / (GetParam() + ".json")).string());
    app::Session session(std::get<file::Scenario>(loaded));
    app_tests::stand(session, session.end());
    std::string text;
    for (const char* code : {"en", "zh"}) {
        const app::Language& language = app_tests::languages().get(code);
        const sim::Time end = session.end();
        for (const sim::Time at : key_moments(session, language)) {
            app_tests::stand(session, at);
            const app::WhyReport report = app::why_report(session, {}, {}, language);
            if (report.data.event && text.size() < 100'000) text += told(*report.data.event);
        }
        app_tests::stand(session, end);
        for (const why::Claim& claim : why::false_claims({}, session.world())) {
            text += "\n" + text_of(app::why_report(session, claim, {}, language), language.words);
        }
        text += "\n";
    }
    EXPECT_EQ(text.find('{'), std::string::npos) << "a place in a text that nothing filled";
    golden::expect("app", "why-" + GetParam(), text);
}

INSTANTIATE_TEST_SUITE_P(Shipped, Explanations, testing::ValuesIn(app_tests::shipped_names("scenarios")),
                         [](const auto& one) { return app_tests::test_name(one.param); });

} // namespace
