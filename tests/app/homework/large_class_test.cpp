// A large download is read and compared over many frames, and the teacher can act in between.
#include <gmock/gmock.h>

#include "app/homework/feedback.h"
#include "app/homework/homework_files.h"
#include "app/homework/marks_files.h"
#include "app/homework/ui/background_jobs.h"
#include "app/homework/worksheet.h"
#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

class LargeClass : public testing::Test {
  protected:
    // The hand-ins have no answers, so they are quickly marked.
    std::string hand_in_of(int student) const {
        return app::write_hand_in({fmt::format("Student {}", student), assignment.fingerprint, {}});
    }

    std::string form_of(int size) const {
        std::string csv = "Name,Email,Answers\n";
        for (int student = 1; student <= size; ++student)
            csv += fmt::format("Student {0},s{0}@example.org,{1}\n", student, hand_in_of(student));
        return csv;
    }

    std::string written(const std::string& name, const std::string& bytes) const {
        const std::string path = (folder.path() / name).string();
        app::write_whole_file(path, bytes);
        return path;
    }

    static void wait_for_jobs(Interface& ui) {
        ASSERT_TRUE(ui.program().is_working());
        while (ui.program().is_working())
            ui.run_frames(1);
        ui.run_frames();
    }

    // It is not done before `is_ready` is set.
    static app::Resumable<app::ExportedText> slow_file(const bool& is_ready) {
        while (!is_ready) {
            co_await app::kStepEffort;
        }
        app::ExportedText file{"file.html", "worksheets"};
        co_return file;
    }

    static std::string table_of(app::Marking& marking) {
        while (marking.is_busy())
            marking.step();
        return app::marks_csv(marking, languages().get("en").catalog, /*has_decimal_comma=*/false).finish();
    }

    const app::Assignment assignment = assignment_in(teacher_copy());
    const TempFolder folder;
};

TEST_F(LargeClass, one_form_is_read_and_compared_in_many_steps) {
    constexpr int kSize = 3000;
    app::Marking marking;
    marking.set_assignment(assignment);
    marking.add(app::read_download({written("form.csv", form_of(kSize))}));
    int reading_steps = 0;
    int comparing_steps = 0;
    for (; marking.received().empty(); ++reading_steps)
        marking.step();
    while (marking.marked_count() < kSize)
        marking.step();
    for (; marking.is_busy(); ++comparing_steps) {
        EXPECT_THAT(marking.rows(), testing::IsEmpty());
        marking.step();
    }
    EXPECT_EQ(marking.rows().size(), kSize);
    // Each passes over the rows at least five times, and a step takes up to 100 of them.
    EXPECT_GT(reading_steps, 5 * kSize / 100);
    EXPECT_GT(comparing_steps, 5 * kSize / 100);
}

TEST_F(LargeClass, clearing_and_undoing_at_any_step_changes_no_mark) {
    const std::vector paths{written("first.csv", form_of(70)), written("second.txt", hand_in_of(71))};
    const auto start = [&](app::Marking& marking) {
        marking.set_assignment(assignment);
        for (const std::string& path : {paths[0], paths[1], paths[0]})
            marking.add(app::read_download({path}));
    };
    app::Marking undisturbed;
    start(undisturbed);
    const std::string expected = table_of(undisturbed);
    ASSERT_EQ(undisturbed.rows().size(), 71U);

    for (int steps = 0;; ++steps) {
        app::Marking marking;
        start(marking);
        // Of the steps that mark rows, only those of the first two are counted.
        for (int done = 0; done < steps && marking.is_busy(); marking.step()) {
            if (marking.marked_count() < 2 || marking.marked_count() == marking.received().size()) ++done;
        }
        if (!marking.is_busy()) break;
        marking.clear();
        marking.undo_clear();
        ASSERT_EQ(table_of(marking), expected) << steps;
    }
}

TEST_F(LargeClass, an_encoding_that_is_chosen_late_does_not_bring_back_a_replaced_table) {
    app::Marking marking;
    marking.set_assignment(assignment);
    marking.add(app::read_download({written("form.csv", "Name,Answers\nJos\xE9," + hand_in_of(1))}).finish());
    marking.add(app::read_download({written("form 2.csv", "Name,Answers\nJosé," + hand_in_of(1))}));
    marking.choose_encoding(marking.legacy_tables().front()->key, app::kLegacyEncodings.front());
    table_of(marking);
    ASSERT_EQ(marking.rows().size(), 1U);
    EXPECT_EQ(marking.rows().front().file, "form 2.csv");
}

TEST_F(LargeClass, a_stray_hand_in_does_not_decide_which_assignment_they_are_for) {
    const std::string text = "raftarium-answers:1:damaged. raftarium-answers:1:too. " +
                             app::write_hand_in({"Ann", "last week", {}}) + hand_in_of(1) + hand_in_of(2);
    for (const auto& action :
         {app::hand_ins_in_text(text), app::hand_ins_in_files(std::array{written("a.txt", text)})}) {
        EXPECT_THAT(action.value().get_if<app::OpenHandIns>()->fingerprints,
                    testing::AllOf(testing::Contains(assignment.fingerprint), testing::Each(assignment.fingerprint)));
    }
}

TEST_F(LargeClass, files_open_in_the_order_in_which_they_came) {
    Interface ui;
    ui.program().apply(app::OpenFile{written("form.csv", form_of(400))});
    ui.program().apply(app::OpenFile{teacher_copy()});
    wait_for_jobs(ui);
    EXPECT_THAT(totals_of(ui), testing::SizeIs(400));
}

TEST_F(LargeClass, closing_the_notice_cancels_the_opening) {
    Interface ui;
    ui.program().apply(app::OpenFile{written("form.csv", form_of(400))});
    EXPECT_EQ(ui.overlays().notice.value().key, "marks.reading");
    ui.program().apply(app::DismissNotice{}); // as a command does, which is no wish to cancel
    EXPECT_TRUE(ui.program().is_working());
    ui.program().apply(app::OpenFile{teacher_copy()});
    ui.program().apply(app::DismissNotice{.is_by_user = true});
    EXPECT_FALSE(ui.program().is_working());
    EXPECT_EQ(&ui.program().screen(), &ui.run());
}

TEST_F(LargeClass, waiting_input_skips_no_painting_while_a_file_is_read) {
    Interface ui;
    ui.queue(ImGuiKey_F12);
    EXPECT_TRUE(ui.program().may_skip_painting());
    ui.program().apply(app::OpenFile{written("form.csv", form_of(400))});
    EXPECT_FALSE(ui.program().may_skip_painting());
}

TEST_F(LargeClass, a_form_is_opened_in_the_background_and_finds_its_assignment) {
    Interface ui;
    ui.apply(app::OpenFile{teacher_copy()});
    ui.apply(app::OpenFile{stored_file("practice/assignment.json")});
    ui.program().apply(app::OpenDropped{{written("form.csv", form_of(400))}});
    wait_for_jobs(ui);
    EXPECT_FALSE(ui.overlays().notice);
    EXPECT_THAT(totals_of(ui), testing::AllOf(testing::SizeIs(400), testing::Each(0)));
}

TEST_F(LargeClass, a_hand_in_at_the_end_of_a_long_document_lets_its_student_continue) {
    app::ZipWriter document;
    document.add("word/document.xml", "<w:t>" + std::string(600'000, ' ') + hand_in_of(7) + "</w:t>");
    Interface ui;
    ui.program().apply(app::OpenFile{written("essay.docx", document.finish())});
    wait_for_jobs(ui);
    const auto& screen = screen_as<app::MarksScreen>(ui);
    ASSERT_EQ(screen.marking().received().size(), 1U);
    open_as_file(ui, "students.json", app::student_copy(assignment));
    EXPECT_NE(dynamic_cast<const app::AssignmentScreen*>(&ui.program().screen()), nullptr);
    EXPECT_FALSE(ui.overlays().notice && ui.overlays().notice->is_error);
}

TEST_F(LargeClass, a_long_file_without_hand_ins_still_opens_as_a_run) {
    Interface ui;
    const std::string path = written("run.json", R"({"raftarium": 1,)" + std::string(600'000, '\n') + R"("nodes": 3})");
    ui.program().apply(app::OpenFile{path});
    wait_for_jobs(ui);
    EXPECT_EQ(ui.world().node_count(), 3);
}

TEST_F(LargeClass, a_slow_file_is_offered_when_it_is_written_unless_the_teacher_has_stopped_waiting) {
    for (const std::string_view reaction : {"", "stop", "escape", "open"}) {
        bool is_ready = false;
        Interface ui;
        ui.apply(app::OpenFile{teacher_copy()});
        ui.apply(app::offer_when_written(slow_file(is_ready)));
        ui.run_frames();
        ASSERT_TRUE(ui.exists("stop_writing"));
        if (reaction == "stop") ui.click("stop_writing");
        if (reaction == "escape") ui.key(ImGuiKey_Escape);
        if (reaction == "open") ui.apply(app::OpenDropped{{stored_file("practice/assignment.json")}});
        is_ready = true;
        ui.run_frames();
        EXPECT_FALSE(ui.program().is_working()) << reaction;
        ASSERT_EQ(ui.overlays().dialog, reaction.empty() ? app::Dialog::SaveText : app::Dialog::None) << reaction;
        if (!reaction.empty()) continue;
        ui.apply(app::SaveTextFile{(folder.path() / "file.html").string()});
        EXPECT_EQ(read_text_file(folder.path() / "file.html"), "worksheets");
    }
}

TEST_F(LargeClass, worksheets_and_feedback_are_written_in_steps_from_what_was_there_at_the_start) {
    const app::Language& english = languages().get("en");
    auto marking = std::make_unique<app::Marking>();
    marking->set_assignment(assignment);
    marking->add(app::read_download({written("a.txt", hand_in_of(1))}));
    table_of(*marking);
    const std::string page = app::feedback_page(*marking, 0, english).finish().text;
    const std::string key = app::write_worksheets(assignment, 3, /*is_answer_key=*/true, english).finish().text;
    app::Resumable<app::ExportedText> writing_page = app::feedback_page(*marking, 0, english);
    app::Resumable<app::ExportedText> writing_key =
        app::write_worksheets(*marking->assignment(), 3, /*is_answer_key=*/true, english);
    marking.reset();
    for (std::size_t task = 0; task < assignment.exercises.size(); ++task) {
        EXPECT_FALSE(writing_page.step());
        EXPECT_FALSE(writing_key.step());
    }
    EXPECT_EQ(std::move(writing_page).finish().text, page);
    EXPECT_EQ(std::move(writing_key).finish().text, key);
}

} // namespace
} // namespace app_tests::practice_helpers
