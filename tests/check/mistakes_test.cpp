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
