// What a lecturer did is what the class sees again.

#include "tests/app/play/random_lecturer.h"
#include "tests/app/teach/clicker.h"
#include "tests/sweep.h"

namespace app_tests {
namespace {

// A stop as the class sees it.
struct Slide {
    sim::Position position; // it always gives the number of actions
    std::string caption;
    std::uint64_t fingerprint = 0;
    bool is_quiet = false; // the step has only played a round of heartbeats

    friend bool operator==(const Slide&, const Slide&) = default;
    friend std::ostream& operator<<(std::ostream& out, const Slide& slide) {
        return out << slide.position.at << '+' << slide.position.actions << ' ' << slide.caption;
    }
};
using Slides = std::vector<Slide>;

sim::Position counted_position(const app::Session& session) {
    return {session.now(), session.past().history().stops().actions_at(session.now())};
}

void add_slide(Slides& slides, const app::Session& session) {
    const app::PastOfRun past = session.past();
    const bool is_manual = session.world().config.time_mode == sim::TimeMode::Manual;
    app::CaptionTrack track;
    const app::Caption& caption = track.update({.run = past.run,
                                                .branch = past.end.branch,
                                                .world = session.world(),
                                                .playback = app::CaptionTrack::Playback::Paused},
                                               languages().get("en").catalog);
    const Slide slide{counted_position(session), caption.text + " " + caption.note, file::fingerprint(session.world()),
                      !is_manual && !past.history().stops().has_event_at(session.now())};
    if (slides.empty() || slides.back() != slide) slides.push_back(slide);
}

// A replay passes the rounds of heartbeats, except for the one before an action, and the last one.
Slides without_waiting(const Slides& slides) {
    Slides kept;
    for (std::size_t i = 0; i < slides.size(); ++i) {
        const bool is_followed_by_waiting = i + 1 < slides.size() && slides[i + 1].position.at > slides[i].position.at;
        if (i == 0 || !slides[i].is_quiet || !is_followed_by_waiting) kept.push_back(slides[i]);
    }
    return kept;
}

// Returns the slides that the lecturer has seen on the current branch.
Slides improvise(RandomLecturer& lecturer, app::Session& session) {
    Slides seen;
    add_slide(seen, session);
    for (int move = 0; move < RandomLecturer::kMoves; ++move) {
        lecturer.move(session);
        // What lies ahead is either seen again, or stays on another branch.
        std::erase_if(seen, [&](const Slide& slide) { return slide.position > counted_position(session); });
        if (session.is_at(sim::kStartOfRun)) seen.clear(); // a setting there joins the set-up
        add_slide(seen, session);
    }
    return without_waiting(seen);
}

Slides step_from_start(app::Session& session, sim::Position last) {
    session.set_playing(false);
    apply_and_settle(session, app::GoToStart{});
    Slides slides;
    add_slide(slides, session);
    while (counted_position(session) < last) {
        const sim::Position before = session.position();
        apply_and_settle(session, app::StepToStop{true, {}});
        if (session.position() == before) break;
        add_slide(slides, session);
    }
    return without_waiting(slides);
}

// Returns the slides in the order of their positions.
Slides step_back_to_start(app::Session& session) {
    apply_and_settle(session, app::GoTo{session.position()}); // so that ← does not just undo each →
    Slides slides;
    add_slide(slides, session);
    while (!session.is_at(sim::kStartOfRun)) {
        apply_and_settle(session, app::StepToStop{false, {}});
        add_slide(slides, session);
    }
    std::ranges::reverse(slides);
    return without_waiting(slides);
}

// Ignores what follows `last`, because the cluster gets time to react to an action at the end.
Slides give_first_item(Interface& ui, sim::Position last) {
    Slides slides;
    for (; item_index(ui) == 0; ui.program().apply(app::NextInLecture{})) {
        settle(ui.session());
        if (counted_position(ui.session()) <= last) add_slide(slides, ui.session());
    }
    return without_waiting(slides);
}

// An action ends the phase in which it is made. The part of that phase before it is then a stop of its own.
bool is_cut_short_by_action(const Slide& slide, const app::Session& session) {
    const sim::InputSequence inputs = session.run().inputs(session.branch());
    const sim::Time gap = history::max_gap_in_stop(session.run().config());
    return inputs.count_until(slide.position.at + gap) > inputs.count_until(slide.position.at);
}

// With the sanitizers, the long sweep would exceed the time limit of one shard, so the shards divide its seeds.
constexpr std::uint32_t kSeedParts = 8;

class LectureReplay : public testing::TestWithParam<std::uint32_t> {};

TEST_P(LectureReplay, shows_the_stops_and_captions_that_were_seen_live) {
    std::size_t stops_before_actions = 0;
    for (std::uint32_t seed = GetParam(); seed < tests::run_count(40, 2000) && !HasFailure(); seed += kSeedParts) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        RandomLecturer lecturer(seed);
        Interface ui(lecture_hall("place=teach"));
        ui.choose({"teach.new_plan", "lecture.add"});
        ui.apply(app::OpenPastedText{file::write_scenario(lecturer.scenario())});
        app::Session& session = ui.session();
        session.set_playing(false);
        apply_and_settle(session, app::GoToStart{});
        const Slides live = improvise(lecturer, session);
        const sim::Position last = live.back().position;
        const file::Scenario saved =
            std::get<file::Scenario>(file::read_scenario(file::write_scenario(session.scenario_with_position())));
        const sim::Position left_at = session.position();

        const Slides replayed = step_from_start(session, last);
        Slides without_additions = replayed;
        std::erase_if(without_additions, [&](const Slide& slide) {
            return std::ranges::count(live, slide.position, &Slide::position) == 0 &&
                   is_cut_short_by_action(slide, session);
        });
        EXPECT_EQ(without_additions, live) << "from the start";
        EXPECT_EQ(step_back_to_start(session), replayed) << "in reverse";

        app::Session opened(saved);
        opened.show_as_saved(*saved.now);
        settle(opened);
        EXPECT_EQ(opened.position(), left_at);
        EXPECT_EQ(step_from_start(opened, last), replayed) << "after saving and opening";

        apply_and_settle(session, app::GoTo{left_at});
        ui.choose({"hand_over_run", "lesson.done", "lecture.start"});
        EXPECT_EQ(give_first_item(ui, last), replayed) << "in a lecture";

        for (std::size_t i = 1; i < live.size(); ++i)
            stops_before_actions += live[i - 1].position.at == live[i].position.at ? 1 : 0;
    }
    EXPECT_GT(stops_before_actions * kSeedParts, 100U);
}

INSTANTIATE_TEST_SUITE_P(Seeds, LectureReplay, testing::Range(0U, kSeedParts));

} // namespace
} // namespace app_tests
