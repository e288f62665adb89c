// A plan is one presentation, for which a clicker is enough.
#include "app/practice/ui/challenge_screen.h"
#include "app/teach/ui/plan_screen.h"
#include "tests/app/teach/clicker.h"
#include "tests/sweep.h"

namespace app_tests {
namespace {

using testing::Each;
using testing::HasSubstr;
using testing::Not;

void start_lecture_of(Interface& ui, const std::vector<std::string>& keys) {
    app::LecturePlan plan;
    for (const std::string& key : keys)
        plan.items.push_back({key});
    ui.apply(app::OpenPlan{{}, plan});
    ui.press("Enter");
    finish_animation(ui);
}

const app::ChallengePlayer& presented_challenge(Interface& ui) {
    return dynamic_cast<const app::ChallengeScreen&>(ui.program().screen()).player();
}

class ShippedPlan : public testing::TestWithParam<const char*> {};

TEST_P(ShippedPlan, shows_the_same_screens_each_time_in_both_directions) {
    Interface ui(lecture_hall(std::string("topic=lecture-") + GetParam()));
    ui.press("Enter");
    const std::vector<std::string> forward = click_through(ui, ImGuiKey_PageDown);
    EXPECT_EQ(item_index(ui), ui.program().screen().lecture()->item_count());
    EXPECT_THAT(forward.back(), HasSubstr("Points to remember"));
    for (const char* distraction : {"☆", "Without hints", "Par", "Step 1 of", "raft.github.io", "now yours"})
        EXPECT_THAT(forward, Each(Not(testing::ContainsRegex(distraction + std::string("[^a-z]")))));

    const std::vector<std::string> backward = click_through(ui, ImGuiKey_PageUp);
    // Going back skips only the predictions of challenges.
    std::vector<std::string> reversed(forward.rbegin(), forward.rend());
    std::erase_if(reversed, testing::Matches(HasSubstr("Predict:")));
    EXPECT_EQ(backward, reversed);
    // The short size makes a second pass only through the plan of 45 minutes.
    if (tests::is_long() || std::string_view(GetParam()) == "45") {
        EXPECT_EQ(click_through(ui, ImGuiKey_PageDown), forward);
        EXPECT_EQ(click_through(ui, ImGuiKey_PageUp), backward);
    }
    EXPECT_FALSE(std::filesystem::exists(ui.folder() / "state" / "lessons.json"));
    EXPECT_FALSE(std::filesystem::exists(ui.folder() / "state" / "practice.json"));
}
INSTANTIATE_TEST_SUITE_P(Lecture, ShippedPlan, testing::Values("45", "90"));

class ItemInLecture : public testing::TestWithParam<const char*> {};

TEST_P(ItemInLecture, can_be_clicked_through_and_opened_at_any_step) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of(ui, {GetParam()});
    std::vector<std::string> addresses;
    for (; item_index(ui) == 0; click_remote(ui, ImGuiKey_PageDown)) {
        ASSERT_THAT(addresses, Not(testing::Contains(ui.program().address())));
        addresses.push_back(ui.program().address());
    }
    ASSERT_GE(addresses.size(), 3U);
    // After a reload at the summary, the item has no screen yet.
    ui.apply(app::OpenLink{'#' + ui.program().address()});
    click_remote(ui, ImGuiKey_PageUp);
    EXPECT_EQ(ui.program().address(), addresses.back());
    click_through(ui, ImGuiKey_PageUp);
    EXPECT_EQ(ui.program().address(), addresses.front());
    for (const std::string& address : std::span(addresses).last(3)) {
        ui.apply(app::OpenLink{'#' + address});
        EXPECT_EQ(ui.program().address(), address);
    }
}
INSTANTIATE_TEST_SUITE_P(Lecture, ItemInLecture,
                         testing::Values("lesson=vote-refused", "scenario=leader-crash", "trace=two-leaders",
                                         "breaks=vote_once_per_term", "challenge=make-e-the-leader", "challenge=code-1",
                                         "challenge=mistake-1", "challenge=grant-a-vote", "question=safe",
                                         "exam=practice", "lab=split-votes"),
                         [](const auto& tested) { return test_name(tested.param); });

TEST(Lecture, starts_fresh_and_keeps_the_lecturers_own_progress) {
    Interface ui(lecture_hall("challenge=elect-a-leader"));
    ui.apply(app::GiveAnswer{{}, "timeout B"});
    const std::string progress = read_text_file(ui.folder() / "state" / "practice.json");
    for (int time = 0; time < 2; ++time) {
        start_lecture_of(ui, {"challenge=elect-a-leader"});
        EXPECT_THAT(presented_challenge(ui).answer(), testing::IsEmpty());
        click_through(ui, ImGuiKey_PageDown);
    }
    EXPECT_THAT(progress, HasSubstr("timeout B"));
    EXPECT_EQ(read_text_file(ui.folder() / "state" / "practice.json"), progress);
}

TEST(Lecture, clicker_finishes_a_challenge_after_the_moves_of_the_class) {
    for (const char* challenge :
         {"challenge=elect-a-leader", "challenge=make-e-the-leader", "challenge=split-the-vote"}) {
        Interface ui(lecture_hall("place=teach"));
        start_lecture_of(ui, {challenge});
        for (const char* move : {"timeout B", "deliver 0", "yes", "deliver 1", "yes"})
            ui.apply(app::GiveAnswer{{}, move});
        for (int presses = 0; presses < 60 && !presented_challenge(ui).is_finished(); ++presses)
            click_remote(ui, ImGuiKey_PageDown);
        EXPECT_TRUE(presented_challenge(ui).is_finished()) << challenge;
    }
}

TEST(Lecture, resumes_after_a_crash_but_not_after_quitting) {
    const TempFolder folder;
    std::string before;
    {
        Interface ui(lecture_hall("topic=lecture-45", folder.path()));
        ui.click("item5");
        click_remote(ui, ImGuiKey_PageDown);
        click_remote(ui, ImGuiKey_PageDown);
        ui.move_to({-1000, -1000});
        before = projected(ui);
    }
    app_tests::Setup restart = lecture_hall("place=learn", folder.path());
    restart.may_resume = true;
    {
        Interface ui(restart);
        EXPECT_EQ(projected(ui), before);
        ui.program().close();
    }
    Interface ui(restart);
    EXPECT_FALSE(ui.program().is_lecturing());
    ui.choose({"place_teach", "topic.lecture-45", "lecture.continue"});
    EXPECT_EQ(projected(ui), before);
}

TEST(Lecture, a_second_window_does_not_resume_one_that_is_running) {
    const TempFolder folder;
    Interface first(lecture_hall("topic=lecture-45", folder.path()));
    first.click("item5");
    app_tests::Setup start = lecture_hall("place=learn", folder.path());
    start.may_resume = true;
    Interface second(start);
    EXPECT_FALSE(second.program().is_lecturing());
}

TEST(Lecture, has_presentation_size_until_it_is_left_and_escape_does_not_leave_it) {
    Interface ui(lecture_hall("topic=lecture-45"));
    for (const char* item : {"item1", "item2"}) {
        ui.click(item);
        ui.press("Esc");
        EXPECT_TRUE(ui.program().is_lecturing());
        EXPECT_TRUE(ui.program().settings().presenting);
        ui.press("P");
        ui.press("P");
        ui.choose({"title_menu", "leave_lecture"});
        EXPECT_FALSE(ui.program().is_lecturing());
        EXPECT_FALSE(ui.program().settings().presenting);
    }
    EXPECT_FALSE(std::filesystem::exists(ui.folder() / "config" / "settings.json"));
    ui.apply(app::ShowRun{});
    EXPECT_FALSE(ui.program().is_lecturing());
}

TEST(Lecture, clicker_returns_from_a_run_that_was_opened_on_the_way) {
    Interface ui(lecture_hall("topic=lecture-45"));
    ui.click("item2");
    for (const ImGuiKey key : {ImGuiKey_PageDown, ImGuiKey_PageUp}) {
        ui.apply(app::OpenLink{"#scenario=first-election"});
        ASSERT_FALSE(ui.program().is_on_page());
        for (int presses = 0; presses < 30 && !ui.program().is_on_page(); ++presses)
            click_remote(ui, key);
        EXPECT_EQ(ui.course_item()->id, "elect-a-leader");
    }
}

TEST(Lecture, a_quick_press_does_not_skip_the_result_of_a_challenge) {
    Interface ui({.page = "topic=lecture-45"});
    ui.click("item2");
    for (int presses = 0; presses < 30 && !presented_challenge(ui).is_finished(); ++presses)
        click_remote(ui, ImGuiKey_PageDown);
    click_remote(ui, ImGuiKey_PageDown);
    EXPECT_THAT(projected(ui), HasSubstr("Two of three nodes"));
    click_remote(ui, ImGuiKey_PageDown);
    EXPECT_EQ(item_index(ui), 2U);
}

TEST(Lecture, goes_on_past_an_item_that_this_version_lacks) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of(ui, {"lesson=from-the-future", "challenge=elect-a-leader"});
    EXPECT_THAT(projected(ui), HasSubstr("lesson=from-the-future: item: is unknown"));
    click_remote(ui, ImGuiKey_PageDown);
    EXPECT_EQ(ui.course_item()->id, "elect-a-leader");
}

TEST(Lecture, shows_what_follows_from_a_crash_at_the_end_of_a_run) {
    Interface ui(lecture_hall("place=teach"));
    start_lecture_of(ui, {"scenario=first-election"});
    click_through(ui, ImGuiKey_PageDown);
    click_remote(ui, ImGuiKey_PageUp);
    const raft::NodeId leader = sim::leader_even_if_paused(ui.world()).value();
    ui.apply(app::ApplyInputs{sim::Kill{leader}});
    const std::string address = ui.program().address();
    for (int presses = 0; presses < 30 && item_index(ui) == 0; ++presses) {
        EXPECT_EQ(ui.program().address(), address) << "a reload must resume before the crash";
        click_remote(ui, ImGuiKey_PageDown);
    }
    EXPECT_NE(sim::leader_even_if_paused(ui.world()).value_or(leader), leader);
}

TEST(Lecture, a_resting_mouse_points_at_nothing_after_the_clicker_is_used) {
    Interface ui(lecture_hall("topic=lecture-45"));
    ui.click("item3");
    const render::Point node = ui.on_stage(render::NodeTarget{0});
    ui.move_to(node);
    ui.run_frames();
    ASSERT_TRUE(ui.view_state().hovered);
    ui.press("PgDn");
    EXPECT_FALSE(ui.view_state().hovered);
    ui.click_at(node);
    EXPECT_TRUE(ui.view_state().selected);
}

TEST(Lecture, narration_keeps_its_size_through_questions_and_answers) {
    Interface ui(lecture_hall("topic=lecture-45"));
    ui.click("item4");
    const app::Program& program = ui.program();
    const app::LessonLibrary lessons(assets(), {});
    const app::WindowContext window{
        .settings = program.settings(), .course = program.course(), .lessons = lessons, .overlays = program.overlays()};
    const app::Style style{.theme = program.theme(),
                           .languages = languages(),
                           .language = "en",
                           .catalog = program.catalog(),
                           .fonts = ui.fonts(),
                           .em = 17,
                           .presenting = true};
    std::set<float> sizes;
    for (; item_index(ui) == 3; click_remote(ui, ImGuiKey_PageDown)) {
        const app::RunContent context = ui.run().content(window);
        ui.in_frame([&] { sizes.insert(app::LessonCard().plan(style, context, {1024, 768}).text_size); });
    }
    EXPECT_THAT(sizes, testing::ElementsAre(testing::Gt(app::kNormal)));
}

// Only the ring has two nodes side by side. The table has one in each row.
TEST(Lecture, a_challenge_about_logs_keeps_its_ring_on_a_small_projector) {
    Interface ui(lecture_hall("topic=lecture-45"));
    ui.click("item5");
    const render::Rect scene = ui.rect_of("scene").value();
    ui.click_at({scene.x + 0.63F * scene.width, scene.y + 0.1F * scene.height});
    EXPECT_TRUE(ui.exists("timeout B"));
    ui.click_at({scene.x + 0.36F * scene.width, scene.y + 0.1F * scene.height});
    EXPECT_TRUE(ui.exists("timeout A"));
}

TEST(BlankScreen, stops_the_run_until_the_next_key_and_swallows_that_key) {
    Interface ui({.scenario = quiet_scenario(), .settings = {.presenting = true}});
    ui.type(".");
    const sim::Time at = ui.session().now();
    ui.run_frames(10);
    EXPECT_EQ(ui.session().now(), at);
    EXPECT_FALSE(ui.exists("main_menu"));
    ui.press("Space");
    EXPECT_TRUE(ui.exists("main_menu"));
    EXPECT_TRUE(ui.session().playing());
}

TEST(BlankScreen, b_blanks_only_where_it_sets_no_bookmark) {
    Interface ui({.scenario = quiet_scenario(), .settings = {.presenting = true}});
    ui.press("B");
    EXPECT_EQ(ui.session().bookmarks().size(), 1U);
    EXPECT_FALSE(ui.overlays().is_blank);
    for (const char* link : {"#lesson=walkthrough", "#challenge=elect-a-leader"}) {
        ui.apply(app::OpenLink{link});
        ui.press("B");
        EXPECT_TRUE(ui.overlays().is_blank) << link;
        ui.press("B");
        EXPECT_FALSE(ui.overlays().is_blank) << link;
    }
}

TEST(ShowOfHands, takes_clicks_and_no_letters_and_the_clicker_reveals_the_answer) {
    Interface ui(lecture_hall("place=teach"));
    ui.apply(app::OpenLink{"#topic=lecture-45&item=1&step=68.question"});
    ui.click("show_of_hands");
    ui.run_frames();
    ui.type("x4y");
    ui.press("Tab");
    ui.run_frames();
    ui.type("1");
    ui.choose({"hands_1_2_5", "hands_1_2_-1", "hands_1_2_-1"});
    ui.press("PgDn");
    EXPECT_FALSE(ui.lesson()->is_asking());
    EXPECT_FALSE(ui.lesson()->pending_choice()) << "4 to 4 is a tie";
    ui.press("PgUp");
    ui.choose({"show_of_hands", "hands_1_2_1"});
    ui.press("PgDn");
    EXPECT_EQ(ui.lesson()->pending_choice().value().chosen, 1U);
}

} // namespace
} // namespace app_tests
