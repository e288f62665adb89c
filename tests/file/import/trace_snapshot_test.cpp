// In an imported trace, a snapshot replaces a prefix of the log without causing false violations.
#include <gmock/gmock.h>

#include "tests/file/import/trace_helpers.h"

namespace file {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::IsEmpty;
using testing::Not;

TEST(TraceSnapshot, replaces_entries_that_were_never_committed) {
    const std::string before = R"({ "at": 1, "node": "A", "role": "leader", "term": 1, "log": [1] }
{ "at": 2, "node": "B", "role": "leader", "term": 2, "log": [2, 2] }
{ "at": 3, "node": "C", "term": 2, "log": [2, 2] }
{ "at": 4, "node": "B", "commit": 2 }
)";
    for (const std::string fields : {R"("first": 3, "log": [])", R"("snapshot": 2, "log": [])", R"("snapshot": 2)"}) {
        const Scenario scenario = load_trace(three_node_trace(
            before + R"({ "at": 5, "node": "A", "role": "follower", "term": 2, )" + fields + R"(, "commit": 2 })"));
        EXPECT_THAT(violations_in(scenario), IsEmpty()) << fields;
        EXPECT_EQ(at_end(scenario).servers[0].node.log.last_index(), 2U) << fields;
    }
}

TEST(TraceSnapshot, is_an_event_and_removes_nothing) {
    const Scenario scenario = load_trace(
        three_node_trace(R"({ "at": 1, "node": "A", "role": "leader", "term": 1, "log": [1, 1, 1], "commit": 3 }
{ "at": 2, "node": "A", "snapshot": 2, "log": [1] }
{ "at": 3, "node": "A", "snapshot": 2, "log": [1, 1] })"));
    EXPECT_THAT(events_in(scenario),
                ElementsAre("A becomes_leader", "A appends_request", "A appends_request", "A appends_request",
                            "A commits", "A takes_snapshot", "A appends_request"));
    EXPECT_EQ(at_end(scenario).servers[0].node.log.term_at(1), 1U) << "reported entries stay known";
    EXPECT_THAT(violations_in(scenario), IsEmpty());
}

// In many programs the log starts with the last entry of the snapshot, in place of the dummy.
TEST(TraceSnapshot, is_inferred_when_the_first_listed_entry_changes) {
    const auto state_line = [](const std::string& log, int commit) {
        return R"({ "node": "A", "role": "leader", "term": 3, "first": 0, "log": [)" + log + R"(], "commit": )" +
               std::to_string(commit) + " }\n";
    };
    const std::string dummy = R"({ "term": 0, "op": null }, )";
    const std::string a = R"({ "term": 1, "op": "a" })";
    const std::string b = R"({ "term": 3, "op": "b" })";
    const std::string c = R"({ "term": 3, "op": "c" })";
    const std::string snapshot_placeholder = R"({ "term": 3, "op": null })";
    const std::string all = dummy + a + ", " + b + ", " + c;
    for (const std::string& after : {b + ", " + c, snapshot_placeholder + ", " + c}) {
        const Scenario scenario = load_trace(three_node_trace(state_line(all, 3) + state_line(after, 3)));
        EXPECT_THAT(violations_in(scenario), IsEmpty()) << after;
        EXPECT_THAT(events_in(scenario), Contains("A takes_snapshot"));
        EXPECT_EQ(at_end(scenario).servers[0].node.log.last_index(), 3U);
    }
    // A follower that was far behind receives a snapshot that extends beyond its log.
    const Scenario behind = load_trace(three_node_trace(state_line(all, 2) + state_line(snapshot_placeholder, 9)));
    EXPECT_EQ(at_end(behind).servers[0].node.log.last_index(), 9U);
    // A leader that loses entries still violates a property.
    EXPECT_THAT(violations_in(load_trace(three_node_trace(state_line(all, 1) + state_line(dummy + a, 1)))),
                Not(IsEmpty()));
}

TEST(TraceSnapshot, placeholder_without_a_command_contradicts_no_command) {
    const auto trace_with = [](const std::string& op) {
        return load_trace(
            three_node_trace(R"({ "node": "A", "role": "leader", "term": 2, "log": [{ "term": 2, "op": "x" }] }
{ "node": "B", "term": 2, "log": [{ "term": 2, "op": null }] }
{ "node": "A", "log": [{ "term": 2, "op": )" +
                             op + " }] }"));
    };
    EXPECT_THAT(violations_in(trace_with("null")), IsEmpty());
    EXPECT_EQ(raft::foreign_command_text(at_end(trace_with("null")).servers[0].node.log.at(1).command), "x");
    EXPECT_THAT(violations_in(trace_with("\"y\"")), Contains(testing::StartsWith("leader_append_only")));
}

TEST(TraceLog, may_start_at_any_index) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "node": "A", "term": 58, "role": "leader", "first": 47481018, "log": [55, 58], "commit": 47481018 }
{ "node": "B", "term": 58, "first": 47481018, "log": [55], "commit": 47481018 })"));
    const sim::World world = at_end(scenario);
    EXPECT_EQ(world.servers[0].node.log.last_index(), 47481019U);
    EXPECT_EQ(world.servers[0].node.log.term_at(47481018), 55U);
    EXPECT_EQ(world.servers[1].node.last_applied, 47481018U);
    EXPECT_THAT(events_in(scenario), ElementsAre("A becomes_leader", "B adopts_term")) << "the rest predates the trace";
    EXPECT_THAT(violations_in(scenario), IsEmpty());
    const Scenario other = load_trace(
        three_node_trace(R"({ "node": "A", "term": 58, "first": 47481018, "log": [55, 58], "commit": 47481018 }
{ "node": "B", "term": 58, "first": 47481018, "log": [{ "term": 57, "op": "x" }], "commit": 47481018 })"));
    EXPECT_THAT(violations_in(other), Not(IsEmpty())) << "reported entries are still compared";
}

TEST(TraceLog, null_is_an_empty_list) {
    const Scenario scenario = load_trace(three_node_trace(R"({ "node": "A", "first": 1, "log": null }
{ "node": "B", "term": 1, "role": "candidate", "votes": { "granted": null } }
{ "event": "message_sent", "from": "A", "to": "B", "type": "AppendEntries", "entries": null })"));
    EXPECT_EQ(at_end(scenario).servers[0].node.log.last_index(), 0U);
}

TEST(TraceLog, is_not_assumed_empty_before_it_is_reported) {
    const auto trace_with_log = [](const std::string& log) {
        return load_trace(
            three_node_trace(R"({ "at": 1, "node": "A", "role": "leader", "term": 1, "log": [1], "commit": 1 }
{ "at": 5, "node": "C", "role": "leader", "term": 2 }
{ "at": 5, "node": "C", "log": )" +
                             log + "}"));
    };
    EXPECT_THAT(violations_in(trace_with_log("[1, 2]")), testing::IsEmpty());
    EXPECT_EQ(std::ranges::count(events_in(trace_with_log("[1, 2]")), "C appends_request"), 1);
    for (const char* incomplete_log : {"[2]", "[]"})
        EXPECT_THAT(violations_in(trace_with_log(incomplete_log)),
                    testing::ElementsAre(testing::StartsWith("leader_completeness")));
}

} // namespace
} // namespace file
