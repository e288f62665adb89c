// The card of a message in the window: opening it, following an exchange, and where it stands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <stdexcept>

#include "raft/file/import/trace_json.h"
#include "render/scene/text_layout.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace message_card_test {
namespace {

using app_tests::Interface;
using render::Verdict;
using testing::ElementsAre;
using testing::HasSubstr;

const render::MessageCard& open_card(Interface& ui) {
    if (ui.data().message_card == nullptr) throw std::logic_error("no card is open");
    return *ui.data().message_card;
}

std::vector<Verdict> verdicts_in(Interface& ui) {
    std::vector<Verdict> verdicts;
    for (const render::MessageCard::Row& row : open_card(ui).rows)
        verdicts.push_back(row.verdict);
    return verdicts;
}

// A wins term 4 at 21 ms. B lacks the last entry, and the one before it conflicts.
file::Scenario conflict_scenario(int nodes = 3, int entries = 4) {
    file::Scenario scenario = app_tests::quiet_scenario(nodes);
    scenario.config.timing = {
        .election = {900 * kMs, 999 * kMs}, .heartbeat = 200 * kMs, .latency = {10 * kMs, 10 * kMs}};
    raft::Disk complete{.current_term = 3};
    for (int index = 1; index <= entries - 2; ++index)
        complete.log.append({.term = 1, .command = {raft::Op::Set, index}});
    raft::Disk behind = complete;
    behind.log.append({.term = 2, .command = {raft::Op::Add, 1}});
    complete.log.append({.term = 3, .command = {raft::Op::Add, 2}});
    complete.log.append({.term = 3, .command = {raft::Op::Add, 3}});
    scenario.config.disks.assign(static_cast<std::size_t>(nodes), complete);
    scenario.config.disks[1] = behind;
    scenario.inputs = {{kMs, sim::FireTimer{0}}};
    return scenario;
}

void open_first_probe(Interface& ui) {
    ui.pause_at(25 * kMs);
    ui.apply(app::Select{render::NodeTarget{1}});
    ui.press("G");
}

TEST(MessageCard, pauses_playback_and_drops_one_message) {
    Interface ui;
    const sim::InFlight* message = nullptr;
    for (sim::Time at = 600 * kMs; message == nullptr; at += kMs) {
        ui.pause_at(at);
        for (const sim::InFlight* in_flight : ui.world().network.in_flight()) {
            if (at - in_flight->sent > 4 * kMs) message = in_flight; // far enough from its sender
        }
    }
    const sim::MessageId id = message->id;
    const std::size_t count = ui.world().network.in_flight_count();
    ui.apply(app::SetSpeed{0.0001});
    ui.apply(app::PlayOrPause{});
    ASSERT_TRUE(ui.session().playing());
    ui.click_at(ui.on_stage(render::MessageTarget{id}));
    EXPECT_FALSE(ui.session().playing()) << "it would arrive before the card is read";
    ASSERT_TRUE(ui.exists("drop_this"));
    ui.click("drop_this");
    EXPECT_FALSE(ui.enabled("drop_this"));
    EXPECT_THAT(open_card(ui).outcome, HasSubstr("dropped between"));
    EXPECT_EQ(ui.world().network.find(id), nullptr);
    EXPECT_EQ(ui.world().network.in_flight_count(), count - 1);
    ui.press("Ctrl Z");
    EXPECT_FALSE(open_card(ui).has_ended);
}

TEST(MessageCard, one_step_shows_the_verdicts_and_one_step_back_hides_them) {
    Interface ui({.scenario = conflict_scenario()});
    open_first_probe(ui);
    EXPECT_THAT(open_card(ui).rows.at(1).fields, ElementsAre("prevLogIndex 4", "prevLogTerm 3"));
    EXPECT_THAT(verdicts_in(ui), testing::Each(Verdict::None));
    ui.press("→");
    EXPECT_THAT(verdicts_in(ui),
                ElementsAre(Verdict::Passed, Verdict::Failed, Verdict::NotChecked, Verdict::NotChecked));
    EXPECT_THAT(ui.program().screen_reader_focus(), HasSubstr("there is no entry 4; the check fails"));
    ui.press("←");
    EXPECT_THAT(verdicts_in(ui), testing::Each(Verdict::None));
    ui.press("Esc");
    EXPECT_FALSE(ui.exists("follow_message"));
}

TEST(MessageCard, its_main_button_follows_a_whole_repair) {
    for (const sim::TimeMode mode : {sim::TimeMode::Timed, sim::TimeMode::Manual}) {
        Interface ui({.scenario = conflict_scenario()});
        open_first_probe(ui);
        ui.apply(app::ApplyInputs{sim::SetTimeMode{mode}});
        const sim::MessageId first = open_card(ui).id;
        for (const char* state : {"there is no entry 4", "nextIndex[B] 5 → 4", "entry 3 has term 2",
                                  "nextIndex[B] 4 → 3", "entry 2 has term 1", "matchIndex[B] 0 → 4"}) {
            EXPECT_FALSE(open_card(ui).has_ended);
            ui.press("Enter");
            EXPECT_EQ(open_card(ui).rows.at(1).state.at(0), state);
            if (ui.enabled("follow_message")) ui.click("follow_message");
        }
        EXPECT_EQ(ui.world().servers[1].node.log, ui.world().servers[0].node.log);
        ui.apply(app::GoTo{25 * kMs});
        EXPECT_EQ(open_card(ui).id, first) << "going back retraces the exchange";
    }
}

TEST(MessageCard, skips_no_probe_of_a_long_repair_although_heartbeats_repeat_them) {
    file::Scenario scenario = conflict_scenario(3, 30);
    scenario.config.disks[1] = {};
    scenario.config.timing.heartbeat = 23 * kMs;
    Interface ui({.scenario = scenario, .size = {1024, 768}});
    open_first_probe(ui);
    ui.apply(app::ApplyInputs{sim::SetTiming{{.election = scenario.config.timing.election,
                                              .heartbeat = 23 * kMs,
                                              .latency = {kMs, 30 * kMs},
                                              .back_up = raft::BackUp::Decrement}}});
    int outdated = 0;
    for (raft::Index prev = 30; prev > 0; --prev) {
        ASSERT_EQ(open_card(ui).comparison.value().named.index, prev);
        for (int press = 0; press < 3; ++press)
            ui.press("Enter");
        if (verdicts_in(ui).at(1) == Verdict::NoAction) ++outdated;
        ui.press("Enter");
    }
    EXPECT_GT(outdated, 0);
}

TEST(MessageCard, a_paused_receiver_gives_its_verdicts_when_it_resumes) {
    Interface ui({.scenario = conflict_scenario()});
    open_first_probe(ui);
    ui.apply(app::ApplyInputs{sim::Pause{1}});
    ui.pause_at(200 * sim::kSecond);
    ASSERT_GT(ui.session().history().keyframe_count(), 2U);
    EXPECT_THAT(open_card(ui).outcome, HasSubstr("paused"));
    EXPECT_THAT(verdicts_in(ui), testing::Each(Verdict::None));
    ui.apply(app::ApplyInputs{sim::Resume{1}});
    EXPECT_EQ(verdicts_in(ui).at(1), Verdict::Failed);
}

TEST(MessageCard, closes_if_the_past_changes_so_that_its_message_is_never_sent) {
    Interface ui({.scenario = conflict_scenario()});
    open_first_probe(ui);
    ui.pause_at(15 * kMs);
    EXPECT_THAT(open_card(ui).outcome, HasSubstr("not sent"));
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    EXPECT_EQ(ui.data().message_card, nullptr);
}

TEST(MessageCard, makes_way_for_a_panel_that_it_hides) {
    Interface ui({.scenario = conflict_scenario(9), .size = {1280, 720}});
    open_first_probe(ui);
    ASSERT_EQ(app_tests::window_of("###panel"), nullptr);
    ui.press("W");
    EXPECT_NE(app_tests::window_of("###panel"), nullptr);
}

TEST(MessageCard, hides_a_comparison_until_it_is_closed) {
    Interface ui({.scenario = conflict_scenario(), .at = 100 * kMs});
    ui.pause_at(25 * kMs);
    ui.apply(app::ApplyInputs{sim::Kill{2}});
    ui.apply(app::Compare{0});
    ui.press("G");
    EXPECT_EQ(ui.data().comparison, nullptr);
    ui.press("Esc");
    EXPECT_NE(ui.data().comparison, nullptr);
}

TEST(MessageCard, of_a_trace_has_only_the_reported_fields_and_no_verdict) {
    Interface ui({.scenario = std::get<file::Scenario>(file::read_trace(R"({ "event": "cluster", "nodes": ["a", "b"] }
{ "at": 1, "node": "a", "event": "message_sent", "message": 1, "to": "b", "type": "AppendEntries", "term": 2 }
{ "at": 9, "event": "message_delivered", "message": 1 })"))});
    ui.pause_at(5 * kMs);
    ui.press("G");
    ui.press("→");
    ASSERT_TRUE(open_card(ui).has_ended);
    ASSERT_THAT(verdicts_in(ui), ElementsAre(Verdict::None));
    EXPECT_THAT(open_card(ui).rows[0].fields, ElementsAre("term 2"));
    EXPECT_FALSE(open_card(ui).comparison);
}

// Returns the number of nodes on the ring.
int expect_card_covers_nothing(Interface& ui) {
    const render::Scene& scene = ui.memory().stage;
    const render::Rect card = scene.card.area;
    EXPECT_GT(card.height, 0);
    EXPECT_LE(ui.memory().stage_corner.y + card.bottom(), ImGui::GetIO().DisplaySize.y);
    raft::NodeSet nodes;
    raft::NodeSet logs;
    for (const render::HitArea& hit : scene.hits) {
        if (!sim::node_of(hit.target)) continue;
        (std::holds_alternative<render::NodeTarget>(hit.target) ? nodes : logs).insert(*sim::node_of(hit.target));
        EXPECT_FALSE(
            render::overlap(card, hit.rect.value_or(render::rect_around(hit.a, 2 * hit.radius, 2 * hit.radius))));
    }
    EXPECT_EQ(logs.size(), ui.world().node_count());
    for (const render::Shape& shape : scene.shapes) {
        const auto* text = std::get_if<render::Text>(&shape);
        if (text == nullptr || !card.contains(text->at)) continue;
        EXPECT_LE(render::text_box(*text).right(), card.right()) << text->text;
        EXPECT_LE(text->at.y, scene.card.buttons.y) << text->text;
    }
    if (const auto& comparison = open_card(ui).comparison) {
        EXPECT_LE(scene.logs.first, comparison->named.index);
        EXPECT_GE(scene.logs.last, comparison->named.index);
    }
    return nodes.size();
}

TEST(MessageCard, covers_no_node_and_no_log_from_1024_by_768_upwards) {
    for (const bool presenting : {false, true}) {
        for (const int nodes : {5, 9}) {
            Interface ui({.scenario = conflict_scenario(nodes, 30), .settings = {.presenting = presenting}});
            open_first_probe(ui);
            ui.press("Shift V");
            for (const ImVec2 size : {ImVec2{1024, 768}, {1280, 720}, {1024, 1366}, {1920, 1080}, {2560, 1440}}) {
                SCOPED_TRACE(testing::Message()
                             << nodes << " nodes, " << size.x << "x" << size.y << ", " << presenting);
                ui.resize(size);
                for (int press = 0; press < 2; ++press) {
                    EXPECT_EQ(expect_card_covers_nothing(ui), nodes);
                    ui.press("Enter");
                }
            }
        }
    }
}

TEST(MessageCard, keeps_the_logs_and_its_buttons_on_a_phone) {
    for (const ImVec2 size : {ImVec2{390, 844}, {360, 640}, {844, 390}}) {
        Interface ui({.scenario = conflict_scenario(5), .size = size, .pointing_device = app::PointingDevice::Touch});
        open_first_probe(ui);
        ui.click("follow_message");
        expect_card_covers_nothing(ui);
        ui.click("close_message");
        EXPECT_EQ(ui.data().message_card, nullptr);
    }
}

// Returns the texts of the table that stand on a plate.
std::vector<std::string> changed_variables(Interface& ui) {
    const render::Scene& scene = ui.memory().stage;
    std::vector<std::string> changed;
    for (const render::Shape& shape : scene.shapes) {
        const auto* text = std::get_if<render::Text>(&shape);
        if (text != nullptr && scene.logs.area.contains(text->at) && text->color == render::light_theme().surface)
            changed.push_back(text->text);
    }
    return changed;
}

TEST(VariablesInTable, those_that_the_last_step_changed_stand_out) {
    Interface ui({.scenario = conflict_scenario(3, 30), .at = 0});
    ui.choose({"log_table", "menu.variables"});
    ui.press("→");
    EXPECT_THAT(changed_variables(ui), ElementsAre("4", "A"));
    ui.press("→");
    EXPECT_THAT(changed_variables(ui), ElementsAre("4", "A", "4", "A"));
    ui.press("→");
    EXPECT_THAT(changed_variables(ui), ElementsAre());
    ui.press("←");
    EXPECT_THAT(changed_variables(ui), ElementsAre("4", "A", "4", "A"));
}

} // namespace
} // namespace message_card_test
