// An imported trace in the window: every view works, nothing can change it, and nothing is shown that the trace does
// not report.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/play/files/autosave.h"
#include "app/play/files/open_document.h"
#include "app/play/panel_data/caption_track.h"
#include "app/play/text/event_list_text.h"
#include "app/play/text/target_facts.h"
#include "app/play/text/trace_text.h"
#include "app/play/ui/shared/safety_summary.h"
#include "raft/raftarium/checked_run.h"
#include "raft/sim/imported_trace.h"
#include "render/stage/stage_scene.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/picture/scene_checks.h"
#include "tests/raftarium/wrong_step_cases.h"
#include "tests/source_folder.h"

namespace {

using app_tests::Interface;

std::string trace_file() {
    return (tests::source_folder() / "assets" / "traces" / "etcd.jsonl").string();
}

file::Scenario trace() {
    return std::get<file::Scenario>(app::load_scenario(trace_file()));
}

std::vector<app::Sentence> sentences_at(app::Session& session, sim::Time at, std::string_view language) {
    app_tests::seek_to(session, at);
    return app::text_of_moment(session.history(), at, /*include_minor=*/false,
                               app_tests::languages().get(language).catalog)
        .sentences;
}

TEST(ImportedTraceWindow, opens_and_plays_to_its_end) {
    Interface ui;
    ui.apply(app::OpenFile{trace_file()});
    ASSERT_TRUE(ui.world().config.imported);
    EXPECT_TRUE(ui.session().playing());
    EXPECT_EQ(ui.session().name(), "etcd raft 3.4: partition and heal");
    ui.apply(app::SetSpeed{1});
    ui.run_frames(200);
    EXPECT_FALSE(ui.session().playing()) << "the trace ends here";
    EXPECT_EQ(ui.session().now(), trace().until);
    EXPECT_TRUE(ui.session().settled());
}

TEST(ImportedTraceWindow, opens_at_the_first_wrong_step_and_says_what_check_says) {
    Interface ui;
    ui.apply(app::OpenPastedText{"=== RUN Test2A\n" + tests::trace_after_first_commit("B at=70 log=[]")});
    ui.run_frames(3);
    EXPECT_EQ(ui.session().now(), 70 * sim::kMillisecond);
    const render::Catalog& english = app_tests::languages().get("en").catalog;
    const app::Caption caption = app::CaptionTrack().update(
        {.run = ui.session().run(), .world = ui.world(), .playback = app::CaptionTrack::Playback::Paused}, english);
    EXPECT_EQ(caption.text, "B removed entry 1, although nothing conflicted with it.");
    EXPECT_THAT(caption.note, testing::HasSubstr("AppendEntries step 3"));
    for (const step_check::SlipInfo& slip : step_check::all_slips())
        EXPECT_EQ(english.get("slip." + std::string(slip.id)), std::string(slip.sentence) + '.');
}

TEST(ImportedTraceWindow, log_opens_paused_with_its_whole_timeline_in_view) {
    Interface ui;
    ui.apply(app::ToggleTimeline{});
    ASSERT_FALSE(ui.program().settings().timeline);
    ui.apply(
        app::OpenPastedText{"2024/03/02 10:00:00 raft.node: a elected leader b at term 4\n"
                            "2024/03/09 10:00:00 raft.node: a elected leader c at term 5\n"});
    ui.run_frames(3);
    constexpr sim::Time kWeek = sim::kSecond * 86'400 * 7;
    EXPECT_FALSE(ui.session().playing());
    EXPECT_EQ(ui.session().now(), kWeek);
    EXPECT_TRUE(ui.program().settings().timeline);
    EXPECT_EQ(ui.view_state().visible_from, 0);
    EXPECT_GE(ui.view_state().visible_to, kWeek);
    ui.key(ImGuiKey_Space);
    EXPECT_TRUE(ui.session().playing());
    EXPECT_LT(ui.session().now(), kWeek) << "it plays from its start";
}

TEST(ImportedTraceWindow, shows_the_notes_and_names_of_converted_logs) {
    Interface ui;
    ui.apply(app::OpenFile{(tests::source_folder() / "tests/file/traces/etcd-json").string()});
    ui.pause_at(6000 * kMs);
    render::View view;
    view.theme = &render::light_theme();
    view.catalog = &app_tests::languages().get("en").catalog;
    std::vector<std::string> texts;
    for (const render::Shape& shape : render::stage_scene(ui.world(), view, {0, 0, 900, 600}).shapes) {
        if (const auto* text = std::get_if<render::Text>(&shape)) texts.push_back(text->text);
    }
    EXPECT_THAT(texts, testing::IsSupersetOf({"m1", "m2", "m3", "m4", "Silent"}));
    EXPECT_THAT(texts, testing::Not(testing::Contains("Leader")));
    EXPECT_THAT(app::trace_notes_text(ui.world(), {}, *view.catalog),
                testing::AllOf(testing::HasSubstr("not understood"), testing::HasSubstr("truth.txt")));
    ui.click("dismiss_look_for");
    EXPECT_FALSE(ui.exists("dismiss_look_for"));
}

TEST(ImportedTraceWindow, steps_forward_and_back) {
    Interface ui({.scenario = trace()});
    ui.pause_at(1000 * kMs);
    ui.key(ImGuiKey_RightArrow);
    const sim::Time next = ui.session().now();
    EXPECT_GT(next, 1000 * kMs);
    ui.key(ImGuiKey_LeftArrow);
    EXPECT_LT(ui.session().now(), next);
    ui.key(ImGuiKey_Home);
    EXPECT_EQ(sim::current_leader(ui.world()), std::nullopt);
    ui.key(ImGuiKey_End);
    EXPECT_EQ(ui.world().servers[0].node.commit_index, 6U);
}

TEST(ImportedTraceWindow, refuses_changes_and_says_why) {
    Interface ui({.scenario = trace()});
    ui.pause_at(1600 * kMs);
    ui.type("2"); // selects B
    const sim::World before = ui.world();
    // Each of these keys would change a simulated cluster.
    for (const ImGuiKey key : {ImGuiKey_K, ImGuiKey_Z, ImGuiKey_T, ImGuiKey_I, ImGuiKey_H, ImGuiKey_M, ImGuiKey_C}) {
        ui.apply(app::DismissNotice{});
        ui.key(key);
        ASSERT_TRUE(ui.overlays().notice) << ImGui::GetKeyName(key);
        EXPECT_EQ(ui.overlays().notice->key, "keys.why_told") << ImGui::GetKeyName(key);
    }
    ui.apply(app::DismissNotice{});
    ui.apply(app::ApplyInputs{sim::Kill{raft::NodeId{0}}});
    EXPECT_EQ(ui.overlays().notice->key, "keys.why_told");
    ui.click("time_menu");
    EXPECT_TRUE(ui.exists("by_hand") && !ui.enabled("by_hand"));
    ui.press("Esc");
    EXPECT_FALSE(ui.exists("send"));
    EXPECT_EQ(ui.world(), before);
    EXPECT_EQ(ui.session().run().branch_count(), 1U);
}

TEST(ImportedTraceWindow, lists_events_and_says_that_no_reason_was_given) {
    app::Session session(trace());
    const auto election = sentences_at(session, 1140 * kMs, "en");
    ASSERT_EQ(election.size(), 1U);
    EXPECT_EQ(election[0].title, "D starts an election");
    EXPECT_EQ(election[0].detail, "the trace does not report why");
    EXPECT_EQ(election[0].citation, "");
    const auto partitioned = sentences_at(session, 900 * kMs, "en");
    EXPECT_THAT(partitioned.front().title, testing::HasSubstr("A E | B C D"));
    EXPECT_EQ(sentences_at(session, 1140 * kMs, "zh")[0].detail, "轨迹中没有记录原因");
}

// An event is explained only if the trace names its rule and all the facts that the sentence needs.
TEST(ImportedTraceWindow, explains_only_what_the_trace_explains) {
    const auto sentence_with = [](const std::string& rule) {
        const auto parsed = raftarium::parse_run(
            "{\"event\": \"cluster\", \"nodes\": 3}\n{\"at\": 5, \"node\": \"A\", "
            "\"event\": \"becomes_leader\", \"term\": 1" +
            rule + "}");
        app::Session session(std::get<file::Scenario>(parsed));
        return sentences_at(session, 5 * kMs, "en").front();
    };
    const app::Sentence complete = sentence_with(R"(, "rule": "lead_with_majority", "why": {"votes": 2, "needed": 2})");
    EXPECT_EQ(complete.detail, "it has counted 2 votes out of 3; a majority is 2");
    EXPECT_EQ(complete.citation, "Candidates · §5.2");
    EXPECT_EQ(sentence_with(R"(, "rule": "lead_with_majority", "why": {"votes": 2})").detail,
              "it has counted the votes of a majority");
    EXPECT_EQ(sentence_with(R"(, "rule": "vote_once_per_term", "held": false)").detail,
              "the trace does not report why");
    EXPECT_EQ(sentence_with("").citation, "");
}

TEST(ImportedTraceWindow, shows_no_timer_value_or_vote_that_was_not_reported) {
    const file::Scenario scenario = trace();
    history::Run run(scenario.config);
    for (const char* language : {"en", "zh"}) {
        render::View view;
        view.theme = &render::light_theme();
        view.catalog = &app_tests::languages().get(language).catalog;
        view.font_size = 16;
        for (const sim::Time at : {0 * kMs, 185 * kMs, 610 * kMs, 1145 * kMs, 1600 * kMs, 2400 * kMs}) {
            const render::Scene stage = render::stage_scene(run.at(at), view, {0, 0, 1040, 620});
            picture_tests::expect_readable(stage, *view.theme);
            for (const render::Shape& shape : stage.shapes) {
                const auto* text = std::get_if<render::Text>(&shape);
                if (text == nullptr) continue;
                EXPECT_NE(text->text, "0") << "a value, at " << at;
                EXPECT_EQ(text->text.find("ms"), std::string::npos) << text->text;
            }
        }
    }
}

TEST(ImportedTraceWindow, node_facts_are_only_the_reported_ones) {
    const auto parsed = raftarium::parse_run(
        "{\"event\": \"cluster\", \"nodes\": [\"n1\", \"n2\"]}\n"
        "{\"node\": \"n2\", \"role\": \"leader\", \"term\": 1}");
    const auto& scenario = std::get<file::Scenario>(parsed);
    history::Run run(scenario.config);
    std::vector<std::string> names;
    const render::Catalog& catalog = app_tests::languages().get("en").catalog;
    for (const app::FactLine& line : app::facts_of(render::NodeTarget{1}, run.at(*scenario.until), catalog))
        names.push_back(line.name + ": " + line.value);
    EXPECT_THAT(names, testing::ElementsAre("Name in the trace: n2", "role: Leader", "term: 1"));
}

TEST(ImportedTraceWindow, is_saved_and_autosaved_with_the_whole_trace) {
    Interface ui({.scenario = trace()});
    ui.pause_at(1600 * kMs);
    ui.key(ImGuiKey_B); // adds a bookmark
    const auto recorded = app::AutosaveFile(ui.folder() / "state" / "last.json").load_last();
    ASSERT_TRUE(recorded);
    EXPECT_EQ(recorded->config, ui.session().run().config());
    const std::string path = (ui.folder() / "told.json").string();
    ui.apply(app::SaveScenario{path});
    const auto saved = app::load_scenario(path);
    ASSERT_TRUE(std::holds_alternative<file::Scenario>(saved));
    EXPECT_EQ(std::get<file::Scenario>(saved).config, ui.session().run().config());
    EXPECT_EQ(std::get<file::Scenario>(saved).bookmarks.size(), 1U);
}

TEST(ImportedTraceWindow, parse_error_names_the_line) {
    const auto opened = app::open_text("{\"event\": \"cluster\", \"nodes\": 3}\n{\"node\": \"X\"}");
    ASSERT_TRUE(std::holds_alternative<file::Problem>(opened));
    EXPECT_EQ(std::get<file::Problem>(opened).location, "line 2: node");
}

TEST(ImportedTraceWindow, does_not_judge_a_property_without_enough_data) {
    // Returns one symbol for each property of Figure 3: "✓" if it holds, and "–" if it cannot be judged.
    const auto verdicts = [](const std::string& lines) {
        Interface ui({.scenario = std::get<file::Scenario>(
                          raftarium::parse_run("{\"event\": \"cluster\", \"nodes\": [\"n1\", \"n2\"]}\n" + lines))});
        ui.key(ImGuiKey_End);
        ui.run_frames(3);
        std::string symbols;
        for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
            symbols += app::icon_of(
                ui.session().history().verdict(ui.session().now()).status_of(static_cast<check::Property>(i)));
        }
        return symbols;
    };
    const std::string leads = "{\"node\": \"n2\", \"role\": \"leader\", \"term\": 1}\n";
    const std::string log = R"("log": [{"term": 1, "op": "x"}])";
    EXPECT_EQ(verdicts(leads), "–––––") << "only the leader is reported";
    EXPECT_EQ(verdicts(leads + R"({"node": "n2", )" + log + "}"), "–✓–––") << "one log of two";
    // The last JSON object is left open, so that each case can complete it.
    const std::string logs = leads + R"({"node": "n1", "term": 1, )" + log + "}\n" + R"({"node": "n2", )" + log;
    EXPECT_EQ(verdicts(logs + "}"), "✓✓✓––") << "no commit index is reported";
    EXPECT_EQ(verdicts(logs + R"(, "commit": 1})"), "✓✓✓✓✓");
}

} // namespace
