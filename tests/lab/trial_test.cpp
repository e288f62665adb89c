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
                      if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) {
                          sim::Range& request = requests[{client->client, client->request}];
                          if (client->kind == sim::ClientEvent::Kind::Asks) request = {event.at, sim::kNever};
                          if (client->kind == sim::ClientEvent::Kind::Done) request.max = event.at;
                      }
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
    std::map<std::string, std::vector<sim::Time>> times;                           // by the name of the event
    std::map<std::pair<raft::ClientId, raft::RequestNumber>, sim::Range> requests; // from the start to the answer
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

TEST(Trial, of_many_writes_sends_them_at_a_fixed_rate_and_has_the_share_that_met_the_deadline) {
    for (const auto& [id, deadline] : {std::pair{"timeouts", 350}, {"cluster-size", 100}, {"bad-link", 30}}) {
        const lab::Plan plan =
            plan_of(shipped(id), "duration=5s uptime=4s downtime=1s deadline=" + std::to_string(deadline));
        for_some_trials(plan, 4, [&plan](Replay& run) {
            const std::vector<sim::Time>& starts = run.times["client_asks"];
            for (std::size_t i = 1; i < starts.size(); ++i)
                ASSERT_EQ(starts[i] - starts[i - 1], 100 * sim::kMillisecond);
            const sim::Time begin = run.recording.measurement.min;
            const auto in_time = std::ranges::count_if(run.requests, [&](const auto& request) {
                const auto [sent, answered] = request.second;
                return sent > begin && sent <= begin + 5 * sim::kSecond &&
                       answered - sent <= plan.settings[lab::Setting::Deadline];
            });
            EXPECT_EQ(run.value, lab::kHundredPercent * in_time / 50);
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

TEST(Trial, gives_overlapping_probes_their_whole_deadline_and_piles_up_no_clients) {
    const lab::Experiment experiment = shipped("timeouts");
    const std::string slow = "election=1-2s uptime=never loss=0 latency=100 duration=1s "; // a write takes 400 ms
    EXPECT_EQ(lab::play_trial(plan_of(experiment, slow + "deadline=400"), 1).value, lab::kHundredPercent);
    EXPECT_EQ(lab::play_trial(plan_of(experiment, slow + "deadline=399"), 1).value, 0);
    const Replay outage(plan_of(experiment, "down=3 deadline=200"), 1);
    EXPECT_EQ(outage.requests.rbegin()->first.first, 2U);
    EXPECT_EQ(outage.recording.missed_in_a_row, 100);
}

TEST(Trial, does_not_call_a_vote_split_if_no_request_arrived) {
    for (const char* changes : {"loss=100 limit=2s", "loss=100 limit=2s logs=different"}) {
        const lab::TrialCounts counts = lab::record_trial(plan_of(shipped("failover"), changes), 1).counts;
        EXPECT_GT(counts.unheard, 0);
        EXPECT_EQ(counts.split_votes + counts.lone_failures, 0);
    }
}

TEST(Trial, does_not_lose_the_timed_inputs_of_its_world_in_a_warm_up) {
    const lab::Plan plan = own_plan(R"("world": { "inputs": [{ "at": 500, "do": "kill", "node": "A" }] },
    "settings": { "duration": 2000 }, "measure": { "count": { "event": "becomes_leader" } })");
    EXPECT_EQ(lab::play_trial(plan, 1).value, lab::kOne);
}

} // namespace
} // namespace lab_tests
