// Cached triangles give the same picture as painting afresh.

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>
#include <random>
#include <tuple>
#include <vector>

#include "render/paint/paint.h"
#include "tests/app/interface.h"
#include "tests/sweep.h"

namespace {

auto triangles_of(const auto& paint) {
    ImDrawList& list = *ImGui::GetForegroundDrawList();
    const int first = list.IdxBuffer.Size;
    paint(list);
    std::vector<std::tuple<float, float, float, float, ImU32>> corners;
    for (int i = first; i < list.IdxBuffer.Size; ++i) {
        const ImDrawVert& vertex = list.VtxBuffer[static_cast<int>(list.IdxBuffer[i])];
        corners.emplace_back(vertex.pos.x, vertex.pos.y, vertex.uv.x, vertex.uv.y, vertex.col);
    }
    return corners;
}

TEST(ScenePainter, follows_the_scene_its_position_and_the_font_atlas) {
    app_tests::Interface ui;
    render::ScenePainter painter;
    for (int frame = 0; frame < 16; ++frame) {
        ui.pause_at(frame / 2 * 40 * sim::kMillisecond);
        const render::Scene& scene = ui.memory().stage;
        const render::Point offset{frame < 6 ? 0.0F : 9.0F, 0};
        ui.in_frame([&] {
            if (frame == 11) ImGui::GetIO().Fonts->CompactCache();
            render::paint(scene, *ImGui::GetForegroundDrawList(), ui.fonts()); // loads the glyphs
            const auto fresh = triangles_of([&](ImDrawList& list) { render::paint(scene, list, ui.fonts(), offset); });
            ASSERT_FALSE(fresh.empty());
            EXPECT_TRUE(fresh ==
                        triangles_of([&](ImDrawList& list) { painter.paint(scene, list, ui.fonts(), offset); }))
                << frame;
        });
    }
}

TEST(ScenePainter, follows_shapes_that_are_added_changed_and_removed_anywhere) {
    app_tests::Interface ui;
    render::ScenePainter painter;
    std::mt19937 random(1);
    // There are few different shapes, so that a slot often meets an equal one from another place.
    const auto any_box = [&] { return render::Box{{static_cast<float>(random() % 3), 0, 9, 9}, 2, {1, 2, 3}, {}}; };
    render::Scene scene;
    std::generate_n(std::back_inserter(scene.shapes), 100, any_box);
    ui.in_frame([&] {
        for (int edit = 0; edit < tests::by_size(100, 400); ++edit) {
            const auto at = scene.shapes.begin() + static_cast<std::ptrdiff_t>(random() % scene.shapes.size());
            switch (random() % 6) {
                case 0: scene.shapes.insert(at, any_box()); break;
                case 1: scene.shapes.erase(at); break;
                case 2: *at = any_box(); break;
                default: break;
            }
            ASSERT_TRUE(triangles_of([&](ImDrawList& list) { render::paint(scene, list, ui.fonts()); }) ==
                        triangles_of([&](ImDrawList& list) { painter.paint(scene, list, ui.fonts(), {}); }))
                << edit;
        }
    });
}

} // namespace
