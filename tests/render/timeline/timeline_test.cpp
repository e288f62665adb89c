#include "render/timeline/timeline.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "raft/sim/random.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

// Expects both to have the same messages and commits within [from, to].
void expect_same(const Messages& a, const Messages& b, sim::Time from, sim::Time to) {
    const auto arrows = [&](const Messages& messages) {
        std::vector<std::tuple<sim::MessageId, sim::Time, float, raft::Role>> found;
        for (const MessageArrow& arrow : messages.arrows) {
            // A longer range knows the ends of more messages.
            const bool within = arrow.ended >= from && arrow.ended <= to;
            if (within && !arrow.in_flight)
                found.emplace_back(arrow.id, arrow.ended, arrow.end_fraction, arrow.sender_role);
        }
        return found;
    };
    EXPECT_EQ(arrows(a), arrows(b));
    const auto commits = [&](const Messages& messages) {
        return std::ranges::count_if(messages.commits,
                                     [&](const CommitMark& mark) { return mark.at >= from && mark.at <= to; });
    };
    EXPECT_EQ(commits(a), commits(b));
}

TEST(Timeline, role_spans_are_contiguous_and_cover_the_range) {
    history::Run run = render_tests::with_leader_c({{ms(400), sim::Kill{2}}, {ms(900), sim::Restart{2}}});
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(1200));
    ASSERT_EQ(timeline.outline->node_count(), 5U);
    for (raft::NodeId node = 0; node < 5; ++node) {
        const history::SharedList<history::RoleSpan>& lane = timeline.outline->lane(node);
        EXPECT_EQ(lane.front().from, 0);
        EXPECT_EQ(lane.back().to, sim::kNever);
        for (std::size_t i = 1; i < lane.size(); ++i)
            EXPECT_EQ(lane[i].from, lane[i - 1].to);
    }
    const history::SharedList<history::RoleSpan>& lane_c = timeline.outline->lane(2);
    EXPECT_EQ(lane_c[0].role, raft::Role::Follower);
    EXPECT_EQ(lane_c[1].role, raft::Role::Candidate);
    EXPECT_EQ(lane_c[1].from, ms(100));
    EXPECT_EQ(lane_c[2].role, raft::Role::Leader);
    EXPECT_FALSE(lane_c[3].up);
    EXPECT_EQ(lane_c[3].from, ms(400));
    EXPECT_EQ(lane_c[3].to, ms(900));
}

TEST(Timeline, has_an_arrow_for_each_message_with_its_end) {
    history::Run run = render_tests::partitioned();
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(600));
    ASSERT_FALSE(timeline.messages.arrows.empty());
    const MessageArrow& first = timeline.messages.arrows.front();
    EXPECT_EQ(first.sent, ms(100));
    EXPECT_EQ(first.from, 2);
    EXPECT_EQ(first.sender_role, raft::Role::Candidate);
    EXPECT_FALSE(first.lost);
    EXPECT_FALSE(first.in_flight);
    EXPECT_GT(first.ended, first.sent);
    for (const MessageArrow& arrow : timeline.messages.arrows) {
        const bool crosses = arrow.from < 5 && arrow.to < 5 && (arrow.from < 2) != (arrow.to < 2);
        if (crosses && arrow.sent > ms(300)) {
            EXPECT_TRUE(arrow.lost) << arrow.id;
        }
        if (arrow.sent > ms(301) && !crosses) {
            EXPECT_FALSE(arrow.lost) << arrow.id;
        }
    }
}

TEST(Timeline, arrow_of_a_lost_message_ends_where_it_was_lost) {
    history::Run run = render_tests::with_leader_c({{ms(240), sim::Kill{0}},
                                                    {ms(375), sim::Cut{2, 3}}, // while a heartbeat is in flight
                                                    {ms(500), sim::Loss{100, 2, 4}}});
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(700));
    int at_stopped = 0;
    int on_cut = 0;
    int dropped = 0;
    for (const MessageArrow& arrow : timeline.messages.arrows) {
        if (!arrow.lost) {
            EXPECT_EQ(arrow.end_fraction, 1) << arrow.id;
        } else if (arrow.to == 0) {
            EXPECT_EQ(arrow.end_fraction, 1) << "it reached a stopped node";
            ++at_stopped;
        } else if (arrow.sent < ms(375)) {
            EXPECT_EQ(arrow.ended, ms(375));
            EXPECT_GT(arrow.end_fraction, 0.05F);
            EXPECT_LT(arrow.end_fraction, 0.95F);
            ++on_cut;
        } else {
            // From C to E: between C and D, not on the lane of D.
            EXPECT_EQ(arrow.end_fraction, arrow.to == 4 ? 0.25F : 0.5F) << arrow.id;
            ++dropped;
        }
    }
    EXPECT_GT(at_stopped, 3);
    EXPECT_GT(on_cut, 0);
    EXPECT_GT(dropped, 3);
}

// With A B | C D E, no message gets past the partition line between B and C.
TEST(Timeline, messages_end_at_the_partition_line_until_it_is_healed) {
    sim::Partition partition;
    partition.group = {0, 0, 1, 1, 1};
    history::Run run = render_tests::with_leader_c({{ms(300), partition}, {ms(700), sim::Heal{}}});
    for (const sim::Time from : {ms(0), ms(450)}) {
        const Timeline timeline = render_tests::timeline_of(run, from, ms(900));
        ASSERT_EQ(timeline.outline->partition_lines().size(), 1U);
        EXPECT_EQ(timeline.outline->partition_lines()[0].above, 1);
        EXPECT_EQ(timeline.outline->partition_lines()[0].from, ms(300));
        EXPECT_EQ(timeline.outline->partition_lines()[0].to, ms(700));
        int at_partition_line = 0;
        for (const MessageArrow& arrow : timeline.messages.arrows) {
            if (!arrow.lost || arrow.sent <= ms(300)) continue;
            const float lane = static_cast<float>(arrow.from) +
                               arrow.end_fraction * (static_cast<float>(arrow.to) - static_cast<float>(arrow.from));
            EXPECT_FLOAT_EQ(lane, 1.5F) << arrow.id;
            ++at_partition_line;
        }
        EXPECT_GT(at_partition_line, 5);
    }
}

// An isolated node in the middle has a line on both sides. A single cut link is not a partition.
TEST(Timeline, has_partition_lines_between_separated_lanes) {
    history::Run run = render_tests::with_leader_c({{ms(300), sim::Isolate{1}}, {ms(500), sim::Cut{2, 3}}});
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(900));
    const history::SharedList<history::PartitionLine>& partition_lines = timeline.outline->partition_lines();
    ASSERT_EQ(partition_lines.size(), 2U);
    for (const raft::NodeId above : {0, 1}) {
        EXPECT_EQ(partition_lines[above].above, above);
        EXPECT_EQ(partition_lines[above].from, ms(300));
        EXPECT_EQ(partition_lines[above].to, sim::kNever) << "the partition persists";
    }
}

TEST(Timeline, marks_cover_inputs_leaders_and_commits) {
    history::Run run = render_tests::partitioned();
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(600));
    const auto count = [&](history::Mark::Kind kind) {
        return std::ranges::count(timeline.outline->marks(), kind, &history::Mark::kind);
    };
    EXPECT_EQ(count(history::Mark::Kind::ByUser), 3); // timeout, request, partition
    EXPECT_GE(count(history::Mark::Kind::Leader), 1);
    const auto follower_commits =
        std::ranges::count_if(timeline.messages.commits, [](const CommitMark& mark) { return mark.by_follower; });
    EXPECT_EQ(follower_commits, 4) << "every follower hears of it before the partition";
    EXPECT_EQ(timeline.messages.commits.size(), 5U);
}

// Partitions start and heal while messages are in flight. How far a message gets depends on the partition when it was
// sent, whichever keyframe the reading starts from.
TEST(Timeline, messages_of_a_range_match_those_of_the_whole_run) {
    sim::Timing busy;
    busy.heartbeat = ms(4);
    std::vector<sim::TimedInput> inputs{{0, sim::Loss{10, {}, {}}}, {ms(400), sim::SetTiming{busy}}};
    sim::Partition partition;
    partition.group = {0, 1, 1, 1, 1}; // messages from C to A cross B's lane first
    for (sim::Time at = ms(500); at < ms(12'000); at += ms(46)) {
        inputs.push_back({at, partition});
        inputs.push_back({at + ms(23), sim::Heal{}});
    }
    history::Run run = render_tests::with_leader_c(std::move(inputs));
    run.at(ms(12'000));
    const history::History& history = run.history(0);
    const Messages all_messages = messages_between(history, 0, ms(12'000));
    const auto check = [&](sim::Time from) {
        const sim::Time to = std::min(from + ms(1500), ms(12'000));
        expect_same(messages_between(history, from, to), all_messages, from, to);
        ASSERT_FALSE(testing::Test::HasFailure()) << "from " << from;
    };
    int lost_in_flight = 0;
    for (std::size_t i = 0; i < history.keyframe_count(); ++i) {
        const sim::Cursor& start = history.keyframe(i).start;
        for (const sim::InFlight* in_flight : start.world().network.in_flight())
            lost_in_flight += in_flight->lost ? 1 : 0;
        check(start.now());
    }
    EXPECT_GT(lost_in_flight, 0);
    sim::Random random(5);
    for (int i = 0; i < 50; ++i)
        check(random.between(0, ms(12'000)));
}

TEST(Timeline, long_range_has_no_individual_messages) {
    history::Run run = render_tests::with_leader_c();
    const Timeline timeline = render_tests::timeline_of(run, 0, 300 * sim::kSecond);
    EXPECT_FALSE(timeline.detailed);
    EXPECT_TRUE(timeline.messages.arrows.empty());
    EXPECT_GT(timeline.outline->message_count(0, 300 * sim::kSecond), 10'000U);
}

TEST(Timeline, each_branch_has_its_own_roles) {
    history::Run run = render_tests::with_leader_c();
    run.at(ms(500));
    const history::BranchId other = run.record({0, ms(300)}, sim::Kill{2});
    run.at({other, ms(500)});
    EXPECT_FALSE(timeline_of(run.history(other), 0, ms(500)).outline->lane(2).back().up);
    EXPECT_TRUE(timeline_of(run.history(0), 0, ms(500)).outline->lane(2).back().up);
}

TEST(Timeline, range_that_starts_mid_run_includes_messages_in_flight) {
    history::Run run = render_tests::with_leader_c();
    const Timeline timeline = render_tests::timeline_of(run, ms(103), ms(104));
    ASSERT_EQ(timeline.messages.arrows.size(), 4U);
    EXPECT_TRUE(timeline.messages.arrows.front().in_flight);
    EXPECT_EQ(timeline.messages.arrows.front().sent, ms(100));
}

TEST(Timeline, inputs_aimed_at_the_leader_name_the_actual_node) {
    history::Run run = render_tests::with_leader_c({{ms(300), sim::Isolate{sim::kTheLeader}},
                                                    {ms(310), sim::Heal{}},
                                                    {ms(320), sim::Cut{sim::kTheLeader, 0}},
                                                    {ms(330), sim::Kill{sim::kTheLeader}}});
    const Timeline timeline = render_tests::timeline_of(run, 0, ms(400));
    std::vector<sim::Input> inputs;
    for (const history::Mark& mark : timeline.outline->marks()) {
        if (mark.kind == history::Mark::Kind::ByUser && mark.at >= ms(300)) inputs.push_back(mark.input);
    }
    const std::vector<sim::Input> expected{sim::Isolate{2}, sim::Heal{}, sim::Cut{2, 0}, sim::Kill{2}};
    EXPECT_TRUE(inputs == expected);
}

} // namespace
} // namespace render
