// The Why tab: why something happened, why something else did not, and what would have changed the outcome.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>

#include "app/play/files/open_document.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

// B leads term 1 in a partition with only A, and C leads term 2. SET 3 is stored only on A and B.
Interface partitioned() {
    const std::string file = (app_tests::assets() / "scenarios" / "partition-and-heal.json").string();
    return Interface({.scenario = std::get<file::Scenario>(app::load_scenario(file))});
}

const app::WhyData& why_data_of(Interface& ui) {
    return *ui.data().why;
}

// Draws frames until all what-if experiments have finished.
void settle(Interface& ui) {
    ui.run_frames(2);
    for (int i = 0; i < 500 && ui.data().trials_running; ++i)
        ui.run_frames(1);
    ASSERT_FALSE(ui.data().trials_running);
}

TEST(Why, w_asks_about_the_selected_item) {
    Interface ui = partitioned();
    ui.pause_at(1450 * kMs);
    ui.apply(app::Select{render::EntryTarget{1, 3}});
    ui.key(ImGuiKey_W);
    settle(ui);
    EXPECT_EQ(ui.view_state().tab, app::Tab::Why);
    EXPECT_EQ(ui.view_state().question, why::Claim(why::Committed{1, 3}));
    ASSERT_TRUE(why_data_of(ui).answer);
    EXPECT_EQ(why_data_of(ui).answer->tally.value().counted.size(), 2);
    EXPECT_EQ(why_data_of(ui).answer->tally.value().members.size(), 5);
    // Each reason has its number on the stage.
    const auto& shapes = ui.memory().stage.shapes;
    for (std::size_t i = 1; i <= why_data_of(ui).answer->reasons.size(); ++i) {
        const bool found = std::ranges::any_of(shapes, [&](const render::Shape& shape) {
            const auto* text = std::get_if<render::Text>(&shape);
            return text != nullptr && text->text == std::to_string(i) && text->weight == render::Weight::Bold;
        });
        EXPECT_TRUE(found) << i;
    }
}

TEST(Why, what_if_result_can_be_shown_as_a_branch) {
    Interface ui = partitioned();
    ui.pause_at(1450 * kMs);
    ui.apply(app::AskWhyNot{why::Committed{1, 3}});
    settle(ui);
    const auto& trials = *ui.data().trials;
    const auto effective = std::ranges::find_if(trials, [](const app::TrialResult& trial) {
        return trial.finding.kind == why::Finding::Kind::Without && trial.finding.reached;
    });
    ASSERT_NE(effective, trials.end());
    const sim::Time reached = *effective->finding.reached;
    const std::string id = "see_" + std::to_string(effective - trials.begin() + 1);
    const std::size_t branches = ui.session().run().branch_count();
    ui.choose({id});
    EXPECT_EQ(ui.session().run().branch_count(), branches + 1);
    EXPECT_TRUE(ui.session().playing());
    for (int i = 0; i < 2000 && ui.session().playing(); ++i)
        ui.run_frames(1);
    EXPECT_EQ(ui.session().now(), reached) << "playback stops when the claim holds";
    EXPECT_GE(ui.world().servers[1].node.commit_index, 3U);
    ui.key(ImGuiKey_Z, ImGuiMod_Ctrl);
    EXPECT_EQ(ui.session().branch(), 0U);
}

TEST(Why, goes_back_from_a_leader_to_the_timer_that_began_its_election) {
    Interface ui = partitioned();
    ui.pause_at(1074 * kMs);
    ui.key(ImGuiKey_W, ImGuiMod_Shift);
    ui.run_frames(2);
    ASSERT_TRUE(why_data_of(ui).event);
    const auto& causes = why_data_of(ui).event->causes;
    ASSERT_GE(causes.size(), 3U);
    const sim::Time began = causes.back().at;
    EXPECT_TRUE(std::ranges::is_sorted(causes, std::greater(), &app::Sentence::at));
    for (int i = 0; i < 10 && ui.session().now() > began; ++i) {
        ui.key(ImGuiKey_W, ImGuiMod_Shift);
        ui.run_frames(2);
    }
    EXPECT_EQ(ui.session().now(), began);
}

TEST(Why, explains_the_cause_that_was_followed_even_if_the_event_list_folds_it) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.apply(app::ApplyInputs{sim::Load{1, 10, {}, {raft::Op::Add, 1}}});
    ui.pause_at(5000 * kMs);
    ui.key(ImGuiKey_W, ImGuiMod_Shift);
    for (int i = 0; i < 2; ++i) { // from a commit to a follower's append, and from there to the leader's AppendEntries
        ui.run_frames(2);
        const app::ExplainedEvent effect = why_data_of(ui).event.value();
        const auto cause =
            std::ranges::find_if(effect.causes, [&](const auto& it) { return it.at < effect.sentence.at; });
        ASSERT_NE(cause, effect.causes.end());
        ui.key(ImGuiKey_W, ImGuiMod_Shift);
        ui.run_frames(2);
        EXPECT_EQ(ui.session().now(), cause->at);
        EXPECT_EQ(why_data_of(ui).event.value().sentence.title, cause->title);
    }
    const std::uint64_t followed = why_data_of(ui).event.value().sentence.number;
    ui.pause_at(700 * kMs);
    ui.run_frames(2);
    EXPECT_LE(why_data_of(ui).event.value().sentence.at, 700 * kMs);
    ui.apply(app::ExplainEvent{followed});
    ui.run_frames(2);
    EXPECT_LE(why_data_of(ui).event.value().sentence.at, 700 * kMs) << "an event of another moment is ignored";
}

TEST(Why, is_offered_in_the_context_menu) {
    Interface ui = partitioned();
    ui.pause_at(1450 * kMs);
    ui.click_at(ui.on_stage(render::NodeTarget{0}), ImGuiMouseButton_Right);
    ui.run_frames(3);
    ui.click("why_1");
    ui.run_frames(2);
    EXPECT_EQ(ui.view_state().question, why::Claim(why::Leads{0}));
}

TEST(Why, answer_follows_the_current_time) {
    Interface ui = partitioned();
    ui.pause_at(900 * kMs);
    ui.apply(app::AskWhyNot{why::HasLeader{}});
    ui.run_frames(2);
    ASSERT_TRUE(why_data_of(ui).answer);
    EXPECT_TRUE(why_data_of(ui).answer->is_true);
    ui.pause_at(50 * kMs);
    EXPECT_FALSE(why_data_of(ui).answer->is_true);
}

TEST(Glossary, every_term_has_a_definition_in_each_language) {
    for (const app::Language& language : app_tests::languages().all()) {
        const app::Glossary glossary(language.catalog);
        EXPECT_GT(glossary.all().size(), 25U);
        for (const app::Term& term : glossary.all()) {
            EXPECT_TRUE(language.catalog.contains("term." + term.id + ".means")) << term.id;
            for (const std::string& form : term.forms) {
                const auto found = glossary.term_at("(" + form + ")", 1);
                ASSERT_TRUE(found) << form;
                EXPECT_EQ(found->term->id, term.id) << form << ": two terms have the same word";
            }
        }
    }
}

TEST(Glossary, matches_whole_words_and_prefers_the_longest_term) {
    const app::Glossary glossary(app_tests::languages().get("en").catalog);
    const std::string_view text = "C’s election timer expires; determined";
    const auto timer = glossary.term_at(text, text.find("timer"));
    ASSERT_TRUE(timer);
    EXPECT_EQ(text.substr(timer->first, timer->size), "election timer");
    EXPECT_FALSE(glossary.term_at(text, text.find("termi")));
    EXPECT_FALSE(glossary.term_at(text, text.find("expires")));
}

TEST(Glossary, hovered_term_shows_a_tooltip) {
    Interface ui = partitioned();
    ui.pause_at(1074 * kMs);
    ui.apply(app::AskWhyNot{});
    ui.run_frames(3);
    // Somewhere in "C becomes leader of term 2".
    const auto panel = app_tests::window_of("###why");
    ASSERT_NE(panel, nullptr);
    bool has_tooltip = false;
    for (float x = 30; x < 300 && !has_tooltip; x += 15) {
        ui.move_to({panel->InnerRect.Min.x + x, panel->InnerRect.Min.y + ImGui::GetStyle().FontSizeBase});
        ui.run_frames(40);
        has_tooltip = std::ranges::any_of(ImGui::GetCurrentContext()->Windows, [](const ImGuiWindow* window) {
            return window->Active && (window->Flags & ImGuiWindowFlags_Tooltip) != 0;
        });
    }
    EXPECT_TRUE(has_tooltip);
}

} // namespace
