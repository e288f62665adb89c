// Tasks, hand-ins and marks.
#include "app/homework/assignment/assignment.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "app/homework/assignment/class_marks.h"
#include "app/homework/assignment/hand_in.h"
#include "raft/lesson/lesson_json.h"
#include "raft/practice/attempt.h"

namespace app_tests::assignment_test {
namespace {

using namespace app;

std::variant<Assignment, file::Problem> assignment_with(const std::string& steps, const std::string& title = "Week 1") {
    const auto lesson = lesson::read_lesson(
        R"({"raftarium": 1, "languages": ["en"], "homework": true, "title": {"en": ")" + title +
            R"("}, "chapters": [{"id": "c", "title": {"en": "C"}, "world": {"nodes": 3}, "beats": [)" + steps + "]}]}",
        {});
    if (const auto* problem = std::get_if<file::Problem>(&lesson)) return *problem;
    return assignment_of(std::get<lesson::Lesson>(lesson), {});
}

// Returns the JSON of a step with the id "elect".
std::string challenge(const std::string& goal, int par, const std::string& moves = R"("timeout")") {
    return R"({"id": "elect", "task": {"title": {"en": "T"}, "moves": [)" + moves + R"(], "par": )" +
           std::to_string(par) + R"(, "goals": [{"when": )" + goal + R"(, "text": {"en": "G"}}]}})";
}

// Has two tasks of one point each: "elect" (make B the leader) and "who" (which nodes can be elected?).
Assignment homework(const std::string& title = "Week 1") {
    return std::get<Assignment>(assignment_with(
        challenge(R"({"leader": "B"})", 3) + R"(, {"id": "who", "task": {"question": "electable"}})", title));
}

// Messages are numbered as they are sent: 0 and 1 are B's vote requests, and 2 is A's vote.
HandIn perfect_work(const Assignment& assignment, const std::string& student) {
    return {student,
            assignment.fingerprint,
            {{"elect", {"timeout B", "deliver 0", "deliver 2"}},
             {"who", {quizzes_of(assignment, assignment.exercises[1], student).front().correct}}}};
}

std::string first_defect(const std::string& step) {
    const std::vector<lesson::Defect> defects = defects_of(std::get<Assignment>(assignment_with(step)));
    return defects.empty() ? "" : defects.front().message;
}

TEST(Challenge, is_checked_for_a_solution_at_its_par) {
    EXPECT_EQ(first_defect(challenge(R"({"leader": "B"})", 3)), "");
    EXPECT_TRUE(first_defect(challenge(R"({"leader": "B"})", 2)).starts_with("has the par 2, expected at least 3"));
    EXPECT_TRUE(first_defect(challenge(R"({"leader": "none"})", 1)).starts_with("is solved before the first move"));
    EXPECT_TRUE(first_defect(challenge(R"({"leader": "B"})", 3, R"("write")")).starts_with("has no solution"));
}

TEST(Challenge, is_solved_from_where_the_student_stands) {
    const Exercise exercise = homework().exercises[0];
    practice::Attempt attempt(std::get<lesson::Challenge>(exercise.task.what), exercise.setup);
    // A sends the vote requests 0 and 1, and B sends 2 and 3. Those that they send to each other are dropped.
    for (const char* move : {"timeout A", "drop 0", "timeout B", "drop 2"})
        ASSERT_TRUE(attempt.play(move)) << move;
    EXPECT_EQ(attempt.move_count(), 2U); // dropping a message does not count as a move
    const std::optional<practice::Solution> rest = practice::solve(attempt);
    ASSERT_TRUE(rest);
    EXPECT_EQ(rest->moves, (Answer{"deliver 3", "deliver 4"})); // B's request to C, and C's vote
}

TEST(Assignment, refuses_a_step_without_a_task_and_an_unknown_challenge) {
    EXPECT_EQ(std::get<file::Problem>(
                  assignment_with(challenge(R"({"leader": "B"})", 3) + R"(, {"id": "talk", "text": {"en": "T"}})"))
                  .location,
              "step 2 'talk': task");
    EXPECT_EQ(std::get<file::Problem>(assignment_with(R"({"id": "x", "task": {"challenge": "unknown"}})")).location,
              "step 1 'x': task.challenge");
}

TEST(Variant, depends_on_the_student_but_not_on_letter_case_or_spacing) {
    const Assignment assignment = homework();
    const auto logs_for = [&](std::string_view student) {
        return practice::write_logs(quizzes_of(assignment, assignment.exercises[1], student).front().logs);
    };
    EXPECT_EQ(logs_for("Student One"), logs_for("  student  ONE"));
    std::set<std::string> variants;
    for (int student = 0; student < 30; ++student)
        variants.insert(logs_for(std::to_string(student)));
    EXPECT_GT(variants.size(), 25U);
}

// Simple guesses fail: a node with the longest log cannot be elected, impossible logs have no obvious defect, and both
// "yes" and "no" are common.
std::variant<Assignment, file::Problem> homework_with(const std::string& task) {
    return assignment_with(R"({"id": "q", "task": )" + task + "}");
}

// The seeds of a class are hashes of names, while tests/practice tries consecutive ones.
TEST(Variant, a_class_gets_balanced_answers_too) {
    constexpr int kStudents = 400;
    for (const auto& [task, max_percent] : {std::pair{R"({"question": "repair", "cases": ["short-log"]})", 30},
                                            {R"({"question": "reply", "cases": ["vote-term"]})", 55}}) {
        const auto assignment = std::get<Assignment>(homework_with(task));
        std::map<std::string, int> counts;
        for (int student = 0; student < kStudents; ++student)
            ++counts[quizzes_of(assignment, assignment.exercises[0], std::to_string(student)).at(0).correct];
        for (const auto& [answer, count] : counts)
            EXPECT_LE(100 * count, max_percent * kStudents) << answer;
    }
}

TEST(Variant, the_task_chooses_the_case_and_the_student_the_numbers) {
    const auto assignment = std::get<Assignment>(homework_with(R"({"question": "safe", "cases": ["figure-8"]})"));
    std::set<std::string> variants;
    for (const char* student : {"1", "2", "3"}) {
        const practice::Quiz quiz = quizzes_of(assignment, assignment.exercises[0], student).at(0);
        EXPECT_EQ(quiz.case_id, "figure-8");
        EXPECT_EQ(quizzes_of(assignment, assignment.exercises[0], student, 1).at(0).logs, quiz.logs);
        variants.insert(practice::write_logs(quiz.logs));
    }
    EXPECT_EQ(variants.size(), 3U);
    EXPECT_NE(assignment.fingerprint, std::get<Assignment>(homework_with(R"({"question": "safe"})")).fingerprint);
}

TEST(Variant, a_file_must_name_cases_of_its_kind) {
    const auto problem = std::get<file::Problem>(homework_with(R"({"question": "safe", "cases": ["election"]})"));
    EXPECT_EQ(problem.location, "step 1 'q': task.cases[0]");
    EXPECT_EQ(problem.message, R"(is "election", expected one of on-majority, with-conflicts, figure-8)");
    EXPECT_TRUE(std::holds_alternative<file::Problem>(homework_with(R"({"question": "safe", "cases": []})")));
}

TEST(GeneratedQuestion, needs_thought) {
    std::multiset<std::string> answers;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        const practice::Quiz electable = practice::generate_quizzes(lesson::QuestionKind::Electable, seed).front();
        const std::size_t longest = std::ranges::max(electable.logs, {}, [](const practice::LogRow& row) {
                                        return row.terms.size();
                                    }).terms.size();
        bool has_longest_loser = false;
        for (raft::NodeId node = 0; node < electable.logs.size(); ++node)
            has_longest_loser |= electable.logs[node].terms.size() == longest &&
                                 electable.correct.find(raft::name_of(node)) == std::string::npos;
        EXPECT_TRUE(has_longest_loser) << seed;

        const practice::Quiz possible = practice::generate_quizzes(lesson::QuestionKind::Possible, seed).front();
        EXPECT_FALSE(plain_obstacle(possible.logs)) << seed;
        EXPECT_EQ(practice::possibility_of({possible.logs}).is_possible(), possible.correct == "yes") << seed;
        answers.insert(possible.correct);
    }
    EXPECT_GE(std::min(answers.count("yes"), answers.count("no")), 5U);
}

TEST(HandIn, survives_mail_and_web_pages_but_not_a_changed_character) {
    const HandIn original = perfect_work(homework(), "学生 \"1\"");
    const std::string line = write_hand_in(original);
    EXPECT_EQ(read_hand_ins("<p>Here it is: " + line.substr(0, 50) + "<wbr>\r\n> " + line.substr(50) + " Thanks.</p>")
                  .finish(),
              std::vector{std::optional(original)});
    const std::vector<std::optional<HandIn>> one_damaged_hand_in(1); // its element is nullopt
    // Changes each character between the colon and the final dot. The last of them is left alone, because it has
    // unused bits in which a change has no effect.
    for (std::size_t at = line.find(':') + 1; at + 2 < line.size(); ++at) {
        std::string changed = line;
        changed[at] = changed[at] == 'A' ? 'B' : 'A';
        EXPECT_EQ(read_hand_ins(changed).finish(), one_damaged_hand_in) << at;
    }
}

std::string replaced(std::string text, std::string_view from, std::string_view to) {
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

TEST(HandIn, is_read_in_the_forms_that_other_programs_give_it) {
    // The name puts "-" and "_" into the base64url text of the answers.
    const HandIn original = perfect_work(homework(), ">>> ??? }");
    const std::string line = write_hand_in(original);
    const std::string without_dot = line.substr(0, line.size() - 1);
    std::vector<std::string> forms{"R" + line.substr(1),
                                   without_dot,
                                   without_dot + "。",
                                   without_dot + "\nBest regards",
                                   "I <3 it. My Raftarium answers: " + line,
                                   '<' + line + '>',
                                   "<input value=\"" + line + "\">",
                                   replaced(line, "raftarium-", "raftarium"),
                                   replaced(line, "_", "\\_")};
    for (const char* hyphen : {"-\n", "‑", "–", "&#8209;", "</span>-<span class=GramE>", "<w:noBreakHyphen/>"})
        forms.push_back(replaced(line, "-", hyphen));
    for (const char* colon : {"：", " : ", "%3A", "&#x3a;"})
        forms.push_back(replaced(line, ":", colon));
    // Each gap goes into the encoded answers, before every "J", and into the word "answers" of the prefix.
    for (const char* gap : {"\u00AD", "&shy;", "\u200B", "\u00A0", "&nbsp;<br>", "\n&gt; ", "=\r\n", "\\n", "\\par\n"})
        forms.push_back(replaced(replaced(line, "J", std::string(gap) + 'J'), "swers", gap + std::string("swers")));
    for (const std::string& form : forms)
        EXPECT_EQ(read_hand_ins(form).finish(), std::vector{std::optional(original)}) << form;
    // A word processor has hyphenated the line. Offset 30 lies within the encoded answers.
    EXPECT_TRUE(read_hand_ins(write_hand_in({"1", "2", {}}).insert(30, "-\n")).finish().at(0));
}

TEST(Variant, ignores_the_case_of_other_alphabets_unless_that_would_change_an_older_assignment) {
    Assignment assignment = homework();
    EXPECT_EQ(variant_name(assignment, "É И"), "ÉИ");
    assignment.settings.id = "new";
    EXPECT_EQ(variant_name(assignment, "É И Ł Σ Ệ SS"), variant_name(assignment, "éиłςệß"));
    EXPECT_NE(variant_name(assignment, "é"), variant_name(assignment, "e"));
}

TEST(Marks, report_a_task_that_has_changed_but_not_a_new_text_or_par) {
    const std::string steps =
        challenge(R"({"leader": "B"})", 3) + R"(, {"id": "who", "task": {"question": "electable"}})";
    // Marks a perfect hand-in after the teacher has replaced `from` with `to` in the assignment. Returns the total in
    // hundredths of a point.
    const auto total_after = [&](std::string_view from, std::string_view to) {
        const Assignment given = homework();
        HandInRow row{.hand_in = perfect_work(given, "1")};
        row.hand_in.digests = {given.exercises[0].digest, given.exercises[1].digest};
        row.hand_in = read_hand_ins(write_hand_in(row.hand_in)).finish().at(0).value();
        const auto edited = std::get<Assignment>(assignment_with(replaced(steps, from, to)));
        mark_row(edited, row).finish();
        EXPECT_EQ(row.status, total_points(edited, row) ? HandInStatus::Marked : HandInStatus::TaskChanged);
        return total_points(edited, row);
    };
    // Another question, goal or allowed move changes the task, so there is no total.
    EXPECT_EQ(total_after("electable", "repair"), std::nullopt);
    EXPECT_EQ(total_after(R"("B")", R"("C")"), std::nullopt);
    EXPECT_EQ(total_after("timeout", "write"), std::nullopt);
    // A changed task that is worth no points is left out, and the other one still counts.
    EXPECT_EQ(total_after(R"("electable"})", R"("repair"}, "points": 0)"), 100);
    // With a new text or par, both tasks count.
    EXPECT_EQ(total_after(R"("G")", R"("Goal")"), 200);
    EXPECT_EQ(total_after(R"("par": 3)", R"("Par": 4)"), 200);
}

TEST(Marks, name_the_commonest_error_across_variants_and_leave_different_totals_to_the_teacher) {
    const Assignment assignment = homework();
    std::vector<HandInRow> rows;
    for (const char* student : {"1", "2", "3", "4"})
        rows.push_back({.hand_in = perfect_work(assignment, student)});
    // Row 0 has no answer, rows 1 and 2 name too many nodes, and row 3 is right.
    rows[0].hand_in.answers["who"] = {""};
    rows[1].hand_in.answers["who"] = rows[2].hand_in.answers["who"] = {"ABCDE"};
    for (HandInRow& row : rows)
        mark_row(assignment, row).finish();
    const TaskSummary summary = summarize_task(rows, 1).finish();
    EXPECT_EQ(summary.commonest.kind, WrongAnswer::Kind::ExtraNode);
    EXPECT_EQ(summary.commonest_rows, (std::vector<std::size_t>{1, 2}));
    EXPECT_EQ(rows[0].tasks[1].outcome, TaskOutcome::Unanswered);
    // If one student had handed in both rows, they would give a grade only if their totals were equal.
    EXPECT_NE(deciding_row(assignment, std::vector<const HandInRow*>{&rows[1], &rows[2]}), nullptr);
    EXPECT_EQ(deciding_row(assignment, std::vector<const HandInRow*>{&rows[2], &rows[3]}), nullptr);
}

// Marks each file, given by its name and its text, and compares the rows.
std::vector<HandInRow> marked_rows(const Assignment& assignment,
                                   const std::vector<std::pair<std::string, std::string>>& files) {
    std::vector<HandInRow> rows;
    for (const auto& [file, text] : files)
        add_rows({.file = file}, text, rows).finish();
    for (HandInRow& row : rows)
        mark_row(assignment, row).finish();
    compare_rows(rows).finish();
    return rows;
}

TEST(Marks, come_from_playing_the_answers_again) {
    const Assignment assignment = homework();
    const auto row_of = [&](const HandIn& hand_in) {
        return marked_rows(assignment, {{"f", write_hand_in(hand_in)}}).front();
    };
    HandIn work = perfect_work(assignment, "1");
    EXPECT_EQ(total_points(assignment, row_of(work)), 200);
    work.answers["elect"].pop_back();
    work.answers["who"] = {"ABCDE"};
    EXPECT_EQ(total_points(assignment, row_of(work)), 0);
    EXPECT_EQ(row_of(work).status, HandInStatus::Marked);
    // The challenge does not allow crashes.
    work.answers["elect"] = {"crash A", "timeout B", "deliver 0", "deliver 2"};
    EXPECT_EQ(row_of(work).status, HandInStatus::IllegalMove);
    EXPECT_EQ(row_of(work).tasks.front().score, 0);
}

TEST(Marks, have_a_row_for_every_bad_file) {
    const Assignment assignment = homework();
    const std::string first = write_hand_in(perfect_work(assignment, "1"));
    const std::vector<std::pair<std::string, std::string>> files{
        {"notes", "hello"},
        {"cut", first.substr(0, 60)},
        {"a", first},
        {"copy", first},
        {"b", write_hand_in(perfect_work(assignment, "2"))},
        {"b again", write_hand_in({"2", assignment.fingerprint, {}})},
        {"other", write_hand_in(perfect_work(homework("Week 2"), "3"))},
        {"zip", "PK\3\4"}};
    std::vector<HandInStatus> statuses;
    for (const HandInRow& row : marked_rows(assignment, files))
        statuses.push_back(row.status);
    using enum HandInStatus;
    // The rows are sorted by student: 1 ("a", "copy"), 2 ("b", "b again") and 3 ("other"). The files without a student
    // come last ("notes", "cut", "zip").
    EXPECT_EQ(statuses,
              (std::vector{Marked, Duplicate, Resubmitted, Resubmitted, Foreign, NoAnswers, Damaged, Archive}));
}

TEST(Marking, accepts_moves_after_a_stale_read_in_a_challenge_that_starts_with_logs) {
    // The challenge has no goals, so any violation solves it. The mistake below makes a stale read possible.
    const lesson::Challenge challenge{.moves = {.timeouts = true, .writes = true}};
    Exercise exercise{.task = {challenge}};
    exercise.setup.config = practice::cluster_with({{{1}}, {{1}}, {{1}}}); // three nodes, each with one entry of term 1
    exercise.setup.config.options.mistakes = {raft::Mistake::LeaderReadsLocally};
    Answer answer = practice::solve(practice::Attempt(challenge, exercise.setup)).value().moves;
    answer.emplace_back("timeout A"); // an extra move after the solution
    EXPECT_EQ(mark_task({}, exercise, "", answer).finish().score, 1);
}

} // namespace
} // namespace app_tests::assignment_test
