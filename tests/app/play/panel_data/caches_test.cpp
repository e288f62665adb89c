// While time runs, panels and films compute only after an event, and still show what a new computation would.
#include <gtest/gtest.h>

#include "app/play/files/open_document.h"
#include "app/play/panel_data/panel_data.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace app_tests::caches {
namespace {

constexpr std::uint64_t kFrames = 120;

// A is cut off. SET 8 is committed without it at 630 ms, and its stale answer arrives at 700 ms.
class PlayingRun : public testing::Test {
  protected:
    // Plays frames of a millisecond each, from 600 ms on.
    void play(const std::function<void()>& draw) {
        seek_to(session, 600 * kMs);
        session.set_playing(true);
        for (std::uint64_t frame = 0; frame < kFrames; ++frame) {
            session.tick(0.001 / session.speed());
            session.set_playing(true); // a violation pauses the run
            draw();
        }
        ASSERT_GT(session.now(), 700 * kMs);
    }
    app::PanelData data(app::PanelDataCache& from) const {
        app::PanelData result = app::panel_data(from, session, view, {}, catalog, "en");
        app::add_tab_data(result, {view.tab, code, {}}, from, session, view, catalog, "en");
        return result;
    }

    app::Session session{
        std::get<file::Scenario>(app::load_scenario((assets() / "scenarios/stale-read.json").string()))};
    const render::Catalog& catalog = languages().get("en").catalog;
    app::CodeLibrary code{assets()};
    app::ViewState view;
    app::PanelDataCache cache;
};

TEST_F(PlayingRun, keeps_an_answer_between_events) {
    view.tab = app::Tab::Why;
    view.question = why::IsAnswered{2};
    const auto text = [&](app::PanelDataCache& from) {
        const app::AnswerText& answer = data(from).why->answer.value();
        std::string all = answer.title + answer.because + answer.outcome;
        for (const app::ReasonText& reason : answer.reasons)
            all += reason.text;
        return all;
    };
    play([&] {
        app::PanelDataCache fresh;
        EXPECT_EQ(text(cache), text(fresh)) << session.now();
    });
    EXPECT_LT(cache.why.data.version(), kFrames / 5);
}

TEST_F(PlayingRun, shows_no_forecast_that_counts_from_now) {
    view.tab = app::Tab::Why;
    view.question = why::HasSteppedDown{0};
    play([&] { EXPECT_EQ(data(cache).why->answer.value().outcome, ""); });
}

TEST_F(PlayingRun, keeps_the_explained_event) {
    view.tab = app::Tab::Why;
    play([&] { data(cache); });
    EXPECT_LT(cache.why.newest_event.version(), kFrames / 5);
    EXPECT_EQ(data(cache).why->event.value().sentence.at, 700 * kMs);
}

TEST_F(PlayingRun, keeps_a_comparison_between_events) {
    seek_to(session, 800 * kMs);
    seek_to(session, 500 * kMs);
    session.apply(app::ApplyInputs{sim::Kill{2}});
    ASSERT_NE(session.branch(), 0U);
    play([&] {
        session.advance_other_branch(0);
        app::ComparisonCache empty;
        const app::Comparison& fresh = app::compare(empty, session, 0, catalog, "en");
        const app::Comparison& kept = app::compare(cache.comparison, session, 0, catalog, "en");
        EXPECT_TRUE(kept.world == fresh.world) << session.now();
        EXPECT_EQ(kept.rows.size(), fresh.rows.size());
    });
    EXPECT_LT(cache.comparison.version(), kFrames / 5);
}

TEST_F(PlayingRun, keeps_the_violation_marks_of_a_film_between_events) {
    app::ViolationCache marks;
    play([&] {
        EXPECT_EQ(marks.get(session.history(), session.world(), catalog).title,
                  app::violation_marks(session.history(), session.world(), catalog).title);
    });
    EXPECT_LT(marks.version(), kFrames / 3);
}

} // namespace
} // namespace app_tests::caches
