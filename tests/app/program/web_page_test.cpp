// Saving a web page from the window, and opening it there again.
#include <gmock/gmock.h>

#include "tests/app/homework/homework_helpers.h"

namespace app_tests::practice_helpers {
namespace {

// Lays out the assets as a package does. raftarium.html is made from index.html, but may not be built.
Setup packaged_in(const TempFolder& folder, bool has_blank_page = true) {
    const std::filesystem::path packaged = folder.path() / "assets";
    std::filesystem::copy(assets(), packaged, std::filesystem::copy_options::recursive);
    if (has_blank_page) std::filesystem::copy(assets() / "../app/platform/web/index.html", packaged / "raftarium.html");
    return {.scenario = quiet_scenario(), .assets = packaged};
}

void save_and_open_web_page(Interface& ui) {
    const std::string path = (ui.folder() / "page.html").string();
    ui.choose({"main_menu", "file", "menu.web_page"});
    ASSERT_EQ(ui.overlays().dialog, app::Dialog::SaveText);
    ui.apply(app::SaveTextFile{path});
    ui.apply(app::OpenLink{"#scenario=story"});
    ui.apply(app::OpenFile{path});
}

TEST(WebPage, carries_a_run_a_lesson_or_the_students_copy) {
    const TempFolder folder;
    Interface ui(packaged_in(folder));
    ui.apply(app::ApplyInputs{sim::Kill{1}});
    const std::vector<sim::TimedInput> inputs = inputs_of(ui.session());
    save_and_open_web_page(ui);
    EXPECT_EQ(inputs_of(ui.session()), inputs);
    ui.press("Ctrl S");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::Save) << "the run must not replace the page";

    open_as_file(ui, "mine.json", read_text_file(assets() / "templates" / "lesson.json"));
    save_and_open_web_page(ui);
    EXPECT_EQ(ui.program().screen().title(), "My lesson");
    EXPECT_NE(ui.lesson(), nullptr);

    ui.apply(app::OpenLink{"#lesson=vote-refused"});
    save_and_open_web_page(ui);
    EXPECT_EQ(ui.program().link().lesson, "vote-refused");

    ui.apply(app::OpenFile{teacher_copy()});
    save_and_open_web_page(ui);
    EXPECT_TRUE(screen_as<app::AssignmentScreen>(ui).work().assignment().settings.is_for_students);
}

TEST(WebPage, gets_its_extension_and_is_listed_for_opening) {
    const TempFolder folder;
    Interface ui(packaged_in(folder));
    ui.apply(app::SaveScenario{(ui.folder() / "run.json").string()}); // the dialogs now begin in this folder
    const auto save_page_as = [&](const std::string& name) {
        ui.apply(app::SaveWebPage{});
        ui.run_frames(5);
        ui.press("Ctrl A");
        ui.type((ui.folder() / name).string());
        ui.press("Enter");
        ui.run_frames(5);
    };
    for (const char* name : {"week3", "week3.1", "week4.htm", "week3"})
        save_page_as(name);
    ASSERT_EQ(ui.overlays().dialog, app::Dialog::SaveText) << "it asks before it replaces week3.html";
    ui.press("Enter");
    ASSERT_EQ(ui.overlays().dialog, app::Dialog::None);
    ui.apply(app::ShowDialog{app::Dialog::Open});
    ui.run_frames(5);
    for (const char* item : {"file_week3.html", "file_week3.1.html", "file_week4.htm"})
        EXPECT_TRUE(ui.exists(item)) << item;
}

TEST(WebPage, gets_its_extension_after_the_dialog_of_the_desktop) {
    const TempFolder folder;
    auto setup = packaged_in(folder);
    setup.open_desktop_dialog = [](const app::FileDialogRequest&) { return true; };
    Interface ui(setup);
    ui.apply(app::SaveWebPage{});
    ui.apply(app::FileDialogAnswer{app::FileDialogAnswer::Answer::Chosen, (ui.folder() / "week3").string()});
    EXPECT_TRUE(std::filesystem::exists(ui.folder() / "week3.html"));
}

TEST(WebPage, is_recognized_as_the_students_copy_while_marking) {
    const TempFolder folder;
    Interface ui(packaged_in(folder));
    const std::filesystem::path page = ui.folder() / "page.html";
    ui.apply(app::OpenFile{teacher_copy()});
    save_as(ui, "teacher.save_page", page);
    ui.click("teacher.to_marks");
    ui.apply(app::OpenFile{page.string()});
    EXPECT_EQ(ui.overlays().notice.value_or(app::Notice{}).key, "marks.students_copy");
}

TEST(WebPage, a_build_without_the_blank_page_says_how_to_get_it) {
    const TempFolder folder;
    Interface ui(packaged_in(folder, false));
    ui.apply(app::SaveWebPage{});
    EXPECT_THAT(text_of(ui.overlays().notice.value(), ui.program().catalog()), testing::HasSubstr("./dev web"));
}

} // namespace
} // namespace app_tests::practice_helpers
