// On a shared device, nothing but its PIN opens a student's answers, and nobody's answers are lost to that.
#include <gmock/gmock.h>

#include "tests/app/homework/homework_helpers.h"
#include "tests/app/homework/sample_class.h"

namespace app_tests::practice_helpers {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Key;
using testing::Not;

void open_homework(Interface& ui, const std::string& folder = "assignment-id") {
    ui.run_frames();
    ui.apply(app::OpenPastedText{app::student_copy(assignment_in(stored_file(folder + "/assignment.json")))});
}

const app::AssignmentWork& shown_work(Interface& ui) {
    return screen_as<app::AssignmentScreen>(ui).work();
}

// The field has the focus by itself.
void enter_pin(Interface& ui, std::string_view pin) {
    ui.run_frames();
    ui.type(pin);
    ui.press("Enter");
}

void choose_pin(Interface& ui, std::string_view pin) {
    enter_pin(ui, pin);
    enter_pin(ui, pin);
}

void answer_as_li_wei(Interface& ui) {
    open_homework(ui);
    enter_name(ui, "Li Wei");
    ui.click("sign_in.shared");
    choose_pin(ui, "48151623");
    ui.choose({"task_possible", "choice_yes", "back"});
}

void close_answers(Interface& ui) {
    ui.choose({"practice.sign_out", "sign_out.keep"});
}

void expect_answers_behind_pin(Interface& ui, std::string_view pin, const app::Answers& answers) {
    open_homework(ui);
    enter_name(ui, "li wei");
    EXPECT_TRUE(shown_work(ui).needs_student());
    enter_pin(ui, pin);
    EXPECT_FALSE(shown_work(ui).needs_student());
    EXPECT_EQ(open_answers(ui), answers);
}

app::Answers answers_of_li_wei() {
    return {{"possible", {"yes"}}};
}

std::string stored_practice(const Interface& ui) {
    return read_text_file(ui.folder() / "state" / "practice.json");
}

// Returns every text that the window draws, with the contents of its fields.
std::string texts_on_screen(Interface& ui) {
    ui.run_frames();
    ui.program().accessibility().refresh();
    ui.run_frames(1);
    std::string texts = ui.program().window_title() + ui.program().screen_reader_text();
    for (const app::AccessibleNode& node : ui.program().accessibility().nodes())
        texts += node.name + ' ' + node.value + ' ' + node.description + '\n';
    return texts;
}

TEST(SignIn, asks_once_about_the_device_and_no_key_answers_that) {
    Interface ui;
    open_homework(ui);
    enter_name(ui, "Ann");
    for (const char* key : {"Enter", "1", "Enter"})
        ui.press(key);
    ASSERT_TRUE(shown_work(ui).needs_student());
    ui.click("sign_in.cancel");
    ui.run_frames();
    ui.type("Ann"); // the field has the focus again
    ui.press("Enter");
    ui.click("sign_in.own");
    open_homework(ui, "practice");
    enter_name(ui, "ann");
    EXPECT_FALSE(shown_work(ui).needs_student());
}

TEST(SignIn, on_a_shared_device_needs_the_pin_which_is_not_stored) {
    Interface ui;
    answer_as_li_wei(ui);
    close_answers(ui);
    enter_name(ui, "li wei");
    enter_pin(ui, "4815162");
    EXPECT_TRUE(shown_work(ui).needs_student());
    ui.type("48151623");
    EXPECT_THAT(texts_on_screen(ui), testing::AllOf(HasSubstr("That PIN is wrong"), Not(HasSubstr("4815"))));
    ui.press("Enter");
    EXPECT_EQ(open_answers(ui), answers_of_li_wei());
    EXPECT_THAT(stored_practice(ui), Not(HasSubstr("48151623")));

    Interface later({.folder = ui.folder()});
    expect_answers_behind_pin(later, "48151623", answers_of_li_wei());
    open_homework(later, "practice");
    enter_name(later, "Li Wei");
    EXPECT_TRUE(later.exists("sign_in.pin")) << "the PIN is that of all her homework";
}

TEST(SignIn, refuses_a_new_pin_that_is_short_or_mistyped) {
    Interface ui;
    open_homework(ui);
    enter_name(ui, "Ann");
    ui.click("sign_in.shared");
    for (const char* pin : {"123", "123", "12.4", "12.4", "1234", "1243"})
        enter_pin(ui, pin);
    EXPECT_TRUE(shown_work(ui).needs_student());
    choose_pin(ui, "1234");
    EXPECT_FALSE(shown_work(ui).needs_student());
}

TEST(SignIn, starting_again_without_the_pin_opens_nothing_and_erases_nothing) {
    Interface ui;
    answer_as_li_wei(ui);
    ui.choose({"task_possible", "place_practice", "practice.open_assignment"});
    close_answers(ui);
    enter_name(ui, "Li Wei");
    ui.choose({"sign_in.forgotten", "sign_in.start_again"});
    choose_pin(ui, "0000");
    EXPECT_THAT(open_answers(ui), IsEmpty());
    ui.choose({"task_possible", "choice_no", "back", "back", "back"});
    EXPECT_TRUE(is_on<app::AssignmentScreen>(ui)) << "Back skips the task that was open with the other PIN";
    expect_answers_behind_pin(ui, "48151623", answers_of_li_wei());
    expect_answers_behind_pin(ui, "0000", {{"possible", {"no"}}});
}

TEST(SignIn, a_hand_in_with_her_name_brings_only_its_own_answers_without_the_pin) {
    const app::HandIn hand_in{"Li Wei", assignment_in(teacher_copy()).fingerprint, {{"safe", {"0"}}}};
    for (const bool is_opened_first : {true, false}) {
        Interface ui;
        answer_as_li_wei(ui);
        close_answers(ui);
        if (is_opened_first) {
            open_as_file(ui, "a.txt", app::write_hand_in(hand_in));
            EXPECT_TRUE(shown_work(ui).needs_student());
            ui.choose({"sign_in.forgotten", "sign_in.use_hand_in"});
        } else {
            enter_name(ui, "Li Wei");
            ui.choose({"sign_in.forgotten", "practice.resume"});
            open_as_file(ui, "a.txt", app::write_hand_in(hand_in));
        }
        choose_pin(ui, "0000");
        EXPECT_EQ(open_answers(ui), hand_in.answers);
        expect_answers_behind_pin(ui, "48151623", answers_of_li_wei());
    }
}

TEST(SignIn, a_pin_that_is_set_later_guards_all_homework_and_signs_out_other_windows) {
    Interface ui;
    open_homework(ui);
    sign_in(ui, "Li Wei");
    ui.choose({"task_possible", "choice_yes"});
    Interface other({.folder = ui.folder()});
    open_homework(other, "practice");
    sign_in(other, "Li Wei");
    other.click("sign_in.add_pin");
    choose_pin(other, "1234");
    ui.run_frames();
    EXPECT_TRUE(shown_work(ui).needs_student());
    expect_answers_behind_pin(ui, "1234", answers_of_li_wei());
}

TEST(SignIn, works_with_a_finger) {
    constexpr float kFingerPixels = 44;
    Interface ui(phone());
    const auto tap = [&](std::string_view id) {
        EXPECT_THAT(ui.controls_smaller_than(kFingerPixels), IsEmpty()) << id;
        ui.choose({id});
    };
    open_homework(ui);
    fill_field(ui, "student", "Ann");
    tap("practice.begin");
    tap("sign_in.shared");
    fill_field(ui, "sign_in.pin", "1234");
    fill_field(ui, "sign_in.repeat_pin", "1234");
    tap("sign_in.set_pin");
    ui.choose({"task_possible", "choice_yes", "back", "practice.sign_out"});
    tap("sign_out.keep");
    fill_field(ui, "student", "Ann");
    for (const char* id : {"practice.begin", "sign_in.forgotten", "sign_in.try_again"})
        tap(id);
    fill_field(ui, "sign_in.pin", "1234");
    tap("practice.begin");
    EXPECT_THAT(open_answers(ui), ElementsAre(Key("possible")));
}

// A version that knew no PIN wrote the file. Its student came back with another apostrophe, and got an empty sheet.
TEST(SignIn, answers_from_before_the_question_open_with_the_name_and_get_it_then) {
    const std::string stored = read_text_file(stored_file("../app/homework/practice_without_pins.json"));
    for (const bool is_shared : {false, true}) {
        const TempFolder folder;
        app::write_user_file(folder.path() / "state" / "practice.json", stored);
        Interface ui({.folder = folder.path(), .page = "place=learn"});
        ui.click("continue_homework0");
        enter_name(ui, "Bob O'Neil");
        ui.click(is_shared ? "sign_in.shared" : "sign_in.own");
        if (is_shared) choose_pin(ui, "1234");
        EXPECT_THAT(open_answers(ui), ElementsAre(Key("possible")));
        EXPECT_EQ(shown_work(ui).student(), "Bob O’Neil");

        Interface later({.folder = folder.path(), .page = "place=learn"});
        later.click("continue_homework0");
        enter_name(later, "Bob O’Neil");
        EXPECT_EQ(shown_work(later).needs_student(), is_shared);
    }
}

TEST(SignIn, another_spelling_gets_the_stored_work_and_hands_in_its_variant) {
    // The assignment in "practice" has no id, so the case of É changes its variant.
    for (const auto& [folder, first, second] :
         {std::tuple("assignment-id", "Bob O’Neil", "Bob O'Neil"),
          std::tuple("assignment-id", "迪丽•热巴", "迪丽·热巴"), std::tuple("practice", "Émile Roy", "émile Roy")}) {
        const app::Assignment assignment = assignment_in(stored_file(folder + std::string("/assignment.json")));
        const app::HandIn perfect = perfect_hand_in(assignment, first);
        Interface ui;
        open_homework(ui, folder);
        open_as_file(ui, "a.txt", app::write_hand_in(perfect));
        ui.click("sign_in.own");
        open_homework(ui, folder);
        enter_name(ui, second);
        const auto hand_in = app::read_hand_ins(shown_work(ui).hand_in_file("en").text).finish().at(0);
        ASSERT_TRUE(hand_in);
        EXPECT_EQ(hand_in->student, first);
        EXPECT_EQ(hand_in->answers, perfect.answers);

        const app::HandIn other = perfect_hand_in(assignment, second);
        open_as_file(ui, "b.txt", app::write_hand_in(other));
        EXPECT_EQ(shown_work(ui).student(), second) << "the answers of a hand-in keep their own variant";
        EXPECT_EQ(open_answers(ui), other.answers);
    }
}

TEST(ClosingAnswers, offers_to_remove_only_what_is_saved) {
    Interface ui;
    answer_as_li_wei(ui);
    ui.click("practice.sign_out");
    EXPECT_FALSE(ui.exists("sign_out.remove"));
    save_as(ui, "sign_out.save", ui.folder() / "a.txt");
    ui.choose({"sign_out.cancel", "task_possible", "choice_no", "back", "practice.sign_out"});
    EXPECT_FALSE(ui.exists("sign_out.remove")) << "the file lacks the new answer";
    save_as(ui, "sign_out.save", ui.folder() / "a.txt");
    ASSERT_THAT(stored_practice(ui), HasSubstr("liwei"));
    ui.click("sign_out.remove");
    EXPECT_THAT(stored_practice(ui), Not(HasSubstr("liwei")));
    ui.apply(app::OpenFile{(ui.folder() / "a.txt").string()});
    ui.click("sign_in.own");
    EXPECT_EQ(open_answers(ui).at("possible"), app::Answer{"no"});
}

TEST(ClosingAnswers, signs_out_every_window_and_leaves_no_name) {
    const TempFolder folder;
    Interface ui({.folder = folder.path()});
    answer_as_li_wei(ui);
    Interface in_task({.folder = folder.path()});
    expect_answers_behind_pin(in_task, "48151623", answers_of_li_wei());
    in_task.click("task_possible");
    Interface saving({.folder = folder.path()});
    expect_answers_behind_pin(saving, "48151623", answers_of_li_wei());
    saving.choose({"practice.sign_out", "sign_out.save"});
    Interface typing({.folder = folder.path()});
    open_homework(typing, "practice");
    fill_field(typing, "student", "Li Wei");

    ui.run_frames();
    ui.choose({"practice.sign_out", "sign_out.save"});
    ui.apply(app::SaveTextFile{(folder.path() / "Li-Wei.txt").string()});
    const auto has_name = testing::ContainsRegex("[Ww]ei\\b");
    for (Interface* window : {&saving, &typing, &ui})
        ASSERT_THAT(texts_on_screen(*window), has_name);
    ui.click("sign_out.keep");
    for (Interface* window : {&ui, &in_task, &saving, &typing}) {
        EXPECT_THAT(texts_on_screen(*window), Not(has_name));
        EXPECT_TRUE(shown_work(*window).needs_student());
        window->click("student");
        window->press("Ctrl Z");
        EXPECT_THAT(texts_on_screen(*window), Not(has_name));
    }
}

// A browser's tab may write before it has heard what another tab has done.
TEST(ClosingAnswers, a_late_window_neither_brings_back_removed_answers_nor_drops_a_pin) {
    const TempFolder folder;
    app::PracticeProgress first(folder.path() / "practice.json");
    first.edit("1 ann").answers = {{"a", {"1"}}};
    first.edit("2 ann").answers = {{"a", {"1"}}};
    first.sync();
    app::PracticeProgress late(first.path());
    first.remove("1 ann");
    first.edit("2 ann").pin_hash = "hash";
    first.set_last_sign_out("now");
    first.sync();
    late.edit("1 ann").answers["b"] = {"2"};
    late.edit("2 ann").pin_hash = "";
    late.sync();
    const app::PracticeProgress merged(first.path());
    EXPECT_THAT(merged.all_work(), ElementsAre(Key("2 ann")));
    EXPECT_EQ(merged.find("2 ann").pin_hash, "hash");
}

TEST(SignIn, her_own_hand_in_leads_from_the_home_page_to_her_pin) {
    Interface ui;
    answer_as_li_wei(ui);
    const std::string hand_in = shown_work(ui).hand_in_file("en").text;
    Interface later({.folder = ui.folder(), .page = "place=learn"});
    open_as_file(later, "a.txt", hand_in);
    EXPECT_TRUE(shown_work(later).needs_student());
    enter_pin(later, "48151623");
    EXPECT_EQ(open_answers(later), answers_of_li_wei());
}

} // namespace
} // namespace app_tests::practice_helpers
