// Compiling a lesson gives every step an exact time range, and finds the lesson's defects.
#include "raft/lesson/compile.h"

#include <gtest/gtest.h>

#include "tests/lesson/lesson_text.h"
#include "tests/milliseconds.h"

namespace {

using lesson_test::defects_of;
using lesson_test::lesson_with_steps;
using lesson_test::read;
using lesson_test::step;

lesson::CompiledLesson compiled(const std::string& steps) {
    lesson::CompiledLesson result = lesson::compile(read(lesson_with_steps(steps)));
    for (const lesson::Defect& defect : result.defects)
        ADD_FAILURE() << defect.location << ": " << defect.message;
    return result;
}

TEST(Compile, first_step_starts_at_the_begin_condition_of_the_world) {
    const lesson::CompiledLesson lesson = compiled(step("b"));
    history::Run run = lesson.episodes[0].run();
    EXPECT_FALSE(sim::current_leader(run.at(lesson.steps[0].start - 21 * kMs)));
    EXPECT_EQ(sim::current_leader(run.at(lesson.steps[0].start - 20 * kMs)), 0);
}

TEST(Compile, no_time_passes_in_a_step_that_waits_for_nothing) {
    const lesson::CompiledLesson lesson = compiled(step("b"));
    EXPECT_EQ(lesson.steps[0].start, lesson.steps[0].end);
}

TEST(Compile, plays_a_step_for_its_given_time) {
    const lesson::CompiledLesson lesson = compiled(step("a", "\"until\": 12.5") + "," + step("b", "\"until\": 3"));
    EXPECT_EQ(lesson.steps[0].end - lesson.steps[0].start, 12'500);
    EXPECT_EQ(lesson.steps[1].start, lesson.steps[0].end);
    EXPECT_EQ(lesson.steps[1].end - lesson.steps[1].start, 3 * kMs);
}

TEST(Compile, ends_a_step_at_the_microsecond_when_its_condition_becomes_true) {
    const lesson::CompiledLesson lesson =
        compiled(step("a", R"("inputs": [{ "after": 0, "do": "request", "client": 1, "to": "A", "op": "SET 5" }],
                              "until": { "when": { "nodes": "A", "stored": 1 } }, "waits_for": { "en": "x", "zh": "y" })"));
    history::Run run = lesson.episodes[0].run();
    EXPECT_EQ(run.at(lesson.steps[0].end - 1).servers[0].node.log.last_index(), 0U);
    EXPECT_EQ(run.at(lesson.steps[0].end).servers[0].node.log.last_index(), 1U);
}

TEST(Compile, continues_for_the_given_time_after_the_condition) {
    const std::string until = R"("until": { "when": { "event": "sends_heartbeat" })";
    const std::string waits_for = R"(, "waits_for": { "en": "x", "zh": "y" })";
    const lesson::CompiledLesson at_once = compiled(step("a", until + " }" + waits_for));
    const lesson::CompiledLesson later = compiled(step("a", until + ", \"then\": 7 }" + waits_for));
    EXPECT_EQ(later.steps[0].end - at_once.steps[0].end, 7 * kMs);
}

TEST(Compile, inputs_of_a_step_do_not_affect_the_previous_step) {
    const lesson::CompiledLesson lesson = compiled(
        step("a", "\"until\": 5") + "," + step("b", R"("inputs": [{ "after": 0, "do": "kill", "node": "A" }])"));
    history::Run run = lesson.episodes[0].run();
    EXPECT_TRUE(run.at(lesson.steps[0].end).servers[0].up);
    EXPECT_FALSE(run.at(lesson.steps[1].end).servers[0].up);
}

TEST(Compile, counts_events_from_the_start_of_each_step) {
    const std::string step_fields = R"("until": { "when": { "event": "sends_heartbeat" } },
                                    "expect": [{ "event": "sends_heartbeat", "count": 1 }],
                                    "waits_for": { "en": "x", "zh": "y" })";
    const lesson::CompiledLesson lesson = compiled(step("a", step_fields) + "," + step("b", step_fields));
    EXPECT_EQ(lesson.steps[1].end - lesson.steps[0].end, 50 * kMs);
}

TEST(Compile, starts_a_new_episode_for_a_step_with_its_own_world) {
    const lesson::CompiledLesson lesson =
        compiled(step("a") + "," + step("b", R"("world": { "nodes": 5 }, "until": 10)") + "," + step("c"));
    ASSERT_EQ(lesson.episodes.size(), 2U);
    EXPECT_EQ(lesson.steps[0].episode, 0U);
    EXPECT_EQ(lesson.steps[1].episode, 1U);
    EXPECT_EQ(lesson.steps[2].episode, 1U);
    EXPECT_EQ(lesson.steps[1].start, 0);
    EXPECT_EQ(lesson.episodes[1].run().at(0).node_count(), 5);
}

TEST(Compile, hidden_parts_carry_over_from_step_to_step) {
    const lesson::CompiledLesson lesson = compiled(step("a", "\"hide\": [\"logs\", \"rings\"]") + "," +
                                                   step("b", "\"show\": [\"logs\"]") + "," + step("c"));
    EXPECT_TRUE(lesson.steps[0].hidden.contains("logs"));
    for (const std::size_t i : {1U, 2U}) {
        EXPECT_FALSE(lesson.steps[i].hidden.contains("logs"));
        EXPECT_TRUE(lesson.steps[i].hidden.contains("rings"));
    }
}

TEST(Compile, finds_the_answer_to_a_question_at_the_deciding_step) {
    const std::string texts = R"({ "en": "x", "zh": "y" })";
    const std::string question = R"("ask": { "question": )" + texts + R"(, "why": )" + texts + R"(, "decided_at": "c",
        "choices": [{ "answer": "no", "right_when": { "nodes": "A", "up": true } },
                    { "answer": "yes", "right_when": { "nodes": "A", "up": false } }] })";
    const lesson::CompiledLesson lesson =
        compiled(step("a", question) + "," + step("b") + "," +
                 step("c", R"("inputs": [{ "after": 0, "do": "kill", "node": "A" }])"));
    ASSERT_TRUE(lesson.steps[0].question);
    EXPECT_EQ(lesson.steps[0].question->correct, 1U);
    EXPECT_EQ(lesson.steps[0].question->decided_at, 2U);
}

TEST(Compile, finds_steps_by_id_and_by_chapter) {
    const lesson::CompiledLesson lesson = compiled(step("a") + "," + step("b"));
    EXPECT_EQ(lesson.find_step("b"), 1U);
    EXPECT_EQ(lesson.find_step("c"), std::nullopt);
    EXPECT_EQ(lesson.first_step(0), 0U);
}

TEST(LessonDefects, include_a_condition_that_never_becomes_true) {
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("until": { "when": { "leader": "B" }, "within": 300 },
                                              "waits_for": { "en": "x", "zh": "y" })") +
                                           "," + step("b", R"("expect": [{ "leader": "B" }])"))),
              "step 1 'a': until: is not met within 300 ms (B: follower), expected a condition that comes true; in the "
              "end: A: leader, term 1, log [], commit index 0; B: follower, term 1, log [], commit index 0; C: "
              "follower, term 1, log [], commit index 0\n");
}

TEST(LessonDefects, include_a_condition_that_is_true_from_the_start) {
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("until": { "when": { "leader": "A" } },
                                              "waits_for": { "en": "x", "zh": "y" })"))),
              "step 1 'a': until: is true when the step begins, expected a condition to wait for\n");
}

TEST(LessonDefects, include_a_false_claim) {
    const std::string found =
        defects_of(lesson_with_steps(step("a", R"("expect": [{ "leader": "A" }, { "leader": "B" }])")));
    EXPECT_EQ(found.substr(0, found.find(", at")), "step 1 'a': expect[1]: is not true at the step's end");
}

TEST(LessonDefects, describe_the_actual_state_for_each_kind_of_claim) {
    const auto actual_state_for = [](const std::string& claim) {
        const std::string found = defects_of(lesson_with_steps(step("a", "\"expect\": [" + claim + "]")));
        const std::size_t open = found.find('(');
        return found.substr(open + 1, found.rfind(')') - open - 1);
    };
    EXPECT_EQ(actual_state_for(R"({ "nodes": "AB", "role": "leader", "term": 1 })"),
              "A: leader, of term 1; B: follower, of term 1");
    EXPECT_EQ(actual_state_for(R"({ "nodes": "B", "voted_for": "C", "value": 2, "commit": 1, "stored": 1 })"),
              "B: voted for A, at value 0, commit index 0, last index 0");
    EXPECT_EQ(
        actual_state_for(R"({ "nodes": "C", "holds": { "index": 2, "entry": "1: SET 5" }, "log": ["1: SET 5"] })"),
        "C: log [], no entry 2");
    EXPECT_EQ(actual_state_for(R"({ "leaders": 2 })"), "in the role leader: 1");
    EXPECT_EQ(actual_state_for(R"({ "client": 1, "state": "done" })"), "there is no client 1");
    EXPECT_EQ(actual_state_for(R"({ "logs": "differ" })"), "A: []; B: []; C: []");
    EXPECT_EQ(actual_state_for(R"({ "under_way": { "type": "RequestVote" } })"), "in flight: 0");
    EXPECT_EQ(actual_state_for(R"({ "links": ["A", "BC"] })"), "no link is cut");
    EXPECT_EQ(actual_state_for(R"({ "event": "becomes_leader" })"), "becomes_leader: 0 times");
    EXPECT_EQ(actual_state_for(R"({ "not": { "leader": "exists" } })"), "A: up");
    EXPECT_EQ(actual_state_for(R"({ "all": [{ "leader": "A" }, { "candidates": 1 }] })"), "in the role candidate: 0");
    EXPECT_EQ(actual_state_for(R"({ "any": [{ "leader": "B" }, { "candidates": 1 }] })"),
              "B: follower; in the role candidate: 0");
}

TEST(LessonDefects, do_not_prevent_showing_every_step) {
    const lesson::CompiledLesson lesson = lesson::compile(read(
        lesson_with_steps(step("a", R"("until": { "when": { "leader": "B" }, "within": 300 })") + "," + step("b"))));
    ASSERT_EQ(lesson.steps.size(), 2U);
    EXPECT_GT(lesson.steps[0].end, lesson.steps[0].start) << "it plays up to the time limit";
    EXPECT_EQ(lesson.steps[1].start, lesson.steps[0].end);
    EXPECT_EQ(lesson.steps[1].end, lesson.steps[0].end);
    EXPECT_EQ(lesson.defects.size(), 1U);
}

TEST(LessonDefects, include_a_camera_on_no_node) {
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("inputs": [{ "after": 0, "do": "kill", "node": "A" }],
                                              "camera": "leader")"))),
              "step 1 'a': camera: shows no node at the step's end, expected a node that exists\n");
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("camera": "AB")"))), "");
}

TEST(LessonDefects, include_a_pointer_at_nothing) {
    const std::string found =
        defects_of(lesson_with_steps(step("a", R"("point": [{ "node": "A" }, { "client": 1 }])")));
    EXPECT_EQ(found.substr(0, found.find(", at")), "step 1 'a': point[1]: points at nothing at the step's end");
}

TEST(LessonDefects, include_an_input_after_its_step_or_without_effect) {
    EXPECT_EQ(
        defects_of(lesson_with_steps(step("a", R"("until": 5, "inputs": [{ "after": 6, "do": "kill", "node": "A" }])") +
                                     "," + step("b", "\"until\": 5"))),
        "step 1 'a': inputs: has one after 6 ms, expected none after the step's end, at 5 ms\n");
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("until": 5, "inputs": [{ "after": 2, "do": "heal" }])"))),
              "step 1 'a': inputs: has a \"heal\" after 2 ms that changes nothing, expected an input with an effect\n");
}

TEST(LessonDefects, include_a_question_without_exactly_one_answer) {
    const std::string texts = R"({ "en": "x", "zh": "y" })";
    const auto question = [&](const std::string& at, const std::string& second) {
        return R"("ask": { "question": )" + texts + R"(, "why": )" + texts + R"(, "decided_at": ")" + at + R"(",
            "choices": [{ "node": "A", "right_when": { "leader": "A" } },
                        { "node": "B", "right_when": )" +
               second + "}] }";
    };
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", question("a", R"({ "leader": "exists" })")))),
              "step 1 'a': ask.choices: 2 of them come true at step \"a\", expected exactly one\n");
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", question("z", R"({ "leader": "B" })")))),
              "step 1 'a': ask.decided_at: is not a step of the same world at or after this one, expected one\n");
}

// The lesson card can show only one answer.
TEST(LessonDefects, include_a_step_that_answers_two_questions) {
    const std::string texts = R"({ "en": "x", "zh": "y" })";
    const std::string question = R"("ask": { "question": )" + texts + R"(, "why": )" + texts + R"(, "decided_at": "c",
        "choices": [{ "answer": "no", "right_when": { "nodes": "A", "up": false } },
                    { "answer": "yes", "right_when": { "nodes": "A", "up": true } }] })";
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", question) + "," + step("b", question) + "," + step("c"))),
              "step 2 'b': ask.decided_at: is step \"c\", which already answers another question, expected a step that "
              "answers one\n");
}

TEST(LessonDefects, include_a_text_that_is_missing_empty_too_long_or_badly_marked) {
    const auto with_text = [](const std::string& text) {
        return defects_of(lesson_with_steps(R"({ "id": "a", "text": )" + text + " }"));
    };
    EXPECT_EQ(with_text(R"({ "en": "x" })"),
              "step 1 'a': text.zh: is missing, expected the text in every language of the lesson\n");
    EXPECT_EQ(with_text(R"({ "en": "x", "zh": "" })"), "step 1 'a': text.zh: is empty, expected a text\n");
    EXPECT_EQ(with_text(R"({ "en": ")" + std::string(301, 'x') + R"(", "zh": "y" })"),
              "step 1 'a': text.en: has 301 characters, expected at most 300\n");
    EXPECT_EQ(with_text(R"({ "en": "a **b", "zh": "y" })"),
              "step 1 'a': text.en: has an unmatched **, expected pairs\n");
}

TEST(LessonDefects, include_a_waiting_step_without_waits_for) {
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("until": { "when": { "event": "sends_heartbeat" } })"))),
              "step 1 'a': waits_for: is missing, expected a few words that say what the step waits for\n");
}

TEST(LessonDefects, include_a_pointer_at_a_hidden_part) {
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", R"("hide": ["rings"], "point": [{ "ring": "B" }])"))),
              "step 1 'a': point[0]: points at something that is hidden here, expected something visible\n");
}

TEST(StepSubject, follows_from_what_happens_unless_the_step_names_it) {
    const std::string stops_b = R"("inputs": [{ "after": 0, "do": "kill", "node": "B" }])";
    const lesson::CompiledStep by_default = compiled(step("a", stops_b)).steps.front();
    EXPECT_EQ(by_default.subject_nodes, raft::NodeSet{1});
    EXPECT_EQ(by_default.marks, lesson::Marks{});

    const std::string keys = stops_b + R"(, "subject": ["c", "set 5"], "marks": ["votes"], "keep_as": "a")";
    const lesson::CompiledStep named = compiled(step("a", keys)).steps.front();
    EXPECT_EQ(named.subject_nodes, raft::NodeSet{2});
    EXPECT_EQ(named.subject_commands, (std::vector<raft::Command>{{raft::Op::Set, 5}}));
    EXPECT_EQ(named.marks, lesson::Marks{.votes = true});
    EXPECT_FALSE(named.kept_logs.empty());
}

TEST(Compile, a_step_opens_the_newest_matching_message_even_after_its_landing) {
    const std::string open = R"("open": { "type": "ClientRequest" })";
    const std::string asks = R"(, "inputs": [{ "after": 0, "do": "request", "client": 1, "to": "A", "op": "SET 5" }])";
    const lesson::CompiledLesson lesson =
        compiled(step("a", open + asks) + "," + step("b", open + R"(, "until": 300)") + "," + step("c", open + asks));
    EXPECT_EQ(lesson.steps[1].open_message, lesson.steps[0].open_message);
    EXPECT_GT(lesson.steps[2].open_message, lesson.steps[1].open_message);
    EXPECT_EQ(defects_of(lesson_with_steps(step("a", open))),
              "step 1 'a': open: matches no message, expected one that is sent by the step's end\n");
}

TEST(LessonSteps, log_view_gives_the_whole_lesson_the_table_and_overrides_the_camera) {
    const lesson::Lesson with_table = read(lesson_with_steps(step("a", R"("log_view": true, "camera": "B")")));
    EXPECT_TRUE(with_table.log_view);
    EXPECT_FALSE(with_table.chapters.at(0).steps.at(0).camera);
}

TEST(LessonDefects, exclude_a_pointer_at_a_node_message_while_clients_are_hidden) {
    for (const std::string type : {"RequestPreVote", "InstallSnapshotReply"}) {
        const std::string text = defects_of(lesson_with_steps(
            step("a", R"("hide": ["clients"], "point": [{ "message": { "type": ")" + type + R"(" } }])")));
        EXPECT_EQ(text.find("hidden"), std::string::npos) << text;
    }
}

TEST(LessonDefects, are_listed_in_file_order) {
    std::string steps;
    for (int i = 0; i < 12; ++i)
        steps += (i == 0 ? "" : ",") + step("b" + std::to_string(i), R"("expect": [{ "leader": "B" }])");
    const std::string text = defects_of(lesson_with_steps(steps));
    std::size_t at = 0;
    for (int i = 0; i < 12; ++i) {
        at = text.find("step " + std::to_string(i + 1) + " 'b" + std::to_string(i) + "':", at);
        ASSERT_NE(at, std::string::npos) << i;
    }
}

} // namespace
