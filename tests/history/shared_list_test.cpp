// A shared list behaves like a vector, and its copies are independent of each other.
#include "raft/history/shared_list.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>
#include <vector>

namespace {

TEST(SharedList, copies_keep_their_elements_at_any_length) {
    using Large = std::array<std::size_t, 64>; // so that a few thousand fill several blocks
    history::SharedList<Large> list;
    std::vector<std::size_t> model;
    std::vector<std::pair<history::SharedList<Large>, std::vector<std::size_t>>> copies;
    std::size_t step = 0;
    for (const std::size_t length : {2500U, 900U, 2100U, 0U, 10U}) {
        for (; model.size() != length; ++step) {
            if (step % 97 == 0) copies.emplace_back(list, model);
            if (!model.empty()) {
                const std::size_t i = step * 31 % model.size();
                list.mutable_at(i)[0] = model[i] = step;
            }
            if (model.size() < length) {
                list.push_back({step});
                model.push_back(step);
            } else {
                list.pop_back();
                model.pop_back();
            }
        }
    }
    copies.emplace_back(list, model);
    for (const auto& [copy, expected] : copies)
        EXPECT_TRUE(std::ranges::equal(copy, expected, {}, [](const Large& element) { return element[0]; }));
}

} // namespace
