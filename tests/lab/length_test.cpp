// The result of a measure does not depend on the length of a trial.
#include <gtest/gtest.h>

#include "tests/lab/experiments.h"

namespace lab_tests {
namespace {

double mean_of_trials(const lab::Experiment& experiment, const std::string& changes, std::size_t trials) {
    const lab::Summary summary(sample_of(plan_of(experiment, changes), trials), experiment.unit);
    return static_cast<double>(summary.estimate(lab::Statistic::Mean).value().value) / lab::kOne;
}

// At this loss, leaders come and go.
lab::Experiment lossy_experiment(const std::string& measure) {
    return or_throw(lab::read_experiment(file_with(
        R"("settings": { "preset": "paper", "nodes": 3, "latency": "1-5", "loss": 50 }, "measure": )" + measure)));
}

// The tolerances below are about three standard errors.
TEST(TrialLength, does_not_change_the_share_of_requests) {
    const lab::Experiment experiment = shipped("timeouts");
    EXPECT_NEAR(mean_of_trials(experiment, "election=25-50 duration=2s", 60),
                mean_of_trials(experiment, "election=25-50 duration=12s", 30), 7);
}

// A write waits for the next heartbeat, which comes as often as the probes do, and then needs 4 ms.
TEST(Probes, meet_every_point_between_two_heartbeats) {
    EXPECT_NEAR(
        mean_of_trials(
            shipped("timeouts"),
            "election=300-400 heartbeat=100 uptime=never loss=0 replicate=heartbeat latency=1 deadline=54 duration=200",
            100),
        50, 15);
}

TEST(TrialLength, is_not_limited_by_the_events_of_the_probes) {
    const lab::Plan plan = plan_of(shipped("timeouts"), "preset=etcd uptime=never loss=0 duration=2000s");
    EXPECT_EQ(lab::play_trial(plan, 1).value, lab::kHundredPercent);
}

TEST(TrialLength, does_not_change_the_share_of_time) {
    const lab::Experiment experiment = lossy_experiment(R"({ "time_while": { "leader": "exists" } })");
    EXPECT_NEAR(mean_of_trials(experiment, "duration=200", 300), mean_of_trials(experiment, "duration=10s", 40), 8);
    // Here the elections go on until the node that hears little wins one, which takes seconds.
    const std::string bad_link = "nodes=5 heartbeat=50 loss=0 bad-loss=80 bad-links=incoming ";
    EXPECT_NEAR(mean_of_trials(experiment, bad_link + "duration=1s", 40),
                mean_of_trials(experiment, bad_link + "duration=10s", 40), 1.5);
}

TEST(TrialLength, does_not_change_the_count_per_second) {
    const lab::Experiment experiment = lossy_experiment(R"({ "count": { "event": "becomes_leader" } })");
    EXPECT_NEAR(mean_of_trials(experiment, "duration=100", 600) * 10,
                mean_of_trials(experiment, "duration=10s", 40) / 10, 0.4);
}

TEST(TrialLength, does_not_change_how_often_a_condition_holds_at_the_end) {
    const lab::Experiment experiment = lossy_experiment(R"({ "whether": { "leader": "exists" } })");
    EXPECT_NEAR(mean_of_trials(experiment, "duration=100", 300), mean_of_trials(experiment, "duration=3s", 300), 12);
}

TEST(TrialLength, does_not_change_a_trial_that_ends_with_a_condition) {
    for (const char* id : {"failover", "split-votes"}) {
        EXPECT_EQ(sample_of(plan_of(shipped(id), "loss=20 duration=100 limit=10s"), 20).outcomes,
                  sample_of(plan_of(shipped(id), "loss=20 duration=60s limit=60s"), 20).outcomes);
    }
}

} // namespace
} // namespace lab_tests
