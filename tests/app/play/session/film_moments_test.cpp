// A film can show elections in slow motion, as the window does.
#include "app/play/session/film_plan.h"
#include "tests/milliseconds.h"

#include <gtest/gtest.h>

#include <algorithm>

namespace {

TEST(FilmMoments, match_film_times_unless_elections_are_slowed) {
    history::Run run{sim::Config{}, {{100 * kMs, sim::FireTimer{0}}}};
    const app::FilmTimes times{.from = 90 * kMs, .to = 160 * kMs, .speed = 0.05};
    run.at(times.to);
    const app::FilmMoments steady(times, run, app::SlowMotion::Off);
    ASSERT_EQ(steady.frame_count(), times.frame_count());
    for (int i = 0; i < times.frame_count(); ++i) {
        EXPECT_EQ(steady.at(i), times.at(i)) << i;
        EXPECT_EQ(steady.seconds_frozen(i),
                  std::max(0, i - times.moving_frames()) / static_cast<double>(app::kFilmFrameRate))
            << i;
    }

    const app::FilmMoments slow(times, run, app::SlowMotion::Elections);
    EXPECT_GT(slow.frame_count(), steady.frame_count() + app::kFilmFrameRate);
    EXPECT_EQ(slow.at(0), times.from);
    EXPECT_EQ(slow.at(slow.frame_count() - 1), times.to);
    EXPECT_NEAR(slow.seconds_frozen(slow.frame_count() - 1), times.hold_seconds, 0.05);
    for (int i = 1; i < slow.frame_count(); ++i)
        EXPECT_GE(slow.at(i), slow.at(i - 1)) << i;
}

} // namespace
