// All files of the user are kept in one way, which loses nothing to damage, a newer version or a second window.
#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "app/homework/ui/new_challenge_screen.h"
#include "app/teach/plan_library.h"
#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"
#include "tests/compatibility/stored.h"

namespace app_tests::practice_helpers {
namespace {

// Destroying an interface is like a crash, because it gets no chance to save.
Setup window_of_user(const TempFolder& folder) {
    return {.scenario = quiet_scenario(), .folder = folder.path()};
}

void expect_set_aside(Interface& ui, const std::filesystem::path& copy, std::string_view contents) {
    EXPECT_EQ(read_text_file(copy), contents);
    ASSERT_TRUE(ui.overlays().notice) << copy;
    EXPECT_THAT(app::text_of(*ui.overlays().notice, ui.program().catalog()), testing::HasSubstr(copy.string()));
    ui.apply(app::DismissNotice{});
}

TEST(UserFiles, answers_that_were_cut_short_are_set_aside_with_a_notice) {
    const TempFolder folder;
    const auto state = folder.path() / "state";
    for (const std::string number : {"1", "2"}) {
        const std::string cut_short = R"({"work":{"5f0c21aa-93be7d10 ann":{"answers":{"repair":[")" + number;
        app::write_user_file(state / "practice.json", cut_short);
        Interface ui(window_of_user(folder));
        expect_set_aside(ui, state / ("practice.unreadable-" + number + ".json"), cut_short);
        open_as_file(ui, "students.json", app::student_copy(assignment_in(teacher_copy())));
        sign_in(ui, "Ann");
        EXPECT_THAT(app::PracticeProgress(state / "practice.json").homework(), testing::SizeIs(1));
    }
    EXPECT_FALSE(Interface(window_of_user(folder)).overlays().notice);
}

TEST(UserFiles, a_damaged_file_stays_if_it_cannot_be_set_aside) {
    const TempFolder folder;
    const auto file = folder.path() / (std::string(245, 'a') + ".json"); // the name of the copy is too long
    ASSERT_FALSE(app::write_user_file(file, "{"));
    app::PracticeProgress progress(file);
    progress.set_homework({"one"});
    progress.sync();
    EXPECT_TRUE(progress.problem());
    EXPECT_EQ(read_text_file(file), "{");
}

TEST(UserFiles, values_of_a_newer_version_stay_or_are_set_aside) {
    const TempFolder folder;
    const auto file = folder.path() / "practice.json";
    app::write_user_file(file, R"({"badges": [1], "work": {"ann": {"answers": {"b": 7}, "notes": "mine"}}})");
    app::PracticeProgress progress(file);
    progress.edit("bob").answers["a"] = {"1"};
    progress.edit("ann").answers["a"] = {"1"};
    progress.sync();
    EXPECT_FALSE(progress.take_set_aside());
    const std::string before = read_text_file(file);
    EXPECT_THAT(before, testing::AllOf(testing::HasSubstr("badges"), testing::HasSubstr("mine")));
    progress.edit("ann").answers["b"] = {"1"};
    progress.sync();
    EXPECT_EQ(read_text_file(progress.take_set_aside().value()), before);
}

TEST(UserFiles, work_goes_on_in_the_files_of_every_release_without_a_notice) {
    for (const std::filesystem::path& release : stored::folders()) {
        if (!exists(release / "kept")) continue;
        SCOPED_TRACE(release.string());
        const TempFolder folder;
        std::filesystem::copy(release / "kept", folder.path() / "config");
        std::filesystem::copy(release / "kept", folder.path() / "state");
        Interface ui(window_of_user(folder));
        const auto apply_quietly = [&](const app::Action& action) {
            ui.apply(action);
            if (ui.overlays().notice) ADD_FAILURE() << app::text_of(*ui.overlays().notice, ui.program().catalog());
        };
        apply_quietly(app::ApplyInputs{sim::Kill{0}});
        apply_quietly(app::SwitchTheme{});
        apply_quietly(app::OpenLink{"#lesson=walkthrough&beat=2"});
        apply_quietly(app::OpenLink{"#question=repair"});
        apply_quietly(app::GiveAnswer{{}, quiz_of(ui).quiz().correct});
        EXPECT_THAT(read_text_file(folder.path() / "state" / "practice.json"), testing::HasSubstr("\"repair\""));
        for (const std::filesystem::path& file : stored::files(folder.path()))
            EXPECT_THAT(file.filename().string(), testing::Not(testing::HasSubstr("unreadable")));
    }
}

TEST(UserFiles, a_recording_of_a_newer_version_is_set_aside) {
    const TempFolder folder;
    const std::string newer = R"({"raftarium": 999})";
    app::write_user_file(folder.path() / "state" / "last.json", newer);
    Interface ui(window_of_user(folder));
    ui.apply(app::ApplyInputs{sim::Kill{0}});
    expect_set_aside(ui, folder.path() / "state" / "last.1.json", newer);
}

TEST(UserFiles, each_damaged_file_gets_a_notice) {
    const TempFolder folder;
    const std::set<std::string> names{"config/settings", "config/recent", "state/lessons", "state/practice",
                                      "state/teaching",  "state/plans",   "state/lecture"};
    for (const std::string& name : names)
        app::write_user_file(folder.path() / (name + ".json"), name);
    Interface ui(window_of_user(folder));
    ui.program().idle(60); // the first notice waits for the user
    std::set<std::string> contents;
    for (std::size_t i = 0; i < names.size(); ++i) {
        contents.insert(read_text_file(ui.overlays().notice.value().values.at(0).second));
        ui.apply(app::DismissNotice{});
    }
    EXPECT_EQ(contents, names);
}

TEST(UserFiles, two_windows_keep_each_others_settings) {
    const TempFolder folder;
    auto setup = window_of_user(folder);
    app::apply_first_run_layout(setup.settings);
    Interface first(setup);
    Interface second(setup);
    first.apply(app::TextLarger{});
    first.apply(app::KeepTab{app::Tab::Node});
    second.apply(app::ToggleTimeline{});
    second.apply(app::KeepTab{app::Tab::Safety});
    first.apply(app::SwitchTheme{});
    app::Settings both = first.program().settings();
    both.timeline = true;
    both.tabs.insert(app::Tab::Safety);
    EXPECT_EQ(app::read_settings(read_text_file(folder.path() / "config" / "settings.json"), {}, languages()), both);
    EXPECT_EQ(second.program().settings().text_percent, 100) << "an open window keeps its size";
}

TEST(UserFiles, two_tabs_that_create_a_file_at_once_keep_both_changes) {
    Interface first;
    Interface second;
    first.apply(app::TextLarger{});
    second.apply(app::TogglePointerHalo{});
    for (Interface* ui : {&first, &second})
        ui->apply(app::SaveScenario{(ui->folder() / "run.json").string()});
    const auto merged = [&](const char* name) {
        const auto own = second.folder() / "config" / name;
        return second.program().storage().find(own)->merge_texts("", read_text_file(own),
                                                                 read_text_file(first.folder() / "config" / name));
    };
    EXPECT_EQ(app::read_settings(merged("settings.json"), {}, languages()),
              (app::Settings{.text_percent = 110, .pointer_halo = true}));
    EXPECT_EQ(nlohmann::json::parse(merged("recent.json")).at("files").size(), 2U);
}

TEST(UserFiles, settings_that_cannot_be_written_do_not_count_as_lost_work) {
    const TempFolder folder;
    app::write_user_file(folder.path() / "config", "a file is in the way of the folder");
    Interface ui(window_of_user(folder));
    ui.apply(app::TextLarger{});
    EXPECT_EQ(ui.overlays().notice.value().key, "error.settings");
    EXPECT_FALSE(ui.program().storage().is_failing());
}

// Types 20 characters in about four seconds of the program's time, into the field that has the focus.
void expect_few_writes_while_typing(Interface& ui, const char* name) {
    const auto file = ui.folder() / "state" / name;
    const std::string typed = "abcdefghijklmnopqrst";
    int writes = 0;
    for (const char character : typed) {
        const auto before = app::os::status_of(file.string());
        ui.type(std::string(1, character));
        ui.program().idle(0.17);
        if (app::os::status_of(file.string()) != before) ++writes;
    }
    EXPECT_GE(writes, 1) << "typing without a pause is stored too";
    EXPECT_LE(writes, 2);
    ui.type("u");
    ui.program().idle(2);
    EXPECT_THAT(read_text_file(file), testing::HasSubstr(typed + "u"));
    ui.type("v");
    ui.program().close();
    EXPECT_THAT(read_text_file(file), testing::HasSubstr(typed + "uv"));
}

TEST(UserFiles, typing_in_an_assignment_takes_few_writes) {
    Interface ui;
    ui.choose({"place_teach", "teacher.assignment"});
    expect_few_writes_while_typing(ui, "teaching.json");
}

TEST(UserFiles, typing_in_a_plan_takes_few_writes) {
    Interface ui;
    ui.choose({"place_teach", "teach.new_plan"});
    expect_few_writes_while_typing(ui, "plans.json");
}

TEST(UserFiles, typing_the_name_of_a_bookmark_takes_few_writes) {
    Interface ui;
    ui.pause_at(600 * sim::kMillisecond);
    ui.apply(app::ShowDialog{app::PlayDialog::SaveLesson});
    ui.click("step_text0");
    expect_few_writes_while_typing(ui, "last.json");
}

TEST(UserFiles, the_draft_of_a_challenge_is_listed_until_it_is_discarded) {
    const TempFolder folder;
    std::optional<Interface> ui(window_of_user(folder));
    const auto maker = [&]() -> const app::ChallengeMaker& { return screen_as<app::NewChallengeScreen>(*ui).maker(); };
    ui->pause_at(600 * sim::kMillisecond);
    ui->apply(app::ApplyInputs{sim::Kill{1}});
    ui->choose({"place_teach", "teacher.challenge", "goal", "goal1", "teacher.allow_write"});
    fill_field(*ui, "title", "Mine");
    const app::ChallengeDraft draft = maker().draft();
    ui->program().close();
    for (int launch = 0; launch < 2; ++launch) {
        ui.emplace(window_of_user(folder));
        ui->click("place_teach");
        EXPECT_FALSE(ui->exists("continue_draft1"));
        ui->click("continue_draft0");
        EXPECT_EQ(maker().draft(), draft);
        EXPECT_EQ(maker().world().now, 600 * sim::kMillisecond);
        EXPECT_FALSE(maker().world().servers[1].up);
    }
    ui->click("teacher.discard");
    ui.emplace(window_of_user(folder));
    ui->click("place_teach");
    EXPECT_FALSE(ui->exists("continue_draft0"));
}

TEST(UserFiles, a_moment_that_is_too_late_for_a_challenge_begins_no_draft) {
    for (const bool is_late : {false, true}) {
        Interface ui;
        ui.pause_at(lesson::kMaxStepDuration + (is_late ? 1 : 0));
        ui.choose({"place_teach", "teacher.challenge"});
        const auto status = screen_as<app::NewChallengeScreen>(ui).maker().status();
        EXPECT_EQ(status == app::ChallengeMaker::Status::Unsuitable, is_late);
        EXPECT_NE(ui.exists("title"), is_late);
    }
}

// Returns the run of the lesson, which changes once more after the dialog has closed.
file::Scenario leave_draft_of_lesson(const TempFolder& folder) {
    Interface ui(window_of_user(folder));
    ui.pause_at(600 * sim::kMillisecond);
    ui.apply(app::ShowDialog{app::PlayDialog::SaveLesson});
    fill_field(ui, "step_text0", "A leader is elected.");
    fill_field(ui, "title", "Week 2");
    ui.click("back_to_run");
    ui.apply(app::ApplyInputs{sim::Kill{1}});
    return ui.session().scenario();
}

TEST(UserFiles, the_draft_of_a_lesson_outlives_its_recording_until_it_is_saved) {
    const TempFolder folder;
    const file::Scenario run = leave_draft_of_lesson(folder);
    std::filesystem::remove(folder.path() / "state" / "last.json");
    Interface ui(window_of_user(folder));
    ui.choose({"place_teach", "continue_draft0"});
    EXPECT_EQ(inputs_of(ui.session()), run.inputs);
    EXPECT_EQ(ui.session().bookmarks(), run.bookmarks);
    save_as(ui, "accept", folder.path() / "lesson.json");
    EXPECT_THAT(ui.program().window_title(), testing::HasSubstr("Week 2"));
    EXPECT_TRUE(app::TeachingFile(folder.path() / "state" / "teaching.json").lessons.empty());
}

TEST(UserFiles, the_recording_of_a_lesson_continues_its_draft) {
    const TempFolder folder;
    leave_draft_of_lesson(folder);
    Interface ui({.offers_last_run = true, .folder = folder.path(), .page = "place=teach"});
    ui.choose({"teach.lesson", "discard_draft", "place_teach"});
    EXPECT_FALSE(ui.exists("continue_draft0"));
}

TEST(UserFiles, a_lesson_that_was_opened_by_a_relative_path_is_listed_in_any_folder) {
    const TempFolder folder;
    const std::filesystem::path file = folder.path() / "mine.json";
    std::filesystem::copy_file(assets() / "lessons" / "vote-refused.json", file);
    Interface({.folder = folder.path()}).apply(app::OpenFile{std::filesystem::relative(file).string()});
    const app::LessonLibrary lessons(assets(), folder.path() / "state" / "lessons.json");
    EXPECT_THAT(lessons.names(), testing::Contains(file.string()));
}

} // namespace
} // namespace app_tests::practice_helpers
