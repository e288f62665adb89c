#include "render/scene/motion.h"

#include <algorithm>

namespace render {

float Motion::approach_progress(const sim::Target& target, sim::Time now) const {
    const auto approach = std::ranges::find(approaches, target, &Approach::target);
    if (approach == approaches.end()) return 0;
    const auto [from, to] = approach->during;
    return std::clamp(static_cast<float>(now - from) / static_cast<float>(to - from), 0.0F, 1.0F);
}

} // namespace render
