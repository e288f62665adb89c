#include "app/system/resumable.h"

#include <gtest/gtest.h>

#include <memory>

namespace app_tests {
namespace {

// Each leaf of the tree costs 1.
app::Resumable<int> count_leaves(int depth, int& visited) {
    if (depth == 0) {
        ++visited;
        co_await app::Effort{1};
        co_return 1;
    }
    const int left = co_await count_leaves(depth - 1, visited);
    const int right = co_await count_leaves(depth - 1, visited);
    co_return left + right;
}

TEST(Resumable, a_step_ends_with_its_effort_however_deep_the_calls_are) {
    int visited = 0;
    app::Resumable<int> counting = count_leaves(4, visited);
    EXPECT_EQ(visited, 0);
    for (const int expected : {5, 10, 15}) {
        EXPECT_FALSE(counting.step({5}));
        EXPECT_EQ(visited, expected);
    }
    ASSERT_TRUE(counting.step({5}));
    EXPECT_TRUE(counting.step());
    EXPECT_EQ(counting.result(), 16);
}

app::Resumable<> hold(const std::shared_ptr<int>& resource) {
    const auto copy = std::make_unique<std::shared_ptr<int>>(resource);
    co_await app::kStepEffort;
}

app::Resumable<> hold_and_call(const std::shared_ptr<int>& resource) {
    const auto copy = std::make_unique<std::shared_ptr<int>>(resource);
    co_await hold(*copy);
}

TEST(Resumable, cancelling_destroys_the_variables_of_all_paused_calls) {
    const auto resource = std::make_shared<int>();
    std::optional<app::Resumable<>> holding = hold_and_call(resource);
    holding->step();
    EXPECT_EQ(resource.use_count(), 3);
    holding.reset();
    EXPECT_EQ(resource.use_count(), 1);
}

} // namespace
} // namespace app_tests
