#include "render/timeline/branch_diagram.h"

#include <gtest/gtest.h>

#include "raft/sim/random.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

// Covers random fork times and visible ranges.
TEST(BranchDiagram, is_readable) {
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
        sim::Random random(seed);
        const View view = render_tests::view(seed % 2 == 0 ? "zh" : "en", seed % 3 == 0);
        std::vector<BranchLine> lines;
        const auto count = static_cast<std::size_t>(random.between(2, 5));
        const auto current = static_cast<std::size_t>(random.between(0, static_cast<std::int64_t>(count) - 1));
        for (std::size_t i = 0; i < count; ++i) {
            const sim::Time from = i == 0 ? 0 : ms(random.between(0, 1500));
            lines.push_back({.name = "C stops at 1.200 s",
                             .outcome = i == current ? "" : "2.300 s: B leads · 3 committed",
                             .parent = i == 0 ? std::nullopt
                                              : std::optional(static_cast<std::size_t>(
                                                    random.between(0, static_cast<std::int64_t>(i) - 1))),
                             .fork_time = from,
                             .known_until = from + ms(random.between(0, 900)),
                             .is_current = i == current});
        }
        const Rect area{0, 0, static_cast<float>(random.between(800, 1600)),
                        branch_diagram_height(count, view.font_size)};
        const sim::Time from = ms(random.between(0, 1000));
        const Scene scene = branch_diagram_scene(lines, view,
                                                 {.area = area,
                                                  .title_width = 90,
                                                  .from = from,
                                                  .to = from + ms(random.between(100, 2000)),
                                                  .now = ms(random.between(0, 2000))});
        picture_tests::expect_readable(scene, *view.theme);
        ASSERT_FALSE(HasFailure()) << "seed " << seed;
    }
}

} // namespace
} // namespace render
