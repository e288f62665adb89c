// The faults that remain when inputs are omitted are those of a world that never received these inputs.
#include "raft/why/causes/outages.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <vector>

#include "raft/sim/input_group.h"
#include "tests/sim/random_scenario.h"

namespace {

TEST(FaultReplay, agrees_with_the_simulator_whichever_inputs_are_omitted) {
    constexpr int kNodes = 4;
    constexpr std::size_t kInputs = 60;
    sim::Config config;
    config.options.nodes = kNodes;
    for (std::uint64_t seed = 0; seed < 10; ++seed) {
        sim::Random random(seed);
        std::vector<sim::Input> inputs;
        while (inputs.size() < kInputs) {
            const sim::Input input = sim::testing::random_input(random, kNodes);
            const sim::ActsOn target = sim::traits_of(input).acts_on;
            if (target == sim::ActsOn::Process || target == sim::ActsOn::Links) inputs.push_back(input);
        }
        why::FaultReplay replay(sim::make_world(config), inputs);
        std::vector<bool> omitted(kInputs);
        for (int round = 0; round < 40; ++round) {
            for (int change = 0; change <= round % 3; ++change) {
                const auto i = static_cast<std::size_t>(random.between(0, kInputs - 1));
                omitted[i] = !omitted[i];
                replay.set_omitted(i, 1, omitted[i]);
            }
            sim::World world = sim::make_world(config);
            for (std::size_t i = 0; i < kInputs; ++i) {
                if (!omitted[i]) sim::apply(world, inputs[i]);
            }
            ASSERT_TRUE(replay.result() == why::faults_of(world)) << "seed " << seed << ", round " << round;
        }
    }
}

} // namespace
