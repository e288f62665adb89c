// Lease reads are never stale while the clock drift is within the lease's margin. Beyond it, the checks detect stale
// reads.
#include <gtest/gtest.h>

#include "raft/check/trial.h"
#include "raft/sim/lease.h"
#include "raft/step_check/transitions.h"
#include "tests/check/manual_cluster.h"
#include "tests/milliseconds.h"

namespace check::testing {
namespace {

// The leader A is isolated, and the others elect a new leader as soon as they may. Meanwhile clients keep writing to
// the newest leader and reading from A.
Schedule isolated_leader_schedule(int clock_of_leader, int clock_of_others, std::uint64_t seed) {
    Schedule schedule;
    schedule.config.options.nodes = 3;
    schedule.config.options.replicate = raft::Replicate::AtOnce;
    schedule.config.options.extensions = raft::RuleSet{raft::Rule::DisregardCandidates, raft::Rule::ReadByLease};
    schedule.config.seed = seed;
    schedule.config.timing.latency = {kMs, kMs};
    const sim::Time cut = 400 * kMs + static_cast<sim::Time>(2 * seed) * kMs;
    schedule.inputs = {{0, sim::FireTimer{A}}, {50 * kMs, sim::Request{1, A, {raft::Op::Set, 1}}}};
    for (const raft::NodeId node : {A, B, C})
        schedule.inputs.push_back({100 * kMs, sim::SetClock{node, node == A ? clock_of_leader : clock_of_others}});
    schedule.inputs.push_back({cut, sim::Isolate{A}});
    raft::ClientId writer = 3;
    for (sim::Time at = cut; at < cut + 300 * kMs; at += 5 * kMs) {
        schedule.inputs.push_back({at, sim::Request{2, A, {raft::Op::Get, 0}}});
        schedule.inputs.push_back({at, sim::Request{writer++, std::nullopt, {raft::Op::Set, 2}}});
    }
    schedule.until = cut + 400 * kMs;
    return schedule;
}

bool reads_are_stale(int clock_of_leader, int clock_of_others) {
    for (std::uint64_t seed = 0; seed < 25; ++seed) {
        const Schedule schedule = isolated_leader_schedule(clock_of_leader, clock_of_others, seed);
        const auto found = find_failure(schedule, play(schedule));
        if (!found) continue;
        EXPECT_EQ(found->failure_id, kNotLinearizable);
        return true;
    }
    return false;
}

TEST(KnownMistake, lease_leaves_no_margin_for_clocks) {
    EXPECT_FALSE(reads_are_stale(100, 100));
    EXPECT_FALSE(reads_are_stale(100, 100 + sim::kClockMargin));
    EXPECT_FALSE(reads_are_stale(90, 112));
}

// TimeoutNow reaches B after A has aborted the transfer and renewed its lease. C votes for B despite its promise to A.
TEST(KnownMistake, lease_survives_a_leadership_transfer) {
    Schedule schedule;
    schedule.config.options.nodes = 3;
    schedule.config.options.replicate = raft::Replicate::AtOnce;
    schedule.config.options.extensions = {raft::Rule::BeginTermWithNoOp, raft::Rule::DisregardCandidates,
                                          raft::Rule::ReadByLease};
    schedule.inputs = {{0, sim::FireTimer{A}},
                       {300 * kMs, sim::Latency{sim::Range{400 * kMs, 400 * kMs}, A, B}},
                       {300 * kMs, sim::TransferLeadership{B}},
                       {300 * kMs, sim::Latency{sim::Range{kMs, kMs}, {}, {}}},
                       {699 * kMs, sim::Cut{B, A, false}},
                       {701 * kMs, sim::Isolate{A}},
                       {710 * kMs, sim::Request{2, B, {raft::Op::Set, 2}}},
                       {730 * kMs, sim::Request{3, A, {raft::Op::Get, 0}}}};
    schedule.until = 735 * kMs;
    const Trial trial = play(schedule);
    const raft::Node& deposed = trial.end.servers[A].node;
    ASSERT_TRUE(deposed.role == raft::Role::Leader && !raft::is_transferring(deposed) && sim::has_lease(trial.end, A));
    ASSERT_EQ(sim::find_client(trial.end, 2)->state, sim::Client::State::Done);
    EXPECT_EQ(sim::find_client(trial.end, 3)->state, sim::Client::State::Waiting);
    EXPECT_FALSE(find_failure(schedule, trial));
}

TEST(ReadByLease, excessive_clock_drift_causes_a_stale_read_that_is_detected) {
    EXPECT_TRUE(reads_are_stale(50, 100));
    EXPECT_TRUE(reads_are_stale(100, 200));
}

} // namespace
} // namespace check::testing
