// Scenarios with names, and with timeouts and delays for single nodes and links.
#include <gmock/gmock.h>

#include "raft/file/import/trace_json.h"
#include "raft/file/scenario/scenario.h"
#include "raft/file/text/name_text.h"
#include "raft/sim/cursor.h"

namespace file {
namespace {

std::variant<Scenario, Problem> read_with_nodes(const std::string& nodes, const std::string& inputs = "") {
    return read_scenario(R"({"raftarium": 9, "nodes": )" + nodes + R"(, "inputs": [)" + inputs + "]}");
}

// Also checks that saving keeps the scenario.
Scenario named_scenario(const std::string& inputs) {
    Scenario scenario = std::get<Scenario>(read_with_nodes(R"(["S1", "S2", "Server 3"])", inputs));
    EXPECT_EQ(std::get<Scenario>(read_scenario(write_scenario(scenario))), scenario);
    return scenario;
}

sim::World named_world_at(int ms, const std::string& inputs) {
    const Scenario scenario = named_scenario(inputs);
    sim::Cursor cursor(scenario.config);
    cursor.play(sim::InputSequence(scenario.inputs), ms * sim::kMillisecond);
    return cursor.world();
}

TEST(NodeNames, mean_the_same_in_inputs_as_the_letters) {
    EXPECT_EQ(named_scenario(R"({"at": 1, "do": "kill", "node": "s2"},
                                {"at": 2, "do": "partition", "groups": ["S1, Server 3", "S2"]},
                                {"at": 3, "do": "members", "members": "S2 S1"})"),
              named_scenario(R"({"at": 1, "do": "kill", "node": "B"},
                                {"at": 2, "do": "partition", "groups": ["AC", "B"]},
                                {"at": 3, "do": "members", "members": "AB"})"));
}

TEST(NodeNames, are_refused_with_the_reason_if_they_are_ambiguous) {
    for (const auto& [name, reason] : {std::pair{"s1", "letter case"},
                                       {"a", "letters A to I"},
                                       {"BC", "letters A to I"},
                                       {"Leader", "meaning of its own"},
                                       {"2", "like a term"},
                                       {"x**", "without"},
                                       {"x\\ny", "printable"},
                                       {"thirteen long", "at most 12"}}) {
        const auto problem = std::get<Problem>(read_with_nodes(R"(["S1", ")" + std::string(name) + "\"]"));
        EXPECT_EQ(problem.location, "nodes[1]");
        EXPECT_THAT(problem.message, testing::HasSubstr(reason));
    }
}

TEST(NodeNames, are_continued_for_an_added_server_so_that_the_run_opens_again) {
    for (const auto& [nodes, next] : {std::pair{R"(["n08", "n09"])", "n10"},
                                      {R"-(["L", "(a)"])-", "(b)"},
                                      {R"(["S2", "s1"])", "C"},
                                      {R"(["x", "twelve-long9"])", "C"}}) {
        Scenario scenario = std::get<Scenario>(read_with_nodes(nodes));
        scenario.config = sim::with_spare_server(scenario.config);
        EXPECT_EQ(scenario.config.names.of(2), next);
        EXPECT_EQ(std::get<Scenario>(read_scenario(write_scenario(scenario))), scenario);
    }
}

TEST(NodeNames, that_are_long_get_different_abbreviations) {
    const sim::NodeNames names(std::vector<std::string>{"Alice", "Alina", "Server 3", "Carol"});
    EXPECT_THAT((std::array{names.brief(0), names.brief(1), names.brief(2), names.brief(3)}),
                testing::ElementsAre("A…ce", "A…na", "S3", "Car."));
}

TEST(NodeNames, an_abbreviation_has_no_digit_that_the_name_lacks) {
    const std::vector<std::vector<std::string>> clusters{
        {"us-east-1", "us-west-1", "us-east-2"}, {"node-1001", "node-1002", "node-2001"},
        {"rack-a-west", "rack-b-west", "db1"},   {"s1", "server1", "store1"},
        {"aaaaaaaa", "aaaaaaaaa", "aaaaaaaaaa"}, {"北京机房一号", "北京机房二号", "北京机房三号"}};
    for (const std::vector<std::string>& given : clusters) {
        const sim::NodeNames names(given);
        for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
            const std::string brief = names.brief(node);
            SCOPED_TRACE(names.of(node) + " as " + brief);
            EXPECT_EQ(sim::first_characters(brief, sim::kMaxBriefNameLength), brief);
            for (const char digit : std::string_view("0123456789"))
                EXPECT_LE(std::ranges::count(brief, digit), std::ranges::count(names.of(node), digit));
            for (raft::NodeId other = 0; other < node; ++other)
                EXPECT_NE(brief, names.brief(other));
        }
    }
    EXPECT_EQ(sim::NodeNames(clusters.front()).brief(1), "uw1");
}

TEST(NodeNames, of_a_trace_are_its_own_if_they_fit) {
    for (const auto& [nodes, shown] :
         {std::pair{R"(["n1", "n2"])", "n1 n2"}, {"[0, 1]", "S0 S1"}, {R"(["n1", "node2"])", "A B"}}) {
        const auto trace =
            std::get<Scenario>(read_trace(R"({"event": "cluster", "nodes": )" + std::string(nodes) + "}\n"));
        EXPECT_EQ(trace.config.names.spaced({0, 1}), shown);
        EXPECT_EQ(std::get<Scenario>(read_scenario(write_scenario(trace))).config.names, trace.config.names);
    }
}

TEST(NodeNames, a_typed_letter_means_the_node_with_that_label_but_a_letter_in_a_file_means_a_position) {
    const sim::NodeNames names = closest_names(std::vector<std::string>{"C", "A", "B"});
    const sim::NodeNames typed = names_as_typed(names);
    EXPECT_EQ(find_node("A", 3, typed), 1);
    EXPECT_EQ(find_node("(A)", 3, typed), 1);
    EXPECT_EQ(find_nodes("AB", 3, typed), (raft::NodeSet{1, 2}));
    EXPECT_EQ(find_node("A", 3, names), 0);
    EXPECT_EQ(find_nodes("AB", 3, names), (raft::NodeSet{0, 1}));

    const sim::NodeNames figure_7 = names_as_typed(sim::NodeNames(std::vector<std::string>{"L", "(a)", "(b)"}));
    EXPECT_EQ(find_node("b", 3, figure_7), 2);
    EXPECT_EQ(find_node("B", 3, figure_7), 1);
}

TEST(OwnTimeout, counts_from_the_start_of_the_running_timer_and_outlasts_the_timing_of_the_cluster) {
    const std::string inputs = R"({"at": 40, "do": "timing", "node": "S2", "election_ms": [100, 100]},
                                  {"at": 50, "do": "timing", "election_ms": [900, 900]},
                                  {"at": 70, "do": "timing", "node": "S2", "election_ms": "cluster"})";
    const sim::World world = named_world_at(60, inputs);
    EXPECT_EQ(world.servers[1].timer_due, 100 * sim::kMillisecond);
    EXPECT_EQ(sim::election_timeouts(world), (sim::Range{100 * sim::kMillisecond, 900 * sim::kMillisecond}));
    EXPECT_EQ(named_world_at(80, inputs).servers[1].timer_due, 900 * sim::kMillisecond);
}

TEST(OwnTimeout, shortens_the_leases_of_the_other_nodes) {
    sim::World world = named_world_at(0, R"({"at": 0, "do": "timing", "node": "S2", "election_ms": [60, 60]})");
    world.servers[0].lease.since = 0;
    EXPECT_LT(sim::lease_expiry(world, 0), 60 * sim::kMillisecond);
}

TEST(OwnTimeout, is_how_long_a_leader_waits_to_hear_from_a_majority) {
    sim::Config config;
    config.options.extensions = {raft::Rule::CheckQuorum};
    config.timing.latency = {200 * sim::kMillisecond, 200 * sim::kMillisecond};
    sim::World world = sim::make_world(config);
    for (raft::NodeId node = 0; node < world.node_count(); ++node)
        sim::apply(world, sim::SetOwnTimeout{node, sim::Range{(node + 1) * sim::kSecond, (node + 1) * sim::kSecond}});
    sim::advance(world, 5 * sim::kSecond);
    EXPECT_EQ(sim::current_leader(world), 0);
    EXPECT_EQ(world.servers[0].node.current_term, 1U);
}

TEST(InputsOnLinks, apply_in_both_directions_only_if_they_say_so) {
    const sim::World world =
        named_world_at(0, R"({"at": 0, "do": "loss", "percent": 30, "from": "A", "to": "B", "both": true},
                             {"at": 0, "do": "loss", "percent": 30, "from": "A", "to": "C"})");
    EXPECT_EQ(world.network.link(1, 0).loss_percent, 30);
    EXPECT_EQ(world.network.link(2, 0).loss_percent, 0);
}

TEST(InputsOnLinks, can_make_a_link_follow_the_cluster_again) {
    const sim::World world =
        named_world_at(1, R"({"at": 0, "do": "latency", "ms": [40, 40], "from": "A", "to": "B", "both": true},
                             {"at": 1, "do": "latency", "ms": "cluster", "from": "A", "to": "B"})");
    EXPECT_EQ(world.network.latency(0, 1), nullptr);
    EXPECT_NE(world.network.latency(1, 0), nullptr);
}

TEST(InputsOnLinks, mean_the_oldest_message_or_none) {
    const sim::World world = named_world_at(3, R"({"at": 1, "do": "timeout", "node": "A"},
                                                  {"at": 2, "do": "timeout", "node": "A"},
                                                  {"at": 3, "do": "drop", "from": "A", "to": "C"},
                                                  {"at": 3, "do": "drop", "from": "C", "to": "A"})");
    std::string left;
    for (const sim::InFlight* in_flight : world.network.in_flight())
        left += raft::name_of(in_flight->message.to) + std::to_string(in_flight->message.term);
    EXPECT_EQ(left, "B1B2C2");
}

TEST(InputsOnLinks, are_refused_if_they_are_incomplete_or_say_too_much) {
    for (const auto& [fields, key] : {std::pair{R"("drop", "from": "A")", "to"},
                                      {R"("copy", "from": "A", "to": "A")", "to"},
                                      {R"("deliver", "from": "A", "to": "B", "message": 1)", "message"},
                                      {R"("latency", "ms": "cluster")", "ms"},
                                      {R"("timing", "node": "A", "heartbeat_ms": 5)", "heartbeat_ms"}}) {
        const auto read = read_with_nodes("3", R"({"at": 0, "do": )" + std::string(fields) + "}");
        EXPECT_EQ(std::get<Problem>(read).location, "inputs[0]." + std::string(key));
    }
}

} // namespace
} // namespace file
