// Every reported cause of an event played a part in it, and no decisive cause is missing.
#include "tests/sim/random_scenario.h"
#include "tests/sweep.h"
#include "tests/why/causes/causes_of.h"
#include "tests/why/small_clusters.h"

namespace {

using history::Record;
using raft::NodeEventKind;
using why_tests::Cause;
using why_tests::causes_of;
using why_tests::causes_of_last;
using why_tests::events_of_kind;
using why_tests::has_input;
using why_tests::nodes_with;
using why_tests::times_of;

TEST(Causes, of_an_answer_include_only_its_own_request) {
    sim::Config config;
    config.options.nodes = 3;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                              {201 * kMs, sim::Request{2, 0, {raft::Op::Add, 1}}}});
    const auto commits = events_of_kind(run, NodeEventKind::Commits, 400 * kMs);
    ASSERT_EQ(commits.size(), 1U) << "both at once";
    EXPECT_EQ(
        std::ranges::count_if(causes_of(run, commits[0]), [](const Cause& cause) { return cause.input.has_value(); }),
        2);
    const auto applied = events_of_kind(run, NodeEventKind::Applies, 400 * kMs);
    const auto causes = causes_of(run, applied.front());
    for (const Cause& cause : causes) {
        if (!cause.input) continue;
        const auto* request = std::get_if<sim::Request>(&*cause.input);
        ASSERT_NE(request, nullptr);
        EXPECT_EQ(request->client, 1U);
    }
    EXPECT_TRUE(has_input<sim::Request>(causes));
}

TEST(Causes, of_a_refusal_include_how_the_node_reached_its_term_or_voted) {
    const auto stepped_down = causes_of_last({{100 * kMs, sim::FireTimer{0}}, {250 * kMs, sim::Cut{0, 1, true}}},
                                             NodeEventKind::StepsDown, 0, 700 * kMs);
    EXPECT_TRUE(nodes_with(stepped_down, NodeEventKind::StartsElection).contains(1));
    EXPECT_TRUE(has_input<sim::Cut>(stepped_down));
}

// Node 1 stores an entry and loses the next one in a crash, before its slow disk has it. Node 2 has neither.
TEST(Causes, of_a_refusal_exclude_entries_that_the_voter_has_lost) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.replicate = raft::Replicate::AtOnce;
    config.timing = {.election = {700 * kMs, 900 * kMs}, .latency = {10 * kMs, 10 * kMs}, .disk = 40 * kMs};
    history::Run run(config, {{10 * kMs, sim::FireTimer{0}},
                              {100 * kMs, sim::Isolate{2}},
                              {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                              {430 * kMs, sim::Request{1, 0, {raft::Op::Add, 2}}},
                              {495 * kMs, sim::Kill{0}},
                              {500 * kMs, sim::Kill{1}},
                              {510 * kMs, sim::Restart{1}},
                              {515 * kMs, sim::Heal{}},
                              {520 * kMs, sim::FireTimer{2}}});
    const auto refusals = events_of_kind(run, NodeEventKind::RefusesVote, 600 * kMs);
    ASSERT_EQ(refusals.size(), 1U);
    const auto causes = causes_of(run, refusals[0]);
    EXPECT_EQ(times_of<sim::Request>(causes), std::vector<sim::Time>{200 * kMs});
}

TEST(Causes, of_a_recognized_retry_are_those_of_the_same_request) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                                        {300 * kMs, sim::Isolate{0}},
                                        {310 * kMs, sim::Request{1, 0, {raft::Op::Add, 2}}},
                                        {400 * kMs, sim::Retry{1}}},
                                       NodeEventKind::RecognizesRetry, 0, 450 * kMs);
    EXPECT_EQ(times_of<sim::Request>(causes), std::vector<sim::Time>{310 * kMs});
}

// Both entries of the first leader are removed at once.
TEST(Causes, of_an_unknown_outcome_are_those_of_the_clients_own_entry) {
    sim::Config config;
    config.options.nodes = 3;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {200 * kMs, sim::Isolate{0}},
                              {205 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}},
                              {210 * kMs, sim::Request{2, 0, {raft::Op::Set, 6}}},
                              {220 * kMs, sim::FireTimer{1}},
                              {300 * kMs, sim::Request{3, 1, {raft::Op::Set, 8}}},
                              {500 * kMs, sim::Heal{}}});
    run.at(700 * kMs);
    for (const history::RecordedEvent event : run.history(0).events(500 * kMs, 700 * kMs)) {
        const Record& record = event.record;
        const bool is_outcome = record.kind == Record::Kind::Client && record.client == 2;
        if (!is_outcome) continue;
        const auto causes = causes_of(run, {{0, record.at}, event.number()});
        EXPECT_EQ(times_of<sim::Request>(causes), (std::vector<sim::Time>{300 * kMs, 210 * kMs}));
        return;
    }
    ADD_FAILURE() << "the client learned nothing";
}

TEST(Causes, of_a_commit_include_the_request_and_all_replicas) {
    for (const raft::Replicate replicate : {raft::Replicate::Heartbeat, raft::Replicate::AtOnce}) {
        sim::Config config;
        config.options.replicate = replicate;
        history::Run run(config, {{600 * kMs, sim::Request{1, std::nullopt, {raft::Op::Set, 5}}}});
        const auto commits = events_of_kind(run, NodeEventKind::Commits, 1000 * kMs);
        ASSERT_EQ(commits.size(), 1U);
        const auto causes = causes_of(run, commits[0]);
        EXPECT_TRUE(has_input<sim::Request>(causes));
        EXPECT_EQ(nodes_with(causes, NodeEventKind::AppendsRequest).size(), 1U);
        EXPECT_EQ(nodes_with(causes, NodeEventKind::AppendsEntries).size(), 2U)
            << "with the leader that makes three of five";
        for (const why::EventAt& applied : events_of_kind(run, NodeEventKind::Applies, 1000 * kMs)) {
            const auto apply_causes = causes_of(run, applied);
            EXPECT_EQ(nodes_with(apply_causes, NodeEventKind::Commits).size(), 1U)
                << "a follower applies what the leader committed";
            EXPECT_TRUE(has_input<sim::Request>(apply_causes));
        }
    }
}

// Node 2 is leader when the client retries. It commits the old leader's entry only together with an entry of its own
// term (§5.4.2), which the retry provides.
TEST(Causes, of_an_applied_old_entry_include_the_current_term_entry_that_committed_it) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {200 * kMs, sim::Request{1, std::nullopt, {raft::Op::Add, 3}}},
                                        {246 * kMs, sim::Kill{0}}},
                                       NodeEventKind::Applies, 2, 800 * kMs);
    EXPECT_EQ(nodes_with(causes, NodeEventKind::AppendsRequest), (std::set<raft::NodeId>{0, 2}));
}

TEST(Causes, of_a_client_retry_include_what_blocked_the_first_answer) {
    history::Run run(why_tests::three_nodes(), {{100 * kMs, sim::FireTimer{0}},
                                                {300 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                                                {305 * kMs, sim::Kill{0}}});
    run.at(1000 * kMs);
    int tries = 0;
    for (const history::RecordedEvent event : run.history(0).events(305 * kMs, 1000 * kMs)) {
        if (event.record.kind != Record::Kind::Client) continue;
        ++tries;
        EXPECT_TRUE(has_input<sim::Kill>(causes_of(run, {{0, event.record.at}, event.number()})));
    }
    EXPECT_GT(tries, 0);
}

// Either reply would have completed a majority.
TEST(Causes, of_a_client_retry_include_all_links_that_lost_replies) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {300 * kMs, sim::Loss{100, raft::NodeId{1}, raft::NodeId{0}}},
                                        {301 * kMs, sim::Loss{100, raft::NodeId{2}, raft::NodeId{0}}},
                                        {320 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}}},
                                       NodeEventKind::RecognizesRetry, 0, 900 * kMs);
    EXPECT_EQ(times_of<sim::Loss>(causes), (std::vector<sim::Time>{301 * kMs, 300 * kMs}));
}

// The first leader is cut off, so that another one is elected; only then can their logs differ.
TEST(Causes, of_a_removed_entry_include_the_change_of_leader) {
    const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                        {300 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                                        {320 * kMs, sim::Isolate{0}},
                                        {600 * kMs, sim::Request{2, std::nullopt, {raft::Op::Set, 5}}},
                                        {900 * kMs, sim::Heal{}}},
                                       NodeEventKind::RemovesConflict, 0, 1000 * kMs);
    EXPECT_EQ(nodes_with(causes, NodeEventKind::BecomesLeader).size(), 1U);
    EXPECT_TRUE(has_input<sim::Isolate>(causes));
}

// Node 1 loses its first copy in a crash, before its slow disk has it.
TEST(Causes, of_a_commit_exclude_copies_that_were_lost) {
    sim::Config config;
    config.options.nodes = 3;
    config.timing.disk = 40 * kMs;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}},
                              {250 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                              {310 * kMs, sim::Kill{2}},
                              {330 * kMs, sim::Kill{1}},
                              {400 * kMs, sim::Restart{1}}});
    ASSERT_EQ(events_of_kind(run, NodeEventKind::AppendsEntries, 460 * kMs).size(), 2U);
    const auto commits = events_of_kind(run, NodeEventKind::Commits, 460 * kMs);
    ASSERT_EQ(commits.size(), 1U);
    for (const Cause& cause : causes_of(run, commits[0]))
        EXPECT_FALSE(cause.record.is(NodeEventKind::AppendsEntries) && cause.record.at < 330 * kMs);
}

TEST(Causes, of_several_entries_include_all_their_requests) {
    for (const NodeEventKind kind : {NodeEventKind::AppendsEntries, NodeEventKind::LearnsCommit}) {
        const auto causes = causes_of_last({{100 * kMs, sim::FireTimer{0}},
                                            {180 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}},
                                            {185 * kMs, sim::Request{2, 0, {raft::Op::Set, 4}}}},
                                           kind, 2, 400 * kMs);
        EXPECT_EQ(times_of<sim::Request>(causes), (std::vector<sim::Time>{185 * kMs, 180 * kMs})) << name_of(kind);
    }
}

TEST(Causes, of_a_snapshot_are_the_requests_that_it_covers) {
    sim::Config config;
    config.options.nodes = 3;
    config.options.snapshot_every = 1;
    history::Run run(config, {{100 * kMs, sim::FireTimer{0}}, {200 * kMs, sim::Request{1, 0, {raft::Op::Set, 5}}}});
    const auto snapshots = events_of_kind(run, NodeEventKind::TakesSnapshot, 500 * kMs);
    EXPECT_EQ(snapshots.size(), 3U);
    for (const why::EventAt& snapshot : snapshots)
        EXPECT_TRUE(has_input<sim::Request>(causes_of(run, snapshot)));
}

// In any run, causes precede their effects, and no vote or copy that the majority needed is missing.
TEST(Causes, are_complete_in_random_runs) {
    int elections = 0;
    int commits = 0;
    for (std::uint64_t seed = 1; seed <= tests::run_count(14, 40) && !HasFailure(); ++seed) {
        const sim::testing::RandomScenario scenario = sim::testing::random_scenario(seed);
        if (!scenario.config.options.disabled_rules.empty()) continue;
        history::Run run(scenario.config, scenario.inputs);
        const auto majority = static_cast<std::size_t>(raft::majority_of(scenario.config.options.nodes));
        const auto check = [&](const why::EventAt& event, NodeEventKind kind) {
            const std::vector<Cause> causes = causes_of(run, event);
            std::set<std::uint64_t> listed{0};
            for (std::size_t i = 0; i < causes.size(); ++i) {
                EXPECT_TRUE(listed.contains(causes[i].led_to));
                EXPECT_TRUE(i == 0 || causes[i].number < causes[i - 1].number);
                listed.insert(causes[i].number);
            }
            if (causes.size() == why::kMaxCauses) return false;
            EXPECT_GE(nodes_with(causes, kind).size() + 1, majority) << "seed " << seed << " at " << event.position.at;
            return true;
        };
        for (const why::EventAt& event :
             events_of_kind(run, NodeEventKind::BecomesLeader, sim::testing::kScenarioLength))
            elections += check(event, NodeEventKind::GrantsVote);
        for (const why::EventAt& event : events_of_kind(run, NodeEventKind::Commits, sim::testing::kScenarioLength))
            commits += check(event, NodeEventKind::AppendsEntries);
    }
    EXPECT_GT(elections, 20);
    EXPECT_GT(commits, 20);
}

// A timer that fires on its own starts a new chain. One that the user fires is an effect of that input.
TEST(Effects, of_a_manually_fired_timer_include_the_election) {
    history::Run run(why_tests::three_nodes(), {{10 * kMs, sim::FireTimer{0}}});
    run.at(11 * kMs);
    bool starts_election = false;
    why::each_effect(run.history(0), {{0, 10 * kMs}, 1}, 11 * kMs, 100, [&](const history::RecordedEvent& effect) {
        starts_election |= effect.record.is(NodeEventKind::StartsElection);
    });
    EXPECT_TRUE(starts_election);
}

} // namespace
