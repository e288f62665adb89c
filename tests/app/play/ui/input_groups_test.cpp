// The inputs of one user action are one row in the event list, one mark on the timeline and one undo step.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/play/commands/cluster_commands.h"
#include "render/timeline/timeline_scene.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

std::vector<app::Sentence> sentences(Interface& ui) {
    std::vector<app::Sentence> all;
    for (const app::ListedEvent& row : ui.data().events->rows)
        all.insert(all.end(), row.sentences.begin(), row.sentences.end());
    return all;
}

int count_titles(Interface& ui, const std::string& title) {
    return static_cast<int>(std::ranges::count(sentences(ui), title, &app::Sentence::title));
}

app::Sentence last_input_group(Interface& ui) {
    const auto events = sentences(ui);
    const auto found = std::find_if(events.rbegin(), events.rend(),
                                    [](const app::Sentence& sentence) { return !sentence.parts.empty(); });
    return found == events.rend() ? app::Sentence() : *found;
}

TEST(InputGroups, are_one_expandable_row) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::Select{render::NodeTarget{0}});
    ui.key(ImGuiKey_I);
    ui.pause_at(700 * kMs);
    ui.key(ImGuiKey_I);
    ui.run_frames();
    EXPECT_EQ(count_titles(ui, "A is reconnected"), 1);
    EXPECT_EQ(count_titles(ui, "Link mended: A – B"), 0);
    EXPECT_EQ(last_input_group(ui).parts.size(), 4U);
    EXPECT_FALSE(ui.view_state().expanded.contains(last_input_group(ui).number));
    ui.click("parts");
    EXPECT_TRUE(ui.view_state().expanded.contains(last_input_group(ui).number));
    EXPECT_EQ(ui.session().now(), 700 * kMs);
    ui.click("parts");
    EXPECT_TRUE(ui.view_state().expanded.empty());
}

TEST(InputGroups, survive_reopening_and_are_undone_one_at_a_time) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Isolate{0}});
    ui.pause_at(700 * kMs);
    ui.program().apply(app::ApplyInputs{app::rejoin(ui.world(), 0)});
    ui.pause_at(700 * kMs);
    const file::Scenario saved = ui.session().scenario();
    ASSERT_EQ(saved.inputs.size(), 5U);

    app::Session reopened(saved);
    reopened.make_undoable();
    reopened.set_playing(false);
    reopened.apply(app::GoTo{800 * kMs});
    reopened.apply(app::Undo{});
    EXPECT_EQ(app_tests::inputs_of(reopened).size(), 1U);
    EXPECT_TRUE(app::is_isolated(reopened.world(), 0));
    reopened.apply(app::Undo{});
    EXPECT_TRUE(app_tests::inputs_of(reopened).empty());

    Interface other({.scenario = saved});
    other.pause_at(750 * kMs);
    EXPECT_EQ(count_titles(other, "A is reconnected"), 1);
}

TEST(InputGroups, keep_the_event_list_in_order) {
    Interface ui;
    ui.pause_at(605 * kMs);
    ui.program().apply(app::ToggleMinorEvents{});
    ui.run_frames();
    ui.program().apply(app::ApplyInputs{{sim::Kill{0}, sim::Kill{1}, sim::Kill{2}}});
    ui.run_frames();
    EXPECT_EQ(count_titles(ui, "A, B and C go down"), 1);
    const auto events = sentences(ui);
    EXPECT_TRUE(std::ranges::is_sorted(events, {}, &app::Sentence::number));
}

TEST(InputGroups, are_listed_after_earlier_events_at_the_same_time) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::CreateSituation{sim::Situation::KillAfterFirstCopy});
    ui.run_frames();
    const auto events = sentences(ui);
    EXPECT_TRUE(events.back().title.ends_with(" crashes after one message is delivered")) << events.back().title;
}

TEST(InputGroups, have_one_mark_on_the_timeline) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::ApplyInputs{{sim::Kill{0}, sim::Kill{1}}});
    ui.pause_at(610 * kMs);
    const render::Timeline timeline = render::timeline_of(ui.session().history(), 500 * kMs, 700 * kMs);
    EXPECT_EQ(std::ranges::count(timeline.outline->marks(), history::Mark::Kind::ByUser, &history::Mark::kind), 2);
    const render::View view{.theme = &render::light_theme(), .catalog = &app_tests::languages().get("en").catalog};
    const render::Scene scene =
        render::timeline_scene(timeline, view, {0, 0, 1600, 240}, 500 * kMs, 700 * kMs, 610 * kMs);
    const auto count_labels = [&](std::string_view label) {
        return std::ranges::count_if(scene.shapes, [&](const render::Shape& shape) {
            const auto* text = std::get_if<render::Text>(&shape);
            return text != nullptr && text->text == label;
        });
    };
    EXPECT_EQ(count_labels("A B go down"), 1);
    EXPECT_EQ(count_labels("A crashes"), 0);
}

TEST(PreparedFaults, client_retries_only_if_the_request_box_says_so) {
    for (const bool retries : {false, true}) {
        app_tests::Interface ui;
        ui.pause_at(sim::kSecond);
        ui.apply(app::RequestForm{.retries = retries});
        ui.apply(app::CreateSituation{sim::Situation::KillAfterFirstCopy});
        ASSERT_EQ(ui.world().clients.size(), 1U);
        EXPECT_EQ(ui.world().clients[0].retries, retries);
    }
}

} // namespace
