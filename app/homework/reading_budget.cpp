#include "app/homework/reading_budget.h"

#include <algorithm>
#include <array>

namespace app {
namespace {

constexpr std::array kReadingCostFields{&ReadingCost::files,      &ReadingCost::unpacked_bytes,
                                        &ReadingCost::text_bytes, &ReadingCost::table_bytes,
                                        &ReadingCost::rows,       &ReadingCost::hand_in_bytes};

} // namespace

bool ReadingCost::is_within(const ReadingCost& limits) const {
    return std::ranges::all_of(kReadingCostFields, [&](auto field) { return this->*field <= limits.*field; });
}

ReadingCost ReadingBudget::available() const {
    ReadingCost lowest = remaining_;
    for (const ReadingBudget* budget = outer_.get(); budget != nullptr; budget = budget->outer_.get()) {
        for (const auto field : kReadingCostFields)
            lowest.*field = std::min(lowest.*field, budget->remaining_.*field);
    }
    return lowest;
}

bool ReadingBudget::take(const ReadingCost& cost) {
    if (!cost.is_within(available())) return false;
    for (ReadingBudget* budget = this; budget != nullptr; budget = budget->outer_.get()) {
        for (const auto field : kReadingCostFields)
            budget->remaining_.*field -= cost.*field;
    }
    return true;
}

} // namespace app
