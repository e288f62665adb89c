#include "raft/sim/random.h"

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <tuple>
#include <vector>

#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

// Returns the chi-square statistic of counts that all have the same expected value.
double chi_square(const std::vector<int>& counts, double expected) {
    double sum = 0;
    for (const int count : counts)
        sum += (count - expected) * (count - expected) / expected;
    return sum;
}

Draw timeout_draw(std::uint64_t seed, NodeId node, Time at, std::uint32_t count = 0) {
    return Draw(seed, DrawPurpose::ElectionTimeout, DrawSubject::node(node), at, count);
}

// Pinned, so that a run stays the same across compilers and versions.
TEST(PinnedDraws, are_the_same_on_every_platform) {
    std::vector<std::int64_t> drawn;
    for (Time at = 0; at < 8; ++at)
        drawn.push_back(timeout_draw(1, C, at).between(150, 300));
    EXPECT_EQ(drawn, (std::vector<std::int64_t>{153, 284, 209, 178, 152, 244, 209, 258}));
}

// 151,000 draws of 151 equally likely values: chi-square with 150 degrees of freedom stays under 208 for 999 of 1000
// seeds. Each parameter of a draw is varied in turn.
TEST(Draw, between_is_uniform_over_every_parameter) {
    constexpr int kSpan = 151;
    constexpr int kDraws = kSpan * 1000;
    std::map<std::string, std::vector<int>> counts;
    const auto count = [&](const char* parameter, const Draw& draw) {
        auto& histogram = counts[parameter];
        histogram.resize(kSpan);
        ++histogram[static_cast<std::size_t>(draw.between(150, 300) - 150)];
    };
    for (int i = 0; i < kDraws; ++i) {
        count("seeds", timeout_draw(static_cast<std::uint64_t>(i), A, 1000));
        count("moments", timeout_draw(7, A, i));
        count("milliseconds", timeout_draw(7, A, i * kMillisecond));
        count("counts", timeout_draw(7, A, 1000, static_cast<std::uint32_t>(i)));
        count("clients", Draw(7, DrawPurpose::Latency,
                              DrawSubject::request_of(static_cast<raft::ClientId>(1 + i % 999), B), i / 999));
        count("links and moments",
              Draw(7, DrawPurpose::Latency, DrawSubject::link(static_cast<NodeId>(i % 9), 9), i / 9));
    }
    for (const auto& [parameter, histogram] : counts)
        EXPECT_LT(chi_square(histogram, static_cast<double>(kDraws) / kSpan), 208) << parameter;
}

// With 3 · 2^62 values, scaling 64 bits without redrawing would make every third value twice as likely.
TEST(Draw, between_has_no_bias_for_a_huge_span) {
    const std::int64_t half = 3 * (std::int64_t{1} << 61);
    std::vector<int> residues(3);
    for (std::uint64_t seed = 0; seed < 60'000; ++seed) {
        const std::int64_t drawn = timeout_draw(seed, A, 0).between(-half, half - 1);
        ++residues[static_cast<std::size_t>((drawn % 3 + 3) % 3)];
    }
    EXPECT_LT(chi_square(residues, 20'000), 13.8); // the critical value for two degrees of freedom at p = 0.001
}

TEST(Draw, between_reaches_both_ends_and_nothing_else) {
    std::set<std::int64_t> seen;
    for (Time at = 0; at < 1000; ++at)
        seen.insert(timeout_draw(1, A, at).between(-1, 2));
    EXPECT_EQ(seen, (std::set<std::int64_t>{-1, 0, 1, 2}));
    EXPECT_EQ(timeout_draw(1, A, 0).between(5, 5), 5);
}

// Draws that differ by one in any parameter are uncorrelated.
TEST(Draw, neighboring_draws_are_independent) {
    constexpr int kDraws = 100'000;
    std::map<std::string, std::vector<int>> pairs;
    const auto count = [&](const char* parameter, const Draw& a, const Draw& b) {
        auto& cells = pairs[parameter];
        cells.resize(100);
        ++cells[static_cast<std::size_t>(10 * a.between(0, 9) + b.between(0, 9))];
    };
    for (int i = 0; i < kDraws; ++i) {
        count("moments", timeout_draw(3, A, i), timeout_draw(3, A, i + 1));
        count("nodes", timeout_draw(3, A, i), timeout_draw(3, B, i));
        count("counts", timeout_draw(3, A, i, 0), timeout_draw(3, A, i, 1));
        count("seeds", timeout_draw(3, A, i), timeout_draw(4, A, i));
        count("purposes", Draw(3, DrawPurpose::Latency, DrawSubject::link(A, B), i),
              Draw(3, DrawPurpose::Loss, DrawSubject::link(A, B), i));
        count("directions", Draw(3, DrawPurpose::Latency, DrawSubject::link(A, B), i),
              Draw(3, DrawPurpose::Latency, DrawSubject::link(B, A), i));
    }
    for (const auto& [parameter, cells] : pairs)
        EXPECT_LT(chi_square(cells, kDraws / 100.0), 149)
            << parameter; // the critical value for 99 degrees of freedom at p = 0.001
}

TEST(Draw, chance_has_the_given_probability) {
    for (const int percent : {0, 1, 30, 99, 100}) {
        int hits = 0;
        for (Time at = 0; at < 100'000; ++at)
            hits += timeout_draw(5, A, at).chance(percent) ? 1 : 0;
        EXPECT_NEAR(hits, percent * 1000, 450) << percent;
    }
}

TEST(DrawCounts, count_from_zero_at_each_moment) {
    DrawCounts<2> counts;
    EXPECT_EQ(counts.next(0, 0), 0U);
    EXPECT_EQ(counts.next(0, 0), 1U);
    EXPECT_EQ(counts.next(0, 1), 0U);
    EXPECT_EQ(counts.next(5, 0), 0U);
    EXPECT_EQ(counts.next(5, 1), 0U);
}

// The draws for the messages on each link and the timers of each node, by time and by count at that time.
struct DrawLog {
    using Key = std::tuple<int, int, Time, int>; // starts with (from, to) for a link, or (node, -1) for a timer
    std::map<Key, std::pair<Time, bool>> draws;  // the due time, and whether the message is lost
    std::map<std::tuple<int, int, Time>, int> counts;

    void operator()(const World& world, const TraceEvent& event) {
        if (const auto* message = std::get_if<MessageEvent>(&event.payload)) {
            if (message->kind != MessageEvent::Kind::Sent) return;
            const InFlight& sent = message->in_flight;
            const int from = sent.message.from;
            const int to = sent.message.to;
            draws[{from, to, event.at, counts[{from, to, event.at}]++}] = {sent.due, sent.lost};
        }
        for (const Server& server : world.servers) {
            if (server.timer == raft::Timer::Election)
                draws[{server.node.id, -1, server.timer_armed, 0}] = {server.timer_due, false};
        }
    }

    // Expects the draws that both logs have to be equal, and returns their number.
    static int expect_same_draws(const DrawLog& first, const DrawLog& second, int except_from, int except_to) {
        int shared = 0;
        for (const auto& [key, drawn] : first.draws) {
            const auto other = second.draws.find(key);
            if (other == second.draws.end()) continue;
            if (std::get<0>(key) == except_from && std::get<1>(key) == except_to) continue;
            ++shared;
            EXPECT_EQ(drawn, other->second) << std::get<0>(key) << '-' << std::get<1>(key) << '@' << std::get<2>(key);
        }
        return shared;
    }
};

DrawLog record_draws(const Config& config, const std::vector<TimedInput>& inputs, Time until) {
    World world = make_world(config);
    DrawLog drawn;
    for (const TimedInput& input : inputs) {
        advance(world, input.at, drawn);
        apply(world, input.input, drawn);
    }
    advance(world, until, drawn);
    return drawn;
}

const std::vector<TimedInput> kLossy{{0, Loss{20, {}, {}}}, {0, Duplicate{10}}};

TEST(Branches, one_dropped_message_changes_no_other_draw) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const Config config = config_for(5, seed);
        const DrawLog original = record_draws(config, kLossy, 3 * kSecond);

        // Drop the first message that is in flight at 400 ms.
        World world = make_world(config);
        for (const TimedInput& input : kLossy)
            apply(world, input.input);
        Time at = 400 * kMillisecond;
        advance(world, at);
        while (world.network.in_flight_count() == 0)
            advance(world, at += kMillisecond);
        const InFlight dropped = *world.network.in_flight().front();
        std::vector<TimedInput> inputs = kLossy;
        inputs.push_back({at, Drop{dropped.id}});
        const DrawLog with_drop = record_draws(config, inputs, 3 * kSecond);

        EXPECT_GT(DrawLog::expect_same_draws(original, with_drop, dropped.message.from, dropped.message.to), 100)
            << seed;
    }
}

TEST(Branches, client_requests_change_no_timeout) {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        const Config config = config_for(5, seed);
        const DrawLog idle = record_draws(config, {}, 3 * kSecond);
        std::vector<TimedInput> requests;
        for (Time at = 600; at < 2000; at += 37)
            requests.push_back({at * kMillisecond, Request{1, std::nullopt, {raft::Op::Add, 1}}});
        const DrawLog busy = record_draws(config, requests, 3 * kSecond);
        int timeouts = 0;
        for (const auto& [key, drawn] : idle.draws) {
            if (std::get<1>(key) != -1) continue;
            ++timeouts;
            const auto other = busy.draws.find(key);
            ASSERT_NE(other, busy.draws.end()) << "armed at the same moments";
            EXPECT_EQ(drawn, other->second);
        }
        EXPECT_GT(timeouts, 100);
    }
}

} // namespace
} // namespace sim::testing
