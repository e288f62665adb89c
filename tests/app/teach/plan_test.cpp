// Making, keeping and sharing a lecture plan.
#include <fstream>

#include "app/teach/ui/plan_screen.h"
#include "tests/app/teach/clicker.h"

namespace app_tests {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

const app::LecturePlan& open_plan(Interface& ui) {
    return dynamic_cast<const app::PlanScreen&>(ui.program().screen()).plan();
}

std::vector<std::string> planned_keys(Interface& ui) {
    std::vector<std::string> keys;
    for (const app::PlanItem& item : open_plan(ui).items)
        keys.push_back(item.key);
    return keys;
}

TEST(LecturePlan, a_changed_copy_is_kept_beside_the_original) {
    const TempFolder folder;
    std::string address;
    {
        Interface ui({.folder = folder.path(), .page = "topic=lecture-45"});
        ui.choose({"lecture.edit_copy", "remove1", "remove4", "up2", "remove3", "menu.undo", "down2"});
        ui.choose({"lecture.add", "lesson=terms-are-a-clock", "lecture.to_plan"});
        address = ui.program().address();
    }
    Interface ui({.folder = folder.path(), .page = "topic=lecture-45"});
    EXPECT_EQ(open_plan(ui).items.size(), 5U);
    ui.apply(app::OpenLink{'#' + address});
    EXPECT_THAT(planned_keys(ui), ElementsAre("lesson=why-random-timeouts", "lesson=vote-refused",
                                              "challenge=elect-a-leader", "lesson=terms-are-a-clock"));
    ui.choose({"lecture.edit", "lecture.delete", "delete_for_good"});
    ui.apply(app::OpenLink{'#' + address});
    EXPECT_EQ(ui.overlays().notice.value().key, "lecture.unknown_plan");
}

TEST(LecturePlan, its_file_offers_the_version_that_was_changed_since) {
    const TempFolder author;
    const TempFolder colleague;
    std::string file;
    {
        Interface ui({.folder = author.path(), .page = "topic=lecture-45"});
        ui.choose({"lecture.edit_copy", "remove1"});
        file = ui.program().link().run;
    }
    for (const TempFolder* folder : {&author, &colleague}) {
        std::string id;
        {
            Interface ui({.folder = folder->path()});
            ui.apply(app::OpenPastedText{file});
            id = ui.program().workspace().shared.get<app::PlanLibrary>().plans().begin()->first;
            EXPECT_FALSE(ui.exists("changed_" + id));
            ui.choose({"lecture.edit", "remove1"});
        }
        Interface ui({.folder = folder->path()});
        ui.apply(app::OpenPastedText{file});
        EXPECT_EQ(open_plan(ui).items.size(), 4U);
        ui.click("changed_" + id);
        EXPECT_EQ(open_plan(ui).items.size(), 3U);
    }
}

TEST(LecturePlan, a_run_of_the_lecturers_own_plays_the_same_for_the_class) {
    Interface lecturer(lecture_hall("place=teach"));
    lecturer.choose({"teach.new_plan", "lecture.add", "lecture.from_play"});
    lecturer.pause_at(400 * sim::kMillisecond);
    lecturer.apply(app::ApplyInputs{sim::Kill{sim::leader_even_if_paused(lecturer.world()).value()}});
    lecturer.choose({"hand_over_run", "point1"});
    lecturer.type("Crashes cost **one** timeout");
    lecturer.click("lesson.done");
    const std::string shared = lecturer.program().link().run;
    lecturer.click("lecture.start");
    lecturer.move_to({-1000, -1000});
    const std::vector<std::string> screens = click_through(lecturer, ImGuiKey_PageDown);
    EXPECT_THAT(screens, testing::Contains(HasSubstr("leader of term 2")));
    EXPECT_THAT(screens.back(), HasSubstr("Crashes cost **one** timeout"));

    Interface student(lecture_hall("place=learn"));
    student.apply(app::OpenPastedText{shared});
    const std::string address = student.program().address();
    student.apply(app::OpenPastedText{shared});
    EXPECT_EQ(student.program().address(), address) << "the plan is stored only once";
    student.press("Enter");
    EXPECT_EQ(click_through(student, ImGuiKey_PageDown), screens);
}

TEST(LecturePlan, a_situation_ends_where_the_lecturer_has_stopped_it) {
    Interface ui(lecture_hall("place=teach"));
    ui.choose({"teach.new_plan", "lecture.add", "exam.title"});
    ui.press("Enter");
    for (const char* key : {"→", "→", "→", "←"})
        ui.press(key);
    const sim::Time stopped_at = ui.session().now();
    ui.choose({"hand_over_run", "lesson.done"});
    ui.press("PgDn");
    EXPECT_EQ(click_through(ui, ImGuiKey_PageDown).size(), 4U) << "the start, two steps and the summary";
    EXPECT_EQ(ui.session().now(), stopped_at);
}

TEST(LecturePlan, gets_all_of_a_file_that_is_still_playing) {
    Interface ui(lecture_hall("place=teach"));
    const std::filesystem::path path = ui.folder() / "mine.json";
    std::ofstream(path) << R"({"raftarium": 9, "inputs": [{"at": 0, "do": "kill", "node": "E"}]})";
    ui.choose({"teach.new_plan", "lecture.add"});
    ui.apply(app::OpenFile{path.string()});
    ui.run_frames(20);
    ASSERT_TRUE(ui.session().playing() && ui.session().now() > 0);
    ui.choose({"hand_over_run", "lesson.done", "lecture.start"});
    EXPECT_THAT(click_through(ui, ImGuiKey_PageDown), testing::Contains(HasSubstr("leader of term 1")));
}

TEST(LecturePlan, keeps_a_copy_of_the_lecturers_own_lesson) {
    Interface ui(lecture_hall("place=teach"));
    const std::filesystem::path path = ui.folder() / "mine.json";
    std::ofstream(path) << R"({"raftarium": 1, "languages": ["en"], "title": {"en": "Mine"}, "chapters": [
        {"id": "c", "title": {"en": "C"}, "world": {}, "beats": [{"id": "b", "text": {"en": "Look closely."}}]}]})";
    ui.choose({"teach.new_plan", "lecture.add"});
    ui.apply(app::OpenFile{path.string()});
    ui.click("hand_over_run");
    std::filesystem::remove(path);
    ui.choose({"lesson.done", "lecture.start"});
    EXPECT_THAT(projected(ui), HasSubstr("Look closely."));
}

TEST(LecturePlan, two_windows_keep_each_others_plans) {
    const TempFolder folder;
    app::PlanLibrary first(folder.path() / "plans.json");
    app::PlanLibrary second(folder.path() / "plans.json");
    first.add({"Monday"});
    second.add({"Friday"});
    EXPECT_EQ(app::PlanLibrary(folder.path() / "plans.json").plans().size(), 2U);
}

TEST(LecturePlan, a_bad_file_names_the_place_of_its_problem) {
    const auto location_in = [](const std::string& text) {
        return std::get<file::Problem>(app::read_plan(text).value()).location;
    };
    EXPECT_EQ(location_in(R"({"lecture": 2, "items": []})"), "lecture");
    EXPECT_EQ(location_in(R"({"lecture": 1, "items": [{}]})"), "items[0].item");
    EXPECT_EQ(location_in(R"({"lecture": 1, "items": [{"item": "break", "minutes": 0}]})"), "items[0].minutes");
    EXPECT_EQ(location_in(app::write_plan({"Long", std::vector<app::PlanItem>(app::kMaxPlanItems + 1)})), "items");
}

} // namespace
} // namespace app_tests
