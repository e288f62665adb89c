// A trial is an ordinary run that has the measured value.
#include <gtest/gtest.h>

#include "raft/history/run.h"
#include "tests/lab/experiments.h"

namespace lab_tests {
namespace {

// A trial that was saved as a file and played by the ordinary means. The tests measure it again without raft/lab.
struct Replay {
    Replay(const lab::Plan& plan, lab::TrialNumber number)
        : recording(lab::record_trial(plan, number)),
          value(lab::play_trial(plan, number).value),
          scenario(or_throw(file::read_scenario(file::write_scenario(recording.scenario)))) {
        EXPECT_EQ(recording.outcome.value, value);
        sim::Cursor(scenario.config)
            .play(sim::InputSequence(scenario.inputs), *scenario.until,
                  [&](const sim::World& world, const sim::TraceEvent& event) {
                      times[std::string(sim::name_of(event))].push_back(event.at);
                      const auto* message = std::get_if<sim::MessageEvent>(&event.payload);
                      if (message != nullptr && message->kind == sim::MessageEvent::Kind::Delivered &&
                          std::holds_alternative<raft::AppendEntries>(message->in_flight.message.body) &&
                          times.contains("kill") && world.servers[message->in_flight.message.from].up) {
                          times["new heartbeat"].push_back(event.at);
                      }
                  });
    }

    lab::Recording recording;
    lab::Amount value;
    file::Scenario scenario;
    std::map<std::string, std::vector<sim::Time>> times; // by the name of the event
};

void for_some_trials(const lab::Plan& plan, lab::TrialNumber count, const std::function<void(Replay&)>& check) {
    for (lab::TrialNumber number = 1; number <= count; ++number) {
        SCOPED_TRACE("trial " + std::to_string(number));
        Replay replay(plan, number);
        check(replay);
    }
}

lab::Plan own_plan(const std::string& members) {
    return plan_of(or_throw(lab::read_experiment(file_with(members))));
}

TEST(Trial, of_failover_has_its_time_from_the_crash_to_the_next_heartbeat) {
    for (const char* changes : {"logs=different election=150-155", "preset=etcd loss=20 disk=3",
                                "latency=0 logs=different", "regions=3 leader-region=2 distance=5"}) {
        for_some_trials(plan_of(shipped("failover"), changes), 20, [](Replay& run) {
            EXPECT_EQ(run.value, run.times["new heartbeat"].at(0) - run.times["kill"].at(0));
        });
    }
}

TEST(Trial, of_failover_has_its_crash_even_if_leaders_do_not_last) {
    const lab::Plan plan = plan_of(shipped("failover"), "heartbeat=400 latency=30-60");
    for (lab::TrialNumber number = 1; number <= 100; ++number)
        EXPECT_EQ(lab::record_trial(plan, number).counts.crashes, 1) << number;
}

TEST(Trial, keeps_different_logs_until_the_crash) {
    for_some_trials(plan_of(shipped("failover"), "logs=different"), 10, [](Replay& run) {
        history::Run played(run.scenario.config, run.scenario.inputs);
        for (const sim::Server& server : played.at(run.times["kill"].at(0)).servers)
            EXPECT_EQ(server.node.log.last_index(), 5U - server.node.id);
    });
}

TEST(Trial, of_split_votes_ends_without_a_leader_exactly_if_it_says_yes) {
    for_some_trials(plan_of(shipped("split-votes"), "latency=40"), 40, [](Replay& run) {
        EXPECT_EQ(run.value, run.times.contains("becomes_leader") ? 0 : lab::kHundredPercent);
    });
}

TEST(Trial, of_a_request_has_the_time_of_its_operation) {
    for (const char* id : {"writes", "reads"}) {
        for_some_trials(plan_of(shipped(id), "slow=1 regions=2 loss=30"), 10, [](Replay& run) {
            EXPECT_EQ(run.value, run.times.at("client_done").back() - run.times.at("client_asks").back());
        });
    }
}

TEST(Trial, of_many_writes_has_the_share_of_moments_whose_write_met_its_deadline) {
    for (const char* id : {"timeouts", "cluster-size", "bad-link"}) {
        const lab::Plan plan = plan_of(shipped(id), "duration=5s uptime=4s downtime=1s deadline=100");
        for_some_trials(plan, 4, [](Replay& run) {
            lab::Amount share = 0;
            for (sim::Time moment = 25; moment < 5000; moment += 50) {
                const sim::Time sent =
                    *(std::ranges::upper_bound(run.times["client_asks"],
                                               run.recording.measurement.min + moment * sim::kMillisecond) -
                      1);
                const auto answer = std::ranges::upper_bound(run.times["client_done"], sent);
                if (answer != run.times["client_done"].end() && *answer - sent <= 100 * sim::kMillisecond)
                    share += lab::kOne;
            }
            EXPECT_EQ(run.value, share);
        });
    }
}

TEST(Trial, counts_events_and_adds_up_the_time_of_a_condition) {
    const std::string crash =
        R"("settings": { "duration": 1000 }, "inputs": [{ "after": 100, "do": "kill", "node": "leader" }], )";
    for_some_trials(own_plan(crash + R"("measure": { "time_while": { "leader": "none" } })"), 10, [](Replay& run) {
        EXPECT_EQ(run.value,
                  lab::kHundredPercent * (run.times["becomes_leader"].at(1) - run.times["kill"].at(0)) / sim::kSecond);
    });
    for_some_trials(own_plan(crash + R"("measure": { "count": { "event": "starts_election" } })"), 10, [](Replay& run) {
        EXPECT_EQ(run.value,
                  lab::kOne * (std::ssize(run.times["starts_election"]) - 1)); // all but that of the first leader
    });
}

TEST(Trial, has_the_same_outcome_in_slices) {
    for (const char* id : kShipped) {
        const lab::Plan plan = plan_of(shipped(id));
        lab::Trial trial(plan, 7);
        int slices = 1;
        while (!trial.play(3))
            ++slices;
        EXPECT_GT(slices, 1);
        EXPECT_EQ(trial.outcome(), lab::play_trial(plan, 7)) << id;
    }
}

TEST(Trial, is_unfinished_if_its_end_or_its_beginning_never_comes) {
    const lab::Recording alone = lab::record_trial(plan_of(shipped("failover"), "nodes=2 limit=1s"), 1);
    EXPECT_EQ(alone.outcome.value, lab::kUnfinished);
    EXPECT_EQ(alone.measurement.max - alone.measurement.min, sim::kSecond);
    EXPECT_TRUE(alone.has_begun && alone.lacks_majority);
    const lab::Recording late = lab::record_trial(plan_of(shipped("failover"), "latency=200 limit=1s"), 1);
    EXPECT_EQ(late.outcome.value, lab::kUnfinished);
    EXPECT_FALSE(late.has_begun || late.lacks_majority);
}

TEST(Trial, writes_no_more_entries_when_it_is_longer) {
    Replay run(plan_of(shipped("timeouts"), "election=5-10s uptime=never loss=0 duration=600s"), 1);
    EXPECT_EQ(std::ssize(run.times["appends_request"]), lab::kProbes);
}

} // namespace
} // namespace lab_tests
