// An imported trace plays exactly as it was reported, and nothing is invented.
#include "tests/file/import/trace_helpers.h"

#include <gmock/gmock.h>

#include "raft/file/text/command_text.h"
#include "raft/sim/capabilities.h"

namespace file {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsSupersetOf;
using testing::StartsWith;

TEST(ImportedTrace, shows_each_node_as_reported) {
    const Scenario scenario = load_trace(R"({ "event": "cluster", "nodes": ["n1", "n2", "n3"], "name": "Mine" }
{ "at": 1000, "node": "n2", "role": "candidate", "term": 4, "voted_for": "n2" }
{ "at": 1010, "node": "n2", "role": "leader", "log": [{ "term": 3, "op": "put a" }, { "term": 4, "op": 17 }] }
{ "at": 1020, "node": "n3", "term": 4, "leader": "n2", "voted_for": null, "log": [3, 4], "commit": 1 })");
    EXPECT_EQ(scenario.name, "Mine");
    EXPECT_EQ(scenario.until, 1020 * sim::kMillisecond);
    const sim::World world = at_end(scenario);
    ASSERT_EQ(world.node_count(), 3);
    const raft::Node& leader = world.servers[1].node;
    EXPECT_EQ(leader.role, raft::Role::Leader);
    EXPECT_EQ(leader.current_term, 4U);
    EXPECT_EQ(leader.voted_for, 1);
    EXPECT_EQ(raft::foreign_command_text(leader.log.at(1).command), "put a");
    EXPECT_EQ(raft::foreign_command_text(leader.log.at(2).command), "17");
    const raft::Node& follower = world.servers[2].node;
    EXPECT_EQ(follower.leader, 1);
    EXPECT_EQ(follower.commit_index, 1U);
    EXPECT_EQ(follower.log.term_at(2), 4U);
    EXPECT_EQ(raft::foreign_command_text(follower.log.at(2).command), "?") << "only the term was reported";
    EXPECT_EQ(sim::current_leader(world), 1);
}

TEST(ImportedTrace, infers_node_events_from_successive_states) {
    const Scenario scenario = load_trace(three_node_trace(R"({ "at": 1, "node": "A", "role": "candidate", "term": 1 }
{ "at": 2, "node": "B", "term": 1, "voted_for": "A" }
{ "at": 3, "node": "A", "role": "leader" }
{ "at": 4, "node": "A", "log": [{ "term": 1, "op": "SET 5" }] }
{ "at": 5, "node": "B", "log": [{ "term": 1, "op": "SET 5" }] }
{ "at": 6, "node": "A", "commit": 1 }
{ "at": 7, "node": "B", "commit": 1 }
{ "at": 8, "node": "A", "term": 2 }
{ "at": 9, "node": "B", "log": [] })"));
    EXPECT_THAT(events_in(scenario),
                ElementsAre("A starts_election", "B adopts_term", "B grants_vote", "A becomes_leader",
                            "A appends_request", "B appends_entries", "A commits", "B learns_commit", "A adopts_term",
                            "A steps_down", "B removes_conflict"));
}

TEST(ImportedTrace, follows_membership_changes) {
    const Scenario scenario = load_trace(R"({ "event": "cluster", "nodes": 4, "members": "ABC" }
{ "at": 1, "node": "A", "role": "leader", "term": 1, "learners": ["D"] }
{ "at": 2, "node": "A", "members": ["A", "B", "D"], "old_members": "ABC", "learners": [] }
{ "at": 3, "event": "kill", "node": "B" }
{ "at": 4, "event": "restart", "node": "B" }
{ "at": 5, "node": "A", "members": "ABD" })");
    EXPECT_THAT(events_in(scenario),
                ElementsAre("A becomes_leader", "A uses_members", "B kill", "B restart", "A uses_members"));
    sim::Cursor cursor(scenario.config);
    const auto nodes = [](const std::string& names) { return *parse_nodes(names, 4); };
    cursor.play({}, 1 * sim::kMillisecond);
    EXPECT_EQ(sim::configuration_of(cursor.world()), (raft::Configuration{nodes("ABC"), {}}));
    EXPECT_TRUE(replicates_to(cursor.world().servers[0].node, 3)) << "a learner gets the log";
    cursor.play({}, 2 * sim::kMillisecond);
    EXPECT_EQ(sim::configuration_of(cursor.world()), (raft::Configuration{nodes("ABD"), nodes("ABC")}));
    cursor.play({}, 5 * sim::kMillisecond);
    EXPECT_EQ(sim::configuration_of(cursor.world()), (raft::Configuration{nodes("ABD"), {}}));
    EXPECT_EQ(cursor.world().servers[1].node.configuration.members, nodes("ABC")) << "B has not reported other members";
    EXPECT_EQ(write_scenario(scenario).find("\"members\": \"ABC\",\n"), std::string::npos);
    EXPECT_EQ(std::get<Scenario>(read_scenario(write_scenario(scenario))), scenario);
}

TEST(ImportedTrace, empty_member_list_is_rejected) {
    EXPECT_THAT(trace_error(R"({ "event": "cluster", "nodes": 3, "members": [] })"), StartsWith("line 1: members"));
}

TEST(ImportedTrace, empty_list_clears_the_log_whatever_its_first_index) {
    for (const std::string first : {"0", "1"}) {
        const Scenario scenario = load_trace(three_node_trace(R"({ "node": "A", "term": 1, "log": [1, 1] }
{ "node": "A", "log": [], "first": )" + first + " }"));
        EXPECT_EQ(at_end(scenario).servers[0].node.log.last_index(), 0U) << "from " << first << " on";
    }
}

TEST(ImportedTrace, repeated_state_produces_no_events) {
    const std::string same = R"({ "node": "A", "role": "leader", "term": 2, "log": [2, 2], "commit": 2 })";
    const Scenario scenario = load_trace(three_node_trace(same + "\n" + same + "\n\n" + same));
    EXPECT_THAT(events_in(scenario),
                ElementsAre("A becomes_leader", "A appends_request", "A appends_request", "A commits"));
    EXPECT_EQ(scenario.until, 3 * sim::kMillisecond) << "without times a millisecond passes from line to line";
}

TEST(ImportedTrace, absolute_timestamps_count_from_the_first_event) {
    const auto until = [](const std::string& header, const std::string& events) {
        return load_trace(header + "\n" + events).until;
    };
    const std::string dated =
        "{ \"at\": 1797718845297.9714, \"node\": 1 }\n{ \"at\": 1797718845317.9719, \"node\": 1 }";
    EXPECT_EQ(until(R"({ "event": "cluster", "nodes": [1] })", dated), 20 * sim::kMillisecond);
    EXPECT_EQ(until(R"({ "event": "cluster", "nodes": [1], "at": 1797718845200 })", dated), 117'971);
}

TEST(ImportedTrace, time_may_be_a_date) {
    const auto trace_until = [](const std::string& date) {
        return R"({ "event": "cluster", "nodes": 1, "at": 1709251199000 })" +
               ("\n{ \"node\": \"A\", \"at\": \"" + date + "\" }");
    };
    for (const std::string date : {"2024-03-01T00:00:01.25Z", "2024-03-01 00:00:01,250",
                                   "2024-02-29T19:00:01.250000999-05:00", "2024/03/01 05:30:01.25+0530"})
        EXPECT_EQ(load_trace(trace_until(date)).until, 2250 * sim::kMillisecond) << date;
    for (const std::string date : {"2024-02-30T00:00:00Z", "2024-03-01", "2024-03-01T00:00:01 PST"})
        EXPECT_THAT(trace_error(trace_until(date)), StartsWith("line 2: at: is ")) << date;
}

TEST(ImportedTrace, commit_index_is_as_reported_and_adds_no_entries) {
    const std::string before = R"({ "node": "A", "term": 1, "log": [1], "commit": 1 })" + std::string("\n");
    for (const raft::Index commit : {0U, 3U}) {
        const Scenario scenario = load_trace(
            three_node_trace(before + R"({ "node": "A", "log": [1], "commit": )" + std::to_string(commit) + " }"));
        EXPECT_THAT(events_in(scenario),
                    ElementsAre("A adopts_term", "A appends_entries", "A learns_commit", "A learns_commit"));
        const sim::World world = at_end(scenario);
        EXPECT_EQ(world.servers[0].node.commit_index, commit);
        EXPECT_EQ(world.servers[0].node.log.last_index(), 1U);
        EXPECT_EQ(world.committed.index, 1U);
    }
}

TEST(ImportedTrace, commit_index_and_snapshot_do_not_report_a_log) {
    const Scenario scenario = load_trace(three_node_trace(R"({ "node": "A", "term": 1, "snapshot": 2, "commit": 2 }
{ "node": "A", "commit": 5 })"));
    EXPECT_FALSE(sim::Capabilities(scenario.config).knows_log(0));
    EXPECT_THAT(events_in(scenario), testing::Not(testing::Contains("A appends_entries")));
    EXPECT_THAT(violations_in(scenario), testing::IsEmpty());
}

TEST(ImportedTrace, has_a_reason_only_where_one_was_reported) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "node": "A", "event": "becomes_leader", "term": 1, "rule": "lead_with_majority", "why": { "votes": 2, "needed": 2 } }
{ "node": "B", "event": "refuses_vote", "peer": "C" })"));
    std::vector<bool> has_reason;
    const auto on_event = [&](const sim::World&, const sim::TraceEvent& event) {
        const auto& acted = std::get<sim::NodeActed>(event.payload);
        has_reason.push_back(acted.has_rule);
        EXPECT_EQ(acted.event.reason.used_facts().size(), acted.has_rule ? 2U : 0U);
    };
    sim::Cursor(scenario.config).play({}, *scenario.until, on_event);
    EXPECT_THAT(has_reason, ElementsAre(true, false));
}

TEST(ImportedTrace, messages_are_in_flight_from_send_to_delivery_or_loss) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "at": 10, "event": "message_sent", "message": "x", "from": "A", "to": "B", "type": "RequestVote", "term": 1 }
{ "at": 10, "event": "message_sent", "from": "A", "to": "C", "type": "RequestVote", "term": 1 }
{ "at": 11, "event": "message_sent", "from": "A", "to": "C", "type": "RequestVote", "term": 2 }
{ "at": 20, "event": "message_delivered", "message": "x" }
{ "at": 30, "event": "message_lost", "from": "A", "to": "C", "type": "RequestVote", "term": 1, "lost_by": "cut" })"));
    history::Run run(scenario.config);
    const sim::World& mid_flight = run.at(15 * sim::kMillisecond);
    ASSERT_EQ(mid_flight.network.in_flight_count(), 2U) << "the fate of one message was not reported";
    EXPECT_EQ(mid_flight.network.find(1)->due, 20 * sim::kMillisecond);
    EXPECT_EQ(mid_flight.network.find(2)->due, 30 * sim::kMillisecond);
    EXPECT_TRUE(mid_flight.network.find(2)->lost);
    EXPECT_EQ(run.at(20 * sim::kMillisecond).network.in_flight_count(), 1U);
    EXPECT_EQ(run.at(30 * sim::kMillisecond).network.in_flight_count(), 0U);
}

TEST(ImportedTrace, reports_a_delivery_without_a_matching_send) {
    const Scenario scenario = load_trace(three_node_trace(
        R"({ "event": "message_delivered", "from": "A", "to": "B", "type": "AppendEntries", "entries": 2 })"));
    EXPECT_THAT(events_in(scenario), ElementsAre("B message_delivered"));
}

TEST(ImportedTrace, stops_and_restarts_processes_and_partitions_the_network) {
    const Scenario scenario =
        load_trace(three_node_trace(R"({ "at": 1, "node": "A", "role": "leader", "term": 1, "log": [1] }
{ "at": 2, "event": "kill", "node": "A" }
{ "at": 3, "event": "partition", "groups": [["A", "B"], ["C"]] }
{ "at": 4, "node": "A", "role": "follower" }
{ "at": 4, "node": "A", "commit": 1 }
{ "at": 5, "event": "heal" })"));
    history::Run run(scenario.config);
    EXPECT_FALSE(run.at(2 * sim::kMillisecond).servers[0].up);
    const sim::World partitioned = run.at(3 * sim::kMillisecond);
    EXPECT_TRUE(partitioned.network.link(0, 2).cut);
    EXPECT_FALSE(partitioned.network.link(0, 1).cut);
    const sim::World& healed = run.at(5 * sim::kMillisecond);
    EXPECT_FALSE(healed.network.link(0, 2).cut);
    EXPECT_TRUE(healed.servers[0].up) << "a node that does something is up";
    EXPECT_EQ(healed.servers[0].node.log.last_index(), 1U) << "it keeps its persistent state";
}

TEST(ImportedTrace, ignores_user_inputs_and_does_not_advance_by_itself) {
    const Scenario scenario = load_trace(three_node_trace(R"({ "at": 5, "node": "A", "role": "leader", "term": 1 })"));
    sim::World world = at_end(scenario);
    const sim::World before = world;
    for (const sim::Input& input :
         std::vector<sim::Input>{sim::Kill{0}, sim::FireTimer{1}, sim::Isolate{0},
                                 sim::Request{1, {}, {raft::Op::Set, 1}}, sim::SetTimeMode{sim::TimeMode::Manual}}) {
        EXPECT_FALSE(sim::has_effect(world, input)) << sim::name_of(input);
        sim::apply(world, input);
        EXPECT_EQ(world, before) << sim::name_of(input);
    }
    EXPECT_EQ(sim::next_due(world), sim::kNever);
    sim::advance(world, sim::kSecond);
    EXPECT_EQ(world.events, before.events);
}

TEST(ImportedTrace, values_are_known_only_for_our_own_commands) {
    const auto value_known = [](const std::string& op) {
        const Scenario scenario = load_trace(
            three_node_trace(R"({ "node": "A", "log": [{ "term": 1, "op": ")" + op + R"(" }], "commit": 1 })"));
        const sim::World world = at_end(scenario);
        const bool known = sim::Capabilities(world).knows(sim::Detail::Value);
        EXPECT_EQ(world.servers[0].node.machine.value, known ? 7 : 0);
        return known;
    };
    EXPECT_TRUE(value_known("SET 7"));
    EXPECT_FALSE(value_known("put 7"));
}

TEST(ImportedTrace, survives_a_round_trip_through_a_scenario) {
    const Scenario scenario =
        load_trace(three_node_trace(R"({ "at": 1.5, "node": "A", "role": "leader", "term": 1, "note": "é \n" }
{ "at": 3, "event": "message_sent", "from": "A", "to": "B", "type": "AppendEntries", "term": 1 })"));
    const std::string text = write_scenario(scenario);
    const Scenario reloaded = read(text);
    EXPECT_EQ(reloaded, scenario);
    EXPECT_EQ(events_in(reloaded), events_in(scenario));
    EXPECT_EQ(write_scenario(reloaded), text);
}

TEST(ImportedTrace, error_names_the_line_and_what_was_expected) {
    const auto error_for = [](const std::string& line) {
        return trace_error(three_node_trace("\n{ \"node\": \"A\", \"term\": 1 }\n" + line));
    };
    EXPECT_EQ(
        error_for("{ \"node\": 1 }"),
        "line 4: node: is 1, expected one of the nodes A, B, C; the first line may name them: \"nodes\": [1, 2, 3]");
    EXPECT_EQ(error_for("{ \"term\": 2 }"), "line 4: node: is missing, expected one of the nodes A, B, C");
    EXPECT_THAT(error_for(R"({ "node" "A" })"), StartsWith("line 4, column "));
    EXPECT_EQ(error_for(R"([{"term": 7}])"), "line 4: is a list, expected an object");
    EXPECT_THAT(error_for(R"({ "node": "A", "event": "wins" })"), StartsWith("line 4: event: is \"wins\", expected "));
    EXPECT_THAT(error_for(R"({ "node": "A", "event": "becomes_leader" })"), StartsWith("line 4: term: is missing"));
    EXPECT_THAT(error_for(R"({ "node": "A", "event": "grants_vote" })"), StartsWith("line 4: peer: is missing"));
    EXPECT_THAT(error_for(R"({ "node": "A", "role": "boss" })"),
                StartsWith("line 4: role: is \"boss\", expected \"follower\""));
    EXPECT_THAT(error_for(R"({ "event": "message_sent", "from": "A", "to": "A", "type": "RequestVote" })"),
                StartsWith("line 4: to: is \"A\", expected a node other than"));
    EXPECT_THAT(error_for(R"({ "event": "message_sent", "from": "A", "to": "B", "type": "Ping" })"),
                StartsWith("line 4: type: is \"Ping\", expected one of RequestVote"));
    EXPECT_THAT(error_for(R"({ "node": "A", "at": 9000 })" + std::string("\n{ \"node\": \"A\", \"at\": 70 }")),
                StartsWith("line 5: at: is 70, expected lines in time order"));
    EXPECT_THAT(trace_error(R"({ "event": "cluster", "nodes": 12 })"), StartsWith("line 1: nodes: is 12, expected"));
    EXPECT_THAT(problem_of(scenario_with(R"("told": [{ "event": "cluster", "nodes": 3 }, { "node": 7 }])")).location,
                HasSubstr("told, line 2"));
}

TEST(ImportedTrace, may_end_in_the_middle_of_a_line) {
    const std::string complete = three_node_trace(R"({ "node": "A", "term": 4 })");
    const std::string truncated = complete + "\n{ \"node\": \"A\", \"te";
    EXPECT_EQ(at_end(load_trace(truncated)).servers[0].node.current_term, 4U);
    EXPECT_THAT(trace_error(truncated + "\n"), StartsWith("line 3, column ")) << "this line was written to its end";
}

// A few bytes can describe billions of entries.
TEST(ImportedTrace, malicious_file_neither_hangs_nor_exhausts_memory) {
    const std::string huge_commit = R"({ "node": "A", "commit": 999999999999 })";
    EXPECT_EQ(at_end(load_trace(three_node_trace(huge_commit))).servers[0].node.commit_index, 999999999999U);
    EXPECT_THAT(trace_error(three_node_trace(R"({ "node": "A", "log": [1] }
{ "node": "A", "log": 999999999999 })")),
                HasSubstr("too many entries"));
    EXPECT_THAT(
        trace_error(three_node_trace(
            R"({ "event": "message_sent", "from": "A", "to": "B", "type": "AppendEntries", "entries": 900000000 })")),
        HasSubstr("expected an integer"));
    std::string lines;
    for (int i = 0; i < 100; ++i)
        lines += "{ \"node\": \"A\", \"log\": [1] }\n{ \"node\": \"A\", \"log\": 900000 }\n";
    EXPECT_THAT(trace_error(three_node_trace(lines)), HasSubstr("too many entries"));
}

} // namespace
} // namespace file
