// Compares the warnings about a timing with the behaviour of runs that use it.
#include "raft/sim/config.h"

#include <algorithm>

#include "tests/milliseconds.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

bool has_warning(const std::vector<TimingWarning>& warnings, TimingWarningKind kind) {
    return std::ranges::any_of(warnings, [&](const TimingWarning& warning) { return warning.kind == kind; });
}

Timing timing_of(Range election, Time heartbeat, Range latency, Time disk = 0) {
    return {.election = election, .heartbeat = heartbeat, .latency = latency, .disk = disk};
}

// The statistics of a cluster that runs for ten seconds without inputs.
struct IdleStats {
    int elections = 0; // elections started
    int leaders = 0;
    int elections_after_a_leader = 0;
    int late_votes = 0; // votes that reached a candidate after it had started another election
};

IdleStats run_ten_seconds(const Timing& timing, int nodes, std::uint64_t seed) {
    Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.seed = seed;
    config.timing = timing;
    World world = make_world(config);
    IdleStats stats;
    const auto listener = [&](const World& current, const TraceEvent& event) {
        if (const auto* message = std::get_if<MessageEvent>(&event.payload)) {
            const raft::Message& delivered = message->in_flight.message;
            const auto* reply = std::get_if<raft::RequestVoteReply>(&delivered.body);
            const bool is_delivered_vote =
                reply != nullptr && reply->vote_granted && message->kind == MessageEvent::Kind::Delivered;
            if (!is_delivered_vote) return;
            const raft::Node& candidate = current.servers[delivered.to].node;
            if (candidate.role == raft::Role::Candidate && delivered.term < candidate.current_term) ++stats.late_votes;
            return;
        }
        const auto* acted = std::get_if<NodeActed>(&event.payload);
        if (acted == nullptr) return;
        if (acted->event.kind == raft::NodeEventKind::BecomesLeader) ++stats.leaders;
        if (acted->event.kind == raft::NodeEventKind::StartsElection) {
            ++stats.elections;
            if (stats.leaders > 0) ++stats.elections_after_a_leader;
        }
    };
    advance(world, 10 * kSecond, listener);
    return stats;
}

TEST(TimingWarnings, default_timing_has_none) {
    EXPECT_TRUE(timing_warnings({}, 5).empty());
}

TEST(TimingWarnings, single_node_has_none) {
    EXPECT_TRUE(timing_warnings(timing_of({10 * kMs, 10 * kMs}, 500 * kMs, {kSecond, kSecond}), 1).empty());
}

TEST(TimingWarnings, each_includes_its_numbers) {
    const auto warnings =
        timing_warnings(timing_of({150 * kMs, 155 * kMs}, 100 * kMs, {10 * kMs, 90 * kMs}, 5 * kMs), 3);
    const std::vector<TimingWarning> expected{{TimingWarningKind::VotesMayBeLate, 190 * kMs, 150 * kMs},
                                              {TimingWarningKind::HeartbeatsLate, 180 * kMs, 150 * kMs},
                                              {TimingWarningKind::TimeoutsTooClose, 95 * kMs, 5 * kMs}};
    EXPECT_EQ(warnings, expected);
}

TEST(TimingWarnings, no_leader_is_elected_in_any_run_with_that_warning) {
    Random random(7);
    int seen = 0;
    for (int round = 0; round < 250; ++round) {
        const Time min = random.between(20, 120) * kMs;
        const Time max = min + random.between(0, 80) * kMs;
        const Time latency = random.between(0, 150) * kMs;
        const Timing timing =
            timing_of({min, max}, random.between(5, 100) * kMs, {latency, latency + random.between(0, 30) * kMs},
                      random.between(0, 3) == 0 ? random.between(1, 100) * kMs : 0);
        const int nodes = static_cast<int>(random.between(2, 9));
        if (!has_warning(timing_warnings(timing, nodes), TimingWarningKind::NobodyIsElected)) continue;
        ++seen;
        EXPECT_EQ(run_ten_seconds(timing, nodes, 1 + static_cast<std::uint64_t>(round)).leaders, 0) << round;
    }
    EXPECT_GT(seen, 50);
}

TEST(TimingWarnings, without_warnings_one_leader_is_elected_and_stays) {
    Random random(11);
    int seen = 0;
    for (int round = 0; round < 300; ++round) {
        const Time min = random.between(50, 300) * kMs;
        const Time max = min + random.between(0, 300) * kMs;
        const Time latency = random.between(0, 40) * kMs;
        const Timing timing =
            timing_of({min, max}, random.between(5, 150) * kMs, {latency, latency + random.between(0, 30) * kMs},
                      random.between(0, 3) == 0 ? random.between(1, 30) * kMs : 0);
        const int nodes = static_cast<int>(random.between(2, 9));
        if (!timing_warnings(timing, nodes).empty()) continue;
        ++seen;
        const IdleStats stats = run_ten_seconds(timing, nodes, 1 + static_cast<std::uint64_t>(round));
        EXPECT_EQ(stats.leaders, 1) << round;
        EXPECT_EQ(stats.elections_after_a_leader, 0) << round;
    }
    EXPECT_GT(seen, 50);
}

// For each warning: a run in which it comes true, and a nearby timing without the warning in which it does not.
TEST(TimingWarnings, late_heartbeats_depose_a_healthy_leader) {
    const Timing late = timing_of({150 * kMs, 300 * kMs}, 152 * kMs, {8 * kMs, 15 * kMs});
    ASSERT_TRUE(has_warning(timing_warnings(late, 5), TimingWarningKind::HeartbeatsLate));
    int elections = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        elections += run_ten_seconds(late, 5, seed).elections_after_a_leader;
    EXPECT_GT(elections, 0);

    const Timing early = timing_of({150 * kMs, 300 * kMs}, 142 * kMs, {8 * kMs, 15 * kMs});
    EXPECT_FALSE(has_warning(timing_warnings(early, 5), TimingWarningKind::HeartbeatsLate));
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        EXPECT_EQ(run_ten_seconds(early, 5, seed).elections_after_a_leader, 0) << seed;
}

TEST(TimingWarnings, late_votes_reach_a_candidate_of_a_later_term) {
    const Timing late = timing_of({100 * kMs, 300 * kMs}, 20 * kMs, {45 * kMs, 90 * kMs});
    ASSERT_TRUE(has_warning(timing_warnings(late, 5), TimingWarningKind::VotesMayBeLate));
    int late_votes = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        late_votes += run_ten_seconds(late, 5, seed).late_votes;
    EXPECT_GT(late_votes, 0);

    const Timing early = timing_of({100 * kMs, 300 * kMs}, 20 * kMs, {20 * kMs, 49 * kMs});
    EXPECT_FALSE(has_warning(timing_warnings(early, 5), TimingWarningKind::VotesMayBeLate));
    for (std::uint64_t seed = 1; seed <= 20; ++seed)
        EXPECT_EQ(run_ten_seconds(early, 5, seed).late_votes, 0) << seed;
}

TEST(TimingWarnings, one_loss_is_enough_for_an_election) {
    const Timing timing = timing_of({150 * kMs, 300 * kMs}, 100 * kMs, {8 * kMs, 15 * kMs});
    EXPECT_TRUE(has_warning(timing_warnings(timing, 5), TimingWarningKind::OneLossCausesTimeout));
    const auto elections_after_one_loss = [](const Timing& run_timing, std::uint64_t seed) {
        Config config;
        config.seed = seed;
        config.timing = run_timing;
        WatchedWorld watched(config);
        watched.apply(FireTimer{A});
        watched.advance(400 * kMs);
        if (current_leader(watched.world) != A) return -1;
        watched.events.clear();
        bool dropped = false;
        for (int step = 0; step < 2'000; ++step) {
            watched.advance(kMs);
            for (const InFlight* message : watched.world.network.in_flight()) {
                if (dropped || message->message.from != A || message->message.to != B) continue;
                watched.apply(Drop{message->id});
                dropped = true;
                break;
            }
        }
        return static_cast<int>(watched.events_named("starts_election").size());
    };
    int elections = 0;
    for (std::uint64_t seed = 1; seed <= 40; ++seed)
        elections += std::max(0, elections_after_one_loss(timing, seed));
    EXPECT_GT(elections, 0);

    const Timing frequent_heartbeats = timing_of({150 * kMs, 300 * kMs}, 70 * kMs, {8 * kMs, 15 * kMs});
    EXPECT_FALSE(has_warning(timing_warnings(frequent_heartbeats, 5), TimingWarningKind::OneLossCausesTimeout));
    for (std::uint64_t seed = 1; seed <= 40; ++seed)
        EXPECT_LE(elections_after_one_loss(frequent_heartbeats, seed), 0) << seed;
}

TEST(TimingWarnings, identical_timeouts_split_the_vote) {
    const Timing identical = timing_of({150 * kMs, 150 * kMs}, 50 * kMs, {8 * kMs, 15 * kMs});
    ASSERT_TRUE(has_warning(timing_warnings(identical, 5), TimingWarningKind::TimeoutsTooClose));
    EXPECT_EQ(run_ten_seconds(identical, 5, 1).leaders, 0) << "all begin at the same moment, again and again";
}

} // namespace
} // namespace sim::testing
