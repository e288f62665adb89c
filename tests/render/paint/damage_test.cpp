// The tracker itself is tested against real pixels, in tests/app/platform/renderer_test.cpp.
#include "render/paint/damage.h"

#include <gtest/gtest.h>

#include <vector>

namespace {

using PixelRects = std::vector<render::PixelRect>;

TEST(Damage, bands_cover_all_rectangles_and_end_only_at_unchanged_rows) {
    const PixelRects rects{{64, 0, 96, 96}, {0, 32, 32, 64}, {128, 96, 160, 128}, {32, 160, 64, 192}};
    EXPECT_EQ(render::merge_into_bands(rects), (PixelRects{{0, 0, 160, 128}, {32, 160, 64, 192}}));
    EXPECT_TRUE(render::merge_into_bands({}).empty());
}

} // namespace
