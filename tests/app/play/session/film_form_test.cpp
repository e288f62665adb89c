// The times that a film shows, and the validation of its form.
#include "app/play/session/film_plan.h"
#include "tests/milliseconds.h"

#include <gtest/gtest.h>

namespace {

using app::FilmForm;
using app::FilmTimes;

TEST(FilmTimes, are_evenly_spaced_and_stop_at_the_end) {
    const FilmTimes times{.from = 100 * kMs, .to = 400 * kMs, .speed = 0.1, .hold_seconds = 1};
    EXPECT_EQ(times.at(0), 100 * kMs);
    EXPECT_EQ(times.moving_frames(), 3 * app::kFilmFrameRate);
    for (int i = 1; i < times.moving_frames(); ++i)
        EXPECT_NEAR(static_cast<double>(times.at(i) - times.at(i - 1)), 1e5 / app::kFilmFrameRate, 1) << i;
    EXPECT_EQ(times.at(times.moving_frames()), 400 * kMs);
    EXPECT_EQ(times.at(times.frame_count() - 1), 400 * kMs);
}

TEST(FilmForm, reads_seconds_and_names_what_is_wrong) {
    const FilmForm form{.from = " 0.5 ", .to = "１.5", .speed = 0.05, .path = "a.MP4"};
    const auto read = app::read_film_form(form);
    const auto* film = std::get_if<app::RecordFilm>(&read);
    ASSERT_NE(film, nullptr);
    EXPECT_EQ(film->from, 500 * kMs);
    EXPECT_EQ(film->to, 1500 * kMs);
    EXPECT_NEAR(duration_of(*film), 20, 1e-9);

    const auto problem = [&](auto change) {
        FilmForm changed = form;
        change(changed);
        const auto result = app::read_film_form(changed);
        const auto* notice = std::get_if<app::Notice>(&result);
        return notice == nullptr ? std::string() : notice->key;
    };
    EXPECT_EQ(problem([](FilmForm& f) { f.to = "0.5"; }), "film.no_times");
    EXPECT_EQ(problem([](FilmForm& f) { f.from = "soon"; }), "film.no_times");
    EXPECT_EQ(problem([](FilmForm& f) { f.path = "film"; }), "film.no_name");
    EXPECT_EQ(problem([](FilmForm& f) { f.kinds = {app::FilmKind::WebM}; }), "film.no_name");
    EXPECT_EQ(problem([](FilmForm& f) { f.kinds.clear(); }), "film.unavailable");
    EXPECT_EQ(problem([](FilmForm& f) { f.to = "9999"; }), "film.too_long");
}

} // namespace
