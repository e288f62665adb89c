// The stage shows a violation without the Safety tab, and the messages and leases that explain a run.
#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "app/play/panel_data/event_list_data.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/violation_labels.h"
#include "raft/sim/lease.h"
#include "render/stage/stage_scene.h"
#include "tests/app/common_steps.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::english;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::StartsWith;

// Three nodes, of which A leads at first.
file::Scenario scenario_of(const std::string& keys, const std::string& inputs) {
    return std::get<file::Scenario>(
        file::read_scenario(R"({"raftarium": 9, "nodes": 3, "timing": {"latency_ms": [10, 10]}, )" + keys +
                            R"("inputs": [{"at": 10, "do": "timeout", "node": "A"}, )" + inputs + "]}"));
}

const char* const kLeases = R"("additions": ["begin_term_with_no_op", "disregard_candidates", "read_by_lease"], )";

// A is cut off with a clock of this speed. Client 2 writes to the next leader, and then client 1 reads at A.
file::Scenario read_at_old_leader(int clock_percent) {
    return scenario_of(kLeases, R"({"at": 400, "do": "clock", "node": "A", "percent": )" +
                                    std::to_string(clock_percent) + R"(}, {"at": 400, "do": "isolate", "node": "A"},
        {"at": 900, "do": "request", "client": 2, "to": "leader", "op": "SET 8"},
        {"at": 1000, "do": "request", "client": 1, "to": "A", "op": "GET"})");
}

void play_frames(app::Session& session, int frames) {
    session.apply(app::SetSpeed{1});
    session.set_playing(true);
    for (int i = 0; i < frames && session.playing(); ++i)
        session.tick(1.0 / 60);
}

render::ViolationMarks marks_of(const app::Session& session) {
    return app::violation_marks(session.history(), session.world(), session.wrong_answer(), english());
}

std::vector<std::string> texts_on_stage(const app::Session& session) {
    render::View view;
    view.theme = &render::light_theme();
    view.catalog = &english();
    view.violation = marks_of(session);
    const render::Scene scene = render::stage_scene(session.world(), view, {0, 0, 1280, 600});
    std::vector<std::string> texts;
    for (const render::Shape& shape : scene.shapes) {
        if (const auto* text = std::get_if<render::Text>(&shape)) texts.push_back(text->text);
    }
    return texts;
}

// Steps through the rows of the event list, and returns how often the stage shows a text with this part.
int stops_with(app::Session& session, const std::string& part, sim::Time until) {
    int count = 0;
    for (int i = 0; i < 200 && session.now() < until; ++i) {
        session.apply(app::StepToStop{.forward = true, .expanded = {}});
        while (!session.settled())
            session.tick(0);
        if (testing::Value(texts_on_stage(session), Contains(HasSubstr(part)))) ++count;
    }
    return count;
}

TEST(StaleRead, stops_time_and_is_marked_with_the_write_that_it_missed) {
    app::Session session(read_at_old_leader(10));
    play_frames(session, 120);
    ASSERT_FALSE(session.playing());
    EXPECT_EQ(session.now(), sim::find_client(session.world(), 1)->ended);
    EXPECT_EQ(session.take_notice().value_or(app::Notice{}).key, "safety.linearizable.broken");
    const render::ViolationMarks marks = marks_of(session);
    ASSERT_EQ(marks.facts.size(), 2U);
    EXPECT_THAT(marks.facts[0].targets, ElementsAre(sim::Target(sim::ClientTarget{2})));
    EXPECT_THAT(marks.facts[0].text, HasSubstr("SET 8"));
    EXPECT_THAT(marks.facts[1].targets, ElementsAre(sim::Target(sim::ClientTarget{1})));
    EXPECT_THAT(texts_on_stage(session), Contains(marks.title));
    EXPECT_THAT(texts_on_stage(session), Contains(english().fill("stage.wrong", {{"result", "0"}})));

    const sim::Time at = session.now();
    play_frames(session, 3);
    EXPECT_GT(session.now(), at) << "it does not stop there again";
    session.apply(app::GoTo{at - 1});
    EXPECT_TRUE(marks_of(session).facts.empty());
    EXPECT_TRUE(marks_of(session).wrong_answers.empty());
}

TEST(StaleRead, has_a_marked_row_among_the_events_even_under_a_load) {
    for (const bool is_load : {false, true}) {
        file::Scenario scenario = read_at_old_leader(10);
        if (is_load) scenario.inputs.back().input = sim::Load{1, 10, 0, {raft::Op::Get, 0}};
        app::Session session(scenario);
        play_frames(session, 120);
        app::EventListCache cache;
        const app::EventListData& list =
            app::list_events(cache, session.history(), {.now = session.now(), .expanded = {}}, english());
        const std::vector<app::Sentence>& sentences = list.rows.at(list.past_count - 1).sentences;
        EXPECT_THAT(sentences, Contains(testing::Field(&app::Sentence::title, HasSubstr("Wrong answer")))) << is_load;
    }
}

TEST(StaleRead, ends_a_search_for_a_violation) {
    app::Session session(read_at_old_leader(10));
    session.apply(app::SeekForward{.target = app::PropertyViolated{}, .immediate = true, .within = 2 * sim::kSecond});
    while (!session.settled())
        session.tick(0);
    ASSERT_NE(session.wrong_answer(), nullptr);
    EXPECT_EQ(session.now(), session.wrong_answer()->answer.at);
}

TEST(Violation, marks_both_leaders_of_a_term_while_the_second_one_leads) {
    app::Session session(scenario_of(R"("rules_off": ["vote_once_per_term"], )",
                                     R"({"at": 10, "do": "timeout", "node": "B"},
                                        {"at": 35, "do": "kill", "node": "A"}, {"at": 35, "do": "kill", "node": "B"})"));
    play_frames(session, 10);
    const render::ViolationMarks marks = marks_of(session);
    ASSERT_EQ(marks.facts.size(), 2U);
    EXPECT_THAT((std::vector{marks.facts[0].targets.front(), marks.facts[1].targets.front()}),
                testing::UnorderedElementsAre(sim::Target(sim::NodeTarget{0}), sim::Target(sim::NodeTarget{1})));
    EXPECT_THAT(texts_on_stage(session), Contains(marks.title));
    session.apply(app::GoTo{40 * kMs});
    EXPECT_TRUE(marks_of(session).facts.empty());
}

TEST(Lease, overlaps_the_next_term_only_with_a_slow_clock) {
    for (const int percent : {10, 100}) {
        app::Session session(read_at_old_leader(percent));
        session.apply(app::GoTo{950 * kMs});
        const auto& leases = session.history().outline().leases(0);
        ASSERT_EQ(leases.size(), 1U);
        EXPECT_EQ(leases.back().to, sim::lease_expiry(session.world(), 0));
        EXPECT_EQ(leases.back().successor, percent == 100 ? raft::kNobody : sim::current_leader(session.world()));
        EXPECT_EQ(testing::Value(texts_on_stage(session), Contains(english().get("stage.lease_expired"))),
                  percent == 100);
    }
}

TEST(Stepping, stops_once_at_a_snapshot_in_flight) {
    app::Session session(scenario_of(R"("snapshot_every": 1, )", R"({"at": 100, "do": "kill", "node": "C"},
        {"at": 150, "do": "request", "client": 1, "to": "A", "op": "SET 5"},
        {"at": 600, "do": "restart", "node": "C"})"));
    session.apply(app::GoTo{605 * kMs});
    EXPECT_EQ(stops_with(session, "InstallSnapshot", 800 * kMs), 1);
    const auto sends_snapshot = [&](const history::Highlight& highlight) {
        return session.history().event(highlight.number).record.is(raft::NodeEventKind::SendsSnapshot);
    };
    EXPECT_EQ(std::ranges::count_if(session.history().highlights().all(), sends_snapshot), 1)
        << "those sent to the stopped node get no row";
}

TEST(MessageLabels, name_timeout_now_even_if_a_heartbeat_travels_with_it) {
    app::Session session(scenario_of("", R"({"at": 230, "do": "hand_over", "to": "B"})"));
    for (sim::Time at = 230 * kMs; at < 240 * kMs; at += kMs) {
        session.apply(app::GoTo{at});
        EXPECT_THAT(texts_on_stage(session), Contains("TimeoutNow")) << at;
    }
}

TEST(Retry, is_named_on_the_message_and_the_client_unless_retries_are_off) {
    for (const bool retries : {true, false}) {
        file::Scenario scenario = scenario_of("", R"({"at": 100, "do": "isolate", "node": "A"})");
        scenario.inputs.push_back({110 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}, retries}});
        app::Session session(scenario);
        session.apply(app::GoTo{110 * kMs + sim::kAnswerTimeout + 5 * kMs});
        const std::vector<std::string> texts = texts_on_stage(session);
        const auto names_retry = [](const std::string& text) { return text.find("retry 1") != std::string::npos; };
        EXPECT_EQ(std::ranges::count_if(texts, names_retry), retries ? 2 : 0);
        const std::string request =
            app::text_of_moment(session.history(), 110 * kMs, false, english()).sentences[0].title;
        EXPECT_EQ(request, "Client 1 sends SET 3 to A") << "retries are mentioned only when a client gives up";
    }
}

TEST(EventRows, show_the_entry_that_a_deposed_leader_drops) {
    app::Session session(scenario_of(R"("replicate": "at_once", "additions": ["begin_term_with_no_op"], )",
                                     R"({"at": 100, "do": "isolate", "node": "A"},
        {"at": 110, "do": "request", "client": 1, "to": "A", "op": "SET 3"},
        {"at": 120, "do": "timeout", "node": "B"}, {"at": 135, "do": "heal"})"));
    session.apply(app::GoTo{400 * kMs});
    std::vector<std::string> titles;
    for (const history::Highlight& highlight : session.history().highlights().all()) {
        for (const app::Sentence& sentence :
             app::text_of_moment(session.history(), highlight.at, false, english()).sentences)
            titles.push_back(sentence.title);
    }
    EXPECT_THAT(titles, Contains(StartsWith("A removes its conflicting entry 2")));
}

} // namespace
