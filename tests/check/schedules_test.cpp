// Random fault schedules: Raft is safe during the faults, and makes progress after them.
#include "raft/check/schedules.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "raft/core/client.h"
#include "raft/core/state_machine.h"
#include "tests/check/schedule_helpers.h"
#include "tests/check/world_invariants.h"
#include "tests/sweep.h"

namespace check::testing {
namespace {

constexpr std::uint64_t kShards = 20;

// No log holds the same request twice in one term (§8): only a later leader appends a retry again.
void expect_no_entry_twice(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        std::set<std::tuple<raft::Term, raft::ClientId, raft::RequestNumber>> seen;
        for (const raft::Entry& entry : server.node.log.entries()) {
            if (entry.client == 0) continue; // a no-op or configuration
            ASSERT_TRUE(seen.emplace(entry.term, entry.client, entry.request).second)
                << "term " << entry.term << ", client " << entry.client << ", request " << entry.request;
        }
    }
}

// A request that was answered as done was applied once, with this result. A GET may have no entry; the linearizability
// check covers its result.
void expect_correct_results(const Trial& trial, const raft::Node& leader) {
    std::map<std::pair<raft::ClientId, raft::RequestNumber>, std::int64_t> results;
    raft::StateMachine machine;
    for (const raft::Entry& entry : leader.log.entries().first(leader.commit_index)) {
        const std::int64_t result = raft::apply(machine, entry).result;
        results.try_emplace(std::pair(entry.client, entry.request), result);
    }
    for (const Operation& operation : trial.operations) {
        const bool is_read = operation.command.op == raft::Op::Get && reads_without_entries(leader.options);
        if (operation.answered == kNotAnswered || is_read) continue;
        const auto found = results.find({operation.client, operation.request});
        ASSERT_NE(found, results.end()) << "client " << operation.client << ", request " << operation.request;
        ASSERT_EQ(found->second, operation.result)
            << "client " << operation.client << ", request " << operation.request;
    }
}

// A node's state equals the result of applying its log, even if it came from a snapshot.
void expect_state_matches_log(const sim::World& world) {
    for (const sim::Server& server : world.servers) {
        raft::StateMachine machine;
        for (const raft::Entry& entry : server.node.log.entries().first(server.node.last_applied))
            raft::apply(machine, entry);
        ASSERT_EQ(machine, server.node.machine) << raft::name_of(server.node.id);
    }
}

class Schedules : public ::testing::TestWithParam<std::uint64_t> {};

TEST_P(Schedules, with_all_rules_are_safe_then_live) {
    for (std::uint64_t seed = GetParam(); seed < tests::run_count(400, 7'500); seed += kShards) {
        SCOPED_TRACE("schedule " + std::to_string(seed));
        const Schedule schedule = random_schedule(seed);
        WorldInvariants invariants(sim::make_world(schedule.config));
        const Trial trial = play(schedule, [&](const sim::World& world, const sim::TraceEvent& event) {
            if (!HasFatalFailure()) invariants.observe(world, event);
        });
        if (find_failure(schedule, trial)) {
            FAIL() << describe(*shrink(schedule));
        }
        expect_no_entry_twice(trial.end);
        expect_state_matches_log(trial.end);
        const auto leader = sim::current_leader(trial.end);
        ASSERT_TRUE(leader.has_value()) << "there is no leader after the calm phase";
        expect_correct_results(trial, trial.end.servers[*leader].node);
        if (HasFailure()) return;
    }
}

INSTANTIATE_TEST_SUITE_P(Shard, Schedules, ::testing::Range<std::uint64_t>(0, kShards));

TEST(Schedule, same_seed_is_the_same_run) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        const Schedule first = random_schedule(seed);
        const Schedule second = random_schedule(seed);
        EXPECT_EQ(first.config, second.config);
        EXPECT_EQ(first.inputs, second.inputs);
        EXPECT_EQ(sim::digest(play(first).end), sim::digest(play(second).end));
    }
}

TEST(Schedule, inputs_are_valid_and_in_order) {
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        const Schedule schedule = random_schedule(seed);
        const sim::World world = sim::make_world(schedule.config);
        EXPECT_TRUE(std::ranges::is_sorted(schedule.inputs, {}, &sim::TimedInput::at));
        for (const sim::TimedInput& input : schedule.inputs)
            EXPECT_TRUE(sim::valid(world, input.input)) << sim::name_of(input.input);
    }
}

TEST(Schedule, schedules_cover_every_input_kind_cluster_size_and_time_mode) {
    // Tests of their own cover the timing of single nodes.
    std::set<std::size_t> kinds{sim::Input(sim::SetOwnTimeout{}).index(), sim::Input(sim::SetOwnDiskTime{}).index()};
    std::set<int> sizes;
    std::set<raft::Replicate> replicates;
    std::set<sim::TimeMode> time_modes;
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
        const Schedule schedule = random_schedule(seed);
        for (const sim::TimedInput& input : schedule.inputs)
            kinds.insert(input.input.index());
        sizes.insert(schedule.config.options.nodes);
        replicates.insert(schedule.config.options.replicate);
        time_modes.insert(schedule.config.time_mode);
    }
    EXPECT_EQ(kinds.size(), std::variant_size_v<sim::Input>);
    EXPECT_EQ(sizes.size(), static_cast<std::size_t>(raft::kMaxNodes));
    EXPECT_EQ(replicates.size(), 2U);
    EXPECT_EQ(time_modes.size(), 2U);
}

TEST(Schedule, schedules_reach_the_rare_situations_in_which_known_bugs_show) {
    std::set<std::string_view> reached;
    const auto observe = [&](const sim::World& world, const sim::TraceEvent& event) {
        const auto* delivery = std::get_if<sim::MessageEvent>(&event.payload);
        if (delivery == nullptr || delivery->kind != sim::MessageEvent::Kind::Delivered || event.node == raft::kNobody)
            return;
        const raft::Message& message = delivery->in_flight.message;
        const raft::Node& receiver = world.servers[event.node].node;
        if (const auto* request = std::get_if<raft::ClientRequest>(&message.body)) {
            const bool deposed = receiver.role == raft::Role::Leader && world.committed.term > receiver.current_term;
            if (deposed && request->command.op == raft::Op::Get && reads_without_entries(receiver.options))
                reached.insert("a read reaches a deposed leader");
            return;
        }
        const raft::Node& sender = world.servers[message.from].node;
        if (sender.role != raft::Role::Leader) return;
        if (std::holds_alternative<raft::AppendEntries>(message.body) && message.term + 2 <= sender.current_term)
            reached.insert("a message from a leader's earlier term arrives");
        if (std::holds_alternative<raft::TimeoutNow>(message.body) && !is_transferring(sender))
            reached.insert("TimeoutNow arrives after its transfer was aborted");
    };
    for (std::uint64_t seed = 0; seed < 200 && reached.size() < 3; ++seed)
        play(random_schedule(seed), observe);
    EXPECT_EQ(reached.size(), 3U) << ::testing::PrintToString(reached);
}

TEST(Schedule, bare_majority_must_make_progress) {
    std::uint64_t seed = 0;
    while (seed < 100 && random_schedule(seed).down.empty())
        ++seed;
    Schedule schedule = random_schedule(seed);
    ASSERT_FALSE(schedule.down.empty());
    const Trial trial = play(schedule);
    EXPECT_FALSE(find_failure(schedule, trial));
    EXPECT_EQ(std::ranges::count(trial.end.servers, true, &sim::Server::up), raft::majority_of(trial.end.node_count()));

    schedule.inputs.insert(schedule.inputs.end() - 1, {schedule.stable_from, sim::Kill{sim::kTheLeader}});
    const auto finding = find_failure(schedule, play(schedule));
    ASSERT_TRUE(finding);
    EXPECT_EQ(finding->failure_id, "unanswered");
}

// A correct node takes a wrong step only from an impossible state. Here it copies a log whose terms decrease.
TEST(Trial, wrong_step_is_a_finding_and_the_run_goes_on) {
    Schedule schedule{.config = {.options = {.nodes = 2}}, .until = sim::kSecond};
    schedule.config.disks = {{.current_term = 2}, {.current_term = 2}};
    for (const raft::Term term : {2U, 1U})
        schedule.config.disks[0].log.append({.term = term, .command = {raft::Op::Set, 1}});
    const Trial trial = play(schedule);
    const auto finding = find_failure(schedule, trial);
    ASSERT_TRUE(finding);
    EXPECT_EQ(finding->failure_id, kWrongStep);
    EXPECT_EQ(finding->detail, "the terms in the log decrease");
    EXPECT_EQ(trial.end.now, schedule.until);
}

TEST(Schedule, every_rule_both_holds_and_fails) {
    raft::RuleSet held;
    raft::RuleSet failed;
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
        const Trial played = play(random_schedule(seed));
        held.insert_all(played.end.scratch.effects.seen_held);
        failed.insert_all(played.end.scratch.effects.seen_failed);
    }
    for (const raft::RuleInfo& rule : raft::kFigure2Rules) {
        EXPECT_TRUE(held.contains(rule.rule)) << rule.id;
        EXPECT_TRUE(failed.contains(rule.rule)) << rule.id;
    }
}

} // namespace
} // namespace check::testing
