// The traits of inputs whose meaning depends on their values.
#include "raft/sim/input_group.h"

#include <gtest/gtest.h>

namespace sim::testing {
namespace {

TEST(InputTraits, zero_percent_is_a_setting_and_not_a_fault) {
    EXPECT_EQ(traits_of(Loss{50, {}, {}}).meaning, InputMeaning::Fault);
    EXPECT_EQ(traits_of(Loss{0, {}, {}}).meaning, InputMeaning::Setting);
    EXPECT_EQ(traits_of(Duplicate{50}).meaning, InputMeaning::Disturbance);
    EXPECT_EQ(traits_of(Duplicate{0}).meaning, InputMeaning::Setting);
}

TEST(InputTraits, load_starts_or_stops_depending_on_its_rate) {
    EXPECT_EQ(traits_of(Load{1, 5}).group_kind, InputGroup::Kind::StartLoads);
    EXPECT_EQ(traits_of(Load{1, 0}).group_kind, InputGroup::Kind::StopLoads);
}

} // namespace
} // namespace sim::testing
