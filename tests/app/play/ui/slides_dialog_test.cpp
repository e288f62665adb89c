// The window saves the steps of a run or lesson as pictures.
#include <gmock/gmock.h>

#include "app/system/file_system.h"
#include "app/system/zip.h"
#include "tests/app/interface.h"

namespace app_tests {
namespace {

void save_slides(Interface& ui, const std::filesystem::path& path, sim::Range range = {}) {
    ui.apply(app::ShowDialog{app::PlayDialog::Slides});
    ui.apply(app::SaveSlides{path.string(), range});
    while (ui.program().is_working())
        ui.run_frames(1);
    ui.run_frames();
}

// The tests have no painter, so the pictures are SVG files.
TEST(SlidesDialog, saves_the_current_future_with_the_step_before_an_action) {
    Interface ui({.scenario = {.config = {.seed = 1}}, .at = 0});
    for (int press = 0; press < 4; ++press)
        ui.press("→");
    ui.apply(app::ApplyInputs{sim::Kill{2}});
    save_slides(ui, ui.folder() / "steps", {0, ui.session().now()});
    EXPECT_THAT(read_text_file(ui.folder() / "steps/005.svg"), testing::HasSubstr(">Leader<"));
    EXPECT_THAT(read_text_file(ui.folder() / "steps/006.svg"), testing::HasSubstr(">Down<"));
    EXPECT_EQ(ui.overlays().notice.value().key, "slides.saved");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::None);
}

TEST(SlidesDialog, saves_each_step_of_a_lesson_in_an_archive) {
    Interface ui({.lesson = "vote-refused"});
    save_slides(ui, ui.folder() / "steps.zip");
    app::ZipReader archive({.bytes = read_text_file(ui.folder() / "steps.zip")});
    archive.list_entries(100).finish();
    EXPECT_EQ(archive.entries().size(), ui.lesson()->lesson().steps.size());
}

TEST(SlidesDialog, leaves_an_archive_with_other_files_alone) {
    Interface ui({.lesson = "vote-refused"});
    app::ZipWriter writer;
    writer.add("answers.txt", "raftarium-answers:");
    const std::string hand_ins = writer.finish();
    const std::filesystem::path path = ui.folder() / "submissions.zip";
    ASSERT_FALSE(app::write_whole_file(path.string(), hand_ins));
    save_slides(ui, path);
    EXPECT_EQ(ui.overlays().dialog, app::PlayDialog::Slides);
    EXPECT_EQ(read_text_file(path), hand_ins);
}

TEST(SlidesDialog, stays_open_and_writes_nothing_if_there_are_too_many_steps) {
    file::Scenario scenario = quiet_scenario();
    for (sim::Time at = 1; at <= 600; ++at)
        scenario.inputs.push_back({at, at % 2 == 1 ? sim::Input(sim::Kill{0}) : sim::Restart{0}});
    Interface ui({.scenario = scenario, .at = 0});
    save_slides(ui, ui.folder() / "steps", {0, sim::kSecond});
    EXPECT_EQ(ui.overlays().dialog, app::PlayDialog::Slides);
    EXPECT_FALSE(std::filesystem::exists(ui.folder() / "steps"));
}

} // namespace
} // namespace app_tests
