// Tests each kind of condition, both true and false, and each kind of pointer.
#include "raft/lesson/condition.h"

#include <gtest/gtest.h>

#include "raft/lesson/condition_json.h"
#include "raft/lesson/field_readers.h"
#include "raft/lesson/lesson.h"
#include "raft/sim/cursor.h"
#include "tests/lesson/lesson_text.h"

namespace {

// Five nodes. B leads term 1 and SET 5 is committed everywhere. Then A is stopped, the network is partitioned into AB
// and CDE, and only B has SET 3.
class Story : public testing::Test {
  protected:
    Story() : world(sim::make_world(kConfig)) {
        apply_input(sim::FireTimer{1});
        play(40);
        apply_input(sim::Request{1, raft::NodeId{1}, {raft::Op::Set, 5}});
        play(160);
        apply_input(sim::Kill{0});
        sim::Partition partition;
        partition.group = {0, 0, 1, 1, 1};
        apply_input(partition);
        apply_input(sim::Request{1, raft::NodeId{1}, {raft::Op::Set, 3}});
        play(20);
    }

    void apply_input(const sim::Input& input) {
        inputs.push_back({world.now, input});
        sim::apply(world, input);
    }
    void play(sim::Time ms) { sim::advance(world, world.now + ms * sim::kMillisecond); }

    // Replays the run to count the events that the condition refers to, then evaluates it.
    bool evaluate(const std::string& condition) const {
        const auto json = file::parse_json(condition);
        file::FirstProblem problem;
        const lesson::Condition parsed =
            lesson::read_condition(file::Field(&std::get<file::JsonValue>(json), "", problem), 5);
        if (problem.found()) ADD_FAILURE() << condition << ": " << problem.get()->message;
        lesson::EventCounter event_counter;
        event_counter.listen_for(parsed);
        sim::Cursor cursor(kConfig);
        cursor.play(sim::InputSequence(inputs), world.now, event_counter);
        return lesson::holds(parsed, {cursor.world(), event_counter});
    }

    lesson::PointedAt resolve_pointer(const std::string& pointer) const {
        const auto json = file::parse_json(pointer);
        file::FirstProblem problem;
        const lesson::Pointer parsed =
            lesson::read_pointer(file::Field(&std::get<file::JsonValue>(json), "", problem), 5, lesson_test::parts());
        if (problem.found()) ADD_FAILURE() << pointer << ": " << problem.get()->message;
        return lesson::resolve(std::span(&parsed, 1), world);
    }

    void expect_true_and_false(const std::string& true_condition, const std::string& false_condition) const {
        EXPECT_TRUE(evaluate(true_condition)) << true_condition;
        EXPECT_FALSE(evaluate(false_condition)) << false_condition;
        EXPECT_FALSE(evaluate("{ \"not\": " + true_condition + " }"));
        EXPECT_TRUE(evaluate("{ \"not\": " + false_condition + " }"));
    }

    static inline const sim::Config kConfig{.seed = 4};
    std::vector<sim::TimedInput> inputs;
    sim::World world;
};

TEST_F(Story, conditions_on_nodes_hold_as_written) {
    expect_true_and_false(R"({ "nodes": "B", "role": "leader" })", R"({ "nodes": "BC", "role": "leader" })");
    expect_true_and_false(R"({ "nodes": "A", "up": false })", R"({ "nodes": "B", "up": false })");
    expect_true_and_false(R"({ "nodes": "BCDE", "term": 1 })", R"({ "nodes": "B", "term": 2 })");
    expect_true_and_false(R"({ "nodes": "C", "voted_for": "B" })", R"({ "nodes": "C", "voted_for": null })");
    expect_true_and_false(R"({ "nodes": "BCDE", "value": 5 })", R"({ "nodes": "all", "value": 5 })");
    expect_true_and_false(R"({ "nodes": "B", "commit": 1 })", R"({ "nodes": "B", "commit": 2 })");
    expect_true_and_false(R"({ "nodes": "BCDE", "committed": 1 })", R"({ "nodes": "B", "committed": 2 })");
    expect_true_and_false(R"({ "nodes": "B", "stored": 2 })", R"({ "nodes": "C", "stored": 2 })");
    expect_true_and_false(R"({ "nodes": "B", "uncommitted": 1 })", R"({ "nodes": "B", "uncommitted": 0 })");
    expect_true_and_false(R"({ "nodes": "B", "log": ["1: SET 5", "1: SET 3"] })",
                          R"({ "nodes": "B", "log": ["1: SET 5"] })");
    expect_true_and_false(R"({ "nodes": "B", "holds": { "index": 2, "entry": "1: SET 3" } })",
                          R"({ "nodes": "C", "holds": { "index": 2, "entry": "1: SET 3" } })");
    expect_true_and_false(R"({ "nodes": "B", "paused": false })", R"({ "nodes": "B", "paused": true })");
}

TEST_F(Story, groups_refer_to_their_current_members) {
    expect_true_and_false(R"({ "nodes": "leader", "stored": 2 })", R"({ "nodes": "running", "stored": 2 })");
    expect_true_and_false(R"({ "nodes": "majority", "committed": 1 })", R"({ "nodes": "majority", "stored": 2 })");
    expect_true_and_false(R"({ "nodes": "running", "value": 5 })", R"({ "nodes": "all", "up": true })");
}

TEST_F(Story, roles_are_counted_and_named) {
    expect_true_and_false(R"({ "leader": "exists" })", R"({ "leader": "none" })");
    expect_true_and_false(R"({ "leader": "B" })", R"({ "leader": "A" })");
    expect_true_and_false(R"({ "leaders": 1 })", R"({ "leaders": 2 })");
    expect_true_and_false(R"({ "candidates": 0 })", R"({ "candidates": 1 })");
}

TEST_F(Story, conditions_on_clients_logs_and_links_hold_as_written) {
    expect_true_and_false(R"({ "client": 1, "state": "waiting" })", R"({ "client": 1, "state": "done" })");
    EXPECT_FALSE(evaluate(R"({ "client": 2, "state": "waiting" })"));
    expect_true_and_false(R"({ "logs": "agree", "nodes": "CDE" })", R"({ "logs": "agree" })");
    expect_true_and_false(R"({ "logs": "differ" })", R"({ "logs": "differ", "nodes": "CDE" })");
    expect_true_and_false(R"({ "links": ["AB", "CDE"] })", R"({ "links": ["ABCDE"] })");
    EXPECT_FALSE(evaluate(R"({ "links": ["A", "B", "CDE"] })"));
}

TEST_F(Story, conditions_and_pointers_match_messages_in_flight) {
    apply_input(sim::FireTimer{1});
    expect_true_and_false(R"({ "under_way": { "type": "AppendEntries", "from": "B", "to": "A" } })",
                          R"({ "under_way": { "type": "RequestVote" } })");
    // The messages to C, D and E are in flight too, but will be lost at the cut.
    expect_true_and_false(R"({ "under_way": { "from": "leader" }, "count": 1 })",
                          R"({ "under_way": { "from": "leader" }, "count": 4 })");
    EXPECT_EQ(resolve_pointer(R"({ "message": { "from": "B", "entries": true } })").targets.size(), 4U);
    EXPECT_TRUE(resolve_pointer(R"({ "message": { "type": "RequestVoteReply", "granted": true } })").empty());
}

TEST_F(Story, leader_in_an_event_condition_means_the_leader_at_that_time) {
    apply_input(sim::Kill{1});
    expect_true_and_false(R"({ "event": "commits", "node": "leader", "count": 1 })",
                          R"({ "event": "commits", "node": "leader", "count": 0 })");
    expect_true_and_false(R"({ "leader": "none" })", R"({ "event": "commits", "node": "running", "count": 0 })");
}

TEST_F(Story, event_conditions_count_matching_events) {
    expect_true_and_false(R"({ "event": "becomes_leader", "node": "B", "term": 1 })",
                          R"({ "event": "becomes_leader", "node": "C" })");
    expect_true_and_false(R"({ "event": "grants_vote", "peer": "B", "count": 4 })",
                          R"({ "event": "grants_vote", "peer": "A" })");
    expect_true_and_false(R"({ "event": "commits", "index": 1, "rule": "commit_only_current_term", "held": true })",
                          R"({ "event": "commits", "index": 2 })");
    expect_true_and_false(
        R"({ "event": "message_delivered", "message": { "type": "RequestVote", "to": "E" }, "count": 1 })",
        R"({ "event": "message_delivered", "message": { "type": "RequestVote", "to": "B" } })");
    expect_true_and_false(R"({ "event": "client_done", "client": 1 })", R"({ "event": "client_failed" })");
    expect_true_and_false(R"({ "event": "kill", "node": "A" })", R"({ "event": "heal" })");
    expect_true_and_false(R"({ "event": "restart", "count": 0 })", R"({ "event": "kill", "count": 2 })");
}

TEST_F(Story, conditions_combine) {
    expect_true_and_false(R"({ "all": [{ "leader": "B" }, { "leaders": 1 }] })",
                          R"({ "all": [{ "leader": "B" }, { "leaders": 2 }] })");
    expect_true_and_false(R"({ "any": [{ "leader": "A" }, { "leader": "B" }] })",
                          R"({ "any": [{ "leader": "A" }, { "leaders": 2 }] })");
}

TEST_F(Story, pointers_resolve_to_existing_targets) {
    using Targets = std::vector<sim::TextTarget>;
    using sim::NodePart;
    using sim::Target;
    EXPECT_EQ(resolve_pointer(R"({ "node": "leader" })").targets, Targets{Target(sim::NodeTarget{1})});
    EXPECT_EQ(resolve_pointer(R"({ "log": "AB" })").targets,
              (Targets{sim::PartTarget{0, NodePart::Log}, sim::PartTarget{1, NodePart::Log}}));
    EXPECT_EQ(resolve_pointer(R"({ "entry": { "nodes": "all", "index": 2 } })").targets,
              Targets{Target(sim::EntryTarget{1, 2})});
    EXPECT_EQ(resolve_pointer(R"({ "link": ["D", "B"] })").targets, Targets{Target(sim::LinkTarget{1, 3})});
    EXPECT_EQ(resolve_pointer(R"({ "client": 1 })").targets, Targets{Target(sim::ClientTarget{1})});
    EXPECT_EQ(resolve_pointer(R"({ "panel": "timeline" })"), (lesson::PointedAt{{}, {"timeline"}}));
    EXPECT_EQ(resolve_pointer(R"({ "ring": "all" })").targets.size(), 4U); // a stopped node has no timer
    EXPECT_TRUE(resolve_pointer(R"({ "client": 2 })").empty());
    EXPECT_TRUE(resolve_pointer(R"({ "votes": "all" })").empty());
    EXPECT_TRUE(resolve_pointer(R"({ "entry": { "nodes": "C", "index": 2 } })").empty());
}

TEST(Texts, fall_back_on_the_first_language) {
    lesson::Texts texts;
    EXPECT_EQ(texts.in("en"), "");
    texts.add("en", "one");
    texts.add("zh", "二");
    EXPECT_EQ(texts.in("zh"), "二");
    EXPECT_EQ(texts.in("de"), "one");
}

TEST(Texts, are_split_at_bold_markers) {
    EXPECT_EQ(lesson::spans("a **b** c"), (std::vector<lesson::Span>{{"a ", false}, {"b", true}, {" c", false}}));
    EXPECT_EQ(lesson::spans("**b**"), (std::vector<lesson::Span>{{"b", true}}));
    EXPECT_TRUE(lesson::spans("").empty());
    EXPECT_EQ(lesson::strip_markup("a **b** c"), "a b c");
}

} // namespace
