// A window reopens at its saved position, unless that is no longer on any screen.
#include "app/platform/desktop/window.h"

#include <gtest/gtest.h>

#include <array>

namespace {

constexpr app::ScreenArea kLaptop{0, 0, 1920, 1080};
constexpr app::ScreenArea kProjector{1920, 0, 1280, 720};

TEST(WindowPlacement, is_restored) {
    const app::WindowGeometry saved{.x = 100, .y = 60, .width = 1600, .height = 900, .maximized = true};
    EXPECT_EQ(app::restored_placement(saved, std::array{kLaptop}), saved);
}

TEST(WindowPlacement, fits_above_the_taskbar_with_its_frame) {
    constexpr app::WindowFrame kFrame{8, 31, 8, 8};
    EXPECT_EQ(app::fitted_placement({.width = 1366, .height = 728}, kFrame, {0, 0, 1366, 728}),
              (app::WindowGeometry{.x = 8, .y = 31, .width = 1350, .height = 689, .maximized = true}));
    EXPECT_EQ(app::fitted_placement({.x = 160, .y = 200, .width = 1600, .height = 1000}, kFrame, {0, 0, 1920, 1040}),
              (app::WindowGeometry{.x = 160, .y = 32, .width = 1600, .height = 1000}));
}

TEST(WindowPlacement, on_a_missing_screen_is_forgotten) {
    const app::WindowGeometry saved{.x = 2000, .y = 40, .width = 1000, .height = 600, .full_screen = true};
    EXPECT_EQ(app::restored_placement(saved, std::array{kLaptop, kProjector}), saved);
    EXPECT_FALSE(app::restored_placement(saved, std::array{kLaptop}));
    EXPECT_FALSE(app::restored_placement(saved, {}));
}

TEST(WindowPlacement, needs_its_title_bar_on_a_screen) {
    EXPECT_FALSE(app::restored_placement({.x = 100, .y = -500, .width = 1000, .height = 700}, std::array{kLaptop}));
    EXPECT_FALSE(app::restored_placement({.x = 1900, .y = 100, .width = 1000, .height = 700}, std::array{kLaptop}));
    EXPECT_TRUE(app::restored_placement({.x = -500, .y = 100, .width = 1000, .height = 700}, std::array{kLaptop}));
}

TEST(WindowPlacement, is_no_larger_than_its_screen) {
    const auto placement =
        app::restored_placement({.x = 1930, .y = 0, .width = 1900, .height = 1000}, std::array{kLaptop, kProjector});
    ASSERT_TRUE(placement);
    EXPECT_EQ(placement->width, kProjector.width);
    EXPECT_EQ(placement->height, kProjector.height);
}

TEST(WindowPlacement, follows_a_maximised_window_to_the_projector) {
    const app::WindowGeometry normal{.x = 100, .y = 60, .width = 1000, .height = 900, .maximized = true};
    EXPECT_EQ(app::placement_on_screen(normal, kLaptop), normal);
    EXPECT_EQ(app::placement_on_screen(normal, kProjector),
              (app::WindowGeometry{.x = 2060, .y = 32, .width = 1000, .height = 656, .maximized = true}));
}

TEST(WindowPlacement, empty_placement_is_not_restored) {
    EXPECT_FALSE(app::restored_placement({}, std::array{kLaptop}));
}

} // namespace
