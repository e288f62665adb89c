#include "raft/core/plural.h"

#include <gtest/gtest.h>

namespace raft {
namespace {

TEST(Plural, only_a_count_of_one_takes_the_singular) {
    EXPECT_EQ(pluralize(0, "line"), "0 lines");
    EXPECT_EQ(pluralize(1, "line"), "1 line");
    EXPECT_EQ(pluralize(21U, "line"), "21 lines");
    EXPECT_EQ(pluralize(1, "entry", "entries"), "1 entry");
    EXPECT_EQ(pluralize(2, "entry", "entries"), "2 entries");
}

} // namespace
} // namespace raft
