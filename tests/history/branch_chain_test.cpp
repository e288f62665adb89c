// A long chain of branches, each forked from the previous one. Such chains arise because every input after an undo
// creates a branch.
#include "raft/history/run.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

// Large enough that recursion along the chain would overflow the stack.
constexpr std::size_t kChainLength = 3'000;

// Each branch forks from the previous one and adds a request at that time.
std::vector<TimedInput> add_chain(history::Run& run, Time step) {
    std::vector<TimedInput> inputs;
    for (std::size_t i = 0; i < kChainLength; ++i) {
        const Time at = kSecond + static_cast<Time>(i) * step;
        const TimedInput input{at, Request{1, std::nullopt, {raft::Op::Add, 1}}};
        run.fork({i, at}, {input});
        inputs.push_back(input);
    }
    return inputs;
}

TEST(BranchChain, last_branch_equals_a_straight_run_of_its_inputs) {
    const Config config = config_for(3);
    for (const Time step : {Time{0}, Time{300}}) {
        SCOPED_TRACE(step);
        history::Run run(config);
        const std::vector<TimedInput> inputs = add_chain(run, step);
        ASSERT_EQ(run.inputs(kChainLength).to_vector(), inputs);
        const Time after = inputs.back().at + kSecond;
        EXPECT_EQ(run.inputs_after({kChainLength, kSecond - 1}), kChainLength);
        EXPECT_EQ(run.inputs_after({kChainLength, inputs.back().at}), 0U);
        Cursor straight(config);
        straight.play(InputSequence(inputs), after);
        EXPECT_EQ(run.at(history::BranchTime{kChainLength, after}), straight.world());
    }
}

// The first branch is known far beyond the forks, so each fork's starting point is known before it is played.
TEST(BranchChain, forks_at_a_known_time_have_all_inputs_of_that_time) {
    history::Run run(config_for(3));
    run.at(3 * kSecond);
    add_chain(run, 0);
    EXPECT_EQ(run.at(history::BranchTime{kChainLength, kSecond}).clients.at(0).queued.size(), kChainLength - 1);
    EXPECT_EQ(run.history(kChainLength).event_before(kSecond + 1), kSecond);
}

TEST(BranchChain, next_event_may_be_an_input_at_the_time_of_the_fork) {
    Config config = config_for(3);
    config.time_mode = TimeMode::Manual;
    history::Run run(config);
    run.at(3 * kSecond);
    const history::BranchId other = run.fork({0, kSecond}, {{kSecond, Kill{A}}});
    run.at({other, 0});
    EXPECT_EQ(run.next_event({other, 0}), kSecond);
}

} // namespace
} // namespace sim::testing
