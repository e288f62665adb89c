// Checks whether the clients of a run observed a single register.
#include <gtest/gtest.h>

#include <vector>

#include "raft/check/trial.h"
#include "raft/why/safety/clients_verdict.h"
#include "tests/sim/random_scenario.h"
#include "tests/why/small_clusters.h"

namespace {

TEST(ClientsVerdict, answers_fit_one_order_whatever_fails) {
    std::size_t answers = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(sim::testing::kScenarioLength);
        const why::ClientsVerdict verdict = why::judge_clients(run.history(0), sim::testing::kScenarioLength);
        EXPECT_FALSE(verdict.first_inconsistent) << "seed " << seed;
        EXPECT_TRUE(run.history(0).operations().log_order().mismatches().empty()) << "seed " << seed;
        answers += verdict.answer_count;
    }
    EXPECT_GT(answers, 100U);
}

// Without the rule that a commit needs a majority, a leader that is cut off still answers its clients.
TEST(ClientsVerdict, names_the_first_answer_that_fits_no_order) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.disabled_rules.insert(raft::Rule::CommitOnlyOnMajority);
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {300 * kMs, sim::Isolate{0}},
                              {900 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                              {1200 * kMs, sim::Request{2, 1, {raft::Op::Get, 0}}}});
    run.at(3000 * kMs);
    EXPECT_FALSE(why::judge_clients(run.history(0), 1100 * kMs).first_inconsistent);
    const why::ClientsVerdict verdict = why::judge_clients(run.history(0), 3000 * kMs);
    ASSERT_TRUE(verdict.first_inconsistent);
    EXPECT_EQ(verdict.first_inconsistent->client, 2U);
    EXPECT_EQ(verdict.first_inconsistent->result, 0);
}

// This happens when a user pauses time at the answer and then sends a request.
TEST(ClientsVerdict, orders_a_clients_request_after_its_answer_at_the_same_instant) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.disabled_rules.insert(raft::Rule::CommitOnlyOnMajority);
    std::vector<sim::TimedInput> inputs{{100 * kMs, sim::FireTimer{0}},
                                        {300 * kMs, sim::Isolate{0}},
                                        {900 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}};
    history::Run first(config, inputs);
    first.at(1200 * kMs);
    const sim::Time answer = first.history(0).operations().clients().front().all.front().ended;
    ASSERT_LT(answer, 1200 * kMs);
    inputs.push_back({answer, sim::Request{1, 1, {raft::Op::Get, 0}}});
    history::Run run(config, inputs);
    run.at(3000 * kMs);
    EXPECT_TRUE(why::judge_clients(run.history(0), 3000 * kMs).first_inconsistent);
}

// A's clock is slow, so it trusts its lease after B is elected. Before that, a load is answered `reads` times a second.
history::Run with_stale_read(std::uint16_t reads, std::vector<sim::TimedInput> writes) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.replicate = raft::Replicate::AtOnce;
    config.options.extensions = {raft::Rule::DisregardCandidates, raft::Rule::ReadByLease};
    const raft::Command get{raft::Op::Get, 0};
    writes.insert(writes.end(), {{0, sim::FireTimer{0}},
                                 {100 * kMs, sim::Load{3, reads, 0, get}},
                                 {59'500 * kMs, sim::Load{3, 0, 0, get}},
                                 {60'000 * kMs, sim::SetClock{0, 10}},
                                 {60'000 * kMs, sim::Isolate{0}},
                                 {60'650 * kMs, sim::Request{2, 0, get}}});
    history::Run run(config, std::move(writes));
    run.at(61'000 * kMs);
    return run;
}

TEST(ClientsVerdict, finds_a_stale_read_after_any_number_of_answers) {
    for (const std::uint16_t reads : {1, 20}) {
        const history::Run run = with_stale_read(reads, {{60'500 * kMs, sim::Request{1, 1, {raft::Op::Set, 2}}}});
        EXPECT_FALSE(why::judge_clients(run.history(0), 60'650 * kMs).first_inconsistent);
        const why::ClientsVerdict verdict = why::judge_clients(run.history(0), 61'000 * kMs);
        EXPECT_EQ(verdict.answer_count > check::ClientMonitor::kSearchedAnswers, reads == 20);
        ASSERT_TRUE(verdict.first_inconsistent);
        EXPECT_EQ(verdict.first_inconsistent->client, 2U);
        EXPECT_EQ(run.history(0).verdict().wrong_answer->is_proved, reads == 1);
    }
}

// The log's order may fit only if a search finds some order, and with rules disabled it often must not.
TEST(ClientsVerdict, log_order_accepts_nothing_that_the_search_refutes) {
    int refuted = 0;
    for (std::uint64_t seed = 1; seed <= 60; ++seed) {
        const check::Schedule schedule = check::random_schedule(seed, {raft::Rule::CommitOnlyOnMajority});
        history::Operations operations;
        const auto listener = [&](const sim::World& world, const sim::TraceEvent& event) {
            operations.add(world, event);
        };
        const check::Trial trial = check::play(schedule, listener);
        if (!schedule.config.disks.empty() || check::is_linearizable(trial.operations)) continue;
        ++refuted;
        EXPECT_TRUE(trial.verdict.wrong_answer) << "seed " << seed;
        EXPECT_FALSE(operations.log_order().mismatches().empty()) << "seed " << seed;
    }
    EXPECT_GT(refuted, 0);
}

} // namespace
