// Invalid lesson files: each kind of mistake has its own message and location.
#include "raft/lesson/lesson_json.h"

#include <gtest/gtest.h>

#include "tests/lesson/lesson_text.h"

namespace {

using lesson_test::lesson_with_steps;
using lesson_test::read_error;
using lesson_test::step;

std::string error_with(const std::string& fields) {
    return read_error(lesson_with_steps(step("b", fields)));
}

std::string condition_error(const std::string& condition) {
    return error_with("\"expect\": [" + condition + "]");
}

std::string pointer_error(const std::string& pointer) {
    return error_with("\"point\": [" + pointer + "]");
}

constexpr const char* kStepPath = "chapters[0].beats[0].";

TEST(ReadLesson, accepts_a_valid_lesson) {
    EXPECT_EQ(read_error(lesson_with_steps(step("one") + "," + step("two"))), "fine");
}

TEST(ReadLesson, rejects_a_file_that_is_not_a_lesson_object) {
    EXPECT_EQ(read_error("[]"), "lesson: is a list, expected an object");
    EXPECT_EQ(read_error("{"), "line 1, column 2: unexpected end of input, expected string literal");
    EXPECT_EQ(read_error("{}"), "raftarium: is missing, expected an integer from 1 to 1000000");
    EXPECT_EQ(read_error(R"({ "raftarium": 2 })"), "raftarium: is a newer format than this program knows, expected 1");
}

TEST(ReadLesson, rejects_unknown_keys_at_every_level) {
    EXPECT_EQ(read_error(R"({ "raftarium": 1, "nodes": 5 })"),
              "nodes: unknown key, expected one of raftarium, languages, title, about, misconceptions, topic, order, "
              "homework, dim_rest, symbols, log_view, id, fingerprint, original_tasks, sign_in, for_students, notes, "
              "chapters");
    EXPECT_EQ(read_error(lesson_with_steps(step("b"), "\"colour\": 1, ")),
              "chapters[0].colour: unknown key, expected one of id, title, world, hide, beats");
    EXPECT_EQ(
        error_with("\"speeed\": 5"),
        std::string(kStepPath) +
            "speeed: unknown key, expected one of id, world, text, point, dim_rest, log_view, camera, speed, "
            "inputs, until, waits_for, goes_on, show, hide, expect, ask, task, points, subject, marks, keep_as, open, "
            "notes, same_number");
    EXPECT_EQ(error_with(R"("until": { "when": { "leader": "exists" }, "after": 5 })"),
              std::string(kStepPath) + "until.after: unknown key, expected one of when, then, within");
}

TEST(ReadLesson, rejects_a_lesson_without_chapters_steps_or_languages) {
    const std::string head = R"({ "raftarium": 1, "languages": ["en"], "title": { "en": "T" }, "chapters": )";
    EXPECT_EQ(read_error(head + "[] }"), "chapters: is a list, expected at least one chapter");
    EXPECT_EQ(read_error(lesson_with_steps("")), "chapters[0].beats: is a list, expected at least one step");
    EXPECT_EQ(read_error(R"({ "raftarium": 1, "languages": [], "title": { "en": "T" } })"),
              "languages: is a list, expected a list of at least one language");
    EXPECT_EQ(read_error(R"({ "raftarium": 1, "languages": ["en", "en"], "title": { "en": "T" } })"),
              "languages[1]: is \"en\", expected each language once");
}

TEST(ReadLesson, rejects_notes_that_do_not_exist_or_follow_from_later_ones) {
    const auto error_with_notes = [](const std::string& notes, const std::string& step_fields = "") {
        std::string text = lesson_with_steps(step("b", step_fields));
        return read_error(text.insert(text.find("\"chapters\""), "\"notes\": [" + notes + "], "));
    };
    EXPECT_EQ(error_with_notes(R"({ "id": "x", "title": "X" })", R"("notes": ["x"])"), "fine");
    EXPECT_EQ(error_with_notes(R"({ "id": "x", "title": "X" })", R"("notes": ["y"])"),
              std::string(kStepPath) + "notes[0]: is \"y\", expected the id of one of the lesson's notes");
    EXPECT_EQ(error_with_notes(R"({ "id": "x", "title": "X", "follows_from": ["x"] })"),
              "notes[0].follows_from[0]: is \"x\", expected the id of an earlier note");
}

TEST(ReadLesson, rejects_a_shared_number_in_the_first_step) {
    EXPECT_EQ(error_with(R"("same_number": true)"),
              std::string(kStepPath) +
                  "same_number: is true, expected false in a task, and in the first step of a chapter or world");
}

TEST(ReadLesson, dividing_a_step_keeps_the_default_ids_of_the_later_ones) {
    const lesson::Lesson lesson = lesson_test::read(
        lesson_with_steps(R"({ "text": "1" }, { "text": "1b", "same_number": true }, { "text": "2" })"));
    EXPECT_EQ(lesson.chapters.at(0).steps.at(1).id, "step-1-b");
    EXPECT_EQ(lesson.chapters.at(0).steps.at(2).id, "step-2");
}

TEST(ReadLesson, rejects_texts_in_a_language_that_the_lesson_does_not_have) {
    EXPECT_EQ(error_with(R"("waits_for": { "en": "x", "de": "y" })"),
              std::string(kStepPath) + "waits_for.de: unknown key, expected one of the lesson's languages");
}

TEST(ReadLesson, rejects_duplicate_or_malformed_ids) {
    EXPECT_EQ(read_error(lesson_with_steps(step("b") + "," + step("b"))),
              "chapters[0].beats[1].id: is \"b\", expected a unique name: chapters[0].beats[0].id already has it");
    EXPECT_NE(read_error(lesson_with_steps(step("big-one") + "," + step("Big one"))).find("a unique name"),
              std::string::npos);
    EXPECT_EQ(read_error(lesson_with_steps(step(" "))),
              "chapters[0].beats[0].id: is \" \", expected a name such as \"first-election\"");
}

TEST(ReadLesson, ids_in_capitals_or_with_blanks_mean_the_same_as_in_links) {
    EXPECT_EQ(lesson_test::read(lesson_with_steps(step(" Big  One"))),
              lesson_test::read(lesson_with_steps(step("big-one"))));
    EXPECT_EQ(read_error(lesson_with_steps(step("选举_1"))), "fine");
}

TEST(ReadLesson, rejects_invalid_inputs_and_names_their_original_keys) {
    const std::string path = std::string(kStepPath) + "inputs[0]";
    EXPECT_EQ(error_with(R"("inputs": [{ "do": "kill", "node": "A" }])"),
              path + ".after: is missing, expected a number of ms from 0 to 1000000000");
    EXPECT_EQ(error_with(R"("inputs": [{ "after": 1, "at": 1, "do": "kill", "node": "A" }])"),
              path + ".at: is 1, expected \"after\", a time since the step's start");
    EXPECT_EQ(error_with(R"("inputs": [{ "after": 1, "do": "kill", "node": "D" }])"),
              path + ".node: is \"D\", expected \"leader\" or a node, A to C");
}

TEST(ReadLesson, rejects_invalid_conditions) {
    const std::string path = std::string(kStepPath) + "expect[0]";
    EXPECT_EQ(condition_error("{}"),
              path +
                  ": is an object, expected a condition, with one of all, any, not, event, so, logs, "
                  "under_way, links, leader, leaders, candidates, client, nodes");
    EXPECT_EQ(condition_error("5"), path + ": is 5, expected an object");
    EXPECT_EQ(condition_error(R"({ "leader": "D" })"), path + ".leader: is \"D\", expected a node, A to C");
    EXPECT_EQ(condition_error(R"({ "nodes": "AA", "value": 1 })"),
              path +
                  ".nodes: is \"AA\", expected leader, running, all, majority or the names of nodes such as \"AB\", "
                  "from A to C");
    EXPECT_EQ(condition_error(R"({ "nodes": "A", "role": "king" })"),
              path + ".role: is \"king\", expected one of follower, candidate, leader");
    EXPECT_EQ(condition_error(R"({ "event": "explodes" })"),
              path + ".event: is \"explodes\", expected the name of an event such as \"becomes_leader\"");
    EXPECT_EQ(condition_error(R"({ "event": "kill", "rule": "none" })"),
              path + ".rule: is \"none\", expected a rule's id such as \"step_down_on_higher_term\"");
    EXPECT_EQ(condition_error(R"({ "all": [] })"), path + ".all: is a list, expected at least one condition");
    EXPECT_EQ(condition_error(R"({ "nodes": "A", "log": ["SET 5"] })"),
              path +
                  ".log[0]: is \"SET 5\", expected an entry such as \"1: SET 5\", its term from 1 to "
                  "1000000000000 and its command");
    EXPECT_EQ(condition_error(R"({ "logs": "differ", "nodes": "majority" })"),
              path +
                  ".nodes: is \"majority\", expected leader, running, all or the names of nodes such as \"AB\", from "
                  "A to C");
    EXPECT_EQ(condition_error(R"({ "not": { "candidates": 10 } })"),
              path + ".not.candidates: is 10, expected an integer from 0 to 9");
}

TEST(ReadLesson, rejects_invalid_pointers) {
    const std::string path = std::string(kStepPath) + "point[0]";
    EXPECT_EQ(pointer_error(R"({ "node": "A", "ring": "A" })"),
              path + ": expected an object with exactly one key, what to point at");
    EXPECT_EQ(pointer_error(R"({ "star": "A" })"),
              path +
                  ".star: unknown key, expected one of node, ring, value, term, votes, log, entry, message, link, "
                  "client, panel, code");
    EXPECT_EQ(pointer_error(R"({ "link": ["A", "A"] })"),
              path + ".link[1]: is \"A\", expected a node other than the first");
    EXPECT_EQ(pointer_error(R"({ "link": ["A"] })"),
              path + ".link: is a list, expected a list of two nodes such as [\"A\", \"B\"]");
    EXPECT_EQ(pointer_error(R"({ "panel": "kitchen" })"),
              path + ".panel: is \"kitchen\", expected one of timeline, inspector, events, top_bar, request, code");
    EXPECT_EQ(pointer_error(R"({ "message": { "type": "Telegram" } })"),
              path +
                  ".message.type: is \"Telegram\", expected one of RequestVote, RequestVoteReply, AppendEntries, "
                  "AppendEntriesReply, ClientRequest, ClientReply, RequestPreVote, RequestPreVoteReply, "
                  "InstallSnapshot, InstallSnapshotReply, TimeoutNow");
    EXPECT_EQ(pointer_error(R"({ "entry": { "nodes": "A", "index": 0 } })"),
              path + ".entry.index: is 0, expected an integer from 1 to 1000000");
}

TEST(ReadLesson, rejects_invalid_questions) {
    const std::string texts = R"({ "en": "x", "zh": "y" })";
    EXPECT_EQ(error_with(R"("ask": { "question": )" + texts + R"(, "choices": [], "why": )" + texts + "}"),
              std::string(kStepPath) + "ask.choices: is a list, expected a list of at least two choices");
    EXPECT_EQ(error_with(R"("ask": { "question": )" + texts + R"(, "choices": [{ "answer": "perhaps" }], "why": )" +
                         texts + "}"),
              std::string(kStepPath) + "ask.choices[0].answer: is \"perhaps\", expected one of yes, no");
}

TEST(ReadLesson, rejects_invalid_speeds_times_and_part_names) {
    EXPECT_EQ(error_with("\"speed\": 0"), std::string(kStepPath) + "speed: is 0, expected an integer from 1 to 4000");
    EXPECT_EQ(error_with("\"until\": -1"),
              std::string(kStepPath) + "until: is -1, expected a number of ms from 0 to 60000");
    EXPECT_EQ(error_with("\"until\": \"soon\""),
              std::string(kStepPath) + "until: is \"soon\", expected a number of ms, or an object with \"when\"");
    EXPECT_EQ(error_with("\"show\": [\"moon\"]"),
              std::string(kStepPath) +
                  "show[0]: is \"moon\", expected one of roles, values, terms, rings, logs, clients, "
                  "links, messages, timeline, inspector, events");
}

TEST(ReadLesson, rejects_a_second_world_in_the_first_step) {
    EXPECT_EQ(error_with("\"world\": {}"),
              std::string(kStepPath) + "world: is in a chapter's first step, expected it in the chapter");
}

TEST(IsLesson, distinguishes_lessons_from_scenarios) {
    EXPECT_TRUE(lesson::is_lesson(lesson_with_steps(step("b"))));
    EXPECT_FALSE(lesson::is_lesson(R"({ "raftarium": 1, "nodes": 3 })"));
    EXPECT_FALSE(lesson::is_lesson("nothing"));
}

} // namespace
