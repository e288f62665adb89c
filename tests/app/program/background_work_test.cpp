// The window keeps its frames coming while the program is working, even if it is hidden or minimised.
#include <gtest/gtest.h>

#include <memory>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace {

using app_tests::Interface;

// Takes frames only while `*is_ready` is true.
class StalledFilm : public app::FilmWriter {
  public:
    explicit StalledFilm(const bool* is_ready) : is_ready_(is_ready) {}
    bool is_ready() override { return *is_ready_; }
    std::optional<std::string> add(std::span<const render::Scene> /*scenes*/) override { return std::nullopt; }
    std::optional<std::string> finish() override { return std::nullopt; }

  private:
    const bool* is_ready_;
};

TEST(BackgroundWork, includes_a_film_until_it_is_written) {
    bool is_ready = false;
    Interface ui({.scenario = app_tests::quiet_scenario(),
                  .film_writer_factory = [&](const app::FilmFormat&) -> std::unique_ptr<app::FilmWriter> {
                      return std::make_unique<StalledFilm>(&is_ready);
                  }});
    ASSERT_TRUE(ui.session().playing());
    EXPECT_FALSE(ui.program().is_working()) << "playback is no work";
    ui.apply(app::ShowDialog{app::PlayDialog::Film});
    ui.apply(app::RecordFilm{.path = "film.mp4", .from = 0, .to = 100 * kMs, .speed = 1});
    EXPECT_TRUE(ui.program().is_working());
    is_ready = true;
    ui.run_frames(10); // each records at least one of the film's few frames
    EXPECT_FALSE(ui.program().is_working());
}

} // namespace
