#include "render/scene/scene.h"

#include <gtest/gtest.h>

#include <array>

#include "render/scene/draw.h"
#include "render/stage/stage_scene.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

// Expects that no click near the message selects a link.
void expect_easy_to_hit(const Scene& scene, const HitArea& message, float touch_size) {
    constexpr float kOffset = 16; // px
    for (const Point offset : {Point{kOffset, 0}, {-kOffset, 0}, {0, kOffset}, {0, -kOffset}}) {
        const auto target = hit_test(scene, message.a + offset, touch_size);
        EXPECT_TRUE(target && !std::holds_alternative<LinkTarget>(*target)) << offset.x << ", " << offset.y;
    }
}

int count_hits_along(const Scene& scene, const HitArea& link, float touch_size) {
    constexpr int kSamples = 60;
    int count = 0;
    for (int i = 0; i <= kSamples; ++i)
        count += hit_test(scene, between(link.a, link.b, static_cast<float>(i) / kSamples), touch_size) == link.target
                     ? 1
                     : 0;
    return count;
}

// Expects that messages cover at most two thirds of the link.
void expect_link_stays_clickable(const Scene& scene, const HitArea& link, float touch_size) {
    Scene without_messages = scene;
    std::erase_if(without_messages.hits,
                  [](const HitArea& area) { return std::holds_alternative<MessageTarget>(area.target); });
    const auto& ends = std::get<LinkTarget>(link.target);
    EXPECT_GE(3 * count_hits_along(scene, link, touch_size), count_hits_along(without_messages, link, touch_size))
        << int{ends.from} << "–" << int{ends.to};
}

TEST(Hit, disc_is_hit_only_within_its_radius) {
    Scene scene;
    scene.hits.push_back({.target = NodeTarget{3}, .a = {100, 100}, .b = {100, 100}, .radius = 10, .rect = {}});
    EXPECT_EQ(hit_test(scene, {107, 107}), Target(NodeTarget{3}));
    EXPECT_EQ(hit_test(scene, {108, 108}), std::nullopt);
}

TEST(Hit, line_is_hit_only_along_its_length) {
    Scene scene;
    scene.hits.push_back({.target = LinkTarget{0, 1}, .a = {0, 0}, .b = {100, 0}, .radius = 5, .rect = {}});
    EXPECT_EQ(hit_test(scene, {50, 4}), Target(LinkTarget{0, 1}));
    EXPECT_EQ(hit_test(scene, {50, 6}), std::nullopt);
    EXPECT_EQ(hit_test(scene, {106, 0}), std::nullopt);
}

TEST(Hit, area_painted_last_wins) {
    Scene scene;
    scene.hits.push_back({.target = NodeTarget{0}, .a = {0, 0}, .b = {0, 0}, .radius = 10, .rect = {}});
    scene.hits.push_back({.target = MessageTarget{7}, .a = {}, .b = {}, .radius = 0, .rect = Rect{-2, -2, 4, 4}});
    EXPECT_EQ(hit_test(scene, {0, 0}), Target(MessageTarget{7}));
    EXPECT_EQ(hit_test(scene, {5, 5}), Target(NodeTarget{0}));
}

// A message lies on its link and is smaller than a fingertip.
TEST(Hit, touch_selects_nearest_target_and_a_line_only_if_nothing_else_is_near) {
    Scene scene;
    scene.hits.push_back({.target = LinkTarget{0, 1}, .a = {0, 0}, .b = {200, 0}, .radius = 5, .rect = {}});
    scene.hits.push_back({.target = MessageTarget{7}, .a = {50, 0}, .b = {50, 0}, .radius = 8, .rect = {}});
    scene.hits.push_back({.target = MessageTarget{8}, .a = {80, 0}, .b = {80, 0}, .radius = 8, .rect = {}});
    EXPECT_EQ(hit_test(scene, {62, 4}), Target(LinkTarget{0, 1})) << "a mouse pointer is exact";
    EXPECT_EQ(hit_test(scene, {62, 4}, 44), Target(MessageTarget{7}));
    EXPECT_EQ(hit_test(scene, {69, 4}, 44), Target(MessageTarget{8}));
    EXPECT_EQ(hit_test(scene, {150, 20}, 44), Target(LinkTarget{0, 1}));
    EXPECT_EQ(hit_test(scene, {80, 20}, 44), Target(MessageTarget{8})) << "also where the line is nearer";
    EXPECT_EQ(hit_test(scene, {150, 30}, 44), std::nullopt);
}

// Covers mouse and touch, with the traffic of heartbeats and their replies.
TEST(Hit, message_is_easy_to_hit_and_its_link_stays_clickable) {
    constexpr std::array kAreas{Rect{0, 0, 1130, 800}, Rect{0, 0, 640, 420}, Rect{0, 0, 393, 430}};
    for (const int nodes : {3, 5, 7}) {
        history::Run run(render_tests::config(nodes), {{render_tests::ms(100), sim::FireTimer{2}}});
        for (sim::Time at = 400; at < 470; at += 3) {
            const sim::World& world = run.at(render_tests::ms(at));
            for (const Rect& area : kAreas) {
                if (nodes > 5 && area.width < 400) continue; // links overlap at this size
                const View view = render_tests::view();
                const Scene scene = stage_scene(world, view, area);
                for (const float touch_size : {0.0F, 44.0F}) {
                    SCOPED_TRACE(testing::Message() << nodes << " nodes at " << at << " ms, " << area.width
                                                    << " px, touch size " << touch_size);
                    for (const HitArea& hit_area : scene.hits) {
                        if (std::holds_alternative<MessageTarget>(hit_area.target))
                            expect_easy_to_hit(scene, hit_area, touch_size);
                        if (std::holds_alternative<LinkTarget>(hit_area.target))
                            expect_link_stays_clickable(scene, hit_area, touch_size);
                    }
                }
            }
        }
    }
}

} // namespace
} // namespace render
