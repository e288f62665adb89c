// A cluster that makes a mistake may do anything wrong, but the engine must keep running.
#include <gtest/gtest.h>

#include "raft/check/trial.h"

namespace check {
namespace {

TEST(Mistakes, random_schedules_play_the_same_with_and_without_a_listener) {
    for (const raft::MistakeInfo& mistake : raft::kMistakes) {
        for (std::uint64_t seed = 1; seed <= 8; ++seed) {
            SCOPED_TRACE(std::string(mistake.id) + ", seed " + std::to_string(seed));
            Schedule schedule = random_schedule(100 * static_cast<std::uint64_t>(mistake.mistake) + seed);
            schedule.config.options.mistakes = {mistake.mistake};
            sim::World unobserved = sim::make_world(schedule.config);
            for (const sim::TimedInput& input : schedule.inputs) {
                sim::advance(unobserved, input.at);
                sim::apply(unobserved, input.input);
            }
            sim::advance(unobserved, schedule.until);
            EXPECT_EQ(sim::digest(play(schedule).end), sim::digest(unobserved));
        }
    }
}

// Three nodes in manual mode that make one mistake.
struct Cluster {
    explicit Cluster(raft::Mistake mistake) {
        sim::Config config;
        config.options = {.nodes = 3, .replicate = raft::Replicate::AtOnce, .mistakes = {mistake}};
        config.time_mode = sim::TimeMode::Manual;
        world = sim::make_world(config);
    }

    // "A" fires the timer of A, and "AB" delivers the newest message from A to B.
    void play(std::initializer_list<std::string_view> moves) {
        for (const std::string_view move : moves) {
            const auto from = static_cast<NodeId>(move.front() - 'A');
            sim::MessageId newest = 0;
            for (const sim::InFlight* sent : world.network.in_flight()) {
                if (sent->message.from == from && sent->message.to == move.back() - 'A') newest = sent->id;
            }
            const sim::Input input = move.size() == 1 ? sim::Input(sim::FireTimer{from}) : sim::Deliver{newest};
            ASSERT_TRUE(sim::has_effect(world, input)) << move;
            sim::apply(world, input);
        }
    }
    void send(const sim::Input& request) {
        sim::apply(world, request);
        sim::apply(world, sim::Deliver{world.network.next_id() - 1});
    }
    const raft::Node& a() const { return world.servers[0].node; }
    auto role_and_term() const { return std::pair(a().role, static_cast<int>(a().current_term)); }

    sim::World world;
};

TEST(Mistakes, a_term_that_is_not_persisted_is_all_that_a_crash_loses) {
    for (const sim::Time disk : {sim::Time{0}, sim::kMillisecond}) {
        sim::Config config;
        config.options.mistakes = {raft::Mistake::TermNotPersisted};
        config.timing.disk = disk;
        const Trial trial = play({.config = config,
                                  .inputs = {{1, sim::FireTimer{0}},
                                             {50'000, sim::Request{1, 0, {raft::Op::Set, 1}}},
                                             {140'000, sim::Kill{1}},
                                             {140'000, sim::Restart{1}}},
                                  .until = 140'000});
        const raft::Node& node = trial.end.servers[1].node;
        EXPECT_EQ(std::tuple(node.current_term, node.voted_for, node.log.last_index()), std::tuple(0U, 0, 1U));
        EXPECT_EQ(std::ranges::count(trial.violations, Property::ElectedByMajority, &Violation::property), 0);
    }
}

TEST(Mistakes, a_vote_that_is_not_cleared_serves_only_the_same_candidate) {
    Cluster cluster(raft::Mistake::VoteNotCleared);
    cluster.play({"A", "AB", "C", "C", "CB", "BC"});
    EXPECT_EQ(cluster.world.servers[2].node.votes_refused, raft::NodeSet{1});
    cluster.play({"A", "AB", "BA"});
    EXPECT_EQ(cluster.role_and_term(), std::pair(raft::Role::Leader, 2));
}

TEST(Mistakes, a_follower_that_counts_votes_leads_the_term_of_another_candidate) {
    Cluster stepped_down(raft::Mistake::CountsVotesAsFollower);
    stepped_down.play({"A", "AB", "C", "C", "CA", "BA"});
    EXPECT_EQ(stepped_down.role_and_term(), std::pair(raft::Role::Leader, 2));

    Cluster candidate(raft::Mistake::CountsVotesAsFollower);
    candidate.play({"A", "AB", "A", "BA"});
    EXPECT_EQ(candidate.role_and_term(), std::pair(raft::Role::Candidate, 2));
}

TEST(Mistakes, a_leader_that_ignores_the_terms_of_replies_steps_down_only_for_a_request) {
    Cluster cluster(raft::Mistake::ReplyTermIgnored);
    cluster.play({"A", "AB", "BA", "B", "AB", "BA"});
    EXPECT_EQ(cluster.role_and_term(), std::pair(raft::Role::Leader, 1));
    cluster.play({"BA"});
    EXPECT_EQ(cluster.role_and_term(), std::pair(raft::Role::Follower, 2));
}

TEST(Mistakes, a_retry_is_applied_again_only_after_an_election) {
    for (const bool elects : {false, true}) {
        Cluster cluster(raft::Mistake::AppliesRetryAgain);
        cluster.play({"A", "AB", "BA"});
        cluster.send(sim::Request{1, 0, {raft::Op::Add, 5}});
        if (elects) cluster.play({"AB", "B", "BA", "A", "AB", "BA"});
        cluster.send(sim::Retry{1});
        cluster.play({"AB", "BA"});
        EXPECT_EQ(cluster.a().machine.value, elects ? 10 : 5);
        EXPECT_TRUE(cluster.a().pending_requests.empty()) << "the client is answered in spite of the mistake";
    }
}

TEST(StorageFaults, each_loses_its_own_part_of_the_disk) {
    const auto restarted = [](sim::StorageFault fault) {
        sim::World world = sim::make_world({});
        sim::apply(world, sim::FireTimer{0});
        sim::advance(world, 100 * sim::kMillisecond);
        sim::apply(world, sim::Request{1, 0, {raft::Op::Set, 1}});
        sim::apply(world, sim::Request{2, 0, {raft::Op::Set, 2}});
        sim::advance(world, 300 * sim::kMillisecond);
        sim::apply(world, sim::Kill{1});
        sim::apply(world, sim::Restart{1, fault});
        const raft::Node& node = world.servers[1].node;
        return std::tuple(node.current_term, node.voted_for, node.log.last_index(),
                          world.config.options.is_correct_raft());
    };
    using enum sim::StorageFault;
    EXPECT_EQ(restarted(None), std::tuple(1U, 0, 2U, true));
    EXPECT_EQ(restarted(EmptyDisk), std::tuple(0U, raft::kNobody, 0U, false));
    EXPECT_EQ(restarted(LostVote), std::tuple(1U, raft::kNobody, 2U, false));
    EXPECT_EQ(restarted(LostEntry), std::tuple(1U, 0, 1U, false));
}

} // namespace
} // namespace check
