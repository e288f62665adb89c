// Histories that a single register could have produced, and histories that it could not.
#include "raft/check/linearizability.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "tests/check/schedule_helpers.h"

namespace check::testing {
namespace {

using raft::Op;

Operation completed(std::uint64_t requested, std::uint64_t answered, raft::Command command, std::int64_t result) {
    return {
        .client = 1, .request = 1, .command = command, .requested = requested, .answered = answered, .result = result};
}

Operation unanswered(std::uint64_t requested, raft::Command command) {
    return {.client = 1, .request = 1, .command = command, .requested = requested};
}

bool is_valid_history(const std::vector<Operation>& operations) {
    return is_linearizable(operations);
}

TEST(Linearizability, empty_history_is_linearizable) {
    EXPECT_TRUE(is_valid_history({}));
}

TEST(Linearizability, sequential_operations_see_earlier_writes) {
    EXPECT_TRUE(is_valid_history(
        {completed(1, 2, {Op::Set, 5}, 5), completed(3, 4, {Op::Add, 2}, 7), completed(5, 6, {Op::Get, 0}, 7)}));
    EXPECT_FALSE(is_valid_history(
        {completed(1, 2, {Op::Set, 5}, 5), completed(3, 4, {Op::Add, 2}, 7), completed(5, 6, {Op::Get, 0}, 5)}));
}

TEST(Linearizability, stale_read_is_detected) {
    EXPECT_FALSE(is_valid_history({completed(1, 2, {Op::Set, 5}, 5), completed(3, 4, {Op::Get, 0}, 0)}));
}

TEST(Linearizability, concurrent_read_may_see_the_old_or_new_value) {
    for (const std::int64_t seen : {0, 5})
        EXPECT_TRUE(is_valid_history({completed(1, 4, {Op::Set, 5}, 5), completed(2, 3, {Op::Get, 0}, seen)}));
    EXPECT_FALSE(is_valid_history({completed(1, 4, {Op::Set, 5}, 5), completed(2, 3, {Op::Get, 0}, 3)}));
}

TEST(Linearizability, two_reads_during_a_write_must_not_go_back) {
    EXPECT_TRUE(is_valid_history(
        {completed(1, 9, {Op::Set, 5}, 5), completed(2, 3, {Op::Get, 0}, 0), completed(4, 5, {Op::Get, 0}, 5)}));
    EXPECT_FALSE(is_valid_history(
        {completed(1, 9, {Op::Set, 5}, 5), completed(2, 3, {Op::Get, 0}, 5), completed(4, 5, {Op::Get, 0}, 0)}));
}

TEST(Linearizability, command_applied_twice_is_detected) {
    EXPECT_FALSE(is_valid_history({completed(1, 2, {Op::Add, 1}, 1), completed(3, 4, {Op::Get, 0}, 2)}));
}

TEST(Linearizability, command_that_was_answered_and_lost_is_detected) {
    EXPECT_FALSE(is_valid_history({completed(1, 2, {Op::Add, 1}, 1), completed(3, 4, {Op::Add, 1}, 1)}));
}

TEST(Linearizability, unknown_outcome_may_take_effect_late_or_never) {
    for (const std::int64_t seen : {0, 7})
        EXPECT_TRUE(is_valid_history({unanswered(1, {Op::Add, 7}), completed(8, 9, {Op::Get, 0}, seen)}));
    EXPECT_TRUE(is_valid_history(
        {unanswered(1, {Op::Add, 7}), completed(2, 3, {Op::Get, 0}, 0), completed(8, 9, {Op::Get, 0}, 7)}));
    EXPECT_FALSE(is_valid_history(
        {unanswered(1, {Op::Add, 7}), completed(2, 3, {Op::Get, 0}, 7), completed(8, 9, {Op::Get, 0}, 0)}));
    EXPECT_FALSE(is_valid_history({unanswered(1, {Op::Add, 7}), completed(8, 9, {Op::Get, 0}, 14)})) << "not twice";
    EXPECT_FALSE(is_valid_history({completed(1, 2, {Op::Get, 0}, 7), unanswered(3, {Op::Add, 7})}))
        << "nor before it was asked for";
}

TEST(Linearizability, search_backtracks_from_a_wrong_order) {
    // The writes are concurrent; only "6 first" explains the reads.
    EXPECT_TRUE(is_valid_history({completed(1, 10, {Op::Set, 5}, 5), completed(2, 11, {Op::Set, 6}, 6),
                                  completed(3, 4, {Op::Get, 0}, 6), completed(5, 6, {Op::Get, 0}, 5),
                                  completed(12, 13, {Op::Get, 0}, 5)}));
    EXPECT_FALSE(is_valid_history({completed(1, 10, {Op::Set, 5}, 5), completed(2, 11, {Op::Set, 6}, 6),
                                   completed(3, 4, {Op::Get, 0}, 6), completed(5, 6, {Op::Get, 0}, 5),
                                   completed(12, 13, {Op::Get, 0}, 6)}));
}

TEST(Linearizability, many_unanswered_commands_are_searched_quickly) {
    std::vector<Operation> operations;
    for (std::uint64_t i = 1; i <= 14; ++i)
        operations.push_back(unanswered(i, {Op::Add, std::int64_t{1} << i}));
    operations.push_back(completed(100, 101, {Op::Get, 0}, (std::int64_t{1} << 3) + (std::int64_t{1} << 11)));
    EXPECT_TRUE(is_linearizable(operations));
    operations.back().result = 1;
    EXPECT_FALSE(is_linearizable(operations)) << "no sum of them is odd";
}

TEST(Linearizability, long_history_is_checked_quickly) {
    std::vector<Operation> operations;
    for (std::uint64_t i = 0; i < 2000; ++i)
        operations.push_back(completed(4 * i + 1, 4 * i + 7, {Op::Add, 1}, static_cast<std::int64_t>(i + 1)));
    EXPECT_TRUE(is_linearizable(operations));
}

TEST(ClientHistory, collects_requests_and_their_results) {
    sim::World world = sim::make_world({.options = {.nodes = 3}});
    ClientHistory history;
    const auto listener = [&](const sim::World&, const sim::TraceEvent& event) { history.observe(event); };
    sim::apply(world, sim::FireTimer{0}, listener);
    sim::advance(world, 100 * sim::kMillisecond, listener);
    sim::apply(world, sim::Request{1, NodeId{0}, {Op::Set, 5}}, listener);
    sim::apply(world, sim::Request{2, NodeId{0}, {Op::Get, 0}}, listener);
    sim::advance(world, 400 * sim::kMillisecond, listener);
    sim::apply(world, sim::Request{1, NodeId{0}, {Op::Set, 6}}, listener);
    const std::vector<Operation> operations = history.operations();
    ASSERT_EQ(operations.size(), 3U);
    EXPECT_EQ(operations[0].command, (raft::Command{Op::Set, 5}));
    EXPECT_EQ(operations[0].result, 5);
    EXPECT_LT(operations[0].requested, operations[0].answered);
    EXPECT_NE(operations[1].answered, kNotAnswered);
    EXPECT_EQ(operations[2].answered, kNotAnswered);
}

} // namespace
} // namespace check::testing
