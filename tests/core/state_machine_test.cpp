#include "raft/core/state_machine.h"

#include <gtest/gtest.h>

#include <limits>

namespace raft {
namespace {

constexpr std::int64_t kMax = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kMin = std::numeric_limits<std::int64_t>::min();

Entry client_entry(ClientId client, RequestNumber request, Command command) {
    return {.term = 1, .command = command, .client = client, .request = request};
}

TEST(StateMachine, starts_at_zero) {
    EXPECT_EQ(StateMachine{}.value, 0);
}

TEST(StateMachine, set_returns_the_new_value) {
    StateMachine machine;
    EXPECT_EQ(apply(machine, client_entry(1, 1, {Op::Set, 5})).result, 5);
    EXPECT_EQ(machine.value, 5);
}

TEST(StateMachine, add_returns_the_sum) {
    StateMachine machine;
    apply(machine, client_entry(1, 1, {Op::Set, 5}));
    EXPECT_EQ(apply(machine, client_entry(1, 2, {Op::Add, -7})).result, -2);
}

TEST(StateMachine, get_returns_the_value_and_changes_nothing) {
    StateMachine machine;
    apply(machine, client_entry(1, 1, {Op::Set, 5}));
    EXPECT_EQ(apply(machine, client_entry(2, 1, {Op::Get, 0})).result, 5);
    EXPECT_EQ(machine.value, 5);
}

TEST(StateMachine, add_wraps_around_in_both_directions) {
    StateMachine machine;
    apply(machine, client_entry(1, 1, {Op::Set, kMax}));
    EXPECT_EQ(apply(machine, client_entry(1, 2, {Op::Add, 1})).result, kMin);
    EXPECT_EQ(apply(machine, client_entry(1, 3, {Op::Add, -1})).result, kMax);
    EXPECT_EQ(apply(machine, client_entry(1, 4, {Op::Add, kMax})).result, -2);
}

TEST(StateMachine, retry_changes_nothing_and_repeats_the_answer) {
    StateMachine machine;
    EXPECT_EQ(apply(machine, client_entry(1, 1, {Op::Add, 5})).result, 5);
    apply(machine, client_entry(2, 1, {Op::Add, 10}));
    EXPECT_EQ(apply(machine, client_entry(1, 1, {Op::Add, 5})).result, 5)
        << "the original result, not the current value";
    EXPECT_EQ(machine.value, 15);
}

TEST(StateMachine, older_request_changes_nothing) {
    StateMachine machine;
    apply(machine, client_entry(1, 2, {Op::Add, 5}));
    apply(machine, client_entry(1, 1, {Op::Add, 100}));
    EXPECT_EQ(machine.value, 5);
}

TEST(StateMachine, same_request_number_from_another_client_is_a_new_request) {
    StateMachine machine;
    apply(machine, client_entry(2, 1, {Op::Add, 1}));
    apply(machine, client_entry(1, 1, {Op::Add, 1}));
    EXPECT_EQ(machine.value, 2);
}

TEST(StateMachine, entry_without_client_is_always_applied) {
    StateMachine machine;
    apply(machine, client_entry(0, 0, {Op::Add, 1}));
    apply(machine, client_entry(0, 0, {Op::Add, 1}));
    EXPECT_EQ(machine.value, 2);
    EXPECT_TRUE(machine.sessions.empty());
}

TEST(StateMachine, session_remembers_the_newest_request_of_each_client) {
    StateMachine machine;
    EXPECT_EQ(find_session(machine, 3), nullptr);
    apply(machine, client_entry(5, 1, {Op::Set, 1}));
    apply(machine, client_entry(3, 1, {Op::Set, 2}));
    apply(machine, client_entry(5, 2, {Op::Set, 3}));
    apply(machine, client_entry(9, 1, {Op::Set, 4}));
    ASSERT_NE(find_session(machine, 5), nullptr);
    EXPECT_EQ(*find_session(machine, 5), (ClientSession{5, 2, 3}));
    EXPECT_EQ(*find_session(machine, 3), (ClientSession{3, 1, 2}));
    EXPECT_EQ(find_session(machine, 4), nullptr);
    EXPECT_EQ(machine.sessions.size(), 3U);
}

TEST(StateMachine, same_entries_make_equal_machines) {
    StateMachine first;
    StateMachine second;
    for (StateMachine* machine : {&first, &second}) {
        apply(*machine, client_entry(2, 1, {Op::Set, 4}));
        apply(*machine, client_entry(1, 1, {Op::Add, 4}));
    }
    EXPECT_EQ(first, second);
    apply(second, client_entry(1, 2, {Op::Get, 0}));
    EXPECT_NE(first, second) << "sessions are part of the state";
}

} // namespace
} // namespace raft
