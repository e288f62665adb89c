// Finds one condition among those of an answer.
#pragma once

#include <algorithm>
#include <vector>

#include "raft/why/answers/conditions.h"

namespace why_tests {

// nullptr if there is none.
inline const why::Condition* find(const std::vector<why::Condition>& conditions, why::Need need) {
    const auto found = std::ranges::find(conditions, need, &why::Condition::need);
    return found == conditions.end() ? nullptr : &*found;
}

// The same for a temporary list. Returns an empty condition if there is none.
inline why::Condition copy_of(const std::vector<why::Condition>& conditions, why::Need need) {
    const why::Condition* found = find(conditions, need);
    return found == nullptr ? why::Condition() : *found;
}

} // namespace why_tests
