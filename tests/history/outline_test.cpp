// The outline of a branch agrees with its events and its worlds.
#include "raft/history/outline.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "raft/history/run.h"
#include "tests/sim/random_scenario.h"

namespace sim::testing {
namespace {

// Totals that can be computed both from the events and from the outline.
struct Counts {
    std::map<NodeId, std::uint64_t> sent; // a client's messages count for the receiving node
    std::map<NodeId, std::uint64_t> lost;
    std::map<NodeId, std::uint64_t> with_entries;
    std::map<NodeId, std::uint64_t> committed;
    std::uint64_t elections = 0;
    std::uint64_t leaders = 0;
    std::uint64_t inputs = 0;
    std::uint64_t snapshots = 0;

    friend bool operator==(const Counts&, const Counts&) = default;
};

Counts count_events(const history::History& history) {
    Counts counts;
    const int nodes = history.newest_world().node_count();
    for (const auto& [page, record] : history.events(0, history.known_until())) {
        if (record.kind == history::Record::Kind::Input) ++counts.inputs;
        if (record.is(raft::NodeEventKind::StartsElection)) ++counts.elections;
        if (record.is(raft::NodeEventKind::BecomesLeader)) ++counts.leaders;
        if (record.is(raft::NodeEventKind::TakesSnapshot) || record.is(raft::NodeEventKind::InstallsSnapshot))
            ++counts.snapshots;
        if (record.is(raft::NodeEventKind::Commits)) counts.committed[record.node] += record.last - record.first + 1;
        if (record.is(MessageEvent::Kind::Sent)) {
            const NodeId node = record.node < nodes ? record.node : record.peer;
            ++counts.sent[node];
            const bool appends = record.body == raft::Body(raft::AppendEntries{}).index();
            if (appends && record.last != 0) ++counts.with_entries[node];
        }
        if (record.is(MessageEvent::Kind::Lost)) ++counts.lost[record.peer < nodes ? record.peer : record.node];
    }
    return counts;
}

Counts count_outline(const history::Outline& outline) {
    Counts counts;
    const auto add = [](auto& to, NodeId node, std::uint64_t count) {
        if (count > 0) to[node] += count;
    };
    for (const history::Mark& mark : outline.marks()) {
        counts.inputs += mark.kind == history::Mark::Kind::ByUser;
        counts.elections += mark.kind == history::Mark::Kind::NewTerm;
        counts.leaders += mark.kind == history::Mark::Kind::Leader;
    }
    for (NodeId node = 0; node < outline.node_count(); ++node)
        counts.snapshots += outline.snapshots(node).size();
    for (const history::CommitBurst& burst : outline.commits())
        add(counts.committed, burst.node, burst.entries);
    for (const history::Traffic& bucket : outline.traffic()) {
        for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
            const history::Traffic::NodeCounts& sent = bucket.nodes[node];
            add(counts.sent, node, sent.heartbeats + sent.entries + sent.others);
            add(counts.with_entries, node, sent.entries);
            add(counts.lost, node, sent.lost);
        }
    }
    return counts;
}

TEST(Outline, counts_match_the_events_of_random_runs) {
    for (std::uint64_t seed = 0; seed < 60; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        ASSERT_EQ(count_outline(run.history(0).outline()), count_events(run.history(0))) << seed;
    }
}

TEST(Outline, has_the_state_of_each_node_at_each_time_in_every_branch) {
    for (std::uint64_t seed = 0; seed < 60; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        const history::BranchId other = run.record({0, kScenarioLength / 2}, Kill{0});
        run.at({other, kScenarioLength});
        Random random(seed);
        for (int i = 0; i < 40; ++i) {
            const history::BranchTime position{random.chance(50) ? other : 0, random.between(0, kScenarioLength)};
            SCOPED_TRACE(::testing::Message() << "seed " << seed << " at " << position.at << " of " << position.branch);
            const history::Outline& outline = run.history(position.branch).outline();

            for (const Server& server : run.at(position).servers) {
                const auto& lane = outline.lane(server.node.id);
                const auto after = std::ranges::upper_bound(lane, position.at, {}, &history::RoleSpan::from);
                const history::RoleSpan& span = *std::prev(after);
                ASSERT_GT(span.to, position.at);
                ASSERT_EQ(span.term, server.node.current_term);
                ASSERT_EQ(span.up, server.up);
                ASSERT_EQ(span.paused, server.paused);
                ASSERT_EQ(span.member, server.node.configuration.contains(server.node.id));
                ASSERT_TRUE(!server.up || span.role == server.node.role);
            }
        }
    }
}

// Thousands of requests per second need about as little space as a few.
TEST(Outline, size_grows_with_time_and_not_with_requests) {
    const auto size = [](Time interval) {
        Config config;
        config.options.replicate = raft::Replicate::AtOnce;
        World world = make_world(config);
        history::Outline outline(world);
        const auto listener = [&](const World& current, const TraceEvent& event) {
            if (!std::holds_alternative<InputApplied>(event.payload)) outline.add(current, event);
        };
        apply(world, FireTimer{0}, listener);
        advance(world, kSecond, listener);
        for (raft::ClientId client = 1; world.now < 6 * kSecond; client = client % 900 + 1) {
            apply(world, Request{client, 0, {raft::Op::Add, 1}}, listener);
            advance(world, world.now + interval, listener);
        }
        return outline.marks().size() + outline.commits().size() + outline.traffic().size();
    };
    EXPECT_LE(size(500), 2 * size(100 * kMillisecond));
}

} // namespace
} // namespace sim::testing
