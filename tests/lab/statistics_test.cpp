// The statistics claim no more than the trials support.
#include "raft/lab/statistics.h"

#include <gtest/gtest.h>

#include "raft/sim/random.h"

namespace lab_tests {
namespace {

using enum lab::Statistic;

// The finished trials have the values 1, 2, 3 …
lab::Summary counting(lab::Amount finished, lab::Amount unfinished = 0, lab::Unit unit = lab::Unit::Milliseconds) {
    lab::Sample sample{lab::Settings()};
    for (lab::Amount i = 1; i <= finished + unfinished; ++i)
        sample.outcomes.push_back({static_cast<lab::TrialNumber>(i), i <= finished ? i : lab::kUnfinished});
    return {sample, unit};
}

TEST(Statistics, the_median_of_100_trials_lies_between_the_40th_and_the_61st) {
    const lab::Estimate median = counting(100).estimate(P50).value();
    EXPECT_EQ(std::tuple(median.low, median.value, median.high), std::tuple(40, 50, 61));
}

TEST(Statistics, none_is_given_that_the_number_of_trials_cannot_support) {
    for (const auto& [statistic, needed] :
         {std::pair{P50, 6}, {P10, 36}, {P90, 36}, {P99, 368}, {P999, 3688}, {Mean, 30}}) {
        EXPECT_FALSE(counting(0).estimate(statistic));
        EXPECT_FALSE(counting(needed - 1).estimate(statistic)) << needed;
        EXPECT_TRUE(counting(needed).estimate(statistic)) << needed;
    }
}

TEST(Statistics, unfinished_trials_are_never_dropped) {
    const lab::Summary summary = counting(905, 95);
    EXPECT_EQ(summary.unfinished(), 95U);
    EXPECT_EQ(summary.estimate(P50).value().value, 500);
    EXPECT_EQ(summary.estimate(P90).value().high, lab::kUnfinished);
    EXPECT_FALSE(summary.estimate(P99));
    EXPECT_FALSE(summary.estimate(Mean));
    EXPECT_EQ(summary.extreme().value, lab::kUnfinished);
    EXPECT_FALSE(counting(999, 1, lab::Unit::Percent).estimate(P50));
}

TEST(Statistics, intervals_hold_the_true_value_in_about_95_of_100_samples) {
    sim::Random random(1);
    const auto coverage = [&](lab::Unit unit, lab::Statistic statistic, lab::Amount truth, const auto& draw) {
        int hits = 0;
        for (int i = 0; i < 1000; ++i) {
            lab::Sample sample{lab::Settings()};
            for (lab::TrialNumber trial = 1; trial <= 200; ++trial)
                sample.outcomes.push_back({trial, draw()});
            const lab::Estimate estimate = lab::Summary(sample, unit).estimate(statistic).value();
            hits += estimate.low <= truth && truth <= estimate.high ? 1 : 0;
        }
        return hits;
    };
    const auto uniform = [&] { return random.between(0, 100'000); };
    const auto rarely_zero = [&] { return random.chance(1) ? 0 : lab::kHundredPercent; };
    EXPECT_NEAR(coverage(lab::Unit::Milliseconds, P90, 90'000, uniform), 955, 25);
    EXPECT_NEAR(coverage(lab::Unit::Milliseconds, Mean, 50'000, uniform), 955, 25);
    EXPECT_GE(coverage(lab::Unit::Count, Mean, lab::kOne / 100, [&] { return random.chance(1) ? lab::kOne : 0; }), 950);
    EXPECT_NEAR(coverage(lab::Unit::YesOrNo, Mean, 99'000, rarely_zero), 955, 25);
    EXPECT_NEAR(coverage(lab::Unit::Percent, Mean, 99'000, rarely_zero), 955, 25);
}

// As in a real cluster, many trials lose a little to an election, and a few lose much to an outage.
TEST(Statistics, the_interval_of_a_share_holds_the_true_value_even_if_outages_are_rare) {
    constexpr int kJobs = 400;
    sim::Random random(1);
    for (const int outages_per_mille : {2, 10, 50, 500}) {
        const lab::Amount truth = lab::kHundredPercent - 200 - lab::Amount{40} * outages_per_mille;
        int too_high = 0;
        int too_low = 0;
        for (int job = 0; job < kJobs; ++job) {
            lab::Sample sample{lab::Settings()};
            for (lab::TrialNumber trial = 1; trial <= 200; ++trial) {
                lab::Amount lost = random.chance(20) ? lab::kOne : 0;
                if (random.between(1, 1000) <= outages_per_mille) lost += random.between(0, 80 * lab::kOne);
                sample.outcomes.push_back({trial, lab::kHundredPercent - lost});
            }
            const lab::Estimate mean = lab::Summary(sample, lab::Unit::Percent).estimate(Mean).value();
            too_high += mean.low > truth ? 1 : 0;
            too_low += mean.high < truth ? 1 : 0;
            ASSERT_LT(mean.high - mean.low, 10 * lab::kOne);
        }
        EXPECT_LE(too_high, kJobs * 0.025) << outages_per_mille;
        EXPECT_LE(too_high + too_low, kJobs * 0.06) << outages_per_mille;
    }
}

} // namespace
} // namespace lab_tests
