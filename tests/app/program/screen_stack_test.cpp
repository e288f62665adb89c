// Two screens of the same kind can be on the stack, and neither loses anything to the other.
#include <gmock/gmock.h>

#include <algorithm>

#include "tests/app/practice/practice_helpers.h"
#include "tests/sweep.h"

namespace app_tests::practice_helpers {
namespace {

// The folders "assignment-id" and "practice" each hold an assignment and the hand-ins of one class.
std::string homework_file(const std::string& folder, const std::string& name) {
    return (assets().parent_path() / "tests" / "compatibility" / folder / name).string();
}

void begin_homework(Interface& ui, const std::string& folder, std::string_view student) {
    const auto loaded =
        app::read_assignment(read_text_file(homework_file(folder, "assignment.json")), shipped_challenges());
    ui.apply(app::OpenPastedText{app::student_copy(std::get<app::Assignment>(loaded))});
    fill_field(ui, "student", student);
    ui.press("Enter");
    if (ui.exists("sign_in.own")) ui.click("sign_in.own");
}

void mark_stored_class(Interface& ui, const std::string& folder) {
    ui.apply(app::ShowPlace{"teach"});
    ui.apply(app::OpenFile{homework_file(folder, "assignment.json")});
    ui.choose({"place_teach", "teacher.mark"});
    ui.apply(app::OpenDropped{{homework_file(folder, "hand-ins")}});
    wait_until_idle(ui);
}

std::string title_and_spoken_text(Interface& ui) {
    return ui.program().window_title() + ui.program().screen_reader_text();
}

std::string link_of_screen(Interface& ui) {
    return app::link_parameters(ui.program().link()) + ui.program().link().run;
}

// `work` opens a screen and changes it, differently for the first one and the second. `state` describes the top screen.
void expect_both_keep_their_state(const std::function<void(Interface&, bool is_first)>& work,
                                  const std::function<std::string(Interface&)>& state = title_and_spoken_text) {
    Interface ui({.settings = {.reduced_motion = true}});
    work(ui, /*is_first=*/true);
    const std::string first = state(ui);
    const int first_visit = ui.program().visit();
    work(ui, /*is_first=*/false);
    const std::string second = state(ui);
    ASSERT_NE(first, second);

    ui.choose({"place_learn", "back"});
    EXPECT_EQ(state(ui), second);
    while (ui.program().visit() > first_visit)
        ui.apply(app::GoBack{});
    ASSERT_EQ(ui.program().visit(), first_visit);
    EXPECT_EQ(state(ui), first);
}

TEST(TwoScreens, of_new_challenges) {
    const auto work = [](Interface& ui, bool is_first) {
        ui.choose({"place_teach", "teacher.challenge"});
        fill_field(ui, "title", is_first ? "First" : "Second");
    };
    expect_both_keep_their_state(
        work, [](Interface& ui) { return screen_as<app::NewChallengeScreen>(ui).maker().draft().title; });
}

TEST(TwoScreens, of_the_editor) {
    const auto work = [](Interface& ui, bool is_first) {
        ui.choose({"place_teach", "teacher.assignment", "add_safe"});
        fill_field(ui, "title", is_first ? "First" : "Second");
    };
    expect_both_keep_their_state(work, [](Interface& ui) { return screen_as<app::EditorScreen>(ui).editor().text(); });
}

// The second file arrives while the user is still typing into the first title.
TEST(TwoScreens, of_the_editor_with_a_dropped_file) {
    const auto work = [](Interface& ui, bool is_first) {
        if (is_first) {
            ui.choose({"place_teach", "teacher.assignment"});
        } else {
            ui.apply(app::OpenDropped{{homework_file("assignment-id", "assignment.json")}});
            EXPECT_TRUE(screen_as<app::EditorScreen>(ui).editor().is_saved());
        }
        ui.click("add_safe");
        fill_field(ui, "title", is_first ? "First" : "Second");
    };
    expect_both_keep_their_state(work, [](Interface& ui) { return screen_as<app::EditorScreen>(ui).editor().text(); });
}

TEST(TwoScreens, of_typed_logs) {
    const auto work = [](Interface& ui, bool is_first) {
        ui.choose({"place_practice", "exam.title", "exam.clear", "paste_text"});
        fill_field(ui, "logs_text", is_first ? "1 2 / 1" : "1 3 / 1 3");
    };
    expect_both_keep_their_state(work, [](Interface& ui) { return screen_as<app::SetupScreen>(ui).editor().text(); });
}

// The progress file has the moves, but not the hint that is shown. So the hint proves that the screen itself was kept.
TEST(TwoScreens, of_challenges) {
    expect_both_keep_their_state([](Interface& ui, bool is_first) {
        ui.apply(app::OpenLink{is_first ? "#challenge=split-the-vote" : "#challenge=elect-a-leader"});
        ui.choose({"timeout A", "practice.hint"});
    });
}

TEST(TwoScreens, of_questions) {
    expect_both_keep_their_state([](Interface& ui, bool is_first) {
        ui.apply(app::OpenLink{is_first ? "#challenge=whose-log-is-newer" : "#challenge=grant-a-vote"});
        ui.click("choice_yes");
    });
}

TEST(TwoScreens, of_exam_questions) {
    expect_both_keep_their_state([](Interface& ui, bool is_first) {
        ui.apply(app::OpenLink{is_first ? "#question=safe" : "#question=repair"});
        if (is_first) ui.click("choice_0");
    });
}

TEST(TwoScreens, of_the_exam) {
    expect_both_keep_their_state([](Interface& ui, bool is_first) {
        ui.apply(app::OpenLink{"#exam=practice"});
        if (is_first) ui.choose({"practice_exam.begin", "practice.next"});
        ui.click("practice.next");
    });
}

TEST(TwoScreens, of_assignments) {
    const auto work = [](Interface& ui, bool is_first) {
        begin_homework(ui, is_first ? "assignment-id" : "practice", "Student 1");
    };
    expect_both_keep_their_state(
        work, [](Interface& ui) { return screen_as<app::AssignmentScreen>(ui).work().hand_in_file("en").text; });
}

TEST(TwoScreens, of_marks) {
    expect_both_keep_their_state(
        [](Interface& ui, bool is_first) { mark_stored_class(ui, is_first ? "assignment-id" : "practice"); });
}

TEST(TwoScreens, of_reviews) {
    expect_both_keep_their_state([](Interface& ui, bool is_first) {
        mark_stored_class(ui, is_first ? "assignment-id" : "practice");
        ui.choose({"row0_student", "review2"});
    });
}

TEST(TwoScreens, of_experiments) {
    const auto work = [](Interface& ui, bool is_first) {
        ui.apply(app::OpenLink{is_first ? "#lab=failover&trials=5" : "#lab=failover&trials=5&nodes=3"});
        wait_until_idle(ui);
        ui.click("lab.typical");
    };
    expect_both_keep_their_state(work, link_of_screen);
}

TEST(TwoScreens, of_runs) {
    const auto work = [](Interface& ui, bool is_first) {
        ui.apply(app::OpenLink{"#scenario=story&at=500"});
        ui.apply(app::ApplyInputs{is_first ? sim::Kill{0} : sim::Kill{1}});
    };
    expect_both_keep_their_state(work, link_of_screen);
}

TEST(TwoScreens, of_one_challenge_have_the_same_moves) {
    Interface ui({.page = "challenge=elect-a-leader"});
    ui.choose({"timeout A", "place_practice", "challenge=elect-a-leader", "deliver 0", "back", "back"});
    EXPECT_THAT(challenge_of(ui).answer(), testing::IsSupersetOf({"timeout A", "deliver 0"}));
}

TEST(GoingBack, loses_no_typed_logs_no_unsaved_draft_and_no_hand_ins) {
    Interface ui;
    ui.choose({"place_practice", "exam.title"});
    ui.apply(app::OpenPastedText{"1 7"});
    ui.apply(app::OpenPastedText{"1 - 7"}); // not a valid log
    ui.choose({"back", "exam.title"});
    EXPECT_EQ(screen_as<app::SetupScreen>(ui).editor().text(), "1 - 7");
    EXPECT_EQ(practice::write_logs(screen_as<app::SetupScreen>(ui).editor().logs()), "1 7") << "the last valid text";

    ui.choose({"place_teach", "teacher.assignment", "add_safe", "back"});
    mark_stored_class(ui, "assignment-id");
    ui.choose({"back", "teacher.mark"});
    EXPECT_TRUE(ui.exists("row0_student"));
    ui.choose({"back", "continue_draft0"});
    EXPECT_THAT(screen_as<app::EditorScreen>(ui).editor().draft().tasks, testing::SizeIs(1));

    ui.choose({"back", "teacher.challenge"});
    fill_field(ui, "title", "Mine");
    ui.choose({"back", "teacher.challenge", "back", "continue_draft1"});
    EXPECT_EQ(screen_as<app::NewChallengeScreen>(ui).maker().draft().title, "Mine");
}

TEST(GoingBack, skips_the_task_of_a_student_who_has_signed_out) {
    Interface ui;
    begin_homework(ui, "assignment-id", "Student 1");
    ui.choose({"task_possible", "place_practice", "practice.open_assignment", "practice.sign_out", "back", "back"});
    EXPECT_TRUE(screen_as<app::AssignmentScreen>(ui).work().needs_student());
}

TEST(GoingBack, skips_the_review_of_a_hand_in_that_was_removed) {
    Interface ui;
    mark_stored_class(ui, "assignment-id");
    ui.choose({"row0_student", "place_teach", "teacher.mark", "marks.clear", "back", "back"});
    EXPECT_TRUE(is_on<app::MarksScreen>(ui));
}

TEST(GoingBack, finds_the_task_after_a_backup_was_opened_but_not_after_another_student) {
    Interface ui;
    begin_homework(ui, "assignment-id", "Student 1");
    ImGui::SetClipboardText(screen_as<app::AssignmentScreen>(ui).work().hand_in_file("en").text.c_str());
    ui.click("task_possible");
    ui.apply(app::Paste{});
    ui.click("back");
    EXPECT_TRUE(is_on<app::QuestionScreen>(ui));
    begin_homework(ui, "practice", "Student 2");
    ui.click("back");
    EXPECT_TRUE(screen_as<app::AssignmentScreen>(ui).work().needs_student());
}

TEST(DroppedFile, two_classes_find_their_assignments_in_any_order) {
    std::vector<std::string> files;
    for (const char* folder : {"assignment-id", "practice"}) {
        files.push_back(homework_file(folder, "assignment.json"));
        files.push_back(homework_file(folder, "hand-ins"));
    }
    int order = 0;
    do {
        if (order++ % tests::by_size(7, 1) != 0) continue;
        SCOPED_TRACE(testing::PrintToString(files));
        Interface ui;
        const auto drop_on_teach = [&](const std::string& file) {
            ui.apply(app::ShowPlace{"teach"});
            ui.apply(app::OpenDropped{{file}});
            wait_until_idle(ui);
        };
        std::ranges::for_each(files, drop_on_teach);
        for (const char* folder : {"assignment-id", "practice"}) {
            drop_on_teach(homework_file(folder, "assignment.json"));
            ui.choose({"place_teach", "teacher.mark"});
            wait_until_idle(ui);
            const app::Marking& marking = screen_as<app::MarksScreen>(ui).marking();
            EXPECT_FALSE(marking.rows().empty());
            for (const app::HandInRow& row : marking.rows()) {
                EXPECT_EQ(row.hand_in.fingerprint, marking.assignment()->fingerprint);
            }
        }
    } while (std::ranges::next_permutation(files).found);
}

TEST(DroppedFile, another_assignment_leaves_the_marks_of_a_class_alone) {
    Interface ui;
    mark_stored_class(ui, "assignment-id");
    const std::string marks = title_and_spoken_text(ui);
    ui.apply(app::OpenDropped{{homework_file("practice", "assignment.json")}});
    EXPECT_THAT(screen_as<app::MarksScreen>(ui).marking().received(), testing::IsEmpty());
    ui.click("back");
    EXPECT_EQ(title_and_spoken_text(ui), marks);
}

TEST(NewScreen, takes_the_first_click_after_a_dialog_has_opened_it) {
    Interface ui;
    ui.press("Ctrl K");
    ui.type("make an assignment");
    ui.press("Enter");
    ui.type("First");
    ui.click("add_safe");
    EXPECT_THAT(screen_as<app::EditorScreen>(ui).editor().draft().tasks, testing::SizeIs(1));
}

TEST(DroppedFile, goes_to_the_top_screen_first) {
    const app::OpenDropped scenario{{(assets() / "scenarios" / "story.json").string()}};
    Interface ui;
    ui.choose({"place_teach", "teacher.mark"});
    ui.apply(scenario);
    wait_until_idle(ui);
    EXPECT_THAT(screen_as<app::MarksScreen>(ui).marking().received(), testing::SizeIs(1));
    ui.click("back");
    ui.apply(scenario);
    EXPECT_EQ(ui.program().screen().address(), "scenario=story");
}

} // namespace
} // namespace app_tests::practice_helpers
