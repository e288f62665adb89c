// Bookmarks are saved with the run.
#include <gtest/gtest.h>

#include "tests/file/scenario_helpers.h"

namespace file {
namespace {

TEST(Bookmarks, survive_a_round_trip) {
    Scenario scenario = read(scenario_with(R"("inputs": [])"));
    scenario.bookmarks = {{0, ""}, {900 * sim::kMillisecond, "the \"split\""}};
    EXPECT_EQ(read(write_scenario(scenario)), scenario);
}

TEST(Bookmarks, invalid_ones_are_rejected_with_their_location) {
    const auto location_of = [](const std::string& list) {
        return problem_of(scenario_with("\"bookmarks\": " + list)).location;
    };
    EXPECT_EQ(location_of(R"([{"name": "here"}])"), "bookmarks[0].at");
    EXPECT_EQ(location_of(R"([{"at": 5, "name": 7}])"), "bookmarks[0].name");
    EXPECT_EQ(location_of(R"([{"at": 5}, {"at": 5}])"), "bookmarks[1].at") << "two bookmarks at the same time";
}

} // namespace
} // namespace file
