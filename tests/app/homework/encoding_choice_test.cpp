// A table that is not in Unicode waits for the teacher to name its encoding.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

class EncodingChoice : public testing::Test {
  protected:
    static constexpr std::string_view kInEucKr = "\xB1\xE8\xB9\xCE\xC1\xD8"; // 김민준

    void SetUp() override { ui.apply(app::OpenFile{teacher_copy()}); }

    void add_form(std::string_view name, const std::string& student = "김민준") {
        const std::string line = app::write_hand_in(perfect_hand_in(assignment_in(teacher_copy()), student));
        open_as_file(ui, "form.csv", "Name,Answers\n" + std::string(name) + ',' + line + '\n');
    }

    void choose(const std::string& encoding) {
        ui.click("encoding");
        ui.click(encoding);
    }

    const app::Marking& marking() {
        wait_until_idle(ui);
        return screen_as<app::MarksScreen>(ui).marking();
    }

    std::vector<std::string> names() {
        std::vector<std::string> all;
        for (const app::HandInRow& row : marking().rows())
            all.push_back(row.account.name);
        return all;
    }

    Interface ui;
};

TEST_F(EncodingChoice, gives_a_form_its_names_and_can_be_changed) {
    add_form(kInEucKr);
    EXPECT_THAT(names(), testing::ElementsAre(""));
    EXPECT_EQ(marking().rows().at(0).status, app::HandInStatus::Marked);
    EXPECT_THAT(ui.program().screen_reader_text(), testing::HasSubstr("form.csv is not in UTF-8"));
    std::filesystem::remove(ui.folder() / "form.csv"); // a browser cannot read a file again
    choose("gbk");
    EXPECT_THAT(names(), testing::ElementsAre("辫刮霖"));
    choose("euc-kr");
    EXPECT_THAT(names(), testing::ElementsAre("김민준"));
    EXPECT_EQ(marking().rows().at(0).status, app::HandInStatus::Marked);
}

TEST_F(EncodingChoice, lasts_if_the_same_file_is_added_again) {
    add_form(kInEucKr);
    wait_until_idle(ui);
    choose("euc-kr");
    add_form(kInEucKr);
    EXPECT_THAT(names(), testing::ElementsAre("김민준"));
}

TEST_F(EncodingChoice, ends_when_the_file_comes_again_as_utf8) {
    add_form(kInEucKr);
    ASSERT_EQ(marking().legacy_tables().size(), 1U);
    add_form("김민준");
    EXPECT_THAT(names(), testing::ElementsAre("김민준"));
    EXPECT_FALSE(ui.exists("encoding"));
}

TEST_F(EncodingChoice, keeps_another_form_of_the_same_name) {
    add_form(kInEucKr);
    wait_until_idle(ui);
    choose("euc-kr");
    add_form("Jos\xE9", "José");
    EXPECT_THAT(names(), testing::UnorderedElementsAre("김민준", ""));
    EXPECT_EQ(marking().legacy_tables().size(), 2U);
}

TEST_F(EncodingChoice, keeps_a_form_whose_only_hand_in_another_form_has_too) {
    add_form("Jos\xE9");
    const std::string line = app::write_hand_in(marking().rows().at(0).hand_in);
    open_as_file(ui, "other.csv", "Name,Answers\nAnn," + line + '\n');
    EXPECT_EQ(marking().rows().size(), 2U);
    open_as_file(ui, "form 2.csv", "Name,Answers\nZo\xEB," + line + '\n');
    EXPECT_EQ(marking().rows().size(), 3U);
}

TEST_F(EncodingChoice, ends_when_all_responses_come_again_under_another_name) {
    const std::string line = app::write_hand_in(perfect_hand_in(assignment_in(teacher_copy()), "Ann"));
    open_as_file(ui, "form.csv", "Name,Answers\nJos\xE9," + line + "\nAnn," + line + '\n');
    ASSERT_EQ(marking().legacy_tables().size(), 1U);
    open_as_file(ui, "saved.csv", "Name,Answers\nJosé," + line + "\nAnn," + line + '\n');
    EXPECT_THAT(names(), testing::UnorderedElementsAre("José", "Ann"));
}

TEST_F(EncodingChoice, of_a_form_holds_back_the_gradebook) {
    add_form(kInEucKr);
    wait_until_idle(ui);
    open_as_file(ui, "book.csv", "Student,ID,Section\n김민준,501,A\n");
    EXPECT_FALSE(marking().can_fill_gradebook());
    choose("euc-kr");
    EXPECT_TRUE(marking().can_fill_gradebook());
}

TEST_F(EncodingChoice, is_not_offered_for_an_invalid_workbook_which_a_csv_file_replaces) {
    const std::string line = app::write_hand_in(perfect_hand_in(assignment_in(teacher_copy()), "김민준"));
    const auto row = [](std::string_view name, std::string_view answers) {
        return fmt::format("<row><c t='str'><v>{}</v></c><c t='str'><v>{}</v></c></row>", name, answers);
    };
    app::ZipWriter workbook;
    workbook.add("xl/workbook.xml", "<workbook/>");
    workbook.add("xl/worksheets/sheet1.xml", row("Name", "Answers") + row(kInEucKr, line));
    open_as_file(ui, "form.xlsx", workbook.finish());
    wait_until_idle(ui);
    open_as_file(ui, "book.csv", "Student,ID,Section\n김민준,501,A\n");
    EXPECT_EQ(marking().rows().at(0).status, app::HandInStatus::Marked);
    EXPECT_FALSE(marking().can_fill_gradebook());
    EXPECT_THAT(ui.program().screen_reader_text(), testing::HasSubstr("form.xlsx (sheet1.xml) is unsupported"));
    EXPECT_FALSE(ui.exists("encoding"));
    add_form("김민준");
    EXPECT_THAT(names(), testing::ElementsAre("김민준"));
    EXPECT_TRUE(marking().can_fill_gradebook());
}

TEST_F(EncodingChoice, comes_before_a_gradebook_is_filled) {
    add_form("김민준");
    open_as_file(ui, "book.csv", "Student,ID,Section\n" + std::string(kInEucKr) + ",501,A\n");
    EXPECT_FALSE(marking().can_fill_gradebook());
    choose("euc-kr");
    ASSERT_TRUE(marking().can_fill_gradebook());
    EXPECT_THAT(marking().filled_gradebook("en").finish(), testing::ContainsRegex("김민준,501,A,[1-9]"));
}

TEST(EncodingPreviews, show_names_rather_than_headers_ids_or_statuses) {
    EXPECT_EQ(app::preview_encodings("\xC4;B;C\n\xE9 1;sp\xE4t;Jos\xE9\n\xE9 2;sp\xE4t;Zo\xEB\n\xE9 3;sp\xE4t;Ann\n")
                  .finish()
                  .at(0)
                  .names,
              "José, Zoë");
    EXPECT_EQ(app::preview_encodings("Pr\xE9nom,B\nAnn,1\n").finish().at(0).names, "Prénom");
}

TEST(EncodingPreviews, leave_out_an_encoding_in_which_another_cell_is_invalid) {
    const auto has_gbk = [](std::string_view csv) {
        return std::ranges::any_of(app::preview_encodings(csv).finish(),
                                   [](const app::EncodingPreview& preview) { return preview.encoding->name == "gbk"; });
    };
    EXPECT_TRUE(has_gbk("Name,Remark\n\xCD\xF5\xCE\xB0,\n"));
    EXPECT_FALSE(has_gbk("Name,Remark\n\xCD\xF5\xCE\xB0,1 caf\xE9\n"));
}

} // namespace
} // namespace app_tests::practice_helpers
