#include "app/framework/ui/lecture_part.h"

#include <charconv>

namespace app {

std::uint64_t step_number(const LectureStep& step) {
    std::uint64_t number = 0;
    if (!step.empty()) std::from_chars(step.front().data(), step.front().data() + step.front().size(), number);
    return number;
}

} // namespace app
