// No work is lost: not to a second window, a failing disk, a crash, or Start again.
#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Key;

// Interfaces with the same folder are windows of one user. Destroying one is like a crash: it gets no chance to save.
Setup window_in(const TempFolder& folder) {
    return {.scenario = quiet_scenario(), .folder = folder.path()};
}

void begin_sample_homework(Interface& ui) {
    ui.run_frames();
    open_as_file(ui, "students.json", app::student_copy(assignment_in(teacher_copy())));
    sign_in(ui, "Student 1");
}

void answer_task(Interface& ui, const std::string& id) {
    ui.run_frames();
    ui.choose({"task_" + id});
    ui.click("choice_" + quiz_of(ui).quiz().correct);
    ui.click("back");
}

TEST(StoredWork, two_windows_keep_each_others_answers) {
    const TempFolder folder;
    Interface first(window_in(folder));
    Interface second(window_in(folder));
    begin_sample_homework(first);
    answer_task(first, "safe");
    begin_sample_homework(second);
    answer_task(second, "possible");
    answer_task(first, "lead");
    const auto has_all = ElementsAre(Key("lead"), Key("possible"), Key("safe"));
    second.run_frames();
    EXPECT_THAT(open_answers(second), has_all) << "either window can hand in";
    Interface later(window_in(folder));
    begin_sample_homework(later);
    EXPECT_THAT(open_answers(later), has_all);
}

TEST(StoredWork, a_task_that_is_open_in_two_windows_continues_in_either) {
    const TempFolder folder;
    Interface first(window_in(folder));
    first.apply(app::OpenLink{"#challenge=elect-a-leader"});
    Interface second(window_in(folder));
    second.apply(app::OpenLink{"#challenge=elect-a-leader"});
    second.choose({"timeout A", "deliver 0"});
    first.run_frames();
    first.click("deliver 2");
    EXPECT_TRUE(challenge_of(first).is_finished());
}

TEST(StoredWork, opening_another_version_of_the_homework_loses_no_answer) {
    const TempFolder folder;
    Interface first(window_in(folder));
    begin_sample_homework(first);
    answer_task(first, "safe");
    first.choose({"task_safe"});
    std::string other = app::student_copy(assignment_in(teacher_copy()));
    other.replace(other.find("figure-8"), std::string_view("figure-8").size(), "with-conflicts");
    Interface second(window_in(folder));
    open_as_file(second, "other.json", other);
    sign_in(second, "Student 1");
    EXPECT_THAT(open_answers(second), testing::IsEmpty());
    first.run_frames();
    sign_in(first, "Student 1");
    EXPECT_THAT(open_answers(first), ElementsAre(Key("safe")));
}

TEST(StoredWork, simultaneous_changes_are_merged_by_task) {
    const TempFolder folder;
    const auto file = folder.path() / "practice.json";
    app::PracticeProgress first(file);
    app::PracticeProgress second(file);
    first.edit("work") = {.answers = {{"a", {"1"}}, {"both", {"1", "2"}}},
                          .finished = {{"a", 0}, {"both", 0}},
                          .ratings = {{"both", app::Rating::AtPar}},
                          .helped = {"a"},
                          .digests = {{"a", "1"}}};
    second.edit("work") = {.answers = {{"b", {"2"}}, {"both", {"3"}}},
                           .ratings = {{"both", app::Rating::Solved}},
                           .helped = {"b"},
                           .digests = {{"b", "2"}}};
    first.set_homework({"one"});
    second.set_homework({"two"});
    first.set_exam({.number = 7, .answers = {{"x", "1"}}});
    second.set_exam({.number = 9, .answers = {{"y", "1"}}});
    first.sync();
    second.sync();

    const app::PracticeProgress merged(file);
    const app::Work& work = merged.find("work");
    EXPECT_EQ(work.answers, (app::Answers{{"a", {"1"}}, {"b", {"2"}}, {"both", {"3"}}}));
    EXPECT_THAT(work.finished, ElementsAre(Key("a"))) << "the answer that has won is incomplete";
    EXPECT_EQ(work.ratings.at("both"), app::Rating::AtPar);
    EXPECT_THAT(work.helped, ElementsAre("a", "b"));
    EXPECT_TRUE(work.is_unfinished) << "neither window has handed in all answers";
    EXPECT_THAT(merged.homework(), ElementsAre("two", "one"));
    EXPECT_THAT(merged.exam().answers, ElementsAre(Key("y"))) << "two tries have different questions";
}

TEST(StoredWork, survives_a_file_that_is_damaged_while_the_window_is_open) {
    const std::string deep = R"({"work": )" + std::string(100'000, '[') + std::string(100'000, ']') + "}";
    const std::vector<std::string> texts{"", "[1]", R"({"work": 3, "exam": [], "homework": {}})",
                                         R"({"work": {"work": {"answers": 1, "ratings": []}}})", deep};
    for (const std::string& text : texts) {
        const TempFolder folder;
        app::PracticeProgress progress(folder.path() / "practice.json");
        app::write_user_file(progress.path(), text);
        progress.edit("work").answers["a"] = {"1"};
        progress.sync();
        EXPECT_THAT(app::PracticeProgress(progress.path()).find("work").answers, ElementsAre(Key("a")));
    }
}

TEST(StoredWork, two_windows_keep_each_others_progress_in_lessons) {
    const TempFolder folder;
    const auto file = folder.path() / "lessons.json";
    const lesson::CompiledLesson lesson = shipped_lesson("vote-refused");
    app::LessonLibrary first(assets(), file);
    app::LessonLibrary second(assets(), file);
    first.save_progress("one", lesson, 2);
    second.save_progress("one", lesson, 0);
    first.save_progress("two", lesson, 1);
    first.save_item("a", true);
    second.save_item("b", true);
    first.save_item("a", true); // each frame does this

    const app::LessonLibrary merged(assets(), file);
    EXPECT_EQ(merged.progress().seen("one", lesson.chapter_of(0).id), 3U);
    EXPECT_EQ(merged.resume_step("two", lesson), 1U);
    EXPECT_THAT(merged.progress().done_items, ElementsAre("a", "b"));
    EXPECT_EQ(merged.progress().last_item, "b");
}

TEST(StoredWork, two_windows_keep_one_copy_of_each_run) {
    const TempFolder folder;
    Interface first(window_in(folder));
    Interface second(window_in(folder));
    for (raft::NodeId node = 0; node < 3; ++node) {
        first.apply(app::ApplyInputs{sim::Kill{node}});
        second.apply(app::ApplyInputs{sim::Pause{node}});
    }
    std::vector<std::vector<sim::TimedInput>> stored;
    for (const app::EarlierRun& run : app::earlier_runs(folder.path() / "state" / "last.json", true))
        stored.push_back(app::AutosaveFile(run.path).load_last().value().inputs);
    EXPECT_THAT(stored, ElementsAre(inputs_of(second.session()), inputs_of(first.session())));
}

TEST(StoredWork, the_screen_warns_and_offers_a_file_for_as_long_as_answers_cannot_be_stored) {
    const TempFolder folder;
    app::write_user_file(folder.path() / "state", "a file is in the way of the folder");
    Interface ui(window_in(folder));
    begin_sample_homework(ui);
    answer_task(ui, "safe");
    ui.program().idle(600);
    ui.choose({"task_lead"});
    save_as(ui, "storage.save", folder.path() / "answers.txt");
    Interface elsewhere;
    begin_sample_homework(elsewhere);
    elsewhere.apply(app::OpenFile{(folder.path() / "answers.txt").string()});
    EXPECT_THAT(open_answers(elsewhere), ElementsAre(Key("safe")));

    ui.run_frames();
    EXPECT_TRUE(ui.exists("storage.save"));
    std::filesystem::remove(folder.path() / "state");
    ui.program().idle(600);
    ui.run_frames();
    EXPECT_FALSE(ui.exists("storage.save"));
    Interface later(window_in(folder));
    begin_sample_homework(later);
    EXPECT_THAT(open_answers(later), ElementsAre(Key("safe")));
}

const app::AssignmentEditor& shown_editor(Interface& ui) {
    return screen_as<app::EditorScreen>(ui).editor();
}

TEST(StoredWork, a_draft_survives_a_crash_until_it_is_discarded) {
    const TempFolder folder;
    std::optional<Interface> ui(window_in(folder));
    ui->choose({"place_teach", "teacher.assignment"});
    ui->type("Week 1");
    ui->program().idle(2);
    ui.emplace(window_in(folder));
    ui->choose({"place_teach", "continue_draft0", "add_safe", "choose_elect-a-leader", "more_elect-a-leader"});
    const auto before = nlohmann::json::parse(shown_editor(*ui).text());
    ui.emplace(window_in(folder));
    ui->choose({"place_teach", "continue_draft0"});
    EXPECT_EQ(nlohmann::json::parse(shown_editor(*ui).text()), before);
    EXPECT_EQ(shown_editor(*ui).draft().title.in("en"), "Week 1");
    EXPECT_EQ(shown_editor(*ui).draft().tasks.size(), 2U);
    EXPECT_FALSE(shown_editor(*ui).was_ever_saved());
    ui->click("teacher.discard");
    ui.emplace(window_in(folder));
    ui->click("place_teach");
    EXPECT_FALSE(ui->exists("continue_draft0"));
}

TEST(StoredWork, unsaved_changes_survive_opening_and_saving_the_file_again) {
    const TempFolder folder;
    std::optional<Interface> ui(window_in(folder));
    const auto open_file = [&] { open_as_file(*ui, "week.json", read_text_file(teacher_copy())); };
    open_file();
    ui->click("remove_own");
    for (int launch = 0; launch < 2; ++launch) {
        open_file();
        ui->press("Ctrl S");
        ui.emplace(window_in(folder));
        open_file();
    }
    ui->click("menu.undo");
    EXPECT_FALSE(ui->exists("remove_own"));
    ui->click("teacher.discard");
    EXPECT_TRUE(ui->exists("remove_own"));
    EXPECT_TRUE(shown_editor(*ui).is_saved());
    ui->click("place_teach");
    EXPECT_FALSE(ui->exists("continue_draft0"));
}

TEST(StoredWork, a_choice_among_resubmissions_survives_a_crash) {
    const TempFolder folder;
    const app::Assignment assignment = assignment_in(teacher_copy());
    const std::string empty = app::write_hand_in({"Student 1", assignment.fingerprint, {}});
    const std::string perfect = app::write_hand_in(perfect_hand_in(assignment, "Student 1"));
    std::optional<Interface> ui;
    const auto totals_after_launch = [&](const std::string& name, const std::string& hand_ins) {
        ui.emplace(window_in(folder));
        ui->apply(app::OpenFile{teacher_copy()});
        open_as_file(*ui, name, hand_ins);
        return totals_of(*ui);
    };
    totals_after_launch("first.txt", empty + perfect);
    ui->choose({"row0_student", "review.choose"});
    EXPECT_THAT(totals_after_launch("again.txt", empty + perfect), ElementsAre(0, std::nullopt));
    EXPECT_THAT(totals_after_launch("alone.txt", perfect), ElementsAre(app::max_points(assignment)));
}

TEST(StoredWork, ctrl_s_saves_the_assignment_and_asks_only_if_it_has_no_file_of_its_own) {
    Interface ui;
    const std::filesystem::path path = ui.folder() / "week.json";
    open_as_file(ui, "week.json", read_text_file(teacher_copy()));
    ui.click("title");
    ui.type("changed");
    ui.press("Ctrl S");
    EXPECT_THAT(read_text_file(path), HasSubstr("changed"));

    ui.click("teacher.copy");
    ui.press("Ctrl S");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::SaveText) << "the old file still has to mark its hand-ins";
    ui.apply(app::SaveTextFile{path.string()});
    app::write_whole_file(path.string(), "written by another program");
    ui.press("Ctrl S");
    EXPECT_EQ(ui.overlays().dialog, app::Dialog::SaveText);
}

TEST(StoredWork, start_again_can_be_undone_in_a_challenge_even_after_a_crash) {
    Interface ui;
    begin_sample_homework(ui);
    ui.choose({"task_own", "node B", "timeout B", "deliver 0", "deliver 2"});
    ASSERT_TRUE(challenge_of(ui).is_finished());
    ui.choose({"practice.restart", "node B", "timeout B"});
    Interface later({.folder = ui.folder()});
    begin_sample_homework(later);
    later.choose({"task_own", "menu.undo", "menu.undo", "back"});
    EXPECT_TRUE(screen_as<app::AssignmentScreen>(later).work().stored().finished.contains("own"));
}

TEST(StoredWork, start_again_can_be_undone_in_a_series_of_questions) {
    nlohmann::json exercises = nlohmann::json::parse(read_text_file(teacher_copy()));
    exercises.erase("homework");
    Interface ui;
    open_as_file(ui, "exercises.json", exercises.dump());
    ui.choose({"task_safe"});
    ui.choose({"choice_" + quiz_of(ui).quiz().correct, "practice.restart"});
    ASSERT_FALSE(quiz_of(ui).is_finished());
    ui.click("menu.undo");
    EXPECT_TRUE(quiz_of(ui).is_finished()) << "the earlier question is back, with its answer";
}

TEST(StoredWork, a_solution_comes_back_however_often_homework_was_started_again) {
    constexpr int kRestarts = 6;
    Interface ui;
    begin_sample_homework(ui);
    ui.choose({"task_own", "node B", "timeout B", "deliver 0", "deliver 2"});
    for (int i = 0; i < kRestarts; ++i) {
        ui.apply(app::RestartTask{});
        ui.apply(app::GiveAnswer{{}, "timeout B"});
    }
    for (int i = 0; i < 2 * kRestarts; ++i)
        ui.apply(app::Undo{});
    EXPECT_TRUE(challenge_of(ui).is_finished());
}

TEST(StoredWork, clearing_the_marks_can_be_undone_after_more_hand_ins_were_added) {
    const app::Assignment assignment = assignment_in(teacher_copy());
    Interface ui;
    ui.apply(app::OpenFile{teacher_copy()});
    open_as_file(ui, "a.txt", app::write_hand_in(perfect_hand_in(assignment, "Ann")));
    ui.click("marks.clear");
    open_as_file(ui, "b.txt", app::write_hand_in({"Bob", assignment.fingerprint, {}}));
    ASSERT_THAT(totals_of(ui), ElementsAre(0));
    ui.click("marks.undo_clear");
    EXPECT_THAT(totals_of(ui), ElementsAre(app::max_points(assignment), 0));
}

TEST(StoredWork, discarding_a_challenge_can_be_undone) {
    Interface ui;
    ui.choose({"place_teach", "teacher.challenge"});
    fill_field(ui, "title", "Mine");
    ui.choose({"teacher.discard", "menu.undo"});
    Interface later({.folder = ui.folder()});
    later.choose({"place_teach", "continue_draft0"});
    EXPECT_EQ(screen_as<app::NewChallengeScreen>(later).maker().draft().title, "Mine");
}

TEST(StoredWork, discarding_the_draft_of_a_lesson_can_be_undone) {
    Interface ui;
    ui.apply(app::ShowDialog{app::PlayDialog::SaveLesson});
    fill_field(ui, "title", "Mine");
    ui.choose({"discard_draft", "place_teach"});
    ASSERT_FALSE(ui.exists("continue_draft0"));
    ui.click("continue_discarded");
    const app::TeachingFile stored(ui.folder() / "state" / "teaching.json");
    ASSERT_EQ(stored.lessons.size(), 1U);
    EXPECT_EQ(stored.lessons.begin()->second.title, "Mine");
}

TEST(StoredWork, all_homework_that_was_opened_is_offered_and_hiding_it_can_be_undone) {
    constexpr int kCount = 5;
    Interface ui;
    auto copy = nlohmann::json::parse(app::student_copy(assignment_in(teacher_copy())));
    for (int week = 1; week <= kCount; ++week) {
        copy["id"] = "week-" + std::to_string(week);
        ui.apply(app::OpenPastedText{copy.dump()});
    }
    Interface later({.folder = ui.folder(), .page = "place=learn"});
    for (int hidden = 1; hidden < kCount; ++hidden)
        later.choose({"dismiss_homework0", "place_practice", "place_learn"});
    later.choose({"dismiss_homework0", "continue_dismissed", "continue_homework0"});
    EXPECT_EQ(screen_as<app::AssignmentScreen>(later).work().assignment().fingerprint, "week-1");
}

} // namespace
} // namespace app_tests::practice_helpers
