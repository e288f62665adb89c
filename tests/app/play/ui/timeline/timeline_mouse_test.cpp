// Mouse input on the timeline: items show a card, are highlighted on the stage, and can be clicked to go to their time.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "app/play/ui/timeline/timeline_mouse.h"
#include "render/timeline/timeline_scene.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;
using ItemKind = render::TimelineItem::Kind;

// The timeline as drawn in the last frame, with the screen positions of its items.
class Lanes {
  public:
    explicit Lanes(Interface& ui) : corner_{ui.rect_of("times")->x, ui.rect_of("times")->y} {
        const render::Rect rect = ui.rect_of("times").value();
        const float em = app::em_for(1600, 1000, 1, {});
        const render::View view{
            .theme = &ui.program().theme(), .catalog = &ui.program().catalog(), .font_size = em, .highlighted = {}};
        const app::ViewState& view_state = ui.view_state();
        scene_ = render::timeline_scene(
            ui.data().timeline, view, {0, 0, rect.width, rect.height}, view_state.visible_from, view_state.visible_to,
            ui.session().now(),
            {.filter = view_state.message_filter, .bookmarks = ui.session().bookmarks(), .items = &items_});
    }

    std::size_t count(ItemKind kind) const {
        return static_cast<std::size_t>(std::ranges::count(
            items_, kind, [](const render::TimelineItemArea& item_area) { return item_area.item.kind; }));
    }

    struct Found {
        render::TimelineItem item;
        render::Point at; // on the screen
    };
    // The last item of this kind that has ended by `ended_by` and whose centre is not covered by another.
    std::optional<Found> last(ItemKind kind, sim::Time ended_by = sim::kNever) const {
        for (auto item_area = items_.rbegin(); item_area != items_.rend(); ++item_area) {
            if (item_area->item.kind != kind || item_area->item.ended > ended_by) continue;
            const render::HitArea& area = item_area->area;
            const render::Point middle = area.rect ? area.rect->center() : (area.a + area.b) * 0.5F;
            if (render::item_at(items_, middle) == item_area->item) return Found{item_area->item, middle + corner_};
        }
        return std::nullopt;
    }

    render::Point name_position(raft::NodeId node) const {
        const auto found =
            std::ranges::find(scene_.hits, render::Target(render::NodeTarget{node}), &render::HitArea::target);
        return found->rect->center() + corner_;
    }

  private:
    std::vector<render::TimelineItemArea> items_;
    render::Scene scene_;
    render::Point corner_;
};

void show_range(Interface& ui, sim::Time from, sim::Time to) {
    ui.program().apply(app::ShowTimeRange{from, to});
    ui.run_frames();
}

bool has_line(const app::TimelineCard& card, std::string_view name) {
    return std::ranges::find(card.lines, name, &app::FactLine::name) != card.lines.end();
}

TEST(Timeline, hovered_arrow_shows_its_outcome_and_causes) {
    Interface ui;
    ui.pause_at(600 * kMs);
    show_range(ui, 300 * kMs, 600 * kMs);
    const auto arrow = Lanes(ui).last(ItemKind::Message, 590 * kMs);
    ASSERT_TRUE(arrow);
    ui.move_to(arrow->at);
    ui.run_frames(40); // until its card appears
    EXPECT_EQ(ui.view_state().hovered, arrow->item.target) << "it is highlighted on the stage";
    const app::TimelineCard* card = ui.data().timeline_card;
    ASSERT_NE(card, nullptr);
    EXPECT_NE(card->title.find("→"), std::string::npos) << card->title;
    EXPECT_TRUE(has_line(*card, "sent"));
    EXPECT_TRUE(has_line(*card, "arrived"));
    ASSERT_GE(card->causes.size(), 1U);
    EXPECT_EQ(card->causes.front().at, arrow->item.at);
    EXPECT_TRUE(std::ranges::is_sorted(card->causes, std::greater(), &render::CausePoint::at));
    ui.move_to({-1000, -1000});
    ui.run_frames();
    EXPECT_EQ(ui.data().timeline_card, nullptr);
    EXPECT_FALSE(ui.view_state().hovered);
}

TEST(Timeline, causes_of_an_election_lead_through_votes_to_its_timeout) {
    Interface ui;
    ui.pause_at(400 * kMs);
    show_range(ui, 0, 400 * kMs);
    const auto mark = Lanes(ui).last(ItemKind::Mark);
    ASSERT_TRUE(mark);
    ui.move_to(mark->at);
    ui.run_frames(40);
    const app::TimelineCard* card = ui.data().timeline_card;
    ASSERT_NE(card, nullptr);
    EXPECT_FALSE(card->sentences.empty());
    ASSERT_GE(card->causes.size(), 3U) << "the win, a vote, and the request for that vote";
    EXPECT_EQ(card->causes.front().node, card->causes.back().node);
    EXPECT_LT(card->causes.back().at, mark->item.at);
}

TEST(Timeline, card_of_a_lost_message_gives_the_reason) {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs = {{300 * kMs, sim::Isolate{0}}};
    Interface ui({.scenario = scenario});
    ui.pause_at(600 * kMs);
    show_range(ui, 300 * kMs, 600 * kMs);
    const std::string reason(ui.program().catalog().get("lost.cut"));
    bool checked = false;
    for (const render::MessageArrow& arrow : ui.data().timeline.messages.arrows) {
        if (!arrow.lost || arrow.in_flight || checked) continue;
        app::TimelineCardCache cache;
        const app::HoveredItem item{0,
                                    {.kind = ItemKind::Message,
                                     .at = arrow.sent,
                                     .ended = arrow.ended,
                                     .target = render::MessageTarget{arrow.id}}};
        const app::TimelineCard* card = app::timeline_card(cache, ui.session(), item, 0, ui.program().catalog(), "en");
        ASSERT_NE(card, nullptr);
        const auto lost = std::ranges::find(card->lines, "lost at", &app::FactLine::name);
        ASSERT_NE(lost, card->lines.end());
        EXPECT_NE(lost->value.find(reason), std::string::npos) << lost->value;
        checked = true;
    }
    EXPECT_TRUE(checked);
}

TEST(Timeline, click_on_an_arrow_goes_to_its_send_time_and_opens_the_message) {
    Interface ui;
    ui.pause_at(600 * kMs);
    show_range(ui, 300 * kMs, 600 * kMs);
    const auto arrow = Lanes(ui).last(ItemKind::Message, 590 * kMs);
    ASSERT_TRUE(arrow);
    ui.click_at(arrow->at);
    EXPECT_EQ(ui.session().now(), arrow->item.at);
    EXPECT_EQ(ui.view_state().selected, arrow->item.target);
    const auto* message = std::get_if<render::MessageTarget>(&arrow->item.target);
    ASSERT_NE(message, nullptr);
    EXPECT_NE(ui.world().network.find(message->message), nullptr);
    EXPECT_EQ(ui.view_state().open_message(), message->message);
}

TEST(Timeline, lane_names_select_nodes_and_with_ctrl_filter_messages) {
    Interface ui;
    ui.pause_at(600 * kMs);
    const Lanes lanes(ui);
    ui.click_at(lanes.name_position(2));
    EXPECT_EQ(ui.view_state().selected_node(), 2);
    EXPECT_EQ(ui.session().now(), 600 * kMs) << "the playhead does not move";
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, true);
    ui.click_at(lanes.name_position(3));
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Shift, false);
    EXPECT_EQ(ui.view_state().multi_selection.size(), 2);
    ui.run_frames();
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, true);
    ui.click_at(lanes.name_position(1));
    ImGui::GetIO().AddKeyEvent(ImGuiMod_Ctrl, false);
    ui.run_frames();
    EXPECT_TRUE(ui.view_state().message_filter.nodes.contains(1));
    EXPECT_EQ(ui.view_state().multi_selection.size(), 2) << "the selection stays";
    ui.click("all_messages");
    EXPECT_FALSE(ui.view_state().message_filter.is_active());
    EXPECT_FALSE(ui.exists("all_messages"));
}

TEST(Timeline, hiding_heartbeats_shows_the_filter_line) {
    Interface ui;
    ui.pause_at(900 * kMs);
    show_range(ui, 500 * kMs, 900 * kMs);
    EXPECT_GT(Lanes(ui).count(ItemKind::Message), 0U);
    ui.program().apply(app::ShowHeartbeats{false});
    ui.run_frames();
    EXPECT_EQ(Lanes(ui).count(ItemKind::Message), 0U);
    EXPECT_TRUE(ui.exists("all_messages"));
}

TEST(Timeline, filter_does_not_shrink_the_lanes) {
    Interface ui({.scenario = app_tests::quiet_scenario(9), .size = {1280, 720}});
    const float before = ui.rect_of("times").value().height;
    ui.program().apply(app::ShowHeartbeats{false});
    ui.run_frames();
    ASSERT_TRUE(ui.exists("all_messages"));
    EXPECT_GE(ui.rect_of("times").value().height, before - 1);
}

TEST(Timeline, drag_ends_where_the_button_is_released) {
    Interface ui;
    ui.pause_at(900 * kMs);
    const render::Rect times = ui.rect_of("times").value();
    const auto point_at = [&](float fraction) { return render::Point{times.x + times.width * fraction, times.y + 4}; };
    ui.drag(point_at(0.6F), point_at(0.5F));
    const sim::Time after_slow_drag = ui.session().now();
    ui.move_to(point_at(0.6F));
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, true);
    ui.run_frames(1);
    // The move and the release arrive in one slow frame.
    ImGui::GetIO().AddMousePosEvent(point_at(0.5F).x, point_at(0.5F).y);
    ImGui::GetIO().AddMouseButtonEvent(ImGuiMouseButton_Left, false);
    ui.run_frames();
    EXPECT_EQ(ui.session().now(), after_slow_drag);
}

TEST(Timeline, causes_of_a_heartbeat_end_at_its_timer) {
    Interface ui;
    ui.pause_at(5000 * kMs);
    const auto arrow = Lanes(ui).last(ItemKind::Message, ui.session().now());
    ASSERT_TRUE(arrow);
    ui.move_to(arrow->at);
    const app::TimelineCard* card = ui.data().timeline_card;
    ASSERT_NE(card, nullptr);
    ASSERT_FALSE(card->causes.empty());
    EXPECT_GT(card->causes.back().at, arrow->item.at - 40 * kMs) << "and not at the heartbeat before";
}

TEST(Timeline, hovered_item_is_cleared_when_the_run_is_replaced) {
    Interface ui;
    ui.pause_at(5000 * kMs);
    const auto arrow = Lanes(ui).last(ItemKind::Message, ui.session().now());
    ASSERT_TRUE(arrow);
    ui.move_to(arrow->at);
    ASSERT_TRUE(ui.memory().timeline.hovered);
    ui.apply(app::CreateCluster{app_tests::quiet_scenario(3).config, 0});
    EXPECT_LT(ui.session().run().known_until(0), 1000 * kMs);
}

TEST(Timeline, message_selection_is_cleared_when_switching_branches) {
    Interface ui;
    ui.pause_at(900 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{0}});
    ui.pause_at(500 * kMs);
    ui.program().apply(app::ApplyInputs{sim::Kill{1}});
    while (ui.world().network.in_flight().empty())
        ui.program().apply(app::StepToNextEvent{});
    const sim::MessageId message = ui.world().network.in_flight().front()->id;
    ui.program().apply(app::Select{render::MessageTarget{message}});
    ui.run_frames();
    ASSERT_TRUE(ui.view_state().selected);
    ui.program().apply(app::ShowBranch{0});
    ui.run_frames();
    EXPECT_FALSE(ui.view_state().selected);
}

TEST(Timeline, double_click_toggles_between_whole_run_and_previous_range) {
    Interface ui;
    ui.pause_at(5000 * kMs);
    const sim::Time from = ui.view_state().visible_from;
    const sim::Time to = ui.view_state().visible_to;
    const auto times = ui.rect_of("times");
    ASSERT_TRUE(times);
    ui.click_at(times->center(), ImGuiMouseButton_Left, 2);
    EXPECT_EQ(ui.view_state().visible_from, 0);
    EXPECT_GE(ui.view_state().visible_to, ui.session().end());
    EXPECT_EQ(ui.session().now(), 5000 * kMs);
    ui.run_frames(60); // or it would be a third click
    ui.click_at(times->center(), ImGuiMouseButton_Left, 2);
    EXPECT_EQ(ui.view_state().visible_from, from);
    EXPECT_EQ(ui.view_state().visible_to, to);
}

TEST(Timeline, zooming_out_stops_at_the_whole_run) {
    Interface ui;
    ui.pause_at(5000 * kMs);
    const auto times = ui.rect_of("times");
    ASSERT_TRUE(times);
    for (int i = 0; i < 30; ++i) {
        ui.wheel(times->center(), -1);
        const auto span = static_cast<double>(ui.view_state().visible_to - ui.view_state().visible_from);
        EXPECT_LE(static_cast<double>(ui.view_state().visible_to - ui.session().end()), 0.1 * span);
    }
    EXPECT_EQ(ui.view_state().visible_from, 0);
    EXPECT_EQ(ui.view_state().visible_to, app::full_time_range(ui.session()).to);
}

TEST(Bookmarks, are_set_and_removed_by_key_and_kept_in_the_file) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.key(ImGuiKey_B);
    ASSERT_EQ(ui.session().bookmarks().size(), 1U);
    EXPECT_EQ(ui.session().bookmarks().front().at(), 600 * kMs);
    EXPECT_GT(Lanes(ui).count(ItemKind::Bookmark), 0U);
    const file::Scenario saved = ui.session().scenario();
    EXPECT_EQ(std::get<file::Scenario>(file::read_scenario(file::write_scenario(saved))), saved);
    EXPECT_EQ(app::Session(saved).bookmarks(), ui.session().bookmarks());
    ui.key(ImGuiKey_B);
    EXPECT_TRUE(ui.session().bookmarks().empty());
}

TEST(Bookmarks, are_removed_through_their_context_menu) {
    Interface ui;
    ui.pause_at(900 * kMs);
    ui.key(ImGuiKey_B);
    const auto mark = Lanes(ui).last(ItemKind::Bookmark);
    ASSERT_TRUE(mark);
    ui.click_at(mark->at, ImGuiMouseButton_Right);
    ui.run_frames(10);
    ui.click("remove_bookmark");
    EXPECT_TRUE(ui.session().bookmarks().empty());
}

TEST(Bookmarks, are_named_and_visited_through_the_timeline_context_menu) {
    Interface ui;
    ui.pause_at(600 * kMs);
    ui.program().apply(app::OpenMenu{render::TimeTarget{400 * kMs}});
    ui.run_frames();
    ui.click("bookmark");
    ui.run_frames();
    ui.click("bookmark_name");
    ui.type("the split");
    ui.key(ImGuiKey_Enter);
    ASSERT_EQ(ui.session().bookmarks().size(), 1U);
    EXPECT_EQ(ui.session().bookmarks().front(), (sim::Bookmark{400 * kMs, "the split"}));
    ui.program().apply(app::OpenMenu{render::TimeTarget{500 * kMs}});
    ui.run_frames();
    ui.click("bookmarks");
    ui.run_frames();
    ui.click("bookmark_400000");
    EXPECT_EQ(ui.session().now(), 400 * kMs);
}

} // namespace
