// A copy or vote that an answer predicts does arrive, as long as its leader or candidate keeps its role and term.
#include <gtest/gtest.h>

#include "tests/why/find_condition.h"
#include "tests/why/small_clusters.h"
#include "tests/why/varied_scenario.h"

namespace {

using why::Condition;
using why::Hindrance;
using why::Need;
using why_tests::copy_of;
using why_tests::kMs;
using why_tests::three_nodes;

// Returns whether the node now counts all of `others`. `last` was its last index at the time of the prediction.
bool counts_all(const raft::Node& node, raft::NodeSet others, raft::Index last) {
    for (raft::NodeId other = 0; other < node.options.nodes; ++other) {
        const bool counted =
            node.role == raft::Role::Leader ? node.match_index[other] >= last : node.votes_granted.contains(other);
        if (others.contains(other) && !counted) return false;
    }
    return true;
}

// Returns the nodes whose copies of the newest entry, or whose votes, this leader or candidate is predicted to get.
raft::NodeSet predicted_nodes(const sim::World& world, const raft::Node& node) {
    const raft::Index last = node.log.last_index();
    const bool leads = node.role == raft::Role::Leader;
    const why::Claim claim = leads ? why::Claim(why::Committed{node.id, last}) : why::Leads{node.id};
    const Condition condition =
        copy_of(why::conditions_of(claim, world), leads ? Need::StoredByMajority : Need::HasVotes);
    raft::NodeSet coming;
    for (const why::Without& missing : condition.without) {
        if (condition.node == node.id && why::passes(missing.by)) coming.insert(missing.node);
    }
    return coming;
}

TEST(Predictions, predicted_copies_and_votes_arrive) {
    int tried = 0;
    for (std::uint64_t seed = 1; seed <= 150 && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = why_tests::varied_scenario(seed);
        const sim::InputSequence inputs(scenario.inputs);
        sim::Cursor cursor(scenario.config);
        int moment = 0;
        for (sim::Time next = cursor.next_time(inputs); next <= sim::testing::kScenarioLength;
             next = cursor.next_time(inputs)) {
            cursor.play(inputs, next);
            if (++moment % 61 != 0) continue;
            const sim::World& world = cursor.world();
            for (const sim::Server& server : world.servers) {
                const raft::Node node = server.node;
                const raft::Index last = node.log.last_index();
                const bool leads = node.role == raft::Role::Leader && last > 0;
                if (!server.up || server.paused || (!leads && node.role != raft::Role::Candidate)) continue;
                const raft::NodeSet coming = predicted_nodes(world, node);
                if (coming.empty()) continue;
                ++tried;
                sim::Cursor later = cursor;
                const sim::InputSequence inputs_so_far = inputs.until(world.now);
                const auto& now = later.world().servers[node.id].node;
                const auto keeps_role = [&] { return now.role == node.role && now.current_term == node.current_term; };
                const sim::Time until = world.now + 2 * sim::kSecond;
                while (keeps_role() && !counts_all(now, coming, last) && later.next_time(inputs_so_far) <= until)
                    later.play(inputs_so_far, later.next_time(inputs_so_far));
                EXPECT_TRUE(!keeps_role() || counts_all(now, coming, last))
                    << "for node " << int{node.id} << " after " << world.now << " with seed " << seed;
            }
        }
    }
    EXPECT_GT(tried, 300);
}

// Node 1 keeps its own first entry and acknowledges node 0's. Node 0 therefore assumes that their logs match there, and
// never backs up to where they differ.
TEST(Predictions, no_entry_reaches_a_log_that_differs_from_what_it_acknowledged) {
    sim::Config config = three_nodes({raft::Rule::RemoveConflicts});
    config.disks.resize(3);
    config.disks[0] = {.current_term = 2, .log = raft::Log({.term = 2, .command = {raft::Op::Set, 5}}, 1)};
    config.disks[1] = {.current_term = 2, .log = raft::Log({.term = 1, .command = {raft::Op::Set, 3}}, 1)};
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}}, {300 * kMs, sim::Request{1, 0, {raft::Op::Set, 8}}}});
    const sim::World& world = run.at(600 * kMs);
    ASSERT_EQ(world.servers[0].node.log.last_index(), 2U);
    const Condition stored = copy_of(why::conditions_of(why::Committed{0, 2}, world), Need::StoredByMajority);
    EXPECT_EQ(stored.without, (std::vector<why::Without>{{1, Hindrance::RefusesAll}}));
    const Condition log = copy_of(why::conditions_of(why::HasLeadersLog{1}, world), Need::PreviousMatches);
    EXPECT_EQ(log.status, why::Status::Missing);
}

TEST(Predictions, a_copy_acknowledged_in_an_earlier_term_does_not_count) {
    const sim::Config config = three_nodes({raft::Rule::StepDownOnHigherTerm, raft::Rule::LeadWithMajority});
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}}, {15 * kMs, sim::Request{1, 0, {raft::Op::Set, 8}}}});
    const sim::World& world = run.at(150 * kMs);
    ASSERT_EQ(world.servers[1].node.log.last_index(), 1U);
    const Condition stored = copy_of(why::conditions_of(why::Committed{0, 1}, world), Need::StoredByMajority);
    EXPECT_EQ(stored.without, (std::vector<why::Without>{{1, Hindrance::EarlierTerm}, {2, Hindrance::EarlierTerm}}));
}

// Node 0 is writing an entry, or its vote for itself, when its link to node 2 is cut in that direction.
TEST(Predictions, a_message_waiting_for_the_disk_does_not_cross_a_cut_link) {
    sim::Config config = three_nodes();
    config.options.replicate = raft::Replicate::AtOnce;
    config.timing.latency = {5 * kMs, 5 * kMs};
    config.timing.disk = 30 * kMs;
    const auto reason = [&](std::vector<sim::TimedInput> inputs, sim::Time at, const why::Claim& claim, Need need) {
        inputs.push_back({at - kMs, sim::Cut{0, 2, false}});
        history::Run run(config, inputs);
        const Condition counted = copy_of(why::conditions_of(claim, run.at(at)), need);
        const auto found = std::ranges::find(counted.without, raft::NodeId{2}, &why::Without::node);
        return found == counted.without.end() ? Hindrance::None : found->by;
    };
    const sim::TimedInput election{10 * kMs, sim::FireTimer{0}};
    const sim::TimedInput request{200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}};
    EXPECT_EQ(reason({election}, 20 * kMs, why::Leads{0}, Need::HasVotes), Hindrance::Cut);
    EXPECT_EQ(reason({election, request}, 215 * kMs, why::Committed{0, 1}, Need::StoredByMajority), Hindrance::Cut);
}

} // namespace
