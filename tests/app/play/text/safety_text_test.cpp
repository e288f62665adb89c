// The two facts of a violation can be told apart. tests/app/statements checks in random runs that they are true.
#include "app/play/text/safety_text.h"

#include <gtest/gtest.h>

#include "tests/app/common_steps.h"
#include "tests/app/interface.h"

namespace app_tests {
namespace {

using check::Property;

TEST(ContradictionText, distinguishes_two_requests_with_the_same_command) {
    check::Violation violation{.property = Property::LogMatching, .node = 1, .other = 4, .term = 1, .index = 1};
    violation.expected = {.term = 1, .command = {.op = raft::Op::Get}, .client = 0, .request = 1};
    violation.found = {.term = 1, .command = {.op = raft::Op::Get}, .client = 1, .request = 1};
    EXPECT_EQ(app::text_of(violation, english()).second, "B has another GET there, from the same term.");
    violation.found.command = {.op = raft::Op::Set, .number = 7};
    EXPECT_EQ(app::text_of(violation, english()).second, "B has SET 7 there, from the same term.");
}

TEST(ContradictionText, does_not_count_the_no_op_of_a_new_leader_as_part_of_the_log_that_won) {
    check::Violation violation{.property = Property::LeaderCompleteness, .node = 1, .other = 0, .term = 2, .index = 1};
    violation.expected = {.term = 1, .command = {.op = raft::Op::Set, .number = 7}};
    violation.found = {.term = 2, .command = {.op = raft::Op::NoOp}};
    EXPECT_EQ(app::text_of(violation, english()).second, "B became the leader of term 2 without that entry.");
}

} // namespace
} // namespace app_tests
