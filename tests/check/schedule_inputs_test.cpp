// Random tests only cover inputs that their generators produce.
#include <gtest/gtest.h>

#include <set>
#include <string_view>

#include "raft/check/schedules.h"
#include "raft/sim/input_fields.h"
#include "raft/sim/trace.h"

namespace {

TEST(RandomSchedules, have_every_kind_of_input) {
    std::set<std::string_view> drawn;
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        for (const sim::TimedInput& input : check::random_schedule(seed).inputs)
            drawn.insert(sim::name_of(input.input));
    }
    sim::any_input_kind([&]<class Kind>(const Kind*) {
        EXPECT_TRUE(drawn.contains(sim::InputSchema<Kind>::kName)) << sim::InputSchema<Kind>::kName;
        return false;
    });
}

} // namespace
