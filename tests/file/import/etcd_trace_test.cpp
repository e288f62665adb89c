// Real traces of etcd's raft are replayed faithfully and checked for safety. docs/examples/etcd/main.go made them with
// Debian's golang-etcd-server-dev 3.4.23. etcd.jsonl has no membership changes; etcd-members.jsonl has no messages.
#include <gmock/gmock.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "raft/sim/cuts.h"
#include "tests/file/import/trace_helpers.h"
#include "tests/milliseconds.h"

namespace file {
namespace {

using nlohmann::json;

std::string trace_text(const std::string& name = "etcd") {
    return text_of(tests::source_folder() / (name == "etcd" ? "assets" : "tests/file") / "traces" / (name + ".jsonl"));
}

// Returns the trace with the first occurrence of `from` replaced by `to`.
std::string tampered(const std::string& from, const std::string& to) {
    std::string text = trace_text();
    const std::size_t at = text.find(from);
    EXPECT_NE(at, std::string::npos) << from;
    return text.replace(at, from.size(), to);
}

std::set<std::string_view> violated_properties(const std::string& text) {
    const Scenario scenario = load_trace(text);
    sim::Cursor cursor(scenario.config);
    check::Monitor monitor(cursor.world());
    cursor.play({}, *scenario.until, monitor);
    std::set<std::string_view> properties;
    for (const check::Violation& violation : monitor.violations())
        properties.insert(check::id_of(violation.property));
    return properties;
}

std::vector<raft::NodeId> leaders_at(history::Run& run, sim::Time at) {
    std::vector<raft::NodeId> leaders;
    for (const sim::Server& server : run.at(at).servers) {
        if (server.node.role == raft::Role::Leader) leaders.push_back(server.node.id);
    }
    return leaders;
}

// A value that the file reports for a node holds until the file reports another.
TEST(EtcdTrace, terms_roles_and_commit_indexes_match_the_file) {
    const Scenario scenario = load_trace(trace_text());
    sim::Cursor cursor(scenario.config);
    std::map<int, json> nodes;
    std::istringstream lines(trace_text());
    double at = 0;
    int compared = 0;
    const auto compare = [&] {
        cursor.play({}, std::max<sim::Time>(static_cast<sim::Time>(std::llround(at * 1000)), 1));
        for (const auto& [id, reported] : nodes) {
            const raft::Node& node = cursor.world().servers[static_cast<std::size_t>(id - 1)].node;
            ASSERT_EQ(node.current_term, reported.value("term", 0U)) << id << " at " << at;
            ASSERT_EQ(node.commit_index, reported.value("commit", 0U)) << id << " at " << at;
            ASSERT_EQ(node.role == raft::Role::Leader, reported.value("role", "follower") == "leader")
                << id << " at " << at;
            ++compared;
        }
    };
    for (std::string line; std::getline(lines, line);) {
        const json event = json::parse(line);
        if (event["at"] != at) compare();
        at = event["at"];
        if (!event.contains("event")) nodes[event["node"]].merge_patch(event);
    }
    compare();
    EXPECT_GT(compared, 1000);
}

TEST(EtcdTrace, shows_the_partition_with_a_leader_on_either_side) {
    const Scenario scenario = load_trace(trace_text());
    EXPECT_EQ(scenario.name, "etcd raft 3.4: partition and heal");
    history::Run run(scenario.config);
    EXPECT_THAT(leaders_at(run, 850 * kMs), testing::ElementsAre(4));
    EXPECT_THAT(leaders_at(run, 1600 * kMs), testing::ElementsAre(3, 4));
    const sim::World& partitioned = run.at(1600 * kMs);
    const sim::Groups groups = sim::groups_of(partitioned);
    EXPECT_EQ(groups.count, 2);
    EXPECT_EQ(groups.by_node[0], groups.by_node[4]);
    EXPECT_EQ(groups.by_node[1], groups.by_node[3]);
    EXPECT_EQ(partitioned.servers[3].node.commit_index, 5U);
    EXPECT_EQ(partitioned.servers[4].node.commit_index, 3U);
    EXPECT_EQ(raft::foreign_command_text(partitioned.servers[4].node.log.at(4).command), "lost=1");

    const sim::World& healed = run.at(*scenario.until);
    EXPECT_EQ(sim::groups_of(healed).count, 1);
    for (const sim::Server& server : healed.servers) {
        EXPECT_EQ(server.node.commit_index, 6U);
        EXPECT_EQ(server.node.log, healed.servers[0].node.log);
    }
    EXPECT_EQ(raft::foreign_command_text(healed.servers[4].node.log.at(4).command), "no-op");
}

TEST(EtcdTrace, violates_no_property) {
    EXPECT_THAT(violated_properties(trace_text()), testing::IsEmpty());
}

TEST(EtcdTrace, shows_a_node_that_leaves_and_joins_again_as_a_learner) {
    const Scenario scenario = load_trace(trace_text("etcd-members"));
    EXPECT_THAT(violated_properties(trace_text("etcd-members")), testing::IsEmpty());
    history::Run run(scenario.config);
    const auto members_at = [&](sim::Time at) { return sim::configuration_of(run.at(at)).members; };
    const raft::NodeSet all = raft::NodeSet::first(5);
    EXPECT_EQ(members_at(2300 * kMs), all);
    const raft::NodeSet removed = all.without(members_at(2700 * kMs));
    EXPECT_EQ(removed.size(), 1);
    const sim::World& with_learner = run.at(3000 * kMs);
    EXPECT_EQ(sim::configuration_of(with_learner).members, all.without(removed));
    EXPECT_EQ(with_learner.servers[*sim::current_leader(with_learner)].node.target_members, all);
    EXPECT_EQ(members_at(3300 * kMs), all);
}

TEST(EtcdTrace, tampering_is_detected) {
    EXPECT_THAT(violated_properties(tampered(R"({"at":1500,"first":5)",
                                             "{\"at\":1500,\"node\":3,\"role\":\"leader\"}\n{\"at\":1500,\"first\":5")),
                testing::ElementsAre("elected_by_majority", "election_safety"));
    EXPECT_THAT(violated_properties(tampered(R"({"at":1505.5,"first":5,"log":[{"op":"x=3","term":2}])",
                                             R"({"at":1505.5,"first":5,"log":[{"op":"x=9","term":2}])")),
                testing::ElementsAre("log_matching", "state_machine_safety"));
    EXPECT_THAT(
        violated_properties(tampered(R"({"at":1505.5,)", "{\"at\":1505,\"node\":4,\"log\":[1,1]}\n{\"at\":1505.5,")),
        testing::Contains("leader_append_only"));
    EXPECT_THAT(violated_properties(tampered(R"({"at":1800,"event":"heal"})", R"({"at":1800,"node":2,"term":1})")),
                testing::Contains("terms_only_grow"));
}

} // namespace
} // namespace file
