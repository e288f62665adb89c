// The explanations of the shipped scenarios, as readable golden texts. After an intended change, review the diff.
#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <sstream>

#include "app/cli/why_report.h"
#include "app/framework/text/short_text.h"
#include "app/play/files/open_document.h"
#include "app/play/text/spoken_text.h"
#include "raft/why/answers/present_reasons.h"
#include "tests/app/interface.h"
#include "tests/golden.h"

namespace {

// The times of the most important events in the event list.
std::vector<sim::Time> key_moments(const app::Session& session, const app::Language& language) {
    const history::ExpandedRows no_expanded_rows;
    app::EventListCache cache;
    const app::EventListData& list = app::list_events(
        cache, session.history(), {.now = session.now(), .language = language.code, .expanded = no_expanded_rows},
        language.catalog);
    std::vector<sim::Time> moments;
    for (const app::ListedEvent& row : std::span(list.rows).first(list.past_count)) {
        if (row.weight == app::ListedEvent::Weight::Heavy) moments.push_back(row.at);
    }
    return moments;
}

std::string event_text(const app::ExplainedEvent& event) {
    std::string text = app::seconds_text(event.sentence.at) + "  " + event.sentence.title + "\n";
    if (!event.sentence.detail.empty()) text += "    " + event.sentence.detail + "\n";
    for (const app::Sentence& cause : event.causes)
        text += "    < " + cause.title + "\n";
    return text;
}

// So many requests are in flight that the outcome without intervention is not known after one frame.
TEST(WhyReport, plays_the_whole_trial_in_a_busy_cluster) {
    file::Scenario scenario;
    scenario.config.options.replicate = raft::Replicate::AtOnce;
    scenario.inputs = {{400 * sim::kMillisecond, sim::Isolate{sim::kTheLeader}}};
    for (raft::ClientId client = 1; client <= 40; ++client)
        scenario.inputs.push_back({500 * sim::kMillisecond, sim::Load{client, 1000, {}, {raft::Op::Add, 1}}});
    app::Session session(scenario);
    app_tests::seek_to(session, 2000 * sim::kMillisecond);
    const app::Language& language = app_tests::languages().get("en");
    // The isolated leader has not heard of the later election, so it has the lowest term.
    const raft::NodeId old_leader =
        std::ranges::min_element(session.world().servers, {}, [](const sim::Server& server) {
            return server.node.current_term;
        })->node.id;
    const auto is_follower = [](const sim::Server& server) { return server.node.role == raft::Role::Follower; };
    const raft::NodeId follower = std::ranges::find_if(session.world().servers, is_follower)->node.id;
    const why::Claim claim = why::VotesFor{old_leader, follower};
    const app::WhyReport report = app::why_report(session, claim, {}, language);
    const why::Answer full = why::answer_to(session.run(), session.past().end, claim);
    const auto present = why::present_reasons(session.run(), session.past().end, session.world(), claim, full);
    ASSERT_NE(report.data.answer.value().outcome, "");
    EXPECT_EQ(app::spoken_text(report.data.answer.value()),
              app::spoken_text(app::answer_text(claim, present, full, session.world(), false, language.catalog)));
    // Checks the premise: with a small budget of events, the trial stops before its full duration.
    constexpr std::uint64_t kSmallEventBudget = 20'000;
    EXPECT_LT(why::answer_to(session.run(), session.past().end, claim, kSmallEventBudget).statements.at(0).time,
              why::kTrialDuration)
        << "it is not busy enough";
}

// The title of the default explanation at a time, without a question.
std::string explanation_title(const std::vector<sim::TimedInput>& inputs, sim::Time at) {
    file::Scenario scenario;
    scenario.inputs = inputs;
    app::Session session(scenario);
    app_tests::seek_to(session, at);
    const app::WhyReport report = app::why_report(session, {}, {}, app_tests::languages().get("en"));
    return report.data.event ? report.data.event->sentence.title : std::string();
}

TEST(WhyReport, explains_the_last_of_several_simultaneous_inputs) {
    constexpr sim::Time kTime = 20 * sim::kMillisecond;
    EXPECT_EQ(explanation_title({{kTime, sim::Kill{0}}, {kTime, sim::Pause{1}}}, kTime + 1), "B is paused");
}

// The only result is a heartbeat, which has no row in the event list.
TEST(WhyReport, explains_a_manually_delivered_message) {
    constexpr sim::Time kTime = 200 * sim::kMillisecond;
    file::Scenario scenario;
    // A's first timer makes it the leader. Its second one sends heartbeats, the last of them to E.
    scenario.inputs = {{kTime / 2, sim::FireTimer{0}},
                       {kTime, sim::SetTimeMode{sim::TimeMode::Manual}},
                       {kTime + 1, sim::FireTimer{0}}};
    app::Session session(scenario);
    app_tests::seek_to(session, kTime + 1);
    const sim::MessageId newest = session.world().network.next_id() - 1;
    std::vector<sim::TimedInput> inputs = scenario.inputs;
    inputs.push_back({kTime + 2, sim::Deliver{newest}});
    EXPECT_EQ(explanation_title(inputs, kTime + 2), "AppendEntries A → E is delivered now");
}

TEST(WhyReport, says_why_an_input_had_no_effect) {
    file::Scenario scenario;
    scenario.config.options.initial_members = raft::NodeSet::first(3);
    scenario.inputs = {{0, sim::FireTimer{0}}, {100 * sim::kMillisecond, sim::TransferLeadership{3}}};
    app::Session session(scenario);
    app_tests::seek_to(session, 200 * sim::kMillisecond);
    const app::WhyReport report = app::why_report(session, {}, {}, app_tests::languages().get("en"));
    EXPECT_EQ(report.data.event.value().sentence.detail, "This has no effect, because D is not a member.");
}

// Returns the explanation in a shipped scenario at `ms` milliseconds.
app::WhyData why_in(const std::string& scenario, sim::Time ms, const std::optional<why::Claim>& claim) {
    app::Session session(std::get<file::Scenario>(
        app::load_scenario((app_tests::assets() / "scenarios" / (scenario + ".json")).string())));
    app_tests::seek_to(session, ms * sim::kMillisecond);
    return app::why_report(session, claim, {}, app_tests::languages().get("en")).data;
}

TEST(WhyReport, begins_with_the_reason_and_adds_only_a_forecast_that_is_news) {
    const app::AnswerText lasting = why_in("first-election", 300, why::Leads{1}).answer.value();
    EXPECT_EQ(lasting.because, "Because C timed out first and has won term 1.");
    EXPECT_EQ(lasting.outcome, "");
    EXPECT_EQ(why_in("partition-and-heal", 2500, why::Leads{1}).answer.value().because.find("timed out"),
              std::string::npos)
        << "a deposed leader had no election timer";
    EXPECT_EQ(why_in("first-election", 10, why::HasLeader{}).answer.value().outcome,
              "If you wait, C is the leader at 0.177 s.");
}

TEST(WhyReport, names_the_partition_and_the_missed_write_as_causes_of_a_stale_read) {
    const std::string stale = event_text(why_in("stale-read", 700, {}).event.value());
    EXPECT_NE(stale.find("A is isolated"), std::string::npos) << stale;
    EXPECT_NE(stale.find("SET 8"), std::string::npos) << stale;
    EXPECT_EQ(event_text(why_in("stale-read", 320, {}).event.value()).find("SET"), std::string::npos);
}

// Answers must be short enough to read aloud. The test asks the questions that the window offers, in the middle and at
// the end of each scenario.
TEST(WhyReport, answers_in_the_shipped_scenarios_are_short) {
    const app::Language& english = app_tests::languages().get("en");
    std::vector<std::size_t> word_counts;
    for (const std::string& name : app_tests::shipped_names("scenarios")) {
        const auto scenario = std::get<file::Scenario>(
            app::load_scenario((app_tests::assets() / "scenarios" / (name + ".json")).string()));
        app::Session session(scenario);
        const sim::Time middle = scenario.inputs.empty() ? 0 : scenario.inputs[scenario.inputs.size() / 2].at;
        for (const sim::Time at : {middle + 20 * sim::kMillisecond, session.end()}) {
            app_tests::seek_to(session, at);
            std::vector<why::Claim> claims = why::false_claims({}, session.world());
            std::ranges::copy(why::false_claims(sim::NodeTarget{0}, session.world()), std::back_inserter(claims));
            for (const why::Claim& claim : claims) {
                app::WhyReport report = app::why_report(session, claim, {}, english);
                report.violations.clear();
                EXPECT_LE(report.trials.size(), 2U);
                std::istringstream words(text_of(report, english.catalog));
                word_counts.push_back(std::vector<std::string>(std::istream_iterator<std::string>(words), {}).size());
                const app::AnswerText& answer = report.data.answer.value();
                std::size_t sentences = 1 + answer.reasons.size(); // with the title
                for (const std::string& part : {answer.details, answer.because, answer.outcome}) {
                    if (!part.empty()) ++sentences;
                }
                EXPECT_LE(sentences, 8U) << name;
            }
        }
    }
    std::ranges::sort(word_counts);
    const std::size_t median_word_count = word_counts.at(word_counts.size() / 2);
    EXPECT_LE(median_word_count, 60U);
}

TEST(WhyReport, names_only_the_settings_that_changed) {
    constexpr sim::Time kTime = 20 * sim::kMillisecond;
    sim::Timing timing;
    timing.max_entries = 1;
    EXPECT_EQ(explanation_title({{kTime, sim::SetTiming{timing}}}, kTime),
              "New settings: entries per AppendEntries: at most 1");
    timing.heartbeat = 30 * sim::kMillisecond;
    EXPECT_EQ(explanation_title({{kTime, sim::SetTiming{timing}}, {2 * kTime, sim::SetTiming{{}}}}, 2 * kTime),
              "New settings: heartbeat 50 ms, any number of entries per AppendEntries");
}

class Explanations : public testing::TestWithParam<std::string> {};

TEST_P(Explanations, match_the_golden_file_of_each_scenario) {
    const auto loaded = app::load_scenario((app_tests::assets() / "scenarios" / (GetParam() + ".json")).string());
    app::Session session(std::get<file::Scenario>(loaded));
    app_tests::seek_to(session, session.end());
    std::string text;
    for (const char* code : {"en", "zh"}) {
        const app::Language& language = app_tests::languages().get(code);
        const sim::Time end = session.end();
        for (const sim::Time at : key_moments(session, language)) {
            app_tests::seek_to(session, at);
            const app::WhyReport report = app::why_report(session, {}, {}, language);
            if (report.data.event && text.size() < 100'000) text += event_text(*report.data.event);
        }
        app_tests::seek_to(session, end);
        for (const why::Claim& claim : why::false_claims({}, session.world())) {
            text += "\n" + text_of(app::why_report(session, claim, {}, language), language.catalog);
        }
        text += "\n";
    }
    EXPECT_EQ(text.find('{'), std::string::npos) << "an unfilled placeholder";
    golden::expect("app", "why-" + GetParam(), text);
}

INSTANTIATE_TEST_SUITE_P(Shipped, Explanations, testing::ValuesIn(app_tests::shipped_names("scenarios")),
                         [](const auto& test) { return app_tests::test_name(test.param); });

} // namespace
