// What the window computes for one frame does not grow with the length of a run, or of a pause.
#include <gmock/gmock.h>

#include "app/play/text/event_list_text.h"
#include "raft/core/replication.h"
#include "raft/history/run.h"
#include "render/scene/burst_filter.h"
#include "render/stage/message_positions.h"
#include "tests/app/interface.h"
#include "tests/why/causes/causes_of.h"

namespace {

constexpr raft::NodeId kAbsent = 4;
constexpr sim::Time kReturn = 120 * sim::kSecond;

// A leads under load. E is absent for two minutes, from `fault` to `repair`.
history::Run run_with_absence(const sim::Input& fault, const sim::Input& repair) {
    history::Run run(sim::Config{}, {{0, sim::FireTimer{0}},
                                     {sim::kSecond / 2, sim::Load{1, 10, {}, {raft::Op::Add, 1}}},
                                     {sim::kSecond, fault},
                                     {kReturn, repair}});
    run.at(kReturn + sim::kSecond);
    return run;
}

TEST(LongRun, an_old_crash_is_still_a_cause_but_old_steps_are_not_followed) {
    history::Run run = run_with_absence(sim::Kill{kAbsent}, sim::Restart{kAbsent});
    const auto appends = why_tests::events_of_kind(run, raft::NodeEventKind::AppendsEntries, kReturn + sim::kSecond);
    const why::EventAt repair = *std::ranges::find_if(appends, [&](const why::EventAt& event) {
        return event.position.at > kReturn && run.history(0).event(event.number).record.node == kAbsent;
    });
    const auto is_old = [&](std::uint64_t number) { return number + why::kMaxSearchedEvents < repair.number; };
    bool names_old_crash = false;
    why::each_cause(run, repair, 0, [&](const history::RecordedEvent& cause, std::uint64_t led_to) {
        names_old_crash |= cause.record.is_input<sim::Kill>() && is_old(cause.number());
        EXPECT_FALSE(led_to != 0 && is_old(led_to));
    });
    EXPECT_TRUE(names_old_crash);
}

TEST(LongRun, causes_are_found_without_reading_the_distant_past) {
    history::Run run(sim::Config{}, {{0, sim::FireTimer{0}}, {5 * kReturn, sim::Kill{0}}});
    run.set_max_events(history::Run::kUnlimited);
    run.at(5 * kReturn + sim::kSecond);
    const history::History& history = run.history(0);
    const auto events = history.events(5 * kReturn, history.known_until());
    const history::RecordedEvent win = *std::find_if(
        events.begin(), events.end(),
        [](const history::RecordedEvent& event) { return event.record.is(raft::NodeEventKind::BecomesLeader); });
    bool names_crash = false;
    why::each_cause(
        run, {{0, win.record.at}, win.number()}, 0,
        [&](const history::RecordedEvent& cause, std::uint64_t) { names_crash |= cause.record.is_input<sim::Kill>(); });
    EXPECT_TRUE(names_crash);
    // A run without a limit keeps only the events that were read.
    EXPECT_GT(history.event_count(), 4 * why::kMaxSearchedEvents);
    EXPECT_LT(history.stored_event_count(), 2 * why::kMaxSearchedEvents);
}

TEST(LongRun, a_resumed_node_compares_only_the_end_of_each_missed_message) {
    history::Run run = run_with_absence(sim::Pause{kAbsent}, sim::Resume{kAbsent});
    const sim::Server paused = run.at(kReturn - 1).servers[kAbsent];
    ASSERT_GT(paused.backlog.size(), 2000U);
    raft::Node node = paused.node;
    raft::Effects effects;
    paused.backlog.for_each([&](const sim::Backlog::Entry& missed) {
        const auto& request = std::get<raft::AppendEntries>(missed.in_flight.message.body);
        ASSERT_LE(request.entries.size() - raft::count_shared_entries(node.log, request), raft::LogChunk::kEntries);
        raft::step(node, raft::Received{.message = missed.in_flight.message}, effects);
    });
    // A conflicting entry is never skipped.
    const auto& last = std::get<raft::AppendEntries>(paused.backlog[paused.backlog.size() - 1].in_flight.message.body);
    node.log.remove_from(500);
    node.log.append({.term = 2});
    EXPECT_THAT(last.prev_log_index + raft::count_shared_entries(node.log, last),
                testing::AllOf(testing::Gt(400U), testing::Lt(500U)));
}

TEST(LongRun, only_the_first_events_and_answers_of_a_resumed_node_are_shown) {
    history::Run run = run_with_absence(sim::Pause{kAbsent}, sim::Resume{kAbsent});
    const app::MomentText text =
        app::text_of_moment(run.history(0), kReturn, true, app_tests::languages().get("en").catalog);
    EXPECT_EQ(std::ranges::count(text.sentences, "E is resumed", &app::Sentence::title), 1);
    const std::vector<std::string> other_titles = app::other_titles_of(text.sentences);
    ASSERT_LT(other_titles.size(), 100U);
    EXPECT_THAT(other_titles.back(), testing::EndsWith(" more"));

    const sim::World& world = run.at(kReturn + 1);
    ASSERT_GT(world.network.in_flight_count(), 2000U);
    const auto drawn = render::place_messages(world, render::layout_nodes(5, {0, 0, 900, 440}, 10), {}, {});
    EXPECT_EQ(std::ranges::count(drawn, kAbsent, [](const auto& position) { return position.message->message.from; }),
              render::BurstFilter::kMaxMessages);
}

} // namespace
