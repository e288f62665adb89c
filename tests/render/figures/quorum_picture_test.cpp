// Two majorities below each other show which nodes belong to both.
#include "render/figures/quorum_picture.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>

#include "render/scene/theme.h"
#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

TEST(QuorumPicture, highlights_nodes_in_both_majorities) {
    const View view = render_tests::view();
    const std::array<QuorumRow, 2> rows{{{"had entry 2", {0, 1, 2}}, {"voted for C", {2, 3, 4}}}};
    const Scene scene = quorum_picture(rows, 5, view, {0, 0, 400, quorum_height(2, view.font_size)});
    picture_tests::expect_readable(scene, *view.theme);
    const auto boxes =
        std::ranges::count_if(scene.shapes, [](const Shape& shape) { return std::holds_alternative<Box>(shape); });
    EXPECT_EQ(boxes, 1) << "C alone";
    const auto filled = std::ranges::count_if(scene.shapes, [&](const Shape& shape) {
        const auto* dot = std::get_if<Circle>(&shape);
        return dot != nullptr && dot->fill == view.theme->text;
    });
    EXPECT_EQ(filled, 6);
}

TEST(QuorumPicture, is_readable_in_narrow_areas_with_one_to_nine_nodes) {
    for (int nodes = 1; nodes <= 9; ++nodes) {
        for (const float width : {260.0F, 330.0F, 520.0F}) {
            const View view = render_tests::view(nodes % 2 == 0 ? "zh" : "en", nodes % 3 == 0);
            const std::array<QuorumRow, 2> rows{{{"had entry 12345", {0}}, {"voted for A in term 12", {0}}}};
            const Scene scene = quorum_picture(rows, nodes, view, {9, 4, width, quorum_height(2, view.font_size)});
            picture_tests::expect_readable(scene, *view.theme);
            ASSERT_FALSE(HasFailure()) << nodes << " nodes, " << width;
        }
    }
}

} // namespace
} // namespace render
