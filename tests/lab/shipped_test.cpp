// Each shipped experiment agrees with a source other than our engine, and with what its texts say.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>

#include "tests/lab/experiments.h"

namespace lab_tests {
namespace {

using lab::Statistic;

// In the unit of the experiment.
double measure(const lab::Plan& plan, std::size_t trials, std::optional<Statistic> statistic = {}) {
    const lab::Summary summary(sample_of(plan, trials), plan.measure.unit());
    EXPECT_EQ(summary.unfinished(), 0U);
    return static_cast<double>(
               summary.estimate(statistic.value_or(lab::main_statistic(plan.measure.unit()))).value().value) /
           lab::kOne;
}

double theory(const lab::Experiment& experiment, const lab::Plan& plan) {
    return static_cast<double>(lab::theory_for(experiment, plan.settings).value()) / lab::kOne;
}

// Also checks that the plot would show the published value.
void expect_failover(const std::string& changes, Statistic statistic, double published, double tolerance) {
    const lab::Experiment experiment = shipped("failover");
    const lab::Plan plan = plan_of(experiment, changes);
    EXPECT_NEAR(measure(plan, 1000, statistic), published, tolerance * published) << changes;
    EXPECT_TRUE(std::ranges::any_of(lab::published_for(experiment, plan.settings),
                                    [&](const lab::PublishedValue* value) {
                                        return value->statistic == statistic &&
                                               value->value == std::llround(published * lab::kOne);
                                    }))
        << changes;
}

TEST(Failover, has_the_medians_of_figure_16_within_15_percent) {
    const std::map<std::string, double> medians{{"150-155", 287}, {"150-175", 141}, {"150-200", 146}, {"150-300", 171},
                                                {"12-24", 30},    {"25-50", 43},    {"50-100", 67},   {"100-200", 120}};
    for (const auto& [range, median] : medians)
        expect_failover("logs=different election=" + range, Statistic::P50, median, 0.15);
}

TEST(Failover, has_the_means_of_the_thesis_within_10_percent) {
    expect_failover("start=followers election=300-600 latency=30-40 down=1", Statistic::Mean, 475, 0.1);
    expect_failover("start=followers election=300-600 latency=30-40 down=2", Statistic::Mean, 650, 0.1);
}

TEST(Failover, has_the_median_of_a_real_etcd_within_5_percent) {
    expect_failover("preset=etcd nodes=3 latency=0.2-2", Statistic::P50, 1210, 0.05);
}

TEST(Failover, a_range_is_narrow_only_compared_with_the_latency) {
    EXPECT_LT(measure(plan_of(shipped("failover"), "logs=different election=150-155 latency=1"), 100), 171);
    EXPECT_GT(measure(plan_of(shipped("failover"), "logs=different election=150-155 latency=7.5"), 100), 3 * 287);
}

TEST(Failover, published_values_apply_only_to_their_settings) {
    const lab::Experiment experiment = shipped("failover");
    EXPECT_FALSE(lab::published_for(experiment, changed(experiment.settings, "logs=different heartbeat=75")).empty());
    for (const char* changes :
         {"", "logs=different heartbeat=50", "logs=different election=150-299", "logs=different loss=1"})
        EXPECT_TRUE(lab::published_for(experiment, changed(experiment.settings, changes)).empty()) << changes;
}

TEST(SplitVotes, follow_the_formula_of_the_thesis) {
    const lab::Experiment experiment = shipped("split-votes");
    // The examples of its section 9.2.
    EXPECT_NEAR(theory(experiment, plan_of(experiment, "latency=1")), 0.06, 0.005);
    EXPECT_NEAR(theory(experiment, plan_of(experiment, "latency=10")), 5.2, 0.05);
    EXPECT_NEAR(theory(experiment, plan_of(experiment, "latency=20")), 18.1, 0.05);
    for (const char* changes :
         {"", "latency=20", "down=2", "election=150-170 down=0", "nodes=4 latency=30", "election=150-150"}) {
        const lab::Plan plan = plan_of(experiment, changes);
        const double percent = theory(experiment, plan);
        EXPECT_NEAR(measure(plan, 1000), percent, 3 * std::sqrt(percent * (100 - percent) / 1000)) << changes;
    }
    EXPECT_FALSE(lab::theory_for(experiment, changed(experiment.settings, "latency=5-15")));
}

TEST(Timeouts, writes_fail_at_both_ends_of_the_curve) {
    const lab::Experiment experiment = shipped("timeouts");
    EXPECT_LT(measure(plan_of(experiment, "election=15-30 duration=2s"), 30), 5);
    EXPECT_GT(measure(plan_of(experiment, "election=150-300"), 30), 90);
    EXPECT_LT(measure(plan_of(experiment, "election=5-10s"), 100), 80);
    EXPECT_GT(measure(plan_of(experiment, "election=5-10s uptime=never"), 30), 99);
}

// With a constant latency of 2 ms, the client's round trip takes 4 ms, and so does one to a near follower.
void expect_request_times(const std::string& id, const std::map<std::string, double>& times) {
    const lab::Experiment experiment = shipped(id);
    for (const auto& [changes, time] : times) {
        const lab::Plan plan = plan_of(experiment, "latency=2 disk=5 " + changes);
        EXPECT_EQ(measure(plan, 20), time) << changes;
        EXPECT_EQ(theory(experiment, plan), time) << changes;
    }
}

TEST(Writes, take_the_round_trip_to_the_nearest_majority) {
    expect_request_times("writes", {{"nodes=1", 4 + 5},
                                    {"nodes=9", 4 + 4 + 5},
                                    {"send-while-writing=off", 4 + 5 + 4 + 5},
                                    {"slow=2", 4 + 4 + 5},
                                    {"slow=3", 4 + 104 + 5},
                                    {"slow=2 down=1", 4 + 104 + 5},
                                    {"regions=2", 4 + 4 + 5},
                                    {"regions=2 leader-region=2", 4 + 64 + 5},
                                    {"regions=3 leader-region=3", 4 + 124 + 5}});
}

TEST(Reads, take_their_round_trips) {
    EXPECT_EQ(measure(plan_of(shipped("reads"), "reads=lease latency=2 regions=3 distance=160"), 100, Statistic::Mean),
              4);
    expect_request_times("reads", {{"reads=log", 4 + 4 + 5},
                                   {"reads=read-index", 4 + 4},
                                   {"reads=lease", 4},
                                   {"reads=read-index regions=3", 4 + 64},
                                   {"reads=lease regions=3", 4}});
}

TEST(Reads, with_a_lease_are_not_immune_to_loss) {
    const auto unanswered = [](const std::string& changes) {
        const lab::Plan plan = plan_of(shipped("reads"), "reads=lease limit=5s " + changes);
        return lab::Summary(sample_of(plan, 20), lab::Unit::Milliseconds).unfinished();
    };
    EXPECT_EQ(unanswered("loss=5"), 0U);
    EXPECT_GE(unanswered("loss=70"), 10U);
    EXPECT_EQ(unanswered("loss=100"), 20U);
    EXPECT_EQ(unanswered("loss=100 logs=different"), 20U);
}

// These trials have missed the long outages. The mean of 100,000 trials is 99.79 %.
TEST(ClusterSize, has_an_interval_that_allows_for_outages_that_did_not_occur) {
    const lab::Plan plan = plan_of(shipped("cluster-size"), "nodes=3 uptime=600s");
    const lab::Estimate mean =
        lab::Summary(sample_of(plan, 100, 7001), lab::Unit::Percent).estimate(Statistic::Mean).value();
    EXPECT_GT(mean.value, 99'900);
    EXPECT_LT(mean.low, 99'720);
}

// Short trials are cheap, and as unbiased as long ones. Elections cost the cluster up to two points.
TEST(ClusterSize, follows_the_binomial_distribution) {
    const lab::Experiment experiment = shipped("cluster-size");
    for (const auto& [nodes, percent] : std::map<int, double>{{3, 89.6}, {4, 81.92}, {5, 94.208}, {7, 96.666}}) {
        const lab::Plan plan = plan_of(experiment, "duration=10s nodes=" + std::to_string(nodes));
        EXPECT_EQ(theory(experiment, plan), percent);
        const lab::Estimate mean =
            lab::Summary(sample_of(plan, 200), experiment.unit).estimate(Statistic::Mean).value();
        EXPECT_LE(mean.low, percent * lab::kOne) << nodes;
        EXPECT_GE(mean.high, (percent - 2) * lab::kOne) << nodes;
    }
}

// The lessons "pre-vote" and "the-unheard-leader" show one run of each case.
TEST(BadLink, a_deaf_follower_needs_pre_vote_and_a_deaf_leader_check_quorum_too) {
    const lab::Experiment experiment = shipped("bad-link");
    const auto share = [&](const std::string& changes) {
        return measure(plan_of(experiment, "bad-loss=100 duration=5s " + changes), 30);
    };
    EXPECT_LT(share(""), 70);
    EXPECT_EQ(share("pre-vote=on"), 100);
    EXPECT_EQ(share("bad-node=leader pre-vote=on"), 0);
    EXPECT_NEAR(share("bad-node=leader check-quorum=on"), share(""), 10);
    EXPECT_GT(share("bad-node=leader pre-vote=on check-quorum=on"), 99);
    EXPECT_GT(share("bad-node=leader disregard-candidates=on check-quorum=on"), 99);
    EXPECT_NE(experiment.conclusion.in("en").find("Pre-Vote or leader stickiness"), std::string_view::npos);
}

TEST(Predictions, have_the_answer_that_the_trials_give) {
    for (const std::string id : kShipped) {
        const lab::Experiment experiment = shipped(id);
        const std::size_t trials = experiment.unit != lab::Unit::Percent ? 1000 : 30;
        std::vector<double> values;
        for (const lab::Setup& choice : experiment.prediction.value().choices)
            values.push_back(measure(or_throw(lab::make_plan(experiment, choice.settings)), trials));
        const bool asks_for_lowest = id == "reads" || id == "cluster-size";
        EXPECT_EQ(values[experiment.prediction->right],
                  asks_for_lowest ? std::ranges::min(values) : std::ranges::max(values))
            << id;
        for (const lesson::Texts& text : {experiment.title, experiment.about, experiment.quantity, experiment.result,
                                          experiment.conclusion, experiment.prediction->question}) {
            EXPECT_TRUE(text.has("en") && text.has("zh")) << id;
        }
    }
}

} // namespace
} // namespace lab_tests
