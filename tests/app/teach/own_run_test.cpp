// The lecturer's own run in a lecture: its title, its end, a "what if?", and the card of a message.
#include "app/teach/ui/plan_screen.h"
#include "tests/app/teach/clicker.h"

namespace app_tests {
namespace {

using testing::HasSubstr;
using testing::Not;

// S3's log conflicts with that of S1, which wins the election. Its last entry is from an earlier term.
constexpr std::string_view kRepair = R"({"raftarium": 9, "nodes": ["S1", "S2", "S3"], "seed": 1,
    "timing": {"latency_ms": [10, 10], "back_up": "decrement"},
    "disks": {"S1": {"term": 5, "log": [1, 4, 5]}, "S2": {"term": 5, "log": [1, 4, 5]}, "S3": {"term": 5, "log": [1, 2, 2]}},
    "inputs": [{"at": 0, "do": "timing", "node": "S1", "election_ms": [100, 100]}], "until": 300})";

void start_lecture_of_repair(Interface& ui) {
    ui.apply(app::OpenPlan{.plan = {"Logs", {{.file = std::string(kRepair), .title = "A repair"}}}});
    ui.click("lecture.start");
}

std::string caption_of(Interface& ui) {
    ui.run_frames(1);
    return ui.data().caption->text;
}

std::vector<std::string> remaining_captions(Interface& ui) {
    std::vector<std::string> captions;
    for (; item_index(ui) == 0; click_remote(ui, ImGuiKey_PageDown))
        captions.push_back(caption_of(ui));
    return captions;
}

TEST(OwnRun, opens_with_its_title_and_ends_with_how_things_stand) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of_repair(ui);
    EXPECT_THAT(projected(ui), Not(HasSubstr("latency 10 ms")));
    const std::vector<std::string> captions = remaining_captions(ui);
    EXPECT_EQ(captions.front(), "A repair");
    EXPECT_EQ(captions.back(), "S1 may not commit entry 3 by counting its copies.");
    EXPECT_EQ(ui.session().now(), 300 * sim::kMillisecond);
}

TEST(OwnRun, returns_from_a_what_if_by_a_button_or_at_its_end) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of_repair(ui);
    while (!sim::current_leader(ui.world()))
        click_remote(ui, ImGuiKey_PageDown);
    const std::string win = caption_of(ui);
    EXPECT_FALSE(ui.exists("back_to_prepared_run"));
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    click_remote(ui, ImGuiKey_PageDown);
    ui.apply(app::ApplyInputs{sim::Kill{1}});
    ui.click("back_to_prepared_run");
    EXPECT_EQ(caption_of(ui), win);
    EXPECT_FALSE(ui.exists("back_to_prepared_run"));

    ui.apply(app::ApplyInputs{sim::Kill{0}});
    const std::vector<std::string> captions = remaining_captions(ui);
    EXPECT_THAT(captions, testing::Contains(win));
    EXPECT_EQ(captions.back(), "S1 may not commit entry 3 by counting its copies.");
}

TEST(OwnRun, the_clicker_follows_the_exchange_of_an_open_message_and_then_closes_its_card) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of_repair(ui);
    while (!sim::current_leader(ui.world()))
        click_remote(ui, ImGuiKey_PageDown);
    for (const sim::InFlight* sent : ui.world().network.in_flight()) {
        if (sent->message.to != 2) continue;
        ui.apply(app::OpenMessage{sent->id});
        break;
    }
    std::vector<bool> answers;
    for (sim::MessageId seen = 0; ui.data().message != nullptr; click_remote(ui, ImGuiKey_PageDown), ui.run_frames(1)) {
        const sim::InFlight& open = ui.data().message->in_flight;
        const auto* reply = std::get_if<raft::AppendEntriesReply>(&open.message.body);
        if (std::exchange(seen, open.id) != open.id && reply != nullptr) answers.push_back(reply->success);
        ASSERT_EQ(item_index(ui), 0U);
    }
    EXPECT_THAT(answers, testing::ElementsAre(false, false, true));
    EXPECT_EQ(ui.world().servers[2].node.log, ui.world().servers[0].node.log);
}

TEST(OwnRun, ends_although_an_open_message_waits_at_a_paused_node) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of_repair(ui);
    while (!sim::current_leader(ui.world()))
        click_remote(ui, ImGuiKey_PageDown);
    const sim::InFlight sent = **ui.world().network.in_flight().begin();
    ui.apply(app::ApplyInputs{sim::Pause{sent.message.to}});
    ui.apply(app::OpenMessage{sent.id});
    for (int press = 0; press < 80 && item_index(ui) == 0; ++press)
        click_remote(ui, ImGuiKey_PageDown);
    EXPECT_EQ(item_index(ui), 1U);
}

TEST(OwnRun, its_request_box_waits_until_the_pointer_moves) {
    Interface ui(lecture_hall("place=teach"));
    app::play_state(ui.program().workspace()).view_state.request_revealed = true; // as after a request in Play
    start_lecture_of_repair(ui);
    EXPECT_THAT(projected(ui), Not(HasSubstr("Send |")));
    ui.move_to({300, 300});
    EXPECT_THAT(projected(ui), HasSubstr("Send |"));
    click_remote(ui, ImGuiKey_PageDown);
    EXPECT_THAT(projected(ui), Not(HasSubstr("Send |")));
}

TEST(OwnRun, a_plan_says_at_once_that_an_item_is_broken) {
    Interface ui(lecture_hall("place=teach"));
    ui.apply(app::OpenPastedText{
        R"({"lecture": 1, "items": [{"item": "break"}, {"title": "Mine", "file": "slide.json"}]})"});
    EXPECT_THAT(projected(ui),
                HasSubstr(R"(Item 2 cannot be shown. Mine: file: is "slide.json", expected the text of a run)"));
}

} // namespace
} // namespace app_tests
